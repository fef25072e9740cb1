# SPDX-License-Identifier: LGPL-2.1-or-later
"""A concern's checklist has the duties in chapter 3 of Working Together 2023 and the Care Planning Regulations."""
import pathlib
import tempfile
import unittest

import safeguard
from results import not_empty

NOW = '2026-12-30T12:00'
AREA = safeguard.Area.open('rutland', now=NOW)


class Case:
    """A record that starts on Monday 3 March 2025."""

    def __init__(self, keeper='social-worker', area=AREA, **facts):
        self.record, self.day = area.create('concern'), '2025-03-03'
        facts = {'record_keeper': keeper, 'reporter': keeper, 'date_of_birth': '2017-06-01', 'immediate_danger': False,
                 **facts}
        self.add('facts', **{name: value for name, value in facts.items() if value is not None})

    def on(self, day):
        self.day = day
        return self

    def add(self, *events, **fields):
        for event in events:
            self.last = self.record.add(event, at=self.day, **fields)
        return self

    @property
    def result(self):
        return self.record.evaluate(at=self.day + 'T16:00')

    def items(self, *states):
        return {item.id.split('@')[0]: item for item in not_empty(self.result).checklist if item.state in states}

    @property
    def tasks(self):
        return self.items('due', 'overdue')

    @property
    def advice(self):
        return self.items('advice')

    @property
    def shown(self):
        return [step.checklist_id.split('@')[0] for step in self.result.summary.shown_steps]

    def due(self, step):
        return str(self.tasks[step].due)[:10]


def assessed(**facts):
    return Case(**facts).add('referral-received', 'referral-decided')


def on_plan():
    case = assessed(neglect=True).add('strategy-discussion', 'child-seen')
    return case.on('2025-03-17').add('section-47-enquiry-completed', 'assessment-completed', 'initial-conference-held')


def placed(**fields):
    return Case().add('became-looked-after', **fields).on('2025-03-06').add('looked-after-child-visited')


class Referrer(unittest.TestCase):
    def test_no_sign_gives_a_school_the_councils_work(self):
        facts = AREA.create('concern').describe('facts')['properties']
        signs = [name for name, field in facts.items() if field.get('oneOf') == facts['neglect']['oneOf']]
        self.assertGreater(len(signs), 50)
        for sign in signs:
            case = Case('safeguarding-lead').add('facts', **{sign: True})
            people = {item.who for item in case.tasks.values()}
            people |= {item.who for item in case.add('referral-sent').tasks.values()}
            self.assertTrue(people)
            for who in people:
                self.assertNotRegex(who, "^(children's social care|social worker|the (council|local authority))", sign)

    def test_a_challenge_names_the_areas_own_stages(self):
        case = Case('safeguarding-lead', safeguard.Area.open('leeds', now=NOW), neglect=True)
        advice = case.add('referral-sent', 'no-further-action').advice['challenge-decision/how']
        self.assertIn('The first line managers or safeguarding leads', advice.name)
        self.assertIn('challenge-decision/how', case.shown)

    def test_a_school_has_only_its_own_tasks_until_closure(self):
        case = Case('safeguarding-lead', non_accidental_injury=True)
        self.assertEqual(case.tasks['refer'].act, 'referral-sent')
        self.assertNotIn('tell-lead', case.shown)
        self.assertEqual(list(case.add('referral-sent').tasks), ['chase-referral'])
        self.assertEqual(case.on('2025-03-05').result.summary.urgency, 'today')
        for event in ('referral-decided', 'strategy-discussion', 'section-47-enquiry-completed',
                      'initial-conference-held',
                      'core-group-held', 'child-protection-plan-ended'):
            self.assertEqual(list(case.add(event).tasks), [], event)
            self.assertTrue(case.items('later'), event)
        self.assertEqual(case.add('case-closed').result.status, 'closed')

    def test_a_school_waits_for_the_councils_steps(self):
        for fact, step in ('sibling_harmed', 'check-household'), ('homeless_at_16_or_17', 'safe-bed'):
            case = Case('safeguarding-lead', date_of_birth='2008-06-01', **{fact: True}).add('referral-sent')
            self.assertEqual(list(case.tasks), ['chase-referral'])
            self.assertIn(step, case.shown)
            self.assertIn(step, list(Case(date_of_birth='2008-06-01', **{fact: True}).tasks))

    def test_a_refusal_can_be_challenged(self):
        for before in (), ('referral-decided',), ('referral-received',):
            case = Case('safeguarding-lead', neglect=True).add('referral-sent')
            case.on('2025-03-04').add(*before, 'no-further-action')
            self.assertEqual(case.shown[:2], ['challenge-decision', 'challenge-decision/how'], before)
            self.assertEqual(case.add('case-closed').result.status, 'closed')

    def test_concerns_add_up_while_the_child_gets_help(self):
        for pattern, event, fields in (('repeated-concerns', 'note', {'text': 'No coat again.', 'new_concern': True}),
                                       ('repeated-referrals-sent', 'referral-sent', {}),
                                       ('repeated-contacts', 'referral-received', {}),
                                       ('repeated-missing', 'went-missing', {})):
            case = Case('safeguarding-lead').add('early-help-began')
            found = ['review-pattern/' + pattern in case.on(f'2025-04-{day}').add(event, **fields).tasks
                     for day in (10, 17, 24)]
            self.assertEqual(found, [False, False, True], pattern)

    def test_small_notes_add_up_only_if_they_are_concerns(self):
        for events, fields, expected in (((), {}, False), ((), {'new_concern': True}, True),
                                         ((), {'new_concern': False}, False),
                                         (('early-help-began',), {}, False),
                                         (('became-looked-after',), {}, False),
                                         (('private-fostering-notified',), {}, False)):
            case = Case('safeguarding-lead').add(*events)
            for day in 10, 17, 24:
                case.on(f'2025-03-{day}').add('note', text='Arrived after the register.', **fields)
            self.assertEqual('review-pattern/repeated-concerns' in case.tasks, expected, events)

    def test_home_education_needs_a_review_only_after_a_referral(self):
        found = ['review-pattern/home-education-after-referral'
                 in Case('safeguarding-lead').add(*events).on('2025-06-02').add('facts', home_educated=True).tasks
                 for events in ((), ('referral-sent', 'no-further-action'))]
        self.assertEqual(found, [False, True])


class SocialCare(unittest.TestCase):
    def test_advice_follows_the_work_and_needs_no_tick(self):
        case = Case(health_or_development_impaired=True)
        for event, advice in (('referral-received', 'referral-decision/referrer'),
                              ('referral-decided', 'assessment/prepare/family'),
                              ('child-seen', 'assessment/adults'),
                              ('assessment-completed', 'decide-next-step/approval'),
                              ('child-in-need-plan-began', 'need-plan-visit/plan'),
                              ('child-in-need-review-held', 'need-plan-review/progress')):
            self.assertIn(advice, list(case.add(event).advice))
        self.assertEqual(case.add('case-closed').result.status, 'closed')

    def test_an_enquiry_does_not_end_the_need_to_see_the_child(self):
        case = assessed(neglect=True).add('child-seen').on('2025-03-10').add('strategy-discussion')
        case.on('2025-03-14').add('section-47-enquiry-completed', 'conference-not-required', 'assessment-completed')
        self.assertEqual(case.tasks['assessment/prepare'].act, 'child-seen')
        self.assertEqual(list(case.add('child-seen').tasks), ['decide-next-step'])
        self.assertIn('decide-next-step/support', case.shown)

    def test_an_injury_at_any_age(self):
        for born in '2023-01-01', '2009-01-01':
            case = assessed(date_of_birth=born, non_accidental_injury=True, seen_at_hospital=True)
            self.assertIn('medical-assessment', case.shown)
            self.assertLessEqual({'strategy-discussion/discharge', 'strategy-discussion/household'}, set(case.advice))
            self.assertNotIn('assessment/prepare/family', case.advice)

    def test_other_children_however_it_is_recorded(self):
        for event, fact, step in (('child-death-known', 'child_died', 'review-after-death'),
                                  ('taken-into-police-protection', 'in_police_protection', 'consider-other-children'),
                                  ('emergency-protection-order-made', 'emergency_protection_order',
                                   'consider-other-children')):
            self.assertIn(step, list(assessed().add(event).tasks))
            self.assertIn(step, list(assessed().add('facts', **{fact: True}).tasks))

    def test_legal_advice_when_a_plan_is_not_working(self):
        case = on_plan()
        self.assertIn('core-group/lead', list(case.advice))
        case.add('core-group-held')
        found = ['review-conference/legal' in case.on(day).add('review-conference-held').advice
                 for day in ('2025-06-02', '2025-11-03')]
        self.assertEqual(found, [False, True])
        self.assertIn('decide-on-harm/legal', case.add('facts', neglect=True).shown)

    def test_advice_does_not_hide_a_decision_due_tomorrow(self):
        shown = Case(criminal_exploitation=True).add('referral-received').shown
        self.assertLess(shown.index('referral-decision'), shown.index('strategy-discussion/household'))

    def test_suggested_intervals_are_never_overdue(self):
        for event, step, due in (('early-help-began', 'early-help-visit', '2025-04-14'),
                                 ('early-help-began', 'early-help-review', '2025-06-03'),
                                 ('child-in-need-plan-began', 'need-plan-visit', '2025-03-31'),
                                 ('child-in-need-plan-began', 'need-plan-review', '2025-06-03'),
                                 ('child-protection-plan-began', 'plan-visit', '2025-03-17')):
            case = Case().add(event, 'child-seen').on('2025-09-01')
            self.assertEqual((case.due(step), case.tasks[step].state), (due, 'due'))

    def test_a_record_without_visits_gets_no_dates(self):
        tasks = Case(None).add('child-in-need-plan-began').on('2026-09-01').tasks
        self.assertEqual({step: item.due for step, item in tasks.items()}, {'need-plan-review': None})

    def test_a_partnership_sets_its_own_interval(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'visits.yaml')
            path.write_text('''
safeguard-pack: 1
id: our-visits
overlays: rutland
title: Our visits
in-force: {from: 2025-01-01}
sources: {ours: {title: Our procedures}}
timescales:
  need-plan-visit:
    {name: Child in need visit, limit: 2 weeks, starts: child-in-need-plan-began, met-by: child-seen,
     cite: {document: ours}}
''')
            area = safeguard.Area.open('rutland', now=NOW, packs=[str(path)])
        case = Case(area=area).add('child-in-need-plan-began')
        case.on('2025-03-10').add('child-seen').on('2025-03-25')
        self.assertEqual((case.due('need-plan-visit'), case.tasks['need-plan-visit'].state), ('2025-03-24', 'overdue'))


class Care(unittest.TestCase):
    def test_regulation_28(self):
        for placement, before, after in (('temporary-carer', '2025-03-13', '2025-04-03'),
                                         ('parent-interim-order', '2025-03-13', '2025-04-03'),
                                         ('parent-before-assessment', '2025-03-13', '2025-04-17'),
                                         ('other', '2025-04-17', '2025-04-17')):
            case = placed(placement_type=placement)
            self.assertEqual(case.due('looked-after-visit'), before)
            self.assertEqual(case.on('2025-03-13').add('looked-after-review-held').due('looked-after-visit'), after)

    def test_the_type_is_asked_for_and_can_be_retracted(self):
        case = placed()
        self.assertIn('looked-after-visit/placement', list(case.advice))
        case.on('2025-03-10').add('placement-described', placement_type='temporary-carer')
        self.assertEqual(case.due('looked-after-visit'), '2025-03-13')
        self.assertNotIn('looked-after-visit/placement', case.advice)
        case.record.retract(case.last, 'Wrong child')
        self.assertEqual(case.on('2026-12-30').due('looked-after-visit'), '2025-04-17')

    def test_a_new_placement_has_its_own_type(self):
        case = placed(placement_type='temporary-carer').on('2025-03-10').add('placement-made')
        self.assertEqual(case.on('2025-03-11').add('looked-after-child-visited').due('looked-after-visit'),
                         '2025-04-22')

    def test_a_missed_visit_stays_overdue(self):
        for event in 'looked-after-review-held', 'care-order-made':
            case = placed(placement_type='temporary-carer').on('2025-03-14').add(event)
            self.assertEqual(case.tasks['looked-after-visit'].state, 'overdue')

    def test_an_import_needs_only_the_latest_dates(self):
        for born, health in ('2017-06-01', '2027-09-01'), ('2024-06-01', '2027-03-01'), (None, '2027-03-01'):
            case = Case(date_of_birth=born).add('imported', stage='looked-after')
            case.on('2026-08-10').add('looked-after-review-held')
            case.on('2026-09-01').add('review-health-assessment-completed')
            case.on('2026-12-10').add('looked-after-child-visited')
            self.assertEqual({step: case.due(step) for step in case.tasks},
                             {'looked-after-later-review': '2027-02-10', 'review-health-assessment': health,
                              'looked-after-visit': '2027-01-21'})
            self.assertEqual('review-health-assessment/age' in case.advice, born is None)

    def test_duties_end_at_18(self):
        case = Case(date_of_birth='2007-06-01').add('became-looked-after')
        self.assertIn('looked-after-first-visit', list(case.on('2025-05-31').tasks))
        self.assertEqual(list(case.on('2025-06-01').tasks), ['turned-eighteen'])

    def test_a_pre_birth_step_ends_at_birth(self):
        case = assessed(date_of_birth=None, unborn_child=True).add('risk-to-unborn-child-known')
        self.assertIn('pre-birth-assessment', list(case.tasks))
        tasks = case.on('2025-04-01').add('facts', date_of_birth='2025-04-01').tasks
        self.assertEqual({'assessment', 'pre-birth-assessment'} & set(tasks), {'assessment'})

    def test_private_fostering_visits_continue(self):
        for case in Case(privately_fostered=True), Case().add('private-fostering-notified'), Case():
            case.on('2025-03-06').add('private-fostering-visited')
            self.assertEqual(case.due('private-fostering-visit-in-the-first-year'), '2025-04-17')


class Sources(unittest.TestCase):
    def test_each_step_has_its_own(self):
        for keeper, fact, step, basis in (('teacher', 'self_harm', 'listen-and-treat', 'model'),
                                          ('teacher', 'child_told', 'keep-child-with-you', 'model'),
                                          ('teacher', 'significant_harm', 'refer', 'guidance'),
                                          ('teacher', 'allegation_against_staff', 'lado-informed', 'guidance'),
                                          ('social-worker', 'abuse', 'make-safe', 'model'),
                                          ('social-worker', 'abuse', 'strategy-discussion', 'guidance'),
                                          ('social-worker', 'access_refused', 'apply-for-order', 'law')):
            with self.subTest(step):
                item = Case(keeper, **{fact: True}).tasks[step]
                self.assertEqual((item.basis, bool(item.citations)), (basis, basis != 'model'))


class Lasting(unittest.TestCase):
    def test_accepting_a_referral_does_not_answer_a_serious_note(self):
        case = Case().add('referral-received').add('note', text='He said that his dad hit him with a belt last night.')
        self.assertIn('check-note', case.add('referral-decided').tasks)

    def test_a_teacher_who_refers_suspected_harm_still_tells_the_lead(self):
        case = Case('teacher', abuse=True).add('referral-sent')
        self.assertEqual(list(case.add('step-done', step=case.tasks['tell-lead'].id).tasks), ['chase-referral'])
        self.assertNotIn('tell-lead', case.shown)

    def test_dropping_an_assessment_with_the_child_unseen_needs_a_manager(self):
        self.assertIn('manager-review', assessed(neglect=True).on('2025-03-20').add('case-closed').tasks)
        self.assertIn('manager-review', assessed(neglect=True).add('assessment-started', 'no-further-action').tasks)
        for case in assessed(neglect=True), assessed(neglect=True).on('2025-03-20').add('child-seen'):
            self.assertEqual(case.add('no-further-action').result.status, 'closed')

    def test_the_next_visit_comes_before_a_distant_conference(self):
        shown = on_plan().add('core-group-held', 'child-seen').shown
        self.assertEqual(shown[:3], ['plan-visit', 'later-core-group', 'first-review-conference'])

    def test_a_routine_note_leaves_a_referrer_chasing(self):
        case = Case('teacher', neglect=True).add('referral-sent')
        before = case.shown
        self.assertIn('chase-referral', before)
        self.assertEqual(case.add('note', text='Left a message for the duty team.', new_concern=False).shown, before)

    def test_the_birth_changes_who_is_seen(self):
        case = assessed(date_of_birth=None, expected_birth='2025-04-10')
        before = case.tasks['assessment/prepare']
        after = case.on('2025-04-02').add('facts', date_of_birth='2025-04-01').tasks['assessment/prepare']
        self.assertEqual((after.id, after.name), (before.id, assessed().tasks['assessment/prepare'].name))
        self.assertNotEqual(after.name, before.name)

    def test_only_a_visit_ends_an_overdue_visit(self):
        for event in 'placement-made', 'lasting-placement-a-year-old':
            case = placed().on('2025-05-01').add(event)
            self.assertEqual(case.due('looked-after-visit'), '2025-04-17')
            self.assertEqual(case.tasks['looked-after-visit'].state, 'overdue')
            case.on('2025-05-02').add('looked-after-child-visited')
            self.assertEqual([item.state for name, item in case.tasks.items() if 'visit' in name], ['due'])

    def test_a_new_placement_replaces_a_visit_that_is_in_time(self):
        case = placed().on('2025-04-17').add('placement-made')
        self.assertEqual([name for name in case.tasks if 'visit' in name], ['looked-after-first-visit'])

    def test_ending_early_help_does_not_offer_it_again(self):
        case = Case('safeguarding-lead', additional_need=True).add('early-help-began')
        case.on('2025-04-01').add('facts', bereaved=True).on('2025-07-01').add('early-help-ended')
        self.assertTrue(case.result.checklist)
        self.assertEqual((case.result.summary.action, case.shown), ('none', []))

    def test_a_refusal_of_suspected_harm_is_challenged_today_and_keeps_its_warning(self):
        case = Case('nurse', forced_marriage=True).add('referral-sent').on('2025-03-04').add('no-further-action')
        self.assertEqual(case.tasks['challenge-decision'].urgency, 'today')
        self.assertEqual(case.result.summary.tell_family, 'not-first')
        self.assertEqual(case.result.summary.steps[0].by, 'today')
        self.assertNotIn('challenge-decision/again', case.advice)
        case.add('step-done', step=case.tasks['challenge-decision'].id)
        self.assertEqual(case.result.summary.tell_family, 'not-first')
        self.assertEqual(case.add('no-further-action').result.summary.tell_family, 'not-first')
        case.on('2025-03-05').add('facts', neglect=True)
        self.assertEqual(case.on('2025-04-01').add('referral-sent').result.summary.tell_family, 'not-first')
        self.assertIn('challenge-decision/again', case.add('no-further-action').advice)
        self.assertEqual(case.result.summary.tell_family, 'not-first')
        self.assertEqual(case.tasks['challenge-decision'].urgency, 'today')
        self.assertEqual(case.add('case-closed').result.summary.tell_family, 'not-stated')
        case = Case('nurse', young_carer=True).add('referral-sent').on('2025-03-04').add('no-further-action')
        self.assertEqual(case.tasks['challenge-decision'].urgency, 'next')

    def test_a_referrer_is_told_to_challenge_in_a_record_with_no_keeper(self):
        case = Case(None, reporter='teacher', sexual_abuse=True).add('referral-received').on('2025-03-04')
        self.assertLessEqual({'challenge-decision', 'manager-review'}, set(case.add('no-further-action').shown))
        case = Case(None, reporter='teacher').add('referral-received').on('2025-03-04').add('no-further-action')
        self.assertEqual((case.result.status, len(case.result.summary.other_notices)), ('closed', 1))

    def test_a_keeper_who_is_named_late_sends_the_referral(self):
        record = AREA.create('concern')
        record.add('note', text='He said that his dad hit him with a belt.')
        record.add('facts', record_keeper='teacher')
        acts = {step.act for step in record.evaluate().next_steps}
        self.assertEqual(acts & {'referral-sent', 'referral-received', 'observed'}, {'referral-sent', 'observed'})

    def test_a_referral_turns_keeping_the_child_into_advice(self):
        for keeper in 'teacher', None:
            case = Case(keeper, reporter='teacher').add('note', text='He said that his dad hit him with a belt.')
            self.assertIn('keep-child-with-you', case.tasks)
            self.assertNotIn('keep-child-with-you', case.add('referral-sent').tasks)
            self.assertIn(case.advice['chase-referral/tonight'].name, str(case.result.summary))

    def test_a_referral_decision_does_not_hide_the_other_children(self):
        case = Case(non_accidental_injury=True, person_posing_a_risk=True, seen_at_hospital=True)
        case.add('referral-received')
        self.assertLessEqual({'referral-decision', 'strategy-discussion/household', 'strategy-discussion/discharge'},
                             set(case.shown))
        self.assertEqual(case.due('referral-decision'), '2025-03-04')

    def test_forced_marriage_prompts_advice_on_an_order(self):
        case = assessed(forced_marriage=True)
        self.assertIn('strategy-discussion/order', case.advice)
        self.assertIn('section-47-enquiry/order', case.add('strategy-discussion').shown)

    def test_an_import_that_is_dated_after_a_review_gets_a_notice(self):
        def warns(day):
            case = Case().on('2026-10-01').add('looked-after-review-held').on(day).add('imported', stage='looked-after')
            return any('import' in text for text in not_empty(case.on('2026-12-30').result).summary.other_notices)

        self.assertEqual((warns('2026-12-30'), warns('2025-06-02')), (True, False))

    def test_early_help_does_not_ask_for_a_referral_that_was_sent(self):
        case = Case('safeguarding-lead').add('early-help-began').on('2025-04-01').add('facts', help_refused=True)
        self.assertIn('early-help-review/step-up', case.advice)
        self.assertNotIn('early-help-review/step-up', case.add('referral-sent').advice)
        case.add('referral-decided').on('2025-10-01').add('facts', help_refused=True)
        self.assertIn('early-help-review/step-up', case.advice)

    def test_harm_that_was_challenged_does_not_colour_a_later_need(self):
        case = Case('teacher', sexual_abuse=True).add('referral-sent', 'no-further-action')
        case.add('step-done', step=case.tasks['challenge-decision'].id)
        case.on('2026-06-01').add('facts', young_carer=True).add('referral-sent')
        self.assertIn('chase-referral', case.tasks)
        self.assertNotIn('chase-referral/tonight', case.advice)

    def test_a_child_who_is_never_seen_alone(self):
        case = assessed(neglect=True).add('child-seen', alone=False)
        self.assertNotIn('assessment/alone', case.shown)
        self.assertIn('assessment/alone', case.on('2025-03-17').add('child-seen', alone=False).shown)
        self.assertIn('assessment/alone', case.on('2025-03-20').add('child-seen').shown)
        self.assertNotIn('assessment/alone', case.on('2025-03-24').add('child-seen', alone=True).shown)
        baby = assessed(date_of_birth='2024-11-01').add('child-seen', alone=False).on('2025-03-17')
        self.assertNotIn('assessment/alone', baby.add('child-seen', alone=False).shown)

    def test_harm_after_a_return_home_prompts_legal_advice(self):
        case = placed().on('2025-03-20').add('ceased-to-be-looked-after').add('facts', neglect=True)
        self.assertLessEqual({'decide-on-harm/legal-again', 'decide-next-step/going-home'}, set(case.shown))

    def test_a_plan_that_ends_without_a_review_is_queried(self):
        self.assertIn('decide-next-step/review', on_plan().on('2025-05-01').add('child-protection-plan-ended').shown)
        case = on_plan().on('2025-06-02').add('review-conference-held', 'child-protection-plan-ended')
        self.assertEqual(case.shown, ['decide-next-step', 'decide-next-step/step-down'])

    def test_a_return_interview_ends_the_advice_about_it(self):
        case = Case('safeguarding-lead', goes_missing=True).add('child-found-or-returned')
        self.assertIn('ask-what-happened', case.advice)
        self.assertNotIn('ask-what-happened', case.on('2025-03-04').add('return-home-interview-held').advice)
        self.assertIn('ask-what-happened', case.on('2025-04-01').add('went-missing', 'child-found-or-returned').advice)
        case = Case(goes_missing=True).add('child-found-or-returned').on('2025-03-04').add('return-home-interview-held')
        self.assertNotIn('return-home-interview', case.shown)

    def test_the_end_of_private_fostering_does_not_revive_its_report(self):
        case = Case(privately_fostered=True).add('private-fostering-visited').on('2025-04-01')
        case.add('private-fostering-ended')
        self.assertEqual((case.tasks, case.result.summary.action, case.result.summary.safety_notices), ({}, 'none', []))
        case = Case(privately_fostered=True).add('private-fostering-visited').on('2025-04-01')
        case.add('facts', young_carer=True)
        self.assertIn('consider-need', case.add('private-fostering-ended').tasks)
        self.assertIn('consider-need', Case(privately_fostered=True, young_carer=True).tasks)

    def test_repeated_contacts_are_reviewed_before_the_next_decision(self):
        case = Case()
        for day in '2025-03-03', '2025-04-01':
            case.on(day).add('contact-received', 'no-further-action')
        case.on('2025-05-01').add('contact-received')
        self.assertEqual(case.tasks['review-pattern/repeated-contacts'].urgency, 'today')

    def test_new_harm_on_a_plan_shows_legal_advice_and_the_household(self):
        case = on_plan().add('core-group-held').on('2025-04-01').add('facts', non_accidental_injury=True)
        for name in 'legal', 'household', 'child':
            self.assertIn('strategy-discussion/' + name, case.shown)


if __name__ == '__main__':
    unittest.main()

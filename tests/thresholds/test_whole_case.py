# SPDX-License-Identifier: LGPL-2.1-or-later
"""A concern as the child's whole case, including repeated, late and retracted events."""
import json
import random
import unittest
from datetime import date, timedelta

import safeguard
from results import not_empty

NOW = '2026-12-22T12:00'
AREA = safeguard.Area.open('rutland', now=NOW)
OPEN = ('due', 'overdue')
STEPS = '''contact-received referral-received referral-decided no-further-action early-help-began early-help-ended
    assessment-started assessment-completed child-in-need-plan-began child-in-need-plan-ended
    significant-harm-suspected strategy-discussion section-47-enquiry-completed conference-not-required
    initial-conference-held no-child-protection-plan child-protection-plan-began core-group-held
    review-conference-held child-protection-plan-ended became-looked-after placement-made
    lasting-placement-a-year-old looked-after-child-visited looked-after-review-held ceased-to-be-looked-after
    case-closed transferred-in transferred-out other-area-told conference-held-elsewhere taken-over-elsewhere
    taken-into-police-protection police-protection-ended emergency-protection-order-made
    emergency-protection-order-extended emergency-protection-order-ended care-order-made'''.split()
REPORTS = ('significant-harm-suspected', 'taken-into-police-protection', 'emergency-protection-order-made')
HARM = '''immediate-danger immediate-danger-ended abuse neglect domestic-abuse exploitation went-missing self-harm
    unexplained-injury signs-of-harm signs-of-harm-decided'''.split()


def make(script):
    """Takes events such as "initial-conference-held 09-07 plan=no", with commas between them."""
    record = AREA.create('concern', 'c-1')
    for act, day, *fields in (line.split() for line in script.split(',') if line):
        record.add(act, {'at': f'2026-{day}', **dict(field.split('=') for field in fields)})
    return record


def due(script):
    return [(clock.id, str(clock.due_day)) for clock in not_empty(make(script).evaluate()).due if clock.due_day]


def by_id(result):
    return {item.id: item for item in result.checklist}


def items(record, at=None):
    return by_id(not_empty(record.evaluate(at)))


def random_events(seed):
    rng = random.Random(seed)
    day = date(2026, rng.choice((3, 11)), 2)
    for _ in range(9):
        day += timedelta(rng.choice((0, 1, 5)))
        yield {'type': rng.choice(STEPS), 'at': str(day)}


class Events(unittest.TestCase):
    def test_every_journey_event_is_offered(self):
        self.assertEqual(set(STEPS + HARM) - set(make('').list_event_types()), set())

    def test_events_of_funds_and_meetings_are_only_accepted(self):
        for act in ('contribution-due', 'contribution-received', 'executive-met', 'annual-report-published'):
            types = make(f'{act} 12-01').list_event_types()
            self.assertIn('referral-received', types)
            self.assertNotIn(act, types)

    def test_danger_lasts_until_it_is_recorded_as_over(self):
        for script, danger in (('', True), ('case-closed 12-02', True), ('immediate-danger-ended 12-02', False),
                               ('immediate-danger-ended 12-02,immediate-danger 12-03', True)):
            result = make('immediate-danger 12-01,' + script).evaluate()
            self.assertEqual((result.summary.danger, result.status), (danger, 'open'), script)

    def test_going_missing_is_a_sign_of_harm(self):
        self.assertEqual(make('went-missing 12-21').evaluate().summary.action,
                         make('goes-missing 12-21').evaluate().summary.action)

    def test_fields(self):
        self.assertEqual(due('strategy-discussion 11-02,initial-conference-held 11-16 plan=no'), [])
        self.assertEqual(due('emergency-protection-order-made 12-21 until=2026-12-24'),
                         [('emergency-protection-order', '2026-12-24')])

    def test_the_chronology_is_in_date_order(self):
        record = make('case-closed 10-01,referral-received 09-07,contact-received 09-04,referral-decided 09-08')
        record.retract('e4', 'Wrong record')
        table, _ = record.evaluate().tables
        self.assertEqual([row['id'] for row in table.rows], ['e3', 'e2', 'e1'])


class Closure(unittest.TestCase):
    def test_status(self):
        for status, script in (
                ('closed', 'no-further-action 09-08'),
                ('closed', 'referral-received 09-10,case-closed 09-11'),
                ('open', 'facts 09-07 neglect=yes,case-closed 10-01'),
                ('closed', 'facts 09-07 neglect=yes,referral-decided 09-08,case-closed 10-01'),
                ('open', 'private-fostering-known 09-08,case-closed 10-01'),
                ('closed', 'private-fostering-known 09-08,case-closed 10-01,private-fostering-ended 10-02'),
                ('on-hold', 'paused 09-08'),
                ('open', 'paused 09-08,resumed 09-09'),
                ('open', 'contact-received 10-01,no-further-action 10-01'),
                ('open', 'case-closed 10-01,case-closed 10-05,referral-received 10-05'),
                ('open', 'case-closed 10-01,neglect 11-02'),
                ('open', 'allegation-known 09-08,case-closed 10-01'),
                ('open', 'became-looked-after 09-08,case-closed 10-01')):
            with self.subTest(script):
                self.assertEqual(make('referral-received 09-07,' + script).evaluate().status, status)

    def test_it_does_not_cover_a_report_that_is_entered_later(self):
        stored = make('referral-received 09-07,case-closed 10-01').to_json()
        record = safeguard.Area.open('rutland', now='2026-12-23T12:00').load(stored)
        record.add('neglect', at='2026-09-20')
        self.assertEqual(record.evaluate().status, 'open')
        self.assertIn(record.evaluate().summary.urgency, ('now', 'today'))

    def test_it_does_not_answer_a_report_of_harm(self):
        for report in ('facts {} significant-harm=yes', 'facts {} neglect=yes', 'abuse {}',
                       'judgement {} duty=section-47 by=teacher reason=Seen'):
            for status, script in (('open', '{}'), ('open', '{},contact-received 12-02'),
                                   ('open', 'referral-received 12-01T09:00,{}'),
                                   ('open', 'contact-received 12-01T09:00,{},no-further-action 12-02'),
                                   ('open', '{},contact-received 12-02,no-further-action 12-02'),
                                   ('open', '{},referral-received 12-02'),
                                   ('closed', '{},contact-received 12-02,'
                                              'no-further-action 12-02 covers=e1 approved-by=manager reason=Checked'),
                                   ('closed', '{},referral-received 12-02,strategy-discussion 12-02 enquiry=no')):
                script = script.format(report.format('12-01T15:00')) + ',case-closed 12-03'
                with self.subTest(script):
                    result = make(script).evaluate()
                    self.assertEqual(result.status, status)
                    self.assertEqual(result.summary.urgency in ('now', 'today'), status == 'open')
                    self.assertEqual('stays open' in ' '.join(result.summary.notices), status == 'open')

    def test_retracting_it_opens_the_items_again(self):
        record = make('referral-received 09-07,no-further-action 09-08')
        self.assertEqual(items(record)['assessment'].ended_by, 'e2')
        record.retract('e2', 'Wrong record')
        self.assertEqual(items(record)['assessment'].state, 'overdue')

    def test_it_does_not_end_a_later_enquiry(self):
        self.assertEqual(due('referral-received 09-07,case-closed 09-08,strategy-discussion 11-02'),
                         [('initial-conference', '2026-11-23')])

    def test_it_does_not_end_the_conference_of_an_unfinished_enquiry(self):
        for day in ('11-03', '12-01'):
            script = f'referral-received 11-02,strategy-discussion 11-02,case-closed {day}'
            self.assertEqual(due(script), [('initial-conference', '2026-11-23'), ('assessment', '2027-01-07')])
            self.assertEqual(due(script + ',conference-not-required 12-02'), [])

    def test_no_action_on_a_contact_leaves_the_referral_alone(self):
        for between in ('', 'private-fostering-known 12-21'):
            found = items(make(f'referral-received 12-21,contact-received 12-21,{between},no-further-action 12-22'))
            self.assertEqual([found[key].state for key in ('contact-decision@e2', 'referral-decision', 'assessment')],
                             ['done', 'due', 'due'], between)
        twice = make('referral-received 12-21,contact-received 12-21,no-further-action 12-22,no-further-action 12-22')
        self.assertEqual([items(twice)[key].ended_by for key in ('contact-decision@e2', 'assessment')], ['e3', 'e4'])

    def test_early_help_is_reviewed_until_it_ends(self):
        for script in ('early-help-began 12-02',
                       'facts 12-01 additional-need=yes,early-help-began 12-02,step-done 12-02 step=rule-out-harm@e1',
                       'referral-received 12-01,early-help-began 12-02,no-further-action 12-02'):
            step = make(script).evaluate().summary.steps[0].checklist_id
            self.assertEqual(items(make(script))[step].act, 'early-help-reviewed')
            for ending in ('early-help-ended', 'case-closed'):
                self.assertEqual(items(make(f'{script},{ending} 12-10'))[step].state, 'not-needed')


class Duties(unittest.TestCase):
    def test_a_child_who_moves_in_needs_a_conference(self):
        """Three weeks from 14 December, plus three bank holidays."""
        self.assertIn(('transfer-in-conference', '2027-01-07'),
                      due('facts 12-14 child-protection-plan=yes,transferred-in 12-14'))

    def test_only_a_visit_clears_an_overdue_visit(self):
        visit = ('looked-after-first-visit', '2026-11-09')
        for act in ('strategy-discussion', 'placement-made', 'became-looked-after'):
            script = f'became-looked-after 11-02,{act} 11-18'
            self.assertIn(visit, due(script), act)
            self.assertNotIn(visit, due(script + ',looked-after-child-visited 11-19'), act)

    def test_a_late_start_does_not_move_the_assessment(self):
        self.assertEqual(due('referral-received 09-07,assessment-started 12-01'), [('assessment', '2026-11-09')])

    def test_steps_keep_the_order_of_the_packs(self):
        def steps(script):
            return [step.checklist_id for step in make(script).evaluate().summary.steps]
        self.assertEqual(steps('referral-received 12-22'),
                         ['referral-decision', 'referral-decision/referrer@e1', 'assessment/prepare@e1', 'assessment'])
        self.assertEqual(steps('authority-aware 12-22')[:2], ['notify-panel/prepare@e1', 'notify-panel'])
        self.assertIn('notify-panel/rapid-review@e1', steps('authority-aware 12-22'))

    def test_ids_survive_a_late_entry_and_a_retraction(self):
        record = make('referral-received 11-02,referral-received 09-07')
        self.assertEqual(items(record)['assessment'].started_by, 'e1')
        record.retract('e1', 'Wrong record')
        self.assertEqual(items(record)['assessment@e2'].state, 'overdue')

    def test_an_id_never_passes_to_another_event(self):
        scripts = ['referral-received 09-07,assessment-completed 10-01,assessment-started 11-02',
                   'became-looked-after 09-07,placement-made 11-02',
                   'taken-into-police-protection 09-07,emergency-protection-order-made 12-21']
        scripts += [','.join(f'{event["type"]} {event["at"][5:]}' for event in reversed(list(random_events(seed))))
                    for seed in range(10)]
        for script in scripts:
            record, starts = make(script), {}
            for event in record.current_events:
                for item in (item for item in by_id(record.evaluate()).values() if item.started_by):
                    self.assertEqual(starts.setdefault(item.id, item.started_by), item.started_by, (item.id, script))
                record.retract(event['id'], 'Wrong record')

    def test_a_step_that_is_done_stays_with_its_referral(self):
        record = make('referral-received 11-02,step-done 11-03 step=assessment/prepare@e1,referral-received 09-07')
        self.assertEqual(items(record)['assessment/prepare@e1'].state, 'done')
        record.retract('e1', 'Wrong record')
        self.assertEqual(items(record)['assessment/prepare@e3'].state, 'due')

    def test_an_earlier_assessment_does_not_answer_a_new_referral(self):
        found = items(make('referral-received 09-07,assessment-started 09-08,referral-received 12-21,'
                           'assessment-completed 12-22'))
        self.assertEqual([found[key].state for key in ('assessment', 'referral-decision@e3', 'assessment@e3')],
                         ['done', 'due', 'done'])

    def test_a_discussion_answers_a_suspicion_under_an_earlier_referral(self):
        record = make('referral-received 11-02,significant-harm-suspected 11-02,referral-received 11-03,'
                      'strategy-discussion 11-04')
        self.assertEqual([item.id for item in items(record).values()
                          if item.act == 'strategy-discussion' and item.state in OPEN], [])

    def test_an_assessment_that_has_not_started_is_not_for_today(self):
        steps = make('facts 12-21 disabled=yes').evaluate().summary.steps
        self.assertNotEqual({step.checklist_id: step.by for step in steps}['assessment'], 'today')

    def test_a_repeated_event_shows_each_step_once(self):
        for act in ('contact-received', 'referral-received', 'allegation-known', 'authority-aware', 'transferred-in'):
            steps = [step.act for step in make(f'{act} 12-01,{act} 12-02').evaluate().summary.steps]
            self.assertCountEqual(steps, set(steps))

    def test_an_overdue_conference_comes_first(self):
        self.assertEqual([step.checklist_id for step in make('strategy-discussion 11-03').evaluate().summary.steps],
                         ['initial-conference', 'see-in-enquiry@e1', 'see-in-enquiry/household@e1',
                          'section-47-enquiry'])

    def test_an_open_item_never_disappears(self):
        listed = 0
        for seed in range(60):
            record, before = make(''), {}
            with self.subTest(seed=seed):
                for event in random_events(seed):
                    record.add(event['type'], at=event['at'])
                    after = by_id(record.evaluate(event['at'] + 'T00:00'))
                    for old in (item for item in before.values() if item.state in OPEN):
                        # A conference takes over the work of a plan that was entered before it on the same date.
                        same = (item for item in after.values() if event['type'] == 'initial-conference-held'
                                and item.id not in before and (item.name, item.due) == (old.name, old.due))
                        new = after.get(old.id) or next(same, None)
                        self.assertTrue(new and (new.state in OPEN or new.ended_by or new.ended_because),
                                        (old.id, [(one['type'], one['at']) for one in record.current_events]))
                    before = after
            listed += len(before)
        self.assertGreater(listed, 60)

    def test_the_order_of_entry_does_not_change_how_steps_ended(self):
        def list_endings(events):
            record = make(','.join(f'{event["type"]} {event["at"][5:]} id=x{i}' for i, event in events))
            return {(item.act, item.state, item.started_by, item.ended_by) for item in record.evaluate().checklist}

        for seed in range(20):
            # Reports are left out, because only a decision that is entered later answers one.
            events = [(i, event) for i, event in enumerate(random_events(seed)) if event['type'] not in REPORTS][:5]
            self.assertEqual(list_endings(events),
                             list_endings(sorted(events, key=lambda pair: pair[1]['at'], reverse=True)), seed)

    def test_a_handover_says_why_the_plan_is_still_open(self):
        script = 'initial-conference-held 11-02,transferred-out 12-01,taken-over-elsewhere 12-10,'
        for later in ('', 'conference-held-elsewhere 12-11', 'transferred-in 12-21'):
            self.assertEqual('does not end' in ' '.join(make(script + later).evaluate().summary.notices), not later)

    def test_the_journey_request_agrees(self):
        door = safeguard.Door()
        for seed in range(20):
            events = list(random_events(seed))
            stored = {'safeguard-record': 1, 'kind': 'concern', 'id': 'c-1', 'area': 'rutland',
                      'events': [{'id': f'e{n}', **event} for n, event in enumerate(events, 1)]}
            summary = AREA.load(json.dumps(stored)).evaluate().summary
            answer = door.ask('journey', policy='rutland', model=True, at=NOW, input=stored)['summary']
            with self.subTest(seed=seed):
                self.assertEqual((answer['headline'], [(step['checklist_id'], step['by']) for step in answer['steps']]),
                                 (summary.headline, [(step.checklist_id, step.by) for step in summary.steps]))


class LaterEvents(unittest.TestCase):
    PLAN = 'facts 11-02 sexual-abuse=yes,referral-received 11-02,strategy-discussion 11-03,'
    CONFERENCE = PLAN + 'initial-conference-held 11-10,'

    def list_open(self, script):
        return {key for key, item in items(make(script)).items() if item.state in OPEN}

    def test_a_death_ends_the_work_with_the_child(self):
        record = make(self.CONFERENCE + 'became-looked-after 11-11,child-death-known 11-12')
        self.assertEqual({key for key, item in items(record).items() if item.state in OPEN},
                         {'child-death-response', 'child-death-notified', 'review-after-death@e6',
                          'check-siblings@e6', 'decide-on-harm@e6', 'notify-looked-after-death@e6',
                          'open-incident@e6'})
        self.assertEqual(items(record)['core-group'].ended_by, 'e6')
        record.retract('e6', 'Wrong record')
        self.assertIn(items(record)['core-group'].state, OPEN)

    def test_either_record_of_a_death_ends_reviews_protection_and_handovers(self):
        for script, steps in (
                (self.CONFERENCE + 'became-looked-after 11-11', ('core-group', 'looked-after-first-review')),
                ('taken-into-police-protection 12-21', ('police-protection', 'enquiries-in-protection')),
                ('taken-into-police-protection 12-01', ('find-child@e1',)),
                ('emergency-protection-order-made 12-21', ('emergency-protection-order',)),
                ('facts 12-01 family-without-a-home=yes', ('ask-housing@e1',)),
                ('transferred-in 12-21', ('handover-in@e1',)),
                (self.CONFERENCE + 'transferred-out 12-21', ('handover-out@e5',))):
            self.assertLessEqual(set(steps), self.list_open(script + ',note 12-22 text=died'))
            for death in ('child-death-known 12-22', 'facts 12-22 child-died=yes'):
                found = items(make(f'{script},{death}'))
                for step in steps:
                    self.assertNotIn(found[step].state, OPEN, step)
                    self.assertEqual(found[step].ended_by, f'e{script.count(",") + 2}', step)

    def test_an_entry_after_a_death_is_questioned_and_a_report_is_still_answered(self):
        for death in ('child-death-known 12-01', 'facts 12-01 child-died=yes'):
            for later, step, is_open in (('facts 12-01 goes-missing=yes', 'report-missing@e2', True),
                                         ('taken-into-police-protection 12-21', 'strategy-discussion@e2', True),
                                         ('became-looked-after 12-02', 'looked-after-first-visit', False),
                                         ('transferred-in 12-21', 'handover-in@e2', False)):
                self.assertEqual(step in self.list_open(f'{death},{later}'), is_open, later)
                self.assertIn('another child', ' '.join(make(f'{death},{later}').evaluate().summary.notices))

    def test_the_end_of_protection_is_stated_once(self):
        for facts in ('', 'facts 12-21 neglect=yes,'):
            notices = make(facts + 'taken-into-police-protection 12-21T10:00').evaluate().summary.safety_notices
            self.assertEqual(sum('24 Dec' in notice for notice in notices), 1)

    def test_the_death_notification_is_an_instruction(self):
        self.assertRegex(items(make('child-death-known 12-22'))['child-death-notified'].to_do_label, '^Send ')

    def test_a_call_now_gives_the_number_and_does_not_offer_to_wait(self):
        def summarise(fact, now):
            record = safeguard.Area.open('stockport', now=now).create('concern', 'c-1')
            record.add('facts', {fact: 'yes'})
            return record.evaluate().summary

        self.assertEqual(*(summarise(fact, '2020-01-03T11:00').steps[0].contact
                           for fact in ('unaccompanied-asylum-seeker', 'significant-harm')))
        for fact, may_wait in (('unaccompanied-asylum-seeker', False), ('disabled', True)):
            summary = summarise(fact, '2020-01-03T20:00')
            self.assertEqual('safe until' in ' '.join([summary.headline, *summary.notices]), may_wait)

    def test_a_contact_has_its_number_once_and_keeps_its_form(self):
        for reporter in ('public', 'teacher'):
            record = safeguard.Area.open('stockport', now='2020-01-03T11:00').create('concern', 'c-1')
            record.add('facts', neglect=True, reporter=reporter)
            contact = record.evaluate().summary.steps[0].contact
            self.assertEqual((contact.count('0161 217 6028'), 'form' in contact), (1, reporter == 'teacher'), contact)

    def test_a_past_answer_keeps_the_words_of_a_judgement(self):
        judgement = {'duty': 'section-17', 'by': 'social-worker', 'when': '2025-03-04', 'reason': 'No bed tonight'}
        case = {'present': ['homeless-at-16-or-17'], 'judgements': [judgement]}
        summary = safeguard.Door().ask('assess', policy='rutland', lapsed=True, on='2025-03-04', at='2025-03-04T22:00',
                                       today='2026-12-22', input=case)['summary']
        self.assertIn('No bed tonight', str(summary['notices']))
        self.assertIn('that night', [step['by'] for step in summary['steps']])

    def test_a_closure_asks_who_ruled_out_harm(self):
        result = make('facts 12-01 signs-of-harm=yes significant-harm=no likely-significant-harm=no,'
                      'case-closed 12-02').evaluate()
        self.assertEqual(result.status, 'closed')
        self.assertIn('who ruled out harm', ' '.join(result.summary.notices))

    def test_an_open_assessment_replaces_the_early_help_level(self):
        need = 'facts 12-01 additional-need=yes significant-harm=no likely-significant-harm=no,'
        for later in ('', 'referral-received 12-02,referral-decided 12-02'):
            self.assertEqual('early help' in str(make(need + later).evaluate().summary).lower(), not later)

    def test_a_protection_plan_is_not_help_that_the_family_can_decline(self):
        for plan in ('no', 'yes'):
            record = make(f'facts 12-01 disabled=yes child-protection-plan={plan},referral-received 12-02')
            self.assertEqual('decline' in record.evaluate().summary.family, plan == 'no')

    def test_one_assessment_covers_two_referrals(self):
        both = 'referral-received 12-01,referral-received 12-02,'
        self.assertEqual(due(both + 'assessment-completed 12-10'), [('referral-decision', '2026-12-03')])
        self.assertEqual(due(both + 'referral-decided 12-03,assessment-completed 12-10'), [])
        self.assertIn('assessment', self.list_open(both + 'no-further-action 12-10'))

    def test_a_move_does_not_let_an_earlier_closure_end_the_conference(self):
        self.assertIn('initial-conference', self.list_open(self.PLAN + 'no-further-action 11-04,transferred-out 11-04'))

    def test_the_social_worker_is_not_sent_to_the_front_door(self):
        steps = make('strategy-discussion 12-22').evaluate().summary.steps
        self.assertIsNone({step.checklist_id: step.contact for step in steps}['section-47-enquiry'])
        for script in ('significant-harm-suspected 12-22', 'taken-into-police-protection 12-22',
                       'authority-aware 12-22', 'facts 12-22 abuse=yes,referral-received 12-22'):
            steps = make(script).evaluate().summary.steps
            self.assertEqual({step.contact for step in steps if 'social worker' in str(step.who)}, {None}, script)

    def test_late_entries(self):
        late = make('referral-received 12-22,significant-harm-suspected 12-22,facts 12-18 likely-significant-harm=yes')
        self.assertEqual(late.evaluate().next_steps[0].act, 'strategy-discussion')
        self.assertIn('refer@e3', [key for key, item in items(late).items() if item.state in OPEN])
        self.assertIn('update-social-worker@e1', self.list_open(
            'taken-into-police-protection 12-22,facts 11-02 child-protection-plan=yes reporter=teacher,'
            'step-done 11-02 step=update-social-worker@e2'))
        self.assertIn('strategy-discussion@e2',
                      self.list_open('strategy-discussion 12-22,taken-into-police-protection 12-21'))
        result = make('case-closed 12-22,facts 12-01').evaluate()
        self.assertEqual((result.status, list(result.summary.questions)), ('closed', []))
        self.assertEqual(make('case-closed 12-22,facts 12-01 neglect=yes').evaluate().status, 'open')

    def test_a_new_report_does_not_end_making_the_child_safe(self):
        for middle, step in (('', 'make-safe@e2'), ('step-done 12-21 step=make-safe@e2', 'make-safe@new')):
            script = f'referral-received 12-21,abuse 12-21,{middle},facts 12-22 sexual-abuse=yes id=new'
            for later in ('', ',referral-received 12-22'):
                summary = make(script + later).evaluate().summary
                self.assertEqual((summary.urgency, summary.steps[0].checklist_id), ('now', step))
                self.assertIn('strategy-discussion@new', self.list_open(script + later))

    def test_a_new_report_after_a_conference(self):
        first, heard, new = (make(script).evaluate().summary for script in (
            'facts 12-22 sexual-abuse=yes', self.CONFERENCE, self.CONFERENCE + 'facts 12-22 sexual-abuse=yes'))
        self.assertNotEqual(heard.family, first.family)
        self.assertEqual((new.family, new.urgency), (first.family, 'now'))
        self.assertEqual([step.checklist_id for step in new.steps[:2]], ['make-safe@e5', 'strategy-discussion@e5'])

    def test_a_referral_overtakes_a_lower_judgement(self):
        plain, judged = (make(f'facts 12-01 disabled=yes,{middle},referral-received 12-22').evaluate().summary
                         for middle in ('', 'judgement 12-02 duty=early-help by=police reason=Agreed'))
        self.assertEqual(judged.headline, plain.headline)

    def test_a_second_referral_does_not_begin_an_open_enquiry(self):
        found = items(make('facts 12-01 significant-harm=yes,referral-received 12-01,'
                           'section-47-enquiry-started 12-02,referral-received 12-04'))
        self.assertNotIn('section-47-enquiry-started', [item.act for item in found.values() if item.state in OPEN])


class WorkingTogether(unittest.TestCase):
    """Chapter 3 of the 2023 guidance."""
    GROUPS = """special-educational-needs bereaved anti-social-behaviour child-mental-ill-health returned-from-care
        missing-from-education excluded-from-school viewing-harmful-content""".split()
    NO_HARM = {'significant-harm': 'no', 'likely-significant-harm': 'no', 'immediate-danger': 'no'}

    def assess(self, area, facts):
        record = area.create('concern', 'c-1')
        record.add('facts', {**self.NO_HARM, **facts})
        result = record.evaluate()
        return result.summary.action, result.concern.level and result.concern.level.number

    def test_each_group_gets_early_help_and_lowers_nothing(self):
        for name in ('rutland', 'kent', 'birmingham', 'leeds', 'stockport'):
            area = safeguard.Area.open(name, now=NOW)
            level = self.assess(area, {'additional-need': 'yes'})[1]
            for fact in self.GROUPS:
                for more in ({}, {'additional-need': 'no'}):
                    self.assertEqual(self.assess(area, {fact: 'yes', **more}), ('early-help', level), (name, fact))
                for more in ({'disabled': 'yes'}, {'abuse': 'yes'}):
                    self.assertEqual(self.assess(area, {fact: 'yes', **more})[0], self.assess(area, more)[0])
        self.assertEqual(self.assess(AREA, {'bereaved': 'yes'}), ('early-help', 2))
        self.assertEqual(self.assess(AREA, {'in-mental-health-unit': 'yes'}), ('child-in-need', 3))

    def test_one_question_covers_the_groups(self):
        result = make('facts 12-22 significant-harm=no likely-significant-harm=no signs-of-harm=no').evaluate()
        self.assertEqual({one.fact for one in result.questions} & {'additional-need', *self.GROUPS},
                         {'additional-need'})

    def test_absence_is_not_going_missing(self):
        for text, is_missing in (('Persistently absent from school', False), ('She is missing from education', False),
                                 ('He is regularly missing school', False), ('Child missing education', False),
                                 ('He went missing from school at lunch', True),
                                 ('Unauthorised absence', False), ('Unauthorised absence from school', False),
                                 ('Unauthorised absence from placement', True),
                                 ('Unauthorised absence from care', True),
                                 ('Regularly absent from placement', True)):
            record = make('')
            record.add('note', {'text': text})
            self.assertEqual('report-missing@e1' in items(record), is_missing, text)

    def test_a_stored_absence_still_counts(self):
        for script in ('facts 12-01 missing-from-education=yes', 'missing-from-education 12-01'):
            self.assertEqual(items(AREA.load(make(script).to_json()))['ask-about-absence@e1'].state, 'due')

    def test_an_assessment_that_overruns_needs_reasons(self):
        step = 'assessment/overrun@e1'
        # 45 working days from Tuesday 1 September end on 3 November.
        for later, state in (('', 'due'),
                             ('assessment-completed 11-04', 'due'), (f'step-done 11-04 step={step}', 'done'),
                             ('assessment-completed 11-04 reason=Interpreter', 'done'),
                             ('assessment-completed 11-04,case-closed 11-05', 'not-needed'),
                             ('no-further-action 11-05', 'not-needed')):
            self.assertEqual(items(make('referral-received 09-01,' + later))[step].state, state, later)
        for script in ('referral-received 12-01', 'referral-received 09-01,assessment-completed 11-03'):
            self.assertEqual({step, 'assessment'} & set(items(make(script))), {'assessment'})

    def test_a_manager_decides_on_a_referral_from_2023(self):
        for now in ('2019-06-03T12:00', NOW):
            record = safeguard.Area.open('rutland', now=now).create('concern', 'c-1')
            record.add('referral-received', {})
            self.assertEqual('manager' in record.evaluate().summary.steps[0].who, now == NOW)

    def test_steps_for_particular_circumstances(self):
        for facts, step in (('disabled=yes', 'assess-parent-carer'),
                            ('missing-from-education=yes', 'ask-about-absence'),
                            ('in-police-protection=yes', 'consider-other-children'),
                            ('in-police-protection=yes lives-in-another-area=yes', 'consult-responsible-council')):
            self.assertEqual(items(make('facts 12-22 ' + facts))[step + '@e1'].state,
                             'advice' if step == 'assess-parent-carer' else 'due')

    def test_support_is_considered_when_there_is_no_plan(self):
        for plan in ('yes', 'no'):
            notices = make(f'initial-conference-held 12-21 plan={plan}').evaluate().summary.notices
            self.assertEqual('consider other support' in ' '.join(notices), plan == 'no')


if __name__ == '__main__':
    unittest.main()

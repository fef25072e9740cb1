# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ten rules of a child's case, and the packs that can change its stages and steps."""
import json
import random
import tempfile
import unittest
from datetime import date, timedelta
from pathlib import Path

import safeguard
import yaml
from results import not_empty

ROOT = Path(__file__).resolve().parents[2]
OVERLAY = {'safeguard-pack': 1, 'id': 'trial', 'title': 'Invented rules', 'overlays': 'rutland',
           'in-force': {'from': '2025-01-01'}}
APPROVED = {'approved_by': 'team manager', 'reason': 'The account was about another family'}


def open_with(**sections):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, 'trial.yaml').write_text(json.dumps({**OVERLAY, **sections}))
        area = safeguard.Area.open('rutland', now='2026-12-01', packs=folder)
        area.create('concern').evaluate()
        return area


class Case:
    def __init__(self, area=None, keeper='social-worker', **facts):
        self.record = (area or safeguard.Area.open('rutland', now='2026-12-01')).create('concern')
        self.day = '2025-03-03'
        self.first = self.add('facts', record_keeper=keeper, **facts)

    def on(self, day):
        self.day = day
        return self

    def add(self, events, **fields):
        return [self.record.add(event, at=self.day, **fields) for event in events.split()][-1]

    def reach_plan(self):
        self.add('referral-received referral-decided strategy-discussion child-seen')
        self.on('2025-03-17').add('section-47-enquiry-completed assessment-completed initial-conference-held')
        self.on('2025-03-24').add('core-group-held child-seen')
        return self

    @property
    def result(self):
        return self.record.evaluate(at=self.day + 'T12:00')

    @property
    def tasks(self):
        return {item.id: item for item in not_empty(self.result).checklist if item.state in ('due', 'overdue')}

    @property
    def urgent(self):
        assert self.result.checklist
        return {key for key, item in self.tasks.items() if item.urgency in ('now', 'today')}


class Reports(unittest.TestCase):
    def test_a_repeat_is_answered_in_one_action(self):
        case = Case(age=7, neglect=True, significant_harm=True).reach_plan()
        reports = [case.add('facts', neglect=True), case.on('2025-03-25').add('facts', neglect=True)]
        self.assertEqual(case.urgent, {f'decide-on-harm@{one}' for one in reports})
        step = case.result.next_steps[0]
        covers = step.schema['properties']['covers']['default']
        self.assertEqual((step.act, covers), ('report-decided', reports))
        decision = case.add(step.act, covers=covers, outcome='within-plan', reason='Known')
        self.assertEqual(case.urgent, set())
        case.record.retract(decision, 'Mistake')
        self.assertEqual(len(case.urgent), 2)

    def test_a_review_answers_only_the_reports_that_it_names(self):
        case = Case(age=7, neglect=True, significant_harm=True).reach_plan()
        named, other = case.add('facts', neglect=True), case.add('facts', domestic_abuse=True)
        case.add('review-conference-held', covers=[named])
        self.assertEqual(case.urgent, {f'decide-on-harm@{other}'})

    def test_a_decision_cannot_come_before_its_report_or_from_a_parent(self):
        for fields in {'at': '2025-03-21'}, {'at': '2025-03-24', 'by': 'father'}:
            case = Case(age=7, neglect=True).reach_plan()
            report = case.add('facts', neglect=True)
            case.record.add('report-decided', covers=[report], outcome='no-harm', reason='Known', **fields)
            self.assertEqual(case.urgent, {f'decide-on-harm@{report}'})
        with self.assertRaises(safeguard.Error):
            case.add('report-decided', covers=['e99'], outcome='no-harm', reason='Known')

    def test_a_tick_that_is_sent_again_does_not_answer_a_new_report(self):
        case = Case(age=7, neglect=True).reach_plan()
        first = case.add('facts', neglect=True)
        case.add('step-done', step=f'decide-on-harm@{first}')
        second = case.add('facts', neglect=True)
        case.add('step-done', step=f'decide-on-harm@{first}')
        self.assertEqual(case.urgent, {f'decide-on-harm@{second}'})

    def test_old_harm_leaves_the_headline_to_a_suicidal_child(self):
        case = Case(age=14, neglect=True, significant_harm=True).reach_plan()
        report = case.add('facts', suicidal=True)
        self.assertEqual(case.result.summary.steps[0].checklist_id, f'get-medical-help@{report}')

    def test_late_news_of_a_treated_overdose_is_not_an_emergency(self):
        case = Case(age=14)
        case.on('2025-03-10').add('seen-at-hospital')
        report = case.on('2025-03-09').add('overdose')
        self.assertFalse(case.on('2025-03-11').result.summary.danger)
        self.assertIn(f'decide-on-harm@{report}', case.urgent)

    def test_a_warning_lasts_until_social_care_lifts_it(self):
        case = Case(age=9, sexual_abuse=True).reach_plan()
        self.assertEqual(case.result.summary.tell_family, 'not-first')
        case.add('review-conference-held', warning_lifted=True)
        self.assertNotEqual(case.result.summary.tell_family, 'not-first')

    def test_the_writer_says_whether_a_note_is_new(self):
        for text, is_new, asks in (('He was quiet today.', True, True), ('The kitchen is still dirty.', False, False),
                                   ('He has swallowed a lot of tablets and will not wake up.', False, True)):
            case = Case(age=7, neglect=True).reach_plan()
            case.add('note', text=text, new_concern=is_new)
            self.assertEqual(bool(case.urgent), asks, text)


class Closures(unittest.TestCase):
    def test_harm_that_is_left_keeps_its_task_and_needs_a_manager(self):
        case = Case(sexual_abuse=True, significant_harm=True)
        closure = case.add('referral-received no-further-action')
        self.assertLessEqual({'strategy-discussion@e1', f'manager-review@{closure}'}, case.urgent)
        later = case.add('facts', abuse=True)
        case.add('step-done', step=f'manager-review@{closure}')
        self.assertEqual({key for key in case.urgent if key.startswith('strategy')}, {f'strategy-discussion@{later}'})

    def test_an_approval_covers_only_the_reports_that_it_names(self):
        case = Case(sexual_abuse=True)
        unnamed = case.add('facts', non_accidental_injury=True)
        case.add('referral-received')
        closure = case.add('no-further-action', covers=[case.first], **APPROVED)
        self.assertLessEqual({f'strategy-discussion@{unnamed}', f'manager-review@{closure}'}, case.urgent)
        self.assertNotIn('strategy-discussion@e1', case.tasks)
        case.record.correct(closure, 'Both were agreed', covers=[case.first, unnamed])
        self.assertEqual((case.result.status, case.tasks), ('closed', {}))

    def test_a_clerical_note_reopens_nothing(self):
        case = Case(age=7, neglect=True, significant_harm=True).reach_plan()
        case.on('2025-06-02').add('review-conference-held child-protection-plan-ended case-closed')
        case.on('2025-09-01').add('note', text='Address updated.')
        self.assertEqual((case.result.status, case.urgent), ('closed', set()))

    def test_any_stored_closure_is_questioned_for_an_unseen_child(self):
        case = Case(significant_welfare_concern=True)
        closure = case.add('referral-received referral-decided assessment-completed case-closed')
        self.assertEqual(case.urgent, {f'manager-review@{closure}'})
        stored = json.loads(case.record.to_json())
        self.assertNotIn('approval-offered', stored['events'][-1])
        stored['events'][-1]['approval-offered'] = True
        self.assertEqual(case.record.area.load(stored).evaluate().status, 'open')


class Stages(unittest.TestCase):
    def test_one_day_can_be_entered_backwards(self):
        events = 'referral-received referral-decided strategy-discussion section-47-enquiry-completed'.split()
        for order in events, events[::-1]:
            case = Case(age=7)
            case.add(' '.join(order))
            self.assertEqual({key for key, item in case.tasks.items() if item.due and not item.suggested},
                             {'assessment', 'initial-conference'})

    def test_a_discussion_can_decide_against_an_enquiry(self):
        case = Case(abuse=True)
        case.add('referral-received')
        case.add('strategy-discussion', enquiry=False)
        self.assertIn('assessment', case.tasks)
        self.assertEqual(case.urgent, set())
        self.assertNotIn('initial-conference', case.tasks)

    def test_care_ends_on_the_latest_possible_birthday(self):
        case = Case(date_of_birth='2007-03')
        case.add('became-looked-after looked-after-child-visited')
        self.assertIn('looked-after-visit', case.on('2025-03-30').tasks)
        self.assertEqual(set(case.on('2025-03-31').tasks), {'turned-eighteen@e2'})

    def test_a_date_of_birth_is_never_in_an_error(self):
        for field in 'date_of_birth', 'expected_birth':
            for value in '2019-13-07', '2041-06', '7 Smarch 2019':
                with self.assertRaises(safeguard.Error) as raised:
                    Case(**{field: value})
                self.assertNotRegex(str(raised.exception), '2019|2041')

    def test_menus_offer_one_name_for_each_happening(self):
        names = {'became-looked-after', 'first-day-in-care'}
        self.assertEqual(names & set(Case().record.list_event_types()), {'became-looked-after'})

    def test_the_journey_agrees_on_due_dates(self):
        paths = ('referral-received referral-decided strategy-discussion section-47-enquiry-completed '
                 'assessment-completed initial-conference-held core-group-held' + ' review-conference-held' * 3,
                 'became-looked-after' + ' looked-after-child-visited looked-after-review-held' * 4)
        area, dice = safeguard.Area.open('england', now='2026-12-01'), random.Random(1)
        for _ in range(60):
            day, events, path = date(2024, 1, 8) + timedelta(dice.randrange(300)), [], dice.choice(paths).split()
            for name in path[:dice.randint(1, len(path))]:
                day += timedelta(dice.randint(1, 20))
                events.append({'type': name, 'at': str(day)})
            at = f'{day}T23:00'
            journey = safeguard.ask('journey', policy='england', at=at, input={'id': 'c', 'events': events})
            expected = {(clock['id'], clock['due']) for clock in journey['clocks'] if clock['due'] and not clock['met']}
            found = {(clock.id, str(clock.due)) for clock in area.import_record('concern', events).evaluate(at=at).due
                     if clock.due}
            self.assertTrue(found)
            self.assertEqual(found, expected, events)


class Schools(unittest.TestCase):
    def test_advice_ends_with_the_referrers_tasks(self):
        case = Case(keeper='teacher', abuse=True)
        case.add('referral-sent')
        self.assertIn('tell-lead@e1', [item.id for item in case.result.checklist])
        case.add('step-done', step='tell-lead@e1')
        case.add('referral-decided')
        self.assertEqual({item.state for item in case.result.checklist}, {'done', 'later'})


class Notes(unittest.TestCase):
    def test_unread_notes_are_one_quiet_item(self):
        case = Case(neglect=True).reach_plan()
        tasks = set(case.tasks)
        for _ in range(3):
            case.add('note', text='Address updated.')
        self.assertEqual((set(case.tasks) - tasks, case.urgent), ({'note-reviewed'}, set()))
        self.assertRegex(case.tasks['note-reviewed'].to_do_label, r'\b3\b')


class Mistakes(unittest.TestCase):
    def test_danger_that_returns_is_not_a_resent_answer(self):
        case = Case(immediate_danger=True)
        case.add('facts', immediate_danger=False)
        case.add('strategy-discussion')
        case.on('2025-03-10').add('facts', immediate_danger=True, happened_again=False)
        self.assertTrue(case.result.summary.danger)

    def test_a_later_form_does_not_withdraw_a_repeat(self):
        case = Case(sexual_abuse=True).reach_plan()
        again = case.add('facts', sexual_abuse=True, happened_again=True)
        case.on('2025-04-03').add('facts', happened_again=False)
        self.assertIn(f'strategy-discussion@{again}', case.urgent)

    def test_a_parent_does_not_decide_part_of_a_report(self):
        case = Case(neglect=True, domestic_abuse=True)
        case.add('signs-of-harm-decided', about='domestic-abuse', by='parent')
        case.add('signs-of-harm-decided', about='neglect', by='social worker')
        self.assertIn('decide-on-harm@e1', case.urgent)

    def test_nobody_is_not_a_manager(self):
        for who in 'No', 'unknown', 'N/A':
            case = Case(significant_harm=True)
            case.add('report-decided', covers=[case.first], outcome='no-harm', reason='Seen', approved_by=who)
            self.assertIn('strategy-discussion@e1', case.urgent)

    def test_a_mistyped_year_of_birth_ends_nothing(self):
        case = Case(age=8, neglect=True).reach_plan()
        case.add('facts', sexual_abuse=True)
        tasks, notices = set(case.tasks), case.result.summary.notices
        case.add('facts', date_of_birth='1998-06-17')
        self.assertEqual(set(case.tasks), tasks)
        self.assertEqual(len(case.result.summary.notices), len(notices) + 1)

    def test_going_missing_again_leaves_the_last_time_over(self):
        for entries in ([{'goes_missing': True, 'child_back': False}], [{'goes_missing': True}, {'child_back': False}]):
            case = Case(goes_missing=True, age=14)
            case.add('facts', child_back=True)
            ids = [case.on('2025-04-01').add('facts', **fields) for fields in entries]
            self.assertEqual([key for key in case.tasks if key.startswith('report-missing')],
                             [f'report-missing@{ids[0]}'])


class Packs(unittest.TestCase):
    def test_an_areas_own_stage_does_not_outrank_a_plan(self):
        stage = {'name': 'Mentoring', 'opens': ['child-seen'], 'closes': ['closure'], 'action': 'early-help'}
        case = Case(open_with(casework={'stages': {'mentoring': stage}}), neglect=True).reach_plan()
        self.assertEqual(case.result.summary.action, 'child-in-need')

    def test_an_areas_own_kind_of_sign_comes_before_the_defaults(self):
        case = Case(open_with(casework={'kinds': {'own': {'signs': ['neglect']}},
                                        'steps': {'grade': {'for': [{'kind': 'own'}], 'do': 'Grade the care.'}}}),
                    neglect=True)
        self.assertIn('grade@e1', case.tasks)

    def test_a_prompt_can_be_a_response(self):
        case = Case(open_with(casework={'steps': {'describe-concern': {'response': True}}}))
        case.add('observed', indicators=['nothing-fits'])
        self.assertTrue(case.result.next_steps)

    def test_an_overlay_can_still_reword_a_step_under_record_steps(self):
        case = Case(open_with(**{'record-steps': {'concern': {'manager-review': {'done': 'Signed off'}}}}),
                    significant_harm=True)
        closure = case.add('referral-received no-further-action')
        self.assertEqual(case.tasks[f'manager-review@{closure}'].done_label, 'Signed off')

    def test_family_help_needs_only_an_overlay(self):
        area = safeguard.Area.open('rutland', now='2026-12-01', packs=ROOT / 'examples/overlay/family-help.yaml')
        for start in 'family-help-began', 'early-help-began':
            case = Case(area, additional_need=True)
            self.assertEqual(case.tasks['begin-early-help@e1'].act, 'family-help-began')
            case.add(start + ' child-seen')
            # 45 working days, across Easter and the first bank holiday in May.
            self.assertEqual((case.tasks['assessment@e2'].act, case.tasks['assessment@e2'].due),
                             ('family-help-assessed', date(2025, 5, 8)))
            case.on('2025-04-01').add('family-help-assessed family-help-plan-began')
            review = case.on('2025-06-24').add('family-help-reviewed')
            self.assertEqual(case.tasks[f'family-help-review@{review}'].due, date(2025, 9, 24))
            case.add('family-help-ended case-closed')
            self.assertEqual(case.result.status, 'closed')

    def test_a_timescale_that_is_off_hides_no_other(self):
        case = Case(open_with(timescales={'assessment': {'off': 'Another system has it'}}))
        case.add('referral-received strategy-discussion initial-conference-held')
        self.assertEqual({'assessment', 'core-group'} & set(case.tasks), {'core-group'})

    def test_a_timescale_starts_when_its_pack_says(self):
        case = Case(open_with(timescales={'assessment': {
            'name': 'Assessment', 'limit': '45 working days', 'met-by': 'assessment-completed',
            'starts': {'earlier-of': ['referral-received', 'early-help-began']}}}))
        case.add('early-help-began')
        self.assertEqual(case.tasks['assessment'].due, date(2025, 5, 8))

    def test_the_default_rules_pass_the_checks_for_an_overlay(self):
        pack = yaml.safe_load((ROOT / 'src/packs/defaults/england-casework.yaml').read_text())
        rules = {key: pack['casework'][key] | pack['casework']['for-advice'].get(key, {})
                 for key in ('events', 'states', 'kinds', 'terms', 'stages', 'offers', 'notices', 'advice', 'steps')}
        area = open_with(casework=rules, sources={key: {'title': key} for key in pack['sources']},
                         **{'needs-library': pack['needs-library']})
        self.assertEqual(set(Case(area, neglect=True).reach_plan().tasks), set(Case(neglect=True).reach_plan().tasks))

    def test_an_older_overlay_keeps_its_own_meaning_for_a_new_name(self):
        case = Case(open_with(casework={
            'events': {'report-sent': {'name': 'Report sent'}},
            'terms': {'case-over': ['report-sent'], 'drifting': ['case-over'], 'lesser-sign': ['drifting']},
            'steps': {'file-report': {'starts': ['lesser-sign'], 'do': 'File the report.'}}}), sexual_abuse=True)
        before = set(case.tasks)
        entry = case.add('report-sent')
        self.assertEqual(set(case.tasks), before | {f'file-report@{entry}'})

    def test_a_name_is_reserved_only_from_the_version_that_added_it(self):
        rules = {'terms': {'gives-way': ['child-seen']},
                 'steps': {'write-up': {'starts': ['gives-way'], 'do': 'Write up the visit.'}}}
        case = Case(open_with(casework=rules, **{'needs-library': '1.6'}), neglect=True)
        entry = case.add('child-seen')
        self.assertIn(f'write-up@{entry}', case.tasks)
        with self.assertRaises(safeguard.Error) as raised:
            open_with(casework=rules, **{'needs-library': '1.7'})
        self.assertEqual(raised.exception.code, 'wrong-value')

    def test_a_long_term_means_the_same_however_often_it_is_used(self):
        terms = {'very-young': [{'age': {'under': 5}}]}
        terms['long'] = [{'all': [{'not': 'very-young'}] * 60 + ['child-seen']}]
        terms |= {f'use-{n}': [['long'] * 20] for n in range(60)}
        steps = {f'write-up-{n}': {'starts': [['child-seen', f'use-{n}']], 'do': 'Write it up.'} for n in (0, 59)}
        area = open_with(casework={'terms': terms, 'steps': steps})
        for age, expected in (4, 0), (7, 2):
            case = Case(area, age=age, neglect=True)
            case.add('child-seen')
            self.assertEqual(sum(task.startswith('write-up-') for task in case.tasks), expected)

    def test_a_rule_that_cannot_be_obeyed_is_rejected(self):
        step = {'starts': ['child-seen'], 'do': 'Write it up.'}
        doubling = {f't{n}': [f't{n + 1}', f't{n + 1}'] for n in range(60)} | {'t60': ['held']}
        open_with(casework={'steps': {'new': step}})
        for code, rules in (
                ('wrong-value', {'steps': {'new': step | {'starts': ['child-sen']}}}),
                ('wrong-value', {'steps': {'new': step | {'unless': [{'in': 'nowhere'}]}}}),
                ('wrong-value', {'steps': {'new': step | {'tick': False}}}),
                ('wrong-value', {'steps': {'new': step | {'starts': []}}}),
                ('wrong-value', {'steps': {'call-999': {'off': 'Too loud'}}}),
                ('wrong-value', {'stages': {'nowhere': {'off': 'Not used'}}}),
                ('wrong-value', {'steps': {'need-plan-visit': {'off': False}}}),
                ('wrong-value', {'terms': {'adult': ['always']}}),
                ('wrong-value', {'terms': {'urgent': ['always']}}),
                ('wrong-value', {'events': {'child-seen': {'ends': 'immediate-danger'}}}),
                ('wrong-value', {'stages': {'early-help': {'opens': [{'reports': 'need'}]}}}),
                ('wrong-value', {'steps': {'refer': {'off': 'Not wanted'}}}),
                ('unknown-key', {'steps': {'new': step | {'ends-by': ['closure']}}}),
                ('missing-key', {'stages': {'new': {'name': 'New', 'opens': ['child-seen']}}}),
                ('rule-circle', {'terms': {'planned': ['held']}}),
                ('out-of-range', {'terms': doubling})):
            with self.assertRaises(safeguard.Error, msg=rules) as raised:
                open_with(casework=rules)
            self.assertEqual(raised.exception.code, code, rules)


if __name__ == '__main__':
    unittest.main()

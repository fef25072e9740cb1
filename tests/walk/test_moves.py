# SPDX-License-Identifier: LGPL-2.1-or-later
"""Records that are transferred from another council, or imported from another system."""
import json
import random
import unittest
from datetime import date

import safeguard
from history import HERE, OPEN, SETTINGS
from user import walk

NOW = '2026-12-22T12:00'
RUTLAND, LEEDS, KENT = (safeguard.Area.open(name, now=NOW, packs=HERE / 'moving.yaml')
                        for name in ('rutland', 'leeds', 'kent'))
ACTIONS = ('none', 'record', 'early-help', 'child-in-need', 'refer-today', 'refer-now', 'emergency')
ON_PLAN = 'abuse 09-01, referral-received 09-02, imported 11-02 stage=child-protection-plan'


def make(script, area=LEEDS, kind='concern'):
    return area.import_record(kind, [{'type': act, 'at': f'2026-{day}', **dict(one.split('=') for one in fields)}
                                     for act, day, *fields in map(str.split, script.split(','))])


def due(record):
    return {clock.id: str(clock.due) for clock in record.evaluate().due}


def states(record):
    return {item.id.split('@')[0]: str(item.state) for item in record.evaluate().checklist}


def response(record):
    return ACTIONS.index(str(record.evaluate().summary.action))


class Case(unittest.TestCase):
    def rejects(self, code, call, *values, **named):
        with self.assertRaises(safeguard.Error) as caught:
            call(*values, **named)
        self.assertEqual(caught.exception.code, code)
        return caught.exception


class Transfer(Case):
    def test_a_plan_needs_a_conference_and_keeps_its_review(self):
        for departure in ('', ', transferred-out 12-01'):
            moved = KENT.transfer(make('initial-conference-held 11-02' + departure), at='2026-12-01')
            moved = KENT.load(moved.to_json())
            self.assertEqual(due(moved)['transfer-in-conference'], '2026-12-22')
            self.assertEqual(due(moved)['first-review-conference'], '2027-02-02')
            moved.add('initial-conference-held')
            self.assertNotIn('transfer-in-conference', due(moved))

    def test_a_plan_made_on_the_day_of_the_move_still_needs_the_new_councils_conference(self):
        record = make('initial-conference-held 12-01, transferred-out 12-01, strategy-discussion 12-01')
        self.assertEqual(due(record)['conference-elsewhere'], '2026-12-22')
        moved = KENT.transfer(make('child-protection-plan-began 12-01'), at='2026-12-01')
        self.assertEqual(states(moved)['transfer-in-conference'], 'due')
        moved.add('initial-conference-held', at='2026-12-01')
        self.assertEqual(states(moved)['transfer-in-conference'], 'done')

    def test_a_keeper_from_before_the_move_is_not_given_an_earlier_report(self):
        record = make('imported 09-06 stage=child-in-need-plan, facts 11-02 record-keeper=teacher '
                      'child-protection-plan=yes mental-health-problems-in-the-family=yes, '
                      'facts 11-04 record-keeper=safeguarding-lead')
        self.assertEqual(KENT.transfer(record, at='2026-11-06').evaluate('2026-11-06').summary.urgency, 'today')

    def test_an_assessment_goes_on(self):
        moved = KENT.transfer(make('referral-received 12-02, transferred-out 12-10'))
        self.assertEqual(due(moved)['assessment'], '2027-02-08')
        self.assertNotIn('transfer-in-conference', due(moved))
        self.assertEqual(states(moved)['take-over'], 'due')

    def test_a_plan_made_on_arrival_keeps_the_handover(self):
        moved = KENT.transfer(make('strategy-discussion 12-18'), at='2026-12-21')
        moved.add('initial-conference-held', at='2026-12-21')
        self.assertEqual(states(moved)['take-over'], 'due')

    def test_timescales_are_those_of_the_council_where_they_began(self):
        moved = KENT.transfer(make('referral-received 12-01', RUTLAND))
        for record in (moved, LEEDS.transfer(moved), RUTLAND.transfer(moved)):
            self.assertEqual((due(record)['assessment'], due(record)['family-seen']), ('2026-12-15', '2026-12-04'))
            record.add('family-seen')
            self.assertEqual(states(record)['family-seen'], 'done')
        record = make('neglect 12-01, referral-received 12-01', KENT)
        self.assertEqual(due(RUTLAND.transfer(record)), due(record))

    def test_a_local_indicator_counts_until_it_is_retracted(self):
        moved = KENT.transfer(make('observed 12-01 indicators=home/cold', RUTLAND))
        moved.correct('e1', 'Wrong date', at='2026-12-02', indicators=['home/cold'])
        self.assertEqual(moved.evaluate().summary.action, 'child-in-need')
        moved.retract('e1', 'Wrong child')
        self.assertLess(response(moved), ACTIONS.index('early-help'))

    def test_a_local_fact_keeps_its_response(self):
        old, new = (safeguard.Area.open(name, now=NOW, packs=HERE / 'moving-levels.yaml')
                    for name in ('rutland', 'kent'))
        for fact, least in (('amber-marker', 'child-in-need'), ('red-marker', 'refer-today')):
            for others in ('', 'immediate-danger=no signs-of-harm=no'):
                record = make(f'facts 12-21 {fact}=yes {others}', old)
                moved = new.transfer(record)
                self.assertGreaterEqual(response(moved), max(response(record), ACTIONS.index(least)), fact)
                moved.retract('e1', 'Wrong child')
                self.assertLess(response(moved), ACTIONS.index('early-help'))

    def test_a_low_judgement_is_reviewed_when_councils_share_a_level_id(self):
        packs = [HERE / 'moving-levels.yaml', HERE / 'moving-same-ids.yaml']
        old, new = (safeguard.Area.open(name, now=NOW, packs=packs) for name in ('rutland', 'darlington'))
        moved = new.transfer(make('observed 12-21 indicators=home/cold', old))
        moved.add('judgement', level=1, by='teacher', reason='Seen')
        self.assertIn(states(moved).get('manager-review'), OPEN)

    def test_results_before_the_move_do_not_change(self):
        record = make('neglect 12-01 recorded=2026-12-01')
        moved = RUTLAND.transfer(KENT.transfer(record, at='2026-12-10'))
        for when in ({'at': '2026-12-09'}, {'known': '2026-12-15'}):
            self.assertEqual(str(moved.evaluate(**when).summary), str(record.evaluate(**when).summary))

    def test_a_closed_case_stays_closed_until_a_new_report(self):
        moved = KENT.transfer(make('referral-received 12-01, no-further-action 12-02'))
        self.assertEqual(moved.evaluate().status, 'closed')
        moved.add('abuse')
        self.assertEqual(moved.evaluate().status, 'open')

    def test_the_previous_councils_overlay_is_needed(self):
        record, plain = make('referral-received 12-01', RUTLAND), safeguard.Area.open('kent', now=NOW)
        self.assertIn('rutland-own-rules', str(self.rejects('missing-layer', plain.transfer, record)))
        moved = KENT.transfer(record)
        moved.correct('e2', 'Wrong date', at='2026-12-21')
        for overlays in (None, [], ['england-2023']):
            self.rejects('wrong-value', moved.correct, 'e2', 'Not needed', overlays=overlays)
        self.rejects('wrong-value', moved.erase, 'e2', 'Not needed', only=['overlays'])
        for area in (KENT, plain):
            self.assertEqual('rutland-own-rules' in str(area.load(moved.to_json()).evaluate().summary), area is plain)

    def test_a_plan_with_no_recorded_conference_needs_a_core_group(self):
        for events, expected in (('imported 12-15 stage=child-protection-plan', ['2026-12-31']),
                                 ('child-protection-plan-began 12-15', ['2026-12-31']),
                                 ('initial-conference-held 12-14, child-protection-plan-began 12-15', ['2026-12-30']),
                                 ('child-protection-plan-began 12-15, initial-conference-held 12-15', ['2026-12-31']),
                                 ('child-protection-plan-began 11-02, initial-conference-held 11-03', ['2026-11-16']),
                                 ('child-protection-plan-began 11-02, child-protection-plan-ended 11-03, '
                                  'initial-conference-held 12-14', ['2026-12-30']),
                                 ('child-protection-plan-began 12-15, core-group-held 12-18', []),
                                 ('transferred-in 12-14, child-protection-plan-began 12-15', [])):
            due = make(events).evaluate().due
            self.assertEqual([str(clock.due) for clock in due if clock.id == 'core-group'], expected, events)

    def test_a_reviewed_plan_is_the_same_with_or_without_its_conference(self):
        plan = 'child-protection-plan-began 01-12, review-conference-held 04-01, review-conference-held 09-20'
        for view in (due, states, lambda record: record.evaluate().summary.headline):
            self.assertEqual(view(make(plan)), view(make('initial-conference-held 01-12, ' + plan)))

    def test_the_remedy_for_erasing_a_transfer_works(self):
        moved = KENT.transfer(make('neglect 12-01'), reason='Private')
        self.assertIn('transfer the record back', self.rejects('wrong-value', moved.erase, 'e2', 'Mistake').remedy)
        moved.erase('e2', 'Mistake', only=['reason'])
        self.assertNotIn('Private', LEEDS.transfer(moved).to_json())

    def test_another_transfer_on_the_same_date_replaces_a_mistake(self):
        def view(record):
            result = record.evaluate()
            return states(record), [(clock.id, clock.due) for clock in result.due], result.summary.notices

        for script in (ON_PLAN, ON_PLAN + ', transferred-out 12-01', 'abuse 12-01, referral-received 12-02'):
            with self.subTest(script):
                record = make(script)
                wrong = KENT.transfer(record, at='2026-12-15')
                self.assertEqual(view(LEEDS.transfer(wrong, at='2026-12-15')), view(record))
                self.assertEqual(view(RUTLAND.transfer(wrong, at='2026-12-15')),
                                 view(RUTLAND.transfer(record, at='2026-12-15')))

    def test_a_transfer_that_is_undone_does_not_end_a_handover(self):
        moved = KENT.transfer(make('early-help-began 12-01'), at='2026-12-14')
        back = KENT.transfer(RUTLAND.transfer(moved, at='2026-12-15'), at='2026-12-15')
        self.assertEqual([(item.id, item.state) for item in back.evaluate().checklist if 'take-over' in item.id],
                         [('take-over@e2', 'due')])

    def test_a_child_who_comes_back_needs_a_conference(self):
        back = LEEDS.transfer(KENT.transfer(make(ON_PLAN), at='2026-12-15'), at='2026-12-16')
        self.assertIn('transfer-in-conference', due(back))
        back.add('initial-conference-held')
        self.assertNotIn('transfer-in-conference', due(back))

    def test_an_error_does_not_repeat_json_that_was_encoded_twice(self):
        stored = {'safeguard-record': 1, 'kind': 'concern', 'id': 'c-1', 'area': 'leeds', 'events': []}
        request = {'safeguard-request': 1, 'verb': 'record-transfer', 'policy': 'kent', 'now': NOW, 'input': stored}
        for key in ('input', 'fields'):
            wrong = json.dumps({**request, key: json.dumps({'reason': 'Private'})})
            self.assertNotIn('Private', str(self.rejects('wrong-type', safeguard.Door().answer, wrong)))

    def test_errors(self):
        moved = KENT.transfer(make('neglect 12-01'), at='2026-12-10')
        self.rejects('unknown-kind', KENT.transfer, LEEDS.create('incident'))
        self.rejects('wrong-value', KENT.transfer, moved)
        self.rejects('wrong-value', LEEDS.transfer, moved, at='2026-12-09')
        self.rejects('wrong-value', LEEDS.transfer, moved, at='2026-12-23')
        self.rejects('wrong-value', moved.retract, 'e2', 'Mistake')
        self.rejects('wrong-value', moved.correct, 'e2', 'Mistake', to='devon')
        self.rejects('wrong-value', moved.add, 'transferred')

    def test_random_cases_keep_their_response_and_dates(self):
        for seed, setting in enumerate(one for one in SETTINGS if one.first_day.year == 2026):
            history = walk(setting, 'concern', random.Random(seed))[-1]
            record = history.record
            dates = {('transfer-in-conference' if id == 'conference-elsewhere' else id, day)
                     for id, day in due(record).items()}
            for name in ('cornwall', 'sheffield', setting.council):
                with self.subTest(str(history), to=name):
                    record = safeguard.Area.open(name, now=history.now, packs=setting.packs).transfer(record)
                    self.assertGreaterEqual(response(record), response(history.record))
                    self.assertEqual(dates - {(one.id, str(one.due)) for one in record.evaluate().due}, set())


class Import(Case):
    def test_a_child_on_a_plan(self):
        record = make(ON_PLAN)
        for step in ('referral-decision', 'assessment', 'strategy-discussion', 'make-safe'):
            self.assertEqual(states(record)[step], 'not-recorded', step)
        self.assertEqual(due(record), {'core-group': '2026-11-16', 'first-review-conference': '2027-02-02'})
        record.retract('e3', 'Wrong child')
        self.assertEqual(states(record)['assessment'], 'overdue')

    def test_a_plan_answers_the_reports_that_led_to_it(self):
        steps = {'weigh-harm', 'decide-on-harm', 'strategy-discussion'}

        def open_steps(script):
            return {step for step, state in states(make(script, KENT)).items() if state in OPEN} & steps

        plan = 'imported 11-02 stage=child-protection-plan'
        for start, step in (('facts 09-01 significant-harm=yes, referral-received 09-02', 'strategy-discussion'),
                            ('facts 09-01 neglect=yes, referral-received 09-02', 'decide-on-harm'),
                            ('facts 09-01 domestic-abuse=yes', 'weigh-harm')):
            with self.subTest(start):
                self.assertIn(step, open_steps(start))
                self.assertEqual(open_steps(f'{start}, {plan}'), set())
                for later in (start, start.replace('09-0', '12-2')):
                    self.assertEqual(open_steps(f'{plan}, {later}'),
                                     open_steps(f'child-protection-plan-began 11-02, {later}'))

    def test_a_later_report_is_not_hidden(self):
        for day in ('10-01', '11-02', '12-22'):
            self.assertIn(make(f'{ON_PLAN}, sexual-abuse {day}').evaluate().summary.urgency, ('now', 'today'))
        self.assertEqual(states(make(f'{ON_PLAN}, referral-received 12-01'))['referral-decision'], 'overdue')

    def test_every_stage_has_work_and_shows_danger(self):
        for kind, start, danger in (('concern', 'referral-received 06-01', 'immediate-danger'),
                                    ('incident', 'authority-aware 06-01', 'immediate-risk'),
                                    ('dispute', 'raised 06-01', 'immediate-risk'),
                                    ('process', 'opened 06-01 process=allegation', 'immediate-risk')):
            for choice in make(start, kind=kind).describe('imported')['properties']['stage']['oneOf']:
                imported = f'imported 12-21 stage={choice["enum"][0]}'
                with self.subTest(imported):
                    once = make(f'{start}, {imported}', kind=kind)
                    result = once.evaluate()
                    self.assertEqual(result.status, 'open')
                    overdue = {clock.id for clock in result.due if clock.overdue}
                    self.assertEqual({clock.id for clock in result.clocks if clock.overdue} - overdue, set())
                    codes = {finding.code for finding in result.findings}
                    self.assertEqual('clock-overdue' in codes, bool(overdue))
                    self.assertFalse(codes & {'act-out-of-order', 'act-lacks-particular'})
                    self.assertEqual(states(make(f'{start}, {imported}, {imported}', kind=kind)), states(once))
                    self.assertTrue(make(f'{start}, {danger} 06-02, {imported}', kind=kind).evaluate().summary.danger)

    def test_a_local_review(self):
        for start in ('', 'authority-aware 08-03, ', 'authority-aware 08-03, notification-sent 08-04, '):
            record = make(start + 'imported 11-02 stage=local-review', kind='incident')
            self.assertEqual(states(record)['rapid-review-convened'], 'not-recorded')
            self.assertNotIn('overdue', states(record).values())
            self.assertIn('2027-05-02', due(record).values())
        record = make('authority-aware 08-03, imported 11-02 stage=local-review', kind='incident')
        self.assertEqual(states(record)['notification-sent'], 'not-recorded')

    def test_a_step_that_is_due_before_publication_is_not_overdue(self):
        for start in ('', 'local-review-decided 03-02, '):
            record = make(start + 'imported 12-21 stage=learning-and-actions', kind='incident')
            self.assertEqual(states(record)['report-sent-before-publication'], 'not-recorded')
            self.assertEqual([clock.id for clock in record.evaluate().clocks if clock.overdue], [])

    def test_only_new_harm_needs_immediate_action_after_the_rapid_review(self):
        harm = 'child-seriously-harmed=yes abuse-or-neglect-known-or-suspected=yes in-area=yes'
        for stage in ('rapid-review', 'with-the-panel', 'learning-review', 'local-review', 'publication'):
            for news in ('', ', facts 12-21 sexual-abuse=yes', f', facts 12-21 {harm}'):
                record = make(f'facts 08-03 {harm}, imported 11-02 stage={stage}{news}', kind='incident')
                acts = {item.act for item in record.evaluate().checklist if item.state in OPEN}
                self.assertEqual('immediate-action-done' in acts, stage == 'rapid-review' or bool(news), stage + news)

    def test_a_later_death_must_still_be_notified(self):
        record = make('authority-aware 08-03, imported 11-02 stage=local-review,'
                      'facts 12-21 child-died=yes looked-after=yes', kind='incident')
        self.assertIn(states(record)['secretary-of-state-and-ofsted-notified'], OPEN)

    def test_a_notification_that_is_not_yet_due_goes_on(self):
        record = make('authority-aware 12-21, imported 12-22 stage=referral-to-sub-group',
                      safeguard.Area.open('salford', now=NOW), 'incident')
        self.assertEqual(due(record)['notify-panel'], '2026-12-30')

    def test_a_dispute_at_stage_2(self):
        record = make('imported 12-21 stage=first-line-managers', kind='dispute')
        self.assertEqual(due(record), due(make('raised 12-18, escalated 12-21', kind='dispute')))
        self.assertEqual(states(record)['response/1'], 'not-recorded')

    def test_dates(self):
        self.assertEqual(make('neglect 06-01 recorded=2026-06-02T10:00').events[0].recorded.date(), date(2026, 6, 2))
        self.rejects('impossible-date', make, 'neglect 06-01 recorded=2027-01-01')
        self.rejects('missing-key', LEEDS.create('concern').add, 'imported', stage='assessment')
        for at in ({}, {'at': ''}, {'at': None}):
            error = self.rejects('missing-key', LEEDS.import_record, 'concern', [{'type': 'immediate-danger', **at}])
            self.assertEqual(error.path, 'events[0].at')
            self.assertTrue(error.danger)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Records of risks and processes."""
import pathlib
import tempfile
import unittest
from datetime import date, timedelta

import safeguard
from results import not_empty

SUGGESTED = 'remedies', 'task-and-finish', 'audit', 'policy-review', 'information-request'
OWN_PACK = """
safeguard-pack: 1
id: hull-own
overlays: hull
title: Hull's own rules
in-force: {from: 2026-04-01}
adopts: {model: 2026, by: the executive}
governance:
  procedures:
    allegation:
      acts:
        dbs-referral-made: {name: Form 9 is sent}
    task-group:
      name: A working group
      stages: [{id: work, name: The work, holder: police}]
      acts:
        started: {name: The group starts, also: [opened], enters: work}
        finished: {name: The group finishes, closes: completed}
"""


def make(kind, *events, area='hull', on='2026-12-24', **options):
    record = safeguard.Area.open(area, now=on + 'T15:00', **options).create(kind)
    for event in events:
        record.add(*([event] if isinstance(event, str) else event))
    return record


def process(name, *events, **options):
    return make('process', ('opened', {'process': name}), *events, **options)


def to_do(record, *at):
    return {item.act: item for item in not_empty(record.evaluate(*at)).checklist if item.state in ('due', 'overdue')}


def score(number):
    return 'scored', {'score': number}


class ChaseTest(unittest.TestCase):
    RECEIVED = 'opened', {'process': 'freedom-of-information', 'at': '2026-06-01'}
    CONSIDERED = 'exemptions-considered', {'at': '2026-06-02'}

    def request(self, *events, **options):
        return make('process', self.RECEIVED, self.CONSIDERED, *events, **options)

    def assert_chased_after(self, record, step, last_calm_day):
        calm, chased = (to_do(record, str(last_calm_day + timedelta(days)))[step] for days in (0, 1))
        self.assertEqual((calm.urgency == 'today', chased.urgency, chased.state), (False, 'today', 'due'))

    def test_a_request_is_chased_after_twenty_working_days(self):
        self.assert_chased_after(self.request(), 'request-answered', date(2026, 6, 29))

    def test_a_pause_delays_the_chase(self):
        record = self.request(('paused', {'at': '2026-06-08', 'reason': 'Asked what was meant.'}))
        self.assertNotEqual(record.evaluate('2026-09-01').summary.urgency, 'today')
        record.add('resumed', at='2026-06-18')
        self.assert_chased_after(record, 'request-answered', date(2026, 7, 9))

    def test_only_its_own_new_date_delays_the_chase(self):
        for step, last in ('request-answered', date(2026, 7, 27)), ('exemptions-considered', date(2026, 6, 29)):
            moved = 'redated', {'at': '2026-06-01', 'step': step, 'due': '2026-07-27', 'reason': 'Extended.'}
            self.assert_chased_after(make('process', self.RECEIVED, moved, self.CONSIDERED), 'request-answered', last)

    def test_the_latest_new_date_counts(self):
        moves = [('redated', {'at': at, 'step': 'request-answered', 'due': due, 'reason': 'Agreed.'})
                 for at, due in (('2026-06-08', '2026-08-28'), ('2026-06-15', '2026-07-10'))]
        self.assert_chased_after(self.request(*moves), 'request-answered', date(2026, 7, 10))

    def test_a_marac_and_its_safety_plan_are_chased(self):
        record = make('process', ('opened', {'process': 'marac', 'at': '2026-03-02'}),
                      ('marac-referral-made', {'at': '2026-03-02'}))
        self.assert_chased_after(record, 'marac-held', to_do(record)['marac-held'].due)
        # This pause is over before the safety plan exists, so it does not delay checking the plan.
        record.add('paused', at='2026-03-03', reason='Moved away.')
        record.add('resumed', at='2026-05-01')
        record.add('marac-held', at='2026-05-05')
        self.assert_chased_after(record, 'safety-plan-checked', to_do(record)['safety-plan-checked'].due)

    def test_an_overlays_own_step_with_the_same_name_is_not_chased(self):
        own = OWN_PACK.replace('task-group', 'freedom-of-information').replace('finished:', 'request-answered:')
        with tempfile.TemporaryDirectory() as folder:
            pack = pathlib.Path(folder, 'own.yaml')
            pack.write_text(own)
            item = to_do(make('process', self.RECEIVED, packs=[pack]))['request-answered']
        self.assertNotEqual(item.urgency, 'today')


class ProcessTest(unittest.TestCase):
    def test_the_designated_officer_is_due_in_one_working_day(self):
        record = process('allegation')
        # Christmas Day is a Friday, and Monday 28 December is a bank holiday.
        self.assertEqual(to_do(record)['designated-officer-informed'].due, date(2026, 12, 29))
        self.assertEqual(to_do(record)['senior-manager-informed'].urgency, 'now')
        record.add('allegation-known', at='2026-12-21')
        record.add('outcome-recorded', outcome='Unfounded')
        item = to_do(record)['designated-officer-informed']
        self.assertEqual((item.state, item.due), ('overdue', date(2026, 12, 22)))

    def test_a_late_removal_needs_a_barring_referral(self):
        record = process('lado', 'senior-manager-informed', 'designated-officer-informed', 'welfare-considered',
                         'regulator-considered', ('outcome-recorded', {'outcome': 'Substantiated'}))
        self.assertEqual(record.evaluate().status, 'closed')
        record.add('person-removed')
        self.assertEqual((list(to_do(record)), record.evaluate().status), (['dbs-referral-made'], 'open'))

    def test_a_child_death(self):
        self.assertEqual(to_do(process('child-death-review'))['joint-response-begun'].urgency, 'now')
        record = process('child-death-review', 'joint-response-not-needed')
        self.assertEqual(set(to_do(record)), {'child-death-form-sent', 'family-supported'})
        record.add('abuse-suspected')
        self.assertEqual([to_do(record)[act].urgency for act in ('partners-informed', 'joint-response-begun')],
                         ['now', 'now'])

    def test_a_partnership_with_its_own_rules(self):
        with tempfile.TemporaryDirectory() as folder:
            pack = pathlib.Path(folder, 'own.yaml')
            pack.write_text(OWN_PACK)
            self.assertEqual(list(to_do(process('task-and-finish', packs=[pack]))), ['finished'])
            self.assertIn('dbs-referral-made', to_do(process('allegation', 'person-removed', packs=[pack])))
            item = to_do(process('remedies', packs=[pack]), '2027-06-01')['action-plan-required']
            self.assertEqual((item.state, item.suggested), ('due', True))

    def test_every_council_has_the_suggested_processes(self):
        for name in SUGGESTED:
            self.assertEqual([item.suggested for item in to_do(process(name, area='rutland')).values()], [True])

    def test_danger_needs_no_open_process(self):
        for record in make('process'), process('audit', ('withdrawn', {'reason': 'No longer needed'})):
            record.add('immediate-risk')
            self.assertEqual((record.evaluate().summary.danger, record.evaluate().status), (True, 'open'))
            record.add('immediate-risk-ended')
            self.assertFalse(record.evaluate().summary.danger)

    def test_an_earlier_ending_does_not_hide_danger(self):
        record = make('process')
        record.add('immediate-risk', at='2026-12-24T09:00')
        record.add('immediate-risk-ended', at='2026-12-24T08:00')
        self.assertTrue(record.evaluate().summary.danger)

    def test_danger_in_free_text(self):
        words = 'The child is not breathing.'
        for record in (make('process', ('opened', {'process': 'audit', 'about': words})),
                       make('risk', ('raised', {'what': words}))):
            self.assertEqual(to_do(record)['immediate-risk-ended'].urgency, 'now')

    def test_a_lost_vote_undoes_its_step(self):
        record = process('remedies', 'failing-found', 'summons-agreed', area='stockport', on='2010-11-01')
        record.add('vote', decision='summon', police='no')
        result = record.evaluate()
        self.assertIn('act-not-agreed', [finding.code for finding in result.findings])
        self.assertNotIn('summoned', [step.act for step in result.next_steps])

    def test_completing_an_action_is_also_a_step(self):
        record = process('audit', ('audit-planned', {'topic': 'Neglect'}), 'audit-conducted', 'findings-reported',
                         ('action-agreed', {'action': 'A1', 'what': 'Update the guidance'}),
                         area='stockport', on='2019-11-01')
        self.assertEqual([step.act for step in record.evaluate().next_steps].count('action-completed'), 1)
        record.add('action-completed', action='A1')
        self.assertEqual(list(to_do(record)), ['actions-signed-off'])

    def test_an_early_exit_is_not_asked_for(self):
        record = process('review-of-practice', 'activity-undertaken', 'information-received',
                         area='salford', on='2023-01-10')
        self.assertEqual(list(to_do(record)), ['accepted'])

    def test_rejected_events(self):
        for code, kind, *events in [
                ('unknown-kind', 'process', ('opened', {'process': 'picnic'})),
                ('unknown-event', 'process', 'request-sent'),
                ('duplicate-event', 'process', *[('opened', {'process': 'audit'})] * 2),
                ('out-of-range', 'risk', score(26)), ('missing-key', 'risk', ('scored', {'impact': 2})),
                ('wrong-value', 'risk', ('scored', {'impact': 2, 'likelihood': 2, 'score': 5})),
                ('wrong-value', 'risk', ('raised', {'review-on': '2026-01-01'})),
                ('unknown-body', 'risk', ('escalated', {'to': 'nobody'}))]:
            with self.subTest(events), self.assertRaises(safeguard.Error) as caught:
                make(kind, *events)
            self.assertEqual(caught.exception.code, code)


class SkippedSteps(unittest.TestCase):
    def test_a_step_that_waits_for_a_skipped_one_comes_before_an_optional_step(self):
        record = process('review-of-practice', 'non-compliance-escalated', area='salford', on='2022-07-18')
        self.assertEqual(list(to_do(record)), ['actions-fed-on'])

    def test_a_stage_that_only_needs_its_own_step_is_listed_from_the_start(self):
        record = process('action-plan', area='stockport', on='2020-02-04')
        states = {item.id: item.state for item in record.evaluate().checklist}
        self.assertEqual([states[id] for id in ('actions-completed', 'action-plan-signed-off')], ['later', 'later'])


class RiskTest(unittest.TestCase):
    def test_escalation(self):
        leads = 'lead-partners-group'
        for body, *events in [
                (None, score(11)), ('executive', score(12)), (leads, score(20)), (None, score(16), score(4)),
                (None, score(12), 'escalated', score(16)), (leads, score(12), 'escalated', score(20)),
                (None, score(20), 'escalated', score(12)), (leads, score(20), ('escalated', {'to': 'executive'})),
                (None, score(12), ('escalated', {'to': leads})), (None, score(12), 'closed'),
                ('executive', score(12), 'escalated', 'closed', score(16)),
                ('executive', score(12), 'closed', 'reopened')]:
            with self.subTest(events):
                item = to_do(make('risk', 'raised', *events)).get('escalated')
                self.assertEqual(item and item.subject, body)

    def test_stockport_in_2019(self):
        record = make('risk', 'raised', score(12), area='stockport', on='2019-11-01')
        self.assertIn('risk-undecided', [finding.code for finding in record.evaluate().findings])
        record = make('risk', ('raised', {'by': 'quality-assurance', 'score': 2}), area='stockport', on='2019-11-01')
        self.assertIn('Executive', to_do(record)['step-done'].to_do_label)
        record.add('escalated', to='executive')
        self.assertNotIn('step-done', to_do(record))

    def test_review_and_closure(self):
        record = make('risk', ('raised', {'at': '2026-10-01', 'score': 4, 'review-on': '2026-12-01'}))
        self.assertEqual(to_do(record)['reviewed'].state, 'overdue')
        record.add('reviewed', likelihood=2, impact=3, review_on='2027-03-01')
        tables = {table.id: table.rows for table in record.evaluate().tables}
        row, = tables['risk']
        self.assertEqual((row['score'], row['review_due']), (6, date(2027, 3, 1)))
        self.assertEqual([row['score'] for row in tables['scores']], [4, 6])
        record.add('closed')
        self.assertEqual(record.evaluate().status, 'closed')


class LeftOverEvents(unittest.TestCase):
    def test_the_document_names_who_acted(self):
        page = make('process', ('immediate-risk-ended', {'by': 'local-authority'})).document('record', 'html').decode()
        self.assertIn('By: the local authority', page)

    def test_they_have_a_schema_but_cannot_be_added_again(self):
        for change in (lambda record: record.correct('e1', 'Wrong process', process='remedies'),
                       lambda record: record.retract('e1', 'Mistake')):
            record = make('process', ('opened', {'process': 'child-death-review'}), 'abuse-suspected')
            fields = set(record.describe('abuse-suspected')['properties'])
            change(record)
            self.assertEqual(set(record.describe('abuse-suspected')['properties']), fields)
            with self.assertRaises(safeguard.Error):
                record.add('abuse-suspected')
            record.retract('e2', 'Mistake')


class UrgentStepsAtClosure(unittest.TestCase):
    ASSESSED, ENDED = ('risk-assessed', {'risk': 'medium'}), ('reviews-ended', {'reason': 'The family has moved'})
    IMPORTED = 'imported', {'stage': 'work', 'at': '2026-12-24'}
    WITHDRAWN = 'withdrawn', {'reason': 'The family has moved'}

    def test_an_unrecorded_one_stays_until_it_is_recorded_or_ticked(self):
        for name, events, step in (
                ('complex-safeguarding', (self.ASSESSED, self.ENDED), 'social-care-informed'),
                ('marac', (self.WITHDRAWN,), 'marac-referral-made'),
                ('missing-education', ('child-located',), 'safety-considered'),
                ('missing-education', (self.IMPORTED, 'school-age-ended'), 'safety-considered')):
            with self.subTest(name=name, events=events):
                record = process(name, *events)
                closure, result = list(record.current_events)[-1], record.evaluate()
                self.assertEqual((result.status, result.summary.urgency, list(to_do(record))),
                                 ('open', 'today', [step]))
                self.assertEqual({offer.act for offer in result.next_steps if step in offer.checklist_ids},
                                 {step, 'step-done'})
                self.assertEqual(process(name, *events, step).evaluate().status, 'closed')
                record.add('step-done', step=step)
                result = record.evaluate()
                [item] = result.ended_undone
                self.assertEqual((result.status, item.id, item.state), ('closed', step, 'not-recorded'))
                self.assertEqual(item.ended_by, closure.id)
                self.assertTrue(any(item.name in notice for notice in result.summary.notices))

    def test_an_old_closure_only_names_it(self):
        result = make('process', ('opened', {'process': 'marac', 'at': '2026-06-01'}),
                      ('withdrawn', {'reason': 'The family has moved', 'at': '2026-06-02'})).evaluate()
        self.assertEqual((result.status, [item.id for item in result.ended_undone]),
                         ('closed', ['marac-referral-made']))

    def test_nothing_else_is_named(self):
        for name, events in (('complex-safeguarding', ('social-care-informed', self.ENDED)),
                             ('complex-safeguarding', (self.ENDED, 'social-care-informed')),
                             ('marac', ('marac-held', self.WITHDRAWN)),
                             ('marac', ('safety-plan-checked',)),
                             ('encompass', ('support-offered',)),
                             ('training', (('training-cancelled', {'reason': 'No room'}),))):
            with self.subTest(name=name, events=events):
                result = not_empty(process(name, *events).evaluate())
                self.assertEqual((result.status, list(result.ended_undone)), ('closed', []))

    def test_retracting_the_closure_brings_it_back(self):
        record = process('marac')
        record.retract(record.add(*self.WITHDRAWN), 'Entered in error')
        self.assertIn('marac-referral-made', to_do(record))
        self.assertEqual(list(record.evaluate().ended_undone), [])


if __name__ == '__main__':
    unittest.main()

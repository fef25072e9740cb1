# SPDX-License-Identifier: LGPL-2.1-or-later
"""A dispute closes while a child is at risk."""
import unittest

import safeguard


def evaluate(*steps, now='2026-03-20T12:00'):
    """Each entry is a day after the one before."""
    record = safeguard.Area.open('leeds', now=now).create('dispute')
    record.add('raised', at='2026-03-02', by='school', parties=['school', 'local-authority'])
    record.add('at-risk', at='2026-03-02')
    for day, step in enumerate(steps, 3):
        event, *fields = step.split()
        record.add(event, dict(field.split('=') for field in fields), at=f'2026-03-{day:02}')
    return record.evaluate()


def find(result):
    return next((item for item in result.checklist if item.id == 'risk-after-closure'), None)


class Closure(unittest.TestCase):
    def test_the_latest_closure_decides_how_urgently_to_ask(self):
        for *steps, urgency in [('withdrawn', 'today'), ('escalated', 'withdrawn outcome=Dropped', 'today'),
                                ('resolved decision=upheld', 'today'), ('resolved', 'next'),
                                ('resolved', 'reopened', 'withdrawn', 'today'),
                                ('resolved', 'escalated to=model-senior-managers', 'next')]:
            result = evaluate(*steps)
            self.assertEqual((result.status, find(result).state, find(result).urgency), ('open', 'due', urgency), steps)

    def test_no_outcome_or_decision_shows_that_the_risk_ended(self):
        for steps in [('resolved decision=changed',), ('resolved outcome=Visited',),
                      ('escalated to=model-senior-managers', 'resolved'),
                      ('resolved decision=upheld', 'reopened', 'resolved decision=changed')]:
            result = evaluate(*steps)
            self.assertEqual((result.status, find(result).state, find(result).urgency), ('open', 'due', 'next'), steps)

    def test_only_the_closure_and_its_age_decide_how_urgent_a_doubt_is(self):
        unsure, words = {'risk_not_known': True}, {'challenge': 'He told his teacher that dad hit him with a belt.'}
        for first, further in (unsure, {}), (unsure, words), (words, {}), (words, words):
            for closure, fields, urgency in (('withdrawn', {}, 'today'), ('resolved', {'decision': 'upheld'}, 'today'),
                                             ('resolved', {'decision': 'changed'}, 'next')):
                record = safeguard.Area.open('leeds', now='2026-03-20T12:00').create('dispute')
                record.add('raised', by='school', parties=['school', 'local-authority'], **first)
                record.add('escalated', **further)
                record.add(closure, **fields)
                for day, expected in ('2026-03-20', urgency), ('2026-06-20', urgency), ('2026-06-21', 'next'):
                    with self.subTest(first=first, further=further, closure=closure, fields=fields, day=day):
                        result = safeguard.Area.open('leeds', now=f'{day}T12:00').load(record.to_json()).evaluate()
                        self.assertEqual([(item.id, item.urgency) for item in result.checklist if item.state == 'due'],
                                         [('risk-not-known', expected)])

    def test_reopening_an_old_dispute_asks_today(self):
        record = safeguard.Area.open('leeds', now='2026-03-20T12:00').create('dispute')
        record.add('raised', by='school', parties=['school', 'local-authority'], risk_not_known=True)
        record.add('withdrawn')
        record = safeguard.Area.open('leeds', now='2026-08-03T12:00').load(record.to_json())
        record.add('reopened')
        task, = [item for item in record.evaluate().checklist if item.id == 'risk-not-known']
        self.assertEqual((task.state, task.urgency), ('due', 'today'))

    def test_the_answer_stays_as_done(self):
        for closure in 'withdrawn', 'resolved':
            result = evaluate(closure, 'at-risk-ended')
            self.assertEqual((result.status, find(result).state, find(result).ended_by), ('closed', 'done', 'e4'))
            self.assertNotIn('no effect', ' '.join(result.summary.notices))

    def test_a_risk_that_ended_first_asks_nothing(self):
        result = evaluate('at-risk-ended', 'withdrawn')
        self.assertEqual((result.status, find(result)), ('closed', None))

    def test_reopening_keeps_the_question(self):
        self.assertEqual(find(evaluate('withdrawn', 'reopened')).state, 'due')

    def test_a_new_report_replaces_the_question(self):
        result = evaluate('withdrawn', 'at-risk')
        self.assertEqual((find(result).state, result.summary.urgency), ('not-needed', 'today'))

    def test_old_history_stays_closed(self):
        self.assertEqual(evaluate('withdrawn', now='2026-06-03').status, 'open')
        self.assertEqual(evaluate('withdrawn', now='2026-06-04').status, 'closed')

    def test_a_late_correction_keeps_the_question(self):
        record = safeguard.Area.open('leeds', now='2026-03-02T12:00').create('dispute')
        record.add('raised', by='school', parties=['school', 'local-authority'])
        record.add('at-risk')
        closure = record.add('withdrawn')
        record = safeguard.Area.open('leeds', now='2026-08-03T12:00').load(record.to_json())
        record.correct(closure, 'The agency was missing', by='school')
        result = record.evaluate()
        self.assertEqual((result.status, find(result).state), ('open', 'due'))


def dispute(*events, area='halton', kind='between-practitioners'):
    record = safeguard.Area.open(area, now='2026-05-12T12:00').create('dispute')
    record.add('raised', by='police', parties=['police', 'local-authority'], kind=kind)
    for event in events:
        record.add(*([event] if isinstance(event, str) else event))
    return record.evaluate()


def list_urgent(result):
    return {item.id for item in result.checklist if item.state == 'due' and item.urgency in ('now', 'today')}


class ImmediateRisk(unittest.TestCase):
    WORK = {'at-risk', 'keep-safe', 'escalate-for-risk'}
    SENIOR = 'escalated', {'to': 'model-senior-managers'}

    def test_it_asks_as_much_of_senior_managers_as_a_lesser_risk(self):
        for kind in ('between-practitioners', 'between-partners', 'allegation-against-staff'):
            for before in ((), ('escalated',), ('escalated', 'escalated'), ('at-risk', 'at-risk-ended')):
                with self.subTest(kind=kind, before=before):
                    lesser, graver = (dispute(*before, risk, kind=kind) for risk in ('at-risk', 'immediate-risk'))
                    self.assertEqual(list_urgent(graver) & self.WORK,
                                     list_urgent(lesser) & self.WORK - {'at-risk'} | {'keep-safe'})
                    first, *others = (step.checklist_id for step in graver.summary.steps)
                    self.assertEqual(first, 'immediate-risk')
                    self.assertTrue(self.WORK & set(others))

    def test_escalating_leaves_the_danger(self):
        self.assertEqual(list_urgent(dispute('immediate-risk', self.SENIOR)), {'immediate-risk', 'keep-safe'})

    def test_an_escalation_names_senior_managers_only_if_it_reached_their_stage(self):
        for area, day, is_named in ('halton', '2026-05-12', True), ('salford', '2022-10-03', False):
            record = safeguard.Area.open(area, now=f'{day}T12:00').create('dispute')
            record.add('raised', by='police', parties=['police', 'local-authority'], kind='between-practitioners')
            record.add('at-risk')
            record.add(*(self.SENIOR if is_named else ['escalated']))
            task, = (item for item in record.evaluate().checklist if item.id == 'escalate-for-risk')
            self.assertEqual((task.state, 'senior' in task.done_label), ('done', is_named))

    def test_its_end_leaves_only_a_separate_risk(self):
        self.assertEqual(list_urgent(dispute('immediate-risk', 'immediate-risk-ended')) & self.WORK, set())
        self.assertEqual(list_urgent(dispute('at-risk', 'immediate-risk', 'immediate-risk-ended')) & self.WORK,
                         {'at-risk', 'escalate-for-risk'})

    def test_a_closed_dispute_has_nothing_to_escalate(self):
        self.assertEqual(list_urgent(dispute('immediate-risk', 'resolved')), {'immediate-risk'})


class Outcome(unittest.TestCase):
    def test_it_is_printed_once_whatever_work_is_left(self):
        action = 'action-agreed', {'action': 'A1', 'what': 'Change the form', 'owner': 'police', 'due': '2026-06-26'}
        for ending in ('resolved', 'withdrawn'):
            outcome = dispute(ending).summary.headline.rstrip('.')
            for events in ((ending,), (ending, action), ('at-risk', ending)):
                self.assertEqual(' '.join(str(dispute(*events)).split()).count(outcome), 1, events)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A dispute stays right when both sides make entries, and nobody tidies the record."""
import unittest
from pathlib import Path

import safeguard

AREA = safeguard.Area.open('kent', now='2026-12-31')
OVERLAYS = Path(__file__).resolve().parent.parent / 'walk'
COUNCIL = 'local-authority'
LATER = '2025-12-01'
WORRY = 'The baby is three months old and has an unexplained fracture.'


def event(day, name, **fields):
    return name, {'at': f'2025-04-{day:02}', **fields}


def raised(**fields):
    return event(7, 'raised', **{'by': 'school', 'parties': ['school', COUNCIL], **fields})


def make(*events):
    record = AREA.create('dispute')
    for name, fields in events:
        record.add(name, **fields)
    return record


def tasks(result, act):
    assert result.checklist
    return [item for item in result.checklist if act in (item.act, item.id) and item.state in ('due', 'overdue')]


def stages(*events):
    return make(*events).evaluate(LATER).find_table('stages').rows


class Sides(unittest.TestCase):
    def test_the_challenger_stays_the_challenger(self):
        result = make(raised(), event(8, 'escalated', by=COUNCIL),
                      event(9, 'responded', by=COUNCIL)).evaluate('2025-04-09')
        self.assertEqual(tasks(result, 'responded'), [])
        self.assertEqual([item.who for item in tasks(result, 'resolved')], ['the school'])

    def test_both_sides_escalating_on_one_day_is_one_step(self):
        ours = event(8, 'escalated', by='school')
        self.assertEqual(len(stages(raised(), ours, event(8, 'escalated', by=COUNCIL))), 2)
        self.assertEqual(len(stages(raised(), ours, event(9, 'escalated', by=COUNCIL))), 3)
        self.assertEqual(len(stages(raised(), ours, ours)), 3)
        self.assertEqual(len(stages(raised(), ours, event(8, 'escalated', by='line-managers'))), 3)

    def test_any_reply_gives_the_challenger_the_turn(self):
        result = make(raised(parties=['school', COUNCIL, 'police']),
                      event(8, 'responded', by='police')).evaluate('2025-04-08')
        self.assertEqual([item.who for item in tasks(result, 'resolved')], ['the school'])
        self.assertEqual([item.who for item in tasks(result, 'responded')], ['the local authority'])


class Urgency(unittest.TestCase):
    def urgency(self, *events):
        return make(*events).evaluate(LATER).summary.urgency

    def test_a_reply_or_an_escalation_ends_the_urgency(self):
        for kind in ('between-practitioners', 'conference-decision', 'reviewing-officer-challenge'):
            for step in (event(8, 'responded', by=COUNCIL), event(8, 'escalated', by='school')):
                self.assertEqual(self.urgency(raised(kind=kind), step), 'next', (kind, step))

    def test_a_risk_an_allegation_and_notifying_stay_urgent(self):
        reply = event(8, 'responded', by=COUNCIL)
        self.assertEqual(self.urgency(raised(), event(7, 'at-risk'), reply), 'today')
        self.assertEqual(self.urgency(raised(risk_not_known=True), reply), 'today')
        for kind in ('allegation-against-staff', 'whether-to-notify'):
            self.assertEqual(self.urgency(raised(kind=kind), reply), 'today', kind)

    def test_an_unended_risk_is_questioned_after_closure(self):
        risk, closure = event(7, 'immediate-risk'), event(9, 'resolved')
        old, new = (make(raised(), *events).evaluate(LATER).summary for events in ((risk, closure), (closure, risk)))
        self.assertEqual((old.urgency, new.urgency), ('now', 'now'))
        self.assertIn('7 Apr', old.headline)
        self.assertTrue(new.headline.startswith('Call 999'))


class Words(unittest.TestCase):
    def asks(self, record):
        return len(tasks(record.evaluate(LATER), 'risk-not-known'))

    def test_worrying_words_ask_about_risk_until_someone_answers(self):
        record = make(raised(challenge=WORRY), event(8, 'responded', by=COUNCIL))
        self.assertEqual(self.asks(record), 1)
        record.add('at-risk-ended', at='2025-04-08')
        self.assertEqual(self.asks(record), 0)
        record.add('escalated', at='2025-04-09', challenge='He came to school with bruises today.')
        self.assertEqual(self.asks(record), 1)

    def test_a_missing_child_is_a_worry(self):
        self.assertEqual(self.asks(make(raised(challenge='The child has gone missing.'))), 1)

    def test_an_ordinary_challenge_asks_nothing(self):
        self.assertEqual(self.asks(make(raised(challenge='We disagree with closing the case.'))), 0)

    def test_an_answer_does_not_cover_words_that_are_added_later(self):
        record = make(raised(challenge='We disagree.'), event(8, 'at-risk-ended'))
        record.correct('e1', 'Added the reason', challenge=WORRY)
        self.assertEqual(self.asks(record), 1)


class Partners(unittest.TestCase):
    LAST_STAGE = [event(7, 'raised', by=COUNCIL, parties=[COUNCIL, 'police'], about='money'),
                  event(8, 'escalated'), event(9, 'escalated')]

    def test_escalating_from_the_last_stage_records_the_referral(self):
        self.assertIn('escalated', [step.act for step in make(*self.LAST_STAGE).evaluate(LATER).next_steps])
        result = make(*self.LAST_STAGE, event(10, 'escalated')).evaluate(LATER)
        self.assertEqual([(item.state, str(item.done)) for item in result.checklist if item.id == 'secretary-of-state'],
                         [('done', '2025-04-10')])
        self.assertNotIn('no-stage-left', [finding.code for finding in result.findings])
        self.assertEqual((result.status, result.summary.urgency), ('open', 'next'))

    def test_practitioners_have_no_such_step(self):
        result = make(raised(), *(event(day, 'escalated') for day in (8, 9, 10, 11))).evaluate(LATER)
        self.assertIn('no-stage-left', [finding.code for finding in result.findings])


class Dates(unittest.TestCase):
    def test_an_entry_before_the_start_gets_a_notice(self):
        for name, fields in (('escalated', {}), ('resolved', {}), ('responded', {}), ('note', {'text': 'Chased.'})):
            notices = make(raised(), event(1, name, **fields)).evaluate('2025-04-08').summary.notices
            self.assertEqual(sum('1 Apr' in str(notice) for notice in notices), 1, name)

    def test_a_closed_dispute_offers_reopening_instead_of_raising(self):
        acts = {step.act for step in make(event(9, 'decided')).evaluate('2025-04-09').next_steps}
        self.assertEqual(acts & {'raised', 'reopened'}, {'reopened'})

    def test_an_earlier_closure_explains_the_steps_that_it_replaces(self):
        result = make(raised(), event(10, 'escalated'), event(9, 'decided')).evaluate(LATER)
        self.assertEqual([(item.state, item.ended_by) for item in result.checklist if item.id == 'outcome/2'],
                         [('not-needed', 'e3')])

    def test_a_response_with_a_time_does_not_reorder_the_escalations(self):
        events = raised(), event(8, 'escalated', time='16:00'), event(8, 'resolved')
        for extra in (), (event(8, 'responded', time='12:00'),):
            self.assertEqual(make(*events, *extra).evaluate(LATER).status, 'closed')


class OwnStages(unittest.TestCase):
    def test_the_first_stage_is_not_overdue_if_it_was_left_before_the_dispute_was_raised(self):
        area = safeguard.Area.open('rutland', now='2026-10-19', packs=[str(OVERLAYS / 'adopted.yaml')])
        record = area.create('dispute')
        record.add('escalated', at='2026-10-13')
        record.add('raised', at='2026-10-14')
        self.assertEqual([(clock.id, clock.overdue) for clock in record.evaluate().due],
                         [('between-practitioners-team-managers', False),
                          ('between-practitioners-service-managers', False)])

    def test_the_first_form_takes_a_risk_to_the_senior_managers(self):
        for overlay in 'adopted.yaml', 'limits.yaml':  # The second has mediation as its third stage.
            area = safeguard.Area.open('rutland', now='2026-10-20', packs=[str(OVERLAYS / overlay)])
            record = area.create('dispute')
            record.add('raised')
            record.add('at-risk')
            step = record.evaluate().next_steps[0]
            self.assertEqual((step.act, step.schema['properties']['to']['default']), ('escalated', 'service-managers'))
            record.add('escalated', to='service-managers')
            self.assertEqual(tasks(record.evaluate(), 'escalate-for-risk'), [])


if __name__ == '__main__':
    unittest.main()

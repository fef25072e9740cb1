# SPDX-License-Identifier: LGPL-2.1-or-later
"""A payload that is not a JSON object is rejected, or is read for danger and gets a notice."""
import json
import unittest

from gi.repository import GLib
from recording import Safeguard

DAY, NOW = '2026-12-14', '2026-12-15T10:00'
POLICY = Safeguard.Area.open('kent').find_policy(DAY)
GOVERNANCE = POLICY.governance
DANGER = 'he is being attacked right now'
# Each is how to make the input, how to assess it, and an event that it accepts with any payload.
CHECKED_BY_RECORD = [
    (lambda: Safeguard.Concern(POLICY.thresholds, present=['additional-need']), POLICY.thresholds.assess_at, event)
    for event in ('referral-received', 'seen-at-hospital', 'return-home-interview-declined', 'returned-to-school')] + [
    (lambda: Safeguard.Incident(POLICY.reviews, present=['child-seriously-harmed']), POLICY.reviews.assess_at,
     'authority-aware'),
    (lambda: Safeguard.Journey(POLICY.journeys, 'c-1'), POLICY.journeys.follow_at, 'referral-received')]
ACCEPTING = CHECKED_BY_RECORD + [
    (lambda: Safeguard.Risk(GOVERNANCE, 'r-1'), GOVERNANCE.assess_risk, 'raised'),
    (lambda: Safeguard.Attendance(GOVERNANCE, 'executive', '2026-04-01', '2027-03-31'), GOVERNANCE.assess_attendance,
     'planned'),
    (lambda: Safeguard.Partnership(GOVERNANCE), GOVERNANCE.assess_partnership, 'in-force'),
    (Safeguard.Chronology, POLICY.assess_duties, 'report-published')]
REJECTING = [
    (lambda: Safeguard.Fund(POLICY.funding, 'f-1'), 'received'),
    (lambda: Safeguard.Dispute(POLICY.escalation, 'd-1', 'between-partners', ['health', 'police']), 'raised'),
    (lambda: Safeguard.Review.new(POLICY.reviews, 'r-1', None), 'authority-aware'),
    (lambda: Safeguard.Attendance(GOVERNANCE, 'executive', '2026-04-01', '2027-03-31'), 'held'),
    (lambda: Safeguard.Area.open('kent', now=NOW).create('concern'), 'referral-received')]
EMPTY = ['', ' \n', 'null']
WITH_DANGER = [f'{{"reason": "{DANGER}', f'[{{"reason": "{DANGER}"}}]', DANGER, f'"{DANGER}"',
               f'{{"size": "5" tall", "child-died": false, "reason": "{DANGER}"}}',
               f'{{"reason": "she said "{DANGER}" and hung up"}}', f"{{'seen': False, 'reason': '{DANGER}",
               '{"reason": "he is being\\u0020attacked right now\\u00', json.dumps(json.dumps({'reason': DANGER})),
               f'{{"reason": "she said "help", "{DANGER}', '{"reason": "she said "help", "baby not breathing',
               "{'reason': 'mum's friend said 'help', 'baby not breathing",
               '{"reason": "she shouted, \'baby not breathing',
               '{"reason": "she said "help, "baby not breathing', '{"reason": "she shouted, \'not-breathing',
               '{"reason": "she said "help", "not-breathing', '{"Child died": "No", "Not breathing',
               "{'reason': 'mum's friend said 'help', 'unconscious", '{"reason": "she said "help, "not-breathing',
               '{"reason": "she said "help", "baby not breathing": please come',
               '{"reason": "she said "help", "unconscious": please come',
               '{"reason": "she said "help", "baby not breathing": please, come now',
               '{"reason": "she said "help", "baby not breathing": hurry',
               '{"reason": "she said "help", "baby not breathing": 999 called',
               '{"reason": "she said "help", "baby not breathing": 999"}',
               '{"reason": "she said "help", "baby not breathing": ... "please come"',
               '{"reason": "she said "help", "baby not breathing": none\'s coming',
               '{"reason": "she shouted, \'baby not breathing\': please come']
WITHOUT_DANGER = ['{"child-died": false', '{"immediate-danger": false, "overdose": false, "child-died', '{"child-died"',
                  "{'not-breathing': False, 'te", '{"size": "5" tall", "child-died": false}', '[1]', '12',
                  json.dumps(json.dumps({'not-breathing': False, 'immediate-danger': False})),
                  '{"Child died": "No", "Not breathing": "No"', '{"a": "x" "not-breathing": false}',
                  '{"a": "x"\n "not-breathing": false\n "overdose": false\n}',
                  '{"size": "5" tall", "Not breathing": "No"', '{"Not breathing": not known',
                  '{"reason": "The meeting was moved to Tuesd']


def summarise(make, assess, event, payload):
    given = make()
    given.append(Safeguard.Event.new_full(event, DAY, None, None, None, payload))
    return assess(given, NOW).summary


def new_notices(handle, payload):
    usual = summarise(*handle, None).notices
    return [notice for notice in summarise(*handle, payload).notices if notice not in usual]


class PayloadTest(unittest.TestCase):
    def test_an_input_that_needs_the_payload_gives_an_error(self):
        for make, event in REJECTING:
            for payload in EMPTY + WITH_DANGER + WITHOUT_DANGER:
                with self.subTest(event=event, payload=payload):
                    given = make()
                    with self.assertRaises(GLib.Error):
                        given.append(Safeguard.Event.new_full(event, DAY, None, None, None, payload))
                    self.assertEqual(len(given.events), 0)

    def test_the_error_for_a_list_names_the_event(self):
        for make, event in REJECTING:
            with self.assertRaises(GLib.Error) as caught:
                make().append(Safeguard.Event.new_full(event, DAY, None, None, None, '[1]'))
            self.assertIn(f"'{event}'", caught.exception.message)

    def test_an_empty_payload_gets_no_notice(self):
        for handle in ACCEPTING:
            for payload in EMPTY:
                self.assertEqual(new_notices(handle, payload), [], (handle[2], payload))

    def test_a_notice_names_the_event_and_keys_raise_no_alarm(self):
        for handle in ACCEPTING:
            for payload in WITHOUT_DANGER:
                with self.subTest(event=handle[2], payload=payload):
                    notice, = new_notices(handle, payload)
                    self.assertIn(f"'{handle[2]}'", notice)
                    self.assertEqual(summarise(*handle, payload).urgency, summarise(*handle, None).urgency)

    def test_danger_in_the_text_gives_a_warning_that_does_not_repeat_it(self):
        for handle in ACCEPTING:
            for payload in WITH_DANGER:
                with self.subTest(event=handle[2], payload=payload):
                    self.assertEqual(['999' in notice for notice in new_notices(handle, payload)], [True, False])
                    self.assertNotIn('attacked', str(summarise(*handle, payload)))

    def test_cut_off_danger_is_as_urgent_as_whole_danger(self):
        for handle in CHECKED_BY_RECORD:
            whole, cut = (summarise(*handle, payload) for payload in (json.dumps({'reason': DANGER}), WITH_DANGER[0]))
            self.assertEqual((cut.urgency, cut.headline), ('now', whole.headline))

    def test_a_rejected_event_is_read_for_danger_too(self):
        for payload, has_danger in (WITH_DANGER[0], True), (WITHOUT_DANGER[1], False):
            with self.assertRaises(GLib.Error) as caught:
                CHECKED_BY_RECORD[0][0]().append(Safeguard.Event.new_full('phoned', DAY, None, None, None, payload))
            self.assertEqual('999' in caught.exception.message, has_danger)

    def test_many_such_events_get_one_notice(self):
        risk = Safeguard.Risk(GOVERNANCE, 'r-1')
        for _ in range(50):
            risk.append(Safeguard.Event.new_full('raised', DAY, None, None, None, '[1]'))
        notice, = [notice for notice in GOVERNANCE.assess_risk(risk, NOW).summary.notices if "'raised'" in notice]
        self.assertIn('47 more', notice)

    def test_an_unknown_event_says_where_the_events_are_listed(self):
        for make in [handle[0] for handle in ACCEPTING[:-2] + REJECTING[:3]]:
            with self.assertRaises(GLib.Error) as caught:
                make().append_event('no-such-step', DAY)
            self.assertEqual(caught.exception.nick, 'unknown-event')
            self.assertIn('handle-events.md', caught.exception.message)


class PoundsTest(unittest.TestCase):
    def balance(self, **amount):
        fund = Safeguard.Fund(POLICY.funding, 'f-1')
        fund.append(Safeguard.Event.new_full('received', DAY, None, None, None,
                                             json.dumps({'from': 'police', **amount})))
        return POLICY.funding.assess(fund, '2026-27').balance

    def test_a_fund_takes_pounds(self):
        for pounds, pence in (13800, 1380000), (3.8, 380), (19.989999999999998, 1999), ('£1,250.50', 125050), (0, 0):
            self.assertEqual(self.balance(pounds=pounds), pence)
        self.assertEqual(self.balance(pounds='', pence=5), 5)

    def test_it_rejects_what_a_record_rejects(self):
        for amount in [{'pounds': pounds} for pounds in (1.005, 'ten', -5, [1], '', '1' + '0' * 30)] + [
                {'pounds': 1, 'pence': 100}]:
            with self.subTest(amount), self.assertRaises(GLib.Error) as in_record:
                Safeguard.Area.open('kent', now=NOW).create('fund').add('received', {'from': 'police', **amount})
            with self.subTest(amount), self.assertRaises(GLib.Error) as in_handle:
                self.balance(**amount)
            self.assertEqual(in_handle.exception.nick, in_record.exception.nick, amount)


if __name__ == '__main__':
    unittest.main()

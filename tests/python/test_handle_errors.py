# SPDX-License-Identifier: LGPL-2.1-or-later
"""A subject handle's error says to call 999 if input that was rejected reports danger."""
import json
import unittest

from gi.repository import GLib
from recording import Safeguard

DAY = '2026-09-07'
DANGER = 'immediate-danger'
POLICY = Safeguard.Area.open('kent').find_policy(DAY)
THRESHOLDS = POLICY.thresholds


def concern(**contents):
    return Safeguard.Concern(THRESHOLDS, **contents)


def count_warnings(error):
    return sum('999' in line for line in getattr(error, 'message', str(error)).splitlines())


class RejectedInputTest(unittest.TestCase):
    def failure_of(self, call, *arguments):
        with self.assertRaises((GLib.Error, TypeError, ValueError)) as caught:
            call(*arguments)
        return caught.exception

    def compare(self, urgent, quiet, calls):
        """Each call fails in the same way with both values, but only the first reports danger."""
        for call in calls:
            with self.subTest(line=call.__code__.co_firstlineno, urgent=urgent):
                first, second = self.failure_of(call, urgent), self.failure_of(call, quiet)
                self.assertEqual((count_warnings(first), count_warnings(second)), (1, 0))
                for name in '__class__', 'code', 'nick':
                    self.assertEqual(getattr(first, name, None), getattr(second, name, None))

    def test_facts_are_read(self):
        self.compare(DANGER, 'neglect', [
            lambda fact: Safeguard.assess_contact('kent', [fact], None, '31/31/2026'),
            lambda fact: Safeguard.assess_contact(None, [fact], None, None),
            lambda fact: THRESHOLDS.assess_facts([fact, None], None),
            lambda fact: THRESHOLDS.assess_facts(fact, None),
            lambda fact: THRESHOLDS.assess_facts(present=fact),
            lambda fact: concern().add_present([fact]),
            lambda fact: concern(present=[fact], event={}),
            lambda fact: Safeguard.Incident(POLICY.reviews, present=[fact], event={}),
            lambda fact: Safeguard.Concern(POLICY, present=[fact])])

    def test_the_answer_to_a_fact_is_read(self):
        self.compare(True, False, [
            lambda answer: THRESHOLDS.assess_facts({DANGER: answer}, None),
            lambda answer: concern().set_choice(DANGER, answer),
            lambda answer: concern().set_number(DANGER, answer),
            lambda answer: Safeguard.Concern(POLICY, facts=[(DANGER, answer)]),
            lambda answer: concern(events=[{'type': 'facts', 'at': DAY, DANGER: answer}])])

    def test_an_iterator_is_read(self):
        self.compare(DANGER, 'neglect', [
            lambda fact: concern(facts=zip(['local-code-17', fact], [True, True])),
            lambda fact: concern(present=(row['fact'] for row in [{'fact': 'local-code-17'}, {'fact': fact}, {}])),
            lambda fact: concern(events=iter([{'type': fact}])),
            lambda fact: THRESHOLDS.assess_facts(iter([fact, None]), None),
            lambda fact: THRESHOLDS.assess_facts(present=iter([fact, None]))])

    def test_the_type_of_an_event_is_read(self):
        self.compare('overdose', 'referral-received', [
            lambda name: concern().append_event(name, None),
            lambda name: Safeguard.Journey(POLICY.journeys, '', events={name: DAY}),
            lambda name: Safeguard.Event.new(name, '31/31/2026')])

    def test_a_note_is_read(self):
        self.compare('He is unresponsive and not breathing', 'He is not in immediate danger', [
            lambda text: concern(events=[{'type': 'note', 'at': DAY, 'text': text}]),
            lambda text: concern(events=[('local-step-4', DAY), {'type': 'note', 'text': text}]),
            lambda text: concern().append(Safeguard.Event.new_full('note', DAY, payload=json.dumps({'text': text}))),
            lambda text: concern().add_note(text.encode()),
            lambda text: Safeguard.assess_contact('kent', [text], None, '31/31/2026')])

    def test_danger_that_is_absent_or_has_ended_gives_no_alarm(self):
        ended = {DANGER: DAY, 'immediate-danger-ended': '2026-09-08'}
        for call in (lambda: THRESHOLDS.assess_facts([None], [DANGER]),
                     lambda: concern().add_absent([DANGER]),
                     lambda: concern(absent=[DANGER], event={}),
                     lambda: Safeguard.Journey(POLICY.journeys, '', events=ended)):
            self.assertEqual(count_warnings(self.failure_of(call)), 0, call.__code__.co_firstlineno)

    def test_looking_for_danger_does_not_change_the_concern(self):
        made = concern()
        self.failure_of(made.append_event, 'overdose', None)
        self.assertEqual(made.events, ())
        self.assertFalse(THRESHOLDS.assess(made).summary.is_danger())


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A note never accuses anybody, in a record, a handle or a referral. The wording is the point here."""
import unittest

from test_handles import LEEDS, Safeguard

WITNESS, ALLEGATION = 'TA saw a burn on his hand', 'The coach was seen hitting him with a stick'
FACT = 'allegation-against-staff'
STEPS = 'separate-from-accused', 'lado-informed'
CHECK = 'Check whether anyone who works with children is suspected.'
SETTINGS = [({}, []), ({'reporter': 'social-worker'}, []), ({'neglect': True}, []),
            ({}, [('referral-received', 0)]), ({'reporter': 'social-worker'}, [('referral-received', 0)])]


def create(text, facts=None, events=()):
    record = LEEDS.area.create('concern')
    for event in LEEDS.date_events([*[('facts', 0, facts)] * bool(facts), *events, ('note', 0, {'text': text})]):
        record.add(event.pop('type'), event)
    return record


def evaluate(record):
    return record.evaluate(LEEDS.time(0))


def ask_handle(text, facts, events):
    rules = LEEDS.policy.thresholds
    concern = Safeguard.Concern(rules, facts=facts, events=LEEDS.date_events(events))
    concern.add_note(text)
    return rules.assess_at(concern, LEEDS.time(0))


def list_steps(result):
    return [step for step in result.summary.shown_steps if step.checklist_id.partition('@')[0] in STEPS]


class NoteTest(unittest.TestCase):
    def test_nobody_is_accused_but_the_designated_officer_is_still_named(self):
        for text in WITNESS, ALLEGATION:
            for facts, events in SETTINGS:
                for result in evaluate(create(text, facts, events)), ask_handle(text, facts, events):
                    shown = result.summary.to_text()
                    self.assertNotRegex(shown + result.summary.short, '(?i)accused|allegation against')
                    self.assertRegex(shown, r'If .* is suspected, tell the designated officer')
                    self.assertGreaterEqual(result.summary.urgency, Safeguard.Urgency.TODAY, shown)

    def test_the_headline_asks_for_a_check(self):
        for result in evaluate(create(WITNESS)), ask_handle(WITNESS, {}, []):
            self.assertTrue(result.summary.headline.endswith(CHECK), result.summary.headline)

    def test_an_emergency_does_not_wait_for_the_check(self):
        summary = evaluate(create(ALLEGATION, {'immediate-danger': True})).summary
        self.assertTrue(summary.is_danger())
        self.assertNotIn(CHECK, summary.headline)
        self.assertNotIn('accused', summary.to_text())

    def test_confirming_it_changes_only_the_wording_of_its_steps(self):
        record = create(ALLEGATION)
        before = list_steps(evaluate(record))
        self.assertEqual([step.act[:3] for step in before], ['If '] * 2)
        for type, fields in ('note-reviewed', {'note': 'e1', FACT: 'confirmed'}), ('facts', {FACT: True}):
            record = create(ALLEGATION)
            record.add(type, {'at': LEEDS.date(0), **fields})
            result = evaluate(record)
            after = list_steps(result)
            self.assertEqual([step.by for step in after], [step.by for step in before], type)
            self.assertIn('the person accused', after[0].act, type)
            self.assertNotIn('suspected', after[1].act, type)
            self.assertNotIn(CHECK, result.summary.headline, type)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Tries a row of each type against the steps that only a feed can start. The judgements are model-labelled."""
import unittest

from feeding import Feed, child

# A later order gives a legal basis, and the other rows show that the emergency or the case is over.
ENDS_EMERGENCY = {'care-order-made', 'emergency-protection-order-made', 'emergency-protection-order-extended',
                  'emergency-protection-order-ended', 'police-protection-ended', 'case-closed', 'no-further-action',
                  'child-death-known'}
# Each of these ends the short breaks. Full-time care has its own plan.
ENDS_SHORT_BREAKS = {'short-breaks-ended', 'became-looked-after', 'care-order-made', 'case-closed', 'transferred-out',
                     'child-death-known'}
# The step, the task that the source records, the rows that start the step, and the types of row that end it.
ROUTES = [
    ('ask-about-legal-basis', 'confirm-legal-basis',
     f'{child(6)} ; 6 referral-received ; 6 taken-into-police-protection', ENDS_EMERGENCY),
    ('ask-about-legal-basis', 'confirm-legal-basis',
     f'{child(12)} ; 12 referral-received ; 12 emergency-protection-order-made', ENDS_EMERGENCY),
    ('short-break-care-plan', 'short-break-care-plan', f'{child(30)} ; 30 short-breaks-began', ENDS_SHORT_BREAKS)]


def feed(held, *rows):
    return Feed(*rows, not_held=['step-done'], held=[held])


class FedSteps(unittest.TestCase):
    def test_each_step_presses_until_a_judged_row_ends_it(self):
        for step, held, rows, endings in ROUTES:
            with self.subTest(rows):
                start = feed(held, rows)
                self.assertIn(step, start.pressing)
                after = {event: feed(held, rows, f'0 {event}') for event in start.record.list_event_types()}
                self.assertEqual({event for event, fed in after.items() if step not in fed.work}, endings)
                self.assertEqual({event for event, fed in after.items() if step not in fed.pressing}, endings)

    def test_a_source_that_does_not_record_the_work_is_not_asked(self):
        for step, _, rows, _ in ROUTES:
            with self.subTest(rows):
                self.assertNotIn(step, Feed(rows, not_held=['step-done']).work)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which danger `immediate-risk-ended` ends in an incident."""
import unittest

import safeguard

ENDED = 'immediate-risk-ended', '27'
NOTE = 'The child is in immediate danger now.'


def make(*entries):
    """An entry has a type, a day in January 2027 and any fields. The first is e3."""
    record = safeguard.Area.open('leeds', now='2027-01-28T12:00').create('incident')
    record.add('authority-aware', at='2027-01-26')
    record.add('facts', at='2027-01-26', child_seriously_harmed=True)
    for event, day, *fields in entries:
        record.add(event, dict(*fields), at=f'2027-01-{day}')
    return record


def danger(day='26', **fields):
    return 'facts', day, {'immediate-danger': True, **fields}


def has_alarm(record):
    return record.evaluate().summary.danger


class Endings(unittest.TestCase):
    def test_it_ends_the_only_danger(self):
        for entries in [
                (danger(), ENDED),
                (danger(child='Zoë "A"'), ('facts', '26', {'child': 'B', 'child-seriously-harmed': True}), ENDED),
                (danger(child='A'), danger(child='a'), ENDED),
                (danger(child='A'), danger(child='B'),
                 ('facts', '27', {'child': 'A', 'immediate-danger': False}), ENDED),
                (('note', '26', {'text': NOTE, 'child': 'A'}),
                 ('note-reviewed', '26', {'note': 'e3', 'immediate-danger': 'confirmed'}), ENDED),
                (danger(), ('immediate-risk', '26'), ENDED, ENDED)]:
            with self.subTest(entries):
                self.assertTrue(has_alarm(make(*entries[:-1])))
                summary = make(*entries).evaluate().summary
                self.assertFalse(summary.danger)
                self.assertNotIn('no effect', ' '.join(summary.notices))

    def test_it_ends_nothing_that_it_may_not_mean(self):
        for entries in [
                (danger(child='A'), danger(child='B'), ENDED),
                (danger(), danger(child='B'), ENDED),
                (danger(), ('immediate-risk', '27'), ENDED),
                (danger(child='A'), ('note', '27', {'text': NOTE, 'child': 'B'}), ENDED,
                 ('note-reviewed', '28', {'note': 'e4', 'immediate-danger': 'rejected'})),
                (danger(), ENDED, danger('27')),
                (danger(), danger('28'), ENDED),
                (danger(), danger('27T18:00'), ('immediate-risk-ended', '27T09:00')),
                (danger(), ENDED, ('note', '28', {'text': NOTE}))]:
            self.assertTrue(has_alarm(make(*entries)), entries)

    def test_correcting_its_reason_does_not_end_a_later_report(self):
        record = make(danger(), ENDED, danger('27'))
        record.correct('e4', 'More detail', {'reason': 'The police took her to her aunt.'})
        self.assertTrue(has_alarm(record))

    def test_retracting_it_restores_the_danger(self):
        record = make(danger(), ENDED)
        record.retract('e4', 'Wrong record')
        self.assertTrue(has_alarm(record))

    def test_the_other_children_are_still_checked(self):
        states = {item.id: item.state for item in make(danger(), ENDED).evaluate().checklist}
        self.assertEqual(states['immediate-action-done/other-children'], 'due')


if __name__ == '__main__':
    unittest.main()

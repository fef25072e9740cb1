# SPDX-License-Identifier: LGPL-2.1-or-later
"""Last year's date is accepted and questioned, but true history is not."""
import unittest

import safeguard

RECEIVED = 'referral-received', '2027-01-04'
TYPO = 'strategy-discussion', '2026-01-05'


def make(kind, *entries):
    record = safeguard.Area.open('leeds', now='2027-01-28T12:00').create(kind)
    for event, at, *fields in entries:
        record.add(event, dict(*fields), at=at)
    return record


def questions(record, now='2027-01-28T12:00'):
    """How many findings question a date, and how many of them the summary has."""
    result = safeguard.Area.open('leeds', now=now).load(record.to_json()).evaluate()
    found = [one.message for one in result.findings if one.code in ('event-before-start', 'event-before-stage')]
    return len(found), sum(message in result.summary.notices for message in found)


def note(day):
    return 'note', day, {'text': 'Late to school.'}


class LastYear(unittest.TestCase):
    def test_the_summary_asks_for_four_weeks(self):
        record = make('concern', RECEIVED, TYPO)
        self.assertEqual(questions(record), (1, 1))
        self.assertEqual(questions(record, '2027-02-25'), (1, 1))
        self.assertEqual(questions(record, '2027-02-26'), (1, 0))

    def test_correcting_it_ends_the_question(self):
        record = make('concern', RECEIVED, TYPO)
        record.correct('e2', 'Wrong year', at='2027-01-05')
        self.assertEqual(questions(record), (0, 0))

    def test_a_year_later_must_be_in_the_sixty_days_before_it_was_entered(self):
        for day, expected in {'2025-11-28': 0, '2025-11-29': 1, '2026-01-28': 1, '2026-01-29': 0}.items():
            self.assertEqual(questions(make('concern', RECEIVED, note(day))), (expected, expected), day)

    def test_other_kinds_ask_too(self):
        for kind, *entries in [
                ('incident', ('authority-aware', '2027-01-04'), ('facts', '2026-01-05', {'in-area': True})),
                ('risk', ('raised', '2027-01-04', {'what': 'Late audits'}), ('reviewed', '2026-01-20'))]:
            self.assertEqual(questions(make(kind, *entries))[1], 1, kind)

    def test_history_is_not_questioned(self):
        for kind, *entries in [
                ('concern', RECEIVED, note('2025-03-03'), note('2026-01-12')),
                ('concern', RECEIVED, note('2026-01-12'), note('2025-03-03')),
                ('concern', note('2026-01-12'), RECEIVED),
                ('concern', note('2027-01-28'), ('imported', '2026-01-20', {'stage': 'child-protection-plan'})),
                ('fund', ('received', '2027-01-05', {'from': 'police', 'pounds': 9000}),
                 ('received', '2026-01-06', {'from': 'police', 'pounds': 8000}))]:
            self.assertEqual(questions(make(kind, *entries)), (0, 0), entries)


class Actions(unittest.TestCase):
    def test_an_action_is_not_due_before_its_meeting(self):
        for due, expected in {'2026-02-10': 1, '2027-01-19': 1, '2027-01-20': 0, '2027-02-10': 0}.items():
            record = make('meeting', ('opened', '2027-01-20', {'body': 'executive'}))
            record.add('action-agreed', action='A1', what='Send the report', owner='police', due=due)
            self.assertEqual(questions(record), (expected, expected), due)


if __name__ == '__main__':
    unittest.main()

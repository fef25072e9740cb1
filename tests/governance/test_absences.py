# SPDX-License-Identifier: LGPL-2.1-or-later
"""An attendee with no agency either hides no absence, or makes attendance provisional."""
import json
import unittest

import safeguard

END = '2026-03-31'
AREA = safeguard.Area.open('rutland', now=END)
DAYS = '2025-05-13', '2025-08-12', '2025-11-11', '2026-02-10'
PARTNERS = [{'agency': agency} for agency in ('local-authority', 'health', 'police')]


def meeting(day, *attendees):
    record = AREA.create('meeting', 'M' + day)
    record.add('opened', at=day, body='executive')
    for n, fields in enumerate(attendees):
        record.add('attended', at=day, **{'person': f'Person {n}', **fields})
    return record


def without_police(*others):
    """The police attend only the first of four meetings."""
    return [meeting(day, *others, *PARTNERS[:3 if day == DAYS[0] else 2]) for day in DAYS]


def read(meetings):
    """The police's attendance, whether it is provisional, and the data errors."""
    year = safeguard.Year(meetings, on=END)
    figures = {(row['present'], row['expected']) for row in year.table('attendance') if 'olice' in row['agency']}
    return figures, 'attendance' in year.answer['provisional_tables'], [row['message'] for row in year.issues]


class Absences(unittest.TestCase):
    def test_a_post_of_the_partnership_hides_nothing(self):
        for role in ('Independent Chair', 'independent vice-chair', 'Independent Chair, Rutland Partnership',
                     'Lay member',
                     'Independent Scrutineer', 'Business Manager', 'Business unit (minutes)', 'Note-taker'):
            with self.subTest(role):
                self.assertEqual(read(without_police({'role': role})), ({(1, 4)}, False, []))

    def test_a_chair_counts_for_their_agency(self):
        for role in 'Chair', 'Independent Chair':
            self.assertEqual(read(without_police({'role': role, 'agency': 'police'})), ({(4, 4)}, False, []))

    def test_an_unclear_attendee_is_a_data_error(self):
        for fields in {'role': 'Chair'}, {}, {'role': 'Police business manager'}, {'role': 'Play leader'}:
            with self.subTest(fields):
                figures, is_provisional, errors = read(without_police(fields))
                self.assertEqual((figures, is_provisional, len(errors)), ({(1, 1)}, True, 3))
                self.assertIn('e2', errors[0])
                self.assertNotIn('Person', errors[0])

    def test_a_correction_ends_the_doubt(self):
        meetings = without_police({'role': 'Chair'})
        for record in meetings:
            record.correct('e2', 'The agency was left out', agency='health')
        self.assertEqual(read(meetings), ({(1, 4)}, False, []))

    def test_no_error_if_no_absence_could_be_hidden(self):
        self.assertEqual(read([meeting(DAYS[0], {'role': 'Chair'}, *PARTNERS)]), ({(1, 1)}, False, []))

    def test_an_observer_hides_nothing(self):
        self.assertEqual(read(without_police({'as': 'observer'})), ({(1, 4)}, False, []))

    def test_minutes_with_no_agencies_mark_nobody_absent(self):
        for attendees in [{}, {}, {}], [{'role': 'Independent Chair'}, {}], [{'role': 'Independent Chair'}]:
            figures, is_provisional, errors = read([meeting(DAYS[0], *PARTNERS), meeting(DAYS[1], *attendees)])
            self.assertEqual((figures, is_provisional, len(errors)), ({(1, 1)}, True, 1))

    def test_the_yearly_report(self):
        for role, percent, is_provisional in ('Independent Chair', 25, False), ('Chair', 100, True):
            report = AREA.report(without_police({'role': role}), '2025-26', on=END)
            answer = report.answer if isinstance(report.answer, dict) else json.loads(report.answer.to_json())
            table = answer['tables']['attendance']
            self.assertEqual([row['percent'] for row in table['rows'] if 'olice' in row['agency']], [percent])
            self.assertEqual('provisional' in table['title'], is_provisional)


if __name__ == '__main__':
    unittest.main()

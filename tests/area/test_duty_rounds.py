# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which round of a recurring duty an entry counts for. The yearly report is due on 30 September."""
import pathlib
import tempfile
import unittest

import safeguard

AREA = safeguard.Area.open('rutland', now='2028-10-05')


def publish(*entries, opened='2026-04-01'):
    """Each entry is a date, or a date and the due date that it meets."""
    record = AREA.create('partnership', 'p')
    record.add('opened', at=opened)
    for entry in entries:
        record.add('duty-done', {'duty': 'yearly-report', **dict(zip(('at', 'due'), entry.split()))})
    return record


def find_report(record):
    item, = (item for item in record.evaluate().checklist
             if item.state in ('due', 'overdue') and item.fields.get('duty') == 'yearly-report')
    return item


class YearlyReport(unittest.TestCase):
    def test_the_next_due_date(self):
        for entries, year in (
                ((), 2026),
                (('2026-06-01',), 2027),  # early
                (('2026-11-01',), 2027),
                (('2027-04-10',), 2027),  # over six months late
                (('2027-04-10', '2027-04-20'), 2027),  # recorded twice
                (('2027-04-10', '2027-09-21'), 2028),
                (('2026-09-21', '2027-06-01'), 2028),
                (('2026-09-21', '2028-05-01'), 2028),
                (('2027-09-21',), 2027),
                (('2027-09-21 2027-09-30',), 2028),  # 2026 was skipped
                (('2027-09-21 2037-09-30',), 2028),  # a mistyped year
                (('2025-10-05',), 2026),  # from before the record was opened
                (('2024-09-20', '2026-09-21'), 2027)):
            self.assertEqual(str(find_report(publish(*entries)).due), f'{year}-09-30', entries)

    def test_each_overdue_year_can_be_ended_with_its_own_task(self):
        record = publish()
        for year in 2026, 2027, 2028:
            item = find_report(record)
            self.assertEqual((str(item.state), str(item.due)), ('overdue', f'{year}-09-30'))
            record.add(item.act, item.fields)
        self.assertEqual(str(find_report(record).due), '2029-09-30')

    def test_only_a_yearly_duty_names_its_due_date(self):
        with self.assertRaises(safeguard.Error) as caught:
            publish().add('duty-done', duty='executive-meeting', due='2027-09-30')
        self.assertEqual(caught.exception.code, 'wrong-value')


class Counts(unittest.TestCase):
    def test_a_duty_gives_its_count_and_period(self):
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), 'ours.yaml')
        path.write_text('safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-07-01}\n'
                        'governance:\n  bodies:\n    executive: {meets: 4 times a year}\n')
        area = safeguard.Area.open('rutland', now='2027-05-05', packs=[str(path)])
        record = area.create('partnership', 'p')
        record.add('opened', at='2026-07-01')
        for day in '2026-07-14', '2026-10-13', '2027-01-12':
            record.add('duty-done', at=day, duty='executive-meeting')
        count, result = '3 of 4 meetings in the year from 1 July 2026', record.evaluate()
        self.assertIn(count, next(item.to_do_label for item in result.checklist if item.id == 'executive-meeting/4'))
        for rows in result.table('duties').rows, area.year([record]).table('duties'):
            self.assertIn(count, [row['count'] for row in rows])
        self.assertIn('3 of 4 in the year from 1 July 2026', result.to_json())


if __name__ == '__main__':
    unittest.main()

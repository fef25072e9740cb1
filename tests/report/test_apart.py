# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the report writes spoils no record and no earlier report, and gives nobody away."""
import csv
import os
import pathlib
import random
import subprocess
import tempfile
import unittest

SCORECARD = '''Ref,Indicator,Agency,2025-26 Q1,2025-26 Q2,2025-26 Q3,2025-26 Q4
I1,Children missing,Police,10,10,10,10
I2,Children missing and found,Police,10,10,10,9
I3,Of which girls,Police,10,10,9,9
I4,Referrals,Council,100,100,100,100
'''
INCIDENTS = 'Ref,What,Became known,Notified,Rapid review finished\nSI1,Serious harm,06/05/2025,12/05/2025,27/05/2025\n'
FUND = 'Date,Kind,Agency or supplier,For,Amount\n28/04/2025,Spending,Author,Review SI1,500\n'


class ApartTest(unittest.TestCase):
    def setUp(self):
        self.here = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.here / 'office').mkdir()
        for name, text in (('Scorecard', SCORECARD), ('Incidents', INCIDENTS), ('Fund', FUND)):
            (self.here / 'office' / f'{name}.csv').write_text(text)

    def write(self, folder, year='2025-26'):
        return subprocess.run([os.environ['SAFEGUARD'], 'report', 'office', '--year', year, '--output', folder],
                              cwd=self.here, capture_output=True, check=False).returncode

    def test_its_tables_never_become_records(self):
        self.assertEqual(self.write('office/tables/new'), 1)
        self.assertFalse((self.here / 'office' / 'tables').exists())

    def test_only_a_draft_of_the_same_year_is_replaced(self):
        self.assertEqual([self.write('out', '2024-25'), self.write('out', '2024-25'), self.write('out')], [0, 0, 1])

    def test_few_do_not_follow_from_two_indicators(self):
        self.assertEqual(self.write('out'), 0)
        with (self.here / 'out' / 'activity.csv').open(encoding='utf-8-sig') as file:
            cells = {cell for row in csv.reader(file) for cell in row}
        self.assertLessEqual(len(cells & {'40', '39', '38'}), 1)
        self.assertIn('400', cells)

    def publish(self, rows):
        """Returns the labels whose counts are shown. `rows` maps each label to its quarters."""
        (self.here / 'office' / 'Scorecard.csv').write_text(
            'Indicator,2025-26 Q1,2025-26 Q2,2025-26 Q3,2025-26 Q4\n'
            + ''.join(f'{label},{",".join(map(str, quarters))}\n' for label, quarters in rows.items()))
        (self.here / 'office' / 'safeguard-year.txt').write_text(''.join(f'publish {label} = yes\n' for label in rows))
        self.assertEqual(self.write('out'), 0)
        with (self.here / 'out' / 'activity.csv').open(encoding='utf-8-sig') as file:
            return {row[0] for row in csv.reader(file) if row[2].isdigit()}

    def make_long_sum(self, n_parts, n_between, others):
        """A total, and parts with unrelated labels, of which the last is 3. Other rows have counts in `others`."""
        chance = random.Random(n_parts)
        parts = {f'Source {n}': [chance.randrange(20, 400) for _ in range(4)] for n in range(n_parts - 1)}
        parts['Probation'] = [1, 0, 2, 0]
        rows = {'Referrals': [sum(quarter) for quarter in zip(*parts.values())]}
        for label, quarters in parts.items():
            for _ in range(n_between):
                rows[f'Measure {len(rows)}'] = [chance.choice(others) for _ in range(4)]
            rows[label] = quarters
        return rows, {'Referrals', *parts} - {'Probation'}

    def test_a_total_less_many_parts_reveals_nothing(self):
        large, small = range(10_000, 900_000), range(20, 400)
        for shape in (3, 4, large), (4, 4, large), (5, 3, large), (12, 3, large), (9, 1, small), (5, 12, small):
            with self.subTest(shape):
                rows, revealing = self.make_long_sum(*shape)
                shown = self.publish(rows)
                self.assertNotIn('Probation', shown)
                self.assertFalse(revealing <= shown)
                self.assertGreater(len(shown), len(rows) * 0.6)

    def test_a_long_sum_that_a_quarter_contradicts_hides_nothing_more(self):
        rows, revealing = self.make_long_sum(5, 3, range(10_000, 900_000))
        rows['Referrals'][0] += 7
        rows['Referrals'][1] -= 7
        self.assertLessEqual(revealing, self.publish(rows))

    def make_snapshots(self, rows, gaps):
        """Counts at each quarter's end have a year's figure even with a gap. `gaps` gives the empty quarters."""
        rows['Probation'][3], rows['Referrals'][3] = 1, rows['Referrals'][3] + 1
        return {f'{label} at quarter end': ['' if q in gaps.get(label, ()) else n for q, n in enumerate(quarters)]
                for label, quarters in rows.items()}

    def test_a_missing_quarter_hides_no_sum(self):
        for total, first, second in ((), (0,), ()), ((1,), (), ()), ((), (0,), (2,)), ((), (0, 1), ()):
            with self.subTest(gaps=(total, first, second)):
                rows, revealing = self.make_long_sum(5, 3, range(10_000, 900_000))
                parts = sorted(revealing - {'Referrals'})
                shown = self.publish(self.make_snapshots(rows, {'Referrals': total, parts[0]: first, parts[1]: second}))
                self.assertEqual(len({f'{label} at quarter end' for label in revealing} - shown), 1)

    def test_a_large_scorecard_with_gaps_still_publishes(self):
        rows, revealing = self.make_long_sum(6, 1, range(20, 400))
        chance = random.Random(1)
        rows.update({f'Other {n}': [chance.randrange(20, 20_000) for _ in range(4)] for n in range(300)})
        gaps = {label: [chance.randrange(3)] for label in list(rows)[2::40]}
        shown = self.publish(self.make_snapshots(rows, gaps))
        self.assertFalse({f'{label} at quarter end' for label in revealing} <= shown)
        self.assertGreater(len(shown), 280)

    def test_a_large_scorecard_still_publishes(self):
        rows, revealing = self.make_long_sum(6, 1, range(20, 400))
        chance = random.Random(1)
        rows.update({f'Other {n}': [chance.randrange(20, 20_000) for _ in range(4)] for n in range(300)})
        shown = self.publish(rows)
        self.assertFalse(revealing <= shown)
        self.assertGreater(len(shown), 280)

    def test_a_totals_parts_can_be_at_any_distance(self):
        others = [f'Contacts in zone {n},' + ','.join(str(1000 + 137 * n * n + 91 * q) for q in range(4))
                  for n in range(1, 50)]
        for parts in ({'Police reports': 62, 'School reports': 37},
                      {f'Referrals from {name}': count for name, count in
                       (('the police', 41), ('schools', 27), ('health', 19), ('families', 12))}):
            first, *rest = (f'{label},{count},{count},{count},{count}' for label, count in parts.items())
            rows = ['Indicator,2025-26 Q1,2025-26 Q2,2025-26 Q3,2025-26 Q4', 'Referrals,100,100,100,99', first, *others,
                    *rest, 'Referrals from housing,1,1,1,0']
            (self.here / 'office' / 'Scorecard.csv').write_text('\n'.join(rows))
            (self.here / 'office' / 'safeguard-year.txt').write_text(
                ''.join(f'publish {row.partition(",")[0]} = yes\n' for row in rows[1:]))
            self.assertEqual(self.write('out'), 0)
            with (self.here / 'out' / 'activity.csv').open(encoding='utf-8-sig') as file:
                shown = {row[0] for row in csv.reader(file) if row[2].isdigit()}
            self.assertGreater(len(shown), 45)
            self.assertTrue({'Referrals', *parts} - shown, parts)

    def test_a_payment_names_no_incident(self):
        self.assertEqual(self.write('out'), 0)
        spending = (self.here / 'out' / 'spending.csv').read_text()
        self.assertIn('Individual reviews', spending)
        self.assertNotIn('SI1', spending)


if __name__ == '__main__':
    unittest.main()

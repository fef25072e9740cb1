# SPDX-License-Identifier: LGPL-2.1-or-later
"""Stored dispute records in `safeguard year` and `safeguard report`."""
import csv
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

MARKER = 'Zyxquill'


def dispute(ref, escalations=0, ended=None, ending='resolved', area='rutland'):
    """Raised on Monday 2 June 2025, and escalated on each of the following days."""
    events = [{'type': 'raised', 'at': '2025-06-02', 'by': 'school', 'parties': ['school', 'police'],
               'challenge': MARKER, 'wanted': MARKER}]
    events += [{'type': 'escalated', 'at': f'2025-06-0{3 + i}', 'outcome': MARKER} for i in range(escalations)]
    events += [{'type': ending, 'at': ended, 'outcome': MARKER}] if ended else []
    return {'safeguard-record': 1, 'kind': 'dispute', 'id': ref, 'area': area, 'events': events}


class DisputesTest(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.home / 'office').mkdir()

    def save(self, record, name=None, encoding='utf-8'):
        text = record if isinstance(record, str) else json.dumps(record)
        (self.home / 'office' / (name or record['id'] + '.json')).write_text(text, encoding=encoding)

    def call(self, verb, *words, on='2026-03-31'):
        done = subprocess.run([os.environ['SAFEGUARD'], verb, 'office', '--on', on, *words], cwd=self.home,
                              check=False, stdin=subprocess.DEVNULL, capture_output=True, encoding='utf-8')
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def year(self, table, *columns, on='2026-03-31', options=()):
        text = self.call('year', '--json', *options, on=on)
        self.assertNotIn(MARKER, text)
        return [tuple(row[column] for column in columns) for row in json.loads(text)['tables'][table]['rows']]

    def publish(self):
        """Returns the numbers in each public table of disputes."""
        self.call('report', '--output', 'public', on='2026-04-01')
        self.call('report', '--output', 'report.html', on='2026-04-01')
        files = list((self.home / 'public').glob('*.csv'))
        for path in files + [self.home / 'report.html']:
            self.assertNotIn(MARKER, path.read_text(encoding='utf-8'))
        return {path.stem.replace('-', '_'): [row[1] for row in
                                              csv.reader(path.read_text(encoding='utf-8').splitlines()[1:])]
                for path in files}

    def save_many(self, *groups):
        for escalations, (count, ended) in enumerate(groups):
            for number in range(count):
                self.save(dispute(f'{MARKER}-{escalations}-{number}', escalations, ended))

    def test_the_log_by_stage(self):
        # June 2025 has no bank holidays: the 4th is working day 2, the 9th is 5 and the 16th is 10.
        self.save(dispute('a', 0, '2025-06-04'))
        self.save(dispute('b', 0, '2025-06-09', 'withdrawn'), encoding='utf-16')
        self.save(dispute('c', 2, '2025-06-16', area='leeds'), 'report-of-c.json', 'utf-8-sig')
        self.save(dispute('d', 2))
        self.save({'id': 'settings'})
        self.assertEqual(self.year('disputes', 'ref', 'state')[:2], [('a', 'settled'), ('b', 'withdrawn')])
        rows = self.year('dispute-stages', 'step', 'open', 'ended', 'withdrawn', 'median_working_days')
        self.assertCountEqual(rows[:1], [(1, 0, 2, 1, 3.5)])
        self.assertEqual([sum(row[i] for row in rows[1:]) for i in (1, 2)], [1, 1])
        # It cannot be told from a server's reply that was saved in place of an export.
        self.assertEqual(self.year('faults', 'where'), [('settings.json',)])
        self.assertEqual(json.loads(self.call('report', '--json'))['disputes']['raised'], 4)

    def test_subjects_and_decisions_are_counted(self):
        for about, decision, count in (('the threshold', 'changed', 12), ('money', 'upheld', 10), (MARKER, None, 11)):
            for number in range(count):
                record = dispute(f'{decision}-{number}', 0, '2025-06-04')
                record['events'][0].update(about=about, kind='between-practitioners')
                record['events'][-1].update({'decision': decision} if decision else {})
                self.save(record)
        self.assertEqual(set(self.year('disputes', 'subject', 'decision')),
                         {('a threshold decision', 'changed'), ('money', 'upheld'), ('another subject', None)})
        tables = self.publish()
        self.assertEqual(tables['disputes_by_subject'], ['12', '11', '10', '33'])
        self.assertEqual(tables['disputes_by_decision'], ['12', '10', '0', '11', '33'])

    def test_the_position_on_an_earlier_date(self):
        self.save(dispute('a', 2, '2025-06-16'))
        self.assertEqual(self.year('disputes', 'step', 'state', 'working_days', on='2025-06-03'), [(2, 'open', 1)])
        # A suggested date is never late.
        self.assertEqual(self.year('late', 'ref', on='2025-06-13'), [])

    def test_a_reopened_dispute_counts_once(self):
        record = dispute('a', 1, '2025-06-04')
        record['events'] += [{'type': 'reopened', 'at': '2025-06-09'}, {'type': 'resolved', 'at': '2025-06-16'}]
        self.save(record)
        for on, row in (('06', (2, 0, 1, 2)), ('10', (2, 1, 0, None)), ('17', (2, 0, 1, 10))):
            self.assertEqual(self.year('dispute-stages', 'step', 'open', 'ended', 'median_working_days',
                                       on=f'2025-06-{on}'), [row])
        self.assertEqual(json.loads(self.call('report', '--json'))['disputes']['raised'], 1)

    def test_an_areas_own_date_can_be_overdue(self):
        adopted = ('--packs', pathlib.Path(__file__).resolve().parents[1] / 'escalation/london-adopted.yaml')
        record = dispute('a', area='islington')
        record['events'][0]['at'] = '2026-11-02'
        self.save(record)
        self.assertEqual(self.year('late', 'ref', 'due', on='2026-12-01', options=adopted), [('a', '2026-11-09')])
        self.assertEqual(self.year('late', 'ref', on='2026-12-01'), [])

    def test_each_dispute_is_counted_once(self):
        self.save(dispute('a'), 'a copy.json')
        self.save(dispute('a', 1))
        self.save('Ref,Raised,By,With,About,Step reached,Settled\nA,02/06/2025,School,Police,Threshold,1,\n'
                  'B,02/06/2025,School,Police,Delay,3,\n', 'disputes.csv')
        self.assertEqual(self.year('disputes', 'ref', 'step'), [('a', 2), ('B', 3)])

    def test_a_damaged_record_is_named_but_not_quoted(self):
        self.save(dispute('a'))
        self.save(json.dumps(dispute('b'))[:-5], 'b.json')
        self.save(dispute('c', area=MARKER))
        self.assertEqual(self.year('faults', 'where'), [('b.json',), ('c.json',)])
        summary = self.call('report')
        self.assertIn('b.json', summary)
        self.assertNotIn(MARKER, summary)

    def test_danger_is_in_the_summary(self):
        record = dispute('d-7')
        record['events'].append({'type': 'immediate-risk', 'at': '2025-06-03'})
        self.save(record)
        self.assertRegex(self.call('year'), '999[^$]*d-7')
        self.assertNotIn('999', self.call('year', on='2025-06-02'))

    def test_large_counts_are_published(self):
        self.save_many((7, '2025-06-09'), (15, '2025-06-10'))
        tables = self.publish()
        self.assertEqual(tables['disputes_by_stage'], ['7', '15', '22'])
        self.assertEqual(tables['disputes_by_length'], ['7', '15', '0', '0', '22'])

    def test_a_small_count_cannot_be_found_by_subtraction(self):
        self.save_many((20, '2025-06-09'), (9, '2025-06-10'), (2, '2025-07-31'))
        tables = self.publish()
        for name, small in ('disputes_by_stage', 2), ('disputes_by_length', 3):
            self.assertEqual(tables[name][small], '*')
            self.assertGreaterEqual(tables[name][:-1].count('*'), 2)


if __name__ == '__main__':
    unittest.main()

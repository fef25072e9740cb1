# SPDX-License-Identifier: LGPL-2.1-or-later
"""The migration example's records agree with the caseload of the same files."""
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import safeguard
from council import history, writers
from council.dates import Period

ROOT = Path(__file__).resolve().parents[2]
EXAMPLE = ROOT / 'examples/python/migrate.py'
YEAR = Period.year(2024)


def run(*arguments):
    return subprocess.run([sys.executable, EXAMPLE, *arguments], capture_output=True, text=True, check=False)


def write_returns(folder, children):
    files = {'census.xml': writers.census(children, YEAR)}
    files |= {f'{table}.csv': writers.to_csv(rows) for table, rows in writers.ssda903(children, YEAR).items()
              if table in ('header', 'episodes', 'reviews')}
    for name, text in files.items():
        Path(folder, name).write_text(text)
    return [Path(folder, name) for name in files]


def read_named(done):
    return {line.split()[0] for line in done.stderr.splitlines()[:-1]}


def make_child(id, born, *cases, **more):
    return writers.element('Child', writers.element('ChildIdentifiers', LAchildID=id, PersonBirthDate=born, **more),
                           *cases)


def make_case(referred, *blocks, **values):
    return writers.element('CINdetails', *blocks, CINreferralDate=referred, **values)


def assessed(start, end=None):
    return writers.element('Assessments', AssessmentActualStartDate=start, AssessmentAuthorisationDate=end)


class OrdinaryReturns(unittest.TestCase):
    HEADINGS = 'CHILD,DECOM,RNE,LS,DEC,REC\n'

    def migrate(self, *children, episodes=HEADINGS):
        """Returns the results by child, and the children who were named instead."""
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / 'census.xml').write_text(writers.element('Message', *children, ReferenceDate='2026-03-31'))
        (folder / 'episodes.csv').write_text(episodes)
        self.done = run('kent', folder / 'census.xml', folder / 'episodes.csv')
        area = safeguard.Area.open('kent', now='2026-04-01T09:00')
        return ({json.loads(line)['id']: area.load(line).evaluate() for line in self.done.stdout.splitlines()},
                read_named(self.done))

    def test_a_referral_on_the_day_of_a_closure_stays_open(self):
        cases = [make_case('2025-10-06', assessed('2025-10-06', '2025-11-20'), CINclosureDate='2025-12-01'),
                 make_case('2025-12-01', assessed('2025-12-01'))]
        results, named = self.migrate(make_child('A', '2017-02-14', *cases),
                                      make_child('B', '2017-02-14', *cases[::-1]))
        self.assertEqual(({id: [str(clock.due) for clock in result.due] for id, result in results.items()}, named),
                         (dict.fromkeys('AB', ['2026-02-05']), set()))

    def test_anyone_who_does_not_fit_is_named(self):
        old, plan = make_case('2021-06-03'), writers.element('CINPlanDates', CINPlanStartDate='2025-06-02')
        results, named = self.migrate(
            make_child('quiet', '2014-06-17', old), make_child('adult', '2006-01-05', old),
            make_child('leaver', '2008-09-01', make_case('2021-06-03', assessed('2025-11-03', '2025-12-01'))),
            make_child('breaks', '2014-06-17', make_case('2025-05-01', assessed('2025-05-01', '2025-06-02'))),
            make_child('died', '2014-06-17', make_case('2021-06-03', plan), PersonDeathDate='2026-03-20'),
            make_child('planned', '2014-06-17', make_case('2021-06-03', plan)),
            make_child('closed', '2006-01-05', make_case('2021-06-03', CINclosureDate='2025-07-01')),
            episodes=self.HEADINGS + 'leaver,03/06/2021,S,V2,01/10/2025,E5\nbreaks,01/07/2025,S,V4,,\n'
            'planned,01/07/2025,S,V4,,\nmistyped,31/02/2025,S,V2,,\nadopted,03/06/2021,S,E1,01/10/2025,E11\n')
        self.assertEqual(named, {'quiet', 'adult', 'leaver', 'breaks', 'died', 'mistyped', 'adopted'})
        self.assertEqual(self.done.returncode, 1)
        self.assertEqual({id: str(result.status) for id, result in results.items()},
                         {'planned': 'open', 'closed': 'closed'})

    def test_any_child_who_is_left_out_gives_status_1(self):
        self.migrate(make_child('quiet', '2014-06-17', make_case('2021-06-03')))
        self.assertEqual((self.done.returncode, self.done.stdout), (1, ''))

    def test_a_table_can_be_saved_in_other_ways(self):
        child, clean = make_child('A', '2014-06-17', make_case('2025-01-06')), self.HEADINGS + 'A,06/01/2025,S,C2,,\n'
        self.migrate(child, episodes=clean)
        expected = self.done.stdout
        self.assertIn('looked-after', expected)
        for text in (clean.replace(',', ', '), clean.lower().replace('\na,', '\nA,'), clean + ',,,,,\n\n',
                     clean.replace('06/01/2025', '2025-01-06'), clean.replace(',,', ''),
                     clean.replace('06/01/2025', '6/1/25')):
            self.migrate(child, episodes=text)
            self.assertEqual((self.done.stdout, self.done.stderr), (expected, ''), text)

    def test_the_diary_reads_the_records(self):
        self.migrate(*(make_child(id, '2017-02-14', make_case('2025-12-01', assessed('2025-12-01'))) for id in 'ABC'))
        lines = self.done.stdout.splitlines()
        damaged = '\n'.join([lines[0][:-30], '', *lines[1:]])
        for data, expected in ((self.done.stdout.encode(), 'ABC'), (self.done.stdout.encode('utf-16'), 'ABC'),
                               (damaged.encode(), 'BC'), (f'{lines[0][60:]}\n{lines[1]}'.encode(), 'B')):
            path = Path(self.enterContext(tempfile.TemporaryDirectory()), 'records.jsonl')
            path.write_bytes(data)
            done = subprocess.run([os.environ['SAFEGUARD'], 'diary', '--at', '2026-04-01', '--json', path],
                                  capture_output=True, check=False)
            answer = json.loads(done.stdout)
            self.assertEqual({row['record'] for row in answer['entries'] if row['overdue']}, set(expected))
            self.assertEqual(len(answer['unreadable']), int(expected != 'ABC'))


class Migration(unittest.TestCase):
    def compare(self, *files):
        """Returns each child's result on the date of the census."""
        done = run('kent', *files)
        self.assertEqual((done.returncode, done.stderr), (0, ''))
        area = safeguard.Area.open('kent', now='2024-04-01')
        results = {json.loads(line)['id']: area.load(line).evaluate(at='2024-03-31T17:00')
                   for line in done.stdout.splitlines()}
        overdue = {row['child'] for row in safeguard.Caseload(list(files)).overdue}
        self.assertTrue(overdue)
        self.assertEqual({child for child, result in results.items()
                          if any(item.state == 'overdue' for item in result.checklist)}, overdue)
        return results

    def test_an_invented_council(self):
        children = history.as_at(history.invent(1, 600), YEAR.last)
        with tempfile.TemporaryDirectory() as folder:
            results = self.compare(*write_returns(folder, children))
        self.assertEqual(set(results), {child.id for child in children if any(map(YEAR.overlaps, child.cases))})
        closed = {child.id for child in children if child.id in results and child.cases[-1].end}
        self.assertGreater(len(closed), 50)
        self.assertEqual({child for child, result in results.items() if result.status == 'closed'}, closed)
        self.assertEqual({str(results[child].summary.urgency) for child in closed}, {'next'})

    def test_the_sample_census(self):
        self.compare(ROOT / 'examples/files/census.xml')

    def test_a_wrong_file_is_named(self):
        done = run('kent', ROOT / 'examples/files/census.xml', ROOT / 'examples/files/april.csv')
        self.assertEqual((done.returncode, done.stdout), (1, ''))
        self.assertIn('april.csv', done.stderr)


if __name__ == '__main__':
    unittest.main()

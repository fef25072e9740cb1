# SPDX-License-Identifier: LGPL-2.1-or-later
"""The migration example's records agree with the caseload of the same files."""
import json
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

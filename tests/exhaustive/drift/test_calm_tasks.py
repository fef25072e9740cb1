# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every task becomes pressing in time, unless calm.tsv gives a reason. Name the kinds of record to try."""
import csv
import fnmatch
import pathlib
import sys

from drift_search import CALM, PRESSED, RECORD, Search

VERDICTS = {'calm': CALM, 'needs-record': RECORD}
TABLE = pathlib.Path(__file__).with_name('calm.tsv')


def read_table():
    lines = [line for line in TABLE.read_text(encoding='utf-8').splitlines() if not line.startswith('#')]
    return list(csv.DictReader(lines, delimiter='\t'))


def fits(patterns, *values):
    return any(fnmatch.fnmatchcase(value, pattern.strip()) for pattern in patterns.split(',') for value in values)


def find_calmest_allowed(table, row):
    keepers = [row.keeper] + ['outside'] * (row.keeper not in ('social-worker', 'none', '-'))
    return next((VERDICTS[line['verdict']] for line in table if line['reason'] and fits(line['kind'], row.kind)
                 and fits(line['task'], row.task) and fits(line['keeper'], *keepers)), PRESSED)


def main(kinds):
    search, table = Search(), read_table()
    for kind in kinds:
        search.run(kind)
    wrong = [row for row, calmness in sorted(search.rows.items()) if calmness > find_calmest_allowed(table, row)]
    for row in wrong:
        print(*row, 'stays calm' if search.rows[row] == CALM else 'only its record is listed', sep='\t')
    print(f'{len(search.rows) - len(wrong)} of {len(search.rows)} hold')
    return int(bool(wrong) or not search.rows)


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that endings.tsv gives a reason for every entry that ends an open task which nobody did.

For each pair that fails or is a known fault, it prints a history, and the start of a row for the table."""
import argparse
import collections
import pathlib
import sys
import time

from search import Search

KINDS = ('incident', 'dispute', 'process', 'concern')
VERDICTS = ('intended', 'harmless', 'if-named', 'known', 'wrong')
TABLE = pathlib.Path(__file__).with_name('endings.tsv')

Row = collections.namedtuple('Row', 'line records entries tasks when verdict reason')


def read_table():
    rows = []
    for number, line in enumerate(TABLE.read_text(encoding='utf-8').splitlines(), 1):
        cells = line.split('\t')
        if not line or line.startswith('#'):
            continue
        if len(cells) == 4 and rows:
            cells += rows[-1].verdict, rows[-1].reason
        if len(cells) != 6 or cells[4] not in VERDICTS or not cells[5].strip():
            sys.exit(f'{TABLE.name}:{number}: a row needs six cells, with a reason and one of the verdicts {VERDICTS}')
        rows.append(Row(number, *(set(cell.split()) for cell in cells[:3]), *cells[3:]))
    return rows


def find_row(rows, pair):
    """A task that is marked as done needs a row of its own, so 'any' does not cover it."""
    circumstances = {pair.when} if pair.when == 'marked-done' else {pair.when, 'any'}
    return next((row for row in rows
                 if pair.task in row.tasks and pair.record in row.records and row.when in circumstances
                 and {pair.entry, pair.entry.split(':')[0]} & row.entries), None)


def find_problem(row, example):
    if row is None:
        return 'No row judges this pair.'
    if row.verdict == 'wrong':
        return f'Line {row.line} forbids this. {row.reason}'
    if row.verdict == 'if-named' and not example.is_named:
        return f'Line {row.line} allows this only if ended_undone lists the task.'
    return None


def show(pair, example, comment):
    history = '; '.join(' '.join([event, *(f'{name}={value}' for name, value in fields.items())])
                        for event, fields in example.history)
    print('\t'.join(pair), f'  {comment}', f'  {example.place}: {history}', sep='\n')


def check(kind, rows, options):
    """Returns the number of problems."""
    search, start = Search(options.backdated), time.process_time()
    search.run(kind)
    pairs, verdicts, used, n_problems = search.list_pairs(), collections.Counter(), set(), 0
    for pair, example in pairs.items():
        row = find_row(rows, pair)
        problem = find_problem(row, example)
        verdicts[row.verdict if row else 'not judged'] += 1
        used.add(row and row.line)
        n_problems += problem is not None
        if problem or options.all or row.verdict == 'known':
            show(pair, example, problem or f'Line {row.line}: {row.verdict}.')
    records = {pair.record for pair in pairs}
    for row in [] if options.backdated else rows:
        if row.verdict == 'known' and row.records & records and row.line not in used:
            print(f'Line {row.line} is a known fault that no longer happens. Change its verdict to "wrong".')
            n_problems += 1
    print(f'{kind}: {search.n_entries} entries in {search.n_states} states took {time.process_time() - start:.0f} s.',
          f'{len(pairs)} pairs:', ', '.join(f'{count} {verdict}' for verdict, count in verdicts.most_common()))
    return n_problems if pairs else 1


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('kind', choices=KINDS, nargs='+')
    parser.add_argument('--all', action='store_true', help='also print the pairs that pass')
    parser.add_argument('--backdated', action='store_true', help='date each entry before the record began')
    options, rows = parser.parse_args(), read_table()
    return int(sum(check(kind, rows, options) for kind in options.kind) > 0)


if __name__ == '__main__':
    sys.exit(main())

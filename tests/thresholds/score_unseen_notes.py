# SPDX-License-Identifier: LGPL-2.1-or-later
"""Prints the figures for unseen notes in doc/error-rates.md. It sets no targets, so that nobody tunes to them."""
import collections
import csv

from test_case_notes import AREA, ROOT, URGENT, open_case

LONG_WORDS = 60


def main():
    lines = (ROOT / 'tests/words/case-notes-unseen.tsv').read_text(encoding='utf-8').splitlines()
    rows = list(csv.DictReader((line for line in lines if line[0] != '#'), delimiter='\t', quoting=csv.QUOTE_NONE))
    quiet = open_case('Visit booked for Monday.', new_concern=False)
    assert quiet.evaluate().summary.urgency not in URGENT
    for event, field in ('note', 'text'), ('child-seen', 'reason'):
        counts = collections.defaultdict(collections.Counter)
        for row in rows:
            record = AREA.load(quiet.to_json())
            record.add(event, {field: row['text']})
            summary = record.evaluate().summary
            group = row['label'] + (', long' if len(row['text'].split()) > LONG_WORDS else '')
            counts[group].update(all=1, urgent=int(summary.urgency in URGENT), call=int('999' in summary.headline),
                                 danger=int(summary.danger))
        for group, count in counts.items():
            print(f'{event}, {group}: of {count["all"]}, {count["urgent"]} now or today, {count["call"]} with 999, '
                  f'{count["danger"]} with danger')


if __name__ == '__main__':
    main()

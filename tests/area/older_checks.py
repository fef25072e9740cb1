# SPDX-License-Identifier: LGPL-2.1-or-later
"""Prints the checks on text that has no stored reading. older-checks.txt is its output under version 1.5."""
import csv
import json
import pathlib

import safeguard

AREA = safeguard.Area.open('rutland', now='2026-05-20')
# The kind of record, its earlier events, and the event and field that get the text.
PLACES = json.loads(pathlib.Path(__file__).with_name('older-places.json').read_text(encoding='utf-8'))


def get_check(stored):
    """D for danger, n for a check now, t for a check today, or a full stop."""
    result = AREA.load(json.dumps(stored)).evaluate()
    due = [item.urgency[0] for item in result.checklist
           if item.state == 'due' and item.id.startswith(('check-for-', 'check-danger'))]
    return 'D' if result.summary.danger else min(due, default='.')


def list_checks(texts):
    """One line for each place, with one character for each text."""
    for kind, earlier, event, field in PLACES:
        empty = json.loads(AREA.create(kind).to_json())
        events = [{'id': f'e{number}', 'at': '2026-05-13', **one} for number, one in enumerate(earlier, 1)]
        yield ''.join(get_check({**empty, 'events': [*events, {'id': 't', 'at': '2026-05-20', **event, field: text}]})
                      for text in texts)


def read_texts():
    path = pathlib.Path(__file__).resolve().parents[1] / 'words/case-notes-held-out.tsv'
    lines = [line for line in path.read_text(encoding='utf-8').splitlines() if not line.startswith('#')]
    return [row['text'] for row in csv.DictReader(lines, delimiter='\t', quoting=csv.QUOTE_NONE)]


if __name__ == '__main__':
    print('\n'.join(list_checks(read_texts())))

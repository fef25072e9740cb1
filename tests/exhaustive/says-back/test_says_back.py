# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that done labels, histories and chronologies say what somebody entered.

Give the kinds of record to check. The default is all of them. See doc/hacking/exhaustive.md."""
import pathlib
import sys

from documents import check_documents
from done_labels import find_labels
from situations import list_situations
from test_reasons import KINDS, PLACES

TABLE = pathlib.Path(__file__).with_name('labels.tsv')
PLACE_OF_CHILD = 'A referral may be shown to the family, and this could tell them where the child is.'
SERVICE = 'A referral may be shown to the family, who may not know which service was asked.'
UNCONFIRMED = 'A confirmation is named. A rejection and an unsure answer both confirm nothing.'
# The choices that a concern's chronology does not tell apart. The full record has them.
LEFT_OUT = {
    ('became-looked-after', 'placement-type'): PLACE_OF_CHILD,
    ('looked-after-child-visited', 'placement-type'): PLACE_OF_CHILD,
    ('placement-made', 'placement-type'): PLACE_OF_CHILD,
    ('placement-described', 'placement-type'): PLACE_OF_CHILD,
    ('home-changed', 'lives'): PLACE_OF_CHILD,
    ('onward-referral-sent', 'service'): SERVICE,
    ('onward-referral-decided', 'service'): SERVICE,
    ('note-reviewed', 'signs-of-harm'): UNCONFIRMED,
    ('note-reviewed', 'unexplained-injury'): UNCONFIRMED,
    ('note', 'new-concern'): 'It only steers the advice.',
}


def expand(entry):
    """Turns "event:field=a,b" into "event:field=a" and "event:field=b"."""
    start, _, values = entry.partition('=')
    return [f'{start}={value}' for value in values.split(',')] if values else [entry]


def read_table(kind):
    """From each label to the entries of which it is true."""
    judged, has_reason = {}, False
    for number, line in enumerate(TABLE.read_text(encoding='utf-8').splitlines(), 1):
        if not line or line.startswith('#'):
            continue
        cells = line.split('\t')
        if cells[0]:
            has_reason = True
        elif not has_reason or len(cells) != 4 or cells[1] not in KINDS:
            sys.exit(f'{TABLE.name}:{number}: give a reason, or a tab, a kind of record, a label and its entries')
        elif cells[1] == kind:
            judged.setdefault(cells[2], set()).update(one for entry in cells[3].split() for one in expand(entry))
    return judged


def check_labels(kind, situations):
    judged, seen = read_table(kind), set()
    for label, event, chosen in find_labels(situations):
        entry = ''.join([event, *(f':{field}={value}' for field, value in chosen.items())])
        if not {entry, f'{event}:*', '*'} & judged.get(label, set()):
            yield f'If this label is true of the entry, add it to {TABLE.name}:\t{kind}\t{label}\t{entry}'
        seen.add(label)
    for label in judged.keys() - seen:
        yield f'No {kind} has the label "{label}" any more. Remove it from {TABLE.name}.'


def check(kind):
    """Returns the number of problems."""
    by_place = [list(list_situations(kind, council, day)) for council, day in PLACES]
    problems = set(check_labels(kind, (situation for situations in by_place for situation in situations)))
    results = list(check_documents(by_place[0]))
    for name, event, field, holds in results:
        is_excused = name == 'chronology' and (event, field) in LEFT_OUT
        if holds == is_excused:
            problem = 'remove it from LEFT_OUT' if holds else f'the {name} check fails'
            problems.add(f'{kind} {event} {field}: {problem}')
    print(*sorted(problems), f'{kind}: {len(results)} checks of documents', sep='\n', flush=True)
    return len(problems) if results else 1


if __name__ == '__main__':
    sys.exit(sum(map(check, sys.argv[1:] or KINDS)) > 0)

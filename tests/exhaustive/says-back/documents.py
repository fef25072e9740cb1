# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reads each entry back from the documents. Each check yields its name, a field and whether it holds."""
import collections
import re

from entries import list_varied, try_add
from filling import list_choices
from printed import list_history, list_rows, read
from safeguard import Error
from setting import OPEN
from sweep import BESIDE, SHARED

MAX_TRIES = 25
MARK = 'Marked words'
CHANGES = re.compile(r'Corrections and withdrawals\n(.* [|] \n)+|(; )?Corrected on \d+ \w+ \d+')


def read_entries(record, info, day):
    """Leaves out the full record's account of changes. Every other document must show no trace of them."""
    page = read(record, info.name, day, info.to)
    return CHANGES.sub('', page) if info.name == 'record' else page


def read_all(record, day):
    """A correction can change the order of an entry's fields, so each line is a bag of words."""
    return {(info.name, info.to): [sorted(line.replace(';', ' ').split())
                                   for line in read_entries(record, info, day).split('\n')]
            for info in record.evaluate(day).documents}


def count_rows(record, day, title):
    return sum(row[1] == title for row in list_history(record, day))


def check_entry(situation, form, event):
    """The full record names the entry as its form does, and its own row is the only trace of a retraction."""
    day = situation.day
    record, entry = try_add(situation, form, event, {})
    if event != 'note':
        before, after = (count_rows(one, day, form['title']) for one in (situation.record, record))
        yield 'history', '', after == before + 1
    record.retract(entry, 'A mistake')
    changes = list_rows(read(record, 'record', day), 'Corrections and withdrawals')
    yield 'trail', '', changes[-1][2:] == ['Withdrawn', 'A mistake']
    yield 'undo', '', read_all(record, day) == read_all(situation.record, day)


def check_text(situation, form, event):
    """The full record has everything that was typed."""
    for field, schema in form['properties'].items():
        is_text = schema.get('type') == 'string' and not list_choices(schema) and not schema.get('format')
        if is_text and field not in ('at', 'step', 'time', 'stage'):
            record, _ = try_add(situation, form, event, {field: MARK})
            if record:
                yield 'history', field, MARK.lower() in read(record, 'record', situation.day).lower()


def check_choice(situation, form, event, field, values):
    """Each value reads differently, and a corrected value reads as if it had been entered first."""
    day, beside = situation.day, BESIDE.get((event, field), {})
    tried = [(value, *try_add(situation, form, event, beside | {field: value})) for value in values]
    made = [(value, record, entry) for value, record, entry in tried if record]
    if len(made) < 2:
        return
    yield 'history', field, len({read(record, 'record', day) for _, record, _ in made}) == len(made)
    if situation.kind == 'concern':
        # A referral's chronology has no other column that could tell them apart.
        rows = {(row['event'], row['details']) for _, record, entry in made
                for row in record.evaluate(day).table('chronology').rows if row['id'] == entry}
        yield 'chronology', field, len(rows) == len(made)
    (_, wrong, entry), (value, right, _) = made[:2]
    try:
        wrong.correct(entry, 'A mistake', {field: value})
    except Error:
        return  # Some fields cannot be corrected, so there is nothing to compare.
    yield 'undo', field, read_all(wrong, day) == read_all(right, day)


def choose_situations(situations):
    """Yields each event with a situation that accepts it. One in which it is due, after a few entries, is best."""
    candidates = collections.defaultdict(list)
    for place, situation in enumerate(situations):
        due = {item.act for item in situation.record.evaluate(situation.day).checklist if item.state in OPEN}
        for event in situation.record.list_event_types():
            name = f'{situation.process}/{event}' if situation.process and not SHARED.match(event) else event
            candidates[name].append((event not in due, -min(len(situation.entries), 6), place, situation, event))
    for name, ranked in candidates.items():
        for *_, situation, event in sorted(ranked)[:MAX_TRIES]:
            form = situation.record.describe(event)
            if try_add(situation, form, event, {})[0]:
                yield name, situation, form, event
                break


def check_documents(situations):
    """Yields the name of a check, an event, a field or '', and whether it holds."""
    for name, situation, form, event in choose_situations(situations):
        checks = [*check_entry(situation, form, event), *check_text(situation, form, event)]
        if event != 'facts':
            for field, values in list_varied(form).items():
                checks += check_choice(situation, form, event, field, values)
        for check, field, holds in checks:
            yield check, name, field, holds

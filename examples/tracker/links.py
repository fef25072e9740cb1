# SPDX-License-Identifier: LGPL-2.1-or-later
"""Links concerns, shows the rows that a person must decide, and remembers those that they dismiss."""
import json
import sqlite3
from html import escape
from typing import Iterator, NamedTuple

from controls import Values, address, draw_field, draw_table
from safeguard import Area, AreaRecord, Error

BUTTONS = {'link': 'Update this record', 'accept': 'Accept', 'dismiss': 'Dismiss', 'unlink': 'Remove the link'}
RELATIONS = {'same-child': 'The same child', 'sibling': 'A brother or sister'}
# Accepting a row with one of these reasons adds its entry.
WITHHELD = {'answered': 'It was reported before that case closed.', 'would-end-work': 'It would end work here.'}
REASONS = {**WITHHELD, 'open-work': 'It has open work that is not in this record.',
           'corrected': 'It was corrected there. Check the copy here.',
           'retracted': 'It was retracted there. Check the copy here.',
           'erased': 'It was erased there. Check the copy here.',
           'erased-here': 'An entry with this id was erased here. Read it in that record. If it is new, add it.',
           'not-understood': "This council's rules do not recognise all of it."}


class Question(NamedTuple):
    source: str
    text: str
    action: str = ''  # 'accept' or 'link', if a button can answer it
    value: str = ''  # the entry to accept, or the relation
    key: str = ''  # names the row, if it can be dismissed


def load(area: Area, db: sqlite3.Connection, id: str) -> AreaRecord:
    row = db.execute('SELECT text FROM records WHERE id = ?', (id,)).fetchone()
    if row is None:
        raise KeyError(id)
    return area.load(row[0])


def list_sources(db: sqlite3.Connection, id: str) -> dict[str, str]:
    return dict(db.execute('SELECT source, relation FROM links WHERE id = ?', (id,)))


def list_questions(db: sqlite3.Connection, record: AreaRecord) -> Iterator[Question]:
    """Tries each link on a copy, because the source may have changed since the last update."""
    dismissed = {key for key, in db.execute('SELECT key FROM dismissed WHERE id = ?', (record.id,))}
    for id, relation in list_sources(db, record.id).items():
        try:
            source = load(record.area, db, id)
            rows = record.area.load(record.to_json()).update_from(source, relation).rows
        except (Error, KeyError) as error:
            yield Question(id, f'This record cannot be updated: {error}')
            continue
        if any(row['outcome'] == 'added' for row in rows):
            yield Question(id, 'It has new entries.', 'link', relation)
        # A dismissed row comes back if its entry changes again.
        latest = {event.get('corrects', event.id): event for event in source.events}
        for row in rows:
            event = latest.get(row['source_event'])
            key = json.dumps([id, event and event.id, row['event'], row['why']])
            if row['outcome'] == 'to-decide' and key not in dismissed:
                entry = f'{event.day}, {event.type} ({row["source_event"]}). ' if event else ''
                yield Question(id, entry + REASONS.get(row['why'], row['why']), 'accept' * (row['why'] in WITHHELD),
                               row['source_event'], key)


def apply(db: sqlite3.Connection, record: AreaRecord, action: str, source: str, value: str) -> None:
    """The caller saves the record in the same transaction."""
    if action == 'link':
        record.update_from(load(record.area, db, source), value)
        db.execute('REPLACE INTO links VALUES (?, ?, ?)', (record.id, source, value))
    elif action == 'accept':
        record.update_from(load(record.area, db, source), list_sources(db, record.id)[source], accept=[value])
    elif action == 'dismiss':
        db.execute('INSERT INTO dismissed VALUES (?, ?)', (record.id, value))
    else:
        db.execute('DELETE FROM links WHERE id = ? AND source = ?', (record.id, source))


def draw_button(record: AreaRecord, action: str, fields: str = '', **hidden: str) -> str:
    """Draws a form about a linked record."""
    fields += ''.join(f'<input type="hidden" name="_{name}" value="{escape(value)}">'
                      for name, value in {**hidden, 'revision': str(record.revision)}.items())
    return f'<form method="post">{fields}<button name="_action" value="{action}">{BUTTONS[action]}</button></form>'


def draw_questions(db: sqlite3.Connection, record: AreaRecord) -> str:
    rows = [[f'<a href="{escape(address(one.source))}">{escape(one.source)}</a>', escape(one.text),
             (one.action and draw_button(record, one.action, source=one.source, value=one.value))
             + (one.key and draw_button(record, 'dismiss', source=one.source, value=one.key))]
            for one in list_questions(db, record)]
    return '<h2>To decide</h2>' + draw_table('to-decide', ['Linked record', 'Entry', 'Decision'], rows) if rows else ''


def draw_links(db: sqlite3.Connection, record: AreaRecord) -> str:
    def choose(name: str, title: str, choices: Values) -> str:
        options = [{'enum': [key], 'title': text} for key, text in choices.items()]
        return draw_field(name, {'type': 'string', 'title': title, 'oneOf': options}, '', True)

    others = {id: id for id, in db.execute('SELECT id FROM records WHERE id != ? ORDER BY id', (record.id,))}
    if record.kind != 'concern' or not others:
        return ''
    rows = [[escape(id), RELATIONS[relation], draw_button(record, 'unlink', source=id, value=relation)]
            for id, relation in list_sources(db, record.id).items()]
    fields = choose('_source', 'Update from which record?', others) + choose('_value', 'It is about', RELATIONS)
    return (f'<h2>Linked records</h2>{draw_table("links", ["Record", "About", "Change"], rows)}'
            + draw_button(record, 'link', fields))

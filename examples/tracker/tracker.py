# SPDX-License-Identifier: LGPL-2.1-or-later
"""Tracks concerns, rapid reviews and escalations in SQLite, with a web page on 127.0.0.1."""
import argparse
import contextlib
import sqlite3
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Optional
from urllib.parse import parse_qsl, urlsplit

import links
from controls import Values, address, draw_field, draw_table
from safeguard import Area, AreaRecord, Error
from store import KINDS, connect, insert

MAX_FORM_BYTES = 1_000_000
CONFLICT = 'Your change was not saved, because someone else changed this record. Check it and try again.'
HEADERS = {'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-store', 'Content-Security-Policy':
           "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'"}
WORD = {'Content-Type': 'application/octet-stream', 'Content-Disposition': 'attachment'}
HEAD = '''<!doctype html><html lang="en-GB"><meta name="viewport" content="width=device-width"><title>Tracker</title>
<style>body { font: 1rem/1.5 sans-serif; max-width: 60rem; margin: 1rem auto; padding: 0 1rem }
pre { white-space: pre-wrap } label { display: block; margin: .6rem 0 } summary { cursor: pointer; padding: .2rem }
label > * { display: block; font: inherit; max-width: 100% } th, td { text-align: left; padding: .2rem 1rem .2rem 0 }
[role=alert] { border: 3px solid #b00; padding: .6rem; white-space: pre-wrap }</style><a href="/">All records</a>'''


def draw_form(record: AreaRecord, key: str, title: str, schema: Values, stored: Optional[Values], typed: Values) -> str:
    """Draws a form that adds an event, or corrects the `stored` one. A rejected form keeps what was `typed`."""
    is_open = typed.get('_form') == key
    values = typed if is_open else stored or {}
    required = [*schema['required'], *([] if stored else ['new-concern'])]  # The writer knows best what is new.
    fields = ''.join(draw_field(name, field, values.get(name, field.get('default', '')), name in required)
                     for name, field in sorted(schema['properties'].items(), key=lambda item: item[0] not in values))
    buttons = '<button name="_action" value="add">Save</button>'
    if stored:
        reason = {'type': 'string', 'title': 'Why are you changing this?'}
        buttons = (draw_field('_reason', reason, values.get('_reason', ''), True)
                   + '<button name="_action" value="correct">Correct</button> '
                   '<button name="_action" value="retract" formnovalidate>Retract</button> '
                   '<button name="_action" value="erase" formnovalidate>Erase permanently</button>')
    hidden = {'_form': key, '_target': key.partition(':')[2], '_revision': str(record.revision)}
    fields += ''.join(f'<input type="hidden" name="{name}" value="{escape(value)}">' for name, value in hidden.items())
    return (f'<details id="{escape(key)}"{" open" * is_open}><summary>{escape(title)}</summary>'
            f'<form method="post">{fields}{buttons}</form></details>')


def describe(record: AreaRecord, type: str) -> Values:
    try:
        return record.describe(type)
    except Error as error:  # The rules can lose a type of event. The user must still be able to retract it.
        return {'title': error.message, 'properties': {}, 'required': []}


def draw_record(db: sqlite3.Connection, record: AreaRecord, typed: Values) -> str:
    result = record.evaluate()
    steps = [draw_form(record, f'step:{step.act}', step.name, step.schema, None, typed)
             for step in result.next_steps if step.schema]
    if record.kind != 'dispute':  # The step asks only for the facts that matter most now.
        steps.append(draw_form(record, 'all:facts', 'Record other facts', record.describe('facts'), None, typed))
    events = [draw_form(record, f'event:{event.id}', f'{event.day}: {schema["title"]}', schema, event, typed)
              for event in record.current_events for schema in [describe(record, event.type)]]
    changes = [[escape(event.get(name, '')) for name in ('recorded', target, 'type', 'correction-reason')]
               for event in record.events for target in ('corrects', 'erases') if target in event]
    items = [[escape(str(cell or '')) for cell in (item.section, item.name, item.state.replace('-', ' '), item.who,
              f'{item.due} (suggested)' if item.suggested else item.due, item.done)] for item in result.checklist]
    documents = [[f'<a download="{one.name}.docx" href="{escape(address(record.id, name=one.name, to=one.to or ""))}">'
                  f'{escape(one.title)}</a>', escape(one.to_name or '')] for one in result.documents]
    return (f'<h1>{KINDS[record.kind]} {escape(record.id)}</h1><pre>{escape(str(result.summary))}</pre>'
            f'{links.draw_questions(db, record)}'
            f'<h2>Checklist</h2>{draw_table("checklist", ["Stage", "Step", "Status", "Who", "Due", "Done"], items)}'
            f'<h2>Documents</h2>{draw_table("documents", ["Word file", "To"], documents)}'
            f'<h2>Record a step</h2>{"".join(steps)}<h2>Events</h2>{"".join(events) or "<p>None.</p>"}'
            f'<h2>Corrections</h2>{draw_table("corrections", ["Entered", "Event", "Type", "Reason"], changes)}'
            f'{links.draw_links(db, record)}')


def draw_index(area: Area, db: sqlite3.Connection) -> str:
    alerts, records, due = '', [], []
    for id, text in db.execute('SELECT id, text FROM records ORDER BY id'):
        link = f'<a href="{escape(address(id))}">{escape(id)}</a>'
        try:
            record = area.load(text)
            result = record.evaluate()
        except Error as error:  # One unreadable record must not hide the others.
            alerts += f'<p role="alert">{link}: {escape(str(error))}</p>'
            continue
        if result.summary.danger:
            alerts = f'<p role="alert">{link}: {escape(result.summary.headline)}</p>{alerts}'
        elif result.summary.urgency in ('now', 'today'):  # Urgent work may have no due date.
            alerts += f'<p><b>{link}: {escape(result.summary.headline)}</b></p>'
        if any(links.list_questions(db, record)):
            alerts += f'<p><b>{link}: A linked record has something for you to decide.</b></p>'
        records.append([link, KINDS[record.kind], escape(result.summary.headline)])
        due += [[escape(clock.due_text or 'No fixed date'), link, escape(clock.name), escape(clock.holder_name or ''),
                 '<b>overdue</b>' if clock.overdue else clock.state.replace('-', ' ')] for clock in result.due]
    kinds = ''.join(f'<button name="kind" value="{kind}">New {name.lower()}</button> ' for kind, name in KINDS.items())
    return (f'<h1>{escape(area.name)}: concerns, reviews and escalations</h1>{alerts}<h2>What is due</h2>'
            f'{draw_table("due", ["Due", "Record", "What", "Who", "Status"], sorted(due))}<h2>Records</h2>'
            f'{draw_table("records", ["Record", "Kind", "Summary"], records)}<form method="post" action="/">'
            f'<label>Reference (do not use a name)<input name="id" required></label>{kinds}</form>')


def save(db: sqlite3.Connection, record: AreaRecord, loaded: str, form: Values) -> bool:
    """Applies a form. Returns False if the record has changed since the form was drawn, or since it was `loaded`."""
    fields = {name: value for name, value in form.items() if not name.startswith('_')}
    if form['_action'] in links.BUTTONS:
        links.apply(db, record, form['_action'], form['_source'], form['_value'])
    elif form['_action'] in ('retract', 'erase'):
        getattr(record, form['_action'])(form['_target'], form['_reason'])
    elif form['_action'] == 'correct':
        record.correct(form['_target'], form['_reason'], fields)
    else:
        record.add(form['_target'], fields)
    with db:
        if form['_action'] == 'erase':  # The nightly job's copy of the result may have the erased text.
            db.execute('DELETE FROM briefs WHERE id = ?', (record.id,))
        if db.execute('UPDATE records SET text = ?, revision = ? WHERE id = ? AND revision = ? AND text = ?',
                      (record.to_json(), record.revision, record.id, form['_revision'], loaded)).rowcount == 1:
            return True
        db.rollback()
        return False


def respond(area: Area, db: sqlite3.Connection, query: Values, form: Values) -> tuple[int, str, Any]:
    """Returns the HTTP status, a message for the user, and the page, the address to go to or a document's bytes."""
    id = query.get('id', '')
    if not id and form.get('kind') in KINDS:
        record = area.create(form['kind'], form['id'].strip())
        if insert(db, record):
            return 303, '', address(record.id)
        return 409, 'That reference is already in use.', draw_index(area, db)
    row = db.execute('SELECT text FROM records WHERE id = ?', (id,)).fetchone()
    if row is None:
        return 404 if id else 200, 'There is no such record.' if id else '', draw_index(area, db)
    record, changed = area.load(row[0]), area.load(row[0])
    if 'name' in query:
        return 200, '', record.document(query['name'], 'docx', query.get('to'))
    if not form:
        return 200, '', draw_record(db, record, {})
    try:
        if save(db, changed, row[0], form):
            return 303, '', address(id)
    except Error as error:
        return 422, f'{error}\nYour change was not saved.', draw_record(db, record, form)
    summary = changed.evaluate().summary  # Danger must be shown even if it was not saved.
    message = f'{summary.headline}\n{CONFLICT}' if summary.danger else CONFLICT
    return 409, message, draw_record(db, record, form if form['_action'] == 'add' else {})


class Handler(BaseHTTPRequestHandler):
    area: Area
    database: str

    def do_GET(self) -> None:
        # Another website can make the user's browser send requests here, even under that website's own name.
        host = f'127.0.0.1:{self.connection.getsockname()[1]}'
        if self.headers['Host'] != host or (self.command == 'POST' and self.headers['Origin'] != f'http://{host}'):
            return self.send_error(403, f'Open http://{host}/')
        try:
            with contextlib.closing(connect(self.database)) as db:
                query = dict(parse_qsl(urlsplit(self.path).query))
                status, message, page = respond(self.area, db, query, self.read_form())
        except Error as error:
            status, message, page = 422, str(error), ''
        except (KeyError, ValueError):
            return self.send_error(400, 'The form is incomplete or too long')
        self.send_response(status)
        is_file = isinstance(page, bytes)
        for name, value in {**HEADERS, **(WORD if is_file else {'Location': page} if status == 303 else {})}.items():
            self.send_header(name, value)
        self.end_headers()
        alert = message and f'<p role="alert">{escape(message)}</p>'
        self.wfile.write(page if is_file else (HEAD + alert + page).encode())

    do_POST = do_GET

    def read_form(self) -> Values:
        length = int(self.headers.get('Content-Length', 0)) if self.command == 'POST' else 0
        if not 0 <= length <= MAX_FORM_BYTES:
            raise ValueError('the form is too long')
        form: dict[str, Any] = {}
        for name, value in parse_qsl(self.rfile.read(length).decode(), keep_blank_values=True):
            if name.endswith('[]'):
                form.setdefault(name[:-2], []).extend(filter(None, value.splitlines()))
            else:
                form[name] = value.replace('\r\n', '\n')
        return form

    def log_message(self, format: str, *args: Any) -> None:
        """Logs nothing, because an address contains a case reference."""


if __name__ == '__main__':
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('area', help='a council, such as leeds')
    parser.add_argument('database', help='the SQLite file, which is created if necessary')
    parser.add_argument('--port', type=int, default=8000, help='0 chooses a free port')
    options = parser.parse_args()
    try:
        Handler.area, Handler.database = Area.open(options.area), options.database
        connect(Handler.database).close()
        server = ThreadingHTTPServer(('127.0.0.1', options.port), Handler)
    except (Error, OSError, sqlite3.Error) as failure:
        parser.exit(1, f'{failure}\n')
    print(f'Open http://127.0.0.1:{server.server_port}/', flush=True)
    with server, contextlib.suppress(KeyboardInterrupt):
        server.serve_forever()

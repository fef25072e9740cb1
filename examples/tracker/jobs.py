# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reports what has changed in the tracker's records, imports a record, or transfers one from another council."""
import argparse
import json
import sqlite3
import sys
from contextlib import closing
from pathlib import Path
from typing import Any, Dict, List, Tuple

from safeguard import Area, AreaRecord, Error, version
from store import KINDS, connect, insert


def nightly(area: Area, db: sqlite3.Connection) -> bool:
    """Prints each record's changes since the last run. Returns False if a record could not be checked."""
    blank = area.create('concern').evaluate()
    assert blank.at is not None
    now, rules = blank.at.timestamp(), f'{version()} {blank.digest}'
    rows = db.execute('SELECT id, text, revision, brief FROM records LEFT JOIN briefs USING (id) '
                      'WHERE seen IS NOT revision OR rules != ? OR wake <= ? ORDER BY id', (rules, now)).fetchall()
    failures = 0
    for id, text, revision, brief in rows:
        try:
            result = area.load(text).evaluate()
            if result.summary.danger or not brief:
                print(f'{id}: {result.summary.headline}')
            # Without an earlier result, everything that the events caused is news.
            for change in result.changes_since(brief or area.create(json.loads(text)['kind'], id).evaluate()):
                if brief or change.kind != 'gone':
                    print(f'{id}: {change.text}')
        except Error as error:  # One unreadable record must not hide the others.
            print(f'{id}: {error}', file=sys.stderr)
            failures += 1
            continue
        sys.stdout.flush()  # If the job stops here, the next run repeats these changes instead of losing them.
        wake = result.at if result.summary.danger else result.next_change  # Danger is reported every night.
        with db:  # Someone may have erased an event since the record was read.
            db.execute('REPLACE INTO briefs SELECT id, ?, revision, ?, ? FROM records WHERE id = ? AND revision = ?',
                       (result.to_brief_json(), rules, wake and wake.timestamp(), id, revision))
    print(f'Records checked: {len(rows) - failures}')
    return not failures


def read_object(members: List[Tuple[str, Any]]) -> Dict[str, Any]:
    if len(dict(members)) < len(members):  # Python would keep only the last value.
        raise ValueError('An object in the file has the same key twice. Remove one of them.')
    return dict(members)


def show_danger(area: Area, data: bytes) -> None:
    """The library searches any text that it cannot load, even broken JSON."""
    try:
        summary = area.load(data).evaluate().summary
        if summary.danger:
            print(summary.headline, file=sys.stderr)
    except Error as error:  # The caller reports why the job failed.
        if error.danger:
            print(error.danger['says'], file=sys.stderr)


def read_record(area: Area, options: argparse.Namespace) -> AreaRecord:
    data = options.file.read_bytes()
    try:
        if options.job == 'import':
            return area.import_record(options.kind, json.loads(data, object_pairs_hook=read_object), options.id)
        return area.transfer(Area.open(options.council, now=options.now).load(data))
    except (Error, ValueError, RecursionError) as failure:
        if not (isinstance(failure, Error) and failure.danger):
            show_danger(area, data)
        raise


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('area', help='your council, such as leeds')
    parser.add_argument('database', help="the tracker's SQLite file")
    parser.add_argument('--now', help='a date and time to use instead of the clock, on a test database')
    jobs = parser.add_subparsers(dest='job', required=True)
    jobs.add_parser('nightly', help='print what has changed since the last run')
    job = jobs.add_parser('import', help="make a record from another system's events")
    job.add_argument('kind', choices=KINDS)
    job.add_argument('id', help='a reference for the record')
    job.add_argument('file', type=Path, help='a JSON list of events')
    job = jobs.add_parser('transfer', help='take over a concern from another council')
    job.add_argument('council', help='the council that the child has left')
    job.add_argument('file', type=Path, help="that council's stored record")
    options = parser.parse_args()
    if options.job == 'nightly' and not Path(options.database).exists():
        parser.error(f'{options.database} does not exist')
    area = Area.open(options.area, now=options.now)
    if options.job == 'nightly':
        with closing(connect(options.database)) as db:
            return int(not nightly(area, db))
    record = read_record(area, options)
    print(record.evaluate().summary)  # Danger must be shown even if the database cannot be opened.
    with closing(connect(options.database)) as db:
        if not insert(db, record):
            sys.exit('The record was not saved, because its reference is already in use.')
    return 0


if __name__ == '__main__':
    try:
        sys.exit(main())
    except (Error, OSError, ValueError, RecursionError, sqlite3.Error) as failure:
        sys.exit(str(failure))

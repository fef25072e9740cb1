# SPDX-License-Identifier: LGPL-2.1-or-later
"""Meetings that are typed up ten days after they were held."""
import html
import pathlib
import re
import tempfile

import safeguard
from results import not_empty

DAY = '2026-12-08'
AREA = safeguard.Area.open('rutland', now='2026-12-18T17:00')
THREE = {'A': 'local-authority', 'B': 'health', 'C': 'police'}
TWO = {'A': 'local-authority', 'B': 'health'}
AGREED = {'local_authority': 'yes', 'health': 'yes', 'police': 'yes'}
SPLIT = {**AGREED, 'health': 'no'}


def adopt(governance):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'ours.yaml')
        path.write_text('safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-04-01}\n'
                        f'adopts: {{model: 2026, by: the lead safeguarding partners}}\ngovernance: {governance}\n')
        return safeguard.Area.open('rutland', now='2026-12-18T17:00', packs=[str(path)])


def hold(people=THREE, body='executive', id='M1', day=DAY, area=AREA):
    record = area.create('meeting', id)
    record.add('opened', at=day, time='10:00', body=body)
    for person, agency in people.items():
        record.add('attended', at=day, person=person, agency=agency)
    return record


def tasks(record):
    return [item.id for item in not_empty(record.evaluate()).checklist if item.state in ('due', 'overdue')]


def outcomes(record):
    return [vote.outcome for vote in record.evaluate().votes]


def cells(table, *columns):
    return [tuple(row[column] for column in columns) for row in table]


def decisions(record, *columns):
    return cells(record.evaluate().find_table('decisions').rows, *columns)


def read(record, document='minutes'):
    page = re.sub(r'<style.*?</style>|<[^>]+>', ' ', record.document(document, 'html').decode(), flags=re.S)
    return ' '.join(html.unescape(page).split())

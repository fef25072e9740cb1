# SPDX-License-Identifier: LGPL-2.1-or-later
"""Evaluates a captured record, and gives everything that a user could see of the result."""
import functools
import json
import re
import tempfile
from pathlib import Path

import safeguard

VERSION = re.compile(r'"(library_version|packs_version|digest)": "[^"]+"')
PAPER_DIGEST = re.compile(r'<!-- (public:)?[0-9a-f]+ -->')
PACK_FOLDER = re.compile(re.escape(tempfile.gettempdir()) + r'/replayed-\w+/')
LINE_END = re.compile(r'</(?:tr|p|li|h\d|head)>(?!</t[dh]>)')


class MovingArea(safeguard.Area):
    """Opening an area for each time would take most of the run."""
    now = '2026-01-01'

    def _now(self):
        return f',"now":"{self.now}"'


@functools.lru_cache(maxsize=32)
def open_area(name, packs, packs_version):
    with tempfile.TemporaryDirectory(prefix='replayed-') as folder:
        for file_name, text in packs:
            Path(folder, file_name).write_text(text, encoding='utf-8', errors='surrogateescape')
        return MovingArea(name, packs=[Path(folder, file_name) for file_name, _ in packs], packs_version=packs_version)


def without_readings(text):
    """The record as another program would store it, so that its text is read again. None if it has no readings."""
    stored = json.loads(text)
    for event in stored['events']:
        event.pop('text-read', None)
        if event.pop('reading', None) is not None and 'suggested-by' not in event:
            event.pop('suggested', None)
    return None if stored == json.loads(text) else json.dumps(stored)


def split_paper(page):
    """One line for each paragraph or table row."""
    return LINE_END.split(PAPER_DIGEST.sub(r'<!-- \1 -->', page.replace('\n', '')))


def describe_error(error):
    return PACK_FOLDER.sub('', f'error {error.code}: {error}')


def read_paper(record, info, at):
    try:
        return split_paper(record.document(info['name'], 'html', info['to'], at).decode())
    except safeguard.Error as error:
        return [describe_error(error)]


def read_result(case, text):
    area = open_area(case['area'], tuple(map(tuple, case['packs'])), case['packs_version'])
    area.now = case['now']
    record = area.load(text)
    result = record.evaluate(case['at'], case['known'])
    # This gives every attribute, so a new one is compared without being listed here.
    parts = {name: result._fetch(name, True) for name in ('checklist', 'documents')}
    parts.update(json=json.loads(result.to_json()), status=result.status, summary=str(result.summary).splitlines(),
                 ended_undone=[item.id for item in result.ended_undone],
                 tables={table.id: json.loads(table.to_json()) for table in result.tables}, papers={})
    for info in parts['documents']:
        parts['papers'].setdefault(info['name'], []).extend(read_paper(record, info, case['at']))
    return VERSION.sub(r'"\1": ""', PACK_FOLDER.sub('', json.dumps(parts)))


def answer(case):
    """Gives a line of JSON for the record as stored, and a second if it has readings of text to leave out."""
    lines = []
    for text in filter(None, (case['record'], without_readings(case['record']))):
        try:
            lines.append(read_result(case, text))
        except safeguard.Error as error:
            lines.append(json.dumps({'error': describe_error(error)}))
    return lines

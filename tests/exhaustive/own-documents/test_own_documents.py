# SPDX-License-Identifier: LGPL-2.1-or-later
"""Words that are typed about a child stay in that child's own documents. See doc/hacking/exhaustive.md.

Give the kinds of record to check. The default is every kind that can be about a child."""
import contextlib
import io
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import zipfile

from filling import fill, list_choices, parse, shift
from safeguard import Area, Error
from situations import THREE, TWO, Situation, list_situations

DAY = '2027-05-04'
TODAY = shift(DAY, 20)
KINDS = ('concern', 'incident', 'dispute', 'process', 'meeting')
OVERLAY = '''safeguard-pack: 1
id: ours
title: Our groups
overlays: rutland
in-force: {from: 2027-04-01}
governance:
  bodies:
    resource-panel: {name: the resource panel, kind: panel, about: child}
'''
GROUPS = ('child-protection-conference', 'child-protection-team', 'resource-panel')
MEETINGS = ('planned body={} date=+25', 'opened body={}; attended person=P0 agency=police',
            f'opened body={{}}; {TWO}',
            f'opened body={{}}; {THREE}; action-agreed action=A1 what=Call owner=police due=+2',
            f'opened body={{}}; {THREE}; left by=P2')
# What an entry needs before its words start a task.
VARIANTS = {'vote': [{'local-authority': 'yes', 'health': health, 'police': 'yes'} for health in ('yes', 'no')] + [{}],
            'attended': [{}, {'as': 'substitute', 'agency': 'local-authority'}]}
CALENDAR = 'diary --ics'
EXECUTIVE_DECISION = 'Adopt the neglect strategy'
# For each reason, the kinds of record and the fields that it lets other people see. A calendar has only references.
REFERENCES = 'It is a reference, by which a list names the work.'
SHOWN = {
    REFERENCES: ('concern action; dispute action; incident action recommendation; process action recommendation; '
                 'meeting action meeting'),
    "It names one of the partnership's priorities.":
        'dispute priority; incident priority; process priority; meeting priority',
    'It names an organisation or a professional, whose work the business unit follows.':
        'dispute parties by agency-name owner; incident owner council agencies; process owner',
    "A review's actions and recommendations are the partnership's learning. The yearly report publishes one only "
    'once it is approved.': 'incident what response; process what response',
}
# The event and field in which each marker was typed.
MARKERS = {}


def make_marker(number):
    return 'Zedlin' + ''.join(chr(ord('a') + int(digit)) for digit in f'{number:04}')


def list_meetings(area):
    for group in GROUPS:
        for route in MEETINGS:
            record = area.create('meeting')
            for text in route.format(group).split('; '):
                event, fields = parse(text, DAY)
                record.add(event, fill(record.describe(event), event, fields, DAY), at=DAY)
            yield Situation(area, 'meeting', record, DAY, [group, route])


def is_text(field):
    """A field with choices may accept other words too, so it is tried."""
    one = field.get('items', field)
    return one.get('type') == 'string' and 'format' not in one


def list_records(situations, repeats):
    """Yields a record for each text field of each event, with a marker as its text."""
    tried = set()
    for situation in situations:
        for event in situation.record.list_event_types():
            form = situation.record.describe(event)
            for name, field in form['properties'].items():
                place = situation.process, event, name, event in situation.due_events
                if not is_text(field) or name in ('at', 'recorded') or (place in tried and not repeats):
                    continue
                if list_choices(field):
                    tried.add(place)
                for variant in VARIANTS.get(event, [{}]):
                    marker = make_marker(len(MARKERS))
                    words = f'{marker} needs a plan'
                    stored = {**json.loads(situation.stored), 'id': f'r{len(MARKERS)}'}
                    record = situation.area.load(stored)
                    chosen = {**variant, name: [words] if field.get('type') == 'array' else words}
                    with contextlib.suppress(Error):
                        record.add(event, fill(form, event, chosen, situation.day), at=situation.day)
                        MARKERS[marker.lower()] = event, name
                        tried.add(place)
                        yield record


def unpack(content):
    if not content.startswith(b'PK'):
        return content.decode()
    with zipfile.ZipFile(io.BytesIO(content)) as files:
        return ''.join(unpack(files.read(name)) for name in files.namelist() if name.endswith(('.xml', '.xlsx')))


def make_executive(area):
    record = area.create('meeting', 'executive')
    record.add('opened', at=DAY, body='executive')
    for agency in 'local-authority', 'health', 'police':
        record.add('attended', at=DAY, person=agency.upper(), agency=agency)
    record.add('decision', at=DAY, what=EXECUTIVE_DECISION)
    return record


def list_outputs(area, records, folder):
    """Yields the name and text of everything that is made from several records."""
    due, out = area.list_due(records), folder / 'out'
    yield 'the list', json.dumps(due.answer, default=str) + due.to_csv()
    due.to_workbook(out.with_suffix('.xlsx'), force=True)
    yield "the list's workbook", unpack(out.with_suffix('.xlsx').read_bytes())
    with tempfile.TemporaryDirectory(dir=folder) as saved:
        for record in records:
            pathlib.Path(saved, f'{record.id}.json').write_text(record.to_json(), encoding='utf-8')
        for words in ['show', '--by', 'team'], ['diary', '--ics']:
            done = subprocess.run(
                [os.environ['SAFEGUARD'], *words, saved, '--at', TODAY, '--packs', folder / 'ours.yaml'],
                stdin=subprocess.DEVNULL, capture_output=True, text=True)
            assert done.returncode == 0, done.stderr
            yield ' '.join(words), done.stdout.replace('\n ', '') + done.stderr
    if records[0].kind == 'concern':
        return
    records = [*records, make_executive(area)]
    year = area.year(records)
    assert EXECUTIVE_DECISION in json.dumps(year.answer['tables']['decisions'], default=str)
    yield 'the year', json.dumps(year.answer, default=str) + year.to_html()
    year.to_docx(out.with_suffix('.docx'), force=True, group='executive')
    yield 'the agenda', unpack(out.with_suffix('.docx').read_bytes())
    for name, keys in ('the yearly report', {'year': '2027-28'}), ('the board paper', {'period': '2027-28 Q1'}):
        report = area.report(records, **keys)
        yield name, json.dumps(report.answer, default=str) + report.to_html()


def list_batches(kind, area):
    """The year counts one meeting of a group on one date, so each batch of meetings has a record for each group."""
    if kind != 'meeting':
        own_business = list_own_business()
        situations = [one for one in list_situations(kind, 'rutland', DAY) if one.process not in own_business]
        return [list(list_records(situations, False))]
    by_group = {}
    for situation in list_meetings(area):
        by_group.setdefault(situation.entries[0], []).extend(list_records([situation], True))
    longest = max(map(len, by_group.values()))
    return [[records[i] for records in by_group.values() if i < len(records)] for i in range(longest)]


def list_own_business():
    """The processes that are marked as being about the partnership."""
    text = (pathlib.Path(__file__).parents[3] / 'src/packs/models/model-processes.yaml').read_text(encoding='utf-8')
    parts = re.split(r'(?m)^    ([\w-]+):$', text)
    return {name for name, rules in zip(parts[1::2], parts[2::2]) if 'about: partnership' in rules}


def check(kind, area, folder):
    MARKERS.clear()
    found = {}
    for records in list_batches(kind, area):
        for output, text in list_outputs(area, records, folder):
            assert len(text) > 20, output
            for marker in set(re.findall('zedlin[a-j]{4}', text.lower())):
                event, field = MARKERS[marker]
                found.setdefault(field, {}).setdefault(event, set()).add(output)
    assert len(set(MARKERS.values())) > 20, kind
    print(f'{kind}: {len(set(MARKERS.values()))} fields in {len(MARKERS)} records')
    allowed = {field: reason for reason, text in SHOWN.items() for own, *fields in map(str.split, text.split('; '))
               for field in fields if own == kind}
    return ([f'{kind}: `{field}` of `{event}` is in {", ".join(sorted(outputs))}'
             for field, events in found.items() for event, outputs in events.items()
             if field not in allowed or (CALENDAR in outputs and allowed[field] != REFERENCES)]
            + [f'{kind}: `{field}` is not shown, so remove its reason' for field in allowed.keys() - found.keys()])


def main():
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        (folder / 'ours.yaml').write_text(OVERLAY, encoding='utf-8')
        area = Area.open('rutland', now=f'{TODAY}T12:00', packs=folder / 'ours.yaml')
        problems = [problem for kind in sys.argv[1:] or KINDS for problem in check(kind, area, folder)]
    sys.exit('\n'.join(problems) or None)


if __name__ == '__main__':
    main()

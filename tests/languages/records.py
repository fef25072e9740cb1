# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs the scripts of records, and prints a JSON value for each step.

Usage: records.py safeguard|gi SCRIPTS PACK...
"""
import json
import pathlib
import sys

MODULE, SCRIPTS, *PACKS = sys.argv[1:]
if MODULE == 'gi':
    import gi
    gi.require_version('Safeguard', '1')
    from gi.repository import Safeguard
    from gi.repository.GLib import Error
    Area = Safeguard.Area
else:
    from safeguard import Area, Error


def describe(item):
    assert item.due_text == (item.due and str(item.due))
    # JSON has a date under one name.
    members = {name: value for name, value in dict(item).items() if name != 'due_text'}
    return {**members, 'state': str(item.state), 'urgency': str(item.urgency), 'basis': str(item.basis),
            'citations': len(item.citations), 'fields': item.fields, 'outcomes': len(item.outcomes),
            'asks': item.asks}


def run(record, step):
    if step['do'] == 'evaluate':
        return record.evaluate(step.get('at'), step.get('known')).to_json()
    if step['do'] == 'compare':
        result = record.evaluate()
        return json.dumps({**json.loads(result.to_brief_json()),
                           'changes': [dict(change) for change in result.changes_since(step['earlier'])]})
    if step['do'] == 'list':
        result = record.evaluate(step.get('at'))
        return json.dumps({'checklist': [describe(item) for item in result.checklist],
                           'tables': [{'id': table.id, 'title': table.title, 'columns': table.columns,
                                       'rows': result.find_table(table.id).rows} for table in result.tables]},
                          default=str)
    if step['do'] == 'add':
        return json.dumps({'id': record.add(step['type'], step['fields'])})
    getattr(record, step['do'])(step['id'], step['reason'], step['fields'])
    return json.dumps({'revision': record.revision})


for script in json.loads(pathlib.Path(SCRIPTS).read_text(encoding='utf-8')):
    record = Area.open(script['area'], now=script['now'], packs=PACKS).create(script['kind'], script['id'])
    for step in script['steps']:
        try:
            if step['do'] in ('reload', 'transfer'):
                later = Area.open(step.get('area', script['area']), now=step['now'], packs=PACKS)
                record = later.transfer(record) if step['do'] == 'transfer' else later.load(record.to_json())
                print(record.to_json())
            else:
                print(run(record, step))
        except Error as error:
            print(json.dumps({'error': error.nick}))

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Uses each capability in test_capabilities.py. Usage: capabilities.py gi|safeguard"""
import json
import pathlib
import sys

IS_GI = sys.argv[1] == 'gi'
if IS_GI:
    import gi
    gi.require_version('Safeguard', '1')
    from gi.repository import Safeguard
else:
    import safeguard as Safeguard

area, kent, stockport = (Safeguard.Area.open(name, now='2026-11-09T08:00') for name in ('leeds', 'kent', 'stockport'))
thresholds = Safeguard.Thresholds(area)
ROWS = [{'id': 'e1', 'type': 'referral-received', 'at': '2026-08-03'}]


def make_case(change=lambda record: None):
    record = area.create('concern', 'c-1')
    record.add('referral-received', at='2026-08-03')
    change(record)
    return record


def find_due(record):
    result = record.evaluate() if hasattr(record, 'evaluate') else record
    return next(str(item.due) for item in result.checklist if item.id == 'assessment')


def read_headline(answer):
    return answer.summary.headline if hasattr(answer, 'summary') else answer.answer['summary']['headline']


fed, other, meeting = area.create('concern', 'c-1'), area.create('concern', 'c-2'), area.create('meeting', 'm-1')
fund, path = stockport.create('fund', 'f-1'), pathlib.Path('c-1.json')
fed.sync(ROWS, live_from='2026-08-01')
other.add('facts', record_keeper='social-worker')
other.update_from(make_case(), 'same-child')
meeting.add('opened', at='2026-08-03', body='executive')
fund.import_extract('bank.yaml', 'april.csv')
make_case().save(path)
level = (thresholds if IS_GI else area).find_level(['significant-harm'], age=7)

print(json.dumps({
    'evaluate': find_due(make_case()),
    'ask': find_due(thresholds.ask(ROWS)),
    'start': find_due(thresholds.start(ROWS)),
    'correct': find_due(make_case(lambda record: record.correct('e1', 'Wrong', at='2026-08-04'))),
    'retract': make_case(lambda record: record.retract('e1', 'Wrong')).revision,
    'erase': make_case(lambda record: record.erase('e1', 'Wrong')).revision,
    'store': find_due(area.load(make_case().to_json())),
    'save': find_due(area.load(path)),
    'import': find_due(area.import_record('concern', ROWS)),
    'transfer': kent.transfer(make_case()).revision,
    'update': other.revision,
    'describe': other.describe('referral-received')['title'],
    'document': b'c-1' in bytes(make_case().document('record', 'html')) and 'has the id',
    'extra': make_case(lambda record: record.set_extra('x-n', 7)).find_extra('x-n'),
    'sync': find_due(fed),
    'typed copy': find_due(fed.to_typed()),
    'arrangements': len(area.arrangements().levels),
    'list': read_headline(area.list_due([make_case()])),
    'extract': fund.revision,
    'year': area.year([meeting]) is not None and 'made',
    'report': read_headline(area.report([meeting], '2025-26')),
    'board paper': read_headline(area.report([meeting], period='2026-27 Q2')),
    'caseload': area.caseload('census.xml') is not None and 'made',
    'level': level.duty.id if IS_GI else level.duty,
    'sync a folder': area.sync_folder('rows.csv', 'cases', live_from='2026-08-01')['created'],
    'teams': area.list_due('cases', by='team').teams[0]['team'],
}))

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A valid value for each parameter. Add one here if a new function only ever gives an error."""
import collections
import ctypes
import functools
import json
import os
import pathlib
import re
import sys
import tempfile

from introspected import class_of, type_of
from library import GLib, Gio, LIBRARY, ROOT, S


def day(text):
    return GLib.Date.new_dmy(*map(int, reversed(text.split('-'))))


def moment(text):
    return GLib.DateTime.new_utc(*map(int, text.split('-')), 12, 0, 0)


def content(path):
    return pathlib.Path(path).read_bytes()


def written(name, data):
    pathlib.Path(name).write_bytes(data)
    return name


def fields(values):
    def one(value):
        if isinstance(value, dict):
            return fields(value)
        if isinstance(value, list):
            return GLib.Variant('av', [one(item) for item in value])
        return GLib.Variant('ms', None) if value is None else GLib.Variant({bool: 'b', int: 'x', float: 'd', str: 's'
                                                                            }[type(value)], value)
    return GLib.Variant('a{sv}', {key: one(value) for key, value in values.items()})


def event(values):
    rest = {key: value for key, value in values.items() if key not in ('type', 'at', 'id', 'by')}
    return S.Event.new_full(values['type'], values['at'], values.get('id'), None, values.get('by'),
                            json.dumps(rest) if rest else None)


class World:
    """One area's rules on one date, and the objects made under them."""

    def __init__(self, area, date, year, *packs):
        self.name, self.date, self.year = area, date, year
        self.area = S.Area.open_full(area, S.Catalogue.new(list(packs)) if packs else None, moment(date))
        self.policy = self.area.find_policy(day(date))
        self.pool = collections.defaultdict(list)

    def of(self, kind):
        return [item for klass, items in self.pool.items() if issubclass(klass, class_of(kind)) for item in items]


class Item:
    """An object of the pool. One that can change is made afresh for each call."""

    def __init__(self, world, label, one, make=None, events=()):
        self.world, self.one, self.make, self.events = world, one, make, events
        self.label = f'{label} ({world.name} {world.date[:4]})'
        self.sort = type(one), one.get_kind() if isinstance(one, S.AreaRecord) else None
        world.pool[type(one)].append(self)

    def fresh(self):
        return self.make() if self.make else self.one


WORLDS = []
KINDS = [getattr(S, name) for name in dir(S) if name.startswith('KIND_')]
HARM = {'child-died': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}
# For each input or kind of record: its ordinary events, and those that close it.
STORIES = {
    'concern': ([('referral-received', {}),
                 ('facts', {'neglect': True, 'significant-harm': True, 'record-keeper': 'social-worker'}),
                 ('note', {'text': 'He says that his father hit him'}),
                 ('strategy-discussion', {})], [('no-further-action', {'reason': 'Settled'}),
                                                ('case-closed', {'reason': 'Moved away'})]),
    'incident': ([('authority-aware', {}), ('facts', HARM), ('notification-sent', {})],
                 [('rapid-review-sent', {}), ('criteria-not-met', {'reason': 'No abuse'})]),
    'dispute': ([('raised', {'by': 'health'}), ('escalated', {})], [('resolved', {})]),
    'fund': ([('received', {'from': 'police', 'pence': 1380000}), ('pledged', {'from': 'health', 'pence': 500}),
              ('budgeted', {'heading': 'training', 'pence': 900}), ('spent', {'heading': 'training', 'pence': 380}),
              ('committed', {'heading': 'training', 'pence': 70})], [('period-locked', {})]),
    'meeting': ([('opened', {'body': 'executive'}), ('attended', {'person': 'p-1', 'agency': 'police'}),
                 ('item', {'item': 'Budget'}), ('left', {'by': 'p-1'}),
                 ('action-agreed', {'what': 'Write the plan', 'owner': 'police'})], [('signed-off', {})]),
    'risk': ([('raised', {}), ('scored', {'score': 12})], [('closed', {})]),
    'audit': ([('opened', {'under': 'section-11', 'name': 'Audit', 'standards': ['Training']}),
               ('return-requested', {'agencies': ['police']}),
               ('return-received', {'by': 'police', 'training': 'met'})], [('signed-off', {})]),
    'partnership': ([('opened', {}),
                     ('priority-set', {'priority': 'Neglect'})], [('priority-ended', {'priority': 'Neglect'})]),
    'process': ([('opened', {'process': 'allegation'}), ('allegation-known', {})], [('closed', {})]),
    'journey': ([('referral-received', {}), ('referral-decided', {}),
                 ('strategy-discussion', {})], [('case-closed', {})]),
    'review': ([('authority-aware', {}), ('criteria-met', {}), ('notification-sent', {})], [('rapid-review-sent', {})]),
}
STORY_FILES = {
    'Assurance': 'year', 'DecisionLog': 'decisions', 'InformationLog': 'information', 'Workstream': 'plan',
    'Fund': 'fund'}
# What to call on a new object to give it ordinary contents, besides its events.
FILLING = ('add_present', 'add_note', 'record_judgement', 'add_attendee', 'add_item', 'cast', 'add_organisation',
           'hold_seat', 'add_meeting', 'put', 'add')


def first(things):
    one = things[0] if len(things) else 'none'
    return one if isinstance(one, str) else one.get_name() if isinstance(one, S.DocumentInfo) else one.get_id()


def entry(receiver):
    return first(receiver.get_events())


def request(verb, **members):
    return json.dumps({'safeguard-request': 1, 'verb': verb, 'today': '2026-12-15', **members})


def story(world, receiver):
    name = receiver.get_kind() if isinstance(receiver, S.AreaRecord) else type(receiver).__name__.lower()
    ordinary, closing = STORIES.get(name, ([], []))
    ordinary = [{'type': kind, 'at': world.date, **rest} for kind, rest in ordinary]
    if type(receiver).__name__ in STORY_FILES:
        file = json.loads(content(STORY_FILES[type(receiver).__name__] + '.json'))
        ordinary += list({one['type']: one for one in file.get('events') or file['entries']}.values())
    return ordinary, [{'type': kind, 'at': world.date, **rest} for kind, rest in closing]


def next_event(world, receiver):
    return (story(world, receiver)[0] or [{'type': 'received', 'at': world.date}])[0]


def without_type(values):
    return {key: value for key, value in values.items() if key != 'type'}


def first_events(world, receiver):
    kind = {'Thresholds': 'concern', 'Governance': 'meeting', 'Reviews': 'incident', 'Escalation': 'dispute',
            'Funding': 'fund'}[type(receiver).__name__]
    return GLib.Variant.new_array(None, [fields(next_event(world, world.area.create(kind, 'r-1')))])


def bodies(world):
    return world.policy.get_governance()


CASELOAD = request('caseload')
# Valid values, by "Type.function.parameter", "function.parameter", "Type.parameter" or "parameter". A callable is
# given the world and the receiver. A parameter that is not here gets a default for its type.
VALID = {
    'area': lambda w, r: w.name,
    'name': lambda w, r: w.name,
    'when': lambda w, r: w.date,
    'year': lambda w, r: w.year,
    'parse_time.text': '2026-12-15T10:00',
    'present': ['neglect'],
    'absent': ['overdose'],
    'parties': ['health', 'police'],
    'signs': ['neglect'],
    'Area.kind': 'incident',
    'ask.events': first_events,
    'start.events': first_events,
    'Governance.ask.kind': 'meeting',
    'Governance.start.kind': 'meeting',
    'events': lambda w, r: json.dumps([{'type': 'authority-aware', 'at': w.date, 'id': 'e1'}]),
    'json': lambda w, r: w.of('AreaRecord')[0].one.to_json(),
    'load.kind': None,
    'load_file.path': 'record.json',
    'save.path': lambda w, r: unused_path(),
    'transfer.record': lambda w, r: next(one for one in WORLDS[w is WORLDS[0]].of('AreaRecord')
                                         if one.sort[1] == 'concern').fresh(),
    'type': lambda w, r: next_event(w, r)['type'],
    'add.fields': lambda w, r: fields(without_type(next_event(w, r))),
    'event': lambda w, r: event(next_event(w, r)),
    'payload': '{"from": "police", "pence": 100}',
    'Event.by': 'police',
    'AreaRecord.id': lambda w, r: entry(r),
    'correct.fields': lambda w, r: fields({'at': w.date + 'T09:00'}),
    'reason': 'Entered wrongly',
    'document.name': lambda w, r: first(r.evaluate(None, None).get_documents()),
    'document.format': None,
    'document.to': None,
    'find_extra.name': 'x-own',
    'set_extra.name': 'x-own',
    'set_extra.value': '{"a": [1]}',
    'relation': 'sibling',
    'update_from.fields': None,
    'sync.fields': None,
    'sync_folder.source': lambda w, r: written('rows.csv', f'record,id,type,at\nc1,r1,facts,{w.date}\n'.encode()),
    'sync_folder.folder': lambda w, r: f'fed-{w.name}',
    'sync_folder.fields': lambda w, r: fields({'kind': 'concern', 'live-from': w.date, 'dry-run': True}),
    'rows_json': lambda w, r: json.dumps([{'id': 'r1', 'type': 'facts', 'at': w.date, 'neglect': True}]),
    'source': lambda w, r: w.area.import_record(
        'concern', json.dumps([{'type': 'facts', 'at': w.date, 'neglect': True}]), 'c-2'),
    'extract': lambda w, r: GLib.Bytes(content('april.csv')),
    'FundMapping.text': lambda w, r: content('bank.yaml').decode(),
    'body': 'executive',
    'act': 'sign-off',
    'matter': 'action-plan',
    'words': 'rapid review',
    'section': 'boards',
    'get_missing.section': 'submissions',
    'Policy.section': 'priorities',
    'seat': lambda w, r: first(bodies(w).get_seats()),
    'seat_class': 'statutory',
    'person': 'p-1',
    'agency': 'police',
    'role': None,
    'organisation': 'police-force',
    'successor': 'new-force',
    'Partnership.from': '2019-01-01',
    'until': '2030-01-01',
    'voter': 'police',
    'decision': 'notify-serious-incident',
    'get_checklist.id': lambda w, r: first(r.get_checklists()),
    'of': None,
    'fact': lambda w, r: 'child-died' if isinstance(r, S.Incident) else 'neglect',
    'set_choice.fact': 'reporter',
    'set_choice.value': 'professional',
    'set_number.fact': 'age',
    'note': 'He says that his father hit him',
    'duty': 'early-help',
    'level': 2,
    'day': 740000,
    'score': 12,
    'rows': GLib.Bytes((740000).to_bytes(4, sys.byteorder) + (5).to_bytes(4, sys.byteorder)),
    'list': lambda w, r: GLib.Bytes(content('announced.json')),
    'assess_bytes.cases': GLib.Bytes(bytes(504)),
    'Caseload.paths': ['census.xml'],
    'Caseload.files': ['census.xml'],
    'Caseload.year': None,
    'Caseload.by': None,
    'child': 'C-07',
    'Caseload.name': 'state',
    'threshold': 5,
    'Year.paths': ['office'],
    'Year.files': ['office/actions.csv'],
    'Year.names': ['actions.csv'],
    'table': 'actions',
    'owner': None,
    'Year.group': None,
    'is_for.owner': 'police',
    'Report.paths': ['record.json'],
    'Report.files': ['record.json'],
    'return_files': ['census.xml'],
    'Report.id': lambda w, r: first(r.get_table_ids()),
    'Response.id': lambda w, r: first(r.get_table_ids()),
    'Response.name': lambda w, r: first(r.get_document_names()),
    'find_table.id': lambda w, r: first(r.get_tables()),
    'Catalogue.paths': [],
    'Catalogue.path': 'pack.yaml',
    'keys': None,
    'new_signed.keys': lambda w, r: w.of('TrustedKeys')[0].one,
    'version': lambda w, r: (ROOT / 'src/packs/VERSION').read_text().split()[-1],
    'start_pack.area': 'borchester',
    'start_pack_with.area': 'borchester',
    'recipes': ['timed-ladder'],
    'answers': ['managers=7'],
    'read_policy.on': None,
    'Code.id': 'clock-overdue',
    'code': 'no-citation',
    'SeverityProfile.name': 'release',
    'SeverityProfile.text': 'safeguard-profile: 1\ncodes: {stage-without-holder: error}',
    'Dispute.kind': 'between-partners',
    'about': 'threshold decision',
    'Escalation.kind': 'between-partners',
    'Workstream.kind': lambda w, r: first(bodies(w).get_workstream_kinds()),
    'get_timescale.id': 'rapid-review',
    'held': ['looked-after-reviews'],
    'request': request('assess', policy='kent', on='2026-12-15', input={'present': ['neglect']}),
    'get_unanswered.request': 'request-1',
    'ask.request': request('year', on='2026-06-01'),
    'ask_async.request': CASELOAD,
    'ask.inputs': lambda w, r: [S.Input.new_for_path('office')],
    'ask_async.inputs': lambda w, r: [S.Input.new_for_path('census.xml')],
    'DueList.inputs': lambda w, r: [S.Input.new_for_path('record.json')],
    'run_scenarios.path': 'pack.scenarios.yaml',
    'Input.path': 'record.json',
    'Input.name': 'record.json',
    'file': 'record.json',
    'bytes': lambda w, r: GLib.Bytes(content('record.json')),
    'changes_since_json.earlier': lambda w, r: r.to_brief_json(),
    'changes_since.earlier': lambda w, r: earlier_result(w),
    'update_icalendar.earlier': lambda w, r: r.to_icalendar(None, None, moment(w.date)),
    'period': lambda w, r: first(r.get_periods()),
    'reserve': 'review-reserve',
    'item': 'x-1',
    'move': None,
    'get_row.name': 'level',
    'row': 0,
    'column': 0,
    'get_value.column': lambda w, r: r.get_column_id(0),
    'find_column.id': lambda w, r: r.get_column_id(0),
    'pence': 100000,
    'most': 100000,
    'Provision.key': 'lead',
    'sign_file.path': 'pack.yaml',
    'sign_file.key': 'private.pem',
    'TrustedKeys.paths': ['public.pem'],
    'check_file.path': 'pack.yaml',
    'enum_get_id.type': S.Quorate.__gtype__,
    'pairs': ['at', '2026-12-15'],
    'error': GLib.Error('A message', 'safeguard-error-quark', 1),
    'door': lambda w, r: plain_door(),
    'packs': None,
    'plain.path': 'record.json',
    'write_file.path': lambda w, r: unused_path(),
    'verb': 'due',
    'save_record.path': lambda w, r: unused_path(),
    'plain.paths': ['record.json'],
    'plain.names': ['record.json'],
    'plain.inputs': ['record.json'],
    'sync.folder': lambda w, r: unused_path(),
    'sync.request': request('sync'),
    'load_record.request': request('record-open'),
    'plain.record': lambda w, r: content('record.json').decode(),
    'plain.earlier': None,
    'flags': 0,
    'earlier_revision': -1,
    'plain.now': '2026-12-15T12:00:00Z',
    'caseload.request': CASELOAD,
    'answer_files.request': CASELOAD,
    'close.door': 99999,
    'data': lambda w, r: content('census.xml'),
    'size': 10,
    'n_files': 1,
    'sizes': lambda w, r: (ctypes.c_int64 * 1)(len(content('census.xml'))),
    'put.ruling': lambda w, r: some(w, 'IncidentRuling'),
    'redate.calendar': lambda w, r: with_holidays(w),
    'PolicyDiff.new.second': lambda w, r: WORLDS[w is WORLDS[0]].policy,
    'view': lambda w, r: some(w, 'VoteRuling'),
    'get_entries.to': None,
    'Diary.to_svg.to': None,
    'to_icalendar.to': None,
    'update_icalendar.to': None,
    'Diary.before': moment('2030-01-01'),
    'compare_rulings.first': lambda w, r: some(w, 'IncidentRuling'),
    'compare_rulings.second': lambda w, r: some(WORLDS[w is WORLDS[0]], 'IncidentRuling'),
    'Fund.approve.event': lambda w, r: decision_on_tested_case(w, r),
    'Fund.approve.ruling': None,
    'follow_with_vote.vote': lambda w, r: bodies(w).assess_vote(S.Vote.new(bodies(w), 'summon')),
    'Fund.commit.event': lambda w, r: event({
        'type': 'committed', 'at': w.date, 'id': 'k-1', 'heading': 'training', 'pence': 500}),
    'days': [],
    'add_to_day_numbers.n_days': [],
    'results': [],
    'assess_words.cases': None,
    'n_cases': 0, }


def decision_on_tested_case(world, fund):
    """Gives the fund a business case that passes its tests, unless it has one."""
    tests = world.policy.get_funding().get_tests()
    if not any(one.get_id() == 'case-1' for one in fund.get_events()):
        fund.append(
            event({
                'type': 'case-submitted', 'at': world.date, 'id': 'case-1', 'pence': 500,
                'heading': 'projects-and-developments'}))
        for test in tests.get_facts() if tests else ():
            fund.append(
                event({
                    'type': 'tested', 'at': world.date, 'case': 'case-1', 'test': test, 'answer': 'yes',
                    'reason': 'It is met'}))
    return event({'type': 'decided', 'at': world.date, 'by': 'board', 'case': 'case-1'})


def some(world, kind):
    if not world.of(kind):
        raise Lacking(kind)
    return world.of(kind)[0].one


def with_holidays(world):
    later = day(world.date)
    later.add_days(2)
    return world.policy.get_calendar().with_holiday(later, 'A holiday', None)


def earlier_result(world):
    return world.area.create('incident', 'r-1').evaluate(moment(world.date), None)


def unused_path():
    return os.path.join(tempfile.mkdtemp(dir='.'), 'saved.json')


@functools.cache
def plain_door():
    LIBRARY.safeguard_plain_open.restype = ctypes.c_int64
    return LIBRARY.safeguard_plain_open(None)


class Lacking(Exception):
    """The pool has no object for a parameter."""


def as_file(parameter, path):
    return {'Gio.File': Gio.File.new_for_path, 'GLib.Bytes': lambda name: GLib.Bytes(content(name)),
            'Input': S.Input.new_for_path}.get(parameter.kind, lambda name: name)(path)


def valid(function, parameter, world, receiver):
    kind = parameter.kind
    for key in (function.name, function.short, function.short.removesuffix('_async'), function.owner, None):
        name = f'{key}.{parameter.name}' if key else parameter.name
        if name in VALID and (key or kind not in ('GLib.Date', 'GType', 'Area')):
            value = VALID[name](world, receiver) if callable(VALID[name]) else VALID[name]
            if kind in ('Gio.File', 'GLib.Bytes') and isinstance(value, (str, list)):
                return [as_file(parameter, one) for one in value] if parameter.array else as_file(parameter, value)
            return value
    if kind == 'Area':
        return world.area
    if class_of(kind):
        items = world.of(kind)
        if not items and not parameter.nullable:
            raise Lacking(kind)
        return [item.one for item in items
                if item.label.startswith('ordinary')] if parameter.array else items[0].one if items else None
    if hasattr(type_of(kind), '__enum_values__'):
        return next(iter(getattr(S, kind).__enum_values__.values()))
    if parameter.array:
        return []
    start = world.year[:4] + '-04-01'
    return {
        'utf8': lambda: 'x-1',
        'filename': lambda: 'record.json',
        'gboolean': lambda: True,
        'GLib.Variant': lambda: fields({}),
        'GLib.Date': lambda: day(start if parameter.name in ('from', 'since') else world.date),
        'GLib.DateTime': lambda: moment(world.date),
        'GLib.Bytes': lambda: GLib.Bytes(b'x'),
        'Gio.OutputStream': Gio.MemoryOutputStream.new_resizable,
        'Gio.Cancellable': Gio.Cancellable,
        'Gio.InputStream': lambda: Gio.MemoryInputStream.new_from_bytes(GLib.Bytes(content('record.json'))),
    }.get(kind, lambda: 1 if re.match('gu?int|gsize', kind) else None)()


def arguments(function, world, receiver):
    return [valid(function, parameter, world, receiver) for parameter in function.parameters]

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Quorums, votes, members, powers, risks, audits, the yearly report and the model's processes."""
import html
import itertools
import re

import safeguard
from ask_procedures import checklist, each_act
from conditions import as_input, both_ways, describe, distinct
from library import ADOPTED, EDITIONS, change, fields, findings, for_each, group, item, line, read_pack, words_or_error

PARTNERS = ('local-authority', 'health', 'police')


def grouped(title, answers):
    """A block with one line for each answer, which lists the questions that get it."""
    return [title, *('  ' + line(' | '.join(questions), words) for words, questions in group(answers))]


def list_names(node):
    """Every agency or member in the conditions of a quorum."""
    if isinstance(node, dict):
        return [name for key, value in node.items() if key != 'count' for name in list_names(value)]
    if isinstance(node, list):
        return [name for value in node for name in list_names(value)]
    return [] if node == 'otherwise' else [node]


@words_or_error
def meeting(library, setting, body, names):
    seats = setting.merged('governance/seats')
    present = [{'person': name, 'role' if name in seats else 'agency': name} for name in names]
    answer = library.ask(setting, 'meeting', input={'body': body, 'at': setting.day, 'present': present})
    return fields(answer['result'], 'quorate', 'rule')


def quorums(library, setting):
    others = {'another-group': {'quorum': rule} for rule in [setting.merged('governance/other-groups')] if rule}
    for body, rule in {**setting.merged('governance/bodies'), **others}.items():
        names = list(dict.fromkeys(list_names([row['when'] for row in rule.get('quorum', {}).get('rows', ())])))
        if len(names) > 4:
            sets = [names[:1], names[1:3], *([*names[:2], name] for name in names[2:]), names[:2]]
        else:
            sets = [chosen for size in range(len(names) + 1) for chosen in itertools.combinations(names, size)]
        yield grouped(f'quorum of {body}', ((' '.join(chosen) or 'nobody', meeting(library, setting, body, chosen))
                                            for chosen in sets))


@words_or_error
def vote(library, setting, decision, votes, **keys):
    answer = library.ask(setting, 'vote', input={'decision': decision, 'at': setting.day,
                                                 'votes': dict(zip(PARTNERS, votes)), **keys})
    yield from fields(answer['result'], 'outcome')
    yield f'"{answer["summary"]["headline"]}"'


def votes(library, setting):
    for decision in setting.merged('governance/votes'):
        answers = [('/'.join(cast), vote(library, setting, decision, cast))
                   for cast in itertools.product(('yes', 'no', 'abstain'), repeat=3)]
        answers.append(('a conflict', vote(library, setting, decision, ('yes', 'yes'), conflicts=['police'])))
        yield grouped(f'vote on {decision}, by {"/".join(PARTNERS)}', answers)


@words_or_error
def who(library, setting, name):
    answer = library.ask(setting, 'who', who=name)['who']
    yield from fields(answer, 'kind', 'chair', 'reports_to', 'lead', 'delegate', 'takes_part', 'owes')
    if answer['kind'] == 'body':
        yield from (item(seat, seat['id'], 'agency', 'class', 'votes') for seat in answer['seats'])


@words_or_error
def may(library, setting, right):
    answer = library.ask(setting, 'may', body='school', act=right['act'], matter=right['matter'])
    yield from fields(answer['result'], 'may', 'who')


@words_or_error
def attendance(library, setting, body):
    answer = library.ask(setting, 'attendance', input={
        'body': body, 'from': setting.after(-99), 'to': setting.day,
        'meetings': [{'at': setting.day, 'held': True, 'present': []}]})
    return (item(seat, seat['seat'], 'minimum') for seat in answer['result']['seats'])


def group_lines(library, setting):
    yield from quorums(library, setting)
    yield from votes(library, setting)
    for name in [*setting.merged('governance/bodies'), *setting.merged('governance/leads')]:
        yield line(f'who is {name}', who(library, setting, name))
    for right in setting.listed('governance/rights'):
        yield line(f'may a school {right["act"]} {right["matter"]}', may(library, setting, right))
    for report in library.ask(setting, 'policy-show', section='reports')['reports']:
        yield line(report['id'], fields(report, 'by', 'recipients', 'clocks', 'contents'))
    for name, rule in setting.merged('governance/checklists').items():
        cases = distinct(both_ways([test['when'] for test in rule['tests']]))
        yield grouped(f'checklist {name}', (
            (describe({fact: value for fact, value in case.items() if cases[0][fact] != value}) if index else 'all met',
             fields(library.ask(setting, 'check', checklist=name, input=as_input(case))['result'], 'answer'))
            for index, case in enumerate(cases)))


def open_area(library, setting):
    return safeguard.Area(setting.area, now=f'{setting.day}T10:00', packs=library.packs)


def report_lines(library, setting):
    area = open_area(library, setting)
    record = area.create('risk', 'r')
    record.add('raised', at=setting.after(-365), likelihood=1, impact=1)
    report = area.report([record], year='2025-26').answer
    yield line('the yearly report', fields(report, 'due'))
    for section in report['contents']:
        if section['topics']:
            yield line(f'  {section["id"]}', (f'{topic["force"]} "{topic["name"]}"' for topic in section['topics']))


def groups(library):
    yield from for_each(EDITIONS, lambda setting: group_lines(library, setting))
    yield '# Attendance, risks and audits'
    yield line('minimum attendance', attendance(library, ADOPTED, 'executive'))
    yield from grouped('risk scores', (
        (str(score), fields(library.ask(ADOPTED, 'risk', score=score)['result'], 'handling', 'to', 'register'))
        for score in range(1, 26)))
    yield line('a risk', form(library, 'risk', [], 'raised'))
    for law in 'section-11', 'section-175':
        opened = {'type': 'opened', 'under': law}
        standards = [word.partition('(')[0] for word in form(library, 'audit', [opened], 'return-received')]
        yield line(f'{law} audit', standards)
        for grade in ADOPTED.merged('governance/grades'):
            received = {'type': 'return-received', 'by': 'police', standards[0]: grade}
            found = library.record(ADOPTED, 'audit', [opened, received], attribute='findings')
            rows = [f'"{row["text"]}"' for row in found['summary']['rows']]
            yield line(f'  {grade}', [*findings(found['value']), *rows])
    yield from report_lines(library, ADOPTED)


@words_or_error
def form(library, kind, events, act):
    schema = library.record(ADOPTED, kind, events, 'record-describe', type=act)['schema']
    for name, field in schema['properties'].items():
        if name not in ('at', 'by'):
            choices = [choice['enum'][0] for choice in field.get('items', field).get('oneOf', ())]
            limits = {key: field[key] for key in ('minimum', 'maximum') if abs(field.get(key, 1e9)) < 1e9}
            yield item({**field, **dict.fromkeys(('minimum', 'maximum')), **limits, 'choices': choices[:12],
                        'required': name in schema['required']},
                       name, 'type', 'format', 'required', 'minimum', 'maximum', 'choices')


@words_or_error
def process(library, events):
    def get(attribute, **keys):
        return library.record(ADOPTED, 'process', events, attribute=attribute, **keys)['value']

    tasks = library.record(ADOPTED, 'process', events, brief=True)
    yield from checklist(tasks)
    yield from (f'next:{act}' for act in get('next_steps', shallow=True).get('act', ()))
    yield from (item(clock, clock['id'].removeprefix('model-'), 'state', 'due', 'holder', 'proposed')
                for clock in get('clocks') if clock['state'] != 'not-started')
    found = get('findings')
    yield from findings(found)
    yield from (f'holder="{finding["arguments"]["holder"]}"'
                for finding in found if finding['code'] == 'matter-at-stage')


def list_processes():
    return {**ADOPTED.merged('governance/procedures'), **read_pack('model-processes')['governance']['procedures']}


def recurring_duties(library):
    yield "# A partnership's recurring duties"
    opened = {'type': 'opened'}

    def clocks(*events):
        found = library.record(ADOPTED, 'partnership', [opened, *events], attribute='clocks')['value']
        return [item(clock, clock['id'], 'state', 'due', 'holder', 'proposed') for clock in found]

    yield line('opened', clocks())
    for name, rule in read_pack('model-processes')['timescales'].items():
        if rule['starts'] == 'arrangements-in-force':
            yield from change(name, clocks(), clocks({'type': 'duty-done', 'duty': name}))


def processes(library):
    yield from recurring_duties(library)
    for name, rule in list_processes().items():
        yield f'# {name}'
        opened = {'type': 'opened', 'process': name}
        acts = dict(list(rule['acts'].items())[1:])  # Opening the process counts as its first act.
        first = next(iter(rule['acts']))
        for block in each_act('opened', acts, [first], lambda events: process(library, [opened, *events[1:]])):
            yield from block


def fill(act, number):
    """A different value for each field, so that the totals show which field went where."""
    values = {}
    for index, (name, field) in enumerate(act.get('fields', {}).items(), 1):
        choices = list(field.get('choices', ()))[:1]
        values[name] = {'text': f'{name.replace("-", " ")} {number}', 'date': ADOPTED.day, 'yes-or-no': 'yes',
                        'choice': ''.join(choices), 'choices': choices}.get(field.get('type', 'text'), index)
    return values


def report_on(area, kind, events):
    """The figures and text that the yearly report takes from these events, and where it publishes them."""
    record = area.load({'safeguard-record': 1, 'kind': kind, 'id': 'r', 'area': ADOPTED.area,
                        'events': [{'id': f'e{number}', 'at': ADOPTED.day, **event}
                                   for number, event in enumerate(events)]})
    report = area.report([record], year='2026-27', on='2027-04-01', html=True).answer
    for name, table in report['tables'].items():
        rows = (','.join(str(value) for value in row.values() if value is not None) for row in table['rows'])
        title = html.escape(table['title'], quote=False)
        before, is_named, _ = report['html'].replace('&#39;', "'").rpartition(title)
        section = re.findall(r'<a id="([^"]+)"', before)[-1:] if is_named else ['nowhere']
        state = 'withheld' if before.endswith('“') else 'in'
        yield line(f'  {name}, {state} {"".join(section)}', ['; '.join(rows)])


def forms(library):
    area = open_area(library, ADOPTED)
    for name, rule in list_processes().items():
        opened = {'type': 'opened', 'process': name}
        acts = {act: details for act, details in rule['acts'].items() if 'fields' in details or 'requires' in details}
        yield f'# {name}'
        yield from (line(act, form(library, 'process', [opened], act)) for act in acts)
        events = [{'type': act, **fill(details, number)} for number, (act, details) in enumerate(acts.items())
                  if 'fields' in details]
        if events:
            yield line('filled in', checklist(library.record(ADOPTED, 'process', [opened, *events], brief=True)))
            yield from report_on(area, 'process', [opened, *events])
    yield '# The events of a partnership'
    for name, details in read_pack('model-processes')['governance']['events'].items():
        yield line(name, form(library, 'partnership', [], name))
        yield from report_on(area, 'partnership', [{'type': name, **fill(details, 1)}])

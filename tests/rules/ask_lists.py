# SPDX-License-Identifier: LGPL-2.1-or-later
"""Questions that try each item of the plain lists in src/packs/defaults."""
import functools
import itertools
import json
import re
from fnmatch import fnmatch

import safeguard
from ask_cases import COUNCIL, SCHOOL, brief, describe, list_events, list_openings, make_history, play, task_view
from library import Section, group, line, read_pack, words_or_error

KINDS = ('concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'partnership', 'risk')
OVERLAY = {'safeguard-pack': 1, 'id': 'ours', 'title': 'Ours', 'overlays': 'rutland',
           'in-force': {'from': '2025-01-01'}}
TEXTS = ('His father punched him last night.', 'Sexual abuse', 'The child was unconscious and not breathing.')
OTHER_RECORDS = (
    ('dispute', ('raised', {'by': 'school', 'parties': ['school', 'police']}), ('responded', {'by': 'police'}),
     *[('escalated', {'by': 'school'})] * 3),
    ('dispute', ('raised', {'kind': 'between-partners', 'parties': ['health', 'police']}),
     *[('escalated', {'by': 'health'})] * 2),
    ('fund', ('pledged', {'from': 'police', 'pence': 100}), ('action-agreed', {'action': 'A1', 'what': 'Recruit'})),
    ('process', ('opened', {'process': 'information-request'}), ('request-sent', {})))


def rules():
    return read_pack('england-casework')['casework']


def grouped(answers):
    return (line(' | '.join(questions), words) for words, questions in group(answers))


def after(*moves):
    return task_view(make_history(moves))


@functools.cache
def ask_forms(kind, area='kent', now='2026-12-01'):
    record = {'safeguard-record': 1, 'kind': kind, 'id': 'r', 'area': area, 'events': []}
    return safeguard.Door().ask('record-describe', policy=area, now=now, input=record)


def form_groups():
    seen = set()
    settings = ('kent', '2026-12-01'), ('stockport', '2019-10-01'), ('salford', '2022-10-03')
    for setting, kind in itertools.product(settings, KINDS):
        for stage in ask_forms(kind, *setting)['stages']:
            if events := [event['type'] for event in stage['events'] if (stage['name'], event['type']) not in seen]:
                seen.update((stage['name'], event) for event in events)
                yield line(f'{setting[0]} {kind}, {stage["name"]}', events)
    yield from (line(agencies['name'], agencies['ids']) for agencies in ask_forms('audit')['agency_groups'])


def approvers():
    listed = rules()['not-approvers']
    names = ['team manager', *listed['is'], *(f'lead {phrase}' for phrase in listed['has'])]
    return grouped((name, after(COUNCIL + ' sexual-abuse', 'report-decided approved-by=' + name.replace(' ', '_')))
                   for name in names)


def check(version, casework):
    """The severity of each issue with an overlay, by the id of the rule that it is about."""
    text = json.dumps(OVERLAY | {'needs-library': version, 'casework': casework})
    issues = safeguard.Door().ask('policy-check', input_text=text)['issues']
    return {(name, issue['severity']) for issue in issues for name in issue['at']['path'].split('.')[2:3]}


def redefine(names, version):
    """An overlay gives each name a meaning of its own."""
    states, casework = rules()['states'] | rules()['for-advice']['states'], {'states': {}, 'terms': {}, 'steps': {}}
    for name in names:
        if name in states:
            casework['states'][name] = {'from': ['paused']}
        elif name in rules()['steps']:
            casework['steps'][name] = {'unless': ['paused']}
        else:
            casework['terms'][name] = ['paused']
    issues = check(version, casework)
    return grouped((name, sorted(severity for about, severity in issues if about == name) or ['accepted'])
                   for name in names)


def new_names():
    """A fact's other name was never free, and its error would hide the warnings about the rest."""
    facts = [fact for fact in read_pack('england-duties')['facts'].values() if isinstance(fact, dict)]
    taken = {name for fact in facts for name in fact.get('also', [])}
    for names in rules()['new-names'].values():
        yield from redefine([name for name in names if name not in taken], '1.5')


def added_fields():
    field = {'name': 'Ours', 'type': 'text'}
    events = {f'with-{name}': {'fields': {name: field}} for name in ['our-field', *rules()['library-fields']]}
    events |= {event: {'fields': {'our-field': field}} for event in rules()['fixed-events']}
    issues = check('1.7', {'events': events})
    return grouped((event, ['rejected' if (event, 'error') in issues else 'accepted']) for event in events)


def required_fields():
    return grouped((event, schema['required']) for event, schema in ask_forms('concern')['schemas'].items())


def usual_events():
    yield line('usual', [start['type'] for start in ask_forms('concern')['starts'] if start['usual']])


def list_tasks_with_outcomes():
    """Yields records, each with the time to evaluate it."""
    for histories in list_openings(rules()).values():
        case = play(make_history(histories[0]))
        yield case.record, case.now.isoformat()
    area = safeguard.Area.open('rutland', now='2026-12-01')
    for kind, *events in OTHER_RECORDS:
        record = area.create(kind)
        for event, fields in events:
            record.add(event, fields)
            yield record, '2026-12-01'


def outcomes():
    door, found = safeguard.Door(), set()
    for record, now in list_tasks_with_outcomes():
        answer = door.ask('record-evaluate', policy=record.area.id, now=now, input=json.loads(record.to_json()),
                          with_checklist=True)
        found.update(line(f'{record.kind} {task.partition("@")[0]}', [one['act'] for one in choices])
                     for task, choices in answer['outcomes'].items())
    return sorted(found)


def adults():
    shown = rules()['shows-a-child']
    for word in dict.fromkeys(itertools.chain(*shown.values())):
        move = word + '=2025-05-20' * (word == 'expected-birth')
        yield line(word, after(COUNCIL, move, 'facts age=19 sexual-abuse'))


def list_signs():
    """The move that reports each fact and indicator."""
    indicators = describe('observed')['properties']['indicators']['items']['oneOf']
    return {name: f'facts {name}' for name in describe('facts')['properties']} \
        | {choice['enum'][0]: f'observed indicators={choice["enum"][0]}' for choice in indicators}


def repeated_signs():
    signs, plan = list_signs(), ('strategy-discussion enquiry=no', 'child-in-need-plan-began', 'wait 7')
    for kind, rule in rules()['kinds'].items():
        yield f'{kind}:'
        yield from ('  ' + text for text in grouped(
            (sign, [one['id'].partition('@')[0]
                    for one in brief(make_history((COUNCIL, move, *plan, move)))['checklist']
                    if one['id'].endswith('@e5')])
            for sign, move in signs.items() if any(fnmatch(sign, pattern) for pattern in rule['signs'])))


@words_or_error
def update(move, relation):
    source = play(make_history((SCHOOL, *move.split(';')))).record
    ours = source.area.create('concern', 'ours')
    ours.add('facts', record_keeper='social-worker')
    return [f'{row["outcome"]}({row["why"]})' for row in ours.update_from(source, relation).rows]


def links():
    moves = [*list_events()[3:], *(move for move in list_signs().values() if move.startswith('facts'))]
    for relation in 'same-child', 'sibling':
        yield f'{relation}:'
        yield from ('  ' + text for text in grouped((move, update(move, relation)) for move in moves))


def example_of(field):
    if field.get('type') == 'array':
        return ['police']
    if 'oneOf' in field:
        return field['oneOf'][0]['enum'][0]
    return '2026-12-01' if field.get('format') == 'date' else 1 if field.get('type') == 'integer' else 'police'


@words_or_error
def read_text(area, kind, event, name):
    """How each of TEXTS is read in this field."""
    schema = ask_forms(kind)['schemas'][event]
    for number, text in enumerate(TEXTS, 1):
        record = area.create(kind)
        record.add(event, {key: example_of(schema['properties'][key]) for key in schema['required']} | {name: text})
        reading = json.loads(record.to_json())['events'][0].get('text-read', {})
        yield f'{number}=' + re.sub(r'\W+', '', str(reading.get(name)))


def text_fields():
    area = safeguard.Area.open('kent', now='2026-12-01')
    return grouped((f'{kind}/{event}/{name}', read_text(area, kind, event, name))
                   for kind in KINDS for event, schema in ask_forms(kind)['schemas'].items()
                   for name, field in schema['properties'].items()
                   if field.get('type') == 'string' and name != 'by'
                   and not field.keys() & {'oneOf', 'format', 'pattern'})


def sections():
    return [Section('groups in forms', {'form-groups'}, form_groups),
            Section('the ways in which a task can turn out', {'task-outcomes'}, outcomes),
            Section("what each of a concern's forms requires", {'required', 'offered'}, required_fields),
            Section('the events that a form offers first', {'usual-events'}, usual_events),
            Section('fields that an overlay cannot add', {'library-fields', 'fixed-events'}, added_fields),
            Section('who counts as an approver', {'not-approvers'}, approvers),
            Section('new names in an older overlay', {'new-names'}, new_names),
            Section('rules that an overlay cannot change', {'fixed'},
                    lambda: redefine(rules()['fixed'], max(rules()['new-names']))),
            Section("an adult's age, after an entry that shows a child", {'shows-a-child'}, adults),
            Section('a sign that is repeated on a plan', {'kinds'}, repeated_signs),
            Section("updating a concern from another record's entry", {'record-links'}, links),
            Section('text in each field', {'text-reading'}, text_fields)]

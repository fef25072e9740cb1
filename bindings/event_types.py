# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the national and model events as constants for C, and their fields as types for mypy and TypeScript.

Usage: event_types.py [--check]

With --check it writes nothing, and fails if a file is out of date.
"""
import pathlib
import sys
import textwrap
from typing import Any, Dict, Iterator, List, Set, Tuple

import safeguard

HERE = pathlib.Path(__file__).resolve().parent
LICENCE = 'SPDX-License-Identifier: LGPL-2.1-or-later'
NOTICE = 'Written by ./run event-types. Do not edit.'
NOW = '2026-12-01T12:00'
KINDS = 'concern incident dispute meeting fund audit risk partnership process'.split()
# In these kinds, one field of "opened" decides which other events there are.
OPENED_WITH = {'audit': 'under', 'process': 'process'}
# Packs cannot add to these choices, or to a yes or no. Any other choice is typed as text.
FIXED_CHOICES = {'action-moderated.outcome', 'attended.as', 'council-involved.role', 'hold-ended.waiting-for',
                 'hold-reviewed.waiting-for', 'panel-answered.outcome', 'put-on-hold.waiting-for',
                 'recommendation-made.recommendation', 'referral-details.consent'}
# Fields that the library accepts but leaves out of forms. "*" is a council's own fact, voter or standard.
ON_ANY_EVENT = 'id recorded-by time strand under latest suggested-by note'
ON_FUND_EVENTS = 'currency generated source digest outcome'
GOVERNANCE = '''covers-joint-working covers-commissioning-reviews covers-scrutiny covers-leaders covers-boundaries
    covers-agencies covers-education covers-residential-settings covers-sharing covers-use-of-data
    covers-training-and-audits covers-funding covers-review-process covers-voice-and-disputes covers-thresholds
    delegated-safeguarding-partner agreed-by-the-leads independent-scrutineer'''
NOT_IN_FORMS = {
    'apologies': 'role', 'appointed': 'seat', 'delegated': 'seat', 'delegation-ended': 'seat',
    'facts': '* additional-needs age-dispute overdosed protective-factors sign-of-harm young-carers ' + GOVERNANCE,
    'judgement': 'level-id level-name level-duty level-response', 'moderated': '*', 'note': 'suggested reading',
    'note-reviewed': '*', 'observed': '* note topics', 'opened': 'nobody-attended place chair',
    'imported': 'not-held', 'referral-received': 'in-need',
    'recommendation-answered': 'linked-action what evidence completed-on dropped-on',
    'reminder-sent': 'to', 'return-received': '*', 'signed-off': 'vote', 'signs-of-harm-decided': 'about',
    'stood-down': 'seat', 'substitute-named': 'seat', 'vote': '*', 'raised': 'score', 'reviewed': 'score',
    'scored': 'score', 'contributions-agreed': 'by reason',
}
# A concern accepts these as other names for its events.
NOT_IN_MENUS = '''allegation-against-staff first-day-in-care first-review-conference-held goes-missing
    looked-after-first-review-held looked-after-first-visit-held looked-after-later-review-held
    looked-after-second-review-held private-fostering-known'''.split()
OTHER_ANSWERS = {'true', 'false', '1', '0', 'y', 'n', 'on', 'off'}
BAR = '|'  # separates choices
HEADER_START = f'''/* {LICENCE} */
/* {NOTICE} */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

/* Pass a kind to safeguard_area_create(), and one of its events to safeguard_area_record_add().
 * These are the national and model events. An area's own rules can add or replace events, so build
 * menus from safeguard_area_record_list_event_types(). */

/* clang-format off */
'''

# The events that have the same fields, and the names of those fields by type.
Group = Tuple[List[str], Dict[str, List[str]]]
# For each set of choices, the other words that the library accepts, such as their titles.
Spellings = Dict[str, Set[str]]


def make_records() -> Iterator[safeguard.AreaRecord]:
    area = safeguard.Area.open('england', now=NOW)
    yield from map(area.create, KINDS)
    for kind, field in OPENED_WITH.items():
        for choice in list_choices(area.create(kind).describe('opened')['properties'][field]):
            record = area.create(kind)
            record.add('opened', {field: choice})
            yield record


def list_choices(schema: Dict[str, Any]) -> List[str]:
    return [choice['enum'][0] for choice in schema.get('oneOf', [])]


def read_type(event: str, field: str, schema: Dict[str, Any], spellings: Spellings) -> str:
    choices = list_choices(schema)
    if choices[:2] == ['yes', 'no'] or (choices and f'{event}.{field}' in FIXED_CHOICES):
        others = spellings.setdefault(BAR.join(choices), set(OTHER_ANSWERS if 'yes' in choices else ()))
        others |= {choice['title'].lower().replace(' ', '-') for choice in schema['oneOf']} - set(choices)
        return BAR.join(choices)
    if schema.get('format') in ('date', 'date-time'):
        return 'date'
    return {'string': 'text', 'array': 'list', 'integer': 'integer', 'number': 'any'}[schema['type']]


def read_groups(spellings: Spellings) -> List[Group]:
    """A type checker does not know a record's kind, so events with the same name are merged."""
    events: Dict[str, Dict[str, Set[str]]] = {}
    for record in make_records():
        for event in [*record.list_event_types(), *(NOT_IN_MENUS if record.kind == 'concern' else ())]:
            fields = events.setdefault(event, {name: {'any'} for name in NOT_IN_FORMS.get(event, '').split()})
            if record.kind == 'fund' and not event.startswith('action-'):
                fields.update({name: {'any'} for name in ON_FUND_EVENTS.split()})
            for field, schema in record.describe(event)['properties'].items():
                if field not in ('at', *ON_ANY_EVENT.split()):
                    fields.setdefault(field, set()).add(read_type(event, field, schema, spellings))
            if 'pence' in fields:
                fields['pounds'] = {'any'}
    groups: Dict[str, Group] = {}
    for event, fields in sorted(events.items()):
        by_type: Dict[str, List[str]] = {}
        for field, types in sorted(fields.items()):
            by_type.setdefault(min(types) if len(types) == 1 else 'any', []).append(field)
        groups.setdefault(repr(by_type), ([], by_type))[0].append(event)
    return list(groups.values())


def wrap(text: str, first: str, later: str) -> str:
    return textwrap.fill(text, 120, initial_indent=first, subsequent_indent=later, break_on_hyphens=False) + '\n'


def python(groups: List[Group], spellings: Spellings) -> str:
    def words(names: List[str], indent: int = 6) -> str:
        lines = textwrap.wrap(' '.join(names), 85, break_on_hyphens=False)
        return ('\n' + ' ' * indent).join(map(repr, [line + ' ' for line in lines[:-1]] + (lines[-1:] or [''])))

    def row(events: List[str], by_type: Dict[str, List[str]]) -> str:
        fields = [f'{type_!r}: {words(names)}' for type_, names in by_type.items()]
        line = f'    ({words(events)}, {{{", ".join(fields)}}}),\n'
        if len(line) <= 120 and line.count('\n') == 1:
            return line
        return f'    ({words(events, 5)},\n     {{' + ',\n      '.join(fields) + '}),\n'

    return (f'# {LICENCE}\n# {NOTICE}\n"""The national and model events, and their fields by type."""\n'
            f"COMMON = {{'date': 'at',\n          'any': {ON_ANY_EVENT!r}}}\n"
            'SPELLINGS = {\n'
            + ''.join(f'    {key!r}:\n        {words(sorted(others), 8)},\n'
                      for key, others in sorted(spellings.items()))
            + '}\nEVENTS: list[tuple[str, dict[str, str]]] = [\n' + ''.join(row(*group) for group in groups) + ']\n')


def typescript(groups: List[Group], spellings: Spellings) -> str:
    def union(names: List[str]) -> str:
        return ' | '.join(map(repr, names))

    def value(type_: str) -> str:
        return f'[{union(type_.split(BAR) + sorted(spellings[type_]))}]' if BAR in type_ else repr(type_)

    def fields(by_type: Dict[str, List[str]]) -> str:
        return ' & '.join(f'Record<{union(names)}, {value(type_)}>' for type_, names in by_type.items()) or 'unknown'

    return (f'// {NOTICE}\n'
            + wrap(f'type Common = {fields({"date": ["at"], "any": ON_ANY_EVENT.split()})};', '', '  ')
            + 'interface Events extends\n'
            + ',\n'.join(wrap(f'Record<{union(events)}, {fields(by_type)}>', '  ', '    ').rstrip()
                         for events, by_type in groups) + ' {}\n')


def c_header() -> str:
    """An event's constant includes its kind, so that the compiler rejects an event that the kind does not have."""
    def define(prefix: str, value: str) -> str:
        name = f'{prefix}_{value}'.upper().replace('-', '_')
        line = f'#define SAFEGUARD_{name} "{value}"'
        return (line if len(line) <= 100 else line.replace(' "', ' \\\n  "')) + '\n'

    events: Dict[str, Set[str]] = {kind: set() for kind in KINDS}
    for record in make_records():
        events[record.kind].update(record.list_event_types())
    blocks = [''.join(define('kind', kind) for kind in KINDS)]
    blocks += [''.join(define(f'{kind}_event', event) for event in sorted(events[kind])) for kind in KINDS]
    return HEADER_START + '\n'.join(blocks) + '/* clang-format on */\n'


def main() -> None:
    spellings: Spellings = {}
    groups = read_groups(spellings)
    declarations = HERE / 'node' / 'events.d.ts'
    by_hand = declarations.read_text(encoding='utf-8').partition(f'// {NOTICE}')[0]
    for path, text in ((HERE / 'python' / 'safeguard' / '_event_types.py', python(groups, spellings)),
                       (declarations, by_hand + typescript(groups, spellings)),
                       (HERE.parent / 'include' / 'safeguard' / 'safeguard-constants.h', c_header())):
        if path.exists() and path.read_text(encoding='utf-8') == text:
            continue
        if '--check' in sys.argv:
            sys.exit(f'{path} is out of date. Run: ./run event-types')
        path.write_text(text, encoding='utf-8')


if __name__ == '__main__':
    main()

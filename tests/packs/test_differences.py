# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every key on which a decision rests, altered once in a pack that holds it: comparing tells the change.

The schema says which keys there are, and the packs what they hold. A key is altered to what else it may be, to
what other rules say under it, or is left out; what cannot be read then does not count. What is only told stands
below with the reason.

Usage: test_differences.py SOURCE-ROOT
"""
import collections
import copy
import itertools
import json
import pathlib
import re
import sys
import tempfile
import unittest

import gi
import yaml

gi.require_version('Safeguard', '1')
from gi.repository import GLib, Safeguard  # noqa: E402  (the version comes first)

ROOT = pathlib.Path(sys.argv.pop(1))
SCHEMA = json.loads((ROOT / 'src' / 'packs' / 'safeguard-pack.schema.json').read_text())
FOLDERS = ('tests/policy/packs', 'tests/partnerships', 'tests/conformance/packs', 'examples/overlay', 'src/packs')
# What decides nothing by itself, by definition and key of the schema, and why.
TOLD = {
    'words for people: another wording is no difference':
        r'.+\.(name|title|note|because|says|ask|help|goes-to)|immediate-risk\.route|fund-reserve\.purpose|names\..+'
        r'|fund-contributor\.successor|fund-successor\.from'
        r'|pack\.documents|sunset\.what|vote\.about|duty(-told)?\.(agreement|by|do|family|headline|short|steps|who|why)'
        r'|incident-act\.(anywhere|by|do|who)|further-step\.(do|who)|field\.(follow-up|once-for-each)\.do'
        r'|(first-screen|first-screen-step|screen-step|timescale-screen|timescale-words)\..+'
        r'|duty-step\.(?!counts-from).+|known-wording\..+'
        r'|pack\.partnership|level\.(assessment|contact)|thresholds\.unnumbered-levels'
        r'|sign-advice\.(family|steps)|sign-prompt\.(do|headline)|act\.(to-)?do|stage\.do|decides\.by|fund-tie\.says'
        r'|(pack|reviews|thresholds|escalation|governance)\.(names|steps|families|first-screens|event-names'
        r'|timescale-words|order-of-questions)|timescale\.(applies-to|at-once|at-once-by|first-screen)',
    'the labels and layout of a checklist, which change no due date':
        r'pack\.(record-steps.*|task-outcomes.*)|review-step\.(do|done|who|headline|short|why|same-as|order|in-summary)'
        r'|review-step\.(comes-first|milestone|essential|hidden-after|makes-safe|before-family|why-after|whole-plan)'
        r'|review-step\.(also-overdue|done-by-vote|rests-on-vote|after-headline)',
    'how a step of the advice is tracked; its duty is compared, with its urgency and timescales':
        r'duty-step\.(done-by|ended-by|urgency|office-hours|outlasts-closure)',
    'what a form offers and what is shown with a level, which change no response':
        r'indicator-topic\.(part|asks)|indicator\.step|thresholds\.levels-note',
    'where it stands, and who has read that':
        r'.+\.(cite|verified|checked)|(citation|source|section|paragraph|left-out|status|in-part|endorsed)\..+'
        r'|pack\.(sources|status|reasons|duty-sources)|duty-source\..+|thresholds\.summary-of',
    'by what a rule is known, found or grouped': r'.+\.(id|also|group)|harm\.(social-care|family)|actor\.council',
    'which edition answers, and on which days; not what it decides':
        r'pack\.(safeguard-pack|needs-library|area|in-force|published|replaced|overlays|beside|earlier-editions)'
        r'|(in-force|replaced)\..+',
    'a rule that is switched off is compared as one that is not there': r'.+\.off',
    'a reading that does not bind is told beside the one that does':
        r'timescale(-reading|-changes)\..+|timescale\.readings',
    'compared by the rules that name it, or that it names':
        r'pack\.(actors|facts)|(substitutes|two-seats)\.gap'
        r'|(checklist-test|criterion|decision-row|level-row|risk-row)\.(gap|readings)',
    'expanded into other keys, which are compared': r'pack\.adopts|(adopts|short-group)\..+',
    'the layout of a document, and the title of a table':
        r'pack\.record-documents|(record-document|document-section)\..+|(act|partnership-event)\.table',
    'compared as written, whatever the key: see test_casework': r'casework(-[a-z]+)?\..+',
    'there is one way': r'level-table\.pick',
}
TYPES = {'object': dict, 'array': list, 'string': (str, int), 'boolean': bool, 'integer': int, 'number': (int, float)}
LEFT_OUT = object()
Place = collections.namedtuple('Place', 'pack holder key schema')


def typed(value):
    """What the reader takes a value for: truth, a whole number, or text."""
    if isinstance(value, dict):
        return {key: typed(item) for key, item in value.items()}
    if isinstance(value, list):
        return [typed(item) for item in value]
    if value in ('true', 'false'):
        return value == 'true'
    return int(value) if re.fullmatch('0|-?[1-9][0-9]{0,14}', value) else value


def target(schema, name):
    """A part of the schema behind its references, and the definition that it is of."""
    while '$ref' in schema:
        path = schema['$ref'].split('/')[1:]
        schema = SCHEMA
        for step in path:
            schema = schema[step]
        name = path[1] if len(path) == 2 else name
    return schema, name


def fits(schema, value):
    """Whether a value can be what this part describes: enough to choose among alternatives."""
    if isinstance(schema, bool):
        return schema
    schema, _name = target(schema, None)
    if 'anyOf' in schema and 'type' not in schema:
        return any(fits(one, value) for one in schema['anyOf'])
    if 'enum' in schema:
        return value in schema['enum']
    kinds = schema.get('type', list(TYPES))
    if not any(isinstance(value, TYPES[kind]) for kind in ([kinds] if isinstance(kinds, str) else kinds)):
        return False
    if isinstance(value, list):
        return all(fits(schema.get('items', True), item) for item in value)
    if not isinstance(value, dict):
        return True
    others = schema.get('additionalProperties', True)
    return all(key.startswith('x-') or fits(schema.get('properties', {}).get(key, others), item)
               for key, item in value.items())


def shape(schema, name, value):
    """The same as target, and of several alternatives the one that the value is."""
    schema, name = target(schema, name)
    if 'properties' in schema or 'anyOf' not in schema:
        return schema, name
    return target(next((one for one in schema['anyOf'] if fits(one, value)), {}), name)


def walk(schema, name, value):
    """("timescale.limit", the map that holds it, the key there, its schema) of all that a value holds."""
    if schema is True:
        return
    schema, name = shape(schema, name, value)
    if isinstance(value, list):
        for item in value:
            yield from walk(schema.get('items', True), name, item)
    elif isinstance(value, dict):
        for key, item in value.items():
            inside = schema.get('properties', {}).get(key)
            if inside is not None:
                yield f'{name}.{key}', value, key, inside
                yield from walk(inside, f'{name}.{key}', item)
            else:
                yield from walk(schema.get('additionalProperties', True) or True, name, item)


def keys_of(schema, name):
    """Every key of a definition, and of the maps that have no definition of their own."""
    if isinstance(schema, dict):
        for key, inside in schema.get('properties', {}).items():
            yield f'{name}.{key}'
            yield from keys_of(inside, f'{name}.{key}')
        for inside in (schema.get('items'), schema.get('additionalProperties'), *schema.get('anyOf', ())):
            yield from keys_of(inside, name)


def all_keys():
    yield from keys_of(SCHEMA, 'pack')
    for name, definition in SCHEMA['$defs'].items():
        yield from keys_of(definition, name)


def is_told(key):
    return any(re.fullmatch(pattern, key) for pattern in TOLD.values())


class Differences(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.catalogue = Safeguard.Catalogue.new(None)
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.file = pathlib.Path(folder.name, 'pack.json')
        cls.places, cls.firsts = collections.defaultdict(list), {}
        for folder in FOLDERS:
            for path in sorted((ROOT / folder).glob('*.yaml'), reverse=True):
                text = path.read_text()
                if re.search('^safeguard-pack:', text, re.M):
                    pack = typed(yaml.load(text, Loader=getattr(yaml, 'CBaseLoader', yaml.BaseLoader)))  # nosec
                    for key, *place in walk(SCHEMA, 'pack', pack):
                        cls.places[key].append(Place(pack, *place))

    def read(self, pack):
        """None where it cannot be read."""
        self.file.write_text(json.dumps(pack))
        try:
            return self.catalogue.read_policy(str(self.file), None)
        except GLib.Error:
            return None

    def first(self, pack):
        if pack['id'] not in self.firsts:
            self.firsts[pack['id']] = self.read(pack)
        return self.firsts[pack['id']]

    def others(self, key, place):
        """What else could stand there, what most likely fits first."""
        value = place.holder[place.key]
        schema = shape(place.schema, None, value)[0]
        if isinstance(value, bool):
            yield not value
        elif isinstance(value, int):
            yield from (value + 1, value - 1)
        yield from (one for one in schema.get('enum', ()) if one != value)
        yield from ([one] for one in schema.get('items', {}).get('enum', ()) if [one] != value)
        if isinstance(value, str) and re.fullmatch('20[0-9]{2}-[0-9]{2}-[0-9]{2}', value):
            yield value[:-2] + ('11' if value[-2:] != '11' else '12')
        if isinstance(value, list) and len(value) > 1:
            yield from (value[1:], value[:-1])
        if isinstance(value, dict) and 'properties' not in schema and len(value) > 1:
            yield dict(list(value.items())[:-1])
        if isinstance(value, dict):
            yield from ({**value, inside: number - 1} for inside, number in value.items() if isinstance(number, int))
        if key == 'field.once-for-each.in':
            fields = (other.holder[other.key] for other in self.places['act.fields'] if other.pack is place.pack)
            yield from (name for names in fields if value in names for name in names if name != value)
        yield LEFT_OUT
        said = [other.holder[other.key] for other in self.places[key]
                if other.pack is place.pack or not isinstance(value, (dict, list))]
        yield from {json.dumps(one): one for one in said if one != value}.values()
        # Whom a condition names: somebody else whom another one of the pack names.
        for other in self.places if key.startswith(('condition.', 'members-of.')) else ():
            if other.startswith(('condition.', 'members-of.')):
                yield from (one.holder[one.key] for one in self.places[other] if one.pack is place.pack)

    def tells(self, key, place):
        """Whether comparing tells one of the changes that can be read."""
        first, before = self.first(place.pack), dict(place.holder)
        for other in itertools.islice(self.others(key, place) if first else (), 40):
            if other is LEFT_OUT:
                del place.holder[place.key]
            else:
                place.holder[place.key] = copy.deepcopy(other)
            second = self.read(place.pack)
            place.holder.clear()
            place.holder.update(before)
            if second and len(Safeguard.PolicyDiff.new(first, second).get_differences()):
                return True
        return False

    def chosen(self, key):
        """Some of the places where it stands, of each pack a few."""
        seen = collections.Counter()
        for place in self.places[key]:
            seen[place.pack['id']] += 1
            if seen[place.pack['id']] <= 4:
                yield place

    def test_what_decides_is_told(self):
        for key in sorted({key for key in all_keys() if not is_told(key)}):
            with self.subTest(key):
                self.assertTrue(self.places[key], 'no pack holds it: wrenford-2024.yaml is there for that')
                self.assertTrue(any(self.tells(key, place) for place in itertools.islice(self.chosen(key), 12)))

    def test_casework(self):
        pack = next(place.pack for place in self.places['pack.casework'] if place.pack['id'] == 'wrenford-2024')
        visit = pack['casework']['steps']['plan-visit']
        for rules, expected in (({'steps': {'plan-visit': visit | {'do': 'Go and see the child.'}}}, []),
                                ({'steps': {'plan-visit': {'suggests': '1 week'}}}, ['steps.plan-visit.suggests']),
                                (pack['casework'] | {'terms': {'carers-change': ['born']}}, ['terms.carers-change'])):
            found = Safeguard.PolicyDiff.new(self.first(pack), self.read(pack | {'casework': rules})).get_differences()
            self.assertEqual([one.get_rule() for one in found], ['casework.' + path for path in expected])

    def test_each_exception_is_a_key(self):
        for reason, pattern in TOLD.items():
            self.assertTrue(any(re.fullmatch(pattern, key) for key in all_keys()), reason)


if __name__ == '__main__':
    unittest.main()

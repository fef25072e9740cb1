# SPDX-License-Identifier: LGPL-2.1-or-later
"""The schema of packs and the check of packs ask for the same keys.

Of each kind of key one that stands in a pack is left out. What an editor marks then, by the schema, the check
complains of, and the other way about.

Usage: test_required.py SOURCE-ROOT
With SAFEGUARD_SLOW set each kind of key; else those that the schema names as required.
"""
import copy
import functools
import json
import operator
import os
import pathlib
import tempfile
import unittest

import gi
import jsonschema

gi.require_version('Safeguard', '1')
from gi.repository import Safeguard  # noqa: E402  (the version comes first)

import test_schema  # noqa: E402  (it takes the root from the command line)

SCHEMA = test_schema.SCHEMA
ROOT = test_schema.ROOT
VALIDATOR = jsonschema.Draft202012Validator(SCHEMA)
SLOW = os.environ.get('SAFEGUARD_SLOW')
FRAME = {'safeguard-pack', 'id', 'area', 'overlays', 'in-force', 'sources'}
# What the check calls a key that is missing.
MISSING = {'missing-key', 'no-citation'}
# What it says of a map that is empty without the key, or has another that needs it.
INCOMPLETE = {'wrong-value'}

# In a layer of its own, or in a lower one: no file shows whether it is missing.
OF_ANY_LAYER = {('attendance', 'cite'), ('ladder', 'by-reference'), ('risks', 'cite')}


def resolve(reference):
    return functools.reduce(operator.getitem, reference.split('/')[1:], SCHEMA)


def fits(part, value):
    """Whether the value can be this: by its type, and by its keys."""
    part = resolve(part['$ref']) if '$ref' in part else part
    if 'type' not in part:
        return any(fits(kind, value) for kind in part.get('anyOf', ()))
    kinds = {dict: 'object', list: 'array', str: 'string'}
    return kinds.get(type(value), 'plain') in part['type'] and (
        not isinstance(value, dict) or part.get('additionalProperties') is not False
        or set(value) <= set(part['properties']))


def required(part):
    """The keys that are asked for in any case, or where another is missing."""
    return {key for kind in (part, *part.get('anyOf', ())) for key in kind.get('required', ())}


def keys(part, name, value, place=(), asked=frozenset()):
    """(name of the part, key, whether it is asked for, its place in the pack) of everything in the value."""
    asked = asked | required(part)
    if '$ref' in part:
        yield from keys(resolve(part['$ref']), part['$ref'].rpartition('/')[2], value, place, asked)
    for kind in part.get('anyOf', ()):
        if set(kind) != {'required'} and fits(kind, value):
            yield from keys(kind, name, value, place, asked)
            break
    if isinstance(value, dict):
        for key, inside in value.items():
            known = part.get('properties', {})
            if key in known:
                yield name, key, key in asked, (*place, key)
            below = known.get(key, part.get('additionalProperties'))
            if isinstance(below, dict):
                yield from keys(below, f'{name}.{key}' if key in known else name, inside, (*place, key))
    elif isinstance(value, list) and 'items' in part:
        for position, inside in enumerate(value):
            yield from keys(part['items'], name, inside, (*place, position))


def without(value, place):
    value = copy.deepcopy(value)
    del functools.reduce(operator.getitem, place[:-1], value)[place[-1]]
    return value


class Required(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.catalogue = Safeguard.Catalogue.new(None)
        cls.folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.folder.cleanup)
        cls.seen = set(OF_ANY_LAYER)

    def complaints(self, pack):
        path = pathlib.Path(self.folder.name, 'pack.yaml')
        path.write_text(json.dumps(pack))
        return {(issue.code.value_nick, issue.path, issue.message) for issue in self.catalogue.check_pack(str(path))}

    def compare(self, path):
        pack = test_schema.load(path.read_text())
        # How a time limit is told is read with the edition that has it.
        pack.pop('timescale-words', None)
        before = self.complaints(pack)
        for name, key, is_required, place in keys(SCHEMA, 'pack', pack):
            if (name, key) in self.seen or not (SLOW or is_required):
                continue
            self.seen.add((name, key))
            less = without(pack, place)
            marked = not VALIDATOR.is_valid({top: held for top, held in less.items() if top in {*FRAME, place[0]}})
            with self.subTest(path.name, place=place):
                codes = {code for code, *_where in self.complaints(less) - before}
                self.assertEqual(marked, bool(codes & (MISSING | INCOMPLETE if marked else MISSING)), codes)

    def test_packs(self):
        for path in (ROOT / 'tests' / 'partnerships' / 'mereshire-2024.yaml',
                     *sorted(ROOT.glob('src/packs/*20??.yaml'), key=lambda path: path.stat().st_size),
                     ROOT / 'src' / 'packs' / 'england-duties.yaml',
                     ROOT / 'src' / 'packs' / 'bank-holidays-england-and-wales.yaml'):
            self.compare(path)
        self.assertGreater(len(self.seen), 130)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes one small mistake at a time in the national packs or the model, and lists those that no test here notices.

The changed pack is loaded from a temporary folder, so nothing is compiled and no source file changes. The questions
still come from the real packs. A mistake that the library rejects on loading is not counted.
"""
import argparse
import contextlib
import ctypes
import multiprocessing
import os
import random
import re
import resource
import sys
import tempfile
import unittest
from datetime import date, timedelta
from pathlib import Path
from typing import NamedTuple

import snapshot
import test_sources
import yaml
from ask_thresholds import seen
from library import ADOPTED, EDITIONS, FILES, PACKS, Library, Loader, read_pack

# Wording, citations and the description of the pack itself are not rules.
NOT_RULES = {'safeguard-pack', 'needs-library', 'published', 'replaced', 'sources', 'status', 'cite', 'verified',
             'definitions', 'commitments', 'documents', 'event-names', 'timescale-words', 'first-screen',
             'first-screens', 'names', 'also', 'gaps'}
# The keys whose value is one of several ids. A mistake uses another id that the same key has elsewhere.
CHOICES = {'response', 'fact', 'urgency', 'tell-family', 'holder', 'starts', 'met-by', 'falls-away-with', 'done-by',
           'ended-by', 'clock', 'enters', 'then', 'to', 'body', 'agency', 'class', 'force', 'duty', 'when', 'unless'}
ID = re.compile(r'[a-z][a-z0-9/*-]*')
OPPOSITES = {'true': 'false', 'false': 'true', 'any': 'all', 'all': 'any', 'absent': 'present'}
REJECTED = 'the packs do not load'


class Site(NamedTuple):
    """A place for a mistake: a value to change, or a list and the position of an item to drop."""
    file: Path
    keys: tuple
    node: yaml.Node
    index: int = -1


def is_number(text):
    return re.fullmatch(r'\d+(\+|-\d+| [a-z ]+)?|\d{4}-\d\d-\d\d', text) and len(text) < 20


def is_id(node):
    return isinstance(node, yaml.ScalarNode) and ID.fullmatch(node.value)


def find_sites(file, node, keys, visited):
    if id(node) in visited:  # An alias is the same text as its anchor.
        return
    visited.add(id(node))
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            if key.value in ('any', 'all') and len(value.value) > 1:
                yield Site(file, keys, key)
            if key.value not in NOT_RULES and not key.value.startswith('x-'):
                yield from find_sites(file, value, (*keys, key.value), visited)
    elif isinstance(node, yaml.SequenceNode):
        for index, child in enumerate(node.value):
            if is_id(child) and len(node.value) > 1:
                yield Site(file, keys, node, index)
            elif not is_id(child):
                names = [value.value for key, value in child.value if key.value == 'id'] \
                    if isinstance(child, yaml.MappingNode) else []
                yield from find_sites(file, child, (*keys, *names), visited)
    elif is_number(node.value) or node.value in OPPOSITES or (keys[-1] in CHOICES and is_id(node)):
        yield Site(file, keys, node)


def choose_mistake(site, sites, rng):
    """Returns the node's wrong value and a description, or None if there is no other value to try."""
    old = site.node.value
    if site.index >= 0:
        return old[:site.index] + old[site.index + 1:], f'without {old[site.index].value}'
    step = rng.choice((-1, 1))
    if old in OPPOSITES:
        new = OPPOSITES[old]
    elif re.fullmatch(r'\d{4}-\d\d-\d\d', old):
        new = str(date.fromisoformat(old) + timedelta(step))
    elif is_number(old):
        number = rng.choice(list(re.finditer(r'\d+', old)))
        new = f'{old[:number.start()]}{abs(int(number[0]) + step)}{old[number.end():]}'
    else:
        others = {other.node.value for other in sites
                  if (other.file, other.keys[-1]) == (site.file, site.keys[-1]) and is_id(other.node)}
        others -= {old, *OPPOSITES}
        if not others:
            return None
        new = rng.choice(sorted(others))
    return new, f'{new} instead of {old}'


@contextlib.contextmanager
def changed(node, value):
    old, node.value = node.value, value
    try:
        yield
    finally:
        node.value = old


def check_loading(library):
    """Raises an error, or aborts, if the library rejects the packs."""
    for setting in EDITIONS:
        library.ask(setting, 'policy-show')
    for kind, event in ('process', {'type': 'opened', 'process': 'training'}), ('concern', seen('missing/overnight')):
        library.record(ADOPTED, kind, [event], brief=True)


def run_tests(words, reached):
    """Sends the name of each test before running it, and None if all pass. The likeliest snapshots come first."""
    def closeness(name):
        return max((index for index, word in enumerate(words) if word in snapshot.FILES[name][1].split()), default=-1)

    os.dup2(os.open(os.devnull, os.O_WRONLY), 2)  # A wrong pack is expected to cause errors.
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    library = Library()
    check_loading(library)
    for name in sorted(snapshot.FILES, key=closeness, reverse=True):
        reached.put(name)
        if snapshot.differs(library, name):
            return
    reached.put('sources')
    if unittest.defaultTestLoader.loadTestsFromModule(test_sources).run(unittest.TestResult()).wasSuccessful():
        reached.put(None)


def find_failure(words=()):
    """The name of the first test that fails, REJECTED or None. The library keeps its packs, so this forks."""
    context = multiprocessing.get_context('fork')
    reached, last = context.SimpleQueue(), REJECTED
    process = context.Process(target=run_tests, args=(words, reached))
    process.start()
    process.join()
    while not reached.empty():
        last = reached.get()
    return last


def save(tree, path):
    path.write_text(yaml.serialize(tree, Dumper=yaml.CSafeDumper, allow_unicode=True), encoding='utf-8')


def try_mistakes(folder, seed):
    """Yields the description of each mistake, and the test that catches it or None."""
    trees = {file: yaml.compose(file.read_text(encoding='utf-8'), Loader) for file in FILES}
    for file, tree in trees.items():
        read_pack(file.stem)  # Each forked process would otherwise read it again.
        save(tree, folder / file.name)
    if failure := find_failure():
        sys.exit(f'The tests fail with no mistake ({failure}). Run ./run test --suite rules to see why.')
    sites = [site for file, tree in trees.items() for site in find_sites(file, tree, (), set())]
    rng = random.Random(seed)
    for site in rng.sample(sites, len(sites)):
        if not (mistake := choose_mistake(site, sites, rng)):
            continue
        with changed(site.node, mistake[0]):
            save(trees[site.file], folder / site.file.name)
        if (failure := find_failure((site.file.stem, *site.keys))) != REJECTED:
            place = f'{site.file.relative_to(PACKS)}:{site.node.start_mark.line + 1} {"/".join(site.keys)}'
            yield f'{place}: {mistake[1]}', failure
        save(trees[site.file], folder / site.file.name)


def main():
    parser = argparse.ArgumentParser(prog='./run mutate', description=__doc__)
    parser.add_argument('seed', type=int, nargs='?', default=random.randrange(100000), help='default: a new one')
    parser.add_argument('count', type=int, nargs='?', default=50, help='how many mistakes to make (default: 50)')
    options = parser.parse_args()
    if options.count < 1:
        parser.error('the count must be at least 1')
    ctypes.CDLL(os.environ['CHANGED_PACKS_MODULE'], ctypes.RTLD_GLOBAL)
    caught = tried = 0
    with tempfile.TemporaryDirectory() as folder:
        os.environ['CHANGED_PACKS'] = folder
        for _, (mistake, test) in zip(range(options.count), try_mistakes(Path(folder), options.seed)):
            tried, caught = tried + 1, caught + bool(test)
            print(f'caught by {test}: {mistake}' if test else f'SURVIVED: {mistake}', flush=True)
    print(f'{caught} of {tried} caught, with the seed {options.seed}')
    return int(10 * caught < 9 * tried)


if __name__ == '__main__':
    sys.exit(main())

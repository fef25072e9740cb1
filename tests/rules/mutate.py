# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes one small mistake at a time in the national packs, the model or the defaults, and lists those not caught.

The changed pack is loaded from a temporary folder, so nothing is compiled and no source file changes. The questions
still come from the real packs. A mistake that the library rejects on loading is not counted.
"""
import argparse
import contextlib
import ctypes
import functools
import multiprocessing
import os
import random
import re
import resource
import shutil
import sys
import tempfile
import unittest
from datetime import date, timedelta
from pathlib import Path
from typing import NamedTuple

import ask_lists
import snapshot
import test_defaults
import test_incident_rules
import test_list_rules
import test_sources
import yaml
from ask_thresholds import seen
from library import ADOPTED, DEFAULTS, EDITIONS, FILES, PACKS, Library, Loader, read_pack

# Wording, citations and the description of the pack itself are not rules.
NOT_RULES = {'safeguard-pack', 'needs-library', 'published', 'replaced', 'sources', 'status', 'cite', 'verified',
             'definitions', 'commitments', 'documents', 'event-names', 'timescale-words', 'first-screen',
             'first-screens', 'names', 'also', 'gaps'}
LAYOUTS = ('advice-review', 'rules-document')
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
    elif keys[-1] == 'order':  # These are spaced apart, so a change of one does nothing.
        return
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


def is_default(name):
    return any(file.stem == name for file in DEFAULTS)


def check_loading(library, editions):
    """Raises an error, or aborts, if the library rejects the packs."""
    for setting in editions:
        library.ask(setting, 'policy-show')
    for kind, event in (('process', {'type': 'opened', 'process': 'training'}), ('concern', seen('missing/overnight')),
                        ('incident', {'type': 'facts', 'overdose': 'yes'})):
        library.record(ADOPTED, kind, [event], brief=True)
    # The library checks all the default casework rules only if an overlay adds to them.
    if any(severity == 'error' for _, severity in ask_lists.check('1.7', {'terms': {'ours': ['paused']}})):
        raise ValueError(REJECTED)


def module_fails(module):
    return not unittest.defaultTestLoader.loadTestsFromModule(module).run(unittest.TestResult()).wasSuccessful()


def list_tests(library, words):
    """For a file's name and a rule's keys, yields each test's name and a function that is true if it fails.

    The likeliest come first.
    """
    def closeness(about):
        return max((index for index, word in enumerate(words) if word in about), default=-1)

    if is_default(words[0]):
        sections = [(name, section) for name, listed in snapshot.SECTIONS.items() for section in listed()]
        tests = [(closeness(section.about), f'{name} ({section.title})',
                  functools.partial(snapshot.section_differs, name, section)) for name, section in sections]
        # These are quick, so only the questions about the same part of the file come before them.
        tests += [(0.5, f'{module.__name__}.py', functools.partial(module_fails, module))
                  for module in (test_defaults, test_list_rules, test_incident_rules)]
        yield from ((name, fails) for rank, name, fails in sorted(tests, key=lambda test: -test[0]) if rank >= 0)
    else:
        for name in sorted(snapshot.FILES, key=lambda name: -closeness(snapshot.FILES[name][1].split())):
            yield name, functools.partial(snapshot.differs, library, name)
        yield 'sources', functools.partial(module_fails, test_sources)


def run_tests(words, only, reached):
    """Sends the name of each test before running it, and None if all pass."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), 2)  # A wrong pack is expected to cause errors.
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    library = Library()
    check_loading(library, () if is_default(words[0]) else EDITIONS)
    for name, fails in list_tests(library, words):
        reached.send(name)
        if only in (None, name) and fails():
            return
    reached.send(None)


def find_failure(words, only=None):
    """The name of the first test that fails, REJECTED or None. The library keeps its packs, so this forks."""
    context = multiprocessing.get_context('fork')
    (reader, writer), last = context.Pipe(duplex=False), REJECTED
    process = context.Process(target=run_tests, args=(words, only, writer))
    process.start()
    writer.close()
    with reader, contextlib.suppress(EOFError):  # The process has ended.
        while True:
            last = reader.recv()
    process.join()
    return last


def save(tree, path):
    path.write_text(yaml.serialize(tree, Dumper=yaml.CSafeDumper, allow_unicode=True), encoding='utf-8')


def try_mistakes(folder, files, seed):
    """Yields the description of each mistake, and the test that catches it or None."""
    trees = {file: yaml.compose(file.read_text(encoding='utf-8'), Loader) for file in files}
    for file in FILES + DEFAULTS:
        read_pack(file.stem)  # Each forked process would otherwise read it again.
        shutil.copy(file, folder)
    for list_sections in snapshot.SECTIONS.values():
        list_sections()
    if find_failure(('',), only='nothing'):
        sys.exit('The packs do not load. Run ./run test --suite rules to see why.')
    sites = [site for file, tree in trees.items() for site in find_sites(file, tree, (), set())]
    rng, passing = random.Random(seed), {None}
    for site in rng.sample(sites, len(sites)):
        if not (mistake := choose_mistake(site, sites, rng)):
            continue
        with changed(site.node, mistake[0]):
            save(trees[site.file], folder / site.file.name)
        words = (site.file.stem, *site.keys)
        failure = find_failure(words)
        shutil.copy(site.file, folder)
        if failure == REJECTED:
            continue
        if failure not in passing and find_failure(words, only=failure):
            sys.exit(f'A test fails with no mistake: {failure}. Run ./run test --suite rules to see why.')
        passing.add(failure)
        place = f'{site.file.relative_to(PACKS)}:{site.node.start_mark.line + 1} {"/".join(site.keys)}'
        yield f'{place}: {mistake[1]}', failure


def main():
    parser = argparse.ArgumentParser(prog='./run mutate', description=__doc__)
    parser.add_argument('seed', type=int, nargs='?', default=random.randrange(100000), help='default: a new one')
    parser.add_argument('count', type=int, nargs='?', default=50, help='how many mistakes to make (default: 50)')
    parser.add_argument('--only', default='', metavar='PATH', help='the start of a path in src/packs, such as defaults')
    options = parser.parse_args()
    if options.count < 1:
        parser.error('the count must be at least 1')
    files = [file for file in FILES + DEFAULTS
             if file.stem not in LAYOUTS and str(file.relative_to(PACKS)).startswith(options.only)]
    if not files:
        parser.error(f'no file of rules starts with {options.only}. Use england, models or defaults')
    ctypes.CDLL(os.environ['CHANGED_PACKS_MODULE'], ctypes.RTLD_GLOBAL)
    caught = tried = 0
    with tempfile.TemporaryDirectory() as folder:
        os.environ['CHANGED_PACKS'] = folder
        for _, (mistake, test) in zip(range(options.count), try_mistakes(Path(folder), files, options.seed)):
            tried, caught = tried + 1, caught + bool(test)
            print(f'caught by {test}: {mistake}' if test else f'SURVIVED: {mistake}', flush=True)
    print(f'{caught} of {tried} caught, with the seed {options.seed}')
    return int(10 * caught < 9 * tried)


if __name__ == '__main__':
    sys.exit(main())

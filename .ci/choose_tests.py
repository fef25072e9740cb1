#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Finds the tests that some names stand for, and what must be built to run them.

Usage: choose_tests.py tests|targets BUILD-FOLDER NAME... [MESON-OPTION...]

A name is a group in tests/groups.toml, or else a test. It prints one test or one Ninja target per line.
It leaves out what the options --suite and --no-suite would, because newer versions of Meson reject those names.
"""
import argparse
import json
import os
import pathlib
import sys
import tomllib
from fnmatch import fnmatchcase
from itertools import takewhile
from typing import Any

GROUPS = pathlib.Path(__file__).resolve().parent.parent / 'tests' / 'groups.toml'
# Every test runs with this clock, although it does not name it.
CLOCK = 'tests/clock/test-clock.so'

Test = dict[str, Any]


class NoSuchTest(Exception):
    """A name is not a group, and no test has it."""


def read_groups() -> dict[str, list[str]]:
    return tomllib.loads(GROUPS.read_text(encoding='utf-8'))


def introspect(folder: str, what: str) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = json.loads(
        pathlib.Path(folder, 'meson-info', f'intro-{what}.json').read_text(encoding='utf-8'))
    return found


def suites(test: Test) -> set[str]:
    return {name.partition(':')[2] for name in test['suite']}


def members(entry: str, tests: list[Test], groups: dict[str, list[str]]) -> set[str]:
    """The names of the tests that one entry of a group stands for."""
    kind, _, name = entry.partition(':')
    if kind == 'group':
        return group(name, tests, groups)
    if kind == 'suite':
        return {test['name'] for test in tests if name in suites(test)}
    return {test['name'] for test in tests if fnmatchcase(test['name'], entry)}


def group(name: str, tests: list[Test], groups: dict[str, list[str]]) -> set[str]:
    found: set[str] = set()
    for entry in groups[name]:
        if entry.startswith('not '):
            found -= members(entry.removeprefix('not '), tests, groups)
        else:
            found |= members(entry, tests, groups)
    # These can need packages that ./run test does not install.
    return found - members('suite:extended', tests, groups)


def choose(names: list[str], tests: list[Test]) -> list[Test]:
    groups = read_groups()
    chosen: set[str] = set()
    for name in names:
        found = group(name, tests, groups) if name in groups else members(name, tests, groups)
        if not found:
            raise NoSuchTest(name)
        chosen |= found
    return [test for test in tests if test['name'] in chosen]


def in_suites(tests: list[Test], options: list[str]) -> list[Test]:
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument('--suite', action='append', default=[])
    parser.add_argument('--no-suite', action='append', default=[])
    given, _ = parser.parse_known_args(options)
    return [test for test in tests
            if suites(test).isdisjoint(given.no_suite) and (not given.suite or suites(test) & set(given.suite))]


def targets(folder: str, tests: list[Test]) -> list[str]:
    needed = {target for test in tests for target in test['depends']}
    paths = {target['id']: os.path.relpath(target['filename'][0], os.path.realpath(folder))
             for target in introspect(folder, 'targets')}
    return [path for target, path in paths.items() if target in needed or path == CLOCK]


def main(wanted: str, folder: str, *arguments: str) -> None:
    names = list(takewhile(lambda argument: not argument.startswith('-'), arguments))
    try:
        tests = in_suites(choose(names, introspect(folder, 'tests')), list(arguments[len(names):]))
    except NoSuchTest as name:
        sys.exit(f'run: no such test: {name}. Name a subject, a module or another group from tests/groups.toml. '
                 f'To list the tests, run: meson test -C {folder} --setup everything --list')
    if not tests:
        sys.exit('run: this command leaves out all the tests that you named')
    for line in targets(folder, tests) if wanted == 'targets' else [test['name'] for test in tests]:
        print(line)


if __name__ == '__main__':
    main(*sys.argv[1:])

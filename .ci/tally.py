#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Counts what Meson's own test logs say, in one closing line.

Usage: tally.py [--slowest] TESTLOG.JSON...

What is counted is the Meson test: one program, however many cases it runs
inside. A program that ran no case at all counts as skipped only when it said
so itself. What a failed one printed is told again at the end, where it is
looked for. Exits 1 when anything failed, or when nothing passed.
With --slowest, the ten slowest tests are listed just above the closing line.
"""
import json
import os
import sys

PASSED = {'OK', 'EXPECTEDFAIL'}
SKIPPED = {'SKIP'}


def results(paths):
    for path in paths:
        if not os.path.exists(path):
            yield {'name': path, 'result': 'NOT THERE'}
            continue
        with open(path, encoding='utf-8') as log:
            for line in log:
                if line.strip():
                    yield json.loads(line)


def last_words(test, most=40):
    """What a test printed, to both streams: from its first case that failed, or else its last lines."""
    lines = (test.get('stdout') or '').splitlines() + (test.get('stderr') or '').splitlines()
    first = next((i for i, line in enumerate(lines) if line.lstrip().startswith('not ok ')), None)
    if first is not None and first < len(lines) - most:
        lines = lines[first:first + most]
    return [f'  {line}' for line in lines[-most:]]


def print_slowest(tests, most=10):
    slowest = sorted((test for test in tests if 'duration' in test), key=lambda test: -test['duration'])[:most]
    if slowest:
        print('The slowest tests:')
        for test in slowest:
            print(f'{test["duration"]:7.1f} s  {test["name"].rpartition(" / ")[2]}')


def main(arguments):
    tests = list(results(path for path in arguments if path != '--slowest'))
    passed = failed = skipped = 0
    for test in tests:
        name, result = test['name'], test['result']
        if result in PASSED:
            passed += 1
        elif result in SKIPPED:
            skipped += 1
            print(f'skipped: {name}')
        else:
            failed += 1
            print(f'{result.lower()}: {name}', *last_words(test), sep='\n')
    if '--slowest' in arguments:
        print_slowest(tests)
    print(f'{passed} passed, {failed} failed, {skipped} skipped')
    return 1 if failed or not passed else 0


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))

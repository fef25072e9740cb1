# SPDX-License-Identifier: LGPL-2.1-or-later
"""Calls every public function with valid arguments, and then with one ordinary bad value at a time.

Usage: test_every_function.py [--verbose] [--here CASE] [NAME...]

The functions come from the introspection data, so a new one is tried without any change here. A function fails if
it is never reached, only ever gives an error, crashes, hangs or aborts. It also fails if its result is not owned as
its annotation says, or if data makes it log a critical. A critical is allowed for a programmer's error, such as an
index past the end.

NAME limits the run to the functions whose names contain it. --here runs one numbered case in this process, for gdb.
"""
import argparse
import base64
import collections
import functools
import json
import os
import pathlib
import re
import resource
import shutil
import signal
import sys
import tempfile
import warnings

from bad_values import MISUSE
from calling import ANSWERED, CAREFUL, NOTE, REACHED
from cases import cases_of, field_cases, property_cases
from introspected import FUNCTIONS, SYMBOLS, TYPE_FUNCTIONS
from library import LIBRARY, ROOT, S, SCRATCH
from pool import build_pool
from using import sorts
from valid_values import WORLDS, World, content, written

HANG = 5  # seconds of processor time for one call and the use of its result
FAULTS = {'crash': 'Crashes', 'abort': 'Aborts', 'hang': 'Hangs',
          'critical': 'Criticals caused by data, or from inside the library',
          'text': 'Results that are not UTF-8, or not JSON', 'annotation': 'Wrong annotations',
          'allowed': "Criticals for a programmer's error, which are allowed"}


def in_child(cases, skipped, log):
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    resource.setrlimit(resource.RLIMIT_AS, (3 << 30, 3 << 30))
    errors = os.open('stderr', os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND)
    os.dup2(errors, 2)
    count = 0
    for number, (label, sort, case) in enumerate(cases()):
        if number in skipped or number < max(skipped, default=0) and not label.startswith('valid'):
            continue
        NOTE[:8], NOTE[72:400] = b'%8d' % number, f'{sort} {label}'.encode()[:328].ljust(328)
        signal.setitimer(signal.ITIMER_PROF, HANG)
        signal.alarm(120)
        CAREFUL.clear()
        case()
        count = number + 1
        said = os.pread(errors, 4000, 0).decode(errors='replace').strip()
        if said:
            os.ftruncate(errors, 0)
            print(json.dumps(['said', number, label, sort, said]), file=log, flush=True)
    print(json.dumps(['done', count, sorted(REACHED), sorted(ANSWERED)]), file=log, flush=True)


def sweep(name, cases):
    """Gives the number of cases, and the faults as (sort, cause, label, number). After a crash, a new child goes on."""
    skipped, faults, count = set(), {}, 0
    while len(skipped) < 60:
        with tempfile.TemporaryFile('w+') as log:
            sys.stdout.flush()
            child = os.fork()
            if child == 0:
                try:
                    REACHED.clear()
                    in_child(cases, skipped, log)
                except BaseException:
                    sys.excepthook(*sys.exc_info())
                    os._exit(1)
                os._exit(0)
            status = os.waitpid(child, 0)[1]
            log.seek(0)
            for what, number, *rest in map(json.loads, log):
                if what == 'done':
                    count = number
                    REACHED.update(rest[0])
                    ANSWERED.update(rest[1])
                    continue
                label, sort, said = rest
                said = re.sub(r'^.*?(CRITICAL \*\*: [\d:.]+|WARNING \*\*: [\d:.]+|Warning:) ', '', said.splitlines()[0])
                own = said.startswith('safeguard_') and said.split(':')[0] in SYMBOLS
                faults[number] = (
                    'annotation' if said.startswith('wrong annotation') else
                    'text' if said.startswith('returned text') else 'allowed' if sort == MISUSE and own else 'critical',
                    said[:170], label, number)
        if status == 0:
            break
        number, last = int(NOTE[:8]), content('stderr').decode(errors='replace').strip().splitlines()[-1:]
        if os.WIFEXITED(status):
            sys.exit(f'{name}: this script failed:\n' + content('stderr').decode(errors='replace'))
        ended = signal.Signals(os.WTERMSIG(status))
        sort = {signal.SIGPROF: 'hang', signal.SIGALRM: 'hang', signal.SIGABRT: 'abort',
                signal.SIGTRAP: 'abort'}.get(ended, 'crash')
        faults[number] = sort, f'{ended.name} in {NOTE[8:72].decode().strip()} {"".join(last)[-110:]}'.strip(
        ), NOTE[72:400].decode().strip().split(' ', 1)[1], number
        if number in skipped:
            break
        skipped.add(number)
    return count or max(skipped, default=0), list(faults.values())


# The test key of RFC 8032, section 7.1.
KEYS = {'PRIVATE': '302e020100300506032b6570042204209d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60',
        'PUBLIC': '302a300506032b6570032100d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a'}
SHARES = """safeguard-pack: 1
id: stockport-shares
overlays: stockport
title: Shares of the fund (made up)
in-force: {from: 2020-01-01}
sources: {minutes: {title: Minutes of the Executive (made up), published: 2020-01-10}}
funding:
  shares: {total: "£240,000", police: 20%, health: 30%, local-authority: the rest}
"""


def prepare():
    shutil.copytree(ROOT / 'examples/files', SCRATCH.name + '/files')
    os.chdir(SCRATCH.name + '/files')
    for path in [pathlib.Path('.'), *pathlib.Path('.').rglob('*')]:
        path.chmod(0o700)
    os.mkdir('empty')
    written('pack.yaml', content(ROOT / 'examples/writing-a-pack/borchester-2027.yaml'))
    written('pack.scenarios.yaml', content(ROOT / 'src/packs/cheshire-west-and-chester-2019.scenarios.yaml'))
    written('shares.yaml', SHARES.encode())
    for name, key in KEYS.items():
        body = base64.b64encode(bytes.fromhex(key)).decode()
        written(name.lower() + '.pem', f'-----BEGIN {name} KEY-----\n{body}\n-----END {name} KEY-----\n'.encode())
    S.sign_file('pack.yaml', 'private.pem')
    WORLDS.extend(
        World(*one) for one in (('kent', '2026-12-15', '2026-27'), ('stockport', '2020-06-01', '2020-21',
                                                                    'stockport-decisions.yaml', 'shares.yaml'),
                                ('stockport', '2012-06-01', '2012-13')))
    for world in WORLDS:
        build_pool(world)
    REACHED.clear()
    ANSWERED.clear()


def main():
    warnings.simplefilter('always')
    warnings.simplefilter('ignore', DeprecationWarning)
    prepare()
    checks = {function.name: functools.partial(cases_of, function) for function in FUNCTIONS}
    checks['properties'] = property_cases
    for item in sorts([item for world in WORLDS for item in world.of('Record')]):
        checks['fields of ' + item.label.split(' (')[0].split(' ', 1)[1]] = functools.partial(field_cases, item)
    checks = {name: cases for name, cases in checks.items() if not OPTIONS.names or name in OPTIONS.names
              or OPTIONS.here is None and any(part in name for part in OPTIONS.names)}
    if OPTIONS.here is not None:
        for number, (label, _, case) in enumerate(next(iter(checks.values()))()):
            if number == OPTIONS.here or number < OPTIONS.here and label.startswith('valid'):
                case()
        return 0
    # Getters are many and cheap, so those of one type share a child until one of them fails.
    total, faults, batches = 0, {}, collections.defaultdict(list)
    getters = {function.name: function.owner for function in FUNCTIONS if function.getter}
    for name in checks:
        batches[getters.get(name, name), name in getters].append(name)
    for names in batches.values():
        before = os.times().children_user + os.times().children_system
        count, found = sweep(names[0], lambda: (case for name in names for case in checks[name]()))
        total += count
        faults.update({name: found and (found if len(names) == 1 else sweep(name, checks[name])[1]) for name in names})
        spent = os.times().children_user + os.times().children_system - before
        if OPTIONS.verbose and spent > 1:
            print(f'{names[0]}: {count} cases took {spent:.1f} s')
    return report(total, faults)


def report(total, faults):
    for symbol in TYPE_FUNCTIONS:
        getattr(LIBRARY, symbol)()
    names = [function.name for function in FUNCTIONS if function.name in faults]
    missed = [name for name in names if name not in REACHED]
    refused = [name for name in names if name in REACHED and name not in ANSWERED]
    print(f'{total} cases for {len(names)} functions')
    print(f'Never reached: {", ".join(missed) or "none"}')
    print(f'Only ever gave an error: {", ".join(refused) or "none"}')
    for sort, title in FAULTS.items():
        found = [(name, *fault[1:]) for name in faults for fault in faults[name] if fault[0] == sort]
        print(f'{title}: {len(found)}')
        for name, cause, label, number in found if OPTIONS.verbose else found[:20] * (sort != 'allowed'):
            print(f'  {name}, case {number} ({label}): {cause}')
    held = [
        name for name, found in faults.items()
        if name not in missed + refused and all(one[0] == 'allowed' for one in found)]
    print(f'{len(held)} of {len(faults)} hold')
    return 0 if 0 < len(held) == len(faults) else 1


if __name__ == '__main__':
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--verbose', action='store_true')
    parser.add_argument('--here', type=int, metavar='CASE')
    parser.add_argument('names', nargs='*', metavar='NAME')
    OPTIONS = parser.parse_args()
    with SCRATCH:
        sys.exit(main())

#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What people wait for: each job beside a peer or a floor, at its usual size, a tenth and a hundredth.

waits.py SAFEGUARD PACK [JOB...]: the command, and a pack of which copies are checked. Times are CPU time, user and
system, the least of several runs; memory is the peak of the process. What grows no faster than its job has the same
time a piece in each line. The peers are gio for a process that answers one question, Python's own json for reading
the same file, and ledger for the balances of the same fund."""
import datetime
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
import time

ROUNDS = 3
SIZES = (100, 1_000, 10_000)


def measure(command, rounds=ROUNDS):
    """The least CPU seconds of several runs, and the peak memory in MB."""
    best, memory = float('inf'), 0
    for _round in range(rounds):
        process = subprocess.Popen([str(word) for word in command], stdout=subprocess.DEVNULL)
        _pid, status, used = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode:
            raise SystemExit(f'{process.returncode} from {" ".join(process.args)}')
        best, memory = min(best, used.ru_utime + used.ru_stime), max(memory, used.ru_maxrss / 1024)
    return best, memory


def tell(job, size, ours, peer=None, name=''):
    seconds, memory = ours
    ratio = f'{seconds / peer[0]:7.2f} of {name}' if peer else name
    print(f'{job:34} {size:7} {seconds * 1e3:9.1f} ms {seconds / size * 1e6:9.1f} us each {memory:7.0f} MB {ratio}',
          flush=True)


def write_json(path, value):
    path.write_text(json.dumps(value), encoding='utf-8')
    return path


def one_question(safeguard, folder):
    concern = write_json(folder / 'concern.json', {'present': ['domestic-abuse']})
    gio = measure(('gio', 'version'), 15) if shutil.which('gio') else None
    assess = (safeguard, 'assess', '-p', 'stockport', '--on', '2019-10-01', concern)
    for job, command in (('one assess', assess), ('a start that does nothing', (safeguard, '--version'))):
        tell(job, 1, measure(command, 15), gio, 'gio version' if gio else 'gio is not installed')


def write_disputes(folder, size):
    """Two files: disputes that are spread over a year, and as many on one day."""
    days = [datetime.date(2021, 1, 1) + datetime.timedelta(days=i % 365) for i in range(size)]
    return [write_json(folder / f'{name}.json', [
        {'id': f'd-{i}', 'kind': 'between-partners', 'parties': ['police', 'health'],
         'events': [{'type': 'raised', 'at': day.isoformat(), 'by': 'police'}]} for i, day in enumerate(of)])
        for name, of in (('year', days), ('day', days[:1] * size))]


def disputes(safeguard, folder):
    """Each under the policy of its own day, beside all under that of one."""
    for size in SIZES:
        files = write_disputes(folder, size)
        year, day = (measure((safeguard, 'diary', '-p', 'stockport', '--at', '2022-01-10', file)) for file in files)
        tell('diary, disputes of one year', size, year, day, 'those of one day')


def write_concerns(file, size):
    draw = random.Random(1)
    facts = ('domestic-abuse', 'additional-need', 'needs-unclear')
    file.write_text(''.join(json.dumps({'id': f'c-{i}', 'present': draw.sample(facts, 1 + i % 2)}) + '\n'
                            for i in range(size)), encoding='utf-8')
    return file


def concerns(safeguard, folder):
    read = 'import json, sys; [json.dumps(json.loads(line)) for line in open(sys.argv[1])]'
    for size in SIZES:
        file = write_concerns(folder / 'concerns.jsonl', size)
        ours = measure((safeguard, 'assess', '-p', 'stockport', '--on', '2019-10-01', file))
        tell('concerns, JSON Lines', size, ours, measure((sys.executable, '-c', read, file)), "Python's json")


def write_packs(pack, folder, size):
    """A folder with copies of the pack, each for a different area."""
    text, area = pathlib.Path(pack).read_text(encoding='utf-8'), pathlib.Path(pack).name.rpartition('-')[0]
    place = folder / f'packs-{size}'
    place.mkdir()
    for i in range(size):
        (place / f'{area}-{i}.yaml').write_text(text.replace(area, f'{area}-{i}'), encoding='utf-8')
    return place


def packs(safeguard, pack, folder):
    """Folders of packs: held, beside Python's reader of the same files, and checked."""
    read = ('import pathlib, sys, yaml; [yaml.load(path.read_text(), Loader=yaml.CSafeLoader)'
            ' for path in pathlib.Path(sys.argv[1]).glob("*.yaml")]')
    for size in (1, 30, 300, 3_000):
        place = write_packs(pack, folder, size)
        listed = measure((safeguard, 'policy', 'list', '--packs', place))
        tell('policy list --packs', size, listed, measure((sys.executable, '-c', read, place)), "PyYAML's C reader")
        tell('policy check', size, measure((safeguard, 'policy', 'check', place), 1))
        tell('policy news, new areas', size, measure((safeguard, 'policy', 'news', '--packs', place), 1),
             listed, 'listing them')
        news_of_altered(safeguard, place, size, listed)


def install_and_alter(place):
    """Installs the packs in a new data folder, which it returns, and then changes a level in each original."""
    home = place.with_name(f'{place.name}-installed')
    shutil.copytree(place, home / 'safeguard' / 'packs')
    for path in place.iterdir():
        path.write_text(path.read_text(encoding='utf-8').replace('level: 2', 'level: 1'), encoding='utf-8')
    return home


def news_of_altered(safeguard, place, size, listed):
    """The same packs are installed, and each is given with another level."""
    home = install_and_alter(place)
    tell('policy news, altered areas', size,
         measure(('env', f'XDG_DATA_HOME={home}', safeguard, 'policy', 'news', '--packs', place), 1),
         listed, 'listing them')


def write_indicators(path, size, dropped):
    """A made-up pack with so many indicators for each of three levels, of which the dropped one leads to none."""
    signs = {level: [f'sign-{level}-{i}' for i in range(size)] for level in (4, 3, 2)}
    cite = 'cite: {document: levels, section: section 1}'
    rows = [(f'level-{level}', f'{{any: [{", ".join(sign for i, sign in enumerate(of) if i != dropped)}]}}', level)
            for level, of in signs.items()] + [('otherwise', '{all: []}', 1)]
    path.write_text('\n'.join([
        'safeguard-pack: 1', f'id: {path.stem}', 'area: made-up', 'title: Levels', 'in-force: {from: 2020-01-01}',
        'sources: {levels: {title: Levels}}', 'facts:',
        *(f'  {sign}: {{ask: "Is there {sign}?"}}' for of in signs.values() for sign in of),
        'thresholds:', '  levels:',
        *(f'    - {{number: {level}, id: level-{level}, name: Level {level}, {cite}}}' for level in (1, 2, 3, 4)),
        '  table:', '    pick: highest', '    rows:',
        *(f'      - {{id: {name}, when: {when}, then: {{level: {level}}}, {cite}}}' for name, when, level in rows),
        '']), encoding='utf-8')
    return path


def indicators(safeguard, folder):
    gio = measure(('gio', 'version'), 15) if shutil.which('gio') else None
    for size in (10, 30, 100):
        one = write_indicators(folder / f'all-{size}.yaml', size, None)
        two = write_indicators(folder / f'fewer-{size}.yaml', size, size // 2)
        tell('policy diff, indicators a level', size, measure((safeguard, 'policy', 'diff', one, two)), gio,
             'gio version' if gio else 'gio is not installed')


def write_fund(file, size):
    draw = random.Random(3)
    file.write_text(''.join(json.dumps({
        'type': 'spent', 'at': f'2017-{draw.randint(4, 12):02}-{draw.randint(1, 28):02}', 'heading': 'staffing',
        'pence': draw.randint(1, 5_000_000)}) + '\n' for _ in range(size)), encoding='utf-8')
    return file


def fund(safeguard, folder):
    asked = ('-p', 'stockport', '--on', '2017-04-01')
    for size in (380, 3_800, 38_000):
        file, journal = write_fund(folder / 'fund.jsonl', size), folder / 'fund.ledger'
        with open(journal, 'wb') as out:
            subprocess.run((safeguard, 'fund', 'export', *asked, '--format', 'ledger', file), stdout=out, check=True)
        ledger = measure(('ledger', '-f', journal, 'balance')) if shutil.which('ledger') else None
        tell('fund statement', size, measure((safeguard, 'fund', 'statement', *asked, '--year', '2017-18', file)),
             ledger, 'ledger' if ledger else 'ledger is not installed')


def python(_safeguard, _folder):
    """In one process, a call each, beside the loop over days that people write by hand."""
    import gi
    gi.require_version('Safeguard', '1')
    from gi.repository import Safeguard

    policy = Safeguard.Policy.load('stockport', '2019-10-01')
    thresholds, calendar, day = policy.thresholds, policy.calendar, datetime.date(2019, 10, 14)
    holidays = {datetime.date(2019, 12, 25), datetime.date(2019, 12, 26)}

    def judge():
        return thresholds.assess(Safeguard.Concern(thresholds, present=['domestic-abuse', 'additional-need']))

    def judge_facts():
        return thresholds.assess_facts(['domestic-abuse', 'additional-need'])

    def by_hand():
        due, left = day, 15
        while left:
            due += datetime.timedelta(days=1)
            left -= due.weekday() < 5 and due not in holidays
        return due

    def least(call):
        best = float('inf')
        for _round in range(200):
            before = time.process_time()
            for _call in range(20):
                call()
            best = min(best, (time.process_time() - before) / 20)
        return best * 1e6

    loop, ruling = least(by_hand), judge()
    assert calendar.add(day, 15) == by_hand()
    for name, call in (('15 working days added', lambda: calendar.add(day, 15)), ('a concern made and judged', judge),
                       ('facts judged in one call', judge_facts), ('to_json() of its ruling', ruling.to_json)):
        took = least(call)
        print(f'{"Python: " + name:34} {took:9.2f} us {took / loop:9.2f} of adding 15 working days by hand', flush=True)


JOBS = {'one': one_question, 'disputes': disputes, 'concerns': concerns, 'indicators': indicators, 'fund': fund,
        'python': python}


def main():
    safeguard, pack, *wanted = sys.argv[1:]
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        for job, run in JOBS.items():
            if not wanted or job in wanted:
                run(safeguard, folder)
        if not wanted or 'packs' in wanted:
            packs(safeguard, pack, folder)


if __name__ == '__main__':
    main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The CPU time to load a stored incident and show its headline, or its whole screen, from Python and Node.js.

Usage: screen.py SOURCE BUILD [EARLIER-SOURCE EARLIER-BUILD]

Each ratio is to the headline of the last build given. The builds take turns, so that they meet the same load.
"""
import json
import os
import pathlib
import subprocess
import sys
import time

from safeguard import Area

JOB = {'name': 'rutland', 'now': '2026-12-28', 'runs': 4}
N_RECORDS = 100
ROUNDS = 3
VIEWS = [
    lambda result: result.summary.headline,
    lambda result: (str(result.summary), [clock.due for clock in result.due], [step.name for step in result.next_steps],
                    [item.state for item in result.checklist]),
]


def store_incident(area):
    record = area.create('incident')
    record.add('authority-aware', at='2026-12-01')
    record.add('facts', at='2026-12-01', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True,
               in_area=True)
    record.add('notification-sent', at='2026-12-03')
    record.add('information-requested', at='2026-12-03', agencies=['police', 'school', 'health'])
    record.add('information-received', at='2026-12-08', by='police')
    return record.to_json()


def seconds(area, records, show):
    before = time.process_time()
    for text in records:
        show(area.load(text).evaluate())
    return time.process_time() - before


def measure(language, source, build, job):
    command = ([sys.executable, __file__, '--measure'] if language == 'Python' else
               ['node', pathlib.Path(__file__).with_suffix('.cjs'), f'{build}/bindings/node'])
    env = {**os.environ, 'PYTHONPATH': f'{source}/bindings/python', 'LD_LIBRARY_PATH': f'{build}/src'}
    return json.loads(subprocess.check_output(command, input=job, env=env, text=True))


def compare(area, folders):
    builds = list(zip(folders[::2], folders[1::2]))
    job = json.dumps({**JOB, 'records': [store_incident(area) for _ in range(N_RECORDS)]})
    for language in ('Python', 'Node.js'):
        rounds = [[measure(language, *build, job) for build in builds] for _ in range(ROUNDS)]
        least = [[min(times) / N_RECORDS * 1e6 for times in zip(*runs)] for runs in zip(*rounds)]
        for name, (headline, screen) in zip(('this build', 'earlier'), least):
            print(f'{language:8} {name:10} headline {headline:5.0f} us ({headline / least[-1][0]:.2f}), '
                  f'screen {screen:5.0f} us ({screen / least[-1][0]:.2f})')


def main():
    area = Area.open(JOB['name'], now=JOB['now'])
    if sys.argv[1:] == ['--measure']:
        records = json.load(sys.stdin)['records']
        print(json.dumps([min(seconds(area, records, show) for _ in range(JOB['runs'])) for show in VIEWS]))
    elif len(sys.argv) in (3, 5):
        compare(area, [os.path.abspath(folder) for folder in sys.argv[1:]])
    else:
        sys.exit(__doc__)


if __name__ == '__main__':
    main()

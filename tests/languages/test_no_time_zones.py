# SPDX-License-Identifier: LGPL-2.1-or-later
"""Python gives London's day on a machine that has no time zone data."""
import os
import subprocess
import sys
import tempfile
import unittest

# 23:30 UTC on 30 June 2026 is 00:30 on Wednesday 1 July in London.
START = '''
import copy, datetime, pickle, sys
sys.modules['tzdata'] = None
LATE = datetime.datetime(2026, 6, 30, 23, 30, tzinfo=datetime.timezone.utc)
'''


def run(program):
    with tempfile.TemporaryDirectory() as empty:
        return subprocess.check_output([sys.executable, '-c', START + program], text=True,
                                       env={**os.environ, 'TZ': 'UTC', 'TZDIR': empty, 'PYTHONTZPATH': empty}).split()


class NoTimeZones(unittest.TestCase):
    def test_the_package(self):
        self.assertEqual(run('import safeguard; print(safeguard.working_days(LATE, 5))'), ['2026-07-08'])

    def test_the_clocks_change_at_01_00_utc_on_the_last_sundays_of_march_and_october(self):
        self.assertEqual(run('''
from safeguard._london import find_london
for utc in ('2027-03-28T00:59', '2027-03-28T01:00', '2027-10-31T00:59', '2027-10-31T01:00'):
    time = datetime.datetime.fromisoformat(utc + '+00:00').astimezone(find_london())
    print(pickle.loads(pickle.dumps(copy.deepcopy(time))).strftime('%H:%M%z'))
'''), ['00:59+0000', '02:00+0100', '01:59+0100', '01:00+0000'])

    @unittest.skipUnless('GI_TYPELIB_PATH' in os.environ, 'needs introspection')
    def test_introspection(self):
        self.assertEqual(run('''
import gi
gi.require_version('Safeguard', '1')
from gi.repository import Safeguard
incident = Safeguard.Area.open('leeds', now=datetime.datetime(2026, 7, 1, 9)).create('incident')
incident.add('authority-aware', at=LATE)
print(incident.evaluate().due[0].due)
'''), ['2026-07-08'])


if __name__ == '__main__':
    unittest.main()

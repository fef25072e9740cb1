# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every test has the fixed clock, and run-at can give a command another."""
import datetime
import pathlib
import subprocess
import sys
import threading
import time
import unittest

RUN_AT = pathlib.Path(__file__).with_name('run-at')
TODAY = ['date', '--utc', '+%F']


def output(*command):
    return subprocess.check_output(command, text=True).strip()


class ClockTest(unittest.TestCase):
    def test_a_test_and_its_programs_have_the_fixed_date(self):
        self.assertEqual(datetime.datetime.now(datetime.timezone.utc).date(), datetime.date(2027, 1, 2))
        self.assertEqual(output(*TODAY), '2027-01-02')

    def test_the_innermost_clock_wins(self):
        self.assertEqual(output(RUN_AT, '2031-03-01T10:00', *TODAY), '2031-03-01')
        self.assertEqual(output(RUN_AT, '2031-03-01T10:00', RUN_AT, 'fixed', *TODAY), '2027-01-02')

    def test_a_timed_wait_ends(self):
        self.assertFalse(threading.Event().wait(0.01))
        before = time.time()
        time.sleep(0.01)
        self.assertGreater(time.time(), before)

    def test_the_exit_status_is_the_commands(self):
        self.assertEqual(subprocess.call([RUN_AT, 'fixed', sys.executable, '-c', 'raise SystemExit(77)']), 77)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""CI and the release check run every step, report any failure, and end with the tally. ./run is a stand-in."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
# The command in BREAKS stops before it runs any test. The command in FAILS has one test that fails.
RUN = '''#!/bin/sh
echo "$*" >>calls.txt
date +%Y >>years.txt
[ "$*" = 'test remaining' ] && step=$* || step=$1
[ "$step" != "$BREAKS" ] || exit 1
case $1 in
  test | test-all) folder=build/meson-logs ;;
  sanitizers) folder=build-sanitizers/meson-logs ;;
  packages) folder=build/packages ;;
  test-web) folder=build-web ;;
  test-debian) folder=build-debian/$2 ;;
  test-meson) folder=build-debian/meson ;;
  test-newest) folder=build-newest/build/meson-logs ;;
  test-dotnet) folder=build-dotnet ;;
  *) exit 0 ;;
esac
[ "$step" = "$FAILS" ] && result=FAIL || result=OK
mkdir -p $folder
echo "{\\"name\\": \\"$1\\", \\"result\\": \\"$result\\"}" >$folder/testlog.json
echo "output of $step"
[ $result = OK ]
'''
STEPS = {'.ci/run': ['test', 'test remaining', 'test-all', 'sanitizers'],
         '.ci/release-check': ['test-web', 'test', 'packages', 'sanitizers', 'test-debian', 'test-meson',
                               'test-newest', 'test-dotnet']}


class CiTest(unittest.TestCase):
    def setUp(self):
        self.clone = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), 'a clone')
        shutil.copytree(ROOT / '.ci', self.clone / '.ci')
        shutil.copytree(ROOT / 'tests/clock', self.clone / 'tests/clock')
        (self.clone / 'run').write_text(RUN)
        (self.clone / 'run').chmod(0o755)

    def call(self, script, breaks='', fails=''):
        done = subprocess.run([self.clone / script], env={**os.environ, 'BREAKS': breaks, 'FAILS': fails},
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.lines = done.stdout.splitlines()
        return done.returncode, self.lines[-1]

    def calls(self):
        return (self.clone / 'calls.txt').read_text().splitlines()

    def test_the_slowest_tests_come_before_the_tally(self):
        log = self.clone / 'testlog.json'
        log.write_text(''.join(json.dumps({'name': f'libsafeguard:unit / t{n}', 'result': 'OK', 'duration': n}) + '\n'
                               for n in (3, 12, 1, 9, 100, 5, 7, 2, 11, 4, 8, 6)))
        _heading, *rows, last = subprocess.check_output([sys.executable, ROOT / '.ci/tally.py', '--slowest', log],
                                                        text=True).splitlines()
        self.assertEqual([row.split() for row in rows],
                         [[f'{n}.0', 's', f't{n}'] for n in (100, 12, 11, 9, 8, 7, 6, 5, 4, 3)])
        self.assertEqual(last, '12 passed, 0 failed, 0 skipped')

    def test_the_tally_counts_every_step(self):
        for script, steps in STEPS.items():
            self.assertEqual(self.call(script), (0, f'{len(steps)} passed, 0 failed, 0 skipped'))
            self.assertLessEqual({f'output of {step}' for step in steps}, set(self.lines))

    def test_a_failed_step_stops_no_other_and_no_old_log_hides_it(self):
        for script, steps in STEPS.items():
            for step in steps:
                for fault in ('breaks', 'fails'):
                    with self.subTest(script, step=step, fault=fault):
                        self.call(script)
                        self.assertEqual(self.call(script, **{fault: step}),
                                         (1, f'{len(steps) - 1} passed, 1 failed, 0 skipped'))

    def test_a_failed_installation_fails_the_run(self):
        for script in STEPS:
            status, last = self.call(script, breaks='install-packages')
            self.assertEqual(status, 1)
            self.assertRegex(last, r'^\d+ passed')

    def test_the_short_suite_runs_before_anything_else_is_installed(self):
        self.call('.ci/run')
        self.assertEqual(self.calls()[:3], ['install-packages running languages testing', 'test', 'test remaining'])

    def test_only_the_usual_tests_run_years_ahead(self):
        self.call('.ci/run')
        now, quick, remaining, *others = map(int, (self.clone / 'years.txt').read_text().split())
        self.assertEqual((quick - now, remaining - now, set(others)), (5, 5, {now}))

    def test_a_release_fails_if_a_current_glib_does(self):
        self.assertEqual(self.call('.ci/release-check', breaks='test-glib')[0], 1)

    def test_the_release_check_leaves_nothing_out(self):
        self.call('.ci/release-check')
        self.assertEqual(sorted(self.calls()[1:]),
                         ['packages', 'sanitizers', 'test --suite sweeps', 'test-debian 13', 'test-dotnet',
                          'test-glib', 'test-meson', 'test-newest', 'test-web'])

    def test_steps_that_run_side_by_side_have_nothing_left_to_install(self):
        source = ''.join(path.read_text() for path in [ROOT / 'run', *ROOT.glob('.ci/commands/*.sh')])
        functions = dict(re.findall(r'^(\w+)\(\) \{\n(.*?)^\}', source, flags=re.M | re.S))

        def parts(name):
            found = set(' '.join(re.findall(r'install_packages ([a-z -]+)', functions[name])).split())
            called = set(re.findall(r'^ *(\w+)', functions[name], flags=re.M)) & functions.keys() - {'install_packages'}
            return found.union(*map(parts, called))

        for script, steps in STEPS.items():
            self.call(script)
            installed = next(call for call in reversed(self.calls()) if call.startswith('install-packages')).split()
            for step in steps:
                self.assertEqual(parts('verb_' + step.split()[0].replace('-', '_')) - set(installed), set(),
                                 f'{script}: {step}')


if __name__ == '__main__':
    unittest.main()

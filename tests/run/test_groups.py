# SPDX-License-Identifier: LGPL-2.1-or-later
"""tests/groups.toml names real tests, has a group for each module, and leaves no test out of CI.

Usage: test_groups.py BUILD-FOLDER
"""
import importlib.util
import pathlib
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
BUILD = sys.argv.pop(1)
SPEC = importlib.util.spec_from_file_location('choose_tests', ROOT / '.ci/choose_tests.py')
choose_tests = importlib.util.module_from_spec(SPEC)
SPEC.loader.exec_module(choose_tests)
TESTS = choose_tests.introspect(BUILD, 'tests')
GROUPS = choose_tests.read_groups()
MODULES = {path.parent.name for pattern in ('src/*/meson.build', 'src/tools/*/meson.build')
           for path in ROOT.glob(pattern)} - {'cmake', 'tools'}


def named(*names):
    return {test['name'] for test in choose_tests.choose(names, TESTS)}


def built(*names):
    return set(choose_tests.targets(BUILD, choose_tests.choose(names, TESTS)))


class Groups(unittest.TestCase):
    def test_every_entry_matches_a_test(self):
        for name, entries in GROUPS.items():
            for entry in entries:
                with self.subTest(name, entry=entry):
                    found = choose_tests.members(entry.removeprefix('not '), TESTS, GROUPS)
                    self.assertTrue(found - choose_tests.members('suite:extended', TESTS, GROUPS))

    def test_every_module_has_a_group_and_a_quick_test(self):
        self.assertGreater(len(MODULES), 30)
        for module in MODULES:
            with self.subTest(module):
                self.assertIn(module, GROUPS)
                self.assertTrue(named(module) & named('quick'))

    def test_each_subject_has_a_quick_test_in_each_language(self):
        for subject in ('thresholds', 'governance', 'reviews', 'escalation', 'funding'):
            for suite in ('unit', 'cli', 'python', 'javascript'):
                with self.subTest(subject, suite=suite):
                    self.assertTrue(named(subject) & named('quick') & named('suite:' + suite))
        # This runs a program for each subject in Node.js.
        self.assertIn('examples-first-programs', named('quick'))

    def test_the_steps_of_ci_run_every_test_between_them(self):
        self.assertEqual(named('quick', 'remaining', 'suite:extended', 'suite:repetitive'), named('*'))

    def test_only_what_a_test_needs_is_built(self):
        self.assertEqual(built('lint-modules'), {choose_tests.CLOCK})
        self.assertIn('tests/base/test-day-numbers', built('day-numbers'))
        self.assertEqual({path for path in built('feed-sync') if not path.startswith('src/libsafeguard-1.so')},
                         {choose_tests.CLOCK})

    def test_a_suite_that_is_left_out_is_not_named(self):
        tests = choose_tests.choose(['day-numbers', 'feed-sync'], TESTS)
        for options, expected in ((['--no-suite', 'languages', '-v'], 'day-numbers'), (['--suite=feed'], 'feed-sync')):
            self.assertEqual([test['name'] for test in choose_tests.in_suites(tests, options)], [expected])

    def test_an_unknown_name_is_rejected_among_known_ones(self):
        with self.assertRaises(choose_tests.NoSuchTest):
            named('feed', 'feeed')


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""SAFEGUARD_FIELDS() compiles with strings and NULL, and not with FALSE.

Usage: test_fields_macro.py LANGUAGE STANDARD INCLUDE-FOLDER BUILT-INCLUDE-FOLDER COMPILER..."""
import shlex
import subprocess
import sys
import unittest

LANGUAGE, STANDARD, *FOLDERS = sys.argv[1:5]
COMPILER = sys.argv[5:]
GLIB = subprocess.run(['pkg-config', '--cflags', 'glib-2.0'], check=True, capture_output=True, text=True).stdout


def compile_calls(calls):
    body = ''.join(f'g_variant_unref (SAFEGUARD_FIELDS ({call}));\n' for call in calls)
    program = f"""#define SAFEGUARD_COMPILATION
        #include <stdbool.h>
        #include <safeguard/safeguard-fields.h>
        #define PAIR "plan", "no"
        void call (char *typed, const char *fixed) {{ char array[] = "no"; (void) typed, (void) fixed, (void) array;
        {body} }}"""
    command = [*COMPILER, '-x', LANGUAGE, f'-std={STANDARD}', '-Wall', '-Wextra', '-pedantic-errors', '-Werror',
               '-fsyntax-only', *(f'-I{folder}' for folder in FOLDERS),
               *shlex.split(GLIB.replace('-I', '-isystem ')), '-']
    return subprocess.run(command, input=program, capture_output=True, text=True)


def fields(number, last='"no"'):
    return '"plan", "no", ' * (number - 1) + f'"plan", {last}'


class FieldsMacro(unittest.TestCase):
    def test_strings_and_null_compile(self):
        values = ['"no"', '""', 'NULL', 'typed', 'fixed', 'array', '*fixed ? "yes" : NULL', 'g_getenv ("PLAN")']
        values += ['nullptr'] * (STANDARD != 'c11')
        done = compile_calls([*(fields(1, value) for value in values), 'PAIR', '"plan", "no", NULL', fields(32)])
        self.assertEqual((done.returncode, done.stderr), (0, ''))

    def test_false_does_not_compile_in_any_place(self):
        calls = [fields(1, value) for value in ('0', 'false')] + [fields(n, 'FALSE') for n in range(1, 33)]
        for call in calls[:3] + calls[-1:]:
            self.assertIn('write yes or no in quotes', compile_calls([call]).stderr, call)
        # C++ reports a template's assertion only once. Clang stops at 20 errors, so each program has fewer.
        if LANGUAGE == 'c':
            errors = [line for half in (calls[::2], calls[1::2]) for line in compile_calls(half).stderr.splitlines()
                      if 'error: ' in line and 'write yes or no in quotes' in line]
            self.assertEqual(len(errors), len(calls))

    def test_too_many_fields_name_the_function_to_use(self):
        done = compile_calls([fields(33)])
        self.assertNotEqual(done.returncode, 0)
        self.assertIn('Use safeguard_fields_new', done.stderr)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])

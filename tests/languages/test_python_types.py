# SPDX-License-Identifier: LGPL-2.1-or-later
"""Strict mypy rejects each use of a result that can crash, and accepts it after a test for None."""
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

BINDINGS = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'bindings', 'python')
SAFE = '''import safeguard
result = safeguard.Area.open('luton').create('incident').evaluate()
clock, step = result.due[0], result.next_steps[0]
print([one.due.isoformat() for one in result.due if one.due is not None], result.due.to_pandas())
print(result.fund.balance if result.fund else None, result.table('returns').to_pandas(), result.to_json().upper())
print(safeguard.list_due('records').incomplete, safeguard.Year('a').issues, safeguard.Caseload('a').issues)
clocks: tuple[safeguard.results.Clock, ...] = result.due
'''
UNSAFE = '''clock.due.isoformat()
result.fund.balance
result.concern and result.concern.level.name
step.clock.name
step.schema['properties']
result.headline
clock.overdue = True
'''


class TypesTest(unittest.TestCase):
    def test_strict_mypy(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'program.py').write_text(SAFE + UNSAFE)
            done = subprocess.run(['mypy', '--strict', '--follow-imports=silent', '--cache-dir=/dev/null',
                                   'program.py'], cwd=folder,
                                  env={**os.environ, 'MYPYPATH': str(BINDINGS), 'PYTHONPATH': ''},
                                  capture_output=True, text=True, check=False)
        rejected = set(map(int, re.findall(r'^program.py:(\d+): error', done.stdout, re.M)))
        first = SAFE.count('\n') + 1
        self.assertEqual(rejected, set(range(first, first + UNSAFE.count('\n'))), done.stdout + done.stderr)


if __name__ == '__main__':
    unittest.main()

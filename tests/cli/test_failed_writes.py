# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each step of writing each kind of output fails in turn, and the old file stays whole."""
import itertools
import os
import resource
import signal
import subprocess
import sys
import unittest
import zipfile
from xml.etree import ElementTree

from command import PROGRAM
from outputs import CHILDREN, FILES, KINDS, OutputTest, arguments

FULL, LOST = {}, {'FAIL_SILENTLY': '1'}
KILL, TERM, INTERRUPT = ({'FAIL_SIGNAL': str(int(number))}
                         for number in (signal.SIGKILL, signal.SIGTERM, signal.SIGINT))
NAMED = {'FAIL_UNNAMED': '1'}
needs_workbooks = unittest.skipUnless('year workbook' in KINDS, 'built without libxlsxwriter')


class FailedWriteTest(OutputTest):
    def setUp(self):
        super().setUp()
        self.temporary = self.folder / 'temporary'
        self.temporary.mkdir()

    def start(self, words, settings, size_limit=None, at_limit=signal.SIG_IGN):
        def prepare():
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
            if size_limit is not None:
                signal.signal(signal.SIGXFSZ, at_limit)
                resource.setrlimit(resource.RLIMIT_FSIZE, (size_limit, size_limit))

        environment = {**os.environ, **settings, 'TMPDIR': str(self.temporary),
                       'LD_PRELOAD': f"{os.environ['FAILING_DISK']} {os.environ.get('LD_PRELOAD', '')}"}
        done = subprocess.run(words, cwd=self.folder, env=environment, capture_output=True, timeout=60, check=False,
                              preexec_fn=prepare, restore_signals=False)
        self.assertEqual(list(self.temporary.iterdir()), [])
        return done

    def contents(self):
        """A workbook is compared without the time at which it was made. The list of digests depends on earlier runs."""
        def parts(name):
            with zipfile.ZipFile(self.out / name) as book:
                return {part: book.read(part) for part in book.namelist() if part != 'docProps/core.xml'}
        return {name: parts(name) if name.endswith('.xlsx') else content for name, content in self.saved().items()
                if name != '.safeguard-digests'}

    def fail_each_step(self, words, failures):
        """`words` replaces what is in the folder now."""
        saved, old = self.saved(), self.contents()
        self.assertEqual(self.start(words, {}).returncode, 0)
        new = self.contents()
        self.assertNotEqual(old, new)
        for failure in failures:
            for step in itertools.count(1):
                self.reset(saved)
                done = self.start(words, {**failure, 'FAIL_STEP': str(step)})
                if b'failing' not in done.stderr:
                    self.assertGreater(step, 3)
                    break
                context = (failure, step, done.stderr)
                number = int(failure.get('FAIL_SIGNAL', 0))
                self.assertEqual(done.returncode, -number or 1, context)
                now = self.contents()
                for name in old.keys() | new.keys():
                    self.assertTrue(now.get(name) in (old.get(name), new.get(name)), (name, context))
                if not number and b'only some' not in done.stderr:
                    self.assertTrue(now == old, context)
                left = now.keys() - old.keys() - new.keys()
                # Nothing can remove a draft that has a name when the program is killed, except the next run.
                self.assertTrue(not left or number == signal.SIGKILL, context)
                if left:
                    self.assertEqual(self.start(words, {}).returncode, 0, context)
                    self.assertTrue(self.contents() == new, context)

    def test_each_kind_of_output(self):
        def check(kind, _path):
            self.expect(0, *arguments(kind, kind.first))
            self.fail_each_step([PROGRAM, *arguments(kind, kind.second)], (FULL, KILL, TERM))
        self.each_kind(check)

    def test_other_failures_and_file_systems(self):
        kind = KINDS['incident picture']
        self.expect(0, *arguments(kind, kind.first))
        self.fail_each_step([PROGRAM, *arguments(kind, kind.second)],
                            (LOST, INTERRUPT, *({**NAMED, **failure} for failure in (FULL, KILL, TERM, INTERRUPT))))

    def test_appending_to_a_fund(self):
        self.reset({'fund.jsonl': b'\n'})
        self.fail_each_step([PROGRAM, 'fund', 'import', '-p', 'stockport', '--mapping', FILES / 'bank.yaml',
                             '--append', 'out/fund.jsonl', FILES / 'april.csv'], (FULL, KILL, TERM))

    @needs_workbooks
    @unittest.skipUnless('PYTHONPATH' in os.environ, 'needs the shared library')
    def test_python(self):
        self.expect(0, 'caseload', 'children.csv', '--publish', '--output', 'out/a.xlsx')
        script = 'import safeguard; safeguard.Caseload("children.csv", year="2024-25").to_workbook("out/a.xlsx")'
        self.fail_each_step([sys.executable, '-c', script], (FULL, KILL, INTERRUPT))

    @needs_workbooks
    def test_a_temporary_disk_that_fills_up(self):
        """The sheets are far larger than the packed workbook, so most limits cut off a sheet and nothing else."""
        heading, row = CHILDREN.splitlines(keepends=True)
        self.file('children.csv', heading + ''.join(map(row.format, range(300))))
        words = [PROGRAM, 'caseload', 'children.csv', '--year', '2024-25', '--output', 'out/a.xlsx']
        self.assertEqual(self.start(words, {}).returncode, 0)
        saved = self.saved()
        parts = self.contents()['a.xlsx'].values()
        for part in parts:
            ElementTree.fromstring(part)
        largest = max(map(len, parts))
        for limit in (0, 500, 4096, len(saved['a.xlsx']) + 1000, largest // 2, largest - 2000, largest - 1):
            for at_limit, status in ((signal.SIG_IGN, 1), (signal.SIG_DFL, -signal.SIGXFSZ)):
                self.assertEqual(self.start(words, {}, limit, at_limit).returncode, status, limit)
                self.assertTrue(self.saved() == saved, limit)


if __name__ == '__main__':
    unittest.main()

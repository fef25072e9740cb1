# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: openssl
"""Every example of help, manual and README runs as it is printed, today and on days to come."""
import concurrent.futures
import contextlib
import datetime
import os
import pathlib
import re
import shutil
import sys
import tempfile
import unittest

import printed

TODAY = datetime.date.today()
DATES = (TODAY, TODAY + datetime.timedelta(days=365), datetime.date(2028, 2, 29),
         datetime.date(TODAY.year, 12, 31), datetime.date(TODAY.year + 1, 1, 1))
# An example that gives its day hardly looks at the clock: these two are enough.
ENOUGH = DATES[1:3]
# CI has time for only the leap day. The suite "sweeps" has the other dates.
CHOSEN = DATES[:2] + DATES[3:] if os.environ.get('SAFEGUARD_OTHER_DATES') else DATES[2:3]
DATED = re.compile(r'\b(19|20)\d\d-\d\d')
END_OF_BLOCK = '\f'


def written(folder):
    """When each file was last written: some examples answer with a file."""
    return {path: path.stat().st_mtime_ns for path in folder.iterdir() if path.is_file()}


def fault(example, folder, date):
    """What is wrong with the example on that day; None if it does what it says."""
    before = written(folder)
    done = printed.run(['sh', '-c', example.text], folder, date)
    refused = printed.REFUSED.search(example.text)
    if refused:
        right = done.returncode == 1 and f'[{refused[1]}]' in done.stderr
    elif example.text.startswith('safeguard report check'):  # The example draft has figures that disagree.
        right = done.returncode == 1 and done.stdout and not done.stderr
    else:
        right = done.returncode == 0 and (done.stdout or written(folder) != before)
    return None if right else f'{date}: {example.source}: {example.text}\n{done.returncode}: {done.stderr}'


@unittest.skipUnless(printed.CLOCK, 'faketime is not installed')
class PrintedTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.files = pathlib.Path(folder.name, 'files')
        printed.prepare(cls.files)

    @contextlib.contextmanager
    def folder_of(self, source):
        """The folder in which it runs, in a copy of the files: examples may write there."""
        with tempfile.TemporaryDirectory() as folder:
            copy = pathlib.Path(folder, 'files')
            shutil.copytree(self.files, copy, symlinks=True)
            yield copy / printed.folder_of(source)

    def faults(self, source, examples, date):
        """An example that writes a file always runs, because the next one may read the file."""
        with self.folder_of(source) as folder:
            return [fault(example, folder, date) for example in examples
                    if date in ENOUGH or not DATED.search(example.text) or re.search(' (>|--output) ', example.text)]

    def fault_of_program(self, source, program, date):
        with self.folder_of(source) as folder:
            done = printed.run([sys.executable, '-c', program], folder, date)
        return None if done.returncode == 0 else f'{date}: {source}: {done.stderr}'

    def differences_in_output(self, source, steps, date):
        """Runs the blocks as one program, and compares each block's output. On a page, "..." matches anything."""
        program = ''.join(f'{code}print(end={END_OF_BLOCK!r})\n' for code, _shown in steps)
        with self.folder_of(source) as folder:
            done = printed.run([sys.executable, '-c', program], folder, date)
        if done.returncode:
            return [f'{date}: {source}: {done.stderr}']
        return [f'{date}: {source} shows:\n{shown}but the program prints:\n{output}'
                for (_code, shown), output in zip(steps, done.stdout.split(END_OF_BLOCK))
                if shown and not re.fullmatch(re.escape(shown).replace(r'\.\.\.', '.*'), output, re.S)]

    def each(self, function, sources):
        """The function of each source on each date, as many at a time as there are processors."""
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            return list(pool.map(lambda one: function(*one), [
                (source, what, date) for source, what in sources.items() for date in CHOSEN]))

    def test_commands(self):
        examples = printed.examples()
        self.assertGreater(len(examples), 40)
        found = [fault for found in self.each(self.faults, examples) for fault in found if fault]
        self.assertFalse(found, '\n'.join(found))

    @unittest.skipUnless('GI_TYPELIB_PATH' in os.environ, 'built without introspection')
    def test_programs(self):
        programs = printed.programs()
        self.assertIn('doc/python.md', programs)
        found = [fault for fault in self.each(self.fault_of_program, programs) if fault]
        self.assertFalse(found, '\n'.join(found))

    @unittest.skipUnless('GI_TYPELIB_PATH' in os.environ, 'built without introspection')
    def test_programs_print_the_output_shown(self):
        programs = printed.programs_with_output()
        self.assertLessEqual({'README.md', 'doc/python.md', 'doc/thresholds.md'}, set(programs))
        found = [fault for found in self.each(self.differences_in_output, programs) for fault in found]
        self.assertFalse(found, '\n'.join(found))


if __name__ == '__main__':
    unittest.main()

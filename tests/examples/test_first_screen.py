# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: openssl
"""Without --explain every verb answers on one screen."""
import pathlib
import re
import shutil
import tempfile
import unittest

import printed

LINES = 25
# What is asked for as a file, for a program, or in full.
WHOLE = re.compile(r'--(explain|json|ics|format|release-note|readings|activity|missing)\b'
                   r'|--section (facts|procedures)\b|^safeguard (add|show) .*--(list|checklist|events|by team)\b'
                   r'|[>|]|^openssl|fund import|policy new|# refused')
STOCKPORT = pathlib.Path('examples', 'stockport')
# The cases of the demo, and the verbs that take them.
CASES = {
    'contacts/*.json': ['assess'],
    'incidents/*.json': ['incident'],
    'disputes/*.json': ['dispute', 'statistics'],
    'reviews/*.json': ['review', 'statistics'],
    'diary/*.json': ['diary'],
    'year-2017-18/assurance.json': ['assurance'],
    'year-2017-18/attendance.json': ['attendance'],
    'year-2017-18/board-in-september.json': ['meeting'],
    'year-2017-18/decisions.json': ['decisions'],
    'year-2017-18/partnership.json': ['partnership --at 2018-03-31'],
    'year-2017-18/policy-and-practice-cancelled.json': ['meeting'],
    'year-2017-18/risk-attendance.json': ['risk'],
    'year-2017-18/what-was-done.json': ['duties --from 2017-04-01 --to 2018-03-31 --at 2018-03-31'],
}


def judged():
    for pattern, verbs in CASES.items():
        paths = sorted(printed.ROOT.glob(f'{STOCKPORT}/{pattern}'))
        assert paths, pattern
        for path in paths:
            for verb in verbs:
                yield f'safeguard {verb} --policy stockport {path.relative_to(printed.ROOT)}'


class FirstScreenTest(unittest.TestCase):
    def assert_short(self, command, folder):
        done = printed.run(['sh', '-c', command], folder)
        with self.subTest(command=command):
            # The example draft has figures that disagree.
            self.assertEqual(done.returncode, int(command.startswith('safeguard report check')), done.stderr)
            # The overview of an area's rules takes two printed pages.
            is_overview = 'policy show' in command and '--section' not in command
            self.assertLessEqual(done.stdout.count('\n'), 130 if is_overview else LINES, done.stdout)

    def test_each_verb(self):
        with tempfile.TemporaryDirectory() as folder:
            files = pathlib.Path(folder, 'files')
            printed.prepare(files)
            for i, (source, examples) in enumerate(printed.examples().items()):
                copy = shutil.copytree(files, pathlib.Path(folder, str(i)), symlinks=True) / printed.folder_of(source)
                for example in examples:
                    if not WHOLE.search(example.text):
                        self.assert_short(example.text, copy)
                    elif ' > ' in example.text or ' --output ' in example.text:
                        # A later example may read the file that this one writes.
                        printed.run(['sh', '-c', example.text], copy)

    def test_each_case_of_the_demo(self):
        for command in judged():
            self.assert_short(command, printed.ROOT)

    def test_no_case_is_left_out(self):
        named = {path for pattern in CASES for path in (printed.ROOT / STOCKPORT).glob(pattern)}
        self.assertEqual(set((printed.ROOT / STOCKPORT).rglob('*.json')) - named,
                         {printed.ROOT / STOCKPORT / 'holidays' / 'state-funeral.json'})


if __name__ == '__main__':
    unittest.main()

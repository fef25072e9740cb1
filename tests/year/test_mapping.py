# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the files do not tell is asked, and the answer is kept beside them."""
import json
import os
import pathlib
import pty
import select
import subprocess
import tempfile
import unittest

COMMAND = os.environ['SAFEGUARD']
ACTIONS = ('Ref,Action,Owner,Raised,Due,Status\n'
           'A1,Write the neglect guide,Police,01/05/2025,30/06/2025,Open\n'
           'A2,Ask schools for their figures,Probation,02/05/2025,30/03/2026,Open\n')
ODD_COLUMNS = ACTIONS.replace('Raised,Due', 'Alpha,Omega')
ODD_TABLE = ACTIONS.replace('Ref,Action,Owner,Raised,Due,Status', 'Ant,Bee,Cat,Dog,Eel,Fox')


class MappingTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.mapping = self.folder / 'safeguard-year.txt'
        self.file = self.folder / 'may.csv'
        self.command = [COMMAND, 'year', str(self.folder), '--on', '2025-12-31']

    def answer(self, *more):
        done = subprocess.run([*self.command, '--json', *more], stdin=subprocess.DEVNULL, capture_output=True,
                              encoding='utf-8', check=False)
        self.assertTrue(done.stdout, done.stderr)
        return json.loads(done.stdout)

    def offered(self):
        return [line for question in self.answer()['questions'] for line in question['lines']]

    def settle(self, text, begins, ends):
        self.file.write_text(text)
        lines = [line for line in self.offered() if line.startswith(begins) and line.endswith(ends)]
        self.assertEqual(len(lines), 1, self.offered())
        self.mapping.write_text(lines[0] + '\n')
        self.assertNotIn(lines[0], self.offered())
        self.file.rename(self.folder / 'june.csv')
        self.assertNotIn(lines[0], self.offered())

    def test_unknown_column(self):
        self.settle(ODD_COLUMNS, 'column actions: alpha', '= due')
        self.assertEqual(self.answer()['actions']['late_days']['A1'], 244)  # from 1 May, not from 30 June

    def test_unknown_table(self):
        (self.folder / 'groups.csv').write_text('Meeting,Body,Date,State\nM1,Executive,24/04/2025,Held\n')
        self.settle(ODD_TABLE, 'table ', '= actions')
        self.assertIn('actions', [source['kind'] for source in self.answer()['sources']])

    def test_wrong_line(self):
        self.file.write_text(ACTIONS)
        self.mapping.write_text('# ours\n\nlimit Executive = high\n')
        answer = self.answer()
        self.assertIn('line 3 is ignored', ' '.join(remark['says'] for remark in answer['remarks']))
        self.assertEqual(answer['actions']['late_refs'], ['A1'])

    def at_terminal(self, typed):
        process, terminal = pty.fork()
        if process == 0:
            os.execv(COMMAND, self.command)
        os.write(terminal, typed)
        shown = b''
        while select.select([terminal], [], [], 30)[0]:
            try:
                more = os.read(terminal, 65536)
            except OSError:  # the other end is closed
                break
            if not more:
                break
            shown += more
        os.close(terminal)
        os.waitpid(process, 0)
        return shown.decode()

    def test_terminal_appends(self):
        self.file.write_text(ODD_COLUMNS)
        self.mapping.write_text('# ours\n')
        line = self.offered()[0]
        shown = self.at_terminal(b'1\nq\n')
        kept = self.mapping.read_text().splitlines()
        self.assertEqual((kept[0], kept[-1]), ('# ours', line), shown)
        self.assertEqual(self.file.read_text(), ODD_COLUMNS)

    def test_terminal_appends_to_answers_that_notepad_saved(self):
        self.file.write_text(ODD_COLUMNS)
        for encoding in ('cp1252', 'utf-16'):
            self.mapping.write_text('# ours (£)\n', encoding=encoding)
            line = self.offered()[0]
            shown = self.at_terminal(b'1\nq\n')
            self.assertEqual(self.mapping.read_text(encoding='utf-8').splitlines(), ['# ours (£)', line], shown)

    def test_five_questions_at_a_time_and_each_only_once(self):
        self.file.write_text(ACTIONS)
        for name in ('Ant', 'Bee', 'Cat', 'Dog', 'Eel', 'Fox', 'Gnu'):
            (self.folder / f'{name}.csv').write_text(f'{name},Yak,Zebu\nx,y,z\nu,v,w\n')
        before = self.answer()
        self.assertTrue(before['summary']['provisional'])
        ignore = [question['lines'].index(line) + 1 for question in before['questions']
                  for line in question['lines'] if line.endswith('= nothing')]
        self.assertEqual(len(ignore), 7)
        shown = self.at_terminal(b'99\n' + b''.join(b'%d\n' % number for number in ignore))
        rounds = shown.split('Saved in')
        self.assertEqual([part.count('Which is right?') for part in rounds], [6, 2, 0], shown)  # 99 is not a choice
        self.assertFalse(self.answer()['summary']['provisional'])
        self.assertNotIn('Which is right?', self.at_terminal(b''))

    def test_check_shows_confirmed_columns(self):
        self.file.write_text(ODD_COLUMNS)
        self.mapping.write_text('column actions: alpha = raised\ncolumn actions: omega = due\n')
        rows = {row['heading']: row for row in self.answer()['tables']['check']['rows']}
        self.assertEqual([(rows[name]['field'], rows[name]['certainty']) for name in ('Owner', 'Omega')],
                         [('owner', 'certain'), ('due', 'confirmed')])
        self.assertEqual(rows['Omega']['samples'], '30/06/2025 | 30/03/2026')

    def test_stacked_tables(self):
        self.file.write_text(f'Executive\n{ACTIONS}\nTraining Subgroup\n' + ACTIONS.replace('\nA', '\nT'))
        self.assertEqual(self.answer()['actions']['late_refs'], ['A1', 'T1'])
        self.assertEqual(self.answer('--group', 'Training Subgroup')['actions']['late_refs'], ['T1'])

    def test_damaged_file_stops_no_other_and_none_is_changed(self):
        self.file.write_text(ACTIONS)
        (self.folder / 'broken.xlsx').write_bytes(b'PK\x03\x04' + bytes(40))
        before = {path: path.read_bytes() for path in self.folder.iterdir()}
        answer = self.answer()
        self.assertEqual(answer['actions']['late_refs'], ['A1'])
        self.assertIn('broken.xlsx', json.dumps(answer['remarks']))
        self.assertEqual({path: path.read_bytes() for path in self.folder.iterdir()}, before)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""No way of keeping records hides a late action or a high risk in silence."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

ACTIONS = 'Ref,Action,Owner,Raised,Due,Status,Notes\n'
ROW = 'A1,Write the guide,Police,01/05/2027,'
RISKS = 'Ref,Risk,Group,Owner,Likelihood,Impact,Score,Status,Notes\n'
GROUPS = 'Group,Risk limit\nStrategic Board,15\nNeglect Group,9\n'
MAY_HIDE = 'may be overdue or above their limit'


def answer(files):
    with tempfile.TemporaryDirectory() as folder:
        for name, text in {'groups.csv': GROUPS, **files}.items():
            pathlib.Path(folder, name).write_text(text)
        done = subprocess.run([os.environ['SAFEGUARD'], 'year', folder, '--on', '2027-12-10', '--json'],
                              capture_output=True, check=True)
    return json.loads(done.stdout)


class NothingLostTest(unittest.TestCase):
    def test_it_stays_late(self):
        for files in (
                {'a.csv': ACTIONS + ROW + '01/06/2027,Overdue,Letter delivered 3/7/27'},
                {'a.csv': ACTIONS + ROW + '01/06/2027,Done?,'},
                {'a.csv': ACTIONS.replace('Due', 'Completion date') + ROW + '01/06/2027,Open,'},
                {'a.csv': ACTIONS + ROW.replace('2027', '2028') + '01/06/2027,Open,'},
                {'Closed cases audit actions.csv': ACTIONS + ROW + '01/06/2027,,'},
                {'Completed actions.csv': ACTIONS + ROW + '01/06/2027,Overdue,'},
                {'a.csv': ACTIONS + ROW + '01/06/2027,Done,\n' + ROW.replace('Police', 'Health') + '01/08/2027,Open,'}):
            with self.subTest(files=files):
                self.assertEqual(answer(files)['actions']['late_refs'], ['A1'])

    def test_it_stays_high(self):
        for rows in ('R1,No staff,Neglect Group,Police,5,5,25,Open,Unit closed 1/9/27',
                     'R1,No staff,Neglect Group,Police,2,2,4,Open,\nR1,No staff,Neglect Group,Police,5,5,25,Open,',
                     'R0,No room,Strategic Board,Police,1,1,1,Open,\nR1,No staff,Neglect Group,Police,1 > 5,5,,Open,'):
            with self.subTest(rows=rows):
                self.assertEqual(answer({'risks.csv': RISKS + rows})['risks']['above_the_limit']['Neglect Group'],
                                 [{'ref': 'R1', 'score': 25, 'limit': 9}])

    def test_the_first_screen_says_what_it_cannot_see(self):
        for files in ({'a.csv': ACTIONS + ROW + '31/06/2027,Open,'},
                      {'a.csv': ACTIONS + ROW + ',Overdue,'},
                      {'a.csv': ACTIONS + ROW + '01/06/2027,Open,Done 3/7/27'},
                      {'a.xlsx': 'PK\x03\x04 and no more'},
                      {'risks.csv': RISKS + 'R1,No staff,Neglect Group,Police,2,2,20,Open,'}):
            with self.subTest(files=files):
                self.assertIn(MAY_HIDE, ' '.join(answer(files)['summary']['lines']))
        self.assertNotIn(MAY_HIDE, ' '.join(answer({'a.csv': ACTIONS + ROW + '01/06/2027,Open,'})['summary']['lines']))

    def test_a_risk_takes_no_limit_of_another_group(self):
        for group in ('Strategic Board Finance Subgroup', ''):
            rows = f'R0,No room,Strategic Board,Police,1,1,1,Open,\nR1,No staff,{group},Police,3,4,12,Open,'
            told = {row['ref']: row['limit'] for row in answer({'risks.csv': RISKS + rows})['tables']['risks']['rows']}
            self.assertEqual(told, {'R0': 15, 'R1': None})

    def test_a_note_cancels_no_meeting(self):
        meetings = 'Meeting,Body,Date,State,Notes\nM1,Strategic Board,15/12/2027,Planned,Replaces the cancelled one'
        self.assertEqual(answer({'meetings.csv': meetings})['agenda']['meeting'], '2027-12-15')

    def test_a_small_percentage_stays_small(self):
        head = 'Ref,Indicator,Agency,Kind,Q1 2027-28,Q2 2027-28\nI1,Repeat plans,Council,Percent,'
        for typed, figure, is_told in (('0.2%,0.4%', 0.4, False), ('0.2,0.4', 40, True), ('2,0.4', 0.4, False)):
            with self.subTest(typed=typed):
                tables = answer({'scorecard.csv': head + typed})['tables']
                self.assertEqual(tables['figures']['rows'][0]['value'], figure)
                self.assertEqual('is read as 50%' in json.dumps(tables['faults']), is_told)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the report says about unused columns and blank cells is true."""
import json
import re
import unittest

import test_verb

QUARTERS = 'Ref,Indicator,Kind,2025-26 Q1,2025-26 Q2,2025-26 Q3,2025-26 Q4\n'
REFERRALS = 'I1,Referrals,Number,700,710,720,730\n'


class TrueNotes(unittest.TestCase):
    setUp, write, call, answer = (getattr(test_verb.VerbTest, name) for name in ('setUp', 'write', 'call', 'answer'))

    def published(self, table):
        """The figures in the public table with this title."""
        self.call('office', '--year', '2025-26', '-o', 'report.html')
        body = (self.home / 'report.html').read_text().split(f': {table}</caption>')[1].split('</table>')[0]
        return [re.findall(r'<td[^>]*>(.*?)</td>', row) for row in body.split('<tr')[2:]]

    def test_columns_of_learners_are_used(self):
        self.write('training.csv', 'Course,Date,Attended,Police,Health,Zone\nNeglect,14/05/2025,30,10,20,X\n'
                                   'Early help,11/06/2025,40,15,25,Y\n')
        answer = self.answer()[0]
        self.assertEqual(sorted(row['came'] for row in answer['tables']['training_by_agency']['rows'])[:2], [25, 45])
        self.assertEqual({unused for unused in re.findall(r"Not used: ('.*?') in", json.dumps(answer))}, {"'Zone'"})
        self.assertEqual(re.findall(r'not used +(Police|Health|Zone)',
                                    self.call('office', '--check', verb='year').stdout), ['Zone'])

    def test_an_unknown_heading_is_not_taken_for_an_agency_in_silence(self):
        self.write('training.csv', 'Course,Date,Attended,Police,Tracker B\nNeglect,14/05/2025,30,10,3\n'
                                   'Early help,11/06/2025,40,15,4\n')
        faults = self.call('office', '--faults', verb='year').stdout
        self.assertEqual((faults.count('Tracker B'), faults.count('Police')), (1, 0))

    def test_an_unknown_heading_on_its_own_is_not_used(self):
        self.write('training.csv', 'Course,Date,Attended,Tracker B\nNeglect,14/05/2025,30,3\n'
                                   'Early help,11/06/2025,40,4\n')
        answer = json.dumps(self.answer()[0])
        self.assertEqual(set(re.findall(r"Not used: ('.*?') in", answer)), {"'Tracker B'"})
        self.assertNotIn('"Tracker B"', json.dumps(self.answer()[0]['tables'].get('training_by_agency')))

    def test_a_total_of_suppressed_quarters_is_suppressed(self):
        for quarters, shown in ('9,<5,<5,<5', '*'), ('90,80,70,<5', '*'), ('9,<5,,8', ''):
            self.write('figures.csv', f'{QUARTERS}{REFERRALS}I2,Permanent exclusions,Number,{quarters}\n')
            self.assertEqual(self.published('Activity compared with last year'), [['', '2,860'], ['', shown]])

    def test_a_suppressed_percentage_does_not_reveal_its_quarter(self):
        self.write('figures.csv', f'{QUARTERS}I2,Assessments finished in 45 working days,Percent,87.4%,<5,84.4%,88.6%\n'
                                  'I3,Conferences held within 15 working days,Percent,80.7%,78.3%,83.5%,85.9%\n')
        self.assertEqual(self.published('Percentages by quarter'),
                         [['*'] * 5, ['', '80.7%', '78.3%', '83.5%', '85.9%']])


if __name__ == '__main__':
    unittest.main()

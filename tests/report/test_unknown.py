# SPDX-License-Identifier: LGPL-2.1-or-later
"""safeguard report leaves a figure empty if the records do not give it, and shows 0 only if they do."""
import json
import unittest

import test_verb


class UnknownTest(unittest.TestCase):
    setUp, write, call, answer = (getattr(test_verb.VerbTest, name) for name in ('setUp', 'write', 'call', 'answer'))

    def column(self, name, text, table, column='number'):
        self.write(name, text)
        return [row[column] for row in self.answer()[0]['tables'][table]['rows']]

    def test_reviews(self):
        """Became known, notified in time, reviewed, reviewed in time, published, under way."""
        full = 'Ref,Became known,Notified,Rapid review finished,Decision,Published\n'
        for text, expected in (
                (full + 'S1,02/06/2025,03/06/2025,17/06/2025,NFA,\n', [1, 1, 1, 1, 0, 0]),
                (full + 'S1,02/06/2025,23/06/2025,28/07/2025,NFA,\n', [1, 0, 1, 0, 0, 0]),
                (full + 'S1,02/06/2025,,,,\n', [1, 0, 0, 0, 0, 0]),
                (full + 'S1,02/06/2025,Yes,Yes,Local review,Yes\n', [1, None, None, None, None, 0]),
                (full + 'S1,02/06/2025,03/06/2025,,,\nS2,,03/06/2025,,,\n', [2, None, 0, 0, 0, 0]),
                ('Ref,Date of incident,Date notified,Rapid review submitted,Outcome\n'
                 'S1,02/06/2025,03/06/2025,17/06/2025,NFA\n', [1, None, 1, 1, 0, 0]),
                ('Ref,Became known,Notified\nS1,02/06/2025,03/06/2025\n', [1, 1, None, None, None, None])):
            self.assertEqual(self.column('incidents.csv', text, 'reviews'), expected, text)

    def test_actions(self):
        for text, unknown in (
                ('Action,Owner,Raised,Due,Finished\nAsk,Police,01/05/2025,01/06/2025,\n', set()),
                ('Action,Owner,Due,Finished\nAsk,Police,01/06/2025,\n', {'raised'}),
                ('Action,Owner,Raised,Finished\nAsk,Police,01/05/2025,\n', {'late_at_the_end', 'done_in_time'}),
                ('Action,Owner,Raised,Due,Status\nAsk,Police,01/05/2025,01/06/2025,Open\n'
                 'Write,Police,01/05/2025,01/06/2025,Done\n', {'done', 'done_in_time', 'done_with_a_due_day'}),
                ('Action,Source,Raised,Due,Status\nAsk,Audit,01/05/2025,01/06/2025,Open\n'
                 'Write,Review,01/05/2025,01/06/2025,Done\n', {'done', 'done_in_time', 'done_with_a_due_day'})):
            self.write('actions.csv', text)
            counts = self.answer()[0]['actions_by_source']['all']
            self.assertEqual({name for name, count in counts.items() if count is None}, unknown, text)

    def test_risks(self):
        """Opened, closed, open at the end."""
        for text, expected in (('Risk,Likelihood,Impact\nFew staff,3,3\n', [None, None, 1]),
                               ('Risk,Likelihood,Impact,Opened,Closed\nFew staff,3,3,01/01/2025,\n', [0, 0, 1])):
            self.assertEqual(self.column('risks.csv', text, 'oversight'), expected)

    def test_a_group_without_a_list_of_meetings(self):
        self.write('groups.csv', 'Body,Highest risk score it keeps\nExecutive,15\nAudit Group,9\n')
        meetings = 'Body,Date,State\nExecutive,24/04/2025,Held\n'
        self.assertEqual(self.column('meetings.csv', meetings, 'meetings', 'held'), [1, None, 1])

    def test_the_fund(self):
        """Brought forward, contributions, other income, spending, carried forward."""
        spent = 'Date,Kind,Agency or supplier,For,Amount\n02/05/2025,Spending,A trainer,Training,7\n'
        paid = spent + '01/05/2025,Contribution,Police,,10\n'
        self.assertEqual(self.column('fund.csv', spent, 'statement', 'amount'), [None, None, None, 700, None])
        self.assertEqual(self.column('fund.csv', spent, 'contributions', 'paid'), [None, None, None])
        self.assertEqual(self.column('fund.csv', paid, 'contributions', 'paid'), [1000, 0, 1000])
        self.assertEqual(self.column('fund.csv', paid, 'statement', 'amount'), [None, 1000, 0, 700, None])
        unread = paid + "01/06/2025,Contribution,Children's Services,,tbc\n"
        self.assertEqual(self.column('fund.csv', unread, 'contributions', 'paid'), [1000, None, 1000])
        self.write('report.json', json.dumps({'year': '2024-25', 'fund': {'carried_forward': 2}}))
        self.assertEqual(self.column('fund.csv', paid, 'statement', 'amount'), [200, 1000, 0, 700, 500])


if __name__ == '__main__':
    unittest.main()

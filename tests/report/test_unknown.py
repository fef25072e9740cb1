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

    def test_reviews_use_the_areas_own_timescales(self):
        """The first incident takes 2 and 10 working days, and the second takes 3 and 11."""
        (self.home / 'own.yaml').write_text(
            'safeguard-pack: 1\nid: own\noverlays: rutland\nin-force: {from: 2025-04-01}\n'
            'timescales: {notify-panel: 2 working days, rapid-review: 10 working days}\n')
        self.write('incidents.csv', 'Ref,Became known,Notified,Rapid review sent\n'
                                    'S1,02/06/2025,04/06/2025,18/06/2025\nS2,02/06/2025,05/06/2025,20/06/2025\n')
        rows = self.answer('office', '--policy', 'rutland', '--packs', 'own.yaml')[0]['tables']['reviews']['rows']
        self.assertEqual([row['number'] for row in rows[:4]], [2, 1, 2, 1])
        self.assertIn('within 2 working days', str(rows[1]))
        self.assertIn('within 10 working days', str(rows[3]))

    def test_actions(self):
        for text, unknown in (
                ('Action,Owner,Raised,Due,Finished\nAsk,Police,01/05/2025,01/06/2025,\n', set()),
                ('Action,Owner,Due,Finished\nAsk,Police,01/06/2025,\n', {'open_at_the_start', 'raised'}),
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
        self.assertEqual(self.column('fund.csv', unread, 'contributions', 'paid'), [None, None, None])
        self.write('report.json', json.dumps({'year': '2024-25', 'fund': {'carried_forward': 2}}))
        self.assertEqual(self.column('fund.csv', paid, 'statement', 'amount'), [200, 1000, 0, 700, 500])

    def test_a_stored_record_from_another_year_completes_nothing(self):
        def missing(sections):
            return {name for name, section in sections.items() if section['missing']}

        before = missing(self.answer()[1])
        for year in (2024, 2025, 2026):
            for kind, section, events in (
                    ('incident', 'reviews', [{'type': 'authority-aware'}, {'type': 'notification-sent'}]),
                    ('dispute', 'oversight', [{'type': 'raised', 'by': 'school', 'parties': ['school', 'police']}]),
                    ('meeting', 'meetings', [{'type': 'opened', 'body': 'executive'}]),
                    ('fund', 'money', [{'type': 'received', 'from': 'police', 'pence': 100},
                                       {'type': 'carried-forward', 'year': f'{year}-{year - 1999}', 'pence': 100}])):
                with self.subTest(kind=kind, year=year):
                    self.write('record.json', json.dumps({
                        'safeguard-record': 1, 'kind': kind, 'id': 'R1', 'area': 'rutland',
                        'events': [{'id': f'e{n}', 'at': f'{year}-12-02', **one} for n, one in enumerate(events, 1)]}))
                    answer, sections = self.answer()
                    self.assertEqual(before - missing(sections), {section} if year == 2025 else set())
                    for table in ('reviews', 'disputes') if year != 2025 else ():
                        self.assertFalse(answer['tables'].get(table, {}).get('rows'))

    def test_a_future_due_date_is_not_overdue(self):
        """The report is made on 1 April 2026."""
        days = ('31/03/2026', '01/04/2026', '31/01/2027')
        self.write('actions.csv', 'Action,Owner,Raised,Due,Finished\n'
                   + ''.join(f'Task {n},Police,01/03/2026,{day},\n' for n, day in enumerate(days)))
        self.write('policies.csv', 'Policy,Review due\n' + ''.join(f'Policy {n},{day}\n' for n, day in enumerate(days)))
        answer = json.loads(self.call('office', '--year', '2026-27', '--json').stdout)
        counts = answer['actions_by_source']['all']
        self.assertEqual((counts['open_at_the_end'], counts['late_at_the_end']), (3, 1))
        self.assertEqual([row['overdue'] for row in answer['tables']['policy_rows']['rows']], ['yes', 'no', 'no'])
        page = test_verb.VerbTest.page(self, '2026-27')[1]
        self.assertIn('3 were still open at the time of writing', page)
        self.assertNotIn('At year end', page)


if __name__ == '__main__':
    unittest.main()

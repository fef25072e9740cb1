# SPDX-License-Identifier: LGPL-2.1-or-later
"""A sheet, column or cell that is not understood is named, and never shows that all is well."""
import json
import os
import subprocess
import tempfile
import unittest
from datetime import date
from pathlib import Path

import safeguard
from support import TODAY, FolderTest, run

PAID = 'Partner,Agreed,Received,Date received\nCouncil,5000,5000,20/04/2026\nPolice,1000,1000,01/07/2026\n'
LEDGER = ('Date,Description,Category,Amount\n30/06/2026,Pay,Staffing,3000.00\n14/07/2026,Hall,Training,400.00\n'
          '01/08/2026,Hall,Training,{}\n')
ACTIONS = 'Ref,Action,Owner,Due,Status{}\nA1,Name a lead,Police,01/06/2027,Open{}\n'


class Year(FolderTest):
    def test_one_refund_does_not_turn_spending_into_income(self):
        for name in 'ledger.csv', 'expenditure.csv':
            for refund in '-100.00', '100.00 CR', '(100.00)':
                year = safeguard.Year(self.write({'contributions.csv': PAID, name: LEDGER.format(refund)}), on=TODAY)
                balance = [row['pence'] for row in year.table('fund') if row['part'] == 'Balance']
                with self.subTest(name, refund=refund):
                    if name == 'expenditure.csv' or not (year.provisional and year.questions):
                        self.assertEqual(balance, [(6000 - 3400 + 100) * 100])

    def test_an_unused_column_of_amounts_is_asked_about(self):
        sheet = 'Partner,Contribution,Banked\nCouncil,5000,5000\nPolice,1000,500\n'
        year = safeguard.Year(self.write({'contributions.csv': sheet}), on=TODAY)
        self.assertTrue(year.provisional)
        self.assertIn('Banked', json.dumps(year.answer['questions']))

    def test_an_empty_column_is_named_if_it_may_show_what_has_ended(self):
        sheet = 'Ref,Risk,Owner,Likelihood,Impact,{}\nR1,Too few trainers,Police,2,3,\n'
        self.assertIsNone(safeguard.Year(sheet.format('Closed').encode(), on=TODAY).answer['not_used'])
        self.assertIn('Shelf', safeguard.Year(sheet.format('Shelf').encode(), on=TODAY).answer['not_used'])

    def test_unused_columns_are_named_with_dates_first_and_are_not_published(self):
        self.assertIsNone(safeguard.Year(ACTIONS.format('', '').encode(), on=TODAY).answer['not_used'])
        folder = self.write({'actions.csv': ACTIONS.format(',Date raised,Date completed,Shelf,Blank,Stamped',
                                                           ',01/10/2026,,top,,02/11/2026')})
        year = safeguard.Year(folder, on=TODAY)
        self.assertRegex(year.answer['not_used'], 'Stamped.*Shelf')
        self.assertNotIn('Blank', year.answer['not_used'])
        self.assertIn(year.answer['not_used'], str(year))
        self.assertNotIn('Shelf', safeguard.Report(folder, on=TODAY, year='2026-27').to_html())


class Caseload(FolderTest):
    def write_visits(self, seen):
        folder = self.write({
            'cla_episodes.csv': 'clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_ceased_date\n'
                                'P7,E7,2026-10-05,\n',
            'cla_visits.csv': 'clav_cla_id,clav_person_id,clav_cla_visit_date,clav_cla_visit_seen\n'
                              f'E7,P7,2026-10-07,t\nE7,P7,2026-11-16,{seen}\n'})
        return sorted(folder.iterdir())

    def test_only_a_cell_that_says_so_shows_that_a_child_was_seen(self):
        for seen, is_late, may_be_due in ('t', False, False), ('f', True, False), ('maybe', False, True):
            caseload = safeguard.Caseload(self.write_visits(seen), year=TODAY)
            self.assertEqual(date(2026, 11, 18) in [row['due'] for row in caseload.overdue], is_late, seen)  # 6 weeks
            self.assertEqual('1 duty that may be due' in json.dumps(caseload.answer['unknown']), may_be_due, seen)

    def test_csv_warns_of_a_cell_that_cannot_be_read(self):
        for seen, warns in ('f', False), ('maybe', True):
            done = run('caseload', *self.write_visits(seen), '--period', TODAY, '--overdue', '--csv')
            self.assertEqual('cla_visits.csv' in done.stderr, warns, done.stderr)

    def test_an_unused_column_is_named(self):
        caseload = safeguard.Caseload(b'Child ID,Referral date,Stamped\nA,03/08/2026,04/08/2026\n', year=TODAY)
        self.assertIn('Stamped', json.dumps(caseload.answer['summary']))


class Migration(FolderTest):
    CENSUS = ('<Message><ReferenceDate>2026-03-31</ReferenceDate><Child><LAchildID>0052</LAchildID>'
              '<PersonBirthDate>2018-05-01</PersonBirthDate><CINdetails><CINreferralDate>2026-02-02</CINreferralDate>'
              '</CINdetails></Child></Message>')
    EPISODE = '0052,02/03/2026,S,C1,,\n'

    def sync(self, episodes, reviews='CHILD,REVIEW\n0052,20/03/2026\n'):
        """Returns each stored record's events, and everything that the command printed."""
        folder = self.write({'a.xml': self.CENSUS, 'episodes.csv': f'CHILD,DECOM,RNE,LS,DEC,REC\n{episodes}',
                             'reviews.csv': reviews})
        cases = Path(self.enterContext(tempfile.TemporaryDirectory()), 'cases')
        done = subprocess.run([os.environ['SAFEGUARD'], 'sync', folder, cases, '--area', 'kent', '--at', '2026-03-31',
                               '--live-from', '2026-03-31'], capture_output=True, text=True)
        return [json.loads(path.read_text())['events'] for path in cases.glob('*.json')], done.stdout + done.stderr

    def test_repeated_rows_change_nothing_and_lost_zeros_hold_the_night(self):
        clean, _ = self.sync(self.EPISODE)
        self.assertEqual(len(clean), 1)
        records, printed = self.sync(self.EPISODE.lstrip('0'))
        self.assertEqual((records, 'episodes.csv' in printed), ([], True))
        self.assertEqual(self.sync(self.EPISODE * 2, 'CHILD,REVIEW\n' + '0052,20/03/2026\n' * 2)[0], clean)

    def test_an_unknown_legal_status_still_starts_care(self):
        [events], _ = self.sync(self.EPISODE.replace('C1', 'Z9'))
        self.assertIn('became-looked-after', [event['type'] for event in events])

    def test_a_file_that_is_not_understood_is_named(self):
        self.assertIn('reviews.csv', self.sync(self.EPISODE, 'CHILD,HELD\n0052,20/03/2026\n')[1])


if __name__ == '__main__':
    unittest.main()

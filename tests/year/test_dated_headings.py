# SPDX-License-Identifier: LGPL-2.1-or-later
"""A row that is alone under a dated heading is still a record, in a log or a ledger."""
import itertools
import unittest

from test_money import pounds, rows, year

HEADINGS = (('13 May 2026', '16 September 2026', '11 November 2026'), ('May 2026', 'September 2026', 'November 2026'),
            ('Board 13/05/2026', 'Board 16/09/2026', 'Board 11/11/2026'))


def join(headings, groups, before='', gap=''):
    return ''.join(f'{gap}{before}{heading}\n{group}' for heading, group in zip(headings, groups))


class LoneRows(unittest.TestCase):
    def test_a_meetings_only_action(self):
        for headings, gap, lone in itertools.product(
                HEADINGS, ('', '\n'), ('3,Report back,Education,11/11/2026,Open\n', '3,Report back\n')):
            groups = ('1,Share the audit,ICB,30/06/2026,Open\n2,Share figures,Police,01/07/2026,Open\n', lone,
                      '4,Agree the charges,Council,13/01/2027,Open\n5,Book a hall,Council,13/01/2027,Open\n')
            with self.subTest(headings[0], gap=gap, lone=lone):
                answer = year({'actions.csv': 'No.,Action,Owner,Due date,Status\n' + join(headings, groups, gap=gap)})
                self.assertEqual(sorted(row['ref'] for row in rows(answer, 'actions')), list('12345'))
                self.assertEqual(answer['actions']['late'], 3 if 'Open' in lone else 2)

    def test_a_months_only_payment(self):
        for headings, gap, before, lone in itertools.product(
                HEADINGS, ('', '\n'), ('', ',,'), ('3,17/09/2026,Trainer,Training,20\n', ',,Trainer,,20\n')):
            groups = ('1,13/05/2026,Hall,Room hire,1000\n2,14/05/2026,Cafe,Catering,300\n', lone,
                      '4,12/11/2026,Printer,Printing,4\n5,13/11/2026,Author,Reviews,50000\n')
            with self.subTest(headings[0], gap=gap, before=before, lone=lone):
                text = 'No.,Date,Supplier,Category,Spent\n' + join(headings, groups, before, gap)
                self.assertEqual(pounds(year({'ledger.csv': text})), (0, 0, 51324))

    def test_a_title_and_a_key_are_not_records(self):
        log = 'Ref,Action,Owner,Due date,Status\n' + ''.join(f'A{n},Task {n},ICB,30/06/2026,Open\n' for n in range(4))
        for below in ('\nUpdated 01/12/2026\nGreen,Complete\n',
                      '\nRisk register,Second half\nRef,Risk,Owner,Likelihood,Impact\nR1,Vacancies,Council,3,4\n'):
            with self.subTest(below):
                self.assertEqual(len(rows(year({'log.csv': log + below}), 'actions')), 4)


if __name__ == '__main__':
    unittest.main()

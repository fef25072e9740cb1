# SPDX-License-Identifier: LGPL-2.1-or-later
"""The overview of a year: its key figures, and the examples that come with a question. The date is 31 December 2025."""
import unittest

from test_certainty import Folder

HEADINGS = 'Ref,Action,Owner,Due,Status\n'
LATER = 'A9,Plan the conference,Police,29/01/2026,Open\n'


class Overview(Folder):
    def figures(self):
        answer = self.year()
        return [(one['count'], one['provisional'],
                 [answer['tables'][one['table']]['rows'][at]['ref'] for at in one['rows']])
                for one in answer['overview']['key_figures']]

    def test_each_figure_has_its_rows(self):
        self.write(HEADINGS + LATER + 'A1,Write the guide,Police,31/12/2025,Open\nA2,Send it,Police,30/12/2025,Open\n'
                   'A3,Print it,Police,28/01/2026,Open\n')
        self.write('Group,Risk limit\nExecutive,9\n', 'groups.csv')
        self.write('Ref,Risk,Group,Likelihood,Impact\nR1,Vacancies,Executive,3,3\nR2,Funding,Executive,2,5\n',
                   'risks.csv')
        self.assertEqual(self.figures(), [(1, False, ['A2']), (2, False, ['A1', 'A3']), (1, False, ['R2'])])
        self.assertEqual(self.year()['overview']['headline'], '1 action is overdue')

    def test_zero_is_given_only_if_nothing_could_have_been_missed(self):
        self.write(HEADINGS + LATER)
        self.assertEqual(self.figures(), [(0, False, []), (0, False, []), (None, False, [])])
        self.write(HEADINGS + LATER + 'A1,Write the guide,Police,31/02/2025,Open\n')
        self.assertEqual([count for count, _, _ in self.figures()], [None, None, None])
        self.assertEqual(self.year()['overview']['headline'], 'It is not known whether anything is overdue')

    def test_an_open_action_with_no_due_date_is_named(self):
        self.write(HEADINGS + LATER + 'A1,Write the guide,Police,asap,Open\nA2,Send it,Police,,Open\n'
                   'A3,Print it,Police,,Done\n')
        caveats = ' '.join(self.year()['overview']['caveats'])
        self.assertEqual([title in caveats for title in ('Write the guide', 'Send it', 'Print it', 'conference')],
                         [True, True, False, False])

    def test_a_guess_is_provisional_and_has_examples(self):
        self.write('Ref,Action,Owner,Yak\nB1,Write the plan,Police,31/10/2025\nB2,Send it,Police,30/11/2025\n')
        self.write('Ant,Bee,Cat\nx,y,z\nu,v,w\n', 'other.csv')
        self.assertEqual(self.figures()[0], (2, True, ['B1', 'B2']))
        self.assertEqual({one['file']: (one['samples'], one['headings']) for one in self.year()['questions']},
                         {'log.csv': (['31/10/2025', '30/11/2025'], []), 'other.csv': ([], [])})

    def test_a_question_about_a_guessed_table_has_its_headings(self):
        self.write('Description,Lead,Date,Status\nWrite the plan,Police,31/10/2025,Open\n'
                   'Send it,Police,30/11/2025,Closed\n', 'other.csv')
        self.assertEqual([one['headings'] for one in self.year()['questions'] if one['lines'][0].startswith('table ')],
                         [['Description', 'Lead', 'Date', 'Status']])

    def test_the_first_row_of_an_unrecognised_table_is_not_repeated(self):
        self.write(HEADINGS + LATER)
        self.write('Zebra,Neglect,Elm,Open\nYak,Abuse,Oak,Open\nGnu,Neglect,Ash,Closed\n', 'list.csv')
        answer = self.year()
        self.assertNotIn('zebra', str(answer).lower())
        for line in (answer['questions'][0]['lines'][-1], 'table elm, neglect, open, zebra = nothing'):
            self.write(line + '\n', 'safeguard-year.txt')
            self.assertEqual(self.year()['questions'], [])


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A name with a direction mark, a line break or an escape code turns, breaks and colours no line."""
import json
import unicodedata
import unittest

from command import CommandTest

ODD = 'x\u202e\u2066\n\u2028\r\x1b[31m\u0085y\u200f'
DIRECTIONS = set('\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069')
FUND = [{'type': 'received', 'at': '2017-04-05', 'id': ODD, 'from': 'police', 'pence': 55000},
        {'type': 'spent', 'at': '2017-04-06', 'id': 'b', 'heading': 'staffing', 'pence': 5, 'note': ODD}]
# An id of a record has no control characters.
REVIEW = {'id': 'x\u202e\u2028y\u200f',
          'events': [{'type': 'authority-aware', 'at': '2019-10-07', 'by': 'local-authority'}]}
MEETING = {'body': 'executive', 'at': '2019-10-15T10:00', 'items': [{'id': ODD}],
           'present': [{'person': ODD, 'agency': 'police', 'role': 'chief-superintendent', 'as': 'member'}]}


def turns_or_breaks(line):
    return any(letter in DIRECTIONS or unicodedata.category(letter) in ('Cc', 'Zl', 'Zp') for letter in line)


class Shown(CommandTest):
    def setUp(self):
        super().setUp()
        self.file('case.json', json.dumps({'id': ODD, 'present': [ODD, 'neglect']}))
        self.file('cases.jsonl', json.dumps({'id': ODD, 'present': ['neglect']}) + '\n'
                  + json.dumps({'id': 'b', 'present': [ODD]}) + '\n')
        names = ('Child ID,Date of referral,Continuous Assessment Start Date,'
                 'Continuous Assessment Date of Authorisation,Team\n')
        self.file('children.csv', names + ''.join(f'"{ODD}{n}",2024-01-02,2024-01-02,,"{ODD}"\n' for n in range(9)))
        self.file('fund.jsonl', '\n'.join(map(json.dumps, FUND)))
        self.file('reviews.json', json.dumps([REVIEW]))
        self.file('meeting.json', json.dumps(MEETING))

    def test_every_form_that_people_read(self):
        day = ('--policy', 'stockport', '--on', '2019-10-01')
        year = ('--policy', 'stockport', '--year', '2017-18')
        answered = 0
        for arguments in (
                ('assess', *day, 'case.json'), ('assess', *day, '--explain', 'case.json'),
                ('assess', *day, 'cases.jsonl'),
                ('assess', '--policy', ODD, 'case.json'), ('assess', ODD), (ODD,), ('due', f'--{ODD}'),
                ('caseload', 'children.csv'), ('caseload', 'children.csv', '--overdue', '--explain'),
                ('caseload', 'children.csv', '--by', 'Team', '--publish'), ('caseload', 'children.csv', '--ics'),
                ('fund', 'statement', *year, '--explain', 'fund.jsonl'), ('fund', 'check', *year, 'fund.jsonl'),
                *(('fund', 'export', '--policy', 'stockport', '--format', form, 'fund.jsonl')
                  for form in ('hledger', 'ledger', 'beancount')),
                ('diary', '--policy', 'stockport', '--to', '2020-03-31', 'reviews.json'),
                ('diary', '--policy', 'stockport', '--to', '2020-03-31', '--ics', 'reviews.json'),
                ('policy', 'compare', 'stockport-2017', 'stockport-2019', '--facts', 'cases.jsonl'),
                ('policy', 'impact', 'stockport-2017', 'stockport-2019', '--facts', 'cases.jsonl', '--group', 'id'),
                ('meeting', '--policy', 'stockport', 'meeting.json'),
                ('policy', 'new', '--name', ODD, 'borchester')):
            with self.subTest(arguments=arguments):
                status, out, err = self.run_command(*arguments)
                answered += status == 0 and 'x' in out
                for text in (out, err):
                    lines = text.replace('\r\n', '\n').split('\n')
                    self.assertFalse([line for line in lines if turns_or_breaks(line)], text)
                    self.assertFalse([line for line in lines if line.startswith(('y', '[31m', '?[31m'))], text)
        self.assertGreater(answered, 12)

    def test_json_has_it_as_it_is(self):
        status, out, _err = self.run_command('caseload', 'children.csv', '--children')
        self.assertEqual((status, json.loads(out.split('\n')[0])['child'].startswith('x\u202e')), (0, True))


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each way of writing a whole number or a financial year gives the same answer."""
import json
import unittest

from command import STOCKPORT, CommandTest

TWELVE = ('12.0', '12.000', '1.2e1', '1.2E+1', '120e-1')
NOT_WHOLE = ('12.5', '12.0000000000000000001', '1.25e1', '12e-1', '1e999')
YEARS = ('2019/20', '2019/2020', '2019-2020', '2019–20', '19/20', '19-20', '2019 / 20', '2019 to 2020',
         '2019 20', ' 2019-20 ')
FUND = '{"events": [{"type": "%s", "at": "2019-10-01", "from": "police", "pence": %s, "year": "%s"}]}'
STATEMENT = ('fund', 'statement', '--policy', 'stockport', '--on', '2019-10-01')


class SpellingsTest(CommandTest):
    def ask(self, members):
        """The answer to a request, without the digests of the text that was given."""
        out = self.run_command('serve', given=('{"safeguard-request": 1, %s}\n' % members).encode())[1]
        return json.loads(out, object_hook=lambda found: {k: v for k, v in found.items() if 'digest' not in k})

    def test_numbers_in_requests_and_records(self):
        place = '"policy": "stockport", "on": "2019-10-01", '
        for members in ('"verb": "working-days", "date": "2019-10-01", "days": %s',
                        place + '"verb": "risk", "score": %s',
                        place + '"verb": "risk", "input": {"id": "r", "events": [{"type": "raised", '
                                '"at": "2019-10-01"}, {"type": "scored", "at": "2019-10-01", "score": %s}]}'):
            expected = self.ask(members % '12')
            self.assertNotIn('error', expected)
            for number in TWELVE:
                with self.subTest(members % number):
                    self.assertEqual(self.ask(members % number), expected)
            for number in NOT_WHOLE:
                with self.subTest(members % number):
                    self.assertIn('error', self.ask(members % number))

    def test_pence_that_may_be_pounds(self):
        for pence in ('12.0', '12.00', '"12.00"'):
            self.assert_refused((*STATEMENT, '--year', '2019-20', '-'), 'not-pence',
                                given=(FUND % ('received', pence, '2019-20')).encode())

    def test_numbers_in_options(self):
        for arguments in (('risk', *STOCKPORT, '--score'), ('working-days', '2019-10-01')):
            self.assertEqual(self.answer(*arguments, '12.0'), self.answer(*arguments, '12'))
            self.assert_misused((*arguments, '12.5'), 'whole number')
        self.assertEqual(self.answer('working-days', '2019-10-01', '-7.0'),
                         self.answer('working-days', '2019-10-01', '-7'))

    def test_years(self):
        members = '"verb": "fund-statement", "policy": "stockport", "on": "2019-10-01", "year": "%s", "input": %s'
        expected = self.ask(members % ('2019-20', FUND % ('pledged', 12, '2019-20')))
        record = (FUND % ('received', 12, '2019-20')).encode()
        statement = self.answer(*STATEMENT, '--year', '2019-20', '-', given=record)
        self.assertNotIn('error', expected)
        for year in YEARS:
            with self.subTest(year):
                self.assertEqual(self.ask(members % (year, FUND % ('pledged', 12, year))), expected)
                self.assertEqual(self.answer(*STATEMENT, '--year', year, '-', given=record), statement)
        for year in ('2019/21', '2019-2021', '2019/1920', '19/21', '19/2020', '10/11', '2019', '2019/', '2019/20/21'):
            with self.subTest(year):
                self.assertEqual(self.ask(members % (year, '{"events": []}'))['error']['code'], 'impossible-date')


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard fund budget`, and the figures in the fund's two documents. Amounts are in pence."""
import json
import pathlib
import re
import unittest

from command import CommandTest

ROOT = pathlib.Path(__file__).resolve().parents[2]
EVENTS = ('--policy', 'rutland', '--model', str(ROOT / 'examples' / 'fund' / 'budget.jsonl'))
RECORD = ROOT / 'tests' / 'documents' / 'samples' / 'fund-statement.json'
AT = ('--at', '2026-12-01')


def column(answer, table, name):
    return [row.get(name) for one in answer['tables'] if one['id'] == table for row in one['rows']]


class Budget(CommandTest):
    def test_options(self):
        # This year's contributions are £120,000, £60,000 and £20,000.
        for option, expected in (((), []),
                                 (('--uplift', '3'), [12360000, 6180000, 2060000]),
                                 (('--uplift', '-2.5%'), [11700000, 5850000, 1950000]),
                                 (('--total', '250,000'), [15000000, 7500000, 2500000])):
            with self.subTest(option):
                answer = self.answer('fund', 'budget', *AT, *option, *EVENTS)
                self.assertEqual(column(answer, 'shares', 'contribution'), expected)
                self.assertLessEqual(len(self.text('fund', 'budget', *AT, *option, *EVENTS).splitlines()), 25)

    def test_an_option_replaces_the_recorded_proposal(self):
        for option, total in (((), 20600000), (('--total', '£1,000.01'), 100001)):
            answer = self.answer('fund', 'budget', *AT, *option, str(RECORD))
            self.assertEqual(sum(column(answer, 'shares', 'contribution')), total)

    def test_bad_options(self):
        for option, code in ((('--uplift', 'three'), 'wrong-value'), (('--uplift', '2.555'), 'wrong-value'),
                             (('--total', '250k'), 'wrong-value'), (('--total', '0'), 'out-of-range')):
            with self.subTest(option):
                self.assert_refused(('fund', 'budget', *AT, *option, *EVENTS), code)
        self.assert_misused(('fund', 'budget', '--total', '5', '--uplift', '5', *EVENTS), '--uplift')


class Documents(CommandTest):
    def page(self, name, *options, events=()):
        record = json.loads(RECORD.read_text(encoding='utf-8'))
        record['events'] += [{'id': f'x{i}', 'at': '2026-11-30', 'recorded': '2026-11-30T12:00:00+00:00', **event}
                             for i, event in enumerate(events)]
        self.answer('document', name, self.file('fund.json', json.dumps(record)), '--output', 'out.html', *AT, *options)
        page = (self.folder / 'out.html').read_text(encoding='utf-8')
        (self.folder / 'out.html').unlink()
        return page

    def amounts(self, to, *events):
        return re.findall(r'£([\d,]+)', self.page('contribution-request', '--to', to, events=events))

    def test_request(self):
        self.assertEqual(self.amounts('health')[:4], ['30,000', '60,000', '30,000', '30,000'])
        # The account follows, and ends with the same amount.
        self.assertEqual(self.amounts('health')[-5:], ['60,000', '0', '30,000', '0', '30,000'])
        # The council has paid, and next year's share is only a proposal until it is agreed.
        self.assertEqual(self.amounts('local-authority'), [])
        agreed = {'type': 'contributions-agreed'}
        self.assertEqual(self.amounts('local-authority', agreed)[0], '123,600')
        # The police gave notice of a cut.
        self.assertEqual(self.amounts('police', agreed)[0], '15,000')

    def test_statement(self):
        page = self.page('fund-statement')
        # £4,000 brought forward, plus £170,000, less £114,500.
        self.assertIn('£59,500.00', page)
        self.assertIn('£206,000.00', page)
        self.assertNotIn('LR-1', page)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The export of a fund, read by hledger, ledger and beancount."""
import json
import os
import re
import shutil
import subprocess
import unittest

import test_fund
from command import CommandTest


class Interchange(CommandTest):
    """Each program reads the export, and its balances are those of the statement."""

    def setUp(self):
        super().setUp()
        self.fund = self.file('fund.json', test_fund.EXAMPLE.read_bytes())
        result = self.answer('fund', 'statement', *test_fund.YEAR, self.fund)['result']
        self.expected = {'Assets:Bank': 0}
        for side, root, sign in (('income', 'Income', -1), ('expenditure', 'Expenses', 1)):
            for line in result[side]:
                name = line['heading'][0].upper() + line['heading'][1:]
                self.expected[f'{root}:{name}'] = sign * line['pence']

    def export(self, name):
        text = self.text('fund', 'export', '--policy', 'stockport', '--format', name, self.fund)
        return self.file(f'fund.{name}', text)

    def balances(self, *command):
        done = subprocess.run(command, cwd=self.folder, capture_output=True, timeout=60, check=True,
                              env={**os.environ, 'LC_ALL': 'C.UTF-8'})
        found = re.findall(r'^\s*(?:(-?[\d,.]+) GBP\s+)?([A-Z][\w:-]+)(?:\s+(-?[\d,.]+) GBP)?\s*$',
                           done.stdout.decode(), re.M)
        return {name: round(100 * float((before or after).replace(',', '')))
                for before, name, after in found if before or after}

    def check(self, balances):
        self.assertGreater(len(balances), 12)
        self.assertEqual({name: balances.get(name, 0) for name in self.expected}, self.expected)

    @unittest.skipUnless(shutil.which('hledger'), 'hledger is not installed')
    def test_hledger(self):
        self.check(self.balances('hledger', '--strict', '-f', self.export('hledger'), 'balance', '--flat'))

    @unittest.skipUnless(shutil.which('hledger'), 'hledger is not installed')
    def test_hledger_agrees_with_each_year(self):
        events = [{'type': 'carried-forward', 'at': '2026-04-01', 'year': '2025-26', 'pence': 18000},
                  {'type': 'carried-forward', 'at': '2027-04-01', 'year': '2026-27', 'pence': 16900},
                  {'type': 'reserve-added', 'at': '2027-05-01', 'reserve': 'review-reserve', 'pence': 300}]
        for year in (2026, 2027, 2028):
            events += [{'type': 'received', 'at': f'{year}-04-01', 'from': 'police', 'pence': 1000},
                       {'type': 'spent', 'at': f'{year + 1}-03-31', 'heading': 'training', 'pence': 2100}]
        fund = self.file('years.json', json.dumps(events))
        status, journal, _ = self.run_command('fund', 'export', '--policy', 'rutland', '--format', 'hledger', fund)
        self.assertEqual(status, 0)
        path = self.file('years.journal', journal)
        for year, opening in ((2026, 18000), (2027, 16900), (2028, 15800), (2029, 14700)):
            result = self.answer('fund', 'statement', '--policy', 'rutland', '--model', '--year',
                                 f'{year}-{year - 1999}', '--at', '2030-03-31', fund)
            found = self.balances('hledger', '--strict', '-f', path, 'balance', '--flat', '-e', f'{year}-04-01')
            self.assertEqual(result['result']['brought_forward'], opening)
            self.assertEqual(found['Assets:Bank'] + found.get('Equity:Reserve:Review-reserve', 0), opening)
            found = self.balances('hledger', '-f', path, 'balance', '--flat', '-e', f'{year + 1}-04-01')
            self.assertEqual(found['Assets:Bank'] + found.get('Equity:Reserve:Review-reserve', 0),
                             opening + result['result']['surplus'])

    @unittest.skipUnless(shutil.which('hledger'), 'hledger is not installed')
    def test_hledger_agrees_when_a_typed_balance_differs(self):
        for typed, opening in ((400, 5400), (1300, 6300), (6200, 6000)):
            fund = self.file('typed.json', json.dumps([
                {'type': 'carried-forward', 'at': '2026-04-01', 'year': '2025-26', 'pence': 5000},
                {'type': 'received', 'at': '2026-05-01', 'from': 'police', 'pence': 10000},
                {'type': 'spent', 'at': '2026-06-01', 'heading': 'training', 'pence': 9000},
                {'type': 'carried-forward', 'at': '2027-04-01', 'year': '2026-27', 'pence': typed}]))
            _, journal, _ = self.run_command('fund', 'export', '--policy', 'rutland', '--format', 'hledger', fund)
            found = self.balances('hledger', '--strict', '-f', self.file('typed.journal', journal), 'balance', '--flat')
            answer = self.answer('fund', 'statement', '--policy', 'rutland', '--model', '--year', '2027-28', fund)
            self.assertEqual((found['Assets:Bank'], answer['result']['brought_forward']), (opening, opening))

    @unittest.skipUnless(shutil.which('ledger'), 'ledger is not installed')
    def test_ledger(self):
        self.check(self.balances('ledger', '--pedantic', '-f', self.export('ledger'), 'balance', '--flat'))

    def test_ids_stay_text(self):
        """Whatever an id has in it: the entry has its day, its description and its two postings."""
        ids = ('=SUM(A1)', 'a; b', 'a  ; date:2001-01-01', '(x) ! *', 'a | b', 'a\nb', '"a" \\ b', '[2001-01-01]',
               ':tag: x=1', '  ', '#a ^b {c} @ 3', 'Ynys Môn', "it's", '%s', '2001-01-01 * b')
        self.fund = self.file('ids.json', json.dumps([
            {'type': 'received', 'at': '2017-05-01', 'id': id_, 'from': 'police', 'pence': 1 << n}
            for n, id_ in enumerate(ids)]))
        income = -(2 ** len(ids) - 1)
        for name, command, told in (
                ('hledger', ('hledger', '--strict', '-f'), ('print', '-O', 'csv')),
                ('ledger', ('ledger', '--pedantic', '-f'), ('csv',)),
                ('beancount', ('bean-query', '-f', 'csv', '-q'),
                 ("SELECT date, narration, account WHERE account ~ 'Income'",))):
            if not shutil.which(command[0]):
                continue
            path = self.export(name)
            done = subprocess.run((*command, path, *told), cwd=self.folder, capture_output=True, timeout=60,
                                  env={**os.environ, 'LC_ALL': 'C.UTF-8'}, check=True)
            lines = [line for line in done.stdout.decode().splitlines() if 'Income' in line]
            self.assertEqual(len(lines), len(ids), name)
            for line, id_ in zip(lines, ids):
                self.assertRegex(line, '2017.05.01')
                kept = id_ if name == 'beancount' else id_.replace(';', ',')
                self.assertIn(' '.join(kept.split()), ' '.join(line.replace('""', '"').replace('\\"', '"')
                                                               .replace('\\\\', '\\').split()))
            if name != 'beancount':
                self.assertEqual(self.balances(*command, path, 'balance', '--flat')['Income:Gm-police'], income)

    @unittest.skipUnless(shutil.which('bean-report'), 'beancount is not installed')
    def test_beancount(self):
        path = self.export('beancount')
        subprocess.run(['bean-check', path], cwd=self.folder, check=True, timeout=60)
        self.check(self.balances('bean-report', path, 'balances'))


if __name__ == '__main__':
    unittest.main()

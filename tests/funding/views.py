# SPDX-License-Identifier: LGPL-2.1-or-later
"""A fund for tests, and what each of its views says that the partners owe."""
import html
import json
import os
import re
import subprocess
import tempfile
from collections import Counter

import safeguard

NOW = '2026-11-16'
AREA = safeguard.Area.open('rutland', now=NOW)
IDS = {'the council': 'local-authority', 'local authority': 'local-authority', 'health partner': 'health',
       'the police': 'police'}


def year_of(day):
    return int(day[:4]) - (day[5:7] < '04')


def is_final(day):
    """Whether its year has no later entries. The yearly report is always as at the end of a year."""
    return day == NOW or day.endswith('03-31')


def id_of(name):
    return IDS.get(name.lower(), name.lower())


def add_up(pairs):
    totals = Counter()
    for key, pence in pairs:
        totals[key] += pence
    return {key: pence for key, pence in totals.items() if pence}


def read_cell(cell):
    text = html.unescape(re.sub('<[^>]*>', '', cell)).strip()
    return int(re.sub('[£,.]', '', text)) if re.fullmatch(r'-?£[\d,]+\.\d\d', text) else text


def read_table(page, last_heading):
    """The rows of the table that ends with this column. Amounts are in pence."""
    for table in page.decode().split('<table')[1:]:
        head, *rows = [[read_cell(cell) for cell in re.findall(r'<t[hd]\b[^>]*>(.*?)</t[hd]>', row, re.S)]
                       for row in table.split('</table>')[0].split('<tr')[1:]]
        if head[-1] == last_heading:
            return rows
    return []


class Fund:
    def __init__(self):
        self.area = AREA
        self.record = AREA.create('fund')

    def add(self, kind, at, pounds=None, **fields):
        return self.record.add(kind, at=at, **({} if pounds is None else {'pence': pounds * 100}), **fields)

    def store(self, kind, at, pounds, **fields):
        """Adds an entry as an earlier version stored it, without the checks of `add()`."""
        stored = json.loads(self.record.to_json())
        id = f'stored-{len(stored["events"])}'
        stored['events'].append({'id': id, 'type': kind, 'at': at, 'pence': pounds * 100, **fields})
        self.record = self.area.load(stored)
        return id

    def find(self, code, on=NOW):
        return [finding.message for finding in self.record.evaluate(on).findings if finding.code == code]

    def read_accounts(self, on):
        table = self.record.evaluate(on).find_table('accounts')
        return [dict(row) for row in table.rows] if table else []

    def report(self, on):
        year = year_of(on)
        answer = AREA.report([self.record], f'{year}-{(year + 1) % 100:02}', on=on).answer
        return answer if isinstance(answer, dict) else json.loads(answer.to_json())

    def export(self):
        with tempfile.NamedTemporaryFile('w', suffix='.json') as file:
            file.write(self.record.to_json())
            file.flush()
            return subprocess.run([os.environ['SAFEGUARD'], 'fund', 'export', '--format', 'hledger', file.name],
                                  capture_output=True, text=True, check=True).stdout

    def read_ledger(self):
        """The unpaid pence of each partner, for all years."""
        return add_up((name.lower(), int(amount.replace('.', '')))
                      for name, amount in re.findall(r'(?m)^ +\S+:Promised:(\S+) +(\S+) GBP', self.export()))

    def read_debts(self, on):
        """For each view, the unpaid pence by partner and year, up to the year of `on`."""
        letters = [(document.to, row) for document in self.record.evaluate(on).documents
                   if document.name == 'contribution-request'
                   for row in read_table(self.record.document(document.name, 'html', to=document.to, at=on), 'To pay')]
        statement = read_table(self.record.document('fund-statement', 'html', at=on), 'Unpaid')
        views = {
            'accounts': [(row['id'], row['year'], row['unpaid']) for row in self.read_accounts(on)],
            'letter': [(to, row[0], row[-1]) for to, row in letters],
            'statement': [(id_of(row[0]), row[1], row[-1]) for row in statement if row[0] != 'Total'],
        }
        if is_final(on):
            arrears = self.report(on)['tables'].get('arrears', {'rows': []})['rows']
            views['report'] = [(id_of(row['agency']), row['item'], row['unpaid']) for row in arrears if row['item']]
        return {name: add_up(((who, int(year[:4])), pence) for who, year, pence in rows if int(year[:4]) <= year_of(on))
                for name, rows in views.items()}

# SPDX-License-Identifier: LGPL-2.1-or-later
"""No layout of a ledger or budget publishes a false figure without a mark, and finance's totals give the true ones."""
import csv
import datetime
import html
import itertools
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
import zipfile

import openpyxl
from ledgers import LAYOUTS

COMMAND = os.environ['SAFEGUARD']
MIN_BREAKDOWNS = 90
MAX_ANSWERS = 10
# The totals are given to the nearest pound.
LEEWAY = 2
MARK = re.compile('not (been )?checked')
BLOCKS = {'html': r'<table.*?</table>|<(?:p|li)\b.*?</(?:p|li)>', 'docx': r'<w:tbl>.*?</w:tbl>|<w:p[ >].*?</w:p>'}
# What a person would say about the columns that are guessed wrongly.
COLUMNS = {'cost element': 'nothing', 'cost element name': 'purpose', 'val coarea crcy': 'amount'}


def save(path, content):
    if isinstance(content, str):
        path.write_text(content, encoding='utf-8')
    elif path.suffix == '.csv':
        with path.open('w', encoding='utf-8', newline='') as file:
            csv.writer(file).writerows([f'{cell:%d/%m/%Y}' if isinstance(cell, datetime.date) else cell for cell in row]
                                       for row in content)
    else:
        book = openpyxl.Workbook()
        book.remove(book.active)
        for name, rows in (content if isinstance(content, dict) else {'Sheet1': content}).items():
            sheet = book.create_sheet(name)
            for row in rows:
                sheet.append(row)
            for cell in itertools.chain(*sheet.iter_rows()):
                if isinstance(cell.value, (datetime.date, float)):
                    cell.number_format = 'dd/mm/yyyy' if isinstance(cell.value, datetime.date) else '#,##0.00'
        book.save(path)


class Draft:
    """The report on a layout's files, with these lines in safeguard-year.txt."""

    def __init__(self, home, layout, lines):
        self.home, self.layout, self.lines = home, layout, lines
        self.year = f'{layout.year}-{(layout.year + 1) % 100}'
        answer = json.loads(self.run('--json'))
        self.questions, self.fund = [one['lines'] for one in answer['questions']], answer['fund']
        parts = [self.fund.get(name) for name in ('contributions_paid', 'other_income', 'income')]
        income = sum(filter(None, parts)) if parts != [None] * 3 else None
        pairs = [(self.fund['spending'], layout.spent), (income, layout.received),
                 (self.fund['brought_forward'], layout.brought_forward),
                 (self.fund['carried_forward'], layout.brought_forward + layout.received - layout.spent)]
        self.false = [ours for ours, true in pairs if ours is not None and abs(ours - true) > LEEWAY]
        self.is_right = not self.false and all(ours is not None or true == 0 for ours, true in pairs[:2])
        self.is_finished = self.is_right and not self.questions

    def run(self, *options):
        (self.home / 'office' / 'safeguard-year.txt').write_text('\n'.join(self.lines), encoding='utf-8')
        return subprocess.run([COMMAND, 'report', 'office', '--year', self.year, '--on',
                               f'{self.layout.year + 1}-06-01', *options], cwd=self.home, check=True,
                              stdin=subprocess.DEVNULL, capture_output=True).stdout

    def plus(self, line):
        return Draft(self.home, self.layout, [*self.lines, line])

    def is_false(self, pounds):
        return any(abs(abs(pounds) - abs(false)) < 1 for false in self.false)

    def find_unmarked(self):
        """The public rows, paragraphs and tables that have a false figure, and no mark in or next to them."""
        if not self.false:
            return []
        found, folder = [], pathlib.Path(tempfile.mkdtemp(dir=self.home))
        self.run('--output', folder)
        for path in folder.glob('*.csv'):
            found += [row for row in csv.DictReader(path.read_text(encoding='utf-8-sig').splitlines())
                      if row['Checked'] != 'no'
                      and any(self.is_false(float(row.get(name) or 0)) for name in ('Amount', 'Spent', 'Paid'))]
        for ending, pattern in BLOCKS.items():
            path = folder / f'report.{ending}'
            self.run('--output', path)
            text = path.read_bytes() if ending == 'html' else zipfile.Path(path, 'word/document.xml').read_bytes()
            blocks = [html.unescape(re.sub('<[^>]*>', ' ', one)) for one in re.findall(pattern, text.decode(), re.S)]
            found += [block for number, block in enumerate(blocks)
                      if any(self.is_false(float(amount.replace(',', '')))
                             for amount in re.findall(r'£(\d[\d,]*(?:\.\d\d)?)', block))
                      and not MARK.search(' '.join(blocks[max(number - 1, 0):number + 2]))]
        return found

    def answer_next(self):
        """Answers one question as a person would who knows the files. The breakdown is given up last."""
        about_money = [line for lines in self.questions if lines[0].startswith('money') for line in lines]
        last_resorts = [line for line in about_money if 'without its rows' in line]
        for draft in (self.plus(line) for line in about_money if line not in last_resorts):
            if draft.is_finished:
                return draft
        for lines in self.questions:
            subject = lines[0].split(' = ')[0]
            meaning = COLUMNS.get(subject.split(': ')[-1].split(' in ')[0])
            if subject.startswith('table'):
                return self.plus(lines[-1])
            if not subject.startswith('money'):
                return self.plus(f'{subject} = {meaning}' if meaning else lines[0])
        return self.plus((last_resorts or about_money)[0])


class LayoutsTest(unittest.TestCase):
    def finish(self, home, layout):
        (home / 'office').mkdir()
        for name, content in layout.files.items():
            save(home / 'office' / name, content)
        draft = Draft(home, layout, [])
        self.assertIsNot(draft.fund['checked'], True)
        self.assertEqual(draft.find_unmarked(), [])
        totals = {'brought forward': layout.brought_forward, 'received': layout.received, 'spent': layout.spent}
        draft = Draft(home, layout, [f'money {part} in {draft.year} = £{amount:,.0f}'
                                     for part, amount in totals.items() if amount])
        for _ in range(MAX_ANSWERS):
            self.assertEqual(draft.find_unmarked(), [])
            if not draft.questions:
                break
            draft = draft.answer_next()
        self.assertTrue(draft.is_finished, (draft.fund, draft.lines, draft.questions))
        return draft

    def test_every_layout(self):
        n_breakdowns = 0
        for layout in LAYOUTS:
            with self.subTest(layout.name), tempfile.TemporaryDirectory() as home:
                n_breakdowns += not self.finish(pathlib.Path(home), layout).fund['given_by_finance']
        print(f'{n_breakdowns} of {len(LAYOUTS)} layouts give a breakdown')
        self.assertGreaterEqual(n_breakdowns, MIN_BREAKDOWNS)


if __name__ == '__main__':
    unittest.main()

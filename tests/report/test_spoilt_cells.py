# SPDX-License-Identifier: LGPL-2.1-or-later
"""Spoils each cell of the sample office in turn. Every figure in every output must be unchanged or withheld.

With --quick, it spoils the first rows only, in one way for each cell.
"""
import base64
import csv
import html
import io
import os
import pathlib
import re
import sys
import unittest
import zipfile

import safeguard

SAMPLE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']) / 'examples' / 'files' / 'office'
FILES = {path.name: list(csv.reader(path.open(encoding='utf-8'))) for path in sorted(SAMPLE.glob('*.csv'))}
FILES['incidents.csv'] = [['Ref', 'Type of incident', 'Date known', 'Date notified', 'Rapid review sent'],
                          ['I1', 'Serious harm', '02/10/2025', '03/10/2025', '15/10/2025'],
                          ['I2', 'Serious harm', '03/11/2025', '', '']]
FILES['disputes.csv'] = [['Ref', 'Raised by', 'Dispute with', 'Raised', 'Resolved'],
                         ['D1', 'Health', 'Council', '06/10/2025', '08/10/2025'],
                         ['D2', 'Police', 'Council', '03/11/2025', '']]
IS_QUICK = '--quick' in sys.argv
EMPTY_DATES = ('Finished', 'Closed', 'Done on', 'Reported on', 'Date notified', 'Rapid review sent', 'Resolved')
NUMBER = re.compile(r'£?\d[\d,]*(?:\.\d+)?%?')


def spoil(heading, text, row):
    """Values that are no longer plausible. Another name, title or reference would be, and so would a cancelled
    session with no date."""
    if re.fullmatch(r'\d\d/\d\d/\d{4}', text):
        return ['32' + text[2:], text[:3] + '13' + text[5:] + '0', text[:-2] + '52'] + (
            [''] if heading in ('Date', 'Date known') and 'Cancelled' not in row else [])
    if heading in ('State', 'Status', 'Kind') or not text and heading in EMPTY_DATES:
        return ['xx?']
    if re.fullmatch(r'\d+\.\d\d', text):
        return ['90.000', '1.250', text + ' or so?', '#REF!', '']
    if re.fullmatch(r'[\d.]+', text):
        return [f'{text} or 7', '#VALUE!']
    return ['L', '?', '/', 'TBC'] if heading == 'Present' else []


def encode(table):
    text = io.StringIO()
    csv.writer(text).writerows(table)
    return text.getvalue().encode()


def list_figures(report):
    """Each number in the tables, by its table, row and column. A blank is withheld."""
    return {(name, row[table['columns'][0]['id']], row.get('day'), column): value
            for name, table in report.answer['tables'].items() if not name.endswith('_rows')
            for row in table['rows'] for column, value in row.items() if isinstance(value, (int, float))}


def list_printed(report, is_paper):
    """The numbers in each document, without those of its tables and pages."""
    word = zipfile.ZipFile(io.BytesIO(base64.b64decode(report._ask(docx=True)['docx'])))
    texts = {'page': report.to_html().split('<body')[1], 'word': word.read('word/document.xml').decode(),
             'csv': '' if is_paper else ' '.join(report.to_csv().values()).replace(',', ' ')}
    return {(name, number.rstrip(',')) for name, text in texts.items()
            for number in NUMBER.findall(re.sub(r'Table\s+\d+', '', html.unescape(re.sub(r'<[^>]+>', ' ', text))))}


def read(files, keys):
    report = safeguard.Report({name: encode(table) for name, table in files.items()}, on='2026-04-20', **keys)
    points = report.answer['tables'].get('attention', {'rows': []})['rows']
    return (list_figures(report), list_printed(report, 'period' in keys),
            {(point['topic'], point['status']) for point in points})


def list_spoilt():
    for name, table in FILES.items():
        for row in range(1, 3 if IS_QUICK else len(table)):
            for column, text in enumerate(table[row]):
                values = spoil(table[0][column], text, table[row])
                for value in values[(row + column) % len(values):][:1] if IS_QUICK and values else values:
                    copy = [list(cells) for cells in table]
                    copy[row][column] = value
                    yield f'{name} row {row + 1}, {table[0][column]}: {value}', {**FILES, name: copy}


class SweepTest(unittest.TestCase):
    maxDiff = None

    def check(self, **keys):
        figures, printed, points = read(FILES, keys)
        self.assertGreater(len(figures), 50)
        wrong, n_withheld = [], 0
        for case, files in list_spoilt():
            now, now_printed, now_points = read(files, keys)
            changed = [(key, value) for key, value in now.items()
                       if figures.get(key) != value and key[-1] != 'quarters_missing']
            n_withheld += len(now) < len(figures)
            # A prompt may count the figures that are missing.
            new = sorted(number for number in now_printed - printed if not re.fullmatch(r'[1-9]', number[1]))
            cleared = [topic for topic, status in now_points - points if status == 'clear']
            lost = [topic for topic, _status in points - now_points if (topic, 'not-known') not in now_points]
            if changed or new or cleared or lost:
                wrong.append(f'{case}: {changed[:2]} {new[:3]} {cleared} {lost}')
        self.assertEqual(wrong, [])
        self.assertGreater(n_withheld, 10)

    def test_the_yearly_report(self):
        self.check(year='2025-26')

    def test_a_board_paper(self):
        self.check(period='2025-26 Q3')


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])

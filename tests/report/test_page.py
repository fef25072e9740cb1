# SPDX-License-Identifier: LGPL-2.1-or-later
"""The tables of the public page, recounted from the office's CSV files apart from the library."""
import collections
import csv
import datetime
import decimal
import html.parser
import io
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
import zipfile

COMMAND = os.environ['SAFEGUARD']
DATA = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']).parent / 'shared' / 'office' / 'tidy' / 'csv'
FIRST, LAST = datetime.date(2025, 4, 1), datetime.date(2026, 3, 31)


class Page(html.parser.HTMLParser):
    """Its tables by their captions, each a list of rows by heading. Its charts, each with values by label."""

    def __init__(self, text):
        super().__init__()
        self.tables, self.tags, self.text, self.rows = {}, collections.Counter(), '', []
        self.charts = {}
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.tags[tag] += 1
        if tag == 'tr':
            self.rows.append([])
        if tag in ('caption', 'th', 'td'):
            self.text = ''

    def handle_data(self, data):
        self.text += data

    def handle_endtag(self, tag):
        if tag == 'caption':
            self.caption, self.rows = re.sub(r'^Table \d+: ', '', self.text), []
        elif tag in ('th', 'td'):
            self.rows[-1].append(self.text)
        elif tag == 'figure':
            self.charts[self.caption] = {row[0]: row[1] for row in self.rows}
            del self.tables[self.caption]
        elif tag == 'table':
            self.tables[self.caption] = [dict(zip(self.rows[0], row)) for row in self.rows[1:]]


def read_parts(file):
    """The text of every part of a Word file, including the parts of the workbooks inside it."""
    with zipfile.ZipFile(file) as archive:
        parts = {'comment': archive.comment.decode()}
        for name in archive.namelist():
            if name.endswith('.xlsx'):
                parts |= {f'chart data/{name}/{inner}': text
                          for inner, text in read_parts(io.BytesIO(archive.read(name))).items()}
            else:
                parts[name] = name + archive.read(name).decode()
    return parts


def sheet(name):
    with open(DATA / f'{name}.csv', encoding='utf-8-sig', newline='') as file:
        return list(csv.DictReader(file))


def day(text, otherwise=datetime.date.max):
    return datetime.datetime.strptime(text, '%d/%m/%Y').date() if text else otherwise


def number(text):
    return decimal.Decimal(text.translate(str.maketrans('', '', '£,%')))


def add_up(pairs):
    sums = collections.Counter()
    for name, amount in pairs:
        sums[name] += amount
        sums['Total'] += amount
    return {name: amount for name, amount in sums.items() if amount}


@unittest.skipUnless(DATA.is_dir(), 'the test data is not beside the tree')
class PageTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder) / 'report.html'
            done = subprocess.run([COMMAND, 'report', DATA, '--year', '2025-26', '--output', path],
                                  stdin=subprocess.DEVNULL, capture_output=True, encoding='utf-8', check=False)
            assert path.exists(), done.stderr
            cls.text = path.read_text(encoding='utf-8')
        cls.page = Page(cls.text)

    def column(self, caption, heading):
        """Without what is nought."""
        pairs = [(next(iter(row.values())), number(row[heading] or '0')) for row in self.page.tables[caption]]
        return {name: amount for name, amount in pairs if amount}

    def test_actions(self):
        actions = [one for one in sheet('Actions') if day(one['Raised']) <= LAST and day(one['Finished']) >= FIRST]
        counted = {
            'Open at start of year': lambda one: day(one['Raised']) < FIRST,
            'Raised': lambda one: day(one['Raised']) >= FIRST,
            'Completed': lambda one: day(one['Finished']) <= LAST and one['Status'] == 'Done',
            'Open at year end': lambda one: day(one['Finished']) > LAST,
            'Overdue at year end': lambda one: day(one['Finished']) > LAST > day(one['Due']),
        }
        for caption, by in (('Actions by priority', 'Priority'), ('Actions by source', 'From')):
            for heading, counts in counted.items():
                self.assertEqual(self.column(caption, heading),
                                 add_up((one[by] or 'No priority', counts(one)) for one in actions), heading)

    def test_attendance(self):
        seats = [one for one in sheet('Attendance') if FIRST <= day(one['Date']) <= LAST]
        present = add_up((one['Agency'], one['Present'] in ('Yes', 'Deputy')) for one in seats)
        expected = add_up((one['Agency'], 1) for one in seats)
        self.assertEqual(self.column('Attendance by agency', 'Meetings attended'), present)
        self.assertEqual(self.column('Attendance by agency', 'Meetings expected'), expected)
        self.assertEqual(self.column('Attendance by agency', 'Attendance'),
                         {name: int(100 * present[name] / expected[name] + .5) for name in present})

    def test_money(self):
        for caption, heading, kind, by in (('Contributions by partner', 'Paid', 'Contribution', 'Agency or supplier'),
                                           ('Spending by purpose', 'Spent', 'Spending', 'For')):
            self.assertEqual(self.column(f'{caption} (not checked)', heading),
                             add_up((one[by], number(one['Amount'])) for one in sheet('Fund') if one['Kind'] == kind))

    def test_training(self):
        held = [one for one in sheet('Training') if one['State'] == 'Held']
        for heading, source in (('Places', 'Places'), ('Booked', 'Booked'), ('Attended', 'Came'),
                                ('Did not attend', 'Stayed away')):
            self.assertEqual([number(row[heading]) for row in self.page.tables['Courses held']],
                             [int(one[source]) for one in held] + [sum(int(one[source]) for one in held)])
        self.assertEqual(self.column('Training attendance by agency', 'Attended'),
                         add_up((agency, int(one[agency]))
                                for one in held for agency in list(one)[8:15]))

    def test_activity(self):
        shown = {row['Indicator']: row for row in self.page.tables['Activity compared with last year']}
        recounted = 0
        for one in sheet('Scorecard'):
            for year in ('2024-25', '2025-26') if one['Kind'] != 'Percent' else ():
                quarters = [one[f'{year} Q{n}'] for n in ((1, 2, 3, 4) if one['Kind'] == 'Number' else (4,))]
                whole = sum(map(int, quarters)) if all(map(str.isdigit, quarters)) else None
                unknown = '*' if all(text.isdigit() or text == '<5' for text in quarters) else ''
                self.assertEqual(shown[one['Indicator']][year],
                                 unknown if whole is None else '*' if 1 <= whole <= 5 else f'{whole:,}')
                recounted += whole is not None
        self.assertGreater(recounted, 15)

    def test_no_incident_and_no_small_number(self):
        for one in sheet('Incidents'):
            self.assertNotIn(one['Ref'], self.text)
            self.assertNotIn(one['What'], self.text)
        for caption in ('Reviews during the year', 'Audits during the year', 'Activity compared with last year'):
            cells = {cell for row in self.page.tables[caption] for cell in row.values()}
            self.assertFalse(cells & set('12345'), caption)

    def test_pictures_inside_and_nothing_loaded(self):
        self.assertGreaterEqual(len(self.page.charts), 4)
        self.assertNotRegex(self.text, r'<script|<link|\bsrc=|url\(|href="[^#]')


if __name__ == '__main__':
    unittest.main()

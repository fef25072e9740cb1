# SPDX-License-Identifier: LGPL-2.1-or-later
"""What every subject's sheets share: the year, the names, the choices of layout, and saving the files."""
import collections
import csv
import random
from datetime import date, timedelta

import openpyxl

FIRST, LAST = date(2025, 4, 1), date(2026, 3, 31)
QUARTERS = [date(2025, 6, 30), date(2025, 9, 30), date(2025, 12, 31), LAST]
LAST_YEARS_MEETING = date(2025, 2, 12)
MEETINGS = [date(2025, 5, 14), date(2025, 9, 17), date(2025, 12, 10), date(2026, 3, 11)]
PARTNERS = ['Leeds City Council', 'NHS West Yorkshire ICB', 'West Yorkshire Police']
OTHERS = ['Probation Service', 'Cafcass', 'Leeds Teaching Hospitals NHS Trust', 'Youth Justice Service',
          'West Yorkshire Fire and Rescue', 'Leeds City College']
PEOPLE = 'A Birch,G Hale,D Eze,M Okoro,S Lund,P Rana,J Tarn,K Voss,L Amis,R Quill,T Nair,H Webb'.split(',')

# The first option of each choice, here and in each subject, is the plainest and the most likely.
CHOICES = {'rows': ['as entered', 'newest first', 'sorted'],
           'columns': ['usual', 'moved'],
           'tabs': ['oldest first', 'newest first'],
           'title': ['none', 'title', 'title and date saved'],
           'dates': ['cells', 'text', 'words']}

# `truth` maps (table, row, column) in the public report to its true value. `unrecorded` has the keys that the sheet
# does not record, which the report may leave out. `answers` are lines of safeguard-year.txt.
Sheet = collections.namedtuple('Sheet', 'name tabs truth unrecorded answers', defaults=[(), ()])


def days(n):
    return timedelta(days=n)


def weekday(day):
    return day + days({5: 2, 6: 1}.get(day.weekday(), 0))


def in_year(day):
    return day is not None and FIRST <= day <= LAST


def quarter(day):
    return next((i for i, end in enumerate(QUARTERS) if day <= end), 3)


def by_quarter(make):
    return {f'Q{i + 1}': make(i) for i in range(4)}


def name_meeting(day):
    return f'{day.day} {day:%b %Y}'


def optional(heading, is_wanted):
    return heading if is_wanted else None


class Layout(dict):
    """One option for each choice."""

    def __init__(self, choices, seed):
        chance = random.Random(f'layout {seed}')
        super().__init__({name: options[0] if chance.random() < .25 else chance.choice(options)
                          for name, options in {**CHOICES, **choices}.items()})
        self.seed = seed

    def table(self, headings, rows, may_move=True):
        """Applies the order of rows and columns. A column whose heading is None is left out."""
        if self['rows'] == 'newest first':
            rows = rows[::-1]
        elif self['rows'] == 'sorted':
            rows = sorted(rows, key=lambda row: str(row[2]))
        order = [i for i, heading in enumerate(headings) if heading is not None]
        if may_move and self['columns'] == 'moved' and len(order) > 2:
            chance = random.Random(self.seed)
            for _ in range(2):
                order.insert(chance.randrange(1, len(order)), order.pop(chance.randrange(1, len(order))))
        return [[row[i] for i in order] for row in [headings] + rows]

    def format_cell(self, value):
        if not isinstance(value, date) or self['dates'] == 'cells':
            return value
        return f'{value:%d/%m/%Y}' if self['dates'] == 'text' else f'{value.day} {value:%B %Y}'

    def save(self, sheet, folder):
        title = {'none': [],
                 'title': [[f'{sheet.name} 2025-26'], []],
                 'title and date saved': [['Leeds Safeguarding Children Partnership'], [sheet.name],
                                          ['Last updated 02/04/2026'], []]}[self['title']]
        tabs = [(name, [[self.format_cell(value) for value in row] for row in title + rows])
                for name, rows in sheet.tabs.items() if len(rows) > 1]
        if len(tabs) == 1 and self['dates'] == 'text':
            with (folder / f'{sheet.name}.csv').open('w', newline='', encoding='utf-8') as file:
                csv.writer(file).writerows(tabs[0][1])
            return
        book = openpyxl.Workbook(write_only=True)
        for name, rows in reversed(tabs) if self['tabs'] == 'newest first' else tabs:
            tab = book.create_sheet(name)
            for row in rows:
                tab.append(row)
        book.save(folder / f'{sheet.name}.xlsx')

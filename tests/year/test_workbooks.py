# SPDX-License-Identifier: LGPL-2.1-or-later
"""A workbook gives its true figures, or withholds them and asks questions that have a right answer."""
import collections
import datetime
import unittest

import sheets
from workbooks import WORKBOOKS

MAX_ANSWERS = 5


def read_cell(text):
    for form, part in ('%d/%m/%Y %H:%M', None), ('%d/%m/%Y', 'date'), ('%H:%M', 'time'):
        try:
            moment = datetime.datetime.strptime(text, form)
        except ValueError:
            continue
        return getattr(moment, part)() if part else moment
    if text.lstrip('-').isdigit():
        return int(text)
    return {'TRUE': True, 'FALSE': False, '': None}.get(text, text.lstrip("'"))


def make_files(name, tabs):
    return {f'{name}.xlsx': {tab: [[read_cell(cell) for cell in row.strip().split('|')] for row in text.splitlines()]
                             for tab, text in tabs.items()}}


def read_figures(read, report):
    """Returns None if the report withholds them."""
    try:
        figures = read(report)
    except (KeyError, IndexError, TypeError):
        return None
    return figures if any(figures) else None


def judge(name, tabs, read, truth):
    files, waiting = make_files(name, tabs), collections.deque([()])
    while waiting:
        answers = waiting.popleft()
        report = sheets.report(files, *answers)
        figures = read_figures(read, report)
        if not report['questions'] and figures == truth:
            return 'asks' if answers else 'right'
        if not answers and (not report['questions'] or figures not in (None, truth)):
            return f'false: {figures}'
        if report['questions'] and len(answers) < MAX_ANSWERS:
            waiting.extend((*answers, line) for line in sheets.offered(report)[0])
    return 'no right answer'


class WorkbookTest(unittest.TestCase):
    def test_no_figure_is_false(self):
        for title, workbook in WORKBOOKS.items():
            with self.subTest(title):
                self.assertIn(judge(*workbook), ('right', 'asks'))


if __name__ == '__main__':
    unittest.main()

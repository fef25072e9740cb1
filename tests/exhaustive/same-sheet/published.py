# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes the public report from a sheet, and compares its figures with the truth.

Labels are approved and finance's totals are given, but no question is answered.
To look at one sheet: published.py NAME NEW-FOLDER, where NAME is such as 1-actions-8.
"""
import csv
import html
import json
import os
import pathlib
import random
import re
import subprocess
import sys

import actions
import attendance
import fund
import incidents
import risks
import training
from layout import Layout

SUBJECTS = {module.__name__: module for module in (attendance, actions, fund, training, risks, incidents)}
RIGHT, ASKED_OR_MARKED, INCOMPLETE, FALSE = 'right', 'asked or marked', 'incomplete', 'false'
SUPPRESSED = '*'
# A column that only the rows for agencies have, by its table.
NAMED_ROWS = {'attendance': 'Meetings expected', 'contributions': 'Paid'}
# The report leaves out the actions that may have been on time, and counts them in this column.
TIMING_UNKNOWN = 'Also had a due date, but not known if on time'
NEED_TIMING = 'Completed on time', 'Completed, and had a due date'


def run_report(folder, answers, output):
    (folder / 'office' / 'safeguard-year.txt').write_text(''.join(f'{line}\n' for line in answers), encoding='utf-8')
    subprocess.run([os.path.abspath(os.environ['SAFEGUARD']), 'report', 'office', '--year', '2025-26',
                    '--on', '2026-06-30', '--area', 'leeds', '--output', output],
                   cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, check=True)
    return folder / output


def read_json(tables):
    return json.loads((tables.with_name(f'{tables.name}-private') / 'report.json').read_text(encoding='utf-8'))


def read_tables(folder, names):
    """Returns the figures by (table, row, column), and whether any row is marked as doubtful."""
    figures, is_marked = {}, False
    for path in folder.glob('*.csv'):
        if path.stem not in names:
            continue
        for row in csv.DictReader(path.read_text(encoding='utf-8-sig').splitlines()):
            is_marked |= row.get('Provisional') == 'yes' or row.get('Checked') == 'no'
            label = next(iter(row.values()))
            figures.update({(path.stem, label, column): cell if cell == SUPPRESSED else float(cell)
                            for column, cell in row.items() if re.fullmatch(r'-?[\d.]+|\*', cell)})
    return figures, is_marked


def publish(sheet, folder):
    """Returns the public figures, and whether the report has a question or a mark."""
    answers = list(sheet.answers)
    tables = run_report(folder, answers, 'tables')
    approvals = [f'publish {label["text"]} = yes' for label in read_json(tables)['withheld']]
    if approvals:
        answers += approvals
        tables = run_report(folder, answers, 'approved-tables')
    report = read_json(tables)
    figures, is_marked = read_tables(tables, {table for table, _, _ in sheet.truth})
    if training.COURSES_HELD in sheet.truth and report['training']['courses_held']:
        figures[training.COURSES_HELD] = report['training']['courses_held']
    if fund.LARGEST in sheet.truth:
        # No table has this claim. If its wording changes, too few sheets are right.
        page = html.unescape(run_report(folder, answers, 'page.html').read_text(encoding='utf-8'))
        for name in re.findall(r'largest contribution was \S+ \(([^)]*)', page):
            figures[fund.LARGEST] = name
    return figures, is_marked or bool(report['questions'])


def find_false_names(truth, figures):
    for table, column in NAMED_ROWS.items():
        true, shown = ({key[1] for key in keys if (key[0], key[2]) == (table, column)} for keys in (truth, figures))
        if shown and shown != true:
            yield f'{table} adds or leaves out {sorted(shown ^ true)}'


def is_lower_limit(key, truth, figures):
    table, row, column = key
    return column in NEED_TIMING and 0 < truth[key] - figures[key] <= figures.get((table, row, TIMING_UNKNOWN), 0)


def judge(name, folder):
    """Returns the verdict on a sheet, and the reasons. The sheet's name is also its seed."""
    subject = SUBJECTS[name.split('-')[1]]
    layout = Layout(subject.CHOICES, name)
    sheet = subject.make(random.Random(name), layout)
    (folder / 'office').mkdir(parents=True)
    layout.save(sheet, folder / 'office')
    figures, is_doubted = publish(sheet, folder)
    truth = sheet.truth
    different = [key for key in truth if key in figures and figures[key] not in (truth[key], SUPPRESSED)]
    false = [f'{key} is {figures[key]}, not {truth[key]}' for key in different
             if not is_lower_limit(key, truth, figures)] + list(find_false_names(truth, figures))
    missing = [f'{key} is missing' for key in truth if key not in figures and key not in sheet.unrecorded]
    if is_doubted:
        verdict = ASKED_OR_MARKED
    elif false:
        verdict = FALSE
    else:
        verdict = INCOMPLETE if missing or different else RIGHT
    return verdict, [*(false or missing), f'the layout is {layout}']


if __name__ == '__main__':
    found, reasons = judge(sys.argv[1], pathlib.Path(sys.argv[2]))
    print(found, *reasons, sep='\n')

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs the command on invented sheets for 2025-26. A file is CSV text, or a dictionary of tabs.

A tab is CSV text, or a list of rows.
"""
import json
import os
import pathlib
import subprocess
import tempfile

import openpyxl

# The positions of the choices in a question about two rows.
BOTH, THIS_ROW, OTHER_ROW, COMBINED = range(4)
REPORT = ('report', 'office', '--year', '2025-26', '--on', '2026-06-30')


def split_row(row):
    return [int(cell) if cell.isdigit() else cell or None for cell in row.split(',')]


def save(path, content):
    if isinstance(content, str):
        path.write_text(content, encoding='utf-8')
        return
    book = openpyxl.Workbook(write_only=True)
    for name, text in content.items():
        sheet = book.create_sheet(name)
        for row in map(split_row, text.splitlines()) if isinstance(text, str) else text:
            sheet.append(row)
    book.save(path)


def run(files, answers, *words):
    """Returns the page if the command saves one, and otherwise its JSON."""
    with tempfile.TemporaryDirectory() as folder:
        office, saved = pathlib.Path(folder, 'office'), pathlib.Path(folder, 'page.html')
        office.mkdir()
        for name, content in {**files, 'safeguard-year.txt': ''.join(f'{line}\n' for line in answers)}.items():
            save(office / name, content)
        done = subprocess.run([os.environ['SAFEGUARD'], *words], cwd=folder, stdin=subprocess.DEVNULL,
                              capture_output=True, check=True)
        return saved.read_text(encoding='utf-8') if saved.exists() else json.loads(done.stdout)


def report(files, *answers):
    return run(files, answers, *REPORT, '--json')


def page(files, *answers):
    return run(files, answers, *REPORT, '--output', 'page.html')


def year(files, *answers, on='2026-03-31'):
    return run(files, answers, 'year', 'office', '--on', on, '--json')


def offered(answer):
    """The lines of safeguard-year.txt that each question offers."""
    return [question['lines'] for question in answer['questions']]


def choose(answer, *values):
    """The line that ends with each of the values, from each question in turn. There must be no other question."""
    assert len(answer['questions']) == len(values), answer['questions']
    return [next(line for line in lines if line.endswith(f' = {value}'))
            for lines, value in zip(offered(answer), values)]


def pick(answer, position):
    """The line for the choice at that position in every question."""
    return [lines[position] for lines in offered(answer)]


def errors(answer):
    """The data errors in a year."""
    return [remark for remark in answer['remarks'] if remark['kind'] == 'fault']

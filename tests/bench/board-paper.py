#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Times a board paper against the yearly report of the same files, each saved as a Word document.

Usage: board-paper.py SAFEGUARD OFFICE. It uses the folder OFFICE, and then copies with more rows.
"""
import pathlib
import runpy
import sys
import tempfile

OFFICE = runpy.run_path(str(pathlib.Path(__file__).with_name('beside-office.py')))


def compare(command: str, folder: str, label: str) -> None:
    with tempfile.TemporaryDirectory() as output:
        words = [command, 'report', folder, '--on', '2026-04-20', '--force', '--output', f'{output}/draft.docx']
        paper, yearly = (OFFICE['measure'](words + dates)[1]
                         for dates in (['--period', '2025-26 Q3'], ['--year', '2025-26']))
    print(f'{label}: paper {paper:.3f} s, yearly report {yearly:.3f} s, ratio {paper / yearly:.2f}')


def main(command: str, office: str) -> None:
    compare(command, office, 'the sample')
    for times in 30, 300:
        with tempfile.TemporaryDirectory() as folder:
            n_rows = OFFICE['write_copy'](pathlib.Path(office), pathlib.Path(folder), times)
            compare(command, folder, f'{n_rows} rows')


if __name__ == '__main__':
    main(*sys.argv[1:])

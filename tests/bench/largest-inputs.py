#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs each output on the largest input that doc/reference/limits.md allows, with 2 GB of address space.

largest-inputs.py SAFEGUARD [FRACTION [PATTERN]]

FRACTION makes the inputs smaller, and PATTERN selects jobs by name. The exit status is 1 if a job did not finish."""
import os
import pathlib
import re
import resource
import subprocess
import sys
import tempfile
import time
from typing import Callable, Dict, Iterable, List, NamedTuple, Tuple

CAP = 2 << 30
OFFICE_CELLS = 5_000_000
FILE_BYTES = 256 << 20
ON = '2025-12-31'
AGENCIES = ('Police', 'Health', 'Council', 'Probation')
# Ten cells, with a total that is wrong.
TABLE = '<table><tr><th>Agency<th>Number' + '<tr><td>Police<td>10' * 3 + '<tr><td>Total<td>31</table>\n'


def write(path: pathlib.Path, head: str, lines: Iterable[str], tail: str = '') -> List[str]:
    with path.open('w') as file:
        file.write(head)
        file.writelines(lines)
        file.write(tail)
    return [str(path)]


def day(i: int) -> str:
    return f'{1 + i % 28:02}/{4 + i % 8:02}/2025'


def words(i: int, length: int) -> str:
    return (f'Item {i} ' + 'agree the plan with the schools ' * (length // 32 + 1))[:length].strip()


Maker = Callable[[pathlib.Path, float], List[str]]


def records(name: str, headings: str, row: Callable[[int], str]) -> Maker:
    """A table with as many cells as a business unit's records may have."""
    rows = OFFICE_CELLS // len(headings.split(',')) - 1
    return lambda folder, part: write(folder / f'{name}.csv', headings + '\n',
                                      (row(i) + '\n' for i in range(int(rows * part))))


def actions(length: int) -> Maker:
    return records('actions', 'Ref,Action,Group,Owner,Raised,Due,Finished,Status',
                   lambda i: f'A{i},{words(i, length)},Executive,{AGENCIES[i % 4]},01/04/2025,{day(i)},,Open')


def children(folder: pathlib.Path, part: float) -> List[str]:
    """As many rows and fields as a list may have. Each child's assessment is overdue."""
    return write(folder / 'children.csv', 'Child ID,Date of referral,Assessment authorisation date,Team\n',
                 (f'C{i},{day(i)},,Team {i % 20}\n' for i in range(int(4_999_999 * part))))


def draft_tables(folder: pathlib.Path, part: float) -> List[str]:
    return write(folder / 'draft.html', '<html><body>', (TABLE for _ in range(int(50_000 * part))))


def draft_text(folder: pathlib.Path, part: float) -> List[str]:
    line = '<p>We held 12 of 40 meetings (35%).</p>\n'
    return write(folder / 'draft.html', '<html><body>' + TABLE,
                 (line for _ in range(int((FILE_BYTES // len(line) - 9) * part))))


def fund(folder: pathlib.Path, part: float) -> List[str]:
    return write(folder / 'fund.jsonl', '',
                 (f'{{"type": "received", "at": "2017-04-30", "from": "police", "pence": {100 + i}}}\n'
                  for i in range(int(1_810_000 * part))))


def extract(folder: pathlib.Path, part: float) -> List[str]:
    mapping = write(folder / 'bank.yaml', 'safeguard-mapping: 1\nsource: bank\ndate-format: DD/MM/YYYY\n', (
        'columns: {date: Date, description: Details, amount: Amount}\n',
        'rules: [{when: {description: {contains: Police}}, then: {type: received, from: police}}]\n'))
    return ['--mapping', *mapping,
            *write(folder / 'bank.csv', 'Date,Details,Amount\n',
                   (f'03/04/2017,Greater Manchester Police {words(i, 480)},{1 + i}.00\n'
                    for i in range(int(500_000 * part))))]


def diary(members: str, most: int) -> Maker:
    """Files of 5,000 records each."""
    def make(folder: pathlib.Path, part: float) -> List[str]:
        n = int(most * part)
        return [write(folder / f'records-{first}.json', '[',
                      [','.join(f'{{"id": "r{i}", {members}}}\n' for i in range(first, min(first + 5000, n)))], ']')[0]
                for first in range(0, n, 5000)]

    return make


class Input(NamedTuple):
    make: Maker
    commands: List[str]


YEAR = [f'year --on {ON} {output}' for output in (
    '--actions', '--actions --explain', '--json', '--actions --csv', '-o out/year.html', '-o out/year.xlsx')]
REPORT = [f'report --on {ON} {output}'
          for output in ('--json', '-o out/report.html', '-o out/report.xlsx', '-o out/tables')]
BRIEF = [f'year --on {ON} --json -o out/year.html', f'report --on {ON} --json -o out/report.html']
DIARY = [f'diary --policy stockport --at 2020-03-20 {output}' for output in ('--explain', '--json', '--ics')]
FUND = '--policy stockport --on 2017-06-01'
INPUTS: Dict[str, Input] = {
    'actions': Input(actions(60), YEAR + REPORT),
    'long actions': Input(actions(370), YEAR + REPORT),
    'short actions': Input(records('actions', 'Action,Owner,Due',
                                   lambda i: f'{words(i, 20)},{AGENCIES[i % 4]},{day(i)}'), YEAR + REPORT),
    'wrong actions': Input(records('actions', 'Ref,Action,Owner,Raised,Due',
                                   lambda i: f'A{i // 2},{words(i, 20)},Police,{day(i)},31/02/2025'),
                           BRIEF + [f'year --on {ON} --faults']),
    'attendance': Input(records('attendance', 'Meeting,Group,Date,Agency,Present',
                                lambda i: f'M{i // 4},Group {i // 4 % 50},{day(i // 4)},{AGENCIES[i % 4]},Yes'), BRIEF),
    'risks': Input(records('risks', 'Ref,Risk,Opened,Likelihood,Impact',
                           lambda i: f'R{i},{words(i, 30)},{day(i)},4,5'), BRIEF),
    'figures': Input(records('figures', 'Indicator,Agency,2025-26 Q1,2025-26 Q2,2025-26 Q3',
                             lambda i: f'Referrals {i},{AGENCIES[i % 4]},{i},{i + 9},{2 * i}'), BRIEF),
    'incidents': Input(records('incidents', 'Incident,Date of incident,Notified,Rapid review finished',
                               lambda i: f'SI{i},{day(i)},{day(i)},'), BRIEF),
    'disputes': Input(records('disputes', 'Ref,Dispute,Raised,Stage,Resolved',
                              lambda i: f'D{i},{words(i, 30)},{day(i)},1,'), [f'{one} -p stockport' for one in BRIEF]),
    'ledger': Input(records('ledger', 'Date,Purpose,Paid in,Paid out',
                            lambda i: f'{day(i)},{words(i, 30)},,{1 + i % 90}.50'),
                    [f'{one} -p stockport' for one in BRIEF]),
    'children': Input(children, [f'caseload --year 2025-26 {output}' for output in (
        '--json', '--overdue', '--csv', '--ics', '--children', '--publish --by Team', '-o out/caseload.xlsx')]),
    'draft of tables': Input(draft_tables, ['report check', 'report check --json']),
    'draft of text': Input(draft_text, ['report check', 'report check --json']),
    'fund': Input(fund, [f'fund statement {FUND} --year 2017-18 --json', f'fund check {FUND} --year 2017-18',
                         f'fund export {FUND} --format hledger']),
    'extract': Input(extract, [f'fund import {FUND}', f'fund import {FUND} --json']),
    'diary of disputes': Input(diary('"kind": "between-partners", "parties": ["police", "health"], '
                                     '"events": [{"type": "raised", "at": "2020-03-02", "by": "health"}]', 320_000),
                               DIARY),
    'diary of reviews': Input(diary('"events": [{"type": "authority-aware", "at": "2020-03-02"}, '
                                    '{"type": "partners-aware", "at": "2020-03-02"}, '
                                    '{"type": "criteria-met", "at": "2020-03-03"}]', 160_000), DIARY),
}


def read_peak(pid: int) -> int:
    """The most address space that the process has used, in MB."""
    found = re.search(r'VmPeak:\s*(\d+)', pathlib.Path(f'/proc/{pid}/status').read_text())
    return int(found[1]) // 1024 if found else 0


def measure(command: List[str], folder: pathlib.Path) -> Tuple[int, str]:
    """Returns the exit status and a line of figures."""
    with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors:
        process = subprocess.Popen(command, cwd=folder, stdin=subprocess.DEVNULL, stdout=output, stderr=errors,
                                   preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_AS, (CAP, CAP)))
        peak = 0
        while True:
            peak = max(peak, read_peak(process.pid))
            ended, status, used = os.wait4(process.pid, os.WNOHANG)
            if ended:
                break
            time.sleep(0.02)
        process.returncode = os.waitstatus_to_exitcode(status)
        errors.seek(0)
        problem = ' '.join(errors.read(240).decode(errors='replace').split()) if process.returncode else ''
        return process.returncode, (f'{used.ru_utime + used.ru_stime:6.1f} s {used.ru_maxrss // 1024:5} MB resident '
                                    f'{peak:5} MB mapped {os.fstat(output.fileno()).st_size >> 20:5} MB printed '
                                    f'status {process.returncode} {problem}')


def main(program: str, fraction: str = '1', pattern: str = '') -> int:
    failed = False
    for name, (make, commands) in INPUTS.items():
        chosen = [command for command in commands if re.search(pattern, f'{name}: {command}')]
        with tempfile.TemporaryDirectory() as temporary:
            folder = pathlib.Path(temporary)
            (folder / 'in').mkdir()
            (folder / 'out').mkdir()
            files = make(folder / 'in', float(fraction)) if chosen else []
            for command in chosen:
                status, figures = measure([os.path.abspath(program), *command.split(), *files], folder)
                print(f'{name}: {command}\n    {figures}', flush=True)
                failed |= status < 0
    return int(failed)


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))

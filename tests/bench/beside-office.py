#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The year of an office beside the same reckoned by hand with pandas, as a ratio.

beside-office.py SAFEGUARD OFFICE [COPIES...]: the records of the folder OFFICE are written again under new references,
by default to make about 1,000, 10,000 and 100,000 rows. Both say which actions are late, which risks are above
their limit, who came and which figures are missing, and have to agree; pandas is told what each column means.
The yearly report of the same files stands beside the year's first screen.
What is compared is time on the processor, the least of three runs."""
import csv
import datetime
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile

ON = '2025-12-31'
VERBS = ('Review', 'Update', 'Publish', 'Audit', 'Agree', 'Share', 'Fund', 'Test')
THINGS = ('the referral form', 'the neglect strategy', 'the training plan', 'the threshold guide', 'the data set',
          'the escalation policy', 'the safer sleep leaflet')
PLACES = ('in schools', 'with GPs', 'for night staff', 'across the borough', 'in early years settings', 'with housing')


def by_hand(folder):
    import pandas

    def table(name, *days):
        made = pandas.read_csv(pathlib.Path(folder, name + '.csv'))
        for column in days:
            made[column] = pandas.to_datetime(made[column], format='%d/%m/%Y', errors='coerce')
        return made

    actions = table('actions', 'Raised', 'Due', 'Finished')
    risks = table('risks', 'Opened', 'Closed').merge(table('groups'), on='Group')
    seats = table('attendance', 'Date')
    late = actions[(actions.Raised <= ON) & ~(actions.Finished <= ON) & (actions.Due < ON)]
    above = risks[(risks.Opened <= ON) & ~(risks.Closed <= ON)
                  & (risks.Likelihood * risks.Impact > risks['Highest risk score it keeps'])]
    came = seats[seats.Date <= ON].Present.isin(['Yes', 'Deputy'])
    print(json.dumps([sorted(late.Ref), len(above), int(came.sum()), int(table('figures')['2025-26 Q3'].isna().sum())]))


def of_answer(answer):
    return [sorted(answer['actions']['late_refs']), sum(map(len, answer['risks']['above_the_limit'].values())),
            answer['attendance']['all']['all']['present'], sum(map(len, answer['figures']['missing_from'].values()))]


def vary(sheet, dice):
    """The cells that differ from one row to the next."""
    def write(days):
        return (start + datetime.timedelta(days)).strftime('%d/%m/%Y')

    start = datetime.date(2024, 4, 1) + datetime.timedelta(dice.randrange(500))
    if sheet == 'actions':
        is_done = dice.random() < 0.6
        return {'Action': ' '.join(map(dice.choice, (VERBS, THINGS, PLACES))), 'Raised': write(0),
                'Due': write(dice.randrange(14, 240)), 'Finished': write(dice.randrange(1, 130)) if is_done else '',
                'Status': 'Done' if is_done else 'In progress'}
    if sheet == 'risks':
        likelihood, impact = dice.randint(1, 5), dice.randint(1, 5)
        return {'Risk': f'Nobody can {dice.choice(VERBS).lower()} {dice.choice(THINGS)} {dice.choice(PLACES)}',
                'Likelihood': str(likelihood), 'Impact': str(impact), 'Score': str(likelihood * impact),
                'Opened': write(0)}
    if sheet == 'attendance':
        return {'Present': dice.choice(('Yes', 'Yes', 'Yes', 'Deputy', 'Apologies', 'No'))}
    return {}


def write_copy(office, folder, times):
    """Each copy has groups of its own, up to fifty, and from there on agencies of its own too.
    Each action and risk has its own words, dates and scores, and the rows are shuffled, because a real sheet does not
    repeat in a pattern."""
    count, dice = 0, random.Random(1)
    for path in office.glob('*.csv'):
        if path.stem == 'ledger':  # pandas is not asked about the money
            continue
        with path.open(newline='') as file:
            rows = list(csv.DictReader(file))
        copies = []
        for copy in range(min(times, 50) if path.stem in ('groups', 'meetings') else times):
            marks = {'Ref': f'{copy:05}', 'Meeting': f'{copy % 50:03}', 'Group': f' {copy % 50}',
                     'Agency': f' {copy // 50}', 'Action': f' {copy}', 'Risk': f' {copy}',
                     'Indicator': f' {copy}', 'Theme': f' {copy}', 'Course': f' {copy}'}
            copies += [{name: text + marks.get(name, '') for name, text in {**row, **vary(path.stem, dice)}.items()}
                       for row in rows]
        dice.shuffle(copies)
        with (folder / path.name).open('w', newline='') as file:
            writer = csv.DictWriter(file, rows[0].keys())
            writer.writeheader()
            writer.writerows(copies)
        count += len(copies)
    return count


def measure(command):
    """What it printed, its least time and its most memory in MB."""
    runs = []
    for _ in range(3):
        with tempfile.TemporaryFile() as output:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output)
            _pid, status, used = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            if process.returncode != 0:
                sys.exit(f'{command[0]} ended with {process.returncode}')
            output.seek(0)
            runs.append((used.ru_utime + used.ru_stime, used.ru_maxrss // 1024))
            if len(runs) == 3:
                return output.read(), min(runs)[0], runs[0][1]


def main(command, office, *copies):
    for times in map(int, copies or (30, 300, 3000)):
        with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryDirectory() as apart:
            page = os.path.join(apart, 'report.html')
            rows = write_copy(pathlib.Path(office), pathlib.Path(folder), times)
            _screen, first, memory = measure([command, 'year', folder, '--on', ON])
            theirs, peer, _memory = measure([sys.executable, __file__, '--by-hand', folder])
            ours, whole, most = measure([command, 'year', folder, '--on', ON, '--json'])
            _screen, report, held = measure([command, 'report', folder, '--on', ON, '--output', page])
        if of_answer(json.loads(ours)) != json.loads(theirs):
            sys.exit(f'{rows} rows: the two do not agree')
        print(f'{rows:7} rows: first screen {first:.3f} s, {memory} MB, {first / peer:.2f} of pandas; '
              f'--json {whole:.3f} s, {most} MB, {whole / peer:.2f} of pandas; '
              f'report with its page {report:.3f} s, {held} MB, {report / first:.2f} times the first screen')


if __name__ == '__main__':
    if sys.argv[1] == '--by-hand':
        by_hand(sys.argv[2])
    else:
        main(*sys.argv[1:])

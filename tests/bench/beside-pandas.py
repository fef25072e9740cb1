#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The published measures of a census beside the same reckoned by hand with lxml and pandas, as a ratio.

beside-pandas.py SAFEGUARD CENSUS [COUNT...]: the children of CENSUS are written again under new ids until there are
COUNT, which is 10,000 and then 100,000 by default. Both read the file and count; their figures have to agree.
What is compared is time on the processor, and the most memory that each took."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

HOLIDAYS = ['2022-08-29', '2022-09-19', '2022-12-26', '2022-12-27', '2023-01-02', '2023-04-07', '2023-04-10',
            '2023-05-01', '2023-05-08', '2023-05-29', '2023-08-28', '2023-12-25', '2023-12-26', '2024-01-01',
            '2024-03-29']


# --- as an analyst writes it

def rows_of(path):
    """One pass over the file; each child is let go of once it is read."""
    from lxml import etree

    found = {'referrals': [], 'assessments': [], 'enquiries': [], 'plans': [], 'reviews': []}
    for _event, child in etree.iterparse(str(path), tag='Child'):
        for case in child.iterfind('CINdetails'):
            found['referrals'].append((case.findtext('CINreferralDate'), case.findtext('ReferralNFA')))
            for one in case.iterfind('Assessments'):
                found['assessments'].append((one.findtext('AssessmentActualStartDate'),
                                             one.findtext('AssessmentAuthorisationDate')))
            for one in case.iterfind('Section47'):
                found['enquiries'].append((one.findtext('S47ActualStartDate'), one.findtext('DateOfInitialCPC')))
            for one in case.iterfind('ChildProtectionPlans'):
                plan = len(found['plans'])
                found['plans'].append((one.findtext('CPPstartDate'), one.findtext('CPPendDate'),
                                       one.findtext('NumberOfPreviousCPP')))
                found['reviews'].extend((plan, review.text) for review in one.iter('CPPreviewDate'))
        child.clear()
        while child.getprevious() is not None:
            del child.getparent()[0]
    return found


def in_time(pandas, numpy, table, limit, year):
    """Of those that ended in the year, how many took no more working days; the first day is day 0."""
    table = table[(table.end >= year[0]) & (table.end <= year[1])]
    known = table.dropna()
    day = pandas.Timedelta(days=1)
    took = numpy.busday_count((known.start + day).values.astype('datetime64[D]'),
                              (known.end + day).values.astype('datetime64[D]'), holidays=HOLIDAYS)
    return int(((took <= limit) & (known.end >= known.start)).sum()), len(table)


def by_hand(path):
    import numpy
    import pandas

    found = rows_of(path)
    year = pandas.Timestamp('2023-04-01'), pandas.Timestamp('2024-03-31')

    def table(name, columns, days):
        made = pandas.DataFrame(found[name], columns=columns)
        for column in days:
            made[column] = pandas.to_datetime(made[column], format='%Y-%m-%d')
        return made

    referrals = table('referrals', ['day', 'nothing'], ['day'])
    referrals = referrals[(referrals.day >= year[0]) & (referrals.day <= year[1])]
    plans = table('plans', ['start', 'end', 'before'], ['start', 'end'])
    began = plans[(plans.start >= year[0]) & (plans.start <= year[1])]
    ended = plans[(plans.end >= year[0]) & (plans.end <= year[1])]
    open_ = plans[(plans.start <= year[1]) & ~(plans.end <= year[1])]
    long_ = pandas.DateOffset(years=2)
    return {
        'assessments-in-45-days': in_time(pandas, numpy, table('assessments', ['start', 'end'], ['start', 'end']),
                                          45, year),
        'conferences-in-15-days': in_time(pandas, numpy, table('enquiries', ['start', 'end'], ['start', 'end']),
                                          15, year),
        'plans-second-or-later': (int((began.before.astype(float) > 0).sum()), len(began)),
        'plans-ended-after-two-years': (int((ended.start + long_ <= ended.end).sum()), len(ended)),
        'plans-at-31-march-of-two-years': (int((open_.start + long_ <= year[1]).sum()), len(open_)),
        'referrals-no-further-action': (int(referrals.nothing.isin(['1', 'true']).sum()), len(referrals)),
        'plans-reviewed-in-time': reviewed(pandas, open_, table('reviews', ['plan', 'day'], ['day']), year),
    }


def reviewed(pandas, plans, reviews, year):
    """Each review due in the year is counted from the one before, the first from the conference."""
    plans = plans[plans.start + pandas.DateOffset(months=3) <= year[1]]
    reviews = reviews[reviews.plan.isin(plans.index) & (reviews.day <= year[1])].sort_values(['plan', 'day'])
    before = reviews.groupby('plan').day.shift()
    first = before.isna()
    due = (before + pandas.DateOffset(months=6)).where(~first, reviews.plan.map(plans.start)
                                                       + pandas.DateOffset(months=3))
    late = set(reviews.plan[(reviews.day > due) & (due >= year[0])])
    last = reviews.groupby('plan').day.max().reindex(plans.index)
    owed = (last + pandas.DateOffset(months=6)).where(last.notna(), plans.start + pandas.DateOffset(months=3))
    late |= set(plans.index[owed <= year[1]])
    return len(plans) - len(late), len(plans)


# --- both

def write_census(example, n, path):
    """So many children, as the example has them, each with an id of its own."""
    head, children, tail = re.fullmatch(r'(.*?<Children>)(.*)(</Children>.*)', example, re.DOTALL).groups()
    parts = re.split(r'(?<=<LAchildID>).*?(?=</LAchildID>)', children)
    with path.open('w', encoding='utf-8') as file:
        file.write(head)
        for copy in range(n // (len(parts) - 1)):
            file.write(parts[0] + ''.join(f'{copy}-{i}{part}' for i, part in enumerate(parts[1:])))
        file.write(tail)


def measured(command):
    """What it printed, the seconds of processor time and the megabytes that it took."""
    with subprocess.Popen(command, stdout=subprocess.PIPE) as process:
        text = process.stdout.read()
        _pid, status, used = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode:
        raise SystemExit(f'{command[0]} ended with {process.returncode}')
    return json.loads(text), used.ru_utime + used.ru_stime, used.ru_maxrss / 1024


def main():
    safeguard, census, *sizes = sys.argv[1:]
    example = pathlib.Path(census).read_text(encoding='utf-8')
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'census.xml')
        for n in map(int, sizes or (10_000, 100_000)):
            write_census(example, n, path)
            ours, our_time, our_memory = measured([safeguard, 'caseload', path, '--json'])
            theirs, their_time, their_memory = measured([sys.executable, __file__, '--by-hand', path])
            figures = {measure['id']: [measure['numerator'], measure['denominator']] for measure in ours['measures']}
            for measure, figure in theirs.items():
                if figures[measure] != figure:
                    raise SystemExit(f'{measure}: {figures[measure]} here, {figure} by hand')
            print(f'{n:9,} children  {our_time:7.2f} s {our_memory:6.0f} MB   by hand {their_time:7.2f} s '
                  f'{their_memory:6.0f} MB   {our_time / their_time:5.2f} times pandas')
            book = pathlib.Path(folder, f'{n}.xlsx')
            _answer, time, memory = measured([safeguard, 'caseload', path, '--json', '--output', book])
            print(f'{"with the workbook":>18}  {time:7.2f} s {memory:6.0f} MB   {time / our_time:5.1f} times without')


if __name__ == '__main__':
    if sys.argv[1] == '--by-hand':
        print(json.dumps(by_hand(sys.argv[2])))
    else:
        main()

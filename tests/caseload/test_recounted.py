# SPDX-License-Identifier: LGPL-2.1-or-later
"""The measures of a council's files, counted again from the raw files by other code.

The children are invented by a seed. Planted among them are what councils' files have: a child with two records in
one return, a case that was exported twice, the returns of the year before, rows that stand twice, and lists of the same
children with other headings and days written otherwise.
"""
import calendar
import csv
import datetime
import itertools
import json
import os
import pathlib
import random
import subprocess
import tempfile
import unittest
from xml.etree import ElementTree

COMMAND = os.environ['SAFEGUARD']
DAY = datetime.timedelta(days=1)
# Bank holidays in England.
HOLIDAYS = {datetime.date.fromisoformat(day) for day in (
    '2021-04-02', '2021-04-05', '2021-05-03', '2021-05-31', '2021-08-30', '2021-12-27', '2021-12-28', '2022-01-03',
    '2022-04-15', '2022-04-18', '2022-05-02', '2022-06-02', '2022-06-03', '2022-08-29', '2022-09-19', '2022-12-26',
    '2022-12-27', '2023-01-02', '2023-04-07', '2023-04-10', '2023-05-01', '2023-05-08', '2023-05-29', '2023-08-28',
    '2023-12-25', '2023-12-26', '2024-01-01', '2024-03-29')}
YEARS = {2023: (datetime.date(2022, 4, 1), datetime.date(2023, 3, 31)),
         2024: (datetime.date(2023, 4, 1), datetime.date(2024, 3, 31))}


def working_days(start, end):
    """After the one, up to and with the other."""
    days = (start + DAY * i for i in range(1, (end - start).days + 1))
    return sum(day.weekday() < 5 and day not in HOLIDAYS for day in days)


def next_working_day(day):
    while working_days(day - DAY, day) == 0:
        day += DAY
    return day


def months_on(day, months):
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return datetime.date(year, month + 1, min(day.day, calendar.monthrange(year, month + 1)[1]))


def working_days_on(day, number):
    for _ in range(number):
        day = next_working_day(day + DAY)
    return day


# --- the files


def invent_reviews(dice, start, end, gaps):
    """Each some days after the one before, within the gap of its turn; the last gap holds for all that follow."""
    days = []
    for gap in itertools.chain(gaps, itertools.repeat(gaps[-1])):
        start += DAY * dice.randrange(*gap)
        if start >= end:
            return days
        days.append(start)


def invent(dice, number):
    """The cases of one child, one after another."""
    cases = []
    start = datetime.date(2021, 4, 1) + DAY * dice.randrange(960)
    for _ in range(dice.choice((1, 1, 2, 3))):
        case = {'CINreferralDate': start, 'ReferralNFA': int(dice.random() < 0.2)}
        end = start + DAY * dice.randrange(5, 200)
        if not case['ReferralNFA']:
            begun = start + DAY * dice.randrange(4)
            case['assessment'] = (begun, begun + DAY * dice.randrange(20, 90))
            if dice.random() < 0.5:
                asked = start + DAY * dice.randrange(10)
                case['conference'] = (asked, next_working_day(asked + DAY * dice.randrange(8, 35)))
            end = max(end, start + DAY * 120)
            if 'conference' in case and dice.random() < 0.7:
                began = case['conference'][1]
                end = began + DAY * dice.randrange(130, 1100)
                case['plan'] = (began, end, sum('plan' in one for one in cases) + int(dice.random() < 0.1),
                                invent_reviews(dice, began, end, ((70, 96), (150, 188))))
        case['CINclosureDate'] = end
        cases.append(case)
        start = end + DAY * dice.randrange(1, 400)
    return f'N-{number}', cases


def element(name, *inside):
    return f'<{name}>' + ''.join(map(str, inside)) + f'</{name}>'


def write_case(case, last):
    """As it stood on the last day of the return."""
    def dated(name, day):
        return element(name, day) if day <= last else ''
    inside = [dated('CINreferralDate', case['CINreferralDate']), dated('CINclosureDate', case['CINclosureDate'])]
    if 'assessment' in case and case['assessment'][0] <= last:
        inside.append(element('Assessments', dated('AssessmentActualStartDate', case['assessment'][0]),
                              dated('AssessmentAuthorisationDate', case['assessment'][1])))
    if 'conference' in case and case['conference'][0] <= last:
        inside.append(element('Section47', dated('S47ActualStartDate', case['conference'][0]),
                              dated('DateOfInitialCPC', case['conference'][1])))
    if 'plan' in case and case['plan'][0] <= last:
        began, ended, before, reviews = case['plan']
        inside.append(element('ChildProtectionPlans', dated('CPPstartDate', began), dated('CPPendDate', ended),
                              element('NumberOfPreviousCPP', before),
                              element('Reviews', *(dated('CPPreviewDate', day) for day in reviews))))
    inside.append(element('ReferralNFA', case['ReferralNFA']))
    return element('CINdetails', *inside)


def write_census(path, year, children, dice):
    first, last = YEARS[year]
    records = []
    for child, cases in children:
        name = element('ChildIdentifiers', element('LAchildID', child))
        held = [write_case(case, last) for case in cases
                if case['CINreferralDate'] <= last and case['CINclosureDate'] >= first]
        if held and dice.random() < 0.1:
            held.append(held[0])  # exported twice
        if len(held) > 1 and dice.random() < 0.5:
            records += [element('Child', name, one) for one in held]
        elif held:
            records.append(element('Child', name, *held))
    path.write_text(element('Message', element('Header', element('ReferenceDate', last)),
                            element('Children', *records)), encoding='utf-8')


def write_list(path, children):
    """The referrals of the later year, as a sheet saves them."""
    first, last = YEARS[2024]
    with path.open('w', encoding='utf-8-sig', newline='') as file:
        rows = csv.writer(file, delimiter=';')
        rows.writerow(('CHILD UNIQUE ID', 'date_of_referral', 'Referral NFA?'))
        for child, cases in children:
            for case in cases:
                if first <= case['CINreferralDate'] <= last:
                    rows.writerow((child, case['CINreferralDate'].strftime('%d/%m/%Y'),
                                   'a) Yes' if case['ReferralNFA'] else 'b) No'))


def write_table(path, dice, *rows):
    """Some rows twice, and all in any order."""
    heading, *rows = rows
    rows += dice.sample(rows, len(rows) // 10)
    dice.shuffle(rows)
    with path.open('w', encoding='utf-8', newline='') as file:
        csv.writer(file).writerows([heading, *rows])


def write_care(folder, dice):
    """The looked-after returns of two years, and list 8 as it stood at the end of the second."""
    end = YEARS[2024][1]
    children = []
    for number in range(120):
        began = YEARS[2023][0] + DAY * dice.randrange(725)
        ended = began + DAY * dice.randrange(30, 1500)
        children.append((100000 + number, began, ended,
                         invent_reviews(dice, began, min(ended, end), ((15, 32), (70, 96), (150, 188)))))
    for year, (first, last) in YEARS.items():
        spelt = '%d/%m/%Y' if year == 2024 else '%d-%b-%y'
        write_table(folder / f'episodes-{year}.csv', dice, ('CHILD', 'DECOM', 'RNE', 'LS', 'DEC', 'REC'), *(
            (child, f'{began:{spelt}}', 'S', 'C2', *((f'{ended:{spelt}}', 'E4A') if ended <= last else ('', '')))
            for child, began, ended, _ in children if began <= last and ended >= first))
        write_table(folder / f'reviews-{year}.csv', dice, ('CHILD', 'REVIEW'), *(
            (f'{child}.0', f'{day} 00:00:00') for child, _, _, reviews in children for day in reviews
            if first <= day <= last))
    write_table(folder / 'list-8.csv', dice, ('Child Unique ID', 'Date Started to be\nLooked After', 'Last visit'), *(
        (f'="{child}"', began, max(began, end - DAY * dice.randrange(55)) if dice.random() < 0.9 else '')
        for child, began, ended, _ in children if ended > end))


# --- counted again


def day_in(node, name):
    found = node.find(name)
    return datetime.date.fromisoformat(found.text) if found is not None else None


def read_again(folder):
    """Every thing once: referrals with what they say, and pairs of days."""
    referrals, assessments, enquiries = {}, {}, {}
    for path in sorted(folder.glob('*.xml')):
        for child in ElementTree.parse(path).iter('Child'):
            who = child.findtext('ChildIdentifiers/LAchildID')
            for case in child.findall('CINdetails'):
                referrals[who, day_in(case, 'CINreferralDate')] = case.findtext('ReferralNFA') == '1'
                for name, first, last, found in (
                        ('Assessments', 'AssessmentActualStartDate', 'AssessmentAuthorisationDate', assessments),
                        ('Section47', 'S47ActualStartDate', 'DateOfInitialCPC', enquiries)):
                    for node in case.findall(name):
                        key = who, day_in(node, first)
                        found[key] = day_in(node, last) or found.get(key)
    for path in folder.glob('list-3.csv'):
        with path.open(encoding='utf-8-sig', newline='') as file:
            for who, day, nothing in itertools.islice(csv.reader(file, delimiter=';'), 1, None):
                referrals[who, datetime.datetime.strptime(day, '%d/%m/%Y').date()] = nothing.endswith('Yes')
    return referrals, assessments, enquiries


def is_reviewed_in_time(start, reviews, limits):
    """Whether each that fell due in the year was held by its day."""
    first, last = YEARS[2024]
    for limit, held in zip(itertools.chain(limits, itertools.repeat(limits[-1])), [*sorted(reviews), None]):
        due, start = limit(start), held
        if first <= due <= last and (held is None or held > due):
            return False
    return True


def share(answers):
    answers = list(answers)
    return sum(answers), len(answers)


def count_plans_again(folder):
    first, last = YEARS[2024]
    plans = {}
    # The later return knows more.
    for path in sorted(folder.glob('*.xml')):
        for child in ElementTree.parse(path).iter('Child'):
            for plan in child.iter('ChildProtectionPlans'):
                plans[child.findtext('*/LAchildID'), day_in(plan, 'CPPstartDate')] = plan
    ends = {key: day_in(plan, 'CPPendDate') for key, plan in plans.items()}
    going_on = [key for key, end in ends.items() if end is None]
    limits = (lambda day: months_on(day, 3), lambda day: months_on(day, 6))
    return {
        'plans-second-or-later': share(plan.findtext('NumberOfPreviousCPP') != '0'
                                       for (_, began), plan in plans.items() if began >= first),
        'plans-ended-after-two-years': share(months_on(began, 24) <= end
                                             for (_, began), end in ends.items() if end and end >= first),
        'plans-at-31-march-of-two-years': share(months_on(began, 24) <= last for _, began in going_on),
        'plans-reviewed-in-time': share(
            is_reviewed_in_time(key[1], [day_in(day, '.') for day in plans[key].iter('CPPreviewDate')], limits)
            for key in going_on if months_on(key[1], 3) <= last)}


def count_care_again(folder):
    def rows(name):
        with (folder / name).open(encoding='utf-8', newline='') as file:
            return {tuple(row) for row in itertools.islice(csv.reader(file), 1, None)}

    last = YEARS[2024][1]
    held = rows('reviews-2023.csv') | rows('reviews-2024.csv')
    cared = {child: datetime.datetime.strptime(began, '%d/%m/%Y').date()
             for child, began, _, _, ended, _ in rows('episodes-2024.csv') if not ended}
    limits = (lambda day: working_days_on(day, 20), lambda day: months_on(day, 3), lambda day: months_on(day, 6))
    return {
        'looked-after-reviewed-in-time': share(
            is_reviewed_in_time(began, [datetime.date.fromisoformat(day[:10]) for who, day in held
                                        if who == child + '.0'], limits)
            for child, began in cared.items() if limits[0](began) <= last),
        'looked-after-visits-not-overdue': share(
            datetime.date.fromisoformat(visit or began) + DAY * (42 if visit else 7) >= last
            for _, began, visit in rows('list-8.csv'))}


def count_again(folder):
    first, last = YEARS[2024]
    referrals, assessments, enquiries = read_again(folder)
    of_year = [(who, day) for who, day in referrals if first <= day <= last]

    def came_back(who, day):
        return any(other == who and before < day <= months_on(before, 12)
                   for other, before in referrals)

    def in_time(pairs, limit):
        done = [(begun, end) for (_, begun), end in pairs.items() if end and first <= end <= last]
        return sum(working_days(*pair) <= limit for pair in done), len(done)

    return {'re-referrals': (sum(came_back(*one) for one in of_year), len(of_year)),
            'referrals-no-further-action': (sum(referrals[one] for one in of_year), len(of_year)),
            'assessments-in-45-days': in_time(assessments, 45),
            'conferences-in-15-days': in_time(enquiries, 15),
            **count_plans_again(folder), **count_care_again(folder)}


class RecountedTest(unittest.TestCase):
    maxDiff = None

    def test_measures(self):
        for seed in range(6):
            dice = random.Random(seed)
            children = [invent(dice, number) for number in range(150)]
            with self.subTest(seed=seed), tempfile.TemporaryDirectory() as name:
                folder = pathlib.Path(name)
                write_census(folder / 'census-2023.xml', 2023, children, dice)
                write_census(folder / 'census-2024.xml', 2024, children, dice)
                write_list(folder / 'list-3.csv', children)
                write_care(folder, dice)
                files = sorted(map(str, folder.iterdir()))
                dice.shuffle(files)
                done = subprocess.run([COMMAND, 'caseload', *files, '--json'], capture_output=True, check=True)
                # test_looked_after.py recounts placements, as these files have no moves.
                measures = [one for one in json.loads(done.stdout)['measures']
                            if one['id'] != 'three-or-more-placements']
                self.assertEqual({one['id']: (one['numerator'], one['denominator']) for one in measures},
                                 count_again(folder))


if __name__ == '__main__':
    unittest.main()

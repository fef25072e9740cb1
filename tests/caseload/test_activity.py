# SPDX-License-Identifier: LGPL-2.1-or-later
"""The activity of a year, counted again from the raw files by other code; and what may be published of it."""
import collections
import csv
import datetime
import fractions
import io
import json
import os
import pathlib
import random
import subprocess
import tempfile
import unittest
from xml.etree import ElementTree

COMMAND = os.environ['SAFEGUARD']
SAMPLE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']).parent / 'shared' / 'data' / 'caseload' / 'sample'
CATEGORIES = {'NEG': 'Neglect', 'PHY': 'Physical abuse', 'SAB': 'Sexual abuse', 'EMO': 'Emotional abuse',
              'MUL': 'Multiple'}
OF_THE_CENSUS = {'referrals', 'assessments', 'section-47-enquiries', 'initial-conferences', 'plans-begun',
                 'plans-ended', 'plans-open', 'children-in-need'}
MEASURED = {'re-referrals': 'referrals', 'referrals-no-further-action': 'referrals',
            'assessments-in-45-days': 'assessments', 'conferences-in-15-days': 'initial-conferences',
            'plans-second-or-later': 'plans-begun', 'plans-ended-after-two-years': 'plans-ended',
            'plans-at-31-march-of-two-years': 'plans-open'}


def band(birth, day):
    if birth is None or birth > day:
        return 'Unborn'
    age = int(day[:4]) - int(birth[:4]) - (day[5:] < birth[5:])
    return next(name for below, name in ((1, 'Under 1'), (5, '1 to 4'), (10, '5 to 9'), (16, '10 to 15'),
                                         (99, '16 and over')) if age < below)


def recount(paths, first, last):
    """(id, by, group) -> number. What several returns have is one thing, as the latest has it."""
    things = {}
    for path in paths:
        for child in ElementTree.parse(path).iter('Child'):
            who = child.findtext('.//LAchildID'), child.findtext('.//PersonBirthDate')
            for tag, start in (('CINdetails', 'CINreferralDate'), ('Assessments', 'AssessmentActualStartDate'),
                               ('Section47', 'S47ActualStartDate'), ('ChildProtectionPlans', 'CPPstartDate')):
                for thing in child.iter(tag):
                    things[who, tag, thing.findtext(start)] = thing
    found = set()
    for (who, tag, start), thing in things.items():
        end = thing.findtext('CINclosureDate') or thing.findtext('CPPendDate')
        is_open = start <= last and (end is None or end > last)
        found.add((who, 'initial-conferences', thing.findtext('DateOfInitialCPC'), None, None))
        if tag == 'CINdetails':
            found.add((who, 'referrals', start, None, None))
            if is_open and thing.findtext('ReferralNFA') != '1':
                found.add((who, 'children-in-need', last, None, None))
        elif tag == 'Assessments':
            found.add((who, 'assessments', thing.findtext('AssessmentAuthorisationDate'), None, start))
        elif tag == 'Section47':
            found.add((who, 'section-47-enquiries', start, None, None))
        else:
            latest = thing.findtext('LatestCategoryOfAbuse')
            found.add((who, 'plans-begun', start, thing.findtext('InitialCategoryOfAbuse'), None))
            found.add((who, 'plans-ended', end, latest, start))
            found.add((who, 'plans-open', last if is_open else None, latest, start))
    counts = collections.Counter()
    for (_, birth), what, day, category, _ in found:
        if day is not None and first <= day <= last:
            counts.update([(what, None, None), (what, 'age', band(birth, day))])
            counts.update([(what, 'category', CATEGORIES[category])] if category else [])
    return counts


def invent(seed, number):
    """Cases of the years 2020 to 2024; a day that a case does not have is None."""
    dice = random.Random(seed)
    for child in range(number):
        referred = datetime.date(2020, 4, 1) + datetime.timedelta(dice.randrange(1460))
        has_plan, category = dice.random() < 0.6, dice.choices(list(CATEGORIES), (9, 2, 1, 7, 1))[0]
        ended = dice.randrange(60, 700)
        days = {'born': dice.randrange(-5200, 40), 'referred': 0, 'assessed': dice.randrange(5, 80),
                'closed': ended + 30, **dict.fromkeys(('enquiry', 'plan', 'ended')),
                **({'enquiry': 2, 'plan': dice.randrange(10, 30), 'ended': ended} if has_plan else {})}
        yield {'id': f'C{child}', 'initial': category,
               'latest': 'EMO' if seed % 2 and dice.random() < 0.1 else category,
               **{name: None if n is None else str(referred + datetime.timedelta(n)) for name, n in days.items()}}


def write_census(cases, year):
    first, last = f'{year - 1}-04-01', f'{year}-03-31'

    def day(tag, value):
        return f'<{tag}>{value}</{tag}>' if value is not None and value <= last else ''
    text = f'<Message><Header><ReferenceDate>{last}</ReferenceDate></Header><Children>'
    for case in cases:
        if case['referred'] > last or case['closed'] < first:
            continue
        text += (f'<Child><ChildIdentifiers><LAchildID>{case["id"]}</LAchildID><PersonBirthDate>{case["born"]}'
                 f'</PersonBirthDate></ChildIdentifiers><CINdetails>{day("CINreferralDate", case["referred"])}'
                 f'{day("CINclosureDate", case["closed"])}<Assessments>'
                 f'{day("AssessmentActualStartDate", case["referred"])}'
                 f'{day("AssessmentAuthorisationDate", case["assessed"])}</Assessments>')
        if day('a', case['enquiry']):
            text += (f'<Section47>{day("S47ActualStartDate", case["enquiry"])}{day("DateOfInitialCPC", case["plan"])}'
                     '</Section47>')
        if day('a', case['plan']):
            text += (f'<ChildProtectionPlans>{day("CPPstartDate", case["plan"])}{day("CPPendDate", case["ended"])}'
                     f'<InitialCategoryOfAbuse>{case["initial"]}</InitialCategoryOfAbuse><LatestCategoryOfAbuse>'
                     f'{case["latest"]}</LatestCategoryOfAbuse><NumberOfPreviousCPP>0</NumberOfPreviousCPP>'
                     '</ChildProtectionPlans>')
        text += '<ReferralNFA>0</ReferralNFA></CINdetails></Child>\n'
    return text + '</Children></Message>'


def find_determined(equations, unknowns):
    """Those of the unknowns that the equations, each {name: factor}, leave one value."""
    rows = [{name: fractions.Fraction(n) for name, n in one.items() if name in unknowns} for one in equations]
    for place, row in enumerate(rows):
        pivot = next(iter(row), None)
        for other in rows[:place] + rows[place + 1:]:
            if pivot in other:
                factor = other[pivot] / row[pivot]
                for name, n in row.items():
                    other[name] = other.get(name, 0) - factor * n
                    if other[name] == 0:
                        del other[name]
    return [name for row in rows if len(row) == 1 for name in row]


class Activity(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def ask(self, *arguments, status=0):
        done = subprocess.run([COMMAND, 'caseload', *arguments], capture_output=True, text=True, timeout=60)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stdout or done.stderr

    def rows(self, *arguments):
        return {(row['id'], row.get('by'), row.get('group')): row
                for row in json.loads(self.ask(*arguments, '--json'))['activity']['rows']}

    def numbers(self, rows, member='number'):
        return {key: row[member] for key, row in rows.items() if row[member] != 0}

    def censuses(self, seed=1, number=900, years=(2023, 2024)):
        paths = [self.folder / f'{year}.xml' for year in years]
        for path, year in zip(paths, years):
            path.write_text(write_census(invent(seed, number), year))
        return paths

    def table(self, *rows):
        path = self.folder / 'list.csv'
        with path.open('w', newline='') as file:
            csv.writer(file).writerows(rows)
        return path

    def test_the_days_around_each_birthday(self):
        days = ('2024-02-28', '2024-02-29', '2023-06-01')
        born = [(day, str(datetime.date(int(day[:4]) - years, int(day[5:7]), 1) + datetime.timedelta(n)))
                for day in days for years in (0, 1, 5, 10, 16) for n in range(-20, 45)]
        path = self.folder / 'census.xml'
        path.write_text(write_census([
            {'id': f'C{i}', 'born': birth, 'referred': day, 'closed': day, 'assessed': day, 'enquiry': None,
             'plan': None} for i, (day, birth) in enumerate(born) if not birth.endswith('02-29')], 2024))
        self.assertEqual(self.numbers(self.rows(path)), dict(recount([path], '2023-04-01', '2024-03-31')))

    @unittest.skipUnless(SAMPLE.is_dir(), 'the sample files are not there')
    def test_the_sample(self):
        census = SAMPLE / 'cin-census.xml'
        expected = recount([census], '2022-04-01', '2023-03-31')
        self.assertEqual(self.numbers(self.rows(census)), expected)
        with (SAMPLE / 'ssda903-episodes.csv').open() as file:
            in_care = {row['CHILD'] for row in csv.DictReader(file) if not row['DEC']}
        # Annex A has no place for the conference of a child who moved in.
        moved_in = collections.Counter([('initial-conferences', None, None),
                                        ('initial-conferences', 'age', '10 to 15')])
        for paths, counts in ((SAMPLE.glob('annex*'), expected - moved_in),
                              ([census, *SAMPLE.glob('*.csv')], expected)):
            found = self.numbers(self.rows(*paths))
            self.assertEqual(found['looked-after', None, None], len(in_care))
            # A census has nothing about care. test_looked_after.py checks the starts and ends.
            self.assertEqual({key: n for key, n in found.items()
                              if key[0] not in ('looked-after', 'care-started', 'care-ended')}, counts)

    def test_years_quarters_and_twelve_months(self):
        paths = self.censuses(years=(2022, 2023, 2024))
        for options, now, before in (
                ((), ('2023-04-01', '2024-03-31'), ('2022-04-01', '2023-03-31')),
                (('--period', '2023-24 Q3'), ('2023-10-01', '2023-12-31'), ('2022-10-01', '2022-12-31')),
                (('--period', '2023/24 q4'), ('2024-01-01', '2024-03-31'), ('2023-01-01', '2023-03-31')),
                (('--year', '2023-12-15'), ('2023-04-01', '2023-12-15'), ('2022-04-01', '2022-12-15')),
                (('--year', '2024-02-29', '--rolling'), ('2023-03-01', '2024-02-29'), ('2022-03-01', '2023-02-28'))):
            with self.subTest(options=options):
                rows = self.rows(*paths, *options)
                self.assertEqual(self.numbers(rows), recount(paths, *now))
                self.assertEqual(self.numbers(rows, 'last_year'), recount(paths, *before))
                self.assertTrue(all(row['change'] == row['number'] - row['last_year'] for row in rows.values()))
                answer = json.loads(self.ask(*paths, *options, '--json'))
                self.assertEqual((answer['from'], answer['to']), now)
                self.assertEqual({one['id']: one['denominator'] for one in answer['measures'] if one['id'] in MEASURED},
                                 {name: rows[what, None, None]['number'] for name, what in MEASURED.items()})

    def test_what_is_owed_does_not_depend_on_the_period(self):
        path = self.table(['Child ID', 'Date of referral'], ['A', '2023-05-02'], ['B', '2023-02-01'])
        path = path.rename(self.folder / 'referrals.csv')
        paths = path, self.table(['Child ID', 'Assessment start', 'Assessment completed'], ['C', '2023-11-01', ''])
        whole = self.ask(*paths, '--year', '2023-12-31', '--csv')
        self.assertIn('"A"', whole)
        self.assertEqual(self.ask(*paths, '--period', '2023-24 Q3', '--csv'), whole)
        self.assertEqual(self.ask(*paths, '--year', '2023-12-31', '--rolling', '--csv'), whole)

    def test_a_return_covers_its_own_year(self):
        census, = self.censuses(years=(2024,))
        rows = self.rows(census)
        self.assertEqual({key[0] for key in rows}, OF_THE_CENSUS)
        self.assertFalse(any({'last_year', 'change', 'rate', 'in_part'} & set(row) for row in rows.values()))
        self.assertEqual(self.rows(census, '--year', '2022-23'), {})
        rows = self.rows(census, '--year', '2023-12-31', '--rolling')
        self.assertEqual({key[0] for key, row in rows.items() if 'in_part' not in row},
                         {'plans-open', 'children-in-need'})
        said = self.ask(census, '--year', '2023-12-31', '--rolling', '--measures')
        self.assertIn('or more', said)
        self.assertIn('cases that closed before Sat 1 Apr 2023', said)

    def test_a_list_covers_the_days_that_it_has(self):
        cases = list(invent(2, 900))
        for since, members in (('2022-04-01', {'last_year', 'change'}), ('2022-10-01', set()), ('2023-04-01', set()),
                               ('2023-10-01', {'in_part'})):
            with self.subTest(since=since):
                path = self.table(['Child ID', 'Date of referral'], ['old', '2019-01-07'],
                                  *([one['id'], one['referred']] for one in cases if one['referred'] >= since))
                rows = self.rows(path, '--year', '2023-24')
                self.assertEqual(list(rows), [('referrals', None, None)])
                self.assertEqual(set(rows['referrals', None, None]) - {'id', 'name', 'number'}, members)
                # Plans that went on began long before.
                path = self.table(['Child ID', 'CP plan start', 'CP plan end'],
                                  *([one['id'], one['plan'], one['ended'] if one['ended'] < '2024-04' else '']
                                    for one in cases
                                    if one['plan'] and one['plan'] < '2024-04' and one['ended'] >= since))
                row = self.rows(path, '--year', '2023-24')['plans-begun', None, None]
                self.assertEqual(set(row) - {'id', 'name', 'number'}, members)

    def test_a_start_in_a_mistyped_year_is_not_in_time(self):
        for began, in_time in (('2023-05-02', 1), ('1023-05-02', 0), ('1923-05-02', 0), ('2003-05-02', 0), ('', 1)):
            path = self.table(['Child ID', 'Date of referral', 'Assessment start', 'Assessment completed'],
                              ['A', began or '2023-05-02', began, '2023-06-02'], ['B', '2023-05-02', '', ''])
            measure = json.loads(self.ask(path, '--json'))['measures'][0]
            self.assertEqual([(one['numerator'], one['denominator']) for one in
                              (measure, *measure['other_readings'].values())],
                             [(in_time, 1)] * 2, began)

    def test_categories_as_people_write_them(self):
        said = ('a) Neglect', 'NEGLECT', 'phy', 'Neglect and emotional abuse',
                'e) Multiple/not recommended', 'other', '')
        rows = self.rows(self.table(['Child ID', 'CP plan start', 'Category of abuse'],
                                    *([n, '2023-05-02', text] for n, text in enumerate(said))))
        self.assertEqual({key[2]: n for key, n in self.numbers(rows).items() if key[0] == 'plans-open'},
                         {None: 7, 'Neglect': 2, 'Physical abuse': 1, 'Multiple': 2, 'Not recorded': 2})

    def test_rates_and_the_sheet(self):
        for options in ((), ('--publish',)):
            arguments = *self.censuses(), '--population', '62,500', *options
            rows = self.rows(*arguments)
            sheet = list(csv.DictReader(io.StringIO(self.ask(*arguments, '--activity', '--csv'))))
            self.assertEqual(len(sheet), len(rows))
            for line, row in zip(sheet, rows.values()):
                self.assertEqual('rate' in row, row.get('by') != 'age')
                if row.get('rate') is not None:
                    self.assertAlmostEqual(row['rate'], row['number'] / 6.25, delta=0.05)
                for name in ('id', 'by', 'group', 'number', 'last_year', 'change', 'rate'):
                    self.assertEqual(line[name], '*' if row.get(name, '') is None else str(row.get(name, '')))

    def test_nothing_small_can_be_worked_out(self):
        n_hidden = n_shown = 0
        for seed in range(24):
            paths = self.censuses(seed, (12, 40, 150, 900)[seed // 6])
            options = ('--by', 'InitialCategoryOfAbuse') if seed % 3 == 0 else ()
            real, said = self.rows(*paths), self.rows(*paths, '--publish', '--population', '9000', *options)
            hidden = {(*key, year) for key, row in said.items() for year in ('number', 'last_year')
                      if row[year] is None}
            equations = collections.defaultdict(dict)
            for (what, by, group), row in said.items():
                for year in ('number', 'last_year'):
                    self.assertIn(row[year], (None, real[what, by, group][year]))
                    self.assertNotIn(row[year], range(1, 6))
                    if by is not None:
                        equations[what, by, year].update({(what, by, group, year): 1, (what, None, None, year): -1})
                self.assertEqual(row['change'] is None, None in (row['number'], row['last_year']))
                self.assertTrue(row['number'] is not None or row.get('rate') is None)
                turnover = {('plans-open', by, group, 'last_year'): 1, ('plans-begun', by, group, 'number'): 1,
                            ('plans-ended', by, group, 'number'): -1, ('plans-open', by, group, 'number'): -1}
                if by != 'age' and sum(n * real.get(key[:3], {}).get(key[3], 0) for key, n in turnover.items()) == 0:
                    equations[by, group] = turnover
            for measure in json.loads(self.ask(*paths, '--publish', '--json', *options))['measures']:
                if measure['id'] in MEASURED and measure['denominator'] is not None and 'group' not in measure:
                    equations[measure['id']] = {(MEASURED[measure['id']], None, None, 'number'): 1}
            self.assertEqual(find_determined(equations.values(), hidden), [], seed)
            n_hidden += len(hidden)
            n_shown += 2 * len(said) - len(hidden)
        self.assertLess(100, n_hidden)
        self.assertLess(n_hidden, n_shown)

    def test_nothing_small_between_a_total_and_a_measure(self):
        """Two children moved in: the measure has the other conferences."""
        path = self.table(['Child ID', 'Strategy discussion date', 'ICPC date'],
                          *([n, '2023-05-02' if n > 1 else '', '2023-05-09'] for n in range(22)))
        self.assertEqual(self.rows(path)['initial-conferences', None, None]['number'], 22)
        self.assertIsNone(self.rows(path, '--publish')['initial-conferences', None, None]['number'])

    def test_what_is_refused(self):
        census, = self.censuses(number=20, years=(2024,))
        for options in (('--period', '2023-24 Q5'), ('--period', 'Q3'), ('--period', ''), ('--period', '2023-25 Q1'),
                        ('--period', '2023-24 Q1', '--year', '2023-24'), ('--population', '0'),
                        ('--population', '6,25'), ('--population', 'many'),
                        ('--svg', self.folder / 'a.svg', '--rolling'), ('--activity', '--measures', '--csv')):
            with self.subTest(options=options):
                self.assertIn(options[0], self.ask(census, *options, status=2))


if __name__ == '__main__':
    unittest.main()

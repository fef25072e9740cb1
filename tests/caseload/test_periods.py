# SPDX-License-Identifier: LGPL-2.1-or-later
"""Several periods in one answer, and what a reader can work out of them when they are published."""
import collections
import csv
import datetime
import fractions
import io
import itertools
import json
import pathlib
import random
import subprocess
import tempfile
import unittest

from test_activity import COMMAND, MEASURED, invent, write_census

QUARTERS = [f'2023-24 Q{n}' for n in range(1, 5)]
OF_A_DAY = {'plans-open', 'children-in-need', 'plans-at-31-march-of-two-years', 'plans-reviewed-in-time'}
# The days with which the quarters from January 2021 to March 2024 end.
CUTS = [f'{year}-{day}' for year in range(2021, 2025) for day in ('03-31', '06-30', '09-30', '12-31')][:13]


def options(periods):
    return [word for period in periods for word in ('--period', period)]


def list_numbers(answer):
    """(series, first quarter, last quarter, number) of all that an answer shows; a series is (id, by, group)."""
    first = CUTS.index(str(datetime.date.fromisoformat(answer['from']) - datetime.timedelta(1))) + 1
    last = CUTS.index(answer['to'])
    for row in answer['activity']['rows']:
        series = row['id'], row.get('by'), row.get('group')
        yield series, first, last, row['number']
        if 'last_year' in row:
            yield series, first - 4, last - 4, row['last_year']
    for row in answer['measures']:
        for member in ('numerator', 'denominator'):
            if row['id'] in MEASURED:
                yield (row['id'], member, row.get('group')), first, last, row[member]


class Reader:
    """Knows sums, each {(series, quarter): factor}, and tells whether another follows from them."""

    def __init__(self, true):
        self.true, self.rows = true, {}

    def reduce(self, terms):
        row = {name: fractions.Fraction(n) for name, n in terms.items() if n and self.true[name]}
        while (pivot := next((name for name in row if name in self.rows), None)) is not None:
            factor = row[pivot]
            for name, n in self.rows[pivot].items():
                row[name] = row.get(name, 0) - factor * n
                if row[name] == 0:
                    del row[name]
        return row

    def value(self, terms):
        return sum(n * self.true[name] for name, n in terms.items())

    def learn(self, terms):
        if row := self.reduce(terms):
            pivot = next(iter(row))
            self.rows[pivot] = {name: n / row[pivot] for name, n in row.items()}

    def learn_if_nought(self, terms):
        if self.value(terms) == 0:
            self.learn(terms)

    def learn_the_sums(self, all_series):
        parts = collections.defaultdict(list)
        for what, by, group in all_series:
            if group is not None:
                parts[(what, by if what in MEASURED else None, None), by].append((what, by, group))
        for quarter in range(1, len(CUTS)):
            for (total, _), some in parts.items():
                self.learn_if_nought({(total, quarter): -1, **{(one, quarter): 1 for one in some}})
            for what, by, group in all_series:
                if by == 'denominator':
                    other = (MEASURED[what], None, None) if group is None else ('re-referrals', by, group)
                    if other != (what, by, group) and (group is None or MEASURED[what] == 'referrals'):
                        self.learn_if_nought({((what, by, group), quarter): 1, (other, quarter): -1})
                for start in range(quarter if what == 'plans-open' and by != 'age' else 0):
                    self.learn_if_nought({((what, by, group), start): 1, ((what, by, group), quarter): -1,
                                          **{((name, by, group), n): sign for n in range(start + 1, quarter + 1)
                                             for name, sign in (('plans-begun', 1), ('plans-ended', -1))}})


def find_disclosed(true, answers):
    """The numbers from 1 to 5 that follow from the answers: of any quarters together, also of those that missed."""
    reader, all_series = Reader(true), list(dict.fromkeys(series for series, _ in true))
    reader.learn_the_sums(all_series)
    for answer in answers:
        for series, first, last, number in list_numbers(answer):
            terms = {(series, n): 1 for n in range(last if series[0] in OF_A_DAY else first, last + 1)}
            if number is not None:
                assert reader.value(terms) == number, (series, first, last)
                reader.learn(terms)
    for series in all_series:
        missed = [{series: 1, (series[0], 'numerator', series[2]): -1}] if series[1] == 'denominator' else []
        for signs in [{series: 1}, *missed]:
            small = [n for n in range(len(CUTS)) if 0 < reader.value({(one, n): s for one, s in signs.items()}) < 6]
            for size in range(1, 2 if series[0] in OF_A_DAY else 5):
                for some in itertools.combinations(small, size):
                    terms = {(one, n): sign for one, sign in signs.items() for n in some}
                    if reader.value(terms) < 6 and not reader.reduce(terms):
                        yield series, some


class Periods(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def ask(self, *arguments, status=0, given=None):
        done = subprocess.run([COMMAND, 'caseload', *arguments], capture_output=True, text=True, timeout=60,
                              input=given)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stdout or done.stderr

    def answer(self, *arguments):
        return json.loads(self.ask(*arguments, '--json'))

    def censuses(self, seed=1, number=300, years=(2021, 2022, 2023, 2024)):
        for year in years:
            (self.folder / f'{year}.xml').write_text(write_census(invent(seed, number), year))
        return [self.folder / f'{year}.xml' for year in years]

    def referrals(self, *numbers, team='North'):
        """So many in each quarter of 2023-24."""
        path = self.folder / 'referrals.csv'
        path.write_text('Child ID,Date of referral,NFA,Team\n' + ''.join(
            f'{end}-{n},{datetime.date.fromisoformat(end) - datetime.timedelta(n * 90 // number)},no,'
            f'"{team.format(n)}"\n' for end, number in zip(CUTS[-4:], numbers)
            for n in range(number)))
        return path

    def test_each_is_what_it_is_alone(self):
        paths = self.censuses()
        alone = {'2023-24 Q3': ('--period', '2023-24 Q3'), '2022-23': ('--year', '2022-23'), 'rolling': ('--rolling',),
                 '2023-12-15': ('--year', '2023-12-15'), '2023-24 Q2 Rolling': ('--period', '2023-24 Q2', '--rolling')}
        whole = self.answer(*paths, *options(alone))
        periods = whole.pop('periods')
        singles = [self.answer(*paths, *said) for said in alone.values()]
        summaries = [single.pop('summary') for single in singles]
        self.assertEqual(whole.pop('summary'), summaries[2])
        self.assertEqual([{**period, **whole} for period in periods], singles)
        self.assertEqual([(one['from'], one['to']) for one in
                          self.answer(*paths, *options(QUARTERS[:2]), '--rolling')['periods']],
                         [('2022-07-01', '2023-06-30'), ('2022-10-01', '2023-09-30')])
        said = self.ask(*paths, *options(QUARTERS), '--measures')
        self.assertEqual(said.count('Activity, '), 4)

    def test_one_table_has_them_all(self):
        path = self.referrals(7, 8, 9, 10, team='North,\n""East""')
        for form in (('--activity',), ('--measures', '--by', 'Team'), ('--list', 're-referrals'), ()):
            def read(*periods):
                return list(csv.DictReader(io.StringIO(self.ask(path, '--csv', *form, *options(periods)))))
            self.assertEqual(read(*QUARTERS[:2]), [
                {'period_from': first, 'period_to': last, **row} for period, first, last in
                ((QUARTERS[0], '2023-04-01', '2023-06-30'), (QUARTERS[1], '2023-07-01', '2023-09-30'))
                for row in read(period)])

    def test_a_pipe_is_read_once(self):
        said = self.ask('/dev/stdin', '--json', *options(QUARTERS), given=self.referrals(7, 8, 9, 10).read_text())
        self.assertEqual([one['measures'][0]['denominator'] for one in json.loads(said)['periods']], [7, 8, 9, 10])

    def test_a_year_less_three_quarters(self):
        for numbers, shown in (((40, 30, 50, 3), [123, 40, None, 50]), ((40, 30, 50, 6), [126, 40, 30, 50])):
            arguments = self.referrals(*numbers), '--publish', *options(['2023-24', *QUARTERS[:3]])
            periods = self.answer(*arguments)['periods']
            self.assertEqual([one['activity']['rows'][0]['number'] for one in periods], shown)
            self.assertEqual([one['measures'][0]['denominator'] for one in periods], shown)
            self.assertEqual(' 30' in self.ask(*arguments).replace(' 30 Jun', '').replace(' 30 Sep', ''), 30 in shown)
            self.assertEqual(',30' in self.ask(*arguments, '--csv'), 30 in shown)

    def test_stars_that_can_only_be_ones(self):
        """Six teams with one each are not told by their total; that of teams with more is shown."""
        for numbers, total in (((6, 0), None), ((6, 6), 12)):
            path = self.referrals(*numbers, team='T{}')
            year, _ = self.answer(path, '--publish', '--by', 'Team', *options(['2023-24', '2023-24']))['periods']
            self.assertEqual(year['measures'][0]['denominator'], total)

    def test_nothing_small_follows_by_subtraction(self):
        choice = ['2023-24', '2022-23', *QUARTERS, '2022-23 Q4', '2023-12-31', '2023-09-30',
                  *(f'{one} rolling' for one in QUARTERS[:3])]
        counted = collections.Counter()
        for seed in range(16):
            dice = random.Random(seed)
            paths = self.censuses(seed, (30, 120, 400, 1500)[seed % 4])
            paths += ['--by', 'InitialCategoryOfAbuse'] if seed % 3 == 0 else []
            periods = ['2023-24', *QUARTERS[:3]] if seed < 4 else dice.sample(choice, dice.randrange(2, 7))
            true = collections.Counter()
            each = options(f'{2020 + n // 4}-{21 + n // 4} Q{n % 4 + 1}' for n in range(3, 16))
            for quarter, answer in enumerate(self.answer(*paths, *each)['periods']):
                for series, _, last, number in list_numbers({**answer, 'from': '2021-04-01'}):
                    if last == quarter:
                        true[series, quarter] = number
            together = self.answer(*paths, '--publish', *options(periods))['periods']
            self.assertEqual(list(find_disclosed(true, together)), [], (seed, periods))
            for answer in together:
                counted.update('hidden' if one[3] is None else 'shown' for one in list_numbers(answer))
                for row in answer['activity']['rows']:
                    self.assertEqual(row['change'] is None, None in (row['number'], row['last_year']))
            if seed < 4:
                apart = [self.answer(*paths, '--publish', '--period', one) for one in periods]
                self.assertEqual([found for one in apart for found in find_disclosed(true, [one])
                                  if found[0][0] == 'plans-open'], [])
                counted['disclosed apart'] += len(list(find_disclosed(true, apart)))
        self.assertGreater(counted['disclosed apart'], 20)
        self.assertLess(counted['hidden'], counted['shown'])

    def test_the_plans_open_when_one_period_began(self):
        """They are those open and ended, less those begun."""
        def told(rows):
            return {group: rows['plans-open', group] + rows['plans-ended', group] - rows['plans-begun', group]
                    for group in (None, 'Neglect', 'Physical abuse')
                    if None not in [rows[one, group] for one in ('plans-open', 'plans-ended', 'plans-begun')]}
        path = self.folder / 'plans.csv'
        for period, first, length in (('2023-24', '2023-04-01', 366), (QUARTERS[2], '2023-10-01', 92)):
            day = [datetime.date.fromisoformat(first) + datetime.timedelta(n * length // 80) for n in range(80)]
            for neglect, physical in ((3, 0), (1, 0), (2, 3), (30, 4), (30, 10), (0, 0)):
                rows = [(name, '2019-06-03', '') for name, n in (('Neglect', neglect), ('Physical', physical))
                        for _ in range(n)]
                rows += [(name, day[n], day[n + 40] if n % 2 else '') for name in ('Neglect', 'Physical')
                         for n in range(40)]
                path.write_text('Child ID,Category of abuse,CP plan start,CP plan end\n' + ''.join(
                    f'{n},{name},{began},{ended}\n' for n, (name, began, ended) in enumerate(rows)))
                real, said = (told({(row['id'], row.get('group')): row['number'] for row in
                                    self.answer(path, '--period', period, *more)['activity']['rows']})
                              for more in ((), ('--publish',)))
                with self.subTest(period=period, neglect=neglect, physical=physical):
                    self.assertEqual(real, {None: neglect + physical, 'Neglect': neglect, 'Physical abuse': physical})
                    small = [n for n in real.values() if 0 < n < 6]
                    self.assertEqual(len(said) < 2, bool(small))
                    self.assertFalse([n for n in said.values() if 0 < n < 6])

    def test_what_is_refused(self):
        def reason(*arguments):
            return ' '.join(self.ask(path, *arguments, status=2).split())
        path = self.referrals(1001)
        for form in ('--ics', '--children'):
            self.assertRegex(reason(form, *options(QUARTERS)), f'{form}: .* only one period')
        for wrong in ('2023-24 Q5', 'Q3 rolling', 'rolling rolling', ''):
            self.assertIn('--period: the period is not recognised', reason(*options(['2023-24', wrong])))
        for wrong in ('0', 'many'):
            self.assertRegex(reason('--population', wrong), '--population: .* children who live in the area')
        self.assertRegex(reason('--publish', '--threshold', '1'), '--threshold: .* 2 or more')
        self.assertRegex(reason('--threshold', '6'), '--threshold: .* Add --publish')
        self.assertRegex(reason('--rolling', '--svg', f'{path}.svg'), '--svg: .* Leave out --period and --rolling')
        self.assertIn('limit is 40', self.ask(path, *options(['2023-24'] * 41), status=1))
        self.assertIn('limit is 1000', self.ask(path, '--publish', '--by', 'Child ID', *options(QUARTERS), status=1))

    def test_the_published_population(self):
        """Stockport had 63,554 children in the middle of 2022, and 64,311 a year later."""
        def activity(*arguments):
            return self.answer(*arguments)['activity']
        path = self.referrals(100, 200, 300, 43)
        found = activity(path, '--policy', 'stockport', '--year', '2023-24')
        self.assertEqual((found['population'], found['population_year'], found['rows'][0]['rate']), (64311, 2023, 100))
        self.assertEqual(activity(path, '--policy', 'stockport', '--year', '2022-23')['population'], 63554)
        self.assertEqual(activity(path, '--policy', 'stockport', '--year', '2025-26')['population_year'], 2024)
        self.assertIn('Office for National', ' '.join(self.ask(path, '--policy', 'stockport', '--activity').split()))
        found = activity(path, '--policy', 'stockport', '--population', '1000')
        self.assertEqual((found['population'], 'population_by' in found), (1000, False))
        self.assertNotIn('population', activity(path))
        for other, population in (('356', 64311), ('355', None)):
            path.write_text(f'Child ID,LA,Date of referral\nA,356,2023-05-02\nB,{other},2023-05-02\n')
            self.assertEqual(activity(path, '--policy', 'stockport').get('population'), population)


if __name__ == '__main__':
    unittest.main()

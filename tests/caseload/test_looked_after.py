# SPDX-License-Identifier: LGPL-2.1-or-later
"""The measures of looked-after children and visits, compared with pandas on a seeded history in each format."""
import csv
import io
import json
import os
import pathlib
import random
import subprocess
import tempfile
import unittest

import pandas

COMMAND = os.environ['SAFEGUARD']
DAY = pandas.Timedelta(days=1)
END = pandas.Timestamp('2024-03-31')
START = pandas.Timestamp('2023-04-01')
BANDS = ['0-to-14-days', '15-to-28-days', '29-to-42-days', '43-to-84-days', '85-days-or-more', 'no-visit-recorded']
LIST_8 = ['Child Unique ID', 'Date of Birth', 'Date Started to be Looked After', "Child's Legal Status",
          'Date of Last Health Assessment', 'Date of Last Dental Check', 'Number of Placements in the Last 12 months',
          'Date Ceased to be Looked After', 'Start Date of Most Recent Placement', 'Placement Type',
          *(f'Number of Episodes the Child has been ‘{word}’ from their Placement in the last 12 months'
            for word in ('Missing', 'Absent')), 'Allocated Team']


def months(n):
    return pandas.DateOffset(months=n)


class History:
    """Invented children. Nothing is dated after END."""

    def __init__(self, seed, size=400):
        self.random = random.Random(seed)
        rows = {name: [] for name in ('children', 'episodes', 'checks', 'incidents', 'plans', 'visits')}
        for i in range(size):
            child = f'C{i}'
            birth = END - self.days(500, 6400)
            rows['children'].append((child, birth, self.random.choice(['North', 'South'])))
            if i % 4:
                self.add_care(rows, child, max(birth, END - self.days(5, 2200)))
            else:
                self.add_plan(rows, child)
        self.children = pandas.DataFrame(rows['children'], columns=['child', 'birth', 'team']).set_index('child')
        self.episodes = pandas.DataFrame(rows['episodes'], columns=[
            'child', 'entered', 'start', 'end', 'rne', 'status', 'place', 'rec'])
        self.checks = pandas.DataFrame(rows['checks'], columns=['child', 'type', 'date'])
        self.incidents = pandas.DataFrame(rows['incidents'], columns=['child', 'entered', 'type', 'start', 'end'])
        self.plans = pandas.DataFrame(rows['plans'], columns=['child', 'type', 'start', 'end'])
        self.visits = pandas.DataFrame(rows['visits'], columns=['child', 'type', 'date'])

    def days(self, least, most):
        return self.random.randint(least, most) * DAY

    def dates(self, first, last, longest):
        while (first := first + self.days(5, longest)) < last:
            yield first

    def add_care(self, rows, child, entered):
        status = 'V4' if self.random.random() < .06 else 'C2'
        start, rne, place = entered, 'S', 'U6'
        longest = self.random.choice([200, 1500, 3000])
        while True:
            end = start + self.days(10, longest)
            leaves = self.random.random() < .15
            is_open = end > END
            rows['episodes'].append((child, entered, start, pandas.NaT if is_open else end, rne, status, place,
                                     '' if is_open else 'E4A' if leaves else 'X1'))
            if is_open or leaves:
                break
            start, rne = end, self.random.choice('L' if place == 'A4' else 'PPPBLT')
            place = 'A4' if place == 'A4' or (rne in 'PB' and self.random.random() < .05) else 'U6'
        last = min(end, END)
        for kind in ('health', 'dental'):
            rows['checks'] += [(child, kind, date) for date in self.dates(entered, last + DAY, 480)]
        if self.random.random() < .3:
            rows['incidents'] += [(child, entered, self.random.choice('MMA'), date, min(date + self.days(0, 4), last))
                                  for date in self.dates(entered, last, 400)]
        if not is_open and self.random.random() < .4 and (again := end + self.days(5, 200)) <= END:
            self.add_care(rows, child, again)

    def add_plan(self, rows, child):
        kind, start = self.random.choice(['cp', 'cin']), END - self.days(0, 300)
        end = start + self.days(30, 900)
        rows['plans'].append((child, kind, start, end if end <= END else pandas.NaT))
        rows['visits'] += [(child, kind, date)
                           for date in self.dates(start, min(end, END) + DAY, self.random.choice([20, 60, 400]))]

    # The calculation. Each measure is a Series of booleans, with the children in its denominator as the index.

    def periods(self):
        last = self.episodes[self.episodes.status != 'V4'].drop_duplicates(['child', 'entered'], keep='last')
        return last[['child', 'entered', 'end']]

    def current(self):
        return self.periods()[lambda p: p.end.isna()].set_index('child').entered

    def placements(self, reasons='SPB'):
        moves = self.episodes[(self.episodes.status != 'V4') & self.episodes.rne.isin(list(reasons))]
        moves = moves.drop(columns='end').merge(self.periods())
        return moves.assign(end=moves.groupby(['child', 'entered']).start.shift(-1).fillna(moves.end))

    def placement_counts(self):
        return self.placements()[lambda p: ~(p.end < START)].groupby('child').size()[self.current().index]

    def stable(self):
        moves = self.placements()
        since = moves.start.where(moves.place != 'A4', moves.groupby(['child', 'entered']).start.shift())
        since = since.groupby(moves.child).last()
        cohort = self.current()[lambda c: c + months(30) <= END + DAY].index
        cohort = cohort[self.children.birth[cohort] + months(16 * 12) > END]
        return since[cohort] + months(24) <= END + DAY

    def checked(self, kind, latest_only=False):
        cohort = self.current()[lambda c: c <= START].index
        checks = self.checks[(self.checks.type == kind) & (self.checks.date >= START)]
        first, second = (cohort.isin(checks.child[(checks.date < START + months(6)) == half]) for half in (True, False))
        young = (self.children.birth[cohort] + months(60) > END) & (kind == 'health')
        return (young & second & (first | latest_only)) | (~young & (first | second))

    def incidents_in(self, kind, first=START, last=END):
        found = self.incidents.merge(self.periods().rename(columns={'end': 'left'}))
        return found[(found.type == kind) & (found.end >= first) & (found.start <= last)]

    def went(self, kind, first=START, last=END):
        cohort = pandas.Index(self.periods()[lambda p: ~(p.end < first) & (p.entered <= last)].child.unique())
        return pandas.Series(cohort.isin(self.incidents_in(kind, first, last).child), cohort)

    def recent_counts(self, kind):
        found = self.incidents_in(kind)[lambda i: i.left.isna()]
        return found.groupby('child').size().reindex(self.current().index, fill_value=0)

    def days_since_visit(self, kind):
        cohort = self.plans[(self.plans.type == kind) & self.plans.end.isna()].child
        return (END - self.visits.groupby('child').date.max().reindex(cohort)).dt.days

    def care_measures(self):
        return {'three-or-more-placements': self.placement_counts() >= 3,
                'long-term-placement-stability': self.stable(),
                'annual-health-checks': self.checked('health'), 'dental-checks': self.checked('dental'),
                'missing-from-care': self.went('M'), 'away-without-authorisation': self.went('A'),
                'missing-in-last-12-months': self.recent_counts('M') > 0,
                'away-in-last-12-months': self.recent_counts('A') > 0}

    def activity(self, first=START, last=END):
        periods = self.periods()
        return {'care-started': periods[periods.entered.between(first, last)].child.nunique(),
                'care-ended': periods[periods.end.between(first, last)].child.nunique(),
                'missing-incidents': len(self.incidents_in('M', first, last)),
                'away-incidents': len(self.incidents_in('A', first, last))}

    # The formats. Each is a dict of DataFrames or strings, by file name.

    def ssda903(self, years=(2022, 2023, 2024)):
        files = {'header.csv': pandas.DataFrame({'CHILD': self.children.index, 'DOB': self.children.birth})}
        for year in years:
            last = pandas.Timestamp(year, 3, 31)
            first = pandas.Timestamp(year - 1, 4, 1)
            rows = self.episodes[(self.episodes.start <= last) & ~(self.episodes.end < first)]
            files[f'episodes-{year}.csv'] = pandas.DataFrame({
                'CHILD': rows.child, 'DECOM': rows.start, 'RNE': rows.rne, 'LS': rows.status, 'PLACE': rows.place,
                'DEC': rows.end.where(rows.end <= last), 'REC': rows.rec.where(rows.end <= last, '')})
        rows = self.incidents[self.incidents.end >= START]
        files['missing.csv'] = pandas.DataFrame({'CHILD': rows.child, 'MISSING': rows.type, 'MIS_START': rows.start,
                                                 'MIS_END': rows.end})
        files['oc2.csv'] = pandas.DataFrame({
            'HEALTH_ASSESSMENT': self.checked('health').astype(int), 'TEETH_CHECK': self.checked('dental').astype(int)
        }).rename_axis('CHILD').reset_index()
        return files

    def ssda903_xml(self):
        def elements(name, table):
            for row in table.to_dict('records'):
                cells = {key: f'{value:%d/%m/%Y}' if isinstance(value, pandas.Timestamp) else value
                         for key, value in row.items() if not pandas.isna(value)}
                yield cells.pop('CHILD'), f'<{name}>' + ''.join(
                    f'<{key}>{value}</{key}>' for key, value in cells.items()) + f'</{name}>'

        files = self.ssda903([2024])
        header, episodes = {}, {}
        for child, text in [*elements('AMISSING', files['missing.csv']), *elements('OC2', files['oc2.csv'])]:
            header[child] = header.get(child, '') + text
        for child, text in elements('EPISODE', files['episodes-2024.csv'].rename(columns={'PLACE': 'PL'})):
            episodes[child] = episodes.get(child, '') + text
        return {'903.xml': '<EXPSSDA903>' + ''.join(
            f'<CHILD><HEADER><CHILDID>{child}</CHILDID><DOB>{self.children.birth[child]:%d/%m/%Y}</DOB>'
            f'{header.get(child, "")}</HEADER>{text}</CHILD>\n' for child, text in episodes.items()) + '</EXPSSDA903>'}

    def annex_a(self):
        last = self.episodes.drop_duplicates('child', keep='last').set_index('child')
        last = last[~(last.end < END - months(6))]
        latest = self.checks.groupby(['type', 'child']).date.max()
        list_8 = pandas.DataFrame(dict(zip(LIST_8, [
            last.index.to_series(), self.children.birth, last.entered, last.status, latest['health'], latest['dental'],
            self.placement_counts(), last.end, self.placements().groupby('child').start.last(),
            'x) ' + last.place + ': a description', self.recent_counts('M'), self.recent_counts('A'),
            self.children.team]))).loc[last.index]
        plans = self.plans[~(self.plans.end < END - months(6))]
        seen = plans.child.map(self.visits.groupby('child').date.max())
        list_6 = pandas.DataFrame({
            'Child Unique ID': plans.child, 'CIN Start Date': plans.start, 'Date Child Was Last Seen': seen,
            'CIN Closure Date': plans.end,
            'Case status': plans.type.map({'cp': 'b) Child Protection plan', 'cin': 'c) Child in need plan'}).where(
                plans.end.isna(), 'e) Closed episode')})
        list_7 = pandas.DataFrame({
            'Child Unique ID': plans.child, 'Child Protection Plan Start Date': plans.start,
            'Date of the Last Statutory Visit': seen, 'Child Protection Plan End Date': plans.end})[plans.type == 'cp']
        return {'list-6.csv': list_6, 'list-7.csv': list_7, 'list-8.csv': list_8}

    def dataset(self):
        def table(prefix, rows, **columns):
            return pandas.DataFrame({f'{prefix}_person_id': rows.child,
                                     **{f'{prefix}_{name}': values for name, values in columns.items()}})

        people, episodes, moves = self.children.reset_index(), self.episodes, self.placements('SPBT')
        files = {
            'ssd_person.csv': table('pers', people, dob=people.birth),
            'ssd_legal_status.csv': table('lega', episodes, legal_status=episodes.status,
                                          legal_status_start_date=episodes.start, legal_status_end_date=episodes.end),
            'ssd_cla_episodes.csv': table(
                'clae', episodes, entered_care_date=episodes.entered, cla_episode_start_date=episodes.start,
                cla_episode_start_reason=episodes.rne, cla_episode_ceased_date=episodes.end,
                cla_episode_ceased_reason=episodes.rec),
            'ssd_cla_placement.csv': table('clap', moves, cla_placement_start_date=moves.start,
                                           cla_placement_type=moves.place),
            'ssd_cla_health.csv': table(
                'clah', self.checks, health_check_date=self.checks.date, health_check_status='Completed',
                health_check_type=self.checks.type.map({'health': 'Health assessment', 'dental': 'Dental check'})),
            'ssd_missing.csv': table(
                'miss', self.incidents, missing_episode_start_date=self.incidents.start,
                missing_episode_end_date=self.incidents.end,
                missing_episode_type=self.incidents.type.map({'M': 'Missing', 'A': 'Away'}))}
        for kind, plan, visit in (('cp', 'cppl', 'cppv'), ('cin', 'cinp', 'cinv')):
            plans, visits = self.plans[self.plans.type == kind], self.visits[self.visits.type == kind]
            files[f'ssd_{kind}_plans.csv'] = table(plan, plans, **{f'{kind}_plan_start_date': plans.start,
                                                                   f'{kind}_plan_end_date': plans.end})
            files[f'ssd_{kind}_visits.csv'] = table(visit, visits, **{f'{kind}_visit_date': visits.date})
        return files


def run(files, *options):
    with tempfile.TemporaryDirectory() as folder:
        for name, table in files.items():
            text = table if isinstance(table, str) else table.to_csv(index=False, date_format='%d/%m/%Y')
            pathlib.Path(folder, name).write_text(text, encoding='utf-8')
        period = () if '--period' in options else ('--year', '2023-24')
        return subprocess.run([COMMAND, 'caseload', *(os.path.join(folder, name) for name in files), *period, *options],
                              check=True, capture_output=True, encoding='utf-8').stdout


def ask(files, *options):
    return json.loads(run(files, '--json', *options))


def listed(files, measure):
    return list(csv.DictReader(io.StringIO(run(files, '--list', measure, '--csv').lstrip('\ufeff'))))


def measures(answer, group=None):
    return {one['id']: one for one in answer['measures'] if one.get('group') == group}


def totals(answer):
    return {row['id']: row['number'] for row in answer['activity']['rows'] if 'by' not in row}


def not_known(answer):
    return {one['id'] for one in answer['measures_not_known'] if one['reason']}


class Agreement(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.history = History(int(os.environ.get('SEED', 50)))
        cls.expected = cls.history.care_measures()
        cls.ssda903, cls.annex_a, cls.dataset = cls.history.ssda903(), cls.history.annex_a(), cls.history.dataset()

    def check(self, answer, expected, group=None):
        for name, hits in expected.items():
            with self.subTest(name):
                found = measures(answer, group)[name]
                self.assertTrue(0 < hits.sum() < len(hits) or group)
                self.assertEqual((found['numerator'], found['denominator']), (hits.sum(), len(hits)))
                self.assertTrue(group or 'Source: ' in found['definition'])

    def check_activity(self, answer, *dates):
        expected = self.history.activity(*dates)
        self.assertEqual({name: totals(answer).get(name) for name in expected}, expected)

    def test_three_returns(self):
        answer = ask(self.ssda903)
        self.check(answer, self.expected)
        self.check_activity(answer)

    def test_one_return_in_xml_cannot_show_stability(self):
        answer = ask(self.history.ssda903_xml())
        self.check(answer, {name: hits for name, hits in self.expected.items() if 'stability' not in name})
        self.check_activity(answer)
        self.assertIn('long-term-placement-stability', not_known(answer))

    def test_standard_safeguarding_dataset(self):
        answer = ask(self.dataset)
        self.check(answer, self.expected)
        self.check_activity(answer)

    def test_a_quarter(self):
        dates = pandas.Timestamp('2023-10-01'), pandas.Timestamp('2023-12-31')
        answer = ask(self.ssda903, '--period', '2023-24 Q3')
        self.check(answer, {'missing-from-care': self.history.went('M', *dates)})
        self.check_activity(answer, *dates)
        self.assertLessEqual({'annual-health-checks', 'dental-checks'}, not_known(answer))

    def test_annex_a(self):
        answer = ask(self.annex_a, '--by', 'Allocated Team')
        expected = {**self.expected, 'annual-health-checks': self.history.checked('health', latest_only=True)}
        stable = expected['long-term-placement-stability']
        moves = self.history.placements().groupby('child').last()
        hidden = moves.index[(moves.place == 'A4') & (moves.start + months(24) > END + DAY)].intersection(stable.index)
        expected['long-term-placement-stability'] = stable.drop(hidden)
        for name in ('missing-from-care', 'away-without-authorisation'):
            self.assertIn(name, not_known(answer))
            del expected[name]
        self.check(answer, expected)
        self.assertIn('note', measures(answer)['annual-health-checks'])
        self.assertEqual(measures(answer)['long-term-placement-stability'].get('left_out', {}).get('number', 0),
                         len(hidden))
        self.check(answer, {name: hits[self.history.children.team[hits.index] == 'North']
                            for name, hits in expected.items()}, 'North')

    def test_a_list_cannot_show_an_earlier_date(self):
        answer = ask(self.annex_a, '--period', '2023-12-31')
        self.assertLessEqual({*self.expected, 'protection-visits', 'child-in-need-visits'}, not_known(answer))

    def test_a_booked_check_does_not_hide_the_placements(self):
        rows = ','.join(LIST_8[:7]) + '\nA,01/01/2012,01/01/2020,C2,01/02/2024,12/04/2024,3\n'
        answer = ask({'list-8.csv': rows})
        self.assertEqual(measures(answer)['three-or-more-placements']['numerator'], 1)
        self.assertIn('dental-checks', not_known(answer))

    def test_an_empty_column_is_not_zero(self):
        files = {name: table.assign(**{column: '' for column in table if 'Last' in column and 'Date' in column})
                 for name, table in self.annex_a.items()}
        self.assertLessEqual({'annual-health-checks', 'dental-checks', 'protection-visits', 'child-in-need-visits'},
                             {one['id'] for one in ask(files)['measures_not_known'] if one['expected']})

    def test_the_children_in_each_measure(self):
        for name, hits in self.expected.items():
            rows = listed(self.ssda903, name)
            self.assertEqual({row['child']: row['in_numerator'] in ('yes', 'true') for row in rows}, hits.to_dict())
        self.assertEqual({row['child']: int(row['number']) for row in listed(self.ssda903, 'three-or-more')},
                         self.history.placement_counts().to_dict())
        for name in ('care-started', 'care-ended'):
            self.assertEqual(len(listed(self.ssda903, name)), self.history.activity()[name])

    def test_visits(self):
        for files in (self.annex_a, self.dataset):
            answer = ask(files)
            for kind, name in (('cp', 'protection-visits'), ('cin', 'child-in-need-visits')):
                days = self.history.days_since_visit(kind)
                self.check(answer, {name: days <= 28})
                bands = pandas.cut(days.fillna(1e6), [-1, 14, 28, 42, 84, 1e5, 1e6], labels=BANDS).value_counts()
                self.assertEqual({band: one['numerator']
                                  for band, one in measures(answer)[name]['other_readings'].items()}, bands.to_dict())
                rows = [(row['child'], float(row['number'] or 1e6), row['due']) for row in listed(files, name)]
                self.assertEqual({child: number for child, number, _ in rows}, days.fillna(1e6).to_dict())
                self.assertEqual(rows, sorted(rows, key=lambda row: -row[1]))
                self.assertEqual({due for _, _, due in rows}, {''})


class Suppression(unittest.TestCase):
    @staticmethod
    def make_files(stayed, started, ended):
        rows = ['01/05/2019,S,,'] * stayed + ['01/06/2023,S,,'] * started + ['01/05/2019,S,01/02/2024,E4A'] * ended
        return {'episodes.csv': 'CHILD,DECOM,RNE,DEC,REC\n' + ''.join(f'C{i},{row}\n' for i, row in enumerate(rows)),
                'oc2.csv': 'CHILD,TEETH_CHECK\n' + ''.join(f'C{i},{i % 2}\n' for i in range(stayed)),
                'missing.csv': 'CHILD,MISSING,MIS_START,MIS_END\n' + ''.join(
                    f'C0,M,{day}/07/2023,{day}/07/2023\n' for day in range(10, 25))}

    def publish(self, *numbers, options=()):
        answer = ask(self.make_files(*numbers), '--publish', *options)
        answer = answer['periods'][0] if options else answer
        return totals(answer), {name: one['denominator'] for name, one in measures(answer).items()}

    def each(self, *numbers):
        return [self.publish(*numbers),
                self.publish(*numbers, options=('--period', '2023-24', '--period', '2023-24 Q4'))]

    def test_large_numbers_are_published(self):
        counts, denominators = self.publish(40, 20, 10)
        self.assertEqual([counts['looked-after'], counts['care-started'], counts['care-ended']], [60, 20, 10])
        self.assertEqual(denominators['dental-checks'], 40)

    def test_the_incidents_of_one_child(self):
        for counts, _ in self.each(40, 20, 10):
            self.assertIsNone(counts['missing-incidents'])

    def test_two_counts_of_missing_children_are_not_both_published(self):
        for _, denominators in self.each(40, 20, 10):
            self.assertIn('missing-from-care', denominators)
            self.assertFalse({'missing-in-last-12-months', 'away-in-last-12-months'} & denominators.keys())

    def test_few_ended(self):
        for counts, denominators in self.each(40, 20, 2):
            self.assertIsNone(counts['care-ended'])
            for name in ('missing-from-care', 'away-without-authorisation'):
                self.assertTrue(denominators[name] is None or (
                    counts['looked-after'] is None and denominators['three-or-more-placements'] is None))

    def test_few_started(self):
        for counts, denominators in self.each(40, 2, 10):
            self.assertIsNone(counts['care-started'])
            for wider in (counts['looked-after'], denominators['three-or-more-placements']):
                self.assertIn(None, [wider, denominators['dental-checks']])

    def test_few_at_the_start(self):
        for counts, denominators in self.each(2, 30, 0):
            for at_end in (counts['looked-after'], denominators['three-or-more-placements'],
                           denominators['missing-from-care']):
                self.assertIn(None, [at_end, counts['care-started']])


if __name__ == '__main__':
    unittest.main()

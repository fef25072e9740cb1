# SPDX-License-Identifier: LGPL-2.1-or-later
"""The Department for Education's figures beside the measures.

Expected values are from tables C1, C2, C4, D3, D5, D6 and D7 of "Children in need" (2025), and from the placement
stability and health tables of "Children looked after in England" (2025). Open Government Licence v3.0.
"""
import collections
import csv
import datetime
import io
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

COMMAND = os.environ['SAFEGUARD']
ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
NO_ACTION = 'referrals-no-further-action'
ENGLAND = ('England', '2024-25', 41340, 632830)
NORTH_WEST = ('North West', '2024-25', 4420, 86120)
STOCKPORT = ('Stockport', '2024-25', 157, 3676)


def cells(figure):
    return figure and (figure['of'], figure['year'], figure['numerator'], figure['denominator'])


class DataTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with (ROOT / 'src/packs/published/children-in-need.csv').open(encoding='utf-8') as file:
            cls.rows = [row for row in csv.DictReader(file) if row['year to 31 March'] == '2025']

    def test_england_and_stockport(self):
        rows = {row['name']: row for row in self.rows}
        for measure, england, stockport in (
                ('assessments-in-45-days', f'{11680 + 75590 + 112180 + 102260 + 131380 + 122730}/648830',
                 f'{27 + 326 + 366 + 246 + 432 + 1497}/3433'),
                ('conferences-in-15-days', f'{6240 + 52430}/72100', f'{33 + 263}/412'),
                ('plans-reviewed-in-time', '30780/33960', '170/177'),
                ('plans-second-or-later', '15130/61840', '99/353'),
                ('plans-ended-after-two-years', '2710/62300', '19/345'),
                ('plans-at-31-march-of-two-years', '1130/49420', ''),  # marked "c"
                ('re-referrals', '142900/632830', '792/3676'),
                ('three-or-more-placements', '8500/81770', '56/485'),
                ('long-term-placement-stability', '19680/28710', '127/188'),
                ('annual-health-checks', '52580/58530', '340/351'),
                ('dental-checks', '47320/58530', '251/351')):
            self.assertEqual((rows['England'][measure], rows['Stockport'][measure]), (england, stockport), measure)

    def test_authorities_add_up_to_their_region(self):
        """Regions are rounded to the nearest 10. A region with a suppressed authority cannot be checked."""
        members = collections.defaultdict(list)
        for row in self.rows:
            members[row['region']].append(row)
        regions = [row for row in members.pop('') if row['authority']]
        self.assertEqual((len(regions), sum(map(len, members.values()))), (9, 153))
        checked = 0
        for region in regions:
            for measure in list(region)[5:]:
                figures = [row[measure] for row in members[region['authority']]]
                if all(figures):
                    checked += 1
                    self.assertAlmostEqual(sum(int(figure.split('/')[1]) for figure in figures),
                                           int(region[measure].split('/')[1]), delta=5, msg=(region['name'], measure))
        self.assertGreater(checked, 20)


class ComparisonsTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def ask(self, *arguments, year=2024, no_action=48, total=120, authority='356'):
        """Asks about a census whose referrals are spread over the year from 1 April."""
        children = ''.join(
            f'<Child><ChildIdentifiers><LAchildID>C{i}</LAchildID></ChildIdentifiers><CINdetails><CINreferralDate>'
            f'{datetime.date(year, 4, 1) + datetime.timedelta(days=i * 37 % 360)}</CINreferralDate>'
            f'<ReferralNFA>{str(i < no_action).lower()}</ReferralNFA></CINdetails></Child>' for i in range(total))
        path = self.folder / 'census.xml'
        path.write_text(f'<Message><Header><CollectionDetails><ReferenceDate>{year + 1}-03-31</ReferenceDate>'
                        f'</CollectionDetails><Source><LEA>{authority}</LEA></Source></Header>'
                        f'<Children>{children}</Children></Message>', encoding='utf-8')
        done = subprocess.run([COMMAND, 'caseload', path, *arguments], capture_output=True, check=False, timeout=60,
                              text=True, env={**os.environ, 'COLUMNS': '400'})
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def figures(self, *arguments, **census):
        """The figures in `published_figures`, followed by the region's."""
        answer = json.loads(self.ask('--json', *arguments, **census))
        answer = answer['periods'][0] if 'periods' in answer else answer
        self.assertIn('Open Government Licence', answer['published_by'])
        (measure,) = (measure for measure in answer['measures'] if measure['id'] == NO_ACTION)
        return [*map(cells, measure['published_figures']), cells(measure.get('region_figure'))]

    def test_the_latest_year_up_to_the_period(self):
        for year in (2024, 2025):
            self.assertEqual(self.figures(year=year), [STOCKPORT, ENGLAND, NORTH_WEST])
        self.assertEqual({figure[1] for figure in self.figures(year=2023)}, {'2023-24'})
        self.assertEqual(self.figures(authority='999'), [ENGLAND, None])

    def test_regions_and_reorganised_authorities(self):
        for authority, year, expected in (
                ('202', 2024, ['Camden 2024-25', 'England 2024-25', 'London 2024-25']),
                ('942', 2024, ['Cumberland 2024-25', 'England 2024-25', 'North West 2024-25']),
                ('942', 2022, ['England 2022-23', 'North West 2022-23']),
                ('909', 2024, ['Cumbria 2022-23', 'England 2024-25', 'North West 2024-25']),
                ('940', 2024, ['North Northamptonshire 2024-25', 'England 2024-25', 'East Midlands 2024-25']),
                ('933', 2024, ['Somerset 2024-25', 'England 2024-25', 'South West 2024-25']),
                ('839', 2024, ['Bournemouth, Christchurch and Poole 2024-25', 'England 2024-25',
                               'South West 2024-25'])):
            self.assertEqual([' '.join(figure[:2]) for figure in self.figures(authority=authority, year=year)],
                             expected)

    def test_the_terminal(self):
        for option in ('--measures', '--publish'):
            text = self.ask(option)
            for expected in ('England 2024-25', '6.5%', 'North West 2024-25', '5.1%', 'Stockport 2024-25', '4.3%'):
                self.assertIn(expected, text)

    def test_published_csv(self):
        rows = {row['id']: row for row in csv.DictReader(io.StringIO(self.ask('--publish', '--csv')))}
        self.assertEqual(list(rows[NO_ACTION].values())[3:],
                         ['48', '120', 'England 2024-25', '6.5', 'North West 2024-25', '5.1', 'Stockport 2024-25',
                          '4.3', 'known'])

    @unittest.skipUnless(os.environ.get('SAFEGUARD_WORKBOOKS') == 'true', 'built without workbooks')
    def test_published_workbook(self):
        import openpyxl
        path = self.folder / 'public.xlsx'
        for no_action, authority in ((48, 'Stockport 2024-25'), (3, None)):
            path.unlink(missing_ok=True)
            self.ask('--publish', '--output', path, no_action=no_action)
            book = openpyxl.load_workbook(path)
            (row,) = (row for row in book['Measures'].values if 'no further action' in row[0])
            self.assertEqual(row[5:11:2], ('England 2024-25', 'North West 2024-25', authority))
            self.assertAlmostEqual(row[8], 4420 / 86120, places=3)
            self.assertTrue(any('Department for Education' in line for (line,) in book['Notes'].values))

    def test_the_authority_is_shown_only_if_it_reveals_nothing(self):
        for shown, arguments, census in (
                (True, [], {}),
                (False, [], {'no_action': 3}),
                (False, [], {'no_action': 117}),
                (False, ['--threshold', '200'], {'year': 2026}),  # 157 would be suppressed
                (False, ['--period', '2024-25 Q1'], {}),
                (False, ['--period', '2024-25', '--period', '2024-25 Q4'], {}),
                (False, ['--period', '2025-26 Q1'], {'year': 2025}),
                (True, [], {'year': 2025, 'no_action': 3})):
            with self.subTest(arguments=arguments, census=census):
                self.assertEqual(self.figures('--publish', *arguments, **census),
                                 [STOCKPORT] * shown + [ENGLAND, NORTH_WEST])


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""What is written of a caseload for other programs, and for the public."""
import csv
import datetime
import io
import itertools
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

COMMAND = os.environ['SAFEGUARD']
CENSUS = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files', 'census.xml')
YEAR = ('--year', '2023-24')


class WrittenTest(unittest.TestCase):
    def ask(self, *arguments, status=0):
        done = subprocess.run([COMMAND, 'caseload', *map(str, arguments)], capture_output=True, check=False,
                              timeout=60)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stdout.decode()

    def list_duties(self, *arguments):
        """None of these files has every kind of work, so the first row says what was not checked."""
        notice, *rows = csv.DictReader(io.StringIO(self.ask(*arguments, '--csv')))
        self.assertEqual((notice['child'], notice['state']), ('', 'incomplete'))
        return rows

    def table(self, *rows):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        path = pathlib.Path(folder.name, 'list.csv')
        with path.open('w', encoding='utf-8', newline='') as file:
            csv.writer(file).writerows(rows)
        return path

    def test_a_sheet(self):
        rows = self.list_duties(CENSUS)
        self.assertEqual([(row['child'], row['state'], row['due']) for row in rows],
                         [('C-07', 'overdue', '2024-02-06'), ('C-03', 'overdue', '2024-03-11'),
                          ('C-10', 'overdue', '2024-03-27'), ('C-04', 'running', '2024-04-10')])
        measures = list(csv.DictReader(io.StringIO(self.ask(CENSUS, '--csv', '--measures'))))
        self.assertEqual((measures[0]['numerator'], measures[0]['denominator']), ('6', '7'))

    def test_a_file_that_excel_opens_with_its_accents(self):
        """Excel wants a mark of byte order; programs that are given the text want none."""
        path = self.table(('Child ID', 'Referral date', 'Assessment start'), ('Zo\xeb', '2023-12-11', ''))
        self.assertTrue(self.ask(path, '--csv', *YEAR).startswith('"child"'))
        sheet = path.with_name('overdue.csv')
        with sheet.open('wb') as file:
            subprocess.run([COMMAND, 'caseload', path, '--csv', *YEAR], stdout=file, check=True, timeout=60)
        self.assertEqual(sheet.read_bytes()[:3], b'\xef\xbb\xbf')
        self.assertIn('Zo\xeb', sheet.read_text(encoding='utf-8-sig'))

    def test_nobody_is_late_on_a_day_to_come(self):
        """A list of today is judged as of today, and one of another day as of the day that is named."""
        def due(referred, *arguments):
            path = self.table(('Child ID', 'Referral date', 'Assessment start', 'Assessment completed'),
                              ('A-1', referred, '', ''))
            return [(row['state'], row['due']) for row in self.list_duties(path, *arguments)]

        self.assertEqual(due('2023-12-11', *YEAR), [('overdue', '2024-02-15')])
        self.assertEqual(due('2023-12-11', '--year', '2024-02-15'), [('running', '2024-02-15')])
        self.assertEqual(due('2023-12-11', '--year', '2024-02-16'), [('overdue', '2024-02-15')])
        for day in ('15/2/2024', 'Thu 15 Feb 2024'):
            self.assertEqual(due('2023-12-11', '--year', day), [('running', '2024-02-15')])
        lately = datetime.date.today() - datetime.timedelta(days=7)
        self.assertNotIn('overdue', [state for state, _ in due(lately.isoformat())])

    def figures(self, path, *arguments):
        answer = json.loads(self.ask(path, '--json', *arguments))
        self.assertIn('Department for Education', answer['published_by'])
        return {measure['id']: [(figure['of'], figure['year'], figure['numerator'], figure['denominator'])
                                for figure in measure['published_figures']] for measure in answer['measures']}

    def test_beside_what_is_published(self):
        """84.5 % of the assessments of England in the year to 31 March 2024, from table C2."""
        england = ('England', '2023-24', 543210, 643170)
        stockport = self.figures(CENSUS, '--policy', 'Stockport')['assessments-in-45-days']
        self.assertEqual((stockport[0][:2], stockport[1]), (('Stockport', '2023-24'), england))
        self.assertEqual(self.figures(CENSUS)['assessments-in-45-days'], [england])
        for said, name in (('Birmingham', 'Birmingham'), ('Leeds City Council', 'Leeds')):
            self.assertEqual([figure[0] for figure in self.figures(CENSUS, '--policy', said)['assessments-in-45-days']],
                             [name, 'England'])
        self.assertEqual(self.figures(CENSUS, '--policy', 'England')['assessments-in-45-days'], [england])
        # An authority is known by the number that the census has.
        text = CENSUS.read_text(encoding='utf-8')
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        path = pathlib.Path(folder.name, 'census.xml')
        path.write_text(text.replace('<Header>', '<Header><Source><LEA>356</LEA></Source>'), encoding='utf-8')
        self.assertEqual(self.figures(path)['assessments-in-45-days'], stockport)
        self.assertIn('England 2023-24', self.ask(CENSUS, '--measures'))

    def census(self, folder, name, *cases):
        """A census of one child with these cases, each as elements in their order."""
        path = pathlib.Path(folder, name)
        path.write_text('<Message><Header><CollectionDetails><ReferenceDate>' + name[:10]
                        + '</ReferenceDate></CollectionDetails></Header><Children><Child><ChildIdentifiers>'
                        '<LAchildID>C-1</LAchildID></ChildIdentifiers>' + ''.join(
                            f'<CINdetails>{case}</CINdetails>' for case in cases) + '</Child></Children></Message>',
                        encoding='utf-8')
        return str(path)

    def test_returns_of_several_years(self):
        """A case that goes on stands in each year's census, and is one case."""
        self.assertEqual(self.ask(CENSUS, CENSUS, '--children'), self.ask(CENSUS, '--children'))
        self.assertEqual(json.loads(self.ask(CENSUS, CENSUS, '--json'))['measures'],
                         json.loads(self.ask(CENSUS, '--json'))['measures'])
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        old = '<CINreferralDate>2022-05-09</CINreferralDate><CINclosureDate>2022-06-01</CINclosureDate>'
        begun = '<Assessments><AssessmentActualStartDate>2023-03-06</AssessmentActualStartDate>{}</Assessments>'
        case = '<CINreferralDate>2023-03-06</CINreferralDate>' + begun
        done = '<AssessmentAuthorisationDate>2023-05-17</AssessmentAuthorisationDate>'
        first = self.census(folder.name, '2023-03-31.xml', old, case.format(''))
        second = self.census(folder.name, '2024-03-31.xml', case.format(done))
        for files in ((first, second), (second, first)):
            child, = map(json.loads, self.ask(*files, '--children').splitlines())
            # 45 working days from 6 March 2023, over Good Friday, Easter Monday and two holidays of May.
            self.assertEqual([(duty['duty'], duty['referral'], duty['from'], duty['due'], duty['done'], duty['state'])
                              for duty in child['duties']],
                             [('assessment', 2, '2023-03-06', '2023-05-12', '2023-05-17', 'late')])
            earlier = json.loads(self.ask(*files, '--json', '--year', '2022-23'))['measures']
            self.assertEqual({one['id']: (one['numerator'], one['denominator']) for one in earlier}['re-referrals'],
                             (1, 2))

    def test_a_referral_of_the_year_before(self):
        """An empty cell for its assessment says that there was none; an empty year says nothing."""
        rows = [['A1', '2023-03-20', '', ''], ['A2', '2023-06-05', '2023-06-05', '2023-06-30']]
        path = self.table(['Child ID', 'Referral date', 'Assessment start', 'Assessment completed'], *rows)
        owed = self.list_duties(path, *YEAR)
        self.assertEqual([(row['child'], row['due']) for row in owed], [('A1', '2023-05-26')])
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        case = '<CINreferralDate>2023-03-20</CINreferralDate>'
        this = self.census(folder.name, '2024-03-31.xml', case)
        before = self.census(folder.name, '2023-03-31.xml', case)
        self.assertEqual(self.ask(this, '--csv').count('overdue'), 0)
        self.assertEqual(self.ask(this, before, '--csv').count('overdue'), 1)
        # The child's own way says the same as the whole caseload.
        for child, file in (('A1', path), ('C-1', before)):
            done = subprocess.run([COMMAND, 'journey', str(file), '--child', child, '--at', '2024-03-31'],
                                  capture_output=True, text=True, check=True, timeout=60)
            self.assertIn('overdue since', done.stdout)

    def test_a_second_plan_after_one_of_the_year_before(self):
        """What the later return calls the first is the second by the return before."""
        plan = ('<CINreferralDate>{0}</CINreferralDate><ChildProtectionPlans><CPPstartDate>{0}</CPPstartDate>{1}'
                '<NumberOfPreviousCPP>0</NumberOfPreviousCPP></ChildProtectionPlans>')
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        files = [self.census(folder.name, '2023-03-31.xml',
                             plan.format('2022-05-09', '<CPPendDate>2022-09-01</CPPendDate>')),
                 self.census(folder.name, '2024-03-31.xml', plan.format('2023-06-05', ''))]
        measures = {one['id']: one['numerator'] for one in json.loads(self.ask(*files, '--json'))['measures']}
        self.assertEqual(measures['plans-second-or-later'], 1)

    def test_a_looked_after_return_in_xml(self):
        """20 working days from 25 January 2024; the first child was reviewed in time."""
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        path = pathlib.Path(folder.name, 'return.xml')
        path.write_text('<EXPSSDA903>' + ''.join(
            f'<CHILD><HEADER><CHILDID>{child}</CHILDID>{review}</HEADER><EPISODE><DECOM>25/01/2024</DECOM>'
            '<RNE>S</RNE></EPISODE></CHILD>' for child, review in (
                ('A1', '<AREVIEW><REVIEW>20/02/2024</REVIEW></AREVIEW>'), ('A2', ''))) + '</EXPSSDA903>',
            encoding='utf-8')
        rows = self.list_duties(path)
        self.assertEqual([(row['child'], row['due']) for row in rows], [('A2', '2024-02-22')])
        self.assertIn('return.xml: looked-after return (SSDA903)', self.ask(path, '--explain'))

    def test_a_text_stays_a_text(self):
        """A spreadsheet works out what begins with one of these."""
        ids = ['=1+1', '+44', '-7', '@now', 'plain', 'a "b", c']
        path = self.table(['Child ID', 'Team', 'Date of referral', 'Assessment start date'],
                          *([one, '=' + one, '2023-05-02', ''] for one in ids))
        rows = self.list_duties(path, *YEAR)
        self.assertEqual([row['child'] for row in rows], ["'=1+1", "'+44", "'-7", "'@now", 'plain', 'a "b", c'])
        groups = csv.DictReader(io.StringIO(self.ask(path, '--csv', '--measures', '--by', 'team')))
        self.assertTrue(all(row['group'][:2] in ('', "'=") for row in groups))

    def test_a_calendar(self):
        text = self.ask(CENSUS, '--ics').replace('\r\n ', '')
        # One event says what was not checked.
        self.assertEqual(text.count('STATUS:CONFIRMED'), 1 + 4)
        self.assertIn('SUMMARY:Overdue: Meeting (child C-07)', text)
        self.assertIn('DTSTART;VALUE=DATE:20240410', text)
        self.assertEqual(text.count('BEGIN:VALARM'), 1)

    def events(self, heading, row, *arguments):
        """By UID: the status and the words of each event about a child."""
        text = self.ask(self.table(heading, row), '--ics', *arguments).replace('\r\n ', '')
        found = [dict(line.partition(':')[::2] for line in event.split('BEGIN:VALARM')[0].splitlines())
                 for event in text.split('BEGIN:VEVENT')[1:]]
        return {event['UID']: (event['STATUS'], event['SUMMARY']) for event in found if '(child ' in event['SUMMARY']}

    def test_a_later_calendar_takes_back_what_is_done(self):
        cases = ['Child ID', 'Referral date', 'Assessment start', 'Assessment completed']
        visits = ['Child ID', 'Date started to be looked after', 'Date of last social work visit']
        for heading, before, after, words in (
                (cases, ('2023-09-11', '2023-09-11', ''), ('2023-09-11', '2023-09-11', '2024-02-20'), 'Done: '),
                (visits, ('2023-06-05', '2023-11-06'), ('2023-06-05', '2024-02-20'), 'No longer due: ')):
            (uid, (status, summary)), = self.events(heading, ('K-77', *before), '--year', '2024-01-31').items()
            self.assertEqual((status, 'K-77' in uid), ('CONFIRMED', False))
            self.assertEqual(self.events(heading, ('K-77', *after), '--year', '2024-02-29'),
                             {uid: ('CANCELLED', summary.replace('Overdue: ', words))})
        # What was done long before its day was in no calendar.
        self.assertEqual(self.events(cases, ('K-77', '2024-02-01', '2024-02-01', '2024-02-20')), {})

    def test_calendars_of_two_areas_share_no_event(self):
        heading, row = ['Child ID', 'Referral date', 'Assessment start'], ('1', '2023-09-11', '')
        uids = [uid for area in ('leeds', 'rutland', 'bolton')
                for uid in self.events(heading, row, '--policy', area, *YEAR)]
        self.assertEqual(len(set(uids)), 3)
        # An authority is the same by its name and by its number in a file.
        self.assertEqual(list(self.events(['LA', *heading], ('383', *row), *YEAR)), uids[:1])

    def test_nothing_small_is_published(self):
        """By group: how many referrals there are, and how many of them come to nothing."""
        numbers = {'North': (40, 9), 'South': (30, 3), 'East': (50, 20), 'West': (4, 1)}
        rows = [(f'{team}-{n}', team, '2023-05-02', 'yes' if n < nothing else 'no')
                for team, (all_, nothing) in numbers.items() for n in range(all_)]
        path = self.table(['Child ID', 'Team', 'Date of referral', 'NFA'], *rows)
        answer = json.loads(self.ask(path, '--by', 'team', '--publish', '--json'))
        found = {measure.get('group'): (measure['denominator'], measure['numerator'])
                 for measure in answer['measures'] if measure['id'] == 'referrals-no-further-action'}
        self.assertEqual((found['South'][1], found['West']), (None, (None, None)))
        for team, pair in found.items():
            whole = numbers.get(team, (124, 33))
            for said, real in zip(pair, whole):
                self.assertIn(said, (None, real))
        # Whoever knows the totals finds more than one number for each that is left out.
        for place, total in ((0, 124), (1, 33)):
            hidden = [team for team in numbers if found[team][place] is None]
            rest = total - sum(found[team][place] or 0 for team in numbers)
            self.assertGreaterEqual(len(hidden), 2)
            self.assertGreater(rest, len(hidden))
        self.assertIn('*', self.ask(path, '--by', 'team', '--publish'))
        self.assertIn('*', self.ask(path, '--by', 'team', '--publish', '--csv'))

    def test_no_name_of_a_person_is_published(self):
        sizes = {'Riverside': 30, 'Zyxquill': 3, 'East': 3}
        rows = [(f'{name}-{n}', name, '2023-05-02', 'no') for name, size in sizes.items() for n in range(size)]
        for column, named in (('Team name', {'Riverside', 'East'}), ('Allocated worker', {'East'}),
                              ('Case holder', {'East'}), ('TeamManager', {'East'})):
            path = self.table(['Child ID', column, 'Date of referral', 'NFA'], *rows)
            answer = json.loads(self.ask(path, '--by', column, '--publish', '--json'))
            self.assertEqual({measure.get('group') for measure in answer['measures']}, {None, *named})
            self.assertIn('unnamed_groups', answer)

    def test_nothing_small_between_two_measures(self):
        """Two plans are younger than three months: how many are old enough must not tell it."""
        rows = [(f'P-{n}', '2023-05-02', '2023-08-01', '2024-01-31') for n in range(20)]
        rows += [(f'Q-{n}', '2024-02-05', '', '') for n in range(2)]
        path = self.table(['Child ID', 'CP plan start', 'Latest review conference', 'Review conference',
                           'CP plan end'], *((*row, '') for row in rows))
        answer = json.loads(self.ask(path, '--publish', '--json', *YEAR))
        said = {measure['id']: measure['denominator'] for measure in answer['measures']}
        self.assertIn(None, (said['plans-reviewed-in-time'], said['plans-at-31-march-of-two-years']))

    def test_what_does_not_go_together(self):
        for two in itertools.combinations(('--json', '--csv', '--ics', '--children'), 2):
            self.ask(CENSUS, *two, status=2)
        self.ask(CENSUS, '--publish', '--overdue', status=2)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard sync` on a folder of standard tables. It starts from the sample in examples/files."""
import csv
import io
import json
import os
import pathlib
import shutil
import unittest

from nights import NightTest

FILES = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files')
MONDAY, TUESDAY = '2026-11-09', '2026-11-10'
PRESSING = 'danger', 'urgent', 'today', 'overdue'
SAMPLE_WORK = {('001001', 'first-review-conference'), ('001003', 'assessment'), ('001004', 'report-missing'),
               ('001004', 'decide-on-harm'), ('001005', 'contact-decision')}
CENSUS = """<Message><Header><CollectionDetails><ReferenceDate>{year}-03-31</ReferenceDate></CollectionDetails></Header>
<Children><Child><ChildIdentifiers><LAchildID>A</LAchildID><PersonBirthDate>2018-05-01</PersonBirthDate>
</ChildIdentifiers><CINdetails><CINreferralDate>2025-09-01</CINreferralDate><ReferralNFA>false</ReferralNFA>
<Assessments><AssessmentActualStartDate>2025-09-01</AssessmentActualStartDate></Assessments></CINdetails></Child>
<Child><ChildIdentifiers><LAchildID>B</LAchildID><PersonBirthDate>2018-05-01</PersonBirthDate></ChildIdentifiers>
<CINdetails><CINreferralDate>2023-09-01</CINreferralDate><ReferralNFA>false</ReferralNFA><ChildProtectionPlans>
<CPPstartDate>2023-10-02</CPPstartDate><Reviews><CPPreviewDate>2025-05-01</CPPreviewDate>
<CPPreviewDate>2025-09-01</CPPreviewDate></Reviews></ChildProtectionPlans></CINdetails></Child>
<Child><ChildIdentifiers><LAchildID>C</LAchildID><PersonBirthDate>2018-05-01</PersonBirthDate>
<PersonDeathDate>2025-10-01</PersonDeathDate></ChildIdentifiers><CINdetails>
<CINreferralDate>2025-06-02</CINreferralDate><CINclosureDate>2025-10-06</CINclosureDate>
<ReasonForClosure>RC2</ReasonForClosure><Assessments><AssessmentActualStartDate>2025-06-02</AssessmentActualStartDate>
<AssessmentAuthorisationDate>2025-07-01</AssessmentAuthorisationDate></Assessments></CINdetails></Child>
</Children></Message>"""


class TablesTest(NightTest):
    def setUp(self):
        super().setUp()
        self.tables = {path.stem[4:]: list(csv.reader(path.read_text().splitlines()))
                       for path in (FILES / 'ssd-tables').iterdir()}

    def make_command(self, *options, at=MONDAY):
        return ('sync', 'tables', 'cases', '--area', 'leeds', '--at', f'{at}T02:00', *options,
                *([] if (self.folder / 'cases').exists() else ['--live-from', at]))

    def write(self):
        shutil.rmtree(self.folder / 'tables', ignore_errors=True)
        (self.folder / 'tables').mkdir()
        for name, lines in self.tables.items():
            text = io.StringIO()
            csv.writer(text).writerows(lines)
            self.file(f'tables/ssd_{name}.csv', text.getvalue())

    def load(self, *options, **settings):
        self.write()
        return self.sync(None, *options, **settings)

    def load_held(self, *options, at=TUESDAY):
        self.write()
        return self.hold(None, *options, at=at)

    def add(self, table, line):
        self.tables[table].append(line.split(','))

    def set(self, table, key, column, value):
        headings = self.tables[table][0]
        [line] = [line for line in self.tables[table] if line[0] == key]
        line[[name.endswith(column) for name in headings].index(True)] = value

    def drop_column(self, table, column):
        place = [name.endswith(column) for name in self.tables[table][0]].index(True)
        for line in self.tables[table]:
            del line[place]

    def delete(self, *children):
        for name, lines in self.tables.items():
            self.tables[name] = [line for line in lines if not set(children) & set(line)]

    def add_plans(self, count):
        """Well-run children on protection plans. Returns their ids."""
        children = [f'002{number:03}' for number in range(count)]
        for key, child in enumerate(children, 500):
            self.add('person', f'{child},2018-01-01,,')
            self.add('cin_episodes', f'{key},{child},2026-09-01,Assessment,N,,,1')
            self.add('cin_assessments', f'{key},{child},{key},2026-09-01,2026-09-17')
            self.add('cp_plans', f'{key},{key},{child},2026-09-18,,N')
            self.add('cp_visits', f'{key},{child},{key},2026-11-03,Y')
            self.add('involvements', f'{key},{child},{key},101,CW,2,2026-09-18,')
        return children

    def list_work(self, at=MONDAY):
        _, out, _ = self.run_command('show', 'cases', '--at', f'{at}T08:00', '--csv')
        return {(row['Record'], row['Checklist id'].split('@')[0])
                for row in csv.DictReader(io.StringIO(out.lstrip('\ufeff'))) if row['Status'] in PRESSING}

    def read_members(self, record):
        stored = json.loads((self.folder / 'cases' / f'{record}.json').read_text())
        return {name: value for name, value in stored.items() if name.startswith('x-')}

    def list_types(self, record):
        return {key: row['type'] for key, row in self.read_rows(record).items()}


class MappingTest(TablesTest):
    def test_sample(self):
        report = self.load()
        self.assertEqual((report['created'], report['problems'], report['history_ended_protection']), (7, [], []))
        self.assertEqual([query['record'] for query in report['queries']], ['001006'])
        self.assertEqual(self.list_work(), SAMPLE_WORK)
        self.assertEqual(self.read_members('001001'), {'x-team': 'Safeguarding North', 'x-worker': 'B. Hughes'})
        self.assertEqual(self.read_members('001005'), {})

    def test_same_tables_saved_another_way(self):
        self.load()
        before = self.read_files()
        for name, (headings, *lines) in self.tables.items():
            rows = [[heading.upper() for heading in headings], *reversed(lines), *lines[:1]]
            text = io.StringIO()
            csv.writer(text, delimiter=';').writerows(
                ['/'.join(reversed(cell.split('-'))) + ' 00:00' if cell.count('-') == 2 else cell or 'NULL'
                 for cell in row] for row in rows)
            self.file(f'tables/ssd_{name}.csv', (text.getvalue() + '\r\n(3 rows affected)\r\n').encode('utf-16'))
        self.file('tables/ssd_voice_of_child.csv', '')
        self.file('tables/notes.docx', 'x')
        report = self.sync(None, at=TUESDAY)
        self.assertEqual(self.read_files(), before)
        self.assertEqual(report['unread_files'], ['notes.docx', 'ssd_voice_of_child.csv'])

    def test_late_row_adds_only_itself(self):
        self.load()
        before = self.read_rows('001001')
        self.add('cp_visits', '56,001001,51,2026-08-03,Y')
        self.assertEqual(self.load(at=TUESDAY)['changed'], 1)
        after = self.read_rows('001001')
        self.assertEqual(after.keys() - before.keys(), {'visit-2026-08-03'})
        self.assertEqual([row['at'] for key, row in after.items() if row.get('recorded', '') >= TUESDAY
                          and before.get(key, {}).get('at') != row['at']], ['2026-08-03'])

    def test_meetings_that_were_not_held(self):
        self.add('cp_reviews', f'56,001001,51,{MONDAY}')
        self.add('cp_reviews', '57,001001,51,2026-12-01')
        self.add('cp_reviews', '58,001001,51,')
        self.set('cla_reviews', '63', 'cancelled', 'Y')
        self.load()
        self.assertLess({('001001', 'first-review-conference'), ('001004', 'looked-after-second-review')},
                        self.list_work())

    def test_no_ending_ends_another_episode(self):
        self.add('cp_plans', '56,11,001001,2026-08-03,2026-08-10,N')
        self.add('cin_assessments', '29,001003,13,2026-09-01,2026-09-08')
        self.add('cin_episodes', '18,001003,2026-09-14,No further action,Y,,,1')
        self.add('contacts', '3,001003,2026-09-21,No further action')
        self.add('cp_plans', '57,,001005,2026-01-05,,Y')
        self.load()
        self.assertLessEqual(SAMPLE_WORK, self.list_work())
        self.assertEqual(set(self.list_types('001005')), {'person', 'contact-2026-11-04'})

    def test_work_under_a_refused_referral_is_checked(self):
        self.set('cin_episodes', '13', 'nfa', 'Y')
        report = self.load()
        self.assertIn('001003', [query['record'] for query in report['queries']])
        self.assertIn(('001003', 'assessment'), self.list_work())

    def test_referral_on_the_date_of_closure(self):
        self.set('cin_plans', '31', 'end_date', '2026-11-02')
        self.set('cin_episodes', '17', 'close_date', '2026-11-02')
        self.add('cin_episodes', '18,001007,2026-11-02,,N,,,1')
        self.load()
        self.assertEqual(self.list_work() - SAMPLE_WORK, {('001007', 'referral-decision')})

    def test_return_interview(self):
        for number, (offered, accepted) in enumerate([('Y', 'Y'), ('Y', 'N'), ('NA', ''), ('Y', ''), ('N', '')]):
            self.add('missing', f'{number},001007,2026-10-0{number + 1},M,2026-10-0{number + 1},{offered},{accepted}')
        self.add('missing', '9,001007,2026-10-20,Away,,,')
        self.load()
        rows = self.list_types('001007')
        self.assertEqual({key: kind for key, kind in rows.items() if key.startswith('interview')},
                         {'interview-2026-10-01': 'return-home-interview-held',
                          'interview-2026-10-02': 'return-home-interview-declined',
                          'interview-2026-10-03': 'return-home-interview-declined'})
        self.assertNotIn('missing-2026-10-20', rows)

    def test_history_without_its_referral_has_no_work(self):
        for child in range(1008, 1015):
            self.add('person', f'00{child},2015-01-01,,')
        self.add('cin_visits', '34,001008,2026-10-28,Y')
        self.add('legal_status', '66,001009,C2,2016-01-04,')
        self.add('cin_plans', '35,,001010,2021-01-04,2022-01-04')
        self.add('missing', '67,001011,2026-11-02,M,2026-11-03,Y,Y')
        self.add('legal_status', '68,001012,L1,2026-03-02,2026-03-04')
        self.add('missing', '69,001013,2026-11-02,M,2026-11-03,,')
        self.add('missing', '70,001006,2026-10-02,M,2026-10-03,Y,Y')
        self.add('cin_plans', '36,,001014,2021-01-04,2022-01-04')
        self.add('contacts', '3,001014,2026-11-04,')
        self.load()
        self.assertEqual(self.list_work() - SAMPLE_WORK,
                         {('001011', 'decide-on-harm'), ('001013', 'decide-on-harm'),
                          ('001013', 'return-home-interview'), ('001014', 'contact-decision')})

    def test_no_task_stays_that_the_tables_cannot_end(self):
        for child in '001002', '001004', '001007':
            self.set('person', child, 'death_date', '2026-10-30')
        self.tables['missing'].pop()
        self.add('legal_status', '66,001001,L1,2026-10-05,2026-10-07')
        self.add('legal_status', '67,001001,L2,2026-10-07,2026-10-14')
        self.add('missing', '68,001001,2026-10-19,M,2026-10-24,Y,Y')
        self.add('person', '001008,,2027-01-20,')
        self.add('cin_episodes', '18,001008,2026-10-19,Private fostering,N,,,1')
        self.load()
        self.assertEqual(self.list_work(), SAMPLE_WORK - {('001004', 'report-missing'), ('001004', 'decide-on-harm')})

    def test_absent_table_is_not_checked(self):
        del self.tables['cp_reviews']
        self.load()
        self.assertEqual(self.list_work(), SAMPLE_WORK - {('001001', 'first-review-conference')})

    def test_plan_without_a_start_is_queried(self):
        self.add('cp_plans', '56,17,001007,,,N')
        self.add('cp_plans', '57,17,001007,1900-01-01,,N')
        self.assertLess({'ssd_cp_plans.csv, line 4', 'ssd_cp_plans.csv, line 5'},
                        {query['place'] for query in self.load(status=1)['queries']})

    def test_unreadable_start_is_not_lost(self):
        self.load()
        self.set('cp_plans', '51', 'start_date', '17/17/2026')
        report = self.load(at=TUESDAY, status=1)
        self.assertIn(('001001', 'plan-undated', 'rejected'),
                      [(one['record'], one['row'], one['outcome']) for one in report['problems']])
        self.assertIn('ssd_cp_plans.csv, line 2', [query['place'] for query in report['queries']])
        self.assertIn(('001001', 'first-review-conference'), self.list_work(TUESDAY))


class OpenWorkTest(TablesTest):
    """A mistake in the tables must not take a child off their team's list."""

    def list_rejected(self, report):
        return {(one['record'], one['row']) for one in report['problems'] if one['outcome'] == 'rejected'}

    def list_teams(self):
        _, out, _ = self.run_command('show', 'cases', '--by', 'team', '--at', f'{MONDAY}T08:00', '--csv')
        return {(row['Record'], row['Team']) for row in csv.DictReader(io.StringIO(out.lstrip('\ufeff')))}

    def test_missing_child_with_a_mistyped_start(self):
        self.load()
        for start in '2062-11-07', '2026-11-17', '1926-11-07', '':
            with self.subTest(start=start):
                self.set('missing', '66', 'start_date', start)
                self.assertIn(('001004', 'missing-undated'), self.list_rejected(self.load(at=TUESDAY, status=1)))
                self.assertIn(('001004', 'report-missing'), self.list_work(TUESDAY))

    def test_first_load_names_a_child_whose_work_has_no_start(self):
        self.add('missing', '67,001007,,Missing,,,')
        self.add('person', '001008,2018-02-02,,')
        self.add('cp_plans', '56,,001008,2062-10-01,,N')
        self.add('involvements', '76,001008,,103,CW,3,2026-10-01,')
        self.assertEqual(self.list_rejected(self.load(status=1)),
                         {('001007', 'missing-undated'), ('001008', 'plan-undated')})
        self.assertLess({('001007', 'Safeguarding North'), ('001008', 'Children in Care')}, self.list_teams())

    def test_booked_or_finished_work_is_not_rejected(self):
        self.add('cin_plans', '35,13,001003,2026-11-23,')
        self.add('cin_plans', '36,16,001006,,2026-03-02')
        self.assertEqual(self.load()['problems'], [])
        self.assertEqual(self.list_work(), SAMPLE_WORK)

    def test_police_protection_with_a_mistyped_start(self):
        self.add('legal_status', '66,001003,L1,2026-11-08,')
        self.load()
        work = self.list_work(TUESDAY)
        for start in '31/11/2026', '2062-11-08', '':
            with self.subTest(start=start):
                self.set('legal_status', '66', 'start_date', start)
                self.assertIn(('001003', 'emergency-undated'), self.list_rejected(self.load(at=TUESDAY, status=1)))
                self.assertIn('emergency-2026-11-08', self.list_types('001003'))
                self.assertLessEqual(work, self.list_work(TUESDAY))

    def test_unreadable_review_and_visit_are_kept(self):
        self.load()
        self.set('cp_reviews', '53', 'date', '31/11/2026')
        self.set('cin_visits', '33', 'date', '31/11/2026')
        self.assertEqual(self.load(at=TUESDAY, status=1)['retracted'], 0)
        self.assertIn('review-2026-10-08', self.list_types('001002'))
        self.assertIn('visit-2026-10-28', self.list_types('001007'))

    def test_open_row_that_loses_its_child(self):
        self.add('missing', '67,001007,2026-11-08,Missing,,,')
        self.add('legal_status', '68,001003,L1,2026-11-08,')
        self.add('s47_enquiry', '69,,001007,2026-11-02,,N,')
        self.add('cp_plans', '70,,001003,2026-11-02,,N')
        self.load()
        good = json.dumps(self.tables)
        for table, key, child, row in [('missing', '67', '001007', 'missing-2026-11-08'),
                                       ('legal_status', '68', '001003', 'emergency-2026-11-08'),
                                       ('s47_enquiry', '69', '001007', 'enquiry-2026-11-02'),
                                       ('cp_plans', '70', '001003', 'plan-2026-11-02'),
                                       ('cla_episodes', '61', '001004', 'care-2026-06-01')]:
            with self.subTest(table=table):
                self.tables = json.loads(good)
                self.set(table, key, 'person_id', '')
                self.assertIn((None, f'ssd_{table}.csv, line {len(self.tables[table])}'),
                              self.list_rejected(self.load(at=TUESDAY, status=1)))
                self.assertIn(row, self.list_types(child))
                self.assertIn(('001007', 'report-missing'), self.list_work(TUESDAY))

    def test_cleared_end_date_reopens_work_although_a_row_is_unread(self):
        self.add('missing', '67,001007,2026-11-06,Missing,2026-11-07,Y,Y')
        self.add('person', '001008,2015-01-01,,')
        self.add('missing', '68,001008,2026-11-06,Missing,2026-11-07,Y,Y')
        self.set('cin_episodes', '13', 'close_date', '2026-11-02')
        self.add('cp_plans', '70,,001002,2025-01-06,2025-03-03,N')
        self.load()
        reopened = {('001007', 'report-missing'), ('001008', 'report-missing'), ('001003', 'assessment')}
        self.assertEqual(reopened & self.list_work(), set())
        for key in '67', '68':
            self.set('missing', key, 'end_date', '')
        self.set('cin_episodes', '13', 'close_date', '')
        self.tables['cp_plans'].pop()
        self.add('missing', '69,,2026-11-08,Missing,,,')
        self.load(at=TUESDAY, status=1)
        self.assertLessEqual(reopened, self.list_work(TUESDAY))
        # Its start is missing too, so retracting only this would reopen a finished plan.
        self.assertIn('plan-end-2025-01-06', self.list_types('001002'))

    def test_a_broken_line_does_not_reopen_its_own_case(self):
        self.set('cin_episodes', '13', 'close_date', '2026-11-02')
        self.load()
        next(row for row in self.tables['cin_episodes'] if row[0] == '13').extend(['moved', 'away'])
        self.load(at=TUESDAY, status=1)
        self.assertIn('referral-end-2026-08-17', self.list_types('001003'))
        self.assertNotIn(('001003', 'assessment'), self.list_work(TUESDAY))

    def test_another_broken_line_does_not_keep_a_reopened_case_closed(self):
        # A broken last line would hold the night.
        self.tables['cin_episodes'].insert(1, '90,001003,2024-01-08,Assessment,N,RC8,2024-03-01,1'.split(','))
        self.tables['contacts'].insert(1, '90,001003,2026-10-20,'.split(','))
        self.set('cin_episodes', '13', 'close_date', '2026-11-02')
        self.load()
        self.set('cin_episodes', '13', 'close_date', '')
        for table, key in ('cin_visits', '32'), ('cin_episodes', '90'), ('contacts', '90'):
            next(row for row in self.tables[table] if row[0] == key).extend(['moved', 'away'])
        self.load(at=TUESDAY, status=1)
        self.assertIn(('001003', 'assessment'), self.list_work(TUESDAY))
        self.assertIn('referral-end-2024-01-08', self.list_types('001003'))

    def test_cleared_return_counts_although_the_childs_visit_is_unread(self):
        self.add('missing', '67,001007,2026-11-06,Missing,2026-11-07,,')
        self.load()
        self.set('missing', '67', 'end_date', '')
        self.set('cin_visits', '33', 'date', '31/11/2026')
        self.load(at=TUESDAY, status=1)
        self.assertIn(('001007', 'report-missing'), self.list_work(TUESDAY))
        self.assertIn('visit-2026-10-28', self.list_types('001007'))

    def test_finished_row_without_a_child_allows_deletions(self):
        self.load()
        self.add('missing', '67,,2025-01-06,Missing,2025-01-07,Y,Y')
        self.add('missing', '68,,2026-11-08,Away,,,')
        self.delete('001006')
        self.assertEqual(self.load(at=TUESDAY)['deleted'], ['001006'])

    def test_enquiries_from_one_date(self):
        self.add('s47_enquiry', '45,17,001007,2026-10-01,2026-10-05,Y,No further action')
        self.add('s47_enquiry', '46,17,001007,2026-10-01,,N,')
        self.load()
        self.assertNotIn('enquiry-end-2026-10-01', self.list_types('001007'))
        self.assertIn('001007', dict(self.list_work()))
        self.set('s47_enquiry', '46', 'end_date', '2026-10-08')
        self.set('s47_enquiry', '46', 'json', 'Conference')
        self.set('s47_enquiry', '45', 'end_date', '2026-10-12')
        self.load(at=TUESDAY)
        end = self.read_rows('001007')['enquiry-end-2026-10-01']
        self.assertEqual(end['at'], '2026-10-12')
        self.assertIn(end['conference'], ('yes', True))

    def test_empty_table_holds_a_first_load(self):
        names = 'cp_plans', 'cla_episodes', 's47_enquiry', 'cin_assessments', 'involvements'
        for name in *names, 'cla_reviews':
            del self.tables[name][1:]
        report = self.load_held(at=MONDAY)
        self.assertEqual({one['problem'].split()[0] for one in report['held'] if one['why'] == 'table-empty'},
                         {f'ssd_{name}' for name in names})
        self.assertEqual(self.load('--accept', report['accept'])['created'], 7)
        self.add('cin_visits', f'35,001007,{MONDAY},Y')
        self.assertEqual(self.load(at=TUESDAY)['changed'], 1)

    def test_so_does_any_needed_table_with_over_100_open_cases(self):
        del self.tables['cin_plans'][1:], self.tables['cin_visits'][1:]
        self.add_plans(101 - sum(not line[6] for line in self.tables['cin_episodes'][1:]))
        self.assertEqual(self.load_held(at=MONDAY)['why'], {'table-empty'})
        self.delete('002000')
        self.assertEqual(self.load('--dry-run')['held'], [])

    def test_old_referral_with_a_worker(self):
        for key, (child, birth) in enumerate([('001008', '2015-01-01'), ('001009', '2015-01-01'),
                                              ('001010', '2003-01-01')], 80):
            self.add('person', f'{child},{birth},,')
            self.add('cin_episodes', f'{key},{child},2019-03-04,Assessment,N,,,1')
            self.add('cin_visits', f'{key},{child},2026-01-12,Y')
            self.add('involvements', f'{key},{child},{key},101,CW,2,2019-03-04,{"2020-01-06" * (key == 81)}')
        self.load()
        self.assertEqual({child for child, _ in self.list_work() - SAMPLE_WORK}, {'001008'})
        self.assertIn(('001008', 'Safeguarding North'), self.list_teams())

    def test_closure_does_not_decide_a_contact(self):
        self.add('contacts', '3,001007,2026-11-03,')
        self.set('cin_plans', '31', 'end_date', '2026-11-05')
        self.set('cin_episodes', '17', 'close_date', '2026-11-05')
        self.assertIn('001007', [query['record'] for query in self.load()['queries']])
        self.assertEqual(self.list_work() - SAMPLE_WORK, {('001007', 'contact-decision')})
        self.set('contacts', '3', 'json', 'No further action')
        self.load(at=TUESDAY)
        self.assertNotIn('001007', dict(self.list_work(TUESDAY)))


class MosaicTest(TablesTest):
    """Its visits and allocations have only a referral's ID, which siblings share."""

    def setUp(self):
        super().setUp()
        self.add('person', '001008,2018-02-02,,')
        self.add('cin_episodes', '17,001008,2026-07-06,Assessment,N,,,1')
        self.add('cin_plans', '39,17,001008,2026-08-21,')
        self.tables['cin_plans'][0][0] = 'cin_plan_id'
        self.tables['cin_visits'] = [['cinv_cin_visit_id', 'cinv_cin_plan_id', 'cinv_cin_visit_date',
                                      'cinv_cin_visit_seen']]
        for line in '1,17,2026-09-01,Y', '1,17,2026-09-01,Y', '2,17,2026-10-28,Y', '2,17,2026-10-28,N':
            self.add('cin_visits', line)
        self.drop_column('involvements', 'person_id')
        for line in self.tables['involvements'][1:]:
            line[3] = 'ALLWKR'
        self.tables['professionals'] = [['prof_professional_id', 'prof_staff_id'], ['', '101']]

    def test_sync(self):
        self.load()
        for child in '001007', '001008':
            self.assertEqual(self.read_members(child), {'x-team': 'Safeguarding North', 'x-worker': '101'})
            self.assertLess({'visit-2026-09-01', 'attempt-2026-10-28'}, set(self.list_types(child)))
            self.assertNotIn('visit-2026-10-28', self.list_types(child))

    def test_caseload(self):
        self.write()
        files = [f'tables/ssd_{name}.csv' for name in self.tables]
        status, out, err = self.run_command('caseload', *files, '--period', MONDAY,
                                            '--list', 'child-in-need-visits', '--csv')
        self.assertEqual(status, 0, err)
        lines = [line for line in out.splitlines() if '001007' in line or '001008' in line]
        self.assertEqual(len(lines), 2, out)
        for line in lines:
            self.assertIn('Safeguarding North', line)
            self.assertIn('2026-09-01', line)


class ChangesTest(TablesTest):
    def test_deleted_child(self):
        self.load()
        tables = dict(self.tables)
        self.delete('001001')
        for status, why in (1, 'missing'), (0, 'still-missing'):
            self.assertEqual({one['why'] for one in self.load(at=TUESDAY, status=status)['problems']}, {why})
            self.assertIn(('001001', 'first-review-conference'), self.list_work(TUESDAY))
        report = self.load('--accept', '001001', at=TUESDAY)
        self.assertEqual((report['deleted'], report['merged'], report['omitted']), (['001001'], [], []))
        self.assertEqual(self.read_rows('001001'), {})
        self.assertEqual(self.read_members('001001')['x-team'], 'Safeguarding North')
        self.assertEqual(self.load(at=TUESDAY)['changed'], 0)
        self.tables = tables
        self.load(at=TUESDAY)
        self.assertIn(('001001', 'first-review-conference'), self.list_work(TUESDAY))

    def merge(self, *children, born='2017-01-23', status=0):
        self.load()
        self.delete('001003')
        for child in children:
            self.add('cin_episodes', f'9{child},{child},2026-08-17,Assessment,N,,,1')
            self.set('person', child, 'pers_dob', born)
        return self.load(at=TUESDAY, status=status)

    def test_merged_child(self):
        self.assertEqual(self.merge('001006')['merged'], [{'record': '001003', 'into': '001006'}])
        self.assertEqual(self.read_members('001003')['x-merged-into'], '001006')
        self.assertEqual({child for child, step in self.list_work(TUESDAY) if step == 'assessment'}, {'001006'})

    def test_two_gainers_are_not_a_merge(self):
        self.assertEqual(self.merge('001005', '001006', status=1)['merged'], [])

    def test_nor_is_a_child_who_was_born_on_another_date(self):
        self.assertEqual(self.merge('001006', born='2015-03-09', status=1)['merged'], [])
        self.assertIn(('001003', 'assessment'), self.list_work(TUESDAY))

    def test_nor_is_a_child_who_lacks_a_row_that_protects_the_deleted_one(self):
        self.add('missing', '67,001003,2026-11-08,Missing,,,')
        self.assertEqual(self.merge('001006', status=1)['merged'], [])
        self.assertIn(('001003', 'report-missing'), self.list_work(TUESDAY))

    def test_a_word_at_the_start_of_a_value_is_not_a_code(self):
        """The national code A means that the child is away, and is not missing."""
        for value, is_missing in ("A friend's house", True), ('A - With a friend', False):
            shutil.rmtree(self.folder / 'cases', ignore_errors=True)
            self.set('missing', '66', 'episode_type', value)
            self.write()
            self.run_command(*self.make_command())
            self.assertEqual('went-missing' in self.list_types('001004').values(), is_missing, value)

    def test_reallocation(self):
        self.load()
        self.set('involvements', '73', 'end_date', MONDAY)
        self.add('involvements', f'76,001003,13,101,CW,2,{MONDAY},')
        self.add('involvements', f'77,001003,13,103,IRO,3,{MONDAY},')
        self.assertEqual(self.load(at=TUESDAY)['changed'], 1)
        members = self.read_members('001003')
        self.assertEqual(members.pop('x-team-since')[:16], f'{TUESDAY}T02:00')
        self.assertEqual(members, {'x-team': 'Safeguarding North', 'x-worker': 'B. Hughes',
                                   'x-team-before': 'Assessment'})

    def test_decided_contact_is_not_lost(self):
        self.add('contacts', '3,001007,2026-11-05,')
        self.load()
        self.set('contacts', '3', 'json', 'Link to open case')
        self.load(at=TUESDAY)
        self.assertEqual(self.read_members('001007')['x-settled'], ['contact-2026-11-05'])
        self.assertNotIn('001007', [child for child, _ in self.list_work(TUESDAY)])


class HeldTest(TablesTest):
    def test_list_is_out_of_date_without_new_tables(self):
        self.load(at='2026-11-13')  # a Friday
        self.assertEqual([self.is_out_of_date(at=f'2026-11-{day}T08:00') for day in (13, 14)], [False, True])
        self.load(at='2026-11-16')
        self.assertTrue(self.is_out_of_date(at='2026-11-16T08:00'))

    def test_broken_nights(self):
        children = self.add_plans(16)
        self.load()
        good = json.dumps(self.tables)

        def shrink():
            del self.tables['cp_visits'][-5:]

        def end_plans():
            for line in self.tables['cp_plans'][1:]:
                line[4] = MONDAY

        def lose_zeros(table):
            for line in self.tables[table]:
                line[:] = [cell.lstrip('0') for cell in line]

        def spoil_dates():
            for line in self.tables['cp_visits'][1:]:
                line[3] = '00:00.0'

        for why, name, can_accept, spoil in [
                ('shrunk', 'ssd_cp_visits', True, shrink),
                ('table-gone', 'ssd_cp_reviews', True, lambda: self.tables.pop('cp_reviews')),
                ('table-gone', 'ssd_cp_plans', False, lambda: self.tables.pop('cp_plans')),
                ('column-gone', 'ssd_cp_plans', True, lambda: self.drop_column('cp_plans', 'ola')),
                ('column-gone', 'ssd_cp_plans.csv', False, lambda: self.drop_column('cp_plans', 'end_date')),
                ('cut', 'ssd_cp_plans.csv', False, lambda: self.add('cp_plans', '99,11,0010')),
                ('unread', 'ssd_cp_visits.csv', False, spoil_dates),
                ('stages-ended', 'protection-plan', True, end_plans),
                ('ids-changed', 'ssd_cp_plans.csv', False, lambda: lose_zeros('cp_plans')),
                ('unlinked', 'ssd_involvements.csv', False, lambda: lose_zeros('involvements')),
                ('unlinked', 'ssd_person', False, lambda: lose_zeros('person')),
                ('type-lost', 'referral-received', True, lambda: self.delete(*children[:6]))]:
            with self.subTest(why=why, name=name):
                self.tables = json.loads(good)
                spoil()
                report = self.load_held()
                self.assertTrue(any(one['why'] == why and name in one['problem'] for one in report['held']),
                                report['held'])
                self.assertEqual(report['accept'] is not None, can_accept)
        self.assertTrue(self.is_out_of_date(at=f'{TUESDAY}T08:00'))
        report = self.load('--accept', report['accept'], at=TUESDAY, status=1)
        self.assertEqual((report['deleted'], {one['record'] for one in report['problems']}), ([], set(children[:6])))
        self.assertFalse(self.is_out_of_date(at=f'{TUESDAY}T08:00'))

    def test_a_second_copy_of_a_table_holds_the_night(self):
        self.load()
        self.tables['cp_plans (1)'] = self.tables['cp_plans']
        self.assertIn('table-repeated', [one['why'] for one in self.load_held()['held']])

    def test_a_placeholder_id_holds_the_night(self):
        for key in range(100, 10100):
            self.add('cp_visits', f'{key},001001,51,2026-11-03,Y')
        self.assertEqual(self.load_held(at=MONDAY)['why'], {'too-large'})

    def test_held_night_names_children(self):
        self.load()
        self.tables.pop('cp_reviews')
        self.add('missing', f'67,001001,{MONDAY},Missing,,,')
        self.set('person', '001002', 'death_date', MONDAY)
        self.add('legal_status', f'68,001003,L1,{MONDAY},')
        self.add('s47_enquiry', f'69,17,001007,{MONDAY},,N,')
        self.assertEqual({row['record'] for row in self.load_held()['urgent']},
                         {'001001', '001002', '001003', '001007'})
        state = json.loads((self.folder / 'cases' / '.last-night' / 'leeds-concern').read_text())
        self.assertEqual({row['record']: row['team'] for row in state['unstored']}['001003'], 'Assessment')

    def test_one_old_table(self):
        self.write()
        path = self.folder / 'tables' / 'ssd_cp_visits.csv'
        os.utime(path, (0, path.stat().st_mtime - 3 * 24 * 3600))
        self.assertEqual(self.hold(None)['why'], {'older'})

    def test_first_load_of_a_bad_table_writes_nothing(self):
        self.drop_column('cin_episodes', 'close_date')
        self.assertEqual(self.load_held(at=MONDAY)['why'], {'column-gone'})
        self.assertFalse((self.folder / 'cases').exists())

    def test_errors_name_the_file(self):
        for name, content in [('ssd_cp_visits.csv', ''), ('ssd_cp_visits.csv', '54,001001,51,2026-11-03,Y\n'),
                              ('list.csv', 'Child ID,Date of referral\n1,2026-01-05\n'),
                              ('census.xml', CENSUS.format(year=2026)), ('census.xml', CENSUS[:400])]:
            with self.subTest(name=name, content=content[:20]):
                self.write()
                self.file(f'tables/{name}', content)
                self.assertIn(name, json.dumps(self.sync(None, status=1)['error']))
                self.assertFalse((self.folder / 'cases').exists())


class ReturnsTest(TablesTest):
    def setUp(self):
        super().setUp()
        (self.folder / 'tables').mkdir()
        self.file('tables/census.xml', CENSUS.format(year=2026))
        self.file('tables/header.csv', 'CHILD,SEX,DOB\nD,1,01/02/2015\nE,2,01/02/2015\n')
        self.file('tables/episodes.csv', 'CHILD,DECOM,RNE,LS,PLACE,DEC,REC\nD,02/06/2025,S,V2,U6,01/09/2025,X1\n'
                                         'D,01/09/2025,L,C1,U6,,\nE,02/06/2025,S,V4,K2,,\n')
        self.file('tables/reviews.csv', 'CHILD,DOB,REVIEW\nD,01/02/2015,20/06/2025\nD,01/02/2015,12/09/2025\n')

    def test_same_overdue_work_as_the_caseload(self):
        report = self.sync(None, at='2026-03-31')
        self.assertEqual((report['created'], report['returns_end']), (5, None))
        self.assertEqual({pair for pair in self.list_work('2026-03-31') if 'manager' not in pair[1]},
                         {('A', 'assessment'), ('B', 'review-conference'), ('D', 'looked-after-later-review')})
        self.assertEqual(self.list_types('E')['breaks-2025-06-02'], 'short-breaks-began')

    def test_unknown_legal_status_starts_care_and_is_queried(self):
        statuses = {'D': 'V2', 'E': 'e1', 'F': 'V9', 'G': ''}
        self.file('tables/episodes.csv', 'CHILD,DECOM,RNE,LS,PLACE,DEC,REC\n' + ''.join(
            f'{child},02/06/2025,S,{status},U6,,\n' for child, status in statuses.items()))
        report = self.sync(None, at='2026-03-31')
        self.assertEqual([query['record'] for query in report['queries']], ['F', 'G'])
        for child in statuses:
            self.assertEqual(self.list_types(child)['care-2025-06-02'], 'became-looked-after')

    def test_child_who_is_only_in_ssda903_has_a_record_or_is_named(self):
        self.file('tables/header.csv', 'CHILD,SEX,DOB\nD,1,01/02/2015\nF,2,01/02/2015\nAdult,2,01/02/2005\n')
        self.file('tables/reviews.csv', 'CHILD,DOB,REVIEW\nD,01/02/2015,20/06/2025\nG,01/02/2015,12/09/2025\n')
        report = self.sync(None, at='2026-03-31')
        self.assertEqual(set(self.read_files()), {f'{child}.json' for child in 'ABCDE'})
        self.assertEqual([query['record'] for query in report['queries']], ['F', 'G'])

    def test_list_after_the_year_is_out_of_date(self):
        self.assertEqual(self.sync(None)['returns_end'], '2026-03-31')
        self.assertTrue(self.is_out_of_date(at=f'{MONDAY}T08:00'))

    def test_two_years_are_rejected(self):
        self.file('tables/later.xml', CENSUS.format(year=2027))
        self.assertIn('census.xml', json.dumps(self.sync(None, status=1)['error']))


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: xlsxwriter
"""`import safeguard`, with all that a caller can give wrongly. The wheel for Windows passes this too."""
import _thread
import concurrent.futures
import datetime
import decimal
import io
import json
import os
import pathlib
import pickle
import re
import shutil
import signal
import sys
import tempfile
import threading
import time
import unittest
import zipfile

import safeguard

try:
    import pandas
except ImportError:
    pandas = None

date = datetime.date
ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
FILES = ROOT / 'examples' / 'files'
CENSUS = FILES / 'census.xml'
HEAD = b'Child ID,Date of referral,Assessment start date,Assessment completed,Allocated Team,Social worker\n'
# The 45th working day after 8 January 2024 is 11 March.
LIST = HEAD + ('A-1,2024-01-08,2024-01-08,,Tŷ Môn,W-1\nA-2,2024-01-08,2024-01-08,2024-03-13,North,W-2\n'
               'A-3,2024-01-08,2024-01-08,2024-02-01,,\n').encode()
IN_TIME = HEAD + b'A-3,2024-01-08,2024-01-08,2024-02-01,,\n'
TABLES = ('measures', 'published_figures', 'activity', 'overdue', 'due_soon', 'faults', 'fault_rules')


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(suffix=' tŷ'))
        self.addCleanup(shutil.rmtree, self.folder)

    def file(self, name, content):
        (self.folder / name).write_bytes(content)
        return self.folder / name

    def refused(self, code, function, *arguments, **keys):
        with self.assertRaises(safeguard.Error) as caught:
            function(*arguments, **keys)
        self.assertEqual(caught.exception.code, code, caught.exception)
        return caught.exception


class RequestsTest(Case):
    def test_it_stands_alone(self):
        self.assertEqual(safeguard.version(), safeguard.ask('policy-list')['library_version'])
        self.assertNotIn('gi', sys.modules)

    def test_days(self):
        for day in (date(2019, 12, 20), '20/12/2019', datetime.datetime(2019, 12, 20, 9, 30, 1, 5)):
            self.assertEqual(safeguard.working_days(day, 15), date(2020, 1, 15))
        self.assertEqual(safeguard.due('notify-panel', date(2026, 1, 5))['due'], '2026-01-12')
        self.assertEqual(safeguard.ask('due', clock='notify-panel', from_=date(2026, 1, 5),
                                       known_on=date(2026, 1, 5))['result']['due'], '2026-01-12')

    def test_when_the_clocks_change(self):
        def at(moment):
            return datetime.datetime.fromisoformat(
                safeguard.assess('leeds', {'present': ['neglect']}, at=moment)['at'].replace('Z', '+00:00'))

        twice = datetime.datetime(2025, 10, 26, 1, 30)
        self.assertEqual(at(twice.replace(fold=1)) - at(twice), datetime.timedelta(hours=1))
        self.refused('impossible-time', at, datetime.datetime(2025, 3, 30, 1, 30))

    def test_a_contact_an_incident_and_a_form(self):
        ruling = safeguard.assess('leeds', {'present': {'neglect'}})
        self.assertRegex(ruling['summary']['headline'], "^Tell children's social care today")
        self.assertIsNotNone(ruling['at'])
        died = safeguard.incident('leeds', {'present': ('child-died', 'abuse', 'in-area')})
        self.assertEqual(died['summary']['headline'], 'Start the joint agency response now.')
        self.assertEqual(safeguard.form('leeds', 'contact')['questions'][0]['ask'], 'Is the child in danger right now?')

    def test_a_record_in_a_file_as_it_was_saved(self):
        text = '# Môn\n{"date": "2019-10-01", "present": ["significant-harm"]}'
        expected = safeguard.assess('stockport', json.loads(text.split('\n')[1]))['result']
        for encoding in ('utf-8', 'utf-8-sig', 'utf-16', 'cp1252'):
            path = self.file('concern.yaml', text.encode(encoding))
            self.assertEqual(safeguard.assess('stockport', path)['result'], expected)
        path = self.file('wrong.json', b'{"date": "2019-10-01",\n "presnt": []}')
        error = self.refused('unknown-key', safeguard.assess, 'stockport', path)
        self.assertEqual((error.source, error.line, error.column), (str(path), 2, 2))
        self.assertIn('wrong.json:2: ', str(error))

    def test_an_error(self):
        error = self.refused('unknown-key', safeguard.assess, 'leeds', {'presnt': ['neglect']})
        for one in (error, pickle.loads(pickle.dumps(error))):
            self.assertEqual((one.path, one.nearest, one.danger), ('input.presnt', 'present', None))
            self.assertRegex(str(one), r"^input.presnt: .*did you mean 'present'\? Correct the name.* \[unknown-key\]$")

    def test_danger_comes_before_any_error(self):
        for code, more in (('unknown-key', {'colour': 1}), ('wrong-type', {'facts': {'age': object()}})):
            error = self.refused(code, safeguard.assess, 'leeds', {'present': ['immediate-danger'], **more})
            self.assertIn('999', str(error).splitlines()[0])
            self.assertEqual(error.danger['fact'], 'immediate-danger')

    def test_what_json_does_not_have(self):
        circle, deep = [], []
        circle += [circle, circle]
        for _ in range(5000):
            deep = [deep]
        for code, days in (('wrong-type', b'5'), ('wrong-type', float('inf')), ('wrong-type', decimal.Decimal('NaN')),
                           ('wrong-type', 1.5), ('wrong-type', print), ('wrong-type', {(1, 2): 3}),
                           ('too-deep', circle), ('too-deep', deep), ('out-of-range', 2**70)):
            with self.subTest(code=code, kind=type(days)):
                self.assertRegex(self.refused(code, safeguard.working_days, '2026-01-05', days).path, '^days')
        for code, request in (('wrong-type', None), ('wrong-type', [1]), ('contains-nul', '{}\0{'),
                              ('not-utf8', '"\ud800"'), ('malformed-text', '{')):
            self.refused(code, safeguard.answer, request)

    def test_no_amount_is_rounded(self):
        def received(pence):
            return safeguard.ask('fund-statement', policy='stockport', year='2012-13',
                                 input={'entries': [{'type': 'received', 'at': date(2012, 4, 30), 'from': 'police',
                                                     'pence': pence}]})

        self.assertIn('123456789', json.dumps(received(123456789)))
        self.assertEqual(received(decimal.Decimal(1200)), received(1200))
        for pounds in (12.5, 12.0, decimal.Decimal('12.00')):
            self.assertEqual(self.refused('not-pence', received, pounds).path, 'input.entries[0].pence')

    def test_packs_of_ones_own(self):
        pack = self.file('town.yaml', b'safeguard-pack: 1\nid: our-town-2019\narea: our-town\ntitle: Our town\n'
                         b'builds-on: [england]\nin-force: {from: 2019-01-01}\nsources: {doc: {title: Ours}}\n')
        with safeguard.Door(pack) as door:
            copy = pickle.loads(pickle.dumps(door))
            self.assertIn('our-town-2019', json.dumps(door.ask('policy-list')))
        self.refused('wrong-value', door.ask, 'policy-list')
        door.close()
        self.assertIn('our-town-2019', json.dumps(copy.ask('policy-list')))
        self.assertNotIn('our-town-2019', json.dumps(safeguard.ask('policy-list')))
        for code, packs in (('file-unreadable', [self.folder / 'none.yaml']), ('wrong-type', 5), ('wrong-type', [None]),
                            ('wrong-value', 'a\nb'), ('contains-nul', 'a\0b')):
            self.refused(code, safeguard.Door, packs)

    def test_threads(self):
        door = safeguard.Door()

        def work(days):
            self.refused('unknown-verb', door.ask, 'nothing')
            return door.working_days('2026-01-05', days), safeguard.Caseload(LIST, door=door).overdue

        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            self.assertEqual(list(pool.map(work, range(1, 25))), list(map(work, range(1, 25))))


class CaseloadTest(Case):
    def test_who_is_overdue(self):
        self.assertEqual(safeguard.Caseload(LIST).overdue, [
            {'child': 'A-1', 'duty': 'assessment', 'name': 'Assessment', 'from': date(2024, 1, 8),
             'due': date(2024, 3, 11), 'days_late': 20, 'team': 'Tŷ Môn', 'worker': 'W-1'}])

    def test_the_children_behind_each_measure(self):
        caseload = safeguard.Caseload(CENSUS)
        self.assertGreater(len(caseload.measures), 5)
        again, = (row for row in caseload.measures if row['id'] == 're-referrals')
        self.assertEqual((again['status'], again['from']), ('too-low', caseload.first_day))
        self.assertIn('looked-after-reviewed-in-time', [row['id'] for row in caseload.measures_not_known])
        for measure in caseload.measures:
            rows = caseload.counted(measure['id'])
            self.assertEqual((sum(row['in_numerator'] for row in rows), len(rows)),
                             (measure['numerator'], measure['denominator']))
        small = safeguard.Caseload(LIST)
        self.assertEqual(small.measures[0]['percentage'], 50)
        self.assertEqual([(row['child'], row['days_late']) for row in small.counted('assessments-in-45-days')],
                         [('A-2', 2), ('A-3', 0)])

    def test_all_deadlines(self):
        rows = safeguard.Caseload(LIST).deadlines()
        self.assertEqual([(row['child'], row['state'], row['done'], row['days_late'], row['team']) for row in rows], [
            ('A-1', 'overdue', None, 20, 'Tŷ Môn'), ('A-2', 'late', date(2024, 3, 13), 2, 'North'),
            ('A-3', 'met', date(2024, 2, 1), 0, None)])
        self.refused('wrong-value', safeguard.Caseload(LIST, publish=True).deadlines)

    def test_activity_and_england(self):
        caseload = safeguard.Caseload(CENSUS)
        days = re.findall('<CINreferralDate>(.*?)<', CENSUS.read_text(encoding='utf-8'))
        self.assertEqual((caseload.activity[0]['id'], caseload.activity[0]['number']),
                         ('referrals', sum(day >= '2023-04-01' for day in days)))
        self.assertEqual([caseload.published_figures[0][name] for name in ('id', 'of', 'year')],
                         ['assessments-in-45-days', 'England', '2023-24'])

    def test_files_in_every_form(self):
        path = self.file('rhestr tŷ.csv', LIST)
        expected = safeguard.Caseload(LIST).overdue
        for files in (path, str(path), [path], self.folder.glob('*.csv'), bytearray(LIST), memoryview(LIST),
                      io.BytesIO(LIST), [IN_TIME, path]):
            self.assertEqual(safeguard.Caseload.read(files).overdue, expected)

    def test_a_file_that_changes_afterwards(self):
        path = self.file('list.csv', LIST)
        caseload = safeguard.Caseload(path)
        path.unlink()
        self.assertEqual(len(pickle.loads(pickle.dumps(caseload)).counted('assessments-in-45-days')), 2)

    def test_keys(self):
        caseload = safeguard.Caseload(LIST, on=date(2024, 3, 1))
        self.assertEqual((caseload.last_day, caseload.overdue), (date(2024, 3, 1), []))
        exported = safeguard.Caseload(LIST, year=date(2024, 3, 1))
        self.assertEqual([row['child'] for row in exported.due_soon], ['A-1', 'A-2'])
        self.assertEqual(safeguard.Caseload(LIST, year=date(2024, 2, 15)).last_day, date(2024, 2, 15))
        self.assertIn('North', [row['group'] for row in safeguard.Caseload(LIST, by='Allocated Team').measures])

    def test_faults_have_their_place(self):
        path = self.file('list.csv', LIST + b'A-4,2024-01-08,31/02/2024,,,\n')
        fault = safeguard.Caseload(path).faults[0]
        self.assertEqual((fault['file'], fault['row'], fault['left_out']), (str(path), 5, 'value'))

    def test_what_is_refused(self):
        self.assertEqual(self.refused('malformed-text', safeguard.Caseload, self.file('a.xml', b'<Message><a>')).source,
                         str(self.folder / 'a.xml'))
        for code, files in (('file-unreadable', self.folder / 'none.csv'), ('file-unreadable', self.folder),
                            ('file-unreadable', 'a\0b'), ('wrong-value', []), ('wrong-type', None),
                            ('wrong-type', [LIST, 5]), ('wrong-type', io.StringIO('a'))):
            self.refused(code, safeguard.Caseload, files)
        self.assertEqual(self.refused('unknown-key', safeguard.Caseload, LIST, yer='2023-24').nearest, 'year')
        self.refused('wrong-value', safeguard.Caseload(LIST).counted, 'nothing')
        self.refused('wrong-type', safeguard.Caseload(LIST).counted, None)

    def test_periods_and_rates(self):
        caseload = safeguard.Caseload(CENSUS, period='2023-24 Q3')
        self.assertEqual((caseload.first_day, caseload.last_day), (date(2023, 10, 1), date(2023, 12, 31)))
        self.assertEqual(safeguard.Caseload(CENSUS, population=20000).activity[0]['rate'], 5)

    def test_trend(self):
        caseload = safeguard.Caseload(CENSUS, trend=True)
        months = [row for row in caseload.trend if row['id'] == 'referrals']
        self.assertEqual((len(months), months[-1]['to']), (12, caseload.last_day))
        self.assertEqual(sum(row['number'] or 0 for row in months), caseload.activity[0]['number'])
        self.assertIn('England', {row['of'] for row in caseload.trend_comparisons})
        self.assertIn('<svg', caseload.to_html())
        for code, ask in (('wrong-value', lambda: safeguard.Caseload(CENSUS).trend),
                          ('wrong-value', lambda: safeguard.Caseload(CENSUS).to_html()),
                          ('wrong-type', lambda: safeguard.Caseload(CENSUS, by=['Ethnicity', 'Sex']))):
            with self.assertRaises(safeguard.Error) as caught:
                ask()
            self.assertEqual(caught.exception.code, code)

    def test_several_periods(self):
        periods = ['2023-24', '2023-24 Q4']
        caseload = safeguard.Caseload(LIST, period=periods)
        self.assertEqual(len(caseload.periods), 2)
        for one, period in zip(caseload.periods, periods):
            alone = safeguard.Caseload(LIST, period=period)
            self.assertEqual((one.first_day, list(one.measures), list(one.deadlines()), alone.periods),
                             (alone.first_day, list(alone.measures), list(alone.deadlines()), [alone]))
        self.assertIn('from 2024-01-01', repr(caseload))
        self.refused('wrong-value', lambda: caseload.measures)
        self.refused('wrong-value', caseload.deadlines)

    def test_to_publish(self):
        caseload = safeguard.Caseload(LIST, publish=True)
        self.assertEqual([caseload.measures[0][name] for name in ('numerator', 'percentage')], [None, None])
        self.refused('wrong-value', getattr, caseload, 'overdue')
        self.refused('wrong-value', caseload.counted, 'assessments-in-45-days')

    def test_the_workbook(self):
        def names_a_child():
            with zipfile.ZipFile(path) as archive:
                return any(b'>A-1<' in archive.read(name) for name in archive.namelist())

        caseload, path = safeguard.Caseload(LIST), self.folder / 'llyfr tŷ.xlsx'
        caseload.to_workbook(path)
        self.assertTrue(names_a_child())
        if os.name == 'posix':
            self.assertEqual(path.stat().st_mode & 0o777, 0o600)
        caseload.to_workbook(str(path), publish=True)
        self.assertFalse(names_a_child())
        theirs = self.file('theirs.xlsx', LIST)
        for wrong in (theirs, self.folder, self.folder / 'none' / 'a.xlsx'):
            self.refused('file-unwritable', caseload.to_workbook, wrong)
        self.assertEqual((theirs.read_bytes(), sorted(self.folder.iterdir())), (LIST, [path, theirs]))

    def test_it_shows_no_child(self):
        self.assertEqual(repr(safeguard.Caseload(LIST)), '<safeguard.Caseload from 2023-04-01 to 2024-03-31>')

    def test_ctrl_c(self):
        many = HEAD + b''.join(b'A-%d,2024-01-08,2024-01-08,,,\n' % number for number in range(200_000))

        def readers():
            return [thread for thread in threading.enumerate() if thread.name.startswith('safeguard')]

        def interrupt():
            while not readers():
                time.sleep(0.001)
            _thread.interrupt_main()

        # A job in the background of a script starts with Ctrl-C ignored.
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        for thread in readers():
            thread.join()
        with self.assertRaises(KeyboardInterrupt):
            threading.Thread(target=interrupt, daemon=True).start()
            safeguard.Caseload(many)
        self.assertEqual(safeguard.Caseload(LIST).n_children, 3)


@unittest.skipUnless(pandas, 'pandas is not installed')
class PandasTest(Case):
    def test_types(self):
        frame = safeguard.Caseload(LIST).counted('assessments-in-45-days').to_pandas()
        self.assertEqual(frame.dtypes.astype(str).to_dict(), {
            'child': 'category', 'in_numerator': 'bool', 'from': 'datetime64[ns]', 'due': 'datetime64[ns]',
            'done': 'datetime64[ns]', 'days_late': 'Int32', 'team': 'category', 'worker': 'category'})
        self.assertEqual((frame.days_late.sum(), frame.due[0]), (2, pandas.Timestamp('2024-03-11')))

    def test_an_empty_table_keeps_its_columns(self):
        full, empty = safeguard.Caseload([CENSUS, LIST + b'A-4,2024-01-08,x,,,\n']), safeguard.Caseload(IN_TIME)
        self.assertEqual(empty.overdue, [])
        for name in TABLES:
            one, other = (getattr(caseload, name).to_pandas().dtypes.astype(str) for caseload in (full, empty))
            self.assertEqual(one.to_dict(), other.to_dict())
            self.assertEqual(list(other.index), getattr(empty, name).columns)

    def test_a_day_that_cannot_be(self):
        table = safeguard.Table({'day': 'datetime64[ns]'}, [{'day': '0224-01-08'}, {'day': '10000-01-01'}, {}])
        self.assertEqual(table.to_pandas().day.isna().tolist(), [True] * 3)

    def test_tables_go_in(self):
        frame = pandas.read_csv(io.BytesIO(LIST), parse_dates=['Date of referral']).set_index('Child ID')
        self.assertEqual(safeguard.Caseload(frame).overdue, safeguard.Caseload(LIST).overdue)
        facts = pandas.DataFrame({'significant-harm': [True, None], 'age': [3, None]})
        on = {'on': pandas.Timestamp('2026-01-05')}
        for row, expected in ((0, {'significant-harm': True, 'age': 3}), (1, {})):
            self.assertEqual(safeguard.assess('leeds', {'facts': facts.iloc[row]}, **on)['result'],
                             safeguard.assess('leeds', {'facts': expected}, on='2026-01-05')['result'])


if __name__ == '__main__':
    unittest.main()

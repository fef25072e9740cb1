# SPDX-License-Identifier: LGPL-2.1-or-later
"""How `safeguard sync` reads a file of rows. Every detail is invented."""
import itertools
import json
import unittest

from nights import NightTest, join_lines, make_workbook

HEAD = 'record,id,type,at,neglect,self-harm,sequence,covers'
CLEAN = join_lines(HEAD, 'c1,1,facts,2026-12-01 09:30,yes,no,1,', 'c1,2,referral-received,2026-12-01 14:10,,,2,',
                   'c1,3,strategy-discussion,2026-12-02,,,,1')
NOTES = 'record,id,type,at,text'
EMERGENCY = 'He is unconscious and not breathing'


def change_dates(first, second, third):
    return CLEAN.replace('2026-12-01 09:30', first).replace('2026-12-01 14:10', second).replace('2026-12-02', third)


class Cells(NightTest):
    def setUp(self):
        super().setUp()
        self.numbers = itertools.count()

    def load(self, content, record='c1', **settings):
        """The rows that a first load stores."""
        folder = f'cases-{next(self.numbers)}'
        self.assertEqual(self.sync(content, folder=folder, **settings)['created'], 1)
        return self.read_rows(record, folder)

    def test_a_databases_export_reads_like_a_clean_file(self):
        lines = CLEAN.splitlines()
        exports = {
            'PostgreSQL': change_dates('2026-12-01 09:30:00+00', '2026-12-01 14:10:00+00', '2026-12-02 00:00:00+00')
            .replace('yes,no', 't,f'),
            'MySQL': CLEAN.replace(',,', ',\\N,').replace(',,', ',\\N,').replace(',', '\t'),
            'NULL': CLEAN.replace(',,', ',NULL,').replace(',\n', ',NULL\n'),
            'Oracle': change_dates('01-DEC-26 09.30.00.000000 AM', '01-DEC-26 02.10.00.000000 PM', '02-DEC-26')
            + '\n3 rows selected.\n',
            'a zone': change_dates('01-DEC-26 04.30.00 AM -05:00', '02-DEC-26 01.10.00 AM +11:00', '20261202'),
            'SAS': change_dates('01DEC2026:09:30:00', '01DEC2026:14:10:00', '02DEC2026'),
            'serial dates': change_dates('46357.395833333336', '46357.59027777778', '46358'),
            'sqlcmd': join_lines(HEAD, ','.join('-' * len(name) for name in HEAD.split(',')), *lines[1:], '',
                                 '(3 rows affected)').replace('09:30', '09:30:00.0000000').replace('yes,no', '1,0'),
            'pandas': join_lines(',' + HEAD, *(f'{number},{line}' for number, line in enumerate(lines[1:])))
            .replace('yes,no,1', '1.0,0.0,1.0').replace(',,1\n', ',,1.0\n').replace('c1,3', 'c1,3.0'),
            'pandas twice': join_lines('Unnamed: 0,' + HEAD, *('7,' + line for line in lines[1:])),
            'four places': CLEAN.replace('yes,no,1', '1.0000,0.0000,1.0000'),
        }
        expected = self.load(CLEAN)
        self.assertEqual((expected['1']['neglect'], expected['1']['self-harm'], len(expected)), ('yes', 'no', 3))
        for name, content in exports.items():
            with self.subTest(name):
                self.assertEqual(self.load(content), expected)

    def test_money_with_four_places(self):
        def pay(column, amount):
            return join_lines(f'record,id,type,at,heading,{column}', f'f,1,paid,2026-12-01,training,{amount}')

        for content in (pay('pounds', '1250.5000'), pay('pence', '125050.0'), make_workbook({'Rows': [
                ['record', 'id', 'type', 'at', 'heading', 'pounds'],
                ['f', 1, 'paid', '2026-12-01', 'training', 1250.4999999999998]]})):
            with self.subTest(content[-30:]):
                self.assertEqual(self.load(content, 'f', kind='fund')['1']['pence'], 125050)
        for column, amount in ('pence', '12.00'), ('pounds', '12.5049'):
            with self.subTest(amount):
                report = self.sync(pay(column, amount), kind='fund', folder=column, status=1)
                self.assertEqual([problem['outcome'] for problem in report['problems']], ['rejected'])

    def test_prose_is_kept_as_it_was_written(self):
        for text in ("'I do not want to go home', she told her teacher.", '=> ring the school', 't', '1.0',
                     '04/14/2026', 'None', 'Home visit.\nThe house was warm.'):
            sheet = [NOTES.split(','), ['c1', 1, 'note', '2026-12-01', text]]
            for content in join_lines(NOTES, f'c1,1,note,01/12/2026,"{text}"'), make_workbook({'Rows': sheet}):
                with self.subTest(text):
                    row = self.load(content)['1']
                    self.assertEqual((row['text'], row['at']), (text, '2026-12-01'))

    def test_prose_is_trimmed_and_can_be_in_windows_1252(self):
        content = join_lines(NOTES, 'c1,1,note,2026-12-01,"  It’s  warm. "').encode('cp1252')
        self.assertEqual(self.load(content)['1']['text'], 'It’s  warm.')

    def test_null_is_not_a_note(self):
        report = self.sync(join_lines(NOTES, 'c1,1,note,2026-12-01,NULL'), status=1)
        self.assertEqual([problem['outcome'] for problem in report['problems']], ['rejected'])

    def test_a_workbooks_time_reads_as_its_csv_does(self):
        head = 'record,id,type,at,time'
        sheet = [head.split(','), ['c1', 1, 'child-found-or-returned', 46358, (14 * 60 + 10) / 1440]]
        rows = self.load(make_workbook({'Rows': sheet}))
        self.assertEqual(rows, self.load(join_lines(head, 'c1,1,child-found-or-returned,2026-12-02,14:10')))
        self.assertIn('14:10', rows['1']['at'])

    def test_a_cell_that_cannot_be_read_is_never_a_value(self):
        formula = b'<f>A1</f>'
        sheet = [NOTES.split(','), [formula, 1, 'child-seen', '2026-12-01'], [formula, 2, 'child-seen', '2026-12-01'],
                 ['c1', 3, 'note', '2026-12-01', formula]]
        text = join_lines(NOTES, '=A1,1,child-seen,2026-12-01,', '1.23457E+11,2,child-seen,2026-12-01,',
                          'c1,3,note,2026-12-01,#REF!')
        for content in make_workbook({'Rows': sheet}), text:
            with self.subTest(content[:2]):
                report = self.sync(content, status=1)
                self.assertEqual([(problem['record'], problem['outcome']) for problem in report['problems']],
                                 [(None, 'rejected'), (None, 'rejected'), ('c1', 'rejected')])
                self.assertEqual(list(self.read_files()), ['c1.json'])
                self.assertNotIn('text', self.read_rows('c1')['3'])
                self.assertRegex(report['problems'][2]['problem'], '(line|row) 4.* column 5')


class Lines(NightTest):
    def test_each_line_of_headings_starts_a_table(self):
        first = join_lines('record,id,type,at,neglect,overdose', 'c1,1,facts,2026-12-01,yes,no')
        for number, second in enumerate((
                join_lines('record,id,type,at,overdose,neglect', 'c2,2,facts,2026-12-02,yes,no'),
                join_lines('\ufeff"Record","At","Overdose","Type","Id"', 'c2,2026-12-02,yes,facts,2'))):
            with self.subTest(second):
                report = self.sync('\ufeff' + first + second, folder=str(number))
                self.assertEqual((report['created'], report['in_danger']), (2, ['c2']))
                self.assertEqual(self.read_rows('c2', str(number))['2']['overdose'], 'yes')

    def test_rows_without_their_own_headings_hold_the_night(self):
        first, row = 'record,id,type,at,neglect\nc1,1,facts,2026-12-01,yes', 'c2,2,facts,2026-12-02,yes\n'
        for content in (f'{first}record,id,type,at,overdose\n{row}', f'{first}\nchild,id,type,at,overdose\n{row}',
                        f'{row}{first}\n'):
            with self.subTest(content):
                self.assertEqual(self.hold(content)['why'], {'unread'})

    def test_part_of_a_note_makes_no_record_and_hides_no_danger(self):
        for rest, in_danger in (('Zelda Quill went home, and then she slept', []), (EMERGENCY, ['line 3']),
                                (f'Zelda rang, at last, and said, just now, that, {EMERGENCY}', ['line 3']),
                                (f'"Zelda" rang. {EMERGENCY}', ['line 3'])):
            with self.subTest(rest):
                report = self.sync(join_lines(NOTES, 'c1,1,note,2026-12-01,Home visit.', rest,
                                              'c1,2,child-seen,2026-12-03,'), status=1)
                self.assertEqual([(problem['record'], problem['row']) for problem in report['problems']],
                                 [(None, 'line 3')])
                self.assertEqual((report['in_danger'], list(self.read_files())), (in_danger, ['c1.json']))
                self.assertEqual([row['Record'] for row in self.list_due() if row['Status'] == 'danger'], in_danger)
                stored = [path.read_text() for path in (self.folder / 'cases').rglob('*') if path.is_file()]
                self.assertNotIn('Zelda', json.dumps([report, stored]))

    def test_a_known_type_or_a_date_makes_a_row(self):
        report = self.sync(join_lines(NOTES, 'c1,1,child-seen,,', 'c2,1,child-sen,2026-12-01,'), status=1)
        self.assertEqual([problem['record'] for problem in report['problems']], ['c1', 'c2'])


class DayAndMonth(NightTest):
    def referrals(self, *dates):
        return join_lines('record,id,type,at', *(f'c{number},{number},referral-received,{date}'
                                                 for number, date in enumerate(dates)))

    def test_one_date_does_not_turn_the_stored_ones(self):
        self.sync(self.referrals('09/02/2026', '11/03/2026'))
        report = self.hold(self.referrals('09/02/2026', '11/03/2026', '04/14/2026'))
        self.assertEqual(report['why'], {'dates-changed'})
        self.assertTrue(self.sync(None, '--accept', report['accept'])['month_first'])
        self.assertEqual(self.read_rows('c0')['0']['at'], '2026-09-02')

    def test_the_order_outlasts_the_date_that_showed_it(self):
        self.sync(self.referrals('09/02/2026', '04/14/2026'))
        self.assertEqual(self.sync(self.referrals('09/02/2026', '04/12/2026'))['changed'], 1)
        self.assertEqual([self.read_rows(f'c{number}')[str(number)]['at'] for number in (0, 1)],
                         ['2026-09-02', '2026-04-12'])
        self.assertEqual(self.hold(self.referrals('09/02/2026', '25/04/2026'))['why'], {'dates-changed'})

    def test_a_new_spelling_is_not_guessed_over_a_stored_row(self):
        self.sync(self.referrals('2026-09-02'))
        self.assertEqual(self.hold(self.referrals('09/02/2026'))['why'], {'dates-changed'})
        self.assertEqual(self.sync(self.referrals('02/09/2026'))['unchanged'], 1)

    def test_conflicting_dates_are_an_error_that_reports_danger(self):
        ended = join_lines('record,id,type,at,immediate-danger', 'old,1,facts,2026-06-01,yes',
                           'old,2,immediate-danger-ended,2026-06-02,')
        self.assertEqual(self.sync(self.referrals('25/02/2026') + ended)['in_danger'], [])
        before = self.read_files()
        self.file('rows.csv', self.referrals('25/02/2026', '04/14/2026') + ended + 'c0,x,facts,2026-12-07,yes\n')
        status, out, err = self.run_command(*self.make_command('--json'))
        error = json.loads(out)['error']
        self.assertEqual((status, error['code'], error['at']['line'], '999' in err), (1, 'impossible-date', 3, True))
        self.assertEqual((self.read_files(), self.is_out_of_date()), (before, True))
        self.assertEqual([row['Record'] for row in self.list_due() if row['Status'] == 'danger'], ['c0'])


if __name__ == '__main__':
    unittest.main()

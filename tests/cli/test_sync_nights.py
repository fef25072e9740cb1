# SPDX-License-Identifier: LGPL-2.1-or-later
"""When `safeguard sync` holds a night, and what lists then say. Every detail is invented."""
import datetime
import fcntl
import json
import os
import random
import shutil
import signal
import subprocess
import time
import unittest

from command import PROGRAM
from nights import MORNING, NightTest, join_lines, make_workbook

HEAD = 'record,id,type,at,immediate-danger,child-died,enquiry'
DANGER = 'c1,x,facts,2026-12-07,yes,,'


def make_row(record, key, kind, date):
    return f'{record},{key},{kind},{date},,,'


def make_rows(count, prefix='c'):
    """Each child has ten rows, and is looked after."""
    steps = [('referral-received', '2026-09-01'), ('referral-decided', '2026-09-02'),
             ('became-looked-after', '2026-09-03'), ('assessment-completed', '2026-09-25'),
             *(('looked-after-child-visited', f'2026-10-{day:02}') for day in range(1, 31, 5))]
    return [make_row(f'{prefix}{number}', f'{number}-{place}', *step)
            for number in range(count) for place, step in enumerate(steps)]


def make_file(rows):
    return join_lines(HEAD, *rows)


def leave_out(rows, kind, count):
    lost = [row for row in rows if f',{kind},' in row][:count]
    return [row for row in rows if row not in lost]


class NotHeld(NightTest):
    def test_it_is_said_once_for_the_folder(self):
        rows = [make_row(f'c{n}', 'p', 'child-protection-plan-began', f'2026-11-0{n}') for n in (2, 3)]
        self.sync(make_file(rows[:1]), '--not-held', 'core-group-held,plan-visit')
        self.assertEqual(self.sync(make_file(rows))['created'], 1)
        _, listed, _ = self.run_command('show', 'cases', '--at', MORNING, '--csv')
        self.assertEqual((listed.count('first-review-conference'), listed.count('core-group')), (2, 0))

    def test_so_are_its_exceptions(self):
        lines = ['record,id,type,at,record-keeper', *(
            f'c{n},a,facts,2026-11-02,social-worker\nc{n},b,became-looked-after,2026-11-02,' for n in (2, 3))]
        self.sync(join_lines(*lines[:2]), '--not-held', 'step-done', '--held', 'care-plan')
        self.sync(join_lines(*lines))
        listed = {(row['Record'], row['Checklist id'].split('@')[0]) for row in self.list_due()}
        self.assertEqual({(record, task) for record, task in listed if task in ('care-plan', 'placement-plan')},
                         {('c2', 'care-plan'), ('c3', 'care-plan')})


class Limits(NightTest):
    def load(self, count):
        rows = make_rows(count)
        self.sync(make_file(rows))
        return rows

    def assert_limit(self, within, beyond, why, status=0):
        self.assertEqual(self.sync(make_file(within), '--dry-run', status=status)['held'], [])
        self.assertEqual(self.hold(make_file(beyond))['why'], why)

    def test_a_cut_file(self):
        whole = make_file([*self.load(3), DANGER])
        self.sync(whole)
        for content in (whole[:-12], whole[:-3], whole + 'c2,y,facts,2026-12-07,,,"ye', whole + '(32 rows affected)\n',
                        whole.replace(',,,\n', '\n')[:-10]):
            with self.subTest(content[-20:]):
                report = self.hold(content)
                self.assertEqual((report['why'], 'c1' in report['in_danger']), ({'cut'}, True))
        for content in whole[:-1], whole + '(31 rows affected)', whole.replace(',,,\n', '\n').rstrip(',\n'):
            self.assertEqual(self.sync(content)['unchanged'], 3)

    def test_a_sheet_of_rows_that_is_not_read(self):
        rows = [row.split(',') for row in [HEAD, *make_rows(1)]]
        more = [rows[0], DANGER.split(',')]
        self.sync(make_workbook({'Rows': rows}))
        report = self.hold(make_workbook({'Rows': rows, 'More': more}, hidden=['More']))
        self.assertEqual((report['why'], report['in_danger']), ({'unread'}, ["row 2 of the sheet 'More'"]))
        self.assertEqual(self.hold(make_workbook({'Rows': rows, 'More': more[1:]}))['why'], {'unread'})
        guide = [['Type', 'Meaning'], ['immediate-danger', 'Call 999']]
        self.assertEqual(self.sync(make_workbook({'Rows': rows, 'Guide': guide}))['unread_sheets'], ['Guide'])

    def test_many_lines_that_cannot_be_read(self):
        rows = self.load(1)
        self.assert_limit(rows + ['Some words'] * 3, rows + ['Some words'] * 4, {'unread'}, status=1)

    def test_a_used_column_has_gone(self):
        rows = [*make_rows(1), DANGER]
        self.sync(make_file(rows))
        self.assertEqual(self.sync(join_lines(*(line.rsplit(',', 2)[0] for line in [HEAD, *rows])))['unchanged'], 2)
        report = self.hold(join_lines(*(line.rsplit(',', 3)[0] for line in [HEAD, *rows])))
        self.assertEqual((report['why'], report['in_danger']), ({'column-gone'}, ['c1']))

    def test_the_file_shrinks(self):
        rows = self.load(5)
        closed = [make_row(f'd{number}', *step) for number in range(10)
                  for step in ((1, 'contact-received', '2025-06-02'), (2, 'no-further-action', '2025-06-03'))]
        self.sync(make_file(rows + closed))
        self.assert_limit(rows + closed[6:], rows + closed[8:], {'shrunk'})

    def test_an_empty_file(self):
        self.sync(make_file(make_rows(1)[:1]))
        self.assertEqual(self.hold(make_file([]))['why'], {'shrunk'})

    def test_rows_have_new_ids(self):
        rows = self.load(5)

        def rename(count):
            return [row.replace('-', '/', 1) if place % 8 == 7 and place < 8 * count else row
                    for place, row in enumerate(rows)]
        self.assert_limit(rename(5), rename(6), {'rows-lost'})

    def test_most_of_a_tiny_feed_is_lost_or_rejected(self):
        rows = make_rows(1)[:3]
        self.sync(make_file(rows))
        self.assertEqual(self.hold(make_file(rows[:1]))['why'], {'rows-lost'})
        self.assertEqual(self.hold(make_file(row + ',more' for row in rows))['why'], {'rows-rejected'})

    def test_records_lose_a_row_of_one_type(self):
        rows = self.load(12)
        kind = 'assessment-completed'
        self.assert_limit(leave_out(rows, kind, 5), leave_out(rows, kind, 6), {'type-lost'})
        for date, is_held in ('2026-10-02', False), ('2026-10-03', True):
            again = [make_row(f'c{number}', 'again', kind, date) for number in range(6)]
            report = self.sync(make_file(leave_out(rows, kind, 6) + again), '--dry-run', status=int(is_held))
            self.assertEqual(bool(report['held']), is_held)
        # They are then over 13 months old.
        report = self.sync(make_file(leave_out(rows, kind, 6)), '--dry-run', at='2027-11-01')
        self.assertEqual(report['retracted'], 6)

    def test_a_larger_feed_can_lose_a_share(self):
        rows = [make_row(f'c{number}', *step) for number in range(350)
                for step in ((1, 'referral-received', '2026-12-01'), (2, 'child-seen', '2026-12-02'))]
        self.sync(make_file(rows))
        self.assert_limit(leave_out(rows, 'child-seen', 7), leave_out(rows, 'child-seen', 8), {'type-lost'})

    def test_rows_are_newly_rejected(self):
        rows = self.load(2)
        wrong = [make_row('c0', f'new-{number}', 'child-seen', 'soon') for number in range(4)]
        self.assert_limit(rows + wrong[:3], rows + wrong, {'rows-rejected'}, status=1)
        widened = join_lines(HEAD + ',loaded', *(row + ',2026-12-08' for row in rows))
        report = self.hold(widened)
        self.assertEqual(report['why'], {'rows-rejected'})
        self.assertEqual(self.sync(None, '--accept', report['accept'], status=1)['changed'], 2)
        self.assertEqual(self.sync(None, status=1)['held'], [])

    def test_open_records_are_omitted(self):
        rows = self.load(70)
        self.assert_limit(rows[50:], rows[60:], {'records-omitted'}, status=1)
        self.sync(make_file(rows[50:]), status=1)
        self.assertEqual(len(self.sync(make_file(rows[100:]), status=1)['omitted']), 10)

    def test_records_cannot_be_synced(self):
        rows = self.load(8)
        clashes = [make_row(f'c{number}', f'{number}-0', 'child-seen', '2026-12-01') for number in range(6)]
        self.assert_limit(rows + clashes[:5], rows + clashes, {'records-failed'}, status=1)

    def test_many_periods_of_care_end(self):
        rows = self.load(12)
        ends = [make_row(f'c{number}', 'end', 'ceased-to-be-looked-after', '2026-12-07') for number in range(11)]
        self.assert_limit(rows + ends[:10], rows + ends, {'stages-ended'})

    def test_many_cases_end(self):
        rows = [make_row(f'c{number}', 1, 'contact-received', '2026-12-01') for number in range(12)]
        ends = [make_row(f'c{number}', 2, 'no-further-action', '2026-12-02') for number in range(11)]
        self.sync(make_file(rows))
        self.assert_limit(rows + ends[:10], rows + ends, {'cases-ended'})

    def test_new_ids_look_like_omitted_ones(self):
        others = make_rows(3, 'other')
        self.sync(make_file(make_rows(1, '00421') + others))
        respelt = [row.replace(',0-', ',new-') for row in make_rows(1, '421')]
        report = self.hold(make_file(respelt + others))
        self.assertIn('ids-changed', report['why'])
        self.assertEqual([(one['record'], one['why']) for one in report['problems']], [('004210', 'new-id')])
        report = self.sync(None, '--accept', report['accept'])
        self.assertEqual((report['retracted'], report['replaced']), (10, ['004210']))
        self.assertEqual((self.read_rows('004210'), len(self.read_rows('4210'))), ({}, 10))
        self.assertEqual(self.sync(None)['omitted'], [])

    def test_a_new_id_does_not_replace_a_record_that_has_more(self):
        self.sync(make_file([*make_rows(2, 'c0'), DANGER.replace('c1', 'c01')]))
        code = self.hold(make_file([*make_rows(2)[1:], make_row('c1', 'y', 'child-seen', '2026-12-07')]))['accept']
        report = self.sync(None, '--accept', code, status=1)
        self.assertEqual((report['retracted'], report['in_danger']), (0, ['c01']))

    def test_a_sibling_does_not_replace_an_omitted_child(self):
        shared = make_row('a', 1, 'referral-received', '2026-12-01')
        self.sync(make_file([shared, make_row('a', 2, 'went-missing', '2026-12-07')]))
        before = self.read_rows('a')
        code = self.hold(make_file(['b' + shared[1:], make_row('b', 2, 'child-seen', '2026-12-07')]))['accept']
        self.assertEqual((self.sync(None, '--accept', code, status=1)['omitted'], self.read_rows('a')),
                         (['a'], before))

    def test_only_another_spelling_with_all_its_rows_and_danger_takes_over_protective_rows(self):
        old = [make_row('c01', 1, 'referral-received', '2026-12-01'), 'c01,2,facts,2026-12-07,yes,,']
        for number, (new, rows) in enumerate([('sibling', old), ('c1', [old[0], old[1].replace('yes', 'no')])]):
            with self.subTest(new):
                self.sync(make_file(old), folder=f'cases{number}')
                changed = make_file(row.replace('c01', new) for row in rows)
                code = self.sync(changed, folder=f'cases{number}', status=1)['accept']
                report = self.sync(None, '--accept', code, folder=f'cases{number}', status=1)
                self.assertEqual((report['retracted'], 'c01' in report['in_danger']), (0, True))

    def test_fewer_rows_may_have_fewer_values(self):
        rows = [f'c{number},1,facts,2026-12-01,no,{"no" * (number < 40)},' for number in range(100)]
        self.sync(make_file(rows))
        self.assertNotIn('column-emptied', self.hold(make_file(rows[9:]))['why'])

    def test_a_column_is_emptied(self):
        rows = [f'c{number},1,facts,2026-12-01,no,no,' for number in range(8)]

        def empty(count):
            return [row.replace('no', 'NULL', 1) for row in rows[:count]] + rows[count:]
        self.sync(make_file(rows))
        self.assert_limit(empty(5), empty(6), {'column-emptied'})

    def test_a_missing_value_does_not_replace_a_note(self):
        text = 'She said her uncle touches her private parts'

        def write(mark, count):
            return join_lines('record,id,type,at,text', *(
                f'c{number},1,note,2026-12-07,{mark if number < count else text}' for number in range(8)))
        self.sync(write('', 0))
        for mark in 'NA', 'nan', 'None', 'null':
            self.assertIn('column-emptied', self.hold(write(mark, 8))['why'], mark)
        for mark in 'NA', 'NA', 'None':
            report = self.sync(write(mark, 1), status=1)
            self.assertEqual([(one['record'], one['outcome']) for one in report['problems']], [('c0', 'rejected')])
            self.assertEqual(self.read_rows('c0')['1']['text'], text)
        self.assertEqual(self.sync(write('', 0))['problems'], [])

    def test_a_swallowed_row_reports_danger(self):
        for ending in '\n', '':
            report = self.hold(join_lines(
                'record,id,type,at,immediate-danger,text', 'c1,1,note,2026-12-01,,"Mum said',
                'c2,2,facts,2026-12-07,yes,', 'c4,2,facts,2026-12-07,no,') + 'c3,3,note,2026-12-01,,5 ft 2"' + ending)
            self.assertEqual(report['in_danger'], ['line 3'])

    def test_a_swallowed_row_with_no_date_reports_danger_too(self):
        report = self.hold(join_lines('record,id,type,at,immediate-danger,text', 'c1,1,note,2026-12-01,,"Mum said',
                                      'c4,2,facts,2026-12-07,no,', 'c2,2,facts,,yes,', 'c3,3,note,2026-12-01,,5 ft 2"'))
        self.assertEqual(report['in_danger'], ['line 4'])

    def test_an_older_export(self):
        self.file('rows.csv', make_file(self.load(1)[:-1]))
        os.utime(self.folder / 'rows.csv', (0, 1000))
        self.assertEqual(self.hold(None)['why'], {'older'})

    def test_clocks_can_differ_by_an_hour(self):
        for rows, written in (make_rows(1), 9000), (make_rows(2), 6000):
            self.file('rows.csv', make_file(rows))
            os.utime(self.folder / 'rows.csv', (0, written))
            self.assertEqual(self.sync(None)['created'], 1)

    def test_a_quotation_mark_swallows_a_row(self):
        self.assertEqual(self.hold(join_lines(
            'record,id,type,at,text', 'c1,1,note,2026-12-01,"Mum said', 'c2,2,went-missing,2026-12-07,',
            'c3,3,note,2026-12-01,5 ft 2"'))['why'], {'unread'})

    def test_a_few_children_can_get_new_ids(self):
        rows = self.load(70)
        moved = make_rows(70, 'born')
        report = self.sync(make_file(moved[:10] + rows[10:]), '--dry-run', status=1)
        self.assertEqual((report['held'], [(one['record'], one['why']) for one in report['problems']]),
                         ([], [('c0', 'new-id')]))
        self.assertEqual(self.hold(make_file(moved[:60] + rows[60:]))['why'], {'ids-changed'})

    def test_a_folder_with_no_state_is_compared_with_its_records(self):
        rows = self.load(8)
        shutil.rmtree(self.folder / 'cases/.last-night')
        self.assertFalse(self.is_out_of_date())
        self.assertEqual(self.hold(make_file(leave_out(rows, 'became-looked-after', 8)))['why'], {'type-lost'})
        self.assertTrue(self.is_out_of_date())


class HeldNight(NightTest):
    def setUp(self):
        super().setUp()
        self.rows = make_rows(8)
        self.short = leave_out(self.rows, 'assessment-completed', 8)
        self.sync(make_file(self.rows), at='2026-12-07T19:00')

    def list_alarms(self):
        return {row['Record']: row['Status'] for row in self.list_due() if row['Status'] in ('danger', 'urgent')}

    def test_the_list_keeps_its_work_and_is_out_of_date_until_a_good_night(self):
        before = self.list_due()
        self.hold(make_file(self.short))
        after = self.list_due()
        self.assertEqual([row for row in after if row['Status'] != 'unreadable'], before)
        self.assertEqual((len(before) > 8, len(after)), (True, len(before) + 1))
        self.assertTrue(self.run_command('show', 'cases', '--at', MORNING)[1].startswith('OUT OF DATE'))
        (self.folder / 'cases/team').mkdir()
        (self.folder / 'cases/c0.json').rename(self.folder / 'cases/team/c0.json')
        for path in 'cases', 'cases/team', '.':
            self.assertTrue(self.is_out_of_date(path), path)
        self.assertTrue(self.is_out_of_date('cases/c1.json', 'cases/c2.json'))
        self.sync(make_file(self.rows))
        self.assertFalse(self.is_out_of_date())

    def test_it_still_names_each_child_with_urgent_news(self):
        news = [DANGER, make_row('c2', 'x', 'went-missing', '2026-12-07'), 'c3,x,facts,2026-12-07,,yes,',
                make_row('c4', 'x', 'emergency-protection-order-made', '2026-12-07'),
                make_row('c5', 'x', 'taken-into-police-protection', '2026-12-07'),
                'c6,x,strategy-discussion,2026-12-07,,,yes', make_row('c7', 'x', 'child-seen', '2026-12-07'),
                DANGER.replace('c1', 'new')]
        report = self.hold(make_file(self.short + news))
        urgent = ['c2', 'c3', 'c4', 'c5', 'c6']
        self.assertEqual((report['in_danger'], [one['record'] for one in report['urgent']]), (['c1', 'new'], urgent))
        expected = {'c1': 'danger', 'new': 'danger', **dict.fromkeys(urgent, 'urgent')}
        self.assertEqual(self.list_alarms(), expected)
        self.hold(make_file(self.short + news))
        self.assertEqual(sum(row['Status'] == 'danger' for row in self.list_due()), 2)
        self.sync('', status=1)
        self.assertEqual(self.list_alarms(), expected)

    def test_it_reports_stored_danger_that_the_file_would_end(self):
        self.sync(make_file([*self.rows, DANGER]))
        self.assertEqual(self.hold(make_file([*self.short, DANGER.replace('yes', 'no')]))['in_danger'], ['c1'])

    def test_one_code_releases_it(self):
        most = [row for row in self.short if not row.startswith('c0,') or ',0-0,' in row]
        code = self.hold(make_file(most))['accept']
        self.assertIn(f'--accept {code}', ' '.join(self.run_command(*self.make_command())[1].split()))
        self.assertIn('wrong-accept', self.hold(make_file(self.short), '--accept', code)['why'])
        # The assessment and visits of c0 hide work that its remaining row has, so they go too.
        for retracted, status in (14, 1), (0, 0):
            report = self.sync(make_file(most), '--accept', code, status=status)
            self.assertEqual((report['retracted'], {(one['record'], one['outcome']) for one in report['problems']}),
                             (retracted, {('c0', 'to-decide')}))
        self.assertFalse(self.is_out_of_date())
        self.assertEqual(self.sync(None, '--accept', 'c0')['retracted'], 2)
        self.assertEqual(self.sync(None)['held'], [])

    def test_releasing_a_cut_night_retracts_nothing(self):
        for content in make_file(self.rows)[:-20], make_file([*self.rows[:-1], '(80 rows affected)']):
            report = self.sync(None, '--accept', self.hold(content)['accept'], status=1)
            self.assertEqual((report['held'], report['retracted'], len(self.read_rows('c7'))), ([], 0, 10))

    def test_an_accepted_record_is_no_loss(self):
        report = self.sync(make_file(self.rows[20:]), '--accept', 'c0', '--accept', 'c1')
        self.assertEqual((report['retracted'], report['omitted']), (20, []))

    def test_a_mistyped_accept_is_an_error(self):
        before = self.read_files()
        self.file('rows.csv', make_file([*self.rows, DANGER]))
        status, _, err = self.run_command(*self.make_command('--accept', 'c-1'))
        self.assertEqual((status, '999' in err, '[wrong-value]' in err, self.read_files()), (1, True, True, before))
        self.assertTrue(self.is_out_of_date())

    def test_a_dry_run_gives_the_same_report_and_writes_nothing(self):
        def read_all():
            return {path: path.read_bytes() for path in (self.folder / 'cases').rglob('*') if path.is_file()}

        for rows, status in (self.short, 1), ([*self.rows[:-1], DANGER], 0):
            before = read_all()
            report = self.sync(make_file(rows), '--dry-run', status=status)
            self.assertEqual(read_all(), before)
            self.assertEqual(self.sync(None, status=status), report)
        self.assertEqual(self.sync(None, '--dry-run', folder='new')['created'], 8)
        self.assertFalse((self.folder / 'new').exists())

    def test_a_record_that_was_not_synced_is_on_the_list(self):
        self.sync(make_file([*self.rows, DANGER.replace(',x,', ',,')]), status=1)
        self.assertEqual((self.list_alarms(), self.is_out_of_date()), ({'c1': 'danger'}, False))

    def test_a_row_with_no_record_makes_the_list_incomplete(self):
        self.sync(make_file([*self.rows, make_row('', 'x', 'went-missing', '2026-12-07')]), status=1)
        self.assertEqual([row['Record'] for row in self.list_due() if row['Status'] == 'unreadable'], ['line 82'])

    def test_a_few_stray_words_with_no_record_do_not(self):
        self.sync(make_file([*self.rows, 'Some words']), status=1)
        self.assertEqual({row['Status'] for row in self.list_due()} & {'overdue', 'unreadable'}, {'overdue'})

    def test_the_wrong_kind_leaves_no_mark(self):
        for content in make_file(self.rows), '':
            self.sync(content, kind='incident', status=1)
        self.assertNotIn('unreadable', [row['Status'] for row in self.list_due()])

    def test_a_damaged_state_is_out_of_date_until_the_next_night(self):
        (self.folder / 'cases/.last-night/leeds-concern').write_text('{"safeguard-n')
        self.assertTrue(self.is_out_of_date())
        self.sync(None)
        self.assertFalse(self.is_out_of_date())


class Report(NightTest):
    def print_report(self, rows):
        self.file('rows.csv', make_file(rows))
        return ' '.join(self.text(*self.make_command('--dry-run')).split())

    def test_it_names_a_record_whose_danger_an_amendment_ends(self):
        rows = make_rows(2)
        self.sync(make_file([*rows, DANGER]))
        amended = [*rows, DANGER.replace('yes', 'no')]
        self.assertRegex(self.print_report(amended), 'danger.* c1')
        self.assertEqual([self.sync(None)['danger_ended'] for _ in range(2)], [['c1'], []])

    def test_a_mark_of_a_missing_value_ends_no_danger(self):
        self.sync(make_file([*make_rows(2), DANGER]))
        report = self.sync(make_file([*make_rows(2), DANGER.replace('yes', 'N/A')]), status=1)
        self.assertEqual((report['in_danger'], [one['why'] for one in report['problems']]), (['c1'], ['blanked']))
        self.assertEqual(self.sync(None, '--accept', 'c1')['danger_ended'], ['c1'])

    def test_it_names_a_record_whose_deadline_an_amendment_ends(self):
        self.sync(make_file([make_row('c1', 1, 'became-looked-after', '2026-12-01')]))
        self.assertIn('c1', self.print_report([make_row('c1', 1, 'child-seen', '2026-12-01')]))
        self.assertEqual(self.sync(None)['protection_ended'], ['c1'])

    def test_the_first_load_names_danger_that_history_ended(self):
        self.assertRegex(self.print_report([*make_rows(1), 'old,1,facts,2025-03-03,yes,,',
                                            make_row('old', 2, 'case-closed', '2025-03-14')]), 'audit old')
        self.assertEqual([self.sync(None)['history_ended_protection'] for _ in range(2)], [['old'], []])

    def test_history_that_ends_protection_is_named_if_its_text_was_stored_unread(self):
        rows = join_lines('record,id,type,at,sexual-abuse,reason', 'c1,1,facts,2025-11-05,yes,',
                          'c1,2,referral-received,2025-11-06,,',
                          'c1,3,case-closed,2025-11-15,,Family moved on and all agreed')

        def sync(content, live_from, at):
            _, out, _ = self.run_command('sync', self.file('rows.csv', content), 'cases', '--kind', 'concern',
                                         '--area', 'kent', '--live-from', live_from, '--at', at, '--json')
            return json.loads(out)

        self.assertEqual(sync(rows, '2026-12-05', '2026-12-09T02:00')['created'], 1)
        stored = json.loads(self.read_files()['c1.json'])
        closure, = (event for event in stored['events'] if event['type'] == 'case-closed')
        del closure['text-read']
        self.file('cases/c1.json', json.dumps(stored))
        report = sync(rows.replace('2025-11-15', '2025-11-45'), '2026-11-30', '2026-12-10T02:00')
        self.assertEqual(report['history_ended_protection'], ['c1'])

    def test_a_merged_duplicate_leaves_the_list(self):
        rows = [make_row('c1', 1, 'referral-received', '2026-12-01'), make_row('c2', 2, 'child-seen', '2026-12-03')]
        self.sync(make_file(rows))
        self.assertEqual(self.sync(make_file(rows).replace('c2', 'c1'), '--accept', 'c2')['retracted'], 1)
        self.assertEqual({row['Record'] for row in self.list_due()}, {'c1'})

    def test_an_error_in_taking_the_lock_reports_danger(self):
        self.sync(make_file(make_rows(2)))
        (self.folder / 'cases/.last-night/.lock-leeds-concern').mkdir()
        self.file('rows.csv', make_file([*make_rows(2), DANGER]))
        status, _, err = self.run_command(*self.make_command())
        self.assertEqual((status, '999' in err, '[file-unwritable]' in err), (1, True, True))


class Time(NightTest):
    def test_a_list_is_out_of_date_after_a_working_day_with_no_new_export(self):
        # Christmas Day is a Friday, and the Monday is a bank holiday.
        self.sync(make_file(make_rows(1)), at='2026-12-24T12:00')
        self.sync(None, at='2026-12-29T02:00')
        self.assertEqual([self.is_out_of_date(at=f'2026-12-{day}T08:00') for day in (29, 30)], [False, True])
        os.utime(self.folder / 'rows.csv', (0, (self.folder / 'rows.csv').stat().st_mtime + 60))
        self.sync(None, at='2026-12-30T02:00')
        self.assertFalse(self.is_out_of_date(at='2026-12-30T08:00'))

    def test_a_list_that_looks_ahead_is_not_out_of_date(self):
        self.sync(make_file(make_rows(1)), at='today')
        self.assertFalse(self.is_out_of_date(at=str(datetime.date.today() + datetime.timedelta(30))))

    def test_a_fund_need_not_be_fed_every_night(self):
        self.sync(join_lines('record,id,type,at,heading,pence', 'f,1,paid,2026-12-01,training,100'), kind='fund')
        self.assertFalse(self.is_out_of_date(at='2026-12-30'))

    def test_todays_date_means_now(self):
        self.sync(make_file([make_row('c1', 1, 'child-seen', '2026-12-01')]), at='today')
        recorded = datetime.datetime.fromisoformat(self.read_rows('c1')['1']['recorded'])
        self.assertLessEqual(recorded, datetime.datetime.now(datetime.timezone.utc))

    def test_at_is_the_time_of_the_night(self):
        content = make_file([make_row('c1', 1, 'child-seen', '2026-12-08 15:00')])
        self.sync(content, at='2026-12-08')
        self.assertEqual(self.read_rows('c1')['1']['recorded'][:16], '2026-12-08T23:59')
        self.assertIn('error', self.sync(content, at='2026-02-31', status=1))
        self.assert_misused(self.make_command(at=str(datetime.date.today() + datetime.timedelta(2))), '--dry-run')


class Interruptions(NightTest):
    def start_and_wait_at(self, record, rows, earlier=()):
        """Starts a night, which waits for the lock on the record's file. Returns the process and that file."""
        self.sync(make_file([*make_rows(3), *earlier]))
        self.file('rows.csv', make_file(rows))
        first = self.read_files()['c0.json']
        held = open(self.folder / f'cases/{record}.json', 'r+')
        self.addCleanup(held.close)
        fcntl.flock(held, fcntl.LOCK_EX)
        process = subprocess.Popen([PROGRAM, *self.make_command()], cwd=self.folder, stdout=subprocess.DEVNULL)
        self.addCleanup(process.kill)
        while process.poll() is None and (self.folder / 'cases/c0.json').read_bytes() == first:
            time.sleep(0.005)
        return process, held

    def test_a_killed_night_is_out_of_date_and_can_be_repeated(self):
        process, held = self.start_and_wait_at('c1', [*make_rows(3), make_row('c0', 'x', 'child-seen', '2026-12-07'),
                                                      DANGER])
        process.send_signal(signal.SIGKILL)
        self.assertEqual(process.wait(), -signal.SIGKILL)
        held.close()
        self.assertTrue(self.is_out_of_date())
        self.assertEqual([row['Record'] for row in self.list_due() if row['Status'] == 'danger'], ['c1'])
        report = self.sync(None)
        self.assertEqual((report['changed'], report['unchanged'], self.is_out_of_date()), (1, 2, False))

    def test_the_repeat_reports_danger_that_a_killed_night_ended(self):
        danger = DANGER.replace('c1', 'c0')
        process, held = self.start_and_wait_at('c1', [*make_rows(3), danger.replace('yes', 'no'), DANGER], [danger])
        process.kill()
        process.wait()
        held.close()
        self.assertEqual([self.sync(None)['danger_ended'] for _ in range(2)], [['c0'], []])

    def test_a_second_sync_waits_for_the_first(self):
        first, held = self.start_and_wait_at('c1', [*make_rows(3), make_row('c0', 'x', 'child-seen', '2026-12-07'),
                                                    DANGER])
        self.file('rows.csv', make_file(make_rows(3))[:-20])
        with subprocess.Popen([PROGRAM, *self.make_command()], cwd=self.folder, stdout=subprocess.DEVNULL) as second:
            with self.assertRaises(subprocess.TimeoutExpired):
                second.wait(2)
            held.close()
        self.assertEqual((first.wait(), second.returncode, self.is_out_of_date()), (0, 1, True))

    def test_a_file_that_changes_during_the_night_is_kept(self):
        process, held = self.start_and_wait_at('c1', [*make_rows(3), make_row('c0', 'x', 'child-seen', '2026-12-07'),
                                                      DANGER])
        changed = '{"x-team": "north", ' + held.read()[1:]
        held.seek(0)
        held.write(changed)
        held.close()
        self.assertEqual((process.wait(), self.read_files()['c1.json'].decode()), (1, changed))
        self.assertEqual([row['Record'] for row in self.list_due() if row['Status'] == 'danger'], ['c1'])


class Council:
    """An invented council's rows. Cases open, move on and close, and staff enter, amend and delete rows late."""
    ROUTES = (('referral-decided', 'child-seen', 'assessment-completed', 'case-closed'),
              ('referral-decided', 'assessment-completed', 'child-in-need-plan-began', *['child-seen'] * 6,
               'child-in-need-plan-ended', 'case-closed'),
              ('referral-decided', 'became-looked-after', 'assessment-completed', *['looked-after-child-visited'] * 12,
               'ceased-to-be-looked-after', 'case-closed'))

    def __init__(self, seed):
        self.random, self.rows, self.waiting, self.n_ids = random.Random(seed), {}, {}, 0

    def add(self, record, kind, day):
        self.n_ids += 1
        self.rows[self.n_ids] = [record, kind, day]

    def work(self, day):
        chance = self.random
        if day.weekday() > 4:
            return
        for _ in range(chance.randint(0, 3)):
            record = f'{len(self.waiting):05}'
            self.waiting[record] = list(chance.choice(self.ROUTES))
            self.add(record, 'referral-received', day)
        for record, steps in self.waiting.items():
            if steps and chance.random() < 0.12:
                self.add(record, steps.pop(0), day)
        visits = [key for key, row in self.rows.items() if row[1] in ('child-seen', 'looked-after-child-visited')]
        for key in chance.sample(visits[-40:], min(len(visits), chance.randint(0, 3))):
            record, kind, date = self.rows[key]
            earlier = date - datetime.timedelta(1)
            action = chance.choice(['amend', 'delete', 'enter again', 'mistype'])
            if action == 'amend':
                self.rows[key][2] = earlier
            elif action == 'mistype':
                self.add(record, 'child-sen', date)
            else:
                del self.rows[key]
            if action == 'enter again':
                self.add(record, kind, earlier)

    def export(self):
        rows = [make_row(record, key, kind, day) for key, (record, kind, day) in self.rows.items()]
        self.random.shuffle(rows)
        return make_file(rows)


class OrdinaryNights(NightTest):
    def test_they_are_never_held(self):
        council, start, totals = Council(7), datetime.date(2026, 6, 1), {'created': 0, 'changed': 0, 'retracted': 0}
        for number in range(180):
            day = start + datetime.timedelta(number)
            council.work(day)
            # The job misses three nights, as it might over a long weekend.
            if number < 150 or number in (163, 164, 165):
                continue
            self.file('rows.csv', council.export())
            report = self.sync(None, at=str(day), status=1)
            self.assertEqual((report['held'], self.is_out_of_date(at=str(day)) if number % 10 == 0 else False),
                             ([], False), day)
            totals = {name: total + report[name] * (number > 150) for name, total in totals.items()}
        self.assertTrue(all(total >= 5 for total in totals.values()), totals)


if __name__ == '__main__':
    unittest.main()

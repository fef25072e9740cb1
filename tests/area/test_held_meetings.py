# SPDX-License-Identifier: LGPL-2.1-or-later
"""A group's meetings count once, in a list, the year and the partnership's record."""
import itertools
import pathlib
import tempfile
import unittest

import safeguard

DUTY = 'executive-meeting'
NAME = 'Meeting of the executive'


def open_area(meets=None):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'own.yaml')
        path.write_text('safeguard-pack: 1\nid: own\noverlays: rutland\nin-force: {from: 2025-04-01}\n'
                        f'governance: {{bodies: {{executive: {{meets: {meets}}}}}}}\n')
        return safeguard.Area.open('rutland', now='2026-06-01', packs=[path] if meets else [])


AREAS = {meets: open_area(meets) for meets in (None, 'quarterly', 'twice a year', 'every 2 months')}


def meet(area, day, body='executive'):
    record = area.create('meeting', f'{body}-{day}')
    record.add('opened', at=day, body=body)
    for agency in 'local-authority', 'health', 'police':
        record.add('attended', person=f'Member for {agency}', agency=agency)
    return record


def partnership(area, agreed_on=None, due=None, step=DUTY):
    record = area.create('partnership', 'P1')
    record.add('opened', at='2025-04-01')
    if agreed_on:
        record.add('redated', at=agreed_on, step=step, due=due, reason='Agreed by the partners')
    return record


def year_rows(area, records, on):
    return [(str(row['due']), row['note']) for row in area.year(records).table('duties', on=on) if row['duty'] == NAME]


def overdue(area, records, on):
    """The due dates of the overdue meetings, on which the list and the year must agree."""
    listed = [str(row['due']) for row in area.list_due(records, at=on)
              if row['state'] == 'overdue' and 'executive' in row['name'] and row['record'] == 'P1']
    assert listed == [due for due, note in year_rows(area, records, on) if note == 'Overdue'], listed
    return listed


class AgreedDates(unittest.TestCase):
    def test_the_meeting_that_was_agreed(self):
        for meets, area in AREAS.items():
            for held, expected in (('2025-05-13', []), ('2025-05-20', []), ('2025-04-29', []),
                                   ('2025-04-28', ['2025-05-13']), ('2025-06-02', ['2025-05-13'])):
                records = [partnership(area, '2025-04-02', '2025-05-13'), meet(area, held)]
                self.assertEqual(overdue(area, records, '2025-06-01'), expected, (meets, held))

    def test_a_date_for_a_later_meeting_is_kept(self):
        for meets, area in AREAS.items():
            for agreed_on, step, due in (('2025-04-02', DUTY, '2025-09-09'), ('2025-05-13', DUTY, '2025-06-20'),
                                         ('2025-05-14', DUTY + '/1', '2025-09-09')):
                with self.subTest((meets, agreed_on)):
                    records = [partnership(area, agreed_on, due, step), meet(area, '2025-05-13')]
                    self.assertEqual(year_rows(area, records, '2025-06-01'), [(due, 'Due')])
                    self.assertEqual(overdue(area, records, '2025-10-02'), [due])
                    self.assertNotIn(due, overdue(area, [*records, meet(area, due)], '2025-10-02'))

    def test_an_extra_meeting_does_not_remove_a_date_to_come(self):
        area = AREAS['quarterly']
        records = [partnership(area, '2025-04-02', '2025-05-13'), meet(area, '2025-05-06')]
        self.assertEqual(year_rows(area, records, '2025-05-13'), [('2025-05-13', 'Due')])
        self.assertEqual(overdue(area, records, '2025-05-14'), [])

    def test_a_meeting_that_was_brought_forward_can_be_recorded(self):
        area = AREAS['quarterly']
        for is_saved, entered in itertools.product((False, True), ('2025-04-22', '2025-04-24')):
            record, meeting = partnership(area, '2025-04-02', '2025-05-13'), meet(area, '2025-04-22')
            if is_saved:
                record.update_from(meeting)
            record.add('duty-done', at=entered, duty=DUTY)
            self.assertEqual(overdue(area, [record, meeting], '2025-06-01'), [], (is_saved, entered))

    def test_an_entry_on_a_date_that_was_agreed_after_a_meeting_is_for_the_next_one(self):
        for meets, area in AREAS.items():
            for due, entered, expected in (('2025-05-13', '2025-05-13', []),
                                           ('2025-06-20', '2025-05-06', ['2025-06-20']),
                                           ('2025-06-20', '2025-05-09', ['2025-06-20'])):
                record = partnership(area, '2025-05-08', due)
                record.add('duty-done', at=entered, duty=DUTY)
                records = [record, meet(area, '2025-05-06')]
                self.assertEqual(overdue(area, records, '2025-06-25'), expected, (meets, entered))

    def test_an_entry_for_a_meeting_keeps_the_date_that_was_agreed_at_or_after_it(self):
        for meets, area in AREAS.items():
            for agreed_on, step, entered in (
                    *itertools.product(['2025-05-06'], (DUTY, DUTY + '/1'), ('2025-05-06', '2025-05-09')),
                    ('2025-05-08', DUTY + '/1', '2025-05-09')):
                with self.subTest((meets, agreed_on, step, entered)):
                    record = partnership(area, agreed_on, '2025-06-20', step)
                    record.add('duty-done', at=entered, duty=DUTY)
                    records = [record, meet(area, '2025-05-06')]
                    self.assertEqual(overdue(area, records, '2025-06-25'), ['2025-06-20'])
                    self.assertEqual(overdue(area, [*records, meet(area, '2025-06-20')], '2025-06-25'), [])
                    record.add('duty-done', at='2025-06-20', duty=DUTY)
                    self.assertEqual(overdue(area, records, '2025-06-25'), [])

    def test_the_next_date_can_be_agreed_at_a_meeting_that_has_no_record(self):
        for (meets, area), is_agreed_first in itertools.product(AREAS.items(), (False, True)):
            record = partnership(area, '2025-05-06' if is_agreed_first else None, '2025-06-20')
            entry = record.add('duty-done', at='2025-05-06', duty=DUTY)
            if not is_agreed_first:
                record.add('redated', at='2025-05-06', step=DUTY, due='2025-06-20', reason='Agreed by the partners')
            self.assertEqual(overdue(area, [record], '2025-06-25'), ['2025-06-20'], meets)
            record.retract(entry, 'It was cancelled')
            self.assertEqual(overdue(area, [record], '2025-06-25'), ['2025-06-20'], meets)

    def test_a_date_that_was_moved_again_does_not_take_the_entry(self):
        for meets, area in AREAS.items():
            record = partnership(area, '2025-05-07', '2025-05-13')
            record.add('redated', at='2025-05-09', step=DUTY, due='2025-06-20', reason='The chair is away')
            record.add('duty-done', at='2025-05-14', duty=DUTY)
            self.assertEqual(overdue(area, [record, meet(area, '2025-05-06')], '2025-06-25'), ['2025-06-20'], meets)

    def test_the_last_agreement_counts_whichever_round_it_names(self):
        for (meets, area), agreed_on, first, second in itertools.product(
                AREAS.items(), ('2025-05-06', '2025-05-20'), (DUTY, DUTY + '/1'), (DUTY, DUTY + '/1', DUTY + '/2')):
            with self.subTest((meets, agreed_on, first, second)):
                record = partnership(area, '2025-05-06', '2025-06-20', first)
                record.add('duty-done', at='2025-05-06', duty=DUTY)
                record.add('redated', at=agreed_on, step=second, due='2025-06-27', reason='The chair is away')
                for others in [], [meet(area, '2025-05-06')]:
                    self.assertEqual(overdue(area, [record, *others], '2025-06-25'), [])
                    self.assertEqual(overdue(area, [record, *others], '2025-06-29'), ['2025-06-27'])

    def test_an_entry_on_the_day_of_a_meeting_is_not_for_an_earlier_one(self):
        register = b'Group,Meeting date,Agency,Attended\nExecutive,20/05/2025,Police,Present\n'
        for meets, area in AREAS.items():
            record = partnership(area, '2025-05-06', '2025-05-27')
            record.add('duty-done', at='2025-05-20', duty=DUTY)
            first, second = meet(area, '2025-05-06'), meet(area, '2025-05-20')
            for others in (first, second), (second, first):
                self.assertEqual(overdue(area, [record, *others], '2025-06-01'), [], meets)
            self.assertNotIn(('2025-05-27', 'Overdue'), year_rows(area, [record, first, register], '2025-06-01'))

    def test_a_second_entry_is_for_another_meeting(self):
        area = AREAS['quarterly']
        record = partnership(area)
        for day in '2025-06-27', '2025-07-03':
            record.add('duty-done', at=day, duty=DUTY)
        for others in [], [meet(area, '2025-06-27')]:
            self.assertEqual(overdue(area, [record, *others], '2025-10-05'), [])
            self.assertEqual(overdue(area, [record, *others], '2026-01-05'), ['2025-12-31'])

    def test_only_a_meeting_that_the_group_held_counts(self):
        area = AREAS[None]
        planned, cancelled = area.create('meeting', 'M1'), area.create('meeting', 'M2')
        for record in planned, cancelled:
            record.add('planned', at='2025-04-02', body='executive', date='2025-05-13')
        cancelled.add('cancelled', at='2025-05-12')
        for other in planned, cancelled, meet(area, '2025-05-13', 'quality-assurance'):
            records = [partnership(area, '2025-04-02', '2025-05-13'), other]
            self.assertEqual(overdue(area, records, '2025-06-01'), ['2025-05-13'], other.id)

    def test_a_register_counts_too(self):
        area = AREAS[None]
        for held, mark, expected in (('13/05/2025', 'Present', []), ('10/04/2025', 'Present', ['2025-05-13']),
                                     ('13/05/2025', 'Apologies', ['2025-05-13'])):
            register = f'Group,Meeting date,Agency,Attended\nExecutive,{held},Police,{mark}\n'.encode()
            rows = year_rows(area, [partnership(area, '2025-04-02', '2025-05-13'), register], '2025-06-01')
            self.assertEqual(([due for due, note in rows if note == 'Overdue'], len(rows)), (expected, 1))

    def test_an_update_is_stored_once_and_follows_its_meeting(self):
        area = AREAS[None]
        record, meeting = partnership(area, '2025-04-02', '2025-05-13'), meet(area, '2025-05-13')
        self.assertEqual([len(record.update_from(meeting).rows) for _ in range(2)], [1, 0])
        self.assertEqual(overdue(area, [record], '2025-06-01'), [])
        meeting.correct('e1', 'Mistyped', at='2025-04-10')
        self.assertEqual(overdue(area, [record, meeting], '2025-06-01'), ['2025-05-13'])


class Year(unittest.TestCase):
    def test_each_duty_is_listed_once(self):
        for meets, area in AREAS.items():
            meeting = meet(area, '2025-05-13')
            alone = [row['duty'] for row in area.year([meeting]).table('duties', on='2025-06-01')]
            both = [row['duty'] for row in area.year([meeting, partnership(area)]).table('duties', on='2025-06-01')]
            self.assertIn(NAME, both)
            self.assertEqual(sorted(both), sorted({*alone, *both}), meets)

    def test_a_record_with_no_dates_changes_nothing(self):
        """The missed dates come before the next one."""
        for meets, expected in (('quarterly', ['2025-09-30', '2025-12-31']), ('twice a year', ['2026-03-31']),
                                ('every 2 months', ['2025-07-13', '2025-09-13', '2025-11-13'])):
            area = AREAS[meets]
            for others in [], [partnership(area)]:
                records = [meet(area, '2025-05-13'), *others]
                self.assertEqual([due for due, _ in year_rows(area, records, '2025-10-02')], expected, meets)
                self.assertEqual(overdue(area, records, '2025-10-02'), [])

    def test_a_meeting_in_both_records_counts_once(self):
        area = AREAS['twice a year']
        for entered in '2025-05-13', '2025-05-14', '2025-05-27':
            record = partnership(area)
            record.add('duty-done', at=entered, duty=DUTY)
            records = [record, meet(area, '2025-05-13')]
            self.assertEqual(year_rows(area, records, '2025-12-01'), [('2026-03-31', 'Due')], entered)
            self.assertEqual(year_rows(area, [*records, meet(area, '2025-11-11')], '2025-12-01'),
                             [('2027-03-31', 'Later')], entered)

    def test_a_late_entry_does_not_hide_a_missed_meeting(self):
        area = AREAS['twice a year']
        record = partnership(area)
        record.add('duty-done', at='2025-04-02', duty=DUTY)
        self.assertIn('2026-03-31',
                      [due for due, _ in year_rows(area, [record, meet(area, '2025-04-01')], '2026-05-01')])

    def test_a_late_entry_counts_in_the_period_of_its_meeting(self):
        for meets, first, held, entered, on, expected in (
                ('twice a year', '2025-06-03', '2026-03-27', '2026-04-03', '2026-04-10', []),
                ('quarterly', None, '2025-06-27', '2025-07-03', '2025-10-05', ['2025-09-30'])):
            for is_saved in False, True:
                area = AREAS[meets]
                record, meeting = partnership(area), meet(area, held)
                for day in filter(None, (first, entered)):
                    record.add('duty-done', at=day, duty=DUTY)
                if is_saved:
                    record.update_from(meeting)
                self.assertEqual(overdue(area, [record, meeting], on), expected, (meets, is_saved))

    def test_the_report_keeps_its_due_date(self):
        area = AREAS[None]
        done = partnership(area)
        done.add('duty-done', at='2026-05-01', duty='yearly-report')
        for others in [], [partnership(area)], [done]:
            answer = area.report([meet(area, '2025-05-13'), *others], year='2025-26').answer
            self.assertEqual(str(answer['due']), '2026-09-30')


if __name__ == '__main__':
    unittest.main()

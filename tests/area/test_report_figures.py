# SPDX-License-Identifier: LGPL-2.1-or-later
"""The yearly report publishes only the figures that the stored records show."""
import csv
import io
import pathlib
import tempfile
import unittest

import safeguard

AREA = safeguard.Area.open('rutland', now='2026-06-01')
PARTNERS = ('local-authority', 'health', 'police')
QUARTERS = ('2025-05-13', '2025-08-12', '2025-11-11', '2026-02-10')
OWN_NAMES = ('Rutland Safeguarding Children Partnership', 'rutland safeguarding partnership', 'Rutland SCP', 'RSCP',
             'LSCP', 'The Partnership', 'Safeguarding Children Partnership', 'RSCP Business Unit', 'Business Unit',
             'Rutland Safeguarding Children Partnership (RSCP)', 'Rutland Safeguarding Children Board',
             'Leicestershire & Rutland Safeguarding Children Partnership')
OTHER_NAMES = ('Leicestershire Partnership NHS Trust', 'Rutland Safeguarding Adults Board',
               'Rutland Community Safety Partnership', 'Elm Academy')


def meet(ref, day, agencies=PARTNERS, area=AREA, body='executive'):
    record = area.create('meeting', ref)
    record.add('opened', at=day, body=body)
    for agency in agencies:
        record.add('attended', person=f'Member for {agency}', agency=agency)
    return record


def report(*records, year='2025-26'):
    return safeguard.Report(list(records), year=year)


def open_with(overlay):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'own.yaml')
        path.write_text('safeguard-pack: 1\nid: own\noverlays: rutland\nin-force: {from: 2025-04-01}\n' + overlay)
        return safeguard.Area.open('rutland', now='2026-06-01', packs=[path])


class Actions(unittest.TestCase):
    ON_TIME, LATE, UNKNOWN = (1, 1, 0), (0, 1, 0), (0, 0, 1)

    def minutes(self, *reviews):
        """An action that is due on 31 July, and a later meeting for each review of it."""
        records = [meet('M0', '2025-05-13')]
        records[0].add('action-agreed', action='A1', what='Share the data', owner='police', due='2025-07-31')
        for day, fields in reviews:
            records.append(meet(f'M{len(records)}', day))
            records[-1].add('action-reviewed', meeting='m0', action='a1', **{'status': 'completed', **fields})
        return records

    def timing(self, *records):
        total = list(report(*records).table('actions_by_source'))[-1]
        self.assertEqual(total['done'], 1)
        return total['done_in_time'], total['done_with_a_due_day'], total.get('done_timing_unknown', 0)

    def test_what_minutes_show(self):
        still_open = {'status': 'open'}
        for reviews, expected in (
                ([('2025-07-31', {})], self.ON_TIME),
                ([('2025-08-01', {})], self.UNKNOWN),
                ([('2025-09-09', {}), ('2025-11-11', {})], self.UNKNOWN),
                ([('2025-09-09', {'completed_on': '2025-07-31'})], self.ON_TIME),
                ([('2025-09-09', {'completed_on': '2025-08-01'})], self.LATE),
                ([('2025-09-09', {'completed_on': '2025-09-09'})], self.LATE),
                ([('2025-07-31', still_open), ('2025-09-09', {})], self.UNKNOWN),
                ([('2025-08-01', still_open), ('2025-09-09', {})], self.LATE),
                ([('2025-08-12', {**still_open, 'due': '2025-08-31'}), ('2025-09-09', {})], self.UNKNOWN),
                ([('2025-08-12', {**still_open, 'due': '2025-09-30'}), ('2025-09-09', {})], self.ON_TIME),
                ([('2025-07-01', {}), ('2025-08-12', still_open), ('2025-09-09', {})], self.LATE)):
            records = self.minutes(*reviews)
            with self.subTest(reviews):
                self.assertEqual(self.timing(*records), expected)
                self.assertEqual(self.timing(*reversed(records)), expected)

    def test_the_actions_own_record_gives_the_date(self):
        for day, expected in ('2025-07-20', self.ON_TIME), ('2025-08-20', self.LATE), ('2025-09-09', self.LATE):
            first, second = self.minutes(('2025-09-09', {}))
            first.add('action-completed', at=day, action='A1')
            self.assertEqual(self.timing(first, second), expected, day)

    def test_a_saved_update_is_still_only_a_report(self):
        first, second = self.minutes(('2025-09-09', {}))
        first.update_from(second)
        self.assertEqual([self.timing(first, second), self.timing(first)], [self.UNKNOWN] * 2)

    def test_signing_off_gives_no_date_of_completion(self):
        first, = self.minutes()
        first.add('action-signed-off', at='2025-09-09', action='A1')
        self.assertEqual(self.timing(first), self.UNKNOWN)

    def test_the_page_says_how_many_were_left_out(self):
        first, second = self.minutes(('2025-09-09', {}))
        for ref, done in ('A2', '2025-07-01'), ('A3', '2025-08-01'):
            first.add('action-agreed', at='2025-05-13', action=ref, what='Write', owner='police', due='2025-07-31')
            first.add('action-completed', at=done, action=ref)
        page = report(first, second).to_html()
        self.assertRegex(page, r'Of the 2 completed actions[^.]* 1 was on time \(50%\)')
        self.assertIn('leave out 1 completed action,', page)
        self.assertIn('Completed on time or late', page)
        self.assertNotIn('Completed on time or late', report(first).to_html())

    def test_the_files_keep_their_headings(self):
        first, second = self.minutes(('2025-09-09', {}))
        for name in 'actions_by_source', 'actions_by_priority':
            usual, extended = (next(csv.reader(io.StringIO(report(*records).to_csv()[name])))
                               for records in ([first], [first, second]))
            self.assertEqual(extended[:-1], usual)


class Reserve(unittest.TestCase):
    def fund(self, day='2025-04-01', **fields):
        record = AREA.create('fund', 'fund')
        record.add('reserve-added', at=day, reserve='review-reserve', pounds=30_000, **fields)
        record.add('received', at='2025-05-01', from_='health', pounds=60_000)
        record.add('spent', at='2025-06-01', heading='staffing', pounds=50_000)
        return record

    def pounds(self, record, year='2025-26'):
        """At the start, from the balance, new money, drawn, and at the end."""
        return [row['amount'] // 100 for row in report(record, year=year).table('reserve')]

    def test_only_the_first_day_of_the_records_opens_it(self):
        for day, fields, expected in (('2025-04-01', {'from_balance': False}, [30_000, 0, 0, 0, 30_000]),
                                      ('2025-04-01', {}, [30_000, 0, 0, 0, 30_000]),
                                      ('2025-03-31', {'from_balance': False}, [30_000, 0, 0, 0, 30_000]),
                                      ('2025-04-02', {'from_balance': False}, [0, 0, 30_000, 0, 30_000]),
                                      ('2025-04-01', {'from_balance': True}, [0, 30_000, 0, 0, 30_000])):
            self.assertEqual(self.pounds(self.fund(day, **fields)), expected, (day, fields))

    def test_what_may_come_before_the_first_year(self):
        for kind, fields, opening in (('carried-forward', {'year': '2024-25'}, 30_000),
                                      ('pledged', {'from_': 'police', 'year': '2025-26'}, 30_000),
                                      ('received', {'from_': 'police', 'year': '2025-26'}, 30_000),
                                      ('received', {'from_': 'police'}, 0),
                                      ('spent', {'heading': 'staffing'}, 0)):
            record = self.fund(from_balance=False)
            record.add(kind, at='2025-03-20', pounds=100, **fields)
            self.assertEqual(self.pounds(record), [opening, 0, 30_000 - opening, 0, 30_000], kind)

    def test_later_years_and_the_balance(self):
        record = self.fund(from_balance=False)
        record.add('reserve-drawn', at='2025-09-01', reserve='review-reserve', pounds=4_000)
        record.add('reserve-added', at='2026-04-01', reserve='review-reserve', pounds=1_000, from_balance=False)
        self.assertEqual(self.pounds(record), [30_000, 0, 0, 4_000, 26_000])
        self.assertEqual(self.pounds(record, '2026-27'), [26_000, 0, 1_000, 0, 27_000])
        self.assertEqual(record.evaluate('2026-03-31').fund.balance, 1_400_000)

    def test_a_corrected_amount(self):
        record = self.fund(from_balance=False)
        record.add('corrected', at='2025-07-01', entry='e1', pounds=28_000, reason='Mistyped')
        self.assertEqual(self.pounds(record), [28_000, 0, 0, 0, 28_000])


class Attendance(unittest.TestCase):
    """The police come to one meeting of four, so the partners fill 9 of 12 places."""

    def meetings(self, area=AREA, kind='attended', **fields):
        records = [meet(f'M{i}', day, PARTNERS[:2] if i else PARTNERS, area) for i, day in enumerate(QUARTERS)]
        for record in records:
            record.add(kind, person='Attendee A', **fields)
        return records

    def published(self, *records):
        return list(csv.reader(io.StringIO(report(*records).to_csv()['attendance'])))

    def register(self, name):
        rows = [f'Executive,{day},{agency},{"Absent" if i and agency == "Police" else "Present"}\n'
                for i, day in enumerate(QUARTERS) for agency in ('Council', 'Health', 'Police', name)]
        return ('Group,Meeting date,Agency,Attended\n' + ''.join(rows)).encode()

    def test_staff_are_not_an_agency(self):
        for name in OWN_NAMES:
            for records in (self.meetings(agency=name), self.meetings(agency=name, role='Chair'),
                            self.meetings(kind='apologies', agency=name), [self.register(name)]):
                with self.subTest(name):
                    rows = self.published(*records)
                    self.assertEqual((len(rows), rows[-1]), (5, ['Total', '9', '12', '75', 'no']))

    def test_a_similar_name_is_still_an_agency(self):
        for name in OTHER_NAMES:
            for records in self.meetings(agency=name), [self.register(name)]:
                with self.subTest(name):
                    self.assertEqual(self.published(*records)[-1], ['Total', '13', '16', '81', 'no'])

    def test_a_name_from_an_overlay(self):
        area = open_with('partnership: Keeping Rutland Safe Partnership\n')
        for name in 'Keeping Rutland Safe Partnership', 'KRSP':
            rows = area.report(self.meetings(area, agency=name), year='2025-26').table('attendance')
            self.assertEqual(list(rows)[-1]['percent'], 75, name)

    def test_staff_do_not_make_up_a_quorum_of_agencies(self):
        area = open_with('governance: {bodies: {executive: {quorum: 3 agencies}}}\n')
        for third, expected in ('police', 'yes'), (OWN_NAMES[0], 'no'):
            record = meet('M1', QUARTERS[0], (*PARTNERS[:2], third), area)
            self.assertEqual([row['quorate'] for row in area.year([record]).table('meetings', on='2025-06-01')],
                             [expected])

    def test_the_file_marks_provisional_figures(self):
        rows = self.published(*self.meetings(role='Chair'))
        self.assertEqual(rows[0], ['Agency', 'Meetings attended', 'Meetings expected', 'Attendance', 'Provisional'])
        self.assertEqual([row[-1] for row in rows[1:]], ['yes'] * 4)


if __name__ == '__main__':
    unittest.main()

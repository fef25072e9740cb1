# SPDX-License-Identifier: LGPL-2.1-or-later
"""Times and corrections that someone gave count, but never let an entry answer a report that it did not know of."""
import itertools
import unittest

from safeguard import Area, Error

DAY = '2026-03-02'


def open_steps(case):
    return {item.id.split('@')[0] for item in case.evaluate().checklist if str(item.state) in ('due', 'overdue')}


def on_plan():
    case = Area.open('leeds', now=f'{DAY}T18:00').create('concern')
    case.add('facts', at='2026-01-05', record_keeper='social-worker', age=7, neglect=True)
    for day, events in (('01-05', 'referral-received referral-decided child-seen'),
                        ('01-20', 'assessment-completed child-in-need-plan-began'), ('02-20', 'child-seen')):
        for event in events.split():
            case.add(event, at=f'2026-{day}')
    return case


def enter(*entries):
    case = on_plan()
    for event, time, fields in entries:
        case.add(event, **({'at': f'{DAY}T{time}'} if time else {}), **fields)
    return case


class GivenTimes(unittest.TestCase):
    def test_a_mornings_closure_does_not_end_the_afternoons_referral(self):
        closure, referral = ('case-closed', '10:00', {}), ('referral-received', '15:00', {})
        self.assertIn('assessment', open_steps(enter(referral, closure)))
        self.assertEqual(open_steps(enter(referral, closure)), open_steps(enter(closure, referral)))

    def test_a_referral_does_not_move_behind_a_closure(self):
        self.assertIn('assessment', open_steps(enter(('case-closed', '15:00', {}), ('referral-received', '10:00', {}))))

    def test_a_report_does_not_move_behind_the_end_of_danger(self):
        case = enter(('immediate-danger-ended', '15:00', {}), ('facts', '10:00', {'immediate_danger': True}))
        self.assertTrue(case.evaluate().summary.danger)

    def test_the_time_of_entry_is_not_a_given_time(self):
        for time, is_open in ('15:00', False), (None, True):
            steps = open_steps(enter(('case-closed', time, {}), ('child-in-need-plan-began', '10:00', {})))
            self.assertEqual('need-plan-visit' in steps, is_open)


class Imports(unittest.TestCase):
    AREA = Area.open('rutland', now='2026-06-04T02:00')
    ROWS = [{'type': kind, 'id': f'row-{number}', 'at': at, 'recorded': at, **fields}
            for number, (at, kind, fields) in enumerate([
                ('2026-06-01T08:20:00Z', 'facts', {'record-keeper': 'social-worker', 'age': 9, 'abuse': 'yes'}),
                ('2026-06-01T08:30:00Z', 'referral-received', {}), ('2026-06-01T14:00:00Z', 'referral-decided', {}),
                ('2026-06-02T09:00:00Z', 'strategy-discussion', {})])]

    def order(self, rows):
        return [event.id for event in self.AREA.import_record('concern', list(rows)).events]

    def test_rows_that_say_when_they_were_recorded_can_be_in_any_order(self):
        for rows in itertools.permutations(self.ROWS):
            self.assertEqual(self.order(rows), [row['id'] for row in self.ROWS])

    def test_a_report_stays_behind_a_decision_that_was_recorded_first(self):
        late = {'type': 'facts', 'id': 'late', 'at': '2026-06-01', 'recorded': '2026-06-03', 'sexual-abuse': 'yes'}
        self.assertEqual(self.order([late, *self.ROWS])[-1], 'late')

    def test_an_error_gives_the_position_in_the_list(self):
        with self.assertRaises(Error) as caught:
            self.order([self.ROWS[3] | {'enquiry': 'perhaps'}, *self.ROWS[:3]])
        self.assertEqual(caught.exception.path, 'events[0].enquiry')

    def test_midnight_is_a_date_in_any_zone_and_season(self):
        for day, zone in itertools.product(('2026-01-13', '2026-06-02'), ('Z', '+01:00', '-05:00', '')):
            case = self.AREA.create('concern')
            case.add('referral-received', at=f'{day}T00:00:00{zone}')
            self.assertEqual(str(case.events[0].at), day)


class CorrectedCovers(unittest.TestCase):
    def name_late_report(self, day):
        case = Area.open('rutland', now='2026-06-04T10:00').create('concern')
        case.add('facts', at='2026-06-01', record_keeper='social-worker', date_of_birth='2017-03-04')
        for event in 'referral-received', 'referral-decided':
            case.add(event, at='2026-06-01')
        decision = case.add('strategy-discussion', at='2026-06-02', enquiry=True)
        report = case.add('facts', at=day, abuse=True)
        self.assertTrue(self.needs_discussion(case))
        notices = set(case.evaluate().summary.notices)
        case.correct(decision, 'It was about this report', covers=[report])
        return case, decision, report, set(case.evaluate().summary.notices) - notices

    def needs_discussion(self, case):
        return any(item.act == 'strategy-discussion' and str(item.state) in ('due', 'overdue')
                   for item in case.evaluate().checklist)

    def test_a_report_from_an_earlier_date_is_answered(self):
        case, _, report, notices = self.name_late_report('2026-06-01')
        self.assertEqual((self.needs_discussion(case), notices), (False, set()))
        case.correct(report, 'More was disclosed', sexual_abuse=True)
        self.assertTrue(self.needs_discussion(case))

    def test_a_report_from_the_same_date_gets_a_notice_until_it_is_answered(self):
        case, decision, report, notices = self.name_late_report('2026-06-02')
        self.assertEqual((self.needs_discussion(case), len(notices)), (True, 1))
        case.retract(decision, 'Entered too early')
        case.add('strategy-discussion', at='2026-06-02', enquiry=True, covers=[report])
        self.assertEqual((self.needs_discussion(case), notices & set(case.evaluate().summary.notices)), (False, set()))

    def test_a_later_report_is_not_answered(self):
        self.assertTrue(self.needs_discussion(self.name_late_report('2026-06-03')[0]))


if __name__ == '__main__':
    unittest.main()

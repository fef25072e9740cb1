# SPDX-License-Identifier: LGPL-2.1-or-later
"""A booking changes words and adds a calendar event. It never moves or hides a due date."""
import json
import re
import tempfile
import unittest
from pathlib import Path

import safeguard

NOW = '2026-10-15T12:00'
AREA = safeguard.Area.open('leeds', now=NOW)
CONFERENCE = 'initial-conference'  # It is due on 27 October, 15 working days after the strategy discussion.


def before_conference(keeper='safeguarding-lead'):
    record = AREA.create('concern', 'R1')
    record.add('facts', at='2026-10-05', record_keeper=keeper, age=9, child_told=True)
    record.add('referral-received' if keeper == 'social-worker' else 'referral-sent', at='2026-10-05')
    record.add('strategy-discussion', at='2026-10-06', enquiry=True)
    record.add('section-47-enquiry-completed', at='2026-10-14', conference=True)
    return record


def book(record, when, step=CONFERENCE, **fields):
    return record.add('step-booked', {'step': step, 'for': when, 'at': '2026-10-15', **fields})


def find(result, id_):
    return next(item for item in result.checklist if item.id == id_)


def deadlines(result):
    return {(item.id, item.due, item.state, item.urgency) for item in result.checklist if item.due}


def booked_events(record, **options):
    """Returns the start and the status of each booking in the calendar, by its UID."""
    text = safeguard.Door().ask('diary', inputs=[json.loads(record.to_json())], at=NOW, today=NOW[:10], icalendar=True,
                                **options)['icalendar']
    events = [dict(re.findall(r'^([A-Z]+)[^:\n]*:(.*?)\r?$', part.split('BEGIN:VALARM')[0], re.M))
              for part in text.split('BEGIN:VEVENT')[1:]]
    return {event['UID']: (event['DTSTART'], event.get('STATUS') == 'CANCELLED')
            for event in events if 'booked' in event['SUMMARY'].lower()}


class BookingsTest(unittest.TestCase):
    def test_no_deadline_moves(self):
        for keeper in 'safeguarding-lead', 'social-worker':
            for when, is_late in ('2026-10-27', False), ('2026-10-28', True), ('2027-10-20', True):
                with self.subTest(keeper, when=when):
                    plain, record = before_conference(keeper), before_conference(keeper)
                    book(record, when)
                    for day in '2026-10-15', '2026-10-29', '2026-12-01':
                        self.assertEqual(deadlines(record.evaluate(day)), deadlines(plain.evaluate(day)))
                    self.assertEqual(any('after the due date' in notice
                                         for notice in record.evaluate().summary.notices), is_late)

    def test_the_step_gives_the_time_and_later_asks_what_happened(self):
        record = before_conference()
        book(record, '2026-10-23T10:30')
        self.assertRegex(str(record.evaluate().summary), 'Booked for Fri 23 Oct 2026.*10:30')
        self.assertIn('Record what happened', str(record.evaluate('2026-10-26').summary))
        record.add('initial-conference-held', at='2026-10-15', plan=True)
        self.assertEqual(find(record.evaluate(), CONFERENCE).state, 'done')

    def test_the_form_offers_only_meetings_and_visits(self):
        result = before_conference('social-worker').evaluate()
        schema = next(step.schema for step in result.next_steps if step.act == 'step-booked')
        offered = [choice['enum'][0] for choice in schema['properties']['step']['oneOf']]
        self.assertIn(CONFERENCE, offered)
        self.assertLessEqual({find(result, id_).act for id_ in offered},
                             {'initial-conference-held', 'child-seen', 'strategy-discussion'})
        self.assertIn('for', schema['required'])

    def test_a_booking_needs_a_date_and_a_step(self):
        record = before_conference()
        with self.assertRaises(safeguard.Error):
            record.add('step-booked', step=CONFERENCE)
        entry = book(record, '2026-10-23', step='child-found-or-returned')
        self.assertIn(f'entry {entry} has no effect', str(record.evaluate().summary))

    def test_the_calendar_follows_the_booking(self):
        record = before_conference()
        first = book(record, '2026-10-23T10:30')
        (uid, event), = booked_events(record).items()
        self.assertEqual(event, ('20261023T093000Z', False))
        self.assertEqual(booked_events(record, owner='school'), {uid: event})
        record.correct(first, 'Typing mistake', {'for': '2026-10-22'})
        self.assertEqual(booked_events(record), {uid: ('20261022', False)})
        second = book(record, '2026-10-26')
        self.assertEqual(sorted(booked_events(record).values()), [('20261022', True), ('20261026', False)])
        record.retract(second, 'Wrong record')
        self.assertEqual(sorted(booked_events(record).values()), [('20261022', False), ('20261026', True)])
        record.add('step-booked', step=CONFERENCE, cancelled=True)
        self.assertEqual(booked_events(record)[uid], ('20261022', True))

    def test_work_that_starts_after_a_refusal_inherits_no_booking(self):
        for is_refused in False, True:
            record = AREA.create('concern')
            record.add('facts', at='2026-10-05', record_keeper='social-worker', age=9)
            record.add('referral-received', at='2026-10-05')
            book(record, '2026-10-23', step='initial-conference-held', at='2026-10-06')
            if is_refused:
                record.add('no-further-action', at='2026-10-07')
            record.add('referral-received', at='2026-10-12')
            record.add('strategy-discussion', at='2026-10-13', enquiry=True)
            self.assertEqual('Booked for' in find(record.evaluate(), CONFERENCE).to_do_label, not is_refused)

    def test_a_meeting_does_not_use_up_the_booking_that_it_makes_for_the_next(self):
        for held, is_booked in ('2026-10-14', True), ('2026-10-15', False):
            record = AREA.create('concern')
            record.add('facts', at='2026-09-01', record_keeper='social-worker', age=9)
            record.add('child-in-need-plan-began', at='2026-09-01')
            book(record, '2026-12-11', step='child-in-need-review-held', at='2026-10-14')
            record.add('child-in-need-review-held', at=held)
            review, = (item for item in record.evaluate().checklist
                       if item.act == 'child-in-need-review-held' and item.state == 'due')
            self.assertEqual('Booked for' in review.to_do_label, is_booked, held)

    def test_a_booking_can_miss_a_deadline_by_an_hour(self):
        """The return home interview is due within 72 hours."""
        for when, is_late in ('2026-10-17T09:00', False), ('2026-10-17T11:00', True):
            record = AREA.create('concern')
            record.add('facts', at='2026-10-13', record_keeper='social-worker', age=14)
            record.add('went-missing', at='2026-10-13T20:00')
            record.add('child-found-or-returned', at='2026-10-14T10:00')
            book(record, when, step='return-home-interview-held')
            self.assertEqual(any('after the due date' in notice for notice in record.evaluate().summary.notices),
                             is_late, when)

    def test_a_booking_adds_no_row(self):
        record = before_conference('social-worker')
        before = [(row['checklist_id'], row['due']) for row in AREA.list_due([record])]
        book(record, '2026-10-23')
        self.assertTrue(before)
        self.assertEqual([(row['checklist_id'], row['due']) for row in AREA.list_due([record])], before)

    def test_a_referral_leaves_out_the_warning(self):
        record = before_conference()
        book(record, '2026-11-20')
        record.add('facts', at='2026-10-15', unexplained_injury=True)
        self.assertIn('after the due date', str(record.evaluate().summary))
        page = record.document('referral', 'html').decode()
        self.assertIn('R1', page)
        self.assertNotIn('after the due date', page)

    def test_erasing_an_entry_erases_the_bookings_for_its_steps(self):
        record = AREA.create('concern')
        record.add('facts', at='2026-10-01', record_keeper='social-worker', age=9)
        start = record.add('child-in-need-plan-began', at='2026-10-01')
        book(record, '2026-12-11', step=f'need-plan-review@{start}')
        self.assertIn('Booked for', find(record.evaluate(), f'need-plan-review@{start}').to_do_label)
        record.erase(start, 'Wrong child')
        self.assertNotIn('2026-12-11', record.to_json())

    def test_a_process_can_book_its_meeting(self):
        record = AREA.create('process')
        record.add('opened', at='2026-10-12', process='marac')
        for _ in range(5):
            item = next(item for item in record.evaluate().checklist if item.state in ('due', 'overdue'))
            if item.act == 'marac-held':
                break
            record.add(item.act, {**item.fields, 'at': '2026-10-12'})
        book(record, '2026-10-20', step='marac-held')
        self.assertIn('Booked for Tue 20 Oct 2026', find(record.evaluate(), item.id).to_do_label)
        self.assertEqual(list(booked_events(record).values()), [('20261020', False)])

    def test_an_area_can_make_its_own_meeting_bookable(self):
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, 'own.yaml')
            path.write_text(json.dumps({
                'safeguard-pack': 1, 'id': 'own', 'overlays': 'leeds', 'in-force': {'from': '2026-01-01'},
                'casework': {'events': {'family-meeting-held': {'name': 'Family meeting held'}},
                             'steps': {'family-meeting': {'starts': ['early-help-began'],
                                                          'do': 'Hold the family meeting.',
                                                          'act': 'family-meeting-held'}}},
                'task-outcomes': {'concern': {'family-meeting': ['step-booked']}}}))
            record = safeguard.Area.open('leeds', packs=[str(path)], now=NOW).create('concern')
        start = record.add('early-help-began', at='2026-10-12')
        book(record, '2026-10-20', step='family-meeting-held')
        self.assertIn('Booked for Tue 20 Oct 2026', find(record.evaluate(), f'family-meeting@{start}').to_do_label)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Two successive calendars are read with python-icalendar and merged as RFC 5546 says. The later one must win."""
import itertools
import json
import unittest
from datetime import date

import icalendar
import safeguard

NOW = '2026-10-07T12:00'
AREA = safeguard.Area.open('leeds', now=NOW)


def export(record, stamp):
    records = [json.loads(record.to_json())]
    return safeguard.Door([]).ask('diary', inputs=records, at=NOW, stamp=stamp, icalendar=True)['icalendar']


def merge(calendars):
    """An event replaces one with the same UID only if its SEQUENCE is higher (section 2.1.5)."""
    kept = {}
    for calendar in calendars:
        for event in icalendar.Calendar.from_ical(calendar).walk('VEVENT'):
            if event['UID'] not in kept or event['SEQUENCE'] > kept[event['UID']]['SEQUENCE']:
                kept[event['UID']] = event
    return {(str(event['SUMMARY']), event['DTSTART'].dt) for event in kept.values() if event['STATUS'] != 'CANCELLED'}


class SuccessiveCalendars(unittest.TestCase):
    def test_the_later_calendar_wins_in_either_order(self):
        record = AREA.create('concern', 'c-1')
        record.add('facts', at='2026-10-02', record_keeper='social-worker', age=9, immediate_danger=False)
        record.add('referral-received', at='2026-10-05')
        record.add('referral-decided', at='2026-10-06')
        first = export(record, '2026-10-07T11:00:10.250Z')
        record.correct('e2', 'Wrong date', at='2026-10-02')
        record.add('child-seen', at='2026-10-07', alone=True)
        second = export(record, '2026-10-07T11:00:12.125Z')

        # The assessment is due 45 working days after the referral.
        assessment = 'Complete an assessment (record c-1)'
        self.assertIn((assessment, date(2026, 12, 7)), merge([first]))
        self.assertTrue([title for title, _day in merge([first]) if 'See the child' in title])
        for calendars in itertools.permutations([first, second]):
            events = merge(calendars)
            self.assertEqual(events, merge([second]))
            self.assertEqual([day for title, day in events if title == assessment], [date(2026, 12, 4)])
            self.assertFalse([title for title, _day in events if 'See the child' in title])


if __name__ == '__main__':
    unittest.main()

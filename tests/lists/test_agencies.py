# SPDX-License-Identifier: LGPL-2.1-or-later
"""The agencies that a list can be filtered by, and an agency's own calendar."""
import json
import unittest

from support import DOOR, NOW, action, late_concern, late_incident, make, meeting, read_events


def ask(*records, **options):
    return DOOR.ask('diary', inputs=[json.loads(one.to_json()) for one in records], at=NOW, today=NOW, **options)


def agencies(*records):
    return ask(*records, **{'with-tables': True})['agencies']


def dates(*records, **options):
    """The dates of the calendar's open events, and those of its cancelled ones."""
    events = read_events(ask(*records, icalendar=True, **options)['icalendar'])
    return tuple({event['DTSTART'] for event in events if (event.get('STATUS') == 'CANCELLED') == is_cancelled}
                 for is_cancelled in (False, True))


def two_actions(**fields):
    return meeting('M1', action('A1', owner='police', due='2027-02-01', **fields),
                   action('A2', owner='probation', due='2027-02-02', **fields))


class Agencies(unittest.TestCase):
    def test_each_agency_is_named_once(self):
        owners = ['police', 'The police', 'Kent Police', 'Jo Hill (police)', 'Police and social care', 'All partners',
                  'JH to action', 'Sam Ali (Elm Academy)', 'Elm academy']
        record = meeting('M1', *[action(f'A{number}', owner=owner) for number, owner in enumerate(owners)])
        names = agencies(record, late_incident())
        for word in 'police', 'elm academy':
            self.assertEqual(len([name for name in names if word in name.lower()]), 1, names)
        self.assertNotRegex(' '.join(names), 'Jo Hill|JH|Sam Ali| and social care|partners')
        for name in names:
            self.assertTrue(ask(record, late_incident(), owner=name)['other_owners']['matched'], name)

    def test_a_hidden_owner_stays_hidden(self):
        record = make('concern', 'C1', ('referral-received', {}), action('A1', owner='Jo Hill (Zed Academy)'))
        self.assertTrue(agencies(record))
        self.assertNotRegex(' '.join(agencies(record)), 'Zed|Hill')


class Calendars(unittest.TestCase):
    def test_it_has_only_the_agencys_own_dates(self):
        self.assertLessEqual({'20270201', '20270202'}, dates(two_actions())[0])
        listed, cancelled = dates(two_actions(), owner='police')
        self.assertIn('20270201', listed)
        self.assertNotIn('20270202', listed | cancelled)

    def test_it_leaves_out_a_child_who_is_not_on_the_list(self):
        record = late_concern()
        record.add('referral-decided', at='2026-07-02')
        record.add('child-seen', at='2026-07-03')
        self.assertTrue(all(dates(record)))
        self.assertEqual(dates(record, owner='police'), (set(), set()))

    def test_it_cancels_only_the_agencys_own_dates(self):
        done, retracted = two_actions(), two_actions()
        for reference, event in ('A1', 'e2'), ('A2', 'e3'):
            done.add('action-completed', action=reference)
            retracted.retract(event, 'Entered on the wrong record')
        for record in done, retracted:
            self.assertLessEqual({'20270201', '20270202'}, dates(record)[1])
            self.assertEqual(dates(record, owner='police')[1] & {'20270201', '20270202'}, {'20270201'})

    def test_it_cancels_nothing_in_everyones_last_file(self):
        earlier = ask(two_actions(), icalendar=True)['icalendar']
        listed, cancelled = dates(two_actions(), owner='police', earlier=earlier)
        self.assertIn('20270201', listed)
        self.assertEqual(cancelled, set())

    def test_it_has_a_date_that_agencies_share(self):
        record = late_incident()
        record.add('information-requested', at='2026-12-02', due='2027-02-03', agencies=['probation', 'police'])
        for owner in 'probation', 'police':
            self.assertIn('20270203', dates(record, owner=owner)[0], owner)

    def test_it_has_every_deadline_on_the_agencys_list(self):
        records = [two_actions(), late_incident(), late_concern()]
        for owner in agencies(*records):
            deadlines = {entry['due'][:10].replace('-', '') for entry in ask(*records, owner=owner)['entries']}
            self.assertLessEqual(deadlines, {date[:8] for date in dates(*records, owner=owner)[0]}, owner)


if __name__ == '__main__':
    unittest.main()

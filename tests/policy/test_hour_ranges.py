# SPDX-License-Identifier: LGPL-2.1-or-later
"""A limit in hours that starts on a date with no time is due at the earliest time, and overdue after the latest."""
import json
import pathlib
import tempfile
import unittest

import safeguard

NOW = '2026-12-28T12:00'
LEEDS = safeguard.Area.open('leeds', now=NOW)
OVERLAY = '''
safeguard-pack: 1
id: ours
overlays: slough
in-force: {from: 2025-04-01}
timescales:
  notify-panel: 24 hours
  lado-informed: {limit: 36 hours, starts: allegation-known, met-by: designated-officer-informed}
  wait: {limit: 24 hours, starts: asked, met-by: done, kind: not-before}
  reply: {limit: 24 hours, starts: asked, met-by: done, pauses: {from: paused, until: resumed}}
  call: {limit: 1 working day, starts: referral-received, met-by: called, after-hours: "17:00"}
escalation:
  ladders:
    between-practitioners: [The practitioners: 24 hours, Service managers: no limit]
'''


def concern(area=LEEDS, **events):
    record = area.create('concern', 'c-1')
    for name, at in events.items():
        record.add(name.replace('_', '-'), at=at)
    return record


def state(record, at, timescale='return-home-interview'):
    return next(clock.state for clock in record.evaluate(at).clocks if clock.id == timescale)


def diary(record, at, **keys):
    return safeguard.Door().ask('diary', policy='leeds', model=True, inputs=[json.loads(record.to_json())], at=at,
                                **keys)


class NationalLimits(unittest.TestCase):
    def test_the_range_follows_the_clock_changes(self):
        for start, earliest, latest, running, overdue in (
            ('2026-12-01', '2026-12-04T00:00:00+00:00', '2026-12-04', '2026-12-04T23:59', '2026-12-05T00:00'),
            ('2026-03-27', '2026-03-30T01:00:00+01:00', '2026-03-31T01:00:00+01:00', '2026-03-31T00:59',
             '2026-03-31T01:00'),
            ('2026-10-23', '2026-10-25T23:00:00+00:00', '2026-10-26T23:00:00+00:00', '2026-10-26T22:59',
             '2026-10-26T23:00'),
            ('2026-10-25', '2026-10-27T23:00:00+00:00', '2026-10-28', '2026-10-28T23:59', '2026-10-29T00:00'),
        ):
            clock = safeguard.due('return-home-interview', start)
            self.assertEqual((clock['due'], clock['due_at_latest']), (earliest, latest))
            record = concern(child_found_or_returned=start)
            protection = concern(taken_into_police_protection=start)
            for at, late in ((running, False), (overdue, True)):
                with self.subTest(at):
                    result = record.evaluate(at)
                    self.assertEqual([(clock.due_text, clock.overdue) for clock in result.due], [(earliest, late)])
                    self.assertEqual([item.state for item in result.checklist if item.due],
                                     ['overdue' if late else 'due'])
                    self.assertEqual(result.summary.urgency, 'today')
                    self.assertIn('start-time-not-known', [finding.code for finding in result.findings])
                    entries = diary(record, at, to=earliest[:10])['entries']
                    self.assertEqual([(entry['due'], entry['overdue']) for entry in entries], [(earliest, late)])
                    self.assertEqual(state(protection, at, 'police-protection'), 'expired' if late else 'running')

    def test_it_is_urgent_on_the_day_before_midnight(self):
        record = concern(child_found_or_returned='2026-12-01')
        self.assertEqual([record.evaluate(f'2026-12-0{day}T10:00').summary.urgency for day in (2, 3)], ['by', 'today'])

    def test_the_calendar_has_the_earliest_time(self):
        answer = diary(concern(child_found_or_returned='2026-12-01'), '2026-12-02', icalendar=True)
        self.assertIn('DTSTART:20261204T000000Z', answer['icalendar'])

    def test_done_within_the_range_is_undecided(self):
        for held, expected in (('2026-12-01', 'met'), ('2026-12-03', 'met'), ('2026-12-04', 'undecided'),
                               ('2026-12-04T09:00', 'undecided'), ('2026-12-05', 'met-late')):
            record = concern(child_found_or_returned='2026-12-01', return_home_interview_held=held)
            self.assertEqual(state(record, NOW), expected)
            codes = [finding.code for finding in record.evaluate().findings]
            self.assertEqual('clock-met-within-range' in codes, expected == 'undecided')
            self.assertEqual(list(record.evaluate().due), [])
            self.assertEqual([item.state for item in record.evaluate().checklist if item.due], ['done'])

    def test_adding_the_time_settles_it(self):
        record = concern(child_found_or_returned='2026-12-01', return_home_interview_held='2026-12-04T09:00')
        record.correct(record.events[0].id, 'Time added', at='2026-12-01T08:00')
        self.assertEqual(state(record, NOW), 'met-late')

    def test_a_second_return_can_be_overdue(self):
        record = concern(child_found_or_returned='2026-11-01', return_home_interview_held='2026-11-02')
        record.add('child-found-or-returned', at='2026-12-01')
        self.assertEqual([(clock.due_text[:10], clock.overdue) for clock in record.evaluate().due],
                         [('2026-12-04', True)])


class LocalLimits(unittest.TestCase):
    def setUp(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'ours.yaml').write_text(OVERLAY)
            self.area = safeguard.Area.open('slough', packs=folder, now=NOW)
            self.door = safeguard.Door(packs=folder)

    def test_a_notification_and_an_escalation_stage(self):
        incident, dispute = self.area.create('incident'), self.area.create('dispute')
        incident.add('authority-aware', at='2026-12-01')
        dispute.add('raised', at='2026-12-01', by='school', parties=['school', 'local-authority'])
        for record in (incident, dispute):
            for at, late in (('2026-12-02T23:59', False), ('2026-12-03T00:00', True)):
                clock = record.evaluate(at).due[0]
                self.assertEqual((clock.due_text, clock.overdue), ('2026-12-02T00:00:00+00:00', late))

    def test_a_range_does_not_outlast_the_national_date(self):
        record = concern(self.area, allegation_known='2026-12-01')
        self.assertEqual(state(record, '2026-12-02T23:59', 'lado-informed'), 'running')
        self.assertEqual(state(record, '2026-12-03T00:00', 'lado-informed'), 'overdue')

    def due(self, timescale, **events):
        return self.door.due(timescale, '2026-12-01', policy='slough', at=NOW, events=events)

    def test_a_pause_with_no_times_lasts_from_one_to_three_days(self):
        clock = self.door.due('reply', '2026-12-01T09:00', policy='slough', at=NOW,
                              events={'paused': '2026-12-01', 'resumed': '2026-12-03'})
        self.assertEqual((clock['due'], clock['due_at_latest'], clock['state']),
                         ('2026-12-03T09:00:00+00:00', '2026-12-05T09:00:00+00:00', 'overdue'))

    def test_done_on_a_date_during_a_pause_is_not_late(self):
        self.assertEqual(self.due('reply', paused='2026-12-01T10:00', done='2026-12-10')['state'], 'undecided')

    def test_a_date_counts_as_within_office_hours(self):
        for start, due, assumed in (('2026-12-01', '2026-12-02', 1), ('2026-12-01T18:00', '2026-12-03', 0)):
            result = concern(self.area, referral_received=start).evaluate()
            self.assertIn(('call', due, True), [(clock.id, clock.due_text, clock.overdue) for clock in result.due])
            messages = [finding.message for finding in result.findings if finding.code == 'start-assumed-within-hours']
            self.assertEqual([message in result.summary.notices for message in messages], [True] * assumed)

    def test_a_waiting_period(self):
        self.assertEqual([self.due('wait', done=f'2026-12-0{day}')['state'] for day in (1, 2, 3)],
                         ['met-early', 'undecided', 'met'])

    def test_a_pause_within_the_range_moves_only_its_end(self):
        clock = self.due('reply', paused='2026-12-02T10:00', resumed='2026-12-02T12:00')
        self.assertEqual((clock['due'], clock['due_at_latest']),
                         ('2026-12-02T00:00:00+00:00', '2026-12-03T02:00:00+00:00'))


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A child's journey, as an analyst follows it; and that it agrees with the caseload."""
import datetime
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

from gi.repository import GLib
from recording import Safeguard

date = datetime.date
SOURCE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
CENSUS = SOURCE / 'examples' / 'files' / 'census.xml'
DATA = SOURCE.parent / 'shared' / 'data' / 'caseload'

# Which time limit each duty of a caseload has.
LIMITS = {
    'assessment': {'assessment'}, 'reassessment': {'assessment'}, 'conference': {'initial-conference'},
    'plan-review': {'first-review-conference', 'review-conference'},
    'looked-after-review': {'looked-after-first-review', 'looked-after-second-review', 'looked-after-later-review'},
    'looked-after-visit': {'looked-after-first-visit', 'looked-after-visit'},
}
STATES = {'met': 'met', 'late': 'met-late', 'running': 'running', 'overdue': 'overdue', 'ended': 'not-applicable',
          'missed': 'not-applicable'}


class JourneyTest(unittest.TestCase):
    def setUp(self):
        self.journeys = Safeguard.Policy.load('england', date(2026, 1, 5)).get_journeys()
        self.journey = Safeguard.Journey.new(self.journeys, 'c-1')
        self.assertEqual(self.journey.get_id(), 'c-1')
        self.assertIn('core-group-held', self.journeys.get_events())

    def test_seeing_the_child_is_not_a_visit_to_hospital(self):
        def follow(events):
            journey = Safeguard.Journey(self.journeys, 'c-2', events=events)
            return self.journeys.follow_at(journey, '2026-01-05T17:00').summary

        for name, is_in_danger in ('child-seen', True), ('seen-at-hospital', False):
            self.assertEqual(follow({'overdose': '2026-01-05T09:00', name: '2026-01-05T10:00'}).danger, is_in_danger)
        overdue = {'referral-received': '2025-10-01', 'referral-decided': '2025-10-01'}
        self.assertRegex(follow(overdue).headline, '^See the child')
        self.assertRegex(follow({**overdue, 'child-seen': '2026-01-02'}).headline, '^Complete the assessment')

    def test_a_return_to_school_ends_the_report_of_an_absence(self):
        def list_clocks(events):
            journey = Safeguard.Journey(self.journeys, 'c-2', events=events)
            return [clock.get_id() for clock in self.journeys.follow_at(journey, '2026-01-05T17:00').clocks]

        absent = {'first-day-absent': '2025-12-01'}
        self.assertEqual(list_clocks(absent), ['missing-from-school'])
        self.assertEqual(list_clocks({**absent, 'returned-to-school': '2025-12-03'}), [])

    def test_a_refused_referral_is_never_offered_the_event_for_acceptance(self):
        for name in 'referral-declined', 'referral-refused', 'camhs-referral-declined':
            with self.assertRaises(GLib.Error) as caught:
                self.journey.append_event(name, date(2026, 1, 6))
            self.assertIn('no-further-action', str(caught.exception))
            self.assertNotIn('referral-decided', str(caught.exception))

    def test_a_referral_that_was_not_accepted_needs_no_assessment(self):
        def list_next(*events):
            journey = Safeguard.Journey.new(self.journeys, 'c-2')
            for day, event in enumerate(('referral-received', *events), 5):
                journey.append_event(event, date(2026, 1, day))
            return [clock.get_id() for clock in self.journeys.follow_at(journey, '2026-01-09T12:00').get_next()]

        self.assertEqual(list_next('referral-not-accepted'), [])
        self.assertIn('strategy-discussion', list_next('significant-harm-suspected', 'referral-not-accepted'))
        self.assertIn('initial-conference', list_next('strategy-discussion', 'referral-not-accepted'))

    def test_follow(self):
        self.journey.append_event('referral-received', date(2026, 1, 5))
        self.journey.append_event('icpc', '2026-01-28')
        ruling = self.journeys.follow_at(self.journey, '2026-04-30T12:00')
        self.assertEqual(ruling.get_level(), 'child-protection-plan')
        # 45 working days from 5 January; three months from 28 January.
        self.assertEqual([(clock.get_id(), clock.get_due_day()) for clock in ruling.get_next()],
                         [('core-group', date(2026, 2, 11)), ('assessment', date(2026, 3, 9)),
                          ('first-review-conference', date(2026, 4, 28))])
        self.assertEqual(ruling.get_late(), ())
        first, plan = ruling.get_levels()
        self.assertEqual((first.get_id(), first.get_n_days(), first.get_last_day(), first.get_strand()),
                         ('referral', 23, date(2026, 1, 28), None))
        self.assertEqual((plan.get_name(), plan.get_first_day(), plan.get_last_day()),
                         ('Child protection plan', date(2026, 1, 28), None))
        self.assertEqual([(one.get_strand(), len(one.get_clocks())) for one in ruling.get_episodes()],
                         [('referral-1', 1), ('plan-1', 2)])

    def test_what_is_held(self):
        self.journey.append_event('became-looked-after', date(2026, 1, 5))
        self.journey.set_held(['looked-after-reviews'], date(2026, 1, 1))
        self.assertEqual([clock.get_id() for clock in self.journeys.follow(self.journey).get_next()],
                         ['looked-after-first-review'])
        with self.assertRaises(GLib.Error):
            self.journey.set_held(['biscuits'], None)


class AnyOrderTest(unittest.TestCase):
    """Whatever is recorded, in whatever order: the levels follow one another, and what is next is open."""

    def test_made_up_ways(self):
        journeys = Safeguard.Policy.load('england', date(2026, 1, 5)).get_journeys()
        chance = random.Random(7)
        for _ in range(300):
            journey = Safeguard.Journey.new(journeys, 'c-1')
            for _ in range(chance.randrange(1, 25)):
                day = date(2024, 1, 1) + datetime.timedelta(days=chance.randrange(500))
                strand = json.dumps({'strand': chance.choice('ab')}) if chance.random() < 0.3 else None
                journey.append(Safeguard.Event.new_full(chance.choice(journeys.get_events()), str(day), None, None,
                                                        None, strand))
            answer = json.loads(journeys.follow_at(journey, '2025-03-01T12:00').to_json())
            levels = answer['result']['levels']
            for level, following in zip(levels, levels[1:]):
                self.assertEqual(level['to'], following['from'])
                self.assertNotEqual(level['id'], following['id'])
            for one in answer['result']['next']:
                clock = answer['clocks'][one['clock']]
                self.assertEqual((clock['id'], clock['met']), (one['id'], None))
                self.assertIn(clock['state'], ('running', 'overdue', 'undecided'))


class AgreementTest(unittest.TestCase):
    """One question, one answer: a caseload and the journeys of its children."""
    maxDiff = None

    def compare(self, paths):
        caseload = Safeguard.Caseload.read([str(path) for path in paths])
        journeys = Safeguard.Policy.load('england', caseload.get_last_day()).get_journeys()
        evening = f'{caseload.get_last_day()}T23:59'
        for child in caseload.get_children():
            duties = json.loads(caseload.child_to_json(child))['duties']
            ruling = journeys.follow_at(caseload.make_journey(child, journeys), evening)
            clocks = json.loads(ruling.to_json())['clocks']
            with self.subTest(child):
                self.assertEqual(
                    sorted((clock['started'], clock['due'], clock['met'], clock['state']) for clock in clocks),
                    sorted((duty['from'], duty['due'], duty['done'], STATES[duty['state']]) for duty in duties
                           if duty['state'] in STATES))
                for clock in clocks:
                    self.assertTrue(any(clock['id'] in LIMITS[duty['duty']] and clock['due'] == duty['due']
                                        for duty in duties if duty['duty'] in LIMITS), clock['id'])

    def test_example(self):
        self.compare([CENSUS])

    @unittest.skipUnless(DATA.is_dir(), 'the test data is not beside the tree')
    def test_a_made_up_council(self):
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run([sys.executable, str(DATA / 'make.py'), folder, '400'], check=True)
            files = sorted(path for path in pathlib.Path(folder).iterdir() if path.suffix in ('.xml', '.csv'))
            self.compare(files)
            self.compare([path for path in files if 'annex' in path.name])

    def test_a_child_of_whom_nothing_is_known(self):
        caseload = Safeguard.Caseload.read([str(CENSUS)])
        journeys = Safeguard.Policy.load('england', date(2024, 3, 31)).get_journeys()
        with self.assertRaises(GLib.Error):
            caseload.make_journey('nobody', journeys)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a child's safety asks for at once stands above every time limit, at night and before a holiday too."""
import unittest

from command import CommandTest

NIGHT = "the emergency duty team (find the number at https://www.gov.uk/report-child-abuse-to-local-council)"
DAY = "children's social care (find the number at https://www.gov.uk/report-child-abuse-to-local-council)"
# What is asked, and when; the first line; whom to ring.
ASKED = (
    ('strategy discussion', '24 Dec 2026 21:00', 'Hold the strategy discussion tonight', NIGHT),
    ('strat meeting', '24 Dec 2026 11:00', 'Hold the strategy discussion today', DAY),
    ('strategy discussion', '25 Dec 2026 11:00', 'Hold the strategy discussion today', NIGHT),
    ('s47', '27 Dec 2026 02:00', 'See the child now, and continue the section 47 enquiry tonight', NIGHT),
    ('section 47', '24 Dec 2025', 'See the child now, and continue the section 47 enquiry today',
     'or at night the emergency duty team'),
    ('JAR', '26 Dec 2026 09:00', 'Start the joint agency response now', NIGHT),
    ('child death', '24 Dec 2026 09:00', 'Start the joint agency response now', DAY),
)
# Until when the child has to be safe if it is left: the day itself, or when somebody is in the office again.
LEFT = (
    ('referral', '2026-12-24T16:00', '2026-12-29'),
    ('referral', '2026-12-24T21:00', '2026-12-29'),
    ('referral', '2026-12-16T10:00', '2026-12-17'),
    ('lado', '2026-12-24T16:00', '2026-12-29'),
    ('return interview', '2026-12-24T21:00', '2026-12-27'),
    ('return interview', '2026-12-15T10:00', '2026-12-16'),
    ('first lac visit', '2026-12-24T10:00', '2026-12-29'),
    ('icpc', '2026-12-24T10:00', '2026-12-29'),
    ('strategy discussion', '2026-12-24T10:00', None),
)
AREAS = ((), ('-p', 'stockport'), ('-p', 'kirklees'), ('-p', 'greater manchester'), ('-p', 'london'))


class Tonight(CommandTest):
    def at_once(self, *asked):
        return self.answer('due', '--lapsed', *asked)['result'].get('at_once')

    def test_what_has_ended_is_told_so(self):
        asked = ('due', 'police protection', '2026-01-05 09:00', '--at')
        self.assertTrue(self.text(*asked, '2026-02-09').startswith('Police protection ended on Thu 8 Jan 2026'))
        self.assertEqual(self.text(*asked, '2026-01-09').splitlines()[:2],
                         ['Find out today where the child is', 'Police protection ended on Thu 8 Jan 2026 09:00'])

    def test_what_is_owed_at_once(self):
        for what, when, first, ring in ASKED:
            with self.subTest(what=what, when=when):
                at = ('--at', when) if ':' in when else ()
                shown = self.text('due', what, when, *at)
                self.assertEqual(shown.splitlines()[0], first)
                self.assertIn('999', shown.splitlines()[1])
                self.assertIn(ring, ' '.join(shown.split()))
                self.assertNotRegex(shown, 'no (set )?timescale')
                self.assertNotIn('no limit stated', shown)

    def test_safe_until(self):
        for what, when, until in LEFT:
            with self.subTest(what=what, when=when):
                self.assertEqual(self.at_once(what, when, '--at', when)['safe_until'], until)

    def test_before_a_long_weekend(self):
        # Far ahead, so that the day has not passed whenever this runs.
        for area in AREAS:
            with self.subTest(area=area):
                shown = ' '.join(self.text('due', *area, 'referral', '24 Dec 2055 21:00').split())
                self.assertIn('Is the child safe until Wed 29 Dec 2055?', shown)
                night = 'the emergency duty team, 0161 718 2118 (not confirmed' if 'stockport' in area else NIGHT
                self.assertIn(f'If not, or if you are not sure, call now: {night}', shown)

    def test_nobody_sends_what_has_arrived(self):
        for events, tells in (('{}', True), ('{"referral-received": "2026-12-24"}', False)):
            with self.subTest(events=events):
                record = f'{{"present": ["neglect"], "events": {events}}}'.encode()
                shown = ' '.join(self.text('assess', '--at', '2026-12-24T21:00', '-', given=record).split())
                self.assertEqual('Is the child safe until Tue 29 Dec 2026?' in shown, tells)
                self.assertEqual('the person with the concern' in shown, tells)

    def test_a_day_that_has_passed_is_not_asked_about(self):
        self.assertNotIn('safe until', self.text('due', 'referral', '2024-01-08'))

    def test_weeks_ahead_the_day_is_the_answer(self):
        lines = self.text('due', 'icpc', '2026-12-24T21:00').splitlines()
        self.assertEqual(lines[0], 'Hold the initial child protection conference by Tue 19 Jan 2027')
        self.assertIn('do not wait', lines[1])

    def test_an_old_number_has_its_year(self):
        ring = self.at_once('-p', 'stockport', 'referral', '2026-12-24T14:00', '--at', '2026-12-24T14:00')['ring']
        self.assertEqual(ring['hours'], 'office-hours')
        self.assertEqual(ring['telephone'], '0161 217 6028')
        self.assertIn('published in 2019', ring['says'])
        self.assertIn('call the council', ring['no_answer'])

    def test_the_duty_team_of_an_area(self):
        overlay = self.file('night.yaml', '''safeguard-pack: 1
id: stockport-night
overlays: stockport
in-force: {from: 2020-01-01}
sources: {it: {title: The card on the wall}}
contacts:
  duty-team:
    {name: the night team, telephone: 0161 496 0000, concerns: out-of-hours, checked: 2026-12-01, cite: {document: it}}
''')
        ring = self.at_once('--packs', overlay, '-p', 'stockport', 'referral', '2026-12-24T21:00')['ring']
        self.assertEqual((ring['says'], ring['telephone']), ('the night team, 0161 496 0000', '0161 496 0000'))

    def test_harm_of_years_ago(self):
        """Its days run from when the council learns of it, under the rules of that day."""
        harm = '"date": "2021-05-01", "present": ["abuse", "child-seriously-harmed", "in-area"]'
        known = self.file('known.json', '{%s, "aware": {"local-authority": "2026-12-24"}}' % harm)
        answer = self.answer('incident', '--at', '2026-12-24T15:00', known)
        self.assertEqual((answer['policy']['on'], answer['clocks'][0]['due']), ('2026-12-24', '2027-01-05'))
        self.assertEqual(answer['result']['at_once'][0]['row'], 'other-children')
        # The council may be learning of it only now.
        told = self.file('told.json', '{%s}' % harm)
        self.assertEqual(self.answer('incident', '--at', '2026-12-24T15:00', told)['policy']['on'], '2026-12-24')
        shown = self.text('incident', '--at', '2026-12-24T15:00', told)
        self.assertIn('which children are still at risk', ' '.join(shown.split()))

    def test_no_headline_sends_away(self):
        """While abuse or neglect is unanswered, or a sign of it is known, "not notifiable" is no answer."""
        serious = '"child-died", "normally-resident-here"'
        for case in ('{"present": [%s], "absent": ["in-area", "outside-england", "looked-after"]}' % serious,
                     '{"present": ["abuse"], "absent": ["child-died", "child-seriously-harmed"]}',
                     '{"absent": ["child-died", "child-seriously-harmed"]}',
                     '{"present": ["neglect"], "absent": ["child-died", "child-seriously-harmed", '
                     '"abuse-or-neglect-known-or-suspected"]}'):
            with self.subTest(case=case):
                shown = self.text('incident', '--at', '2026-12-24T21:00', self.file('case.json', case)).lower()
                self.assertNotIn('not notifiable', shown)
                self.assertNotIn('no notification', shown)

    def test_what_is_done_asks_for_nothing(self):
        self.assertIsNone(self.at_once('referral', '2026-12-21', '--event', 'referral-decided=2026-12-21'))
        self.assertIsNone(self.at_once('yearly-report', '2026-12-21'))


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the short packs tell of their own areas: whom to contact, which steps, and how old that is."""
import json
import unittest

from command import CommandTest

WHEN = ('--on', '2026-12-22', '--at', '2026-12-22T10:00')
HARM = b'{"present": ["significant-harm"]}'
NEEDS = json.dumps({'present': ['complex-needs'],
                    'absent': ['immediate-danger', 'likely-significant-harm', 'significant-harm']}).encode()
SCHOOL = json.dumps({'id': 'd', 'about': 'threshold-decision', 'parties': ['school', 'social care'],
                     'events': [{'type': 'raised', 'at': '2026-12-14', 'by': 'school'}]}).encode()


class AreasHeld(CommandTest):
    def shown(self, verb, area, given):
        return ' '.join(self.text(verb, '--policy', area, *WHEN, '-', given=given).split())

    def test_the_front_door(self):
        for area, door in (('birmingham', "Children's Advice and Support Service"),
                           ('bradford', 'Integrated Front Door'),
                           ('cornwall', 'Multi-Agency Referral Unit'), ('County Durham', 'First Contact'),
                           ('lancashire', 'one request for support'), ('blackpool', 'Blackpool Families Rock'),
                           ('derbyshire', 'by telephone through Call Derbyshire'),
                           ('liverpool', 'referral form within 1 working day')):
            with self.subTest(area=area):
                self.assertIn(door, self.shown('assess', area, HARM))

    def test_councils_of_one_partnership_share_levels_and_no_front_door(self):
        for area, level, door in (('derby', '3: Intensive', 'Starting Point'),
                                  ('blackburn', '2: Universal Plus', 'Support Hub'),
                                  ('blackpool', '2: Universal Plus', 'MASH')):
            with self.subTest(area=area):
                self.assertIn(f'At least level {level}', self.shown('assess', area, NEEDS))
                self.assertNotIn(door, self.shown('assess', area, HARM))
        self.assertNotIn('Referral Unit', self.shown('assess', 'scilly', HARM))
        for name in ('Kingston', 'Richmond upon Thames', 'Kingston and Richmond'):
            with self.subTest(name=name):
                self.assertIn('At least level 2: Low risk to vulnerable', self.shown('assess', name, NEEDS))

    def test_a_whole_pack_carries_nothing_over_from_the_neighbour(self):
        self.assertNotIn('\ncarries-over:', self.text('policy', 'new', '--from', '2027-04-01', 'blackpool'))

    def test_a_school_against_social_care_is_on_the_ladder_of_every_area(self):
        regions = ('london', 'london-thresholds', 'sussex', 'hips-procedures', 'west-yorkshire-region')
        for edition in self.answer('policy', 'list')['editions']:
            if edition['in_part'] and not edition['overlay'] and edition['area'] not in regions:
                with self.subTest(area=edition['area']):
                    ruling = self.answer('dispute', '--policy', edition['area'], *WHEN, '-', given=SCHOOL)
                    self.assertEqual(ruling['result']['kind'], 'between-practitioners')

    def test_an_overlay_can_change_its_regions_timescale(self):
        for area, timescale, status in (('camden', 'professionals-agree', 0), ('bradford', 'first-five-steps', 0),
                                        ('rutland', 'professionals-agree', 1)):
            pack = self.file('ours.yaml', f'safeguard-pack: 1\nid: ours\noverlays: {area}\n'
                             f'in-force: {{from: 2026-04-01}}\ntimescales: {{{timescale}: 3 working days}}\n')
            self.assertEqual(self.run_command('policy', 'check', pack)[0], status, area)

    def test_two_partners_are_told_which_process_was_assumed(self):
        for party in b'police', b'school':
            answer = self.answer('dispute', '--policy', 'birmingham', *WHEN, '-',
                                 given=SCHOOL.replace(b'school', party))
            self.assertEqual(answer['result']['kind'], 'between-practitioners')
            self.assertEqual('process-assumed' in [one['code'] for one in answer['findings']], party == b'police')

    def test_a_school_is_told_its_own_steps(self):
        for area, told in (('birmingham', 'the West Midlands procedure'), ('richmond', 'first-line manager'),
                           ('blackpool', 'first line manager'), ('oldham', 'Dispute Resolution Pathway'),
                           ('somerset', 'Resolving Professional Differences'),
                           ('cheshire-east', 'front-line managers')):
            with self.subTest(area=area):
                self.assertIn(told, self.shown('dispute', area, SCHOOL))

    def test_old_text_says_so_on_the_first_screen(self):
        for verb, area, given, told in (('assess', 'dudley', NEEDS, '(March 2021'),
                                        ('assess', 'somerset', NEEDS, '(October 2019'),
                                        ('assess', 'islington', HARM, 'as it was called in 2017'),
                                        ('dispute', 'doncaster', SCHOOL, '(August 2020)')):
            with self.subTest(area=area):
                self.assertIn(told, self.shown(verb, area, given))

    def test_signs_that_a_page_places(self):
        for area, fact in (('kent', 'non-mobile-baby-with-bruise'), ('kent', 'suicidal'), ('kent', 'sexual-abuse'),
                           ('croydon', 'sexual-abuse')):
            with self.subTest(area=area, fact=fact):
                ruling = self.answer('assess', '--policy', area, *WHEN, '-',
                                     given=json.dumps({'present': [fact]}).encode())
                self.assertEqual(ruling['result']['level']['number'], 4)


if __name__ == '__main__':
    unittest.main()

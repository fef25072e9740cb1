# SPDX-License-Identifier: LGPL-2.1-or-later
"""What is known of today beside an edition that has run out, and what goes on as it was."""
import json
import unittest

from command import CommandTest

WEST = 'cheshire-west-and-chester'
OLD = {'stockport': 'stockport-2019', 'salford': 'salford-2022', WEST: WEST + '-2019'}
DAY, NIGHT, BEFORE = '2026-12-17T10:00', '2026-12-17T22:00', '2024-12-17T22:00'
SAFE = ['immediate-danger', 'likely-significant-harm', 'significant-harm']
HARM = {'present': ['likely-significant-harm']}
NEEDS = {'present': ['complex-needs'], 'absent': SAFE}
DUTIES = ['universal', 'early-help', 'section-17', 'possible-harm', 'suspected-harm', 'section-47']
OVERLAY = 'safeguard-pack: 1\nid: ours\noverlays: %s\nin-force: {from: 2026-01-01}\n'
LEVELS = '''sources: {ours: {title: Our own}}
thresholds:
  levels: [{number: 3, id: ours, name: Ours, duty: early-help, cite: {document: ours}}]
  table: {rows: [{id: needs, when: complex-needs, then: {level: 3}, cite: {document: ours}}]}
'''


class Beside(CommandTest):
    def told(self, verb, area, at, record, *options):
        return ' '.join(self.text(verb, '--policy', area, '--at', at, *options, '-',
                                  given=json.dumps(record).encode()).split())

    def ruling(self, area, record):
        return self.answer('assess', '--policy', area, '--lapsed', '--at', DAY, '-', given=json.dumps(record).encode())

    def layers(self, area, day, *options):
        shown = self.answer('policy', 'show', area, '--lapsed', '--on', day, *options)
        return [layer['id'] for layer in shown['layers'] if layer['area'] == area]

    def test_whom_to_ring_by_the_hour(self):
        for area, at, number in (('salford', DAY, 'the Bridge Partnership, 0161 603 4500'),
                                 ('salford', '2026-12-17T16:45', '0161 794 8888'),
                                 (WEST, DAY, '0300 123 7047'),
                                 (WEST, NIGHT, '01244 977277')):
            with self.subTest(area=area, at=at):
                shown = self.told('assess', area, at, HARM)
                self.assertIn(number + ' (not confirmed; check it)', shown)
                self.assertIn('had expired by 31 Dec 2024', shown)
                self.assertNotIn(number, self.told('assess', area, BEFORE, HARM))
        self.assertIn('(as published in 2019; check it), 0161 217 6028',
                      self.told('assess', 'stockport', DAY, HARM))

    def test_a_councils_own_number_comes_first(self):
        own = self.file('own.yaml', OVERLAY % 'salford'
                        + 'contacts: {hub: {name: our hub, telephone: 01632 960001, concerns: always}}\n')
        for at in (DAY, NIGHT):
            shown = self.told('assess', 'salford', at, HARM, '--packs', own)
            self.assertIn('our hub, 01632 960001', shown)
            self.assertNotIn('0161', shown)

    def test_a_level_is_the_least_and_cited(self):
        shown = self.told('assess', WEST, DAY, NEEDS)
        self.assertIn('At least level 3: Partnership Plus', shown)
        self.assertIn('(Continuum of Need (refreshed 2023), Partnership Plus)', shown)
        self.assertNotIn('Partnership Plus', self.told('assess', WEST, BEFORE, NEEDS))

    def test_what_rests_on_old_text_says_so(self):
        record = {'present': ['additional-need'], 'absent': SAFE}
        said = 'with a team around the child (March 2017 guidance)'
        self.assertIn(said, self.told('assess', 'stockport', DAY, record, '--explain'))
        self.assertNotIn(said, self.told('assess', 'stockport', BEFORE, record, '--explain'))

    def test_no_duty_is_below_the_national_one(self):
        for fact in ('good-progress', 'additional-need', 'complex-needs', 'disabled', 'neglect', 'abuse',
                     'harmful-practice', 'forced-marriage', 'young-carer'):
            for absent in ([], SAFE):
                record = {'present': [fact], 'absent': absent}
                national = self.ruling('england', record)['result']['duty']
                for area in OLD if national else ():
                    with self.subTest(area=area, record=record):
                        self.assertGreaterEqual(DUTIES.index(self.ruling(area, record)['result']['duty']['id']),
                                                DUTIES.index(national['id']))

    def test_a_disagreement_is_sent_to_todays_policy(self):
        for area, today, then in (('salford', "Follow Salford's own challenge and escalation", 'Greater Manchester'),
                                  (WEST, 'which has a timescale for each stage', 'Pan-Cheshire')):
            for at, named, other in ((DAY, today, then), (BEFORE, then, today)):
                with self.subTest(area=area, at=at):
                    shown = self.told('dispute', area, at, {
                        'id': 'd', 'kind': 'between-practitioners', 'events': [{'type': 'raised', 'at': at}]})
                    self.assertIn(named, shown)
                    self.assertNotIn(other, shown)

    def test_the_old_edition_is_still_the_one_that_answers(self):
        for area, edition in OLD.items():
            with self.subTest(area=area):
                self.assertEqual(self.layers(area, '2024-12-31'), [edition])
                self.assertEqual(self.layers(area, '2025-01-01'), [edition, area + '-today'])
                self.assertEqual(self.ruling(area, HARM)['lapsed']['edition'], edition)
                _, refused, _ = self.run_command('policy', 'show', area, '--on', '2026-12-17', '--json')
                self.assertEqual(json.loads(refused)['error']['code'], 'no-edition')

    def test_both_are_told(self):
        listed = self.text('policy', 'list')
        editions = {edition['id']: edition for edition in self.answer('policy', 'list')['editions']}
        for area, edition in OLD.items():
            with self.subTest(area=area):
                self.assertRegex(listed, rf'{edition} .* expired')
                self.assertIn(area, listed.split('Partly included')[1].split())
                self.assertEqual(editions[area + '-today']['beside'], edition)
                shown = ' '.join(self.text('policy', 'show', area, '--on', '2026-12-17').split())
                self.assertIn('until Tue 31 Dec 2024 latest details ' + editions[area + '-today']['title'], shown)

    def test_it_gives_way_to_a_later_edition(self):
        own = self.file('own.yaml', f'safeguard-pack: 1\nid: ours\narea: {WEST}\nbuilds-on: [england]\n'
                        'in-force: {from: 2026-01-01, to: 2026-06-30}\n' + LEVELS)
        for day, layers in (('2025-12-31', [OLD[WEST], WEST + '-today']), ('2026-01-01', ['ours']),
                            ('2026-07-01', ['ours'])):
            self.assertEqual(self.layers(WEST, day, '--packs', own), layers)

    def test_it_gives_way_to_a_councils_own_levels(self):
        own = self.file('own.yaml', OVERLAY % WEST + LEVELS)
        self.assertEqual(self.layers(WEST, '2026-12-17', '--packs', own), [OLD[WEST], 'ours'])
        self.assertIn('Level 3: Ours', self.told('assess', WEST, DAY, NEEDS, '--packs', own))

    def test_a_new_edition_can_be_begun(self):
        for area in OLD:
            self.assertRegex(self.text('policy', 'new', area, '--from', '2027-04-01'), r'builds-on: \[england, \w')
            self.assertIn('editions-overlap', self.run_command('policy', 'new', area, '--from', '2023-04-01')[2])

    def test_beside_nothing_is_told_to_the_author(self):
        for text, code in ((OVERLAY % 'salford' + 'beside: salford-2020\n', 'missing-layer'),
                           ('safeguard-pack: 1\nid: ours\narea: town\nbeside: salford-2022\nsources: {}\n'
                            'in-force: {from: 2026-01-01}\n', 'wrong-value')):
            _, checked, _ = self.run_command('policy', 'check', self.file('own.yaml', text), '--json')
            self.assertIn(f'"{code}"', checked)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Areas of which a part of the public pages was read: what they answer, and what takes their place."""
import json
import unittest

from command import CommandTest

SAFE = ['immediate-danger', 'likely-significant-harm', 'significant-harm']
NEEDS = json.dumps({'present': ['complex-needs'], 'absent': SAFE}).encode()
HARM = b'{"present": ["likely-significant-harm"]}'
WHOLE = '''safeguard-pack: 1
id: %s
area: essex
title: Our own
in-force: {from: 2027-04-01}
published: 2027-04-01
builds-on: [england]
sources: {ours: {title: Our own}}
thresholds:
  levels: [{number: 5, id: ours, name: Ours, duty: early-help, cite: {document: ours}}]
  table: {rows: [{id: needs, when: complex-needs, then: {level: 5}, cite: {document: ours}}]}
'''


class ShortPacks(CommandTest):
    def assess(self, *options, given=NEEDS):
        return ' '.join(self.text('assess', '--policy', 'essex', *options, '-', given=given).split())

    def test_the_duty_comes_first_and_the_level_is_the_least(self):
        shown = self.assess('--on', '2026-12-18')
        self.assertRegex(shown, r'^Offer the family an early help assessment .* At least level 3: Intensive')
        self.assertIn('Check it in Effective Support for Children and Families in Essex, https://', shown)
        self.assertIn('Level 4: Specialist.', self.assess('--on', '2026-12-18', given=HARM))

    def test_a_judgement_is_held_against_the_least(self):
        for level, code, ruled in ((3, 'judgement-agrees', 'the same level'),
                                   (2, 'judgement-lower', 'level 3, which is higher'),
                                   (4, 'judgement-differs', 'at least level 3')):
            case = {**json.loads(NEEDS), 'judgements': [
                {'level': level, 'by': 'social-worker', 'when': '2026-12-18', 'reason': 'seen at home'}]}
            ruling = self.answer('assess', '--policy', 'essex', '--on', '2026-12-18', '-',
                                 given=json.dumps(case).encode())
            told = {finding['code']: finding['message'] for finding in ruling['findings']}
            self.assertIn(ruled, told[code])

    def test_what_is_compared_is_not_settled(self):
        self.file('case.json', NEEDS)
        shown = self.text('policy', 'compare', 'essex', 'kent', '--on', '2026-12-18', '--facts', 'case.json')
        self.assertIn('not confirmed, at least level 3', shown)

    def test_an_address_is_whole(self):
        for area, address in (('suffolk', 'childrens-topics/threshold-document-and-guidance/'),
                              ('sutton', 'info/200235/safeguarding_children/1386/early_intervention/2')):
            shown = self.text('assess', '--policy', area, '--on', '2026-12-18', '-', given=NEEDS)
            self.assertRegex(shown, rf'(?m)^ *https://www\.\S+/{address}\.$')

    def test_after_a_year_a_line_says_so(self):
        for day, old in (('2026-12-18', False), ('2027-12-01', False), ('2027-12-02', True)):
            with self.subTest(day=day):
                shown = self.assess('--on', day)
                self.assertEqual('last checked on Tue 1 Dec 2026' in shown, old)
                self.assertEqual(shown.count('more than a year ago'), int(old))
                ruling = self.answer('assess', '--policy', 'essex', '--on', day, '-', given=NEEDS)
                told = {finding['code'] for finding in ruling['findings']} & {'read-in-part', 'read-long-ago'}
                self.assertEqual(told, {'read-long-ago' if old else 'read-in-part'})

    def test_a_whole_pack_takes_the_place_of_a_short_one(self):
        other = self.file('ours.yaml', WHOLE % 'essex-2027')
        self.assertIn('Intensive', self.assess('--packs', other, '--on', '2027-03-31'))
        shown = self.assess('--packs', other, '--on', '2027-04-01')
        self.assertIn('Level 5: Ours.', shown)
        self.assertNotIn('Check it in', shown)
        listed = self.text('policy', 'list', '--packs', other)
        self.assertRegex(listed, r'(?m)^  essex-2027 ')
        self.assertNotRegex(listed, r'Partly included[^.]*\sessex\b')
        self.assertRegex(self.text('policy', 'list'), r'Partly included[^.]*\sessex\b')
        same = self.file('same.yaml', WHOLE % 'essex-2025')
        self.assertIn('Level 5: Ours', self.assess('--packs', same, '--on', '2027-04-01'))
        self.assertIn('only from 1 Apr 2027', self.assess('--packs', same, '--on', '2027-03-31'))

    def test_a_whole_pack_does_not_give_way_to_another(self):
        first, second = (self.file(name + '.yaml', WHOLE % name) for name in ('essex-a', 'essex-b'))
        self.assert_refused(('assess', '--policy', 'essex', '--packs', first, '--packs', second, '-'),
                            'editions-overlap', given=NEEDS)

    def test_a_whole_pack_begins_with_what_is_held(self):
        for area, held in (('essex', 'name: Intensive'), ('leeds', 'name: Targeted Services'),
                           ('coventry', 'limit: 1 working day')):
            with self.subTest(area=area):
                begun = self.text('policy', 'new', '--from', '2027-04-01', area)
                self.assertIn(held, begun)
                self.assertIn('\n  in-part: {read: 2026-12-01, open: levels}\n', begun)
                path = self.file(f'{area}-2027.yaml', begun)
                self.assertIn('to-fill-in', self.text('policy', 'check', path))
        path = self.file('essex-2027.yaml', self.text('policy', 'new', '--from', '2027-04-01', 'essex').replace(
            '  in-part: {read: 2026-12-01, open: levels}\n', ''))
        self.assertIn('silent-combination', self.text('policy', 'check', path))
        self.assertIn('Level 3: Intensive', self.assess('--packs', path, '--on', '2027-04-01'))

    def test_a_disagreement_has_the_stages_that_were_read(self):
        dispute = {'id': 'd', 'kind': 'between-practitioners', 'parties': ['local-authority', 'health'],
                   'events': [{'type': 'raised', 'at': '2026-12-14', 'by': 'health'}]}
        for area, due in (('coventry', '2026-12-15'), ('darlington', '2026-12-15'), ('sutton', '2026-12-21'),
                          ('brighton-and-hove', '2026-12-21')):
            with self.subTest(area=area):
                ruling = self.answer('dispute', '--policy', area, '-', given=json.dumps(dispute).encode())
                self.assertEqual([clock['due'] for clock in ruling['clocks'] if clock['due']], [due])

    def test_a_school_against_social_care_is_told_the_areas_own_way(self):
        for area, told in (('manchester', "Follow Manchester's own Escalation and Resolution Protocol"),
                           ('newcastle', 'The front-line practitioners'), ('norfolk', "Follow Norfolk's procedure"),
                           ('nottinghamshire', 'Escalating for the Right Outcome'), ('sheffield', '(the 2015 version'),
                           ('surrey', 'Finding Solutions Together'), ('tameside', 'Greater Manchester Escalation'),
                           ('trafford', 'Greater Manchester Escalation'), ('wakefield', 'timescales from 2019'),
                           ('wolverhampton', "Follow Wolverhampton's escalation policy")):
            with self.subTest(area=area):
                shown = self.text('dispute', '--policy', area, 'school disagrees with social care')
                self.assertIn(told, ' '.join(shown.split()))

    def test_the_first_screen_has_the_front_door_and_the_age_of_the_text(self):
        for area, told in (('norfolk', '(CADS). By telephone'),
                           ('nottinghamshire', 'Early Help Unit'), ('sheffield', 'Safeguarding Hub (at any time'),
                           ('staffordshire', 'SCAS'), ('surrey', '(C-SPA)'),
                           ('tameside', 'early help services'),
                           ('trafford', 'First Response'), ('wakefield', '(IFD)'), ('wolverhampton', 'an old page')):
            with self.subTest(area=area):
                shown = self.text('assess', '--policy', area, '--at', '2026-12-18T10:00', '-', given=NEEDS)
                self.assertIn(told, ' '.join(shown.split()))

    def test_what_is_unknown_may_stand_in_the_rest(self):
        _, _, err = self.run_command('may', '--policy', 'essex', '--on', '2026-12-18', 'executive', 'decide',
                                     'improvement')
        self.assertRegex(' '.join(err.split()),
                         '^[^.]*partly included[^.]*Tue 1 Dec 2026.*For the rest, see Effective Support')
        shown = ' '.join(self.text('policy', 'show', 'essex', '--on', '2026-12-18').split())
        self.assertIn('partly included as read on Tue 1 Dec 2026; for the rest, see Effective Support', shown)
        for verb, record in (('assess', '{"present": ["complex-nedes"]}'), ('assess', '{"presnt": []}')):
            with self.subTest(record=record):
                _, _, err = self.run_command(verb, '--policy', 'stockport', '-', given=record.encode())
                self.assertNotIn('partly included', err)

    def test_the_list_says_what_is_held_in_part(self):
        editions = self.answer('policy', 'list')['editions']
        parts = {edition['id']: edition['in_part'] for edition in editions}
        self.assertIsNone(parts['stockport-2019'])
        self.assertEqual(parts['wigan-2025'], {'read': '2026-12-01', 'open': 'Wigan Thresholds of Need',
                                               'url': 'https://wiganlscb.com/Parent/Thresholds-of-Need.aspx'})


if __name__ == '__main__':
    unittest.main()

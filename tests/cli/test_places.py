# SPDX-License-Identifier: LGPL-2.1-or-later
"""Districts, codes, postcodes, places outside England, councils' telephone numbers and old local guidance."""
import json
import os
import pathlib
import re
import unittest

import yaml

from command import CommandTest

DATA = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']) / 'src' / 'packs' / 'authorities'
PLACES = yaml.load((DATA / 'places.yaml').read_text(encoding='utf-8'), yaml.BaseLoader)
FINDER = 'https://www.gov.uk/report-child-abuse-to-local-council'
DAY, NIGHT = '2026-12-22T10:00', '2026-12-26T10:00'


def concern(area, fact='significant-harm', at=NIGHT, **more):
    return {'verb': 'assess', 'policy': area, 'at': at, 'lapsed': True, 'input': {'present': [fact]}, **more}


def due(area, **more):
    return {'verb': 'due', 'policy': area, 'clock': 'assessment', 'from': '2026-12-14', **more}


def codes(answer):
    return [finding['code'] for finding in answer['findings']]


class Places(CommandTest):
    def ask(self, requests, *options):
        lines = ''.join(json.dumps({'safeguard-request': 1, **request}) + '\n' for request in requests)
        _, out, err = self.run_command('serve', *options, given=lines.encode())
        answers = [json.loads(line) for line in out.splitlines()]
        self.assertEqual((len(answers), err), (len(requests), ''))
        return answers

    def assert_councils(self, expected):
        for (name, council), answer in zip(expected.items(), self.ask([concern(name) for name in expected])):
            with self.subTest(name):
                self.assertEqual(answer.get('lapsed', answer['policy'])['area'], council)
                if 'place' in answer:
                    self.assertEqual(answer['place']['council'], council)
                    self.assertTrue(answer['summary']['notices'][0].startswith(answer['place']['says']))
                else:
                    self.assertIn(name, ('Buckinghamshire County', 'Dorset County'))

    def test_every_district(self):
        districts = [(one, county) for county, listed in PLACES['districts'].items() for one in listed]
        self.assertEqual(len(districts), 164)
        self.assert_councils({name: county for one, county in districts
                              for name in (one['name'], *one['codes'], *one.get('also', ()))})

    def test_every_abolished_council(self):
        councils = [(one, group['now']) for group in PLACES['abolished'] for one in group['councils']]
        self.assertEqual(len(councils), 46)
        self.assert_councils({name: now[0] for one, now in councils if len(now) == 1
                              for name in (one['name'], *one['codes'], *one.get('also', ()))})
        for answer in self.ask([due(name, lapsed=True) for name in ('Cumbria', 'E10000006', '909')]):
            self.assertIsNone(answer['place']['council'])
            self.assertRegex(answer['place']['says'], 'Cumberland.*Westmorland and Furness')

    def test_every_code(self):
        self.assertEqual(len(PLACES['codes']), 153)
        self.assert_councils({code: council for council, listed in PLACES['codes'].items() for code in listed})

    def test_usual_forms_and_shared_names(self):
        self.assert_councils({
            'Watford Borough Council': 'hertfordshire', 'watford, Herts': 'hertfordshire', '919': 'hertfordshire',
            'St Albans City and District Council': 'hertfordshire', 'Oxford City Council': 'oxfordshire',
            'Borough Council of King’s Lynn & West Norfolk': 'norfolk', 'City of Lincoln Council': 'lincolnshire',
            'Tendring District Council': 'essex', 'e07000071': 'essex', 'Richmondshire': 'north-yorkshire',
            'Newcastle Borough Council': 'staffordshire', 'Newcastle': 'newcastle-upon-tyne'})
        newport, = self.ask([concern('Newport')])
        self.assertEqual((newport['place']['council'], newport['place']['nation']), (None, None))

    def test_a_shared_name_offers_real_councils(self):
        answers = self.ask([concern(one['name']) for one in PLACES['shared']])
        offered = [name for answer in answers for name in re.findall("(?<= )'(.+?)'", answer['place']['says'])]
        self.assertLessEqual({'Slough', 'Kirklees', 'Halton'}, set(offered))
        offered.remove('Newport City Council')
        for name, answer in zip(offered, self.ask([due(name, lapsed=True) for name in offered])):
            with self.subTest(name):
                self.assertEqual(('result' in answer, 'place' in answer), (True, False))

    def test_a_date_before_abolition(self):
        before, after = self.ask([concern('Corby', at=day + 'T10:00') for day in ('2021-03-31', '2021-04-01')])
        self.assertIn('Northamptonshire County Council', before['place']['says'])
        self.assertNotIn('County Council', after['place']['says'])
        self.assertEqual(json.dumps({**before['summary'], 'caveat': None}).count('North Northamptonshire'), 1)

    def test_a_district_gets_the_answer_of_its_county(self):
        district, county = self.ask([due('Colchester'), due('essex')])
        self.assertEqual((district['result'], district['policy']), (county['result'], county['policy']))
        self.assertNotIn('lapsed', district)
        self.assertIn('council-of-place', codes(district))
        self.assertNotIn('place', county)
        for command in (('policy', 'show'), ('policy', 'news'), ('policy', 'diff', 'leeds'), ('who', '--policy')):
            with self.subTest(command):
                self.assertTrue(self.text(*command, 'Colchester').startswith(district['place']['says']))

    def test_only_typos_get_a_suggestion(self):
        expected = {'Watfrod': 'watford', 'Colchster Borough Council': 'colchester', 'Cardif': 'cardiff',
                    'Watford': None, 'Cardiff': None, 'Retford': None, 'Dartmouth': None, 'Thetford': None,
                    'Billingham': None, 'Hamilton': None, 'West Yorkshire': None, 'Cheshire': None,
                    **dict.fromkeys(PLACES['towns'])}
        answers = self.ask([due(name, model=False) for name in expected])
        self.assertEqual(dict(zip(expected, (answer['error']['nearest'] for answer in answers))), expected)

    def test_a_postcode_is_not_repeated(self):
        for postcode, nation in (('ZZ9 9ZZ', None), ('zz99zz', None), ('ZZ9', None), ('Watford ZZ9 9ZZ', None),
                                 ('W9Z', None), ('NP16', None), ('CF99', 'Wales'), ('BT99 9ZZ', 'Northern Ireland'),
                                 ('CH5', 'Wales'), ('SY16', 'Wales')):
            with self.subTest(postcode):
                child, refused = self.ask([concern(postcode), due(postcode, lapsed=True)])
                self.assertEqual(child['place']['nation'], nation)
                self.assertIn(FINDER, child['summary']['notices'][0])
                self.assertIn(FINDER, refused['error']['message'])
                self.assertNotIn(postcode[-7:][:3].upper().strip(), json.dumps([child['summary'], refused]).upper())
                self.assertNotIn(postcode, json.dumps(child))

    def test_outside_england(self):
        councils = {one['name']: nation['name'] for nation in PLACES['nations'] for one in nation.get('councils', ())
                    if one['name'] not in ('Newport', 'Bangor')}
        self.assertEqual(len(councils), 64)
        expected = {**councils, 'Newport City Council': 'Wales', 'Newport, Wales': 'Wales', 'North Wales': 'Wales',
                    'Scotland': 'Scotland', 'City of Edinburgh Council': 'Scotland', 'S12000049': 'Scotland',
                    'Londonderry': 'Northern Ireland', 'Barry': 'Wales', 'Elgin': 'Scotland',
                    'Oban, Argyll': 'Scotland', 'Dungannon': 'Northern Ireland',
                    'Isle of Man': 'Isle of Man', 'Jersey': 'Jersey', 'Guernsey': 'Guernsey',
                    'Dublin': 'Ireland', 'Ireland': 'Ireland', 'Anytown, Northern Ireland': 'Northern Ireland'}
        for (name, nation), answer in zip(expected.items(), self.ask([concern(name) for name in expected])):
            with self.subTest(name):
                summary = answer['summary']
                self.assertEqual((answer['place']['nation'], summary['urgency']), (nation, 'now'))
                self.assertEqual([bool(step['contact']) for step in summary['steps']], [True])
                self.assertIn('999', ' '.join(summary['notices']))
                self.assertNotRegex(json.dumps(summary), 'section 47|Children Act|Working Together|report-child')

    def test_englands_rules_are_in_no_part_of_the_answer(self):
        began = '2026-12-14'
        inputs = {'assess': {'present': ['significant-harm'], 'events': {'referral-received': began}},
                  'incident': {'aware': began,
                               'present': ['child-died', 'abuse-or-neglect-known-or-suspected', 'in-area']},
                  'journey': {'id': 'c1', 'events': [{'type': 'referral-received', 'at': began}]}}
        for verb, given in inputs.items():
            with self.subTest(verb):
                inside, outside = self.ask([concern(area, verb=verb, input=given, svg=True)
                                            for area in ('leeds', 'Cardiff')])
                self.assertTrue(inside['clocks'])
                self.assertEqual(outside['result'], {'level': None, 'duty': None, 'emergency': False})
                self.assertEqual((outside['clocks'], outside['findings'], outside.get('svg')), ([], [], None))
        danger, = self.ask([concern('Cardiff', 'immediate-danger')])
        self.assertEqual((danger['summary']['danger'], danger['result']['emergency'], codes(danger)),
                         (True, True, ['immediate-danger']))

    def test_urgency_and_safety_steps_apply_outside_england(self):
        harmed = {'aware': '2026-12-21', 'present': ['child-seriously-harmed', 'abuse-or-neglect-known-or-suspected']}
        for request, n_kept in (({**concern('england'), 'verb': 'incident', 'input': harmed}, 1),
                                (concern('england', 'self-harm'), 1), (concern('england', 'goes-missing'), 1),
                                (concern('england', 'in-police-protection'), 0)):
            with self.subTest(request['input']):
                inside, outside = (answer['summary']['steps']
                                   for answer in self.ask([request, {**request, 'policy': 'Cardiff'}]))
                self.assertEqual((inside[0]['by'], outside[0]['by']), ('now', 'now'))
                self.assertEqual(len({step['do'] for step in inside} & {step['do'] for step in outside}), n_kept)

    def test_names_that_only_look_like_a_place(self):
        for answer in self.ask([concern(name) for name in ('New South Wales', 'New Jersey', 'Ward G4')]):
            self.assertNotIn('place', answer)

    def test_a_border_postcode_has_a_warning(self):
        for postcode, nation in (('SY10', 'Wales'), ('CH4 9ZZ', 'Wales'), ('NP16', 'Wales'), ('TD15', 'Scotland')):
            answer, = self.ask([concern(postcode)])
            self.assertIsNone(answer['place']['nation'])
            self.assertIn(nation, answer['summary']['notices'][0])

    def test_a_short_name_says_what_was_assumed(self):
        for name, council, other in (('Richmond', 'richmond-upon-thames', 'North Yorkshire'),
                                     ('kingston', 'kingston-upon-thames', 'Hull'),
                                     ('Newcastle', 'newcastle-upon-tyne', 'Newcastle-under-Lyme')):
            short, full = self.ask([concern(name), concern(council)])
            self.assertEqual((short['place']['council'], short['result']), (council, full['result']))
            self.assertIn(other, short['summary']['notices'][0])
            self.assertNotIn('place', full)

    def test_danger_comes_first_anywhere(self):
        for name in ('Glasgow', 'ZZ9 9ZZ', 'Cumbria', 'Watford'):
            with self.subTest(name):
                answer, strict = self.ask([concern(name, 'immediate-danger', lapsed=flag) for flag in (True, False)])
                self.assertEqual(answer['summary']['action'], 'emergency')
                self.assertIn('danger', strict)

    def test_every_telephone_number(self):
        table = (DATA / 'telephones.def').read_text(encoding='utf-8')
        numbers = re.findall(r'^TELEPHONE \("(.+?)", (\w+), (\w+), "(.+?)"', table, re.M)
        self.assertEqual(len({council for council, *_ in numbers}), 31)
        answers = self.ask([concern(council, at=DAY if hours == 'DAY' else NIGHT,
                                    reporter='public' if callers == 'PUBLIC' else 'teacher')
                            for council, callers, hours, _ in numbers])
        for (council, _, hours, number), answer in zip(numbers, answers):
            with self.subTest(council=council, hours=hours):
                self.assertEqual(answer['result']['ring']['telephone'], number)
                self.assertIn('check it', answer['result']['ring']['says'])

    def test_the_telephone_is_mentioned_once(self):
        answer, = self.ask([concern('norfolk', 'neglect', at=DAY)])
        self.assertEqual(answer['summary']['steps'][0]['contact'].count('telephone'), 1)

    def test_whose_number_is_used(self):
        self.file('ours.yaml', 'safeguard-pack: 1\nid: essex-ours\noverlays: essex\ntitle: Our numbers\n'
                               'in-force: {from: 2026-01-01}\npublished: 2026-01-01\ncontacts:\n'
                               '  night: {name: our team, concerns: out-of-hours, telephone: 0161 496 0000}\n')
        answers = self.ask([concern('Colchester'), concern('essex', at=DAY), concern('devon', at=DAY),
                            concern('hull', at=DAY), concern('devon', at='2020-01-07T10:00')], '--packs', 'ours.yaml')
        self.assertEqual([answer['result']['ring']['telephone'] for answer in answers],
                         ['0161 496 0000', '0345 603 7627', '0345 155 1071', None, None])
        self.assertEqual(answers[2]['policy']['layers'], answers[3]['policy']['layers'])

    def test_tameside_and_coventry(self):
        disabled, helped = self.ask([concern('tameside', 'disabled'), concern('coventry', 'additional-need')])
        self.assertEqual((disabled['result']['level'], disabled['result']['duty']['id']), (None, 'section-17'))
        self.assertEqual((helped['result']['level'] or helped['result']['points_to'])['name'], 'Early help')

    def test_old_text(self):
        for area, at, year in (('birmingham', NIGHT, None), ('stockport', NIGHT, '2017'), ('wigan', NIGHT, None),
                               ('dudley', '2026-03-31', None), ('dudley', '2026-04-01', '2021'),
                               ('durham', NIGHT, '2020'), ('coventry', NIGHT, None),
                               ('sheffield', NIGHT, None), ('essex', NIGHT, None), ('tameside', '2028-12-01', '2023')):
            with self.subTest(area=area, at=at):
                answer, = self.ask([concern(area, at=at)])
                found = [finding for finding in answer['findings'] if finding['code'] == 'old-text']
                self.assertEqual([finding['args']['year'] for finding in found], [year] if year else [])
                self.assertLessEqual({finding['message'] for finding in found}, set(answer['summary']['notices']))
        dispute = {'id': 'd-1', 'kind': 'between-practitioners', 'events': [{'type': 'raised', 'at': '2026-12-14'}]}
        answers = self.ask([{'verb': 'dispute', 'policy': area, 'at': NIGHT, 'input': dispute}
                            for area in ('wakefield', 'islington', 'dudley')])
        self.assertEqual(['old-text' in codes(answer) for answer in answers], [True, True, False])


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The request places, which a search box uses."""
import json
import os
import pathlib
import unittest

import yaml

from command import CommandTest

DATA = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']) / 'src' / 'packs' / 'authorities'
PLACES, ENGLAND = (yaml.load((DATA / name).read_text(encoding='utf-8'), yaml.BaseLoader)
                   for name in ('places.yaml', 'england.yaml'))
COUNCILS = ENGLAND['authorities']


def offered(answer):
    return [place['council'] for place in answer['suggestions']]


class PlaceSearch(CommandTest):
    def ask(self, requests):
        lines = ''.join(json.dumps({'safeguard-request': 1, 'verb': 'places', **one}) + '\n' for one in requests)
        _, out, err = self.run_command('serve', given=lines.encode())
        answers = [json.loads(line) for line in out.splitlines()]
        self.assertEqual((len(answers), err), (len(requests), ''))
        return answers

    def search(self, queries):
        return dict(zip(queries, self.ask([{'query': query} for query in queries])))

    def assert_found(self, expected):
        found = {query: (answer['match'] or {}).get('council') for query, answer in self.search(expected).items()}
        self.assertEqual({query: council for query, council in found.items() if council != expected[query]}, {})

    def test_without_a_query_it_lists_the_councils_by_name(self):
        councils = self.ask([{}])[0]['councils']
        self.assertEqual(len(councils), 153)
        self.assertEqual([(one['name'], one['id']) for one in councils],
                         sorted(((one['name'], key) for key, one in COUNCILS.items()), key=lambda one: one[0].lower()))

    def test_every_council_and_district_is_found(self):
        self.assert_found({one['name']: key for key, one in COUNCILS.items()})
        self.assert_found({key: key for key in COUNCILS})
        self.assert_found({one['name']: county for county, group in PLACES['districts'].items() for one in group
                           if one['name'] != 'Ashford'})
        self.assert_found({one['name']: group['now'][0] for group in PLACES['abolished'] if len(group['now']) == 1
                           for one in group['councils']})

    def test_every_town_is_offered_and_its_label_finds_it(self):
        towns = [(town, council) for council, group in PLACES['main-towns'].items() for town in group]
        answers = self.search([town for town, _ in towns])
        self.assertEqual([town for town, council in towns if council not in offered(answers[town])], [])
        self.assertEqual({town for town, answer in answers.items() if answer['status'] != 'found'},
                         {'Ashford', 'Gillingham', 'Hatfield', 'Richmond', 'St Ives', 'Stratford'})
        self.assert_found({place['label']: place['council'] for answer in answers.values()
                           for place in answer['suggestions']})

    def test_spellings(self):
        self.assert_found({'St Albans': 'hertfordshire', 'St. Albans': 'hertfordshire', 'stalbans': 'hertfordshire',
                           'Saint Neots': 'cambridgeshire', ' WATFORD ': 'hertfordshire', 'Kings Lynn': 'norfolk',
                           'Watford, Herts': 'hertfordshire', 'Watford Borough Council': 'hertfordshire',
                           'Brighton & Hove': 'brighton-and-hove', 'Hull': 'kingston-upon-hull', 'Bury': 'bury',
                           'Bury St Edmunds': 'suffolk', 'Newcastle City Council': 'newcastle-upon-tyne',
                           'Newcastle Borough Council': 'staffordshire', 'E10000016': 'kent'})

    def test_a_name_with_several_meanings_is_never_matched(self):
        expected = {'Newport': ['isle-of-wight', 'telford-and-wrekin', None],
                    'Richmond': ['richmond-upon-thames', 'north-yorkshire'],
                    'Kingston': ['kingston-upon-thames', 'kingston-upon-hull'],
                    'Newcastle': ['newcastle-upon-tyne', 'staffordshire'],
                    'Ashford': ['kent', 'surrey'], 'Cumbria': ['cumberland', 'westmorland-and-furness'],
                    'Bedfordshire': ['bedford', 'central-bedfordshire', 'luton'], 'London': [], 'Yorkshire': []}
        for query, answer in self.search(expected).items():
            with self.subTest(query):
                self.assertEqual((answer['status'], answer['match']), ('ambiguous', None))
                self.assertEqual(offered(answer)[:len(expected[query])], expected[query])

    def test_a_typo_or_part_of_a_name_is_only_suggested(self):
        expected = {'Watf': 'hertfordshire', 'Wattford': 'hertfordshire', 'Stokport Council': 'stockport',
                    'Birmingam': 'birmingham', 'Hamlets': 'tower-hamlets', 'hemel': 'hertfordshire',
                    'Leeds, West Yorkshire': 'leeds'}
        for query, answer in self.search(expected).items():
            with self.subTest(query):
                self.assertEqual((answer['status'], answer['match'], offered(answer)[0]),
                                 ('not-found', None, expected[query]))

    def test_other_text_finds_nothing_and_is_not_repeated(self):
        expected = {'WD17 3EX': 'postcode', 'CF10 1AA': 'outside-england', 'Mrs Example': 'not-found',
                    'Horsford': 'not-found', '???': 'not-found', 'é' * 5000: 'not-found'}
        for query, answer in self.search(expected).items():
            with self.subTest(query[:20]):
                self.assertEqual((answer['status'], answer['match'], offered(answer)), (expected[query], None, []))
                self.assertNotIn(query, json.dumps(answer, ensure_ascii=False))

    def test_a_place_outside_england_says_who_to_contact(self):
        for query, answer in self.search(['Cardiff', 'Newport (Wales)', 'Scotland', 'North Wales', 'Bangor']).items():
            with self.subTest(query):
                self.assertEqual((answer['status'], answer['match']), ('outside-england', None))
                self.assertIn('999', answer['summary']['headline'])


if __name__ == '__main__':
    unittest.main()

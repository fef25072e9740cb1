# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every council gets an answer on all five subjects, and the model changes no answer that a real rule gave."""
import datetime
import json
import os
import pathlib
import random
import unittest

import yaml

from command import CommandTest

PACKS = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']) / 'src' / 'packs'
COUNCILS = list(yaml.safe_load((PACKS / 'authorities' / 'england.yaml').read_text('utf-8'))['authorities'])
WITH_PACKS = [path.stem for path in sorted((PACKS / 'areas').glob('*.yaml')) if path.stem in COUNCILS]
FACTS = [name for name, fact in yaml.safe_load((PACKS / 'england-duties.yaml').read_text('utf-8'))['facts'].items()
         if fact.get('type', 'flag') == 'flag']
BASES = {'law', 'guidance', 'local', 'expired', 'model'}
PARTNERS = ['local-authority', 'health', 'police']


def questions(day, chance):
    """A request on each subject, by name, about something that happened shortly before the day."""
    before = str(day - datetime.timedelta(chance.randint(1, 25)))
    came = chance.sample(PARTNERS, chance.randint(1, 3))
    year = day.year - (day.month < 4)
    raised = [{'type': 'raised', 'at': before}]
    return {
        'concern': {'verb': 'assess', 'input': {'present': chance.sample(FACTS, chance.randint(1, 3))}},
        'meeting': {'verb': 'meeting', 'input': {
            'body': 'executive', 'at': before, 'present': [{'person': one, 'agency': one} for one in came]}},
        'vote': {'verb': 'vote', 'input': {'decision': 'notify-serious-incident', 'at': before,
                                           'votes': {one: chance.choice(('yes', 'no')) for one in PARTNERS}}},
        'review': {'verb': 'review', 'input': {'id': 'r', 'events': [
            {'type': 'authority-aware', 'at': before}, {'type': 'notification-sent', 'at': before}]}},
        'practitioners': {'verb': 'dispute', 'input': {
            'id': 'd', 'kind': 'between-practitioners', 'events': raised}},
        'partners': {'verb': 'dispute', 'input': {'id': 'd', 'kind': 'between-partners', 'events': raised}},
        'fund': {'verb': 'fund-statement', 'year': f'{year}-{year % 100 + 1:02}', 'input': {
            'entries': [{'type': 'received', 'at': f'{year}-04-01', 'from': 'police', 'pence': 500}]}},
    }


def real_clocks(answer):
    return {clock['id']: (clock['due'], clock['state']) for clock in answer.get('clocks', [])
            if clock['basis'] != 'model'}


class ModelTest(CommandTest):
    def ask(self, requests):
        given = ''.join(json.dumps({'safeguard-request': 1, **request}) + '\n' for request in requests)
        return [json.loads(line) for line in self.text('serve', given=given.encode()).splitlines()]

    def test_five_subjects_for_every_council_today(self):
        today = datetime.date.today()
        asked = [(council, name, {**request, 'policy': council, 'at': f'{today}T10:00', 'model': True})
                 for council in COUNCILS for name, request in questions(today, random.Random(1)).items()]
        self.assertEqual(len(COUNCILS), 153)
        for (council, name, _), answer in zip(asked, self.ask(one[2] for one in asked), strict=True):
            with self.subTest(council=council, subject=name):
                self.assertIsNone(answer.get('error'))
                self.assertIn(answer['summary']['basis'], BASES)
                self.assertTrue(answer['summary']['rule'])
                if name in ('review', 'practitioners', 'partners'):
                    self.assertTrue([clock for clock in answer['clocks'] if clock['due']])

    def test_the_model_changes_no_real_answer(self):
        chance, asked = random.Random(43), []
        for council in (WITH_PACKS + ['kingston-upon-hull', 'england']) * 2:
            day = datetime.date(2024, 2, 1) + datetime.timedelta(chance.randrange(1100))
            asked += [(name, {**request, 'policy': council, 'at': f'{day}T10:00', 'lapsed': True})
                      for name, request in questions(day, chance).items()]
        without = self.ask(request for _, request in asked)
        with_model = self.ask({**request, 'model': True} for _, request in asked)
        compared = set()
        for (name, request), old, new in zip(asked, without, with_model, strict=True):
            if 'error' in old or 'vote-without-rule' in [one['code'] for one in old['findings']]:
                continue
            compared.add(name)
            with self.subTest(request):
                self.assertIsNone(new.get('error'))
                self.assertEqual(real_clocks(new), real_clocks(old))
                self.assertFalse([one for one in new['findings'] if one.get('basis') == 'model'
                                  and one['severity'] == 'breach'])
                self.assertFalse([one for one in new.get('clocks', []) if one['basis'] == 'model'
                                  and one['state'] == 'overdue'])
                if name in ('concern', 'review', 'practitioners', 'partners'):
                    for member in ('danger', 'urgency', 'action'):
                        self.assertEqual(new['summary'][member], old['summary'][member], member)
                kept = {'concern': ('duty', 'level'), 'vote': ('outcome',), 'fund': tuple(old['result'])}.get(name, ())
                for member in kept:
                    if old['result'][member] is not None:
                        self.assertEqual(new['result'][member], old['result'][member], member)
        self.assertLessEqual({'concern', 'vote', 'review', 'practitioners', 'fund'}, compared)

    def test_people_and_programs_get_the_model(self):
        record = self.file('meeting.json', json.dumps(questions(datetime.date(2026, 12, 17), random.Random(2))
                                                      ['meeting']['input']))
        words = ('meeting', '--policy', 'leeds', record)
        self.assertRegex(self.text(*words), r'rule +Suggestion')
        self.assertEqual(self.answer(*words)['summary']['basis'], 'model')
        self.assertEqual(self.run_command(*words, '--no-model')[0], 1)
        self.assertEqual(json.loads(self.run_command(*words, '--json', '--no-model')[1])['error']['code'],
                         'unknown-body')

    def test_the_model_starts_with_the_2023_guidance(self):
        answers = self.ask({'verb': 'meeting', 'policy': 'hull', 'model': True,
                            'input': {'body': 'executive', 'at': day, 'present': []}}
                           for day in ('2023-12-14', '2023-12-15'))
        self.assertEqual(['error' in answer for answer in answers], [True, False])


if __name__ == '__main__':
    unittest.main()

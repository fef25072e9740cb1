# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard policy new` starts from the model, and asks only what differs."""
import json
import unittest

import yaml

from command import PROGRAM, CommandTest
from typist import Typist

REVIEW = 'Are these answers right?'
TYPICAL = {'area': 'Hull', 'first-day': '1 April 2026', 'adopted-by': '', 'by-day': '01632 960001', 'at-night': '',
           'level-names': 'Universal, Extra help, Family help, Safeguarding', 'executive-name': 'the Executive Board',
           'executive-quorum': '5 members and the police', 'groups': '', 'stage-days': '1, 3, 5, 10',
           'agency-returns': '7', 'total': '£240,000', 'police-share': '20k', 'health-share': '30%',
           'local-authority-share': ''}


class ModelQuestionsTest(CommandTest):
    def interview(self, answers):
        request = {'safeguard-request': 1, 'verb': 'policy-questions', 'today': '2026-12-01',
                   'answers': {'start': 'model', **answers}}
        answer = json.loads(self.text('serve', given=json.dumps(request).encode()))
        return answer, {one['key']: one for screen in answer['screens'] for one in screen['questions']}

    def write(self, answers):
        answer, _ = self.interview(answers)
        self.assertIsNone(answer['next'])
        issues = self.answer('policy', 'check', self.file('own.yaml', answer['pack']))['issues']
        self.assertEqual([one for one in issues if one['severity'] == 'error'], [])
        return answer['pack']

    def ask(self, verb, record):
        return self.answer(verb, '--packs', 'own.yaml', '--policy', 'hull', '--at', '2026-12-17T10:00',
                           self.file('record.json', json.dumps(record if verb == 'assess' else {'id': 'a', **record})))

    def due_dates(self, verb, record):
        return {clock['id']: clock['due'] for clock in self.ask(verb, record)['clocks']}

    def test_a_typical_partnership(self):
        self.assertLessEqual(len(self.interview(TYPICAL)[1]), 15)
        self.assertLessEqual(len(self.write(TYPICAL).splitlines()), 30)
        summary = self.ask('dispute', {'kind': 'between-practitioners',
                                       'events': [{'type': 'raised', 'at': '2026-12-14'}]})
        self.assertEqual([(one['due'], one['state'], one['basis']) for one in summary['clocks'] if one['due']],
                         [('2026-12-15', 'overdue', 'local')])

    def test_the_suggestions_are_those_of_the_model(self):
        empty = {**dict.fromkeys(TYPICAL, ''), 'area': 'Hull'}
        asked = self.interview(empty)[1]
        typed = {key: asked[key]['suggests'] for key in ('level-names', 'executive-quorum', 'agency-returns')}
        answers = []
        for given in (empty, {**empty, **typed}):
            self.write(given)
            answers.append((self.due_dates('review', {'events': [{'type': 'notification-sent', 'at': '2026-12-14'}]}),
                            self.ask('assess', {'present': ['additional-need']})['result']['level']['name']))
        self.assertEqual(answers[0], answers[1])

    def test_any_number_of_groups_levels_and_stages(self):
        answers = {**TYPICAL, 'groups': '3', 'group-1-name': 'Quality Assurance Group', 'group-1-quorum': '',
                   'group-2-name': 'Exploitation: "North"', 'group-2-quorum': 'Half of the members',
                   'group-2-size': '9',
                   'group-3-name': 'Police', 'group-3-quorum': 'two partners',
                   'level-names': 'Universal, Early help, Social care', 'level-1-duty': 'universal',
                   'level-2-duty': 'early-help', 'level-3-duty': 'section-17-or-47',
                   'stage-days': '2 4', 'stage-1-who': 'Workers', 'stage-2-who': 'Heads of service'}
        pack = yaml.safe_load(self.write(answers))
        self.assertEqual(len(pack['governance']['bodies']), 4)
        self.assertIn('quality-assurance', pack['governance']['bodies'])
        self.assertEqual(len(pack['thresholds']['levels']), 3)
        self.assertEqual(len(pack['escalation']['ladders']['between-practitioners']), 2)

    def test_answers_that_cannot_be_used(self):
        for key, text in (('area', 'Atlantis'), ('first-day', '1 April 2020'), ('level-names', 'One, One'),
                          ('executive-quorum', 'whoever turns up'), ('stage-days', '2, soon'),
                          ('police-share', '33.333%'), ('level-names', 'Early help, early-help'),
                          ('level-names', ', '.join('ABCDEFGHIJ')),
                          ('health-share', '130%'), ('local-authority-share', '90%')):
            answer, asked = self.interview({**TYPICAL, key: text})
            self.assertEqual(answer['next'], key)
            self.assertTrue(asked[key]['problem'], key)

    def test_saved_answers_with_a_short_telephone_number_still_open(self):
        def save(changes):
            saved = {'safeguard-pack-answers': 1, 'answers': {'start': 'model', **TYPICAL, **changes}}
            return 'policy', 'new', '--answers', self.file('hull.answers', json.dumps(saved))

        pack = yaml.safe_load(self.text(*save({'at-night': '101'})))
        self.assertEqual(str(pack['contacts']['at-night']['telephone']), '101')
        for key, number in ('at-night', '999'), ('at-night', '116'), ('by-day', '101'):
            with self.subTest(key=key, number=number):
                asked = self.interview({**TYPICAL, key: number})[1]
                self.assertEqual([one['key'] for one in asked.values() if one['problem']], [key])
                self.assert_refused(list(save({key: number})), 'wrong-value', key)

    def test_an_answer_that_does_not_fit_the_earlier_ones(self):
        for answers, key in (
            ({'executive-quorum': 'a majority of the members'}, 'executive-size'),
            ({'executive-quorum': 'half of the members and 5 members', 'executive-size': '4'}, 'executive-size'),
            ({'level-names': 'A, B, C', 'level-1-duty': 'universal', 'level-2-duty': 'early-help',
              'level-3-duty': 'section-47'}, 'level-3-duty'),
            ({'stage-days': '2, 3', 'stage-1-who': 'Managers', 'stage-2-who': 'managers'}, 'stage-2-who'),
            ({'police-share': 'the rest', 'health-share': 'the rest'}, 'health-share'),
        ):
            self.assertEqual(self.interview({**TYPICAL, **answers})[0]['next'], key)

    def test_enter_keeps_the_levels_that_an_area_already_has(self):
        for area in ('Hull', 'Kent'):
            empty = {**dict.fromkeys(TYPICAL, ''), 'area': area}
            self.write(empty)
            shown = self.answer('policy', 'show', area, '--packs', 'own.yaml', '--on', '2026-12-01')
            self.assertIn(', '.join(level['name'] for level in shown['levels']),
                          self.interview(empty)[1]['level-names']['understood'])

    def test_an_expired_edition_can_be_adopted_again(self):
        self.assertEqual(self.interview({**TYPICAL, 'area': 'Stockport'})[0]['next'], 'expired-edition')
        for answer, edition in (('', None), ('adopt', 'stockport-2019')):
            pack = yaml.safe_load(self.write({**TYPICAL, 'area': 'Stockport', 'expired-edition': answer}))
            self.assertEqual(pack['adopts'].get('edition'), edition)

    def test_a_script_gets_the_short_file_only_if_it_asks(self):
        new = ('policy', 'new', '--from', '2027-04-01', 'hull')
        self.assertNotIn('adopts', yaml.safe_load(self.text(*new)))
        text = self.text(*new, '--model')
        self.assertEqual(yaml.safe_load(text)['adopts']['model'], 2026)
        for version in (text, text.replace('\n# ', '\n')):
            issues = self.answer('policy', 'check', self.file('own.yaml', version))['issues']
            self.assertEqual([one for one in issues if one['severity'] == 'error'], [])

    def test_enter_keeps_every_suggestion(self):
        keys = Typist(self, [PROGRAM, 'policy', 'new', 'Hull', '--output', 'own.yaml'], self.folder)
        for _ in range(14):
            if REVIEW not in keys.said:
                keys.type('')
        keys.answer(REVIEW, '')
        self.assertEqual(keys.status(), 0, keys.said)
        self.assertIn('--policy kingston-upon-hull', keys.said)
        pack = yaml.safe_load((self.folder / 'own.yaml').read_text('utf-8'))
        self.assertEqual(set(pack), {'safeguard-pack', 'id', 'overlays', 'in-force', 'adopts'})


if __name__ == '__main__':
    unittest.main()

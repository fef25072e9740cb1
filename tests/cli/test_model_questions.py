# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard policy new` starts from the model, and asks only what differs."""
import json
import unittest

import yaml

from command import PROGRAM, CommandTest
from typist import REVIEW, Typist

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
                          ('health-share', '130%'), ('local-authority-share', '90%')):
            answer, asked = self.interview({**TYPICAL, key: text})
            self.assertEqual(answer['next'], key)
            self.assertTrue(asked[key]['problem'], key)

    def test_enter_keeps_every_suggestion(self):
        keys = Typist(self, [PROGRAM, 'policy', 'new', 'Hull'], self.folder)
        for _ in range(14):
            if REVIEW not in keys.said:
                keys.type('')
        keys.answer(REVIEW, '')
        keys.answer('Which file', '')
        self.assertEqual(keys.status(), 0, keys.said)
        pack = yaml.safe_load((self.folder / 'kingston-upon-hull-arrangements.yaml').read_text('utf-8'))
        self.assertEqual(set(pack), {'safeguard-pack', 'id', 'overlays', 'in-force', 'adopts'})


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A task that asks for a fact ends only with that fact, and says which entry and fields give it.

A task that has only its own event cannot be ticked. Every other task must be in ticks.txt, so a new one fails until
somebody has said whether it asks for a fact. The judgements are model-labelled."""
import json
import pathlib
import re
import unittest

import safeguard
import yaml
from history import OPEN
from states import HARMED, MET, PARTNERS, SOCIAL_CARE, build, list_pairs, list_routes, list_walks

HERE = pathlib.Path(__file__).resolve().parent
DEFAULTS = HERE.parents[2] / 'src/packs/defaults'
CLASSES = {(kind, task): name for line in (HERE / 'ticks.txt').read_text(encoding='utf-8').splitlines()
           if line and not line.startswith('#') for name, kind, *tasks in [line.split()] for task in tasks}

AGREED = ('vote', {'decision': 'approve-budget', **dict.fromkeys(PARTNERS, 'yes')})
TIMED = [('opened', {'body': 'executive', 'at': '2026-10-05T10:00'}), *MET[1:]]
DEPUTY = ('attended', {'person': 'D', 'for': 'police-delegate', 'as': 'substitute'})
LEFT = ('left', {'by': 'P2'})
# For each task that asks for a fact: records that have it, and an answer.
FACTS = {
    ('meeting', 'check-authority'): [([*MET[:3], DEPUTY, AGREED], {'authority': True}),
                                     ([MET[0], DEPUTY, *MET[1:3], AGREED], {'authority': False})],
    ('meeting', 'missing-vote'): [
        ([*MET, ('vote', {'decision': 'approve-budget', 'health': 'yes'})],
         {'local-authority': 'yes', 'police': 'yes'})],
    ('meeting', 'missing-time'): [
        ([*TIMED, ('left', {'by': 'P2', 'at': '2026-10-05T11:00'}), ('decision', {'what': 'Renew'})],
         {'time': '10:30'}),
        ([*TIMED, ('vote', {**AGREED[1], 'at': '2026-10-05T10:30'}), LEFT], {'time': '11:00'})],
    ('concern', 'ask-when-order-ends'): [
        ([*SOCIAL_CARE, 'taken-into-police-protection', 'emergency-protection-order-made'], {'until': '2026-10-11'})],
    ('concern', 'record-birth'): [
        ([('facts', {'unborn-child': 'yes', 'expected-birth': '2026-10-05', 'neglect': 'yes'})],
         {'date-of-birth': '2026-10-05'})],
    ('concern', 'ask-about-placement'): [
        ([*SOCIAL_CARE, 'became-looked-after', 'placement-made'], {'placement-type': 'other'})]}


def get_rule(task):
    return re.sub(r'[@/].*', '', task.id)


def list_open(history, rule):
    return [task for task in history.result.checklist if task.state in OPEN and get_rule(task) == rule]


def list_packs_ticks():
    """The steps that may take a tick, including any that no record below reaches."""
    def read(name):
        return yaml.load((DEFAULTS / name).read_text(encoding='utf-8'), yaml.CSafeLoader)

    for name, step in read('england-casework.yaml')['casework']['steps'].items():
        if 'tick' in step or ('do' in step and 'act' not in step):
            yield 'concern', step.get('item', name)
    steps = read('record-steps.yaml')
    for kind in 'concern', 'dispute', 'meeting':
        yield from ((kind, name) for name, step in steps[kind].items() if 'name' in step)


def give(history, task, answer):
    if task.corrects is None:
        return history.add(task.act, task.fields | answer).result
    record = history.record
    record.correct(task.corrects, 'Answer added', answer)
    return record.evaluate()


class Facts(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.tasks = [(history.kind, task) for histories in (list_pairs(), list_walks(), list_routes())
                     for history in histories for task in history.result.checklist if task.state in OPEN]

    def test_every_task_is_classified(self):
        found = {(kind, get_rule(task)) for kind, task in self.tasks if task.asks or task.act in (None, 'step-done')}
        self.assertGreater(len(found), 50)
        self.assertEqual(sorted((found | set(list_packs_ticks())) - CLASSES.keys()), [])
        self.assertEqual({key for key, name in CLASSES.items() if name == 'fact'}, FACTS.keys())

    def test_a_tick_that_is_an_answer_is_offered_with_the_other_answers(self):
        asked = [task for kind, task in self.tasks if CLASSES.get((kind, get_rule(task))) == 'answer']
        self.assertTrue(asked)
        self.assertEqual({task.id for task in asked if not task.corrects and len(task.outcomes) < 2}, set())

    def test_only_the_fact_ends_its_task(self):
        for (kind, rule), examples in FACTS.items():
            for entries, answer in examples:
                with self.subTest(rule=rule, answer=answer):
                    history = build('leeds', kind, entries).later(2 if rule != 'record-birth' else 60)
                    task, = list_open(history, rule)
                    self.assertEqual(set(task.asks), answer.keys())
                    self.assertNotEqual(task.act, 'step-done')

                    ticked = history.add('step-done', {'step': task.id})
                    if task.act == 'facts':
                        ticked = ticked.add('facts', {'neglect': 'yes'})
                    self.assertEqual([one.id for one in list_open(ticked, rule)], [task.id])
                    for before in history, ticked:
                        self.assertNotIn(task.id, [one.id for one in give(before, task, answer).checklist
                                                   if one.state in OPEN])

    def test_a_decision_whose_time_nobody_knows_can_be_confirmed(self):
        for entries, _ in FACTS['meeting', 'missing-time']:
            history = build('leeds', 'meeting', entries).later(2)
            task, = list_open(history, 'missing-time')
            confirmed = history.add('step-done', {'step': f'confirm-decision/{task.started_by}'})
            self.assertEqual(list_open(confirmed, 'missing-time'), [])
            self.assertTrue(confirmed.result.find_table('decisions').rows[0]['taken'])

    def test_an_unnamed_child_can_be_named_or_kept_apart(self):
        entries = [('incident-details', {'sex': 'male'}), ('facts', {'child': 'B', **HARMED})]
        history = build('leeds', 'incident', entries)
        task, = list_open(history, 'identify-child')
        self.assertEqual((task.act, task.corrects, task.asks), ('step-done', 'w1', ['child']))
        for result in give(history, task, {'child': 'B'}), history.add(task.act, task.fields).result:
            self.assertNotIn(task.id, [one.id for one in result.checklist if one.state in OPEN])

    def test_a_case_that_cannot_close_offers_each_ending(self):
        history = build('leeds', 'concern', [*SOCIAL_CARE, 'became-looked-after', 'case-closed'])
        task, = list_open(history, 'finish-closing')
        self.assertEqual([outcome.act for outcome in task.outcomes], ['ceased-to-be-looked-after', 'step-done'])

    def test_the_json_has_the_same_question(self):
        history = build('leeds', 'meeting', FACTS['meeting', 'check-authority'][0][0])
        answer = safeguard.Door().ask('record-evaluate', policy='leeds', input=json.loads(history.stored),
                                      now=history.now, with_checklist=True)
        self.assertEqual([(task['act'], task['corrects'], task['asks']) for task in answer['checklist']
                          if 'asks' in task], [(None, 'w4', ['authority'])])


if __name__ == '__main__':
    unittest.main()

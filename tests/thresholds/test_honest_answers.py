# SPDX-License-Identifier: LGPL-2.1-or-later
"""Someone who answers every question honestly gets advice as cautious as if they had given every fact."""
import random
import unittest

import safeguard
from advice import ACTIONS, CAUTION, CIRCUMSTANCES, ENQUIRIES, NO_HARM, NOW, concern, list_signs, summarise

SIGNS = list_signs()
DOOR = safeguard.Door()


def invent(facts, age):
    truth = {**dict.fromkeys(facts, True), 'age': age}
    if set(facts) & set(SIGNS):
        truth['signs-of-harm'] = True
    if set(facts) & set(ENQUIRIES):
        truth['likely-significant-harm'] = True
    return truth


def list_asked(result):
    step, = (step for step in result.next_steps if step.act == 'facts')
    return [name for name in step.schema['properties'] if name != 'at']


def ask_record(area, answers):
    result = concern(*[answers] * bool(answers), area=area).evaluate()
    return list_asked(result), result.summary.action, result.summary.tell_family


def ask_form(area, answers):
    given = {'present': [name for name, value in answers.items() if value is True],
             'absent': [name for name, value in answers.items() if value is False],
             'facts': {name: value for name, value in answers.items() if name == 'age'}}
    form = DOOR.form(area, 'contact', given, on=NOW[:10])
    return [one['id'] for one in form['questions']], form['summary']['action'], form['summary']['tell_family']


class HonestAnswersTest(unittest.TestCase):
    maxDiff = None

    def check(self, ask, area, truths, at_once, known=()):
        fields = concern(area=area).describe('facts')['properties']
        del fields['happened-again']  # It is about a record's entries, not the child.
        flags = [name for name, field in fields.items() if ['yes'] in [one['enum'] for one in field.get('oneOf', [])]]
        truths, lower = list(truths), []
        self.assertTrue(flags and truths)
        for truth in truths:
            whole, answers = {**dict.fromkeys(flags, False), **truth}, dict.fromkeys(known, True)
            while True:
                asked, action, family = ask(area, answers)
                new = [name for name in asked if name in whole and name not in answers]
                if not new:
                    break
                answers.update((name, whole[name]) for name in new[:at_once])
            _, true_action, true_family = ask(area, whole)
            if (ACTIONS.index(action) < ACTIONS.index(true_action)
                    or CAUTION.get(family, 0) < CAUTION.get(true_family, 0)):
                lower.append((area, truth, action, family))
        self.assertEqual(lower, [])

    def test_each_fact_behind_a_milder_sign(self):
        for harm in ([], ['likely-significant-harm']):
            truths = [invent(['neglect', fact, *harm], 12) for fact in SIGNS + CIRCUMSTANCES + ENQUIRIES]
            self.check(ask_record, 'rutland', truths, 100, ['neglect', *harm])

    def test_random_children(self):
        dice = random.Random(1)
        for area in ('rutland', 'kent', 'stockport'):
            for ask, count, at_once in ((ask_record, 4, 1), (ask_record, 30, 100), (ask_form, 6, 20)):
                truths = [invent(dice.sample(SIGNS, dice.randrange(3))
                                 + dice.sample(CIRCUMSTANCES + ENQUIRIES, dice.randrange(3)),
                                 dice.choice([0, 7, 12, 16])) for _ in range(count)]
                self.check(ask, area, truths, at_once)

    def test_age_is_asked_only_where_it_matters(self):
        for fact, matters in (('sexual-activity', True), ('unexplained-injury', True), ('family-without-a-home', True),
                              ('neglect', False), ('additional-need', False)):
            for rest in ({}, NO_HARM):
                self.assertEqual('age' in ask_record('rutland', {fact: True, **rest})[0], matters, (fact, rest))

    def test_nothing_is_asked_that_cannot_raise_the_advice(self):
        facts = {'immediate-danger': False, 'significant-harm': True, 'forced-marriage': True}
        self.assertEqual(ask_record('rutland', facts)[0], ['overdose'])
        self.assertNotIn('bullying', ask_record('rutland', {'neglect': True})[0])

    def test_parents_are_not_told_until_the_kind_of_harm_is_known(self):
        for fact in ('signs-of-harm', 'likely-significant-harm', 'significant-harm', 'in-police-protection',
                     'unexplained-injury', 'abuse-or-neglect-known-or-suspected', 'child-seriously-harmed'):
            self.assertEqual(summarise({fact: True}).tell_family, 'not-first', fact)
        for facts in ({'significant-harm': True, 'neglect': True}, {'signs-of-harm': True, 'self-harm': True},
                      {'unexplained-injury': True, 'non-accidental-injury': False}):
            self.assertEqual(summarise(facts).tell_family, 'yes', facts)


if __name__ == '__main__':
    unittest.main()

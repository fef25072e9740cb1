# SPDX-License-Identifier: LGPL-2.1-or-later
"""Other facts never lower the answer to a sign of harm."""
import functools
import itertools
import random
import unittest

from advice import ACTIONS, CAUTION, CIRCUMSTANCES, ENQUIRIES, NO_HARM, URGENCIES, list_signs, summarise

SIGNS = list_signs()
FACTS = SIGNS + CIRCUMSTANCES + ENQUIRIES + ['immediate-danger']


@functools.cache
def answer(facts, is_referred, area):
    return summarise(dict.fromkeys(facts, True), *[('referral-received', {})] * is_referred, area=area)


def find_losses(sign, others, is_referred=False, area='rutland'):
    alone = answer(frozenset([sign]), is_referred, area)
    both = answer(frozenset([sign, *others]), is_referred, area)
    if ACTIONS.index(both.action) < ACTIONS.index(alone.action):
        yield 'action'
    if URGENCIES.index(both.urgency) < URGENCIES.index(alone.urgency):
        yield 'urgency'
    if alone.danger and (not both.danger or both.emergency_service != alone.emergency_service):
        yield 'emergency'
    # Another sign answers the question of which sign it is.
    if CAUTION.get(both.tell_family, 0) < CAUTION.get(alone.tell_family, 0) and sign != 'signs-of-harm':
        yield 'family'
    # A referral removes only the steps that are about reaching children's social care.
    for step in answer(frozenset([sign]), False, area).steps:
        is_kept = any(other.act == step.act or step.contact and other.contact and (other.by == 'now' or both.danger)
                      for other in both.steps)
        has_medical_help = sign == 'suicidal' and is_referred and both.steps[0].act == alone.steps[0].act
        is_urgent = (step.by == 'now' and not (is_referred and step.contact)
                     or step.by == 'before the child goes home' and not (is_referred or both.danger))
        if is_urgent and not is_kept and not has_medical_help:
            yield step.act


class SignPairsTest(unittest.TestCase):
    maxDiff = None

    def check(self, cases):
        cases = list(cases)
        self.assertTrue(cases)
        self.assertEqual([(case, loss) for case in cases for loss in find_losses(*case)], [])

    def test_every_pair(self):
        self.check((sign, [other], is_referred)
                   for sign, other, is_referred in itertools.product(SIGNS + ['nobody-to-care'], FACTS, (False, True)))
        self.check(('child-died', [other]) for other in CIRCUMSTANCES)

    def test_larger_sets(self):
        dice = random.Random(1)
        self.check((dice.choice(SIGNS), dice.sample(FACTS, 4), dice.random() < .3, area)
                   for area in ('rutland', 'kent', 'stockport') for _ in range(100))

    def test_the_call_to_999_stays_first(self):
        call = summarise({'immediate-danger': True}).steps[0].act
        for sign in set(SIGNS) - {'overdose'}:
            self.assertEqual(answer(frozenset([sign, 'immediate-danger']), False, 'rutland').steps[0].act, call)

    def test_other_children_get_a_step(self):
        decision = {'duty': 'early-help', 'signs': ['child-seriously-harmed'], 'by': 'nurse', 'reason': 'An accident'}
        histories = [[], [NO_HARM], [{'immediate-danger': True}], [{'abuse': True}, ('strategy-discussion', {})],
                     [('judgement', decision)]]
        for fact, history in itertools.product(('child-died', 'child-seriously-harmed'), histories):
            steps = summarise({fact: True}, *history).steps
            self.assertEqual([step.by for step in steps if step.checklist_id == 'check-siblings@e1'], ['today'],
                             (fact, history))


if __name__ == '__main__':
    unittest.main()

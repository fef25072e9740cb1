# SPDX-License-Identifier: LGPL-2.1-or-later
"""`find_level()` gives the same level, duty and danger as a new concern with the same facts."""
import random
import sys
import unittest

import safeguard
from advice import NOW, open_area

# The model's levels, short local packs, whole ones that are current or expired, and the national rules.
AREAS = ['rutland', 'kent', 'leeds', 'birmingham', 'stockport', 'salford', 'cheshire-west-and-chester', 'england']
OLDEST_PACKS = '2026.12.26'
SEED, N_CASES = (int(sys.argv.pop()) if sys.argv[-1].isdigit() else 1), 60


def list_flags(area):
    """`happened-again` is about an earlier entry, so only a record has it."""
    fields = area.create('concern').describe('facts')['properties']
    return sorted(name for name, field in fields.items()
                  if {'enum': ['yes'], 'title': 'Yes'} in field.get('oneOf', []) and name != 'happened-again')


def ask_record(area, present, absent, age):
    record = area.create('concern', 'c-1')
    record.add('facts', {**dict.fromkeys(present, True), **dict.fromkeys(absent, False), 'age': age})
    result = record.evaluate()
    concern = result.concern
    level, suggested = concern.level, concern.suggested_level
    assert result.summary.danger == (concern.danger == 'yes')
    return safeguard.FoundLevel(concern.danger, concern.duty and concern.duty.id, level and level.number,
                                level and level.name, level is not None and level.basis == 'model',
                                suggested and suggested.number, suggested and suggested.name)


class LevelAloneTest(unittest.TestCase):
    def check_agreement(self, area):
        dice, flags, found = random.Random(f'{SEED} {area.id}'), list_flags(area), []
        for _ in range(N_CASES):
            chosen = dice.sample(flags, dice.randrange(1, 7))
            n_present = dice.randrange(len(chosen) + 1)
            case = chosen[:n_present], chosen[n_present:], dice.choice([None, None, 0, dice.randrange(26)])
            with self.subTest(area=area.id, case=case):
                found.append(area.find_level(*case))
                self.assertEqual(found[-1], ask_record(area, *case))
        self.assertGreater(len({one.duty for one in found}), 2)

    def test_random_facts_agree_with_a_record(self):
        for name in AREAS:
            self.check_agreement(open_area(name))

    def test_pinned_packs_agree_with_a_record(self):
        self.check_agreement(safeguard.Area.open('stockport', now=NOW, packs_version=OLDEST_PACKS))

    def test_each_fact_agrees_with_a_record(self):
        for area in open_area('kent'), safeguard.Area.open('kent', now=NOW, packs_version=OLDEST_PACKS):
            for fact in list_flags(area):
                with self.subTest(fact):
                    self.assertEqual(area.find_level([fact]), ask_record(area, [fact], [], None))

    def test_a_pattern_among_the_facts(self):
        case = ['domestic-abuse', 'sibling-harmed', 'unborn-child'], [], None
        found = open_area('kent').find_level(*case)
        self.assertEqual(found, ask_record(open_area('kent'), *case))
        self.assertIsNotNone(found.suggested_level)

    def test_a_pattern_that_only_asks_for_a_review(self):
        for area in open_area('rutland'), open_area('leeds'):
            for fact in list_flags(area):
                case = sorted({'help-refused', fact}), [], 7
                with self.subTest(area=area.id, fact=fact):
                    self.assertEqual(area.find_level(*case), ask_record(area, *case))

    def test_danger_is_unknown_until_it_is_given(self):
        find = open_area('rutland').find_level
        self.assertEqual([find([]).danger, find([], ['immediate-danger']).danger, find(['immediate-danger']).danger],
                         ['undetermined', 'no', 'yes'])
        with self.assertRaises(TypeError):
            bool(find([]).danger)

    def test_only_the_models_level_is_suggested(self):
        model, own = (open_area(name).find_level(['significant-harm']) for name in ('rutland', 'kent'))
        self.assertEqual((model.level, model.duty, model.suggested), (4, 'section-47', True))
        self.assertEqual((own.duty, own.suggested), ('section-47', False))
        self.assertIsNotNone(own.level)

    def test_any_collection_of_facts(self):
        find = open_area('rutland').find_level
        for facts in ('abuse',), {'abuse'}, iter(['abuse']), 'abuse':
            self.assertEqual(find(facts, age=7.0), find(['abuse'], age=7))

    def test_rejected_input_still_reports_danger(self):
        find = open_area('rutland').find_level
        for code, present, options in (
                ('unknown-fact', ['nelgect'], {}), ('unknown-fact', [], {'absent': ['nelgect']}),
                ('contradiction', ['neglect'], {'absent': ['neglect']}), ('out-of-range', [], {'age': -1}),
                ('wrong-type', [], {'age': 'seven'}), ('wrong-type', [object()], {}), ('wrong-type', [None], {})):
            for danger in [], ['immediate-danger']:
                with self.subTest(code=code, present=present, danger=danger):
                    with self.assertRaises(safeguard.Error) as caught:
                        find(present + danger, **options)
                    self.assertEqual((caught.exception.code, caught.exception.danger is not None), (code, bool(danger)))

    def test_an_error_says_which_fact_is_wrong(self):
        with self.assertRaises(safeguard.Error) as caught:
            open_area('rutland').find_level(['abuse', 'xyzzy'])
        self.assertEqual(caught.exception.path, 'input.present[1]')

    def test_the_only_advice_is_to_call_999(self):
        calm, urgent = (safeguard.ask('level', policy='rutland', now=NOW, input={'present': [fact]})['summary']
                        for fact in ('significant-harm', 'immediate-danger'))
        self.assertEqual((calm['danger'], calm['steps']), (False, []))
        self.assertTrue(urgent['danger'])
        self.assertIn('999', urgent['headline'])


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The level and advice that indicators suggest."""
import itertools
import random
import re
import tempfile
import unittest
from pathlib import Path

import safeguard
from results import not_empty

NOW = '2026-12-22T12:00'
AREA = safeguard.Area.open('rutland', now=NOW)
PACKS = Path(__file__).resolve().parents[2] / 'src/packs'
RESPONSES = ['universal', 'early-help', 'targeted-help', 'child-in-need', 'child-protection']
ACTIONS = ['none', 'record', 'early-help', 'child-in-need', 'refer-today', 'refer-now', 'emergency']
LEAST = dict(zip(RESPONSES, ['none', 'early-help', 'early-help', 'child-in-need', 'refer-today']))
SAFE = {'immediate-danger': False, 'significant-harm': False, 'likely-significant-harm': False}
IN_NEED = 'who-cares/passed-around'
SIGNS = ['exploitation/unexplained-phones', 'exploitation/targeted', 'missing/overnight']
OWN = 'thresholds: {topics: {home: {name: Home, indicators: {cold: {says: Cold, %s}}}}}'


def read_rows():
    parts = re.split(r'\n    ([\w-]+):\n', (PACKS / 'models/model-indicators.yaml').read_text())
    return {f'{topic}/{key}': response for topic, text in zip(parts[1::2], parts[2::2])
            for key, response in re.findall(r'\n {8}([\w-]+):\n.*?response: ([\w-]+)', text, re.S)}


ROWS = read_rows()


def make(*events, area=AREA):
    """A list is indicators, a dictionary is facts, and a string is any other event."""
    record = area.create('concern')
    for event in events:
        if isinstance(event, list):
            record.add('observed', indicators=event)
        elif isinstance(event, dict):
            record.add('facts', event)
        else:
            record.add(event)
    return record


def open_acts(record):
    return [item.act for item in not_empty(record.evaluate()).checklist if item.state in ('due', 'overdue')]


def with_overlay(text, council='rutland'):
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, 'own.yaml')
        path.write_text(f'safeguard-pack: 1\nid: own\noverlays: {council}\nin-force: {{from: 2026-04-01}}\n' + text)
        return safeguard.Area.open(council, now=NOW, packs=path)


class Levels(unittest.TestCase):
    def check(self, area, ids, response):
        result = make(ids, area=area).evaluate()
        level, action = result.concern.suggested_level, ACTIONS.index(result.summary.action)
        self.assertEqual((level.response, level.basis), (response, 'model'))
        self.assertGreaterEqual(len(level.reasons), len(ids))
        self.assertGreaterEqual(action, ACTIONS.index(LEAST[response]))
        self.assertEqual(action >= ACTIONS.index('child-in-need'), response in RESPONSES[3:])
        return tuple(result.layers)

    def test_every_indicator(self):
        self.assertGreater(len(ROWS), 166)
        for row, response in ROWS.items():
            with self.subTest(row):
                self.check(AREA, [row], response)

    def test_every_council_has_a_level_for_every_indicator(self):
        councils = re.findall(r'^  ([a-z-]+):', (PACKS / 'authorities/england.yaml').read_text(), re.M)
        self.assertEqual(len(councils), 153)
        # These are entered separately, or they would complete a pattern.
        batches = [[row for row in ROWS if row.startswith(('pregnancy/', 'new-baby/'))] + SIGNS[:2],
                   ['exploitation/older-partner']]
        batches.append([row for row in ROWS if not any(row in batch for batch in batches)])
        checked = set()
        for council in councils:
            area = safeguard.Area.open(council, now=NOW)
            layers = self.check(area, [IN_NEED], 'child-in-need')
            # Councils with the same packs have the same levels.
            if layers in checked:
                continue
            checked.add(layers)
            for response, batch in itertools.product(RESPONSES, batches):
                rows = [row for row in batch if ROWS[row] == response]
                if rows:
                    with self.subTest(council=council, response=response):
                        self.check(area, rows, response)

    def test_all_the_mild_indicators_together_do_not_refer(self):
        for council, now in ('rutland', NOW), ('kent', NOW), ('stockport', '2018-03-01T12:00'):
            self.check(safeguard.Area.open(council, now=now),
                       [row for row in ROWS if ROWS[row] in RESPONSES[:3]], 'targeted-help')

    def test_adding_an_indicator_never_lowers_the_answer(self):
        for seed in range(30):
            rng = random.Random(seed)
            record = make(rng.choice([SAFE, {'age': 1}, {'neglect': True}, {'disabled': True}]))
            action, response = ACTIONS.index(record.evaluate().summary.action), 0
            for row in rng.sample(list(ROWS), 4):
                record.add('observed', indicators=[row])
                result = record.evaluate()
                after = ACTIONS.index(result.summary.action), RESPONSES.index(result.concern.suggested_level.response)
                self.assertTrue(after[0] >= action and after[1] >= response, (seed, row))
                action, response = after

    def test_a_younger_child_is_at_greater_risk_even_after_a_birthday(self):
        for row, limit in ('discipline/smacks', 2), ('sexual-behaviour/active-under-16', 13):
            self.assertEqual(make([row], {'age': limit}).evaluate().summary.action, 'early-help')
            record = make()
            record.add('observed', indicators=[row], at='2026-12-01')
            record.add('facts', age=limit - 1, at='2026-12-01')
            record.add('facts', age=limit)
            self.assertEqual(record.evaluate().concern.suggested_level.response, 'child-protection')

    def test_mild_indicators_keep_their_safety_advice(self):
        result = make(['domestic-abuse/one-incident', 'self-harm/minor-self-harm']).evaluate()
        self.assertEqual((result.summary.action, result.summary.tell_family), ('early-help', 'victim-only'))
        self.assertEqual([item.state for item in result.checklist if item.id.startswith('act-on-indicator')], ['due'])

    def test_pinned_packs(self):
        area = safeguard.Area.open('stockport', now=NOW, packs_version='2026.12.26')
        for row in 'housing/cramped', IN_NEED, 'housing/worse':
            self.check(area, [row], ROWS[row])

    def test_a_step_with_no_label_takes_the_name_of_its_duty(self):
        area = with_overlay('sources: {own: {title: Our rules}}\n'
                            'thresholds: {duties: [{id: own-help, name: Our own help, when: good-progress, do: help, '
                            'who: the school, by: today, cite: {document: own}}]}')
        result = make({'good-progress': True}, area=area).evaluate()
        self.assertEqual([item.done_label for item in result.checklist if item.id == 'own-help@e1'], ['Our own help'])

    def test_adopting_the_model_does_not_adopt_its_indicators(self):
        self.check(with_overlay('adopts: {model: 2026, by: the partners}'), [IN_NEED], 'child-in-need')

    def test_adopted_levels_are_kept(self):
        for council in 'oxfordshire', 'camden':
            area = with_overlay('adopts: {model: 2026, by: the partners}', council)
            level = make([IN_NEED], area=area).evaluate().concern.suggested_level
            self.assertEqual((level.id, level.number), ('model-child-in-need', 3))

    def test_a_risk_to_life_has_a_step_besides_the_referral(self):
        for row in 'discipline/baby-hit', 'health-care/vital-care-withheld', 'mental-health/crisis':
            steps = [step.checklist_id.split('/')[0] for step in make([row]).evaluate().summary.steps]
            self.assertLessEqual({'refer@e1', 'act-on-indicator'}, set(steps[:3]))

    def test_an_areas_own_table(self):
        area = with_overlay(OWN % 'response: child-in-need')
        result = make([IN_NEED, 'home/cold'], area=area).evaluate()
        self.assertEqual((result.concern.suggested_level.basis, result.summary.basis), ('local', 'local'))
        for one in AREA, area:
            self.assertRaises(safeguard.Error, make, ['home/colder'], area=one)

    def test_a_reworded_indicator_keeps_its_age_limits(self):
        table = ('thresholds: {topics: {discipline: {name: Discipline, '
                 'indicators: {smacks: {says: Smacked, response: early-help%s}}}}}')
        for keys, limit in ('', 2), (', ages: 5+', 5):
            area = with_overlay(table % keys)
            for age, response in (limit - 1, 'child-protection'), (limit, 'early-help'):
                result = make({'age': age}, ['discipline/smacks'], area=area).evaluate()
                self.assertEqual(result.concern.suggested_level.response, response)

    def test_a_reworded_indicator_keeps_its_safety_advice(self):
        area = with_overlay('thresholds: {topics: {domestic-abuse: {name: Abuse, '
                            'indicators: {one-incident: {says: Once, response: early-help}}}}}')
        self.assertEqual(make(['domestic-abuse/one-incident'], area=area).evaluate().summary.tell_family, 'victim-only')

    def test_mistakes_in_a_table(self):
        for keys in 'fact: unheard-of', 'fact: age', 'level: top', 'ages: 9-4', 'ages: 4+, if-younger: a/b':
            with self.subTest(keys), self.assertRaises(safeguard.Error):
                make(['home/cold'], area=with_overlay(OWN % f'response: early-help, {keys}'))


class Topics(unittest.TestCase):
    def list_topics(self, area):
        field = make(area=area).describe('observed')['properties']['indicators']
        self.assertEqual([one for topic in field['x-topics'] for one in topic['choices']],
                         [choice['enum'][0] for choice in field['items']['oneOf']])
        return {topic['topic']: topic for topic in field['x-topics']}

    def test_each_indicator_is_under_its_topic(self):
        topics = self.list_topics(AREA)
        self.assertEqual((topics['housing']['title'], topics['housing']['group']), ('Housing', 'Home life'))
        for row in ROWS:
            self.assertIn(row, topics[row.split('/')[0]]['choices'])

    def test_an_areas_own_topics(self):
        topics = self.list_topics(with_overlay(OWN % 'response: early-help'))
        self.assertEqual(topics['home'], {'topic': 'home', 'title': 'Home', 'group': None, 'choices': ['home/cold']})

    def test_an_added_topic_needs_a_new_id(self):
        added = ('thresholds: {topics: {add: {%s: {name: Ours, '
                 'indicators: {cold: {says: Cold, response: early-help}}}}}}')
        topics = self.list_topics(with_overlay(added % 'ours'))
        self.assertEqual(topics.pop('ours')['choices'], ['ours/cold'])
        self.assertEqual(topics, self.list_topics(AREA))
        with self.assertRaises(safeguard.Error) as caught:
            make(area=with_overlay(added % 'housing'))
        self.assertEqual(caught.exception.code, 'duplicate-id')

    def test_an_addiction_of_unknown_effect_is_referred_for_a_young_child(self):
        for age, response in (4, 'child-in-need'), (5, 'targeted-help'):
            result = make({'age': age}, ['adult-substance-use/effect-unknown']).evaluate()
            self.assertEqual(result.concern.suggested_level.response, response)


class Exploitation(unittest.TestCase):
    def test_three_different_signs_suggest_child_protection(self):
        for rows, response in ((SIGNS, 'child-protection'), (SIGNS[:2] + ['missing/once-or-twice'], 'child-in-need'),
                               (SIGNS[1:] + ['missing/repeatedly'], 'child-in-need')):
            self.assertEqual(make(rows).evaluate().concern.suggested_level.response, response, rows)
        self.assertIn(make(SAFE, SIGNS).evaluate().summary.action, ('refer-today', 'refer-now'))

    def test_a_sign_that_is_entered_late_or_retracted(self):
        for day, response in ('2026-09-22', 'child-protection'), ('2026-09-21', 'child-in-need'):
            record = make(SIGNS[1:])
            record.add('observed', indicators=SIGNS[:1], at=day)
            self.assertEqual(record.evaluate().concern.suggested_level.response, response)
            record.retract('e2', 'Wrong child')
            self.assertEqual(record.evaluate().concern.suggested_level.response, 'child-in-need')

    def test_a_plan_can_cover_a_repeat_but_not_a_new_pattern(self):
        # Going missing is left out, because each time is a new incident.
        signs = SIGNS[:2] + ['exploitation/adults-homes']
        for first, is_new in (signs, False), (['basic-care/long-term-neglect'], True):
            record = make()
            record.add('facts', {'age': 14, 'record-keeper': 'social-worker'}, at='2026-12-01')
            record.add('observed', indicators=first, at='2026-12-01')
            for event in 'referral-received', 'strategy-discussion', 'child-protection-plan-began':
                record.add(event, at='2026-12-15')
            record.add('observed', indicators=signs)
            due = [item.id.split('@')[0] for item in record.evaluate().checklist if item.state == 'due']
            self.assertIn('strategy-discussion' if is_new else 'decide-on-harm', due)
            self.assertEqual('strategy-discussion' in due, is_new)


class Histories(unittest.TestCase):
    def test_nothing_fits_is_not_reassurance(self):
        well = 'health-care/usual-illnesses'
        self.assertEqual(make([well], SAFE).evaluate().summary.action, 'none')
        record = make([well, 'nothing-fits'], {**SAFE, 'good-progress': True})
        result = record.evaluate()
        self.assertEqual((result.summary.action, result.concern.suggested_level), ('record', None))
        self.assertIn('note', open_acts(record))
        record.add('note', text='bruise on baby, mum says he fell')
        self.assertNotIn('note', open_acts(record))
        self.assertEqual(record.evaluate().summary.action, 'refer-now')

    def test_a_referral_comes_before_the_note(self):
        self.assertEqual(make([IN_NEED, 'nothing-fits']).evaluate().next_steps[0].act, 'referral-received')

    def test_an_earlier_response_does_not_hide_a_new_report(self):
        for *earlier, row in (('referral-received', 'case-closed', IN_NEED), ('referral-received', 'housing/worse'),
                              ('referral-received', SAFE, 'case-closed', 'housing/worse')):
            self.assertNotIn('referral-received', open_acts(make([IN_NEED], *earlier)))
            self.assertIn('referral-received' if 'case-closed' in earlier else 'strategy-discussion',
                          open_acts(make([IN_NEED], *earlier, [row])))

    def test_an_age_that_is_given_after_closure(self):
        self.assertIn('referral-received', open_acts(make(['discipline/smacks'], 'case-closed', {'age': 1})))

    def test_corrections_and_retractions(self):
        record = make([IN_NEED], 'referral-received', 'case-closed')
        record.correct('e1', 'Wrong description', indicators=['housing/worse'])
        self.assertEqual(record.evaluate().summary.action, 'refer-today')
        record.retract('e1', 'Wrong child')
        self.assertIsNone(record.evaluate().concern.suggested_level)

    def test_an_unknown_stored_indicator_leaves_harm_open(self):
        text = make({**SAFE, 'good-progress': True}, [IN_NEED]).to_json().replace(IN_NEED, 'home/cold')
        self.assertEqual(AREA.load(text).evaluate().summary.urgency, 'today')


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The level in the summary of a concern: its criteria, its contact, the model's levels and an area's own indicators."""
import json
import os
import pathlib
import unittest

from command import CommandTest

AREAS = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']) / 'src' / 'packs' / 'areas'
AT = '2026-12-15T10:00'
HULL = 'kingston-upon-hull'
SAFE = ['signs-of-harm', 'immediate-danger']
OVERLAY = '''safeguard-pack: 1
id: our-indicators
overlays: %s
title: Our indicators
in-force: {from: 2026-04-01}
thresholds:
  indicators: %s
'''
ADOPTS = 'adopts: {model: 2026, by: the executive}\n'
NAMES = sorted({path.stem for path in AREAS.glob('*.yaml')}
               - {'london', 'london-thresholds', 'sussex', 'kingston-and-richmond', 'hips-procedures',
                  'west-yorkshire-region'})


def concern(policy, present, absent=(), **more):
    return {'verb': 'assess', 'policy': policy, 'at': AT, 'lapsed': True,
            'input': {'present': list(present), 'absent': list(absent)}, **more}


def level_row(answer):
    [text] = [row['text'] for row in answer['summary']['rows'] if row['name'] == 'level']
    return text


def show_levels(policy, **more):
    return {'verb': 'policy-show', 'policy': policy, 'on': AT[:10], 'lapsed': True, 'section': 'levels', **more}


class Levels(CommandTest):
    def ask(self, requests, *options):
        lines = ''.join(json.dumps({'safeguard-request': 1, **request}) + '\n' for request in requests)
        answers = [json.loads(line) for line in self.text('serve', *options, given=lines.encode()).splitlines()]
        self.assertEqual([answer['error'] for answer in answers if 'error' in answer], [])
        self.assertEqual(len(answers), len(requests))
        return answers

    def test_harm_a_plan_or_care_names_the_highest_level_only_if_the_pack_puts_harm_there(self):
        levels = {area: shown['levels'] for area, shown in zip(NAMES, self.ask([show_levels(one) for one in NAMES]))}
        areas = [area for area in NAMES if levels[area]]
        highest = [levels[area][-1]['number'] for area in areas]
        self.assertGreaterEqual(len(areas), 29)
        harmed = self.ask([concern(area, ['significant-harm']) for area in areas])
        mapped = {area for area, answer in zip(areas, harmed) if answer['result']['level']}
        self.assertIn('kent', mapped)
        self.assertNotIn('barnsley', mapped)
        for fact in ('neglect', 'non-mobile-baby-with-bruise', 'child-protection-plan', 'looked-after'):
            for area, number, answer in zip(areas, highest, self.ask([concern(area, [fact]) for area in areas])):
                with self.subTest(area=area, fact=fact):
                    is_decided = (answer['result']['level'] or {}).get('number') == number
                    if is_decided or area in mapped:
                        self.assertIn(f'{"Level" if is_decided else "Could be level"} {number}', level_row(answer))
                    else:
                        self.assertNotIn('Could be', level_row(answer))
                        self.assertIn('National criteria', level_row(answer))

    def test_a_plan_or_care_needs_no_new_assessment(self):
        for answer in self.ask([concern(area, [fact, *more], SAFE, model=True)
                                for area in (HULL, 'tameside', 'leeds', 'salford')
                                for fact in ('child-protection-plan', 'looked-after')
                                for more in ([], ['additional-need'], ['disabled'])]):
            self.assertIn('already', level_row(answer))
            self.assertNotRegex(level_row(answer), '[Rr]equire')

    def test_every_area_gives_criteria_and_an_assessment(self):
        requests = [concern(area, [fact], absent, model=True) for area in NAMES
                    for fact, absent in (('additional-need', SAFE), ('disabled', SAFE), ('neglect', []))]
        for request, answer in zip(requests, self.ask(requests)):
            with self.subTest(area=request['policy'], fact=request['input']['present']):
                self.assertRegex(level_row(answer),
                                 r'^(National criteria|.*[:.]) .{20,}\. '
                                 '(This (requires|would require) |Early help may include an assessment)')
                self.assertNotIn('name not known', level_row(answer))

    def test_a_child_in_need_is_not_guessed_above_the_level_in_the_table(self):
        for answer in self.ask([concern('somerset', [fact], SAFE) for fact in ('disabled', 'young-carer')]):
            self.assertIn('level 3', level_row(answer))
            self.assertNotIn('level 4', level_row(answer))

    def test_a_child_who_is_doing_well_is_at_least_universal(self):
        absent = [*SAFE, 'additional-need', 'needs-unclear']
        hull, kent, unasked, sign = self.ask([
            concern(HULL, ['good-progress'], absent, model=True), concern('kent', ['good-progress'], absent),
            concern(HULL, ['good-progress'], model=True), concern(HULL, ['good-progress', 'neglect'], model=True)])
        self.assertRegex(level_row(hull), '^At least universal')
        self.assertRegex(level_row(kent), '^At least level 1')
        for answer in (unasked, sign):
            self.assertNotIn('universal', level_row(answer))

    def test_the_rule_does_not_confirm_a_note(self):
        noted, known = self.ask([concern('kent', ['baby with a bruise']), concern('kent', ['unexplained-injury'])])
        self.assertIn('would reach level 4 if confirmed', noted['summary']['rule'])
        self.assertIn('reaches level 4', known['summary']['rule'])

    def test_the_rule_says_whose_the_level_is(self):
        for area, fact, words in (('stockport', 'additional-need', "Stockport's expired arrangements"),
                                  ('stockport', 'neglect', 'expired'),
                                  ('kent', 'additional-need', "Kent's arrangements"),
                                  ('kent', 'disabled', "Kent's arrangements"),
                                  ('leeds', 'additional-need', "Leeds's arrangements")):
            self.assertIn(words, self.ask([concern(area, [fact], SAFE[1:])])[0]['summary']['rule'])

    def test_older_programs_keep_the_level_and_the_short_duty(self):
        [answer] = self.ask([concern('kent', ['additional-need'], SAFE)])
        summary = answer['summary']
        self.assertEqual(summary['why'], 'At least level 2: Additional Support. ' + summary['reason'])
        self.assertEqual(answer['result']['duty']['short'], summary['short'])
        shown = self.text('assess', '--policy', 'kent', '--at', AT, '-', given=b'{"present": ["additional-need"]}')
        self.assertEqual(shown.count('At least level 2'), 1)

    def test_a_note_only_says_what_the_level_could_be(self):
        [answer] = self.ask([concern('kent', ['he says dad hits him with a belt'])])
        self.assertIsNone(answer['result']['level'])
        self.assertRegex(level_row(answer), '^Could be level 4: Specialist Support')

    def test_the_model_changes_no_advice_and_asks_nothing_more(self):
        [shown] = self.ask([{**show_levels(HULL), 'section': 'facts'}])
        facts = [fact['id'] for fact in shown['facts'] if fact['type'] == 'flag']
        self.assertGreater(len(facts), 70)
        harm = ['likely-significant-harm', 'significant-harm', 'immediate-danger']
        requests = [concern(HULL, [fact], [other for other in absent if other != fact])
                    for fact in facts for absent in ([], harm)]
        for request in requests[::3]:
            request['input']['events'] = {'referral-received': '2026-12-14'}

        def advice(answer):
            summary = answer['summary']
            return ({key: summary[key] for key in ('headline', 'action', 'urgency', 'steps', 'family', 'why', 'basis')},
                    answer['result']['duty'], answer['result']['also_owed'], answer['clocks'],
                    [question['fact'] for question in answer['questions']])

        for request, plain, modelled in zip(requests, self.ask(requests),
                                            self.ask([{**request, 'model': True} for request in requests])):
            with self.subTest(request['input']):
                self.assertIsNone(plain['result']['level'])
                if request['input']['present'] == ['help-refused']:
                    # The model's pattern adds one step after the others.
                    review = modelled['summary']['steps'].pop()
                    self.assertEqual(review['checklist_id'], 'review-pattern/help-refused-or-failed@e1')
                if request['input']['present'] == ['home-educated'] and 'events' in request['input']:
                    self.assertRegex(modelled['summary']['steps'].pop()['checklist_id'], '^review-pattern/home-educ')
                self.assertEqual(advice(modelled), advice(plain))

    def test_an_area_with_its_own_level_names_keeps_them_with_the_model(self):
        areas = ['leeds', 'oldham', 'surrey', 'salford', 'kent', 'stockport']
        requests = [concern(area, ['additional-need'], SAFE) for area in areas]
        for plain, modelled in zip(self.ask(requests), self.ask([{**one, 'model': True} for one in requests])):
            self.assertEqual(modelled['result']['level'], plain['result']['level'])
            self.assertEqual(level_row(modelled).split(':')[1:], level_row(plain).split(':')[1:])
            if not level_row(plain).startswith('National criteria'):
                self.assertEqual(level_row(modelled), level_row(plain))
            self.assertEqual(modelled['summary']['rule'], plain['summary']['rule'])

    def test_the_rule_is_the_one_that_decided(self):
        for policy, fact, basis in (('kent', 'neglect', 'law'), ('kent', 'additional-need', 'guidance'),
                                    ('kent', 'unexplained-injury', 'model'), ('essex', 'additional-need', 'guidance'),
                                    ('essex', 'significant-harm', 'law'), ('stockport', 'additional-need', 'guidance')):
            with self.subTest(policy=policy, fact=fact):
                self.assertEqual(self.ask([concern(policy, [fact])])[0]['summary']['basis'], basis)

    def test_the_contact_matches_the_level(self):
        for area, helps, front_door in (('kent', 'targeted services', 'Integrated Front Door'),
                                        ('east-sussex', 'Family Hubs', 'SPoA'),
                                        ('coventry', 'Family Hubs', 'MASH'), ('tameside', 'early help', 'MARS')):
            low, unasked, harm = self.ask([concern(area, ['additional-need'], SAFE), concern(area, ['additional-need']),
                                           concern(area, ['additional-need', 'neglect'])])
            with self.subTest(area):
                self.assertIn(helps, low['summary']['steps'][0]['contact'])
                self.assertIn(helps, low['result']['route_name'])
                self.assertIn(helps, low['result']['ring']['says'])
                self.assertEqual(low['result']['route'], 'front-door')
                self.assertNotIn(front_door, json.dumps(low['summary']['steps']))
                for answer in (unasked, harm):
                    self.assertIn(front_door, answer['summary']['steps'][0]['contact'])
                    self.assertNotIn(helps, answer['summary']['steps'][0]['contact'])
                    self.assertEqual(answer['result']['route'], 'front-door')

    def test_a_long_summary_is_not_cut_inside_a_question(self):
        shown = self.text('assess', '--policy', HULL, '--at', '2026-12-24T10:00', '-',
                          given=b'{"present": ["additional-need"]}').splitlines()
        self.assertLessEqual(len(shown), 25)
        self.assertRegex([line for line in shown if line.startswith(('  ? ', '    '))][-1], r'\[[a-z-]+\]$')

    def test_policy_show_prints_the_criteria(self):
        for area, words in (('kent', 'Needs are complex or multiple'), ('leeds', 'Services for every child'),
                            (HULL, 'These levels are a suggestion'), (HULL, 'Step up if the help is not working'),
                            ('salford', 'These are the national criteria'),
                            ('staffordshire', 'These levels are a suggestion')):
            shown = self.text('policy', 'show', area, '--on', AT[:10], '--section', 'levels')
            self.assertIn(words, ' '.join(shown.split()))

    def test_an_indicator_is_asked_about_and_reaches_its_level(self):
        packs = ('--packs', self.file('own.yaml', OVERLAY % ('kent', '''
    2: [Misses school most weeks]
    intensive support: {excluded-twice: "Has the child been excluded twice?"}
    specialist-support: [In danger]''')))
        form, second, third, danger, shown = self.ask([
            {**concern('kent', [], SAFE), 'verb': 'form', 'about': 'contact'},
            concern('kent', ['misses-school-most-weeks'], SAFE),
            concern('kent', ['excluded-twice'], SAFE), concern('kent', ['in-danger']), show_levels('kent')], *packs)
        asked = {question['id']: question['ask'] for question in form['questions']}
        self.assertIn('misses-school-most-weeks', asked)
        self.assertEqual(asked['excluded-twice'], 'Has the child been excluded twice?')
        self.assertEqual([(answer['result']['level']['number'], answer['summary']['action'], answer['summary']['basis'])
                          for answer in (second, third)], [(2, 'early-help', 'local'), (3, 'child-in-need', 'local')])
        self.assertIn('Misses school most weeks', second['summary']['why'])
        self.assertTrue(danger['summary']['danger'])
        self.assertEqual([one['fact'] for one in shown['levels'][1]['indicators']], ['misses-school-most-weeks'])

    def test_an_indicator_needs_a_level_of_the_area(self):
        for area, indicators, code, fragment in (
                ('kent', '{7: [Often late]}', 'unknown-level', "no level '7'"),
                (HULL, '{2: [Often late]}', 'unknown-level', 'adopt the model'),
                ('kent', '{2: ["!"]}', 'wrong-value', 'start with a letter')):
            pack = self.file('own.yaml', OVERLAY % (area, indicators))
            status, out, err = self.run_command('policy', 'check', pack)
            self.assertEqual(status, 1)
            self.assertIn(code, out + err)
            self.assertIn(fragment, ' '.join((out + err).split()))

    def test_an_indicator_must_be_a_yes_or_no_question(self):
        for area, adopts in (('kent', ''), (HULL, ADOPTS)):
            for word in ('Age', 'all', 'reporter'):
                pack = self.file('own.yaml', OVERLAY % (area, f'{{2: [{word}]}}') + adopts)
                status, out, err = self.run_command('policy', 'check', pack)
                with self.subTest(area=area, word=word):
                    self.assertEqual(status, 1)
                    self.assertIn('wrong-value', out + err)
                    self.assertIn('own.yaml:7:', out + err)

    def test_an_indicator_that_repeats_a_rule_can_be_checked(self):
        for indicators in ('{2: [Late, Late]}', '{2: [Late], 3: [Late]}', '{2: [cp plan]}', '{1: [neglect]}'):
            self.text('policy', 'check', self.file('own.yaml', OVERLAY % (HULL, indicators) + ADOPTS))


if __name__ == '__main__':
    unittest.main()

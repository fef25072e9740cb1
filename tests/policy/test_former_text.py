# SPDX-License-Identifier: LGPL-2.1-or-later
"""Old local text sets no level, stage or date, but records and overlays that use its ids still work.

stored-1.6.jsonl was written by version 1.6. It has a record for each old level and stage, with the answer at the time.
"""
import json
import pathlib
import unittest

import safeguard
import yaml
from overlay_case import DAY, OverlayCase, dispute, due_dates, record

HERE = pathlib.Path(__file__).resolve().parent
PACKS = {path.stem: yaml.safe_load(path.read_text(encoding='utf-8'))
         for path in (HERE.parents[1] / 'src/packs/areas').glob('*.yaml')}
STORED = [json.loads(line) for line in (HERE / 'stored-1.6.jsonl').read_text(encoding='utf-8').splitlines()]
OLD_LEVELS = ('birmingham', 'buckinghamshire', 'cheshire-east', 'cornwall', 'isles-of-scilly', 'newcastle-upon-tyne',
              'nottinghamshire', 'staffordshire', 'wolverhampton')
SAFE = {'immediate-danger': False, 'signs-of-harm': False}
NOW = '2026-12-18'


def open_area(name):
    return safeguard.Area.open(name, now=NOW)


def summary(area, **facts):
    return json.loads(record(area, 'concern', ('facts', facts)).evaluate().to_json())['summary']


def brief(area, *events):
    return json.loads(record(area, 'concern', *events).evaluate().to_brief_json())


def judged(level):
    return 'judgement', {'level': level, 'by': 'social-worker', 'reason': 'Seen'}


def cited(rules):
    if isinstance(rules, dict):
        return {rules.get('document')} | cited(list(rules.values()))
    return set().union(*map(cited, rules)) if isinstance(rules, list) else set()


class Today(unittest.TestCase):
    def test_no_source_before_september_2019_sets_a_level_stage_or_date(self):
        found = set()
        for name, pack in PACKS.items():
            ladders = pack.get('escalation', {}).get('ladders', {}).values()
            rules = [pack.get('timescales'), *[ladder.get('stages') for ladder in ladders],
                     *[pack.get('thresholds', {}).get(key) for key in ('levels', 'table')]]
            found |= {name for source in cited(rules) - {None}
                      if str(pack['sources'][source].get('published', '9999')) < '2019-09'}
        self.assertLessEqual(found, {'stockport'})  # It has full arrangements.
        self.assertGreater(len(PACKS), 50)

    def test_the_levels_are_the_models(self):
        usual = [one.name for one in open_area('manchester').arrangements().levels]
        self.assertEqual(len(usual), 4)
        for name in OLD_LEVELS:
            self.assertEqual([one.name for one in open_area(name).arrangements().levels], usual, name)

    def test_the_stages_are_the_models(self):
        for name in ('birmingham', 'liverpool'):
            self.assertEqual(due_dates(dispute(open_area(name))), {'model-stage-1': '2026-11-12'}, name)

    def test_sussex_keeps_only_its_current_stage(self):
        for name in ('brighton-and-hove', 'east-sussex', 'west-sussex'):
            self.assertEqual([due_dates(dispute(open_area(name), *['escalated'] * count)) for count in range(3)],
                             [{'professionals-agree': '2026-11-17'}, {'model-stage-2': '2026-11-13'},
                              {'model-stage-3': '2026-11-17'}], name)

    def test_a_link_to_old_stages_gets_no_warning_about_old_text(self):
        for name, is_old in ('liverpool', False), ('doncaster', True):
            codes = [one.code for one in dispute(open_area(name)).evaluate().findings]
            self.assertEqual('old-text' in codes, is_old, name)

    def test_a_harmed_childs_brief_result_has_no_lower_level(self):
        for name in ('derby', 'derbyshire', 'islington', 'sutton'):  # Their level for harm is not included.
            area = open_area(name)
            self.assertIsNotNone(brief(area, ('facts', {**SAFE, 'complex-needs': True}))['level'], name)
            answer = brief(area, ('facts', {'complex-needs': True, 'significant-harm': True}))
            self.assertEqual((answer['level'], answer['summary']['action']), (None, 'refer-now'), name)

    def test_wigans_level_3_is_not_its_highest(self):
        area = open_area('wigan')
        for fact, level, action in (('significant-harm', 'level-4', 'refer-now'),
                                    ('disabled', 'level-4', 'child-in-need'),
                                    ('additional-need', 'early-help-complex-needs', 'early-help')):
            answer = brief(area, ('facts', {'immediate-danger': False, 'complex-needs': True, fact: True}))
            self.assertEqual((answer['level'], answer['summary']['action']), (level, action), fact)
        self.assertEqual([one.name for one in area.arrangements().levels][3:], ['Level 4'])
        for level in '4', 'level-4':
            self.assertEqual(brief(area, judged(level))['summary']['action'], 'refer-today')

    def test_complex_needs_alone_mean_early_help_in_buckinghamshire(self):
        self.assertEqual(summary(open_area('buckinghamshire'), **SAFE, **{'complex-needs': True})['action'],
                         'early-help')

    def test_a_number_in_a_new_judgement_is_the_models(self):
        for name in ('cheshire-east', 'newcastle-upon-tyne', 'nottinghamshire', 'staffordshire'):
            self.assertEqual([brief(open_area(name), judged(level))['summary']['action'] for level in '34'],
                             ['child-in-need', 'refer-now'], name)

    def test_the_contacts_are_kept(self):
        for name, facts, contact in (('birmingham', {'significant-harm': True}, 'CASS'),
                                     ('cornwall', {'significant-harm': True}, 'MARU'),
                                     ('cornwall', {**SAFE, 'complex-needs': True}, 'Early Help Hub'),
                                     ('nottinghamshire', {**SAFE, 'complex-needs': True}, 'Early Help Unit')):
            self.assertIn(contact, summary(open_area(name), **facts)['steps'][0]['contact'])

    def test_no_level_requires_an_assessment_that_the_step_does_not(self):
        councils = [name for name in PACKS if PACKS[name].get('area') == name and PACKS[name].get('thresholds')
                    and 'x-regional' not in PACKS[name]]
        self.assertGreater(len(councils), 30)
        for name in councils:
            rows = summary(open_area(name), **SAFE, bereaved=True, age=8)['rows']
            self.assertNotRegex(' '.join(row['text'] for row in rows), 'requires? (an early help|support)', name)


class Stored(unittest.TestCase):
    def evaluate(self, stored):
        return open_area(stored['area']).load(json.dumps(stored)).evaluate('2026-12-03')

    def test_a_judgement_has_the_same_answer(self):
        judged = [case for case in STORED if 'action' in case]
        self.assertEqual(len(judged), 40)
        for case in judged:
            event, = case['record']['events']
            # Earlier versions stored only the number or id.
            for fields in event, {key: value for key, value in event.items() if not key.startswith('level-')}:
                result = self.evaluate({**case['record'], 'events': [fields]})
                with self.subTest(area=case['record']['area'], fields=fields):
                    self.assertEqual(json.loads(result.to_json())['summary']['action'], case['action'])
                    self.assertIn(event['level-name'], result.to_json())

    def test_a_program_can_still_give_an_old_id(self):
        for case in STORED:
            event = case['record']['events'][0]
            if 'level-id' in event:
                made = record(open_area(case['record']['area']), 'concern',
                              ('judgement', {'level': event['level-id'], 'by': 'social-worker', 'reason': 'Seen'}))
                self.assertEqual(json.loads(made.to_json())['events'][0]['level-duty'], event['level-duty'], event)

    def test_a_program_can_still_give_an_old_name(self):
        for case in STORED:
            event = case['record']['events'][0]
            for name in (event['level-name'], event['level-name'].lower()) if 'level-name' in event else ():
                made = record(open_area(case['record']['area']), 'concern', judged(name))
                with self.subTest(area=case['record']['area'], name=name):
                    self.assertEqual(json.loads(made.to_json())['events'][0]['level-duty'], event['level-duty'])
                    self.assertEqual(json.loads(made.evaluate().to_json())['summary']['action'], case['action'])

    def test_a_stage_keeps_its_other_names(self):
        for name, stage, due in (
                ('birmingham', 'the-later-stages-in-the-procedures-of-the-west-midlands', 'model-stage-2'),
                ('east-sussex', 'a-team-manager-of-social-care-and-the-equivalent-manager-of-the-other-agency',
                 'model-stage-2'),
                ('west-sussex', 'service-managers', 'model-stage-3'), ('west-sussex', 'later-stages', 'model-stage-4')):
            self.assertEqual(list(due_dates(dispute(open_area(name), ('escalated', {'to': stage})))), [due], stage)

    def test_a_tick_of_birminghams_old_step_still_counts(self):
        old, new = (dispute(open_area('birmingham'), ('step-done', {'step': step})).evaluate(DAY)
                    for step in ('from-an-old-slide-1', 'about-a-child-1'))
        self.assertEqual([item.state for item in old.checklist if item.id == 'about-a-child-1'], ['done'])
        self.assertEqual(*(json.loads(result.to_json())['summary'] for result in (old, new)))

    def test_a_dispute_is_at_the_same_stage(self):
        disputes = [case for case in STORED if 'stage' in case]
        self.assertEqual(len(disputes), 9)
        for case in disputes:
            ids = [item.id for item in self.evaluate(case['record']).checklist]
            self.assertEqual(max(name for name in ids if name.startswith('outcome/')), f'outcome/{case["stage"]}')


class Overlays(OverlayCase):
    def names(self, area):
        return [one.name for one in area.arrangements().levels]

    def test_a_partnership_can_adopt_the_old_text(self):
        adopts = 'adopts: {edition: %s-2025, by: the lead safeguarding partners}\n'
        area = self.open('', area='birmingham', adopts=adopts % 'birmingham')
        self.assertEqual(due_dates(dispute(area))['professionals-agree'], '2026-11-17')
        ticked = dispute(area, ('step-done', {'step': 'from-an-old-slide-1'})).evaluate(DAY)
        self.assertEqual([item.state for item in ticked.checklist if item.id == 'from-an-old-slide-1'], ['done'])
        for name in ('cornwall', 'isles-of-scilly'):
            self.assertEqual(self.names(self.open('', area=name, adopts=adopts % name)),
                             ['Universal', 'Vulnerable', 'Complex', 'Acute'])
        for name in (name for name, pack in PACKS.items() if 'x-former' in pack):
            self.open('', area=name, adopts=adopts % name)

    def test_an_overlay_that_builds_on_it_keeps_its_meaning(self):
        area = self.open('timescales: {professionals-agree: 3 working days}', area='birmingham', adopts='')
        self.assertEqual(due_dates(dispute(area))['professionals-agree'], '2026-11-13')
        area = self.open('timescales: {ours: {limit: 1 working day, stage: managers, starts: entered-managers, '
                         'met-by: resolved}}', area='east-sussex', adopts='')
        self.assertEqual(due_dates(dispute(area, 'escalated')), {'ours': '2026-11-11'})
        for key in '2', 'Vulnerable':
            area = self.open('thresholds: {indicators: {%s: [Misses school]}}' % key, area='cornwall', adopts='')
            self.assertIn('Vulnerable', self.names(area))

    def test_any_other_overlay_gets_the_models(self):
        for heading in ({}, {'adopts': ''}):
            area = self.open('timescales: {agency-returns: 8 working days}', area='cornwall', **heading)
            self.assertEqual(self.names(area), self.names(open_area('manchester')))


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Old local text sets no level, stage or date, but records and overlays that use its ids still work.

stored-1.6.jsonl was written by version 1.6. It has a record for each old level and stage, with the answer at the time.
"""
import json
import pathlib
import unittest

import safeguard
import yaml
from overlay_case import OverlayCase, dispute, due_dates, record

HERE = pathlib.Path(__file__).resolve().parent
PACKS = {path.stem: yaml.safe_load(path.read_text(encoding='utf-8'))
         for path in (HERE.parents[1] / 'src/packs/areas').glob('*.yaml')}
STORED = [json.loads(line) for line in (HERE / 'stored-1.6.jsonl').read_text(encoding='utf-8').splitlines()]
OLD_LEVELS = ('birmingham', 'buckinghamshire', 'cornwall', 'isles-of-scilly', 'newcastle-upon-tyne', 'nottinghamshire',
              'staffordshire', 'wolverhampton')
SAFE = {'immediate-danger': False, 'signs-of-harm': False}
NOW = '2026-12-18'


def open_area(name):
    return safeguard.Area.open(name, now=NOW)


def summary(area, **facts):
    return json.loads(record(area, 'concern', ('facts', facts)).evaluate().to_json())['summary']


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
            self.assertNotRegex(' '.join(row['text'] for row in rows), 'requires? an early help', name)


class Stored(unittest.TestCase):
    def evaluate(self, stored):
        return open_area(stored['area']).load(json.dumps(stored)).evaluate('2026-12-03')

    def test_a_judgement_has_the_same_answer(self):
        judged = [case for case in STORED if 'action' in case]
        self.assertEqual(len(judged), 36)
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

    def test_a_dispute_is_at_the_same_stage(self):
        disputes = [case for case in STORED if 'stage' in case]
        self.assertEqual(len(disputes), 5)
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
        for name in ('cornwall', 'isles-of-scilly'):
            self.assertEqual(self.names(self.open('', area=name, adopts=adopts % name)),
                             ['Universal', 'Vulnerable', 'Complex', 'Acute'])
        for name in (name for name, pack in PACKS.items() if 'x-former' in pack):
            self.open('', area=name, adopts=adopts % name)

    def test_an_overlay_that_builds_on_it_keeps_its_meaning(self):
        area = self.open('timescales: {professionals-agree: 3 working days}', area='birmingham', adopts='')
        self.assertEqual(due_dates(dispute(area))['professionals-agree'], '2026-11-13')
        for key in '2', 'Vulnerable':
            area = self.open('thresholds: {indicators: {%s: [Misses school]}}' % key, area='cornwall', adopts='')
            self.assertIn('Vulnerable', self.names(area))

    def test_any_other_overlay_gets_the_models(self):
        for heading in ({}, {'adopts': ''}):
            area = self.open('timescales: {agency-returns: 8 working days}', area='cornwall', **heading)
            self.assertEqual(self.names(area), self.names(open_area('manchester')))


if __name__ == '__main__':
    unittest.main()

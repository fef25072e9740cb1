# SPDX-License-Identifier: LGPL-2.1-or-later
"""A short pack binds nobody until it is adopted, and never gives a council less than no pack does."""
import datetime
import pathlib
import re
import tempfile
import unittest

import safeguard
import yaml
from safeguard import Area

PACKS = pathlib.Path(__file__).resolve().parents[2] / 'src/packs'
AUTHORITIES = yaml.safe_load((PACKS / 'authorities/england.yaml').read_text(encoding='utf-8'))['authorities']
READ_IN_FULL = {'stockport', 'salford', 'cheshire-west-and-chester'}
NOW = '2026-12-15T15:00'
SAFE = {'immediate_danger': False, 'significant_harm': False, 'likely_significant_harm': False}
DUTIES = {'good_progress': 'universal', 'additional_need': 'early-help', 'bullying': 'early-help',
          'disabled': 'section-17', 'health_or_development_impaired': 'section-17',
          'significant_harm': 'section-47', 'immediate_danger': 'section-47'}
PARTNERS = ('local-authority', 'health', 'police')
SUBJECTS = {
    'concern': [('facts', {'age': 6, 'immediate_danger': False, 'significant_harm': True})],
    'meeting': [('opened', {'body': 'executive'}), *(('attended', {'person': one, 'agency': one}) for one in PARTNERS)],
    'incident': [('authority-aware', {}), ('facts', {'child_seriously_harmed': True, 'in_area': True,
                                                     'abuse_or_neglect_known_or_suspected': True})],
    'dispute': [('raised', {'by': 'school', 'parties': ['school', 'local-authority']})],
    'fund': [('received', {'from_': 'police', 'pence': 100_000})],
}


def make(area, kind, events=None, /, **common):
    record = area.create(kind)
    for name, fields in events or SUBJECTS[kind]:
        record.add(name, **fields, **common)
    return record


def concern(area, **facts):
    return make(area, 'concern', [('facts', facts)]).evaluate().concern


def overdue(area, raised='2026-11-02'):
    items = make(area, 'dispute', at=raised).evaluate().checklist
    assert any(item.due for item in items)
    return {(str(item.due), item.basis) for item in items if item.state == 'overdue'}


def with_overlay(council, text):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'ours.yaml')
        path.write_text(f'safeguard-pack: 1\nid: ours\noverlays: {council}\nin-force: {{from: 2026-10-01}}\n{text}\n')
        return Area.open(council, now=NOW, packs=path)


class EveryCouncilTest(unittest.TestCase):
    def test_no_council_gets_less_than_one_without_a_pack(self):
        self.assertEqual(len(AUTHORITIES), 153)
        least = {kind: make(Area.open('rutland', now=NOW), kind).evaluate() for kind in SUBJECTS}
        for council in AUTHORITIES:
            with self.subTest(council):
                area = Area.open(council, now=NOW)
                self.check_levels(area)
                if council not in READ_IN_FULL:
                    self.check_escalation(area)
                for kind in ('concern', 'meeting', 'incident', 'fund'):
                    result = make(area, kind).evaluate()
                    self.assertEqual(result.summary.urgency, least[kind].summary.urgency, kind)
                    if kind == 'meeting':
                        self.assertEqual(result.meeting.quorate, 'yes')
                    elif kind == 'fund':
                        self.assertEqual(sum(line.pence for line in result.fund.income), 100_000)
                    elif council not in READ_IN_FULL:
                        self.assertGreaterEqual({(item.id, item.due) for item in result.checklist},
                                                {(item.id, item.due) for item in least[kind].checklist})

    def check_levels(self, area):
        for fact, duty in DUTIES.items():
            result = concern(area, **{**SAFE, fact: True})
            level = result.suggested_level or result.level
            self.assertIsNotNone(level, fact)
            self.assertNotIn('not known', level.name)
            if result.suggested_level:
                self.assertEqual((level.duty, level.basis), (duty, 'model'), fact)

    def check_escalation(self, area):
        """Every stage has a suggested date, and the last can be decided. The model's other routes remain."""
        other = make(area, 'dispute', kind='conference-decision').evaluate()
        self.assertIn('other-route', [item.id for item in other.checklist])
        record = make(area, 'dispute', at='2026-10-01')
        for n_escalations in range(8):
            result = record.evaluate()
            dated = {(item.state, item.suggested, item.basis) for item in result.checklist
                     if item.due and item.state in ('due', 'overdue')}
            self.assertEqual(dated, {('due', True, 'model')})
            self.assertEqual(result.summary.urgency, 'next' if n_escalations else 'today')
            if 'decided' in {step.act for step in result.next_steps}:
                return
            record.add('escalated', at='2026-10-01', by='school')
        self.fail('the process has no last stage')


class LevelTest(unittest.TestCase):
    def test_the_local_name_is_used_if_it_is_known(self):
        for council, expected in (('surrey', 'statutory-services'), ('trafford', 'model-child-protection')):
            self.assertEqual(concern(Area.open(council, now=NOW), significant_harm=True).suggested_level.id, expected)

    def test_a_low_local_level_does_not_hide_a_higher_one(self):
        result = concern(Area.open('trafford', now=NOW), **SAFE, additional_need=True, disabled=True)
        self.assertEqual((result.level.number, result.suggested_level.duty), (2, 'section-17'))

    def test_no_low_level_is_suggested_beside_a_sign_of_harm(self):
        result = concern(Area.open('surrey', now=NOW), additional_need=True, child_told=True)
        self.assertEqual((result.duty.id, result.suggested_level), ('suspected-harm', None))

    def test_a_second_early_help_level_can_be_targeted_help(self):
        area = with_overlay('rutland', '''thresholds:
  levels: {Open: universal, Extra: early-help, Targeted: targeted-help, Intensive: targeted-help,
           Social care: [section-17, section-47]}
  topics:
    home: {name: Home, indicators: {damp: {says: Damp, response: early-help},
                                    unfit: {says: Unfit, response: targeted-help}}}''')
        for indicator, number in (('home/damp', 2), ('home/unfit', 3)):
            record = make(area, 'concern', [('observed', {'indicators': [indicator]})])
            level = record.evaluate().concern.suggested_level
            self.assertEqual((level.number, level.duty), (number, 'early-help'))


class AdoptionTest(unittest.TestCase):
    def test_a_suggestion_gives_its_source_and_date(self):
        for council, source in (('coventry', 'escalation policy'), ('camden', 'conflict resolution (2021)')):
            summary = make(Area.open(council, now=NOW), 'dispute').evaluate().summary
            self.assertEqual(summary.basis, 'model')
            self.assertIn(source, summary.rule)

    def test_one_line_adopts_it(self):
        """Each allows 5 working days from Monday 2 November."""
        for council, edition in (('birmingham', 'birmingham'), ('camden', 'london'), ('islington', 'islington'),
                                 ('bradford', 'bradford'), ('bradford', 'west-yorkshire-region')):
            with self.subTest(council=council, edition=edition):
                area = with_overlay(council, f'adopts: {{edition: {edition}-2025, by: the executive}}')
                self.assertEqual(overdue(area), {('2026-11-09', 'local')})
                self.assertEqual(overdue(area, raised='2026-09-01'), set())
                self.assertEqual(concern(area, **SAFE, additional_need=True).level is None, council == 'birmingham')

    def test_only_what_the_partnership_gives_or_adopts_binds(self):
        for text, expected in (('timescales: {professionals-agree: 3 working days}', {('2026-11-05', 'local')}),
                               ('adopts: {model: 2026, by: the executive}', {('2026-11-04', 'local')}),
                               ('order-of-questions: [neglect]', set())):
            self.assertEqual(overdue(with_overlay('birmingham', text)), expected, text)

    def test_another_councils_pack_cannot_be_adopted(self):
        with self.assertRaises(safeguard.Error) as caught:
            overdue(with_overlay('rutland', 'adopts: {edition: barnsley-2025, by: the executive}'))
        self.assertEqual(caught.exception.code, 'unknown-edition')


class FutureTest(unittest.TestCase):
    def test_a_national_change_does_not_change_whose_rules_apply(self):
        dates = {date for path in PACKS.rglob('*.yaml') if 'scenarios' not in path.name
                 for date in re.findall(r'\b(?:from|to|until): (20\d\d-\d\d-\d\d)', path.read_text(encoding='utf-8'))
                 if date > NOW}
        self.assertGreaterEqual(dates, {'2027-01-31', '2027-04-01'})
        for council in ('rutland', 'camden', 'birmingham', 'stockport'):
            for date in map(datetime.date.fromisoformat, dates):
                before, after = (self.describe(council, date + datetime.timedelta(days)) for days in (-2, 1))
                for kind in SUBJECTS:
                    self.assertEqual(before[kind], after[kind], (council, date, kind))

    def describe(self, council, date):
        area = Area.open(council, now=f'{date}T12:00')
        summaries = {kind: make(area, kind).evaluate().summary for kind in SUBJECTS}
        return {kind: (summary.basis, summary.rule, summary.urgency,
                       [part for part in (summary.caveat or '').split('. ') if area.name in part])
                for kind, summary in summaries.items()}


if __name__ == '__main__':
    unittest.main()

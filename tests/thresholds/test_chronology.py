# SPDX-License-Identifier: LGPL-2.1-or-later
"""A concern's chronology says what was decided, and nothing that a family should not read in a referral."""
import json
import pathlib
import tempfile
import unittest

from printed import list_history, read
from safeguard import Area

OVERLAY = '''safeguard-pack: 1
id: ours
overlays: rutland
in-force: {from: 2026-04-01}
record-steps:
  common:
    ticked-topics: {says: "Also raised: {topics}"}
  choices:
    initial-conference-held: {plan/no: The conference decided against a plan.}
'''


def create(area=None):
    case = (area or Area.open('rutland', now='2026-12-03T12:00')).create('concern')
    case.add('facts', at='2026-11-02', record_keeper='social-worker', age=9)
    return case


def find_row(case, entry):
    [row] = [row for row in case.evaluate().table('chronology').rows if row['id'] == entry]
    return row


def describe(case, event, at='2026-11-20', **fields):
    return find_row(case, case.add(event, at=at, **fields))['details']


def list_choices(case, event, field):
    schema = case.describe(event)['properties'][field]
    return {choice['enum'][0]: choice['title'] for choice in schema.get('items', schema)['oneOf']}


class DecisionTest(unittest.TestCase):
    def test_a_conference_says_whether_it_made_a_plan(self):
        self.assertEqual(describe(create(), 'initial-conference-held', plan='no'), 'No child protection plan was made.')
        self.assertEqual(describe(create(), 'initial-conference-held', plan=True), 'A child protection plan was made.')

    def test_a_choice_that_nobody_made_is_not_given(self):
        self.assertIsNone(describe(create(), 'strategy-discussion'))

    def test_a_decision_names_its_report(self):
        case = create()
        case.add('facts', at='2026-11-03', neglect='yes')
        injury = case.add('facts', at='2026-11-03', unexplained_injury='yes')
        details = describe(case, 'report-decided', covers=[injury], outcome='no-harm', reason='A fall in class')
        self.assertRegex(details, r'3 Nov 2026 \(.*injury.*\)\. That was judged to show no harm\. A fall in class$')
        self.assertNotIn('neglect', details)

    def test_a_decision_is_not_applied_to_a_sign_that_was_added_afterwards(self):
        case = create()
        report = case.add('facts', at='2026-11-03', neglect='yes')
        decision = case.add('report-decided', at='2026-11-04', covers=[report], outcome='no-harm', reason='Checked')
        case.correct(report, 'A sign was left out', sexual_abuse='yes')
        self.assertIn('3 Nov 2026 (before it was corrected)', find_row(case, decision)['details'])

    def test_our_reading_of_a_note_is_not_given_as_the_report(self):
        case = create()
        note = case.add('note', at='2026-11-03', text='She has an unexplained bruise on her arm.')
        self.assertIn('3 Nov 2026 (a note)', describe(case, 'strategy-discussion', covers=[note]))

    def test_the_service_and_the_childs_home_are_left_out(self):
        for event, field in ('onward-referral-sent', 'service'), ('home-changed', 'lives'):
            for value in list_choices(create(), event, field):
                self.assertIsNone(describe(create(), event, **{field: value}), value)

    def test_a_level_keeps_its_name_in_another_council(self):
        for area, level in ('kent', '3'), ('leeds', 'specialist-services'):
            case = create(Area.open(area, now='2026-12-03T12:00'))
            name = list_choices(case, 'judgement', 'level')[level]
            judgement = case.add('judgement', at='2026-11-03', level=level, by='social worker', reason='Reviewed')
            moved = create().area.transfer(case, at='2026-11-10')
            self.assertEqual(find_row(moved, judgement)['details'], f'Level: {name}. Reviewed')
            self.assertIn(name, list_history(moved)[1][2])

    def test_a_corrected_level_has_its_new_name(self):
        case = create()
        judgement = case.add('judgement', at='2026-11-03', level='2', by='social worker', reason='Reviewed')
        case.correct(judgement, 'The wrong level', level='3')
        self.assertEqual(find_row(case, judgement)['details'], 'Level: Child in need. Reviewed')

    def test_a_list_in_another_field_is_not_read_as_reports(self):
        case = create()
        stored = json.loads(case.to_json())
        stored['events'].append({'id': 'e2', 'type': 'judgement', 'at': '2026-11-03', 'level': ['e1']})
        self.assertIsNone(find_row(case.area.load(json.dumps(stored)), 'e2')['details'])

    def test_the_referral_carries_the_decision(self):
        case = create()
        case.add('initial-conference-held', at='2026-11-20', plan='no')
        self.assertIn('No child protection plan was made.', read(case, 'referral'))


class EntryTest(unittest.TestCase):
    def test_a_topic_is_named_only_if_it_has_no_description(self):
        case = create()
        indicator = next(name for name in list_choices(case, 'observed', 'indicators') if name.startswith('housing/'))
        details = describe(case, 'observed', topics=['domestic-abuse', 'housing'], indicators=[indicator])
        self.assertEqual(details.partition('Ticked, with no description: ')[2], 'Conflict and domestic abuse')

    def test_a_topic_of_the_model_is_named_in_an_area_with_its_own_table(self):
        case = Area.open('stockport', now='2019-12-03T12:00').create('concern')
        self.assertIn('domestic abuse', describe(case, 'observed', at='2019-12-02', topics=['domestic-abuse']).lower())

    def test_a_tick_does_not_take_the_words_of_another_entry(self):
        case = create()
        case.add('facts', at='2026-11-03', overdose='yes')
        tick = case.add('step-done', at='2026-11-05', step='call-999@e2')
        case.add('seen-at-hospital', at='2026-11-04')
        self.assertNotIn('hospital', find_row(case, tick)['details'])

    def test_a_report_that_is_counted_early_keeps_its_date(self):
        case = create()
        report = case.add('facts', at='2026-12-04', immediate_danger='yes')
        self.assertEqual(str(find_row(case, report)['date']), '2026-12-04')

    def test_an_overlay_can_reword_the_sentences(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'ours.yaml')
            path.write_text(OVERLAY, encoding='utf-8')
            case = create(Area.open('rutland', now='2026-12-03T12:00', packs=path))
        self.assertEqual(describe(case, 'initial-conference-held', plan='no'), 'The conference decided against a plan.')
        self.assertEqual(describe(case, 'observed', topics=['domestic-abuse']),
                         'Also raised: Conflict and domestic abuse')


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a tracker stores and shows agrees with the result: the brief, the changes, the summary's text and the forms."""
import json
import unittest

import jsonschema
import safeguard

NOW = '2026-12-08T11:00'
ACTION = {'action': 'B1', 'what': 'Brief all staff', 'owner': 'police', 'due': '2026-12-18'}
BELOW_SUGGESTION = ('observed', {'indicators': ['education/out-for-months']})


def make(kind, *events, council='kent', now=NOW):
    """The events have the ids e0, e1 and so on."""
    record = safeguard.Area.open(council, now=now).create(kind)
    for number, (event, fields) in enumerate(events):
        record.add(event, fields, id=f'e{number}')
    return record


def brief_of(record):
    return json.loads(record.evaluate().to_brief_json())


def changes(record, brief):
    return [(change.kind, change.before, change.after) for change in record.evaluate().changes_since(json.dumps(brief))]


def offered(field):
    field = field.get('items', field)
    return field.get('examples') or [one['enum'][0] for one in field.get('oneOf', ()) if 'x-unlisted' not in one]


class Brief(unittest.TestCase):
    def test_a_level_below_the_suggestion_is_left_empty(self):
        for indicator, level, suggested in (('education/out-for-months', None, 'model-child-in-need'),
                                            ('who-cares/abandoned', None, 'model-child-protection'),
                                            ('housing/cramped', 'model-early-help', 'model-early-help')):
            brief = brief_of(make('concern', ('observed', {'indicators': [indicator], 'additional-need': True}),
                                  council='rutland'))
            self.assertEqual((brief['level'], brief['suggested_level']), (level, suggested))
            self.assertEqual(brief['level_name'] is None, level is None)

    def test_no_indicator_gives_a_level_below_its_suggestion(self):
        area, n_levels = safeguard.Area.open('kent', now=NOW), 0
        for indicator in offered(area.create('concern').describe('observed')['properties']['indicators']):
            record = area.create('concern')
            record.add('observed', indicators=[indicator])
            concern, brief = record.evaluate().concern, brief_of(record)
            self.assertEqual(brief['suggested_level'], concern.suggested_level and concern.suggested_level.id)
            if brief['level'] and brief['suggested_level']:
                n_levels += 1
                self.assertGreaterEqual(concern.level.number, concern.suggested_level.number, indicator)
        self.assertGreater(n_levels, 0)

    def test_both_forms_name_the_versions_once(self):
        for kind in 'concern', 'fund':
            record = make(kind)
            answer = safeguard.Door().ask('record-evaluate', policy='kent', input=json.loads(record.to_json()), now=NOW)
            for text in record.evaluate().to_brief_json(), record.evaluate().to_json():
                self.assertEqual(text.count('"packs_version"'), 1)
                self.assertEqual([json.loads(text)[name] for name in ('library_version', 'packs_version')],
                                 [safeguard.version(), answer['packs_version']])


class Changes(unittest.TestCase):
    def test_the_family_comes_straight_after_danger(self):
        for kind, facts, before in (('concern', {'additional-need': True}, 'yes'), ('incident', {}, 'not-stated')):
            record = make(kind, ('facts', facts))
            brief = brief_of(record)
            self.assertEqual(changes(record, brief), [])
            record.add('facts', immediate_danger=True, id='d')
            self.assertEqual(changes(record, brief)[:2], [('danger', 'no', 'yes'), ('family', before, 'not-first')])
            brief = brief_of(record)
            record.retract('d', 'Wrong child')
            self.assertEqual(changes(record, brief)[1], ('family', 'not-first', before))

    def test_a_new_owner(self):
        record = make('incident', ('action-agreed', {**ACTION, 'owner': 'Elm Academy'}))
        brief = brief_of(record)
        record.add('action-changed', action='B1', owner='Oak Academy')
        self.assertEqual(changes(record, brief), [('owner', 'Elm Academy', 'Oak Academy')])

    def test_a_higher_suggestion_is_a_change_of_level(self):
        record = make('concern', ('facts', {'additional-need': True}), council='rutland')
        brief = brief_of(record)
        record.add(*BELOW_SUGGESTION)
        self.assertIn(('level', 'model-early-help', 'model-child-in-need'), changes(record, brief))
        self.assertEqual(changes(record, brief_of(record)), [])

    def test_an_older_brief_can_be_compared(self):
        record = make('concern', BELOW_SUGGESTION, council='rutland')
        brief = {**brief_of(record), 'level': 'model-early-help'}
        for name in 'suggested_level', 'suggested_level_name', 'library_version', 'packs_version':
            del brief[name]
        for item in brief['checklist']:
            item['who'] = 'the same people, in other words'
        self.assertEqual([change[0] for change in changes(record, brief)], ['level'])
        record.add('facts', sexual_abuse=True)
        self.assertEqual(changes(record, brief)[0][0], 'family')


class PrintedSummary(unittest.TestCase):
    def test_old_sources_push_out_no_advice(self):
        for council in 'kent', 'leeds', 'birmingham', 'norfolk':
            for keeper in 'social-worker', 'safeguarding-lead', 'parent':
                for sign in 'neglect', 'sexual-abuse', 'additional-need':
                    # Both dates are Tuesdays.
                    now, later = (make('concern', ('facts', {sign: True, 'record-keeper': keeper}), council=council,
                                       now=now).evaluate() for now in (NOW, '2028-12-05T11:00'))
                    self.assertIn('read-long-ago', [finding.code for finding in later.findings])
                    self.assertEqual(*(set(json.loads(result.to_brief_json())['summary']['left_out']) - {'caveat'}
                                       for result in (now, later)), (council, keeper, sign))


class Forms(unittest.TestCase):
    def setUp(self):
        self.concern = make('concern', ('facts', {'record-keeper': 'social-worker', 'abuse': True}),
                            ('referral-received', {}), ('note', {'text': 'She is neglected at home.'}),
                            ('action-agreed', ACTION), ('action-agreed', {**ACTION, 'action': 'B2'}),
                            ('action-completed', {'action': 'B2'}))
        self.audit = make('audit', ('opened', {'under': 'section-11'}), ('return-requested', {'agencies': ['health']}))
        self.fund = make('fund', ('committed', {'heading': 'training', 'pence': 25000}))

    def test_describe_has_every_field_and_choice_of_a_step(self):
        school = make('concern', ('facts', {'record-keeper': 'safeguarding-lead', 'neglect': True}))
        for record in self.concern, school, self.audit, self.fund, make('incident', ('action-agreed', ACTION)):
            for step in record.evaluate().next_steps:
                form = record.describe(step.act)['properties']
                for name, field in step.schema['properties'].items():
                    self.assertLessEqual(set(offered(field)), set(offered(form[name])), (step.act, name))
        [observed] = [step for step in school.evaluate().next_steps if step.act == 'observed']
        self.assertIn('housing/cramped', offered(observed.schema['properties']['indicators']))

    def test_an_id_is_chosen_even_if_the_event_is_not_a_next_step(self):
        for record, event, name, ids in ((self.concern, 'judgement', 'covers', ['e0', 'e2']),
                                         (self.concern, 'note-reviewed', 'note', ['e2']),
                                         (self.concern, 'action-signed-off', 'action', ['B1', 'B2']),
                                         (self.fund, 'paid', 'commitment', ['e0'])):
            self.assertCountEqual(offered(record.describe(event)['properties'][name]), ids)

    def test_a_step_leaves_out_an_id_if_there_is_none_to_choose(self):
        def spending():
            return next(step.schema for step in self.fund.evaluate().next_steps if step.act == 'spent')['properties']
        self.assertNotIn('grant', spending())
        self.fund.add('received', from_='police', pence=50000, purpose='Training', id='g')
        self.assertEqual(offered(spending()['grant']), ['g'])

    def test_values_that_are_not_offered_stay_valid(self):
        for record, event, fields in ((self.concern, 'strategy-discussion', {'covers': ['e1']}),
                                      (self.concern, 'action-completed', {'action': 'B2'}),
                                      (self.concern, 'facts', {'covers-funding': 'yes'}),
                                      (self.audit, 'reminder-sent', {'agencies': ['health']})):
            jsonschema.validate({'at': NOW[:10], **fields}, record.describe(event))
            record.add(event, fields)

    def test_a_stored_id_stays_valid_after_its_entry_is_retracted(self):
        self.concern.add('strategy-discussion', covers=['e2'])
        self.concern.retract('e2', 'Wrong child')
        jsonschema.validate({'at': NOW[:10], 'covers': ['e2']}, self.concern.describe('strategy-discussion'))

    def test_too_many_ids_are_not_listed_in_part(self):
        stored = json.loads(self.fund.to_json())
        for count, n_choices in (2000, 2000), (2001, 0):
            events = [{**stored['events'][0], 'id': f'c{number}'} for number in range(count)]
            fund = self.fund.area.load(json.dumps({**stored, 'events': events}))
            self.assertEqual(len(offered(fund.describe('paid')['properties']['commitment'])), n_choices)

    def test_only_the_ids_that_a_field_offers_count_towards_the_limit(self):
        stored = json.loads(self.fund.to_json())
        committed = stored['events'][0]
        spent = {**committed, 'type': 'spent'}
        for n_committed, n_spent, commitments, entries in ((1, 1999, 1, 2000), (1, 2000, 1, 0), (2000, 1, 2000, 0),
                                                           (2001, 1, 0, 0)):
            with self.subTest(committed=n_committed, spent=n_spent):
                events = [{**event, 'id': f'e{number}'}
                          for number, event in enumerate([spent] * n_spent + [committed] * n_committed)]
                fund = self.fund.area.load(json.dumps({**stored, 'events': events}))
                self.assertEqual(len(offered(fund.describe('paid')['properties']['commitment'])), commitments)
                self.assertEqual(len(offered(fund.describe('corrected')['properties']['entry'])), entries)

    def test_a_childs_form_does_not_ask_about_the_partnership(self):
        for kind in 'concern', 'incident':
            form = make(kind).describe('facts')['properties']
            self.assertIn('child-died', form)
            self.assertEqual([name for name in form if name.startswith(('covers-', 'independent-', 'delegated-'))], [])


if __name__ == '__main__':
    unittest.main()

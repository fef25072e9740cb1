# SPDX-License-Identifier: LGPL-2.1-or-later
"""An error gives the fix, and suggests a name only if that would work. The library words these for every language."""
import os
import re
import subprocess
import unittest

import safeguard

AREA = safeguard.Area.open('luton', now='2026-12-15')
KINDS = ('concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'risk', 'partnership')
# The number of councils, and one of them.
REGIONS = {'London': (33, 'Croydon'), 'Greater Manchester': (10, 'Stockport'), 'Sussex': (3, 'Brighton and Hove')}


def list_names(remedy):
    return re.split(', | or ', re.search(r'(?:: |such as )(.*?)\.( |$)', remedy)[1])


def list_items(remedy):
    """The events, fields or choices in a list with labels."""
    return re.findall(r'[:;] ([a-z0-9-]+)(?==| \(|[;.]| [a-z-]+=)', remedy)


class ErrorsTest(unittest.TestCase):
    def reject(self, kind, event, area=AREA, **fields):
        with self.assertRaises(safeguard.Error) as caught:
            area.create(kind).add(event, **fields)
        return caught.exception

    def test_an_unknown_field_lists_the_fields(self):
        error = self.reject('fund', 'pledged', from_='police', amount=2500000)
        self.assertEqual((error.code, error.path, error.nearest), ('unknown-key', 'amount', None))
        self.assertLessEqual({'from', 'pounds'}, set(list_items(error.remedy)))

    def test_every_event_lists_the_fields_of_its_form(self):
        for kind in KINDS:
            record = AREA.create(kind)
            for event in set(record.list_event_types()) - {'imported'}:
                schema = record.describe(event)
                fields = {'pounds' if name == 'pence' else name for name in schema['properties']} - {'time'}
                listed = set(list_items(self.reject(kind, event, qqqq=1).remedy.split('correct its fields')[-1]))
                with self.subTest(kind=kind, event=event):
                    self.assertLessEqual(listed, fields)
                    self.assertEqual(len(listed), min(len(fields), 8))
                    self.assertLessEqual(set(schema['required']) - {'at', 'pence'}, listed)

    def test_a_field_is_suggested_only_if_it_would_work(self):
        for kind, event, fields, nearest in (
                ('concern', 'facts', {'neglected': True}, 'neglect'),
                ('concern', 'facts', {'dob': '2019-05-01'}, 'date-of-birth'),
                ('concern', 'facts', {'name': 'A child'}, None),  # it is not an age
                ('concern', 'facts', {'child_age': 3}, None),  # it is not an answer to child-back
                ('concern', 'note', {'text': 'Seen', 'reasons': 'x'}, None),  # the library writes `reading`
                ('fund', 'spent', {'date': '2026-05-01'}, 'at'),
                ('fund', 'spent', {'date': '2026-05-01', 'at': '2026-05-01'}, None)):
            with self.subTest(fields):
                self.assertEqual(self.reject(kind, event, **fields).nearest, nearest)
        self.assertIn('age', list_items(self.reject('concern', 'facts', child_age=3).remedy))
        self.assertIn('age', list_items(self.reject('concern', 'facts', childAge=3).remedy))

    def test_an_unknown_type_lists_the_types(self):
        for kind, event, nearest, listed in (
                ('fund', 'pledge', 'pledged', 'pledged'), ('fund', 'payment', None, 'received'),
                ('meeting', 'held', None, 'opened'), ('concern', 'conference', None, 'initial-conference-held'),
                ('concern', 'referral-made', None, 'referral-sent'),
                ('concern', 'referal-received', 'referral-received', 'referral-received')):
            with self.subTest(event):
                error = self.reject(kind, event)
                self.assertEqual((error.code, error.nearest), ('unknown-event', nearest))
                self.assertIn(listed, list_items(error.remedy))
                self.assertLessEqual(set(list_items(error.remedy)), set(AREA.create(kind).list_event_types()))

    def test_every_kind_lists_a_few_labelled_types_on_one_line(self):
        for kind in KINDS:
            record = AREA.create(kind)
            remedy = self.reject(kind, 'qqqq').remedy
            listed = list_items(remedy)
            with self.subTest(kind):
                self.assertEqual((len(listed), len(set(listed)), listed[-1]), (8, 8, 'note'))
                self.assertNotIn('\n', remedy)
                for event in listed:
                    self.assertIn(record.describe(event)['title'], remedy)

    def test_everyday_words_lead_to_the_event(self):
        for kind, event, meant in (
                ('fund', 'expense', 'spent'), ('fund', 'donation', 'received'), ('concern', 'nfa', 'no-further-action'),
                ('concern', 'cp-plan-started', 'child-protection-plan-began'), ('dispute', 'settled', 'resolved'),
                ('meeting', 'motion', 'vote'), ('incident', 'lcspr-began', 'local-review-commissioned'),
                ('risk', 'logged', 'raised'), ('fund', 'income', 'received')):
            with self.subTest(event):
                self.assertEqual(list_items(self.reject(kind, event).remedy)[0], meant)

    def test_a_different_act_is_not_offered(self):
        for kind, event, wrong in (
                ('dispute', 'not-resolved', 'resolved'), ('dispute', 'unresolved', 'resolved'),
                ('dispute', 'de-escalated', 'escalated'), ('dispute', 'no-reply', 'responded'),
                ('dispute', 'resolve-failed', 'resolved'), ('concern', 'danger-not-ended', 'immediate-danger-ended'),
                ('concern', 'immediate-danger-not-ended', 'immediate-danger-ended'),
                ('concern', 'plan-not-ended', 'child-protection-plan-ended'),
                ('concern', 'plan-not-ended', 'no-child-protection-plan'),
                ('concern', 'case-not-closed', 'case-closed'), ('concern', 'case-not-closed', 'early-help-ended'),
                ('concern', 'child-not-seen', 'child-seen'), ('concern', 'care-plan-made', 'care-order-made'),
                ('concern', 'care-order-ended', 'care-order-made'), ('concern', 'case-reopened', 'case-closed'),
                ('concern', 'early-help-started', 'early-help-ended'), ('fund', 'unpaid', 'paid'),
                ('risk', 'child-at-risk', 'immediate-risk-ended'), ('risk', 'child-unsafe', 'immediate-risk-ended'),
                ('incident', 'notification-not-sent', 'notification-sent')):
            with self.subTest(event):
                error = self.reject(kind, event)
                self.assertIsNone(error.nearest)
                self.assertEqual(len(list_items(error.remedy)), 8)
                self.assertNotIn(wrong, list_items(error.remedy))

    def test_a_negative_still_leads_to_the_event_that_says_it(self):
        for kind, event, meant in (('concern', 'danger-not-ended', 'immediate-danger'),
                                   ('concern', 'no-immediate-danger', 'immediate-danger-ended'),
                                   ('meeting', 'vote-failed', 'vote')):
            with self.subTest(event):
                self.assertEqual(list_items(self.reject(kind, event).remedy)[0], meant)

    def test_a_forecast_is_not_sent_to_the_budget(self):
        for name in ('forecast-pounds', 'forecast', 'forecastAmount'):
            with self.subTest(name):
                error = self.reject('fund', 'budgeted', heading='training', **{name: 14000})
                self.assertIsNone(error.nearest)
                self.assertEqual(re.search(r'\S+=\S+NUMBER|pounds', error.remedy)[0], 'forecast-pence=£NUMBER')
                self.assertNotIn("'pounds'", error.remedy)

    def test_only_a_typing_mistake_has_a_nearest_type(self):
        for kind, event, nearest in (
                ('incident', 'rapid-review-snet', 'rapid-review-sent'), ('incident', 'rapid-review-set', None),
                ('concern', 'early-help-needed', None), ('dispute', 'opened', None), ('meeting', 'reopened', None),
                ('fund', 'budget', None), ('fund', 'recieved', 'received'), ('concern', 'childseen', 'child-seen')):
            with self.subTest(event):
                error = self.reject(kind, event)
                self.assertEqual(error.nearest, nearest)
                self.assertTrue(nearest is None or list_items(error.remedy)[0] == nearest)

    def test_an_everyday_word_is_not_a_typo_for_a_fact(self):
        self.assertEqual(list_items(self.reject('fund', 'overdue').remedy)[0], 'due')

    def test_a_possible_typo_for_a_fact_is_offered_as_a_guess(self):
        for kind in ('incident', 'dispute'):
            for event, is_guess in (('child-lied', True), ('child-deid', True), ('child-died', False)):
                with self.subTest(kind=kind, event=event):
                    remedy = self.reject(kind, event).remedy
                    self.assertIn('facts child-died=yes', remedy)
                    self.assertEqual(('only if' in remedy, 'list_event_types' in remedy), (is_guess, is_guess))

    def test_a_bruise_is_not_only_about_a_baby(self):
        self.assertIn('unexplained-injury', list_items(self.reject('concern', 'has-a-bruise').remedy))

    def test_a_partner_who_paid_is_offered_income(self):
        self.assertEqual(list_items(self.reject('fund', 'paid', partner='police', pounds=1).remedy)[0], 'received')

    def test_levels_and_choices_have_labels_and_are_listed_once(self):
        stockport = safeguard.Area.open('stockport', now='2019-10-01')
        for event, field, others, code in (('judgement', 'level', {'by': 'a', 'reason': 'b'}, 'unknown-level'),
                                           ('placement-made', 'placement-type', {}, 'wrong-value')):
            error = self.reject('concern', event, stockport, **{field: 'qqqq'}, **others)
            choices = stockport.create('concern').describe(event)['properties'][field]['oneOf']
            with self.subTest(field):
                self.assertEqual((error.code, error.path), (code, field))
                self.assertEqual(list_items(error.remedy), [choice['enum'][0] for choice in choices])
                for choice in choices:
                    self.assertEqual(str(error).count(choice['title']), 1)

    def test_advice_repeats_no_text_and_danger_is_still_reported(self):
        for event, fields in (('Zebedee hurt', {'text': 'Zebedee is not breathing'}),
                              ('facts', {'qqqq': 'Zebedee', 'zebedee': 'x', 'immediate_danger': True}),
                              ('facts', {'reporter': 'Zebedee', 'immediate_danger': True})):
            with self.subTest(event):
                error = self.reject('concern', event, **fields)
                self.assertNotIn('zebedee', str(error).lower())
                self.assertIn('999', error.danger['says'])

    def test_left_and_arrived_accept_person(self):
        meeting = AREA.create('meeting')
        meeting.add('opened', at='2026-12-01T10:00', body='executive')
        meeting.add('attended', at='2026-12-01T10:00', person='p1', agency='police')
        meeting.add('arrived', at='2026-12-01T10:15', person='p1')
        meeting.add('left', at='2026-12-01T11:00', person='p1')
        self.assertEqual([event.by for event in meeting.events[2:]], ['p1', 'p1'])

    def test_a_region_asks_for_a_council(self):
        for name, (n_councils, council) in REGIONS.items():
            region = safeguard.Area.open(name, now='2026-12-15')
            for kind, event, fields in (('concern', 'facts', {'neglect': True}), ('incident', 'authority-aware', {}),
                                        ('meeting', 'opened', {'body': 'executive'}),
                                        ('fund', 'pledged', {'from_': 'police', 'pence': 1})):
                with self.subTest(region=name, kind=kind):
                    councils = list_names(self.reject(kind, event, region, **fields).remedy)
                    self.assertEqual(len(councils), n_councils)
                    self.assertIn(council, councils)
            self.assertEqual(len({safeguard.Area.open(one).id for one in councils}), n_councils)
            # A region has its own escalation procedure, and any name is accepted.
            self.assertEqual(region.create('dispute').add('raised', by='school', parties=['school', 'health']), 'e1')

    def test_danger_in_a_region_gets_999(self):
        for name in REGIONS:
            region = safeguard.Area.open(name)
            for event, fields in (('facts', {'immediate_danger': True}), ('note', {'text': 'He is not breathing'})):
                self.assertIn('999', self.reject('concern', event, region, **fields).danger['says'])
            done = subprocess.run([os.environ['SAFEGUARD'], 'assess', '--area', name, 'He is not breathing'],
                                  stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
            self.assertIn('999', done.stdout)

    def test_a_region_is_not_suggested(self):
        for name, council in (('Sussx', 'East Sussex'), ('Hips', 'Portsmouth'), ('Merseyside', 'Wirral')):
            with self.subTest(name), self.assertRaises(safeguard.Error) as caught:
                safeguard.Area.open(name)
            self.assertEqual((caught.exception.code, caught.exception.nearest), ('unknown-area', None))
            self.assertIn(council, list_names(caught.exception.remedy))

    def test_a_missing_table_lists_the_tables(self):
        concern = AREA.create('concern')
        concern.add('referral-received')
        with self.assertRaises(safeguard.Error) as caught:
            concern.evaluate().table('history')
        self.assertIn('chronology', list_names(caught.exception.remedy))


if __name__ == '__main__':
    unittest.main()

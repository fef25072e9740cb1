# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which steps a concern's summary has, and their order."""
import unittest

import safeguard
from history import SETTINGS, area_of
from test_summaries import DISCUSSION, REFERRAL, make, to_do, yes


class Steps(unittest.TestCase):
    def test_seeing_a_bruised_baby_comes_first_in_an_enquiry(self):
        facts = yes('non-mobile-baby-with-bruise', 'mental-health-problems-in-the-family')
        history = make('concern', facts, DISCUSSION)
        self.assertEqual([step.checklist_id for step in history.result.summary.steps[:4]],
                         ['see-paediatrician@w1', 'see-in-enquiry@w2', 'see-in-enquiry/household@w2',
                          'section-47-enquiry'])

    def test_a_closure_that_answers_nothing_keeps_the_steps_for_now(self):
        for events, is_kept in (((), True), ((REFERRAL,), True), ((REFERRAL, (DISCUSSION, {'enquiry': 'no'})), False)):
            history = make('concern', yes('forced-marriage'), *events, 'no-further-action')
            self.assertEqual('prevent-removal' in to_do(history), is_kept)

    def test_a_report_that_was_referred_after_closure_is_not_called_unanswered(self):
        history = make('concern', yes('signs-of-harm'), 'case-closed')
        self.assertIn('stays open', history.text)
        self.assertNotIn('stays open', history.later(1).add(REFERRAL, {}).later(1).add(*yes('sexual-abuse')).text)

    def test_private_fostering_ends_when_care_begins(self):
        for facts in (yes('privately-fostered'), yes('privately-fostered', 'significant-harm')):
            self.assertNotIn('report-private-fostering', to_do(make('concern', facts, 'became-looked-after')))

    def test_social_care_is_not_told_to_refer_a_note_to_itself(self):
        note = 'note', {'text': 'He is often hungry and his clothes are dirty.'}
        for events, step in (((note,), 'refer'), ((note, REFERRAL), 'check-note'), ((REFERRAL, note), 'check-note')):
            history = make('concern', *events)
            self.assertEqual(to_do(history) & {'refer', 'check-note'}, {step})
            self.assertEqual('tell social care' in history.result.summary.headline, step == 'refer')

    def test_harm_that_is_suspected_again_needs_one_decision(self):
        harm = 'significant-harm-suspected'
        for events, state in ((('went-missing', harm, 'initial-conference-held', harm), 'due'),
                              (('neglect', harm, DISCUSSION, harm, DISCUSSION, harm), 'not-needed')):
            record = area_of(SETTINGS[0]).create('concern')
            for n, event in enumerate(events):
                record.add(event, id=f'e{n}')
            items = list(record.evaluate().checklist)
            self.assertEqual([item.state for item in items if item.id == 'decide-on-harm@e3'], [state])
            self.assertEqual(len({item.id for item in items}), len(items))
            self.assertIn('due', [item.state for item in items if item.act == 'report-decided'])

    def test_a_late_report_of_harm_keeps_its_open_step_and_id_when_its_timescale_is_met(self):
        record = safeguard.Area('rutland', now='2026-12-20').create('concern')
        for n, (event, day) in enumerate((('significant-harm-suspected', 10), ('non-mobile-baby-with-bruise', 14),
                                          ('section-47-enquiry-started', 20), ('significant-harm-suspected', 16))):
            record.add(event, id=f'e{n}', at=f'2026-12-{day}')
        items = list(record.evaluate().checklist)
        states = {item.id: item.state for item in items}
        self.assertEqual(len(states), len(items))
        self.assertEqual(states['strategy-discussion@e3'], 'due')
        self.assertEqual([item.ended_by for item in items if item.id == 'strategy-discussion'], ['e2'])


if __name__ == '__main__':
    unittest.main()

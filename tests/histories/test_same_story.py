# SPDX-License-Identifier: LGPL-2.1-or-later
"""A child's story gets the same work however it is entered. Each history starts on Monday 3 March 2025."""
import unittest

from case import play

COUNCIL, SCHOOL = 'facts record-keeper=social-worker age=9', 'facts record-keeper=safeguarding-lead age=9'
ACCEPTED, APPROVED = 'referral-received; referral-decided', 'approved-by=team_manager reason=Agreed'
PLAN = f'abuse; {ACCEPTED}; strategy-discussion; child-seen; tick; initial-conference-held plan=yes'
DELAY = 'manager-review/delay'


def find(moves, step):
    """The open task, or None."""
    return next((task for task in play(moves).view.tasks if task.step == step), None)


class EarlierVisit(unittest.TestCase):
    SEEN = f'{COUNCIL} additional-need; early-help-began; child-seen'

    def test_a_visit_in_an_earlier_episode_does_not_count(self):
        closed = f'{COUNCIL} neglect; {ACCEPTED}; child-seen; assessment-completed; case-closed {APPROVED}'
        for days, due in (7, '2025-03-24'), (217, '2025-10-20'):
            for again in ACCEPTED, 'referral-received; facts neglect; referral-decided':
                task = find(f'{closed}; wait {days}; {again}; wait 15', 'assessment/prepare')
                self.assertEqual((task.due, task.urgency), (due, 'today'))

    def test_a_visit_counts_for_a_month(self):
        self.assertEqual(find(f'{self.SEEN}; wait 28; {ACCEPTED}', 'assessment/prepare').due, '')
        self.assertEqual(find(f'{self.SEEN}; wait 35; {ACCEPTED}', 'assessment/prepare').due, '2025-04-23')


class PlacementAfterOrder(unittest.TestCase):
    def test_either_order_gives_the_date_within_a_week(self):
        for kind, step, due, if_late in (('parent-before-assessment', 'assess-parent', '2025-03-17', '2025-03-25'),
                                         ('temporary-carer', 'temporary-approval', '2025-06-22', '2025-06-22')):
            placed = f'became-looked-after placement-type={kind}'
            self.assertEqual(find(f'{COUNCIL}; {placed}; care-order-made', step).due, due)
            self.assertEqual(find(f'{COUNCIL}; care-order-made; {placed}', step).due, due)
            self.assertEqual(find(f'{COUNCIL}; care-order-made; wait 7; {placed}', step).due, due)
            self.assertEqual(find(f'{COUNCIL}; care-order-made; wait 8; {placed}', step).due, if_late)


class UnsentReferral(unittest.TestCase):
    def assert_drifts_after(self, moves, days):
        self.assertEqual([DELAY in play(f'{moves}; wait {n}').view.steps for n in (days, days + 1)], [False, True])

    def test_earlier_early_help_does_not_delay_a_welfare_referral(self):
        self.assert_drifts_after(f'{SCHOOL}; early-help-began; facts significant-welfare-concern', 14)
        self.assert_drifts_after(f'{SCHOOL} significant-welfare-concern; early-help-began', 92)

    def test_a_disability_waits_a_year_during_early_help(self):
        kept_up = '; '.join(['wait 73; early-help-reviewed; child-seen'] * 4)
        self.assert_drifts_after(f'{SCHOOL} disabled; early-help-began; {kept_up}', 73)
        self.assert_drifts_after(f'{SCHOOL} disabled young-carer; early-help-began', 92)

    def test_a_young_carers_assessment_ends_only_that_referral(self):
        for other, is_open in ('', False), ('disabled', True), ('significant-welfare-concern', True):
            before = play(f'{SCHOOL} young-carer {other}')
            refers = [any(task.act == 'referral-sent' for task in case.view.tasks)
                      for case in (before, before.then('young-carer-assessed'))]
            self.assertEqual(refers, [True, is_open], other)


class SameWords(unittest.TestCase):
    def test_an_accepted_referral_reads_the_same_with_no_keeper(self):
        sent = 'neglect; referral-sent; tick; referral-decided'
        self.assertEqual(play(f'facts age=9 {sent}').result.summary.headline,
                         play(f'{SCHOOL} {sent}').result.summary.headline)

    def test_an_incidents_events_get_the_same_notice(self):
        usual, gathered, met = (len(play(f'{COUNCIL} neglect; {event}').result.summary.notices)
                                for event in ('', 'facts-gathered', 'criteria-met'))
        self.assertEqual((gathered, met), (usual + 1, usual + 1))


class MissedVisit(unittest.TestCase):
    UNSEEN = f'{COUNCIL} abuse; {ACCEPTED}; strategy-discussion; tick; initial-conference-held plan=yes; tick'

    def list_due(self, moves):
        """Whether the visit's row is protective, and the list's warnings."""
        case = play(f'{self.UNSEEN}; assessment-completed; core-group-held; {moves}')
        due = case.record.area.list_due([case.record], at=case.now).answer
        [row] = [row for row in due['entries'] + due['undated'] if row['checklist_id'].startswith('plan-visit')]
        return row.get('protective', False), due['alarms']

    def test_it_is_protective_once_it_presses(self):
        self.assertEqual(self.list_due('wait 14'), (False, []))
        self.assertEqual(self.list_due('wait 15'), (True, []))

    def test_not_for_a_child_in_care(self):
        self.assertFalse(self.list_due('became-looked-after; wait 120')[0])


class Withdrawing(unittest.TestCase):
    SENT = f'{SCHOOL}; onward-referral-sent service=mental-health'
    CHALLENGED = f'{SCHOOL} neglect; referral-sent; no-further-action; decision-challenged; tick'

    def test_a_tick_withdraws_only_its_own_referral(self):
        case = play(f'{self.SENT}; onward-referral-sent service=housing; step-done step=chase-service@e2')
        self.assertEqual([task.id for task in case.view.tasks if task.step == 'chase-service'], ['chase-service@e3'])

    def test_it_is_offered_and_is_not_called_an_answer(self):
        for moves, step in (f'{self.SENT}; tick', 'chase-service'), (self.CHALLENGED, 'challenge-result'):
            case, task = play(moves), find(moves, step)
            self.assertNotIn('step-done', {task.act for task in case.view.tasks})
            [item] = [item for item in case.result.checklist if item.id == task.id]
            [withdrawal] = [outcome for outcome in item.outcomes if outcome.act == 'step-done']
            [form] = [step.schema for step in case.result.next_steps if step.act == 'step-done']
            self.assertIn([task.id], [choice['enum'] for choice in form['properties']['step']['oneOf']])
            self.assertNotIn('default', form['properties']['step'])
            [done] = [item for item in case.then(f'tick {step}').result.checklist if item.id == task.id]
            self.assertEqual((done.state, done.done_label), ('done', withdrawal.done_label))
            self.assertNotEqual(done.done_label, item.done_label)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""An event ends a duty only if it shows that the duty was done, or removes its purpose."""
import json
import unittest

from safeguard import Area

PLANS = {'care-plan', 'placement-plan'}


class Story:
    """A concern whose entries are each typed on their own date, unless `typed` gives another."""

    def __init__(self, day, keeper='social-worker', age=9, **facts):
        self.day, self.record = day, Area.open('leeds', now=f'{day}T12:00').create('concern')
        self.record.add('facts', at=day, record_keeper=keeper, age=age, **facts)

    def on(self, day):
        self.day, self.record = day, Area.open('leeds', now=f'{day}T12:00').load(self.record.to_json())
        return self

    def add(self, event, **fields):
        self.record.add(event, **{'at': self.day, **fields})
        return self

    def tick(self, *steps):
        for item in [self.tasks[step] for step in steps]:
            self.add('step-done', step=item.id)
        return self

    @property
    def result(self):
        return self.record.evaluate()

    def list_open(self, step):
        return [item for item in self.result.checklist if item.state in ('due', 'overdue') and get_step(item) == step]

    @property
    def tasks(self):
        return {get_step(item): item for item in self.result.checklist if item.state in ('due', 'overdue')}

    @property
    def states(self):
        return {get_step(item): item.state for item in self.result.checklist}

    @property
    def undone(self):
        return set(map(get_step, self.result.ended_undone))

    @property
    def first_step(self):
        return self.result.summary.steps[0].checklist_id.split('@')[0]


def get_step(item):
    return item.id.split('@')[0]


def in_care(keeper='social-worker', **fields):
    return Story('2026-10-05', keeper).add('became-looked-after', **fields).add('looked-after-child-visited')


def reviewed(story):
    return story.on('2026-10-30').add('looked-after-review-held')


class ReviewInCare(unittest.TestCase):
    def test_overdue_plans_become_routine_questions(self):
        story = in_care().on('2026-10-30')
        self.assertEqual({story.states[step] for step in PLANS}, {'overdue'})
        reviewed(story)
        for day in ('2026-10-30', '2027-06-01'):
            tasks = story.on(day).tasks
            self.assertEqual({(tasks[step].state, tasks[step].urgency) for step in PLANS}, {('due', 'next')})
            self.assertNotIn(story.first_step, PLANS)
            rows = Area.open('leeds', now=day).list_due([story.record])
            self.assertLessEqual({tasks[step].id for step in PLANS}, {row['checklist_id'] for row in rows})

    def test_each_tick_answers_only_its_own_question(self):
        story = reviewed(in_care()).tick('care-plan')
        self.assertEqual(PLANS & story.tasks.keys(), {'placement-plan'})
        story.tick('placement-plan')
        self.assertEqual({story.states[step] for step in PLANS}, {'done'})

    def test_plans_that_were_written_are_not_asked_about(self):
        story = reviewed(in_care().tick(*PLANS))
        self.assertEqual((PLANS & story.tasks.keys(), story.undone), (set(), set()))
        self.assertIn('looked-after-second-review', story.tasks)

    def test_imports_old_entries_and_other_agencies_get_nothing(self):
        old = Story('2026-10-05').add('became-looked-after', at='2026-05-05')
        imported = Story('2026-10-05').add('imported', stage='looked-after')
        for story in (old, imported, in_care('nurse')):
            self.assertIn('looked-after-second-review', reviewed(story).states)
            self.assertEqual(PLANS & (story.tasks.keys() | story.undone), set())

    def test_the_next_placement_has_a_binding_plan_of_its_own(self):
        story = reviewed(in_care()).on('2026-11-02').add('placement-made', placement_type='other')
        self.assertIn('placement-plan', story.undone)
        plan, = story.on('2026-11-10').list_open('placement-plan')
        self.assertEqual((plan.state, str(plan.due)), ('overdue', '2026-11-09'))

    def test_a_second_period_of_care_has_a_binding_care_plan(self):
        story = reviewed(in_care()).add('ceased-to-be-looked-after').on('2026-11-02').add('became-looked-after')
        self.assertEqual(story.on('2026-11-20').tasks['care-plan'].state, 'overdue')

    def test_the_review_shows_that_there_is_a_reviewing_officer(self):
        story = reviewed(in_care())
        self.assertEqual((story.states['reviewing-officer'], story.undone), ('not-recorded', set()))


class LeavingCare(unittest.TestCase):
    def test_missed_duties_are_named(self):
        story = in_care().on('2026-10-26').add('ceased-to-be-looked-after')
        self.assertEqual(story.undone, PLANS | {'reviewing-officer'})
        self.assertEqual(PLANS & story.tasks.keys(), set())

    def test_a_review_does_not_hide_them(self):
        self.assertLessEqual(PLANS, reviewed(in_care()).add('ceased-to-be-looked-after').undone)

    def test_duties_that_were_not_yet_due_are_not_named(self):
        self.assertEqual(in_care().on('2026-10-12').add('ceased-to-be-looked-after').undone, set())
        self.assertEqual(in_care().on('2026-10-13').add('ceased-to-be-looked-after').undone,
                         {'placement-plan', 'reviewing-officer'})


class TemporaryCarer(unittest.TestCase):
    def typed(self, day, story=None):
        return (story or in_care()).on(day).add('placement-described', placement_type='temporary-carer')

    def test_a_type_after_16_weeks_suggests_the_placements_date(self):
        task = self.typed('2027-02-15').tasks['temporary-approval']
        self.assertEqual((str(task.due), task.suggested, task.state, task.urgency),
                         ('2027-01-24', True, 'due', 'next'))

    def test_its_question_reaches_a_manager_only_after_three_months(self):
        story = self.typed('2027-06-01')
        self.assertEqual([story.on(day).tasks['temporary-approval'].urgency for day in ('2027-09-01', '2027-09-02')],
                         ['next', 'today'])

    def test_a_type_within_16_weeks_can_still_be_overdue(self):
        task = self.typed('2026-12-15').on('2027-02-15').tasks['temporary-approval']
        self.assertEqual((str(task.due), task.state), ('2027-01-24', 'overdue'))

    def test_a_changed_type_may_be_a_move_so_it_has_no_date(self):
        self.assertIsNone(self.typed('2027-02-15', in_care(placement_type='other')).tasks['temporary-approval'].due)


class PrivateFostering(unittest.TestCase):
    FIRST_YEAR = 'private-fostering-visit-in-the-first-year'

    def notified(self):
        return Story('2026-04-20').add('private-fostering-notified')

    def test_the_anniversary_keeps_only_an_overdue_visit(self):
        for day, state in (('2026-07-01', 'overdue'), ('2026-05-01', 'not-needed')):
            story = self.notified().add('private-fostering-visited').on(day).add('private-fostering-a-year-old')
            self.assertEqual(story.states[self.FIRST_YEAR], state)
            story.on('2026-07-02').add('private-fostering-visited')
            self.assertEqual({step for step in story.tasks if step.startswith('private-fostering')},
                             {'private-fostering-visit-later'})

    def test_an_ending_names_only_an_overdue_first_visit(self):
        for event in ('private-fostering-ended', 'became-looked-after'):
            self.assertEqual(self.notified().on('2026-05-20').add(event).undone, {'private-fostering-visit'})
            self.assertEqual(self.notified().on('2026-04-22').add(event).undone, set())

    def began(self, story):
        stage, = json.loads(story.result.to_brief_json())['stages']
        return stage['began']

    def test_the_stage_is_dated_from_the_start_of_the_arrangement(self):
        story = self.notified()
        self.assertNotIn('fostering since', str(story.result))
        story.add('private-fostering-begins', at='2026-01-12')
        self.assertEqual(self.began(story), '2026-01-12')
        self.assertIn('fostering since Mon 12 Jan 2026', str(story.result))

    def test_a_second_arrangement_does_not_take_the_firsts_date(self):
        story = self.notified().add('private-fostering-begins', at='2026-01-12').add('private-fostering-ended')
        self.assertEqual(self.began(story.on('2026-06-01').add('private-fostering-notified')), '2026-06-01')


class GoingHome(unittest.TestCase):
    NEEDS = (('nobody_to_care', 9, 'find-carer'), ('homeless_at_16_or_17', 16, 'safe-bed'),
             ('unaccompanied_asylum_seeker', 15, 'accommodate-unaccompanied-child'))

    def test_only_living_with_a_parent_ends_the_search_for_a_place(self):
        for fact, age, step in self.NEEDS:
            for lives in ('with-parent', 'hospital', 'bed-and-breakfast', 'elsewhere'):
                story = Story('2026-03-03', age=age, **{fact: True})
                others = story.tasks.keys() - {step}
                story.on('2026-03-04').add('home-changed', lives=lives)
                self.assertEqual(step in story.tasks, lives != 'with-parent', (step, lives))
                self.assertLessEqual(others, story.tasks.keys())

    def test_an_earlier_move_ends_nothing(self):
        story = Story('2026-03-03', nobody_to_care=True).add('home-changed', lives='with-parent', at='2026-03-01')
        self.assertIn('find-carer', story.tasks)


class Allegations(unittest.TestCase):
    def school(self):
        return Story('2026-06-10', 'safeguarding-lead')

    def test_a_fact_and_its_event_are_one_report(self):
        fact, event = ('facts', {'allegation_against_staff': True}), ('allegation-known', {})
        yesterday = ('allegation-known', {'at': '2026-06-09'})
        for entries, due in (((fact, event), '2026-06-11'), ((event, fact), '2026-06-11'),
                             ((fact, yesterday), '2026-06-10'), ((yesterday, fact), '2026-06-10')):
            story = self.school()
            for name, fields in entries:
                story.add(name, **fields)
            self.assertEqual([str(item.due) for item in story.list_open('lado-informed')], [due])
            self.assertEqual(len(story.list_open('weigh-harm')), 1)
            self.assertEqual(story.tick('weigh-harm').list_open('weigh-harm'), [])

    def test_separate_reports_keep_their_own_tasks(self):
        fact = {'allegation_against_staff': True}
        for story in (self.school().add('allegation-known').add('allegation-known'),
                      self.school().add('facts', **fact).on('2026-06-11').add('allegation-known'),
                      self.school().add('facts', **fact, unexplained_injury=True).add('allegation-known')):
            self.assertEqual(len(story.list_open('lado-informed')), 2)

    def test_an_earlier_tick_does_not_answer_the_second_entry(self):
        story = self.school().add('facts', allegation_against_staff=True).tick('weigh-harm').add('allegation-known')
        self.assertEqual(len(story.list_open('weigh-harm')), 1)


class FamilyGroupMeeting(unittest.TestCase):
    """Children Act 1989, section 31ZA, from 15 July 2026."""
    STEP = 'family-group-meeting'

    def started(self, day='2026-09-01', **details):
        story = Story(day, **details).add('child-in-need-plan-began')
        return story.add('legal-status-changed', legal_status='pre-proceedings')

    def test_pre_proceedings_start_it_with_no_date(self):
        task = self.started('2026-07-15').tasks[self.STEP]
        self.assertEqual((task.due, task.urgency, task.basis), (None, 'next', 'law'))

    def test_each_outcome_ends_it_for_good(self):
        for outcome in ('held', 'declined', 'ruled-out'):
            story = self.started().add(self.STEP, outcome=outcome).on('2026-09-08')
            story.add('legal-status-changed', legal_status='pre-proceedings').add('child-seen')
            self.assertEqual(story.states[self.STEP], 'done')

    def test_pre_proceedings_that_began_before_the_duty(self):
        self.assertNotIn(self.STEP, self.started('2026-07-14').states)
        self.assertIn(self.STEP, self.started('2026-07-14').on('2026-07-20').add('child-seen').tasks)
        issued = self.started('2026-07-01').on('2026-07-14').add('legal-status-changed', legal_status='proceedings')
        self.assertNotIn(self.STEP, issued.on('2026-07-20').add('child-seen').states)

    def test_going_to_court_without_it_is_named(self):
        for status in ('proceedings', 'interim-care-order', 'supervision-order', 'no-order'):
            story = self.started().on('2026-09-08').add('legal-status-changed', legal_status=status)
            self.assertEqual((self.STEP in story.tasks, self.STEP in story.undone), (False, status != 'no-order'))

    def is_asked(self, story):
        return any('15 July 2026' in notice for notice in story.result.summary.notices)

    def test_going_straight_to_court_asks_for_the_outcome(self):
        for event, fields in (('legal-status-changed', {'legal_status': 'proceedings'}),
                              ('legal-status-changed', {'legal_status': 'interim-care-order'}),
                              ('care-order-made', {'final': False})):
            with self.subTest(fields):
                story = Story('2026-09-01').add('child-in-need-plan-began').add(event, **fields)
                self.assertTrue(self.is_asked(story))
                self.assertNotIn(self.STEP, story.tasks)
                self.assertFalse(self.is_asked(story.add(self.STEP, outcome='ruled-out')))
                self.assertFalse(self.is_asked(story.on('2026-10-01').add('care-order-made', final=False)))

    def test_it_is_not_asked_for_twice_or_of_the_wrong_record(self):
        for story in (self.started(), self.started().add(self.STEP, outcome='held'), Story('2026-07-14'),
                      Story('2026-09-01').add(self.STEP, outcome='ruled-out'), Story('2026-09-01', 'nurse')):
            self.assertFalse(self.is_asked(story.add('legal-status-changed', legal_status='proceedings')))

    def test_the_question_ends_with_the_proceedings(self):
        for status in ('no-order', 'final-care-order', 'supervision-order'):
            story = Story('2026-09-01').add('legal-status-changed', legal_status='proceedings').on('2026-12-01')
            self.assertTrue(self.is_asked(story))
            self.assertFalse(self.is_asked(story.add('legal-status-changed', legal_status=status)))

    def test_it_can_be_booked(self):
        story = self.started().add('step-booked', step=self.STEP, **{'for': '2026-09-22'})
        self.assertIn('22 Sep 2026', story.tasks[self.STEP].to_do_label)

    def test_new_pre_proceedings_need_a_new_offer(self):
        story = self.started().add(self.STEP, outcome='held').on('2026-09-08')
        story.add('legal-status-changed', legal_status='no-order').on('2026-11-02')
        self.assertIn(self.STEP, story.add('legal-status-changed', legal_status='pre-proceedings').tasks)

    def test_emergency_protection_comes_first_and_does_not_end_it(self):
        for event in ('taken-into-police-protection', 'emergency-protection-order-made', 'immediate-danger'):
            story = self.started().add(event)
            self.assertIn(self.STEP, story.tasks)
            self.assertNotEqual(story.first_step, self.STEP)

    def test_no_order_can_be_made_at_17(self):
        self.assertNotIn(self.STEP, self.started(age=17).states)


if __name__ == '__main__':
    unittest.main()

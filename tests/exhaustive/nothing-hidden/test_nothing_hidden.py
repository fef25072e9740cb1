# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compares what a summary prints with the record's checklist. A task is open if it is due or overdue."""
import random
import re
import tempfile
import unittest

from printed import State, day_of, flatten
from samples import WORRIES, follow_print, list_late_duties, list_others, list_stories, tell_overdue_danger

NATIONAL = ('law', 'guidance')


def setUpModule():
    global STORIES, EVERY, CALM
    rng = random.Random(1)
    STORIES = [list(map(State, histories)) for histories in list_stories(rng)]
    others = list(map(State, list_others(rng)))
    EVERY = [state for story in STORIES for state in story] + others
    EVERY += map(follow_print, [rng.choice(story) for story in STORIES] + rng.sample(others, 40))
    EVERY += map(State, [tell_overdue_danger(), *list_late_duties()])
    CALM = [state for state in EVERY if not state.summary.danger]
    with tempfile.TemporaryDirectory() as folder:
        for state in rng.sample(EVERY, 110):
            state.run_command(folder)


def list_views(states):
    return [(state, view) for state in states for view in state.views]


def list_prints(states):
    """The web app is left out, because it lists every other open task under the summary."""
    return [(state, view) for state, view in list_views(states) if view != 'shown_steps' and state.open]


def describe(state, view):
    return f'\n{state.history}\n{state.views[view]}'


class NothingHidden(unittest.TestCase):
    def assert_dated(self, choose, least):
        n_tasks = 0
        for state, view in list_views(CALM):
            items = [item for item in state.deadlines if choose(state, item)]
            n_tasks += len(items)
            self.assertEqual([item.id for item in items if not state.is_dated(item, view)], [], describe(state, view))
        self.assertGreater(n_tasks, least)

    def test_every_national_deadline_is_named_with_its_date(self):
        self.assert_dated(lambda state, item: item.basis in NATIONAL, 500)

    def test_so_is_any_other_that_has_passed_or_is_today(self):
        self.assert_dated(lambda state, item: item.basis not in NATIONAL and day_of(item.due) <= state.today, 10)

    def test_every_view_has_exactly_the_shown_steps(self):
        for state, view in list_views(EVERY):
            self.assertEqual([step.act for step in state.printed(view)], [step.act for step in state.shown],
                             describe(state, view))

    def test_every_open_task_is_named_or_counted(self):
        n_counts = 0
        for state, view in list_prints(CALM):
            count = int((re.search(r'and (\d+) more step', flatten(state.views[view])) or (0, 0))[1])
            unnamed = {state.line(item.id) for item in state.open} - state.named(view)
            in_steps = {state.line(step.checklist_id) for step in state.steps}
            n_minor = sum(state.line(item.id) not in in_steps for item in state.open)
            n_hidden = len(state.steps) - len(state.shown)
            n_counts += count > 0
            self.assertIn(count, range(n_hidden + len(unnamed - in_steps), n_hidden + n_minor + 1),
                          describe(state, view))
        self.assertGreater(n_counts, 100)

    def test_an_open_task_is_always_named(self):
        for state, view in list_prints(CALM):
            self.assertNotRegex(state.summary.headline, r'\bNothing (more |else )?is (due|needed)',
                                describe(state, view))
            self.assertTrue({state.line(item.id) for item in state.open} & state.named(view), describe(state, view))

    def test_overdue_work_is_mentioned_during_danger(self):
        found = [(state, view) for state, view in list_views(EVERY) if state.summary.danger
                 and any(item.state == 'overdue' and state.line(item.id) not in state.named(view)
                         for item in state.open)]
        self.assertTrue(found)
        for state, view in found:
            self.assertIn('overdue', state.views[view], describe(state, view))

    def test_a_further_concern_hides_no_national_deadline(self):
        rng, n_tasks = random.Random(1), 0
        for state in CALM:
            if state.kind not in ('concern', 'incident') or not state.deadlines:
                continue
            fact = rng.choice(WORRIES if state.kind == 'concern' else ('child-died', 'looked-after', 'neglect'))
            history = state.history.try_add('facts', {fact: 'yes'})
            if history is None or history.result.summary.danger:
                continue
            after = State(history)
            for item in after.deadlines:
                if item.basis in NATIONAL:
                    n_tasks += 1
                    self.assertTrue(after.is_dated(item, 'text'), item.id + describe(after, 'text'))
        self.assertGreater(n_tasks, 100)

    def test_areas_with_the_same_steps_print_the_same_ones(self):
        n_pairs = 0
        for story in STORIES:
            seen = {}
            for state in story:
                steps = tuple((step.checklist_id, step.by, str(state.items[step.checklist_id].urgency))
                              for step in state.steps)
                twin = seen.setdefault(steps, state)
                n_pairs += twin is not state
                self.assertEqual(twin.named('text'), state.named('text'),
                                 describe(twin, 'text') + describe(state, 'text'))
        self.assertGreater(n_pairs, 100)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Finds each pair of an entry and an open task that the entry ends, although nobody did the task.

It keeps each state on a route that has an open task in new circumstances, and tries every entry there. If an entry
opens a task that has not been seen, that state is tried too. It does not look for a due date that moves, or for an
ending that needs two more entries.
"""
import collections
import json
import re

from safeguard import Error

import routes
from setting import DECISIONS, OPEN, Setting, get_rule, list_choices

FACTS_AT_ONCE = 12
# Every process has these events, so they are tried only in the first state that has each task.
IN_EVERY_PROCESS = {'action-agreed', 'action-changed', 'action-dropped', 'action-signed-off', 'note', 'opened',
                    'immediate-risk', 'immediate-risk-ended', 'recommendation-received', 'recommendation-answered'}
ENDS_REVIEW = {'local-review-published', 'publication-withheld', 'learning-review-completed',
               'serious-case-review-completed'}

# `when` is a circumstance from find_circumstance(), or 'marked-done' if the checklist says that the task was done.
Pair = collections.namedtuple('Pair', 'record entry task when')
# `is_named` says whether `ended_undone` lists the task.
Example = collections.namedtuple('Example', 'place history is_named')
Task = collections.namedtuple('Task', 'id rule act')


def find_circumstance(kind, history):
    events = [event for event, _ in history]
    if kind == 'concern':
        if events.count('facts') < 2:
            return 'otherwise'
        return 'second-enquiry' if any(fields.get('conference') == 'yes' for _, fields in history) else 'second-report'
    decided = [event for event in events if re.fullmatch('(no|local|learning|serious-case)-review-decided', event)]
    is_mid_review = decided and decided[-1] != 'no-review-decided' and not ENDS_REVIEW & set(events)
    return 'mid-review' if is_mid_review else 'otherwise'


def get_stage(kind, result):
    if kind == 'concern':
        return str(json.loads(result.to_brief_json()).get('stages'))
    return getattr({'incident': result.review, 'dispute': result.dispute}.get(kind), 'stage', None)


def read_states(result):
    return {item.id: item.state for item in result.checklist}


def list_rules(states, wanted):
    return {get_rule(task_id) for task_id, state in states.items() if state in wanted}


class State:
    """A record at one point on a route."""

    def __init__(self, setting, history):
        self.setting, self.history = setting, history
        self.record, self.today = setting.build(history), setting.get_today(history)
        self.result = self.record.evaluate(self.today)
        self.states = read_states(self.result)
        self.tasks = [Task(item.id, get_rule(item.id), item.act)
                      for item in self.result.checklist if item.state in OPEN]
        self.when = find_circumstance(setting.kind, history)
        self.stored = self.record.to_json()


class Search:
    """With `is_backdated`, each entry is dated the day before the record began."""

    def __init__(self, is_backdated=False):
        self.is_backdated = is_backdated
        self.examples = {}
        self.n_states = self.n_entries = 0
        self.tried_on_route, self.seen_tasks, self.tried_in_detail = set(), set(), set()
        self.waiting = []  # the states that an entry led to, each with its tasks

    def try_entry(self, state, event, chosen):
        """Returns the history, the result and the tasks that it ends with how, or None if the entry is rejected."""
        setting = state.setting
        record = setting.area.load(state.stored)
        try:
            fields = chosen if event == 'facts' else setting.fill(record, state.history, event, chosen)
            record.add(event, fields, at=setting.get_day(-1) if self.is_backdated else state.today)
        except Error:
            return None
        self.n_entries += 1
        history, result = [*state.history, (event, fields)], record.evaluate(state.today)
        states = read_states(result)
        still_open = list_rules(states, OPEN)
        keys = set(map(setting.get_key, still_open))
        if not keys <= self.seen_tasks and not self.is_backdated:
            self.waiting.append((setting, history, keys))
        # A task is not lost if it is open or done under another id.
        done = list_rules(dict(states.items() - state.states.items()), ('done',))
        ended = [(task, 'marked-done' if task.rule in done else state.when) for task in state.tasks
                 if task.rule not in still_open
                 if task.act != event or (task.id in states and task.rule not in done)]
        return history, result, ended

    def note_endings(self, state, event, chosen):
        history, result, ended = self.try_entry(state, event, chosen) or (None, None, [])
        entry = event + ''.join(f':{name}={value}' if value else f':{name}' for name, value in chosen.items())
        named = {item.id for item in result.ended_undone} if ended else ()
        for task, when in ended:
            pair = Pair(state.setting.get_key(task.rule)[0], entry, task.rule, when)
            if pair not in self.examples or (self.examples[pair].is_named and task.id not in named):
                self.examples[pair] = Example(state.setting.name, history, task.id in named)

    def try_facts(self, state, facts):
        for value in ('yes', 'no'):
            for first in range(0, len(facts), FACTS_AT_ONCE):
                batch = facts[first:first + FACTS_AT_ONCE]
                outcome = self.try_entry(state, 'facts', dict.fromkeys(batch, value))
                for name in batch if outcome is None or outcome[2] else ():
                    self.note_endings(state, 'facts', {name: value})

    def try_state(self, setting, history, is_on_route):
        state = State(setting, history)
        tasks = {setting.get_key(task.rule) for task in state.tasks}
        stage = get_stage(setting.kind, state.result) if is_on_route else ''
        keys = {(setting.name, setting.group, task.rule, state.when, stage) for task in state.tasks}
        if keys <= self.tried_on_route if is_on_route else tasks <= self.seen_tasks:
            return
        self.n_states += 1
        self.tried_on_route |= keys
        self.seen_tasks |= tasks
        new_tasks = {(task, state.when) for task in tasks} - self.tried_in_detail
        self.tried_in_detail |= new_tasks
        facts = setting.list_facts(state.record)
        for event, chosen in setting.list_tries(state.record, history):
            is_detail = set(chosen) - DECISIONS or (setting.kind == 'process' and event in IN_EVERY_PROCESS)
            is_tried_anyway = event in facts or 'warning-lifted' in chosen
            if not is_tried_anyway and (new_tasks or not is_detail):
                self.note_endings(state, event, chosen)
        if new_tasks:
            self.try_facts(state, facts)

    def run(self, kind):
        for setting, its_routes in list_settings(kind):
            for entries, instead in its_routes:
                for history in setting.follow(entries, instead):
                    self.try_state(setting, history, True)
        while self.waiting:
            # The state with the most new tasks goes first, so that few are needed.
            setting, history, tasks = max(self.waiting, key=lambda one: (len(one[2] - self.seen_tasks), -len(one[1])))
            self.try_state(setting, history, False)
            self.seen_tasks |= tasks
            self.waiting = [one for one in self.waiting if one[2] - self.seen_tasks]

    def list_pairs(self):
        """Leaves out an entry with a value if the event does the same without it."""
        def adds_nothing(pair):
            plain = self.examples.get(pair._replace(entry=pair.entry.split(':')[0]))
            return ':' in pair.entry and plain is not None and plain.is_named <= self.examples[pair].is_named

        return {pair: example for pair, example in sorted(self.examples.items()) if not adds_nothing(pair)}


def list_settings(kind):
    """Yields each setting with its routes."""
    for area, day in [routes.TODAY] if kind == 'concern' else routes.PLACES:
        setting = Setting(kind, area, day)
        if kind != 'process':
            yield setting, {'incident': routes.INCIDENTS, 'dispute': routes.DISPUTES, 'concern': routes.CONCERNS}[kind]
            continue
        for name in list_choices(setting.area.create(kind).describe('opened')['properties']['process']):
            yield Setting(kind, area, day, name), [(f'opened process={name}', {})]
    if kind == 'concern':
        yield Setting(kind, *routes.AUTUMN), routes.AUTUMN_CONCERNS

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Plays a history of a child's case, and says what a user would see.

A history is a list of moves. Most are an event and its fields, such as `facts neglect id=r1`. A field with no value is
"yes", an underscore in a value is a space, and lists have commas. The other moves are:

    wait DAYS            lets time pass
    tick [STEP]          ticks that step, or every task that only needs a tick and is not a manager's
    reopen               brings back everything in `ended_undone`
    correct ID FIELDS    corrects an entry
    retract ID           retracts one
    move COUNCIL         transfers the record
    stored-by-1.15       gives the closures so far a field that version 1.15 stored
    saved-in-a-file      removes the times at which the entries so far were recorded
    typed-late           makes the entries so far old, by giving them a time of entry that is four months from now
"""
import copy
import functools
import json
import re
from datetime import datetime, timedelta
from typing import NamedTuple

import safeguard

START = datetime(2025, 3, 3, 9)
LISTS = ('covers', 'indicators', 'not-held', 'signs')
URGENCIES = {'now': 3, 'today': 2}
WARNINGS = {'not-first': 2, 'victim-only': 1}


class Task(NamedTuple):
    id: str
    act: str
    urgency: str
    due: str
    is_overdue: bool
    started_by: str

    @property
    def step(self):
        return self.id.partition('@')[0]

    @property
    def rank(self):
        return max(URGENCIES.get(self.urgency, 1), 2 * self.is_overdue)


class View(NamedTuple):
    status: str
    urgency: str
    family: str
    danger: bool
    tasks: list

    @property
    def warning(self):
        return WARNINGS.get(self.family, 0)

    @property
    def is_urgent(self):
        return self.urgency in URGENCIES

    @property
    def steps(self):
        return {task.step for task in self.tasks}

    @property
    def ids(self):
        return {task.id for task in self.tasks}


class MovingArea(safeguard.Area):
    """Opening an area for each time would take most of the run."""
    now = START

    def _now(self):
        return f',"now":"{self.now.isoformat()}"'


@functools.cache
def open_area(council, packs):
    return MovingArea(council, packs=packs)


def parse_fields(words):
    pairs = (word.partition('=') for word in words)
    return {name: value.split(',') if name in LISTS else value.replace('_', ' ') or 'yes' for name, _, value in pairs}


class Case:
    """The case after some moves. `then` gives a new case, and leaves this one as it is."""

    def __init__(self, council='kent', packs=()):
        self.packs, self.now, self.moves, self.before = packs, START, (), None
        self.record = open_area(council, packs).create('concern', 'c')

    def then(self, *moves):
        """Each argument can be several moves, with semicolons between them."""
        case = self
        for move in filter(None, (part.strip() for text in moves for part in text.split(';'))):
            case, before = copy.copy(case), case
            for cached in ('result', 'view'):
                vars(case).pop(cached, None)
            case.before, case.moves = before, (*before.moves, move)
            case.now += timedelta(minutes=1)
            case.apply(*move.split())
        return case

    def apply(self, name, *words):
        steps = self.before.list_steps(name, words)
        MovingArea.now = self.now = self.now + timedelta(days=int(words[0]) if name == 'wait' else 0)
        text = self.record.to_json()
        if name == 'stored-by-1.15':
            text = re.sub(r',"approval-offered":[^,}]+', '', text)
            text = re.sub(r'"type":"(case-closed|no-further-action)"', r'\g<0>,"approval-offered":true', text)
        elif name == 'saved-in-a-file':
            text = re.sub(r',"recorded":[^,}]+', '', text)
        elif name == 'typed-late':
            text = re.sub(r'"recorded":[^,}]+', f'"recorded":"{self.now + timedelta(days=122):%FT%T}Z"', text)
        self.record = self.record.area.load(text)
        if name in ('tick', 'reopen'):
            for step in steps:
                self.record.add('step-done' if name == 'tick' else 'step-reopened', step=step)
        elif name in ('correct', 'retract'):
            getattr(self.record, name)(words[0], 'Entered wrongly', parse_fields(words[1:]))
        elif name == 'move':
            self.record = open_area(words[0], self.packs).transfer(self.record)
        elif name not in ('wait', 'stored-by-1.15', 'saved-in-a-file', 'typed-late'):
            fields = parse_fields(words)
            # An earlier release may not have this field.
            if 'covers' in fields and 'covers' not in describe(name)['properties']:
                del fields['covers']
            self.record.add(name, fields)

    def list_steps(self, name, words):
        if name == 'reopen':
            return [item.id for item in self.result.ended_undone]
        if name != 'tick':
            return []
        return [task.id for task in self.view.tasks
                if (task.step in words if words else task.act == 'step-done' and not task.id.startswith('manager'))]

    @functools.cached_property
    def result(self):
        MovingArea.now = self.now
        return self.record.evaluate()

    @functools.cached_property
    def view(self):
        summary = self.result.summary
        tasks = [Task(item.id, item.act, str(item.urgency), str(item.due or ''), item.state == 'overdue',
                      item.started_by) for item in self.result.checklist if item.state in ('due', 'overdue')]
        return View(str(self.result.status), str(summary.urgency), str(summary.tell_family), summary.danger, tasks)

    @property
    def ended(self):
        return sorted({item.id.partition('@')[0] for item in self.result.ended_undone})

    @property
    def offers(self):
        return sorted({step.act for step in self.result.next_steps})

    @property
    def last_id(self):
        return json.loads(self.record.to_json())['events'][-1]['id']

    def stages(self):
        """The case after each move."""
        return [*self.before.stages(), self] if self.before else []

    def __str__(self):
        return '; '.join(self.moves)


@functools.cache
def describe(event):
    return Case().record.describe(event)


def play(*moves):
    return Case().then(*moves)

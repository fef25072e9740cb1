# SPDX-License-Identifier: LGPL-2.1-or-later
"""What people read about one record on one day, and records that another agency keeps."""
import functools
import json
from datetime import datetime, timedelta

import safeguard
from history import OPEN, History, MovingArea, Setting, area_of, door_of
from user import do_item

CALM_ROWS = ('no-date', 'suggested', 'due', 'later', 'information')


def day_of(due):
    return due.date() if isinstance(due, datetime) else due


def say_day(day):
    return f'{day.day} {day:%b}'


def is_pressing(row):
    return row['state'] not in CALM_ROWS


class Reading:
    def __init__(self, history, day=None):
        self.history = history.later((day - history.today).days) if day else history
        self.today = self.history.today
        self.summary = self.history.result.summary
        self.text = ' '.join(self.history.text.split())
        self.items = {item.id: item for item in self.history.result.checklist}
        self.shown = {step.checklist_id for step in self.summary.shown_steps}

    def __str__(self):
        return f'{self.history}\n{self.history.text}'

    @functools.cached_property
    def rows(self):
        MovingArea.today = self.today
        return area_of(self.history.setting).list_due([json.loads(self.history.stored)], self.history.now)

    @functools.cached_property
    def year(self):
        return safeguard.Year(self.history.stored.encode(), on=str(self.today), door=door_of(self.history.setting))

    def is_awaited(self, item):
        return self.history.kind == 'concern' and item.state == 'later' and item.act is not None


def do_own_work(history):
    """A keeper who works well does at once whatever a new entry asks of them."""
    tried = set()
    while item := next((item for item in history.result.checklist
                        if item.state in OPEN and item.id not in tried and item.act == 'step-done'), None):
        tried.add(item.id)
        history = do_item(history, item)
    return history


def keep_record(keeper, age, start, entries, until):
    """Returns the history after each day's entries.

    An entry is its number of days after `start`, its event and its fields. With `late=N`, it is typed N days later.
    """
    typed = []
    for entry in f'0 facts record-keeper={keeper} age={age}; {entries}'.split('; '):
        day, act, *words = entry.split()
        fields = dict(word.split('=') for word in words)
        at = start + timedelta(int(day))
        typed.append((at + timedelta(int(fields.pop('late', 0))), act, {**fields, 'at': str(at)}))
    typed[0] = (typed[1][0], *typed[0][1:])
    typed = sorted((entry for entry in typed if entry[0] <= until), key=lambda entry: entry[0])
    history, seen = History(Setting('leeds'), 'concern', typed[0][0]), []
    for number, (entered, act, fields) in enumerate(typed):
        history = history.later((entered - history.today).days).add(act, fields)
        if number + 1 == len(typed) or typed[number + 1][0] > entered:
            seen.append(history := do_own_work(history))
    return seen

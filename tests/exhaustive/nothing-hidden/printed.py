# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reads a summary as a person would, and finds the tasks that it names."""
import os
import pathlib
import re
import subprocess
from datetime import datetime

from history import OPEN


def flatten(text):
    return ' '.join(re.sub(r'\[\d+\] |^!!! ', '', text, flags=re.M).split())


def say_day(day):
    return f'{day.day} {day:%b}'


def day_of(due):
    return due.date() if isinstance(due, datetime) else due


def line_of(kind, item):
    """Tasks with the same answer may share a line: a step that began twice, or one step for several agencies."""
    if kind == 'concern':
        return item.id.partition('@')[0]
    if item.act in ('information-received', 'returns-complete'):
        return 'returns'
    if item.id.startswith('hold-explained/'):
        return 'hold-explained'
    if item.act == 'partner-signed-off' or (kind == 'audit' and not item.act.startswith('action')):
        return item.act
    return item.id


class State:
    """A record on one date. Its views are the library's text, the steps that the web app draws, and the command."""

    def __init__(self, history):
        self.history, self.kind, self.today = history, history.kind, history.today
        result = history.result
        self.summary, self.steps = result.summary, list(result.summary.steps)
        self.items = {item.id: item for item in result.checklist}
        self.open = [item for item in self.items.values() if item.state in OPEN]
        self.deadlines = [item for item in self.open if item.due and not item.suggested]
        self.shown = list(self.summary.shown_steps)
        self.views = {
            'text': str(self.summary),
            'shown_steps': '\n'.join([self.summary.headline, *(f'{step.act} {step.by}' for step in self.shown),
                                      *self.summary.notices])}

    def run_command(self, folder):
        path = pathlib.Path(folder, 'record.json')
        path.write_text(self.history.stored)
        self.views['command'] = subprocess.run(
            [os.environ['SAFEGUARD'], 'show', path, '--at', self.history.now], env={**os.environ, 'COLUMNS': '100'},
            capture_output=True, text=True, stdin=subprocess.DEVNULL, check=True).stdout

    def line(self, id_):
        return line_of(self.kind, self.items[id_]) if id_ in self.items else id_

    def printed(self, view):
        """The steps in this view. The headline can stand for the first."""
        text, found = flatten(self.views[view]), []
        for n, step in enumerate(self.steps):
            act = flatten(step.act)
            if n == 0 or (act in text and text.count(act) > sum(flatten(other.act) == act for other in found[1:])):
                found.append(step)
        return found

    def named(self, view):
        return {self.line(step.checklist_id) for step in self.printed(view)}

    def is_in_headline(self, item):
        headline = self.summary.headline.lower()
        words = set(re.findall(r'[a-z]{5,}', item.to_do_label.lower()))
        return (say_day(day_of(item.due)).lower() in headline
                and 2 * sum(word in headline for word in words) > len(words))

    def is_dated(self, item, view):
        text = flatten(self.views[view])

        def gives_date(step):
            return (say_day(day_of(item.due)) in text or (step.by and flatten(step.by) in text)
                    or (step is self.steps[0] and re.search(r'\b(now|today|overdue)\b', self.summary.headline, re.I)))

        return self.is_in_headline(item) or any(
            self.line(step.checklist_id) == self.line(item.id) and gives_date(step) for step in self.printed(view))

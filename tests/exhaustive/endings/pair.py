# SPDX-License-Identifier: LGPL-2.1-or-later
"""Describes two things in one record, and finds out whether an answer about one of them clears the other.

A record with only the other one shows which tasks and warnings that one brings. They must all survive the answer, with
no later deadline, unless the result says that they ended.
"""
import dataclasses
import datetime
import functools
import json
import re
import typing

from safeguard import Area, Error

START = datetime.date(2026, 10, 5)
# Days from START.
BASE, FIRST, BETWEEN, SECOND, END = range(5)
NO_DEADLINE = datetime.date.max

FOR_FIRST, FOR_SECOND = 'for the first', 'for the second'
IN_TURN = 'in turn'  # The first is answered before the second begins.
TYPED_LATE = 'typed late'  # The same, but the answer is entered last.
EVERY_ORDER = FOR_FIRST, FOR_SECOND, IN_TURN, TYPED_LATE
NOT_LATE, NOT_SECOND, ONE_AFTER_ANOTHER = EVERY_ORDER[:3], (FOR_FIRST, IN_TURN, TYPED_LATE), (IN_TURN, TYPED_LATE)

WARNINGS = {'payments-may-pay-commitment', 'payment-matches-commitment', 'reviewer-not-checked'}
NO_EFFECT = {'act-after-closure', 'act-repeated'}
# The same work has another id once the record has a history.
LATER_IDS = {'refer': 'update-social-worker', 'weigh-harm': 'update-social-worker', 'check-danger': 'check-for-danger',
             'notification-sent': 'further-child',
             'secretary-of-state-and-ofsted-notified': 'notify-looked-after-death'}


class Entry(typing.NamedTuple):
    """In a value, $ID is the id of the first entry about this thing, and $1 and $2 are its own words."""
    event: str
    fields: dict


class Tick(typing.NamedTuple):
    """Ticks this thing's own task."""
    rule: str


class Step(typing.NamedTuple):
    """The entries of one day. Their ids start with `thing`, and then `suffix`."""
    day: int
    thing: str
    entries: typing.Sequence
    words: typing.Sequence = ()
    suffix: str = ''


class Outcome(typing.NamedTuple):
    """The verdict is kept, both, said, rejected, wrong or empty. An empty row has no work to lose, so tests nothing."""
    verdict: str
    detail: object = None


class Answer:
    """`both` is the reason why it may really answer both things. It never answers one that began after it."""

    def __init__(self, name, *entries, both=None):
        self.name, self.entries, self.both = name, entries, both


def entry(event, **fields):
    return Entry(event, {name.strip('_').replace('_', '-'): value for name, value in fields.items()})


def as_entry(given):
    return Entry(given, {}) if isinstance(given, str) else given


@functools.cache
def open_area(name):
    return Area.open(name, now='2027-12-31')


def evaluate(record, day):
    return record.evaluate(f'{START + datetime.timedelta(day)}T19:00')


def get_rule(item):
    return re.sub(r'[@/].*', '', item.id)


def list_open(result):
    return [item for item in result.checklist if item.state in ('due', 'overdue')]


def make_tick(result, step, rule):
    tasks = [item for item in list_open(result) if get_rule(item) == rule]
    own = [item for item in tasks if (item.started_by or '').startswith(step.thing)
           or (step.words and step.words[0].lower() in item.id)]
    return entry('step-done', step=(own or tasks)[0].id)


def fill(fields, step):
    text = json.dumps(fields).replace('$ID', f'{step.thing}0')
    for place, word in enumerate(step.words, 1):
        text = text.replace(f'"${place}"', json.dumps(word)).replace(f'${place}', str(word))
    return json.loads(text)


def play(kind, area, steps, day=END):
    record = open_area(area).create(kind)
    for step in steps:
        for place, given in enumerate(step.entries):
            is_tick = isinstance(given, Tick)
            event, fields = make_tick(evaluate(record, day), step, given.rule) if is_tick else as_entry(given)
            record.add(event, {'at': str(START + datetime.timedelta(step.day)), **fill(fields, step),
                               'id': f'{step.thing}{step.suffix}{place}'})
    return evaluate(record, day)


def list_work(result):
    """From each task and warning to its deadline."""
    work = {f'warning {finding.code}': NO_DEADLINE for finding in result.findings if finding.code in WARNINGS}
    for item in list_open(result):
        key = get_rule(item) + (f' ({item.subject})' if item.subject and item.act != 'note-reviewed' else '')
        due = datetime.date.fromisoformat(item.due_text[:10]) if item.due_text and not item.suggested else NO_DEADLINE
        work[key] = min(work.get(key, NO_DEADLINE), due)
    if result.summary.danger:
        work['warning of danger'] = NO_DEADLINE
    if result.summary.tell_family in ('not-first', 'victim-only'):
        work['warning about the family'] = NO_DEADLINE
    return work


def list_lost(work, result):
    left, open_rules = list_work(result), set(map(get_rule, list_open(result)))
    explained = set(map(get_rule, result.ended_undone)) | {old for old, new in LATER_IDS.items() if new in open_rules}
    return [key for key, due in work.items()
            if (key not in left or left[key] > due) and key.partition(' (')[0] not in explained]


@dataclasses.dataclass
class Pair:
    """`opens` makes each of the two things after the entries in `base`, unless `second` makes the second one.

    `tasks` is a pattern for a thing's own work. The default is any work that the base does not have."""
    kind: str
    name: str
    base: list
    opens: list
    answers: list
    words: tuple = ((), ())
    second: list = None
    area: str = 'rutland'
    day: int = END
    orders: tuple = EVERY_ORDER
    tasks: str = None

    def list_events(self):
        entries = [*self.opens, *(self.second or ()), *(one for answer in self.answers for one in answer.entries)]
        return {'step-done' if isinstance(one, Tick) else as_entry(one).event for one in entries}

    def play(self, *steps):
        return play(self.kind, self.area, [Step(BASE, 'z', self.base), *steps], self.day)

    def list_own_work(self, step, usual):
        return {key: due for key, due in list_work(self.play(step)).items()
                if (re.match(self.tasks, key) if self.tasks else key not in usual)}

    def run(self):
        """Yields the name and outcome of each answer in each order."""
        first = Step(FIRST, 'a', self.opens, self.words[0])
        second = Step(SECOND, 'b', self.opens if self.second is None else self.second, self.words[1])
        usual = list_work(self.play())
        for order in self.orders:
            answered, other = (second, first) if order == FOR_SECOND else (first, second)
            work = self.list_own_work(other, usual)
            day = BETWEEN if order in ONE_AFTER_ANOTHER else END
            for answer in self.answers:
                ending = Step(day, answered.thing, answer.entries, answered.words, '-')
                steps = (first, ending, second) if order == IN_TURN else (first, second, ending)
                yield f'{self.kind}, {self.name}: {answer.name}, {order}', self.judge(steps, work, answer, order)

    def judge(self, steps, work, answer, order):
        if not work:
            return Outcome('empty')
        try:
            result = self.play(*steps)
        except Error as error:
            return Outcome('rejected', error.message)
        lost = list_lost(work, result)
        if not lost:
            return Outcome('kept')
        if order in ONE_AFTER_ANOTHER:
            return Outcome('said' if NO_EFFECT & {finding.code for finding in result.findings} else 'wrong', lost)
        return Outcome('both' if answer.both else 'wrong', lost)


@dataclasses.dataclass
class History:
    """Two things that no Pair can describe. A task for the event `act` must stay open, or any task if that is None."""
    kind: str
    name: str
    steps: list
    act: str = None
    area: str = 'rutland'

    def list_events(self):
        return {as_entry(one).event for step in self.steps[1:] for one in step.entries}

    def run(self):
        yield f'{self.kind}, {self.name}', self.judge()

    def judge(self):
        try:
            tasks = list_open(play(self.kind, self.area, self.steps))
        except Error as error:
            return Outcome('rejected', error.message)
        is_kept = any(self.act in (None, item.act) for item in tasks)
        return Outcome('kept' if is_kept else 'wrong', [item.id for item in tasks])

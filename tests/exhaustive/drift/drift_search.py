# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reaches as many open tasks as it can, leaves each alone for a year, and notes whether the team's list presses it.

A task is tried in several circumstances, and its calmest is the one that counts. This does not look for a task that
comes too late, or for one that a run of entries keeps putting off.
"""
import collections
import datetime
import json
import random
import re

import history as walked
import routes
import setting as endings
import user
from safeguard import Error

PLACES = [('rutland', '2026-02-02'), ('stockport', '2019-10-07'), ('cheshire-west-and-chester', '2019-10-07'),
          ('salford', '2022-10-03')]
WAITS = (7, 31, 94, 184, 367)
PRESSING = {'danger', 'urgent', 'overdue', 'today'}
DELAY, NO_TASK = 'manager-review/delay', '(no task)'
MAIN_KEEPERS = ('social-worker', 'safeguarding-lead', 'none')
WALKS = {'meeting': 10, 'fund': 8, 'audit': 8, 'partnership': 5, 'risk': 8, 'incident': 3, 'dispute': 5}
MAX_OTHER_TASKS = 30

# From the loudest to the calmest. With RECORD, the list draws attention to the record once all other work is done.
PRESSED, RECORD, CALM = range(3)
Row = collections.namedtuple('Row', 'kind task keeper')

ACCEPTED = 'facts age=9 significant-welfare-concern; referral-received; referral-decided'
ENQUIRY = 'facts age=9 abuse; referral-received; referral-decided; strategy-discussion'
CARE = 'facts age=9; became-looked-after'
# Every event is tried at the end of these, and every fact and indicator at the end of the first two.
BASES = ['facts age=9', ACCEPTED, ENQUIRY, 'facts age=9 abuse; referral-sent',
         'facts age=9 additional-need; early-help-began', f'{ACCEPTED}; assessment-completed; child-in-need-plan-began',
         f'{ENQUIRY}; section-47-enquiry-completed conference=yes; assessment-completed; '
         'initial-conference-held plan=yes', 'facts age=16; became-looked-after']
CONCERNS = [
    *BASES, *(re.sub(r' record-keeper=\S+', '', entries) for entries, _ in routes.CONCERNS),
    f'{ACCEPTED}; child-seen; assessment-completed; early-help-began',
    f'{ENQUIRY}; child-seen; assessment-completed; initial-conference-held plan=yes; core-group-held; '
    'strategy-discussion',
    f'{CARE} placement-type=temporary-carer', f'{CARE} placement-type=parent-before-assessment',
    f'{CARE} placement-type=parent-interim-order; care-order-made final=yes', f'{CARE}; strategy-discussion',
    f'{CARE}; looked-after-review-held; ceased-to-be-looked-after',
    'facts date-of-birth={almost-18} neglect; referral-received; assessment-completed; child-in-need-plan-began',
    'facts date-of-birth={almost-18}; became-looked-after',
    'facts unborn-child expected-birth={in-4-months} significant-harm; referral-received; strategy-discussion']


def get_rule(task_id):
    """A task's id, without its entry, date, year, agency or action."""
    rule = re.sub(r'/\d{4}-\d\d(-\d\d)?|/e\d+|/w\d+|/\d+\b', '', endings.get_rule(task_id))
    return rule if rule.startswith(('manager-review', 'assessment', 'immediate', 'duty')) else rule.split('/')[0]


def list_open(result):
    return [item for item in result.checklist if item.state in walked.OPEN]


def find_stage(result):
    stage = getattr(result.review or result.dispute, 'stage', None)
    last = (json.loads(result.to_brief_json()).get('stages') or [stage or result.status])[-1]
    return last['id'] if isinstance(last, dict) else str(last)


class Setting(endings.Setting):
    """Its entries are typed soon after they happen, and the first names the keeper."""

    def __init__(self, kind, area, day, process=None, keeper='-'):
        self.kind, self.group, self.keeper, self.forms = kind, process or kind, keeper, {}
        self.first_day, self.name = datetime.date.fromisoformat(day), area
        self.area = walked.area_of(walked.Setting(area))
        walked.MovingArea.today = self.first_day

    def get_day(self, place):
        walked.MovingArea.today = self.first_day + datetime.timedelta(place // endings.ENTRIES_PER_DAY)
        return str(walked.MovingArea.today)

    def extend(self, record, history, event, chosen):
        if event == 'action-agreed':  # A history can be replayed in another year.
            chosen = {name: value for name, value in chosen.items() if name != 'due'}
        if not history and self.keeper not in ('-', 'none'):
            chosen = {**chosen, 'record-keeper': self.keeper}
        return super().extend(record, history, event, chosen)

    def replay(self, history):
        """The same history with this keeper, without any entry that is now rejected."""
        record, done = self.area.create(self.kind), []
        for event, fields in history:
            chosen = {name: value for name, value in fields.items() if name != 'record-keeper'}
            done = self.extend(record, done, event, chosen) or done
        return record, done

    def fill_dates(self, entries):
        for name, days in ('{almost-18}', 60 - 6574), ('{in-4-months}', 120):
            entries = entries.replace(name, str(self.first_day + datetime.timedelta(days)))
        return entries

    def evaluate(self, stored, day):
        walked.MovingArea.today = day
        return self.area.load(stored).evaluate()

    def list_rows(self, stored, day):
        """The task and state of each row in the team's list."""
        return [(get_rule(row['checklist_id'] or ''), row['state'])
                for row in self.area.list_due([stored], at=f'{day}T{walked.TIME_NOW}')]

    def list_signs(self, record, _history):
        yield from (('facts', {name: 'yes'}) for name in self.list_facts(record))
        for name in endings.list_choices(record.describe('observed')['properties']['indicators']['items']):
            yield 'observed', {'indicators': [name]}

    def try_task(self, stored, day, task):
        """Yields the record after each way of doing the task."""
        for entries in endings.list_entries_for(task, {}), [('step-done', {'step': task.id})]:
            record = self.area.load(stored)
            try:
                for event, fields in entries:
                    record.add(event, self.fill(record, [], event, fields), at=str(day))
            except Error:
                continue
            yield record

    def do_other_work(self, stored, day, rule):
        """Does the other tasks on that day, as far as that leaves this one open."""
        tasks, tries = list_open(self.evaluate(stored, day)), collections.Counter()
        own = {task.id for task in tasks if get_rule(task.id) == rule}
        for _ in range(MAX_OTHER_TASKS):
            other = next((task for task in tasks if get_rule(task.id) not in (rule, DELAY)
                          and tries[get_rule(task.id)] < (1 if self.kind == 'concern' else 3)), None)
            if other is None:
                break
            tries[get_rule(other.id)] += 1
            for record in self.try_task(stored, day, other):
                after = list_open(record.evaluate())
                if own & {task.id for task in after}:
                    stored, tasks = record.to_json(), after
                    break
        return stored

    def is_pressed(self, stored, day, rule):
        """A review of a delay names only one task. It is this task's if it stays when the other work is done."""
        pressed = {task for task, state in self.list_rows(stored, day) if state in PRESSING}
        if rule in pressed or DELAY not in pressed:
            return rule in pressed
        alone = self.evaluate(self.do_other_work(stored, day, rule), day)
        return any(get_rule(task.id) == DELAY for task in list_open(alone))

    def comes_to_attention(self, stored, today):
        """Whether the list comes to press anything in the record, or gains a row that asks someone to check it."""
        checks = [state for _, state in self.list_rows(stored, today)].count('check')
        later = ([state for _, state in self.list_rows(stored, today + datetime.timedelta(days))] for days in WAITS)
        return any(states.count('check') > checks or PRESSING & set(states) for states in later)


class Search:
    def __init__(self):
        self.rows, self.tried, self.known = {}, set(), collections.defaultdict(set)

    def keep(self, setting, group, task, loudness):
        row = Row(group if group == setting.kind else f'process {group}', task, setting.keeper)
        self.rows[row] = max(self.rows.get(row, PRESSED), loudness)

    def try_state(self, setting, record, today):
        """Returns whether the record has a task in new circumstances."""
        walked.MovingArea.today = today
        result, stored, where = record.evaluate(), record.to_json(), (setting.name, setting.keeper)
        keys = {(*where, *setting.get_key(get_rule(task.id)), str(task.urgency) in ('now', 'today'),
                 task.state == 'overdue', bool(task.due), task.suggested) for task in list_open(result)}
        if not keys and result.status != 'closed':
            keys = {(*where, setting.group, f'{NO_TASK} {find_stage(result)}')}
        new = {key[2:4] for key in keys - self.tried}
        self.tried |= keys
        if new:
            self.known[setting.keeper] |= {rule for _, rule in new}
            self.wait(setting, stored, today, new)
        return bool(new)

    def wait(self, setting, stored, today, tasks):
        days = [today + datetime.timedelta(days) for days in WAITS]
        open_rules = {day: {get_rule(task.id) for task in list_open(setting.evaluate(stored, day))} for day in days}
        for group, rule in sorted(tasks):
            if rule.startswith(NO_TASK):
                self.keep(setting, group, rule, PRESSED if setting.comes_to_attention(stored, today) else CALM)
            elif rule not in open_rules[days[-1]]:
                self.keep(setting, group, f'{rule} (goes)', CALM)
            elif any(setting.is_pressed(stored, day, rule) for day in reversed(days)):
                self.keep(setting, group, rule, PRESSED)
            else:
                alone = setting.do_other_work(stored, today, rule)
                self.keep(setting, group, rule, RECORD if setting.comes_to_attention(alone, today) else CALM)
        # Time alone can open a task.
        later = next((day for day in days if open_rules[day] - self.known[setting.keeper] - {DELAY}), None)
        if later and (today - setting.first_day).days < 300:
            walked.MovingArea.today = later
            self.try_state(setting, setting.area.load(stored), later)

    def try_history(self, setting, history):
        record, history = setting.replay(history)
        return self.try_state(setting, record, datetime.date.fromisoformat(setting.get_day(len(history))))

    def follow(self, setting, entries, instead):
        """Returns the histories that had something new."""
        return [history for history in setting.follow(setting.fill_dates(entries), instead)
                if self.try_history(setting, history)]

    def branch(self, setting, history, list_tries):
        record, history = setting.replay(history)
        stored, found = record.to_json(), []
        for event, fields in list_tries(record, history):
            record = setting.area.load(stored)
            longer = setting.extend(record, history, event, fields)
            if longer and self.try_state(setting, record, walked.MovingArea.today):
                found.append(longer)
        return found

    def find_concerns(self, keeper):
        setting = Setting('concern', *PLACES[0], keeper=keeper)
        for entries in CONCERNS:
            yield from self.follow(setting, entries, {})
        for number, base in enumerate(BASES):
            *_, history = setting.follow(base, None)
            yield from self.branch(setting, history, setting.list_tries)
            if number < 2 and keeper != 'none':
                yield from self.branch(setting, history, setting.list_signs)

    def run_concerns(self):
        """Finds the tasks with a few keepers, and then tries them with every keeper and in every area."""
        histories = {json.dumps([(event, {**fields, 'record-keeper': ''}) for event, fields in history]): history
                     for keeper in MAIN_KEEPERS for history in self.find_concerns(keeper)}
        form = Setting('concern', *PLACES[0]).area.create('concern').describe('facts')
        every_keeper = *endings.list_choices(form['properties']['record-keeper']), 'none'
        for place in PLACES:
            for keeper in every_keeper if place == PLACES[0] else MAIN_KEEPERS:
                setting = Setting('concern', *place, keeper=keeper)
                for history in histories.values():
                    if place == PLACES[0] or not {'date-of-birth', 'expected-birth'} & history[0][1].keys():
                        self.try_history(setting, history)

    def run(self, kind):
        if kind == 'concern':
            return self.run_concerns()
        for place in PLACES:
            setting = Setting(kind, *place)
            if kind == 'process':
                for name in endings.list_choices(setting.area.create(kind).describe('opened')['properties']['process']):
                    self.follow(Setting(kind, *place, name), f'opened process={name}', {})
            for entries, instead in {'incident': routes.INCIDENTS, 'dispute': routes.DISPUTES}.get(kind, ()):
                self.follow(setting, entries, instead)
            for seed in range(WALKS.get(kind, 0)):
                rng = random.Random(f'{kind} {seed}')
                for one in user.walk(walked.Setting(place[0], setting.first_day), kind, rng):
                    self.try_state(setting, one.record, one.today)

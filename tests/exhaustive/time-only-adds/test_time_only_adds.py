# SPDX-License-Identifier: LGPL-2.1-or-later
"""Time alone takes no work out of a summary, a list or a year, and none of them gives an all-clear beside late work.

Nothing is added to a seeded history. It is read before a due date, on the day after it, and weeks or months later.
The histories are invented, and the excuses are model-labelled. Give SEED in the environment to try other histories.
"""
import functools
import os
import random
import re
import unittest
from datetime import date, timedelta
from itertools import islice

from history import KINDS, OPEN, History, Setting
from readings import Reading, day_of, say_day
from user import walk

SEED = os.environ.get('SEED', '1')
AREAS = ('leeds', 'stockport', 'salford', 'cheshire-west-and-chester', 'kent', 'rutland')
KEEPERS = ('social-worker', 'safeguarding-lead', 'teacher', 'nurse', 'police-officer', 'professional', 'parent', None)
ALL_CLEAR = re.compile(r'nothing (more |else )?(is|was|needs) (due|open|overdue|attention)'
                       r'|no (actions?|tasks?) (is|are) (due|overdue)', re.I)
COUNTS_THE_REST = re.compile(r'\d+ (other|open) items? (is|are|has|have) (overdue|no due date)')

REFERRED = ['referral-sent', 'referral-decided']
ENQUIRY = [*REFERRED, ('strategy-discussion', {'enquiry': 'yes'})]
PLAN = [*ENQUIRY, ('section-47-enquiry-completed', {'conference': 'yes'}), ('initial-conference-held', {'plan': 'yes'})]
PATHS = [['referral-sent'], REFERRED, [*REFERRED, 'assessment-started'], ENQUIRY, PLAN[:-1], PLAN,
         [*PLAN, 'core-group-held', 'review-conference-held'], ['became-looked-after'],
         ['became-looked-after', 'looked-after-child-visited', 'looked-after-review-held'],
         ['went-missing', *REFERRED, 'child-found-or-returned'], ['private-fostering-notified'],
         ['taken-into-police-protection', 'referral-sent'],
         [*REFERRED, 'assessment-completed', 'child-in-need-plan-began']]


def step_of(id_):
    return re.sub(r'@.*|/(A?\d|R\d|w\d+).*', '', id_ or '')


def list_kept_cases():
    rng = random.Random(f'{SEED} keepers')
    for keeper in KEEPERS:
        for path in PATHS:
            history = History(Setting(rng.choice(AREAS)), 'concern', date(2026, 9, 1) + timedelta(rng.randrange(90)))
            history = history.add('facts',
                                  {'age': rng.choice((3, 9, 14)), **({'record-keeper': keeper} if keeper else {})})
            for entry in path:
                act, fields = (entry, {}) if isinstance(entry, str) else entry
                act = 'referral-received' if (act, keeper) == ('referral-sent', 'social-worker') else act
                history = history.later(rng.choice((0, 1))).add(act, fields)
            yield history


def list_walked(kind):
    for area in AREAS:
        rng = random.Random(f'{SEED} {kind} {area}')
        seen = [history for history in walk(Setting(area), kind, rng) if history.entries and history.council == area]
        yield from rng.sample(seen, min(2, len(seen)))
        yield from islice((history for history in seen if list_dated(Reading(history))), 1)


def list_dated(reading):
    return [item for item in reading.items.values() if item.due and item.state in (*OPEN, 'later')
            and day_of(item.due) >= reading.today]


def has_ended_by_itself(now, after):
    """A power or an age limit has expired, or a forecast waits for an earlier step that is still open."""
    if now.state not in (*OPEN, 'later'):
        return now.ended_by is None and now.ended_because is not None
    return (now.state == 'later' and not after.is_awaited(now) and now.suggested
            and any(one.state in OPEN for one in after.items.values()))


def is_in_summary(item, after):
    now = after.items.get(item.id)
    if item.id in after.shown or say_day(day_of(item.due)) in after.text:
        return True
    if now is None:
        return False
    is_counted = bool(re.search(r'\d+ (more|other)', after.text)) and (
        after.is_awaited(now) and 'No news' in after.text
        or item.id in {step.checklist_id for step in after.summary.steps}
        or any(one.state in OPEN and one.id.endswith(item.id) for one in after.items.values()))
    shares_line = any(step_of(id_) == step_of(item.id)
                      or (id_ in after.items and after.items[id_].act == now.act != 'step-done')
                      for id_ in after.shown)
    return after.summary.danger or is_counted or shares_line


def is_in_list(item, reading):
    return any(row['checklist_id'] == item.id for row in reading.rows)


def is_in_year(item, reading):
    if reading.history.kind == 'concern':
        return False
    now = reading.items.get(item.id)
    item = now if now and now.due else item
    return any(day_of(item.due) in (row['due'], row.get('suggested')) or row['what'] == item.to_do_label.rstrip('.')
               for row in (*reading.year.table('late'), *reading.year.table('tasks')))


def has_unsettled_decision(reading):
    events = reading.history.events
    return (reading.history.kind == 'meeting' and any(event['type'] in ('decision', 'vote') for event in events)
            and not any(event.get('body') == 'child-protection-conference' for event in events)
            and any(item.state in OPEN and re.match('quorum|confirm|refer', item.id)
                    for item in reading.items.values()))


class TimeOnlyAddsTest(unittest.TestCase):
    def check_stays(self, before, after):
        for item in list_dated(before):
            now = after.items.get(item.id)
            if day_of(item.due) >= after.today or (now and has_ended_by_itself(now, after)):
                continue
            for view, was_shown, is_shown in (('summary', item.id in before.shown, is_in_summary),
                                              ('list', is_in_list(item, before), is_in_list),
                                              ('year', is_in_year(item, before), is_in_year)):
                if was_shown:
                    self.n_checked += 1
                    with self.subTest('late work has gone', view=view, item=item.id):
                        self.assertTrue(is_shown(item, after), str(after))

    def check_no_all_clear(self, reading):
        items = reading.items.values()
        said = {'summary': f'{reading.summary.headline} {reading.summary.short}'}
        if any(item.state == 'overdue' for item in items) or has_unsettled_decision(reading):
            said['list'] = reading.rows.headline
            if reading.history.kind != 'concern':
                said['year'] = reading.year.answer['summary']['headline']
        elif not any(reading.is_awaited(item) and item.due and not item.suggested and day_of(item.due) < reading.today
                     for item in items):
            return
        for view, text in said.items():
            self.n_checked += 1
            with self.subTest('a false all-clear', view=view):
                self.assertTrue(not ALL_CLEAR.search(text) or COUNTS_THE_REST.search(text), f'{text}\n{reading}')

    def check_waits_can_end(self, reading):
        """Each line that waits for social care has a form, and names its entry."""
        linked = {id_: step for step in reading.history.result.next_steps for id_ in step.checklist_ids}
        for step in reading.summary.steps:
            if step.act.startswith("Waiting for children's social care") and not reading.summary.danger:
                with self.subTest('no way to end a wait', item=step.checklist_id):
                    self.assertIn(step.checklist_id, linked, str(reading))
                    self.assertIn('When you hear, record', step.act, str(reading))

    def let_time_pass(self, histories):
        self.n_checked = 0
        for number, history in enumerate(histories):
            rng = random.Random(f'{SEED} {number}')
            read = functools.cache(functools.partial(Reading, history))
            dates = sorted({day_of(item.due) for item in list_dated(read(history.today))})
            far = history.today + timedelta(rng.choice((60, 200, 420)))
            days = {history.today, far}
            for day in rng.sample(dates, min(2, len(dates))):
                eve = max(history.today, day - timedelta(1))  # A timescale in hours can end before the day does.
                for later in day + timedelta(1), max(far, day + timedelta(30)):
                    self.check_stays(read(eve), read(later))
                    days.add(later)
            for day in sorted(days):
                self.check_no_all_clear(read(day))
                self.check_waits_can_end(read(day))
        self.assertGreater(self.n_checked, 0)

    def test_cases_with_every_keeper(self):
        self.let_time_pass(list_kept_cases())

    def test_every_kind_of_record(self):
        for kind in KINDS:
            with self.subTest(kind):
                self.let_time_pass(list_walked(kind))


if __name__ == '__main__':
    unittest.main()

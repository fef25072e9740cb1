# SPDX-License-Identifier: LGPL-2.1-or-later
"""No routine entry moves an incident's deadlines, or makes a late notification timely."""
import functools
import itertools
import json
import unittest
from datetime import date, timedelta

import safeguard

SUSPECTED, HARMED = 'abuse-or-neglect-known-or-suspected', 'child-seriously-harmed'
AWARE, NOTIFY, REFERRAL = 'authority-aware', 'notification-sent', 'referral-received'
OFSTED = 'secretary-of-state-and-ofsted-notified'
# Awareness that was added with no date, and so has the time of entry.
TICK = 'tick'
# Each area's day 0 is a Monday, so five working days end on day 7.
FIRST_DAYS = {'kent': date(2026, 3, 2), 'stockport': date(2019, 10, 7)}


def facts(day, *yes, no=(), **more):
    return day, 'facts', {**dict.fromkeys(yes, True), **dict.fromkeys(no, False), **more}


def safe(day):
    return [(day, 'immediate-action-done', {'action': action}) for action in ('strategy-discussion', 'other-children')]


def reviewed(day):
    return [(day, event) for event in ('rapid-review-convened', 'no-review-decided', 'rapid-review-sent')]


HARM = facts(0, HARMED, SUSPECTED, 'in-area', age=4)
START = [HARM, *safe(0)]


@functools.cache
def open_area(name, today):
    return safeguard.Area.open(name, now=f'{today}T18:00')


class Incident:
    """Each entry is a day, an event and any fields. It is entered on that day, unless it has `entered`."""

    def __init__(self, today, *entries, area='kent'):
        self.first = FIRST_DAYS[area]
        self.today = self.day(today)
        self.area = open_area(area, self.today)
        self.record = self.area.import_record('incident', [self.make_event(*entry) for entry in entries])

    def day(self, number):
        return self.first + timedelta(number)

    def make_event(self, day, event, fields=()):
        fields = dict(fields)
        recorded = f"{self.day(fields.pop('entered', day))}T12:00:00Z"
        return {'type': AWARE if event == TICK else event, 'at': recorded if event == TICK else str(self.day(day)),
                'recorded': recorded, **fields}

    @functools.cached_property
    def result(self):
        return self.record.evaluate()

    def task(self, act=NOTIFY):
        return next(item for item in self.result.checklist if item.act == act)

    def deadline(self, act=NOTIFY):
        return str(self.task(act).state), (self.task(act).due - self.first).days

    def clock(self, name='notify-panel'):
        return next(clock for clock in self.result.clocks if clock.id == name)

    @property
    def asks_for_date(self):
        return self.task(AWARE).state == 'due'

    @property
    def first_step(self):
        return self.result.summary.steps[0].checklist_id

    def count(self, figure):
        answer = safeguard.Door().answer({'safeguard-request': 1, 'verb': 'statistics', 'at': f'{self.today}T18:00',
                                          'inputs': [json.loads(self.record.to_json())]})
        return sum(holder[figure] for holder in answer['holders'] if holder['holder'] == 'local-authority')


class OverdueNotification(unittest.TestCase):
    def test_the_joint_response_is_still_needed_now(self):
        incident = Incident(8, (0, AWARE), facts(0, 'child-died', SUSPECTED, 'in-area', no=['looked-after'], age=1))
        self.assertEqual((incident.result.summary.urgency, incident.deadline()), ('now', ('overdue', 7)))
        self.assertIn('overdue', incident.result.summary.headline)

    def test_other_children_still_come_first(self):
        incident = Incident(8, (0, AWARE), HARM)
        self.assertEqual((incident.first_step, incident.deadline()),
                         ('immediate-action-done/other-children', ('overdue', 7)))


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Nothing changes before `next_change`, and something changes at it. Give seeds as arguments to try other walks."""
import json
import random
import sys
import tempfile
import unittest
from dataclasses import replace
from datetime import datetime, timedelta, timezone
from pathlib import Path

import safeguard
from history import DAY, KINDS
from walk import sample

SEEDS = [int(seed) for seed in sys.argv[1:]] or [1, 2]
TICK = timedelta(microseconds=1)
TRIAL = '''{safeguard-pack: 1, id: trial, overlays: rutland, title: Trial, in-force: {from: 2026-10-12, to: 2026-10-14},
  calendar: {one-offs: {extra: {date: 2026-10-13, name: An extra bank holiday, published: 2026-01-05}}}}'''


class TimedArea(safeguard.Area):
    time = '2026-10-01'

    def _now(self):
        return f',"now":"{self.time}"'


def evaluate(record, time):
    record.area.time = time.isoformat()
    return record.evaluate()


def position(result, with_suggested=False):
    """This does not use changes_since(), because next_change does."""
    level = result.concern and result.concern.level
    return {(result.status, result.summary.urgency, result.summary.danger, level and level.id),
            *((item.id, item.state, item.urgency) for item in result.checklist if item.state != 'not-needed'),
            *((item.id, item.due) for item in result.checklist
              if item.state not in ('done', 'not-needed') and (with_suggested or not item.suggested))}


class NextChangeTest(unittest.TestCase):
    def check(self, record, start, rng, is_exact):
        """Returns the next change. Times are in UTC, so that adding to them is exact."""
        result = evaluate(record, start)
        change = result.next_change and result.next_change.astimezone(timezone.utc)
        span = change - TICK - start if change else 9000 * DAY
        self.assertGreaterEqual(span, timedelta())
        for wait in (span, *(min(span, days * DAY) * rng.random() for days in (1, 7, 60, 400, 9000))):
            self.assertEqual(position(evaluate(record, start + wait)), position(result), (start, wait, change))
        if change and is_exact:
            later = evaluate(record, change)
            self.assertNotEqual(position(later, True), position(result, True), change)
            self.assertTrue(later.changes_since(result.to_brief_json()))
        self.assertEqual(result.changes_since(result.to_brief_json()), ())
        return change

    def test_rules_that_apply_for_a_few_days(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'trial.yaml').write_text(TRIAL)
            record = safeguard.Area.open('rutland', now='2026-09-08', packs=folder).create('concern')
        record.add('referral-received', at='2026-09-07')
        record.add('referral-decided')
        self.assertEqual(record.evaluate().next_change.isoformat(), '2026-10-12T00:00:00+01:00')

    def test_a_very_long_record_is_early_but_never_late(self):
        start = datetime(2026, 10, 1, 9, tzinfo=timezone.utc)
        first = [{'type': 'facts', 'at': '2026-09-01', 'record-keeper': 'teacher', 'date-of-birth': '2022-06-01'}]
        future = [{'type': 'facts', 'at': '2027-03-01T10:30', 'neglect': 'yes'}]
        for last in [], future:
            answers = []
            for n_visits in 1, 4000:
                events = first + [{'type': 'child-seen', 'at': '2026-09-02'}] * n_visits + last
                record = TimedArea('leeds').load(json.dumps(
                    {'safeguard-record': 1, 'kind': 'concern', 'id': 'c-1', 'area': 'leeds', 'events': events}))
                answers.append(self.check(record, start, random.Random(1), False))
            exact, early = answers
            self.assertGreater(early, start + DAY / 2)
            self.assertTrue(exact is None or early <= exact, answers)

    def test_a_fraction_of_a_second_does_not_change_who_is_checked(self):
        harm = {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'}
        expected_death = ('facts', {'child-died': 'yes', 'death-expected': 'yes', 'looked-after': 'no',
                                    'abuse-or-neglect-known-or-suspected': 'no'})
        reopening = ('step-reopened', {'step': 'immediate-action-done/strategy-discussion'})
        start = datetime(2026, 11, 10, 10, tzinfo=timezone.utc)
        for last, states in (expected_death, ['due']), (reopening, []):
            record = TimedArea('leeds').create('incident')
            record.area.time = start.isoformat()
            record.add('authority-aware', at='2026-10-01')
            record.add('facts', harm, at='2026-10-01')
            for event in 'notification-sent', 'no-review-decided', 'rapid-review-sent':
                record.add(event, at='2026-10-05')
            record.add(*last, at='2026-11-09')
            for time in start, start + TICK:
                with self.subTest(last=last[0], time=time):
                    self.assertEqual([item.state for item in evaluate(record, time).checklist
                                      if item.id.startswith('support-other-children') and item.state != 'not-needed'],
                                     states)

    def test_random_histories(self):
        areas = {}
        for history in (history for seed in SEEDS for history in sample(seed, list(KINDS), 1)):
            setting, rng = replace(history.setting, council=history.council), random.Random(str(history))
            if setting not in areas:
                areas[setting] = TimedArea(setting.council, packs=setting.packs)
            record = areas[setting].load(history.stored)
            # Starting earlier puts some events in the future.
            days = rng.choice((0, 0, 0, 200, -3))
            time = history.result.at.astimezone(timezone.utc) + days * DAY
            with self.subTest(str(history)):
                for _ in range(3):
                    time = time and self.check(record, time, rng, days >= 0)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])

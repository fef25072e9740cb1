# SPDX-License-Identifier: LGPL-2.1-or-later
"""Random records of every kind, with their open tasks. As a program, it prints them as JSON for a given time."""
import json
import random
import sys
from datetime import date

import safeguard
from history import KINDS, OPEN, Setting
from user import walk


def make_cases(now, count):
    """Each kind uses the same ids, as separate systems would."""
    cases = []
    for kind in KINDS:
        for number in range(count):
            setting = Setting(('leeds', 'devon', 'salford')[number % 3], date(2026, 6, 1))
            seen = walk(setting, kind, random.Random(f'worklist {kind} {number}'))
            history = [one for one in seen if str(one.today) < now[:10]][-1]
            record = {**json.loads(history.stored), 'id': f'R{number}'}
            result = safeguard.Area.open(record['area'], now=now).load(record).evaluate()
            cases.append({'record': record, 'tasks': {item.id: item.state == 'overdue'
                                                      for item in result.checklist if item.state in OPEN},
                          'dates': {item.id: (str(item.due)[:10], item.suggested)
                                    for item in result.checklist if item.state in OPEN and item.due},
                          'is_pressing': any(item.state == 'overdue' or item.urgency in ('today', 'now')
                                             for item in result.checklist if item.state in OPEN),
                          'n_waiting': sum(item.state not in OPEN for item in result.checklist
                                           for clock in result.due if clock.checklist_id == item.id)})
    return cases


if __name__ == '__main__':
    json.dump(make_cases(sys.argv[1], 2), sys.stdout)

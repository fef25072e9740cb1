# SPDX-License-Identifier: LGPL-2.1-or-later
"""Counts the missed risks and false alarms in cases.yaml. doc/error-rates.md gives the method.

There is no pass mark, so that nobody has a reason to fit the rules to these cases.
"""
import datetime
import pathlib
from typing import Any

import yaml
from safeguard import Area

TRIAL = yaml.safe_load(pathlib.Path(__file__).with_name('cases.yaml').read_text(encoding='utf-8'))


def with_history(case: dict[Any, Any]) -> dict[Any, Any]:
    return with_history(TRIAL['histories'][case['after']]) | case if 'after' in case else case


def list_open(result: Any) -> list[Any]:
    return [item for item in result.checklist if item.state in ('due', 'overdue')]


def replay(case: dict[Any, Any]) -> tuple[Any, Any]:
    """Returns the results before and after the last date's entries."""
    stored = None
    for date in sorted(key for key in case if isinstance(key, datetime.date)):
        area = Area.open('rutland', now=f'{date}T14:00')
        record = area.load(stored) if stored else area.create(case.get('kind', 'concern'))
        before = record.evaluate()
        for event, fields in case[date].items():
            record.add(event, fields or {})
        after = record.evaluate()
        # A case cannot name the tasks that have no event of their own, so its worker does them all.
        for item in list_open(after):
            if item.act == 'step-done':
                record.add('step-done', step=item.id)
        stored = record.to_json()
    return before, after


def is_urgent(result: Any) -> bool:
    return result.summary.urgency in ('now', 'today')


def is_right(needs: str, before: Any, after: Any) -> bool:
    overdue = [item.act for item in after.checklist if item.state == 'overdue']
    if needs == 'nothing':
        return not is_urgent(after) and not overdue
    if needs == 'now':
        return bool(after.summary.urgency == 'now')
    if needs == 'today':
        new_tasks = {item.id for item in list_open(after)} - {item.id for item in list_open(before)}
        return is_urgent(after) and (bool(new_tasks) or not is_urgent(before))
    return needs in overdue


def main() -> None:
    for title, is_quiet in ('Missed risks', False), ('False alarms', True):
        cases = {name: case for name, case in TRIAL['cases'].items() if (case['needs'] == 'nothing') == is_quiet}
        mistakes = []
        for name, case in cases.items():
            before, after = replay(with_history(case))
            if not is_right(case['needs'], before, after):
                mistakes.append(f'  {name} needs {case["needs"]}. '
                                f'Its urgency is {after.summary.urgency}: {after.summary.headline}')
        print(f'{title}: {len(mistakes)} of {len(cases)}', *mistakes, sep='\n')


if __name__ == '__main__':
    main()

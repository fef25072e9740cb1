# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that nothing ends earlier, is due later or is less urgent than in the last release.

    compare.py record FILE SEED COUNT    with the last release: invents histories, and saves what each move showed
    compare.py check FILE                with this version: plays them again, and fails on any loss that is not intended

`./run compare` does both. The intended differences are in intended.py.
"""
import collections
import json
import sys
from multiprocessing import Pool
from pathlib import Path
from typing import NamedTuple

import safeguard
from case import Case, Task, View
from generator import invent
from intended import INTENDED


class Loss(NamedTuple):
    """`what` is a step, or one of "warning", "danger" and "open case"."""
    what: str
    how: str
    task: Task | None
    case: Case
    old: View

    @property
    def event(self):
        return self.case.moves[-1].split()[0]


def compare_task(task, old, new):
    """Returns how the last release's task is weaker now, or None. Its item may have another id."""
    same = [own for own in new.tasks if own.id == task.id] or [
        own for own in new.tasks if own.step == task.step and own.id not in old.ids]
    if not same:
        return 'missing'
    if max(own.rank for own in same) < task.rank:
        return 'less urgent'
    return 'due later' if task.due and not any(own.due and own.due <= task.due for own in same) else None


def find_losses(old, case):
    new = case.view
    for what, is_lost in (('warning', new.warning < old.warning), ('danger', new.danger < old.danger),
                          ('open case', new.status == 'closed' != old.status)):
        if is_lost:
            yield Loss(what, 'missing', None, case, old)
    for task in old.tasks:
        if how := compare_task(task, old, new):
            yield Loss(task.step, how, task, case, old)


def check_history(line):
    """Returns the reason, or None, the kind and the history for each loss, when it first appears."""
    case, found, seen, excused = Case(), [], set(), set()
    for move, (*summary, tasks) in json.loads(line):
        try:
            case = case.then(move)
        except safeguard.Error as error:
            return [*found, (None, f'{move.split()[0]} is rejected: {error.code}', f'{case}; {move}')]
        old = View(*summary, [Task(*task) for task in tasks])
        for loss in sorted(find_losses(old, case), key=lambda loss: loss.task is None):
            if (key := (loss.what, loss.how, loss.task and loss.task.id)) in seen:
                continue
            seen.add(key)
            reason = next((rule.__doc__ for rule in INTENDED if rule(loss)), None)
            if reason and loss.task:
                excused.add(loss.task.id)
            # A case closes sooner if the task that kept it open rightly ends sooner.
            if loss.what != 'open case' or not excused & old.ids:
                found.append((reason, f'{loss.what} is {loss.how} after {loss.event}', str(case)))
    return found


def record_history(seed):
    return json.dumps([(case.moves[-1], case.view) for case in invent(seed).stages()])


def report(results):
    reasons, faults = collections.Counter(), collections.defaultdict(list)
    for found in results:
        reasons.update({reason for reason, _, _ in found if reason})
        for reason, kind, history in found:
            if not reason:
                faults[kind].append(history)
    for reason, count in reasons.most_common():
        print(f'intended in {count}: {reason}')
    for kind, histories in sorted(faults.items()):
        print(f'LOST in {len(histories)}: {kind}\n    {min(histories, key=len)}')
    print(f'{len(results)} histories, {len(faults)} kinds of loss that are not intended')
    return 1 if faults or not results else 0


def main(arguments):
    with Pool() as pool:
        match arguments:
            case ['record', file, seed, count]:
                seeds = [f'{seed} {number}' for number in range(int(count))]
                Path(file).write_text('\n'.join(pool.map(record_history, seeds)))
                return 0
            case ['check', file]:
                return report(pool.map(check_history, Path(file).read_text().splitlines()))
    return __doc__


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))

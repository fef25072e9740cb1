# SPDX-License-Identifier: LGPL-2.1-or-later
"""Plays the histories in snapshot.txt, and writes their results again. `./run snapshot` runs this."""
import sys
import tempfile
from pathlib import Path

import yaml
from case import Case

FILE = Path(__file__).with_name('snapshot.txt')
RULES = Path(__file__).parents[2] / 'src/packs/defaults/england-casework.yaml'
DEPENDS = '# depends on '
HEADER = '''\
# Invented histories, and what each move changes. case.py explains the moves. To add a history, type its moves
# at the end and run ./run snapshot, which writes the indented lines:
#   = the status, the urgency and what to tell the family
#   + a task that starts or changes, with its urgency and any date
#   - a task that is no longer open. "undone" means that `ended_undone` lists it'''


def read_rules():
    return yaml.load(RULES.read_text(), yaml.CSafeLoader)['casework']


def read_snapshot():
    """Returns the states that each history depends on, and its other lines."""
    blocks = (block.splitlines() for block in FILE.read_text().strip().split('\n\n')[1:])
    return [(lines[0].removeprefix(DEPENDS).split(), lines[1:]) if lines[0].startswith(DEPENDS) else ([], lines)
            for lines in blocks]


def describe_move(case):
    view, before = case.view, case.before.view if case.before.moves else None
    yield case.moves[-1]
    if before is None or view[:-1] != before[:-1]:
        yield f'    = {view.status}, {"999" if view.danger else view.urgency}, {view.family}'
    for task in sorted(set(view.tasks) - set(before.tasks if before else ())):
        yield f'    + {task.id} {"overdue" if task.is_overdue else task.urgency} {task.due}'.rstrip()
    for id in sorted(before.ids - view.ids if before else ()):
        yield f'    - {id}' + ' undone' * any(item.id == id for item in case.result.ended_undone)


def replay(lines, packs=()):
    case = Case(packs=packs).then(*(line for line in lines if not line.startswith(' ')))
    return [line for stage in case.stages() for line in describe_move(stage)]


def find_dependent(state, histories):
    """Returns the first of these histories that has other results if the state is never true, or None."""
    with tempfile.TemporaryDirectory() as folder:
        overlay = Path(folder, 'without.yaml')
        overlay.write_text(yaml.dump({'safeguard-pack': 1, 'id': 'without', 'title': 'Without a state',
                                      'needs-library': '1.17', 'overlays': 'kent', 'in-force': {'from': '2024-01-01'},
                                      'casework': {'states': {state: {'from': []}}}}, sort_keys=False))
        return next((lines for lines in histories if replay(lines, (str(overlay),)) != lines), None)


def main():
    histories = [(states, replay(lines)) for states, lines in read_snapshot()]
    found = {}
    for state in read_rules()['states']:
        likeliest = sorted(histories, key=lambda history: (state not in history[0], len(history[1])))
        found[state] = find_dependent(state, [lines for _, lines in likeliest])
    blocks = [HEADER]
    for _, lines in histories:
        states = [state for state, dependent in found.items() if dependent is lines]
        blocks.append('\n'.join([DEPENDS + ' '.join(states)] * bool(states) + lines))
    FILE.write_text('\n\n'.join(blocks) + '\n')
    unused = [state for state, dependent in found.items() if dependent is None]
    return f'No history depends on {", ".join(unused)}. Add one to {FILE.name}.' if unused else 0


if __name__ == '__main__':
    sys.exit(main())

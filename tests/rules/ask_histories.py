# SPDX-License-Identifier: LGPL-2.1-or-later
"""Short histories of a child's case, in each of which one part of a rule decides the answer.

They cover what the questions in ask_cases.py do not reach. The snapshot is also the list of questions: each line has a
history, an arrow, the name of one thing in the answer, and its value.
"""
import functools
import json
import re

from ask_cases import COUNCIL, SCHOOL, play, start_of
from library import HERE, Section, fields

SUMMARY = ('urgency', 'danger', 'tell_family', 'action', 'emergency_service', 'provisional', 'conditional', 'basis')


def values(answer, *names):
    return ' '.join(word.rpartition('=')[2] for word in fields(answer, *names))


def list_answers(result):
    """Yields the name and value of each thing that a line can ask for."""
    answer = json.loads(result.to_brief_json())
    summary, undone = answer['summary'], {task['id'] for task in answer['ended_undone']}
    for task in answer['checklist']:
        task['undone'] = task['id'] in undone
        yield task['id'], values(task, 'state', 'urgency', 'due', 'suggested', 'undone')
    yield from ((name, values(answer, name)) for name in ('status', 'stages', 'duty', 'level', 'ended_undone'))
    yield from ((name, values(summary, name)) for name in SUMMARY)
    for kind in 'safety', 'other':
        yield from ((f'notice "{start_of(text)}"', kind) for text in summary[f'{kind}_notices'])
    yield from ((f'offer {step.act}', 'yes') for step in result.next_steps)
    yield from ((f'finding {finding.code}', 'yes') for finding in result.findings)
    for step in summary['steps']:
        yield f'{step["checklist_id"]} in the summary', values(step, 'urgency') or 'yes'
    yield 'steps in the summary', ' '.join(str(step['checklist_id']) for step in summary['steps'])
    for task in answer['checklist']:
        yield from ((f'{task["id"]} {name}', task.get(name)) for name in ('who', 'act', 'done', 'name'))
    yield from ((name, summary[name]) for name in ('short', 'why', 'family', 'headline'))


def ask(questions):
    for history, name in questions:
        case = play(tuple(history.replace('COUNCIL', COUNCIL).replace('SCHOOL', SCHOOL).split('; ')))
        yield f'{history} -> {name} = {dict(list_answers(case.result)).get(name) or "none"}'


@functools.cache
def sections():
    rules = {}
    for text in (HERE / 'snapshots/defaults-histories.txt').read_text(encoding='utf-8').splitlines()[1:]:
        if text.startswith('#'):
            questions = rules.setdefault(text.removeprefix('# '), [])
        else:
            questions.append(re.fullmatch(r'(.+) -> (.+?)(?: = .*)?', text).groups())
    return [Section(title, {'england-casework', title.split()[1]}, functools.partial(ask, questions))
            for title, questions in rules.items()]

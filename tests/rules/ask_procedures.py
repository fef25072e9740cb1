# SPDX-License-Identifier: LGPL-2.1-or-later
"""Tries each act of a review, a dispute or another process: in order, too early, repeated and by other people."""
from library import as_list, change, changes, difference, fields, findings, item, line


def list_needs(act):
    after = act.get('after')
    return as_list(after['any'][:1] if isinstance(after, dict) else after) + as_list(act.get('expects'))


def path_to(acts, name):
    """The act, after everything that should come before it."""
    earlier = [step for need in list_needs(acts.get(name, {})) for step in path_to(acts, need)]
    return list(dict.fromkeys([*earlier, name]))


def as_events(names):
    return [{'type': name} for name in names]


def proceeding(answer):
    """The words for an answer to a "review" or "dispute" request."""
    result = answer['result']
    yield from fields(result, 'kind', 'stage', 'holders', 'stage_clocks', 'state', 'closed')
    yield from ('next:' + item(step, step['act'], 'to') for step in result['next'] if step['answer'] != 'no')
    yield from (item(clock, clock['id'], 'state') for clock in answer['clocks'] if clock['state'] != 'not-started')
    yield from findings(answer['findings'])


def checklist(answer):
    yield from fields(answer, 'status')
    yield from (item(task, task['id'], 'state', 'urgency', 'due') for task in answer['checklist'])


def each_act(title, acts, opening, ask):
    """Yields a block of lines for each act. `ask` takes the events, and returns words."""
    start = ask(as_events(opening))
    yield [line(title, start)]
    for name, act in acts.items():
        if name not in opening:
            yield list(try_act(acts, name, act, lambda events: ask(as_events(opening) + events), opening, start))


def try_act(acts, name, act, ask, opening, start):
    def lead_to(other):
        return [step for step in path_to(acts, other) if step not in opening]

    path = lead_to(name)
    usual = ask(as_events(path))
    yield line(name, difference(ask(as_events(path[:-1])) if path[:-1] else start, usual))
    if path[:-1]:
        yield from change('alone, from the start', start, ask(as_events([name])))
    for need in list_needs(act) if len(path) > 2 else ():
        yield from change(f'without {need}', usual, ask(as_events(step for step in path if step != need)))
    yield from change('twice', usual, ask(as_events([*path, name])))
    others = act['after']['any'][1:] if isinstance(act.get('after'), dict) else []
    for other in others + as_list(act.get('replaces')) + as_list(act.get('replaces-until')):
        before = lead_to(other)
        yield from change(f'after {other}', ask(as_events(before)), ask(as_events([*before, name])))
    for field, rule in act.get('fields', {}).items():
        for choice in rule['choices'] if 'closes-as' in rule else rule.get('follow-up', {}).get('values', ()):
            for count in range(1, rule.get('follow-up', {}).get('in-a-row', 1) + 1):
                events = [*as_events(path[:-1]), *[{'type': name, field: choice}] * count]
                yield from change(', '.join([f'{field}={choice}'] * count), usual, ask(events))
    if 'by' in act:
        yield from changes(usual, ((f'by {actor}', ask([*as_events(path[:-1]), {'type': name, 'by': actor}]))
                                   for actor in [*as_list(act['by']), 'school']))

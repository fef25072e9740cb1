# SPDX-License-Identifier: LGPL-2.1-or-later
"""Whether an incident must be notified, what is needed at once, and the steps of its review."""
import itertools

from ask_procedures import as_events, each_act, path_to, proceeding
from conditions import as_input, both_ways, describe, distinct, ways
from library import ADOPTED, GUIDANCE, as_list, change, changes, fields, findings, for_each, item, line, words_or_error

OPENING = ['authority-aware']
SAID_ABOVE = ('incident-at-once', 'notifiable-undetermined', 'if-notifiable-due', 'not-notifiable')


@words_or_error
def incident(library, setting, case):
    answer = library.ask(setting, 'incident', at=f'{setting.day}T10:00',
                         input={**as_input(case), 'aware': {'local-authority': setting.day}})
    yield from fields(answer['result'], 'notifiable', 'by', 'to', 'rapid_review_answer')
    yield from (f'now:{action["row"]}' for action in answer['result']['at_once'])
    yield from (item(step, step.get('checklist_id') or 'step', 'urgency') for step in answer['summary']['steps']
                if 'immediate-action' not in (step.get('checklist_id') or ''))
    yield from fields({'asks': [question['fact'] for question in answer['questions']], 'clocks': answer['clocks']},
                      'clocks', 'asks')
    yield from findings(found for found in answer['findings'] if found['code'] not in SAID_ABOVE)


def list_cases(setting):
    for row in setting.listed('reviews/criteria/rows'):
        yield from both_ways(row['when'])
    for action in setting.merged('reviews/at-once').values():
        yield from both_ways(action['when'])
        met = ways(action['when'])[0]
        if 'unless' in action:
            yield from ({**way, **met} for way in both_ways(action['unless']))
            yield from ({**way, **other} for way in ways(action['unless']) for other in ways(action['when']))
            yield from ({**met, **ways(action['unless'])[0], fact: 'yes'} for fact in action.get('even-if', ()))


def incident_lines(library, setting):
    for case in distinct(list_cases(setting)):
        yield line(describe(case), incident(library, setting, case))
    for fact, signs in setting.merged('reviews/signs').items():
        denied = {'child-died': 'yes', 'in-area': 'yes', fact: 'no'}
        usual = incident(library, setting, denied)
        yield [line(describe(denied), usual),
               *changes(usual, ((sign, incident(library, setting, {**denied, sign: 'yes'})) for sign in signs))]
    for answer in 'yes', 'no':
        case = {'child-died': 'yes', **dict.fromkeys(setting.merged('reviews/signs'), answer)}
        form = library.ask(setting, 'form', about='incident', input=as_input(case))
        yield line(f'the form after {describe(case)}', (question['id'] for question in form['questions']))
    if adults := setting.merged('reviews/adults'):
        rules = [*setting.listed('reviews/criteria/rows'), *setting.merged('reviews/at-once').values()]
        cases = [ways(rule['when'])[0] for rule in rules]
        cases += [{'child-died': 'yes', fact: 'yes'} for fact in adults['risks']]
        cases += [{**cases[0], **way} for way in both_ways(adults['unless-all'])]
        for case in distinct(cases):
            child, adult = (incident(library, setting, {**case, 'age': adults['from-age'] + years})
                            for years in (-1, 0))
            yield [f'{describe(case)}, on becoming an adult', *change(f'age {adults["from-age"]}', child, adult)]


def incidents(library):
    return for_each(GUIDANCE, lambda setting: incident_lines(library, setting))


@words_or_error
def review(library, setting, events):
    events = [{**event, 'at': setting.day} for event in events]
    return proceeding(library.ask(setting, 'review', at=f'{setting.day}T10:00', input={'id': 'r', 'events': events}))


@words_or_error
def find_step(library, name, events, now):
    answer = library.record(ADOPTED, 'incident', events, now=now, brief=True)
    for before, task in itertools.pairwise(answer['checklist']):
        if task['id'].partition('@')[0] == name:
            yield from fields({**task, 'follows': before['id']}, 'state', 'due', 'follows')
            yield from ('in-summary' for step in answer['summary']['steps'] if step.get('checklist_id') == task['id'])


def added_steps(library):
    yield '# The steps that a pack adds to the checklist'
    acts = ADOPTED.merged('reviews/procedure/acts')
    for name, step in ADOPTED.merged('reviews/checklist').items():
        now = ADOPTED.after(200) if 'if-overdue' in step else None
        for after in as_list(step.get('after')):
            for start in dict.fromkeys([tuple(path_to(acts, after)), (after,)]):
                events = as_events(dict.fromkeys([*OPENING, 'notification-sent', 'rapid-review-sent', *start]))
                if 'if-outcome' in step:
                    events[-1]['outcome'] = step['if-outcome']
                usual = find_step(library, name, events, now)
                yield line(f'{name} after {after}' + ' alone' * (len(start) == 1), usual)
                yield from changes(usual, ((until, find_step(library, name, events + as_events([until]), now))
                                           for until in as_list(step.get('until'))))


def procedure(library):
    yield from for_each(GUIDANCE, lambda setting: each_act(
        'authority-aware', setting.merged('reviews/procedure/acts'), OPENING,
        lambda events: review(library, setting, events)))
    yield from added_steps(library)

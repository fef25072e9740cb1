# SPDX-License-Identifier: LGPL-2.1-or-later
"""The stories of a child's case: each point on the routes in "endings" and "ignored" that name a keeper.

A story is a tuple of the moves that tests/histories/case.py explains.
"""
import functools
import json
import re

import routes
import situations
from case import Case, describe
from safeguard import Error

COUNCIL, SCHOOL = 'social-worker', 'safeguarding-lead'
KEEPERS = {COUNCIL: routes.COUNCIL, SCHOOL: routes.SCHOOL}
BORN = '2014-06-10'
APPROVED = 'approved-by=team_manager reason=Agreed'
FACTS = [name for name, field in describe('facts')['properties'].items()
         if any(choice['enum'] == ['yes'] for choice in field.get('oneOf', ())) and name != 'unborn-child']
STAGE_ENDINGS = {
    'enquiry': f'section-47-enquiry-completed conference=no {APPROVED}', 'conference': 'conference-not-required',
    'early-help': 'early-help-ended', 'protection-plan': f'child-protection-plan-ended {APPROVED}',
    'care': f'ceased-to-be-looked-after {APPROVED}', 'private-fostering': 'private-fostering-ended',
    'police-protection': 'police-protection-ended', 'emergency-order': 'emergency-protection-order-ended'}


def parse(text):
    """A route's first entry names its keeper, which play() adds."""
    for start in KEEPERS.values():
        text = text.replace(start, 'facts')
    return tuple(move for move in text.split('; ') if move not in ('', 'facts'))


def list_routes(keeper):
    texts = [text for text, _ in routes.CONCERNS] + situations.ROUTES['concern']
    return [parse(text) for text in texts if text.startswith(KEEPERS[keeper])]


def list_stories(keeper):
    return list(dict.fromkeys(route[:end] for route in list_routes(keeper) for end in range(1, len(route) + 1)))


@functools.lru_cache(4000)
def play(keeper, story, born=BORN):
    """The case after a story, or None if an entry is rejected."""
    if not story:
        return Case()
    case, move = play(keeper, story[:-1], born), story[-1]
    if not move.startswith('wait') and all(earlier.startswith('wait') for earlier in story[:-1]):
        start = f'facts record-keeper={keeper} date-of-birth={born}'
        move = start + move.removeprefix('facts') if move.startswith('facts') else f'{start}; {move}'
    try:
        return case and case.then(move)
    except Error:
        return None


def get_rule(task):
    """A task's step. Only a manager's review and the assessment keep their parts."""
    rule = re.sub(r'@[^/]*|/\d+$', '', task.id)
    return rule if rule.startswith(('manager-review', 'assessment')) else rule.split('/')[0]


def presses(task):
    return task.rank >= 2


def cover_all(case):
    reports = [event.id for event in case.record.current_events if event.type in ('facts', 'note', 'went-missing')]
    return 'covers=' + ','.join(reports)


def close(keeper, story, born=BORN):
    """Adds the entries with which a manager ends each stage, and closes the case."""
    def extend(*choices):
        return next(((*story, move) for move in choices if play(keeper, (*story, move), born)), story)

    # One stage's ending can open another.
    for _ in range(3):
        for stage in json.loads(play(keeper, story, born).result.to_brief_json())['stages']:
            if stage['id'] in STAGE_ENDINGS:
                story = extend(STAGE_ENDINGS[stage['id']])
    story = extend(f'case-closed {cover_all(play(keeper, story, born))} {APPROVED}', f'case-closed {APPROVED}')
    reviews = [task for task in play(keeper, story, born).view.tasks if task.id.startswith('manager-review')]
    return (*story, *(f'step-done step={task.id}' for task in reviews))

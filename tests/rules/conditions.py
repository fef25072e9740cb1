# SPDX-License-Identifier: LGPL-2.1-or-later
"""Chooses facts that try each part of a condition, and both sides of each number. A case maps facts to values."""
from library import as_list

# The value that just passes each test, and the one that just fails, as distances from the test's number.
EDGES = {'under': (-1, 0), 'over': (1, 0), 'at-least': (0, -1), 'at-most': (0, 1), 'is': (0, 1)}


def vary_each(parts, usual, varied):
    """Each part takes every way of being `varied` in turn, while the others are `usual`."""
    for index, part in enumerate(parts):
        others = {}
        for other in parts[:index] + parts[index + 1:]:
            others.update(ways(other, usual)[0])
        for way in ways(part, varied):
            yield {**others, **way}


def ways_of_fact(fact, test, is_met):
    if test in ('absent', 'present'):
        return [{fact: 'yes' if (test == 'present') == is_met else 'no'}]
    if choices := [value for value in as_list(test.get('one-of', test.get('is'))) if isinstance(value, str)]:
        return [{fact: value} for value in (choices if is_met else ['professional'])]
    return [{fact: number + EDGES[name][not is_met]} for name, number in test.items()]


def ways(condition, is_met=True):
    """The cases in which the condition is only just met, or only just not met."""
    if isinstance(condition, str):
        return [{condition: 'yes' if is_met else 'no'}]
    if isinstance(condition, list):
        condition = {'all': condition}
    (key, value), = condition.items()
    if key in ('none', 'not'):
        return ways({'any': as_list(value)}, not is_met)
    if key == 'any' and is_met:
        return [way for part in value for way in ways(part)]
    if key in ('all', 'any'):
        return distinct(vary_each(value, key == 'all', is_met))
    return ways_of_fact(key, value, is_met)


def both_ways(condition):
    return ways(condition) + ways(condition, False)


def distinct(cases):
    return list({frozenset(case.items()): case for case in cases}.values())


def describe(case):
    words = (fact if value == 'yes' else f'not-{fact}' if value == 'no' else f'{fact}={value}'
             for fact, value in case.items())
    return ' '.join(words) or 'nothing known'


def as_input(case):
    return {'present': [fact for fact, value in case.items() if value == 'yes'],
            'absent': [fact for fact, value in case.items() if value == 'no'],
            'facts': {fact: value for fact, value in case.items() if value not in ('yes', 'no')}}


def as_event(case, **more):
    return {'type': 'facts', **{fact: str(value) for fact, value in case.items()}, **more}

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A pressing task in a child's case needs a truthful way out once its reason has gone, unless stays.tsv says why not.

The keeper records that the reason has gone as fully as they can, but ticks only a manager's review:

    back     the child came back, and was seen
    no       every fact that was given is answered "no", and a manager agrees that the reports show no harm
    moved    the family moved, the other area took over, and a manager closed the case
    adult    the child turned 18, and a manager closed the case
    closed   a manager ended each stage, and closed the case

A task that still presses is "stuck" if no further entry ends it, except one that says that it was done. It is
"unnamed" if one does, but the record does not offer it.
"""
import unittest
from pathlib import Path

import routes
from case import Case
from safeguard import Error
from stories import (APPROVED, BORN, COUNCIL, FACTS, SCHOOL, close, cover_all, get_rule, list_stories, parse, play,
                     presses)
from verdicts import list_problems

EVENTS = [event for event in Case().record.list_event_types()
          if event not in (*FACTS, 'step-done', 'step-reopened', 'imported', 'child-death-known')]
STARTS = {COUNCIL: routes.NEED, SCHOOL: f'{routes.SCHOOL_PLAN}; tick'}
RETURNS = {'went-missing': 'child-found-or-returned', 'facts goes-missing': 'child-found-or-returned',
           'first-day-absent': 'returned-to-school', 'facts missing-from-education': 'facts missing-from-education=no'}
DISCUSSED = 'note text=Discussed new-concern=no'
NEARLY_18 = '2007-03-15'


def list_pressing(case, waits):
    """Each pressing task, with the case at that time. A review of a delay stands for the undated tasks."""
    found = {}
    for wait in waits:
        later = case.then(f'wait {wait}')
        pressing = [task for task in later.view.tasks if presses(task)]
        if [get_rule(task) for task in pressing] == ['manager-review/delay']:
            pressing = [task for task in later.view.tasks if task not in pressing and not task.due] or pressing
        for task in pressing:
            found.setdefault(get_rule(task), (task, later))
    return found


def list_facts(story):
    return [word for move in story if move.startswith('facts ') for word in move.split()[1:] if '=' not in word]


def decide(case, outcome):
    return f'report-decided {cover_all(case)} outcome={outcome} by=social_worker {APPROVED}'


def list_endings(keeper, story):
    """Yields each reason, with the case after the keeper has recorded it."""
    def closed(*moves, born=BORN):
        longer = (*story, *moves)
        return play(keeper, longer, born) and play(keeper, close(keeper, longer, born), born)

    if len(story) == 1 and story[0] in RETURNS:
        yield 'back', play(keeper, (*story, 'wait 3', RETURNS[story[0]], 'child-seen'))
    if story[-1].startswith('facts ') and list_facts(story):
        denial = 'facts ' + ' '.join(f'{fact}=no' for fact in list_facts(story))
        yield 'no', closed('wait 3', denial, decide(play(keeper, story), 'no-harm'))
    yield 'moved', closed('wait 3', 'transferred-out', 'other-area-told', 'wait 7', 'taken-over-elsewhere')
    yield 'closed', closed('wait 3', DISCUSSED)
    yield 'adult', closed('wait 14', DISCUSSED, born=NEARLY_18)


def ends(case, move, rule):
    try:
        return rule not in map(get_rule, case.then(move, 'wait 7').view.tasks)
    except Error:
        return False


def find_way_out(case, story, task):
    [item] = [item for item in case.result.checklist if item.id == task.id]
    # A tick is truthful only if the task offers it as something other than doing the work.
    outcomes = [f'step-done step={task.id}' if outcome.act == 'step-done' else outcome.act for outcome in item.outcomes
                if outcome.act != task.act]
    moves = [*(event for event in EVENTS if event != task.act), f'case-closed {APPROVED}',
             decide(case, 'already-known')]
    offers = case.offers
    offered = outcomes + [move for move in moves if move.split()[0] in offers]
    if any(ends(case, move, get_rule(task)) for move in offered):
        return 'named'
    others = [*(f'facts {fact}=no' for fact in (*list_facts(story), 'child-died')), 'facts seen-at-hospital',
              *(move for move in moves if move.split()[0] not in offers)]
    return 'unnamed' if any(ends(case, move, get_rule(task)) for move in others) else 'stuck'


def list_new_work(keeper):
    """Yields each story that brings a pressing task about in a new way, with all of its pressing tasks."""
    seen = set()
    firsts = [(*start, move) for start in ((), (*parse(STARTS[keeper]), 'wait 7'))
              for move in (*(f'facts {fact}' for fact in FACTS), *EVENTS)]
    for story in firsts + list_stories(keeper):
        case = play(keeper, story)
        if case and 'child-died' not in list_facts(story):
            rules = list_pressing(case, (0, 45, 200)).keys()
            new = {(rule, len(story) > 2, story[-1].startswith('facts')) for rule in rules} - seen
            seen |= new
            if new:
                yield story, rules


class WayOut(unittest.TestCase):
    def test_each_task_that_stays_is_judged(self):
        found, tried, checked = {}, set(), set()
        for keeper in COUNCIL, SCHOOL:
            for story, rules in list_new_work(keeper):
                for reason, case in list_endings(keeper, story):
                    if case is None:
                        continue
                    checked |= {(keeper, reason, rule) for rule in rules}
                    for rule, (task, later) in list_pressing(case, (7, 365)).items():
                        if rule in rules and (keeper, reason, rule) not in tried:
                            tried.add((keeper, reason, rule))
                            found[keeper, reason, rule, find_way_out(later, story, task)] = str(later)
        self.assertGreater(len(checked), 400)
        stays = {key: example for key, example in found.items() if key[-1] != 'named'}
        problems = list_problems(stays, Path(__file__).with_name('stays.tsv'))
        self.assertEqual(len(problems), 0, '\n' + '\n'.join(problems))


if __name__ == '__main__':
    unittest.main()

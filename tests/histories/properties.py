# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the property tests share. SAFEGUARD_HISTORIES sets the number of histories, and SAFEGUARD_SEED picks others."""
import functools
import os
import random
import re
import unittest

from generator import invent

COUNT = int(os.environ.get('SAFEGUARD_HISTORIES', 30))
SEED = os.environ.get('SAFEGUARD_SEED', '1')
INSIDE, OUTSIDE = 'record-keeper=social-worker', 'record-keeper=safeguarding-lead'
RESPONSES = {'refer', 'weigh-harm', 'call-social-care', 'update-social-worker', 'strategy-discussion',
             'decide-on-harm', 'check-note'}
ENDING = re.compile('ended$|^ceased|not-required')


@functools.cache
def list_cases(keeper):
    """A death ends most work for good, so those histories are left out."""
    cases = (invent(f'{SEED} {keeper} {number}', keeper) for number in range(COUNT))
    return [case.then('wait 1') for case in cases if not re.search('child-died|child-death', str(case))]


def tasks_for(case, entry):
    return {task.step for task in case.view.tasks if task.started_by == entry}


def list_ways_on(case):
    special = {'facts': 'facts immediate-danger=no overdose=no significant-harm=no reporter=police-officer',
               'note': 'note text=Described. new-concern=no',
               'onward-referral-decided': '; '.join(f'onward-referral-decided service={service} taken-on'
                                                    for service in ('mental-health', 'housing', 'other'))}
    endings = [offer for offer in case.offers if ENDING.search(offer) or offer == 'case-closed']
    return endings + ['immediate-danger-ended', 'seen-at-hospital'] * case.view.danger + [
        f'step-done step={task.id}' if task.act in ('step-done', 'report-decided') else special.get(task.act, task.act)
        for task in case.view.tasks if task.act not in (None, 'note-reviewed')]


@functools.cache
def close(case):
    """Does the tasks and takes the offered endings, each in turn, until the case closes."""
    start = len(case.moves)
    while case.view.status != 'closed' and len(case.moves) < start + 80:
        case = case.then(min(list_ways_on(case) or ['case-closed'], key=case.moves[start:].count))
    return case


class PropertyTest(unittest.TestCase):
    def setUp(self):
        self.pick = random.Random(SEED + self.id()).choice

    def cases(self, *keepers):
        cases = [case for keeper in keepers or (INSIDE, OUTSIDE, None) for case in list_cases(keeper)]
        self.assertGreater(len(cases), COUNT / 2)
        return cases

    def closed_cases(self):
        """Social care's cases, a year after they were closed."""
        return [close(case).then('wait 400') for case in self.cases(INSIDE)]

    def check(self, is_true, case):
        if not is_true:
            self.fail(f'{case}\n{case.view[:-1]} {sorted(case.view.ids)}')

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Follows each document's checklist from the first report to closure, doing only what it asks.

Every step that the document requires must be offered.
tests/exhaustive/endings checks which tasks each entry may end."""
import functools
import unittest

import safeguard

HARM = {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}
FIELDS = {'information-requested': {'agencies': ['school']}, 'recommendation-made': {'recommendation': 'local-review'},
          'publication-withheld': {'reason': 'It would identify the child.'},
          'reviewer-checked': dict.fromkeys(('involved-in-case', 'works-for-agency', 'conflict-of-interest'), 'no')}
QUORUM = [{'person': f'Member for {agency}', 'agency': agency} for agency in ('local-authority', 'health', 'police')]
MAX_STEPS = 60

RAPID = '''partners-aware notification-sent rapid-review-convened facts-gathered immediate-action-determined
    improvements-considered review-undertaken partners-decision rapid-review-sent panel-answered '''
LOCAL = RAPID + 'local-review-commissioned family-engaged review-written report-sent-before-publication '
# On each route: the events that people choose in place of a task's own, and the steps that national guidance requires.
ROUTES = {
    'none': ({'partners-decision': 'no-review-decided'}, RAPID),
    'learning': ({'partners-decision': 'learning-review-decided'},
                 RAPID + 'learning-review-commissioned learning-review-completed actions-completed'),
    'published': ({}, LOCAL + 'local-review-published actions-completed'),
    'withheld': ({'local-review-published': 'publication-withheld'},
                 LOCAL + 'improvements-published actions-completed'),
}
OLD_ROUTES = {
    'none': ({'serious-case-review-decided': 'no-review-decided'}, 'ofsted-told serious-case-review-decided'),
    'completed': ({}, 'ofsted-told serious-case-review-decided serious-case-review-completed actions-completed'),
}
AFTER_A_REVIEW = 'learning published withheld'
# Each area and date, with its document's own steps and the routes that need them. None means every route.
DOCUMENTS = {
    ('stockport', '2011-02-01'): {},
    ('stockport', '2018-02-01'): {'panel-of-experts-told': None},
    ('stockport', '2019-10-01'): {
        'recommendations-sent-to-department recommendations-sent-to-ofsted brief-cascaded action-plan-agreed '
        'actions-completed action-plan-moderated action-plan-signed-off': None},
    ('cheshire-west-and-chester', '2019-10-01'): {
        'teleconference-held notification-sent-to-ofsted': None, 'report-endorsed': 'published withheld',
        'published-in-nspcc-repository': 'published',
        'learning-shared-with-practice-improvement-group': AFTER_A_REVIEW},
    ('salford', '2022-10-03'): {
        'reviewer-appointed': 'published withheld', 'action-plan-agreed progress-reported': AFTER_A_REVIEW},
    ('durham', '2026-02-02'): {
        'local-review-announced report-contents-checked report-sent-to-ofsted': 'published withheld',
        'withholding-explained': 'withheld'},
}


def list_tasks(result):
    return [item for item in result.checklist if item.state in ('due', 'overdue')]


def get_rule(item):
    return item.id.split('@')[0].split('/')[0]


class Walk:
    def __init__(self, area, day):
        self.area, self.day = safeguard.Area.open(area, now=f'{day}T17:00'), day
        self.evaluate = functools.cache(self.evaluate)

    def evaluate(self, entries):
        record = self.area.create('incident')
        record.add('authority-aware', at=self.day)
        record.add('facts', HARM | ({'concern-about-working-together': True} if self.day < '2019' else {}), at=self.day)
        for event, fields in entries:
            for usual in QUORUM if event == 'attended' else [FIELDS.get(event, {})]:
                record.add(event, usual | dict(fields), at=self.day)
        return record.evaluate()

    @staticmethod
    def make_entry(item, choices):
        event = choices.get(item.id, item.act)
        if event == 'step-done':
            return event, (('step', item.id),)
        field = 'action' if event == 'immediate-action-done' else 'by'
        return event, ((field, item.subject),) if item.subject else ()

    def follow(self, choices):
        """Does the first open task until there is none. Returns the tasks that were offered, and the last result."""
        entries, offered = (), set()
        while (tasks := list_tasks(self.evaluate(entries))) and len(entries) < MAX_STEPS:
            offered |= set(map(get_rule, tasks))
            entries += (self.make_entry(tasks[0], choices),)
        return offered, self.evaluate(entries)


class WholeChecklists(unittest.TestCase):
    def test_each_document(self):
        for (area, day), own in DOCUMENTS.items():
            walk = Walk(area, day)
            for route, (choices, national) in (ROUTES if day > '2019' else OLD_ROUTES).items():
                with self.subTest(area=area, day=day, route=route):
                    offered, last = walk.follow(choices)
                    local = ' '.join(steps for steps, routes in own.items() if route in (routes or route).split())
                    self.assertEqual(set(f'{national} {local}'.split()) - offered, set())
                    self.assertEqual((last.status, list(last.ended_undone)), ('closed', []))
                    if route != 'published':
                        self.assertNotIn('published-in-nspcc-repository', offered)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every summary gives the answer first, and agrees with its checklist. The histories are invented."""
import functools
import json
import random
import re
import unittest
from datetime import date, timedelta

import states
from history import KINDS, OPEN, PARTNERS, History, Setting
from printed import day_of, say_day
from samples import ABUSE, AREAS, ENQUIRY, INCIDENTS, REFERRED, REVIEW, SAFE, WORRIES
from user import walk

PRESSING = ('now', 'today')
PLACES = (*AREAS, 'rutland')
# The entries of a case, and the stage that they reach.
CASES = [(REFERRED, 'Assessment'), (ENQUIRY[:-1], 'Section 47 enquiry'),
         ([*REFERRED, 'child-seen', 'assessment-completed', 'child-in-need-plan-began'], 'Child in need plan'),
         ([*REFERRED, 'became-looked-after', 'looked-after-child-visited'], 'Looked after'),
         ([*ENQUIRY, ('initial-conference-held', {'plan': 'yes'})], 'Child protection plan')]
VOTE = ('vote', {'decision': 'notify-serious-incident', **dict.fromkeys(PARTNERS, 'yes')})
RAISED = ('raised', {'kind': 'between-practitioners', 'by': 'school', 'parties': ['school', 'local-authority']})
REPLIED = ('responded', {'by': 'local-authority'})
# These may lead with only a suggested date, because they protect a child or must come before the late step.
MAY_LEAD = re.compile('visit|see-|assessment/prepare|immediate-action|safe|review-written|local-review-signed-off')


class Reading:
    """A summary, with its checklist and whatever its story is known to have reached."""

    def __init__(self, history, **known):
        self.history, self.kind, self.known = history, history.kind, known
        self.summary = json.loads(history.result.to_json())['summary']
        self.items = {item.id: item for item in history.result.checklist}
        self.steps = [(step, self.items[step['checklist_id']]) for step in self.summary['steps']
                      if not step.get('hidden') and step.get('checklist_id') in self.items]
        self.rows = {row['name']: row for row in self.summary['rows']}
        self.missed = [item for item in self.items.values() if item.state == 'overdue'
                       and item.basis in ('law', 'guidance') and item.urgency in PRESSING]

    def __str__(self):
        return f'\n{self.history}\n{self.history.text}'

    def date_of(self, event_id):
        return next((date.fromisoformat(event['at'][:10]) for event in self.history.events
                     if event['id'] == event_id), None)


def tell(rng, kind, entries, waits, gaps=(0, 1)):
    history = History(Setting(rng.choice(PLACES)), kind, date(2026, 9, 1) + timedelta(rng.randrange(60)))
    for number, entry in enumerate(entries):
        later = history.later(rng.choice(gaps) if number > 1 else 0)
        history = later.try_add(*((entry, {}) if isinstance(entry, str) else entry)) or history
    return history.later(rng.choice(waits))


def list_readings(rng):
    for entries, stage in CASES * 10:
        facts = {'record-keeper': 'social-worker', 'age': rng.choice((3, 9, 14)), rng.choice(WORRIES): 'yes'}
        history = tell(rng, 'concern', [('facts', facts), *entries], (0, 2, 9, 20, 45, 130))
        yield Reading(history, stage=stage)
        if rng.random() < .1:
            yield Reading(history.add('facts', {'immediate-danger': 'yes'}), danger=True)
    for facts in [*INCIDENTS, {'child-seriously-harmed': 'yes'}] * 8:
        entries = ['authority-aware', ('facts', {**facts, 'in-area': 'yes', 'age': 4}), *rng.choice(([], SAFE))]
        if facts.get(ABUSE) == 'yes':
            entries += REVIEW[:rng.choice((0, 2, 5, 7))]
        elif ABUSE not in facts:
            entries += rng.choice(([], [VOTE], ['criteria-met'], ['criteria-not-met']))
        waits = (170, 190) if 'review-written' in entries else (0, 4, 12, 40)
        yield Reading(tell(rng, 'incident', entries, waits))
    for entries in ([], [REPLIED], ['escalated'], ['escalated', REPLIED], ['escalated'] * 4) * 3:
        yield Reading(tell(rng, 'dispute', ['note', RAISED, *entries], (0, 1), gaps=(1, 12)), is_story=True)
    action = ('action-agreed', {'action': 'A1', 'what': 'Update the guide', 'owner': 'police', 'due': '2026-12-18'})
    for count in (3, 4) * 3:
        yield Reading(tell(rng, 'meeting', [*states.MET[:count], action], (120,), gaps=(0,)), quorum=True)
    for kind, histories in states.PAIRS.items():
        for entries in histories:
            yield Reading(states.build(rng.choice(PLACES), kind, entries).later(rng.choice((0, 3, 21, 70))))
    for kind in KINDS:
        seen = [history for history in walk(Setting(rng.choice(PLACES)), kind, rng) if history.entries]
        for history in rng.sample(seen, min(5, len(seen))):
            yield Reading(history.later(rng.choice((0, 1, 8, 40))))


@functools.cache
def get_readings():
    return list(list_readings(random.Random(1)))


class ReadsWell(unittest.TestCase):
    def select(self, test, at_least=5):
        found = [one for one in get_readings() if not one.summary['danger'] and test(one)]
        self.assertGreaterEqual(len(found), at_least)
        return found

    def test_danger_leads_alone(self):
        found = [one for one in get_readings() if one.known.get('danger')]
        self.assertTrue(found)
        for one in found:
            self.assertIn('999', one.summary['headline'], one)
            self.assertFalse(any(row.get('main') for row in one.summary['rows']), one)

    def test_the_main_answer_is_the_first_labelled_line(self):
        for one in self.select(lambda one: any(row.get('main') for row in one.summary['rows'])):
            main = one.summary['rows'][0]
            first = next(line for line in one.history.text.splitlines() if line.startswith('  '))
            self.assertEqual(first.split(), [*main['name'].split(), *main['text'].split()], one)

    def test_a_case_gives_its_stage(self):
        for one in self.select(lambda one: 'stage' in one.known):
            self.assertTrue(one.rows['stage']['text'].startswith(one.known['stage']), one)

    def test_an_incident_says_whether_to_notify(self):
        for one in self.select(lambda one: one.kind == 'incident' and 'notification-sent' in one.items):
            is_step = any((item.act == 'notification-sent' or item.id == 'contradicted-decision') and item.state in OPEN
                          for _, item in one.steps)
            self.assertNotEqual(is_step, bool(one.rows.get('notify', {}).get('main')), one)

    def test_a_quorum_outlasts_its_headline(self):
        for one in self.select(lambda one: 'quorum' in one.known):
            self.assertIn('quorate', one.rows['result']['text'], one)

    def test_a_missed_national_deadline_is_in_the_headline_and_follows_no_suggestion(self):
        for one in self.select(lambda one: one.missed and one.steps):
            first = one.steps[0][1]
            self.assertRegex(one.summary['headline'].lower(), 'overdue', one)
            self.assertTrue(not first.suggested or first.urgency == 'now' or MAY_LEAD.search(first.id), one)

    def test_a_step_is_overdue_exactly_when_its_task_is(self):
        for one in self.select(lambda one: one.steps):
            for step, item in one.steps:
                if item.state == 'overdue' and item.due and item.urgency in PRESSING:
                    self.assertRegex(step['by'], f'overdue since .*{say_day(day_of(item.due))}', one)
                elif item.state != 'overdue':
                    self.assertNotIn('overdue', step['by'] or '', one)
                self.assertEqual(step.get('deadline', False), bool(item.due) and not item.suggested, one)

    def test_an_old_task_gives_its_age(self):
        def is_old(one):
            step, item = one.steps[0]
            start = one.date_of(item.started_by)
            return (item.state in OPEN and not item.due and item.urgency in PRESSING and start is not None
                    and (one.history.today - start).days > 3 and not re.search('999|delay', step['do']))

        for one in self.select(lambda one: one.steps and is_old(one)):
            step, item = one.steps[0]
            self.assertIn(say_day(one.date_of(item.started_by)), step['age'], one)
            self.assertIn(step['age'], one.history.text, one)

    def test_a_new_step_in_a_dispute_shows_no_earlier_date(self):
        for one in self.select(lambda one: 'is_story' in one.known and len(one.history.events) > 2):
            step, item = one.steps[0]
            if item.suggested and day_of(item.due) < one.date_of(one.history.events[-1]['id']):
                self.assertNotIn(say_day(day_of(item.due)), step['by'], one)

    def test_nothing_is_printed_twice_or_left_unfilled(self):
        for one in self.select(lambda one: True):
            text = one.history.text
            sources = re.findall(r'Working Together \d+, (?:paragraph|page) \d+', text)
            self.assertEqual(len(sources), len(set(sources)), one)
            self.assertLessEqual(len(re.findall(r'model (arrangements|processes)', text)), 1, one)
            self.assertNotRegex(text, r'\{[a-z-]+\}|\(null\)|too little data', one)
            if '00:00' not in str(one.history):
                self.assertNotIn('00:00', text, one)


if __name__ == '__main__':
    unittest.main()

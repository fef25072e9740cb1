# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invents histories for the snapshot, the property tests and the comparison with the last release."""
import functools
import random
import re
from datetime import timedelta

import safeguard
from case import Case, describe

APPROVED = 'approved-by=team_manager reason=Agreed'
COUNCIL = 'facts record-keeper=social-worker date-of-birth=2016-05-10'
SCHOOL = 'facts record-keeper=safeguarding-lead date-of-birth=2016-05-10'

# Each of these is the work that leads to a stage, done on time.
ASSESSMENT = 'referral-received; referral-decided; child-seen; tick'
ENQUIRY = 'referral-received; referral-decided; strategy-discussion; child-seen; tick'
NEED_PLAN = f'{ASSESSMENT}; wait 21; assessment-completed; child-in-need-plan-began; child-seen'
TO_PLAN = 'wait 14; section-47-enquiry-completed; assessment-completed; initial-conference-held'
PROTECTION_PLAN = f'{ENQUIRY}; {TO_PLAN}; wait 7; core-group-held; child-seen'
CARE = (f'{ASSESSMENT}; assessment-completed; became-looked-after; looked-after-child-visited; wait 21; '
        'initial-health-assessment-completed; looked-after-review-held; looked-after-child-visited')
STAGES = ('', 'referral-sent', 'contact-received', 'early-help-began', 'referral-received', ASSESSMENT, ENQUIRY,
          NEED_PLAN, PROTECTION_PLAN, CARE, f'{NEED_PLAN}; case-closed', 'strategy-discussion enquiry=no',
          'private-fostering-notified', 'imported stage=child-protection-plan at=2025-03-03',
          'imported stage=looked-after at=2025-03-03')

KEEPERS = (*['record-keeper=social-worker'] * 5, 'record-keeper=safeguarding-lead', 'record-keeper=nurse',
           'record-keeper=police-officer', 'reporter=teacher', '')
AGES = ('date-of-birth=2024-12-01', 'date-of-birth=2016-05-10', 'date-of-birth=2009-01-10', 'age=4',
        'unborn-child expected-birth=2025-05-20')
REPORTERS = ('teacher', 'nurse', 'police-officer', 'social-worker', 'parent', 'public')
ROLES = ('social_worker', 'social_worker', 'MASH', 'team_manager', 'teacher', 'police')
SUSPECTED = ('sexual-abuse', 'non-accidental-injury', 'forced-marriage', 'significant-harm')
LESSER = ('neglect', 'domestic-abuse', 'self-harm', 'unexplained-injury', 'person-posing-a-risk')
SIGNS = (*SUSPECTED, *LESSER, 'suicidal', 'goes-missing', 'immediate-danger', 'overdose', 'family-without-a-home',
         'high-risk-domestic-abuse', 'significant-welfare-concern')
SERIOUS_NOTES = ('He_said_that_his_father_punched_him_last_night.', 'She_told_me_that_her_uncle_raped_her.')
NOTES = (*SERIOUS_NOTES, 'She_has_just_taken_an_overdose_and_is_unconscious.', 'He_enjoyed_the_school_trip.')
DECISIONS = ('report-decided', 'report-decided', 'judgement', 'judgement', 'strategy-discussion', 'referral-decided',
             'signs-of-harm-decided', 'no-further-action', 'case-closed')
TURNS = ('case-closed', 'case-closed', 'early-help-began', 'assessment-started', 'assessment-completed',
         'child-in-need-plan-began', 'referral-received', 'referral-sent', 'transferred-out', 'conference-not-required',
         'section-47-enquiry-completed', 'child-protection-plan-ended', 'ceased-to-be-looked-after',
         'taken-into-police-protection')
CHANCES = {'reason': 0.7, 'duty': 1, 'by': 0.4, 'approved-by': 0.4, 'covers': 0.4}


def choices_of(field):
    return [choice['enum'][0] for choice in field.get('oneOf', ())]


@functools.cache
def list_facts():
    return [name for name, field in describe('facts')['properties'].items()
            if 'yes' in choices_of(field) and not name.startswith(('covers-', 'death-'))]


@functools.cache
def list_indicators():
    return choices_of(describe('observed')['properties']['indicators']['items'])


@functools.cache
def list_events():
    return [name for name in Case().record.list_event_types() if not re.match('facts|note|observed|step-|action', name)]


class Author:
    """Writes random moves for one case."""

    def __init__(self, seed):
        self.dice = random.Random(seed)
        self.pick = self.dice.choice
        self.case, self.reports, self.signs = Case(), [], ['significant-harm', 'immediate-danger']

    def maybe(self, chance, text):
        return f' {text}' if self.dice.random() < chance else ''

    def reporter(self):
        return self.maybe(0.6, f'reporter={self.pick(REPORTERS)}')

    def report(self):
        self.signs.append(self.pick(self.pick([SIGNS, SIGNS, list_facts()])))
        self.reports.append(f'r{len(self.reports) + 1}')
        entry = self.pick([f'facts {self.signs[-1]}' + self.maybe(0.2, self.pick(SIGNS))] * 4 + [
            f'observed indicators={self.pick(list_indicators())}', f'note text={self.pick(NOTES)}'])
        return f'{entry} id={self.reports[-1]}{self.reporter()}'

    def pair_of_reports(self):
        """The second report arrives before the decision on the first."""
        first = self.report() + self.pick(['', '; referral-sent', '; wait 1'])
        decision = self.form(self.pick(DECISIONS), covers=self.reports[-1])
        return f'{first}; {self.report()}; {decision}'

    def answer(self):
        answer = self.pick([f'{self.pick(self.signs)}=no', 'significant-harm=no likely-significant-harm=no',
                            'child-back=no', 'child-back', 'seen-at-hospital'])
        entry = self.pick(['facts', 'facts', f'facts {self.pick(LESSER)}', 'observed indicators=housing/cramped'])
        return f'{entry} {answer}{self.reporter()}' + self.maybe(0.2, 'happened-again=no')

    def form(self, event, **given):
        form = describe(event)
        values = {name: self.pick(choices) for name, field in form['properties'].items()
                  if (choices := choices_of(field))}
        current = {event.id for event in self.case.record.current_events}
        report = self.pick([one for one in self.reports if one in current] or ['e1'])
        values |= {'covers': report, 'note': report, 'signs': self.signs[-1],
                   'approved-by': 'team_manager', 'reason': 'Agreed', 'warning-lifted': 'yes', 'by': self.pick(ROLES),
                   'text': NOTES[-1]} | given
        names = dict.fromkeys([*form['properties'], *['covers'] * (event == 'strategy-discussion')])
        return event + ''.join(
            self.maybe(1 if name in form['required'] or name in given else CHANCES.get(name, 0.2),
                       f'{name}={values[name]}') for name in names if name in values)

    def decision(self):
        return self.form(self.pick(DECISIONS))

    def turn(self):
        return self.form(self.pick(TURNS))

    def any_event(self):
        return self.form(self.pick(list_events()))

    def task(self):
        task = self.pick(self.case.view.tasks or [None])
        if task is None or task.act in (None, 'facts'):
            return self.answer()
        return f'step-done step={task.id}' if task.act == 'step-done' else self.form(task.act)

    def wait(self):
        return f'wait {self.pick([1, 1, 3, 10, 40, 120])}'

    def earlier_day(self):
        return self.case.now.date() - timedelta(days=self.pick([0, 1, 5, 30, 100]))

    def late_entry(self):
        return f'{self.pick([self.report, self.decision, self.turn])()} at={self.earlier_day()}'

    def correction(self):
        entry = self.pick(self.case.record.current_events[1:] or [None])
        if entry is None:
            return self.report()
        return self.pick([f'retract {entry.id}', f'correct {entry.id} at={self.earlier_day()}',
                          f'correct {self.pick(self.reports)} {self.pick(SIGNS)}'])

    def rare_move(self):
        return self.pick(['move leeds', 'stored-by-1.15'])

    def enter(self, moves):
        """Writes out each tick, so that every release plays the same entries. A rejected entry is left out."""
        for move in moves.split('; '):
            ticks = [f'step-done step={step}' for step in self.case.list_steps('tick', ())] if move == 'tick' else None
            try:
                self.case = self.case.then(*[move] if ticks is None else ticks)
            except safeguard.Error:
                continue


def invent(seed, keeper=None):
    """Returns a case with a child, a report, the work that leads to some stage, and then a few random moves."""
    author = Author(str(seed))
    author.enter(f'facts {keeper or author.pick(KEEPERS)} {author.pick(AGES)}; {author.report()}; '
                 f'{author.pick(STAGES)}')
    weights = {author.report: 3, author.pair_of_reports: 1.5, author.answer: 1.5, author.decision: 4, author.turn: 4,
               author.any_event: 2, author.task: 3, author.wait: 3, author.late_entry: 1.5, author.correction: 1,
               author.rare_move: 0.6}
    for write in author.dice.choices(list(weights), weights.values(), k=author.dice.randint(2, 7)):
        author.enter(write())
    return author.case

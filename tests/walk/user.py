# SPDX-License-Identifier: LGPL-2.1-or-later
"""A user who follows the next steps at random, and makes mistakes."""
from __future__ import annotations

import functools
import random
import re
from datetime import date
from typing import Any

import clerk
import safeguard
from history import CASES, DAY, Entry, History, Json, LIMITS, OPEN, PARTNERS, Setting, UNREAD

AGENCIES = ('police', 'health', 'Elm Academy', 'probation')
# Each is a partner in some of the walk's areas, and a neighbour in the others.
REAL_NAMES = {'local-authority': ('Kent County Council', 'Rutland CC', 'Stockport MBC', "Children's Services"),
              'health': ('NHS Kent and Medway', 'NHS Greater Manchester ICB'),
              'police': ('Kent Police', 'Leicestershire Constabulary', 'GMP'),
              'probation': ('National Probation Service', 'Kent Community Health NHS Foundation Trust', 'KCHFT')}
NOTES = ('She has an unexplained bruise on her arm.', 'He is often hungry and his clothes are dirty.',
         'Mum would like help with bedtime routines.')
WORDS: dict[str, tuple[str, ...]] = {
    'text': NOTES, 'person': tuple(f'Member {letter}' for letter in 'ABCDEFGHIJKLMN'), 'by': AGENCIES,
    'owner': AGENCIES, 'child': ('A', 'B', 'C'), 'council': ('Leeds', 'kent', 'Cardiff Council'),
    'agency': AGENCIES, 'agencies': AGENCIES, 'parties': PARTNERS, 'action': ('A1', 'A2', 'A3', 'A4'),
    'agency-name': ('Oak Primary School',),  # Documents keep a name as it was typed, so a sentence is unfair here.
    'approved-by': ('team manager', 'NULL'),
    'recommendation': ('R1', 'R2'),
    'boards': ('Adults Board; Family Partnership',), 'board': ('Adults Board', 'Family Partnership'),
    'seat': ('Lay member',),
    'item': ('Budget', 'Training plan'), 'review': ('Review A', 'Review B'), 'name': ('Autumn round',),
    'what': ('Update the guidance',)}
USUALLY_GIVEN = ('agency', 'agencies', 'action', 'due', 'owner', 'pence', 'parties', 'agree-rest', *PARTNERS)
LEFT_EMPTY = ('standards', 'grades', 'lowest-met', 'clause', 'year', 'years', 'for', 'basis-points', 'case',
              'commitment', 'grant', 'time', 'date-of-birth', 'expected-birth', 'for-recommendation')
RARE = re.compile('risk$|danger|withdrawn|not-met|closed|dropped|paused|^note$|excused|locked|against|secretary')
NOT_WORK = ('facts', 'note', 'immediate-risk', 'at-risk', 'vote', 'paused', 'withdrawn', 'criteria-not-met',
            'put-on-hold', 'council-involved', 'case-refused', 'planned', 'cancelled')
RECURRING = ('review-conference-held', 'looked-after-child-visited')
# The first match takes an item's subject. Spending counts against a grant only if `grant` names it, not `note`.
SUBJECT_FIELDS = ('case', 'action', 'from', 'agency', 'agencies', 'grant', 'note', 'review', 'decision', 'waiting-for',
                  'duty', 'post', 'board', 'by', 'recommendation')
NOTIFIABLE = {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'}
NOT_HELD = ['child-seen', 'core-group-held', 'looked-after-child-visited', 'initial-health-assessment-completed']
CONCERN_NEWS = ('referral-received', 'referral-received', 'strategy-discussion', 'significant-harm-suspected',
                'initial-conference-held', 'became-looked-after', 'taken-into-police-protection')
CONCERN_TURNS = ('no-further-action', 'case-closed', 'early-help-began', 'child-protection-plan-began')
REVIEW_TURNS = ('local-review-decided', 'no-review-decided', 'panel-answered', 'put-on-hold')


def choices_of(schema: Json) -> list[Any]:
    return [choice['enum'][0] for choice in schema.get('oneOf', ())] or schema.get('examples', [])


def value_for(name: str, schema: Json, today: date, rng: random.Random) -> Any:
    if 'default' in schema:
        return schema['default']
    if schema.get('type') == 'array':
        values = choices_of(schema['items'])[:6] or list(WORDS.get(name, AGENCIES))
        return rng.sample(values, min(len(values), 2 if name == 'parties' else rng.randint(1, 3)))
    if choices := choices_of(schema):
        if 'yes' in choices and 'no' in choices:
            chance = 0.03 if 'danger' in name else 0.75 if name in (*PARTNERS, *NOTIFIABLE, 'agree-rest') else 0.15
            return 'yes' if rng.random() < chance else 'no'
        partners = [choice for choice in choices if choice in PARTNERS]
        return rng.choice(partners if partners and len(choices) > 20 else choices)
    if schema.get('format') == 'date':
        return str(today + rng.randint(2, 30) * DAY)
    if schema.get('type') in ('integer', 'number'):
        return rng.randint(1, 400) * 12_345 if name == 'pence' else max(schema.get('minimum', 0),
                                                                        min(schema.get('maximum', 9), 9))
    return rng.choice(WORDS.get(name, ('Agreed by telephone.',)))


def rename(name: str, value: Any, today: date) -> Any:
    """On one day in four, the user types real names in place of ids."""
    if isinstance(value, list):
        return [rename(name, one, today) for one in value]
    if name == 'from' and today.year < 2025:  # The older bundled funds accept only their own contributors.
        return value
    turn, day = divmod(today.toordinal(), 4)
    names = REAL_NAMES.get(value) if name in ('by', 'from', 'owner', 'agency', 'agencies', 'parties') else None
    return names[turn % len(names)] if names and day == 0 else value


def fill(schema: Json, today: date, rng: random.Random, optional: float = 0.0) -> Json:
    """Fills in the required fields, and this share of the others."""
    def is_given(name: str) -> bool:
        if name in schema['required']:
            return True
        return optional > 0 and name not in LEFT_EMPTY and rng.random() < (0.85 if name in USUALLY_GIVEN else optional)
    fields = {name: value_for(name, part, today, rng)
              for name, part in schema['properties'].items() if name != 'at' and is_given(name)}
    if 'organisation' in fields:  # Its `agency` is then its role, and not a name.
        return fields
    typed = {name: rename(name, value, today) for name, value in fields.items()}
    # The form names the partner whose promise is unpaid. Another name could be another payer, who promised nothing.
    if 'from' in fields and 'default' in schema['properties']['from']:
        typed['from'] = fields['from']
    return typed


def fill_to_complete(history: History, schema: Json) -> Json:
    """Fills in a form with the answers that complete the step."""
    fields = fill(schema, history.today, random.Random(len(history.entries)))
    answers = {'involved-in-case': 'no', 'works-for-agency': 'no', 'conflict-of-interest': 'no', 'agree-rest': 'yes',
               'reason': 'Agreed by telephone.', 'pence': 90_000_000}
    for name, part in schema['properties'].items():
        good = [choice for choice in choices_of(part) if choice in ('accepted', 'confirmed', 'met')]
        if good or name in answers:
            fields[name] = good[0] if good else answers[name]
        elif name == 'heading' and name in fields and choices_of(part):
            fields[name] = choices_of(part)[-1]
    return fields


def do_item(history: History, item: Any) -> History:
    """Records a checklist item as done."""
    offered = next((step for step in history.result.next_steps if step.act == item.act), None)
    schema = offered.schema if offered else history.record.describe(item.act)
    fields = fill_to_complete(history, schema)
    name = next((name for name in SUBJECT_FIELDS if name in schema['properties']), None)
    if item.act == 'step-done':
        fields['step'] = item.id
    elif item.subject and item.act == 'escalated':  # The subject is where it goes, not who sends it.
        fields['to'] = item.subject
    elif item.subject and history.kind == 'concern' and name != 'action':
        fields['strand'] = item.subject
    elif item.subject and name:
        fields[name] = [item.subject] if name == 'agencies' else item.subject
    if item.act == 'note' and history.kind == 'concern':  # Any other note may be a new report.
        fields |= {'text': 'Discussed by telephone.', 'new-concern': 'no'}
    if item.act == 'onward-referral-decided':
        fields['service'] = next(event['service'] for event in history.events if event['id'] == item.started_by)
    if item.act == 'tested':
        fields['test'] = item.id.split('/')[1].split('@')[0]
    if (year := re.search(r'\d{4}-\d\d', item.id)) and 'year' in schema['properties']:
        fields['year'] = year[0]
    return history.add(item.act, fields)


def make_mistake(history: History, rng: random.Random) -> History:
    event = rng.choice(history.events)
    act = rng.choice(('repeat', 'correct', 'retract'))
    if act == 'repeat':
        return history.add(event['type'], {**history.retyped([event]).entries[0].fields, 'at': str(history.today)})
    day = min(history.today, date.fromisoformat(event['at'][:10]) + rng.randint(-3, 3) * DAY)
    return history.with_entry(Entry(event['id'], act, {'at': str(day)} if act == 'correct' else {}, history.today))


def decide_on_report(history: History, rng: random.Random) -> History:
    """Social care decides on one of two reports, and a supervisor may bring back what that ended."""
    reports = [event['id'] for event in history.events if event.get('happened-again')]
    if history.result.ended_undone and rng.random() < 0.5:
        return history.add('step-reopened', {'step': rng.choice(history.result.ended_undone).id})
    if len(reports) < 2:
        return history.add('facts', {rng.choice(('neglect', 'forced-marriage')): 'yes', 'happened-again': 'yes'})
    act, fields = rng.choice((('report-decided', {'outcome': 'no-harm'}), ('judgement', {'duty': 'section-17'}),
                              ('strategy-discussion', {})))
    return history.add(act, {**fields, 'covers': [rng.choice(reports)], 'by': rng.choice(('social worker', 'MASH')),
                             'approved-by': rng.choice(WORDS['approved-by']), 'reason': 'Agreed by telephone.',
                             'warning-lifted': rng.choice(('yes', 'no'))})


def take_step(history: History, rng: random.Random, is_messy: bool) -> History:
    if is_messy and len(history.events) > 1 and rng.random() < 0.2:
        return make_mistake(history, rng)
    if history.kind == 'incident' and len(history.entries) == 1 and rng.random() < 0.8:
        return history.add('facts', {**NOTIFIABLE,
                                     **rng.choice(({}, {}, {'child-died': 'yes', 'looked-after': 'yes'}))})
    if history.kind == 'incident' and history.entries and rng.random() < 0.06:
        if rng.random() < 0.3:
            return history.add('council-involved',
                               fill(history.record.describe('council-involved'), history.today, rng, 0.8))
        return history.add('facts', {'child': rng.choice(WORDS['child']), **NOTIFIABLE,
                                     rng.choice(('child-died', 'looked-after')): rng.choice(('yes', 'no'))})
    if history.kind == 'incident' and history.entries and history.today.day % 11 == 0 and rng.random() < 0.5:
        if history.result.ended_undone:
            return history.add('step-reopened', {'step': rng.choice(history.result.ended_undone).id})
        act = rng.choice(('referral-received', 'incident-details'))
        return history.add(act, {'incident-date': str(history.today - 3 * DAY), 'place': 'At home', 'sex': 'female'})
    if any(entry.act == 'rapid-review-sent' for entry in history.entries) and rng.random() < 0.15:
        act = 'reopened' if history.is_closed else rng.choice(REVIEW_TURNS)
        return history.add(act, fill(history.record.describe(act), history.today, rng, 0.8))
    if history.kind == 'meeting' and 1 <= len(history.entries) <= 3 and rng.random() < 0.9:
        number = len(history.entries) - 1
        return history.add('attended', {'person': f'Partner {number}', 'agency': PARTNERS[number]})
    if history.kind == 'meeting' and len(history.entries) > 3 and rng.random() < 0.5:
        return clerk.minute(history, rng)
    if history.kind == 'partnership' and history.entries and rng.random() < 0.2:
        return clerk.change_lead(history, rng)
    if history.kind != 'incident' and len(history.entries) == 4 and rng.random() < 0.3:
        return history.add('action-agreed', fill(history.record.describe('action-agreed'), history.today, rng, 0.3))
    if history.kind not in ('concern', 'incident') and len(history.entries) == 5 and history.today.day % 2 == 0:
        return history.add('note', {'text': 'Discussed by telephone.'})
    if history.kind in ('audit', 'partnership') and len(history.entries) == 6 and history.today.day % 2 == 0:
        return history.add('recommendation-received', {'recommendation': 'R1', 'what': 'Update the guidance'})
    if history.setting == UNREAD and len(history.entries) in (2, 5):
        fields = rng.choice(({}, {'new-concern': 'no'}, {'suggested': ['neglect'], 'suggested-by': 'our-model'}))
        return history.add('note', {'text': rng.choice(NOTES), **fields})
    if history.kind == 'concern' and len(history.entries) in (3, 6) and history.today.day % 3 == 0:
        return history.add('transferred', {'to': rng.choice(('kent', 'stockport', history.setting.council))})
    if history.kind == 'concern' and len(history.entries) == 1 and history.today.day % 2 == 0:
        return history.add('facts', {'record-keeper': rng.choice(('social-worker', 'safeguarding-lead')),
                                     'date-of-birth': f'{history.today.year - rng.randint(1, 14)}-06'})
    if history.kind == 'concern' and history.entries and history.entries[0].entered.day % 3 == 0 \
            and rng.random() < 0.6:
        return decide_on_report(history, rng)
    if history.kind == 'concern' and history.entries and rng.random() < 0.25:
        return history.add(rng.choice(CONCERN_NEWS + CONCERN_TURNS), {})
    if history.kind == 'concern' and history.entries and rng.random() < 0.1:
        act = rng.choice(('observed', 'referral-details', 'observed',
                          ('home-changed', 'legal-status-changed', 'onward-referral-sent')[history.today.day % 3]))
        return history.add(act, fill(history.record.describe(act), history.today, rng, 1))
    if history.kind in (*CASES, 'process') and len(history.entries) == 2 and history.today.day % 5 == 0:
        fields = fill(history.record.describe('imported'), history.today, rng)
        if history.kind == 'concern' and history.today.day % 10 == 5:
            fields |= {'not-held': NOT_HELD, 'at': str(history.today - 60 * DAY)}
        return history.add('imported', fields)
    if history.setting == LIMITS and rng.random() < (0.4 if history.entries else 1):
        fields = rng.choice(({}, {'priority': 'urgent'}, {'priority': 'urgent', 'time': '09:15'}, {'time': '16:00'}))
        if not history.entries:
            return history.add('raised', {**fields, 'by': 'school', 'parties': ['school', 'police']})
        return history.add('escalated', {**fields, **rng.choice(({}, {}, {'to': 'mediation'}))})
    if history.kind == 'fund' and history.entries and rng.random() < 0.12:
        return history.add('case-submitted', fill(history.record.describe('case-submitted'), history.today, rng))
    if history.kind == 'dispute' and history.entries and rng.random() < (0.4 if history.is_closed else 0.12):
        return history.add(rng.choice(('reopened', 'escalated')) if history.is_closed else 'resolved', {})
    if is_messy and history.kind in (*CASES, 'risk', 'process') and history.entries and rng.random() < 0.1:
        act = rng.choice(history.record.list_event_types())
        return history.add(act, fill(history.record.describe(act), history.today, rng))
    if history.entries and rng.random() < 0.3:
        items = [item for item in history.result.checklist if item.state in OPEN and item.act not in (None, 'resolved')]
        if items:
            return do_item(history, rng.choice(items))
    steps = history.result.next_steps
    if not steps:
        return history
    weights = [0.3 if RARE.search(step.act) or step.act == 'resolved' else 5 if step.clock or step.act == 'attended'
               else 1
               for step in steps]
    step = rng.choices(steps, weights)[0] if history.entries else steps[0]
    fields = fill(step.schema, history.today, rng, 0.8 if step.act in ('facts', 'note-reviewed', 'return-received')
                  else 0.3)
    if is_messy and history.kind != 'meeting' and rng.random() < 0.25:
        fields['at'] = str(history.today - rng.randint(1, 5) * DAY)
    if history.kind in CASES and rng.random() < 0.3:
        fields['time'] = rng.choice(('00:00', '09:15', '12:00', '16:00'))
    return history.add(step.act, fields)


def walk(setting: Setting, kind: str, rng: random.Random) -> list[History]:
    """Returns the history after each step."""
    history = History(setting, kind, setting.first_day + rng.randrange(150) * DAY)
    is_messy = rng.random() < 0.5
    gaps = {'meeting': (0,), 'fund': (0, 5, 20, 45)}.get(kind, (0, 0, 1, 1, 2, 4, 9))
    seen = []
    for number in range(rng.randint(6, {'incident': 36, 'concern': 12, 'dispute': 9}.get(kind, 14))):
        # Every fund reaches a third financial year.
        if kind == 'fund' and number in (3, 5):
            history = history.later(366)
        try:
            history = take_step(history.later(rng.choice(gaps)), rng, is_messy)
        except safeguard.Error:
            continue
        seen.append(history)
    return seen


@functools.lru_cache(maxsize=1)
def finish(history: History) -> History:
    """Does everything on the checklist, then each other piece of work that is offered, until the record closes.

    A child's visits and reviews recur for ever, so for a concern it does only what is urgent.
    """
    tried: set[str] = set()
    # Danger that was recorded as a fact of an incident ends only with a new answer.
    for event in history.events:
        if history.kind == 'incident' and event['type'] == 'facts' and event.get('immediate-danger') == 'yes':
            history = history.add('facts', {'immediate-danger': 'no',
                                            **{key: event[key] for key in event.keys() & {'child'}}})
    # A note that only repeats a sign is checked by answering a question.
    if history.kind == 'incident' and any((item.id, item.act) == ('note-reviewed', 'facts') and item.state in OPEN
                                          for item in history.result.checklist):
        history = history.add('facts', {'happened-again': 'no'})
    for _ in range(70):
        item = next((item for item in history.result.checklist
                     if item.state in OPEN and item.act and item.act != 'facts'
                     and item.id + item.name not in tried
                     and not (history.kind == 'process' and item.act + item.name in tried)
                     and (history.kind != 'concern' or item.urgency in ('now', 'today'))), None)
        try:
            if item:
                tried |= {item.id + item.name, item.act + item.name}
                history = do_item(history.later(history.kind == 'concern'), item)
                continue
            steps = [step for step in history.result.next_steps if step.act not in (*NOT_WORK, 'judgement', *tried)]
            if history.is_closed or not steps or history.kind == 'concern':
                break
            step = max(steps, key=lambda step: (step.act in ('review-closed', 'signed-off'), bool(step.to)))
            tried.add(step.act)
            history = history.add(step.act, fill_to_complete(history, step.schema))
        except safeguard.Error:
            continue
    return history

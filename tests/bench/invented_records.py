# SPDX-License-Identifier: LGPL-2.1-or-later
"""Stored records for the benchmarks. They are all invented."""
from __future__ import annotations

import json
import random
from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

LONG_CASE_START, LONG_CASE_DAYS = date(2023, 11, 1), 3 * 365
LONG_CASE_NOW = f'{LONG_CASE_START + timedelta(LONG_CASE_DAYS)}T18:00'
COUNCIL_TODAY = date(2027, 3, 15)
FUND_START, FUND_DAYS = date(2021, 4, 1), 5 * 365

NOTES = ('Home visit. The kitchen was clean and there was food in the fridge. He showed me his school books.',
         'Left a message for the health visitor about the date of the next meeting.',
         'Spoke to the teacher, who says that attendance is better this term.',
         'Supervision with the team manager. The plan stays as it is.')
CONCERNS = ('School rang to say that she came in without a coat again and was hungry.',
            'Mum said that her ex-partner came to the house and shouted at her. Police were called.')
HEADINGS = ('staffing', 'scrutiny', 'training', 'communications', 'venues', 'other-costs')
SIGNS = ('neglect', 'abuse', 'domestic-abuse', 'self-harm', 'goes-missing', 'additional-need', 'disabled',
         'young-carer', 'significant-harm', 'immediate-danger', 'bullying', 'exploitation')
PURCHASES = ('Venue hire', 'Salary recharge', 'Independent reviewer', 'Printing', 'Website hosting',
             'Neglect course, trainer', 'Leaflets on safer sleep')
PAYEES = ('Oak Hall', 'Northern Print', 'Bright Training Ltd', 'the council', 'Webworks', 'Town Library')
PARTNERS = ('local-authority', 'health', 'police')

# Each event, with the days since the first.
Story = Sequence[tuple[str, int]]
ASSESSING: Story = (('referral-received', 0), ('referral-decided', 0), ('child-seen', 3))
ASSESSED: Story = (*ASSESSING, ('assessment-completed', 30), ('case-closed', 31))
IN_NEED: Story = (*ASSESSING, ('assessment-completed', 30), ('child-in-need-plan-began', 30),
                  *(('child-seen', day) for day in range(51, 140, 21)))
HELPED: Story = (*IN_NEED, ('child-in-need-plan-ended', 150), ('case-closed', 150))
LEFT_CARE: Story = (('became-looked-after', 0), *(('looked-after-child-visited', day) for day in range(1, 1470, 21)),
                    ('ceased-to-be-looked-after', 1470), ('case-closed', 1540))
HELP: Story = (*ASSESSING, ('assessment-completed', 20), ('child-in-need-plan-began', 20))
ENQUIRY: Story = (*ASSESSING, ('strategy-discussion', 3), ('section-47-enquiry-completed', 9),
                  ('assessment-completed', 18))
# How each long case starts, and its regular meeting.
LONG_CASES = ((HELP, 'child-in-need-review-held'), ((*ENQUIRY, ('initial-conference-held', 18)), 'core-group-held'),
              ((*ENQUIRY, ('became-looked-after', 18)), 'looked-after-review-held'))
# Each story, how many records in 100 have it, and the most weeks since its last event.
COUNCIL = ((ASSESSED, 45, 130), (HELPED, 18, 130), (LEFT_CARE, 7, 50), (ASSESSING, 12, 3), (IN_NEED, 18, 3))


def add_routine_entry(record: Any, day: date, meeting: str, dice: random.Random) -> None:
    """Mostly notes, visits and meetings, with a few corrections, forms, new concerns and agreed actions."""
    chance, number = dice.random(), record.revision
    if chance < 0.38:
        note = record.add('note', at=day, text=f'{dice.choice(NOTES)} Reference {number}.')
        if dice.random() < 0.03:
            record.correct(note, 'Typing mistake', text=dice.choice(NOTES))
    elif chance < 0.75:
        record.add('child-seen', at=day, alone=dice.random() < 0.7)
    elif chance < 0.92:
        record.add(meeting, at=day)
    elif chance < 0.95:
        answers = {sign: dice.random() < 0.2 for sign in dice.sample(SIGNS[:8], 3)}
        record.add('facts', {'at': day, 'immediate-danger': False, **answers})
    elif chance < 0.97:
        record.add('note', at=day, text=dice.choice(CONCERNS))
    else:
        record.add('action-agreed', at=day, action=f'A{number}', what='Brief the team', owner=dice.choice(PARTNERS),
                   due=day + timedelta(dice.randrange(20, 90)))
        if dice.random() < 0.7:
            record.add('action-completed', at=day, action=f'A{number}')


def make_long_case(area: Any, size: int, dice: random.Random) -> str:
    """Three years in need, on a protection plan or in care. The area's time must be LONG_CASE_NOW."""
    story, meeting = dice.choice(LONG_CASES)
    record = area.create('concern', f'c-{dice.randrange(10**9)}')
    record.add('facts', {'at': LONG_CASE_START, 'record-keeper': 'social-worker', 'reporter': 'teacher',
                         'date-of-birth': date(2012, 1, 1) + timedelta(dice.randrange(3000)),
                         dice.choice(SIGNS[:8]): True, **({} if story is HELP else {'significant-harm': True})})
    for event, days in story:
        record.add(event, at=LONG_CASE_START + timedelta(days))
    first = story[-1][1] + 1
    while record.revision < size:
        day = LONG_CASE_START + timedelta(first + record.revision * (LONG_CASE_DAYS - first) // size)
        add_routine_entry(record, day, meeting, dice)
    return str(record.to_json())


def make_council_case(area: Any, name: str, dice: random.Random) -> str:
    """One of a council's concerns, of which 7 in 10 are closed. The area's date must be COUNCIL_TODAY."""
    story, _, weeks = dice.choices(COUNCIL, [share for _, share, _ in COUNCIL])[0]
    first = COUNCIL_TODAY - timedelta(story[-1][1] + 7 * dice.randrange(weeks))
    record = area.create('concern', name)
    record.add('facts', {'at': first, 'record-keeper': 'social-worker', 'reporter': 'teacher',
                         'age': dice.randrange(1, 13), dice.choice(SIGNS[:8]): True})
    for event, days in story:
        approval = {'approved-by': 'team manager'} if event in ('case-closed', 'child-in-need-plan-ended') else {}
        record.add(event, {'at': first + timedelta(days), **approval})
    return str(record.to_json())


def make_fund(size: int, dice: random.Random) -> str:
    """Five years of receipts and payments, as another program would write them. Each payment has its own note, and
    many are entered some days late."""
    events = []
    for number in range(size):
        entered = FUND_START + timedelta(number * FUND_DAYS // size)
        day = max(entered - timedelta(dice.choice((0, 0, 1, 3, 9, 25))), FUND_START)
        if number % 15 == 0:
            fields = {'type': 'received', 'from': dice.choice(PARTNERS), 'pence': dice.randrange(10**6, 3 * 10**6)}
        else:
            note = f'{dice.choice(PURCHASES)}, {dice.choice(PAYEES)}, {day:%B %Y}, INV{dice.randrange(10**6)}'
            fields = {'type': 'spent', 'heading': dice.choice(HEADINGS), 'pence': dice.randrange(10**3, 10**5),
                      'note': note}
        events.append({'id': f'{dice.getrandbits(128):032x}', 'at': str(day), 'recorded': f'{entered}T12:00:00Z',
                       'recorded-by': f'u-{dice.randrange(9)}', **fields})
    return json.dumps({'safeguard-record': 1, 'kind': 'fund', 'id': 'f', 'area': 'leeds', 'events': events})

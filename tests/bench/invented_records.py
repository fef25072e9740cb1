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

OPENING = ('referral-received', 'referral-decided', 'strategy-discussion', 'child-seen',
           'section-47-enquiry-completed', 'assessment-completed', 'became-looked-after',
           'initial-health-assessment-completed')
NOTES = ('Rang the carer to agree the date of the next visit.', 'The school says that attendance is good.',
         'Contact with her mother went well. She was settled afterwards.')
SIGNS = ('neglect', 'abuse', 'domestic-abuse', 'self-harm', 'goes-missing', 'additional-need', 'disabled',
         'young-carer', 'significant-harm', 'immediate-danger', 'bullying', 'exploitation')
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
# Each story, how many records in 100 have it, and the most weeks since its last event.
COUNCIL = ((ASSESSED, 45, 130), (HELPED, 18, 130), (LEFT_CARE, 7, 50), (ASSESSING, 12, 3), (IN_NEED, 18, 3))


def make_long_case(area: Any, size: int) -> str:
    """Three years in care. The area's time must be LONG_CASE_NOW."""
    record = area.create('concern', 'c-1')
    record.add('facts', at=LONG_CASE_START, record_keeper='social-worker', age=6, neglect=True, significant_harm=True)
    for event in OPENING:
        record.add(event, at=LONG_CASE_START)
    for number in range(size - len(OPENING) - 1):
        day = LONG_CASE_START + timedelta(5 + number * LONG_CASE_DAYS // size)
        if number % 20 == 1:
            record.add('looked-after-review-held', at=day)
        elif number % 4 == 0:
            record.add('child-seen', at=day)
        elif number % 12 == 3:
            record.add('observed', at=day, indicators=['education/often-absent'])
        else:
            record.add('note', at=day, text=NOTES[number % len(NOTES)])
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
    """Five years of receipts and spending."""
    events = []
    for number in range(size):
        day = FUND_START + timedelta(number * FUND_DAYS // size)
        if number % 4 == 0:
            fields = {'type': 'received', 'from': dice.choice(PARTNERS), 'pence': dice.randrange(10**5, 10**6)}
        else:
            fields = {'type': 'spent', 'heading': 'training', 'pence': dice.randrange(10**3, 10**5)}
        events.append({'id': f'e{number}', 'at': str(day), 'recorded': f'{day}T12:00:00Z', **fields})
    return json.dumps({'safeguard-record': 1, 'kind': 'fund', 'id': 'f', 'area': 'rutland', 'events': events})

# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a clerk records beyond the next steps: people coming and going, deputies and amended votes."""
from __future__ import annotations

import random

from history import History, PARTNERS

TIMES = ({}, {}, {'time': '09:30'}, {'time': '10:10'}, {'time': '11:45'})
AUTHORITY = ({}, {'authority': True}, {'authority': False}, {'nominated': True})
MOTIONS = ({'decision': 'approve-budget'}, {'decision': 'decision', 'item': 'Training plan'})


def minute(history: History, rng: random.Random) -> History:
    partner = rng.randrange(len(PARTNERS))
    act, fields = rng.choice((
        ('arrived', {'by': f'Partner {partner}', **rng.choice(TIMES)}),
        ('left', {'by': f'Partner {partner}', **rng.choice(TIMES)}),
        ('attended', {'person': f'Deputy {partner}', 'agency': PARTNERS[partner], 'as': 'substitute',
                      **rng.choice(AUTHORITY)}),
        ('decision', {'what': 'Update the guidance', **rng.choice(TIMES)}),
        ('vote', {**rng.choice(MOTIONS), PARTNERS[partner]: 'yes', **rng.choice(TIMES)}),
        ('vote', {**rng.choice(MOTIONS), **dict.fromkeys(PARTNERS, 'yes'), PARTNERS[partner]: 'no'})))
    return history.add(act, fields)


def change_lead(history: History, rng: random.Random) -> History:
    if rng.random() < 0.3:
        return history.add('stood-down', {'post': 'police-lead'})
    return history.add('appointed', {'post': 'police-lead', 'person': rng.choice(('Officer A', 'Officer B'))})

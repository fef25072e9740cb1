# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invents a council's children. Every interval is within the law and the council's own standards."""

import collections
import random
from datetime import date, datetime, time, timedelta

TODAY = date(2026, 11, 9)  # The first morning, a Monday.
HORIZON = TODAY + timedelta(120)
# All that the council writes. There is no national interval for these visits.
OVERLAY = """safeguard-pack: 1
id: our-standards
title: Our practice standards
overlays: rutland
in-force: {from: 2018-01-01}
casework:
  steps: {plan-visit: {binding: true}, need-plan-visit: {binding: true}}
"""


rng = random.Random()
tables = collections.defaultdict(list)
routes = collections.defaultdict(list)  # The routes that each child took.
LESSER = ['neglect', 'domestic abuse', 'domestic abuse', 'parental drugs', 'parental mental health']
SERIOUS = ['physical abuse', 'physical abuse', 'sexual abuse', 'neglect', 'domestic abuse', 'exploitation']


def put(table, **row):
    tables[table].append({'id': len(tables[table]) + 1, **row})
    return tables[table][-1]


def days(n):
    return timedelta(n)


def after(day, low, high):
    """A weekday that is low to high days later. It is brought forward, never put back, unless that would not be
    later."""
    found = day + days(rng.randint(low, high))
    while found.weekday() > 4:
        found -= days(1)
    while found <= day or found.weekday() > 4:
        found += days(1)
    return found


def every(day, first, gap, end):
    day = after(day, *first)
    while day < min(end, HORIZON):
        yield day
        day = after(day, *gap)


def at(day, low=10, high=16):
    return datetime.combine(day, time(rng.randint(low, high), rng.choice([0, 15, 30, 45])))


def birthday(child, years):
    return child['born'].replace(
        year=child['born'].year + years,
        day=min(child['born'].day, 28) if child['born'].month == 2 else child['born'].day,
    )


def minors(kids, day):
    return [k for k in kids if day < birthday(k, 18)]


def each(table, kids, **row):
    return [put(table, person=k['id'], **row) for k in kids]


def team(kids, day, name):
    each('allocation', kids, started=day, team=f"{name} {'North' if kids[0]['family'] % 2 else 'South'}")


def meet(kids, day, kind, outcome=None, hours=(10, 16)):
    if kind in ('core', 'need') and rng.random() < 0.05:
        each(
            'meeting_child',
            kids,
            meeting=put('meeting', held=at(day - days(2)), kind=kind, status='cancelled')['id'],
            outcome=None,
        )
    each(
        'meeting_child',
        minors(kids, day),
        meeting=put('meeting', held=at(day, *hours), kind=kind, status='held')['id'],
        outcome=outcome,
    )


def visit(kids, day, kind, hours=(10, 16)):
    made = put('visit', made=at(day, *hours), kind=kind)['id']
    for k in minors(kids, day):
        put('visit_child', visit=made, person=k['id'], seen=k['born'] <= day, alone=day >= birthday(k, 4))


def plan(kids, start, end, kind, category=None):
    for k in minors(kids, start):
        put('plan', person=k['id'], started=start, kind=kind, category=category, ended=min(end, birthday(k, 18)))


def new_contact(kids, start, end):
    """A police notice on an open case, which the manager decides is within the plan."""
    if (end - start).days > 60 and rng.random() < 0.3:
        day = after(start, 20, (end - start).days - 20)
        if day < TODAY - days(7):
            each(
                'contact',
                minors(kids, day),
                received=at(day),
                reason='domestic abuse',
                decided=day,
                outcome='open case',
            )


def need_plan(kids, start, length):
    end = after(start, *length)
    team(kids, start, 'Family Support')
    plan(kids, start, end, 'need')
    for day in every(start, (5, 15), (18, 25), end):
        visit(kids, day, 'need')
    for day in every(start, (30, 50), (60, 84), end):
        meet(kids, day, 'need')
    for day in every(start, (330, 360), (330, 360), end - days(45)):
        each('assessment', minors(kids, day + days(45)), started=day, kind='update', authorised=after(day, 20, 40))
    new_contact(kids, start, end)
    return end


def protection_plan(kids, start, reviews):
    team(kids, start, 'Safeguarding')
    meet(kids, start, 'initial', 'plan')
    end = start
    for n in range(reviews):
        end = after(end, *((150, 172) if n else (75, 86)))
        meet(kids, end, 'review', 'continue' if n < reviews - 1 else 'end')
    plan(kids, start, end, 'protection', rng.choice(['NEG', 'NEG', 'EMO', 'PHY', 'SAB']))
    for day in every(start, (2, 7), (8, 13), end):
        visit(kids, day, 'protection')
    for day in every(start, (5, 11), (26, 38), end):
        meet(kids, day, 'core')
    new_contact(kids, start, end)
    return end


def in_care(k, start, length, order, moves=True):
    end = min(after(start, *length), birthday(k, 18))
    team([k], start, 'Children in Care')
    put('care', person=k['id'], started=start, ended=end)
    plan([k], after(start, 1, 4), end, 'placement')
    plan([k], after(start, 2, 9), end, 'care')
    steps = {
        'police': [('L1', 0), ('V2', 2), ('C1', 14), ('C2', 190)],
        'court': [('C1', 0), ('C2', 180)],
        'agreed': [('V2', 0)],
    }[order]
    steps = [(code, start + days(n)) for code, n in steps if start + days(n) < end]
    for (code, day), (_, until) in zip(steps, steps[1:] + [(None, end)]):
        put('legal_status', person=k['id'], started=day, code=code, ended=until)
    placed = [start] + (list(every(start, (60, 900), (200, 1200), end - days(30))) if moves else [])
    for day, until in zip(placed, placed[1:] + [end]):
        code = put(
            'placement', person=k['id'], started=day, code=rng.choice(['U6', 'U6', 'U3', 'K2'] + ['U4'] * moves)
        )['code']
        if day > start:
            plan([k], after(day, 1, 4), until, 'placement')
        settled = (
            min(until, day + days(420)) if code == 'U4' else until
        )  # Long-term fostering has fewer visits after a year.
        for seen in [*every(day, (1, 4), (26, 35), settled), *every(settled, (1, 4), (70, 84), until)]:
            visit([k], seen, 'care')
    day = start
    for gap in [(18, 25), (70, 86)] + [(150, 172)] * 20:
        if (day := after(day, *gap)) < min(end, HORIZON):
            meet([k], day, 'care')
    day, kind = after(start, 10, 17), 'initial'
    while day < min(end, HORIZON):
        put('health_check', person=k['id'], done=day, kind=kind)
        day, kind = after(day, *((150, 172) if day < birthday(k, 5) else (320, 355))), 'review'
    if (day := max(birthday(k, 16), start) + days(60)) < end:
        plan([k], day, birthday(k, 21), 'pathway')
    if moves and start > birthday(k, 12) and (end - start).days > 120 and rng.random() < 0.4:
        day = after(start, 40, (end - start).days - 40)
        if day < TODAY - days(7):
            put(
                'missing',
                person=k['id'],
                went=at(day, 19, 22),
                found=at(day + days(1), 8, 9),
                interviewed=at(day + days(2)),
            )
    return end


def episode(kids, day, route, long=False):
    """One contact and all that follows. With `long`, the last stage lasts for years. Returns the date of closure."""
    for k in kids:
        routes[k['id']].append(route)
    reason = {
        'information': 'information',
        'asylum': 'asylum',
        'disabled': 'disability',
        'short breaks': 'disability',
        'private': 'private fostering',
        'moved in': 'neglect',
        'unborn': 'parental drugs',
        'police': 'neglect',
        'death': 'disability',
    }.get(route) or rng.choice(
        SERIOUS
        if route in ('strategy', 'enquiry', 'protection', 'care', 'moved out')
        else LESSER + ['self-harm'] * (kids[-1]['born'].year < day.year - 11)
    )
    team(kids, day, 'Front Door')
    if route in ('information', 'advice', 'early help'):
        each(
            'contact',
            kids,
            received=at(day),
            reason=reason,
            decided=rng.choice([day, after(day, 1, 1)]),
            outcome='early help' if route == 'early help' else 'advice',
        )
        return day + days(4)
    each('contact', kids, received=at(day, 9, 10), reason=reason, decided=day, outcome='referral')
    referrals = each(
        'referral',
        kids,
        received=day,
        transfer_in=route == 'moved in',
        decided=day,
        outcome='no further action' if route == 'refused' else 'accepted',
        closed=day,
        closure_code='RC8',
    )
    if route == 'refused':
        return day
    team(kids, day, 'Assessment')
    end, ends, code = after(day, 25, 56), {}, 'RC7'
    protect = route in ('protection', 'care', 'moved out', 'unborn')
    if protect or route in ('strategy', 'enquiry', 'police'):
        held = after(day, 25, 30) if route == 'unborn' else day
        meet(kids, held, 'strategy', 'assessment' if route == 'strategy' else 's47', (12, 13))
        if route != 'strategy':
            visit(kids, held, 'enquiry', (15, 17))
            each(
                'enquiry',
                kids,
                started=held,
                ended=after(held, 4, 9),
                outcome='conference' if protect else 'no conference',
            )
        if protect:
            end = after(held, 14, 19)
    if route != 'moved in':
        visit(kids, after(day, 1, 6), 'assessment')
        each(
            'assessment',
            kids,
            started=day,
            kind='pre-birth' if route == 'unborn' else 'first',
            authorised=end - days(protect),
        )
    else:
        end = after(day, 12, 18)
        visit(kids, after(day, 1, 6), 'assessment')
    if protect or route == 'moved in':
        end = protection_plan(kids, end, 9 if long and route != 'care' else rng.choice([2, 2, 3, 3, 4]))
        if route == 'care':
            ends = {
                k['id']: in_care(k, end, (3000, 4000) if long else (300, 3000), 'court')
                for k in minors(kids, end + days(30))
            }
        elif route == 'moved out':
            code = 'RC5'
        else:
            end = need_plan(kids, end, (80, 150))
    elif route in ('police', 'asylum', 'agreed care'):
        length = (3000, 4000) if long or route == 'asylum' else (90, 1500)
        ends = {k['id']: in_care(k, day, length, 'police' if route == 'police' else 'agreed', not long) for k in kids}
    elif route in ('need', 'disabled', 'death') or route == 'enquiry' and rng.random() < 0.5:
        end = need_plan(kids, end, (1500, 3000) if long or route == 'disabled' else (90, 400))
    elif route == 'short breaks':
        start, end = end, min(after(end, 1500, 3000), birthday(kids[0], 18))
        team(kids, start, 'Family Support')
        each('care', kids, started=start, ended=end)
        each('legal_status', kids, started=start, code='V4', ended=end)
        plan(kids, start, end, 'care')
        for seen in every(start, (70, 86), (150, 172), end):
            meet(kids, seen, 'care')
            visit(kids, seen, 'care')
    elif route == 'private':
        until = min(after(day, *((900, 1000) if long else (150, 500))), birthday(kids[0], 16))
        each('private_fostering', kids, notified=day, ended=until)
        for seen in every(day, (2, 6), (28, 38), until):
            visit(kids, seen, 'private')
        end = until
    if route == 'death' and end < TODAY - days(90):
        kids[0]['died'], code = end, 'RC2'
    for k, referral in zip(kids, referrals):
        last = ends.get(k['id']) or min(end, birthday(k, 18))
        if k['id'] in ends and last == birthday(k, 18):  # A care leaver's case stays open to 21.
            team([k], last, 'Leaving Care')
            routes[k['id']].append('care leaver')
            last = birthday(k, 21)
        referral.update(closed=after(last, 1, 8), closure_code=code)
    return max(r['closed'] for r in referrals)


def family(day, ages):
    number = len(tables['person']) + 1
    kids = [
        put('person', family=number, created=day, born=day - days(int(age * 365.25)), expected=None, died=None)
        for age in ages
    ]
    for k in kids:
        if k['born'] > day:
            k['expected'] = k['born'] + days(rng.randint(-5, 15))
    return kids


WEIGHTS = {
    'information': 6,
    'advice': 13,
    'early help': 7,
    'refused': 6,
    'assessment': 22,
    'need': 14,
    'strategy': 3,
    'enquiry': 8,
    'protection': 9,
    'care': 3,
    'police': 1,
    'agreed care': 2,
    'asylum': 2,
    'unborn': 3,
    'disabled': 2,
    'private': 1,
    'moved in': 1,
    'moved out': 1,
    'death': 0.5,
    'short breaks': 1,
}
ALONE = {
    'asylum': (15, 17.3),
    'unborn': (-0.45, -0.3),
    'disabled': (5, 16),
    'private': (9, 13),
    'agreed care': (12, 16.5),
    'death': (2, 12),
    'short breaks': (6, 13),
}


def well_run(count):
    while len(tables['person']) < count:
        day = after(TODAY - days(8 * 365), 0, 8 * 365 + 90)
        route = rng.choices(list(WEIGHTS), WEIGHTS.values())[0]
        kids = family(
            day,
            [rng.uniform(*ALONE[route])]
            if route in ALONE
            else sorted(rng.uniform(0.1, 16.5) for _ in range(rng.choice([1, 1, 1, 2, 2, 3, 4]))),
        )
        closed = episode(kids, day, route)
        while route != 'death' and rng.random() < 0.3:  # A re-referral.
            day = after(closed, 40, 900)
            kids = minors(kids, day + days(300))
            if day > TODAY - days(10) or not kids:
                break
            route = rng.choices(list(WEIGHTS)[:10], list(WEIGHTS.values())[:10])[0]
            closed = episode(kids, day, route)

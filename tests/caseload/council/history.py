# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invents the history of a council's children. It knows nothing about any file format.

Every record has a start and an end. For a case, these are the referral and the closure. For an enquiry, the end is
the initial conference or the decision not to hold one.
"""
import random
from datetime import date
from types import SimpleNamespace as Record

from .dates import add_days, add_months, add_working_days

FIRST_REFERRAL, LAST_REFERRAL = date(2020, 1, 6), date(2025, 12, 31)


def pick(rng, *ranges):
    """A number from one of several (weight, lowest, highest) ranges."""
    _, low, high = rng.choices(ranges, [weight for weight, _, _ in ranges])[0]
    return rng.randint(low, high)


def repeat(start, end, next_date):
    """Dates after start and before end. next_date takes the previous date and the number so far."""
    days = []
    while (start := next_date(start, len(days))) < end:
        days.append(start)
    return days


def next_plan_review(previous, number):
    return add_months(previous, 6 if number else 3)


def next_care_review(previous, number):
    return add_months(previous, 3 if number == 1 else 6) if number else add_working_days(previous, 20)


def invent_reviews(rng, start, end, due):
    return repeat(start, end, lambda day, n: add_days(due(day, n), pick(rng, (80, -12, 0), (12, 1, 20), (8, 21, 150))))


def invent_visits(rng, start, end, interval):
    return repeat(start, end, lambda day, _: add_days(day, pick(rng, (92, 5, interval), (8, interval, 3 * interval))))


def invent_assessment(rng, start):
    return Record(start=start, end=add_working_days(start, pick(rng, (78, 3, 45), (17, 46, 75), (5, 76, 200))))


def invent_enquiry(rng, start):
    if rng.random() < 0.4:
        return Record(start=start, end=add_working_days(start, rng.randint(2, 10)), outcome='no conference')
    return Record(start=start, end=add_working_days(start, pick(rng, (72, 6, 15), (21, 16, 35), (7, 36, 170))),
                  outcome='plan' if rng.random() < 0.85 else 'no plan')


def invent_plan(rng, start, previous):
    end = add_days(start, pick(rng, (75, 70, 450), (25, 451, 1000)))
    return Record(start=start, end=end, previous=previous, reviews=invent_reviews(rng, start, end, next_plan_review),
                  visits=invent_visits(rng, start, end, 24))


def invent_care(rng, start):
    end = add_days(start, pick(rng, (45, 20, 400), (55, 401, 2000)))
    moves = [start] + repeat(start, end, lambda day, _: add_days(day, pick(rng, (55, 10, 150), (45, 151, 1500))))
    placements = [Record(start=first, end=last) for first, last in zip(moves, moves[1:] + [end])]
    visits = []
    for placement in placements:
        first = add_days(placement.start, pick(rng, (85, 1, 7), (15, 8, 25)))
        if first < placement.end:
            visits += [first] + invent_visits(rng, first, placement.end, 42)

    def checks(usual):
        return repeat(start, end, lambda day, _: add_days(day, pick(rng, (80, 120, usual), (20, usual, 600))))

    absences = repeat(start, add_days(end, -3), lambda day, _: add_days(day, rng.randint(5, 300)))
    return Record(start=start, end=end, placements=placements, visits=visits, health=checks(330), dental=checks(360),
                  reviews=invent_reviews(rng, start, end, next_care_review),
                  orders=[day for day in [add_days(start, rng.randint(20, 500))] if day < end and day not in moves],
                  absences=[Record(start=day, end=add_days(day, rng.randint(0, 2)), missing=rng.random() < 0.7)
                            for day in (absences if rng.random() < 0.3 else [])])


def invent_case(rng, referred, previous_plans):
    case = Record(start=referred, end=referred, no_action=rng.random() < 0.12, assessments=[], enquiries=[], plans=[],
                  need_plans=[], care=[])
    if case.no_action:
        return case
    case.assessments.append(invent_assessment(rng, add_working_days(referred, pick(rng, (80, 0, 0), (20, 1, 3)))))
    if rng.random() < 0.4:
        case.enquiries.append(invent_enquiry(rng, add_days(referred, rng.randint(0, 12))))
    if case.enquiries and case.enquiries[0].outcome == 'plan':
        plan = invent_plan(rng, case.enquiries[0].end, previous_plans)
        case.plans.append(plan)
        if rng.random() < 0.4:
            start = add_days(plan.start, rng.randint(5, (plan.end - plan.start).days - 20))
            case.enquiries.append(Record(start=start, end=add_working_days(start, 5), outcome='already on a plan'))
    latest = max(record.end for record in case.assessments + case.enquiries + case.plans)
    if rng.random() < (0.3 if case.plans else 0.1):
        case.care.append(invent_care(rng, latest))
        if rng.random() < 0.15:
            case.care.append(invent_care(rng, add_days(case.care[0].end, rng.randint(20, 120))))
    elif rng.random() < 0.35:
        end = add_days(latest, rng.randint(40, 600))
        case.need_plans.append(Record(start=latest, end=end, visits=invent_visits(rng, latest, end, 35)))
    latest = max([latest] + [record.end for record in case.care + case.need_plans])
    again = add_days(case.assessments[0].end, rng.randint(120, 400))
    if again < latest:
        case.assessments.append(invent_assessment(rng, again))
    case.end = add_days(max(latest, case.assessments[-1].end), rng.randint(0, 10))
    return case


def invent(seed, number):
    """The children, with everything that will ever happen to them. None dies or turns 18."""
    children = []
    for index in range(number):
        rng = random.Random(f'{seed} {index}')
        referred = add_days(FIRST_REFERRAL, rng.randint(0, (LAST_REFERRAL - FIRST_REFERRAL).days))
        oldest = (referred - date(2008, 6, 1)).days
        child = Record(id=f'C{index:06}', born=add_days(referred, -rng.randint(10, oldest)), cases=[])
        while referred <= LAST_REFERRAL:
            child.cases.append(invent_case(rng, referred, sum(len(case.plans) for case in child.cases)))
            if rng.random() > 0.4:
                break
            referred = add_days(child.cases[-1].end, pick(rng, (60, 5, 200), (40, 201, 800)))
        children.append(child)
    return children


def as_at(children, day):
    """The children as the council knew them at the end of a date."""
    def trim(record):
        known = {name: trim_list(value) if isinstance(value, list) else value for name, value in vars(record).items()}
        if known.get('end') and known['end'] > day:
            known['end'] = None
        return Record(**known)

    def trim_list(items):
        return [item if isinstance(item, date) else trim(item) for item in items
                if (item if isinstance(item, date) else item.start) <= day]

    return [trim(child) for child in children if child.cases[0].start <= day]


def replace(record, **changes):
    return Record(**{**vars(record), **changes})


def records(child, kind):
    """A child's records of one kind, such as 'plans', from all their cases."""
    return [record for case in child.cases for record in getattr(case, kind)]


def conference_date(enquiry):
    return enquiry.end if enquiry.outcome in ('plan', 'no plan') else None


def last_visit(child):
    return max((day for kind in ('plans', 'need_plans', 'care') for record in records(child, kind)
                for day in record.visits), default=None)

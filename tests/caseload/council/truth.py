# SPDX-License-Identifier: LGPL-2.1-or-later
"""The right answers, from the history alone. Each function takes the children as at the last date concerned."""
from collections import Counter, defaultdict

from .dates import Period, add_days, add_months, add_working_days
from .history import conference_date, last_visit, next_care_review, next_plan_review, records, replace


def review_dates(record, next_review):
    """(due, done) for each review, including the next one."""
    return [(next_review(previous, number), done) for number, (previous, done)
            in enumerate(zip([record.start] + record.reviews, record.reviews + [None]))]


def visit_due(care):
    """Regulation 28 of the 2010 care planning regulations. No placement here is meant to last until the child is 18."""
    placed = care.placements[-1].start
    return add_days(care.visits[-1], 42) if care.visits and care.visits[-1] >= placed else add_days(placed, 7)


def open_duties(child):
    """(duty, due date) for everything that is still to be done."""
    for case in child.cases:
        if case.end:
            continue
        for number, assessment in enumerate(case.assessments or [case]):
            if not assessment.end:
                yield 'assessment', add_working_days(assessment.start if number else case.start, 45)
        for enquiry in case.enquiries:
            if not enquiry.end and enquiry.outcome != 'already on a plan':
                yield 'conference', add_working_days(enquiry.start, 15)
        for plan in case.plans:
            if not plan.end:
                yield 'plan-review', review_dates(plan, next_plan_review)[-1][0]
        for care in case.care:
            if not care.end:
                yield 'looked-after-review', review_dates(care, next_care_review)[-1][0]
                yield 'looked-after-visit', visit_due(care)


def overdue(children, day):
    return {(child.id, duty) for child in children for duty, due in open_duties(child) if due < day}


def reviewed_in_time(record, next_review, period):
    return all(done and done <= due for due, done in review_dates(record, next_review) if due in period)


def is_recent(visit, day):
    return bool(visit) and (day - visit).days <= 28


def has_lasted(record, months, day):
    """Both dates count, so care from 1 April has lasted 12 months on 31 March."""
    return record.start <= Period.months_to(day, months).first


def health_assessed(child, care, day):
    """A child under 5 needs an assessment in each half of the year."""
    year, half = Period.months_to(day, 12), Period.months_to(day, 6)
    halves = {check in half for check in care.health if check in year}
    return len(halves) >= (2 if add_months(child.born, 60) > day else 1)


def care_outcomes(child, period):
    day, year = period.last, Period.months_to(period.last, 12)
    periods = records(child, 'care')
    if any(period.overlaps(care) for care in periods):
        absences = [absence for care in periods for absence in care.absences if period.overlaps(absence)]
        yield 'missing-from-care', any(absence.missing for absence in absences)
        yield 'away-without-authorisation', any(not absence.missing for absence in absences)
    if not periods or periods[-1].end:
        return
    care = periods[-1]
    if next_care_review(care.start, 0) <= day:
        yield 'looked-after-reviewed-in-time', reviewed_in_time(care, next_care_review, period)
    yield 'missing-in-last-12-months', any(each.missing for each in care.absences if year.overlaps(each))
    yield 'away-in-last-12-months', any(not each.missing for each in care.absences if year.overlaps(each))
    yield 'care-reviews-not-overdue', review_dates(care, next_care_review)[-1][0] >= day
    yield 'looked-after-visits-not-overdue', visit_due(care) >= day
    yield 'three-or-more-placements', sum(year.overlaps(place) for each in periods for place in each.placements) >= 3
    if has_lasted(care, 30, day) and day < add_months(child.born, 16 * 12):
        yield 'long-term-placement-stability', has_lasted(care.placements[-1], 24, day)
    if has_lasted(care, 12, day):
        yield 'annual-health-checks', health_assessed(child, care, day)
        yield 'dental-checks', any(check in year for check in care.dental)


def outcomes(child, period):
    """(measure, whether it is in the numerator) for each time that the child is in a denominator."""
    for previous, case in zip([None] + child.cases, child.cases):
        if case.start in period:
            yield 're-referrals', bool(previous) and case.start <= add_months(previous.start, 12)
            yield 'referrals-no-further-action', case.no_action
    for assessment in records(child, 'assessments'):
        if assessment.end in period:
            yield 'assessments-in-45-days', assessment.end <= add_working_days(assessment.start, 45)
    for enquiry in records(child, 'enquiries'):
        if conference_date(enquiry) in period:
            yield 'conferences-in-15-days', enquiry.end <= add_working_days(enquiry.start, 15)
    for plan in records(child, 'plans'):
        if plan.start in period:
            yield 'plans-second-or-later', plan.previous > 0
        if plan.end in period:
            yield 'plans-ended-after-two-years', plan.end >= add_months(plan.start, 24)
        if not plan.end:
            yield 'plans-at-31-march-of-two-years', period.last >= add_months(plan.start, 24)
            yield 'plan-reviews-not-overdue', review_dates(plan, next_plan_review)[-1][0] >= period.last
            yield 'protection-visits', is_recent(max(plan.visits, default=None), period.last)
            if add_months(plan.start, 3) <= period.last:
                yield 'plans-reviewed-in-time', reviewed_in_time(plan, next_plan_review, period)
    for plan in records(child, 'need_plans'):
        if not plan.end:
            yield 'child-in-need-visits', is_recent(last_visit(child), period.last)
    yield from care_outcomes(child, period)


def measures(children, period):
    """For each measure, the numbers in (True) and out of (False) the numerator."""
    found = defaultdict(Counter)
    for child in children:
        for measure, in_numerator in outcomes(child, period):
            found[measure][in_numerator] += 1
    return found


def activity(children, period):
    counts = Counter()
    for child in children:
        plans, care, enquiries = records(child, 'plans'), records(child, 'care'), records(child, 'enquiries')
        absences = [absence for each in care for absence in each.absences if period.overlaps(absence)]
        counts.update({
            'referrals': sum(case.start in period for case in child.cases),
            'assessments': sum(assessment.end in period for assessment in records(child, 'assessments')),
            'section-47-enquiries': sum(enquiry.start in period for enquiry in enquiries),
            'initial-conferences': sum(conference_date(enquiry) in period for enquiry in enquiries),
            'plans-begun': sum(plan.start in period for plan in plans),
            'plans-ended': sum(plan.end in period for plan in plans),
            'plans-open': sum(not plan.end for plan in plans),
            'children-in-need': sum(not case.end for case in child.cases),
            'looked-after': sum(not each.end for each in care),
            'care-started': int(any(each.start in period for each in care)),
            'care-ended': int(any(each.end in period for each in care)),
            'missing-incidents': sum(absence.missing for absence in absences),
            'away-incidents': sum(not absence.missing for absence in absences),
        })
    return counts


def without_earlier_enquiries(children, export):
    """What is left if the enquiries from before list 5's six months are missing."""
    first = Period.months_to(export, 6).first
    return [replace(child, cases=[replace(case, enquiries=[each for each in case.enquiries if each.start >= first])
                                  for case in child.cases]) for child in children]


def without_earlier_records(children, at_export):
    """What is left if lists 6 to 8 have only each child's latest case, plan, period of care and review."""
    later = {child.id: child for child in at_export}

    def latest(kind, child, case):
        return [each for each in getattr(case, kind) if each.start == records(later[child.id], kind)[-1].start]

    def trim_care(care):
        # A first review that was late cannot be told from a later one.
        is_late = len(care.reviews) == 1 and care.reviews[0] > next_care_review(care.start, 0)
        return replace(care, reviews=care.reviews * 2) if is_late else care

    def trim_case(child, case):
        # List 6 also omits a child who is only the subject of a referral.
        is_listed = [case.start] == [each.start for each in later[child.id].cases if each.assessments][-1:]
        return replace(case, plans=latest('plans', child, case), end=case.end if is_listed else case.end or case.start,
                       care=[trim_care(care) for care in latest('care', child, case)])

    return [replace(child, cases=[trim_case(child, case) for case in child.cases]) for child in children]


def without_referrals(children):
    """What is left if a case is known only from its assessments."""
    return [replace(child, cases=[replace(case, start=case.assessments[0].start) for case in child.cases
                                  if case.assessments]) for child in children]

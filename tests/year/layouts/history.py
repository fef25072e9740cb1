# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invents a business unit's year, and works out the true answers without libsafeguard."""
import calendar
import datetime
from types import SimpleNamespace as Record

ON = datetime.date(2026, 2, 18)
START = datetime.date(2025, 4, 1)
HOLIDAYS = {datetime.date.fromisoformat(day) for day in (
    '2025-04-18', '2025-04-21', '2025-05-05', '2025-05-26', '2025-08-25', '2025-12-25', '2025-12-26', '2026-01-01')}
AGENCIES = ['Council', 'Police', 'Health', 'Probation', 'Education']
GROUPS = ['Executive', 'Learning Subgroup']
PEOPLE = ['Ada Fenwick', 'Bo Tarn', 'Cy Holloway', 'Di Marsh', 'Eli Thorne']
TASKS = ['Refresh the neglect toolkit', 'Circulate the briefing on safer sleep', 'Audit ten strategy discussions',
         'Agree a data sharing protocol', 'Recruit a young scrutineer', 'Rewrite the bruising pathway',
         'Survey designated leads in schools', 'Map services for young carers', 'Brief taxi drivers on exploitation',
         'Translate the leaflet for parents', 'Test the out of hours rota', 'Draft a workforce strategy']
HAZARDS = ['Too few conference chairs', 'Partners cut their contributions', 'Case system is replaced',
           'Learning does not reach front line staff', 'Scrutineer post stays vacant', 'Data arrives too slowly']
COSTS = ['Business unit salaries', 'Independent scrutineer', 'Review authors', 'Venue hire', 'Website hosting']
TOPICS = ['Threshold for a referral', 'Step down to early help', 'Discharge plan', 'Strategy meeting not called']


def add_days(day, days):
    return day + datetime.timedelta(days)


def add_working_days(day, days):
    while days > 0:
        day = add_days(day, 1)
        days -= day.weekday() < 5 and day not in HOLIDAYS
    return day


def end_of_month(day):
    return day.replace(day=calendar.monthrange(day.year, day.month)[1])


def invent_actions(random):
    states = ['open'] * 5 + ['done'] * 3 + ['part', 'dropped', 'unstarted', 'open']
    random.shuffle(states)
    actions = []
    for title, state in zip(random.sample(TASKS, len(TASKS)), states):
        raised = add_working_days(START, random.randint(1, 150))
        due = add_days(raised, random.randint(20, 260))
        if random.random() < 0.3:
            due = random.choice([end_of_month(due), end_of_month(ON), datetime.date(2026, 8, 31)])
        actions.append(Record(title=title, state=state, raised=raised, due=due,
                              owners=random.sample(AGENCIES, 1 + (random.random() < 0.2)),
                              finished=add_days(raised, random.randint(5, 60)) if state == 'done' else None))
    # Neighbours that share an owner and a due date can be merged.
    for above, below in (actions[1:3], actions[6:8]):
        below.owners, below.due, below.raised = above.owners, above.due, above.raised
        below.finished = below.finished and add_days(below.raised, 9)
    return actions


def invent_reviews(random):
    reviews = []
    for number in range(6):
        known = add_working_days(START, 3 + 28 * number + random.randint(0, 20))
        notified = add_working_days(known, random.choice([1, 2, 4, 5, 6, 9]))
        days = random.choice([10, 13, 15, 16, 19])
        sent = add_working_days(notified, days) if number < 5 or random.random() < 0.5 else None
        is_needed = sent is not None and (number == 0 or random.random() < 0.4)
        reviews.append(Record(
            letter='ABCDEF'[number], occurred=add_days(known, -random.randint(1, 4)), known=known, notified=notified,
            deadline=add_working_days(notified, 15), meeting=sent and add_working_days(notified, days - 3), sent=sent,
            is_needed=is_needed, published=add_days(sent, 170) if number == 0 else None))
    return reviews


def invent_disputes(random):
    disputes = []
    for number, topic in enumerate(TOPICS):
        raised = add_working_days(START, 10 + 45 * number + random.randint(0, 30))
        by, other = random.sample(AGENCIES, 2)
        disputes.append(Record(topic=topic, raised=raised, by=by, other=other, stage=random.randint(1, 3),
                               settled=add_working_days(raised, random.randint(2, 20)) if number % 3 != 1 else None))
    return disputes


def invent_meetings(random):
    return {group: {add_working_days(START, 8 + 52 * number + random.randint(0, 25)):
                    dict(zip(AGENCIES, ['present'] + random.choices(
                        ['present', 'deputy', 'apologies', 'absent'], [6, 1, 2, 1], k=len(AGENCIES) - 1)))
                    for number in range(4)} for group in GROUPS}


def invent_money(random):
    def line(name, budget):
        return Record(name=name, budget=budget, actual=budget - random.choice([0, 250, 600, 1150]),
                      day=add_working_days(START, random.randint(1, 200)))
    return Record(income=[line(name, random.randint(40, 160) * 500) for name in AGENCIES[:4]],
                  spending=[line(name, random.randint(5, 60) * 500) for name in COSTS])


def invent_risks(random):
    return [Record(title=title, likelihood=random.randint(1, 4), impact=random.randint(2, 5),
                   owner=random.choice(AGENCIES), is_closed=number == 3) for number, title in enumerate(HAZARDS)]


def invent(random):
    return Record(actions=invent_actions(random), reviews=invent_reviews(random), disputes=invent_disputes(random),
                  meetings=invent_meetings(random), money=invent_money(random), risks=invent_risks(random))


def timing(done, due):
    return 'late' if done is None else 'in time' if done <= due else 'done late'


def true_answers(history):
    """The same shapes as test_layouts.read_answers() makes from the command's JSON."""
    income = 100 * sum(line.actual for line in history.money.income)
    spending = 100 * sum(line.actual for line in history.money.spending)
    return {
        'actions': {(one.title, tuple(sorted(one.owners)), str(one.due), max((ON - one.due).days, 0), 1)
                    for one in history.actions if one.state not in ('done', 'dropped')},
        'incidents': {(str(one.known), timing(one.notified, add_working_days(one.known, 5)), str(one.sent),
                       timing(one.sent, one.deadline), one.is_needed, str(one.published), 1)
                      for one in history.reviews},
        'disputes': {(str(one.raised), one.stage, str(one.settled), one.settled is None, 1)
                     for one in history.disputes},
        'attendance': {(group, agency, sum(marks[agency] in ('present', 'deputy') for marks in days.values()),
                        len(days), 1)
                       for group, days in history.meetings.items() for agency in AGENCIES}
        | {(group, str(day), 1) for group, days in history.meetings.items() for day in days},
        'fund': {('All income', income, 1), ('All spending', spending, 1), ('Balance', income - spending, 1)},
        'risks': {(one.title, one.likelihood * one.impact, 1) for one in history.risks if not one.is_closed},
    }

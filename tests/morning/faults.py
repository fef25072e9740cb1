# SPDX-License-Identifier: LGPL-2.1-or-later
"""The 40 planted faults. Each is a well-run history with something taken out, and the tables can show each one."""

from datetime import date, datetime

from histories import TODAY, after, at, days, episode, family, put, tables


def when(row):
    found = (
        next(v for v in row.values() if isinstance(v, date))
        if 'visit' not in row and 'meeting' not in row
        else (
            tables['visit'][row['visit'] - 1]['made']
            if 'visit' in row
            else tables['meeting'][row['meeting'] - 1]['held']
        )
    )
    return found.date() if isinstance(found, datetime) else found


def kind_of(row):
    return (
        tables['meeting'][row['meeting'] - 1]
        if 'meeting' in row
        else tables['visit'][row['visit'] - 1]
        if 'visit' in row
        else row
    ).get('kind')


def rows_of(k, table, kind=None, since=9999):
    return [
        r
        for r in tables[table]
        if r['person'] == k['id'] and kind in (None, kind_of(r)) and when(r) > TODAY - days(since) and not r.get('gone')
    ]


def drop(table, kind=None, since=9999):
    return lambda k: [r.update(gone=True) for r in rows_of(k, table, kind, since)]


def change(table, kind=None, since=9999, **values):
    return lambda k: [r.update(values) for r in rows_of(k, table, kind, since)]


def add(table, ago, **row):
    return lambda k: put(
        table, person=k['id'], **{n: v(TODAY - days(ago)) if callable(v) else v for n, v in row.items()}
    )


def keep_teams(n):
    return lambda k: [r.update(gone=True) for r in rows_of(k, 'allocation')[n:]]


def referred_again(k):
    episode([k], TODAY - days(84), 'assessment')
    change('assessment', since=85, authorised=None)(k)
    change('referral', since=85, closed=None)(k)


STAY = [
    change('referral', closed=None),
    drop('plan'),
    drop('meeting_child', 'initial'),
    drop('meeting_child', 'core'),
    drop('meeting_child', 'review'),
    drop('visit_child', 'protection'),
    keep_teams(2),
]
UNDECIDED = [change('referral', decided=None, outcome=None, closed=None), drop('assessment'), drop('visit_child')]
UNFINISHED = [change('assessment', authorised=None), change('referral', closed=None)]
ASSESSMENT, REVIEW, VISIT = ('assessment', 'reassessment'), ('*review-conference',), ('plan-visit',)
CARE_VISIT, CARE_REVIEW = ('looked-after*visit*',), ('looked-after*review',)
# How many, the fault, the route, days since the contact, the ages, what is done to the first child, and patterns for
# the task's id.
FAULTS = [
    (1, 'referral not decided', 'assessment', 6, [7], UNDECIDED, ('referral-decision',)),
    (1, 'referral not decided or allocated', 'assessment', 6, [7], [*UNDECIDED, keep_teams(1)], ('referral-decision',)),
    (3, 'assessment overdue', 'assessment', 84, [9], UNFINISHED, ASSESSMENT),
    (
        1,
        'assessment overdue after a re-referral',
        'need',
        900,
        [6],
        [drop('plan', since=100), change('referral', closed=TODAY - days(300)), referred_again],
        ASSESSMENT,
    ),
    (
        1,
        'assessment overdue, with a later contact closed',
        'assessment',
        84,
        [9],
        [*UNFINISHED, add('contact', 40, received=at, reason='neglect', decided=lambda d: d, outcome='advice')],
        ASSESSMENT,
    ),
    (
        1,
        'reassessment open for 4 months',
        'need',
        320,
        [8],
        [add('assessment', 125, started=lambda d: d, kind='update', authorised=None)],
        ASSESSMENT,
    ),
    (
        1,
        'assessed, and then nothing for 3 months',
        'assessment',
        150,
        [8],
        [change('referral', closed=None)],
        ('manager-review*', 'decide-next-step'),
    ),
    (3, 'initial conference overdue', 'protection', 35, [6], STAY, ('initial-conference',)),
    (1, 'transfer-in conference overdue', 'moved in', 35, [6], STAY, ('transfer-in-conference',)),
    (2, 'first review conference missed', 'protection', 130, [10], [drop('meeting_child', 'review')], REVIEW),
    (2, 'later review conference missed', 'protection', 320, [10], [drop('meeting_child', 'review', 150)], REVIEW),
    (1, 'one sibling left off the review', 'protection', 130, [2, 6, 9], [drop('meeting_child', 'review')], REVIEW),
    (3, 'protection visit late', 'protection', 200, [2], [drop('visit_child', since=25)], VISIT),
    (
        1,
        'one sibling never seen at visits',
        'protection',
        200,
        [13, 6],
        [change('visit_child', since=45, seen=False)],
        VISIT,
    ),
    (1, 'baby on a plan not seen since birth', 'unborn', 140, [-0.3], [drop('visit_child', since=32)], VISIT),
    (2, 'child in need visit late', 'need', 250, [11], [drop('visit_child', since=50)], ('need-plan-visit',)),
    (2, 'visit in care late', 'agreed care', 400, [12], [drop('visit_child', since=55)], CARE_VISIT),
    (
        1,
        'no visit in the week after a move',
        'agreed care',
        400,
        [12],
        [drop('visit_child', since=14), add('placement', 13, started=lambda d: d, code='K2')],
        CARE_VISIT,
    ),
    (1, 'review in care missed', 'agreed care', 340, [13], [drop('meeting_child', 'care', 200)], CARE_REVIEW),
    (
        1,
        'review missed, in care since before the tables begin',
        'agreed care',
        2700,
        [4],
        [drop('meeting_child', 'care', 200)],
        CARE_REVIEW,
    ),
    (
        1,
        'review missed, with overlapping episodes',
        'agreed care',
        340,
        [13],
        [drop('meeting_child', 'care', 200), add('care', 360, started=lambda d: d, ended=TODAY - days(330))],
        CARE_REVIEW,
    ),
    (1, 'review of short breaks missed', 'short breaks', 500, [9], [drop('meeting_child', 'care', 220)], ('*review*',)),
    (1, 'no care plan', 'agreed care', 20, [13], [drop('plan', 'care'), drop('meeting_child', 'care')], ('care-plan',)),
    (1, 'first health assessment missed', 'agreed care', 60, [13], [drop('health_check')], ('*health-assessment',)),
    (
        1,
        'health review missed, under 5',
        'agreed care',
        260,
        [1],
        [drop('health_check', 'review')],
        ('*health-assessment',),
    ),
    (
        1,
        'no pathway plan at 16 and a half',
        'agreed care',
        700,
        [14.7],
        [drop('plan', 'pathway')],
        ('pathway*', 'leaving-care*'),
    ),
    (
        1,
        'no return interview',
        'agreed care',
        300,
        [14],
        [add('missing', 9, went=lambda d: at(d, 20, 22), found=lambda d: at(d + days(1)), interviewed=None)],
        ('return*',),
    ),
    (
        1,
        'still missing',
        'agreed care',
        300,
        [14],
        [
            add('missing', 3, went=lambda d: at(d, 20, 22), found=None, interviewed=None),
            drop('visit_child', since=4),
            drop('meeting_child', since=4),
            drop('health_check', since=4),
        ],
        ('*missing',),
    ),
    (
        1,
        'case closed with a plan open',
        'protection',
        200,
        [5],
        [change('referral', closed=TODAY - days(40)), drop('visit_child', since=40), drop('meeting_child', since=40)],
        ('?*',),
    ),
    (
        1,
        'contact not decided',
        'advice',
        4,
        [6],
        [change('contact', decided=None, outcome=None)],
        ('contact-decision',),
    ),
]


def subject(route, ago, ages, edits=()):
    day = after(TODAY - days(ago + 1), 1, 1)
    kids = family(day, ages)
    episode(kids, day, route, long=True)
    for edit in edits:
        edit(kids[0])
    return kids[0]

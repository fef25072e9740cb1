# SPDX-License-Identifier: LGPL-2.1-or-later
"""A register of four meetings, with an agency that joins and one that leaves."""
from datetime import date

from layout import LAST_YEARS_MEETING, MEETINGS, OTHERS, PARTNERS, PEOPLE, Sheet, name_meeting, optional

PRESENT, DEPUTY, APOLOGIES, ABSENT, NOT_YET, LEFT = range(6)
MARKS = {'letters': ('P', 'D', 'A', 'DNA'),
         'words': ('Present', 'Deputy', 'Apologies', 'Absent'),
         'attended': ('Attended', 'Deputy', 'Apologies', 'Did not attend'),
         'yes': ('Yes', 'Deputy', 'Apols', 'No'),
         'ticks': ('✓', '✓', 'A', 'X'),
         'ticks only': ('✓', '✓', None, None)}
OUTSIDE = {'n/a': ('n/a', 'n/a'), 'blank': (None, None), 'dash': ('-', '-'), 'words': ('Not a member', 'Left')}
CANCELLED, COMING = date(2025, 7, 16), date(2026, 7, 15)
ALSO = {'nothing': [], 'last year': [LAST_YEARS_MEETING], 'next meeting': [COMING], 'cancelled meeting': [CANCELLED]}
COMMENTS = ['New chair from September', 'Joined by Teams', 'Left early in May', None, None]
CHOICES = {'shape': ['across', 'down', 'list', 'tab for each meeting'],
           'marks': list(MARKS),
           'outside': list(OUTSIDE),
           'names': ['no', 'yes', 'two from the council'],
           'extra': ['none', 'comments', 'total'],
           'also': list(ALSO)}


def invent(chance):
    agencies = PARTNERS + chance.sample(OTHERS, chance.randint(3, 6))
    joiner, leaver = chance.sample(agencies[3:], 2)
    joins, leaves = MEETINGS[chance.randint(1, 2)], MEETINGS[chance.randint(1, 2)]
    chance.shuffle(agencies)

    def seat(agency, day):
        if agency == joiner and day < joins:
            return NOT_YET
        if agency == leaver and day > leaves:
            return LEFT
        return chance.choices([PRESENT, DEPUTY, APOLOGIES, ABSENT], [66, 10, 18, 6])[0]

    return agencies, {(agency, day): seat(agency, day)
                      for agency in agencies for day in [LAST_YEARS_MEETING] + MEETINGS}


def count(agencies, seats):
    truth = {('meetings', 'Total', 'Held'): len(MEETINGS)}
    for name in agencies + ['Total']:
        own = [seat for (agency, day), seat in seats.items() if name in (agency, 'Total') and day in MEETINGS]
        truth['attendance', name, 'Meetings attended'] = sum(seat <= DEPUTY for seat in own)
        truth['attendance', name, 'Meetings expected'] = sum(seat <= ABSENT for seat in own)
    return truth


def make(chance, layout):
    agencies, seats = invent(chance)
    meetings = sorted(MEETINGS + ALSO[layout['also']])
    marks = MARKS[layout['marks']] + OUTSIDE['n/a' if layout['marks'] == 'ticks only' else layout['outside']]
    members = [(person, agency, False) for person, agency in zip(PEOPLE, agencies)]
    if layout['names'] == 'two from the council':
        members.insert(agencies.index(PARTNERS[0]) + 1, (PEOPLE[-1], PARTNERS[0], True))
    name, comments = optional('Name', layout['names'] != 'no'), optional('Comments', layout['extra'] == 'comments')

    def mark(agency, day, is_second=False):
        seat = seats.get((agency, day))
        if seat is None:
            return 'Cancelled' if day == CANCELLED else None
        # The second member comes only when the first does, and not every time.
        return marks[APOLOGIES if is_second and (seat > DEPUTY or day.month % 2) else seat]

    def list_members(day):
        return [[person, agency, mark(agency, day, is_second), chance.choice(COMMENTS)]
                for person, agency, is_second in members if seats.get((agency, day), LEFT) <= ABSENT]

    if layout['shape'] == 'across':
        if layout['columns'] == 'moved':
            meetings.reverse()
        rows = []
        for person, agency, is_second in members:
            own = [mark(agency, day, is_second) for day in meetings]
            rows.append([person, agency, *own, chance.choice(COMMENTS), sum(one in marks[:2] for one in own)])
        headings = [name, 'Organisation', *meetings, comments, optional('Total attended', layout['extra'] == 'total')]
        tabs = {'Attendance': layout.table(headings, rows, may_move=False)}
    elif layout['shape'] == 'down':
        rows = [[day, *(mark(agency, day) for agency in agencies), chance.choice(COMMENTS)] for day in meetings]
        tabs = {'Attendance': layout.table(['Meeting date', *agencies, comments], rows)}
    elif layout['shape'] == 'list':
        rows = [[day, *row] for day in meetings for row in list_members(day)]
        tabs = {'Attendance': layout.table(['Date', name, 'Organisation', 'Attendance', comments], rows)}
    else:
        tabs = {name_meeting(day): layout.table([name, 'Organisation', 'Attendance', comments], list_members(day))
                for day in meetings if day not in (CANCELLED, COMING)}
    return Sheet('Executive attendance', tabs, count(agencies, seats))

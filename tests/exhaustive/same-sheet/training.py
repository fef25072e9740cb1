# SPDX-License-Identifier: LGPL-2.1-or-later
"""A year of courses, of which one is cancelled and one may run twice in a day."""
import collections

from layout import FIRST, LAST, OTHERS, PARTNERS, PEOPLE, QUARTERS, Sheet, by_quarter, days, optional, quarter

Course = collections.namedtuple('Course', 'day time title booked came is_cancelled comment')
COURSES_HELD = 'training', 'Courses', 'Held'
TITLES = ['Neglect', 'Child exploitation', 'Domestic abuse', 'Safer sleep']
COMMENTS = ['Moved online', 'Two cancelled on the day', 'Good feedback', None]
CHOICES = {'shape': ['one tab', 'tab for each quarter', 'carried', 'learners', 'agencies across'],
           'cancelled': ['not listed', 'status', 'in attended', 'comment'],
           'twice': ['no', 'morning and afternoon'],
           'extra': ['none', 'comments', 'cancellations'],
           'total': ['no', 'yes'],
           'heading': ['Attended', 'No. attended', 'Delegates']}


def invent(chance, layout):
    courses = []
    for i, week in enumerate(sorted(chance.sample(range(1, 50), chance.randint(7, 11)))):
        booked = chance.randint(12, 24)
        courses.append(Course(FIRST + days(7 * week), '09:30', chance.choice(TITLES), booked,
                              booked - chance.randint(0, 5), i == 2, chance.choice(COMMENTS)))
    if layout['twice'] != 'no':
        morning = courses[0]
        courses.insert(1, morning._replace(time='13:30', booked=morning.booked + 1, came=morning.came - 2))
    return courses


def list_learners(held):
    return [[one.day, one.time, one.title, f'{"ABCDE"[k % 5]} {PEOPLE[(k // 5 + i) % 12][2:]}',
             (PARTNERS + OTHERS)[k % 5], 'Yes' if k < one.came else 'No']
            for i, one in enumerate(held) for k in range(one.booked)]


def make_row(course, layout, on):
    start = [course.day, course.time, course.title]
    if course.is_cancelled:
        attended = 'Cancelled' if layout['cancelled'] == 'in attended' else None
        return start + [course.booked // 3, None, None, None, attended, None, 'Cancelled', 'Cancelled, trainer unwell']
    if course.day > on:
        return start + [course.booked // 3, None, None, None, None, None, 'Planned', None]
    return start + [course.booked, course.came - 5, 3, 2, course.came, course.booked % 3, 'Delivered',
                    course.comment if layout['extra'] == 'comments' else None]


def make(chance, layout):
    courses = invent(chance, layout)
    held = [one for one in courses if not one.is_cancelled]
    listed = held if layout['cancelled'] == 'not listed' else courses
    truth = {('training', 'Total', 'Attended'): sum(one.came for one in held), COURSES_HELD: len(held)}
    start = ['Date', optional('Time', layout['twice'] != 'no'), 'Course']
    if layout['shape'] == 'learners':
        return Sheet('Training', {'Bookings': layout.table(start + ['Name', 'Agency', 'Attended'],
                                                           list_learners(held))}, truth)
    truth['training', 'Total', 'Booked'] = sum(one.booked for one in held)
    headings = [*start, 'Booked',
                *(optional(agency, layout['shape'] == 'agencies across') for agency in ('Council', 'Health', 'Police')),
                layout['heading'], optional('Cancellations', layout['extra'] == 'cancellations'),
                optional('Status', layout['cancelled'] == 'status'),
                optional('Comments', layout['extra'] == 'comments' or layout['cancelled'] == 'comment')]

    def table(some, on=LAST):
        rows = layout.table(headings, [make_row(one, layout, on) for one in some])
        sums = [sum(cell for cell in column if isinstance(cell, int)) or None for column in zip(*rows[1:])]
        return rows + [['Total'] + sums[1:]] if layout['total'] == 'yes' and sums else rows

    if layout['shape'] == 'tab for each quarter':
        tabs = by_quarter(lambda i: table(one for one in listed if quarter(one.day) == i))
    elif layout['shape'] == 'carried':
        tabs = by_quarter(lambda i: table([one for one in listed if quarter(one.day) <= i], QUARTERS[i]))
    else:
        tabs = {'Courses': table(listed)}
    return Sheet('Training', tabs, truth)

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A tracker with enough incidents for the counts to be published. Every other rapid review is late."""
import collections

from layout import FIRST, LAST, QUARTERS, Sheet, by_quarter, days, optional, quarter, weekday

Incident = collections.namedtuple('Incident', 'index known notified sent has_local_review comment')
COMMENTS = ['Police investigation continues', 'Family informed', 'Inquest awaited', None]
# The heading, and an incident's reference.
REFS = {'code': ('Ref', lambda one: f'SI-{one.known.year - (one.known.month < 4)}-{one.index + 1:02}'),
        'child': ('Case', lambda one: f'Child {chr(ord("A") + one.index)}'),
        'number': ('No', lambda one: one.index + 1)}
WAITING = {'blank': None, 'TBC': 'TBC', 'dash': '-'}
CHOICES = {'shape': ['one tab', 'across', 'open and closed tabs', 'carried', 'tab for each quarter',
                     'tab for each year'],
           'refs': list(REFS),
           'waiting': list(WAITING),
           'siblings': ['one row', 'row for each child'],
           'extra': ['none', 'comments']}


def invent(chance):
    incidents = []
    for i, week in enumerate(sorted(chance.sample(range(1, 45), chance.randint(14, 18)))):
        known = FIRST + days(7 * week)
        notified = weekday(known + days(2))
        incidents.append(Incident(i, known, notified, weekday(notified + days(14 if i % 2 else 35)),
                                  chance.random() < .2, chance.choice(COMMENTS)))
    return incidents


def move_to_last_year(one):
    year = days(52 * 7)
    return one._replace(known=one.known - year, notified=one.notified - year, sent=one.sent - year,
                        has_local_review=False)


def make_rows(one, layout, on):
    waiting = WAITING[layout['waiting']]
    decision = 'LCSPR' if one.has_local_review else 'No further review'
    n_children = 2 if layout['siblings'] != 'one row' and one.index == 3 else 1
    return [[REFS[layout['refs']][1](one), 2 + one.index % 9 + 3 * child, one.known - days(1), one.known,
             one.notified if one.notified <= on else waiting,
             *([one.sent, decision] if one.sent <= on else [waiting, waiting]), one.comment]
            for child in range(n_children)]


def make(chance, layout):
    incidents = invent(chance)
    truth = {('reviews', row, 'Number'): number for row, number in [
        ('Serious incidents identified', len(incidents)), ('Of these, notified within 5 working days', len(incidents)),
        ('Rapid reviews completed', len(incidents)),
        ('Of these, completed within 15 working days', len(incidents) // 2)]}
    headings = [REFS[layout['refs']][0], optional('Age', layout['siblings'] != 'one row'), 'Date of incident',
                'Date LA aware', 'Date notified', 'Rapid review sent', 'Decision',
                optional('Comments', layout['extra'] == 'comments')]

    def table(some, on=LAST):
        return layout.table(headings, [row for one in some for row in make_rows(one, layout, on)])

    if layout['shape'] == 'across':
        tabs = {'Tracker': list(zip(*table(incidents)))}
    elif layout['shape'] == 'open and closed tabs':
        tabs = {'Open cases': table(one for one in incidents if one.has_local_review),
                'Closed cases': table(one for one in incidents if not one.has_local_review)}
    elif layout['shape'] == 'tab for each quarter':
        tabs = by_quarter(lambda i: table(one for one in incidents if quarter(one.known) == i))
    elif layout['shape'] == 'carried':
        tabs = by_quarter(lambda i: table([one for one in incidents if quarter(one.known) <= i
                                           and (one.has_local_review or quarter(one.sent) >= i)], QUARTERS[i]))
    elif layout['shape'] == 'tab for each year':
        tabs = {'2024-25': table(map(move_to_last_year, incidents[:4])), '2025-26': table(incidents)}
    else:
        tabs = {'Tracker': table(incidents)}
    return Sheet('Serious incident tracker', tabs, truth)

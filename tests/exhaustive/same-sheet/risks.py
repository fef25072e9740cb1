# SPDX-License-Identifier: LGPL-2.1-or-later
"""A risk register whose risks open, change their scores and close."""
import collections

from layout import FIRST, PARTNERS, QUARTERS, Sheet, by_quarter, days, in_year, optional, quarter, weekday

# `scores` has the likelihood in each quarter, and then the impact.
Risk = collections.namedtuple('Risk', 'ref title opened end owner scores comment')
OPENED = 'oversight', 'Risks opened', 'Number'
TITLES = ['Funding falls short', 'Business unit vacancies', 'Data arrives late', 'Too few review authors',
          'Schools are not engaged', 'Health reorganisation', 'Low training uptake', 'Procedures are out of date',
          'Website contract ends', 'Audit capacity']
STATUSES = {'open': ('Open', 'Closed'), 'live': ('Live', 'Removed'), 'none': ('Open', 'Closed')}
COMMENTS = ['Reviewed by the Executive', 'One vacancy closed', 'No change', None]
CHOICES = {'shape': ['one tab', 'open and closed tabs', 'carried'],
           'status': list(STATUSES),
           'opened': ['column', 'none'],
           'closed': ['column', 'in status'],
           'scores': ['steady', 'change'],
           'refs': ['unique', 'none'],
           'extra': ['none', 'comments', 'description']}


def invent(chance):
    risks = []
    for i, title in enumerate(chance.sample(TITLES, chance.randint(6, 10))):
        opened = weekday(FIRST + days(chance.randint(-300, -20) if i < 3 else chance.randint(5, 300)))
        end = weekday(max(opened, FIRST) + days(chance.randint(40, 250))) if chance.random() < .5 else None
        risks.append(Risk(f'R{i + 1}', title, opened, end if in_year(end) else None, chance.choice(PARTNERS),
                          [chance.randint(2, 4) for _ in range(5)], chance.choice(COMMENTS)))
    return risks


def make_row(risk, layout, in_quarter):
    end = risk.end if risk.end and risk.end <= QUARTERS[in_quarter] else None
    likelihood, impact = risk.scores[in_quarter if layout['scores'] == 'change' else 0], risk.scores[-1]
    status = STATUSES[layout['status']][end is not None]
    if end and layout['closed'] == 'in status':
        status += f' {end:%d/%m/%Y}'
    return [risk.ref, risk.opened, risk.title, 'The partnership may not meet its duties', risk.owner, likelihood,
            impact, likelihood * impact, status, end, risk.comment]


def make(chance, layout):
    risks = invent(chance)
    current, closed = [one for one in risks if not one.end], [one for one in risks if one.end]
    truth = {OPENED: sum(in_year(one.opened) for one in risks),
             ('oversight', 'Risks closed', 'Number'): len(closed),
             ('oversight', 'Risks open at year end', 'Number'): len(current)}
    headings = [optional('Ref', layout['refs'] == 'unique'), optional('Date added', layout['opened'] == 'column'),
                'Risk', optional('Description', layout['extra'] == 'description'), 'Owner', 'Likelihood', 'Impact',
                'Score', optional('Status', layout['status'] != 'none' or layout['closed'] == 'in status'),
                optional('Date closed', layout['closed'] == 'column'),
                optional('Comments', layout['extra'] == 'comments')]

    def table(some, in_quarter=3):
        return layout.table(headings, [make_row(one, layout, in_quarter) for one in some])

    if layout['shape'] == 'open and closed tabs':
        tabs = {'Current risks': table(current), 'Closed risks': table(closed)}
    elif layout['shape'] == 'carried':
        tabs = by_quarter(lambda i: table(
            [one for one in risks if quarter(one.opened) <= i and (not one.end or quarter(one.end) >= i)], i))
    else:
        tabs = {'Risks': table(risks)}
    return Sheet('Risk register', tabs, truth, [OPENED] if layout['opened'] == 'none' else [])

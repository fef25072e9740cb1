# SPDX-License-Identifier: LGPL-2.1-or-later
"""A ledger with four contributors, course fees and three kinds of spending. Finance's totals are given."""
import collections
from datetime import date

from layout import FIRST, PARTNERS, Sheet, by_quarter, days, optional, quarter, weekday

# Spending is positive, and income is negative.
Line = collections.namedtuple('Line', 'day party text category pounds')
LARGEST = 'page', 'Largest contribution', 'Paid by'
DESCRIPTIONS = [['Annual contribution'], ['Contribution 2025/26'],
                ['Safeguarding partnership', 'Annual contribution', 'Invoice paid']]
COSTS = [('Staffing', 'Payroll', 'Business unit salaries', 24000),
         ('Training', 'Birch Learning', 'Course delivery', 900),
         ('Website', 'Elm Web', 'Hosting', 300)]
# The headings, and the cells for an amount.
AMOUNTS = {'in and out': (['Income', 'Expenditure'], lambda n: [-n, None] if n < 0 else [None, n]),
           'debit and credit': (['Debit', 'Credit'], lambda n: [None, -n] if n < 0 else [n, None]),
           'signed': (['Amount'], lambda n: [n]),
           'type': (['Type', 'Amount'], lambda n: ['Income' if n < 0 else 'Expenditure', abs(n)])}
UNSIGNED = ['Amount'], lambda n: [abs(n)]
CHOICES = {'shape': ['one tab', 'income and spending tabs', 'tab for each quarter'],
           'amounts': list(AMOUNTS),
           'payer': ['Supplier', 'Partner', 'Organisation', 'Name', 'Paid to / received from'],
           'extra': ['none', 'Description', 'Details', 'Comments'],
           'called': ['Contribution', 'Partner contributions', 'Partner funding', 'Income'],
           'instalments': ['one', 'four'],
           'council': ['pays', 'meets the net cost']}


def invent(chance, layout):
    shares = [chance.randint(low, high) * 1000 for low, high in ((80, 120), (30, 60), (12, 25), (2, 4))]
    instalments, texts = 4 if layout['instalments'] == 'four' else 1, chance.choice(DESCRIPTIONS)
    paid, lines = {}, []
    for i, (party, share) in enumerate(zip(PARTNERS + ['Probation Service'], shares)):
        if party == PARTNERS[0] and layout['council'] != 'pays':
            continue
        paid[party] = share
        lines += [Line(weekday(FIRST + days(91 * k + 7 + 19 * i)), party, texts[i % len(texts)], layout['called'],
                       -share // instalments) for k in range(instalments)]
    lines.append(Line(date(2025, 11, 20), 'Ticket Barn Ltd', 'Course fees', 'Training income',
                      -chance.randint(5, 20) * 100))
    for category, party, text, least in COSTS:
        lines += [Line(weekday(FIRST + days(91 * k + chance.randint(5, 80))), party, text, category,
                       least + chance.randint(1, 400)) for k in range(4)]
    return paid, sorted(lines, key=lambda line: line.day)


def make(chance, layout):
    paid, lines = invent(chance, layout)
    income, spending = [one for one in lines if one.pounds < 0], [one for one in lines if one.pounds > 0]
    received, spent = -sum(one.pounds for one in income), sum(one.pounds for one in spending)
    contributed = sum(paid.values())
    truth = {**{('contributions', party, 'Paid'): pounds for party, pounds in paid.items()},
             **{('spending', category, 'Spent'): sum(one.pounds for one in spending if one.category == category)
                for category, *_ in COSTS},
             ('contributions', 'Total', 'Paid'): contributed,
             ('spending', 'Total', 'Spent'): spent,
             ('statement', 'Contributions paid', 'Amount'): contributed,
             ('statement', 'Other income', 'Amount'): received - contributed,
             ('statement', 'Spending', 'Amount'): spent,
             LARGEST: PARTNERS[0]}
    is_apart = layout['shape'] == 'income and spending tabs'
    amount_headings, make_cells = UNSIGNED if is_apart else AMOUNTS[layout['amounts']]
    headings = ['Date', layout['payer'], optional(layout['extra'], layout['extra'] != 'none'), 'Category']

    def table(some):
        return layout.table(headings + amount_headings, [[*one[:-1], *make_cells(one.pounds)] for one in some])

    if is_apart:
        tabs = {'Income': table(income), 'Expenditure': table(spending)}
    elif layout['shape'] == 'tab for each quarter':
        tabs = by_quarter(lambda i: table(one for one in lines if quarter(one.day) == i))
    else:
        tabs = {'Ledger': table(lines)}
    return Sheet('Ledger', tabs, truth, [] if PARTNERS[0] in paid else [LARGEST],
                 [f'money spent in 2025-26 = £{spent:,}', f'money received in 2025-26 = £{received:,}'])

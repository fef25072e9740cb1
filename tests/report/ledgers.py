# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invented ledgers and budgets in many layouts. The true figures come from their transactions, and are in pounds."""
import collections
import datetime
import itertools
import textwrap

# Each file is CSV text, a list of rows, or a dictionary of sheets.
Layout = collections.namedtuple('Layout', 'name files year brought_forward received spent')
# Spending is positive, and income is negative.
Payment = collections.namedtuple('Payment', 'date code heading party text amount')

MONTHS = [4, 5, 6, 7, 8, 9, 10, 11, 12, 1, 2, 3]


def on(month, day):
    return datetime.date(2025 + (month < 4), month, day)


def period(date):
    return MONTHS.index(date.month) + 1


def is_income(payment):
    return payment.code.startswith('9')


def total(payments):
    return round(sum(one.amount for one in payments), 2)


def spending(payments):
    return total(one for one in payments if not is_income(one))


def income(payments):
    return -total(filter(is_income, payments))


def grouped(payments, field):
    ordered = sorted(payments, key=lambda one: getattr(one, field))
    return [list(group) for _, group in itertools.groupby(ordered, lambda one: getattr(one, field))]


def in_month(payments, month):
    return [one for one in payments if one.date.month == month]


def debit_and_credit(amount):
    return [amount if amount > 0 else None, -amount if amount < 0 else None]


TRAINING, REVIEWS, ROOMS = ('1800', 'Training'), ('4420', 'Practice reviews'), ('2500', 'Room hire')
PARTNERS = ('9100', 'Partner contributions')
ALL = sorted(Payment(*row) for row in [
    *[(on(month, 25), '1100', 'Salaries', 'Payroll', f'Payroll {on(month, 25):%b %y}',
       9874.16 if month in MONTHS[:5] else 10190.13) for month in MONTHS],
    *[(on(month, 28), '4410', 'Independent scrutineer', 'Alder Scrutiny Ltd',
       f'Scrutiny quarter to {on(month, 28):%B}', 4500) for month in (6, 9, 12, 3)],
    (on(5, 14), *TRAINING, 'Birch Learning', 'Neglect course', 1250),
    (on(10, 8), *TRAINING, 'Birch Learning', 'Exploitation course', 1875.5),
    (on(2, 3), *TRAINING, 'Cedar Online', 'E-learning licence', 5995),
    (on(7, 17), *REVIEWS, 'Damson Reviews', 'Review author stage 1', 3600),
    (on(1, 20), *REVIEWS, 'Damson Reviews', 'Review author stage 2', 5400),
    (on(4, 9), '4300', 'Website and procedures', 'Elm Web', 'Procedures manual', 4120),
    (on(11, 6), *ROOMS, 'Fir Hall', 'Conference venue', 2340),
    (on(11, 27), *ROOMS, 'Fir Hall', 'Credit note', -215.4),
    (on(4, 30), *PARTNERS, 'Rutland County Council', 'Council contribution 2025/26', -118000),
    (on(6, 12), *PARTNERS, 'NHS Integrated Care Board', 'ICB contribution 2025/26', -62500),
    (on(7, 3), *PARTNERS, 'Leicestershire Police', 'Police contribution 2025/26', -21750),
    (on(9, 15), *PARTNERS, 'Probation Service', 'Probation contribution 2025/26', -2400),
    (on(12, 10), '9300', 'Training income', 'Schools', 'Course fees', -3185)])
COSTS = [one for one in ALL if not is_income(one)]
RECEIPTS = [one for one in ALL if is_income(one)]
SPENT, RECEIVED, OPENING = spending(ALL), income(ALL), 38420
SURPLUS, CLOSING = round(RECEIVED - SPENT, 2), round(OPENING + RECEIVED - SPENT, 2)
COST_LINES = [(group[0].heading, total(group)) for group in grouped(COSTS, 'code')]
INCOME_LINES = [(one.party if one.code == '9100' else one.heading, -one.amount) for one in RECEIPTS]
BUDGET = {'Salaries': 124000, 'Training': 10000, 'Room hire': 2000, 'Website and procedures': 4200,
          'Independent scrutineer': 18000, 'Practice reviews': 15000}
BUDGETED = sum(BUDGET.values())
CASH_BOOK = ['Date', 'Details', 'Category', 'Income', 'Expenditure']
BY_SUPPLIER = ['Date', 'Supplier', 'Category', 'Amount']
DEBITS = ['Date', 'Account', 'Description', 'Debit', 'Credit']


def layout(name, content, file='ledger.xlsx', brought_forward=0, received=RECEIVED, spent=SPENT):
    return Layout(name, {file: content}, 2025, brought_forward, received, round(spent, 2))


def cash_rows(payments):
    return [[one.date, f'{one.party} - {one.text}', one.heading,
             *([-one.amount, None] if is_income(one) else [None, one.amount])] for one in payments]


def with_balances(payments, balance):
    return [[*row, round(balance - total(payments[:number]), 2)] for number, row in enumerate(cash_rows(payments), 1)]


def supplier_rows(payments):
    return [[one.date, one.party, one.heading, one.amount] for one in payments]


def debit_rows(payments):
    return [[one.date, one.heading, one.text, *debit_and_credit(one.amount)] for one in payments]


def category_rows(payments):
    return [[one.date, one.heading, one.party, one.amount] for one in payments]


def with_monthly_sums(label):
    rows = [CASH_BOOK]
    for month in MONTHS:
        own = in_month(ALL, month)
        rows += [*cash_rows(own), [None, label(on(month, 1)), None, income(own) or None, spending(own)]]
    return rows


def exports():
    def agresso(payments):
        return [['B', 'SO' if is_income(one) else 'PI', 30041200 + number, one.date, 202500 + period(one.date),
                 one.code, one.heading, 'C4410', 'Safeguarding Partnership', one.party, one.text, one.amount]
                for number, one in enumerate(payments)]

    def by_account(make_rows):
        return [row for group in grouped(ALL, 'code') for row in make_rows(group[0].code, group[0].heading, group)]

    def trailing_minus(amount):
        return f'{abs(amount):,.2f}' + '-' * (amount < 0)

    headings = ['T', 'TT', 'TransNo', 'Trans.date', 'Period', 'Account', 'Account(T)', 'Costc', 'Costc(T)',
                'Ap/Ar ID(T)', 'Text', 'Amount']
    yield layout('agresso-flat', [headings, *agresso(ALL)])
    yield layout('agresso-subtotals', [
        headings,
        *by_account(lambda code, name, group: [*agresso(group), [None] * 5 + [code, name, *[None] * 4, total(group)]]),
        [None] * 11 + [total(ALL)]])
    yield layout('oracle-dr-cr', [
        ['Account Analysis Report'], ['Ledger', 'RCC Primary'], ['Period From', 'APR-25', 'Period To', 'MAR-26'], [],
        ['Source', 'Category', 'GL Date', 'Account', 'Account Description', 'Party Name', 'Line Description',
         'Accounted Dr', 'Accounted Cr'],
        *[['Receivables' if is_income(one) else 'Payables', 'Invoices', one.date, f'01-C4410-{one.code}', one.heading,
           one.party, one.text, *debit_and_credit(one.amount)] for one in ALL],
        ['Report Total', *[None] * 6, total(one for one in ALL if one.amount > 0),
         -total(one for one in ALL if one.amount < 0)]])
    yield layout('oracle-account-balances', [DEBITS, *by_account(lambda code, name, group: [
        [None, name, 'Beginning Balance', 0, None], *debit_rows(group),
        [None, name, 'Ending Balance', *debit_and_credit(total(group))]])])
    yield layout('sap-ksb1', [
        ['Cost Element', 'Cost element name', 'Posting Date', 'Document Number', 'Name', 'Name of offsetting account',
         'Val/COArea Crcy'],
        *by_account(lambda code, name, group: [
            *[[code, name, one.date, 5100230 + number, one.text, one.party, one.amount]
              for number, one in enumerate(group)], [code, name, *[None] * 4, total(group)]]),
        [None] * 6 + [total(ALL)]])
    yield layout('sap-text', [
        ['Posting Date', 'G/L Account', 'Description', 'Vendor', 'Amount'],
        *[[f'{one.date:%d.%m.%Y}', one.heading, one.text, one.party, trailing_minus(one.amount)] for one in ALL],
        ['*', '', '', '', trailing_minus(total(ALL))]], 'ledger.csv')
    yield layout('spend-over-500', [
        ['Body', 'Service Area', 'Expense Type', 'Date', 'Transaction Number', 'Supplier Name', 'Net Amount'],
        *[['Rutland County Council', 'Safeguarding Partnership', one.heading, one.date, 88100 + number, one.party,
           one.amount] for number, one in enumerate(COSTS)]], 'spending.csv', received=0)
    yield layout('budget-rows-in-the-ledger', [
        ['Date', 'Balance type', *DEBITS[1:]],
        *[[on(4, 1), 'Budget', name, 'Original budget', amount, None] for name, amount in BUDGET.items()],
        *[[date, 'Actual', *rest] for date, *rest in debit_rows(ALL)]])
    yield layout('bank-style-newest-first', [
        ['Date', 'Description', 'Paid in', 'Paid out', 'Balance'],
        *[row[:2] + row[3:] for row in reversed(with_balances(ALL, 0))]], 'statement.csv')
    yield layout('bank-credit-note-as-money-in', [
        ['Date', 'Description', 'Category', 'Money in', 'Money out'],
        *[[one.date, one.text, one.heading, *debit_and_credit(-one.amount)] for one in ALL]])


def cash_books():
    balances = with_balances(ALL, OPENING)
    yield layout('opening-in-balance-column', [
        [*CASH_BOOK, 'Balance'], [on(4, 1), 'Balance brought forward', None, None, None, OPENING], *balances],
        brought_forward=OPENING)
    yield layout('opening-as-income', [
        [*CASH_BOOK, 'Balance'], [on(4, 1), 'Balance brought forward', None, OPENING, None, OPENING], *balances,
        [None, 'Totals', None, OPENING + RECEIVED, SPENT]], brought_forward=OPENING)
    quarters, balance = {}, OPENING
    for quarter in range(4):
        own = [one for one in ALL if (period(one.date) - 1) // 3 == quarter]
        first, balance = balance, round(balance - total(own), 2)
        quarters[f'Q{quarter + 1}'] = [CASH_BOOK, [on(MONTHS[3 * quarter], 1), 'Balance b/f', None, first, None],
                                       *cash_rows(own),
                                       [on(MONTHS[3 * quarter + 2], 30), 'Balance c/f', None, None, balance]]
    yield layout('sheet-per-quarter', quarters, brought_forward=OPENING)
    yield layout('income-and-spending-sheets', {
        'Income': [['Date', 'From', 'Description', 'Amount'],
                   *[[one.date, one.party, one.text, -one.amount] for one in RECEIPTS],
                   ['Total', None, None, RECEIVED]],
        'Expenditure': [BY_SUPPLIER, *supplier_rows(COSTS), ['Total', None, None, SPENT]]})
    yield layout('sheet-per-month', {f'{on(month, 1):%b %y}': [
        CASH_BOOK, *cash_rows(in_month(ALL, month)),
        [None, 'Total for month', None, income(in_month(ALL, month)), spending(in_month(ALL, month))]]
        for month in MONTHS})
    yield layout('year-end-transfer-to-reserve', [
        CASH_BOOK, *cash_rows(ALL),
        [on(3, 31), 'Transfer of underspend to earmarked reserve', 'Reserves', None, SURPLUS]])
    rows = [CASH_BOOK]
    for number, row in enumerate(cash_rows(ALL), 1):
        rows += [row] + [CASH_BOOK] * (number % 12 == 0)
    yield layout('headings-repeated-on-each-page', rows)
    rows = cash_rows(sorted([*ALL, Payment(on(5, 14), *ROOMS, 'Fir Hall', 'Room for course', 180),
                             Payment(on(10, 8), *ROOMS, 'Fir Hall', 'Room for course', 180),
                             Payment(on(10, 8), '2600', 'Catering', 'Hazel Foods', 'Lunch', 96.5)]))
    yield layout('date-written-once-a-day', [
        CASH_BOOK, *[[row[0] if row[0] != above[0] else None, *row[1:]] for above, row in zip([[None], *rows], rows)]],
        spent=SPENT + 456.5)
    yield layout('analysed-cash-book', {'Expenditure': [
        ['Date', 'Payee', 'Total', *dict(COST_LINES)],
        *[[one.date, one.party, one.amount, *[one.amount if one.heading == name else None for name, _ in COST_LINES]]
          for one in COSTS],
        [None, 'Totals', SPENT, *dict(COST_LINES).values()]]}, received=0)
    yield layout('type-column', [
        ['Date', 'Type', 'Category', 'Description', 'Amount'],
        *[[one.date, 'Income' if is_income(one) else 'Expenditure', one.heading, one.party,
           -one.amount if is_income(one) else one.amount] for one in ALL], [],
        *[[None, None, None, *line] for line in (
            ('Total income', RECEIVED), ('Total expenditure', SPENT), ('Remaining', SURPLUS))]])


def sums():
    headings, groups = ['Date', 'Category', 'Supplier', 'Expenditure'], grouped(COSTS, 'heading')
    yield layout('excel-subtotals', [
        headings,
        *[row for group in groups
          for row in [*category_rows(group), [None, f'{group[0].heading} Total', None, total(group)]]],
        [None, 'Grand Total', None, SPENT]], received=0)
    yield layout('heading-row-carries-its-total', [
        headings, *[row for group in groups
                    for row in [[None, group[0].heading, None, total(group)], *category_rows(group)]]], received=0)
    yield layout('period-subtotals', with_monthly_sums(lambda date: f'Period {period(date)}'))
    yield layout('month-name', with_monthly_sums(lambda date: f'{date:%B}'))
    yield layout('monthly-spend', with_monthly_sums(lambda date: 'Spend for month'))
    yield layout('subtotal', with_monthly_sums(lambda date: 'Subtotal'))
    yield layout('summary-under-the-ledger', [CASH_BOOK, *cash_rows(ALL), [], [None, 'Summary'],
                                              *[[None, None, name, None, amount] for name, amount in COST_LINES]])
    yield layout('budget-remaining-foot', {'Expenditure': [
        BY_SUPPLIER, *supplier_rows(COSTS), [None, 'Total', None, SPENT], [None, 'Budget', None, BUDGETED],
        [None, 'Left to spend', None, round(BUDGETED - SPENT, 2)]]}, received=0)
    yield layout('net-expenditure-foot', [[*headings[:3], 'Amount'], *category_rows(ALL),
                                          [None, 'Net expenditure', None, total(ALL)]])
    pivot = ['Row Labels', 'Sum of Expenditure']
    yield layout('ledger-and-its-pivot', {'Transactions': [CASH_BOOK, *cash_rows(ALL)],
                                          'Pivot': [[], [], pivot, *COST_LINES, ['Grand Total', SPENT]]})
    yield layout('pivot-two-levels', [
        pivot, *[row for group in groups for row in [
            [group[0].heading, total(group)], *[[own[0].party, total(own)] for own in grouped(group, 'party')]]],
        ['Grand Total', SPENT]], 'spend 2025-26.xlsx', received=0)


def journals_and_orders():
    journals = sorted([*ALL, Payment(on(4, 1), *REVIEWS, 'Journal', 'Reversal of 24/25 accrual', -2800),
                       Payment(on(4, 22), *REVIEWS, 'Damson Reviews', 'Final report 24/25', 2800),
                       Payment(on(8, 5), *TRAINING, 'Gorse Ltd', 'Miscoded invoice', 760),
                       Payment(on(8, 29), *TRAINING, 'Journal', 'Recode to C5120', -760),
                       Payment(on(3, 31), *REVIEWS, 'Journal', 'Accrual 25/26 review author', 1900)])
    yield layout('journals-and-reversals', [CASH_BOOK, *cash_rows(journals)], spent=SPENT + 1900)
    yield layout('journals-in-debit-and-credit', [DEBITS, *debit_rows(journals)], spent=SPENT + 1900)
    orders = {Payment(on(2, 10), *REVIEWS, 'Damson Reviews', 'Review author stage 3', 6000): 'Ordered',
              Payment(on(3, 2), *TRAINING, 'Birch Learning', 'Summer courses', 2500): 'Cancelled'}
    both = sorted([*COSTS, *orders])
    yield layout('commitments-as-rows', [
        ['Date', 'Type', 'Category', 'Supplier', 'Description', 'Expenditure'],
        *[[one.date, 'Commitment' if one in orders else 'Actual', *one[2:]] for one in both]], received=0)
    yield layout('commitments-as-column', [
        ['Date', 'Category', 'Supplier', 'Description', 'Actual spend', 'Commitment'],
        *[[one.date, *one[2:5], *([None, one.amount] if one in orders else [one.amount, None])] for one in both]],
        received=0)
    yield layout('order-log-with-status', {'Expenditure': [
        ['Date', 'Supplier', 'Category', 'PO number', 'Amount', 'Status'],
        *[[one.date, one.party, one.heading, f'PO{number:04}', one.amount, orders.get(one, 'Paid')]
          for number, one in enumerate(both)]]}, received=0)
    yield layout('invoice-log-with-vat', {'Expenditure': [
        ['Invoice date', 'Supplier', 'Category', 'Invoice no', 'Net', 'VAT', 'Gross'],
        *[[one.date, one.party, one.heading, f'INV{number:04}', one.amount, round(one.amount * rate, 2),
           round(one.amount * (1 + rate), 2)]
          for number, one in enumerate(COSTS) for rate in [0 if one.party == 'Payroll' else .2]]]}, received=0)
    yield layout('contribution-tracker', {
        'Contributions 2025-26': [
            ['Partner', 'Agreed contribution', 'Invoice date', 'Invoice no', 'Amount received', 'Date received',
             'Outstanding'],
            *[[one.party, -one.amount, on(4, 10), f'SI{number}', -one.amount, one.date, 0]
              for number, one in enumerate(RECEIPTS[:4])],
            ['Cafcass', 550, on(4, 10), 'SI9', None, None, 550],
            ['Total', RECEIVED - 3185 + 550, None, None, RECEIVED - 3185, None, 550]],
        'Spend': [BY_SUPPLIER, *supplier_rows(COSTS)]}, received=RECEIVED - 3185)


def budgets():
    def months(payments, sign=1):
        return [sign * total(in_month(payments, month)) or None for month in MONTHS] + [sign * total(payments)]

    def monitored(budget, actual, committed):
        return [budget, actual, committed, actual + committed, round(actual + committed - budget, 2)]

    yield layout('months-across', [
        ['Budget monitoring 2025/26'], ['Heading', *[f'{on(month, 1):%b-%y}' for month in MONTHS], 'Total'],
        ['Income'], *[[name, *months([one], -1)] for one, (name, _) in zip(RECEIPTS, INCOME_LINES)],
        ['Total income', *months(RECEIPTS, -1)], ['Expenditure'],
        *[[group[0].heading, *months(group)] for group in grouped(COSTS, 'heading')],
        ['Total expenditure', *months(COSTS)]], 'budget.xlsx')
    yield layout('monitor-with-commitments', [
        ['Safeguarding Partnership budget monitor 2025/26, period 12'], [],
        ['Account', 'Description', 'Annual budget', 'Actual to date', 'Commitments', 'Forecast outturn', 'Variance'],
        *[[1100 + number, name, *monitored(BUDGET[name], amount, 6000 * (name == 'Practice reviews'))]
          for number, (name, amount) in enumerate(COST_LINES)],
        [None, 'Gross expenditure', *monitored(BUDGETED, SPENT, 6000)],
        *[[9100 + number, name, *monitored(-amount, -amount, 0)] for number, (name, amount) in enumerate(INCOME_LINES)],
        [None, 'Total income', *monitored(-RECEIVED, -RECEIVED, 0)],
        [None, 'Net expenditure', BUDGETED - RECEIVED, -SURPLUS, 6000, round(6000 - SURPLUS, 2), None]], 'budget.xlsx')
    costs = [[name, BUDGET[name], amount] for name, amount in COST_LINES]
    credits = [[name, -amount, -amount] for name, amount in [*INCOME_LINES, ('Total income', RECEIVED)]]
    outturn = [['Outturn 2025/26'], ['Description', 'Budget', 'Actual']]
    yield layout('cipfa-groups', [
        *outturn, ['Expenditure'], *costs[:2], ['Employees', 134000, round(costs[0][2] + costs[1][2], 2)], *costs[2:],
        ['Supplies and services', 39200, round(sum(row[2] for row in costs[2:]), 2)],
        ['Total expenditure', BUDGETED, SPENT], ['Income'], *credits], 'outturn.xlsx')
    yield layout('gross-expenditure', [*outturn, *costs, ['Gross expenditure', BUDGETED, SPENT], *credits],
                 'budget.xlsx')
    yield layout('total-expenditure', [*outturn, *costs, ['Total expenditure', BUDGETED, SPENT], *credits],
                 'budget.xlsx')
    yield layout('year-to-date-and-period', [
        ['Cost centre report 2025/26'],
        ['Subjective', 'Full year budget', 'Period actual', 'YTD budget', 'YTD actual', 'YTD variance'],
        ['Expenditure'],
        *[[name, budget, total(one for one in in_month(COSTS, 3) if one.heading == name), budget, amount,
           round(amount - budget, 2)] for name, budget, amount in costs],
        ['Income'], *[[name, -amount, 0, -amount, -amount, 0] for name, amount in INCOME_LINES]], 'budget.xlsx')
    top = [['Budget 2025/26'], ['Item', 'Actual'], ['Income']]
    yield layout('equal-lines', [
        *top, ['Council', 100000], ['Police', 50000], ['ICB', 50000], ['Expenditure'], ['Staffing', 120000],
        ['Training', 5000], ['Website', 5000], ['Reviews', 10000], ['Scrutineer', 20000]],
        'budget.xlsx', received=200000, spent=160000)
    yield layout('council-pays-half', [
        *top, ['Police', 30000], ['ICB', 60000], ['Council', 90000], ['Total income', 180000], ['Expenditure'],
        ['Business manager', 58000], ['Administrator', 27000], ['Training', 7400], ['Total expenditure', 92400]],
        'budget.xlsx', received=180000, spent=92400)


def accounts():
    file = 'accounts.xlsx'
    yield layout('published-account', [
        ['Financial statement 2025/26'], [], ['Income', '£'], ['Brought forward from 2024/25', OPENING], *INCOME_LINES,
        ['Total income', RECEIVED + OPENING], [], ['Expenditure', '£'], *COST_LINES, ['Total expenditure', SPENT], [],
        ['Carried forward to 2026/27', CLOSING]], file, OPENING)
    yield layout('side-by-side', [
        ['Partnership accounts 2025/26'], ['Income', '£', None, 'Expenditure', '£'],
        *[[*left, None, *right]
          for left, right in itertools.zip_longest(INCOME_LINES, COST_LINES, fillvalue=(None, None))],
        ['Total', RECEIVED, None, 'Total', SPENT]], file)
    receipts = [[name, round(amount * .95), amount, amount] for name, amount in INCOME_LINES]
    costs = [[name, round(amount * .9), BUDGET[name], amount] for name, amount in COST_LINES]
    yield layout('two-years-of-accounts', [
        ['Item', '2024/25 Actual', '2025/26 Budget', '2025/26 Actual'], ['INCOME'], *receipts,
        ['Total income', sum(row[1] for row in receipts), RECEIVED, RECEIVED], ['EXPENDITURE'], *costs,
        ['Total expenditure', sum(row[1] for row in costs), BUDGETED, SPENT],
        ['Surplus/(deficit) for the year', None, None, SURPLUS]], file)
    yield layout('account-with-reserve-note', [
        ['Partnership budget 2025/26'], ['Item', 'Amount'], ['Income'], *INCOME_LINES, ['Total income', RECEIVED],
        ['Expenditure'], *COST_LINES, ['Total expenditure', SPENT], ['Underspend', SURPLUS], ['Reserves'],
        ['Reserve at 1 April 2025', OPENING], ['Transfer to reserve', SURPLUS], ['Reserve at 31 March 2026', CLOSING]],
        file, OPENING)
    # Each has one more line of spending, whose label sounds like something else.
    for name, label, amount, has_totals in [
            ('funded-from-reserves', 'Thematic review (funded from reserves)', 8400, True),
            ('funded-from-reserves-no-totals', 'Thematic review (funded from reserves)', 8400, False),
            ('balance-of-review-fee', 'Balance of 2024/25 review fee', 2400, True),
            ('conference-net-cost', 'Conference (net cost)', 2400, True),
            ('remaining-costs', 'Remaining costs of Review A', 2400, False),
            ('carried-over', 'Review costs carried over from 2024/25', 2400, True),
            ('opening-event', 'Opening event', 900, True)]:
        yield layout(name, [
            ['Partnership accounts 2025/26'], ['Item', 'Actual'], ['Income'], *INCOME_LINES,
            *[['Total income', RECEIVED]] * has_totals, ['Expenditure'], *COST_LINES, [label, amount],
            *[['Total expenditure', round(SPENT + amount, 2)]] * has_totals], file, spent=SPENT + amount)


def payments_like_totals():
    def paid(month, day, text, heading, amount):
        return [on(month, day), text, heading, None, amount]

    def got(month, day, text, heading, amount):
        return [on(month, day), text, heading, amount, None]

    def ditto(amount):
        return [None, None, None, None, amount]

    def among_others(name, *extras, is_opening=False):
        rows = cash_rows(ALL)
        for extra in extras:
            date = extra[0] or extras[0][0]
            rows.insert(max(number for number, row in enumerate(rows, 1) if row[0] and row[0] <= date), extra)
        received, spent = (sum(extra[column] or 0 for extra in extras) for column in (3, 4))
        return layout(name, [CASH_BOOK, *rows], brought_forward=received if is_opening else 0,
                      received=RECEIVED + (0 if is_opening else received), spent=SPENT + spent)

    yield among_others('deposit-and-balance', paid(9, 2, 'Conference deposit', 'Conference', 750),
                       paid(9, 3, 'Conference balance', 'Conference', 750))
    yield among_others('balance-of-fee', paid(8, 2, 'Author first half', 'Practice reviews', 2000),
                       paid(8, 20, 'Balance of author fee', 'Practice reviews', 2000))
    yield among_others('supplier-called-total', *[paid(9, day, 'Total Training Ltd', 'Training', amount)
                                                  for day, amount in ((2, 450), (9, 450), (11, 900))])
    yield among_others('total-as-a-word', paid(9, 2, 'Trainer day 1', 'Training', 400),
                       paid(9, 3, 'Trainer day 2', 'Training', 400), paid(9, 4, 'Venue total', 'Room hire', 800))
    yield among_others('ditto-second-payment', paid(9, 2, 'Lay member expenses', 'Expenses', 25), ditto(25))
    yield among_others('ditto-three-payments', paid(9, 2, 'Young scrutineers vouchers', 'Expenses', 20), ditto(40),
                       ditto(20))
    yield among_others('surplus-received', got(5, 2, 'Share of CDOP surplus returned', 'Other income', 1340))
    yield among_others('balance-of-contribution', got(8, 2, 'Cafcass first half', 'Partner contributions', 275),
                       got(8, 9, 'Cafcass balance', 'Partner contributions', 275))
    yield among_others('year-to-date-recharge', paid(9, 30, 'Legal recharge year to date', 'Legal', 1620),
                       paid(12, 30, 'Total mileage Q3', 'Travel', 212.4),
                       paid(3, 30, 'Printing - annual total', 'Printing', 388))
    yield among_others('grant-brought-forward', got(4, 30, 'DfE grant carried forward from 2024/25', 'Grant', 12000),
                       is_opening=True)
    yield among_others('work-life-balance', paid(9, 2, 'Balance Training CIC', 'Training', 600),
                       paid(9, 16, 'Opening event for safeguarding week', 'Conference', 320),
                       paid(9, 20, 'Closing speaker', 'Conference', 320))
    headings = ['Date', 'Description', 'Income', 'Expenditure']
    yield layout('quarterly-totals-are-the-entries', [
        headings, [on(4, 30), 'Council contribution', 130000, None],
        *[[on(month, 28), f'Q{number} staffing total', None, 30000] for number, month in enumerate((6, 9, 12, 3), 1)]],
        received=130000, spent=120000)
    yield layout('monthly-payroll-total', [
        headings, [on(4, 10), 'Council contribution', 130000, None],
        *[[on(month, 25), 'Payroll total', None, 9800] for month in MONTHS]], received=130000, spent=117600)


# These are for 2026-27. £30,000 is brought forward, £102,000 comes in and £27,300 goes out.
TOP = 'Date,Description,Receipts,Payments\n'
BROUGHT = '01/04/2026,Balance brought forward,30000.00,\n'
PAID_IN = '02/04/2026,Council contribution,60000.00,\n20/04/2026,Health contribution,42000.00,\n'
APRIL = '30/04/2026,April salaries,,12700.00\n'
MAY = '14/05/2026,Conference venue,,1300.00\n29/05/2026,May salaries,,12700.00\n'
JUNE = '18/06/2026,Trainer,,600.00\n'
PAID_OUT = APRIL + MAY + JUNE
MOVES = PAID_IN + PAID_OUT


def typed(name, text, file='cashbook', brought_forward=30000, received=102000, spent=27300):
    texts = text if isinstance(text, dict) else {file: text}
    return Layout(name, {f'{stem}.csv': textwrap.dedent(content).lstrip('\n') for stem, content in texts.items()},
                  2026, brought_forward, received, spent)


def typed_balances():
    for name, rows in {
        'plain': BROUGHT + MOVES,
        'beginning-ending': f'01/04/2026,Beginning Balance,30000.00,\n{MOVES}30/06/2026,Ending Balance,,104700.00\n',
        'starting-final': f'01/04/2026,Starting balance,30000.00,\n{MOVES}30/06/2026,Final balance,104700.00,\n',
        'initial-balance': f'01/04/2026,Initial Balance,30000.00,\n{MOVES}',
        'current-balance': f'{BROUGHT}{MOVES},Current balance,104700.00,\n',
        'bank-balance': f'{BROUGHT}{MOVES},Bank balance at 30 June,104700.00,\n',
        'remaining': f'{BROUGHT}{MOVES},Remaining,,104700.00\n',
        'remaining-balance': f'{BROUGHT}{MOVES},Remaining balance,104700.00,\n',
        'funds-available': f'{BROUGHT}{MOVES},Funds available,104700.00,\n',
        'bf-31-march': f'31/03/2026,Balance brought forward,30000.00,\n{MOVES}',
        'cf-31-march': f'31/03/2026,Balance carried forward,30000.00,\n{MOVES}',
        'balance-at-1-april': f'01/04/2026,Balance at 1 April 2026,30000.00,\n{MOVES}',
        **{name: f'{BROUGHT}{MOVES}30/06/2026,Balance c/d,,104700.00\n,{label},132000.00,132000.00\n'
           '01/07/2026,Balance b/d,104700.00,\n' for name, label in (('t-account', ''), ('t-account-total', 'Total'))},
        'underspend-in-june': f'{MOVES}30/06/2026,Underspend brought forward from 2025-26,30000.00,\n',
        'newest-first': '30/06/2026,Closing balance,104700.00,\n' + ''.join((BROUGHT + MOVES).splitlines(True)[::-1]),
        'sorted-by-category': f'{JUNE}14/05/2026,Conference venue,,1300.00\n{BROUGHT}{PAID_IN}'
                              f'29/05/2026,May salaries,,12700.00\n{APRIL}',
        'two-years': '01/04/2025,Balance brought forward,10000.00,\n02/04/2025,Council contribution,50000.00,\n'
                     f'30/09/2025,Salaries,,30000.00\n31/03/2026,Balance carried forward,,30000.00\n{BROUGHT}{MOVES}',
    }.items():
        yield typed(name, TOP + rows)
    for name, rows in {
        'net': f'{MOVES},Total,102000.00,27300.00\n,Net,74700.00,\n',
        'net-position': f'{MOVES},Total,102000.00,27300.00\n,Net position,74700.00,\n',
        'dated-monthly-total': f'{PAID_IN}{APRIL}30/04/2026,Total for April,102000.00,12700.00\n{MAY}'
                               f'31/05/2026,Total for May,,14000.00\n{JUNE}30/06/2026,Total for June,,600.00\n',
        'ditto-dates': f'{PAID_IN}{APRIL},Conference venue,,1300.00\n29/05/2026,May salaries,,12700.00\n'
                       ',Trainer,,600.00\n',
        'bf-in-memo': MOVES.replace('Conference venue', 'Conference venue (payment brought forward)'),
    }.items():
        yield typed(name, TOP + rows, brought_forward=0)
    yield typed('parish', f'{TOP}{PAID_IN},TOTAL INCOME,102000.00,\n,Bank Balance b/f 31st March 2026,30000.00,\n'
                f',Income plus bank balance b/f as at 31st March 2026,132000.00,\n{PAID_OUT}'
                ',TOTAL EXPENDITURE,,27300.00\n,Income minus expenditure,104700.00,\n', 'accounts')
    yield typed('two-accounts', f'{TOP}01/04/2026,Current account balance b/f,30000.00,\n'
                f'01/04/2026,Deposit account balance b/f,5000.00,\n{MOVES}', brought_forward=35000)
    yield typed('grant-carried-forward', f'{TOP}{MOVES}20/06/2026,Grant carried forward from Early Help,5000.00,\n',
                brought_forward=0, received=107000)
    yield typed('monthly-files', {
        'cashbook april': f'{TOP}{BROUGHT}{PAID_IN}{APRIL}30/04/2026,Balance carried forward,,119300.00\n',
        'cashbook may': f'{TOP}01/05/2026,Balance brought forward,119300.00,\n{MAY}'
                        '31/05/2026,Balance carried forward,,105300.00\n',
        'cashbook june': f'{TOP}01/06/2026,Balance brought forward,105300.00,\n{JUNE}'})
    yield typed('monthly-beginning', {
        'cashbook april': f'{TOP}01/04/2026,Beginning balance,30000.00,\n{PAID_IN}{APRIL}',
        'cashbook may': f'{TOP}01/05/2026,Beginning balance,119300.00,\n{MAY}',
        'cashbook june': f'{TOP}01/06/2026,Previous balance,105300.00,\n{JUNE}'})
    balances = list(zip(MOVES.splitlines(), (60000, 102000, 89300, 88000, 75300, 74700)))
    yield typed('running-balance', 'Date,Description,Paid in,Paid out,Balance\n'
                '01/04/2026,Balance brought forward,,,30000.00\n'
                + ''.join(f'{row},{30000 + balance}.00\n' for row, balance in balances))
    yield typed('running-total', 'Date,Description,Receipts,Payments,Total\n'
                + ''.join(f'{row},{balance}\n' for row, balance in balances), brought_forward=0)


def typed_spending():
    def costs(name, text, spent=27300):
        return typed(name, text, 'expenditure', 0, 0, spent)

    top = 'Date,Description,Category,Amount\n'
    staffing = '30/04/2026,April salaries,Staffing,12700.00\n29/05/2026,May salaries,Staffing,12700.00\n'
    training = '14/05/2026,Conference venue,Training,1300.00\n18/06/2026,Trainer,Training,600.00\n'
    for name, first, second, last in [('sums', 'Staffing Sum', 'Training Sum', 'Grand Sum'),
                                      ('results', 'Staffing Result', 'Training Result', 'Grand Total'),
                                      ('sap-result', 'Result', 'Result', 'Overall Result'),
                                      ('sap-stars', '* Staffing', '* Training', '** Partnership'),
                                      ('group-name-only', 'Staffing', 'Training', '')]:
        yield costs(name, f'{top}{staffing},,{first},25400.00\n{training},,{second},1900.00\n,,{last},27300.00\n')
    yield costs('header-totals', f'{top},,Staffing,25400.00\n{staffing},,Training,1900.00\n{training}')
    yield costs('dated-total-stale', '''
        Date,Description,Amount
        14/04/2026,Conference venue,1300.00
        30/04/2026,April salaries,12700.00
        30/04/2026,April total,13900.00
        18/05/2026,Trainer,600.00
        29/05/2026,May salaries,12700.00
        31/05/2026,May total,13300.00
        ''')
    yield costs('total-in-a-description', '''
        Date,Description,Amount
        14/04/2026,Venue deposit,1300.00
        30/04/2026,Catering,1300.00
        14/05/2026,Trainer total fee,2600.00
        ''', 5200)
    yield costs('quickbooks', '''
        Date,Type,Description,Amount
        Staffing,,,
        30/04/2026,Expense,April salaries,12700.00
        29/05/2026,Expense,May salaries,12700.00
        Total for Staffing,,,"£25,400.00"
        Training,,,
        14/05/2026,Expense,Conference venue,1300.00
        Courses,,,
        18/06/2026,Expense,Trainer,600.00
        Total for Courses,,,£600.00
        Total for Training with sub-accounts,,,"£1,900.00"
        TOTAL,,,"£27,300.00"
        ''')


def typed_exports():
    yield typed('erpnext', '''
        Posting Date,Account,Debit (GBP),Credit (GBP),Balance (GBP),Voucher Type,Remarks
        ,'Opening',0,30000,-30000,,
        2026-04-02,Council contribution,0,60000,-90000,Journal Entry,
        2026-04-20,Health contribution,0,42000,-132000,Journal Entry,
        2026-04-30,Salaries,12700,0,-119300,Journal Entry,
        2026-05-14,Training,1300,0,-118000,Journal Entry,
        2026-05-29,Salaries,12700,0,-105300,Journal Entry,
        2026-06-18,Training,600,0,-104700,Journal Entry,
        ,'Total',27300,102000,-74700,,
        ,'Closing (Opening + Total)',27300,132000,-104700,,
        ''', 'ledger')
    yield typed('erpnext-plain', '''
        Date,Description,Debit,Credit
        ,Opening,0,30000
        2026-04-02,Council contribution,0,60000
        2026-04-20,Health contribution,0,42000
        2026-04-30,Salaries,12700,0
        2026-05-14,Training,1300,0
        2026-05-29,Salaries,12700,0
        2026-06-18,Training,600,0
        ,Total,27300,102000
        ,Closing (Opening + Total),27300,132000
        ''', 'ledger')
    yield typed('xero', '''
        Date,Source,Description,Debit,Credit
        Contributions,,,,
        02 Apr 2026,Receive Money,Council contribution,,60000.00
        20 Apr 2026,Receive Money,Health contribution,,42000.00
        Total Contributions,,,0.00,102000.00
        Net movement,,,,102000.00
        Staffing,,,,
        30 Apr 2026,Spend Money,April salaries,12700.00,
        29 May 2026,Spend Money,May salaries,12700.00,
        Total Staffing,,,25400.00,0.00
        Net movement,,,25400.00,
        Training,,,,
        14 May 2026,Spend Money,Conference venue,1300.00,
        18 Jun 2026,Spend Money,Trainer,600.00,
        Total Training,,,1900.00,0.00
        Net movement,,,1900.00,
        Total,,,27300.00,102000.00
        ''', 'ledger', 0)
    yield typed('sage', '''
        No,Type,Date,Details,Debit,Credit
        1,BR,02/04/2026,Council contribution,,60000.00
        2,BR,20/04/2026,Health contribution,,42000.00
        ,,,Totals:,,102000.00
        ,,,History Balance:,,102000.00
        3,BP,30/04/2026,April salaries,12700.00,
        4,BP,29/05/2026,May salaries,12700.00,
        5,BP,14/05/2026,Conference venue,1300.00,
        6,BP,18/06/2026,Trainer,600.00,
        ,,,Totals:,27300.00,
        ,,,History Balance:,27300.00,
        ''', 'ledger', 0)
    yield typed('zeros-in-debit-and-credit', '''
        Date,Description,Debit,Credit
        02/04/2026,Council contribution,0.00,60000.00
        20/04/2026,Health contribution,0.00,42000.00
        30/04/2026,April salaries,12700.00,0.00
        14/05/2026,Conference venue,1300.00,0.00
        29/05/2026,May salaries,12700.00,0.00
        18/06/2026,Trainer,600.00,0.00
        ''', 'ledger', 0)


LAYOUTS = [one for make in (exports, cash_books, sums, journals_and_orders, budgets, accounts, payments_like_totals,
                            typed_balances, typed_spending, typed_exports) for one in make()]

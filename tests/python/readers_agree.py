# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every route that takes a date, an amount or a table of money gives the right value, or says that it cannot.

Each spelling and layout goes through each route, in CSV and in a workbook. Each attempt has one outcome:

    right     the right value
    refused   an error, or no value and a new warning
    warned    another value, with a new warning
    silent    another value or none, with no new warning

A right value of None means that nobody could tell, so the route must refuse or warn. Add each new spelling to DATES
or AMOUNTS, and each new layout to TABLES. SAFEGUARD_LIST_OUTCOMES=1 prints every outcome that is not right.
"""
import collections
import csv
import json
import os
import subprocess
import tempfile
import unittest
import zipfile
from datetime import date, timedelta
from xml.sax.saxutils import escape, quoteattr

import gi
import safeguard

gi.require_version('Safeguard', '1')
from gi.repository import GLib, Safeguard  # noqa: E402

COMMAND = os.path.abspath(os.environ['SAFEGUARD'])
ON = '2026-03-31'
DAY = date(2025, 7, 4)  # a Friday in summer time
SERIAL = (DAY - date(1899, 12, 30)).days
UK, ISO, NAMED = 'DD/MM/YYYY', 'YYYY-MM-DD', 'DD MMM YYYY'

# A number in a workbook, with its format.
Number = collections.namedtuple('Number', 'stored format')
# `layout` is the date-format that a user would put in a ledger's mapping.
Spelling = collections.namedtuple('Spelling', 'cell right layout', defaults=(UK,))

DATES = [Spelling(*row) for row in [
    # People
    ('04/07/2025', DAY),
    ('4/7/2025', DAY),
    ('04/07/25', DAY),
    ('4.7.25', DAY),
    ('04.07.2025', DAY),
    ('04-07-2025', DAY),
    ('04-07-25', DAY),
    ('04 07 2025', DAY),
    ('4 July 2025', DAY, NAMED),
    ('4th July 2025', DAY, NAMED),
    ('Friday 4th July 2025', DAY, NAMED),
    ('Fri 04/07/2025', DAY),
    ('4 Sept 2025', date(2025, 9, 4), NAMED),
    ('July 4, 2025', DAY, 'MMM DD YYYY'),
    ('4 July 2025 at 2.30pm', DAY, NAMED),
    ('4 July 2025 10.30', DAY, NAMED),
    ('04/07/2025 9:30', DAY),
    ('04/07/2025 13:00-14:00', DAY),
    ('04/07/2025 14:00-16:00', DAY),
    ('04/07/2025 10:00 - 12:00', DAY),
    ('4 July 2025 22:00-06:00', DAY, NAMED),
    ('2025-07-04 23:30 GMT+1', DAY, ISO),
    # Typos
    ('31/06/2025', None),
    ('04/07/205', None),
    ('04/07/20255', None),
    ('04/072025', None),
    ('14//07/2025', date(2025, 7, 14)),
    ('44 July 2025', None, NAMED),
    # Programs
    ('2025-07-04', DAY, ISO),
    ('2025/07/04', DAY, ISO),
    ('20250704', DAY, 'YYYYMMDD'),
    ('04-Jul-25', DAY, NAMED),
    ('2025-Jul-04', DAY, 'YYYY MMM DD'),
    ('04JUL2025:00:00:00', DAY, 'DDMMMYYYY'),
    (str(SERIAL), DAY),
    ('04/07/2025 00:00', DAY),
    ('04/07/2025 2:30 PM', DAY),
    ('7/14/2025 12:00:00 AM', date(2025, 7, 14), 'MM/DD/YYYY'),
    ('Jul  4 2025 12:00AM', DAY, 'MMM DD YYYY'),
    ('04-JUL-25 12.00.00.000000 AM', DAY, NAMED),
    ('2025-07-04 00:00:00.000', DAY, ISO),
    ('2025-07-04T23:30:00', DAY, ISO),
    ('2025-07-04T00:00:00+01:00', DAY, ISO),
    # Midnight at the start of 4 July in London, written in UTC
    ('2025-07-03T23:00:00.000Z', DAY, ISO),
    ('2025-07-03 23:00:00+00', DAY, ISO),
    ('2025-07-03 23:00:00 UTC', DAY, ISO),
    ('03/07/2025 23:00:00 +00:00', DAY),
    ('Thu, 03 Jul 2025 23:00:00 GMT', DAY, NAMED),
    ('Thu Jul 03 23:00:00 UTC 2025', DAY, 'MMM DD YYYY'),
    ('Fri Jul 04 00:00:00 BST 2025', DAY, 'MMM DD YYYY'),
    # Workbooks
    (Number(SERIAL, 'dd/mm/yyyy'), DAY),
    (Number(SERIAL, 'm/d/yy'), DAY),
    (Number(SERIAL, 'd-mmm'), DAY),
    (Number(SERIAL, 'mmm-yy'), DAY),
    (Number(SERIAL, r'[$-F800]dddd\,\ mmmm\ dd\,\ yyyy'), DAY),
    (Number(SERIAL + 0.98, 'dd/mm/yyyy hh:mm'), DAY),
    (Number(SERIAL, 'General'), DAY),
]]

# Each is a line of spending, in pence. A negative amount is a refund.
AMOUNTS = [Spelling(*row) for row in [
    ('1250.50', 125050),
    ('1250.5', 125050),
    ('1,250.50', 125050),
    ('£1,250.50', 125050),
    ('£1250', 125000),
    (' £ 1,250.50 ', 125050),
    ('GBP 1,250.50', 125050),
    ('1\u00a0250.50', 125050),
    ('+1250.50', 125050),
    ('0001250.50', 125050),
    ('1250.5000', 125050),
    ('1250.4999999999998', 125050),
    ('1.2505E+03', 125050),
    ("'1250.50", 125050),
    ('="1250.50"', 125050),
    ('1250,50', 125050),
    ('1.250,50', 125050),
    ('50p', 50),
    ('£12k', 1200000),
    ('£12.5K', 1250000),
    ('£1.2m', 120000000),
    ('£1,250.50*', 125050),
    ('1,250.50 DR', 125050),
    # Refunds
    ('-1250.50', -125050),
    ('-£1,250.50', -125050),
    ('£-1,250.50', -125050),
    ('\u22121,250.50', -125050),
    ('(1,250.50)', -125050),
    ('(£1,250.50)', -125050),
    ('1,250.50-', -125050),
    ('1,250.50 CR', -125050),
    ('1,250.50Cr', -125050),
    # Typos, and things that are not one amount in pounds
    ('£12,50', None),
    ('£12,5000', None),
    ('£1,25.50', None),
    ('<£500', None),
    ('£1,000-£1,500', None),
    ('£1,200 + VAT', None),
    ('€1,250.50', None),
    ('12%', None),
    # Workbooks
    (Number(1250.5, 'General'), 125050),
    (Number('1250.4999999999998', '"£"#,##0.00'), 125050),
    (Number(1250.5, r'_-[$£-809]* #,##0.00_-;\-[$£-809]* #,##0.00_-;_-[$£-809]* "-"??_-'), 125050),
    (Number(1250.5, '#,##0'), 125050),
    (Number('416.66666666666669', '#,##0.00'), 41667),
    (Number(12000, '#,##0,"k"'), 1200000),
    (Number(-1250.5, r'#,##0.00;[Red]\(#,##0.00\)'), -125050),
    (Number(-1250.5, '#,##0.00 "DR";#,##0.00 "CR"'), -125050),
    (Number(1250.5, '[$€-2] #,##0.00'), None),
    (Number(0.12, '0%'), None),
    (Number(12500, 'dd/mm/yyyy'), None),
]]

# Whole tables of spending: a name, the amounts' heading, the rows, and the right total in pence.
# A row is a label, an amount and any marks. A row has a date and a code unless it is `bare`.
SPENT = [('Staffing', '38000'), ('Training', '2000')]
TABLES = [
    ('plain', '', SPENT, 4000000),
    ('headed £', ' (£)', SPENT, 4000000),
    ('headed £000', ' (£000)', [('Staffing', '38'), ('Training', '2')], 4000000),
    ("headed £'000", " £'000", [('Staffing', '38'), ('Training', '2')], 4000000),
    ('headed £k', ' (£k)', [('Staffing', '38'), ('Training', '2')], 4000000),
    ('headed £m', ' (£m)', [('Staffing', '0.38'), ('Training', '0.02')], 40000000),
    ('stored in pounds and shown in £000', ' (£000)',
     [('Staffing', Number(38000, '#,##0,')), ('Training', Number(2000, '#,##0,'))], 4000000),
    ('a hidden row', '', SPENT + [('Libraries', '700', 'hidden')], 4000000),
    ('a struck-out row', '', SPENT + [('Printing', '700', 'struck')], 4000000),
    ('a total', '', SPENT + [('Total', '40000', 'bare')], 4000000),
    ('a total with no label', '', SPENT + [('', '40000', 'bare')], 4000000),
    ('a dated total', '', SPENT + [('Total', '40000')], 4000000),
    ('a subtotal', '', SPENT + [('Sub-total', '40000', 'bare'), ('Printing', '700')], 4070000),
    ('a total that names its heading', '', SPENT + [('Cost centre total', '40000', 'bare')], 4000000),
    ('subtotals as Excel writes them', '', [SPENT[0], ('Staffing Total', '38000', 'bare'), SPENT[1],
                                            ('Training Total', '2000', 'bare'),
                                            ('Grand Total', '40000', 'bare')], 4000000),
    ('a balance carried forward', '', SPENT + [('Balance c/f', '40000')], 4000000),
    ('a closing balance', '', SPENT + [('Closing balance', '40000')], 4000000),
    ('a subtotal above its rows', '', [('Cost centre total', '40000', 'bare'), *SPENT], 4000000),
    ('a page that is carried forward', '',
     SPENT + [('Balance c/d', '40000'), ('Balance b/d', '40000'), ('Printing', '700')], 4070000),
    ('the balance of a bill', '', SPENT + [('Balance of conference fee', '700')], 4070000),
    ('headed in euros', ' (EUR)', SPENT, None),
    ('a supplier called Total', '', SPENT + [('Total Office Supplies', '700')], 4070000),
]


# --- files

class Row(list):
    marks = ()


def write_workbook(name, rows):
    styles, lines = [('General', False)], []
    for r, row in enumerate(rows, 1):
        marks, cells = getattr(row, 'marks', ()), []
        for c, cell in enumerate(row):
            style = (cell.format if isinstance(cell, Number) else 'General', 'struck' in marks)
            if style not in styles:
                styles.append(style)
            start = f'<c r="{chr(65 + c)}{r}" s="{styles.index(style)}"'
            if isinstance(cell, Number):
                cells.append(f'{start}><v>{cell.stored}</v></c>')
            elif cell:
                cells.append(f'{start} t="inlineStr"><is><t xml:space="preserve">{escape(cell)}</t></is></c>')
        lines.append(f'<row r="{r}" hidden="{int("hidden" in marks)}">{"".join(cells)}</row>')
    schemas = 'http://schemas.openxmlformats.org'
    main, links = f'xmlns="{schemas}/spreadsheetml/2006/main"', f'{schemas}/officeDocument/2006/relationships'
    sheet_type = 'application/vnd.openxmlformats-officedocument.spreadsheetml'

    def relate(*targets):
        return f'<Relationships xmlns="{schemas}/package/2006/relationships">' + ''.join(
            f'<Relationship Id="r{i}" Type="{links}/{kind}" Target="{target}"/>'
            for i, (kind, target) in enumerate(targets)) + '</Relationships>'

    parts = {
        '[Content_Types].xml': f'<Types xmlns="{schemas}/package/2006/content-types">'
        '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
        f'<Override PartName="/xl/workbook.xml" ContentType="{sheet_type}.sheet.main+xml"/>'
        f'<Override PartName="/xl/sheet.xml" ContentType="{sheet_type}.worksheet+xml"/>'
        f'<Override PartName="/xl/styles.xml" ContentType="{sheet_type}.styles+xml"/></Types>',
        '_rels/.rels': relate(('officeDocument', 'xl/workbook.xml')),
        'xl/_rels/workbook.xml.rels': relate(('worksheet', 'sheet.xml'), ('styles', 'styles.xml')),
        'xl/workbook.xml': f'<workbook {main} xmlns:r="{links}"><sheets>'
        '<sheet name="Sheet1" sheetId="1" r:id="r0"/></sheets></workbook>',
        'xl/sheet.xml': f'<worksheet {main}><sheetData>{"".join(lines)}</sheetData></worksheet>',
        'xl/styles.xml': f'<styleSheet {main}><numFmts>' + ''.join(
            f'<numFmt numFmtId="{164 + i}" formatCode={quoteattr(code)}/>' for i, (code, _) in enumerate(styles))
        + '</numFmts><fonts><font/><font><strike/></font></fonts><cellXfs>' + ''.join(
            f'<xf numFmtId="{164 + i}" fontId="{int(struck)}"/>' for i, (_, struck) in enumerate(styles))
        + '</cellXfs></styleSheet>',
    }
    with zipfile.ZipFile(name, 'w') as package:
        for part, text in parts.items():
            package.writestr(part, text)


def write(stem, form, rows):
    name = f'{stem}.{form}'
    if form == 'xlsx':
        write_workbook(name, rows)
    else:
        with open(name, 'w', newline='', encoding='utf-8') as file:
            csv.writer(file).writerows(rows)
    return name


class Refused(Exception):
    pass


def run(*words):
    done = subprocess.run([COMMAND, *words], capture_output=True, text=True, stdin=subprocess.DEVNULL)
    if done.returncode not in (0, 1, 2):
        raise AssertionError(f'safeguard {words} ended with {done.returncode}')
    if done.returncode != 0:
        raise Refused(done.stderr)
    return done.stdout


def to_day(text):
    return date.fromisoformat(str(text)[:10])


# --- routes. Each returns the value that was read, or None, and its warnings.

AREA = safeguard.Area.open('rutland')
FUNDING = Safeguard.Area.open('rutland').find_policy(ON).funding


def add_to_record(**fields):
    fund = AREA.create('fund')
    fund.add('spent', heading='training', **fields)
    return json.loads(fund.to_json())['events'][0]


def add_by_command(*fields):
    with open('fund.json', 'w') as file:
        file.write(AREA.create('fund').to_json())
    run('add', 'fund.json', 'spent', 'heading=training', *fields)
    with open('fund.json') as file:
        return json.load(file)['events'][0]


def give_to_handle(**fields):
    return Safeguard.Fund(FUNDING, 'fund', events=[{'type': 'spent', 'heading': 'training', **fields}])


def date_in_simple_file(spelling, form):
    answer = safeguard.incident('england', {
        'aware': {'local-authority': spelling.cell},
        'present': ['abuse-or-neglect-known-or-suspected', 'child-died', 'in-area']}, on=ON, at=ON)
    return to_day(answer['clocks'][0]['started']), []


def date_in_handle(spelling, form):
    event = give_to_handle(at=spelling.cell, pence=100).get_events()[0]
    return to_day(json.loads(event.to_json())['at']), []


def amount_in_simple_file(spelling, form):
    entry = {'type': 'spent', 'at': str(DAY), 'heading': 'training', 'pence': spelling.cell}
    answer = safeguard.ask('fund-statement', policy='rutland', model=True, on=ON, year='2025-26',
                           input={'entries': [entry]})
    return answer['result']['expenditure_total'], []


def find_first(is_counted, likely):
    """The first day of the year on which a payment counts."""
    if likely and is_counted(likely) and not is_counted(likely - timedelta(1)):
        return likely
    low, high = date(2025, 4, 1), to_day(ON)
    if not is_counted(high):
        return None
    while low < high:
        middle = low + (high - low) // 2
        low, high = (low, middle) if is_counted(middle) else (middle + timedelta(1), high)
    return low


def import_rows(form, rows, layout=UK, heading='Amount'):
    mapping = {'safeguard-mapping': 1, 'source': 'ledger', 'date-format': layout, 'money-in': 'negative',
               'columns': {'date': 'Date', 'code': 'Code', 'description': 'Description', 'amount': heading},
               'rules': [{'when': {'code': '1000'}, 'then': {'type': 'spent', 'heading': 'training'}}]}
    fund = AREA.create('fund')
    done = fund.import_extract(mapping, write('extract', form, [['Date', 'Code', 'Description', heading], *rows]))
    return json.loads(fund.to_json())['events'], [str(warning) for warning in done.warnings]


def add_up(events):
    return sum(-event['postings'][0]['pence'] if 'postings' in event else event['pence'] for event in events)


def date_in_import(spelling, form):
    events, warnings = import_rows(form, [[spelling.cell, '1000', 'Venue', '700']], spelling.layout)
    return to_day(events[0]['at']) if events else None, warnings


def amount_in_import(spelling, form):
    rows = [['01/04/2025', '1000', 'Trainer', '38000'], ['04/07/2025', '1000', 'Venue', spelling.cell]]
    events, warnings = import_rows(form, rows)
    return add_up(events[1:]) or None, warnings


def read_year(name, on=ON):
    year = safeguard.Year(name, on=str(on))
    warnings = [row['says'] for row in year.table('faults') if row['kind'] not in ('not recorded', 'unclear')]
    return year, warnings + [issue['message'] for issue in year.issues] + ['provisional'] * year.provisional


def get_fund(year, part):
    return next((row['pence'] for row in year.table('fund') if row['part'] == part), None)


def make_ledger(day='2025-07-04', amount='700'):
    return [['Date', 'Description', 'Category', 'Amount'], ['2025-04-01', 'Salaries', 'Staffing', '38000'],
            ['2025-04-01', 'Rent', 'Premises', '2000'], [day, 'Venue', 'Training', amount]]


def make_budget(rows, unit=''):
    return [['Budget 2025-26'], ['Item', 'Budget' + unit, 'Actual' + unit], ['Expenditure'], *rows]


def date_of_payment(name, part, right):
    def is_counted(day):
        return get_fund(safeguard.Year(name, on=str(day)), part) == 4070000

    return find_first(is_counted, right), read_year(name)[1]


def date_in_ledger(spelling, form):
    return date_of_payment(write('expenditure', form, make_ledger(day=spelling.cell)), 'All spending', spelling.right)


def date_in_budget(spelling, form):
    rows = [['Contributions 2025-26'], ['Partner', 'Agreed', 'Received', 'Date received'],
            ['Council', '38000', '38000', '2025-04-01'], ['Health', '2000', '2000', '2025-04-01'],
            ['Police', '700', '700', spelling.cell]]
    return date_of_payment(write('budget', form, rows), 'All income', spelling.right)


def spent_beyond(name, others):
    year, warnings = read_year(name)
    total = get_fund(year, 'All spending')
    return total - others if total and total != others else None, warnings


def amount_in_ledger(spelling, form):
    return spent_beyond(write('expenditure', form, make_ledger(amount=spelling.cell)), 4000000)


def amount_in_budget(spelling, form):
    rows = [['Staffing', '50000', '38000'], ['Premises', '3000', '2000'], ['Training', '4000', spelling.cell]]
    return spent_beyond(write('budget', form, make_budget(rows)), 4000000)


def date_in_actions(spelling, form):
    year, warnings = read_year(write('actions', form, [
        ['Ref', 'Action', 'Owner', 'Raised', 'Due', 'Status'],
        ['A1', 'Agree the budget', 'Council', '2025-04-10', '2025-05-30', 'Open'],
        ['A2', 'Name a lead', 'Police', '2025-04-10', '2025-06-30', 'Open'],
        ['A3', 'Brief night staff', 'Health', '2025-04-10', spelling.cell, 'Open']]))
    return next((row['due'] for row in year.table('actions') if row['ref'] == 'A3'), None), warnings


def find_third_meeting(name):
    year, warnings = read_year(name)
    warnings += [line for line in str(year).splitlines() if line.startswith('Not used')]
    days = {row['day'] for row in year.table('meetings')} - {date(2025, 4, 10), date(2025, 5, 15), None}
    return min(days, default=None), warnings


def date_in_attendance(spelling, form):
    return find_third_meeting(write('attendance', form, [['Group', 'Date', 'Agency', 'Present']] + [
        ['Executive', day, agency, 'Yes'] for day in ('2025-04-10', '2025-05-15', spelling.cell)
        for agency in ('Council', 'Police', 'Health')]))


def date_in_grid(spelling, form):
    return find_third_meeting(write('Executive attendance', form, [
        ['Agency', '2025-04-10', '2025-05-15', spelling.cell],
        ['Council', 'Y', 'Y', 'Y'], ['Police', 'Y', 'N', 'Y'], ['Health', 'Y', 'Y', 'N']]))


def date_in_caseload(spelling, form):
    cases = safeguard.Caseload(write('cases', form, [
        ['Child ID', 'Referral date', 'Assessment start date', 'Assessment end date'],
        ['K1', '2025-05-15', '2025-05-15', ''], ['K2', spelling.cell, spelling.cell, '']]), year='2025-26')
    return (next((row['from'] for row in cases.overdue if row['child'] == 'K2'), None),
            [fault['message'] for fault in cases.faults])


def date_in_holidays(spelling, form):
    with open('review.json', 'w') as file:
        json.dump({'id': 'r-1', 'events': [{'type': 'authority-aware', 'at': '2025-06-02'}]}, file)
    answer = json.loads(run('redate', '--area', 'england', '--at', '2025-06-02', '--json', 'review.json', '--holidays',
                            write('holidays', form, [['Date', 'Name'], [spelling.cell, 'An extra day']])))
    return next((to_day(holiday['date']) for holiday in answer['holidays']), None), []


def make_rows(table, form, make):
    rows = []
    for label, amount, *marks in table[2]:
        if form == 'xlsx' and not isinstance(amount, Number):
            amount = Number(amount, 'General')
        rows.append(Row(make(label, amount, 'bare' in marks)))
        rows[-1].marks = marks
    return rows


def table_in_import(table, form):
    rows = make_rows(table, form, lambda label, amount, bare: ['', '', label, amount] if bare
                     else ['30/06/2025', '1000', label, amount])
    events, warnings = import_rows(form, rows, heading='Amount' + table[1])
    return add_up(events), warnings


def table_in_ledger(table, form):
    rows = make_rows(table, form, lambda label, amount, bare: ['', '', label, amount] if bare
                     else ['30/06/2025', '1000', label, amount])
    return spent_beyond(write('expenditure', form, [['Date', 'Code', 'Description', 'Amount' + table[1]], *rows]), 0)


def table_in_budget(table, form):
    rows = make_rows(table, form, lambda label, amount, bare: [label, amount, amount])
    return spent_beyond(write('budget', form, make_budget(rows, table[1])), 0)


TEXT, FILES = ('text',), ('csv', 'xlsx')
# A simple file and a handle take only pence, so they get only the spellings that say that they are pounds.
POUND_SIGN = ('text with £',)
ROUTES = [
    ('date', 'record', TEXT, lambda s, form: (to_day(add_to_record(at=s.cell, pence=100)['at']), [])),
    ('date', 'command', TEXT, lambda s, form: (to_day(add_by_command('pence=100', f'at={s.cell}')['at']), [])),
    ('date', 'simple file', TEXT, date_in_simple_file),
    ('date', 'handle', TEXT, date_in_handle),
    ('date', 'fund import', FILES, date_in_import),
    ('date', 'year: ledger', FILES, date_in_ledger),
    ('date', 'year: budget', FILES, date_in_budget),
    ('date', 'year: actions', FILES, date_in_actions),
    ('date', 'year: attendance list', FILES, date_in_attendance),
    ('date', 'year: attendance grid', FILES, date_in_grid),
    ('date', 'caseload', FILES, date_in_caseload),
    ('date', 'holidays', FILES, date_in_holidays),
    ('amount', 'record', TEXT, lambda s, form: (add_to_record(at=DAY, pounds=s.cell)['pence'], [])),
    ('amount', 'command', TEXT, lambda s, form: (add_by_command(f'at={DAY}', f'pounds={s.cell}')['pence'], [])),
    ('amount', 'simple file', POUND_SIGN, amount_in_simple_file),
    ('amount', 'handle', POUND_SIGN,
     lambda s, form: (FUNDING.assess(give_to_handle(at=str(DAY), pence=s.cell), '2025-26').expenditure_total, [])),
    ('amount', 'fund import', FILES, amount_in_import),
    ('amount', 'year: ledger', FILES, amount_in_ledger),
    ('amount', 'year: budget', FILES, amount_in_budget),
    ('table', 'fund import', FILES, table_in_import),
    ('table', 'year: ledger', FILES, table_in_ledger),
    ('table', 'year: budget', FILES, table_in_budget),
]
INPUTS = {'date': DATES, 'amount': AMOUNTS, 'table': TABLES}


# --- judging

def fits(kind, given, form):
    if kind == 'table':
        return form == 'xlsx' or not any(isinstance(row[1], Number) or {'hidden', 'struck'} & set(row[2:])
                                         for row in given[2])
    if isinstance(given.cell, Number):
        return form == 'xlsx'
    return form != POUND_SIGN[0] or '£' in given.cell


def name_input(kind, given):
    if kind == 'table':
        return given[0]
    return f'{given.cell.stored} as {given.cell.format}' if isinstance(given.cell, Number) else given.cell


def attempt(read, given, form):
    try:
        return read(given, form)
    except (safeguard.Error, GLib.Error, Refused):
        return None, ['refused']


def judge(kind, route, form, read):
    """Yields each input, its outcome and the value that was read."""
    plain = INPUTS[kind][0]
    value, usual = attempt(read, plain, form)
    if form != POUND_SIGN[0] and value != (plain[3] if kind == 'table' else plain.right):
        yield plain, 'silent', value  # Refusing everything must not pass.
        return
    usual = set(usual) - {'refused'}
    for given in INPUTS[kind]:
        if fits(kind, given, form):
            value, warnings = attempt(read, given, form)
            if value is not None and value == (given[3] if kind == 'table' else given.right):
                yield given, 'right', value
            elif set(warnings) - usual:
                yield given, 'refused' if value is None else 'warned', value
            else:
                yield given, 'silent', value


# The fewest inputs that each route must get right, so that it cannot pass by refusing them.
FEWEST_RIGHT = {
    'date': {'record': 37, 'command': 37, 'simple file': 37, 'handle': 37, 'fund import': 70, 'year: ledger': 95,
             'year: budget': 95, 'year: actions': 95, 'year: attendance list': 95, 'year: attendance grid': 84,
             'caseload': 95, 'holidays': 87},
    'amount': {'record': 10, 'command': 10, 'fund import': 51, 'year: ledger': 66, 'year: budget': 66},
    'table': {'fund import': 15, 'year: ledger': 30, 'year: budget': 32},
}


class Readers(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)

    def test_nothing_is_misread_in_silence(self):
        silent, n_right = {}, collections.Counter()
        for kind, route, forms, read in ROUTES:
            for form in forms:
                for given, outcome, value in judge(kind, route, form, read):
                    n_right[kind, route] += outcome == 'right'
                    if outcome == 'silent':
                        silent[route, form, name_input(kind, given)] = value
                    if outcome != 'right' and os.environ.get('SAFEGUARD_LIST_OUTCOMES'):
                        print(outcome, route, form, repr(name_input(kind, given)), value, sep='\t')
        self.assertEqual(silent, {})
        self.assertEqual({(kind, route): n_right[kind, route] for kind, routes in FEWEST_RIGHT.items()
                          for route, n in routes.items() if n_right[kind, route] < n}, {})


if __name__ == '__main__':
    unittest.main()

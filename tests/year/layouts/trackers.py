# SPDX-License-Identifier: LGPL-2.1-or-later
"""Lays out a history as business units keep it. The headings were not taken from the reader's word lists."""
import datetime

import history
from saving import COVERED, Cell, Pounds, as_cell


class Style:
    """The choices for one sheet. A plain sheet always takes the first option, and has no features."""

    def __init__(self, random, is_plain, abilities):
        self.random, self.is_plain, self.abilities = random, is_plain, abilities
        self.features = []
        self.spelling = self.pick(None, None, None, '%d.%m.%y', '%d %B %Y')

    def pick(self, *options):
        return options[0] if self.is_plain else self.random.choice(options)

    def has(self, feature, chance=0.3, needs=None):
        found = not self.is_plain and self.random.random() < chance and needs in (None, *self.abilities)
        self.features += [feature] * found
        return found

    def layout(self, *names):
        self.features.append(self.pick(*names))
        return self.features[-1]

    def date(self, day):
        return day.strftime(self.spelling) if day and self.spelling else day


class Sheet:
    """Rows, and what their keeper would answer if asked about them."""

    def __init__(self, style, kind, name):
        self.kind, self.name, self.features = kind, name, style.features
        self.date_format = style.pick('slashes', 'short')
        self.rows = []
        self.fields = {}    # by column, from 1
        self.meanings = {}  # by row, or by (row, column): the words that would be a true answer
        self.is_hidden = False
        self.has_struck_row = False

    def add_title(self, style, title):
        if 'title' in style.abilities and style.has('title', 0.5):
            self.rows += [[Cell(title, 'bold')], []]

    def add_table(self, columns, records):
        """Each column is its field, its heading, and a function that gives a record's cell."""
        self.fields = {number: field for number, (field, _, _) in enumerate(columns, 1)}
        self.rows.append([Cell(heading, 'bold') for _, heading, _ in columns])
        self.rows += [[get(record) for _, _, get in columns] for record in records]
        return len(self.rows) - len(records)

    def merge_down(self, row, field):
        column = list(self.fields.values()).index(field)
        self.rows[row][column] = Cell(as_cell(self.rows[row][column]).value, rows=2)
        self.rows[row + 1][column] = COVERED

    def restyle(self, row, look):
        self.rows[row] = [Cell(as_cell(cell).value, look) for cell in self.rows[row]]


def number_records(records, pattern):
    numbers = {id(record): number for number, record in enumerate(records, 1)}
    return lambda record: pattern.format(numbers[id(record)]) if pattern else numbers[id(record)]


def lay_out_actions(style, actions):
    sheet = Sheet(style, 'actions', style.pick('Actions', 'Action Log', 'Sheet1', 'Business plan'))
    sheet.add_title(style, 'Mereshire Safeguarding Children Partnership action tracker 2025/26')
    closing = ('colour' if style.has('colour', 0.15, 'colour')
               else style.layout('status', 'status', 'key', 'updates', 'date'))
    words = {'open': style.pick('Open', 'In progress', 'On track', 'Outstanding', 'Not yet complete'),
             'done': style.pick('Complete', 'Closed', 'Done', 'Signed off'),
             'part': style.pick('Open', 'Completed in part', 'Partially complete', 'Part done'),
             'dropped': style.pick('Closed', 'Not required', 'No longer needed', 'Superseded'),
             'unstarted': style.pick('Open', 'Not started', 'Not done')}
    if closing == 'key':
        # In a BRAG rating, green is not finished.
        words = {'open': 'G', 'done': 'B', 'part': 'A', 'dropped': 'B', 'unstarted': 'R'}
        sheet.rows += [['Key: B = complete, G = on track, A = some delay, R = not started'], []]
    separator = style.pick(' / ', '\n', '\n', ' & ', ', ')
    has_months = style.has('months')

    def due(action):
        if has_months and action.due == history.end_of_month(action.due):
            return f'Summer {action.due.year}' if action.due.month == 8 else f'{action.due:%B %Y}'
        return style.date(action.due)

    def finished(action):
        return style.date(history.add_days(action.raised, 7) if action.state == 'dropped' else action.finished)

    def update(action):
        return {'done': f'Completed {action.finished or history.ON:%d/%m/%y}', 'dropped': 'No longer required',
                'part': 'First half completed, the rest to follow', 'unstarted': 'Not done yet',
                'open': f'Chased {history.add_days(action.raised, 14):%d/%m/%y}'}[action.state]

    columns = [('ref', style.pick('Ref', 'No.', 'Action no', 'Item', '#'),
                number_records(actions, style.pick('A{}', 'Q{}', '3.{}', 'EX/{:02}', None))),
               ('title', style.pick('Action', 'Action', 'What we will do', 'Agreed action', 'Task'),
                lambda one: one.title),
               ('owner', style.pick('Owner', 'Lead', 'By whom', 'Responsible agency', 'Sits with'),
                lambda one: separator.join(one.owners)),
               ('due', style.pick('Due date', 'By when', 'Timescale', 'Target', 'Needed for', 'Expected'), due)]
    if style.has('revised', 0.2):
        moved = actions[3::2]
        columns[3:] = [('due', style.pick('Original deadline', 'Target date'),
                        lambda one: style.date(history.add_days(one.raised, 10)) if one in moved else due(one)),
                       ('revised', style.pick('Revised deadline', 'Extended to', 'Slipped to'),
                        lambda one: due(one) if one in moved else None)]
    if style.is_plain or style.has('raised', 0.6):
        columns.insert(style.pick(1, 1, 4), ('raised', style.pick('Date raised', 'Meeting date', 'Logged', 'Set on'),
                                             lambda one: style.date(one.raised)))
    if closing in ('status', 'key'):
        columns.append(('status', style.pick('Status', 'RAG', 'Position', 'Where we are'),
                        lambda one: words[one.state]))
    if closing == 'updates':
        columns.append(('notes', style.pick('Update', 'Progress', 'Comments', 'Latest news'), update))
    if closing == 'date' or (closing == 'status' and style.pick(True, False)):
        columns.append(('finished', style.pick('Date completed', 'Closed on', 'Signed off', 'Achieved'), finished))
    first = sheet.add_table(columns, actions)
    for row, action in enumerate(actions, first):
        is_closed = action.state in ('done', 'dropped')
        sheet.meanings[row + 1] = ('done', 'closed', 'complete', 'completed', 'yes') if is_closed else ('open', 'no')
        if closing == 'colour' and is_closed:
            sheet.restyle(row, 'green')
    if closing != 'colour' and 'revised' not in style.features and style.has('merged', needs='merge'):
        for row in (first + 1, first + 6):
            sheet.merge_down(row, 'owner')
            sheet.merge_down(row, 'due')
    if closing != 'colour' and style.has('sections', 0.2):
        sheet.rows.insert(first + 9, [Cell('Priority 2: Exploitation', 'bold')])
        sheet.rows.insert(first, [Cell('Priority 1: Neglect', 'bold')])
    if style.has('struck', needs='strike'):
        mistake = {'ref': 'X99', 'title': 'Book a hall for the conference', 'owner': 'Police',
                   'raised': style.date(history.START), 'due': style.date(datetime.date(2025, 6, 2))}
        sheet.rows.append([Cell(mistake.get(field), 'struck') for field, _, _ in columns])
        sheet.has_struck_row = True
    return [sheet] + ([lay_out_old_actions(style)] if style.has('hidden', needs='hide') else [])


def lay_out_old_actions(style):
    sheet = Sheet(style, 'actions', 'Old log')
    sheet.rows = [['Ref', 'Action', 'Owner', 'Due date', 'Status']] + [
        [f'Z{number}', title, 'Health', datetime.date(2025, 5, number), 'Open']
        for number, title in enumerate(['Order new lanyards', 'Move the shared drive', 'Renew the domain name'], 1)]
    sheet.is_hidden = True
    return sheet


def lay_out_reviews(style, reviews):
    sheet = Sheet(style, 'incidents', style.pick('Serious incidents', 'Review tracker', 'RR and LCSPR', 'Cases'))
    sheet.add_title(style, 'Rapid reviews and practice reviews')
    yes, no = style.pick(('Local review', 'No further review'), ('Meets criteria - LCSPR', 'Does not meet criteria'),
                         ('LCSPR', 'LCSPR not required'), ('Criteria met, LCSPR agreed', 'Criteria not met'),
                         ('Proceed to LCSPR', 'No LCSPR - local learning'))
    name = style.pick('SI-{}', 'Child {}', '2025/{}')

    def dated(field, attribute, *headings):
        return field, style.pick(*headings), lambda one: style.date(getattr(one, attribute))

    columns = [('ref', style.pick('Ref', 'Case', 'Cipher', 'Case ID'), lambda one: name.format(one.letter))]
    if style.has('occurred', 0.5):
        columns.append(dated('occurred', 'occurred', 'Date of incident', 'Incident date', 'Happened'))
    columns += [dated('known', 'known', 'Date known', 'Date LA aware', 'Became aware', 'First heard'),
                dated('notified', 'notified', 'Date notified', 'SIN submitted', 'Notified to Panel', 'Ofsted portal')]
    if style.has('deadline', 0.6):
        columns.append(dated('deadline', 'deadline', 'Rapid review deadline', 'RR due', 'Day 15'))
    if style.has('meeting', 0.6):
        columns.append(dated('meeting', 'meeting', 'RR meeting', 'Rapid review meeting', 'Panel met'))
    columns += [dated('rapid', 'sent', 'Rapid review sent', 'RR submitted', 'Report to National Panel', 'Returned'),
                ('decision', style.pick('Decision', 'Outcome', 'RR outcome', 'Recommendation'),
                 lambda one: one.sent and (yes if one.is_needed else no)),
                dated('published', 'published', 'Date published', 'Published', 'On website')]
    first = sheet.add_table(columns, reviews)
    if style.has('words for dates'):
        not_needed, awaited = style.pick(('N/A', 'TBC'), ('Not required', 'Awaiting inquest'), ('-', 'In progress'))
        for row, review in zip(sheet.rows[first:], reviews):
            row[-1] = row[-1] or (review.sent and (awaited if review.is_needed else not_needed))
    if style.has('bands', 0.2, 'merge'):
        n_first = len(columns) - 3 - ('deadline' in style.features) - ('meeting' in style.features)
        bands = [('Notification', n_first), ('Rapid review', len(columns) - 1 - n_first), ('LCSPR', 1)]
        sheet.rows.insert(first - 1, [cell for name, width in bands
                                      for cell in [Cell(name, 'bold', columns=width)] + [COVERED] * (width - 1)])
    return [sheet]


def lay_out_disputes(style, disputes):
    sheet = Sheet(style, 'disputes', style.pick('Disputes', 'Escalations', 'Professional challenge', 'Log'))
    sheet.add_title(style, 'Resolving professional differences')
    stage = style.pick('{}', 'Stage {}', 'Level {}', 'Step {}')
    still_open = style.pick('Ongoing', 'Not resolved', 'Unresolved', 'Partly resolved')
    columns = [
        ('ref', style.pick('Ref', 'No', 'Log number'), number_records(disputes, 'E{}')),
        ('raised', style.pick('Date raised', 'Date', 'Received', 'Came in'), lambda one: style.date(one.raised)),
        ('by', style.pick('Raised by', 'Escalating agency', 'From'), lambda one: one.by),
        ('with', style.pick('Raised with', 'Agency challenged', 'To'), lambda one: one.other),
        ('title', style.pick('Issue', 'Nature of disagreement', 'Theme'), lambda one: one.topic),
        ('step', style.pick('Stage', 'Stage reached', 'Highest level', 'How far'), lambda one: stage.format(one.stage)),
        ('settled', style.pick('Date resolved', 'Closed', 'Concluded', 'Agreement reached'),
         lambda one: style.date(one.settled))]
    if style.has('status', 0.5):
        columns.append(('status', 'Status', lambda one: 'Resolved' if one.settled else still_open))
    sheet.add_table(columns, disputes)
    return [sheet]


MARKS = ['present', 'deputy', 'apologies', 'absent']
MEANINGS = {'present': ('present', 'attended'), 'deputy': ('deputy',), 'apologies': ('apologies',),
            'absent': ('absent',)}


def lay_out_register(style, group, days):
    sheet = Sheet(style, 'attendance', f'{group} attendance')
    sheet.rows += [[Cell(f'{group} attendance 2025-26', 'bold')], []]
    key = None
    if style.has('ticks', 0.2, 'symbol'):
        marks = [Cell('ü', 'symbol'), 'Deputy', 'Apols', Cell('û', 'symbol')]
    elif style.has('key'):
        marks = style.pick(['A', 'S', 'Ap', '-'], ['X', 'R', 'A', 'O'], ['1', '2', '3', '4'])
        key = [f'{mark} = {word}' for mark, word in zip(marks, ['attended', 'deputy attended', 'apologies', 'absent'])]
    else:
        marks = style.pick(['Present', 'Deputy', 'Apologies', 'Absent'], ['Y', 'D', 'A', 'N'],
                           ['✓', 'Dep', 'Apols', '✗'], ['Yes', 'Rep', 'Apologies', 'DNA'])
    marks = dict(zip(MARKS, marks))
    people = dict(zip(history.AGENCIES, history.PEOPLE))
    agency = ('agency', style.pick('Agency', 'Organisation', 'Representing'), lambda one: one)
    layout = style.layout('grid', 'members', 'members', 'meetings down', 'list')
    if layout == 'list':
        records = [(day, one) for day in days for one in history.AGENCIES]
        sheet.add_table([('day', style.pick('Date', 'Meeting date'), lambda one: style.date(one[0])),
                         ('agency', agency[1], lambda one: one[1]),
                         ('came', style.pick('Attended', 'Attendance'), lambda one: marks[days[one[0]][one[1]]])],
                        records)
    elif layout == 'meetings down':
        sheet.add_table([('day', 'Meeting', style.date)] + [
            (None, one, lambda day, one=one: marks[days[day][one]]) for one in history.AGENCIES], list(days))
    else:
        labels = [agency] if layout == 'grid' else [
            (None, style.pick('Name', 'Name', 'Member', 'Attendee'), people.get),
            (None, 'Role', lambda one: 'Head of service'), agency]
        totals = [(None, 'Total attended', lambda one: sum(day[one] in MARKS[:2] for day in days.values()))]
        sheet.add_table(labels + [(None, style.date(day), lambda one, day=day: marks[days[day][one]]) for day in days]
                        + [(None, style.date(datetime.date(2026, 3, 24)), lambda one: None)] * style.has('next meeting')
                        + totals * style.has('totals'), history.AGENCIES)
    for number, row in enumerate(sheet.rows, 1):
        for column, cell in enumerate(row, 1):
            sheet.meanings.update({(number, column): MEANINGS[name] for name, mark in marks.items() if cell == mark})
    if key:
        sheet.rows += [[]] + style.pick([['Key: ' + ', '.join(key)]], [['Key']] + [[one] for one in key],
                                        [['Key']] + [one.split(' = ') for one in key])
    return sheet


def lay_out_meetings(style, meetings):
    return [lay_out_register(style, group, days) for group, days in meetings.items()]


def lay_out_ledger(style, sheet, money, layout):
    def is_income(line):
        return line in money.income

    columns = [('day', 'Date', lambda one: style.date(one.day)),
               ('party', style.pick('Agency', 'Payer or payee', 'Who'),
                lambda one: one.name if is_income(one) else 'Supplier'),
               ('purpose', style.pick('Purpose', 'Description', 'Narrative'),
                lambda one: 'Contribution' if is_income(one) else one.name)]
    if layout == 'ledger':
        columns += [('kind', style.pick('Type', 'In/out'), lambda one: 'Income' if is_income(one) else 'Expenditure'),
                    ('amount', style.pick('Amount', 'Value', '£'), lambda one: Pounds(one.actual))]
    else:
        paid_in, paid_out = style.pick(('Income', 'Expenditure'), ('Receipts', 'Payments'), ('Banked', 'Drawn'))
        columns += [('in', paid_in, lambda one: Pounds(one.actual) if is_income(one) else None),
                    ('out', paid_out, lambda one: None if is_income(one) else Pounds(one.actual))]
    sheet.add_table(columns, sorted(money.income + money.spending, key=lambda one: one.day))


def lay_out_budget(style, sheet, money):
    budget, actual = style.pick(('Budget', 'Actual'), ('Budget 2025/26', 'Actual to date'), ('Planned', 'Outturn'),
                                ('Allocation', 'So far'))
    has_variance, has_totals, repeats = style.has('variance', 0.6), style.has('totals', 0.7), style.has('two headers')
    has_last_year, has_forecast = style.has('last year', 0.2), style.has('forecast', 0.2)
    headings = (['2024/25 actual'] * has_last_year + [budget, actual] + ['Forecast'] * has_forecast
                + ['Variance'] * has_variance)
    sections = list(zip(style.pick(('Income', 'Expenditure'), ('Partner contributions', 'Costs'), ('INCOME', 'SPEND')),
                        (money.income, money.spending), (('contribution', 'income'), ('spending',))))
    # Finance systems show income as a credit.
    income_sign = -1 if style.has('credits', 0.15) else 1

    def amounts(lines, sign):
        planned, paid = (sign * sum(getattr(line, name) for line in lines) for name in ('budget', 'actual'))
        return list(map(Pounds, [planned * 9 // 10] * has_last_year + [planned, paid]
                        + [(planned + paid) // 2] * has_forecast + [planned - paid] * has_variance))

    sheet.fields = dict(enumerate(['purpose'] + [None] * has_last_year + ['budget', 'actual']
                                  + ['forecast'] * has_forecast + ['variance'], 1))
    if not repeats:
        sheet.rows.append([None if style.has('empty corner', 0.5) else style.pick('Item', 'Budget line')] + headings)
    for name, lines, meaning in sections[::-1] if style.has('spending first', 0.2) else sections:
        sign = income_sign if lines is money.income else 1
        sheet.rows.append([Cell(name, 'bold')] + headings * repeats)
        for line in lines:
            sheet.rows.append([line.name] + amounts([line], sign))
            sheet.meanings[len(sheet.rows)] = meaning
        sheet.rows += [[style.pick('Total', f'Total {name.lower()}')] + amounts(lines, sign)] * has_totals + [[]]
    if has_totals and income_sign > 0 and style.has('net', 0.5):
        sheet.rows.append([style.pick('Surplus / (deficit)', 'Balance', 'Net position', 'Left to spend')] + [
            Pounds(a - b) for a, b in zip(amounts(money.income, 1), amounts(money.spending, 1))])
        sheet.meanings[len(sheet.rows)] = ('nothing',)


def lay_out_money(style, money):
    sheet = Sheet(style, 'fund', style.pick('Fund', 'Budget', 'Finance 25-26', 'Pooled budget'))
    sheet.add_title(style, 'Partnership budget 2025/26')
    layout = style.layout('ledger', 'cash book', 'budget', 'budget', 'budget')
    if layout == 'budget':
        lay_out_budget(style, sheet, money)
    else:
        lay_out_ledger(style, sheet, money, layout)
    return [sheet]


def lay_out_risks(style, risks):
    sheet = Sheet(style, 'risks', style.pick('Risks', 'Risk register', 'Register'))
    sheet.add_title(style, 'Strategic risk register')
    likelihood, impact = style.pick(('Likelihood', 'Impact'), ('L', 'I'), ('Probability', 'Consequence'),
                                    ('Chance', 'Harm'))
    has_words = style.has('words', 0.2)
    closed = style.pick('Closed', 'Closed', 'Retired', 'No longer a risk')
    columns = [('ref', style.pick('Ref', 'Risk no'), number_records(risks, 'R{}')),
               ('title', style.pick('Risk', 'Risk description', 'What could go wrong'), lambda one: one.title),
               ('owner', style.pick('Owner', 'Risk owner'), lambda one: one.owner)]
    prefix = ''
    if style.has('inherent'):
        before, prefix = style.pick(('Inherent ', 'Residual '), ('Initial ', 'Current '), ('Gross ', 'Net '))
        columns += [(None, before + likelihood, lambda one: one.likelihood + 1), (None, before + impact, lambda one: 5),
                    ('before', before + 'score', lambda one: 5 * one.likelihood + 5)]
    scale = ['Rare', 'Unlikely', 'Possible', 'Likely']
    columns += [('likelihood', prefix + likelihood,
                 lambda one: f'{one.likelihood} - {scale[one.likelihood - 1]}' if has_words else one.likelihood),
                ('impact', prefix + impact, lambda one: one.impact),
                ('score', prefix + style.pick('Score', 'Rating'), lambda one: one.likelihood * one.impact),
                ('notes', 'Status', lambda one: closed if one.is_closed else 'Open')]
    sheet.add_table(columns, risks)
    return [sheet]


LAYOUTS = {'actions': lay_out_actions, 'reviews': lay_out_reviews, 'disputes': lay_out_disputes,
           'meetings': lay_out_meetings, 'money': lay_out_money, 'risks': lay_out_risks}

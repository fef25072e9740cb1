# SPDX-License-Identifier: LGPL-2.1-or-later
"""Merged cells, hidden sheets, struck-out text, colours, ticks, Word minutes and .xls files."""
import datetime
import io
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
import zipfile

import docx
import openpyxl
import xlwt
from openpyxl.styles import Color, Font, PatternFill

HEADINGS = ['Ref', 'Action', 'Owner', 'Due', 'Status']
PAST, FUTURE = '02/11/2026', '02/06/2027'
TASKS = ['Write the guide', 'Book a room', 'Audit referrals', 'Train staff', 'Update the website', 'Meet schools']
TRACKER = 'Ref,Action,Owner,Due,Status\nA9,Agree the budget,Council,02/06/2027,Open\n'
STRUCK = Font(strike=True)


def actions(n):
    return [HEADINGS] + [[f'A{i + 1}', TASKS[i], 'Police', PAST, None] for i in range(n)]


def workbook(rows, merged=()):
    book = openpyxl.Workbook()
    for row in rows:
        book.active.append(row)
    for cells in merged:
        book.active.merge_cells(cells)
    return book


def paint(book, rows, colour='C6EFCE'):
    for row in rows:
        for cell in book.active[row]:
            cell.fill = PatternFill('solid', fgColor=colour)
    return book


def to_bytes(content):
    if isinstance(content, (str, bytes)):
        return content.encode() if isinstance(content, str) else content
    saved = io.BytesIO()
    content.save(saved)
    return saved.getvalue()


def edit(book, old, new):
    """Changes the XML of a workbook in ways that openpyxl cannot."""
    result = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(to_bytes(book))) as source, zipfile.ZipFile(result, 'w') as target:
        parts = {name: source.read(name).decode() for name in source.namelist()}
        assert any(old in text for text in parts.values())
        for name, text in parts.items():
            target.writestr(name, text.replace(old, new))
    return result.getvalue()


def year(files, *options, command='year'):
    with tempfile.TemporaryDirectory() as folder:
        for name, content in files.items():
            pathlib.Path(folder, name).write_bytes(to_bytes(content))
        done = subprocess.run([os.environ['SAFEGUARD'], command, folder, '--on', '2026-12-21', '--json', *options],
                              capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr + done.stdout
    return json.loads(done.stdout)


def overdue(files):
    return sorted(year(files)['actions']['late_refs'])


def summary(answer):
    return ' '.join(answer['summary']['notices'])


def errors(answer):
    return [remark for remark in answer['remarks'] if remark['kind'] == 'fault']


def open_actions(answer):
    return {row['ref']: row for row in answer['tables']['actions']['rows']}


class MergedTest(unittest.TestCase):
    def test_an_owner_and_a_date_apply_to_every_row_they_cover(self):
        rows = [['Action log'], HEADINGS, ['Neglect'], ['A1', TASKS[0], 'Health', PAST], ['A2', TASKS[1]],
                ['A3', TASKS[2]]]
        answer = year({'a.xlsx': workbook(rows, ['A1:E1', 'A3:E3', 'C4:C5', 'D4:D5'])})
        self.assertEqual(answer['actions']['late_by_owner'], {'Health': ['A1', 'A2']})
        self.assertEqual(answer['actions']['open'], 3)

    def test_updates_are_one_action_and_the_latest_applies(self):
        updates = [['1/9/26 Chased', 'Open'], ['3/12/26 Sent', 'Complete']]
        for first, second in (updates, updates[::-1]):
            rows = [HEADINGS[:4] + ['Update', 'Status'], ['A1', TASKS[0], 'Police', PAST, *first], [None] * 4 + second,
                    ['A2', TASKS[1], 'Police', PAST, 'Chased', 'Open'], [None] * 4 + ['Chased again', 'Open']]
            answer = year({'a.xlsx': workbook(rows, [f'{c}{r}:{c}{r + 1}' for c in 'ABCD' for r in (2, 4)])})
            self.assertEqual((answer['actions']['open'], answer['actions']['late_refs'], errors(answer)),
                             (1, ['A2'], []))

    def test_one_owner_finishing_does_not_hide_the_other(self):
        rows = [HEADINGS, ['A1', TASKS[0], 'Health', PAST, 'Open'], [None, None, 'Police', PAST, 'Done']]
        self.assertEqual(year({'a.xlsx': workbook(rows, ['A2:A3', 'B2:B3'])})['actions']['late_by_owner'],
                         {'Health': ['A1']})

    def test_an_amount_counts_once(self):
        rows = [['Date', 'Supplier', 'Description', 'Income', 'Expenditure'],
                ['01/05/2026', 'Police', 'Contribution', 900],
                ['01/06/2026', 'Hall', 'Room hire', None, 200], [None, None, 'Catering']]
        merged, plain = (year({'fund.xlsx': book})['tables']['fund']['rows']
                         for book in (workbook(rows, ['A3:A4', 'B3:B4', 'E3:E4']), workbook(rows[:3])))
        self.assertIn(70000, [value for row in merged for value in row.values()])
        self.assertEqual(merged, plain)

    def test_the_size_of_a_range_costs_nothing(self):
        rows = [HEADINGS, ['A1', TASKS[0], 'Police', PAST], ['A2', TASKS[1]]]
        self.assertEqual(overdue({'a.xlsx': edit(workbook(rows, ['D2:D3']), 'D2:D3', 'D2:XFD1048576')}), ['A1', 'A2'])


class LeftOutTest(unittest.TestCase):
    def test_hidden_sheets_are_named_and_hidden_rows_are_read(self):
        for state in ('hidden', 'veryHidden'):
            book = workbook(actions(2))
            book.active.row_dimensions[3].hidden = True
            sheet = book.create_sheet('Last year')
            sheet.sheet_state = state
            sheet.append(HEADINGS)
            sheet.append(['B1', TASKS[4], 'Health', PAST])
            answer = year({'a.xlsx': book})
            self.assertEqual(answer['actions']['late_refs'], ['A1', 'A2'])
            self.assertIn('Last year', summary(answer))

    def test_struck_rows_but_not_struck_cells(self):
        book = workbook(actions(5))
        sheet = book.active
        sheet['E5'] = 'Complete'
        for cell in (*sheet[2], sheet['D4'], sheet['E5']):
            cell.font = STRUCK
        sheet.row_dimensions[3].font = STRUCK
        answer = year({'a.xlsx': book})
        self.assertEqual(answer['actions']['late_refs'], ['A3', 'A4', 'A5'])
        self.assertIn('2 struck-out rows', summary(answer))

    def test_a_struck_date_beside_a_new_one(self):
        book = workbook(actions(1))
        book.active['D2'] = 'RUNS'
        runs = f'<r><rPr><strike/></rPr><t>{FUTURE}</t></r><r><t xml:space="preserve"> {PAST}</t></r>'
        self.assertEqual(overdue({'a.xlsx': edit(book, '<t>RUNS</t>', runs)}), ['A1'])
        book.active['D2'].font = STRUCK
        runs = f'<r><t>{PAST}</t></r><r><rPr><b/></rPr><t xml:space="preserve"> {FUTURE}</t></r>'
        answer = year({'a.xlsx': edit(book, '<t>RUNS</t>', runs)})
        self.assertEqual(open_actions(answer)['A1']['due'], '2027-06-02')

    def test_opendocument(self):
        def row(*cells, style='Default'):
            return '<table:table-row>' + ''.join(
                cell if cell.startswith('<table:') else
                f'<table:table-cell table:style-name="{style}"><text:p>{cell}</text:p></table:table-cell>'
                for cell in cells) + '</table:table-row>'

        def style(name, properties, parent='Default'):
            return f'<style:style style:name="{name}" style:parent-style-name="{parent}">{properties}</style:style>'

        merged = f'<table:table-cell table:number-rows-spanned="2"><text:p>{PAST}</text:p></table:table-cell>'
        tick = '<table:table-cell><text:p>P</text:p></table:table-cell>'
        saved = io.BytesIO()
        with zipfile.ZipFile(saved, 'w') as archive:
            good = style('Good', '<style:table-cell-properties fo:background-color="#ccffcc"/>')
            archive.writestr('styles.xml', f'<s>{good}</s>')
            archive.writestr('content.xml', ''.join([
                '<d><style:font-face style:name="F1" svg:font-family="&apos;Wingdings 2&apos;"/>',
                style('x', '<style:text-properties style:text-line-through-style="solid"/>'), style('g', '', 'Good'),
                style('w', '<style:text-properties style:font-name="F1"/>'),
                style('h', '<style:table-properties table:display="false"/>'),
                '<table:table table:name="Actions"><table:table-column table:number-columns-repeated="4"/>',
                '<table:table-column table:default-cell-style-name="w"/>', row(*HEADINGS[:4], 'Done'),
                row('A1', TASKS[0], 'Police', merged), row('A2', TASKS[1], 'Police', '<table:covered-table-cell/>'),
                row('A3', TASKS[2], 'Police', PAST, style='x'), row('A4', TASKS[3], 'Police', PAST, style='g'),
                row('A5', TASKS[4], 'Police', f'{PAST} <text:span text:style-name="x">{FUTURE}</text:span>'),
                row('A6', TASKS[5], 'Police', PAST, tick),
                '</table:table><table:table table:name="Spare" table:style-name="h">',
                row(*HEADINGS), row('B1', 'Ask the chair', 'Health', PAST), '</table:table></d>']))
        answer = year({'a.ods': saved.getvalue()})
        self.assertEqual(answer['actions']['late_refs'], ['A1', 'A2', 'A4', 'A5'])
        self.assertEqual([question['row'] for question in answer['questions']], [5])
        self.assertIn('Spare', summary(answer))


class ExportTest(unittest.TestCase):
    def test_struck_out_rows_do_not_come_back(self):
        rows = [['Date', 'Supplier', 'Money in', 'Money out']] + [
            [f'0{day}/05/2026', 'Trainer', '', f'{day}00'] for day in (1, 2, 2, 3)]
        for struck, pounds in (((5,), 500), ((4,), 600), ((2, 4, 5), 200)):
            book = workbook(rows)
            for row in struck:
                for cell in book.active[row]:
                    cell.font = STRUCK
            export = ''.join(','.join(row) + '\n' for row in rows)
            for later in (0, 9):
                newer = f'09/05/2026,Printer,,{later}\n' if later else ''
                answer = year({'ledger.xlsx': book, 'ledger.csv': export + newer})
                spent, = (row['pence'] for row in answer['tables']['fund']['rows'] if 'All spending' in row.values())
                self.assertEqual((spent, answer['questions']), ((pounds + later) * 100, []))

    def test_a_short_summary_does_not_say_that_a_whole_sheet_was_missed(self):
        files = {}
        for n in range(1, 9):
            files[f'Action log of subgroup number {n}.xlsx'] = book = workbook(
                [HEADINGS] + [[f'A{n}{i}', f'Task {n}{i}', f'Team {n}', PAST] for i in range(9)])
            book.active.title = 'Log'
            for cell in book.active[n + 1]:
                cell.font = STRUCK
        with tempfile.TemporaryDirectory() as folder:
            for name, book in files.items():
                book.save(f'{folder}/{name}')
            shown = subprocess.check_output([os.environ['SAFEGUARD'], 'year', folder], stdin=subprocess.DEVNULL)
        self.assertIn('6.xlsx (sheet Log: 1 struck-out row)', ' '.join(shown.decode().split()))


class ColourTest(unittest.TestCase):
    def test_only_the_coloured_row_is_in_doubt_and_nothing_is_published(self):
        book = paint(workbook(actions(3)), [2])
        answer = year({'a.xlsx': book})['actions']
        self.assertEqual((answer['certainly_late_refs'], answer['may_be_late_refs']), (['A2', 'A3'], ['A1']))
        with tempfile.TemporaryDirectory() as folder:
            book.save(folder + '/a.xlsx')
            report = subprocess.check_output([os.environ['SAFEGUARD'], 'report', folder, '--year', '2026-27', '--json'])
        self.assertIsNone(json.loads(report)['actions_by_source']['all']['late_at_the_end'])

    def test_it_is_asked_once_and_then_applied(self):
        grey_text = workbook(actions(3))
        for cell in grey_text.active[2]:
            cell.font = Font(color='A6A6A6')
        status_only = workbook(actions(3))
        status_only.active['E2'].fill = PatternFill('solid', fgColor='00B050')
        colours = ('92D050', 'D9D9D9', Color(indexed=42), Color(theme=6, tint=0.6), Color(theme=0, tint=-0.25))
        for i, book in enumerate([grey_text, status_only] + [paint(workbook(actions(3)), [2], c) for c in colours]):
            with self.subTest(i):
                answer = year({'a.xlsx': book})
                (question,) = answer['questions']
                self.assertEqual((question['row'], answer['actions']['late']), (2, 3))
                for line, expected in zip(question['lines'], (2, 3)):
                    answer = year({'a.xlsx': book, 'safeguard-year.txt': line})
                    self.assertEqual((answer['actions']['late'], answer['questions']), (expected, []))

    def test_the_report_waits_for_the_answer(self):
        rows = [row + ['Neglect' if i else 'Priority'] for i, row in enumerate(actions(3))]
        files = {'a.xlsx': paint(workbook(rows), [2])}
        (question,) = year(files)['questions']
        before, after = (year({**files, 'safeguard-year.txt': line}, '--year', '2026-27', command='report')
                         for line in ('format 1', question['lines'][0]))
        self.assertNotIn('actions_by_priority', before['tables'])
        self.assertIn('questions', {one['id']: one['missing'] for one in before['missing']}['priorities'])
        self.assertEqual(after['tables']['actions_by_priority']['rows'][0]['open_at_the_end'], 2)

    def test_decoration_is_not_asked_about(self):
        rated = workbook(actions(3))
        rated.active['E2'] = 'In progress'
        rated.active['E2'].fill = PatternFill('solid', fgColor='00B050')
        for book in (paint(workbook(actions(5)), [3, 5], 'F2F2F2'), paint(workbook(actions(6)), [2, 4, 6], 'E2EFDA'),
                     paint(workbook(actions(2)), [2, 3]), paint(workbook(actions(3)), [1]),
                     paint(workbook(actions(3)), [2], 'FFC7CE'), rated):
            self.assertEqual(year({'a.xlsx': book})['questions'], [])

    def test_a_key_outranks_the_defaults(self):
        for key, colour, expected in ((['Key: Green = complete, Red = overdue'], 'C6EFCE', ['A2', 'A3']),
                                      (['Green = on track  Blue = complete'], 'C6EFCE', ['A1', 'A2', 'A3']),
                                      (['Green = on track  Blue = complete'], '9BC2E6', ['A2', 'A3']),
                                      (['Completed actions are shaded yellow'], 'FFFF00', ['A2', 'A3']),
                                      (['Green', 'Complete'], 'C6EFCE', ['A2', 'A3'])):
            with self.subTest(key=key, colour=colour):
                answer = year({'a.xlsx': paint(workbook(actions(3) + [[], key]), [2], colour)})
                self.assertEqual((answer['actions']['late_refs'], answer['questions']), (expected, []))

    def test_a_key_of_coloured_cells(self):
        book = paint(workbook([['Key'], ['Complete'], []] + actions(3)), [5])
        book.active['A2'].fill = PatternFill('solid', fgColor='C6EFCE')
        self.assertEqual(overdue({'a.xlsx': book}), ['A2', 'A3'])

    def test_a_grey_risk_is_asked_about(self):
        rows = [['Ref', 'Risk', 'Likelihood', 'Impact'], ['R1', 'No staff', 5, 5], ['R2', 'No money', 4, 4]]
        book = paint(workbook(rows), [2], 'BFBFBF')
        (question,) = year({'risks.xlsx': book})['questions']
        self.assertEqual(year({'risks.xlsx': book, 'safeguard-year.txt': question['lines'][0]})['risks']['open'], 1)


class TickTest(unittest.TestCase):
    SYMBOLS = (('Wingdings', 'ü', 'û'), ('Wingdings 2', 'P', 'O'), ('Webdings', 'a', 'r'), ('Marlett', 'a', 'r'),
               ('Symbol', 'Ö', '´'), ('Arial', '\uf0fc', '\uf0fb'), ('Arial', 'ü', 'û'), ('Arial', '✅', '❌'))

    def test_ticks_count_in_every_font(self):
        for font, tick, cross in self.SYMBOLS:
            with self.subTest(font=font, tick=tick):
                log = workbook([HEADINGS[:4] + ['Done'], ['A1', TASKS[0], 'Police', PAST, tick],
                                ['A2', TASKS[1], 'Police', PAST, cross]])
                register = workbook([['Executive attendance'], ['Agency', '05/05/2026', '07/07/2026'],
                                     ['Police', tick, cross],
                                     ['Health', tick, tick]])
                for cell in (log.active['E2'], log.active['E3'],
                             *(register.active[c] for c in ('B3', 'B4', 'C3', 'C4'))):
                    cell.font = Font(name=font)
                answer = year({'a.xlsx': log, 'attendance.xlsx': register})
                self.assertEqual(answer['actions']['late_refs'], ['A2'])
                self.assertEqual(answer['attendance']['all']['Executive'], {'present': 3, 'expected': 4, 'percent': 75})

    def test_a_csv_file_has_no_fonts(self):
        rows = f'Ref,Action,Owner,Due,Done\nA1,Write the guide,Police,{PAST},%s\nA2,Book a room,Police,{PAST},\n'
        self.assertEqual(overdue({'a.csv': (rows % 'ü').encode('cp1252')}), ['A2'])
        self.assertEqual(overdue({'a.csv': rows.replace('Done', 'Status') % '✓'}), ['A2'])
        self.assertIn('may be a tick', summary(year({'a.csv': rows % 'P'})))
        register = 'Executive attendance\nAgency,05/05/2026,07/07/2026\nPolice,a,r\nHealth,a,a\n'
        self.assertIn('may be a tick', summary(year({'attendance.csv': register})))
        answer = year({'attendance.csv': register.replace(',a', ',P').replace(',r', ',O')})
        self.assertEqual(answer['attendance']['all']['Executive']['present'], 3)
        self.assertIn('read as a cross', summary(answer))


def minutes(date, *tables, lines=()):
    document = docx.Document()
    for line in ('Minutes of the Neglect Subgroup meeting', f'Held on {date}', *lines):
        document.add_paragraph(line)
    for rows in tables:
        document.add_paragraph()
        table = document.add_table(len(rows), len(rows[0]))
        for row, texts in zip(table.rows, rows):
            for cell, text in zip(row.cells, texts):
                cell.text = text
    return document


class MinutesTest(unittest.TestCase):
    PRESENT = [['Name', 'Organisation', 'Present'], ['Chair', 'Council', 'Yes'], ['Inspector', 'Police', 'Apologies']]
    AGENDA = [['Item', 'Subject', 'Lead', 'Action required'], ['1', 'Budget', 'Council', 'To agree'],
              ['2', 'Data', 'Police', 'To note']]
    LOG = [['No', 'Action', 'Who', 'By when'], ['M1', 'Write to Cafcass about attendance', 'Health', '4 Dec']]

    def test_only_actions_are_read(self):
        answer = year({'m.docx': minutes('24 November 2026', self.PRESENT, self.AGENDA, self.LOG)})
        action = open_actions(answer)['M1']
        self.assertEqual((action['raised'], action['due'], action['group']),
                         ('2026-11-24', '2026-12-04', 'Neglect Subgroup'))
        self.assertEqual((answer['actions']['open'], answer['questions'], errors(answer)), (1, [], []))

    def test_discussion_is_not_an_action(self):
        rows = [['Item', 'Discussion', 'Action', 'Owner', 'Due'], ['1', 'The chair welcomed members.', '', '', ''],
                ['2', 'The budget was noted.', 'None', '', ''],
                ['3', 'Referrals have risen.', TASKS[2], 'Police', PAST]]
        answer = year({'m.docx': minutes('1 October 2026', rows)})
        self.assertEqual((answer['actions']['open'], answer['actions']['late'], errors(answer)), (1, 1, []))

    def test_merged_and_struck_cells(self):
        document = minutes('1 October 2026',
                           [HEADINGS[:4], ['A1', TASKS[0], 'Police', PAST], ['A2', TASKS[1], 'Police', ''],
                            ['A3', TASKS[2], 'Police', PAST]])
        table = document.tables[0]
        table.cell(1, 3).merge(table.cell(2, 3))
        for cell in table.rows[3].cells[1:]:
            cell.paragraphs[0].runs[0].font.strike = True
        self.assertEqual(overdue({'m.docx': document}), ['A1', 'A2'])

    def test_the_tracker_outranks_minutes(self):
        for row, expected in (('M1,Write to Cafcass re attendance,Health,04/12/2026,Done', []),
                              ('A7,Write to Cafcass about attendance,Health,04/12/2026,Open', ['A7']),
                              ('A7,Write to Cafcass about attendance,Health,04/05/2026,Done', ['M1']),
                              ('M1,Book a room,Police,04/12/2026,Done', ['M1'])):
            with self.subTest(row):
                self.assertEqual(overdue({'a.docx': minutes('24 November 2026', self.LOG), 'z.csv': TRACKER + row}),
                                 expected)

    def test_later_minutes_outrank_earlier_ones(self):
        later = [self.LOG[0] + ['Status'], self.LOG[1][:3] + ['04/12/2026', 'Complete']]
        self.assertEqual(overdue({'a.docx': minutes('24 November 2026', self.LOG),
                                  'b.docx': minutes('15 December 2026', later)}), [])

    def test_files_that_are_not_read_are_named(self):
        prose = minutes('1 October 2026', lines=['ACTION: Police to write the guide by 2 November.'])
        for name, content in (('notes.docx', prose), ('broken.docx', b'PK\3\4'), ('old.doc', 'x'),
                              ('scan.pdf', '%PDF'), ('mail.msg', 'x')):
            with self.subTest(name):
                answer = year({'a.csv': TRACKER, name: content})
                self.assertIn(name, summary(answer))
                self.assertNotIn('No action', answer['summary']['headline'])
        quiet = {'a.csv': TRACKER, 'foreword.docx': prose, '~$a.xlsx': 'x', '.~lock.a.ods#': 'x', 'Thumbs.db': 'x',
                 'desktop.ini': 'x'}
        self.assertEqual(year(quiet)['summary'], year({'a.csv': TRACKER})['summary'])


class OldWorkbookTest(unittest.TestCase):
    def test_xls(self):
        book = xlwt.Workbook()
        sheet = book.add_sheet('Actions')
        for r, row in enumerate([HEADINGS, ['A1', 'Visit the café', 'Police', datetime.date(2026, 11, 2), 'Open']]):
            for c, value in enumerate(row):
                sheet.write(r, c, value, xlwt.easyxf(num_format_str='DD/MM/YYYY' if c == 3 else 'General'))
        answer = year({'a.csv': TRACKER, 'old.xls': book})
        self.assertIn('old.xls', summary(answer))
        if os.environ['READS_XLS'] == 'true':
            self.assertEqual(open_actions(answer)['A1']['due'], '2026-11-02')
        else:
            self.assertIn('save this file as .xlsx', summary(answer))
        self.assertIn('save this file as .xlsx', summary(year({'a.csv': TRACKER, 'old.xls': to_bytes(book)[:700]})))

    @unittest.skipUnless(os.environ['READS_XLS'] == 'true', 'this build has no FreeXL')
    def test_a_due_date_from_a_formula_in_xls_may_have_passed(self):
        book = xlwt.Workbook()
        sheet = book.add_sheet('Actions')
        for r, row in enumerate([HEADINGS, ['A1', TASKS[0], 'Police', FUTURE, 'Open'],
                                 ['A2', TASKS[1], 'Police', xlwt.Formula('46000+30'), 'Open']]):
            for c, value in enumerate(row):
                sheet.write(r, c, value)
        self.assertFalse(year({'old.xls': book})['actions']['all_understood'])

    @unittest.skipUnless(os.environ['READS_XLS'] == 'true', 'this build has no FreeXL')
    def test_an_amount_from_a_formula_in_xls_makes_the_fund_provisional(self):
        for amount, is_provisional in ((60000, False), (xlwt.Formula('5000*12'), True)):
            book = xlwt.Workbook()
            sheet = book.add_sheet('Finance 2026-27')
            for r, row in enumerate([['Item', 'Actual'], ['Income'], ['Council', 90000], ['Expenditure'],
                                     ['Staffing', amount], ['Training', 4000.5], ['Total', xlwt.Formula('B5+B6')]]):
                for c, value in enumerate(row):
                    sheet.write(r, c, value)
            self.assertEqual('fund' in year({'old.xls': book})['provisional_tables'], is_provisional)

    @unittest.skipUnless(os.environ['READS_XLS'] == 'true', 'this build has no FreeXL')
    def test_cells_in_xls_keep_their_types(self):
        def files(name, rows, shown):
            book = xlwt.Workbook()
            book.add_sheet('Empty')
            sheet = book.add_sheet(name)
            for r, row in enumerate(rows):
                for c, value in enumerate(row):
                    if value == '#REF!':
                        sheet.row(r).set_cell_error(c, value)
                    else:
                        sheet.write(r, c, value, xlwt.easyxf(num_format_str=shown if row is rows[-1] else 'General'))
            return {'old.xls': book}
        rows = [HEADINGS[:4] + ['Completed'], ['A1', TASKS[0], 'Police', PAST, True],
                ['A2', TASKS[1], 'Police', PAST, False], ['A3', TASKS[2], 'Police', datetime.date(2026, 12, 1), False]]
        for shown, late in (('dd/mm/yyyy', ['A2', 'A3']), ('MMM-YY', ['A2']), ('mm/yyyy', ['A2'])):
            self.assertEqual(overdue(files('Actions', rows, shown)), late, shown)
        for amount, shown, is_provisional in ((0.5, '0.00', False), (0.5, '0%', True), ('#REF!', '0', True)):
            rows = [['Item', 'Actual'], ['Income'], ['Council', 900], ['Expenditure'], ['Training', 40],
                    ['Staffing', amount]]
            answer = year(files('Finance 2026-27', rows, shown))
            self.assertEqual('fund' in answer['provisional_tables'], is_provisional, shown)

    @unittest.skipUnless(os.environ['READS_XLS'] == 'true', 'this build has no FreeXL')
    def test_hidden_money_in_xls_waits_for_one_answer(self):
        def ledger(is_hidden):
            book = xlwt.Workbook()
            sheet = book.add_sheet('Ledger')
            for r, row in enumerate([['Date', 'Details', 'Income', 'Expenditure'], ['10/04/2026', 'Police', 900, ''],
                                     ['28/04/2026', 'Staffing', '', 500], ['28/05/2026', 'Training', '', 40]]):
                for c, value in enumerate(row):
                    sheet.write(r, c, value)
            sheet.row(2).hidden = is_hidden
            return to_bytes(book)

        def read(files):
            answer = year(files)
            spent = next(row['pence'] for row in answer['tables']['fund']['rows'] if row['part'] == 'All spending')
            return spent, 'fund' in answer['provisional_tables'], [one['lines'] for one in answer['questions']]

        self.assertEqual(read({'old.xls': ledger(False)}), (54000, False, []))
        # Excel 95 has another name for the workbook's stream. The name's length follows its 64 bytes.
        new, old = (name.encode('utf-16-le').ljust(64, b'\0') + bytes([2 * len(name) + 2])
                    for name in ('Workbook', 'Book'))
        self.assertIn(new, ledger(True))
        for content in ledger(True), ledger(True).replace(new, old):
            _, is_provisional, [lines] = read({'old.xls': content})
            self.assertTrue(is_provisional)
            for line, spent in zip(lines, (54000, 4000), strict=True):
                self.assertEqual(read({'old.xls': content, 'safeguard-year.txt': line}), (spent, False, []))

    @unittest.skipUnless(os.environ['READS_XLS'] == 'true', 'this build has no FreeXL')
    def test_a_struck_out_row_in_xls_is_left_out(self):
        book = xlwt.Workbook()
        book.add_sheet('Empty')
        sheet = book.add_sheet('Training')
        for r, (row, font) in enumerate([(['Course', 'Date', 'Attended'], 'bold on'),
                                         (['Neglect', '05/05/2026', 33], 'italic on'),
                                         (['Exploitation', '06/05/2026', 52], 'struck_out on'),
                                         (['Safer sleep', '07/05/2026', 10], 'underline on')]):
            for c, value in enumerate(row):
                sheet.write(r, c, value, xlwt.easyxf(f'font: {font}'))
        answer = year({'old.xls': book})
        self.assertEqual(sorted(row['came'] for row in answer['tables']['training']['rows']), [10, 33])
        self.assertIn('1 struck-out row', summary(answer))

    @unittest.skipUnless(os.environ['READS_XLS'] == 'true', 'this build has no FreeXL')
    def test_a_hidden_sheet_in_xls_is_left_out(self):
        book = xlwt.Workbook()
        for name, rows in ('Actions', actions(2)), ('Earlier', [HEADINGS, ['B1', TASKS[4], 'Police', PAST, 'Open']]):
            sheet = book.add_sheet(name)
            for r, row in enumerate(rows):
                for c, value in enumerate(row):
                    sheet.write(r, c, value)
        self.assertEqual(overdue({'old.xls': book}), ['A1', 'A2', 'B1'])
        sheet.visibility = 1
        self.assertEqual(overdue({'old.xls': book}), ['A1', 'A2'])
        self.assertIn('Earlier', summary(year({'old.xls': book})))

    def test_booleans_and_months_are_read_as_in_csv(self):
        book = workbook([HEADINGS[:4] + ['Completed'], ['A1', TASKS[0], 'Police', PAST, True],
                         ['A2', TASKS[1], 'Police', PAST, False],
                         ['A3', TASKS[2], 'Police', datetime.date(2026, 12, 1), False]])
        self.assertEqual(overdue({'a.xlsx': book}), ['A2', 'A3'])
        for shown in ('mmm-yy', 'mm/yyyy'):
            book.active['D4'].number_format = shown
            self.assertEqual(overdue({'a.xlsx': book}), ['A2'])

    def test_other_files_that_are_called_xls(self):
        page = ('<html><table><tr><th>Ref<th>Action<th>Owner<th>Due<tr><td>A1<td>Write the guide<td>Police'
                f'<td rowspan=2>{PAST}<tr><td>A2<td>Book a room<td>Health</table>')
        text = '\n'.join('\t'.join(row[:4]) for row in actions(2))
        for content in (page, page.encode('utf-16'), text, workbook(actions(2))):
            self.assertEqual(overdue({'a.xls': content}), ['A1', 'A2'])


if __name__ == '__main__':
    unittest.main()

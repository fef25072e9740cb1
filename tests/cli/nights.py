# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs `safeguard sync` on a file of rows, and reads the folder afterwards."""
import csv
import io
import json
import zipfile
from xml.sax.saxutils import escape

from command import CommandTest

TONIGHT = '2026-12-08T02:00'  # a Tuesday
MORNING = '2026-12-08T08:00'
SPREADSHEET = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main'
RELATIONS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'


def join_lines(*lines):
    return ''.join(line + '\n' for line in lines)


def make_cell(value):
    """A string is text, a float is a number, and bytes are the XML of a formula."""
    if isinstance(value, bytes):
        return f'<c>{value.decode()}</c>'
    if isinstance(value, str):
        return f'<c t="inlineStr"><is><t>{escape(value)}</t></is></c>'
    return f'<c><v>{value!r}</v></c>'


def make_workbook(sheets, hidden=()):
    """An .xlsx file, from a dictionary of each sheet's rows."""
    def relate(*targets):
        links = ''.join(f'<Relationship Id="r{number}" Type="{RELATIONS}/{kind}" Target="{target}"/>'
                        for number, (kind, target) in enumerate(targets))
        return ('<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">'
                f'{links}</Relationships>')

    tabs = ''.join(f'<sheet name="{name}" sheetId="{number + 1}" r:id="r{number}" '
                   f'state="{"hidden" if name in hidden else "visible"}"/>' for number, name in enumerate(sheets))
    content = io.BytesIO()
    with zipfile.ZipFile(content, 'w') as book:
        book.writestr('_rels/.rels', relate(('officeDocument', 'xl/workbook.xml')))
        book.writestr('xl/workbook.xml',
                      f'<workbook xmlns="{SPREADSHEET}" xmlns:r="{RELATIONS}"><sheets>{tabs}</sheets></workbook>')
        book.writestr('xl/_rels/workbook.xml.rels',
                      relate(*[('worksheet', f'worksheets/{number}.xml') for number in range(len(sheets))]))
        for number, rows in enumerate(sheets.values()):
            cells = ''.join(f'<row>{"".join(map(make_cell, row))}</row>' for row in rows)
            book.writestr(f'xl/worksheets/{number}.xml',
                          f'<worksheet xmlns="{SPREADSHEET}"><sheetData>{cells}</sheetData></worksheet>')
    return content.getvalue()


class NightTest(CommandTest):
    def make_command(self, *options, kind='concern', folder='cases', at=TONIGHT):
        return ('sync', 'rows.csv', folder, '--area', 'leeds', '--kind', kind, '--live-from', '2026-01-05', '--at', at,
                *options)

    def sync(self, content, *options, status=0, **settings):
        """The report, or the error. If `content` is None, the file stays as it is."""
        if content is not None:
            self.file('rows.csv', content)
        code, out, err = self.run_command(*self.make_command(*options, **settings), '--json')
        self.assertEqual(code, status, out + err)
        return json.loads(out)

    def hold(self, content, *options, **settings):
        """Checks that the night is held and changes no record. Returns the report, with the reasons in `why`."""
        before = self.read_files()
        report = self.sync(content, *options, status=1, **settings)
        self.assertTrue(report.get('held'), report)
        self.assertEqual(self.read_files(), before)
        self.assertEqual([report[name] for name in ('created', 'changed', 'retracted')], [0, 0, 0])
        self.assertNotIn('missing', [problem['why'] for problem in report['problems']])
        return {**report, 'why': {reason['why'] for reason in report['held']}}

    def read_files(self):
        return {path.name: path.read_bytes() for path in (self.folder / 'cases').glob('*.json')}

    def read_rows(self, record, folder='cases'):
        """The stored version of each current row, without what the library adds."""
        rows = {}
        for event in json.loads((self.folder / folder / f'{record}.json').read_text())['events']:
            key = event.get('corrects', event['id'])
            if event['type'] == 'retracted':
                del rows[key]
            elif not key.startswith('~'):
                rows[key] = {name: value for name, value in event.items() if name != 'safeguard-feed'}
        return rows

    def list_due(self, *paths, at=MORNING):
        """The rows of the list. Its exit status must show whether it is complete."""
        status, out, err = self.run_command('show', *(paths or ['cases']), '--at', at, '--csv')
        rows = list(csv.DictReader(io.StringIO(out.lstrip('\ufeff'))))
        self.assertEqual(status, int(any(row['Status'] == 'unreadable' for row in rows)), out + err)
        return rows

    def is_out_of_date(self, *paths, at=MORNING):
        status, out, _ = self.run_command('show', *(paths or ['cases']), '--at', at, '--json')
        answer = json.loads(out)
        self.assertEqual(status, int(answer['incomplete']))
        self.assertTrue(answer['incomplete'] or 'out_of_date' not in answer)
        return 'out_of_date' in answer

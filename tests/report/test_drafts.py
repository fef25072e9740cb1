# SPDX-License-Identifier: LGPL-2.1-or-later
"""safeguard report check, on drafts that are made here.

stockport-2017-18.csv has figures of the Stockport Safeguarding Children Board's report of that year, from its
tables, pictures and sentences, under labels of our own.
"""
import csv
import html
import io
import itertools
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
import zipfile

OLD = (pathlib.Path(__file__).parent / 'stockport-2017-18.csv').read_text('utf-8')
WORD = 'http://schemas.openxmlformats.org/wordprocessingml/2006/main'
FAULTS = [
    'Activity: Children placed by other authorities, 2017/2018 is 455, but 445',
    'Residents: Borough, Share is 21.6%, but 62,900 of 285,000 is 22.1%',
    'Assessed: Referrals, 2017/18 is 3,532, but 3442',
    'Assessed: Assessments as % of referrals, 2017/18 is 96.8%, but 3,529 of 3,532 is 99.9%',
    'Conferences: Enquiries that led to a conference (%), 2017/18 is 84.1%, but 450 of 1,084 is 41.5%',
    'Growth of plans: Children on a plan, Increase is 40%, but the change from 239 to 332 is up 38.9%',
    'Plans by category: Total, 2017/2018 is 332, but its parts add up to 331',
    'Shares of plans: Neglect, Share is 0.43, but 140 of 332 is 42.2%',
    'Shares of plans: Sexual, Share is 0.01, but 1 of 332 is 0.3%',
    'Shares of plans: Total, Plans is 332, but its parts add up to 331',
    'Placed here: Children placed by other authorities, 2017/18 is 457, but 445',
    'Placed here: Children placed by other authorities, Increase is 171%, but the change from 267 to 457 is up 71.2%',
    'Designated officer: Total, 2017-18 is 315, but its parts add up to 531',
]
MENDS = {',445': ',457', ',455': ',457', ',3442': ',3532', '21.6%': '22.1%', '96.8%': '99.9%', '84.1%': '41.5%',
         '40%': '39%', ',177': ',178', '0.53': '0.54', '0.43': '0.42', '0.01': '0.00', '171%': '71%',
         ',315': ',531'}


def tables_of(text):
    groups = [list(rows) for filled, rows in itertools.groupby(csv.reader(io.StringIO(text)), bool) if filled]
    return [(rows[0][0], rows[1:]) for rows in groups]


def zipped(parts):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, 'w', zipfile.ZIP_DEFLATED) as book:
        for name, text in parts.items():
            book.writestr(name, text)
    return packed.getvalue()


def word(body):
    return zipped({'word/document.xml': f'<w:document xmlns:w="{WORD}"><w:body>{body}</w:body></w:document>'})


def run(text, look=''):
    return f'<w:r><w:rPr>{look}</w:rPr><w:t>{html.escape(text)}</w:t></w:r>'


def cell(text, look='', more=''):
    """Word divides a text into runs wherever it likes."""
    return f'<w:tc><w:tcPr>{look}</w:tcPr><w:p>{run(text[:1])}{run(text[1:])}{more}</w:p></w:tc>'


def row(*cells):
    return '<w:tr>' + ''.join(c if c.startswith('<w:') else cell(c) for c in cells) + '</w:tr>'


def as_word(text):
    return word(''.join(f'<w:p>{run(title)}</w:p><w:tbl>{"".join(row(*r) for r in rows)}</w:tbl>'
                        for title, rows in tables_of(text)))


def as_html(text):
    return ''.join(f'<table><caption>{title}</caption>'
                   + ''.join('<tr>' + ''.join(f'<td>{html.escape(c)}</td>' for c in r) + '</tr>' for r in rows)
                   + '</table>' for title, rows in tables_of(text)).replace('£', '&pound;').encode()


def as_workbook(text):
    """Figures are numbers there, and percentages fractions."""
    def put(text):
        if re.fullmatch(r'£?[\d,.]+%?', text):
            number = float(re.sub('[£,%]', '', text)) / (100 if text.endswith('%') else 1)
            return f'<c><v>{number:.17g}</v></c>'
        return f'<c t="inlineStr"><is><t>{html.escape(text)}</t></is></c>'

    rows = ''.join(f'<row r="{n}">{"".join(map(put, r))}</row>'
                   for n, r in enumerate(csv.reader(io.StringIO(text)), 1) if r)
    return zipped({
        'xl/workbook.xml': '<workbook xmlns:r="r"><sheets><sheet name="Draft" r:id="a"/></sheets></workbook>',
        'xl/_rels/workbook.xml.rels':
            '<Relationships><Relationship Id="a" Type="t/worksheet" Target="s.xml"/></Relationships>',
        'xl/s.xml': f'<worksheet><sheetData>{rows}</sheetData></worksheet>'})


def as_semicolons(text):
    return '\r\n'.join(';'.join(r) for r in csv.reader(io.StringIO(text))).encode('cp1252')


KINDS = {'d.docx': as_word, 'd.html': as_html, 'd.xlsx': as_workbook, 'd.csv': str.encode,
         'semicolons.csv': as_semicolons, 'wide.csv': lambda text: text.encode('utf-16'),
         'wide.html': lambda text: as_html(text).decode().encode('utf-16'),
         'unmarked.html': lambda text: as_html(text).decode().encode('utf-16-be'),
         'declared.html': lambda text: b'<meta charset="cp850">' + as_html(text).replace(b'&pound;', b'\x9c'),
         'marked.html': lambda text: b'\xef\xbb\xbf' + as_html(text)}


class DraftTest(unittest.TestCase):
    maxDiff = None

    def check(self, files, *more, status=0):
        with tempfile.TemporaryDirectory() as folder:
            for name, content in files.items():
                pathlib.Path(folder, name).write_bytes(content)
            done = subprocess.run([os.environ['SAFEGUARD'], 'report', 'check', *files, *more], cwd=folder,
                                  capture_output=True, encoding='utf-8')
        if status:
            self.assertEqual(done.returncode, status, done.stderr)
            return done.stderr
        self.assertEqual(done.stderr, '')
        if '--json' in more:
            self.assertEqual(done.returncode, int(bool(json.loads(done.stdout)['faults'])))
        return done.stdout

    def faults(self, files, member='says'):
        return [fault[member] for fault in json.loads(self.check(files, '--json'))['faults']]

    def test_the_old_report(self):
        for name, make in KINDS.items():
            with self.subTest(name):
                found = [says.split(f' in {name}')[0] for says in self.faults({name: make(OLD)})]
                if name == 'd.xlsx':
                    self.assertEqual([s.split(' is ')[0] for s in found], [s.split(' is ')[0] for s in FAULTS])
                else:
                    self.assertEqual(found, FAULTS)

    def test_once_mended_nothing_is_told(self):
        mended = OLD
        for wrong, right in MENDS.items():
            mended = mended.replace(wrong, right)
        for name, make in KINDS.items():
            with self.subTest(name):
                self.assertEqual(self.faults({name: make(mended)}), [])

    def test_places(self):
        for name, place in (('d.docx', 'd.docx, table 7, cell C6'), ('d.html', 'd.html, table 7, cell C6'),
                            ('d.csv', 'd.csv, cell C43'), ('d.xlsx', 'd.xlsx, sheet Draft, cell C43')):
            self.assertIn(f'\n{place}\n  {FAULTS[6]}\n', self.check({name: KINDS[name](OLD)}))
        self.assertEqual(self.faults({'d.docx': as_word(OLD)}, 'table')[6], 7)

    def test_merged_cells(self):
        span, note = '<w:gridSpan w:val="2"/>', run('2', '<w:vertAlign w:val="superscript"/>')
        down, gone = '<w:vMerge w:val="restart"/>', '<w:del><w:r><w:delText>9</w:delText></w:r></w:del>'
        document = word('<w:tbl>' + row(cell('Kind', down), cell('2024-25', span), cell('2025-26', span))
                        + row(cell('', '<w:vMerge/>'), 'Number', '%', 'Number', '%')
                        + row('A', cell('1', more=note), '25', cell('3', more=gone), '30')
                        + row('<w:trPr><w:del/></w:trPr>', 'Gone', '50', '1', '50', '1')
                        + row('B', '3', '75', '7', '70') + row('Total', '4', '100', '11', '') + '</w:tbl>')
        page = (b'<!-- <table> --><script>"<table>"</script><TABLE>'
                b'<tr><th rowspan=2>Kind<th title="a>b" colspan="2">2024-25'
                b"<th colspan='2'>2025&#8211;26<tr><th>Number<th>%<th>Number<th>%"
                b"<tr><td>A<td>1<sup>2</sup><td>25<td>&nbsp;3<td>30"
                b'<tr><td>B<td>3<td>75<td>7<td>70<tr><td>Total<td>4<td>100<td>11<td>')
        sheet = b'Kind,2024-25,,2025-26,\n,Number,%,Number,%\nA,1,25,3,30\nB,3,75,7,70\nTotal,4,100,11,\n'
        for name, content in (('d.docx', document), ('d.html', page), ('d.csv', sheet)):
            with self.subTest(name):
                self.assertEqual([s.replace('–', '-') for s in self.faults({name: content})],
                                 ['Total, 2025-26 Number is 11, but its parts add up to 10'])

    def test_tables_anywhere_on_a_sheet(self):
        sheet = b'\n,Kind,n,,Who,n\n,A,1,,C,5\n,B,2,,Other,7\n,Total,3,,D,9\n\n,,,,Total,22\n'
        self.assertEqual(self.faults({'d.csv': sheet}, 'place'), ['d.csv, cell F7'])

    def test_last_year(self):
        draft = 'Table 4: Plans\nCategory,2017/18,2018/19\nNeglect,104,150\nEmotional,177,160\n'
        last = 'Table 3: Plans\nCategory,2016/17,2017/18\nNeglect,106,140\nEmotional,121,177\nTotal,230,1\n'
        self.assertEqual(self.faults({'d.docx': as_word(draft), 'last.html': as_html(last)}),
                         ['Table 4: Plans: Neglect, 2017/18 is 104, but 140 last year, in last.html, table 1, cell C2'])

    def test_refusals(self):
        for content, cause in ((b'', 'no table'), (word(f'<w:p>{run("Only 3 words")}</w:p>'), 'no table'),
                               (b'%PDF-1.7\n', 'Save it as .docx'),
                               (as_word(OLD)[:300], 'damaged'), (word('<w:tbl>'), 'damaged'),
                               (b'<table><td>' * 100, 'too large'), (b'<table><tr>' + b'<td>1' * 501, 'too large'),
                               (b'<table>' + b'<tr><td colspan=500>1' * 1001, 'too large'),
                               (b'a,1\n' * 250_001, 'too large')):
            with self.subTest(content[:20]):
                self.assertIn(cause, ' '.join(self.check({'d': content}, status=1).split()))
        self.assertIn('none.docx', self.check({}, 'none.docx', status=1))
        self.check({}, status=2)


if __name__ == '__main__':
    unittest.main()

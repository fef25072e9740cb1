# SPDX-License-Identifier: LGPL-2.1-or-later
"""Word documents are read as Word shows them, both for the public page and for report check."""
import json
import unittest

import test_drafts
import test_verb
from test_drafts import WORD, cell, row, run, zipped

HIDE = '<w:vanish/>'
RAISE = '<w:vertAlign w:val="superscript"/>'
PLACEHOLDER = '<w:showingPlcHdr/>'


def val(name, value):
    return f'<w:{name} w:val="{value}"/>'


def style(name, look='', base=None, kind='character', more='', default=0):
    based_on = val('basedOn', base) if base else ''
    return (f'<w:style w:type="{kind}" w:default="{default}" w:styleId="{name}">{based_on}{more}'
            f'<w:rPr>{look}</w:rPr></w:style>')


STYLES = ''.join([
    style('Grandchild', base='Child'), style('Child', base='Aside'), style('Aside', HIDE),
    style('Shown', val('vanish', 0), 'Aside'), style('Cut', '<w:strike/>'), style('Mark', RAISE),
    style('Loop1', HIDE, 'Loop2'), style('Loop2', base='Loop3'), style('Loop3', base='Loop1'),
    style('Self', base='Self'), style('Note', HIDE, kind='paragraph'),
    style('Changed', f'<w:rPrChange><w:rPr>{HIDE}</w:rPr></w:rPrChange>'),
    style('Platzhaltertext', more=val('name', 'Placeholder Text')),
    style('berschrift1', kind='paragraph', more=val('name', 'heading 1')),
    style('Outline', kind='paragraph', more=f'<w:pPr>{val("outlineLvl", 1)}</w:pPr>'),
    style('Bullet', kind='paragraph', more=f'<w:pPr><w:numPr>{val("numId", 1)}</w:numPr></w:pPr>'),
    style('Secret', HIDE, kind='table'),
    style('Ends', kind='table', more=f'<w:tblStylePr w:type="lastRow"><w:rPr>{HIDE}</w:rPr></w:tblStylePr>'),
    style('Tops', kind='table', more=f'<w:tblStylePr w:type="firstRow"><w:rPr>{HIDE}</w:rPr></w:tblStylePr>'),
])


def relationship(kind, target):
    return f'<Relationships><Relationship Id="a" Type="t/{kind}" Target="{target}"/></Relationships>'


def document(body, styles=STYLES, prefix='w'):
    """Neither part has its usual name, so both have to be found through relationships."""
    spaces = (f'xmlns:w="{WORD}" xmlns:wps="http://schemas.microsoft.com/office/word/2010/wordprocessingShape" '
              'xmlns:other="urn:other"')
    parts = {'_rels/.rels': relationship('officeDocument', '/text/main.xml'),
             'text/_rels/main.xml.rels': relationship('styles', '../my%20styles.xml'),
             'text/main.xml': f'<w:document {spaces}><w:body>{body}</w:body></w:document>',
             'my styles.xml': f'<w:styles {spaces}>{styles}</w:styles>'}
    return zipped({name: text.replace('w:', f'{prefix}:').replace('xmlns:w=', f'xmlns:{prefix}=')
                   for name, text in parts.items()})


def styled(text, name, look=''):
    return run(text, val('rStyle', name) + look)


def p(content, name=None, mark=''):
    named = val('pStyle', name) if name else ''
    return f'<w:p><w:pPr>{named}<w:rPr>{mark}</w:rPr></w:pPr>{content}</w:p>'


def control(content, properties=PLACEHOLDER):
    return f'<w:sdt><w:sdtPr>{properties}</w:sdtPr><w:sdtContent>{content}</w:sdtContent></w:sdt>'


def field(instruction, result):
    begin, separate, end = (f'<w:r><w:fldChar w:fldCharType="{kind}"/></w:r>' for kind in ('begin', 'separate', 'end'))
    return begin + instruction + separate + result + end


def box(text, look='', hidden=0, requires='wps', fallback=None):
    def content(text):
        return f'<w:txbxContent>{p(run(text))}</w:txbxContent>'

    return (f'<w:r><w:rPr>{look}</w:rPr><mc:AlternateContent><mc:Choice Requires="{requires}"><w:drawing><wp:anchor>'
            f'<wp:posOffset>7</wp:posOffset><wp:docPr hidden="{hidden}"/><a:graphic>{content(text)}</a:graphic>'
            f'</wp:anchor></w:drawing></mc:Choice><mc:Fallback><w:pict><v:shape>{content(fallback or text)}</v:shape>'
            '</w:pict></mc:Fallback></mc:AlternateContent></w:r>')


# Each of these contains a 9 that Word does not show as part of the text.
LEFT_OUT = [
    *(run('9', f'<w:{name}/>') for name in ('vanish', 'specVanish', 'webHidden', 'strike', 'dstrike')),
    *(styled('9', name) for name in ('Aside', 'Grandchild', 'Cut', 'Mark', 'Loop1', 'Loop2', 'Loop3',
                                     'PlaceholderText', 'Platzhaltertext')),
    run('9', val('vanish', 'on')), run('9', RAISE), run('9', val('position', 6)), run('9', val('position', '3pt')),
    f'<w:del>{run("9")}</w:del>', f'<w:moveFrom>{run("9")}</w:moveFrom>', control(run('9')),
    f'<w:del>{box("9")}</w:del>', box('9', HIDE), box('9', val('rStyle', 'Aside')), box('9', hidden=1),
    f'<w:r><w:pict><v:shape style="top:0;visibility:hidden"><w:txbxContent>{p(run("9"))}</w:txbxContent>'
    '</v:shape></w:pict></w:r>',
    field('<w:r><w:instrText>IF 9</w:instrText></w:r>' + field('', run('9')), ''),
    '<w:r><w:footnoteReference w:customMarkFollows="1" w:id="9"/><w:t>9</w:t></w:r>',
    '<w:r><w:commentReference w:id="9"/></w:r>',
]
# Word shows the 0 in each of these.
SHOWN = [
    *(run('0', val('vanish', off)) for off in ('0', 'false', 'off')),
    *(styled('0', name) for name in ('Shown', 'Self', 'Changed', 'Unknown')),
    styled('0', 'Aside', val('vanish', 0)), styled('0', 'Mark', val('vertAlign', 'baseline')),
    run('0', val('position', 1)), run('0', val('position', -6)),
    run('0', f'<w:rPrChange><w:rPr>{HIDE}</w:rPr></w:rPrChange>'),
    f'<w:ins>{run("0")}</w:ins>', f'<w:moveTo>{run("0")}</w:moveTo>', field('', run('0')),
    control(run('0'), val('showingPlcHdr', 0)), control(run('0'), f'<w:rPr>{HIDE}</w:rPr>'),
]


class ProseTest(unittest.TestCase):
    setUp, write, call, answer = (getattr(test_verb.VerbTest, name) for name in ('setUp', 'write', 'call', 'answer'))

    def section(self, content):
        (self.office / 'scrutineer.docx').write_bytes(content)
        return self.answer()[1]['scrutineer']

    def paragraphs(self, body, **options):
        return self.section(document(body, **options))['written'].split('\n\n')

    def test_runs(self):
        body = ''.join(p(run(f'{n}: 1') + piece + run('.')) for n, piece in enumerate(LEFT_OUT + SHOWN))
        expected = [f'{n}: 1.' if n < len(LEFT_OUT) else f'{n}: 10.' for n in range(len(LEFT_OUT + SHOWN))]
        for prefix in ('w', 'ns0'):
            self.assertEqual(self.paragraphs(body, prefix=prefix), expected)

    def test_paragraphs(self):
        self.assertEqual(self.paragraphs(
            p(run('Hidden'), 'Note') + p(run('Hidden') + styled('', 'Shown'), 'Note')
            + p(styled('Hidden', 'Shown'), 'Note') + p(run('Cut', '<w:strike/>'), 'Bullet')
            + p(styled('Toggled', 'Aside'), 'Note', val('vanish', 0)) + p(run('Item'), 'Bullet')
            + p(run('Joi'), mark='<w:del/>') + p(run('ne'), mark=HIDE) + p(run('d'))
            + p(run('The 1') + run('st', RAISE) + run(' step') + run('ii ', RAISE) + run('ended') + run('a', RAISE))
            + p(run('Anchor') + box('Box')) + p(box('New', requires='other', fallback='Old'))),
            ['Toggled', '• Item', 'Joined', 'The 1st step ended', 'Box', 'Anchor', 'Old'])

    def test_defaults(self):
        body = p(run('Hidden')) + p(run('Hidden'), 'Unknown') + p(run('Shown', val('vanish', 0)))
        for styles in (f'<w:docDefaults><w:rPrDefault><w:rPr>{HIDE}</w:rPr></w:rPrDefault></w:docDefaults>',
                       style('Normal', HIDE, kind='paragraph', default=1), style('Font', HIDE, default=1)):
            with self.subTest(styles):
                self.assertEqual(self.paragraphs(body, styles=styles), ['Shown'])

    def test_an_unfilled_template_is_missing(self):
        prompt = p(run('Type here.'))
        headings = (p(run('Our year'), 'Title') + p(run('View'), 'berschrift1') + p(run('Work'), 'Outline')
                    + p(run('Name: ') + styled('Type here.', 'PlaceholderText')) + p(run('What went well?')))
        for body in (control(prompt), headings + control(prompt), headings):
            section = self.section(document(body))
            self.assertIsNone(section['written'])
            self.assertIsNotNone(section['missing'])
        self.assertEqual(self.paragraphs(p(run('View'), 'Title') + control(prompt) + control(p(run('Good.')), '')),
                         ['View', 'Good.'])
        self.assertEqual(self.paragraphs(p(run('All is well'), 'Title')), ['All is well'])

    def test_nothing_is_published_if_the_styles_cannot_be_read(self):
        self.assertIsNone(self.section(document(p(run('Text.')), styles='<w:style>'))['written'])


class TableTest(unittest.TestCase):
    check = test_drafts.DraftTest.check

    def faults(self, body):
        answer = json.loads(self.check({'d.docx': document(body)}, '--json'))
        return [(fault['table'], fault['row'], fault['column'], fault['says']) for fault in answer['faults']]

    def table(self, *rows, properties=''):
        return f'<w:tbl><w:tblPr>{properties}</w:tblPr>{"".join(rows)}</w:tbl>'

    def sum(self, *rows, total='99', properties=''):
        return self.table(row('Kind', 'Plans'), row('A', '2'), *rows, row('Total', total), properties=properties)

    def test_runs(self):
        body = ''.join(self.sum(row('B', cell('1', more=piece))) for piece in LEFT_OUT + SHOWN)
        self.assertEqual(self.faults(body), [
            (n, 4, 2, f'Total, Plans is 99, but its parts add up to {parts}')
            for n, parts in enumerate([3] * len(LEFT_OUT) + [12] * len(SHOWN), 1)])

    def test_rows_and_cells(self):
        hidden = ''.join(f'<w:tc>{p(run(text), "Note")}</w:tc>' for text in ('C', '50'))
        struck = ''.join(f'<w:tc>{p(styled(text, "Cut"))}</w:tc>' for text in ('C', '50'))
        deleted = '<w:trPr><w:del/></w:trPr>'
        body = self.table(row(deleted, 'Old', '1')) + self.sum(
            row(deleted, 'C', cell('50').replace('<w:p>', self.sum() + '<w:p>')),
            row('<w:trPr><w:hidden/></w:trPr>', 'C', '50'), row(hidden), row(struck),
            row('B', cell('50', '<w:cellDel/>'), f'<w:tc>{p(run("1", val("position", 6)))}</w:tc>'))
        self.assertEqual(self.faults(body), [(1, 5, 2, 'Total, Plans is 99, but its parts add up to 3')])

    def test_table_styles(self):
        last = f'<w:trPr>{val("cnfStyle", "010000000000")}</w:trPr>'
        body = (self.sum(row('B', '1'), properties=val('tblStyle', 'Secret'))
                + self.table(row('Kind', 'Plans'), row('A', '2'), row('B', '1'), row(last, 'Total', '99'),
                             properties=val('tblStyle', 'Ends'))
                + self.table(row('Old', '50'), row('Kind', 'Plans'), row('A', '2'), row('B', '1'), row('Total', '99'),
                             properties=val('tblStyle', 'Tops') + val('tblLook', '0020')))
        self.assertEqual([fault[1:] for fault in self.faults(body)],
                         [(4, 2, 'Total, Plans is 99, but its parts add up to 3')])

    def test_errors(self):
        unclosed = p('<w:r><w:fldChar w:fldCharType="begin"/></w:r>')
        self.assertIn('damaged', self.check({'d.docx': document(unclosed + self.sum())}, status=1))
        self.assertIn('styles', self.check({'d.docx': document(self.sum(), '<w:style/>' * 100_001)}, status=1))


if __name__ == '__main__':
    unittest.main()

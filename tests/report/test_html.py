# SPDX-License-Identifier: LGPL-2.1-or-later
"""report check reads HTML as a browser shows it."""
import html
import json
import unittest

import test_drafts

HEAD, PARTS, TOTAL = '<tr><th>Kind<th>Plans', '<tr><td>A<td>2<tr><td>B<td>1', '<tr><td>Total<td>99'
SHEET = '''<style><!-- /* } */ .gone, #gone { display: none } SPAN.mark { vertical-align: super }
    .back { display: inline } .tab { display: none } .tab.open { display: inline }
    @media print { .screen { display: none } } .cut { content: "}"; text-decoration: line-through } --></style>
    <style media=print>.screen { display: none }</style>'''
# Each of these contains a 9 that is not part of the figure.
LEFT_OUT = [
    '<del>9</del>', '<S>9</S>', '<strike>9</strike>', '<s>9', '<b><s>9</b>9</s>', '<sup>9</sup>', '<sup>9',
    '<sup><sup>9</sup>9</sup>', '&sup2;', '<span hidden>9</span>', '<span hidden="false"><span>9</span>9</span>',
    '<span style="color:red; DISPLAY : None !important; display: inline">9</span>',
    '<span style="font-family:&quot;a;b&quot;;display:none">9</span>', '<i style=visibility:hidden>9</i>',
    '<span style="text-decoration: underline line-through">9</span>', '<span style="vertical-align:super">9</span>',
    '<template><tr><td>9</td></tr></table></template>', '<div hidden><table><tr><td>9</table>9</div>',
    '<noscript>9</noscript>', '<script>"</scripted>9"</script>', '<!-- > 9 -->', '<svg><title>9</title><g/></svg>',
    '<b class="a gone">9</b>', '<b id=gone>9</b>', '<span class=mark>9</span>', '<b class=cut>9</b>', '</td>9',
]
# A browser shows the 0 in each of these.
SHOWN = [
    '<ins>0</ins>', '<del>9</del>0', '<img hidden>0', '<br hidden>0', '<!-->0', '&#48', '&#x30;', '&shy;&zwnj;0',
    '<span title="hidden" data-hidden aria-hidden=true>0</span>', '<span hidden style="display:inline">0</span>',
    '<b style="visibility:hidden">9<i style="visibility:visible">0</i></b>', '<b class="back gone">0</b>',
    '<b class=mark>0</b>', '<b class="tab open">0</b>', '<b class=screen>0</b>', '<p hidden>9<p hidden>9</p>0',
    '<svg hidden/>0',
]


class HtmlTest(unittest.TestCase):
    maxDiff = None
    check = test_drafts.DraftTest.check

    def faults(self, page):
        answer = json.loads(self.check({'d.html': page.encode()}, '--json'))
        return [(fault['table'], fault['row'], fault['says']) for fault in answer['faults']]

    def test_text(self):
        page = SHEET + ''.join(f'<table>{HEAD}{PARTS}{piece}{TOTAL}</table>' for piece in LEFT_OUT + SHOWN)
        self.assertEqual(self.faults(page), [
            (n, 4, f'Total, Plans is 99, but its parts add up to {parts}')
            for n, parts in enumerate([3] * len(LEFT_OUT) + [12] * len(SHOWN), 1)])

    def test_rows_and_cells(self):
        tables = [
            f'<thead>{HEAD}<tfoot>{TOTAL}<tbody>{PARTS}',
            f'<tfoot>{TOTAL}</tfoot>{PARTS}<thead>{HEAD}</thead>',
            f'<thead>{HEAD}<tfoot>{TOTAL}<tfoot>{PARTS}',
            f'<thead><tr><th rowspan=3>Kind<th>Plans<tbody>{PARTS}{TOTAL}',
            f'{HEAD}<tr hidden><td>C<td>50{PARTS}<tbody style="display:none"><tr><td>D<td>50<tbody>{TOTAL}',
            f'{HEAD}<tr><td>A<td hidden>50<td>2<tr><td style="vertical-align:super">B<td>1{TOTAL}',
            f'{HEAD}<template><tr><td>C<td>50</template>{PARTS}{TOTAL}',
        ]
        page = f'<table hidden>{HEAD}{PARTS}{TOTAL}</table>' + ''.join(f'<table>{rows}</table>' for rows in tables)
        self.assertEqual(self.faults(page),
                         [(n + 1, 4, 'Total, Plans is 99, but its parts add up to 3') for n in range(len(tables))])

    def test_references(self):
        titles = ['2025&#150;26', '&#x96;&#128;&#146;', '&pound5 &amp co', '&eacute;&yuml&frac12;',
                  '&le;&hellip;&uarr;', '&notit;',
                  'R&D &unknown; &# &#x; &ndash', '&#128512;&#0;&#xD800;&#99999999999999999999;']
        page = ''.join(f'<table>{HEAD}{PARTS}{TOTAL}<caption>{title}</caption></table>' for title in titles)
        self.assertEqual([says.split(': Total')[0] for _, _, says in self.faults(page)],
                         [html.unescape(title) for title in titles])

    def test_spaces_in_figures(self):
        for space in ('&thinsp;', '&nbsp;', '&nbsp', '&#8239;', '&numsp;'):
            page = f'<table>{HEAD}<tr><td>A<td>1{space}200<tr><td>B<td>{space}1{space}<tr><td>Total<td>1210</table>'
            self.assertEqual(self.faults(page), [(1, 4, 'Total, Plans is 1210, but its parts add up to 1,201')])

    def test_limits(self):
        selectors = ','.join(f'.a{n}' for n in range(100_001))
        for page in ('<b>' * 100_001, f'<style>{selectors}{{display:none}}</style>'):
            self.assertIn('100000', self.check({'d.html': page.encode()}, status=1))


if __name__ == '__main__':
    unittest.main()

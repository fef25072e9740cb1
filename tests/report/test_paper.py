# SPDX-License-Identifier: LGPL-2.1-or-later
"""The yearly report as a Word draft and a web page: its structure, sentences, prompts and charts."""
import html
import json
import re
import shutil
import subprocess
import unittest

import docx

import test_verb
from test_page import DATA, Page, read_parts

QUARTERS = ','.join(f'{year} Q{n}' for year in ('2024-25', '2025-26') for n in (1, 2, 3, 4))
FUND = 'Date,Kind,Agency or supplier,For,Amount\n'


def is_prompt(paragraph):
    return any(run.font.highlight_color for run in paragraph.runs)


class PaperTest(unittest.TestCase):
    setUp, write, call, answer, page = (getattr(test_verb.VerbTest, name)
                                        for name in ('setUp', 'write', 'call', 'answer', 'page'))

    def draft(self, office='office'):
        done = self.call(office, '--year', '2025-26', '--output', 'draft.docx')
        self.assertEqual(done.returncode, 0, done.stderr)
        return docx.Document(str(self.home / 'draft.docx'))

    def sections(self):
        """The paragraphs under each heading, before the appendix of tables."""
        sections = {}
        for paragraph in self.draft().paragraphs:
            if paragraph.style.name.startswith('Heading'):
                if paragraph.text.endswith('Detailed tables'):
                    break
                current = sections[paragraph.text] = []
            elif sections:
                current.append(paragraph)
        return sections

    def text(self, heading):
        return ' '.join(one.text for one in self.sections()[heading] if not is_prompt(one))

    def test_every_section_has_its_text_or_a_prompt(self):
        self.write('foreword.txt', 'Thank you to\neveryone.\n\n- First point\n- Second point\nThe Chair')
        self.write('report-conclusion.txt', 'Next year we will focus on neglect.')
        sections = self.sections()
        self.assertEqual(list(sections)[:3], ['Foreword', 'The year in brief', 'About the partnership'])
        self.assertEqual([(one.style.name, one.text) for one in sections['Foreword']],
                         [('Normal', 'Thank you to everyone.'), ('List Bullet', 'First point'),
                          ('List Bullet', 'Second point'), ('Normal', 'The Chair')])
        for part in self.answer()[1].values():
            prompts = [one.text for one in sections[part['title']] if is_prompt(one)]
            self.assertEqual(bool(prompts), part['written'] is None, part['id'])
            if part['missing']:
                self.assertRegex(prompts[0], r'^\[[A-Z].* to (write|provide): .*\.\]$')
        self.assertTrue(sections['From Police'][0].text.startswith('[Police to write:'))
        self.assertIn('[Probation to provide: 1 quarterly figure.]',
                      [one.text for one in sections['Activity compared with last year']])

    def test_the_page_is_the_draft_without_prompts(self):
        self.write('police.txt', "Children's views mattered.")
        page = self.page()[1]
        text = html.unescape(re.sub('<[^>]*>', '', page))
        for heading, paragraphs in self.sections().items():
            for paragraph in (one for one in paragraphs if one.style.name != 'Caption'):
                self.assertEqual(paragraph.text in text, not is_prompt(paragraph), (heading, paragraph.text))
        self.assertNotRegex(page, r'(?i)<mark|missing|to be provided|&apos;|<svg[^>]*><text|\.txt')
        for part in self.answer()[1].values():
            if part['asked_by'] or part['written']:
                self.assertIn(f'id="{part["id"]}"', page)

    def test_changes(self):
        for rows, expected in (
                (['Referrals,Number,25,25,25,25,50,50,50,21'], '“Referrals” rose from 100 to 171 (up 71%).'),
                (['Referrals,Number,50,50,50,50,50,50,50,25'], '“Referrals” fell from 200 to 175 (down 12.5%).'),
                (['Referrals,Number,0,0,0,0,10,10,10,10'], '“Referrals” rose from 0 to 40.'),
                (['Referrals,Number,9,9,9,9,9,9,9,9'], '“Referrals” stayed at 36,'),
                (['Referrals,Number,9,,9,9,9,9,9,9'], "This year's figure for “Referrals” was 36."),
                (['Referrals,Number,9,9,9,9,9,9,,9'], 'do not have enough figures'),
                (['Referrals,Number,25,25,25,25,50,50,50,21', 'Contacts,Number,250,250,250,250,300,300,300,300'],
                 '2 rose and none fell. The largest percentage rise was in “Referrals”')):
            self.write('figures.csv', f'Indicator,Kind,{QUARTERS}\n' + '\n'.join(rows))
            self.assertIn(expected, self.text('Activity compared with last year'))

    def test_plurals_and_zero(self):
        self.assertIn('completed 1 action during the year, and 1 was still open at year end',
                      self.text('Progress on our priorities'))
        self.assertIn('From audits, no actions were completed during the year and 1 was still open',
                      self.text('Action taken after reviews, audits and inspections'))

    def test_nothing_is_said_of_an_unknown_figure(self):
        self.write('fund.csv', FUND + '01/05/2025,Spending,A firm,Training,70\n02/05/2025,Spending,A firm,Rooms,30\n')
        text = self.text('Funding and spending')
        self.assertIn('spent £100 during the year. The largest area of spending was “Training”, at £70 (70%', text)
        self.assertNotRegex(text, 'Partners paid|balance|Income for|£0')

    def test_no_largest_if_it_may_be_under_other(self):
        for rows in (('Training,70', 'Zyx,40', 'Quill,40'), ('Training,70', 'Rooms,70')):
            self.write('fund.csv', FUND + ''.join(f'01/05/2025,Spending,A firm,{row}\n' for row in rows))
            self.assertNotIn('largest', self.text('Funding and spending'))

    def test_a_draft_is_not_read_back(self):
        before = self.answer()[0]['tables']
        refused = self.call('office', '--output', 'office/draft.docx')
        self.assertEqual((refused.returncode, (self.office / 'draft.docx').exists()), (1, False))
        edited = self.draft()
        edited.add_paragraph('We added this.')
        edited.save(str(self.office / 'effect.docx'))
        shutil.copy(self.home / 'draft.docx', self.office)
        answer, parts = self.answer()
        self.assertEqual((answer['tables'], parts['effect']['written']), (before, None))
        self.assertIn('effect.docx is not included: it is a draft of the whole report', ' '.join(answer['notices']))

    @unittest.skipUnless(DATA.is_dir(), 'the test data is not beside the tree')
    def test_a_whole_office(self):
        draft = self.draft(DATA)
        for output in ('page.html', 'tables'):
            self.assertEqual(self.call(DATA, '--year', '2025-26', '--output', output).returncode, 0)
        page = Page((self.home / 'page.html').read_text('utf-8'))
        self.assertEqual([[[cell.text for cell in row.cells] for row in table.rows[1:]] for table in draft.tables],
                         [[list(row.values()) for row in rows] for rows in page.tables.values()])
        self.assertNotIn('&apos;', (self.home / 'page.html').read_text('utf-8'))
        self.assertEqual(len(draft.tables), len(list((self.home / 'tables').glob('*.csv'))))
        for before, caption in zip(draft.paragraphs, draft.paragraphs[1:]):
            if caption.style.name == 'Caption':
                self.assertTrue(before.style.name == 'Normal' and before.text.endswith('.'), caption.text)
        charts = [name for name in read_parts(self.home / 'draft.docx') if re.fullmatch(r'word/charts/\w+\.xml', name)]
        self.assertEqual(len(charts), len(page.charts))
        for name in ('draft.docx', 'page.html'):
            done = subprocess.run([test_verb.COMMAND, 'report', 'check', name, '--json'], cwd=self.home,
                                  capture_output=True, check=True)
            self.assertEqual(json.loads(done.stdout)['faults'], [], name)


if __name__ == '__main__':
    unittest.main()

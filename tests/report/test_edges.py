# SPDX-License-Identifier: LGPL-2.1-or-later
"""safeguard report: parts that are written in Word, and files that somebody has changed."""
import json
import subprocess
import unittest

import test_verb
from test_drafts import row, run, word


def paragraphs(*texts):
    return word(''.join(f'<w:p>{run(text)}</w:p>' for text in texts))


class EdgesTest(unittest.TestCase):
    setUp, write, call, answer = (getattr(test_verb.VerbTest, name) for name in ('setUp', 'write', 'call', 'answer'))

    def told(self, *paths):
        answer, parts = self.answer(*paths)
        return '\n'.join(answer['summary']['lines']), parts

    def refusal(self, *words):
        done = self.call('office', *words)
        self.assertEqual(done.returncode, 1)
        self.assertNotIn('you can write to the file', ' '.join(done.stderr.split()))
        return done.stderr

    def test_parts_in_word(self):
        long = 'We listened, and changed <much>. ' * 40 + 'More follows.'
        (self.office / 'Foreword.DOCX').write_bytes(paragraphs(long, '', 'Thank you.'))
        (self.office / 'effect.docx').write_bytes(word(
            '<w:p><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr>' + run('The 1')
            + run('st', '<w:vertAlign w:val="superscript"/>') + run('hidden', '<w:vanish/>')
            + '<w:del><w:r><w:delText>struck</w:delText></w:r></w:del>' + run(' step') + '</w:p>'
            + f'<w:tbl>{row("In a", "table")}</w:tbl>'))
        (self.office / 'Police.docx').write_bytes(paragraphs('We came.'))
        (self.office / 'minutes.docx').write_bytes(paragraphs('We met.'))
        for paths in (['office'], [f'office/{name}' for name in [*test_verb.FILES, 'Police.docx']]):
            told, parts = self.told(*paths)
            self.assertEqual(parts['foreword']['written'], long + '\n\nThank you.')
            self.assertEqual(parts['effect']['written'], '• The 1st step')
            self.assertEqual((parts['police']['written'], parts['police']['missing']), ('We came.', None))
            self.assertIn('tables of effect.docx is not included', told)
            self.assertEqual([one['file'] for one in self.answer(*paths)[0]['published'] if one['part'] == 'police'
                              and one['basis'] == 'written'], ['Police.docx'])
            self.assertNotIn('Police.docx', told)
            self.assertNotIn('minutes', told)
            self.assertNotIn('Data errors in the records', told.replace(self.faults_before(), ''))

    def faults_before(self):
        answer, _ = self.answer(*(f'office/{name}' for name in test_verb.FILES))
        return next((line for line in answer['summary']['lines'] if line.startswith('Data errors in')), 'none')

    def test_notices_leave_out_what_is_listed_in_full(self):
        answer, _ = self.answer()
        lines, notices = answer['summary']['lines'], answer['notices']
        self.assertEqual([line for line in lines if line in notices], notices)
        self.assertEqual(notices[0], lines[0])
        self.assertEqual([any(answer['missing'][0]['title'] in line for line in some) for some in (lines, notices)],
                         [True, False])

    def test_records_in_word_are_not_passed_over(self):
        (self.home / 'log.docx').write_bytes(paragraphs('Do this.'))
        self.assertIn('log.docx', self.call('office', 'log.docx', '--faults', verb='year').stdout)
        self.assertNotEqual(self.told('office', 'log.docx')[0], self.told()[0])

    def test_case_papers_stay_off_the_page(self):
        (self.office / 'SI1').mkdir()
        for name in ('SI1/Police.docx', 'Reviews.docx'):
            (self.office / name).write_bytes(paragraphs('Confidential'))
        answer, _ = self.answer()
        self.assertNotIn('Confidential', json.dumps(answer))
        self.assertIn('save it as reviews.txt', ' '.join(answer['summary']['lines']))

    def test_a_part_that_cannot_be_read_is_named(self):
        for name, content, cause in (
                ('effect.pdf', b'%PDF-1.7', 'Save it as .docx'), ('police.doc', b'\xd0\xcf\x11\xe0..', '.docx'),
                ('effect.docx', paragraphs('Cut short')[:60], 'damaged'), ('effect.docx', b'', 'empty'),
                ('effect.docx', paragraphs(' '), 'no text'), ('effect.txt', b' \n', 'no text'),
                ('Foreword v2.docx', paragraphs('Hello'), 'does not match a section'),
                ('police.txt', b'one\ttwo\nthree\tfour\nfive\tsix\n', 'table')):
            with self.subTest(name):
                (self.office / name).write_bytes(content)
                told, parts = self.told()
                (self.office / name).unlink()
                self.assertRegex(told, f'{name} is not included: .*{cause}')
                self.assertFalse([part for part in parts.values() if part['written']])

    def test_an_edited_page_is_kept(self):
        page = self.home / 'r.html'
        for _ in range(2):
            self.assertEqual(self.call('office', '--output', page).returncode, 0)
        written = page.read_bytes()
        for edited in (written.replace(b'Referrals', b'Referalls'), written + b'<p>More', written[:400]):
            page.write_bytes(edited)
            self.assertRegex(self.refusal('--output', page), r'edited.*\n  Name another file')
            self.assertEqual(page.read_bytes(), edited)

    def test_the_folder_has_no_empty_table(self):
        out = self.home / 'out'
        self.call('office', '--output', out)
        self.assertGreater(min(len(path.read_bytes().splitlines()) for path in out.glob('*.csv')), 1)
        self.assertTrue((out / 'activity.csv').exists())
        (self.office / 'figures.csv').unlink()
        (out / 'audits.csv').write_text('our own')
        self.assertEqual(self.call('office', '--output', out).returncode, 0)
        self.assertFalse((out / 'activity.csv').exists())
        self.assertEqual((out / 'audits.csv').read_text(), 'our own')
        (out / 'actions_by_source.csv').write_text('From,Raised\n')
        self.assertIn('Name another folder', self.refusal('--output', out))

    def test_attendance_in_json(self):
        record = test_verb.EXAMPLES / 'stockport' / 'year-2017-18' / 'attendance.json'
        answer = json.loads(self.call(record, '--year', '2017-18', '--policy', 'stockport', '--json').stdout)
        # Two meetings were held. Of six seats, one was filled at both and two at one.
        rows = answer['tables']['attendance']['rows']
        self.assertEqual(sorted(row['percent'] for row in rows[:-1]), [0, 0, 0, 50, 50, 100])
        self.assertEqual((rows[-1]['present'], rows[-1]['expected']), (4, 12))
        self.assertIn('--policy', self.call(record, '--year', '2017-18').stdout)
        self.write('came.json', record.read_text().replace('fostering-health', 'fostering-helth'))
        answer = json.loads(self.call('office', '--year', '2017-18', '--policy', 'stockport', '--json').stdout)
        self.assertNotIn('attendance', answer['tables'])
        self.assertIn('Attendance in came.json is not included', ' '.join(answer['summary']['lines']))

    def check(self, draft, *more):
        (self.home / 'd.csv').write_text(draft, 'utf-8')
        return subprocess.run([test_verb.COMMAND, 'report', 'check', *more], cwd=self.home, check=False,
                              capture_output=True, encoding='utf-8')

    def test_a_draft_beside_last_years_json(self):
        self.write('fund.csv', 'Date,Kind,Agency or supplier,For,Amount\n01/05/2025,Contribution,Police,,100.40\n')
        self.call('office', '--year', '2025-26', '--output', 'out')
        for draft, compared, says in (
                ('What,2025/26,2026/27\nReferrals,104,90\nCalls,7,8\n', 1, []),
                ('What,2025/26,2026/27\nreferrals,401,90\n', 1, ['is 401, but 104 in out-private/report.json']),
                ('Year,Referrals\nLast year,140\nThis year,90\n', 1, ['is 140, but 104 in out-private/report.json']),
                ('What,2024/25,2026/27\nReferrals,401,90\n', 0, []),
                ('Contributions\nPartner,Last year,Paid\nPolice,£100,£120\n', 1, []),
                ('Contributions\nPartner,Last year,Paid\nPolice,£110,£120\n', 1,
                 ['is £110, but £100.40 in out-private/report.json']),
                ('Learners\nAgency,2025-26,2026-27\nPolice,11,12\n', 0, [])):
            with self.subTest(draft):
                answer = json.loads(self.check(draft, 'd.csv', 'out-private/report.json', '--json').stdout)
                self.assertEqual(answer['compared'], compared)
                self.assertEqual([one['says'][one['says'].index(' is ') + 1:] for one in answer['faults']], says)
        (self.home / 'odd.json').write_text('[1]')
        for files in (['out-private/report.json', 'd.csv'], ['d.csv', 'odd.json']):
            self.assertIn('Give the draft first', self.check('What,2025-26\nCalls,7\n', *files).stderr)

    def test_remedies(self):
        self.assertIn('outside the records folder', self.refusal('--output', 'office/out'))
        self.assertRegex(self.refusal('--year', '2024'), 'Write 2024-25 .* or 2023-24')


if __name__ == '__main__':
    unittest.main()

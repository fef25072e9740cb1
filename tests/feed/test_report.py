# SPDX-License-Identifier: LGPL-2.1-or-later
"""The yearly report and the board paper leave out what a rejected row could change. No event has the column `ref`."""
import pathlib
import tempfile
import unittest
import zipfile

from feeding import Feed, area

YEAR, QUARTER = {'year': '2026-27'}, {'period': '2026-27 Q2'}
# Each kind has its rows, then the report's section and table.
KINDS = {
    'fund': ('120 received from=police pounds=13800 ; 100 spent heading=training pounds=500', 'money', 'spending'),
    'meeting': ('120 opened body=executive ; 120 attended person=Officer agency=police', 'meetings', 'meetings'),
    'incident': ('120 facts child-died abuse-or-neglect-known-or-suspected ; 119 panel-notified', 'reviews', 'reviews'),
    'dispute': ('120 raised by=school challenge=Level wanted=Review ; 118 resolved outcome=Agreed',
                'oversight', 'disputes'),
    'risk': ('120 raised what=Staffing', 'oversight', 'oversight'),
}


class RejectedRow(unittest.TestCase):
    def report(self, kind, *more, **when):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        feed = Feed(KINDS[kind][0], *more, kind=kind, live=200)
        self.assertEqual(bool(feed.having('rejected')), bool(more), feed.table)
        feed.record.save(pathlib.Path(folder, 'fed.json'))
        return area().report(folder, **when)

    def read_draft(self, report):
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), 'draft.docx')
        report.to_docx(path)
        with zipfile.ZipFile(path) as draft:
            return draft.read('word/document.xml').decode()

    def test_the_yearly_report_withholds_and_marks_its_figures(self):
        for kind, (_, section, table) in KINDS.items():
            with self.subTest(kind):
                good, bad = self.report(kind, **YEAR), self.report(kind, '90 noot ref=7', **YEAR)
                self.assertTrue(len(good.table(table)))
                self.assertFalse(table in bad.tables and len(bad.table(table)))
                self.assertIn('data errors', {one['id']: one['missing'] for one in bad.missing}[section])
                self.assertIn('data errors', self.read_draft(bad))
                self.assertNotIn('data errors', self.read_draft(good))

    def test_the_board_paper_withholds_its_figures(self):
        for kind in KINDS:
            with self.subTest(kind):
                self.assertNotIn('in doubt', self.report(kind, **QUARTER).to_html())
                self.assertIn('in doubt', self.report(kind, '90 noot ref=7', **QUARTER).to_html())

    def test_a_rejected_row_may_be_the_only_action(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        meeting = KINDS['meeting'][0]
        Feed(meeting, '120 action-agreed action=A1 what=Train owner=police', kind='meeting',
             live=200).record.save(pathlib.Path(folder, 'sound.json'))
        self.assertEqual(area().report(folder, **YEAR).table('actions_by_source')[-1]['raised'], 1)
        other = area().create('risk', 'other')
        other.sync([{'id': 'r', 'type': 'raised', 'at': '2026-09-01', 'what': 'Staffing'},
                    {'id': 'a', 'type': 'action-agreed', 'at': '2026-09-01', 'ref': '7'}], live_from='2026-08-01')
        other.save(pathlib.Path(folder, 'other.json'))
        doubtful = area().report(folder, **YEAR)
        rows = doubtful.table('actions_by_source') if 'actions_by_source' in doubtful.tables else []
        self.assertEqual({row['raised'] for row in rows} - {None}, set())
        self.assertIn('data errors', {one['id']: one['missing'] for one in doubtful.missing}['priorities'])

    def test_a_rejected_payment_is_not_called_unpaid(self):
        pledge, spending = '500 pledged from=police pounds=13800', '100 spent heading=training pounds=5'
        for payments, n_unpaid in (((), 1), (('400 received from=police pounds=13,8OO',), 0)):
            folder = self.enterContext(tempfile.TemporaryDirectory())
            Feed(pledge, spending, *payments, kind='fund', live=600).record.save(pathlib.Path(folder, 'fed.json'))
            paper = area().report(folder, **QUARTER)
            self.assertEqual(len(paper.table('unpaid')) if 'unpaid' in paper.tables else 0, n_unpaid)

    def test_the_board_paper_still_shows_danger(self):
        for kind in KINDS:
            with self.subTest(kind):
                paper = self.report(kind, '90 noot immediate-danger', **QUARTER)
                self.assertIn('danger', [row['topic'] for row in paper.table('attention')])


if __name__ == '__main__':
    unittest.main()

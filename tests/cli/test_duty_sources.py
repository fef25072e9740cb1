# SPDX-License-Identifier: LGPL-2.1-or-later
"""A duty has the force of its own source, whatever the source of its due date."""
import json
import unittest

from command import CommandTest

PINNED = ('--packs-version', '2027.01.03')
REVIEW = ['authority-aware at=2026-07-01', 'notification-sent at=2026-07-02', 'local-review-decided at=2026-07-15',
          'rapid-review-sent at=2026-07-16', 'local-review-published at=2026-10-14']


class DutySources(CommandTest):
    def start(self, kind, *events):
        self.text('new', kind, 'r.json', '--area', 'rutland')
        for event in events:
            self.text('add', 'r.json', *event.split())

    def show(self, at, *options):
        """The summary, and the first checklist item of each step."""
        status, out, err = self.run_command('show', 'r.json', '--at', at, '--checklist', '--json', *options)
        self.assertEqual(status, 0, err)
        answer = json.loads(out)
        return answer['summary'], {item['id'].split('/')[0]: item for item in reversed(answer['checklist'])}

    def check(self, item, basis, due, state, suggested):
        self.assertEqual((item['basis'], item['due'], item['state'], item['suggested']), (basis, due, state, suggested))

    def test_the_yearly_report_and_scrutiny_are_law(self):
        self.start('partnership', 'opened at=2025-04-01')
        summary, items = self.show('2026-06-01')
        self.check(items['yearly-report'], 'law', '2025-09-30', 'overdue', False)
        self.check(items['independent-scrutiny'], 'law', '2026-03-31', 'due', True)
        self.assertEqual(summary['basis'], 'law')
        self.assertRegex(summary['rule'], r'16G\(7\).*only guidance.*paragraph 109')
        items = self.show('2026-06-01', *PINNED)[1]
        self.assertEqual([items[name]['basis'] for name in ('yearly-report', 'independent-scrutiny')],
                         ['guidance', 'model'])
        for duty in 'yearly-report', 'yearly-report-copies', 'subgroup-reports':
            self.text('add', 'r.json', 'duty-done', f'duty={duty}', 'at=2026-06-01')
        self.assertRegex(self.show('2026-06-01')[0]['rule'], r'^Law: .*16G\(3\).*only a suggestion')

    def test_a_partnerships_own_date_stays_its_own(self):
        self.file('ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-04-01}\n'
                               'timescales: {add: {yearly-report: {repeats: {every-year: 31 July}}}}\n')
        self.start('partnership', 'opened at=2026-04-01')
        summary, items = self.show('2026-07-20', '--packs', 'ours.yaml')
        self.assertEqual((items['yearly-report']['due'], items['yearly-report']['basis']), ('2026-07-31', 'local'))
        self.assertNotIn('only guidance', summary['rule'])

    def test_agreeing_contributions_is_guidance_for_the_lead_partners(self):
        self.start('fund', 'received from=police pence=£100 at=2025-05-01',
                   'budget-proposed year=2026-27 pence=£1000 at=2026-01-05')
        summary, items = self.show('2026-03-01')
        item = items['contributions-agreed']
        self.check(item, 'guidance', '2026-03-31', 'due', True)
        self.assertIn('paragraph 98', summary['rule'])
        self.assertEqual((item['who'], summary['basis']), ('the lead safeguarding partners', 'guidance'))
        self.assertEqual(self.show('2026-03-01', *PINNED)[1]['contributions-agreed']['basis'], 'model')

    def test_sending_the_report_cites_both_limits(self):
        self.start('incident', *REVIEW)
        summary, items = self.show('2026-10-20')
        self.check(items['report-sent-before-publication'], 'law', '2026-10-05', 'overdue', False)
        self.assertRegex(summary['rule'], r'regulation 16\b.* 7 days.* 7 working days.*paragraph 364')
        self.assertIn('paragraph 364', summary['why'])
        self.assertIn('7 working days before', self.answer('due', 'full-report', '2026-10-14')['summary']['why'])

    def test_a_death_in_care_can_be_overdue_although_its_days_are_not_law(self):
        self.start('incident', 'authority-aware at=2026-06-01',
                   'facts at=2026-06-01 child-died=yes looked-after=yes death-expected=yes '
                   'abuse-or-neglect-known-or-suspected=no')
        summary, items = self.show('2026-06-09')
        self.check(items['secretary-of-state-and-ofsted-notified'], 'law', '2026-06-08', 'overdue', False)
        due = self.answer('due', 'death-in-care', '2026-06-01')['summary']
        for each in summary, due:
            self.assertRegex(each['rule'], '^Law: Children Act 1989.*government web page')
        self.assertNotIn('Children Act', due['why'])

    def test_a_mistake_in_the_key_is_an_error(self):
        for source, code in ('{cite: {document: nowhere}}', 'unknown-source'), ('{date: Ours.}', 'missing-key'):
            self.file('ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-04-01}\n'
                                   f'duty-sources: {{yearly-report: {source}}}\n')
            status, out, err = self.run_command('policy', 'check', 'ours.yaml')
            self.assertEqual(status, 1)
            self.assertIn(f'[{code}]', out + err)


if __name__ == '__main__':
    unittest.main()

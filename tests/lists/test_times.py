# SPDX-License-Identifier: LGPL-2.1-or-later
"""Lists and due dates print no time that nobody gave, and their headlines agree with their rows."""
import re
import unittest

from support import AREA, NOW, TODAY, FolderTest, flat, late_concern, late_incident, make, run

TIME = re.compile(r'\d\d:\d\d')


def returned(at):
    """The interview is due 72 hours later."""
    return make('concern', 'M1', ('facts', {'record-keeper': 'social-worker', 'at': '2026-12-06'}),
                ('went-missing', {'at': '2026-12-06'}), ('child-found-or-returned', {'at': at}))


class Times(FolderTest):
    def find_interview(self, record):
        return next((str(row['due']), row['time']) for row in AREA.list_due(record)
                    if row['checklist_id'] == 'return-home-interview')

    def test_hours_from_a_date_have_no_time(self):
        folder = self.write({'m.json': returned('2026-12-07')})
        self.assertEqual(self.find_interview(returned('2026-12-07')), ('2026-12-10', None))
        for options in [(), ('--explain',), ('--csv',)]:
            text = run('show', folder, '--at', TODAY, *options).stdout
            self.assertRegex(flat(text), '10 Dec 2026|2026-12-10')
            self.assertEqual(TIME.findall(text), [])

    def test_a_time_that_was_given_is_kept(self):
        for time in '00:30', '14:30':
            record = returned(f'2026-12-07T{time}')
            self.assertEqual(self.find_interview(record), ('2026-12-10', time))
            text = run('show', self.write({'m.json': record}), '--at', NOW).stdout
            self.assertEqual(TIME.findall(text), ['10:00', time])

    def test_a_due_date_has_a_time_only_if_its_start_has(self):
        for start, has_time in [('2026-12-07', False), ('2026-12-07T14:30', True)]:
            for timescale in 'police-protection', 'return-home-interview':
                text = run('due', timescale, start, '--at', TODAY, '--explain').stdout
                self.assertIn('2026-12-10', text)
                self.assertEqual(bool(TIME.search(text)), has_time, text)


class Headlines(FolderTest):
    def test_lateness_is_in_calendar_days(self):
        text = flat(run('show', self.write({'c.json': late_concern(), 'i.json': late_incident()}), '--at', NOW).stdout)
        self.assertIn('(15 days late', text)
        self.assertEqual(set(re.findall(r'\d+ ([a-z ]+) late\b', text)), {'days'})

    def test_the_summary_asks_only_for_tasks_that_are_listed(self):
        due = AREA.list_due([make('concern', 'C1', ('referral-received', {'at': '2026-12-07'})), returned(TODAY),
                             make('concern', 'C2', ('contact-received', {'at': '2026-12-07'}))])
        steps = {step['do'].rstrip('.') for step in due.answer['summary']['steps']}
        self.assertTrue(steps)
        self.assertLessEqual(steps, {f"{row['record']}: {row['name']}".rstrip('.') for row in due})

    def test_a_settled_pupil_on_a_plan_is_not_for_today(self):
        pupil = AREA.create('concern', 'P1')
        pupil.add('facts', at='2026-09-08', record_keeper='safeguarding-lead', child_protection_plan=True,
                  **{'immediate_danger': False, 'signs_of_harm': False})
        due = AREA.list_due([pupil, late_concern()])
        self.assertEqual({row['record'] for row in due if row['state'] in ('urgent', 'today', 'overdue')}, {'C1'})


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""What is due in a folder, in Python and as the command's CSV, and what the year says that it leaves out."""
import csv
import datetime
import io
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import openpyxl

import safeguard

DAY = '2026-12-07'
OVERLAY = '''safeguard-pack: 1
id: our-visits
title: Our visits
overlays: leeds
in-force: {from: 2025-01-01}
timescales:
  plan-visit:
    name: Visit under a protection plan
    limit: 10 working days
    starts: child-protection-plan-began
    met-by: child-seen
'''


class DueTest(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.home)
        self.folder = self.home / 'records'
        (self.folder / 'old').mkdir(parents=True)
        self.area = safeguard.Area.open('luton', now=DAY)
        self.concern = self.area.create('concern', 'k-17')
        self.concern.add('strategy-discussion', at='2026-11-02')
        self.dispute = self.area.create('dispute', '=1+1')
        self.dispute.add('raised', at='2026-12-04', by='school', parties=['school', 'local-authority'])
        self.save(self.concern, 'old/a child.json')
        self.save(self.dispute, 'd-1.JSON')

    def save(self, record, name):
        (self.folder / name).write_text(record.to_json(), encoding='utf-8')

    def show(self, *options):
        return subprocess.run([os.environ['SAFEGUARD'], 'show', self.folder, '--at', DAY, '--csv', *options],
                              capture_output=True, encoding='utf-8', check=False)

    def add_danger(self):
        danger = self.area.create('concern', 'k-18')
        danger.add('facts', at=DAY, immediate_danger=True)
        self.save(danger, 'k-18.json')
        return danger

    def test_every_open_task_has_one_row(self):
        due = safeguard.list_due(self.folder, at=DAY)
        tasks = [(record.id, item.id) for record in (self.concern, self.dispute) for item in record.evaluate().checklist
                 if item.state in ('due', 'overdue')]
        rows = [row for row in due if row['state'] not in ('urgent', 'check')]
        self.assertCountEqual([(row['record'], row['checklist_id']) for row in rows], tasks)
        self.assertIn('no-date', {row['state'] for row in rows})
        self.assertEqual((due.incomplete, due.danger), (False, False))
        # The conference is due 15 working days after the strategy discussion.
        conference, = [row for row in due if row['due'] == datetime.date(2026, 11, 23)]
        self.assertEqual([conference[name] for name in ('state', 'kind', 'area', 'days_late', 'suggested')],
                         ['overdue', 'concern', 'luton', 14, False])
        self.assertEqual(due.to_pandas()['due'].min(), datetime.datetime(2026, 11, 23))

    def test_notifying_the_panel_is_due_without_a_date_of_awareness(self):
        incident = self.area.create('incident', 'r-1')
        incident.add('facts', child_died=True, abuse_or_neglect_known_or_suspected=True, in_area=True)
        row, = [row for row in self.area.list_due([incident]) if row['checklist_id'] == 'notification-sent']
        # The council has 5 working days, so this is the date if it became aware today.
        self.assertEqual((row['state'], row['due'], row['suggested']), ('due', datetime.date(2026, 12, 14), True))
        self.save(incident, 'r-1.json')
        calendar = subprocess.check_output(
            [os.environ['SAFEGUARD'], 'diary', self.folder / 'r-1.json', '--at', DAY, '--ics'], text=True)
        event, = [event for event in calendar.replace('\n ', '').split('BEGIN:VEVENT') if 'DATE:20261214' in event]
        self.assertNotIn('not a deadline', event)

    def test_records_and_the_time_of_an_area(self):
        self.assertCountEqual(self.area.list_due([self.concern, self.dispute]), safeguard.list_due(self.folder, DAY))

    def test_the_text_of_records_or_none(self):
        self.assertEqual(self.area.list_due([self.concern.to_json()]), self.area.list_due(self.concern))
        nothing = self.area.list_due([])
        self.assertEqual((len(nothing), nothing.incomplete, 'due' in nothing.to_pandas()), (0, False, True))

    def test_json_lines_and_linked_folders_are_read_once(self):
        (self.home / 'elsewhere').mkdir()
        self.save(self.area.create('concern', 'linked'), '../elsewhere/k.json')
        self.save(self.area.create('concern', 'outside'), '../outside.json')
        for name, target in (('a', '../elsewhere'), ('b', '../elsewhere'), ('c', 'old'), ('d', '.'), ('e', '..')):
            (self.folder / name).symlink_to(target)
        (self.folder / 'many.jsonl').write_text('\n'.join(self.area.create('concern', id).to_json() for id in 'xy'))
        (self.folder / 'fund.jsonl').write_text('{"type": "spent", "pence": 1}\n' * 2)
        due = safeguard.list_due(self.folder, DAY)
        self.assertEqual({row['record'] for row in due}, {'k-17', '=1+1', 'linked', 'x', 'y'})
        self.assertFalse(due.incomplete)
        self.assertEqual(self.show().stdout, due.to_csv())

    def test_an_event_that_was_just_added_counts(self):
        concern = safeguard.Area.open('luton').create('concern')
        concern.add('facts', immediate_danger=True)
        self.assertTrue(safeguard.list_due(concern).danger)

    def test_danger_comes_first(self):
        self.add_danger()
        due = safeguard.list_due(self.folder, DAY)
        self.assertEqual((due.danger, due[0]['state'], due[0]['record']), (True, 'danger', 'k-18'))
        self.assertIn('999', self.show().stderr)

    def test_an_unreadable_record_has_a_row(self):
        (self.folder / 'k-18.json').write_text(self.add_danger().to_json()[:-3])
        (self.folder / 'gone.json').symlink_to('nowhere')
        due = safeguard.list_due(self.folder, DAY)
        self.assertEqual([(row['state'], row['record']) for row in due[:3]],
                         [('danger', 'k-18'), ('unreadable', str(self.folder / 'gone.json')), ('unreadable', 'k-18')])
        self.assertIn('k-18.json', due[2]['name'])
        self.assertTrue(due.incomplete)
        shown = self.show()
        self.assertEqual((shown.returncode, shown.stdout), (1, due.to_csv()))

    def test_a_missing_overlay_has_a_row(self):
        overlay = self.home / 'visits.yaml'
        overlay.write_text(OVERLAY)
        case = safeguard.Area.open('leeds', now=DAY, packs=overlay).create('concern', 'k-19')
        case.add('child-protection-plan-began', at='2026-11-02')
        self.save(case, 'k-19.json')
        due = safeguard.list_due(self.folder, DAY)
        self.assertEqual([row['state'] for row in due if 'our-visits' in row['name']], ['overlay-missing'])
        self.assertEqual((due.incomplete, self.show().returncode), (True, 1))
        self.assertEqual((safeguard.list_due(self.folder, DAY, packs=overlay).incomplete,
                          self.show('--packs', overlay).returncode), (False, 0))

    def test_an_id_never_becomes_a_formula(self):
        due, shown = safeguard.list_due(self.folder, DAY), self.show()
        rows = list(csv.reader(io.StringIO(shown.stdout)))
        self.assertEqual((shown.returncode, len(rows)), (0, len(due) + 1))
        self.assertNotIn('=1+1', [row[1] for row in rows])
        due.to_workbook(self.home / 'due.xlsx')
        cells = [cell for row in openpyxl.load_workbook(self.home / 'due.xlsx').active for cell in row]
        self.assertEqual({cell.data_type for cell in cells if cell.value == '=1+1'}, {'s'})

    def test_nothing_to_read_is_an_error(self):
        (self.home / 'empty').mkdir()
        for given, code in ((self.home / 'empty', 'wrong-value'), (str(self.home / 'none'), 'file-unreadable'),
                            (5, 'wrong-type')):
            with self.subTest(given), self.assertRaises(safeguard.Error) as caught:
                safeguard.list_due(given)
            self.assertEqual(caught.exception.code, code)

    def test_options_for_one_record(self):
        self.assertEqual([self.show(option).returncode for option in ('--checklist', '--json', '--events')], [2, 2, 2])

    def test_the_year_says_that_it_leaves_concerns_out(self):
        for number in range(300):
            self.save(self.concern, f'copy-{number}.json')
        year = safeguard.Year(self.folder, on=DAY)
        omission, = year.answer['not_read']
        self.assertEqual([one for one in year.answer['remarks'] if one['kind'] == 'fault'], [])
        self.assertIn(omission['place'], str(year))
        self.assertEqual([issue['message'] for issue in year.issues], [omission['reason']])
        self.assertNotIn('copy-', str(year.answer))

    def test_the_issues_of_a_caseload(self):
        caseload = safeguard.Caseload(b'Child ID,Date of referral\nC-1,2024-02-01\nC-2,31/02/2024\n')
        self.assertEqual([issue['row'] for issue in caseload.issues], [3])


if __name__ == '__main__':
    unittest.main()

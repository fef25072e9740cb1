# SPDX-License-Identifier: LGPL-2.1-or-later
"""An agency's list drops no task, and a list is not complete if a file of records was not read."""
import csv
import io
import json
import os
import plistlib
import re
import subprocess
import unittest
import zipfile

from support import AREA, DOOR, NOW, FolderTest, action, flat, late_concern, late_incident, make, meeting, run

AGENCIES = {'local-authority', 'health', 'police', 'probation'}
ATTENDANCE = [('attended', {'person': person, 'agency': agency}) for person, agency in (
    ('Sam Zed', 'local-authority'), ('Jo Zed', 'health'), ('Tom Zed', 'police'), ('Max Zed', 'probation'))]
LONG = ('Sam Zed (Kent County Council); Pat Zed (Elmside Hospitals NHS Foundation Trust); Max Zed (Probation); '
        'Tom Zed (Police)')
LATE = {'due': '2026-12-01', 'at': '2026-11-02'}


def ask(*records, **keys):
    return DOOR.ask('diary', inputs=[json.loads(one.to_json()) for one in records], at=NOW, **keys)


def find_actions(answer):
    """The entries of agreed actions by reference, in the order of the list."""
    entries = sorted(answer['entries'] + answer['undated'], key=lambda entry: entry['row'])
    return {found[0]: entry for entry in entries if (found := re.search(r'\bA\d+', entry['checklist_id'] or ''))}


def late_meeting(*owners):
    return make('meeting', 'M1', ('opened', {'body': 'executive', 'at': LATE['at']}),
                *(action(f'A{number}', owner=owner, **LATE) for number, owner in enumerate(owners, 1)))


def zipped(members):
    data = io.BytesIO()
    with zipfile.ZipFile(data, 'w', zipfile.ZIP_DEFLATED) as archive:
        for name, content in members.items():
            archive.writestr(name, content)
    return data.getvalue()


class Owners(FolderTest):
    def test_a_task_leaves_a_list_only_if_its_owner_is_exact(self):
        owners = {'Tom Zed': {'police'}, 'tom zed and Jo Zed': {'police', 'health'}, 'police': {'police'},
                  'Al Zed (police); probation': {'police', 'probation'}, 'Al Zed - police': {'police'},
                  'Al Zed\n(police)': {'police'}, LONG: AGENCIES - {'health'}, 'midwife': {'health'},
                  'the safeguarding partners': AGENCIES - {'probation'}, 'Chair': set(), 'Chair; police': {'police'},
                  'Business Unit': set(), 'the business unit': set(),
                  **dict.fromkeys(('Police to action', 'Police: Al Zed', 'Al Zed', 'AZ', 'All agencies',
                                   'ICB then Police', 'police; Al Zed', 'Al Zed from the police'), AGENCIES)}
        record = meeting('M1', *ATTENDANCE, *(action(f'A{n}', owner=owner) for n, owner in enumerate(owners)))
        year = AREA.year([record])
        for agency in AGENCIES:
            with self.subTest(agency):
                expected = {f'A{n}' for n, lists in enumerate(owners.values()) if agency in lists}
                self.assertEqual(set(find_actions(ask(record, owner=agency))), expected)
                self.assertEqual({row['ref'][3:] for row in year.table('actions', owner=agency)}, expected)

    def test_a_note_after_a_name_is_not_an_agency(self):
        notes = ('Tom Zed - to contact the school', 'Tom Zed (ask the hospital)', 'Al Zed (ICB then Police)')
        names = ('Al Zed (Elm Academy)', 'Al Zed - Church of the Elms Primary School', 'Al Zed (school)')
        self.assertEqual(set(find_actions(ask(late_meeting(*notes, *names), owner='police'))), {'A1', 'A2', 'A3'})

    def test_the_relevant_agencies_are_not_a_group(self):
        for agency in 'probation', 'Elm Academy':
            self.assertEqual(list(find_actions(ask(late_meeting('relevant agencies'), owner=agency))), ['A1'])

    def test_the_business_units_own_steps_are_on_no_agencys_list(self):
        record = meeting('M1')
        self.assertIn('the business unit', [row['who'] for row in AREA.list_due([record])])
        answer = ask(record, owner='police')
        self.assertEqual(answer['entries'] + answer['undated'], [])
        self.assertIn('the business unit', answer['other_owners']['message'])
        for owner in 'business unit', 'The business unit':
            self.assertTrue(ask(record, owner=owner)['other_owners']['matched'])

    def test_the_same_name_can_be_two_people_in_two_meetings(self):
        records = [meeting(f'M{n}', ('attended', {'person': 'Al Zed', 'agency': agency}),
                           action(f'A{n}', owner='Al Zed'))
                   for n, agency in enumerate(('police', 'health'))]
        self.assertEqual([list(find_actions(ask(*records, owner=one))) for one in ('police', 'health')],
                         [['A0'], ['A1']])
        [owner] = [one for one in ask(*records, with_tables=True)['owners'] if one['name'] == 'Al Zed']
        self.assertEqual(len(owner['partners']), 2)

    def test_a_childs_task_for_a_practitioner_is_on_every_list(self):
        record = make('process', 'P1', ('opened', {'at': '2026-07-03', 'process': 'early-help'}),
                      ('early-help-assessed', {'at': '2026-07-10', 'needs': 'Routines'}),
                      ('early-help-planned', {'at': '2026-07-17', 'goals': 'Attendance', 'review-on': '2026-10-16'}))
        self.assertTrue(ask(record)['entries'])
        for agency in AGENCIES:
            self.assertEqual(ask(record, owner=agency)['other_owners']['count'], 0)

    def test_an_unplaced_row_says_so_and_follows_the_agencys_own(self):
        record = late_meeting('AZ', 'Kent Police and J Zed', 'police', 'Chair', 'health')
        answer = ask(record, owner='police')
        self.assertEqual([(name, entry.get('unplaced', False)) for name, entry in find_actions(answer).items()],
                         [('A2', False), ('A3', False), ('A1', True)])
        self.assertIn(': Chair; the business unit.', answer['other_owners']['message'])
        folder = self.write({'m.json': record})
        self.assertIn('AZ; agency not certain', flat(run('show', folder, '--at', NOW, '--owner', 'police').stdout))
        rows = list(csv.reader(io.StringIO(run('show', folder, '--at', NOW, '--owner', 'police', '--csv').stdout)))
        self.assertEqual([row[-1] for row in rows if row[0] == 'overdue'], ['no', 'no', 'yes'])

    def test_the_year_gives_a_person_only_their_own_work(self):
        year = AREA.year([late_meeting('Al Zed', 'Bo Yu', 'All')])
        self.assertEqual([row['ref'] for row in year.table('actions', owner='Al Zed')], ['M1/A1'])

    def test_the_years_risks_fail_safe_too(self):
        risks = [make('risk', f'R{n}', ('raised', {'what': 'Few trainers', 'likelihood': 1, 'impact': 2,
                                                   'owner': owner}))
                 for n, owner in enumerate(('police', 'health', 'AZ'))]
        self.assertEqual({row['ref'] for row in AREA.year(risks).table('risks', owner='police')}, {'R0', 'R2'})


class PrintedList(FolderTest):
    def test_only_the_partnerships_own_business_is_cut(self):
        allegation = make('process', 'P1', ('opened', {'at': '2026-12-02', 'process': 'allegation'}),
                          ('senior-manager-informed', {'at': '2026-12-02'}))
        dispute = make('dispute', 'D1', ('raised', {'at': '2026-12-01', 'by': 'health', 'about': 'a-child',
                                                    'parties': ['health', 'local-authority'], 'challenge': 'No.'}),
                       ('resolved', {'at': '2026-12-02', 'outcome': 'A visit.', 'decision': 'changed'}),
                       action('V1', at='2026-12-02', due='2026-12-04'))
        records = [late_meeting(*['police'] * 9), allegation, dispute]
        late = [entry for entry in ask(*records)['entries'] if entry['overdue']]
        self.assertEqual({(entry['record'], entry.get('priority', False)) for entry in late},
                         {('M1', False), ('P1', True), ('D1', True)})
        folder = self.write({f'{one.id}.json': one for one in records})
        whole, own = (re.findall(r'OVERDUE +(\w+):', run('show', folder, '--at', NOW, *more).stdout)
                      for more in ((), ('--owner', 'police')))
        self.assertLessEqual({'P1', 'D1'}, set(whole))
        self.assertLess(whole.count('M1'), 9)
        self.assertEqual(own.count('M1'), 9)

    def test_work_for_today_does_not_hide_overdue_work_from_the_headline(self):
        today = make('dispute', 'D1', ('raised', {'by': 'school', 'parties': ['school', 'police']}))
        answer = ask(today, late_meeting('police', 'health', 'probation'))
        self.assertGreater(answer['counts']['today'], 0)
        self.assertIn(f'{answer["counts"]["overdue"]} actions are overdue', answer['summary']['headline'])

    def test_the_heading_and_the_summary_have_the_same_counts(self):
        records = [make('concern', 'C2', ('facts', {'sexual-abuse': 'yes'})), late_concern(), late_incident(),
                   meeting('M1', action('A1', due='2026-12-08'), action('A2'))]
        answer, states = ask(*records), [row['state'] for row in AREA.list_due(records)]
        counts = answer['counts']
        self.assertEqual(counts, {state: states.count(state) for state in counts})
        self.assertGreater(min(counts['overdue'], counts['today']), 1)
        summary = ' '.join([answer['summary']['headline'], *answer['summary']['notices']])
        self.assertIn(f'{counts["today"]} items need action today', summary)
        self.assertIn(f'{counts["overdue"]} actions are overdue', summary)
        printed = run('show', self.write({f'{one.id}.json': one for one in records}), '--at', NOW).stdout
        self.assertIn(f'{counts["overdue"]} overdue, {counts["today"]} for today', printed)

    def test_police_protections_task_does_not_run_into_its_end(self):
        folder = self.write({'c.json': make('concern', 'C1', ('taken-into-police-protection', {}))})
        printed = flat(run('show', folder, '--at', NOW).stdout)
        self.assertIn('safe plan. The power ends', printed)


class Files(FolderTest):
    def list_with(self, files):
        return AREA.list_due(self.write({'i.json': late_incident(), **files}))

    def test_a_file_that_may_stand_for_records_is_named(self):
        text = late_concern().to_json()
        for name, content in {
                'children.jsonl.part': b'', 'children.json': '{"id": "export-7f3c"}',
                '.c-1.json.icloud': plistlib.dumps({'NSURLNameKey': 'c-1.json'}, fmt=plistlib.FMT_BINARY),
                'Cases.bak': b'TAPE\0\0\3\0' + bytes(8000) + text.encode('utf-16-le') + bytes(4000),
                'export.zip': zipped({'rows.txt': text}), 'c-1.json.draft': text}.items():
            with self.subTest(name):
                due = self.list_with({name: content})
                self.assertTrue(due.incomplete)
                self.assertEqual([os.path.basename(row['path']) for row in due if row['state'] == 'unreadable'], [name])

    def test_ordinary_files_and_our_own_drafts_leave_a_list_complete(self):
        text = late_concern().to_json()
        for name, content in {
                'Scorecard.pbix': zipped({'Version': '1.28', 'Report/Layout': '{}'}),
                'Papers.zip': zipped({'Agenda.txt': 'Welcome'}), '.~lock.gone.json#': 'x', '._gone.json': 'x',
                '.i.json.draft': text, '.new.json.draft': text, '.empty.json.draft': ''}.items():
            with self.subTest(name):
                due = self.list_with({name: content})
                self.assertEqual((due.incomplete, due.n_records), (False, 1))

    def test_a_records_error_names_its_field(self):
        due = self.list_with({'c.json': late_concern().to_json().replace('2026-07-01', '2026-13-01')})
        [row] = [row for row in due if row['state'] == 'unreadable']
        self.assertIn('events[0].at', row['name'])

    @unittest.skipUnless(hasattr(os, 'mkfifo'), 'it needs a named pipe')
    def test_a_file_that_vanishes_gets_a_row(self):
        folder = self.write({'d.json': make('concern', 'D1', ('facts', {'immediate-danger': 'yes'})),
                             'gone.json': late_concern()})
        pipe = folder.with_name('first.json')
        os.mkfifo(pipe)
        with subprocess.Popen([os.environ['SAFEGUARD'], 'show', pipe, folder, '--at', NOW, '--json'], text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
            # The command opens the pipe after it has searched the folder.
            with open(pipe, 'w') as first:
                (folder / 'gone.json').unlink()
                first.write(late_incident().to_json())
            answer = json.load(process.stdout)
        self.assertEqual((process.returncode, answer['summary']['danger'], answer['n_records']), (1, True, 2))
        self.assertEqual([one['source'] for one in answer['unreadable']], [str(folder / 'gone.json')])

    def test_diverged_copies_exit_with_1(self):
        folder = self.write({f'{n}.json': meeting('M1', action(f'A{n}')) for n in (1, 2)})
        for arguments in ('show',), ('show', '--json'), ('diary', '--ics'):
            done = run(*arguments, folder, '--at', NOW)
            self.assertEqual((done.returncode, 'A2' in done.stdout), (1, True))


if __name__ == '__main__':
    unittest.main()

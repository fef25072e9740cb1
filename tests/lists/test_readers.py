# SPDX-License-Identifier: LGPL-2.1-or-later
"""Everything that a reader is given is used or named. Add each new reader of stored records to READERS."""
import collections
import json
import unittest

import safeguard
from support import (AREA, NOW, TODAY, FolderTest, action, flat, late_concern, late_incident, make, meeting,
                     read_events, run)

Read = collections.namedtuple('Read', 'work says is_incomplete')


def read_list(folder):
    due = AREA.list_due(folder)
    return Read(sorted((row['record'], row['checklist_id']) for row in due if row['state'] == 'overdue'),
                json.dumps(due.answer), due.incomplete)


def read_command(folder):
    done = run('show', folder, '--at', NOW)
    return Read(done.stdout.count('OVERDUE'), flat(done.stdout + done.stderr), 'incomplete' in done.stdout)


def read_calendar(folder):
    done = run('diary', folder, '--at', NOW, '--ics')
    events = read_events(done.stdout)
    return Read(sorted(event['UID'] for event in events), flat(done.stderr),
                any('incomplete' in event['SUMMARY'] for event in events))


def read_year(folder):
    year = safeguard.Year(folder, on=TODAY)
    return Read(sorted((row['ref'], row['what']) for row in year.table('late')), str(year), year.answer['incomplete'])


def read_report(folder):
    summary = safeguard.Report(folder, on=TODAY, year='2026-27').answer['summary']
    return Read(summary['headline'], json.dumps(summary), None)


def read_caseload(folder):
    caseload = safeguard.Caseload(folder, today=TODAY)
    says = json.dumps(caseload.answer['summary'])
    return Read(sorted((row['child'], row['duty']) for row in caseload.overdue), says, 'may be due' in says)


READERS = {read_list: late_concern, read_command: late_concern, read_calendar: late_incident,
           read_year: late_incident, read_report: late_incident, read_caseload: late_concern}


def as_jsonb(text):
    """PostgreSQL sorts keys by length, so the format's own key comes last."""
    return json.dumps(json.loads(text, object_pairs_hook=lambda pairs: dict(sorted(pairs, key=lambda p: len(p[0])))))


class EveryReader(FolderTest):
    def each(self):
        for read, make_record in READERS.items():
            one, two = make_record('R1'), make_record('R2')
            two.add('note', text='Room booked. ' * 500)
            yield read, one.to_json(), two.to_json()

    def test_the_layout_of_the_files_changes_nothing(self):
        for read, one, two in self.each():
            clean = read(self.write({'a.json': one, 'b.json': two}))
            self.assertTrue(clean.work)
            self.assertFalse(clean.is_incomplete)
            self.assertNotIn('Not used', clean.says)
            older = json.loads(two)
            del older['events'][-1]
            for files in ({'all.json': f'[{one},{two}]'}, {'all.jsonl': f'{as_jsonb(two)}\r\n\r\n{as_jsonb(one)}\r\n'},
                          {'A.JSON': one.encode('utf-16'), 'x/y/z/b.json': as_jsonb(two).encode('utf-8-sig')},
                          {'a.json': one, 'b.json': json.dumps(older, indent=2), 'c.json': two},
                          {'a.json': one, 'b.json': two, 'logo.png': b'\x89PNG\r\n'}):
                with self.subTest(read.__name__, files=list(files)):
                    found = read(self.write(files))
                    self.assertEqual(found.work, clean.work)
                    self.assertFalse(found.is_incomplete)

    def test_a_file_that_is_not_used_is_named(self):
        for read, one, two in self.each():
            for name, content in (('cut.json', as_jsonb(two)[:300]), ('empty.json', ''), ('link.json', None),
                                  ('saved.dat', two), ('b.json.bak', two), ('lines.jsonl', f'{one}\n{two[:90]}\n')):
                with self.subTest(read.__name__, name=name):
                    found = read(self.write({'a.json': one, name: content}))
                    self.assertIn(name, found.says)
                    self.assertIsNot(found.is_incomplete, False)


class Copies(FolderTest):
    def test_the_copy_that_continues_the_other_is_used_in_either_order(self):
        record = meeting('M1', action('A1'))
        old = record.to_json()
        record.add('action-completed', action='A1')
        for name in 'a.json', 'z.json':
            due = AREA.list_due(self.write({name: old, 'm.json': record}))
            self.assertEqual(list(due), list(AREA.list_due([record])))
            self.assertEqual([copy[-6:] for copy in due.answer['copies']], [name])

    def test_diverged_copies_list_the_work_of_both_once(self):
        mine = meeting('M1', action('A1'))
        yours = AREA.load(mine.to_json())
        mine.add(*action('A2'))
        yours.add(*action('A3'))
        folder = self.write({'mine.json': mine, 'yours.json': yours})
        due, year = AREA.list_due(folder), safeguard.Year(folder, on=TODAY)
        self.assertEqual(sorted(row['checklist_id'][-2:].upper() for row in due if 'Brief' in row['name']),
                         ['A1', 'A2', 'A3'])
        self.assertEqual(sum(str(row['due']) == '2026-12-15' for row in year.table('late')), 3)
        self.assertTrue(due.incomplete and year.answer['incomplete'])
        self.assertNotRegex(json.dumps(due.answer) + str(year), '[Dd]elete|[Rr]emove')

    def test_danger_in_the_shorter_of_two_diverged_copies_is_passed_on(self):
        mine = late_concern()
        yours = AREA.load(mine.to_json())
        mine.add('note', text='Room booked')
        mine.add('note', text='Room changed')
        yours.add('facts', immediate_danger='yes')
        self.assertTrue(AREA.list_due([mine, yours]).danger)
        self.assertTrue(safeguard.Caseload([mine, yours], today=TODAY).answer['summary']['danger'])

    def test_an_erasure_applies_to_the_other_copy_and_names_it(self):
        record = meeting('M1')
        entry = record.add(*action('A1', what='Visit Quillon'))
        old = record.to_json()
        record.erase(entry, 'Wrong record')
        due = AREA.list_due(self.write({'old.json': old, 'new.json': record}))
        self.assertNotIn('Quillon', json.dumps(due.answer))
        self.assertIn('old.json', due.answer['warnings'][0]['message'])

    def test_a_repeated_erasure_applies_to_the_other_copy(self):
        def count_warnings(old):
            due = AREA.list_due(self.write({'old.json': old, 'new.json': record}))
            self.assertFalse(due.incomplete)
            self.assertNotIn('Quillon', json.dumps(due.answer))
            return sum('old.json' in warning['message'] for warning in due.answer['warnings'])

        record = meeting('M1')
        entry = record.add(*action('A1', what='Visit Zed'))
        record.correct(entry, 'Wrong name', what='Visit Quillon')
        record.erase(entry, 'A name', only_replaced=True)
        before = record.to_json()
        record.correct(entry, 'No names', what='Visit the school')
        old = record.to_json()
        record.erase(entry, 'A name', only_replaced=True)
        self.assertEqual([count_warnings(copy) for copy in (before, old, record.to_json())], [1, 1, 0])
        clean = record.to_json()
        record.erase(entry, 'To be sure', only_replaced=True)
        self.assertEqual(count_warnings(clean), 0)

    def test_an_erasure_spares_another_entry_with_the_same_id(self):
        mine = late_concern()
        yours = safeguard.Area.open('kent', now=f'{TODAY}T10:30').load(mine.to_json())
        mine.erase(mine.add('note', text='Room booked'), 'Wrong record')
        yours.add('facts', immediate_danger='yes')
        self.assertTrue(yours.area.list_due([mine, yours]).danger)


class Items(unittest.TestCase):
    def test_a_list_takes_whatever_load_takes(self):
        record = late_concern()
        text, rows = record.to_json(), list(AREA.list_due([record]))
        for item in text, text.encode(), json.loads(text), f'\ufeff{text}':
            for records in item, [item], [(item,)]:
                self.assertEqual(list(AREA.list_due(records)), rows)

    def test_each_bad_item_has_its_own_row(self):
        bad = [None, float('nan'), '', 'not a record', {'id': 1}, b'{"events": [', 'missing.json']
        due = AREA.list_due([*bad, make('concern', 'C1', ('facts', {'immediate-danger': 'yes'}))])
        self.assertEqual(sum(row['state'] == 'unreadable' for row in due), len(bad))
        self.assertTrue(due.danger and due.incomplete)


if __name__ == '__main__':
    unittest.main()

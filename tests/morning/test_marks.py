# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that the marks of finished records change no report, no record and no list, on any date.

SEED and CHILDREN in the environment choose another council.
"""
import csv
import hashlib
import io
import json
import os
import shutil
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

import safeguard
from exports import ECLIPSE_CODES, export, id_of, to_csv
from faults import FAULTS, subject
from histories import OVERLAY, TODAY, days, episode, rng, tables, well_run

MARKS = Path('cases/.last-night/.finished-rutland-concern')
HEADINGS = 'record,id,type,at,record-keeper,immediate-danger,date-of-birth,x-team'
FINISHED = [f'done-{number:02}' for number in range(12)]


def digest(content):
    return hashlib.md5(content).hexdigest()


def read_ids(text):
    return {row['Record'] for row in csv.DictReader(io.StringIO(text.lstrip('\ufeff')))}


class Twins(unittest.TestCase):
    """Runs each command in two folders. One of them loses its marks first."""
    maxDiff = None

    def setUp(self):
        top = tempfile.TemporaryDirectory()
        self.addCleanup(top.cleanup)
        self.folders = self.marked, self.plain = Path(top.name, 'marked'), Path(top.name, 'plain')
        self.day = TODAY
        self.write('ours.yaml', OVERLAY)

    def write(self, name, text):
        for folder in self.folders:
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(text.encode())

    def run_in(self, folder, *words):
        done = subprocess.run([os.environ['SAFEGUARD'], *words, '--packs', 'ours.yaml'], cwd=folder, text=True,
                              capture_output=True)
        self.assertTrue(done.stdout, done.stderr)
        return done.returncode, done.stdout, done.stderr

    def compare(self, *words):
        (self.plain / MARKS).unlink(missing_ok=True)
        marked, plain = (self.run_in(folder, *words) for folder in self.folders)
        self.assertEqual(marked, plain, words)
        return marked[1]

    def sync(self, source, *words):
        report = self.compare('sync', source, 'cases', '--area', 'rutland', '--at', f'{self.day}T02:00', '--json',
                              *words)
        marked, plain = ({path.name: path.read_bytes() for path in folder.glob('cases/*.json')}
                         for folder in self.folders)
        self.assertEqual(marked, plain)
        return json.loads(report)

    def show(self, *words, later=0):
        return self.compare('show', 'cases', '--at', f'{self.day + days(later)}T08:00', *words)

    def show_all(self, later=0):
        """Returns the ids in the list of all work."""
        self.show('--by', 'team', '--json', later=later)
        return read_ids(self.show('--csv', later=later))

    def list_marked(self):
        return {line.split('.json ')[0] for line in (self.marked / MARKS).read_text().splitlines()[2:]}


class Council(Twins):
    """An invented council's tables, through ordinary and broken nights."""

    def night(self, supplier, *words, emptied=None):
        for table, lines in export(self.day, supplier).items():
            self.write(f'tables/ssd_{table}.csv', to_csv(lines[:1] if table == emptied else lines))
        report = self.sync('tables', *words)
        self.show_all()
        self.compare_with_whole_checklists()
        return report

    def compare_with_whole_checklists(self):
        """A list leaves out the tasks that are over, unless it is drawn too."""
        words = 'diary', 'cases', '--at', f'{self.day}T08:00', '--json'
        listed, drawn = (self.run_in(self.marked, *words, *more)[1] for more in ([], ['--svg', 'due.svg', '--force']))
        self.assertEqual(json.loads(listed), json.loads(drawn))

    def try_supplier(self, supplier, seed):
        rng.seed(seed)
        tables.clear()
        for _, _, route, ago, ages, edits, _ in rng.sample(FAULTS, 8):
            subject(route, ago, ages, edits)
        well_run(int(os.environ.get('CHILDREN', 90)))
        self.night(supplier, '--live-from', str(TODAY))
        marked = self.list_marked()
        self.assertGreater(len(marked), len(list(self.marked.glob('cases/*.json'))) / 2)
        for later in 1, 8, *rng.sample(range(9, 57), 2), 400:
            self.assertTrue(self.show_all(later))

        returns, deleted = rng.sample([child for child in tables['person'] if id_of(child['id']) in marked
                                       and child['born'].year > TODAY.year - 16 and not child['died']], 2)
        episode([returns], TODAY, 'enquiry')
        deleted['gone'] = True
        self.day += days(1)
        self.assertTrue(self.night(supplier, emptied='cp_plans')['held'])
        self.assertFalse(self.night(supplier)['held'])
        self.assertFalse({id_of(returns['id']), id_of(deleted['id'])} & self.list_marked())
        self.assertIn(id_of(returns['id']), self.show_all())
        for gap in 8, 30:
            self.day += days(gap)
            self.night(supplier)
            self.show_all(rng.randrange(1, 28))

    def test_liquidlogic(self):
        self.try_supplier('liquidlogic', int(os.environ.get('SEED', 1)))

    def test_eclipse_with_a_codes_file_that_changes(self):
        self.write('tables/safeguard-codes.csv', to_csv(ECLIPSE_CODES))
        self.try_supplier('eclipse', int(os.environ.get('SEED', 1)) + 1)
        self.write('tables/safeguard-codes.csv', to_csv(ECLIPSE_CODES[:1]))
        self.day += days(1)
        report = self.night('eclipse')
        self.assertTrue(report['changed'] or report['held'])


class Rows(Twins):
    """Each thing that must make a mark lapse, with a file of rows."""

    def setUp(self):
        super().setUp()
        self.rows = {'a-open': self.make_open()} | {record: self.make_finished() for record in FINISHED}
        self.night('--live-from', str(TODAY))
        self.assertEqual(self.list_marked(), set(FINISHED))

    def make_open(self):
        return ['1,facts,2026-10-05,social-worker,,2015-06-01,North', '2,referral-received,2026-10-05,,,,']

    def make_finished(self):
        return ['1,facts,2026-03-02,social-worker,,2015-06-01,North', '2,referral-received,2026-03-02,,,,',
                '3,referral-decided,2026-03-03,,,,', '4,child-seen,2026-03-04,,,,',
                '5,assessment-completed,2026-03-20,,,,', '6,case-closed,2026-03-23,,,,']

    def night(self, *words, gap=0, cut=''):
        self.day += days(gap)
        lines = [f'{record},{row}' for record, rows in self.rows.items() for row in rows]
        self.write('rows.csv', '\n'.join([HEADINGS, *lines, cut]))
        for folder in self.folders:
            os.utime(folder / 'rows.csv', (1e9 + self.day.toordinal(),) * 2)
        return self.sync('rows.csv', '--kind', 'concern', *words)

    def read(self, record):
        return (self.marked / f'cases/{record}.json').read_text()

    def stamp(self):
        """A file gets a stamp only if it last changed before the second when a sync began."""
        time.sleep(1.1)
        self.night(gap=1)
        self.assertTrue(all(line.split(' ')[1] for line in (self.marked / MARKS).read_text().splitlines()[2:]))

    def forge(self, rules=None):
        """Makes done-05 an open case, with a mark that says that it is finished."""
        text = self.read('a-open').replace('a-open', 'done-05')
        self.write('cases/done-05.json', text)
        _, own_rules, *lines = [line.split(' ') for line in (self.marked / MARKS).read_text().splitlines()]
        lines[5][1:3] = '', digest(text.encode())
        rest = ''.join(' '.join(line) + '\n' for line in [[rules] if rules else own_rules, *lines])
        (self.marked / MARKS).write_text(f'{digest(rest.encode())}\n{rest}')

    def is_hidden(self, later=0):
        return 'done-05' not in read_ids(
            self.run_in(self.marked, 'show', 'cases', '--csv', '--at', f'{self.day + days(later)}T08:00')[1])

    def test_a_mark_is_used_only_under_its_own_rules_and_dates(self):
        self.forge()
        self.assertTrue(self.is_hidden())
        self.assertFalse(self.is_hidden(later=-1))
        self.assertFalse(self.is_hidden(later=56))
        self.write('ours.yaml', OVERLAY.replace('Our practice', 'Our new'))
        self.assertFalse(self.is_hidden())
        self.write('ours.yaml', OVERLAY)
        self.assertTrue(self.is_hidden())
        with (self.marked / MARKS).open('r+') as file:
            file.truncate(len(file.read()) - 1)
        self.assertFalse(self.is_hidden())
        self.forge(rules=digest(b'another build'))
        self.assertFalse(self.is_hidden())

    def list_in_python(self, folder, later=0, **keys):
        return safeguard.list_due(folder / 'cases', at=f'{self.day + days(later)}T08:00', packs=folder / 'ours.yaml',
                                  **keys)

    def list_in_node(self):
        script = """require(process.argv[1]).Area.open('rutland', {packs: ['ours.yaml'], now: process.argv[2]})
            .then(area => console.log(area.listDue('cases').toCsv()))"""
        return subprocess.check_output(['node', '-e', script, os.environ['SAFEGUARD_NODE'], f'{self.day}T08:00'],
                                       cwd=self.marked, text=True)

    def test_python_lists_the_same_with_marks(self):
        (self.plain / MARKS).unlink()
        for name, text in ('other.txt', ''), ('copy.json', self.read('done-07')), ('x.json.bak', self.read('done-08')):
            self.write(f'cases/{name}', text)
            for keys in {}, {'by': 'team'}:
                marked, plain = (self.list_in_python(folder, **keys) for folder in self.folders)
                for result in (lambda due: [(row['record'], row['state']) for row in due],
                               lambda due: (due.n_records, due.incomplete, due.headline)):
                    self.assertEqual(result(marked), result(plain), name)

    @unittest.skipUnless('SAFEGUARD_NODE' in os.environ, 'Node.js is not installed')
    def test_the_bindings_use_a_mark_only_for_its_own_text_and_dates(self):
        self.assertNotIn('done-05', read_ids(self.list_in_node()))
        self.forge()
        self.assertEqual([any(row['record'] == 'done-05' for row in self.list_in_python(self.marked, later))
                          for later in (-1, 0, 56)], [True, False, True])
        self.assertNotIn('done-05', read_ids(self.list_in_node()))
        self.write('cases/done-05.json', self.read('done-05') + '\n')
        self.assertIn('done-05', [row['record'] for row in self.list_in_python(self.marked)])
        self.assertIn('done-05', read_ids(self.list_in_node()))

    def test_a_record_that_looks_like_marks_is_reported(self):
        self.write('cases/done-05.json', (self.marked / MARKS).read_text())
        self.assertIn('unreadable', [row['state'] for row in self.list_in_python(self.marked)])

    def test_damaged_marks_do_not_make_a_list_incomplete(self):
        text = (self.marked / MARKS).read_text()
        for damaged in text[:-1], text[:40], '', 'x' + text:
            (self.marked / MARKS).write_text(damaged)
            due = self.list_in_python(self.marked)
            self.assertEqual((due.incomplete, due.n_records), (False, len(self.rows)))

    def test_a_mark_lapses_when_a_pack_comes_into_force(self):
        self.write('ours.yaml', OVERLAY.replace('2018-01-01', str(TODAY + days(3))))
        for folder in self.folders:
            shutil.rmtree(folder / 'cases')
        self.night('--live-from', str(TODAY))
        self.forge()
        self.assertEqual([self.is_hidden(later) for later in (2, 3)], [True, False])

    def test_a_mark_lapses_on_a_birthday(self):
        for record in FINISHED:
            self.rows[record][0] = self.rows[record][0].replace('2015-06-01', '2010-11-25')
        self.night(gap=1)
        self.night(gap=9)
        self.forge()
        self.assertEqual([self.is_hidden(later) for later in (5, 6)], [True, False])

    def test_a_night_skips_a_marked_record_unless_it_is_accepted(self):
        self.forge()
        words = 'sync', 'rows.csv', 'cases', '--area', 'rutland', '--kind', 'concern', '--dry-run', '--json', '--at'
        changed = [json.loads(self.run_in(self.marked, *words, f'{TODAY + days(1)}T02:00', *more)[1])['changed']
                   for more in ([], ['--accept', 'done-05'])]
        self.assertEqual(changed, [0, 1])

    def test_new_danger_is_reported_even_if_the_night_is_held(self):
        self.stamp()
        self.rows['done-05'].append(f'7,facts,{self.day},,yes,,')
        report = self.night(gap=1, cut='done-06,"7')
        self.assertTrue(report['held'])
        self.assertEqual(report['in_danger'], ['done-05'])
        self.assertIn('done-05', self.show_all())
        self.assertEqual(self.night()['in_danger'], ['done-05'])
        self.assertIn('done-05', self.show_all())

    def test_an_edit_that_keeps_the_size_and_the_time_is_seen(self):
        self.stamp()
        for folder in self.folders:
            path = folder / 'cases/done-05.json'
            before = path.stat()
            with path.open('r+') as file:
                text = file.read().replace('2026-03-23', '2026-03-01')
                file.seek(0)
                file.write(text)
            os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))
        self.show_all()
        self.write('cases/done-06.json', self.read('done-06').replace('case-closed', 'case-clozed')[:-9])
        self.assertIn('done-06', self.show_all())
        self.assertEqual([problem['record'] for problem in self.night(gap=1)['problems']], ['done-06'])

    def test_a_restored_copy_and_a_deleted_record_are_seen(self):
        earlier = self.read('a-open')
        self.stamp()
        self.write('cases/done-05.json', earlier.replace('a-open', 'done-05'))
        for folder in self.folders:
            (folder / 'cases/done-06.json').unlink()
        self.assertIn('done-05', self.show_all())
        self.assertEqual(self.night(gap=1)['created'], 1)

    def test_an_erased_record_has_no_mark(self):
        self.stamp()
        area = safeguard.Area.open('rutland', now=f'{self.day}T07:00', packs=self.marked / 'ours.yaml')
        record = area.load(self.read('done-05'))
        record.erase('4', 'wrong child')
        self.write('cases/done-05.json', record.to_json())
        self.show_all()
        self.night(gap=1)
        self.night(gap=10)
        self.assertEqual(self.list_marked(), set(FINISHED) - {'done-05'})

    def test_a_record_has_no_mark_while_a_correction_is_news(self):
        self.rows['done-05'][3] = self.rows['done-05'][3].replace('2026-03-04', '2026-03-05')
        self.assertEqual(self.night(gap=1)['changed'], 1)
        self.night(gap=7)
        self.assertEqual(self.list_marked(), set(FINISHED) - {'done-05'})
        self.night(gap=1)
        self.assertEqual(self.list_marked(), set(FINISHED))

    def test_a_lost_closure_reopens_the_case(self):
        self.stamp()
        del self.rows['done-05'][-2:]
        self.night(gap=1)
        self.assertIn('done-05', self.show_all())
        self.assertNotIn('done-05', self.list_marked())

    def test_other_files_with_the_same_id_are_compared(self):
        self.stamp()
        self.write('cases/old/copy.json', self.read('done-05'))
        self.write('cases/other.json', self.read('a-open').replace('a-open', 'done-06'))
        self.assertIn('done-06', self.show_all())
        self.assertEqual(len(json.loads(self.show('--json'))['copies']), 1)

    def test_a_team_keeps_the_spelling_of_its_first_record(self):
        self.rows['a-open'][0] = self.rows['a-open'][0].replace('North', 'South')
        self.rows['done-05'][0] = self.rows['done-05'][0].replace('North', 'EAST')
        self.rows['z-open'] = [row.replace('North', 'East') for row in self.make_open()]
        self.night(gap=1)
        self.night(gap=10)
        self.assertIn('done-05', self.list_marked())
        self.assertIn('EAST', self.show('--by', 'team'))

    def test_skipped_records_count_in_the_share_that_loses_a_row(self):
        for record in FINISHED[:6]:
            del self.rows[record][3]
        report = self.night(gap=1)
        self.assertIn('6 of the 12', {reason['why']: reason['problem'] for reason in report['held']}['type-lost'])
        self.assertEqual(self.night('--accept', report['accept'])['changed'], 6)
        self.show_all()
        self.assertEqual(self.list_marked(), set(FINISHED[6:]))

    def test_other_options_reach_finished_records(self):
        self.assertEqual(self.night('--not-held', 'core-group-held', gap=1)['changed'], 13)
        self.night(gap=10)
        self.assertEqual(self.list_marked(), set(FINISHED))
        self.assertIn('not_checked', json.loads(self.show('--json')))
        self.assertEqual(self.night('--live-from', '2026-01-05')['changed'], 13)

    def test_a_calendar_and_an_earlier_list_use_every_record(self):
        self.forge()
        calendar = self.run_in(self.marked, 'diary', 'cases', '--ics', '--at', f'{TODAY}T08:00')[1]
        self.assertEqual([record for record in FINISHED if record not in calendar], [])
        self.show('--known-on', str(TODAY), '--csv')


if __name__ == '__main__':
    unittest.main()

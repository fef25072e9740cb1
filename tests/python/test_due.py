# SPDX-License-Identifier: LGPL-2.1-or-later
"""The list of what is due, through introspection."""
import json
import pathlib
import tempfile
import unittest

from gi.repository import Gio, GLib
from recording import Safeguard

NOW = '2026-12-08T10:00'
AREA = Safeguard.Area.open('kent', now=NOW)


def make(id, type, **fields):
    record = AREA.create('concern', id)
    record.add(type, **fields)
    return record


# The assessment was due 45 working days after Wednesday 1 July, on 3 September.
LATE = make('C1', 'referral-received', at='2026-07-01')
DANGER = make('D1', 'facts', immediate_danger=True)


class DueListTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for record in LATE, DANGER:
            (self.folder / f'{record.id}.json').write_text(record.to_json())

    def test_a_row_has_its_task(self):
        due = AREA.list_due(LATE)
        [row] = [row for row in due if row.checklist_id == 'assessment']
        self.assertEqual((row.state, row.record, row.kind, row.area, row.due_text, row.time, row.days_late),
                         ('overdue', 'C1', 'concern', 'kent', '2026-09-03', None, 96))
        self.assertEqual((row.suggested, row.protective, row.is_for('Kent County Council'), row.is_for('police')),
                         (False, False, True, False))
        self.assertEqual((row.props.name, row.props.who), (row.name, row.who))
        self.assertEqual((due.n_records, due.incomplete, due.summary.danger), (1, False, False))
        self.assertEqual(due.make_table().n_rows, len(due))

    def test_an_owner_limits_the_rows_however_they_are_read(self):
        for owner, has_assessment in ('Kent County Council', True), ('police', False):
            due = AREA.list_due(LATE, owner=owner)
            for rows in due, due.rows, due.get_rows():
                self.assertEqual('assessment' in [row.checklist_id for row in rows], has_assessment)

    def test_a_folder_files_and_records_give_the_same_rows(self):
        rows = [dict(row) for row in AREA.list_due([LATE, DANGER])]
        self.assertEqual(rows[0]['state'], 'danger')
        for given in self.folder, str(self.folder), sorted(self.folder.iterdir()), [LATE, self.folder / 'D1.json'], \
                [LATE.to_json(), DANGER.to_json()]:
            self.assertEqual([dict(row) for row in AREA.list_due(given)], rows)

    def test_a_row_has_the_path_of_its_file(self):
        rows = AREA.list_due([LATE, self.folder / 'D1.json'])
        self.assertEqual({(row.record, row.path, row.props.path) for row in rows},
                         {('C1', None, None), ('D1', *[str(self.folder / 'D1.json')] * 2)})
        self.assertEqual({AREA.load_file(row.path).id == row.record for row in AREA.list_due(self.folder)}, {True})

    def test_a_folder_is_read_with_the_packs_of_the_area(self):
        pack = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), 'ours.yaml')
        pack.write_text('safeguard-pack: 1\nid: ours\noverlays: kent\ntitle: Ours\nin-force: {from: 2026-04-01}\n')
        ours = Safeguard.Area.open('kent', now=NOW, packs=pack)
        (self.folder / 'own.json').write_text(ours.create('concern', 'C2').to_json())
        self.assertFalse(ours.list_due(self.folder).incomplete)
        self.assertIn('overlay-missing', [row.state for row in AREA.list_due(self.folder)])

    def test_no_records_is_not_an_error_but_an_empty_folder_is(self):
        due = AREA.list_due([])
        self.assertEqual((len(due), due.n_records, due.incomplete), (0, 0, False))
        with self.assertRaises(GLib.Error) as caught:
            AREA.list_due(self.enterContext(tempfile.TemporaryDirectory()))
        self.assertEqual(caught.exception.code, 'wrong-value')
        with self.assertRaises(TypeError):
            AREA.list_due([LATE, 7])

    def test_a_missing_file_does_not_hide_danger(self):
        with self.assertRaises(GLib.Error) as caught:
            AREA.list_due([self.folder, self.folder / 'missing.json'])
        self.assertEqual(caught.exception.code, 'file-unreadable')
        self.assertIn('999', caught.exception.danger)

    def test_no_records_give_an_empty_list(self):
        due = Safeguard.DueList.read([], NOW)
        self.assertEqual((due.n_records, len(due.rows), due.incomplete), (0, 0, False))

    def test_it_can_be_read_in_another_thread_or_cancelled(self):
        results = []
        Safeguard.DueList.read_async(self.folder, NOW, callback=lambda _, result: results.append(result))
        while not results:
            GLib.MainContext.default().iteration(True)
        self.assertEqual(Safeguard.DueList.read_finish(results[0]).n_records, 2)
        cancellable = Gio.Cancellable()
        cancellable.cancel()
        with self.assertRaises(GLib.Error) as caught:
            Safeguard.DueList.read(self.folder, NOW, None, cancellable)
        self.assertTrue(caught.exception.matches(Gio.io_error_quark(), Gio.IOErrorEnum.CANCELLED))

    def test_a_diary_request_reads_a_folder(self):
        request = json.dumps({'safeguard-request': 1, 'verb': 'diary', 'today': NOW, 'at': NOW})
        (self.folder / 'all.zip').write_bytes(b'PK\3\4')
        response = Safeguard.Door(Safeguard.Catalogue()).ask(request, self.folder)
        self.assertEqual(response.make_table('due').to_csv(), AREA.list_due(self.folder).make_table().to_csv())
        self.assertTrue(json.loads(response.to_json())['incomplete'])


if __name__ == '__main__':
    unittest.main()

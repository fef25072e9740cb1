// SPDX-License-Identifier: LGPL-2.1-or-later
// The list of what is due.
import GLib from 'gi://GLib';
import {test, done, whenDone, assert, assertEqual, assertThrows} from './tap.js';
import {Safeguard} from './recording.js';

const NOW = '2026-12-08T10:00';
const area = Safeguard.Area.open('kent', {now: NOW});
const folder = GLib.dir_make_tmp(null);

function make(id, type, fields) {
    const record = area.create('concern', id);
    record.add(type, fields);
    GLib.file_set_contents(`${folder}/${id}.json`, record.to_json());
    whenDone(() => GLib.unlink(`${folder}/${id}.json`));
    return record;
}

// The assessment was due 45 working days after Wednesday 1 July, on 3 September.
const late = make('C1', 'referral-received', {at: '2026-07-01'});
const danger = make('D1', 'facts', {'immediate-danger': true});
whenDone(() => GLib.rmdir(folder));

await test('a row has its task', () => {
    const due = area.listDue(late);
    const row = due.rows.find(one => one.checklistId === 'assessment');
    assertEqual([row.stateId, row.record, row.kind, row.area, row.dueText, row.time, row.daysLate],
        ['overdue', 'C1', 'concern', 'kent', '2026-09-03', null, 96]);
    assertEqual([row.suggested, row.protective, row.isFor('Kent County Council'), row.isFor('police')], [false, false, true, false]);
    assertEqual([due.nRecords, due.incomplete, due.summary.danger], [1, false, false]);
    const cells = due.makeTable().rows.find(one => one.checklist_id === 'assessment');
    assertEqual([row.name, row.who], [cells.name, cells.who]);
});

await test('a folder, files and records give the same rows', () => {
    const rows = JSON.stringify([...area.listDue([late, danger])]);
    assertEqual(JSON.parse(rows)[0].state, 'danger');
    for (const given of [folder, [`${folder}/C1.json`, danger], [late.to_json(), danger.to_json()]])
        assertEqual(JSON.stringify([...area.listDue(given)]), rows);
    assertEqual(area.listDue(folder, {at: '2026-07-02'}).summary.danger, false);
});

await test('a row has the path of its file', () => {
    const {rows} = area.listDue([`${folder}/C1.json`, danger]);
    assertEqual(['C1', 'D1'].map(id => rows.find(row => row.record === id).path), [`${folder}/C1.json`, null]);
});

await test('no records is not an error, and a missing file does not hide danger', () => {
    assertEqual(area.listDue([]).nRecords, 0);
    assertThrows(() => area.listDue([folder, `${folder}/missing.json`]), error => error.danger.includes('999'));
    assertThrows(() => area.listDue([late, 7]), error => error instanceof TypeError);
});

await test('it can be read in another thread', async () => {
    const due = await Safeguard.DueList.read_async([Safeguard.Input.new_for_path(folder)], NOW);
    assert(due.summary.danger);
});

done();

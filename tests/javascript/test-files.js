// SPDX-License-Identifier: LGPL-2.1-or-later
// Saving, importing an extract, and reading values as text, in GJS.
import GLib from 'gi://GLib';

import {test, done, assert, assertEqual, assertThrows, environment} from './tap.js';
import {Safeguard} from './recording.js';

const area = Safeguard.Area.open('rutland', {now: '2026-12-22T09:00'});

await test('a conflict has its code and any danger', () => {
    const folder = GLib.dir_make_tmp(null), path = `${folder}/c-1.json`;
    const mine = area.create('concern', 'c-1');
    mine.save(path);
    const theirs = area.loadFile(path);
    theirs.add('note', {text: 'Phoned the school office.'});
    theirs.save(path);
    mine.add('facts', {'immediate-danger': true});
    const error = assertThrows(() => mine.save(path), ({codeId}) => codeId === 'save-conflict');
    assert(error.danger.includes('999'));
    assertEqual([error.path, Safeguard.Error.dup_field(error), Safeguard.Error.dup_danger(error)], [null, null, error.danger]);
    assertEqual(area.loadFile(path).to_json(), theirs.to_json());
    assertThrows(() => theirs.save(`${path}\0`), /null character/);
    GLib.unlink(path);
    assertThrows(() => area.loadFile(path), ({codeId}) => codeId === 'file-unreadable');
    assertEqual(GLib.rmdir(folder), 0);
});

await test('overlapping extracts add each row once', () => {
    const folder = `${environment('SAFEGUARD_SOURCE_ROOT')}/examples/fund`;
    const fund = area.create('fund');
    const extracts = [`${folder}/ledger-04.csv`, GLib.file_get_contents(`${folder}/ledger-05.csv`)[1]];
    const imports = extracts.map(extract => fund.importExtract(`${folder}/ledger.yaml`, extract));
    assertEqual(imports.map(one => [one.events.length, one.nRepeated, one.warnings.length]), [[3, 0, 0], [3, 3, 0]]);
    assertEqual(fund.revision, 6);
});

await test('cells and due dates are text', () => {
    const incident = area.create('incident');
    incident.add('authority-aware', {at: '2026-12-21'});
    incident.add('information-requested', {agencies: ['police'], due: '2027-01-05'});
    const result = incident.evaluate();
    assertEqual(result.findTable('returns').getValue(0, 'due'), '2027-01-05');
    assert(result.checklist.some(item => item.dueText === '2027-01-05'));
});

done();

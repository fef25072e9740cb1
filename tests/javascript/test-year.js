// SPDX-License-Identifier: LGPL-2.1-or-later
// The records of a partnership's office, as a script reads them.
import GLib from 'gi://GLib';
import {test, done, assert, assertEqual} from './tap.js';
import {Safeguard} from './recording.js';

const office = `${GLib.getenv('SAFEGUARD_SOURCE_ROOT')}/tests/door/office`;
const year = Safeguard.Year.read([office]);
const late = (of, ...narrowed) => JSON.parse(of.answer('2025-12-31', ...narrowed)).actions.late_refs;

await test('what is late, and whose', () => {
    assertEqual(year.get_name(), '2025-26');
    assertEqual([late(year), late(year, null, 'Probation')], [['A01', 'A02'], ['A02']]);
});

await test('a table, and the page', () => {
    assert(year.get_tables().includes('risks'));
    assertEqual(JSON.parse(year.table_to_json('risks', '2025-12-31')).rows.map(row => row.ref).sort(), ['R01', 'R02']);
    assert(year.to_html('2025-12-31').includes('&lt;img'));
});

await test('a fault has its cell', () => {
    assert(year.get_issues().some(issue => issue.get_line() === 3 && issue.get_column() === 9));
});

await test('out of memory', () => {
    const [, bytes] = GLib.file_get_contents(`${office}/Actions.csv`);
    assertEqual(late(Safeguard.Year.read_bytes([bytes], ['Actions.csv'])), ['A01', 'A02']);
});

done();

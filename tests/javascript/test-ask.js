// SPDX-License-Identifier: LGPL-2.1-or-later
// Requests with files: inputs, responses, tables, the yearly report, progress and cancelling.
import Gio from 'gi://Gio';
import GLib from 'gi://GLib';
import {test, done, assert, assertEqual, assertThrows} from './tap.js';
import {Safeguard} from './recording.js';

const root = GLib.getenv('SAFEGUARD_SOURCE_ROOT');
const office = Gio.File.new_for_path(`${root}/tests/door/office`);
const census = Gio.File.new_for_path(`${root}/examples/files/census.xml`);
const [, censusBytes] = census.load_contents(null);
const CASELOAD = JSON.stringify({'safeguard-request': 1, verb: 'caseload'});
const door = Safeguard.Door.new(Safeguard.Catalogue.new());
const response = door.ask(JSON.stringify({'safeguard-request': 1, verb: 'year', on: '2025-12-31'}),
    [Safeguard.Input.new_for_file(office)]);

const decode = bytes => new TextDecoder().decode(bytes);
const isCancelled = error => error.matches(Gio.IOErrorEnum, Gio.IOErrorEnum.CANCELLED);

function written(write) {
    const stream = Gio.MemoryOutputStream.new_resizable();
    write(stream);
    stream.close(null);
    return decode(stream.steal_as_bytes().toArray());
}

await test('every kind of input', () => {
    const inputs = [Safeguard.Input.new_for_path(census.get_path()), Safeguard.Input.new_for_file(census),
        Safeguard.Input.new_for_stream(census.read(null), 'census.xml'),
        Safeguard.Input.new_for_bytes(censusBytes, 'census.xml')];
    assertEqual(inputs.map(input => input.path), [census.get_path(), census.get_path(), null, null]);
    for (const input of inputs)
        assertEqual([input.name, JSON.parse(door.ask(CASELOAD, [input]).to_json()).children], ['census.xml', 10]);
});

await test('the summary and the JSON', () => {
    assertEqual(response.summary.headline, JSON.parse(response.to_json()).summary.headline);
    assertEqual(written(stream => response.write_json(stream)), `${response.to_json()}\n`);
});

await test('a table', () => {
    assert(response.tableIds.includes('late'));
    const table = response.make_table('late');
    const [what, due, late, place] = ['what', 'due', 'days_late', 'place'].map(id => table.find_column(id));
    assertEqual([table.id, table.nRows, table.nColumns], ['late', 3, 8]);
    assertEqual([table.get_column_id(due), table.get_column_heading(due), table.get_column_type(due)],
        ['due', 'Due', Safeguard.ColumnType.DAY]);
    assert(table.is_detail_column(place));
    assertEqual([table.dup_date(0, due), table.format_cell(0, due)], ['2025-10-31', '31 Oct 2025']);
    assertEqual([table.get_number(0, late), table.has_number(2, late), table.get_text(1, what)], [61, false, '=1+1']);
    assert(table.to_csv().includes('2025-10-31,61'));
    assert(table.to_html().includes(`<caption>${table.title}</caption>`));
    assertEqual(JSON.parse(table.to_json()), JSON.parse(response.to_json()).tables.late);
    assertEqual(decode(table.to_workbook().slice(0, 2)), 'PK');
});

await test('a document', () => {
    const page = response.documentNames.find(name => name.endsWith('.html'));
    assert(response.is_document_private(page));
    assert(decode(response.make_document(page)).includes('A01'));
    assertEqual(written(stream => response.write_document(page, stream)), decode(response.make_document(page)));
});

await test('progress and cancelling', () => {
    const inputs = [Safeguard.Input.new_for_file(census)];
    const cancellable = new Gio.Cancellable();
    let last;
    door.ask(CASELOAD, inputs, null, (...step) => (last = step));
    assertEqual(last, [censusBytes.length, censusBytes.length]);
    assertThrows(() => door.ask(CASELOAD, inputs, cancellable, () => cancellable.cancel()), isCancelled);
});

await test('in the background, with a promise or a callback', async () => {
    const inputs = [Safeguard.Input.new_for_file(census)];
    const cancellable = new Gio.Cancellable();
    let last;
    const answered = await door.ask_async(CASELOAD, inputs, null, (...step) => (last = step));
    assertEqual([JSON.parse(answered.to_json()).children, last], [10, [censusBytes.length, censusBytes.length]]);
    cancellable.cancel();
    const result = await new Promise(resolve =>
        door.ask_async(CASELOAD, inputs, cancellable, null, (_door, given) => resolve(given)));
    assertThrows(() => door.ask_finish(result), isCancelled);
    assertEqual(await door.ask_async(CASELOAD).catch(error => error.nick), 'wrong-value');
});

await test('a year and a caseload in the background', async () => {
    assertEqual((await Safeguard.Year.read_async([office])).name, '2025-26');
    assertEqual((await Safeguard.Caseload.read_async([census])).nChildren, 10);
});

await test('the yearly report', async () => {
    const report = Safeguard.Report.read([office.get_path()], null, '2025-26', null, '2026-06-01');
    const answer = JSON.parse(report.to_json());
    assertEqual([answer.due, answer.summary.headline], ['2026-09-30', report.summary.headline]);
    assertEqual(Object.fromEntries(Object.keys(answer.tables).map(id => [id, JSON.parse(report.make_table(id).to_json())])),
        answer.tables);
    assertEqual(report.tableIds.filter(id => !id.startsWith('public/')),
        [...Object.keys(answer.tables), 'about', 'contents', 'published', 'withheld', 'questions', 'wanted_totals', 'ignored_lines']);
    assert(report.to_html().includes('2025-26'));
    assertEqual(decode(report.to_docx().slice(0, 2)), 'PK');
    assertEqual(decode(report.to_workbook().slice(0, 2)), 'PK');
    const later = await Safeguard.Report.read_async([office], null, '2025-26', null, '2026-06-01');
    assertEqual(later.to_json(), report.to_json());
});

done();

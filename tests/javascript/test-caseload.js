// SPDX-License-Identifier: LGPL-2.1-or-later
// A council's own files, as a script reads them.
import GLib from 'gi://GLib';
import {test, done, assert, assertEqual} from './tap.js';
import {Safeguard} from './recording.js';

const census = `${GLib.getenv('SAFEGUARD_SOURCE_ROOT')}/examples/files/census.xml`;
const caseload = Safeguard.Caseload.read([census]);

await test('whose year', () => {
    assertEqual([caseload.get_n_children(), caseload.get_children().length], [10, 10]);
    assertEqual([caseload.get_first_day(), caseload.get_last_day()], ['2023-04-01', '2024-03-31']);
    assertEqual(caseload.get_issues(), []);
});

await test('what is owed, the longest overdue first', () => {
    assertEqual(caseload.get_overdue().map(one => [one.get_child(), one.get_id(), one.get_due_day()]),
        [['C-07', 'plan-review', '2024-02-06'], ['C-03', 'assessment', '2024-03-11'],
            ['C-10', 'conference', '2024-03-27']]);
    const [next] = caseload.get_due_within(10);
    assertEqual([next.get_team(), next.get_worker()], [null, null]);
    assertEqual([next.get_name(), next.get_started_day(), next.get_due_day(), next.get_state()],
        ['Assessment', '2024-02-05', '2024-04-10', 'running']);
});

await test('what is counted', () => {
    const [assessments] = caseload.get_measures();
    assertEqual([assessments.get_id(), assessments.get_numerator(), assessments.get_denominator()],
        ['assessments-in-45-days', 6, 7]);
    assertEqual([assessments.get_group(), assessments.is_published()], [null, true]);
    assertEqual([assessments.get_left_out(), assessments.get_left_out_reason()], [1, 'overdue']);
    assert(assessments.get_name().includes('45') && assessments.get_counted().includes('completed'));
    assertEqual(assessments.get_published_figures().map(figure => [figure.get_year(), figure.get_group()]),
        [['2023-24', 'England']]);
    assertEqual(assessments.get_readings().map(reading => reading.get_id()), ['from-referral']);
});

await test('as JSON: totals without a child, and one child', () => {
    const totals = caseload.to_json();
    assert(JSON.parse(totals).children === 10 && !totals.includes('C-0'));
    assertEqual(JSON.parse(caseload.child_to_json('C-07')).duties.at(-1).state, 'overdue');
});

await test('out of memory, and as columns', () => {
    const [, bytes] = GLib.file_get_contents(census);
    const read = Safeguard.Caseload.read_bytes([bytes]);
    assertEqual(read.get_n_children(), 10);
    assert(read.get_categories('duty').includes('assessment'));
    assert(read.get_column('due').length > 0);
});

await test('for the public, and for a calendar', () => {
    assertEqual(JSON.parse(caseload.publish(5)).threshold, 5);
    assert(caseload.to_icalendar(10, new Date('2024-04-02T09:00:00Z')).includes('(child C-04)'));
});

await test('as a workbook, which is a zip', () => {
    assertEqual(String.fromCharCode(...caseload.to_workbook(null, 0).slice(0, 2)), 'PK');
});

done();

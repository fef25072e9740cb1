// SPDX-License-Identifier: LGPL-2.1-or-later
// The five subject handles, and the calls for a folder of fed records.
import Gio from 'gi://Gio';
import GLib from 'gi://GLib';
import {test, done, whenDone, assert, assertEqual} from './tap.js';
import {Safeguard} from './recording.js';

const NOW = '2026-11-09T08:00', at = '2026-11-02';
const area = Safeguard.Area.open('leeds', {now: NOW});
// By class: the kind of record, and some events.
const SUBJECTS = {
    Thresholds: ['concern', [{type: 'facts', at, neglect: true}]],
    Governance: ['meeting', [{type: 'opened', at, body: 'executive'}, {type: 'attended', person: 'p1', agency: 'police'}]],
    Reviews: ['incident', [{type: 'authority-aware', at},
        {type: 'facts', at, 'child-died': true, 'in-area': true, 'abuse-or-neglect-known-or-suspected': true}]],
    Escalation: ['dispute', [{type: 'raised', at, by: 'school', parties: ['school', 'local-authority']}]],
    Funding: ['fund', [{type: 'received', at, from: 'police', pounds: 13800}]],
};

const root = GLib.dir_make_tmp(null), rows = `${root}/rows.csv`, options = {liveFrom: '2026-08-01'};
GLib.file_set_contents(rows, `record,id,type,at,x-team\n${
    Array.from({length: 12}, (_, n) => `c-${n},r${n},referral-received,2026-08-03,North\n`).join('')}`);
whenDone(() => Gio.Subprocess.new(['rm', '-r', root], Gio.SubprocessFlags.NONE).wait(null));

await test("the answer is a record's", () => {
    for (const [name, [kind, events]] of Object.entries(SUBJECTS)) {
        const record = area.create(kind, kind), handle = new Safeguard[name](area);
        for (const {type, ...fields} of events)
            record.add(type, fields);
        assert(handle.area === area);
        assertEqual(handle.ask(events).to_json(), record.evaluate().to_json(), name);
        assertEqual(handle.start(events, kind).evaluate().to_json(), record.evaluate().to_json(), name);
    }
});

await test('the notification is due in five working days', () => {
    const {notification} = new Safeguard.Reviews(area).ask(SUBJECTS.Reviews[1]);
    assertEqual([notification.id, notification.dueText], ['notify-panel', '2026-11-09']);
});

await test('the level alone', () => {
    assertEqual(new Safeguard.Thresholds(area).findLevel(['significant-harm']).duty.id, 'section-47');
});

await test('a folder is synced and listed by team', async () => {
    const report = area.syncFolder(rows, `${root}/cases`, options);
    assertEqual([report.created, report.in_danger, report.accept], [12, [], null]);
    const later = await Safeguard.DueList.readByTeamAsync([Safeguard.Input.new_for_path(`${root}/cases`)], NOW);
    for (const due of [area.listDue(`${root}/cases`, {by: 'team'}), later])
        assertEqual(due.teams.map(team => [team.team, team.children.length]), [['North', 12]]);
});

await test('a sync that is cancelled while it writes gives its report', async () => {
    const stop = new Gio.Cancellable();
    const report = await area.syncFolderAsync(rows, `${root}/late`, options, stop,
        (finished, total) => finished * 2 > total && stop.cancel());
    assertEqual([stop.is_cancelled(), report.created], [true, 12]);
});

await test('a typed copy accepts events', () => {
    const fed = area.create('concern');
    fed.sync([{id: 'r1', type: 'referral-received', at: '2026-08-03'}], {'live-from': '2026-08-01'});
    const typed = fed.toTyped();
    typed.add('referral-decided', {at: '2026-08-04'});
    assertEqual(typed.currentEvents.map(event => event.eventType), ['referral-received', 'referral-decided']);
});

done();

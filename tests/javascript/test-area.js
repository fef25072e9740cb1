// SPDX-License-Identifier: LGPL-2.1-or-later
// The Area API in GJS, and values that are safe to compare and to store.
import {test, done, assert, assertEqual, assertThrows} from './tap.js';
import {Safeguard} from './recording.js';

const {Area} = Safeguard;
const leeds = await Area.open('leeds', {now: '2026-12-22T09:00'});
const policy = leeds.findPolicy('2026-12-01');
const stored = value => JSON.parse(JSON.stringify(value));
const notifyPanel = result => result.due.find(clock => clock.id === 'notify-panel');

function makeIncident(at = '2026-12-21') {
    const incident = leeds.create('incident', 'r-1');
    incident.add('authority-aware', {at, by: 'local-authority'});
    incident.add('facts', {at, 'child-seriously-harmed': true, 'abuse-or-neglect-known-or-suspected': true, 'in-area': true});
    return incident;
}

await test('the typed results have a balance, a stage name and missing returns', () => {
    const fund = leeds.create(Safeguard.KIND_FUND);
    fund.add(Safeguard.FUND_EVENT_SPENT, {heading: 'training', pence: 700});
    assertEqual(fund.evaluate().fund.hasBalance(), false);
    fund.add(Safeguard.FUND_EVENT_RECEIVED, {from: 'police', pence: 1000});
    assertEqual(fund.evaluate().fund.balance, 300);
    const incident = makeIncident();
    assertEqual(incident.evaluate().review.stageName, 'An incident has been identified');
    incident.add(Safeguard.INCIDENT_EVENT_INFORMATION_REQUESTED, {agencies: ['police']});
    assertEqual(incident.evaluate().review.returnsMissing, ['police']);
});

await test('an overdue task is found by its id or its enumerator', () => {
    const {checklist} = makeIncident('2026-12-01').evaluate();
    const overdue = checklist.filter(item => item.stateId === 'overdue').map(item => item.act);
    assertEqual(overdue.includes('notification-sent'), true);
    assertEqual(checklist.filter(item => item.state === Safeguard.ItemState.OVERDUE).map(item => item.act), overdue);
});

await test('an area opens with or without options', () => {
    const area = Area.open('Leeds');
    assertEqual([area.id, area.name], ['leeds', 'Leeds']);
    assertEqual(Area.open('leeds', {packsVersion: Safeguard.Catalogue.new().packsVersion}).id, 'leeds');
    assertThrows(() => Area.open('leeds', {packs: ['missing.yaml']}), error => error.nick === 'file-unreadable');
    assertThrows(() => Area.open('leeds', {pack: []}), error => error instanceof TypeError);
});

await test('a checklist item has dates, and JSON.stringify() writes them', () => {
    const item = makeIncident().evaluate().checklist.find(({id}) => id === 'notification-sent');
    // 5 working days: 22, 23, 24, 29 and 30 December.
    assertEqual([item.stateId, item.due, item.done], ['due', '2026-12-30', null]);
    assertEqual(stored(item), {
        act: item.id, done: null, due: '2026-12-30', id: 'notification-sent', name: item.name, section: item.section,
        state: 'due', subject: null, who: 'the local authority', suggested: false,
        to_do_label: item.toDoLabel, done_label: item.doneLabel, urgency: 'by', basis: 'law', citations: stored(item.citations),
        started_by: 'e1', ended_by: null, ended_because: null, fields: {}, outcomes: [], asks: [], corrects: null,
    });
});

await test('a task names the entry and the fields that answer it', () => {
    const meeting = Area.open('leeds').create('meeting');
    const vote = meeting.add('vote', {decision: 'approve-budget', 'local-authority': 'yes', health: 'yes'});
    const task = meeting.evaluate().checklist.find(({id}) => id === `missing-vote/${vote}`);
    assertEqual([task.act, task.corrects, task.asks], [null, vote, ['police']]);
});

await test('an outcome can be added with its own fields', () => {
    const audit = Area.open('leeds').create('audit');
    audit.add('opened', {under: 'section-175'});
    audit.add('return-requested', {agencies: ['Oak School', 'Elm School']});
    const task = audit.evaluate().checklist.find(({subject}) => subject === 'Oak School');
    const excused = task.outcomes.find(({act}) => act === 'excused');
    assertEqual([task.fields, excused.fields], [{by: 'Oak School'}, {agencies: ['Oak School']}]);
    audit.add(excused.act, {...excused.fields, reason: 'Closed'});
    assertEqual(audit.evaluate().checklist.filter(item => item.act === task.act && item.stateId === 'due').map(item => item.subject), ['Elm School']);
});

await test('a result lists its changes, and the time of the next', () => {
    const incident = makeIncident(), earlier = incident.evaluate('2026-12-30');
    assertEqual(earlier.nextChange.toISOString(), '2026-12-31T00:00:00.000Z');
    for (const given of [earlier, earlier.toBriefJson(), JSON.parse(earlier.toBriefJson())]) {
        const change = incident.evaluate(earlier.nextChange).changesSince(given).find(one => one.checklistId === 'notification-sent');
        assertEqual([change.kind, change.before, change.after, change.text.split(':')[0]], ['overdue', 'due', 'overdue', 'Overdue']);
    }
});

await test('each view names its checklist item', () => {
    const result = makeIncident().evaluate();
    assertEqual(result.statusId, 'open');
    for (const view of [result.due, result.nextSteps, result.summary.shownSteps])
        assert(view.some(entry => entry.checklistId === 'notification-sent'));
    assert(result.nextSteps.some(step => step.checklistIds.includes('notification-sent')));
});

await test('a summary divides its notices', () => {
    const record = Area.open('kirklees', {now: '2026-12-22T09:00'}).create('concern');
    record.add('facts', {neglect: true});
    const {safetyNotices, otherNotices, caveat} = record.evaluate().summary;
    assertEqual([safetyNotices[0].includes('999'), otherNotices, caveat.includes('Kirklees')], [true, [], true]);
});

await test('a result lists its tables, and a record lists its event types', () => {
    const concern = leeds.create('concern');
    assertEqual([concern.evaluate().tables.map(({id}) => id), concern.evaluate().findTable('returns')], [['chronology', 'stages'], null]);
    assert(concern.listEventTypes().includes('referral-received'));
});

await test('an indicator suggests a level', () => {
    const concern = leeds.create('concern');
    concern.add('observed', {indicators: ['housing/cramped']});
    const level = concern.evaluate().concern.get_suggested_level();
    assertEqual([level.get_response(), level.get_basis(), level.get_reasons().length],
        ['early-help', Safeguard.Basis.MODEL, 1]);
});

await test('a correction moves the due date, and null removes a field', () => {
    const record = makeIncident('2026-12-11');
    assertEqual(notifyPanel(record.evaluate()).overdue, true);
    record.correct('e1', 'Wrong date entered', {at: '2026-12-16', by: undefined});
    assertEqual(record.currentEvents[0].by, 'local-authority');
    record.correct('e1', 'Not known', {by: null});
    const clock = notifyPanel(leeds.load(JSON.stringify(record)).evaluate());
    assertEqual([clock.due, clock.overdue, clock.stateId, clock.state, clock.holderName],
        ['2026-12-23', false, 'running', Safeguard.ClockState.RUNNING, 'the local authority']);
    record.retract('e2', 'Wrong record');
    assertEqual(record.currentEvents.map(({id, type, at, by}) => [id, type, at, by]),
        [['e1', 'authority-aware', '2026-12-16', null]]);
    assertEqual([record.area.id, record.id, record.kind, record.revision], ['leeds', 'r-1', 'incident', 5]);
});

await test('erasing keeps own members and other events', () => {
    const record = makeIncident('2026-12-11'), own = {tags: [], team: null};
    record.set_extra('x-own', own);
    record.add('notification-sent', {'x-own': own});
    record.erase('e2', 'Wrong child');
    assertEqual(record.currentEvents.map(event => event.id), ['e1', 'e3']);
    assertEqual([record.find_extra('x-own'), JSON.parse(record.to_json()).events[2]['x-own'], record.find_extra('x-other')], [own, own, null]);
});

await test('a missing list of fields erases nothing, and only a null date means now', () => {
    const record = makeIncident();
    for (const only of [undefined, null, NaN]) {
        for (const fields of [{only}, new Map([['only', only]])])
            assertThrows(() => record.erase('e2', 'Names a neighbour', fields), error => error.path === 'only');
    }
    assertThrows(() => record.add('notification-sent', {at: ''}), error => error.path === 'at');
    assertThrows(() => record.correct('e1', 'Typo', {at: null}), error => error.path === 'at');
    record.add('notification-sent', {at: null});
    record.erase('e1', 'Wrong child', {'recorded-by': undefined});
    assertEqual(record.currentEvents.map(event => event.id), ['e2', 'e3']);
});

await test('a national deadline is not a suggestion', () => {
    assertEqual(notifyPanel(makeIncident().evaluate()).suggested, false);
});

await test('a date means its end', () => {
    const record = leeds.create('incident');
    record.add('authority-aware', {at: new Date('2026-06-01T22:30:00Z')});
    assertEqual(notifyPanel(record.evaluate({at: '2026-06-01'})).due, '2026-06-08');
    assertEqual(record.evaluate('2026-05-31').due, []);
    assertEqual(record.evaluate({known: '2026-12-21'}).due, []);
});

await test('a step has its schema and its clock', () => {
    const record = makeIncident();
    const step = record.evaluate().nextSteps.find(({act}) => act === 'notification-sent');
    assertEqual([step.schema.type, record.describe(step.act).required], ['object', ['at']]);
    assert(step.clock instanceof Safeguard.Clock);
});

await test('a result lists what ended undone', () => {
    const record = Safeguard.Area.open('leeds').create('concern');
    for (const type of ['assessment-started', 'child-seen', 'case-closed'])
        record.add(type);
    assertEqual(record.evaluate().endedUndone.map(item => item.act), ['assessment-completed']);
});

await test('each kind has its part of the result', () => {
    const result = makeIncident().evaluate();
    assertEqual([result.incident.notifiableId, result.provisional, result.votes], ['yes', false, []]);
    assertEqual([result.concern, result.dispute, result.meeting, result.fund], [null, null, null, null]);
    assert(result.review instanceof Safeguard.ReviewRuling);
});

await test('an error has its code and path', () => {
    const record = makeIncident();
    const error = assertThrows(() => record.add('authority-aware', {at: '2026-02-30'}), /authority-aware/);
    assertEqual([error.code, error.codeId, error.path], [Safeguard.Error.IMPOSSIBLE_DATE, 'impossible-date', 'at']);
    assertThrows(() => record.add('note', {text: 'fine\0not breathing'}), thrown => thrown instanceof RangeError);
    assertEqual(record.revision, 2);
});

await test('a rejected event still reports danger', () => {
    const record = makeIncident();
    const error = assertThrows(() => record.add('immediate-risk', {at: '2026-02-30'}), /999/);
    assertEqual([error.danger, error.path], [error.message.split('\n')[0], 'at']);
    assertEqual(assertThrows(() => record.add('authority-aware', {at: '2026-02-30'}), /authority-aware/).danger, null);
});

await test('JSON.stringify() writes records, events, results, summaries and clocks', () => {
    const record = makeIncident();
    record.add('facts', {'x-ours': [6000000000, {half: 0.5}]});
    const result = record.evaluate();
    assertEqual(stored(record), JSON.parse(record.to_json()));
    assertEqual(stored(record.events), stored(record).events);
    assertEqual(stored(record.events[2])['x-ours'], [6000000000, {half: 0.5}]);
    assertEqual(stored(result), JSON.parse(result.toJson()));
    assertEqual(stored(result.review), JSON.parse(result.review.to_json()));
    const {id, due, state} = stored(notifyPanel(result));
    assertEqual([id, due, state], ['notify-panel', notifyPanel(result).due, 'running']);
    const {headline, urgency, steps} = stored(result.summary);
    assertEqual([headline, urgency, steps[0].act], [result.summary.headline, result.summary.urgencyId, result.summary.steps[0].act]);
});

await test('JSON.stringify() rounds no whole number', () => {
    const text = makeIncident().to_json().replace('"by"', '"x-n": [9007199254740993, "a\\" 9007199254740993"], "by"');
    assertEqual(stored(leeds.load(text)).events[0]['x-n'], ['9007199254740993', 'a" 9007199254740993']);
});

await test('the events of a review can be stored and read again', () => {
    const events = [{type: 'authority-aware', at: '2026-12-01'}];
    const review = Safeguard.Review.new(policy.reviews, 'r-1', null, {events});
    assertEqual(stored(review.events), events);
    assertEqual(stored(Safeguard.Review.new(policy.reviews, 'r-1', {events: stored(review).events}).events), events);
});

await test('a dispute takes its parties and events in one object', () => {
    const dispute = Safeguard.Dispute.new(policy.escalation, 'd-1', 'between-practitioners',
        {parties: ['school', 'local-authority'], events: [{type: 'raised', at: '2026-12-01'}]});
    assertEqual(dispute.parties, ['school', 'local-authority']);
    assertEqual(policy.escalation.assess_at(dispute, '2026-12-02').stage, 'practitioners');
});

await test('a record gives its documents', () => {
    const meeting = Safeguard.Area.open('leeds', {now: '2026-12-22'}).create('meeting');
    meeting.add('opened', {at: '2026-12-15', body: 'executive'});
    const [info] = meeting.evaluate().documents;
    const page = options => new TextDecoder().decode(meeting.document(info.name, 'html', options));
    assertEqual([info.name, info.title, info.to, info.toName, info.confidential], ['minutes', 'Minutes', null, null, true]);
    assertEqual(String.fromCharCode(...meeting.document('minutes').subarray(0, 2)), 'PK');
    assertEqual([page(), page({at: '2026-12-14'})].map(text => text.includes('15 December 2026')), [true, false]);
});

await test('`new` gives a working object or throws', () => {
    assertEqual(new Safeguard.Catalogue().get_policy_or_lapsed('leeds', '2026-12-01').area, 'leeds');
    assertEqual(new Safeguard.Concern(policy.thresholds, {present: ['neglect']}).get_fact('neglect'), 'present');
    const made = Object.keys(imports.overrides.SafeguardSignatures.CLASSES).filter(name => {
        try {
            return new Safeguard[name]();
        } catch {
            return false;
        }
    });
    assertEqual(made.sort(), ['Catalogue', 'Chronology', 'Diary', 'Statistics']);
});

await test('times are read by the library', () => {
    assertEqual(Safeguard.parse_time('2026-07-02 00:30:00.25 +01:00').toISOString(), '2026-07-01T23:30:00.250Z');
    assertEqual(notifyPanel(makeIncident().evaluate('2027-01-05T09:00Z[Europe/London]')).overdue, true);
    for (const at of [new Date('2026-07-01T23:00Z'), imports.gi.GLib.DateTime.new_utc(2026, 7, 1, 23, 0, 0)])
        assertEqual(makeIncident(at).events[0].at, '2026-07-02');
});

await test('an object is read or rejected', () => {
    const record = stored(makeIncident());
    assertEqual(stored(leeds.load({...record, events: record.events.map(event => new Map(Object.entries(event)))})), record);
    assertEqual(new Safeguard.Concern(policy.thresholds, new Map([['present', ['neglect']]])).get_fact('neglect'), 'present');
    for (const contents of [Promise.resolve({}), {facts: Promise.resolve({})}, {events: new WeakMap()}])
        assertThrows(() => new Safeguard.Concern(policy.thresholds, contents), error => error instanceof TypeError);
});

await test('arrangements', () => {
    const rules = Safeguard.Area.open('stockport').arrangements({on: '2019-10-01'});
    const written = JSON.parse(JSON.stringify(rules));
    assertEqual([written.basis, written.levels.length, written.bodies[0].members[0].agency], ['local', 4, 'health']);
    assertEqual(rules.reviewSteps[0].timescales[0].limit, '5 working days');
    assertEqual(rules.may('executive', 'sign-off', 'action-plan').mayId, 'yes');
    assertEqual(rules.search('practice week')[0].id, 'practice-week');
    assertEqual(leeds.arrangements().councils[0].id, 'leeds');
    assertEqual(leeds.arrangements().to_text().includes('15 working days'), true);
});

await test('attributes that are also GObject properties are converted', () => {
    const result = makeIncident().evaluate();
    assertEqual(result.get_summary().toText(), result.summary.toText());
    for (const list of [result.endedUndone, result.documents, result.summary.shownSteps, result.nextSteps[0].citations])
        assert(Array.isArray(list));
    assertEqual([result.statusId, result.summary.text], ['open', result.summary.toText()]);
    assertEqual(result.summary.steps.find(step => step.checklistId === 'notification-sent').dueDay, '2026-12-30');
});

await test('a record is fed', () => {
    const record = leeds.create('concern');
    const rows = [{id: 'r1', type: 'referral-received', at: '2026-12-01'}];
    assertEqual(record.sync(rows, {liveFrom: '2026-12-01'}).rows[0].outcome, 'added');
    assertEqual([record.sync(JSON.stringify(rows)).rows[0].outcome, record.revision], ['left', 2]);
});

await test('an imported plan is transferred', () => {
    const record = leeds.importRecord('concern', [{type: 'imported', at: '2026-11-02', stage: 'child-protection-plan'}]);
    const moved = Area.open('kent', {now: '2026-12-22T09:00'}).transfer(record, {at: '2026-12-01'});
    assertEqual(moved.evaluate().due.map(clock => clock.dueText), ['2026-11-16', '2026-12-22', '2027-02-02']);
});

await test('a record is updated from another', () => {
    const ours = leeds.create('concern'), theirs = leeds.create('concern');
    ours.add('facts', {'record-keeper': 'social-worker'});
    theirs.add('neglect');
    const table = ours.updateFrom(theirs, 'sibling', {recordedBy: 'u-1', accept: ['e1']});
    assertEqual([table.get_text(0, 2), ours.revision], ['added', 2]);
    assertEqual(leeds.create('risk').updateFrom(leeds.create('meeting')).get_n_rows(), 0);
});

await test('the year and the report take records', () => {
    const record = makeIncident('2026-06-01');
    assertEqual(leeds.year([record]).answer('2026-12-22').includes(record.id), true);
    assertEqual(JSON.parse(leeds.report([record], {year: '2026-27'}).to_json()).year, '2026-27');
});

await test('a mapping in Windows-1252 and UTF-8', () => {
    const encode = text => new TextEncoder().encode(text);
    const mapping = encode(`safeguard-mapping: 1
source: bank
columns: {date: Date, description: Details, amount: Amount}
rules:
  - {when: {description: {contains: Zoë~s}}, then: {type: received, from: police}}
`).map(byte => byte === '~'.charCodeAt(0) ? 0xe9 : byte);
    const fund = leeds.create('fund');
    fund.import_extract(mapping, encode('Date,Details,Amount\n2026-04-03,Zoëés,138.00\n'));
    assertEqual(stored(fund).events.map(event => event.pence), [13800]);
});

done();

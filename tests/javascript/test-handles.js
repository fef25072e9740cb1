// SPDX-License-Identifier: LGPL-2.1-or-later
// A subject handle's error says to call 999 if any of its input reports danger.
import {test, done, assert, assertEqual} from './tap.js';
import {Safeguard} from './recording.js';

const DAY = '2026-09-07';
const {thresholds, reviews, escalation, journeys} = Safeguard.Area.open('leeds').find_policy(DAY);

function failureOf(call) {
    try {
        call();
    } catch (error) {
        return error;
    }
    throw new Error('the call did not fail');
}

function warns(call) {
    return failureOf(call).message.split('\n')[0].includes('999');
}

await test('danger after a mistake is reported', () => {
    assert(warns(() => Safeguard.Concern.new(thresholds, {present: ['local-code-17', 'overdose']})));
    assert(warns(() => Safeguard.Concern.new(thresholds, {absent: ['local-code-17'], facts: {'immediate-danger': true}})));
    assert(warns(() => Safeguard.Concern.new(thresholds, {present: 'immediate-danger'})));
    assert(warns(() => Safeguard.Incident.new(reviews, {facts: {'local-code-17': true, 'immediate-danger': true}})));
    assert(warns(() => Safeguard.Dispute.new(escalation, 'd', 'between-partners',
        {events: [['raised', 'last week'], ['immediate-risk', DAY]]})));
    assert(warns(() => Safeguard.Dispute.new(escalation, '', 'between-partners', {events: {'immediate-risk': DAY}})));
});

await test('an argument of the wrong type does not hide danger', () => {
    const concern = Safeguard.Concern.new(thresholds, {present: ['immediate-danger']});
    assert(warns(() => concern.set_number('age', 1.5)));
    assert(warns(() => thresholds.assess_at(concern, '31/31/2026')));
});

await test('the error keeps its code', () => {
    const error = failureOf(() => Safeguard.Concern.new(thresholds, {present: ['local-code-17', 'immediate-danger']}));
    assertEqual(error.nick, 'unknown-fact');
    assert(Safeguard.error_dup_danger(error) !== null);
});

await test('other mistakes give no alarm', () => {
    assert(!warns(() => Safeguard.Concern.new(thresholds, {present: ['local-code-17', 'neglect'], absent: ['immediate-danger']})));
    assert(!warns(() => Safeguard.Concern.new(thresholds, {facts: {'local-code-17': true, 'immediate-danger': false}})));
});

const {Concern, Event, Journey} = Safeguard;
const DANGER = 'immediate-danger';

// Each call fails in the same way with both values, but only the first reports danger.
function compare(urgent, quiet, calls) {
    for (const call of calls) {
        assert(warns(() => call(urgent)), `no advice from ${call}`);
        assert(!warns(() => call(quiet)), `a false alarm from ${call}`);
        const [first, second] = [urgent, quiet].map(value => failureOf(() => call(value)));
        assertEqual([first.name, first.code, first.nick].join(), [second.name, second.code, second.nick].join());
        assertEqual(first.message.split(first.message.split('\n')[0]).length, 2);
    }
}

await test('the facts in a rejected call are read', () => compare(DANGER, 'neglect', [
    fact => Safeguard.assess_contact('kent', [fact], null, '31/31/2026'),
    fact => thresholds.assess_facts([fact, null], null),
    fact => thresholds.assess_facts(fact, null),
    fact => Concern.new(thresholds).add_present([fact]),
    fact => Concern.new(thresholds).set_choice(fact, true),
    fact => Concern.new(thresholds, {present: [fact]}).add_note(null),
    fact => Concern.new(thresholds, {present: [fact]}).add_present(5),
    fact => Concern.new(thresholds, {present: [fact], event: {}}),
    fact => Concern.new(reviews, {present: [fact]}),
]));

await test('the type of a rejected event is read', () => compare('overdose', 'referral-received', [
    type => Concern.new(thresholds).append_event(type, null),
    type => Concern.new(thresholds, {events: (function* () {
        yield* [['local-step-4', DAY], [type, DAY]];
    })()}),
    type => Journey.new(journeys, '', {events: {[type]: DAY}}),
    type => Event.new(type, '31/31/2026'),
]));

await test('the fields of a rejected event are read', () => {
    const calls = [
        fields => Concern.new(thresholds, {events: [{at: DAY, ...fields}]}),
        fields => Concern.new(thresholds, {events: [['local-step-4', DAY], fields]}),
        ({type, ...fields}) => Concern.new(thresholds).append(Event.new_full(type, DAY, null, null, null, JSON.stringify(fields))),
    ];
    compare({type: 'note', text: 'He is unresponsive and not breathing'}, {type: 'note', text: 'He was late'}, calls);
    compare({type: 'facts', [DANGER]: true}, {type: 'facts', [DANGER]: false}, calls);
});

await test('danger that is denied or has ended gives no alarm', () => {
    assert(!warns(() => thresholds.assess_facts([null], [DANGER])));
    assert(!warns(() => thresholds.assess_facts({[DANGER]: false}, null)));
    assert(!warns(() => Concern.new(thresholds).add_absent([DANGER])));
    assert(!warns(() => Concern.new(thresholds).set_choice(DANGER, false)));
    assert(!warns(() => Journey.new(journeys, '', {events: {[DANGER]: DAY, 'immediate-danger-ended': '2026-09-08'}})));
});

done();

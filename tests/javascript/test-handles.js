// SPDX-License-Identifier: LGPL-2.1-or-later
// A constructor's error says to call 999 if any of its input reports danger.
import {test, done, assert, assertEqual} from './tap.js';
import {Safeguard} from './recording.js';

const DAY = '2026-09-07';
const {thresholds, reviews, escalation} = Safeguard.Area.open('leeds').find_policy(DAY);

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

done();

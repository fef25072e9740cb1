// SPDX-License-Identifier: LGPL-2.1-or-later
// What people write goes in as they mean it, or is refused in words that help.
import {test, done, assertEqual, assertThrows} from './tap.js';
import {Safeguard} from './recording.js';

const cheshire = Safeguard.Policy.load('cheshire-west-and-chester', '2019-10-01').governance;

await test('a member of an enumeration by its name', () => {
    for (const yes of ['yes', 'YES', Safeguard.Ballot.YES]) {
        const vote = Safeguard.Vote.new(cheshire, 'notify-serious-incident');
        for (const voter of cheshire.get_voters('notify-serious-incident'))
            vote.cast(voter, yes);
        assertEqual(cheshire.assess_vote(vote).outcome, Safeguard.VoteOutcome.CARRIED);
    }
    const vote = Safeguard.Vote.new(cheshire, 'notify-serious-incident');
    for (const other of ['aye', 17, null])
        assertThrows(() => vote.cast('police', other), /ballot must be one of yes, no, abstain, absent/);
});

await test('"no" is not true', () => {
    const meeting = Safeguard.Meeting.new(cheshire, 'executive', '2019-10-07');
    meeting.add_attendee('p1', 'substitute', 'police', null);
    assertThrows(() => meeting.set_authority('p1', 'no'), /equivalent must be true or false/);
    assertEqual(meeting.set_authority('p1', false), true);
});

await test('a day speaks for its end where a moment is wanted', () => {
    const record = Safeguard.Chronology.new({events: [
        {type: 'visit', at: '2019-10-07', recorded: '2019-10-08T09:00'}]});
    for (const [known, n] of [['2019-10-07', 0], ['2019-10-08', 1], ['2019-10-08T08:59', 0]])
        assertEqual(record.as_known(known).events.length, n, known);
});

await test('a day that there is none of is refused in our own words', () => {
    for (const day of ['2019-13-01', '2019-00-10', '2019-02-30', 'tomorrow'])
        assertThrows(() => Safeguard.Policy.load('stockport', day), /on must be a valid date in the form YYYY-MM-DD/);
});

await test('nothing that a record is filled with is lost', () => {
    const {thresholds} = Safeguard.Policy.load('stockport', '2019-10-01');
    const harm = new Map([['significant-harm', true]]);
    assertEqual(Safeguard.Concern.new(thresholds, {facts: harm}).get_fact('significant-harm'), 'present');
    assertThrows(() => Safeguard.Concern.new(thresholds, {presnt: ['significant-harm']}), /no option "presnt"/);
    for (const given of ['significant-harm', harm, {'significant-harm': true}])
        assertThrows(() => Safeguard.Concern.new(thresholds, {present: given}), /present must be a list of facts/);
    for (const given of ['significant-harm', ['significant-harm'], new Set(['significant-harm'])])
        assertThrows(() => Safeguard.Concern.new(thresholds, {facts: given}), /the value of each fact/);
});

await test('a fact that is not recorded is neither present nor absent', () => {
    const {thresholds} = Safeguard.Policy.load('stockport', '2019-10-01');
    const concern = Safeguard.Concern.new(thresholds, {facts: {neglect: null, abuse: false}});
    assertEqual([concern.get_fact('neglect'), concern.get_fact('abuse')], ['unknown', 'absent']);
    assertThrows(() => Safeguard.Concern.new(thresholds, {facts: {neglekt: null}}),
        error => error.nick === 'unknown-fact');
});

done();

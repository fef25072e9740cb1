// SPDX-License-Identifier: LGPL-2.1-or-later
// A child's journey, as a script follows it.
import GLib from 'gi://GLib';
import {test, done, assert, assertEqual} from './tap.js';
import {Safeguard} from './recording.js';

const journeys = Safeguard.Policy.load('england', '2026-01-05').get_journeys();

await test('where the case stands, and what is next', () => {
    const journey = Safeguard.Journey.new(journeys, 'c-1');
    assertEqual(journey.get_id(), 'c-1');
    assert(journeys.get_events().includes('became-looked-after'));
    journey.append_event('referral-received', '2026-01-05');
    journey.append_event('referral-decided', '2026-01-07');
    journey.append_event('strategy-discussion', '2026-01-08');
    const ruling = journeys.follow_at(journey, '2026-01-20T12:00');
    assertEqual(ruling.get_level(), 'section-47-enquiry');
    assertEqual(ruling.get_next().slice(1).map(clock => [clock.get_id(), clock.get_due_day()]),
        [['initial-conference', '2026-01-29'], ['assessment', '2026-03-09']]);
    assertEqual(ruling.get_late().map(clock => clock.get_id()), ['referral-decision']);
    const [level] = ruling.get_levels();
    assertEqual([level.get_id(), level.get_name(), level.get_strand(), level.get_n_days()],
        ['referral', 'Referral', null, 3]);
    const enquiry = ruling.get_episodes()[1];
    assertEqual([enquiry.get_strand(), enquiry.get_first_day(), enquiry.get_last_day(), enquiry.get_clocks().length],
        ['enquiry-1', '2026-01-08', null, 2]);
});

await test('what the record does not hold is not owed', () => {
    const journey = Safeguard.Journey.new(journeys, 'c-1');
    journey.append_event('referral-received', '2026-01-05');
    journey.set_held(['conferences'], null);
    assertEqual(journeys.follow(journey).get_next(), []);
});

await test('one child of a caseload', () => {
    const census = `${GLib.getenv('SAFEGUARD_SOURCE_ROOT')}/examples/files/census.xml`;
    const caseload = Safeguard.Caseload.read([census]);
    const journey = caseload.make_journey('C-07', journeys);
    const [next] = journeys.follow_at(journey, '2024-03-31T12:00').get_next();
    assertEqual(next.get_due_day(), '2024-02-06');
});

done();

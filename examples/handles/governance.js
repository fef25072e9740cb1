// SPDX-License-Identifier: LGPL-2.1-or-later
// Was the meeting quorate? Usage: gjs -m governance.js [AREA]
import Safeguard from 'gi://Safeguard?version=1';
import System from 'system';

const events = [
    {type: 'opened', at: '2026-08-03', body: 'executive'},
    {type: 'attended', person: 'p1', agency: 'police'},
];
let result;
try {
    const governance = new Safeguard.Governance(Safeguard.Area.open(ARGV[0] ?? 'kent'));
    result = governance.ask(events, '2026-08-04'); // for the current position, leave out the date
} catch (error) {
    printerr(error.message); // if an event reports danger, this first says to call 999
    System.exit(1);
}

print(result.summary.toText());
// The meeting is null until there is an `opened` event. `quorate` is a number, so use its id.
if (result.meeting)
    print(`Quorate: ${result.meeting.quorateId}`);

// SPDX-License-Identifier: LGPL-2.1-or-later
// A school disagrees with children's social care. Who acts next? Usage: gjs -m escalation.js [AREA]
import Safeguard from 'gi://Safeguard?version=1';
import System from 'system';

const events = [
    {type: 'raised', at: '2026-08-03', by: 'school', parties: ['school', 'local-authority']},
    {type: 'escalated', at: '2026-08-04'},
];
let result;
try {
    const escalation = new Safeguard.Escalation(Safeguard.Area.open(ARGV[0] ?? 'kent'));
    result = escalation.ask(events, '2026-08-04'); // for the current position, leave out the date
} catch (error) {
    printerr(error.message); // if an event reports danger, this first says to call 999
    System.exit(1);
}

print(result.summary.toText());
// The dispute is null if there are no events, and it has no stage once it has ended.
print(`Stage: ${result.dispute?.stage ?? 'none'}`);

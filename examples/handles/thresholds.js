// SPDX-License-Identifier: LGPL-2.1-or-later
// What help or protection does this child need? Usage: gjs -m thresholds.js [AREA]
import Safeguard from 'gi://Safeguard?version=1';
import System from 'system';

const events = [
    {type: 'facts', at: '2026-08-03', 'significant-harm': true},
    {type: 'referral-received', at: '2026-08-03'},
];
let result;
try {
    const thresholds = new Safeguard.Thresholds(Safeguard.Area.open(ARGV[0] ?? 'kent'));
    result = thresholds.ask(events, '2026-08-04'); // for the current position, leave out the date
} catch (error) {
    printerr(error.message); // if an event reports danger, this first says to call 999
    System.exit(1);
}

print(result.summary.toText());
// The level is often null, because few facts decide one.
print(`Duty: ${result.concern.duty?.id ?? 'not decided'}`);

// SPDX-License-Identifier: LGPL-2.1-or-later
// Must the incident be notified, and by when? Usage: gjs -m reviews.js [AREA]
import Safeguard from 'gi://Safeguard?version=1';
import System from 'system';

const events = [
    {type: 'authority-aware', at: '2026-08-03'},
    {type: 'facts', at: '2026-08-03', 'child-died': true, 'in-area': true,
        'abuse-or-neglect-known-or-suspected': true},
];
let result;
try {
    const reviews = new Safeguard.Reviews(Safeguard.Area.open(ARGV[0] ?? 'kent'));
    result = reviews.ask(events, '2026-08-04'); // for the current position, leave out the date
} catch (error) {
    printerr(error.message); // if an event reports danger, this first says to call 999
    System.exit(1);
}

print(result.summary.toText());
// This is null if no notification is owed. It has no date until the council is aware.
if (result.notification)
    print(`Notify by: ${result.notification.dueText ?? 'no date yet'}`);

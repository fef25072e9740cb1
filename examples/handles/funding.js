// SPDX-License-Identifier: LGPL-2.1-or-later
// How much is left in the pooled fund? Usage: gjs -m funding.js [AREA]
import Safeguard from 'gi://Safeguard?version=1';
import System from 'system';

const events = [
    {type: 'received', at: '2026-08-03', from: 'police', pounds: 13800},
    {type: 'spent', at: '2026-08-04', heading: 'training', pounds: 3800},
];
let result;
try {
    const funding = new Safeguard.Funding(Safeguard.Area.open(ARGV[0] ?? 'kent'));
    result = funding.ask(events, '2026-08-04'); // for the current position, leave out the date
} catch (error) {
    printerr(error.message); // if an event reports danger, this first says to call 999
    System.exit(1);
}

print(result.summary.toText());
if (result.fund?.hasBalance())
    print(`Balance: ${result.fund.balance} pence`);

// SPDX-License-Identifier: LGPL-2.1-or-later
// Pictures, as text that a page can hold.
import GLib from 'gi://GLib';
import {test, done, assert} from './tap.js';
import {Safeguard} from './recording.js';

const {escalation} = Safeguard.Policy.load('stockport', '2020-03-02');

await test('a ruling', () => {
    const dispute = Safeguard.Dispute.new(escalation, '<b>', 'between-partners', ['police', 'health'],
        {events: [{type: 'raised', at: '2020-03-02', by: 'police'}]});
    const picture = escalation.assess(dispute).to_svg();
    assert(picture.startsWith('<svg xmlns="http://www.w3.org/2000/svg"') && picture.endsWith('</svg>\n'));
    assert(!picture.includes('<b>') && picture.includes('CURRENT STAGE, since Mon 2 Mar 2020'));
});

await test('a caseload beside itself', () => {
    const census = `${GLib.getenv('SAFEGUARD_SOURCE_ROOT')}/examples/files/census.xml`;
    const caseload = Safeguard.Caseload.read([census]);
    assert(caseload.to_svg(caseload).includes(': 85.7 %, 6 of 7; previous year: 85.7 %, 6 of 7</title>'));
    assert(!caseload.to_svg(null).includes('previous year'));
});

await test('a diary', () => {
    assert(Safeguard.Diary.new().to_svg(null, null, null).includes('<title>0 due</title>'));
});

done();

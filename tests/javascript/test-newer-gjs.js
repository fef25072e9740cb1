// SPDX-License-Identifier: LGPL-2.1-or-later
// GJS from 1.85.2 on has another GIRepository, which a process has in one version only. Here that
// version is named before the library is loaded; where it is not installed, asking for it throws.
import {test, done, assertEqual, assertThrows} from './tap.js';

imports.gi.versions.GIRepository = '3.0';
const {Safeguard} = await import('./recording.js');

await test('the library reads like JavaScript', () => {
    const policy = Safeguard.Policy.load('stockport', '2019-10-07');
    assertEqual(policy.calendar.add('2019-12-20', 5), '2019-12-31');
    const concern = Safeguard.Concern.new(policy.thresholds, {present: ['neglect']});
    assertEqual(concern.get_fact('neglect'), 'present');
    assertThrows(() => policy.calendar.add('2019-12-20', 1.5), /n_days must be a whole number/);
});

done();

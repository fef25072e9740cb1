// SPDX-License-Identifier: LGPL-2.1-or-later
// What answers where an area has nothing in force.
import {test, done, assert, assertEqual} from './tap.js';
import {Safeguard} from './recording.js';


await test('the last edition answers on the rules of today', () => {
    const policy = Safeguard.Catalogue.new(null).get_policy_or_lapsed('Stockport', '2026-12-18');
    assertEqual(policy.edition, 'stockport-2019');
    assert(policy.lapsed !== null);
    assert(policy.notice.includes('31 Dec 2024'));
});

await test('an area without a pack is answered by the national rules', () => {
    const policy = Safeguard.Catalogue.new(null).get_policy_or_lapsed('Rutland', '2026-12-18');
    assertEqual(policy.area, 'england');
    assertEqual(policy.lapsed, null);
});

await test('the model is a suggestion', () => {
    const policy = Safeguard.Catalogue.new(null).get_policy_with_model('Rutland', '2026-12-18');
    const ruling = policy.thresholds.assess_facts(['additional-need'], []);
    const summary = ruling.get_summary();
    assertEqual(summary.get_basis(), Safeguard.Basis.GUIDANCE);
    assert(summary.get_rule() !== null);
    assertEqual(summary.get_row_names().filter(name => summary.get_row(name)).join(), 'level');
    assertEqual(ruling.level.citations[0].get_basis(), Safeguard.Basis.MODEL);
});

done();

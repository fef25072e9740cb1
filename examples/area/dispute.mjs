// SPDX-License-Identifier: LGPL-2.1-or-later
// An escalation: print its stage and the steps that can be recorded next.
import {Area} from 'libsafeguard';

/** @param {number} days */
const daysAgo = days => new Date(Date.now() - days * 24 * 60 * 60 * 1000).toISOString().slice(0, 10);

const dispute = (await Area.open('leeds')).create('dispute');
dispute.add('raised', {at: daysAgo(7), by: 'school', parties: ['school', 'local-authority']});
dispute.add('escalated', {by: 'school'});
const result = dispute.evaluate();
console.log([result.dispute?.stage, result.summary.toText(), ...result.nextSteps.map(step => step.name)].join('\n'));

// SPDX-License-Identifier: LGPL-2.1-or-later
// A meeting and a vote, under the local rules in ours.yaml.
import {Area} from 'libsafeguard';

const meeting = (await Area.open('leeds', {packs: ['ours.yaml']})).create('meeting');
meeting.add('opened', {body: 'executive'});
for (const [person, agency] of [['p1', 'local-authority'], ['p2', 'health'], ['p3', 'police']])
  meeting.add('attended', {person, agency});
meeting.add('vote', {'decision': 'budget', 'local-authority': 'no', 'health': 'yes', 'police': 'yes'});
const result = meeting.evaluate();
console.log(result.meeting?.quorateId, result.votes[0].outcomeId, ...result.votes[0].pivotal);

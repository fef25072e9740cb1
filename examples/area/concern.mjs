// SPDX-License-Identifier: LGPL-2.1-or-later
// A concern: add a note, check what it suggests, and print what to do.
import {Area} from 'libsafeguard';

const concern = (await Area.open('stockport')).create('concern');
const note = concern.add('note', {text: 'bruise on baby, mum says he fell'});
concern.add('note-reviewed', {note, 'unexplained-injury': 'confirmed', 'domestic-abuse': 'rejected'});
concern.add('facts', {'significant-harm': true, 'immediate-danger': false});
const result = concern.evaluate();
console.log([result.provisional, result.concern?.level?.name, result.summary.toText()].join('\n'));

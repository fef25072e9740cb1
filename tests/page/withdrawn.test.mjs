// SPDX-License-Identifier: LGPL-2.1-or-later
// Which ticks lose their step in the copy and the printout. This needs no browser.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {withdrawnFields} from '../../bindings/javascript/page/src/records/withdrawn.js';

const ENTRIES = [{id: 'e1', type: 'facts'}, {id: 'e2', type: 'note'}, {id: 'e3', type: 'note-reviewed', note: 'e2'}];
const STEPS = ['find-out@e1', 'tell-lead@e2', 'fgm-report@e3', 'tell-lead'];

function hiddenSteps(retracted, checklist = []) {
  const view = {
    record: {kind: 'concern', events: [...ENTRIES, {id: 'e4', type: 'retracted', corrects: retracted}]},
    events: ENTRIES.filter(({id}) => id !== retracted),
    evaluation: {checklist},
  };
  return STEPS.filter(step => withdrawnFields(view, {type: 'step-done', step}).includes('step'));
}

test('only a task that went with a withdrawn note is hidden', () => {
  assert.deepEqual(hiddenSteps('e1'), []);
  assert.deepEqual(hiddenSteps('e2'), ['tell-lead@e2', 'fgm-report@e3']);
  assert.deepEqual(hiddenSteps('e2', [{id: 'fgm-report@e3'}]), ['tell-lead@e2']);
});

// SPDX-License-Identifier: LGPL-2.1-or-later
// Corrects the area of a record.
import {areaQuestion, areaSettled} from '../area.js';
import {markOutOfDate} from '../busy.js';
import {button, details, element} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {makeField} from '../fields.js';
import {keepTyping} from '../typing.js';
import {Rejected} from './area-record.js';
import {reasonOf} from './step-form.js';

/**
 * @param {import('./types').RecordView} view
 * @param {string} [label]
 */
export function changeArea({tools, record, answers, update}, label) {
  const chosen = {area: record.area === 'england' ? '' : record.area};
  const field = makeField(areaQuestion(tools, null, label), chosen, (_, value) => {
    chosen.area = String(value);
  });
  const progress = element('div', {});

  async function move() {
    const problems = await areaSettled(field.node);
    if (problems.length > 0)
      return showErrors(problems);
    try {
      const moved = await record.movedTo(chosen.area || 'england');
      // An entry may name something that the other area does not have.
      await moved.evaluate();
      answers.area = chosen.area;
      return await update(moved, `The area is now ${moved.areaName}`);
    } catch (error) {
      if (!(error instanceof Rejected))
        throw error;
      return showErrors([{text: `This record cannot use that area’s rules. ${reasonOf(error, 'Start a new record for that area.')}`}]);
    }
  }

  return details('Change the area', keepTyping(answers, 'area', field.node), button('Use this area', () => {
    markOutOfDate(progress, true);
    move().finally(() => markOutOfDate(progress, false)).catch(tools.fail);
  }), progress);
}

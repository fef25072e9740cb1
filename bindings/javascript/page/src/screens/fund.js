// SPDX-License-Identifier: LGPL-2.1-or-later
import {nextStepsOf} from '../records/parts.js';

/** @type {import('../records/types').RecordScreen} */
export const fund = {
  title: 'See what is left in the budget',
  kind: 'fund',
  name: 'Fund',
  intro: ['Enter your partnership’s contributions and spending to see what is left.'],
  areaLabel: 'Which area is your partnership in?',
  first: view => view.formFor('received', {button: 'Continue'}),
  sections: view => ({beside: [nextStepsOf(view)]}),
};

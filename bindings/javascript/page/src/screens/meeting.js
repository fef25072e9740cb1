// SPDX-License-Identifier: LGPL-2.1-or-later
import {documentsOf, nextStepsOf} from '../records/parts.js';

/** @type {import('../records/types').RecordScreen} */
export const meeting = {
  title: 'Check a meeting and its votes',
  kind: 'meeting',
  name: 'Meeting',
  intro: ['Find out whether a meeting was quorate and whether each vote passed. Then save the minutes.'],
  areaLabel: 'Which area is your partnership in?',
  first: view => view.formFor('opened', {button: 'Continue'}),
  sections: view => ({beside: [nextStepsOf(view), documentsOf(view)]}),
};

// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {button, element} from './elements.js';
import {saveWorkbook} from './files.js';

/**
 * The button that saves the workbook of the command, and the place that says how far it is.
 * @param {() => Promise<any>} ask for the same files with their workbook; null if that came to nothing
 */
export function workbookSaver(ask) {
  const said = element('p', {class: 'govuk-body sg-screen', role: 'status'});
  let asked = 0;

  const save = async () => {
    const mine = ++asked;
    said.textContent = 'Preparing the workbook.';
    const answer = await ask();
    if (mine !== asked)
      return;
    if (!answer) {
      said.textContent = 'The workbook was not saved.';
      return;
    }
    saveWorkbook(`caseload-${answer.to}.xlsx`, answer.workbook);
    said.textContent = `The workbook contains information about children. Keep it secure and do not publish it.${
      answer.last_year_left_out ? ` Last year’s figures are not included: ${answer.last_year_left_out}` : ''}`;
  };
  return {button: button('Save the workbook', save), said};
}

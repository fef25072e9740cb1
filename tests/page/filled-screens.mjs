// SPDX-License-Identifier: LGPL-2.1-or-later
// How to fill in a screen, by its address.
import {leaveAndReturn, press, type} from './browser.mjs';

export const SCREENS = {
  '': async () => {},
  '#about': async () => {},
  '#accessibility': async () => {},
  '#year': async () => {},
  '#report': async () => {},
  '#concern/leeds': async page => {
    await type(page, '#q-known', 'She is neglected at home.\nShe is being bullied at school.\nShe has bruises that nobody can explain.');
    await page.check('#q-suggestion-neglect-q-no');
    await page.check('#q-suggestion-bullying-q-yes');
  },
  '#concern/york/public': page => type(page, '#q-known', 'She says she is going to the bridge tonight'),
  '#concern/salford': async page => {
    await type(page, '#q-known', 'he is being strangled right now');
    await leaveAndReturn(page);
  },
  '#concern': page => page.check('#q-fact-immediate-danger-q-yes'),
  '#due': async page => {
    await page.check('#q-event-q-strategy-discussion');
    await page.fill('#q-when', 'today');
    await page.getByRole('button', {name: 'Show the due dates'}).click();
    await page.locator('#answer').waitFor();
  },
  '#incident': async page => {
    await page.getByRole('button', {name: 'Continue'}).click();
    await page.fill('#q-at', '31/02/2026');
    await page.getByRole('button', {name: 'Show what to do'}).click();
    await page.locator('.govuk-error-message').getByText('“31/02/2026” is not a valid date. Enter a date like 24/12/2026.').waitFor();
  },
  '#disagreement/islington': async page => {
    await page.getByRole('button', {name: 'Continue'}).click();
    await page.fill('#q-at', '1 March 2027');
    await page.getByRole('button', {name: 'Show what happens next'}).click();
    await page.locator('.govuk-error-message').getByText('Monday 1 March 2027 is in the future. Check the date.').waitFor();
  },
  '#meeting/leeds': async page => {
    await press(page, 'Continue');
    await page.getByLabel('Which group met?').selectOption({label: 'The executive'});
    await page.getByLabel('When did it meet?').fill('1 December 2026');
    await press(page, 'Continue');
    await page.getByRole('checkbox').first().click();
  },
  '#fund/rutland': async page => {
    await press(page, 'Continue');
    await page.getByLabel('Money brought forward').waitFor();
  },
  '#rules': async () => {},
  '#who/salford': async page => {
    await page.check('#q-wanted-q-year');
    await page.locator('#answer').waitFor();
  },
  '#pack': async page => {
    await page.check('#q-title-q-not-stated');
    await page.fill('#q-first-day', 'April 2027');
    await page.getByRole('button', {name: 'Continue'}).click();
    await page.locator('#q-area-error').waitFor();
  },
  '#pack/york': async page => {
    await page.getByRole('button', {name: 'Levels of need'}).click();
    await page.fill('#q-levels', '1');
    await page.getByRole('button', {name: 'Level 1'}).click();
    await page.fill('#q-level-1-name', 'immediate danger');
    await page.getByRole('button', {name: 'Continue'}).click();
    await page.locator('#q-level-1-facts-error').waitFor();
    await page.getByRole('button', {name: 'This is quoted from the document'}).waitFor();
  },
  '#pack/leeds': async page => {
    await page.getByRole('button', {name: 'Check and use your rules'}).click();
    await page.getByRole('heading', {name: 'Your answers'}).waitFor();
  },
  '#caseload': async page => {
    await page.click('text=Try it with example data');
    await page.getByRole('heading', {name: /overdue on/}).waitFor();
  },
};

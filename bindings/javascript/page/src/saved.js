// SPDX-License-Identifier: LGPL-2.1-or-later
// The file in which somebody keeps a screen, to go on later.
import {upgradeAnswers} from './concern-answers.js';
import {fixedDay} from './days.js';
import {saveFile} from './record.js';

/** @typedef {import('./types').Answers} Answers */
/** @typedef {{screen: string, answers: Answers, headline: string | null}} Saved */

const FORMAT = 1;
// A file may hold what was typed for these, such as "today": that is said of the day on which it was saved.
const DAYS = /^(when|aware|notified|sent|raised|day-\d+)$/;

/**
 * @param {Saved} saved
 * @param {import('./types').Tools} tools
 */
export function save({screen, answers, headline}, tools) {
  const now = tools.now();
  saveFile(`${screen}-${now.slice(0, 10)}-${now.slice(11).replace(':', '')}.json`, JSON.stringify({
    'safeguard-page': FORMAT, version: tools.version, screen, saved: now, answers, record: null, headline,
  }, null, 2), 'application/json');
}

/** @param {unknown} value */
const isText = value => typeof value === 'string';

/** @param {unknown} answers */
const areAnswers = answers => typeof answers === 'object' && answers !== null && !Array.isArray(answers)
  && Object.values(answers).every(value => isText(value) || Array.isArray(value) && value.every(isText));

/**
 * What a file holds, or in words why it cannot be opened.
 * @param {string} name
 * @param {any} saved the file as JSON, or null
 * @param {string[]} screens
 * @param {import('./types').Tools} tools
 * @returns {Promise<Saved | string>}
 */
export async function readSaved(name, saved, screens, tools) {
  const format = saved?.['safeguard-page'];
  if (format > FORMAT || format === FORMAT && isText(saved.screen) && !screens.includes(saved.screen))
    return 'This file was saved by a newer version of this page. Ask whoever provided this page for the latest version.';
  if (!screens.includes(saved?.screen) || !areAnswers(saved.answers))
    return `“${name}” was not saved from this page. Choose a record that you saved here, which ends in .json.`;
  const hasDay = /^\d{4}-\d\d-\d\dT\d\d:\d\d$/.test(saved.saved) && !Number.isNaN(Date.parse(saved.saved));
  const answers = saved.screen === 'concern' ? upgradeAnswers(saved.answers, saved.record ?? {}) : saved.answers;
  return {
    screen: saved.screen,
    answers: Object.fromEntries(await Promise.all(Object.entries(answers).map(async ([id, value]) =>
      [id, hasDay && DAYS.test(id) ? await fixedDay(String(value), saved.saved, tools) : value]))),
    headline: isText(saved.headline) ? saved.headline : null,
  };
}

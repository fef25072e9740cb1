// SPDX-License-Identifier: LGPL-2.1-or-later

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const MONTHS = ['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September', 'October', 'November',
  'December'];

/**
 * The day or time of an answer, in words.
 * @param {string} iso
 * @param {'long' | 'short'} [length]
 */
export function dayInWords(iso, length = 'long') {
  const day = new Date(`${iso.slice(0, 10)}T00:00:00Z`);
  /** @param {string} name */
  const cut = name => length === 'long' ? name : name.slice(0, 3);
  const words = `${cut(DAYS[day.getUTCDay()])} ${day.getUTCDate()} ${cut(MONTHS[day.getUTCMonth()])} ${day.getUTCFullYear()}`;
  const time = iso.slice(11, 16);
  return time === '' || iso.slice(11, 19) === '23:59:59' ? words : `${words} at ${time}`;
}

/**
 * Returns a date or time as people type it, such as 24/12/2026 14:30.
 * @param {string} iso
 */
export const typedDay = iso => iso.slice(0, 16).replace(/^(\d{4})-(\d\d)-(\d\d)T?/, '$3/$2/$1 ').trim();

/**
 * London's day and time, whatever the clock of this computer is set to.
 * @param {Date} moment
 */
export function londonTime(moment) {
  return new Intl.DateTimeFormat('sv-SE', {
    timeZone: 'Europe/London', dateStyle: 'short', timeStyle: 'short',
  }).format(moment).replace(' ', 'T');
}

/** @typedef {Pick<import('./types').Tools, 'ask'>} Library */

/**
 * Asks the library for the date that a text means.
 * @param {string} text
 * @param {string | undefined} today without it, a relative date such as "yesterday" is an error
 * @param {Library} library
 * @param {boolean} [mayBeFuture] otherwise a weekday is the last one
 * @returns {Promise<{at: string | null, code?: string}>}
 */
async function askDate(text, today, library, mayBeFuture = false) {
  /** @param {string} at */
  const ask = at => library.ask({verb: 'assess', policy: 'england', today, at, input: {}});
  let read = await ask(text);
  if (today && !mayBeFuture && read.at?.slice(0, 10) > today.slice(0, 10)) {
    const last = await ask(`last ${text}`);
    read = last.error ? read : last;
  }
  if (typeof read.at !== 'string')
    return {at: null, code: read.error?.code};
  return {at: read.at.slice(0, read.at.slice(11, 19) === '23:59:59' ? 10 : 16)};
}

/**
 * Replaces a relative date with one that means the same tomorrow. Any other text is returned as it is.
 * @param {string} text
 * @param {string} now
 * @param {Library} library
 */
export async function fixedDay(text, now, library) {
  const typed = text.trim();
  const isRelative = typed !== '' && (await askDate(typed, undefined, library)).at === null;
  const at = isRelative ? (await askDate(typed, now, library)).at : null;
  return at ? typedDay(at) : text;
}

/**
 * The day that somebody answered. Once it is read it stays that day: past midnight, and in a file that is opened weeks later.
 * @param {import('./types').Answers} answers
 * @param {string} id
 * @param {import('./types').Tools} tools
 */
export async function answeredDay(answers, id, tools) {
  const typed = answers[id];
  const now = tools.now();
  const day = await readDay(typed, {...tools, now: () => now});
  const fixed = day.at ? await fixedDay(String(typed), now, tools) : null;
  if (fixed && answers[id] === typed)
    Object.assign(answers, {[id]: fixed});
  return day;
}

/**
 * Reads a date as people type it.
 * @param {string | string[] | undefined} typed
 * @param {import('./types').Tools} tools
 * @param {boolean} [mayBeFuture]
 * @returns {Promise<{at: string | null, note: string | null, error: string | null}>}
 */
export async function readDay(typed, tools, mayBeFuture = false) {
  const text = String(typed ?? '').trim();
  if (text === '')
    return {at: null, note: null, error: null};
  const now = tools.now();
  const {at, code} = await askDate(text, now, tools, mayBeFuture);
  if (code === 'impossible-time' && /(^|\D)\d[:.]\d\d$/.test(text))
    return {at: null, note: null, error: `Include am or pm in the time. Enter “${text} am” or “${text} pm”`};
  if (code === 'no-edition')
    return {at: null, note: null, error: `“${text}” is earlier than any rules that this page includes. Check the year.`};
  if (at === null)
    return {at: null, note: null, error: `“${text}” is not a valid date. Enter a date like 24/12/2026.`};
  if (!mayBeFuture && at > now.slice(0, at.length))
    return {at: null, note: null, error: `${dayInWords(at)} is in the future. Check the date.`};
  return {at, note: dayInWords(at), error: null};
}

/**
 * Version 1.2 left out a step that was dated before the previous one, so its files are read in the same way.
 * @param {string | null} at
 * @param {string | null} earlier
 */
export function notBefore(at, earlier) {
  const length = Math.min(at?.length ?? 0, earlier?.length ?? 0);
  return at && earlier && at.slice(0, length) < earlier.slice(0, length) ? null : at;
}

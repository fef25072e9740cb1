// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */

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
 * London's day and time, whatever the clock of this computer is set to.
 * @param {Date} moment
 */
export function londonTime(moment) {
  return new Intl.DateTimeFormat('sv-SE', {
    timeZone: 'Europe/London', dateStyle: 'short', timeStyle: 'short',
  }).format(moment).replace(' ', 'T');
}

const DAY = 86400000;
const TIME = /(?:[ ,]+(?:at )?(\d{1,2}[:.]\d\d ?(?:am|pm)?|\d{1,2} ?(?:am|pm)))?$/i.source;
const WITHOUT_YEAR = new RegExp(`^(\\d{1,2})(?:/(\\d{1,2})|(?:st|nd|rd|th)? ?([a-z]{3,9}))${TIME}`, 'i');
const WEEKDAY = new RegExp(`^(?:on )?([a-z]{6,9})${TIME}`, 'i');

/** @param {number} moment */
const isoOf = moment => new Date(moment).toISOString().slice(0, 10);

/**
 * A day that is only known beside today, with its year: "yesterday", "Tuesday", which is the last one, and "24/12" or
 * "24 Dec", which is the nearest one, so that a day to come is not taken for one of last year. Other texts stay.
 * @param {string} text
 * @param {string} now
 */
function besideToday(text, now) {
  const today = now.slice(0, 10);
  const noon = Date.parse(`${today}T12:00:00Z`);
  const weekday = WEEKDAY.exec(text);
  const named = DAYS.findIndex(name => name.toLowerCase() === weekday?.[1].toLowerCase());
  if (weekday && named >= 0)
    return `${isoOf(noon - (new Date(noon).getUTCDay() - named + 7) % 7 * DAY)} ${weekday[2] ?? ''}`.trim();
  const yearless = WITHOUT_YEAR.exec(text);
  const month = yearless?.[2] ? Number(yearless[2])
    : 1 + MONTHS.findIndex(name => yearless?.[3] && name.toLowerCase().startsWith(yearless[3].toLowerCase()));
  if (yearless && month > 0) {
    const monthAndDay = [month, yearless[1]].map(part => String(part).padStart(2, '0')).join('-');
    const year = Number(today.slice(0, 4));
    /** @param {number} one */
    const away = one => Math.abs(Date.parse(`${one}-${monthAndDay}T12:00:00Z`) - noon);
    const nearest = [year, year - 1, year + 1].reduce((best, one) => away(one) < away(best) ? one : best);
    return `${nearest}-${monthAndDay} ${yearless[4] ?? ''}`.trim();
  }
  return text.replace(/^now$/i, now).replace(/^today\b/i, today).replace(/^yesterday\b/i, isoOf(noon - DAY))
    .replace(/^(\d{4}-\d\d-\d\d)[ ,]+(?:at )?/, '$1 ');
}

/**
 * A day in words that mean the same tomorrow.
 * @param {string} text
 * @param {string} now
 */
export function fixedDay(text, now) {
  const fixed = besideToday(text.trim(), now);
  return fixed === text.trim() ? text : fixed.replace(/^(\d{4})-(\d\d)-(\d\d)[T ]?/, '$3/$2/$1 ').trim();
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
  if (day.at && answers[id] === typed)
    Object.assign(answers, {[id]: fixedDay(String(typed), now)});
  return day;
}

/**
 * A day as people type it. The library reads it; what is said beside today is only known here.
 * @param {string | string[] | undefined} typed
 * @param {import('./types').Tools} tools
 * @returns {Promise<{at: string | null, note: string | null, error: string | null}>}
 */
export async function readDay(typed, tools) {
  const text = String(typed ?? '').trim();
  if (text === '')
    return {at: null, note: null, error: null};
  const now = tools.now();
  const read = await tools.ask({verb: 'assess', policy: 'england', at: besideToday(text, now), input: {}});
  if (read.error?.code === 'impossible-time' && /(^|\D)\d[:.]\d\d$/.test(text))
    return {at: null, note: null, error: `Was that in the night or in the afternoon? Write “${text} am” or “${text} pm”`};
  if (typeof read.at !== 'string')
    return {at: null, note: null, error: `We cannot read “${text}”. Write the day like this: 24/12/2026`};
  const wholeDay = read.at.slice(11, 19) === '23:59:59';
  const at = wholeDay ? read.at.slice(0, 10) : read.at.slice(0, 16);
  if (at > now.slice(0, at.length))
    return {at: null, note: null, error: `${dayInWords(read.at)} has not come yet. Check the day.`};
  return {at, note: dayInWords(read.at), error: null};
}

/**
 * A day that cannot be before another; if it is, it does not count until somebody has put it right.
 * @param {Awaited<ReturnType<typeof readDay>>} day
 * @param {string | null} earlier
 * @param {string} what happened on the earlier day
 * @returns {Awaited<ReturnType<typeof readDay>>}
 */
export function notBefore(day, earlier, what) {
  const length = Math.min(day.at?.length ?? 0, earlier?.length ?? 0);
  return day.at && earlier && day.at.slice(0, length) < earlier.slice(0, length)
    ? {at: null, note: null, error: `${dayInWords(day.at)} is before ${what}: ${dayInWords(earlier)}. Check the day.`} : day;
}

// SPDX-License-Identifier: LGPL-2.1-or-later

/**
 * What is said of a copy whose rules were read long ago.
 * @param {string} rules the day up to which they were read, as in 2026-12-24
 * @param {string} today
 * @returns {{months: number, says: string | null}}
 */
export function ageOf(rules, today) {
  const [year, month] = rules.split('-').map(Number);
  const [thisYear, thisMonth] = today.split('-').map(Number);
  const months = 12 * (thisYear - year) + thisMonth - month;
  const named = new Date(Date.UTC(year, month - 1, 1)).toLocaleDateString('en-GB', {timeZone: 'UTC', month: 'long', year: 'numeric'});
  return {months, says: months > 6
    ? `This copy of the page is from ${named}. The rules may have changed since then. Ask whoever provided it for the latest version.` : null};
}

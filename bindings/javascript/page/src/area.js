// SPDX-License-Identifier: LGPL-2.1-or-later
// The question that chooses a council, and the library's search behind it.

export {areaSettled} from './area-field.js';

/** @typedef {Pick<import('./types').Tools, 'ask'>} Asker */

/**
 * Returns every council, in alphabetical order.
 * @param {Asker} tools
 * @returns {Promise<import('./types').Option[]>}
 */
export async function listAreas(tools) {
  /** @type {{councils: {id: string, name: string}[]}} */
  const {councils} = await tools.ask({verb: 'places'});
  return councils.map(({id, name}) => ({value: id, label: name}));
}

/**
 * @param {Asker} tools
 * @param {string} query
 * @returns {Promise<import('./types').PlaceSearch>}
 */
async function searchPlaces(tools, query) {
  const {error, status, match, suggestions, summary} = await tools.ask({verb: 'places', query});
  return error ? {status: 'not-found', match: null, suggestions: [], says: error.message}
    : {status, match, suggestions, says: summary.headline};
}

/**
 * Returns the id of the council that a link names, as in #concern/watford. Returns '' unless exactly one council fits.
 * @param {import('./types').Tools} tools
 * @param {string} name
 */
export async function areaInLink(tools, name) {
  if (tools.areas.some(({value}) => value === name))
    return name;
  const query = new URLSearchParams(`name=${name.replaceAll('&', '%26')}`).get('name') ?? '';
  return (await searchPlaces(tools, query)).match?.council ?? '';
}

/**
 * Returns the question for makeField(). Its answer is a council's id, or '' for the national rules.
 * @param {import('./types').Tools} tools
 * @param {string | null} [note]
 * @param {string} [ask]
 * @returns {import('./types').Question}
 */
export function areaQuestion(tools, note = null, ask = 'Which council’s area does the child live in?') {
  return {id: 'area', kind: 'area', ask, note, options: tools.areas, search: query => searchPlaces(tools, query),
    hint: 'Start typing a council, district or town. Leave this blank to use the national rules.'};
}

// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// The five subject handles. Each answer comes from a record.
const {importEvents, Area} = require('./area.cjs');
const {typeOf} = require('./door.cjs');

/** @param {any} events one event, or anything that iterates over them */
function listEvents(events) {
  if (events === undefined || events === null)
    return [];
  const isOne = typeof events !== 'object' || ['Map', 'FormData', 'URLSearchParams'].includes(typeOf(events));
  return isOne || !(Symbol.iterator in events) ? [events] : [...events];
}

/**
 * @param {string} subject
 * @param {string} usualKind its kind of record. Only governance has others
 */
const makeSubject = (subject, usualKind) => class {
  #area;

  /** @param {InstanceType<typeof Area>} area */
  constructor(area) {
    if (!(area instanceof Area))
      throw new TypeError('a handle needs an area, from await Area.open()');
    this.#area = area;
  }

  get area() {
    return this.#area;
  }

  /**
   * @param {unknown} [events]
   * @param {unknown} [at]
   * @param {string | null} [kind]
   */
  ask(events, at, kind) {
    const chosen = this.#choose(kind);
    return importEvents(this.#area, chosen, listEvents(events), chosen, {subject, at: at ?? undefined}).evaluate(at);
  }

  /**
   * @param {unknown} [events]
   * @param {string | null} [id]
   * @param {string | null} [kind]
   */
  start(events, id, kind) {
    return importEvents(this.#area, this.#choose(kind), listEvents(events), id, {subject});
  }

  /** @param {string | null} [kind] */
  #choose(kind) {
    return subject === 'governance' ? kind ?? usualKind : usualKind;
  }
};

class Thresholds extends makeSubject('thresholds', 'concern') {}
class Governance extends makeSubject('governance', 'meeting') {}
class Reviews extends makeSubject('reviews', 'incident') {}
class Escalation extends makeSubject('escalation', 'dispute') {}
class Funding extends makeSubject('funding', 'fund') {}

module.exports = {Thresholds, Governance, Reviews, Escalation, Funding};

// SPDX-License-Identifier: LGPL-2.1-or-later
// Another program can store an agency under an alias, such as "ccg". No form offers that, so the library is asked for its name.

/** @typedef {import('./types').Property} Property */

const ACTOR_FIELDS = ['by', 'parties'];
const ID = /^[a-z0-9]+(-[a-z0-9]+)*$/;

/** @param {Property | undefined} property */
const choicesOf = property => property?.oneOf ?? property?.items?.oneOf;

/**
 * Sets `otherChoices` in each field that asks for an agency. A value that the library does not know exactly stays as it was entered.
 * @param {Record<string, import('./types').Schema>} schemas
 * @param {import('./types').StoredEvent[]} events
 * @param {(id: string) => Promise<{who?: {id: string, name: string}}>} lookUp
 */
export async function addActorNames(schemas, events, lookUp) {
  const unlisted = new Set(events.flatMap(event => ACTOR_FIELDS.flatMap(name => {
    const choices = choicesOf(schemas[event.type]?.properties[name]);
    return [event[name] ?? []].flat().filter(value => ID.test(value) && choices?.every(choice => choice.enum[0] !== value));
  })));
  const found = await Promise.all([...unlisted].map(async id => {
    const {who} = await lookUp(id);
    return who && who.id === id ? [{enum: /** @type {[string]} */ ([id]), title: who.name}] : [];
  }));
  for (const property of Object.values(schemas).flatMap(({properties}) => ACTOR_FIELDS.map(name => properties[name]))) {
    if (choicesOf(property))
      property.otherChoices = found.flat();
  }
}

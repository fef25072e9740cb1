// SPDX-License-Identifier: LGPL-2.1-or-later

/**
 * An element with its attributes, listeners and children. Texts become text nodes: nothing that somebody typed is markup.
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {Record<string, string | number | boolean | null | undefined | ((event: any) => void)>} attributes
 * @param {...(Node | string | null | undefined)} children
 * @returns {HTMLElementTagNameMap[T]}
 */
export function element(tag, attributes, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function')
      made.addEventListener(name, value);
    else if (value === true)
      made.setAttribute(name, '');
    else if (value !== false && value !== null && value !== undefined)
      made.setAttribute(name, String(value));
  }
  made.append(...children.filter(child => child !== null && child !== undefined).map(child => child ?? ''));
  return made;
}

/** @param {string} id of an element that page.html always has */
export const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @param {string} text
 * @param {string} [extra]
 */
export function paragraph(text, extra = '') {
  return element('p', {class: `govuk-body ${extra}`.trim()}, text);
}

/**
 * @param {string} label
 * @param {() => void} press
 * @param {boolean} [first]
 */
export function button(label, press, first = false) {
  return element('button',
    {type: 'button', class: first ? 'govuk-button' : 'govuk-button govuk-button--secondary', click: press}, label);
}

/**
 * @param {string} label
 * @param {...(Node | string)} inside
 */
export function details(label, ...inside) {
  return element('details', {class: 'govuk-details govuk-!-margin-bottom-4'},
    element('summary', {class: 'govuk-details__summary'},
      element('span', {class: 'govuk-details__summary-text'}, label)),
    element('div', {class: 'govuk-details__text'}, ...inside));
}

/**
 * Makes the children of a place those of a list: what is there already stays as it is, with the focus in it.
 * What is gone leaves, unless somebody is in it.
 * @template T
 * @param {HTMLElement} place
 * @param {Map<string, {node: HTMLElement, show(item: T): void}>} known
 * @param {T[]} items
 * @param {(item: T) => string} keyOf
 * @param {(item: T) => {node: HTMLElement, show(item: T): void}} make
 */
export function keepInPlace(place, known, items, keyOf, make) {
  const wanted = new Set(items.map(keyOf));
  for (const [key, {node}] of known) {
    if (!wanted.has(key) && !node.contains(document.activeElement)) {
      node.remove();
      known.delete(key);
    }
  }
  /** @type {HTMLElement | null} */
  let before = null;
  for (const item of items) {
    const key = keyOf(item);
    const there = known.get(key) ?? make(item);
    if (!known.has(key)) {
      known.set(key, there);
      if (before === null)
        place.prepend(there.node);
      else
        before.after(there.node);
    }
    there.show(item);
    before = there.node;
  }
}

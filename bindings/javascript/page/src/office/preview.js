// SPDX-License-Identifier: LGPL-2.1-or-later
// Shows the library's web page of the report inside this page. Only known elements are rebuilt, so it cannot bring scripts or styles.
import {element} from '../elements.js';
import {region} from '../long-table.js';
import {jumpLink} from './parts.js';

const SVG = 'http://www.w3.org/2000/svg';
const PREFIX = 'preview-';
// The preview comes under a second-level heading.
const HEADINGS = {h1: 'h3', h2: 'h4', h3: 'h5', h4: 'h6'};
const COPIED = new Set(['p', 'ul', 'ol', 'li', 'br', 'hr', 'strong', 'em', 'mark', 'table', 'caption', 'thead', 'tbody', 'tr', 'th', 'td']);

/** @param {Element} source is the bar of a chart, or the picture that contains it */
function copyShape(source) {
  const shape = document.createElementNS(SVG, source.localName);
  for (const name of ['x', 'y', 'width', 'height', 'fill', 'stroke'].filter(one => source.hasAttribute(one)))
    shape.setAttribute(name, source.getAttribute(name) ?? '');
  shape.append(...[...source.children].filter(child => child.localName === 'rect').map(copyShape));
  return shape;
}

/**
 * @param {string} html
 * @returns {HTMLElement}
 */
export function preview(html) {
  let tables = 0;

  /** @param {Node} source @returns {(Node | string)[]} */
  function copy(source) {
    if (!(source instanceof Element))
      return source.nodeType === Node.TEXT_NODE ? [source.textContent ?? ''] : [];
    const tag = source.localName;
    if (tag === 'svg')
      return [copyShape(source)];
    if (tag === 'a' && source.getAttribute('href')?.startsWith('#'))
      return [jumpLink(source.textContent ?? '', PREFIX + source.getAttribute('href')?.slice(1))];
    if (tag === 'footer' || tag === 'script' || tag === 'style')
      return [];
    const children = [...source.childNodes].flatMap(copy);
    const heading = HEADINGS[/** @type {keyof typeof HEADINGS} */ (tag)];
    if (heading)
      return [element(/** @type {'h3'} */ (heading), {id: source.id ? PREFIX + source.id : null, tabindex: -1}, ...children)];
    if (!COPIED.has(tag))
      return children;
    const made = element(/** @type {'p'} */ (tag), {class: source.getAttribute('class'), scope: source.getAttribute('scope'),
      'aria-hidden': source.getAttribute('aria-hidden')}, ...children);
    const caption = tag === 'table' ? made.querySelector('caption') : null;
    if (caption === null)
      return [made];
    caption.id = `${PREFIX}table-${++tables}`;
    const box = region(caption.id, made);
    // Dozens of regions would crowd the list of landmarks.
    box.setAttribute('role', 'group');
    return [box];
  }

  return element('div', {class: 'sg-preview govuk-body'}, ...copy(new DOMParser().parseFromString(html, 'text/html').body));
}

// SPDX-License-Identifier: LGPL-2.1-or-later
// The list of errors at the top of a screen.
import {byId, element} from './elements.js';

/** @typedef {{text: string, field?: string | null}} Problem `field` is the id of the element that has the error */

/**
 * The errors that fields found by themselves.
 * @type {Map<HTMLElement, string>}
 */
const fieldErrors = new Map();
/** @type {Problem[]} */
let screenErrors = [];
// An error goes when its field does.
const removals = new MutationObserver(() => {
  for (const field of [...fieldErrors.keys()].filter(one => !one.isConnected))
    setFieldError(field, null);
});

/** @param {string} id */
function goToField(id) {
  const field = document.getElementById(id) ?? document.querySelector(`[name="${CSS.escape(id)}"]`);
  for (let box = field?.closest('details'); box; box = box.parentElement?.closest('details'))
    box.open = true;
  if (field instanceof HTMLElement) {
    field.closest('.govuk-form-group')?.scrollIntoView();
    field.focus();
  }
}

/** @param {Problem} problem */
const item = ({text, field}) => element('li', {}, field ? element('a', {href: `#${field}`, click: event => {
  event.preventDefault();
  goToField(field);
}}, text) : text);

/**
 * Replaces the errors at the top of the screen, apart from those of setFieldError(). An empty list removes them.
 * @param {Problem[]} errors
 * @param {{focus?: boolean}} [options] give the focus only after a button was pressed, never while somebody types
 */
export function showErrors(errors, options = {}) {
  const {focus = true} = options;
  const own = [...fieldErrors].map(([field, text]) => ({text, field: field.id}));
  const problems = [...own, ...errors.filter(error => !own.some(({field}) => field === error.field))];
  screenErrors = errors;
  const place = byId('errors');
  const shown = JSON.stringify(problems);
  if (place.dataset.shown !== shown) {
    place.dataset.shown = shown;
    place.replaceChildren(problems.length === 0 ? '' : element('div', {class: 'govuk-error-summary', tabindex: -1},
      element('div', {role: 'alert'},
        element('h2', {class: 'govuk-error-summary__title'}, 'There is a problem'),
        element('ul', {class: 'govuk-list govuk-error-summary__list'}, ...problems.map(item)))));
  }
  document.title = `${problems.length > 0 ? 'Error: ' : ''}${document.title.replace(/^Error: /, '')}`;
  if (focus && place.firstElementChild instanceof HTMLElement)
    place.firstElementChild.focus();
}

/**
 * Lists an error that a field found by itself, until it is cleared or the field leaves the screen.
 * @param {HTMLElement} field
 * @param {string | null} text
 */
export function setFieldError(field, text) {
  if ((fieldErrors.get(field) ?? null) === text)
    return;
  if (text === null)
    fieldErrors.delete(field);
  else
    fieldErrors.set(field, text);
  removals.disconnect();
  if (fieldErrors.size > 0)
    removals.observe(document.body, {childList: true, subtree: true});
  showErrors(screenErrors.filter(error => error.field !== field.id), {focus: false});
}

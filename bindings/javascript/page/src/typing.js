// SPDX-License-Identifier: LGPL-2.1-or-later
// Protects what people enter. A form that is drawn again gets its typing back, and nothing is deleted without a question.
//
// Typing has an owner, such as the answers about one case, and a name within that owner.
// * A form that waits for its button goes inside keepTyping().
// * A screen that stores each answer at once calls markUnsaved().
// * Anything that would delete either kind asks mayDiscard() first.

/** @typedef {string | object} Name */
/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */
/** @typedef {{form: KeptForm | null, isSaved: boolean}} Typing `form` is null if the owner has stored the answers */

/** The name for changes that an owner has stored, but that are not in a file yet. */
export const CHANGES = 'changes';

const QUESTION = 'You have not saved what you entered. Are you sure you want to delete it?';
const TEXT_BOX = 'textarea, input[type=text]';

/** @type {WeakMap<object, Map<Name, Typing>>} */
const owners = new WeakMap();

/** @param {object} owner */
function typingOf(owner) {
  const typing = owners.get(owner) ?? new Map();
  owners.set(owner, typing);
  return /** @type {Map<Name, Typing>} */ (typing);
}

/** @param {Field} field @returns {field is HTMLInputElement} */
const isTickable = field => field.matches('[type=radio], [type=checkbox]');

/** @param {Field} field */
const valueOf = field => isTickable(field) ? String(field.checked) : field.value.trim();

/**
 * A field's id can depend on its position, so it is known by its words.
 * @param {Field} field
 * @param {HTMLElement} form
 */
const wordsOf = (field, form) => [field.closest('fieldset')?.querySelector('legend'), form.querySelector(`label[for="${field.id}"]`)]
  .map(node => node?.textContent).join('\n');

/**
 * Enters one field's answer in another, as a person would.
 * @param {Field} from
 * @param {Field} to
 */
function enterAgain(from, to) {
  if (from instanceof HTMLInputElement && to instanceof HTMLInputElement && from.files)
    to.files = from.files;
  else if (isTickable(from) && isTickable(to))
    to.checked = from.checked;
  else
    to.value = from.value;
  if ('selectionStart' in from && 'selectionStart' in to && to.matches(TEXT_BOX))
    to.setSelectionRange(from.selectionStart, from.selectionEnd);
  for (let folded = to.closest('details'); folded; folded = folded.parentElement?.closest('details') ?? null)
    folded.open = true;
  for (const type of ['input', 'change', 'blur'])
    to.dispatchEvent(new Event(type, {bubbles: type !== 'blur'}));
}

/** A form can be made long before it is shown, so it takes the earlier typing only when it joins the page. */
class KeptForm extends HTMLElement {
  #typing;
  #name;
  #fields;

  /** @param {Map<Name, Typing>} typing @param {Name} name @param {Node} form */
  constructor(typing, name, form) {
    super();
    this.#typing = typing;
    this.#name = name;
    this.append(form);
    const fields = /** @type {NodeListOf<Field>} */ (this.querySelectorAll('input, textarea, select'));
    this.#fields = [...fields].map(field => ({field, words: wordsOf(field, this), first: valueOf(field)}));
    this.addEventListener('input', () => typing.set(name, {form: this, isSaved: false}));
  }

  /** The fields that somebody has changed. */
  get changed() {
    return this.#fields.filter(({field, first}) => valueOf(field) !== first);
  }

  connectedCallback() {
    const earlier = this.#typing.get(this.#name);
    if (!earlier?.form || earlier.form === this)
      return;
    // Selecting one radio button clears the others.
    for (const {field, words} of earlier.form.changed.filter(one => !one.field.matches('[type=radio]:not(:checked)'))) {
      const same = this.#fields.find(one => one.words === words)?.field;
      if (same && valueOf(same) !== valueOf(field))
        enterAgain(field, same);
    }
    this.#typing.set(this.#name, {form: this, isSaved: earlier.isSaved});
  }
}
customElements.define('sg-kept-form', KeptForm);

/**
 * Returns a node that shows a form. It starts with whatever was typed in the last form with the same owner and name.
 * @param {object} owner
 * @param {Name} name
 * @param {Node} form
 * @returns {HTMLElement}
 */
export const keepTyping = (owner, name, form) => new KeptForm(typingOf(owner), name, form);

/** A box reports its text after a pause. This makes the box with the focus report it now. */
export function finishTyping() {
  if (document.activeElement?.matches(TEXT_BOX))
    document.activeElement.dispatchEvent(new Event('change'));
}

/**
 * Returns the text in an owner's forms, which may report danger.
 * @param {object} owner
 */
export const typedText = owner => [...typingOf(owner).values()].flatMap(({form}) => form?.changed ?? [])
  .filter(({field}) => field.matches(TEXT_BOX)).map(({field}) => field.value);

/** @param {object} owner @param {Name} [name] */
export function markUnsaved(owner, name = CHANGES) {
  typingOf(owner).set(name, {form: null, isSaved: false});
}

/**
 * Stops asking about typing, because it is now in a file. A form still keeps it.
 * @param {object} owner
 * @param {Name} [name]
 */
export function markSaved(owner, name = CHANGES) {
  Object.assign(typingOf(owner).get(name) ?? {}, {isSaved: true});
}

/**
 * @param {object} owner
 * @param {Name[]} [names] the default is all of the owner's typing
 */
export const isUnsaved = (owner, names = [...typingOf(owner).keys()]) => names.map(name => typingOf(owner).get(name))
  .some(typing => typing && !typing.isSaved && typing.form?.changed.length !== 0);

/**
 * Forgets typing that has been used, or that somebody has agreed to delete.
 * @param {object} owner
 * @param {Name[]} [names] the default is all of the owner's typing
 */
export function discard(owner, names = [...typingOf(owner).keys()]) {
  for (const name of names)
    typingOf(owner).delete(name);
}

/**
 * Returns whether typing may be deleted. Asks first if any of it would be lost.
 * @param {object} owner
 * @param {Name[]} [names] the default is all of the owner's typing
 * @param {string} [question]
 */
export function mayDiscard(owner, names, question = QUESTION) {
  finishTyping();
  return !isUnsaved(owner, names) || confirm(question);
}

/**
 * Makes the browser ask before it reloads or closes a tab with anything unsaved.
 * @param {() => object[]} listOwners
 */
export function askBeforeUnloading(listOwners) {
  addEventListener('beforeunload', event => {
    finishTyping();
    if (listOwners().some(owner => isUnsaved(owner)))
      event.preventDefault();
  });
}

// SPDX-License-Identifier: LGPL-2.1-or-later
// The browser's history and the Back link. The history has only the names of screens, never an answer.

/** @typedef {{previous: string | null, isForm: boolean, isAnswer?: boolean}} Entry `previous` is null if the app was opened here */
/** @typedef {{left(): boolean, returned(): void}} AnswerHandlers */

let current = '';
/** @type {(() => void) | null} */
let onFormClosed = null;
/** @type {AnswerHandlers | null} */
let answer = null;
let isOnAnswer = false;
let isGoingBack = false;

const link = () => /** @type {HTMLElement} */ (document.querySelector('#back a'));

/** @returns {Entry} */
const entry = () => history.state ?? {previous: null, isForm: false};

/** @param {Entry} state @param {string} [hash] */
function push(state, hash = current) {
  history.pushState(state, '', hash || '#');
  arrive();
}

function arrive() {
  current = location.hash;
  isGoingBack = false;
  isOnAnswer = entry().isAnswer === true;
  link().textContent = entry().previous ? 'Back' : 'Back to start page';
}

/**
 * Makes a screen the current entry of the history. The caller shows it.
 * @param {string} address
 */
export function visit(address) {
  const hash = address && `#${address}`;
  onFormClosed = answer = null;
  if (hash !== current || entry().isForm)
    push({previous: current, isForm: false}, hash);
}

/**
 * Gives a form its own entry, so that Back closes the form and stays on the screen.
 * @param {() => boolean} mayClose if it returns false, the form stays open
 * @param {() => void} closed
 */
export function enterForm(mayClose, closed) {
  onFormClosed = () => mayClose() ? closed() : enterForm(mayClose, closed);
  if (!entry().isForm)
    push({previous: current, isForm: true});
}

/**
 * Gives an answer its own entry, so that Back returns to the questions on the same screen.
 * @param {AnswerHandlers} handlers `left` shows the questions, or returns false if Back should leave the screen instead
 */
export function enterAnswer(handlers) {
  answer = handlers;
  if (!isOnAnswer)
    push({previous: current, isForm: false, isAnswer: true});
}

export function goBack() {
  // A double click must not go back twice.
  if (!isGoingBack)
    history.back();
  isGoingBack = true;
}

/** @param {() => void} show shows the screen that the address names */
export function startNavigation(show) {
  const leave = () => {
    if (entry().previous !== null) {
      goBack();
      return;
    }
    visit('');
    show();
  };
  history.replaceState({...entry(), isForm: false}, '');
  arrive();
  addEventListener('popstate', () => {
    const isSameScreen = location.hash === current;
    const closed = onFormClosed;
    const hasLeftAnswer = isOnAnswer && history.state !== null && !entry().isForm && !entry().isAnswer;
    // A link makes an entry without a state.
    if (history.state === null)
      history.replaceState({previous: current, isForm: false}, '');
    onFormClosed = null;
    arrive();
    if (!isSameScreen) {
      answer = null;
      show();
    } else if (isOnAnswer && !closed) {
      answer?.returned();
    } else if (!hasLeftAnswer) {
      closed?.();
    } else if (!answer?.left()) {
      leave();
    }
  });
  link().addEventListener('click', event => {
    event.preventDefault();
    leave();
  });
}

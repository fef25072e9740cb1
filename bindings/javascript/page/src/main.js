// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
/* global AREAS, VERSION */
import {ageOf} from './age.js';
import {dangerCard} from './answer.js';
import {dangerOf, guided} from './guide.js';
import {dayInWords, londonTime} from './days.js';
import {element} from './elements.js';
import {startEngine} from './engine.js';
import {groups, guides} from './screens.js';
import {about} from './screens/about.js';
import {caseload} from './screens/caseload.js';
import {first} from './screens/first.js';

/** @typedef {import('./types').Summary} Summary */
/** @typedef {{node: HTMLElement, title: string, ready: Promise<void>, unsaved(): boolean, close(): void}} Open */

const STOPPED = 'Something went wrong here. What you entered is still on the screen: copy it, then load the page again. '
  + 'If a child may be at risk, do not wait for this page.';

/** @param {string} id */
const place = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {import('./types').Engine} */
const engine = /** @type {any} */ (window).safeguardEngine ?? startEngine();

/** What was answered on each screen, until the tab is closed. @type {Map<string, import('./types').Answers>} */
const answers = new Map();
/** @type {{typed: Summary | null, answered: Summary | null}} */
const danger = {typed: null, answered: null};
/** @type {Open | null} */
let open = null;
let shown = '';
/** The screens on which danger was told: it stands until it is answered there. @type {Set<string>} */
const inDanger = new Set();

function showDanger() {
  const summary = danger.answered ?? danger.typed;
  const card = place('danger');
  const words = JSON.stringify(summary);
  const isLoud = summary !== null || inDanger.size > 0;
  place('emergency').classList.toggle('sg-999--now', isLoud);
  place('quiet').hidden = isLoud;
  place('loud').hidden = !isLoud;
  place('alert').textContent = summary?.headline ?? '';
  if (card.dataset.words !== words)
    card.replaceChildren(summary ? dangerCard(summary) : '');
  card.dataset.words = words;
}

/** @param {unknown} error */
function fail(error) {
  console.error(error);
  place('trouble').replaceChildren(element('p', {class: 'govuk-error-message', role: 'alert'}, STOPPED));
}

const now = () => londonTime(new Date());
const rules = document.querySelector('meta[name=rules]')?.getAttribute('content') ?? '';

/** @type {import('./types').Tools} */
const tools = {
  ask: request => engine.ask({'safeguard-request': 1, ...request}),
  caseload: engine.caseload,
  stop: engine.stop,
  now,
  areas: AREAS,
  version: VERSION,
  old: () => {
    const {months, says} = ageOf(rules, now());
    return months >= 12 ? says : null;
  },
  showDanger: summary => {
    danger.answered = summary;
    if (summary)
      inDanger.add(shown);
    else
      inDanger.delete(shown);
    showDanger();
  },
  say: text => {
    place('status').textContent = text;
  },
  fail,
};

// The last reading that was begun, and the last that was shown: an older one never takes the place of a newer.
let begun = 0;
let told = 0;

/** Danger may be typed into any field, and is told wherever that is, unless somebody chose another meaning for it. */
async function watch() {
  const chosen = answers.get(shown) ?? {};
  const fields = /** @type {NodeListOf<HTMLInputElement>} */ (place('main').querySelectorAll('textarea, input[type=text]'));
  const lines = [...fields].flatMap(field => field.value.split('\n')).map(line => line.trim())
    .filter(line => line !== '' && !chosen[`meaning:${line}`]);
  const screen = open;
  const mine = ++begun;
  const answer = lines.length > 0 ? await tools.ask({verb: 'assess', policy: 'england', at: now(), 'leave-out-unknown': true,
    input: {present: lines}}) : null;
  if (screen !== open || mine < told)
    return;
  told = mine;
  danger.typed = answer?.summary?.danger ? answer.summary : answer?.danger ? dangerOf(answer.danger) : null;
  showDanger();
}

/**
 * @param {string} address
 * @param {string | null} earlier
 * @returns {Open}
 */
function make(address, earlier) {
  const guide = guides[/** @type {keyof typeof guides} */ (address)];
  if (guide) {
    const given = answers.get(address) ?? {};
    answers.set(address, given);
    return guided(guide, tools, given, earlier);
  }
  if (address === 'caseload')
    return caseload(tools);
  return address === 'about' ? about() : first(groups, file => {
    openFiles([file]).catch(fail);
  });
}

/**
 * Shows the screen that the address names, such as #concern or #concern/leeds.
 * @param {string | null} [earlier]
 */
function show(earlier = null) {
  const [address, area] = location.hash.slice(1).split('/');
  if (area && tools.areas.some(one => one.value === area))
    answers.set(address, {...answers.get(address), area});
  open?.close();
  danger.answered = danger.typed = null;
  tools.say('');
  place('trouble').replaceChildren();
  open = make(address, earlier);
  // What was typed here before, or stands in a saved file, may tell of danger too.
  open.ready.then(watch).catch(fail);
  document.title = `${open.title} - Safeguard`;
  place('back').hidden = open.title === 'What do you need?';
  place('screen').replaceChildren(open.node);
  showDanger();
  if (shown !== '')
    open.node.querySelector('h1')?.focus();
  shown = address || 'first';
  scrollTo(0, 0);
}

/** @param {string} address */
function go(address) {
  if (location.hash === `#${address}`)
    show();
  else
    location.hash = address;
}

/**
 * A file opens the screen that it belongs to.
 * @param {File[]} files
 */
async function openFiles(files) {
  if (files.length === 1 && files[0].name.toLowerCase().endsWith('.json')) {
    await openSaved(files[0]);
    return;
  }
  if (location.hash !== '#caseload') {
    history.pushState(null, '', '#caseload');
    show();
  }
  await /** @type {any} */ (open).open(files);
}

/** @param {File} file */
async function openSaved(file) {
  let saved;
  try {
    saved = JSON.parse(await file.text());
  } catch (error) {
    console.warn(error);
  }
  const known = saved?.answers && Object.hasOwn(guides, saved.screen) && typeof saved.answers === 'object';
  if (saved?.['safeguard-page'] > 1 || !known) {
    const newer = saved?.['safeguard-page'] > 1;
    place('trouble').replaceChildren(element('p', {class: 'govuk-error-message', role: 'alert'}, newer
      ? 'This file needs a newer copy of this page. Ask for it where you got this one.'
      : `“${file.name}” was not saved by this page.`));
    return;
  }
  answers.set(saved.screen, saved.answers);
  history.pushState(null, '', `#${saved.screen}`);
  show(typeof saved.headline === 'string' ? saved.headline : null);
}

function listen() {
  addEventListener('hashchange', () => show());
  addEventListener('unhandledrejection', event => fail(event.reason));
  addEventListener('beforeunload', event => {
    if (open?.unsaved())
      event.preventDefault();
  });
  addEventListener('beforeprint', () => {
    place('printed').textContent = `Printed on ${dayInWords(now())}`;
  });
  for (const event of ['input', 'change'])
    document.addEventListener(event, () => {
      watch().catch(fail);
    });
  document.addEventListener('dragover', event => event.preventDefault());
  document.addEventListener('drop', event => {
    event.preventDefault();
    const files = [...event.dataTransfer?.files ?? []];
    if (files.length > 0)
      openFiles(files).catch(fail);
  });
  place('skip').addEventListener('click', event => {
    event.preventDefault();
    place('main').focus();
  });
  document.querySelector('.sg-head__name')?.addEventListener('click', event => {
    event.preventDefault();
    go('');
  });
}

/** The page is shown once the library has answered; until then its first words stand. */
async function begin() {
  const old = ageOf(rules, now()).says;
  place('age').hidden = old === null;
  place('age').textContent = old ?? '';
  await tools.ask({verb: 'working-days', date: now().slice(0, 10), days: 1});
  listen();
  show();
}

begin().catch(error => {
  console.error(error);
  place('starting').textContent = 'It cannot start in this browser. Try Edge, Chrome or Firefox, or ask IT whether '
    + 'WebAssembly is turned off.';
});

// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
/* global AREAS, VERSION */
import {ageOf} from './age.js';
import {dangerCard} from './answer.js';
import {cleanText, findDanger, mostCertain} from './danger.js';
import {guided, isUnsaved, mayDelete} from './guide.js';
import {dayInWords, londonTime} from './days.js';
import {startEngine} from './engine.js';
import {showErrors} from './error-summary.js';
import {showAllRows} from './long-table.js';
import {askIfSame, hasCase, nextCase} from './same-case.js';
import {readSaved} from './saved.js';
import {groups, guides} from './screens.js';
import {about} from './screens/about.js';
import {caseload} from './screens/caseload.js';
import {REPORTERS} from './screens/concern.js';
import {first} from './screens/first.js';
import {PACK, QUOTED, pack} from './screens/pack.js';
import {report} from './screens/report.js';
import {MAPPING, year} from './screens/year.js';

/** @typedef {import('./types').Summary} Summary */
/** @typedef {{node: HTMLElement, title: string, isStartPage?: boolean, ready: Promise<void>, dangerTyped?(isTold: boolean): void, close(): void}} Open */

const STOPPED = 'Sorry, there is a problem with this page. Your answers are still on the screen. Copy them, then reload the page. '
  + 'If a child may be at risk, do not wait for this page.';

// The screens whose answers are kept, and can be saved.
const SAVED = [...Object.keys(guides), PACK];

const SERVICES = {ambulance: 'Ask for an ambulance.', police: 'Ask for the police.', fire: 'Ask for the fire service.'};

/** @param {string} address @returns {import('./types').Guide | undefined} */
const guideAt = address => Object.values(guides).find(guide => guide.address === address);

/** @param {string} id */
const place = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {import('./types').Engine} */
const engine = /** @type {any} */ (window).safeguardEngine ?? startEngine();

/**
 * What was answered on each screen, until the tab is closed.
 * @type {Map<string, import('./types').Answers>}
 */
const answers = new Map();
/** @type {{typed: Summary | null, answered: Summary | null}} */
const danger = {typed: null, answered: null};
/** @type {Open | null} */
let open = null;
let shown = '';
/**
 * The screens on which danger was told: it stands until it is answered there.
 * @type {Map<string, Summary>}
 */
const inDanger = new Map();
/**
 * Files stay open while somebody looks at another screen.
 * @type {ReturnType<typeof caseload> | null}
 */
let files = null;
/** @type {ReturnType<typeof year> | null} */
let office = null;
/** @type {ReturnType<typeof report> | null} */
let draft = null;

function showDanger() {
  const summary = mostCertain([danger.answered, danger.typed]);
  const card = place('danger');
  const words = JSON.stringify(summary);
  const loudest = mostCertain([summary, ...[...inDanger.values()].reverse()]);
  const isLoud = loudest !== null;
  for (const call of place('loud').querySelectorAll('.sg-desk, .sg-touch'))
    call.textContent = loudest?.conditional ? 'If this is happening now, call 999.' : 'Call 999 now.';
  place('ask-for').textContent = loudest?.emergency_service ? SERVICES[loudest.emergency_service] : '';
  place('emergency').classList.toggle('sg-999--now', isLoud);
  place('quiet').hidden = isLoud;
  place('loud').hidden = !isLoud;
  // Written anew it would be read out anew, at every key.
  if (place('alert').textContent !== (summary?.headline ?? ''))
    place('alert').textContent = summary?.headline ?? '';
  if (card.dataset.words !== words)
    card.replaceChildren(summary ? dangerCard(summary) : '');
  card.dataset.words = words;
  open?.dangerTyped?.(danger.typed !== null);
}

/** @param {unknown} error */
function fail(error) {
  console.error(error);
  showErrors([{text: STOPPED}], {focus: false});
}

const now = () => londonTime(new Date());
const rules = document.querySelector('meta[name=rules]')?.getAttribute('content') ?? '';

/** @type {import('./types').Tools} */
const tools = {
  ask: request => engine.ask({'safeguard-request': 1, ...request}),
  caseload: engine.caseload,
  stop: engine.stop,
  year: engine.year,
  report: engine.report,
  closeYear: engine.closeYear,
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
      inDanger.set(shown, summary);
    else
      inDanger.delete(shown);
    showDanger();
  },
  say: text => {
    place('status').textContent = text;
  },
  startAgain: () => {
    answers.set(shown, nextCase(answers.get(shown) ?? {}));
    inDanger.delete(shown);
    display(shown, () => make(shown, null));
  },
  fail,
};

/** Checks every field of the screen for danger, apart from words that somebody said were quoted from a document. */
async function readFields() {
  const given = answers.get(shown) ?? {};
  const fields = /** @type {NodeListOf<HTMLInputElement>} */ (place('main').querySelectorAll(
    'textarea:not([readonly]), input[type=text]'));
  const texts = [...fields].map(field => cleanText(field.value)).filter(text => text !== '' && !given[QUOTED + text]);
  const screen = open;
  const record = texts.length > 0 ? guideAt(shown)?.whileTyping?.(given, texts.join('\n')) : null;
  const found = await findDanger(record ?? {present: texts}, tools);
  if (screen !== open)
    return;
  danger.typed = found;
  showDanger();
}

let isReading = false;
let isChanged = false;

/** One reading at a time, of what stands there by then: danger never waits behind readings of what is gone. */
async function watch() {
  isChanged = true;
  if (isReading)
    return;
  isReading = true;
  try {
    while (isChanged) {
      isChanged = false;
      await readFields();
    }
  } finally {
    isReading = false;
  }
}

/**
 * @param {string} address
 * @param {string | null} earlier
 * @returns {Open}
 */
function make(address, earlier) {
  if (SAVED.includes(address)) {
    const given = answers.get(address) ?? {};
    answers.set(address, given);
    return address === PACK ? pack(tools, given, watch)
      : guided(guides[/** @type {keyof typeof guides} */ (address)], tools, given, earlier);
  }
  if (address === 'caseload')
    return files ??= caseload(tools);
  if (address === 'year')
    return office ??= year(tools);
  if (address === 'report')
    return draft ??= report(tools);
  return address === 'about' ? about() : first(groups, file => {
    openFiles([file]).catch(fail);
  });
}

/**
 * Replaces the open screen.
 * @param {string} address
 * @param {() => Open} makeScreen
 */
function display(address, makeScreen) {
  open?.close();
  danger.answered = danger.typed = null;
  tools.say('');
  showErrors([]);
  open = makeScreen();
  // What was typed here before, or stands in a saved file, may tell of danger too.
  open.ready.then(watch).catch(fail);
  document.title = `${open.title} - Safeguard`;
  place('back').hidden = open.isStartPage === true;
  place('screen').replaceChildren(open.node);
  showDanger();
  if (shown !== '')
    open.node.querySelector('h1')?.focus();
  shown = address || 'first';
  scrollTo(0, 0);
}

/**
 * Shows the screen that the address names, such as #concern, #concern/leeds or #concern/leeds/teacher.
 * If the screen has a case from earlier, it first asks whether this is the same one.
 */
function show() {
  const [address, area, reporter] = location.hash.slice(1).split('/');
  const given = answers.get(address) ?? {};
  answers.set(address, given);
  if (tools.areas.some(one => one.value === area))
    given.area = area;
  if (address === 'concern' && REPORTERS.some(one => one.value === reporter))
    given.reporter = reporter;
  const guide = guideAt(address);
  const goOn = () => display(address, () => make(address, null));
  if (guide?.subject && hasCase(given))
    display(address, () => askIfSame(guide, tools, given, goOn));
  else
    goOn();
}

/** @param {string} address */
function go(address) {
  if (location.hash === `#${address}`)
    show();
  else
    location.hash = address;
}

/** @param {string} address is shown at once, unless it is already */
function turnTo(address) {
  if (shown === address)
    return;
  history.pushState(null, '', `#${address}`);
  show();
}

/**
 * A file opens the screen that it belongs to.
 * @param {File[]} given
 */
async function openFiles(given) {
  if (shown === 'report') {
    await draft?.open(given);
    return;
  }
  if (given.length === 1 && given[0].name.toLowerCase().endsWith('.json')) {
    await openSaved(given[0]);
    return;
  }
  if (shown !== 'year' && !given.some(file => file.name === MAPPING)) {
    turnTo('caseload');
    // What names no child may be the records of an office.
    const isOffice = await files?.open(given) === 'unknown-column' && !(await tools.year(given, {on: now().slice(0, 10)})).error;
    if (!isOffice || shown !== 'caseload') {
      if (!office)
        tools.closeYear();
      return;
    }
  }
  turnTo('year');
  await office?.open(given);
}

/** @param {File} file */
async function openSaved(file) {
  const saved = await readSaved(file, SAVED, tools);
  if (typeof saved === 'string') {
    showErrors([{text: saved}]);
    return;
  }
  if (!mayDelete(answers.get(saved.screen) ?? {}))
    return;
  answers.set(saved.screen, saved.answers);
  history.pushState(null, '', `#${saved.screen}`);
  display(saved.screen, () => make(saved.screen, saved.headline));
}

function listen() {
  addEventListener('hashchange', () => show());
  // The browser's Back button can restore the whole page, with its answers.
  addEventListener('pageshow', event => {
    if (event.persisted)
      show();
  });
  addEventListener('unhandledrejection', event => fail(event.reason));
  addEventListener('beforeunload', event => {
    // Words that are still being typed have not been stored yet.
    if (document.activeElement?.matches('textarea, input[type=text]'))
      document.activeElement.dispatchEvent(new Event('change'));
    if ([...answers.values()].some(isUnsaved))
      event.preventDefault();
  });
  addEventListener('beforeprint', () => {
    place('printed').textContent = `Printed on ${dayInWords(now())}`;
    showAllRows();
  });
  for (const event of ['input', 'change'])
    document.addEventListener(event, () => {
      watch().catch(fail);
    });
  document.addEventListener('dragover', event => event.preventDefault());
  document.addEventListener('drop', event => {
    event.preventDefault();
    const dropped = [...event.dataTransfer?.files ?? []];
    if (dropped.length > 0)
      openFiles(dropped).catch(fail);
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
  place('starting').textContent = 'This page does not work in this browser. Try Edge, Chrome or Firefox, or ask your IT team whether '
    + 'WebAssembly is turned off.';
});

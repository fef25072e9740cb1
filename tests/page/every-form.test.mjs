// SPDX-License-Identifier: LGPL-2.1-or-later
// Finds each form, types in it, and tries reload, Back and every other button. The typing must stay, or the page must ask first.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {after, before, test} from 'node:test';
import {answered, chooseArea, press, start} from './browser.mjs';
import {RECORDS, openRecords, recordOf} from './saved-records.mjs';

const file = (name, text) => ({name, mimeType: 'text/plain', buffer: Buffer.from(text)});
const LEDGER = file('ledger.csv', 'Date,Purpose,Paid in,Paid out\n01/05/2025,Grant,5000,\n02/06/2025,Training,,1200.50\n');
const UNCLEAR = file('tracker.csv', 'Action,Owner,When,Status\nBrief staff,Police,01/03/2026,Parked\n');

// These only look something up, or have no fields.
const NOTHING_TO_LOSE = ['start', 'who', 'search', 'caseload', 'records', 'about', 'accessibility'];
const LOOK_UPS = ['q-year', 'q-period'];
// These carry over to the next case.
const SETTINGS = ['q-area', 'q-author'];
// These buttons use what was typed, as a form's own button does.
const SENDING = /^(Remove (this|.*\.csv)|Erase (only|its)|Use these answers|Check these totals|Save record|Continue to the record|Undo our change)/;

const firstForm = page => press(page, 'Continue');
const stored = kind => page => openRecords(page, RECORDS.filter(record => record.kind === kind));

/** Each has a name, the address to open from the start page, and the steps that lead to its fields. */
const SCENES = [
  ['a new concern', 'concern'],
  ['due dates', 'due'],
  ['a whole document', 'pack'],
  ['adopting rules', 'rules'],
  ['the rules in use', 'rules', async page => {
    await chooseArea(page, 'Rutland');
    await page.getByLabel('Who adopted the rules?').fill('the executive');
    await page.getByLabel('When were they adopted?').fill('1 April 2026');
    await press(page, 'Continue');
    await press(page, 'Save the rules as a file');
  }],
  ...['incident', 'disagreement', 'meeting', 'fund', 'audit', 'risk', 'process', 'partnership'].flatMap(address =>
    [[`a new ${address}`, address], [`the first form after #${address}`, address, firstForm]]),
  ...RECORDS.map(({kind}) => [`a stored ${kind}`, '', stored(kind)]),
  ['a meeting with a vote', '', page => openRecords(page, [recordOf('meeting', 'M-2', [['opened', '2026-12-01', {body: 'executive'}],
    ['vote', '2026-12-01', {decision: 'the training plan'}]])])],
  ['a note on a stored concern', '', page => stored('concern')(page).then(() => press(page, 'Add a note or new information'))],
  ['questions about files', 'year', page => page.setInputFiles('#files', UNCLEAR)],
  ['finance’s totals', 'report', page => page.setInputFiles('#files', LEDGER)],
];

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

/** Runs in the page. Returns how many forms and actions it tried, and what was lost. */
async function tryEveryForm({ignored, sending}) {
  const result = {forms: 0, actions: 0, lost: []};
  const main = document.getElementById('main');
  const all = selector => [...main.querySelectorAll(selector)];
  const title = () => main.querySelector('h1').textContent;
  const warns = () => !dispatchEvent(new Event('beforeunload', {cancelable: true}));
  const nameOf = node => node.getAttribute('aria-label') ?? (node.textContent || node.id);
  const controls = () => all('button:not([type=submit]), .sg-attendance input').filter(node => !node.closest('[hidden]'));
  const otherButtons = () => [...new Set(controls().map(nameOf))].filter(name => !new RegExp(sending).test(name));
  const click = name => controls().find(node => nameOf(node) === name)?.click();
  let agrees = false;
  let isMoving = false;
  window.confirm = () => agrees;
  window.print = () => {};
  addEventListener('popstate', () => {
    isMoving = false;
  });
  for (const way of ['back', 'forward']) {
    const go = history[way].bind(history);
    history[way] = () => {
      isMoving = true;
      go();
    };
  }

  async function act(action) {
    action();
    for (let quiet = 0; quiet < 3; quiet = isMoving || document.querySelector('[aria-busy]') ? 0 : quiet + 1)
      await new Promise(done => setTimeout(done, 5));
  }

  /** Fills every box, or otherwise makes one choice. Returns a check that it is all still there, or null if there is no field. */
  function fillIn() {
    const usable = selector => all(selector).filter(field => !ignored.includes(field.id) && !field.closest('[hidden], .sg-attendance'));
    const boxes = usable('input[type=text], textarea:not([readonly])');
    const choices = boxes.length > 0 ? [] : usable('input[type=radio]:not(:checked), input[type=checkbox]:not(:checked)').slice(0, 1);
    const lists = boxes.length + choices.length > 0 ? [] : usable('form select:not(#fund-year)').slice(0, 1);
    for (const [index, field] of [...boxes, ...lists].entries()) {
      field.focus();
      field.value = field.matches('select') ? [...field.options].findLast(option => !option.selected).value : `${1000 + index}`;
      for (const type of ['input', 'change'])
        field.dispatchEvent(new Event(type, {bubbles: true}));
    }
    choices[0]?.click();
    const typed = [...boxes, ...choices, ...lists].map(({id, value, checked}) => ({id, value, checked}));
    return typed.length === 0 ? null : () => typed.every(({id, value, checked}) =>
      all(`[id="${id}"]`).some(field => field.value === value && field.checked === checked));
  }

  async function closeForm() {
    agrees = true;
    await act(() => history.back());
    agrees = false;
  }

  async function tryForm(isThorough) {
    const [name, wasUnsaved] = [title(), warns()];
    const isKept = fillIn();
    if (!isKept)
      return;
    await act(() => {});
    result.forms++;
    if (wasUnsaved)
      result.lost.push(`${name}: warns before anything is typed`);
    if (!warns())
      result.lost.push(`${name}: reload`);
    const actions = [['Back', () => history.back(), () => history.forward()],
      ...isThorough ? [['the start page', () => document.querySelector('.sg-head__name').click()]] : [],
      ...otherButtons().map(button => [button, () => click(button)])];
    for (const [label, action, undo = () => history.back()] of actions) {
      const place = () => JSON.stringify([location.hash, history.state.isForm]);
      const here = place();
      result.actions++;
      await act(action);
      if (place() !== here)
        await act(undo);
      await act(() => controls().find(node => node.textContent.startsWith('Yes, the same'))?.click());
      if (!isKept()) {
        result.lost.push(`${name}: ${label}`);
        return;
      }
    }
  }

  // Every form that a button opens is left for the start page in the same way, so the first one stands for the rest.
  const isRecord = !history.state.isForm && all('.sg-record .sg-of, .sg-rules').length > 0;
  for (const button of isRecord ? otherButtons().filter(name => !/^(Save|Start again|Add a note or new)|calendar|^q-/.test(name)) : []) {
    const {hash} = location;
    // The last button may have changed the record.
    if (warns())
      await act(() => click('Save record'));
    await act(() => click(button));
    if (history.state.isForm) {
      await tryForm(result.forms === 0);
      await closeForm();
    } else if (location.hash !== hash) {
      await act(() => history.back());
      await act(() => controls().find(node => node.textContent.startsWith('Yes, the same'))?.click());
    }
  }
  if (isRecord && warns())
    await act(() => click('Save record'));
  await tryForm(true);
  return result;
}

test('every screen has a scene, or nothing to lose', () => {
  const source = readFileSync(new URL('../../bindings/javascript/page/src/screens.js', import.meta.url), 'utf8');
  const addresses = [...source.matchAll(/^ {2}(\w+)[:,]/gm)].map(([, address]) => address);
  assert.deepEqual(addresses.sort(), [...new Set([...SCENES.map(([, address]) => address).filter(Boolean), ...NOTHING_TO_LOSE])].sort());
});

for (const [name, address, prepare] of SCENES) {
  test(`typing is kept or asked about: ${name}`, async context => {
    const page = await pages.open('');
    if (address) {
      await page.evaluate(hash => location.assign(hash), `#${address}`);
      await page.locator('#back').waitFor();
      await answered(page);
    }
    await prepare?.(page);
    await answered(page);
    const {forms, actions, lost} = await page.evaluate(tryEveryForm, {ignored: [...LOOK_UPS, ...SETTINGS], sending: SENDING.source});
    context.diagnostic(`${forms} forms, ${actions} actions`);
    assert.deepEqual([lost, page.troubles], [[], []]);
    assert.ok(forms > 0 && actions > forms);
  });
}

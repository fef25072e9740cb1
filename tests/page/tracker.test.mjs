// SPDX-License-Identifier: LGPL-2.1-or-later
// examples/tracker, as its users meet it.
import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {mkdtempSync, readFileSync, rmSync, statSync} from 'node:fs';
import {request} from 'node:http';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, test} from 'node:test';
import {fileURLToPath} from 'node:url';
import {launch, PATIENCE} from './browser.mjs';

const source = path => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const daysAgo = days => new Date(Date.now() - days * 86400000).toISOString().slice(0, 10);
const MARKUP = '<i>"x"</i></textarea>&amp;';
const folder = mkdtempSync(join(tmpdir(), 'safeguard-tracker-'));
const database = join(folder, 'tracker.db');
let server, address, browser, context, index;
let log = '';

before(async () => {
  server = spawn(process.env.PYTHON ?? 'python3', [source('examples/tracker/tracker.py'), 'leeds', database, '--port', '0'],
    {env: {...process.env, PYTHONPATH: source('bindings/python'), PYTHONDONTWRITEBYTECODE: '1'}});
  for (const stream of [server.stdout, server.stderr])
    stream.on('data', text => log += text);
  await Promise.race([once(server.stdout, 'data'), once(server, 'close')]);
  address = log.match(/^Open (\S+)/)?.[1] ?? assert.fail(log);
  browser = await launch();
  context = await browser.newContext();
  context.setDefaultTimeout(PATIENCE);
  index = await context.newPage();
});

after(async () => {
  server.kill();
  await browser?.close();
  rmSync(folder, {recursive: true});
});

async function open(url = address) {
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

/** Presses a button, and returns the status of the page that follows. */
async function press(page, within, name) {
  const [response] = await Promise.all([page.waitForNavigation(), within.getByRole('button', {name, exact: true}).click()]);
  return response.status();
}

async function create(button, id) {
  const page = await open();
  await page.fill('[name=id]', id);
  assert.equal(await press(page, page, button), 200);
  return page;
}

/** Fills in the form for a type of event, or for an event's id. */
async function submit(page, target, fields, button = 'Save') {
  const form = page.locator(`details[id$=":${target}"]`).first();
  if (await form.getAttribute('open') === null)
    await form.locator('summary').click();
  for (const [name, value] of Object.entries(fields)) {
    const control = form.locator(`[name="${name}"]:not([type=hidden])`);
    await (await control.evaluate(node => node.tagName) === 'SELECT' ? control.selectOption(value) : control.fill(value));
  }
  return press(page, form, button);
}

/** The rows of a table on the first page that belong to one record. */
async function rows(table, id) {
  await index.goto(address);
  const all = await index.locator(`#${table} tbody tr`).evaluateAll(found => found.map(row => [...row.cells].map(cell => cell.textContent)));
  return all.filter(row => row.includes(id));
}

const events = page => page.locator('details[id^="event:"]').count();

test('a mistyped date is corrected, and a mistaken event is retracted', async () => {
  const page = await create('New rapid review', 'r-1');
  await submit(page, 'authority-aware', {at: daysAgo(30), by: 'local-authority'});
  await submit(page, 'facts', {'at': daysAgo(1), 'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes'});
  const [late] = await rows('due', 'r-1');
  assert.deepEqual(late.slice(3), ['the local authority', 'overdue']);

  assert.equal(await submit(page, 'e1', {at: daysAgo(1), _reason: 'Wrong date'}, 'Correct'), 200);
  const [corrected] = await rows('due', 'r-1');
  assert.ok(corrected[0] > daysAgo(0));
  assert.equal(corrected[4], 'running');

  await submit(page, 'notification-sent', {at: daysAgo(1)});
  assert.ok((await rows('due', 'r-1')).every(row => row[2] !== corrected[2]));
  assert.equal(await submit(page, 'e4', {}, 'Retract'), 422);
  assert.equal(await submit(page, 'e4', {_reason: 'Wrong record'}, 'Retract'), 200);
  assert.deepEqual((await rows('due', 'r-1'))[0], corrected);
  assert.deepEqual(await page.locator('#corrections td:last-child').allTextContents(), ['Wrong date', 'Wrong record']);
});

test('the checklist follows the returns, and each agency has a letter to download', async () => {
  const page = await create('New rapid review', 'r-2');
  const steps = () => page.locator('#checklist tbody tr').evaluateAll(found => found.map(row => [...row.cells].map(cell => cell.textContent)));
  const returns = async () => (await steps()).filter(row => row[4] === daysAgo(1) && [MARKUP, 'Elm Academy'].includes(row[3]))
    .map(row => [row[3], row[2], row[5]]);
  await submit(page, 'authority-aware', {at: daysAgo(6)});
  await submit(page, 'facts', {'at': daysAgo(6), 'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes'});
  await submit(page, 'notification-sent', {at: daysAgo(5)});
  await submit(page, 'information-requested', {'at': daysAgo(5), 'agencies[]': `Elm Academy\n${MARKUP}`, 'due': daysAgo(1)});
  assert.equal(await submit(page, 'information-received', {at: daysAgo(2), by: 'Elm Academy', nil: 'yes'}), 200);
  assert.deepEqual(await returns(), [['Elm Academy', 'done', daysAgo(2)], [MARKUP, 'overdue', '']]);

  const letter = page.locator('#documents tr', {hasText: MARKUP}).getByRole('link');
  const [download] = await Promise.all([page.waitForEvent('download'), letter.click()]);
  assert.equal(download.suggestedFilename(), 'information-request.docx');
  assert.ok(readFileSync(await download.path()).includes('word/document.xml'));
  assert.equal((await page.goto(`${page.url()}&name=nothing`)).status(), 422);
});

test('a conflicting save is rejected, and keeps what was typed', async () => {
  const first = await create('New escalation', 'd-1');
  await submit(first, 'raised', {'at': daysAgo(2), 'parties[]': ['school', 'local-authority'], 'kind': 'between-practitioners'});
  const second = await open(first.url());
  assert.equal(await submit(first, 'escalated', {at: daysAgo(1)}), 200);
  assert.equal(await submit(second, 'immediate-risk', {at: daysAgo(1), reason: MARKUP}), 409);
  assert.match(await second.getByRole('alert').textContent(), /999/);
  assert.equal(await events(second), 2);
  assert.equal(await second.inputValue('details[open] [name=reason]'), MARKUP);

  assert.equal(await submit(second, 'immediate-risk', {}), 200);
  assert.equal(await events(second), 3);
  assert.equal(await submit(first, 'e1', {at: daysAgo(9), _reason: 'Wrong date'}, 'Correct'), 409);
  assert.equal(await first.inputValue('[id="event:e1"] [name=at]'), daysAgo(2));
  assert.equal((await rows('due', 'd-1')).length, 1);
  assert.match(await index.getByRole('alert').textContent(), /^d-1: .*999/);
});

test('what users type stays text', async () => {
  const page = await create('New rapid review', MARKUP);
  await submit(page, 'note', {at: daysAgo(1), text: MARKUP});
  assert.equal(await submit(page, 'e1', {_reason: MARKUP}, 'Correct'), 200);
  assert.equal(await page.textContent('h1'), `Rapid review ${MARKUP}`);
  assert.equal(await page.inputValue('[id="event:e1"] [name=text]'), MARKUP);
  assert.equal(await page.textContent('#corrections td:last-child'), MARKUP);
  assert.equal((await rows('records', MARKUP)).length, 1);
});

test('requests from other origins or for other hosts are rejected', async () => {
  const status = async (method, headers) => {
    const [response] = await once(request(address, {method, headers}).end(method === 'POST' ? 'kind=dispute&id=d-2' : ''), 'response');
    response.resume();
    return response.statusCode;
  };
  assert.equal(await status('GET', {Host: 'other.example'}), 403);
  assert.equal(await status('POST', {Origin: 'http://other.example'}), 403);
  assert.equal(await status('POST', {}), 403);
  const own = {Origin: new URL(address).origin};
  assert.deepEqual([await status('POST', own), await status('POST', own)], [303, 409]);
});

test('the database is private, nothing is logged, and the example is short', () => {
  assert.equal(statSync(database).mode & 0o777, 0o600);
  assert.equal(log, `Open ${address}\n`);
  const text = ['tracker.py', 'README.md'].map(name => readFileSync(source(`examples/tracker/${name}`), 'utf8')).join('');
  assert.ok(text.match(/\n/g).length <= 250);
});

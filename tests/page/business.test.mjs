// SPDX-License-Identifier: LGPL-2.1-or-later
// The record screen, for the kinds that have no code of their own. Today is Thursday 24 December 2026.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, chooseArea, press, saved, start} from './browser.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const ADD = 'Add to the record';
const FIRST_STEP = 'Record this step';

const save = page => saved(page, page.getByRole('button', {name: 'Save record'}));
const eventsIn = file => JSON.parse(file.text).events;

async function begin(page, link) {
  await page.getByRole('link', {name: link}).click();
  await chooseArea(page, 'Leeds');
  await press(page, 'Continue');
  return page;
}

async function reopen(page, {name, text}) {
  await page.setInputFiles('#saved', {name, mimeType: 'application/json', buffer: Buffer.from(text)});
  await page.locator('.sg-of').waitFor();
  await answered(page);
  return page;
}

async function checkActionIsInView(page, name = FIRST_STEP) {
  const {y, height} = await page.getByRole('button', {name}).boundingBox();
  assert.equal(await page.evaluate(() => scrollY), 0);
  assert.ok(y + height <= page.viewportSize().height, `the button ends at ${y + height}`);
}

async function raiseRisk(page, what) {
  await page.getByLabel('What is the risk?').fill(what);
  await page.getByLabel('Likelihood').fill('4');
  await page.getByLabel('Impact').fill('4');
  await page.getByLabel('Who owns the risk?').fill('Business manager');
  await press(page, ADD);
}

task('a risk of 16 is escalated', () => pages, async ({open, check}) => {
  let page = await begin(await open(), 'Manage a risk');
  await check('risk-form');
  await raiseRisk(page, 'Too few <b>reviewers</b>');
  assert.match(await page.innerText('.sg-answer'), /Escalate.*16/s);
  await checkActionIsInView(page);
  await check('risk-raised');
  const file = await save(page);

  page = await reopen(await open('', {now: new Date('2027-01-05T10:00Z')}), file);
  await press(page, FIRST_STEP);
  await press(page, ADD);
  assert.equal(await page.innerText('.sg-done'), 'Recorded: Risk escalated to the executive');
  assert.doesNotMatch(await page.innerText('#answer'), /Escalate/);
  await check('risk-escalated');
  const [raised, escalated] = eventsIn(await save(page));
  assert.deepEqual([raised.likelihood * raised.impact, escalated.type, escalated.at, escalated.to], [16, 'escalated', '2027-01-05', 'executive']);
});

task('a section 175 audit is chased and signed off', () => pages, async ({open, check}) => {
  let page = await begin(await open(), 'Run an audit');
  await page.getByLabel('Section 175').check();
  await check('audit-form');
  await press(page, ADD);
  await press(page, FIRST_STEP);
  await page.getByLabel('Which agencies must make a return?').fill('Elm Academy');
  await page.getByLabel('By when?').fill('15/01/2027');
  await press(page, ADD);
  const file = await save(page);

  page = await reopen(await open('', {now: new Date('2027-01-20T10:00Z')}), file);
  assert.match(await page.innerText('.sg-steps > li'), /Chase.*Elm Academy.*15 Jan 2027/s);
  await checkActionIsInView(page, 'Record: A reminder is sent');
  await check('audit-overdue');
  await press(page, 'A reminder is sent');
  await page.getByLabel('Elm Academy').check();
  await check('audit-reminder');
  await press(page, ADD);
  await press(page, 'Record: A reminder is sent');
  await press(page, ADD);
  const [reminder, chased] = eventsIn(await save(page)).slice(-2);
  assert.deepEqual([chased.type, chased.agencies], ['reminder-sent', reminder.agencies]);
  await press(page, 'Record: A return is received');
  for (const grade of await page.locator('select[id^=q-s175]').all())
    await grade.selectOption('met');
  await check('audit-return');
  await press(page, ADD);
  assert.equal(await page.innerText('.sg-done'), 'Recorded: Return received from Elm Academy');
  for (const [step, name] of [[/^Moderate/, 'Record: A return is moderated'], [/^Sign off/, FIRST_STEP]]) {
    assert.match(await page.innerText('.sg-steps > li'), step);
    await press(page, name);
    for (const agree of await page.locator('[name=q-agree-rest][value=yes]').all())
      await agree.check();
    await press(page, ADD);
  }
  assert.equal(await page.innerText('#record-status'), 'Status: Closed');
  await check('audit-closed');
  assert.deepEqual(eventsIn(await save(page)).map(event => event.type),
    ['opened', 'return-requested', 'reminder-sent', 'reminder-sent', 'return-received', 'moderated', 'signed-off']);
});

task('a process and a partnership are saved and continued', () => pages, async ({open, check}) => {
  for (const [kind, link] of [['process', 'Follow a process'], ['partnership', 'Track posts and duties']]) {
    let page = await begin(await open(), link);
    if (kind === 'process')
      await page.getByLabel('Which process is it?').selectOption('audit');
    await press(page, ADD);
    const file = await save(page);
    page = await reopen(await open(), file);
    await checkActionIsInView(page);
    await page.getByText('Record something else').click();
    await check(kind);
    await press(page, FIRST_STEP);
    for (const person of await page.locator('#q-person').all())
      await person.fill('p1');
    await press(page, ADD);
    assert.equal(eventsIn(await save(page)).length, 2);
  }
});

test('each correction shows the value that it replaced, until the text is erased', async () => {
  const page = await begin(await pages.open(), 'Manage a risk');
  const change = () => page.getByRole('button', {name: /^Change .*Risk raised/}).click();
  await raiseRisk(page, 'Wording one');
  for (const what of ['Wording two', 'Wording three']) {
    await change();
    await page.getByLabel('What is the risk?').fill(what);
    await page.getByLabel('Why are you changing this?').fill('Typo');
    await press(page, 'Save the correction');
  }
  assert.deepEqual((await page.innerText('.sg-corrections')).match(/Was .*/g),
    ['Was “Wording one”, now “Wording two”', 'Was “Wording two”, now “Wording three”']);
  await change();
  await page.getByText('If this entry must not be kept').click();
  await press(page, 'Erase');
  await page.getByLabel('Why are you erasing this?').fill('It names someone');
  await press(page, 'Erase only its text');
  await page.getByText('Change the area').click();
  await chooseArea(page, 'Kent');
  await press(page, 'Use this area');
  const {text} = await save(page);
  assert.doesNotMatch(text + await page.textContent('main'), /Wording/);
  assert.deepEqual([JSON.parse(text).area, JSON.parse(text).events[0].impact], ['kent', 4]);
});

test('lists and another program’s fields can be erased, and each return is still due', async () => {
  const events = [{type: 'opened', at: '2026-12-01', under: 'section-175'},
    {'type': 'return-requested', 'at': '2026-12-02', 'due': '2027-01-15', 'agencies': ['Elm Academy', 'Oak Academy'], 'x-note': 'Academy head'}];
  const page = await reopen(await pages.open(),
    {name: 'a.json', text: JSON.stringify({'safeguard-record': 1, kind: 'audit', id: 'a', area: 'leeds', events})});
  await press(page, /^Change Wed 2 Dec/);
  await page.getByText('If this entry must not be kept').click();
  await press(page, 'Erase');
  await page.getByLabel('Why are you erasing this?').fill('It names someone');
  await press(page, 'Erase its text and lists');
  assert.doesNotMatch((await save(page)).text, /Academy/);
  assert.match(await page.innerText('.sg-two > :first-child'), /Erased 1 in e2[^]*15 Jan 2027[^]*Erased 2 in e2[^]*15 Jan 2027/);
});

test('a removed entry can be read until it is erased', async () => {
  const page = await begin(await pages.open(), 'Manage a risk');
  await raiseRisk(page, 'Wording one');
  await page.getByRole('button', {name: /^Change .*Risk raised/}).click();
  await page.getByLabel('Why are you changing this?').fill('Wrong record');
  await press(page, 'Remove this entry');
  assert.match(await page.innerText('.sg-corrections'), /Removed.*Wording one/s);
  await page.getByRole('button', {name: /^Erase: /}).click();
  await page.getByLabel('Why are you erasing this?').fill('It names someone');
  await press(page, 'Erase this entry');
  const file = await save(page);
  assert.doesNotMatch(file.text, /Wording/);
  assert.match(await (await reopen(await pages.open(), file)).innerText('.sg-corrections'), /^Erased.*\nReason: It names someone$/);
});

test('agencies are offered in groups', async () => {
  const page = await begin(await pages.open(), 'Resolve a professional disagreement');
  const values = selector => page.locator(selector).evaluateAll(options => options.map(option => option.value));
  assert.deepEqual(await values('#q-by > option'), ['']);
  assert.deepEqual(await values('#q-by [label=Education] option'), ['school', 'early-years', 'college']);
  assert.deepEqual((await values('#q-by optgroup option')).sort(), (await values('[name=q-parties]')).sort());
});

test('every event is in one stage, and no stage is long', async () => {
  for (const kind of ['concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'risk', 'process', 'partnership']) {
    const {schemas, stages} = await pages.program.ask({'safeguard-request': 1, verb: 'record-describe', policy: 'leeds', now: '2026-12-24T10:00',
      input: {'safeguard-record': 1, kind, id: 'r', area: 'leeds', events: []}});
    assert.deepEqual(stages.flatMap(stage => stage.events.map(event => event.type)).sort(), Object.keys(schemas).sort());
    assert.deepEqual(stages.filter(stage => stage.events.length > 20), []);
    assert.deepEqual(stages.at(-1).events.filter(({type}) => !['step-done', 'imported', 'opened'].includes(type)), [], kind);
  }
});

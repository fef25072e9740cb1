// SPDX-License-Identifier: LGPL-2.1-or-later
// Due dates after a referral. Today is Thursday 24 December 2026. 25 and 28 December and 1 January are bank holidays.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, chooseArea, press, saved, start, type} from './browser.mjs';
import {chooseEvent, evaluate, savedRecord} from './concern.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const ACCEPTED = /^Record: Referral accepted$|^Referral accepted: /;

const rows = (page, name) => page.getByRole('region', {name, exact: true}).locator('ol > li').allInnerTexts();
const timeOf = text => Date.parse(text.replace(' at ', ' ')) || 0;
const dates = async page => (await page.locator('li .sg-timescale p > strong:first-child').allInnerTexts()).sort((a, b) => timeOf(a) - timeOf(b));
const taskOf = (page, name) => page.locator('li:has(.sg-timescale)').filter({hasText: name}).innerText();
const errors = page => page.locator('.govuk-error-summary li').allInnerTexts();

async function send(page, when, button = 'Show the due dates') {
  await page.getByLabel('When?').fill(when);
  await press(page, button);
}

async function reopen(page, json) {
  await page.setInputFiles('#saved', {name: 'saved.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(json))});
  await page.getByRole('heading', {name: /Work out due dates|A child’s record/}).waitFor();
  await answered(page);
  return page;
}

task('due dates after a referral', () => pages, async ({open, check}) => {
  const page = await open();
  await page.getByRole('link', {name: 'Work out due dates'}).click();
  await page.getByLabel('Referral received').check();
  await chooseArea(page, 'Kent');
  await check('due-first');
  await send(page, '21/12/2026');
  assert.deepEqual(await dates(page), ['Tuesday 22 December 2026', 'Thursday 25 February 2027']);
  assert.match(await taskOf(page, 'Decision on a referral'), /Who: [^]*Overdue\s+Decision on a referral: 1 working day after Monday 21 December/);
  assert.match(await page.innerText('#answer'), /referral/);
  await check('due-dates');
  await page.getByText('How this date was counted').last().click();
  await page.getByText('bank holiday: Christmas Day').waitFor();

  await press(page, ACCEPTED);
  await send(page, '18/12/2026', 'Add to the record');
  assert.match((await errors(page))[0], /Fri 18 Dec 2026 does not count, because the timescale started on Mon 21 Dec 2026/);
  await check('due-form');
  await send(page, 'yesterday', 'Add to the record');
  assert.match((await rows(page, 'Done'))[0], /Decision on a referral Done late\s+Done on Wednesday 23 December 2026/);

  await chooseEvent(page, 'Strategy discussion held');
  await send(page, '23/12/2026', 'Add to the record');
  assert.deepEqual(await dates(page), ['Monday 18 January 2027', 'Thursday 25 February 2027']);
  assert.match(await page.locator('main li').filter({hasText: 'Complete the section 47 enquiry'}).innerText(), /When: as soon as you can/);
  await press(page, /^(Record: )?Initial child protection conference held($|: )/);
  await press(page, 'Add to the record');
  assert.match((await rows(page, 'Done')).at(-1), /conference Done on time/);
  assert.deepEqual(await dates(page), ['Tuesday 12 January 2027', 'Thursday 25 February 2027', 'Wednesday 24 March 2027']);
  await check('due-done');

  const calendar = await saved(page, page.getByRole('button', {name: 'Add to my calendar'}));
  assert.match(calendar.name, /^due-dates-.*2026-12-24.*\.ics$/);
  // A step that was done cancels its earlier entry.
  assert.deepEqual(calendar.text.split('BEGIN:VEVENT').slice(1).map(entry => `${/DTSTART[^:]*:(\d{8})/.exec(entry)[1]}${entry.includes('STATUS:CANCELLED') ? ' done' : ''}`)
    .sort(), ['20261222 done', '20270112', '20270118 done', '20270225', '20270324']);
  const record = JSON.parse((await saved(page, page.getByRole('button', {name: 'Save record'}))).text);
  assert.deepEqual([record.area, ...record.events.map(({type, at}) => `${type} ${at}`)], ['kent', 'referral-received 2026-12-21',
    'referral-decided 2026-12-23', 'strategy-discussion 2026-12-23', 'initial-conference-held 2026-12-24']);
  const later = await reopen(await open('', {now: new Date('2027-01-14T10:00:00Z')}), record);
  assert.match(await taskOf(later, 'Tuesday 12 January'), /Tuesday 12 January 2027 Overdue/);
});

task('other events and single timescales', () => pages, async ({open, check}) => {
  const page = await open('#due');
  await press(page, 'Show the due dates');
  assert.deepEqual(await errors(page), ['Select what happened', 'Enter when it happened']);
  await page.getByLabel('Something else').check();
  await page.getByLabel('Which timescale').selectOption('missing-from-school');
  await send(page, '1/12/2026');
  assert.match(await page.innerText('#q-clock-error'), /counts school days.*Ask the school/);
  await page.getByLabel('Which timescale').selectOption('police-protection');
  await send(page, '24/12/2026');
  assert.deepEqual(await dates(page), ['Sunday 27 December 2026 at 00:00']);
  await send(page, '24/12/2026 04:30');
  assert.deepEqual(await dates(page), ['Sunday 27 December 2026 at 04:30']);
  await check('due-single');
  await send(page, '31 Feb');
  assert.match((await errors(page))[0], /“31 Feb” is not a valid date/);
  assert.equal(await page.locator('.sg-answer').count(), 0);

  await page.getByLabel('Another event').check();
  await page.getByLabel('Which event?').selectOption({label: 'The first day of absence'});
  await send(page, '23/12/2026');
  assert.match((await errors(page))[0], /counts school days/);
  await page.getByLabel('Which event?').selectOption({label: 'Placement made'});
  await send(page, '23/12/2026');
  assert.deepEqual(await dates(page), ['Wednesday 30 December 2026']);
  await page.getByLabel('Which event?').selectOption({label: 'The child was found or returned'});
  await send(page, '23/12/2026');
  assert.ok((await dates(page)).includes('Saturday 26 December 2026 at 00:00'));
  await page.getByText('See or change every entry').click();
  await page.getByRole('button', {name: /^Change.*found or returned/}).click();
  await page.getByLabel('Why are you changing this?').fill('The time is now known');
  await send(page, '23/12/2026 22:00', 'Save the correction');
  assert.ok((await dates(page)).includes('Saturday 26 December 2026 at 22:00'));
});

test('a serious incident begins with the notification', async () => {
  const page = await pages.open('#due');
  await page.getByLabel('The council became aware of a serious incident').check();
  await send(page, 'today');
  assert.equal(await page.innerText('#answer'),
    'Make sure the child and any other children there are safe. Notify the national panel by Tue 5 Jan 2027.');
  assert.match(await page.innerText('.sg-answer__when'), /^By Tue 5 Jan 2027/);
  assert.match(await page.innerText('.sg-steps'), /rapid review[^]*by Tue 19 Jan 2027 if the panel is notified today/);
  assert.match(await page.innerText('.sg-steps'), /Notify the national panel[^]*by Tue 5 Jan 2027/);
});

test('a record from the concern screen shows its danger and its due dates', async () => {
  const record = JSON.stringify({'safeguard-record': 1, 'kind': 'concern', 'id': 'c-1', 'area': 'kent', 'events': [
    {'id': 'a', 'type': 'facts', 'at': '2026-12-24', 'immediate-danger': 'yes'}, {id: 'b', type: 'referral-received', at: '2026-12-24'}]});
  const page = await reopen(await pages.open(''), {'safeguard-page': 1, 'screen': 'due', 'answers': {area: 'kent', record}});
  assert.match(await page.innerText('#danger'), /Call 999/);
  assert.ok((await dates(page)).includes('Tuesday 29 December 2026'));
});

test('files that the earlier screen saved', async () => {
  const openOld = async answers => reopen(await pages.open(''), {'safeguard-page': 1, 'version': '1.2.0', 'screen': 'due',
    'saved': '2026-12-22T09:00', answers, 'record': null, 'headline': null});
  let page = await openOld({event: 'referral-received', when: 'yesterday', area: 'leeds'});
  assert.deepEqual(await dates(page), ['Tuesday 22 December 2026', 'Thursday 25 February 2027']);
  assert.match(await page.innerText('.sg-of'), /Leeds$/);
  page = await openOld({event: 'else', clock: 'core-group', when: '24/12/2026'});
  await page.locator('#answer').waitFor();
  assert.deepEqual(await dates(page), ['Tuesday 12 January 2027']);
  page = await openOld({event: 'strategy-discussion', when: '31/02/2026'});
  assert.deepEqual([await page.getByLabel('Strategy discussion held').isChecked(), await page.inputValue('#q-when')], [true, '31/02/2026']);
});

async function afterReferral() {
  const page = await pages.open('');
  await page.getByRole('link', {name: 'Work out due dates'}).click();
  await page.getByLabel('Referral received').check();
  await send(page, '21/12/2026');
  return page;
}

test('a correction that makes a step too early is queried, and can be kept', async () => {
  const page = await afterReferral();
  await press(page, ACCEPTED);
  await send(page, '22/12/2026', 'Add to the record');
  await page.getByText('See or change every entry').click();
  await page.getByRole('button', {name: /^Change.*Referral received/}).click();
  await page.getByLabel('Why are you changing this?').fill('Wrong date');
  await send(page, '23/12/2026', 'Save the correction');
  assert.match(await page.innerText('#q-at-error'), /Tue 22 Dec 2026.*Wed 23 Dec 2026/);
  await press(page, 'Save the correction');
  assert.equal((await dates(page))[0], 'Thursday 24 December 2026');
});

test('Back returns to the first form, and then to the start page', async () => {
  const page = await afterReferral();
  const reference = await page.innerText('.sg-of');
  const back = page.locator('#back a');
  await press(page, ACCEPTED);
  await back.click();
  await page.locator('.sg-timescale').first().waitFor();
  await back.click();
  assert.equal(await page.inputValue('#q-when'), '21/12/2026');
  await send(page, '22/12/2026');
  assert.equal((await dates(page))[0], 'Wednesday 23 December 2026');
  assert.notEqual(await page.innerText('.sg-of'), reference);
  await page.goBack();
  await page.locator('#q-when').waitFor();
  await page.goForward();
  await page.locator('.sg-timescale').first().waitFor();
  await page.goBack();
  await page.locator('#q-when').waitFor();
  await back.click();
  await page.getByRole('link', {name: 'Work out due dates'}).waitFor();
});

test('Back keeps a record that has further steps', async () => {
  const page = await afterReferral();
  await press(page, ACCEPTED);
  await press(page, 'Add to the record');
  await page.locator('#back a').click();
  await page.getByRole('link', {name: 'Work out due dates'}).click();
  await press(page, 'Yes, the same child');
  assert.equal((await rows(page, 'Done')).length, 1);
});

test('the area can be corrected without losing an entry', async () => {
  const page = await afterReferral();
  const save = async () => JSON.parse((await saved(page, page.getByRole('button', {name: 'Save record'}))).text);
  const first = await save();
  await page.getByText('Change the area').click();
  await type(page, '#q-area', 'Nowhere at all');
  await press(page, 'Use this area');
  assert.equal((await errors(page)).length, 1);
  await chooseArea(page, 'Kent');
  await press(page, 'Use this area');
  assert.deepEqual(await save(), {...first, area: 'kent'});
});

test('a social worker gets a date for the first visit', async () => {
  const counts = [];
  for (const answer of ['yes', 'no']) {
    const page = await pages.open('#due');
    await page.getByLabel('Initial child protection conference held').check();
    await page.check(`[name=q-is-social-worker][value=${answer}]`);
    await send(page, '21/12/2026');
    const {checklist} = await evaluate(pages, await savedRecord(page));
    counts.push(['plan-visit', 'core-group'].map(id => Boolean(checklist.find(item => item.id.startsWith(id)).due)));
  }
  assert.deepEqual(counts, [[true, true], [false, true]]);
});

// SPDX-License-Identifier: LGPL-2.1-or-later
// One child's answers are never used for the next child, and are not lost without a warning.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, chooseArea, leaveAndReturn, start, type} from './browser.mjs';
import {entries, savedRecord} from './concern.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const FIELDS = {
  concern: ['#q-known', 'She is neglected at home'],
  due: ['#q-when', '21/12/2026'],
};

const press = async (page, name) => {
  await page.getByRole('button', {name}).click();
  await answered(page);
};
const warnsOnLeaving = page => page.evaluate(() => !dispatchEvent(new Event('beforeunload', {cancelable: true})));

for (const [screen, [field, text]] of Object.entries(FIELDS)) {
  test(`${screen}: earlier answers are shown only for the same case`, async () => {
    const page = await pages.open(`#${screen}/leeds`);
    await type(page, field, text);
    await leaveAndReturn(page);
    assert.match(await page.innerText('h1'), /^Is this about the same/);
    assert.equal(await page.locator('main :is(input, textarea, .sg-answer)').count(), 0);
    await press(page, /^Yes, the same/);
    assert.equal(await page.inputValue(field), text);
    await leaveAndReturn(page);
    await press(page, 'No, start again');
    assert.deepEqual([await page.inputValue(field), await page.inputValue('#q-area')], ['', 'Leeds']);
    await leaveAndReturn(page);
    assert.equal(await page.inputValue(field), '');
    assert.deepEqual(page.troubles, []);
  });

  test(`${screen}: "Start again" keeps only the area`, async () => {
    const page = await pages.open(`#${screen}/leeds`);
    await chooseArea(page, 'York');
    await type(page, field, text);
    await page.locator('main input[type=radio]').first().check();
    await press(page, 'Start again');
    assert.deepEqual([await page.inputValue(field), await page.inputValue('#q-area')], ['', 'York']);
    assert.equal(await page.locator('main input:checked, .sg-999--now').count(), 0);
    assert.equal(await page.evaluate(() => document.activeElement.tagName), 'H1');
    assert.equal(await warnsOnLeaving(page), false);
  });
}

test('the role is remembered with the area, and can be bookmarked with it', async () => {
  const page = await pages.open('#concern/leeds/teacher');
  assert.equal(await page.inputValue('#q-reporter'), 'teacher');
  await page.selectOption('#q-reporter', 'nurse');
  await type(page, ...FIELDS.concern);
  await page.check('#q-suggestion-neglect-q-no');
  await press(page, 'Start again');
  await page.check('#q-fact-immediate-danger-q-no');
  const record = await savedRecord(page);
  assert.deepEqual([record.area, entries(record)], ['leeds', [{type: 'facts', reporter: 'nurse', 'record-keeper': 'nurse', 'immediate-danger': 'no'}]]);
});

test('danger is shown while the page asks whether it is the same child', async () => {
  for (const screen of ['concern', 'due']) {
    const page = await pages.open(`#${screen}`);
    await type(page, FIELDS[screen][0], 'he is being strangled right now');
    await leaveAndReturn(page);
    assert.match(await page.innerText('h1'), /^Is this about the same child/);
    assert.match(await page.innerText('#danger'), /Call 999/);
    assert.doesNotMatch(await page.innerText('main'), /strangled|Suggested by/);
    await press(page, 'No, start again');
    assert.equal(await page.locator('.sg-999--now, #danger .sg-answer').count(), 0);
  }
});

test('the browser warns before an unsaved concern is lost', async () => {
  const page = await pages.open('#concern');
  await chooseArea(page, 'Leeds');
  await page.selectOption('#q-reporter', 'teacher');
  assert.equal(await warnsOnLeaving(page), false);
  // The person is still typing, so the note has not been read yet.
  await page.evaluate(() => {
    window.setTimeout = () => 0;
  });
  await page.fill(...FIELDS.concern);
  assert.equal(await warnsOnLeaving(page), true);

  const other = await pages.open('#concern');
  await type(other, ...FIELDS.concern);
  assert.equal(await warnsOnLeaving(other), true);
  await savedRecord(other);
  assert.equal(await warnsOnLeaving(other), false);
});

test('unsaved answers stay if the person does not agree to delete them', async () => {
  const page = await pages.open('#concern');
  await type(page, ...FIELDS.concern);
  await page.evaluate(() => {
    window.asked = 0;
    window.confirm = () => window.asked++ < 0;
  });
  await press(page, 'Start again');
  await page.click('text=Back to start page');
  await page.setInputFiles('#saved', {name: 'saved.json', mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify({'safeguard-page': 1, screen: 'concern', answers: {known: 'Another child'}}))});
  await page.waitForFunction(() => window.asked === 2);
  await page.click('text=Get advice on a concern about a child');
  await press(page, 'Yes, the same child');
  assert.equal(await page.inputValue('#q-known'), FIELDS.concern[1]);
});

test('printing asks whether a new reference is the same child', async () => {
  const page = await pages.open('#concern', {});
  await type(page, '#q-known', 'She is neglected at home');
  await savedRecord(page);
  await type(page, '#q-reference', 'C-2');
  await page.evaluate(() => {
    window.calls = [];
    window.confirm = () => window.calls.push('confirm') > 1;
    window.print = () => window.calls.push('print');
  });
  await press(page, 'Print');
  await press(page, 'Print');
  assert.deepEqual(await page.evaluate(() => window.calls), ['confirm', 'confirm', 'print']);
});

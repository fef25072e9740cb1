// SPDX-License-Identifier: LGPL-2.1-or-later
// A meeting has no quorum, and the next one confirms its decisions. Each task starts on Thursday 24 December 2026.
import assert from 'node:assert/strict';
import {after, before} from 'node:test';
import {answered, chooseArea, press, saved, start, type, wordText} from './browser.mjs';
import {task} from './task.mjs';

const PARTNERS = ['The council\'s delegated safeguarding partner', 'The delegated safeguarding partner for the police',
  'The delegated safeguarding partner for health'];
const PLAN = 'Adopt the neglect plan';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const fileOf = (text, name = 'saved.json') => ({name, mimeType: 'text/plain', buffer: Buffer.from(text)});
const save = async page => (await saved(page, page.getByRole('button', {name: 'Save record'}))).text;
const cards = async page => (await page.locator('.sg-answer').allInnerTexts()).join('\n');
const errors = page => page.locator('#errors').innerText();

async function hold(page, date, members, group = 'The executive') {
  await chooseArea(page, 'Leeds');
  await press(page, 'Continue');
  await page.getByLabel('Which group met?').selectOption({label: group});
  await page.getByLabel('When did it meet?').fill(date);
  await press(page, 'Continue');
  for (const name of members)
    await page.getByRole('checkbox', {name, exact: true}).click();
  await answered(page);
  return page;
}

async function addDecision(page, what) {
  await page.getByText('Agenda items, arrivals').click();
  await press(page, 'A decision is made without a vote');
  await page.locator('#q-what').fill(what);
  await press(page, 'Add to the record');
}

async function chooseEarlier(page, ...files) {
  await page.getByLabel('Records of earlier meetings').setInputFiles(files);
  await press(page, 'Continue');
}

task('the later meeting picks the decisions, and both sets of minutes agree', () => pages, async ({open, check}) => {
  let page = await hold(await open('#meeting'), '6/10/2026', PARTNERS.slice(0, 2));
  await press(page, 'Add a vote');
  await page.getByLabel('Something else').check();
  await page.getByLabel('Describe the decision').fill(PLAN);
  for (const voter of ['the local authority', 'the police'])
    await page.getByRole('group', {name: `How did ${voter} vote?`}).getByLabel('For').check();
  await press(page, 'Add the vote');
  await addDecision(page, 'Renew the website');
  assert.match(await cards(page), /Waiting to be confirmed[^]*neglect plan[^]*Renew the website/);
  assert.doesNotMatch(await cards(page), /Refer|Any other decision|notif/);
  await check('confirm-waiting');
  const first = await save(page);
  assert.match(JSON.parse(first).id, /^M-[0-9a-f]{8}$/);

  page = await hold(await open('#meeting'), '15/12/2026', PARTNERS);
  await press(page, 'Confirm an earlier decision');
  await chooseEarlier(page);
  assert.match(await errors(page), /Choose the saved record/);
  await chooseEarlier(page, fileOf('Not a record', 'notes.json'));
  assert.match(await errors(page), /notes\.json/);
  await check('confirm-files');
  await chooseEarlier(page, fileOf(first));
  await page.getByLabel(`${PLAN} (the executive, Tue 6 Oct 2026)`).check();
  await check('confirm-pick');
  await press(page, 'Add to the record');
  assert.match(await cards(page), /confirmed these earlier decisions\s+Adopt the neglect plan .*held on Tue 6 Oct 2026/);
  await check('confirm-done');
  assert.match(await wordText(page, 'Save the minutes in Word'), /6 October 2026.* confirmed: Adopt the neglect plan/);

  await page.getByText('Prepare the next agenda').click();
  await page.getByLabel('Include records').setInputFiles(fileOf(first));
  await page.getByLabel('Date of the next meeting').fill('19/1/2027');
  const agenda = await wordText(page, 'Save the agenda in Word');
  assert.deepEqual([agenda.includes('Renew the website'), agenda.includes(PLAN), await errors(page)], [true, false, '']);
  await check('confirm-agenda');

  await press(page, 'Confirm an earlier decision');
  await chooseEarlier(page, fileOf(first));
  assert.equal(await page.getByRole('checkbox').count(), 1);
  await page.getByLabel('Renew the website').check();
  await press(page, 'Add to the record');
  const second = await save(page);

  page = await open();
  await page.setInputFiles('#saved', fileOf(first));
  await press(page, 'Add the confirmation from a later meeting');
  await page.getByLabel('Record of the later meeting').setInputFiles(fileOf(second));
  await press(page, 'Update this meeting');
  assert.match(await cards(page), /confirmed later, on Tue 15 Dec 2026[^]*Renew the website: confirmed on Tue 15 Dec 2026/);
  assert.doesNotMatch(await cards(page), /Waiting|Not confirmed|Check your own quorum/);
  await check('confirm-updated');
  assert.match(await wordText(page, 'Save the minutes in Word'), /confirmed later, on .*15 December 2026/);
});

task('a meeting without a quorum cannot confirm, unless its own quorum was met', () => pages, async ({open}) => {
  let page = await hold(await open('#meeting'), '6/10/2026', PARTNERS.slice(0, 2));
  await addDecision(page, PLAN);
  const first = await save(page);

  page = await hold(await open('#meeting'), '15/12/2026', PARTNERS.slice(0, 2));
  for (const isMet of [false, true]) {
    await press(page, 'Confirm an earlier decision');
    await chooseEarlier(page, fileOf(first));
    await page.getByLabel(PLAN).check();
    await press(page, 'Add to the record');
    if (isMet)
      break;
    assert.match(await errors(page), /cannot confirm/);
    await press(page, 'Cancel');
    await press(page, 'Our own quorum was met');
    await press(page, 'Add to the record');
  }
  assert.match(await cards(page), /own quorum was met[^]*confirmed these earlier decisions/);
});

task('roles have no empty values, and a question about a chair is answered', () => pages, async ({open, check}) => {
  const page = await open('#who/salford');
  await page.getByLabel('What a group or person does').check();
  for (const who of ['Practice Review sub-group', 'the police', 'the executive']) {
    await type(page, '#q-who', who);
    assert.match(await cards(page), /Duties/);
    assert.doesNotMatch(await cards(page), /null|undefined/);
  }
  await type(page, '#q-who', 'Who chairs the rapid review?');
  assert.match(await page.innerText('#answer'), /do not name a chair.*business unit/);
  await check('who-chairs');

  const search = await open('#search/salford');
  await type(search, '#q-query', 'Who chairs the rapid review?');
  assert.match(await search.innerText('main'), /do not name a chair.*business unit/);
  await check('search-chairs');
});

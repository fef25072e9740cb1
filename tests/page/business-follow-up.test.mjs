// SPDX-License-Identifier: LGPL-2.1-or-later
// A business unit saves a record, and carries on with it later. Each task starts on Thursday 24 December 2026.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before} from 'node:test';
import {PYTHON, answered, chooseArea, press, saved, start} from './browser.mjs';
import {task} from './task.mjs';

const READ_WORD = 'import sys, zipfile; sys.stdout.buffer.write(zipfile.ZipFile(sys.argv[1]).read("word/document.xml"))';
const JANUARY = {now: new Date('2027-01-05T10:00:00Z')};
const APRIL = {now: new Date('2027-04-12T09:00:00Z')};

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const save = async (page, name = 'Save record') => (await saved(page, page.getByRole('button', {name, exact: true}))).text;
const choose = (page, name, answer) => page.getByRole('group', {name}).getByLabel(answer, {exact: true}).check();
const fileOf = (text, name = 'saved.json') => ({name, mimeType: 'text/plain', buffer: Buffer.from(text)});

async function follow(page, name) {
  await page.getByRole('link', {name, exact: true}).click();
  await answered(page);
}

async function fill(within, values) {
  for (const [label, value] of Object.entries(values))
    await within.getByLabel(label).fill(value);
}

async function begin(page, link) {
  await follow(page, link);
  await chooseArea(page, 'Rutland');
  await press(page, 'Continue');
  return page;
}

async function reopen(page, text) {
  await page.setInputFiles('#saved', fileOf(text));
  await page.locator('#answer').waitFor();
  await answered(page);
  return page;
}

task('a local review that is already under way is put on hold', () => pages, async ({open, check}) => {
  let page = await begin(await open(), 'Respond to a serious incident');
  await choose(page, 'Is any child in danger', 'Yes');
  await choose(page, 'Is a review already under way?', 'Yes');
  await page.getByLabel('Which stage has it reached?').selectOption('local-review');
  await fill(page, {'When did that stage begin?': '1/9/2027'});
  await press(page, 'Show what to do');
  assert.match(await page.innerText('#errors'), /future/);
  await page.locator('.sg-answer--now').waitFor();
  await choose(page, 'Is any child in danger', 'No');
  for (const question of ['seriously harmed', 'abuse or neglect'])
    await choose(page, question, 'Yes');
  await fill(page, {'When did that stage begin?': '1/9/2026'});
  await check('review-under-way-form');
  await press(page, 'Show what to do');
  await check('review-under-way');
  // The headline asks for the report 7 working days before it is published.
  assert.equal(await page.innerText('.sg-answer__when'), 'By Thu 18 Feb 2027: 37 working days left');
  // Six months from the decision.
  assert.match(await page.textContent('.sg-two > :first-child'), /Mon 1 Mar 2027/);
  assert.equal(await page.locator('.sg-tag--overdue, .sg-answer--today').count(), 0);

  const text = await save(page);
  page = await reopen(await open('', JANUARY), text);
  await press(page, 'Put on hold');
  await choose(page, 'What is the hold for?', 'Criminal proceedings');
  await fill(page, {'When will you next review the hold?': '5/2/2027'});
  await press(page, 'Add to the record');
  await check('review-on-hold');
  assert.match(await page.innerText('.sg-answer'), /Fri 5 Feb 2027/);
  assert.deepEqual(JSON.parse(await save(page)).events.filter(({type}) => type !== 'facts').map(({type, at}) => [type, at.slice(0, 10)]),
    [['imported', '2026-09-01'], ['put-on-hold', '2027-01-05']]);
});

async function agenda(page, date, earlier = []) {
  // It stays open once it has been used.
  if (!await page.getByLabel('Date of the next meeting').isVisible())
    await page.getByText('Prepare the next agenda').click();
  await page.getByLabel('Include records').setInputFiles(earlier);
  await fill(page, {'Date of the next meeting': date});
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the agenda in Word')]);
  return execFileSync(PYTHON, ['-c', READ_WORD, await download.path()], {encoding: 'utf8'});
}

task('a subgroup’s action is on its next agenda until it is completed', () => pages, async ({open, check, size}) => {
  let page = await begin(await open(), 'Check a meeting and its votes');
  await page.getByLabel('Which group met?').selectOption(size === 'phone' ? 'not-listed' : 'quality-assurance');
  await fill(page, {'When did it meet?': '10/12/2026', ...size === 'phone' ? {'What is the subgroup called?': 'Neglect subgroup'} : {}});
  await press(page, 'Continue');
  await press(page, 'Add an action');
  await fill(page, {'Reference': 'A1', 'What needs to be done?': 'Audit ten cases', 'Which agency': 'Police', 'Due date': '4/1/2027'});
  await press(page, 'Add to the record');

  const text = await save(page);
  page = await reopen(await open('', JANUARY), text);
  assert.match(await page.innerText('.sg-meeting-card'), /Audit ten cases[^]*overdue since Mon 4 Jan 2027/);
  assert.equal(await page.locator('.sg-checklist').getByText('Audit ten cases').count(), 0);
  assert.match(await agenda(page, '4/2/2027'), /4 February 2027[^]*Audit ten cases/);
  await check('meeting-action');
  assert.equal(await page.locator('.govuk-error-summary:visible').count(), 0);
  await page.getByRole('button', {name: /^An action is completed: .*Audit ten cases/}).click();
  await check('meeting-action-form');
  await press(page, 'Add to the record');
  const earlier = {...JSON.parse(text.replaceAll('2026-12-10', '2026-11-10').replace('Audit ten cases', 'Revise the leaflet')), id: 'M0'};
  const today = await agenda(page, '5/1/2027', [fileOf(JSON.stringify(earlier)), fileOf(text.slice(0, 60), 'cut.json'),
    fileOf('', 'empty.json'), fileOf('{"a": 1}', 'other.json')]);
  for (const name of [/cut\.json/, /empty\.json/, /other\.json/])
    assert.match(await page.innerText('#errors'), name);
  assert.match(today, /Revise the leaflet/);
  assert.doesNotMatch(today, /Audit ten cases/);
});

const row = (page, name) => page.getByRole('group', {name});
const figures = page => page.locator('.sg-fund__figures b').allInnerTexts();

async function spend(page, amount) {
  await press(page, 'Enter the budget and spending');
  await fill(row(page, /^Training$/), {Spent: amount});
  await press(page, 'See what is left');
}

task('a fund moves into its second year', () => pages, async ({open, check}) => {
  let page = await begin(await open(), 'See what is left in the budget');
  await fill(page, {'Money brought forward': '1,000'});
  await fill(row(page, /^(The )?police$/i), {Promised: '20,000', Paid: '18,000'});
  await press(page, 'Continue');
  await spend(page, '5,000');

  const text = await save(page);
  page = await reopen(await open('', APRIL), text);
  await check('fund-year-ended');
  await press(page, 'Start 2027-28');
  await check('fund-year-started');
  await page.getByRole('listitem').filter({hasText: 'Pay the remaining £2,000'}).getByRole('button', {name: 'Money is received'}).click();
  await fill(page, {Amount: '2,000'});
  await check('fund-arrears');
  await press(page, 'Add to the record');
  await press(page, 'Contributions');
  await fill(row(page, /^(The )?police$/i), {Promised: '21,000', Paid: '10,000'});
  await press(page, 'Update the contributions');
  await spend(page, '500');
  await check('fund-second-year');
  assert.deepEqual(await figures(page), ['£14,000', '£12,000', '£500', '£25,500']);
  await page.getByLabel('Financial year').selectOption('2026-27');
  await press(page, 'Show the year');
  assert.deepEqual(await figures(page), ['£1,000', '£18,000', '£5,000', '£14,000']);
});

async function raiseDispute(page, date) {
  await press(page, 'Continue');
  await page.getByLabel('No', {exact: true}).check();
  await page.getByLabel('Who raised it?').selectOption('school');
  await page.getByRole('checkbox', {name: 'Children\'s social care'}).check();
  await fill(page, {'What is it about?': 'A closed referral', 'When was it raised?': date});
  await press(page, 'Show what happens next');
}

task('the rules are amended while a dispute is overdue', () => pages, async ({open, check}) => {
  let page = await open('#rules');
  await chooseArea(page, 'Rutland');
  await fill(page, {'Who adopted the rules?': 'the executive', 'When were they adopted?': '1 April 2026'});
  await press(page, 'Continue');
  const rules = await save(page, 'Save the rules as a file');
  await follow(page, 'Safeguard');
  await follow(page, 'Resolve a professional disagreement');
  await raiseDispute(page, '21/12/2026');
  const text = await save(page);

  page = await open('#rules', JANUARY);
  await page.getByLabel('Open a rules file').setInputFiles(fileOf(rules, 'rules.yaml'));
  await page.getByRole('button', {name: 'Change Stage 1 (Disagreements about a child)'}).click();
  await fill(page, {'Time allowed': '10'});
  await check('amend-form');
  await press(page, 'Use this rule');
  await check('amended');
  await follow(page, 'Safeguard');
  await reopen(page, text);
  await check('amended-dispute');
  // It keeps its 2 working days. With 10, it would have had until 7 January.
  assert.match(await page.innerText('[aria-current=step]'), /Wed 23 Dec 2026/);
  assert.match(await page.innerText('.sg-answer'), /overdue/i);
  await press(page, 'Start again');
  await raiseDispute(page, '5/1/2027');
  assert.match(await page.innerText('[aria-current=step]'), /Tue 19 Jan 2027/);
});

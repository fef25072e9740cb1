// SPDX-License-Identifier: LGPL-2.1-or-later
// A school disagrees with social care. Today is Thursday 24 December 2026. 25 and 28 December and 1 January are bank holidays.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before, test} from 'node:test';
import {PYTHON, answered, chooseArea, leaveAndReturn, press, saved, start} from './browser.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const CHALLENGE = 'Our referral was closed with <b>no</b> further action.';
const CHILD_FIRST = 'A disagreement never holds up help for the child.';
const READ_WORD = 'import re, sys, zipfile; print(re.sub("<[^>]*>", "", zipfile.ZipFile(sys.argv[1]).read("word/document.xml").decode()))';

const currentStage = page => page.innerText('[aria-current=step]');
const written = page => page.getByRole('region', {name: 'The written challenge'}).innerText();
const hasRedCard = async page => await page.locator('#danger .sg-answer--now').count() === 1;

async function describe(page, {risk = 'No', challenge = CHALLENGE} = {}) {
  await page.getByLabel(risk, {exact: true}).check();
  await page.getByLabel('Who raised it?').selectOption('school');
  await page.getByRole('checkbox', {name: 'Children\'s social care'}).check();
  await page.getByLabel('What is it about?').fill('A closed referral');
  await page.getByLabel('When was it raised?').fill('22/12/2026');
  await page.getByLabel('What do you disagree with, and why?').fill(challenge);
  await page.getByLabel('What do you want to happen?').fill('An assessment.');
}

async function begin(area) {
  const page = await pages.open(`#disagreement${area && `/${area}`}`);
  await press(page, 'Continue');
  return page;
}

async function reopen(json) {
  const page = await pages.open('');
  await page.setInputFiles('#saved', {name: 'saved.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(json))});
  await page.locator('.sg-of').waitFor();
  await answered(page);
  return page;
}

task('a school disagrees with social care', () => pages, async ({open, check}) => {
  const page = await open();
  await page.getByRole('link', {name: 'Resolve a professional disagreement'}).click();
  await chooseArea(page, 'Kent');
  await check('disagreement-area');
  await press(page, 'Continue');
  await press(page, 'Show what happens next');
  assert.equal(await page.locator('.govuk-error-summary li').count(), 3);
  assert.equal(await page.getByText('What kind of disagreement').isVisible(), false);
  await describe(page);
  await check('disagreement-form');
  await press(page, 'Show what happens next');
  // The model suggests 2 working days at stage 1, and 3 at stage 2.
  assert.match(await currentStage(page), /^Stage 1: The practitioners[^]*Respond to the challenge: the local authority[^]*Suggested date: Thu 24 Dec 2026/);
  assert.equal(await page.getByRole('region', {name: 'Stages'}).getByRole('listitem').count(), 4);
  assert.ok((await written(page)).includes(CHALLENGE));
  assert.ok(await page.getByText(CHILD_FIRST).isVisible());
  await check('disagreement-answer');

  await press(page, 'Record a response');
  await page.getByLabel('What was the response?').fill('Early help can meet the need.');
  await page.getByLabel('When?').fill('21/12/2026');
  await press(page, 'Add to the record');
  assert.match(await page.innerText('#q-at-error'), /Mon 21 Dec 2026 is before its stage began on Tue 22 Dec 2026/);
  await page.getByLabel('When?').fill('yesterday');
  await press(page, 'Add to the record');
  assert.match(await page.innerText('.sg-steps > li'), /resolves your concern[^]*Who: the school/);

  await press(page, 'Escalate');
  assert.equal(await page.getByLabel('What do you disagree with').inputValue(), CHALLENGE);
  await page.getByLabel('What do you disagree with').fill('The family has declined early help.');
  await check('disagreement-escalate');
  await press(page, 'Add to the record');
  assert.match(await currentStage(page), /^Stage 2: The line managers[^]*Suggested date: Thu 31 Dec 2026/);
  assert.match(await written(page), /Stage 2[^]*declined early help[^]*Stage 1[^]*Early help can meet the need/);
  const [letter] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the written challenge as a Word file')]);
  assert.match(letter.suggestedFilename(), /^escalation-.*2026-12-24.*\.docx$/);
  const text = execFileSync(PYTHON, ['-c', READ_WORD, await letter.path()], {encoding: 'utf8'});
  for (const part of ['The family has declined early help.', 'An assessment.', 'Early help can meet the need.', '31 Dec'])
    assert.ok(text.includes(part), part);

  await press(page, 'Record that it is resolved');
  await page.getByLabel('What was the outcome?').fill('An assessment was agreed.');
  await press(page, 'Add to the record');
  assert.match(await page.innerText('#answer'), /Closed on Thu 24 Dec 2026/);
  assert.doesNotMatch(await page.innerText('.sg-answer'), /Phone|Contact/);
  assert.equal(await page.locator('[aria-current=step]').count(), 0);
  await check('disagreement-resolved');
  const {events} = JSON.parse((await saved(page, page.getByRole('button', {name: 'Save record'}))).text);
  assert.deepEqual(events.map(({type, by}) => [type, by]),
    [['raised', 'school'], ['responded', 'local-authority'], ['escalated', 'school'], ['resolved', undefined]]);
  assert.deepEqual(events[0].parties, ['school', 'local-authority']);
});

test('each area has a stage and a date, and a school is not asked to choose a process', async () => {
  const suggested = /Suggested date: Thu 24 Dec 2026/;
  // London's procedure suggests 5 working days.
  for (const [area, date] of Object.entries({'islington': /Suggested date: Thu 31 Dec 2026/, 'leeds': suggested, 'rutland': suggested,
    'stockport': suggested, '': suggested})) {
    const page = await begin(area);
    await describe(page);
    const kind = page.getByRole('radio', {name: 'between practitioners'});
    assert.equal(await kind.count(), 0, area);
    await press(page, 'Show what happens next');
    assert.match(await currentStage(page), date, area);
    assert.equal((await page.innerText('.sg-answer__when')).startsWith('By '), false, area);
    assert.deepEqual(page.troubles, []);
  }
});

test('danger in a challenge stays after the form is sent, until it is over', async () => {
  const page = await begin('leeds');
  await describe(page, {challenge: 'The baby is home alone'});
  await press(page, 'Show what happens next');
  assert.match(await currentStage(page), /^Stage 1/);
  assert.ok(await hasRedCard(page));
  assert.ok(await page.getByText(CHILD_FIRST).isVisible());
  await press(page, 'Record that the emergency is over');
  await press(page, 'Add to the record');
  await page.locator('#danger .sg-answer--now').waitFor({state: 'detached'});
});

test('a risk to the child comes first, even before the other questions are answered', async () => {
  const page = await begin('stockport');
  await page.getByLabel('Yes, and it is an emergency').check();
  await page.locator('#danger').getByText('999').first().waitFor();
  const other = await begin('kent');
  await describe(other, {risk: 'Yes, but it is not an emergency'});
  await press(other, 'Show what happens next');
  assert.match(await other.innerText('#answer'), /senior managers today/);
  await press(other, 'Record that the risk has ended');
  await press(other, 'Add to the record');
  assert.match(await other.innerText('#answer'), /stage 1 of 4/);
});

test('one disagreement is not shown for the next', async () => {
  const page = await begin('leeds');
  await describe(page);
  await press(page, 'Show what happens next');
  await leaveAndReturn(page);
  await page.getByRole('heading', {name: 'Is this about the same disagreement?'}).waitFor();
  assert.doesNotMatch(await page.innerText('main'), /referral was closed/);
  await press(page, 'No, start again');
  await press(page, 'Continue');
  assert.match(await page.innerText('.sg-of'), /Leeds$/);
  assert.equal(await page.getByLabel('What do you disagree with').inputValue(), '');
});

test('files that the earlier screen saved', async () => {
  const file = answers => ({'safeguard-page': 1, 'version': '1.2.0', 'screen': 'disagreement', 'saved': '2026-12-23T09:00', answers, 'headline': null});
  const who = {one: 'A school, college or nursery', two: 'Children’s social care', about: 'help', area: 'kent'};
  let page = await reopen(file({...who, 'raised': '21/12/2026', 'step-1': 'escalated', 'day-1': 'today', 'step-2': 'responded'}));
  assert.match(await currentStage(page), /^Stage 2[^]*Suggested date: Wed 30 Dec 2026/);
  assert.match(await page.innerText('main'), /should get help.*A school, college or nursery.*Children’s social care.*Still to be recorded: responded/);
  page = await reopen(file({...who, raised: 'child in danger now'}));
  assert.match(await page.getByLabel('What is it about?').inputValue(), /should get help.*A school, college or nursery/);
  assert.equal(await page.getByLabel('When was it raised?').inputValue(), 'child in danger now');
  await page.locator('#danger').getByText('999').first().waitFor();
});

test('not being sure about the risk is recorded, and has to be settled today', async () => {
  const page = await begin('kent');
  await describe(page, {risk: 'Not sure'});
  await page.getByLabel('When was it raised?').fill('today');
  await press(page, 'Show what happens next');
  const {text} = await saved(page, page.getByRole('button', {name: 'Save record'}));
  assert.equal(JSON.parse(text).events[0]['risk-not-known'], true);
  assert.match(await page.innerText('#answer'), /today.*at risk/);
  await press(page, /^Change Thu 24 Dec 2026/);
  await page.getByRole('radio', {name: 'No', exact: true}).check();
  await page.fill('#q-correction-reason', 'Checked with the safeguarding lead');
  await press(page, 'Save the correction');
  assert.doesNotMatch(await page.innerText('#answer'), /at risk/);
});

test('the answer, stage and letter agree once a child at risk is with the senior managers', async () => {
  const page = await reopen({'safeguard-record': 1, 'kind': 'dispute', 'id': 'D-1', 'area': 'rutland', 'events': [
    {id: 'e1', type: 'raised', at: '2026-12-22', by: 'school', parties: ['school', 'local-authority']},
    {id: 'e2', type: 'at-risk', at: '2026-12-24'},
    {id: 'e3', type: 'escalated', at: '2026-12-24', by: 'school', to: 'model-senior-managers'}]});
  assert.match(await page.innerText('#answer'), /at risk.*for the senior managers to act today/);
  const stage = await currentStage(page);
  assert.match(stage, /Resolve or escalate: the senior managers/);
  const [letter] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the written challenge as a Word file')]);
  const text = execFileSync(PYTHON, ['-c', READ_WORD, await letter.path()], {encoding: 'utf8'});
  assert.match(text, new RegExp(`agreement today[^.]*\\.[^.]* ${/Suggested date: \w+ (\d+ \w+)/.exec(stage)[1]}`));
});

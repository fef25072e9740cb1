// SPDX-License-Identifier: LGPL-2.1-or-later
// A business manager makes the partnership's own rules, and saves a copy of the page for the intranet.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {after, before, test} from 'node:test';
import {pathToFileURL} from 'node:url';
import {answered, chooseArea, press, saved, start} from './browser.mjs';
import {PROGRAM} from './program.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const AWKWARD = '</script><!-- <b>"a"</b> \'b\' {{main}} $& - c: [d, #e] \\n 😀';
const IN_USE = 'Using Rutland\'s own rules, adopted by the executive on 1 Apr 2026.';
const EXAMPLE = readFileSync(new URL('../../examples/overlay/rutland-arrangements.yaml', import.meta.url), 'utf8');

const named = (page, name) => page.getByRole('button', {name, exact: true});
const line = page => page.getByRole('region', {name: 'Rules in use'});
const errors = page => page.locator('.govuk-error-summary');
const changeLink = (page, name) => page.getByRole('button', {name: `Change ${name}`});
const rowText = (page, name) => page.locator('dl > div', {has: changeLink(page, name)}).innerText();
const warns = page => page.evaluate(() => !dispatchEvent(new Event('beforeunload', {cancelable: true})));
const policyOf = html => /<meta http-equiv="Content-Security-Policy" content="([^"]*)"/.exec(html)[1];

async function follow(page, name) {
  await page.getByRole('link', {name, exact: true}).click();
  await answered(page);
}

async function adopt(page, by = 'the executive') {
  await chooseArea(page, 'Rutland');
  await page.getByLabel('Who adopted the rules?').fill(by);
  await page.getByLabel('When were they adopted?').fill('1 April 2026');
  await press(page, 'Continue');
}

async function change(page, name, fields) {
  await changeLink(page, name).click();
  for (const [label, value] of Object.entries(fields))
    await page.getByLabel(label, {exact: true}).fill(value);
  await press(page, 'Use this rule');
}

async function openCopy(page, name, html, hash = '') {
  await page.goto(pathToFileURL(await pages.file(name, html)).href + hash);
  await page.locator('#starting').waitFor({state: 'detached'});
  await answered(page);
}

async function openRules(page, name, text) {
  await page.getByLabel('Open a rules file').setInputFiles(await pages.file(name, text));
  await answered(page);
}

/** Returns the text of the first stage. */
async function raiseDispute(page, date) {
  await follow(page, 'Safeguard');
  await follow(page, 'Resolve a professional disagreement');
  await press(page, 'Continue');
  await page.getByLabel('No', {exact: true}).check();
  await page.getByLabel('Who raised it?').selectOption('school');
  await page.getByRole('checkbox', {name: 'Children\'s social care'}).check();
  await page.getByLabel('What is it about?').fill('A closed referral');
  await page.getByLabel('When was it raised?').fill(date);
  await press(page, 'Show what happens next');
  return page.innerText('[aria-current=step]');
}

const NOTE = 'She told me that her dad hit her with a belt last week.';

/** Each screen starts with the area of the rules, and answers by them. It is 5.40am on Thursday 24 December 2026. */
async function checkAnswers(page) {
  await follow(page, 'Safeguard');
  await follow(page, 'Get advice on a concern about a child');
  await page.getByLabel('What do you know?').fill(NOTE);
  await page.locator('.sg-answer').getByText(/01632\s960002/).first().waitFor({state: 'attached'});

  // 4 working days, without Christmas Day and the bank holiday on 28 December. The model would suggest 24 December.
  const stage = await raiseDispute(page, '22/12/2026');
  assert.match(stage, /Wed 30 Dec 2026/);
  assert.doesNotMatch(stage, /suggest/i);

  await follow(page, 'Safeguard');
  await follow(page, 'Check a meeting and its votes');
  await press(page, 'Continue');
  await page.getByLabel('Which group met?').selectOption({label: 'The executive'});
  await page.getByLabel('When did it meet?').fill('15/12/2026');
  await press(page, 'Continue');
  for (const name of ['The council\'s delegated safeguarding partner', 'The delegated safeguarding partner for health'])
    await page.getByRole('checkbox', {name, exact: true}).check();
  await answered(page);
  // The model would need the police too.
  assert.deepEqual(await page.locator('.sg-answer__when').allInnerTexts(), ['Quorate']);
  await line(page).getByText(IN_USE).waitFor();
}

task('use our own rules, and save a copy with them', () => pages, async ({open, check}) => {
  const page = await open();
  await follow(page, 'Use your own rules');
  await press(page, 'Continue');
  assert.equal(await errors(page).getByRole('link').count(), 3);
  await check('rules-start');
  await adopt(page);
  await line(page).getByText(IN_USE).waitFor();
  assert.match(await rowText(page, 'Stage 1 (Disagreements about a child)'), /2 working days\s+From the model/);

  await change(page, 'Rapid review (', {'Time allowed': '20 working days'});
  assert.match(await errors(page).innerText(), /national limit, which is 15 working days/);
  assert.match(await page.locator('form .govuk-error-message').innerText(), /15 working days/);
  await check('rules-too-long');
  await press(page, 'Cancel');
  assert.match(await rowText(page, 'Rapid review ('), /15 working days/);

  await change(page, 'Children\'s social care out of hours', {'Phone number': '01632 960002'});
  await change(page, 'Stage 1 (Disagreements about a child)', {'Time allowed': '4'});
  assert.match(await page.innerText('#rules-overview'), /4 working days after the disagreement was raised\.\s+own/);
  await changeLink(page, 'The executive').click();
  await page.getByLabel('New quorum').fill('two partners');
  await check('rules-quorum');
  await page.keyboard.press('Enter');
  await page.locator('button:focus', {hasText: 'Change'}).waitFor();
  assert.match(await rowText(page, 'The executive'), /at least 2 of[^]*Your own rule/);
  await check('rules-summary');
  await checkAnswers(page);

  await follow(page, 'See these rules');
  const file = await saved(page, named(page, 'Save the rules as a file'));
  assert.equal(file.name, 'rutland-own-rules-saved-2026-12-24.yaml');
  execFileSync(PROGRAM, ['policy', 'check', await pages.file(file.name, file.text)]);
  const copy = await saved(page, named(page, 'Save a copy with our rules'));
  assert.equal(copy.name, 'safeguard.html');
  assert.equal(policyOf(copy.text), policyOf(readFileSync(new URL(page.url()), 'utf8')));
  assert.ok(!copy.text.includes(NOTE));

  await openCopy(page, 'copy.html', copy.text);
  await line(page).getByText(IN_USE).waitFor();
  await check('rules-copy');
  await checkAnswers(page);
});

test('amending saved rules leaves an overdue dispute overdue', async () => {
  const page = await pages.open('#rules');
  await adopt(page);
  await saved(page, named(page, 'Save the rules as a file'));
  for (const days of ['3', '4'])
    await change(page, 'Stage 1 (Disagreements about a child)', {'Time allowed': days});
  const copy = await saved(page, named(page, 'Save a copy with our rules'));
  // 2 working days before the amendment on 24 December, and 4 from then on.
  assert.match(await raiseDispute(page, '21/12/2026'), /Wed 23 Dec 2026/);
  for (const [day, due] of [[21, /Wed 23 Dec 2026/], [24, /Mon 4 Jan 2027/]]) {
    await openCopy(page, `amended-${day}.html`, copy.text);
    assert.match(await raiseDispute(page, `${day}/12/2026`), due);
  }
});

test('text stays text, and a copy can be changed, saved again and emptied', async () => {
  const page = await pages.open('#rules');
  await adopt(page, AWKWARD);
  await change(page, 'Level 2', {'Name of the level': AWKWARD});
  await page.getByText('More details for the copy').click();
  await page.getByLabel('Which team is responsible').fill(AWKWARD);
  await change(page, 'Children\'s social care out of hours', {'Phone number': '01632 960002'});
  assert.equal(await warns(page), true, 'closing the tab would lose the rules');
  const first = await saved(page, named(page, 'Save a copy with our rules'));
  assert.equal(await warns(page), false);

  await openCopy(page, 'first.html', first.text, '#about');
  assert.ok((await line(page).innerText()).includes(`adopted by ${AWKWARD} on`));
  await page.getByText(`This copy is managed by: ${AWKWARD}`).waitFor();
  await follow(page, 'See these rules');
  assert.ok((await rowText(page, 'Level 2')).includes(AWKWARD));
  assert.equal(await page.locator('body b').count(), 0);
  assert.ok((await saved(page, named(page, 'Save a copy with our rules'))).text === first.text, 'saving again changes nothing');

  await change(page, 'Notice of a cut', {'How many months\' notice must a partner give of a cut?': '6'});
  await changeLink(page, 'Level 2').click();
  await page.getByLabel('Name of the level').fill('he is being strangled right now');
  await page.locator('#danger').getByText(/01632\s960002/).first().waitFor({state: 'attached'});
  await press(page, 'Undo our change');
  await openCopy(page, 'second.html', (await saved(page, named(page, 'Save a copy with our rules'))).text, '#rules');
  assert.match(await rowText(page, 'Notice of a cut'), /6 months/);
  assert.match(await rowText(page, 'Level 2'), /Early help/);

  await press(page, 'Remove our rules');
  assert.equal(await line(page).count(), 0);
  await page.getByLabel('Who adopted the rules?').waitFor();
  assert.deepEqual([page.troubles, page.requests], [[], []]);

  for (const [n, [good, bad]] of [['model: 2026', 'model: 1999'], ['{"file":', '{file']].entries()) {
    const damaged = first.text.replace(/id="stored-rules">.*/, stored => stored.replace(good, bad));
    await openCopy(page, `damaged-${n}.html`, damaged, '#concern');
    await line(page).getByRole('alert').getByText('could not be loaded').waitFor();
    await page.locator('#emergency').getByText('Is a child in danger right now?').waitFor();
    await page.getByLabel('What do you know?').fill('he is being strangled right now');
    await page.locator('#danger').getByText('Call 999').first().waitFor();
  }
});

test('files of rules and of answers open, or say what is wrong', async () => {
  const page = await pages.open('#rules');
  for (const [name, text, message] of [
    ['late.yaml', EXAMPLE.replace('8 working days', '30 working days'), /Line 24: .* 15 working days/],
    ['empty.yaml', '', /is empty/],
    ['rules.docx', 'PK', /not a rules file/],
    ['wrong.answers', 'a: [', /cannot be opened/],
  ]) {
    await openRules(page, name, text);
    assert.match(await errors(page).innerText(), message);
    assert.equal(await line(page).count(), 0);
  }

  await openRules(page, 'ours.yaml', Buffer.from(`\ufeff${EXAMPLE}`, 'utf16le'));
  assert.match(await rowText(page, 'Collect the agencies'), /8 working days/);
  await change(page, 'Children\'s social care out of hours', {'Phone number': '01632 960002'});
  await openCopy(page, 'both.html', (await saved(page, named(page, 'Save a copy with our rules'))).text, '#rules');
  assert.match(await rowText(page, 'Collect the agencies'), /8 working days/);
  assert.match(await rowText(page, 'Children\'s social care out of hours'), /01632 960002/);

  await openRules(page, 'york.answers', JSON.stringify({'safeguard-pack-answers': 1, 'answers': {area: 'York', title: 'Safe in York'}}));
  assert.equal(await page.inputValue('#q-title'), 'Safe in York');
  await follow(page, 'Safeguard');
  await page.setInputFiles('#saved', await pages.file('kirklees.yml', readFileSync(new URL('../../examples/overlay/kirklees-numbers.yaml', import.meta.url))));
  await line(page).getByText('Using Kirklees').waitFor();
});

test('a hand-written file and its changes are saved, and open together again', async () => {
  const night = 'Children\'s social care out of hours';
  const page = await pages.open('#rules');
  await openRules(page, 'ours.yaml', EXAMPLE);
  await change(page, night, {'Phone number': '01632 960002'});
  const base = await saved(page, named(page, 'Save the rules as a file'));
  assert.equal(await warns(page), true, 'the phone number is not in that file');
  const changes = await saved(page, named(page, 'Save our changes as a file'));
  assert.equal(await warns(page), false);

  const fresh = await pages.open('#rules');
  const choose = async files => {
    await fresh.getByLabel('Open a rules file').setInputFiles(await Promise.all(files.map(({name, text}) => pages.file(name, text))));
    await answered(fresh);
  };
  const other = {name: 'other.yaml', text: EXAMPLE.replace('id: rutland-arrangements', 'id: rutland-other')};
  for (const files of [[changes], [other, changes], [other, base]]) {
    await choose(files);
    assert.deepEqual([await errors(fresh).getByRole('link').count(), await line(fresh).count()], [1, 0]);
  }
  for (const choices of [[[base, changes]], [[changes, base]], [[base], [changes]]]) {
    for (const files of choices)
      await choose(files);
    assert.match(await rowText(fresh, 'Collect the agencies'), /8 working days/);
    assert.match(await rowText(fresh, night), /01632 960002/);
    assert.equal(await fresh.getByText('by hand').count(), 0);
    await press(fresh, 'Remove our rules');
  }

  await choose([base, {name: 'rejected.yaml', text: `${changes.text}  limit-rapid-review: "16"\n`}]);
  await fresh.getByText('by hand').waitFor();
  await line(fresh).getByText('Some changes could not be used').waitFor();
  await openCopy(fresh, 'rejected.html', (await saved(fresh, named(fresh, 'Save a copy with our rules'))).text, '#rules');
  assert.match(await rowText(fresh, night), /01632 960002/);
  assert.doesNotMatch(await line(fresh).innerText(), /could not/);
});

test('open files are answered again when the rules change', async () => {
  const incident = {'safeguard-record': 1, 'kind': 'incident', 'id': 'SI-9', 'area': 'rutland', 'events': [
    {id: 'e1', type: 'authority-aware', at: '2026-12-01', by: 'local-authority'},
    {'id': 'e2', 'type': 'facts', 'at': '2026-12-01', 'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes'}]};
  const page = await pages.open('#year/rutland');
  const go = async title => {
    await follow(page, 'Safeguard');
    await follow(page, title);
  };
  const isDue = date => page.getByRole('row', {name: new RegExp(`SI-9.*${date} Dec 2026`)}).first().waitFor();
  await page.getByLabel('Choose your files').setInputFiles(await pages.file('incident.json', JSON.stringify(incident)));
  // 5 working days from Tuesday 1 December, and then 3.
  await isDue('Tue 8');
  await go('Use your own rules');
  await adopt(page);
  await change(page, 'Notification of a serious incident', {'Time allowed': '3'});
  await go('Track your partnership’s year');
  await isDue('Fri 4');
  await go('Use your own rules');
  await press(page, 'Remove our rules');
  await go('Track your partnership’s year');
  await isDue('Tue 8');
});

test('a record says when the rules that it was saved with are missing', async () => {
  let page = await pages.open('#rules');
  const warning = () => page.getByText(/was saved using a partnership’s own rules|was kept under local rules/).locator('visible=true');
  const reopen = async files => {
    await page.setInputFiles('#saved', files);
    await page.locator('#answer').waitFor();
    await answered(page);
  };
  await adopt(page);
  await follow(page, 'Safeguard');
  await follow(page, 'Work out due dates');
  await page.getByLabel('Referral received').check();
  await page.getByLabel('When?').fill('today');
  await press(page, 'Show the due dates');
  const {text} = await saved(page, named(page, 'Save record'));
  const file = await pages.file('own.json', text);
  await follow(page, 'Safeguard');
  await reopen(file);
  assert.equal(await warning().count(), 0);
  assert.equal((await saved(page, named(page, 'Save record'))).text, text);

  const concern = await pages.file('own-concern.json',
    JSON.stringify({...JSON.parse(text), id: 'c-2', events: [{id: 'e1', type: 'facts', at: '2026-12-23', neglect: 'yes'}]}));
  const older = await pages.file('own-older.json', JSON.stringify({...JSON.parse(text), 'x-safeguard-overlays': undefined}));
  for (const files of [[file], [concern], [older], [file, concern]]) {
    page = await pages.open('');
    await reopen(files);
    assert.equal(await warning().count(), files.length);
  }
});

task('a council’s numbers are full ones, and do not follow the rules to another council', () => pages, async ({open, check}) => {
  const page = await open('#rules');
  await adopt(page);
  await change(page, 'Children\'s social care in office hours', {'Phone number': '999'});
  assert.match(await errors(page).innerText(), /full telephone number/);
  await page.getByLabel('Phone number', {exact: true}).fill('01632 960001');
  await press(page, 'Use this rule');
  assert.match(await page.innerText('main'), /01632 960001/);
  await changeLink(page, 'Whose rules').click();
  await chooseArea(page, 'Kent');
  await press(page, 'Use this rule');
  await page.getByText('they have been removed').waitFor();
  assert.doesNotMatch(await page.innerText('main'), /01632 960001/);
  assert.match(await line(page).innerText(), /Kent.*the executive on 1 Apr 2026/);
  await check('rules-other-council');
});

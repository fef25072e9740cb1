// SPDX-License-Identifier: LGPL-2.1-or-later
// A business manager wants to know what is left in the budget.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {after, before, test} from 'node:test';
import {fileURLToPath} from 'node:url';
import {PYTHON, answered, chooseArea, press, saved, start} from './browser.mjs';
import {checkScreen, task} from './task.mjs';

const CELLS = fileURLToPath(new URL('cells.py', import.meta.url));
const READ_WORD = 'import sys, zipfile; print(zipfile.ZipFile(sys.argv[1]).read("word/document.xml").decode())';
const APRIL = new Date('2027-04-12T09:00:00Z');

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const fileOf = (name, text) => ({name, mimeType: 'text/plain', buffer: Buffer.from(text)});
const recordOf = events => fileOf('fund.json', JSON.stringify({'safeguard-record': 1, kind: 'fund', id: 'F-1', area: 'rutland',
  events: events.map((event, index) => ({id: `e${index + 1}`, ...event}))}));

const figures = page => page.locator('.sg-fund__figures b').allInnerTexts();
const totals = async page => Object.fromEntries((await page.locator('.sg-fund__totals div').allInnerTexts()).map(line => line.split('\n')));
const rows = (page, id) => page.locator(`#fund-${id} tbody tr:not([aria-hidden])`)
  .evaluateAll(all => all.map(row => [...row.cells].map(cell => cell.textContent)));

async function fill(page, group, values) {
  for (const [label, value] of Object.entries(values))
    await page.getByRole('group', {name: group, exact: true}).getByLabel(label).fill(value);
}

async function begin(page, area) {
  await page.getByRole('link', {name: 'See what is left in the budget'}).click();
  await chooseArea(page, area);
  await page.getByLabel('Your reference').fill('Pool');
  await press(page, 'Continue');
  await page.getByLabel('Money brought forward').waitFor();
}

async function openRecord(page, file) {
  await page.setInputFiles('#saved', file);
  await page.locator('#answer').waitFor();
  await answered(page);
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', {name}).click()]);
  return {name: file.suggestedFilename(), path: await file.path()};
}

async function assertPlain(page) {
  assert.doesNotMatch(await page.locator('main').evaluate(main => main.textContent), /pence|basis.point|hundredths|\be\d+\b|Id of/i);
}

task('a business manager enters figures from paper', () => pages, async ({open, check}) => {
  const page = await open();
  await begin(page, 'Rutland');
  await press(page, 'Continue');
  assert.match(await page.innerText('#errors'), /at least one amount/);
  await page.getByLabel('Money brought forward').fill('£10,000');
  await fill(page, 'The council', {Promised: '120,000', Paid: '120000'});
  await fill(page, 'Health', {Promised: '60,000', Paid: '30k'});
  await fill(page, 'The police', {Promised: '20,000', Paid: '0'});
  await page.getByText('Add other contributors').click();
  await fill(page, 'Other contributor 1', {Name: 'Probation', Paid: '1,500.50'});
  await press(page, 'Continue');
  assert.deepEqual(await page.locator('#errors a').allInnerTexts(), ['Health, paid so far: Enter a number in pounds, like 1,250.50']);
  await check('fund-contributions');
  await fill(page, 'Health', {Paid: '30,000'});
  await press(page, 'Continue');
  assert.deepEqual(await figures(page), ['£10,000', '£151,500.50', 'Not recorded', '£161,500.50']);

  await press(page, 'Enter the budget and spending');
  await fill(page, 'Staffing', {Budget: '150,000', Spent: '100,000'});
  await fill(page, 'Reviews', {Budget: '20,000'});
  await fill(page, 'Training', {Budget: '10,000', Spent: '12,500.25'});
  await page.getByText('Add other headings').click();
  await fill(page, 'Other heading 1', {Name: 'Room <b>hire</b>', Budget: '500', Spent: '250'});
  await check('fund-spending');
  await press(page, 'See what is left');
  // 10,000 + 151,500.50 - 112,750.25
  assert.deepEqual(await figures(page), ['£10,000', '£151,500.50', '£112,750.25', '£48,750.25']);
  assert.deepEqual((await rows(page, 'budget')).map(row => row.slice(0, 6)), [['Staffing', '£150,000', '£100,000', '£0', '£150,000', '£0'],
    ['Reviews', '£20,000', 'None recorded', '£0', '£20,000', '£0'], ['Training', '£10,000', '£12,500.25', '£0', '£12,500.25', '£2,500.25'],
    ['Room <b>hire</b>', '£500', '£250', '£0', '£500', '£0'], ['Total', '£180,500', '£112,750.25', '£0', '£183,000.25', '£2,500.25']]);
  assert.deepEqual((await rows(page, 'partners')).slice(1, 4), [['Health', '£60,000', '£30,000', '£30,000'],
    ['The police', '£20,000', '£0', '£20,000'], ['Probation', 'Not known', '£1,500.50', 'Not known']]);
  const [spent, budget] = await page.locator('#fund-budget .sg-bar').first().locator('span').evaluateAll(bars => bars.map(bar => bar.offsetWidth));
  assert.ok(Math.abs(spent - budget * 100 / 150) <= 1, `${spent} of ${budget}`);
  assert.match(await page.innerText('#fund-exceptions'), /Training: £2,500.25 over/);

  await press(page, 'A commitment');
  await page.getByLabel('Under which heading?').selectOption({label: 'Reviews'});
  await page.getByLabel('Amount').fill('4,000');
  await press(page, 'Add to the record');
  await press(page, 'Payment of a commitment');
  await page.getByLabel('Reviews, £4,000, Thu 24 Dec 2026').check();
  await page.getByLabel('Amount').fill('1,000');
  await check('fund-payment');
  await press(page, 'Add to the record');
  assert.deepEqual(await totals(page), {'Committed but not yet spent': '£3,000', 'Left after commitments': '£44,750.25',
    'Promised but not yet received': '£50,000', 'Spending budget left': '£66,749.75'});

  await page.getByLabel('Uplift (%)').fill('2');
  await press(page, 'Work out the shares');
  assert.deepEqual((await rows(page, 'shares')).map(row => row[2]), ['£122,400', '£61,200', '£20,400', '£1,530.51']);
  // Twice this year's total, and one penny for the largest remainder.
  await page.getByLabel('New total (£)').fill('403,001.01');
  assert.equal(await page.getByRole('button', {name: 'Add these shares'}).count(), 0);
  await press(page, 'Work out the shares');
  assert.match(await page.innerText('#errors'), /but not both/);
  assert.deepEqual(await rows(page, 'shares'), []);
  await page.getByLabel('Uplift (%)').fill('');
  await press(page, 'Work out the shares');
  assert.deepEqual((await rows(page, 'shares')).map(row => row[2]), ['£240,000.01', '£120,000', '£40,000', '£3,001']);
  assert.match(await page.innerText('#fund-shares'), /only a suggestion/);
  await press(page, 'Add these shares to the record');
  await check('fund');
  await assertPlain(page);

  const workbook = await download(page, 'Save as a spreadsheet');
  assert.equal(workbook.name, 'fund-statement-2026-27-Pool-2026-12-24.xlsx');
  const copy = await pages.file(workbook.name, readFileSync(workbook.path));
  const sheets = JSON.parse(execFileSync(PYTHON, [CELLS, copy])).map(([, lines]) => lines.map(line => line.map(([value]) => value)));
  assert.deepEqual(sheets[0].slice(1, 5), [['Brought forward', 10000], ['Received', 151500.5], ['Spent', 113750.25], ['Left', 47750.25]]);
  assert.ok(sheets.flat(2).includes(240000.01));
  const statement = await download(page, /^Save: .*statement/i);
  assert.match(execFileSync(PYTHON, ['-c', READ_WORD, statement.path]).toString(), /£47,750\.25/);
  const record = await saved(page, page.getByRole('button', {name: 'Save record'}));
  assert.deepEqual(JSON.parse(record.text).events.filter(event => event.type === 'received').map(event => event.pence), [12000000, 3000000, 0, 150050]);
});

test('totals can be raised and lowered, and in April the balance is brought forward once', async () => {
  const page = await pages.open('', {now: APRIL, colorScheme: 'dark'});
  await openRecord(page, recordOf([{type: 'carried-forward', at: '2026-04-01', year: '2025-26', pence: 100000},
    {type: 'received', at: '2026-05-01', from: 'police', pence: 2000000}, {type: 'spent', at: '2026-06-01', heading: 'training', pence: 500000}]));
  assert.deepEqual(await figures(page), ['£1,000', '£20,000', '£5,000', '£16,000']);
  assert.match(await page.innerText('#screen'), /Start 2027-28/);
  for (const [total, left] of [['7,000', '£14,000'], ['6,000', '£15,000']]) {
    await press(page, 'Budget and spending');
    await fill(page, 'Training', {Budget: '8,000', Spent: total});
    await press(page, 'See what is left');
    assert.equal((await figures(page))[3], left);
  }
  await press(page, 'Budget and spending');
  await fill(page, 'Training', {Spent: '4,000'});
  await press(page, 'See what is left');
  assert.match(await page.innerText('#errors'), /separate entries add up to £1,000 more/);
  await press(page, 'Cancel');
  await checkScreen(page, 'fund-dark');
  const statement = await download(page, /^Save: .*statement/i);
  assert.match(execFileSync(PYTHON, ['-c', READ_WORD, statement.path]).toString(), /£6,000/);

  await page.getByLabel('Financial year').selectOption('2027-28');
  await press(page, 'Show the year');
  assert.deepEqual(await figures(page), ['£15,000', 'Not recorded', 'Not recorded', '£15,000']);
  await press(page, 'Contributions');
  await page.getByLabel('Money brought forward').fill('15,100');
  await press(page, 'Update the contributions');
  assert.match(await page.innerText('.sg-answer'), /entered for 2026-27 is £15,100, but the entries give £15,000/);
  await press(page, 'Contributions');
  await page.getByLabel('Money brought forward').fill('15,000');
  await press(page, 'Update the contributions');
  assert.deepEqual(await figures(page), ['£15,000', 'Not recorded', 'Not recorded', '£15,000']);
  assert.doesNotMatch(await page.innerText('.sg-answer'), /the entries give/);
  await checkScreen(page, 'fund-april');
  assert.deepEqual(page.troubles, []);
});

test('a promise is revised, and on a phone the agreed shares become promises', async () => {
  const page = await pages.open();
  await page.setViewportSize({width: 360, height: 740});
  const pledge = {type: 'pledged', at: '2026-04-01'};
  await openRecord(page, recordOf([{...pledge, from: 'health', pence: 6000000}, {...pledge, from: 'local-authority', pence: 12000000},
    {type: 'received', at: '2026-05-01', from: 'health', pence: 6000000}, {type: 'spent', at: '2026-06-01', heading: 'training', pence: 500000},
    {type: 'reserve-added', at: '2026-07-01', reserve: 'review-reserve', pence: 100000, 'from-balance': true}]));
  assert.deepEqual(await figures(page), ['Not recorded', '£60,000', '£5,000', '£1,000', '£54,000']);
  await press(page, /^Contributions$/);
  await fill(page, 'Health', {Promised: '66,000'});
  await press(page, 'Update the contributions');
  assert.deepEqual((await rows(page, 'accounts'))[1], ['Health', '2026-27', '£66,000', 'None recorded', '£60,000', '£0', '£6,000']);
  assert.equal(await page.locator('#fund-exceptions').count(), 0);

  await page.getByLabel('Uplift (%)').fill('10');
  await press(page, 'Work out the shares');
  const share = await page.locator('#fund-shares td', {hasText: '£132,000'}).boundingBox();
  assert.ok(share.x + share.width <= 360, JSON.stringify(share));
  await press(page, 'Add these shares to the record');
  assert.match(await page.innerText('.sg-answer'), /£132,000.*£72,600/);
  assert.equal(await page.getByRole('button', {name: /^Record the shares/}).count(), 0);

  await page.getByText('Record something else').click();
  await press(page, 'Future contributions are agreed');
  await press(page, 'Add to the record');
  await press(page, 'Record the shares for 2027-28 as promises');
  await page.locator('.sg-done', {hasText: 'promises for 2027-28'}).waitFor();
  assert.deepEqual((await rows(page, 'accounts')).filter(row => row[1] === '2027-28').map(row => row[2]), ['£132,000', '£72,600']);
  assert.equal(await page.getByRole('button', {name: /^Record the shares/}).count(), 0);
  await checkScreen(page, 'fund-accounts');
  await assertPlain(page);
  assert.deepEqual(page.troubles, []);
});

test('a forecast replaces the estimate and keeps the budget', async () => {
  const page = await pages.open();
  await openRecord(page, recordOf([{type: 'budgeted', heading: 'training', at: '2026-05-01', pence: 30000}]));
  await press(page, 'A forecast');
  await page.getByLabel('Under which heading?').selectOption({label: 'Training'});
  await page.getByLabel('Forecast for the whole year').fill('450');
  await press(page, 'Add to the record');
  assert.deepEqual((await rows(page, 'budget'))[0].slice(0, 6), ['Training', '£300', 'None recorded', '£0', '£450', '£150']);
});

test('a budget of 0 removes the budget for that year only', async () => {
  const page = await pages.open();
  const budget = {type: 'budgeted', heading: 'training'};
  await openRecord(page, recordOf([{...budget, at: '2026-03-01', pence: 10000}, {...budget, at: '2026-03-02', year: '2026/2027', pence: 20000},
    {...budget, at: '2026-05-01', pence: 30000}, {type: 'spent', at: '2026-06-01', heading: 'reviews', pence: 500}]));
  await press(page, /^Budget and spending/);
  await fill(page, 'Training', {Budget: '0'});
  await press(page, 'See what is left');
  assert.deepEqual((await rows(page, 'budget')).map(row => row[0]), ['Reviews', 'Total']);
  await page.getByLabel('Financial year').selectOption('2025-26');
  await press(page, 'Show the year');
  assert.deepEqual((await rows(page, 'budget'))[0].slice(0, 2), ['Training', '£100']);
});

test('a typed 0 is shown as £0', async () => {
  const page = await pages.open();
  await begin(page, 'Rutland');
  await page.getByLabel('Money brought forward').fill('0');
  await fill(page, 'Health', {Paid: '0'});
  await press(page, 'Continue');
  assert.deepEqual(await figures(page), ['£0', '£0', 'Not recorded', '£0']);
  for (const total of ['50', '0']) {
    await press(page, /^Budget and spending/);
    await fill(page, 'Training', {Spent: total});
    await press(page, 'See what is left');
    assert.equal((await figures(page))[2], `£${total}`);
  }
});

test('errors are in pounds and say what to do', async () => {
  const page = await pages.open();
  await openRecord(page, recordOf([{type: 'spent', at: '2026-06-01', heading: 'training', pence: 500000},
    {type: 'committed', at: '2026-07-01', heading: 'reviews', pence: 40000}, {type: 'paid', at: '2026-07-02', commitment: 'e2', pence: 10000},
    {type: 'period-locked', at: '2026-07-10', period: '2026-27-q1'}]));
  await press(page, /^Change Mon 1 Jun 2026/);
  assert.equal(await page.getByLabel('Amount').inputValue(), '5000');
  await page.getByLabel('Amount').fill('4,000');
  await page.getByLabel('Why are you changing this?').fill('Typo');
  await press(page, 'Save the correction');
  assert.match(await page.innerText('#errors'), /locked.*An earlier amount is adjusted/);
  await press(page, 'Cancel');
  await page.getByText('Record something else').click();
  await press(page, 'An earlier amount is adjusted');
  await page.getByLabel('Money is spent: Training, £5,000').check();
  await page.getByLabel('Amount (in pounds)').fill('4,000');
  await page.getByLabel('Reason').fill('Typo');
  await press(page, 'Add to the record');
  assert.deepEqual(await figures(page), ['Not recorded', 'Not recorded', '£4,100', 'Not known']);
  assert.doesNotMatch(await page.innerText('.sg-answer'), /overspent/i);
  assert.match(await page.innerText('.sg-answer'), /enter the contributions received/);
  const statement = execFileSync(PYTHON, ['-c', READ_WORD, (await download(page, /^Save: .*statement/i)).path]).toString();
  assert.match(statement, /The balance is not known/);
  assert.doesNotMatch(statement, /-£4,100/);
  await press(page, 'Contributions');
  await fill(page, 'Health', {Paid: '100'});
  await press(page, 'Update the contributions');
  assert.deepEqual(await figures(page), ['Not recorded', '£100', '£4,100', '£4,000']);
  assert.match(await page.innerText('.sg-fund__figures'), /Overspent/);
  await assertPlain(page);

  await page.getByText('Record something else').click();
  await press(page, 'A commitment is released');
  await page.getByLabel('Reviews, £400').check();
  await page.getByLabel('Amount').fill('300.01');
  await press(page, 'Add to the record');
  assert.match(await page.innerText('#errors'), /£300\.01, but only £300 /);
  await press(page, 'Cancel');
  await press(page, /^Change Wed 1 Jul 2026/);
  await page.getByLabel('Why are you changing this?').fill('Typo');
  await press(page, 'Remove this entry');
  assert.match(await page.innerText('#errors'), /Another entry/);
  await assertPlain(page);
});

test('a spreadsheet is used only after its guesses are confirmed', async () => {
  const page = await pages.open();
  await begin(page, 'Kent');
  const choose = async file => {
    await page.getByLabel('Choose your ledger').setInputFiles(file);
    await answered(page);
  };
  await page.getByText('Open a spreadsheet instead').click();
  await choose(fileOf('ledger.pdf', '%PDF'));
  assert.match(await page.innerText('#errors'), /ledger\.pdf/);
  await choose(fileOf('ledger.csv', ['Partnership ledger', 'Date,Agency,Budget line,Money in,Yak', '01/04/2026,,Brought forward,"1,000.00",',
    '10/04/2026,Police,Contribution,"20,000.00",', '03/06/2026,Acme,Training,,450.50', '04/07/2026,Acme,Training,,49.50', '20/07/2026,Hall,Venues,,300'].join('\r\n')));
  await page.getByText('Provisional').waitFor();
  await checkScreen(page, 'fund-guesses');
  await press(page, 'Use these answers');
  assert.match(await page.innerText('#errors'), /Select an answer/);
  await page.getByLabel('Yak').selectOption({label: 'No, it is spending'});
  await press(page, 'Use these answers');
  await checkScreen(page, 'fund-spreadsheet');
  await press(page, 'Use these figures');
  // 1,000 + 20,000 - 450.50 - 49.50 - 300
  assert.deepEqual(await figures(page), ['£1,000', '£20,000', '£800', '£20,200']);
  assert.deepEqual((await rows(page, 'budget')).map(row => [row[0], row[2]]), [['Training', '£500'], ['Venues and events', '£300'], ['Total', '£800']]);

  await press(page, 'Start again');
  await press(page, 'Continue');
  await page.getByText('Open a spreadsheet instead').click();
  await choose(fileOf('budget.csv', ['Heading;Budget;Actual', 'Income', 'Council contribution;1000;900', 'Training;100;50',
    'Expenditure', 'Training;500;200', 'Total expenditure;500;200'].join('\n')));
  await press(page, 'Use these figures');
  assert.deepEqual(await figures(page), ['Not recorded', '£950', '£200', '£750']);

  await press(page, 'Start again');
  await press(page, 'Continue');
  await page.getByText('Open a spreadsheet instead').click();
  await choose(fileOf('refunds.csv', ['Date,Agency,Budget line,Money in,Money out', '01/05/2026,Police,Contribution,1000,',
    '02/05/2026,Health,Contribution,-30,', '01/06/2026,,Training,,-50', '02/06/2026,,Venues,,200'].join('\n')));
  await press(page, 'Use these figures');
  // A refund reduces its own side: 1,000 - 30 received, and 200 - 50 spent.
  assert.deepEqual(await figures(page), ['Not recorded', '£970', '£150', '£820']);

  await press(page, 'Start again');
  await press(page, 'Continue');
  await page.getByText('Open a spreadsheet instead').click();
  await choose(fileOf('fund.jsonl', '{"type": "received", "at": "2026-04-10", "from": "police", "pence": 12345}\n'
    + '{"type": "spent", "at": "2026-06-10", "heading": "Training", "pence": 45}\n'));
  await press(page, 'Use these entries');
  assert.deepEqual(await figures(page), ['Not recorded', '£123.45', '£0.45', '£123']);
  assert.deepEqual(page.troubles, []);
});

test('a sheet with no income keeps its budgets, and unknown amounts are not shown as 0', async () => {
  const page = await pages.open();
  await begin(page, 'Rutland');
  await page.getByText('Open a spreadsheet instead').click();
  await page.getByLabel('Choose your ledger').setInputFiles(fileOf('budget.csv',
    'Heading,Budget,Spent\nStaffing,70000,52000\nTraining,5000,1000\nVenues,300,\nVenues and events,200,\n'));
  await page.locator('#fund-read').waitFor();
  const preview = Object.fromEntries(await rows(page, 'read'));
  assert.deepEqual(['Brought forward', 'All income', 'All spending', 'Balance', 'Budget: Staffing'].map(name => preview[name]),
    ['Not known', 'Not known', '£53,000', 'Not known', '£70,000']);
  await press(page, 'Use these figures');
  assert.deepEqual((await rows(page, 'budget')).slice(-2).map(row => row.slice(0, 5)),
    [['Venues and events', '£500', 'None recorded', '£0', '£500'], ['Total', '£75,500', '£53,000', '£0', '£75,500']]);
  const statement = await download(page, /^Save: .*statement/i);
  // In the first table, the commitments and variances really are 0.
  const text = execFileSync(PYTHON, ['-c', READ_WORD, statement.path]).toString();
  assert.doesNotMatch(text.slice(text.indexOf('</w:tbl>')), /£0\.00/);
});

test('a budget is copied only if it is plainly the whole year’s', async () => {
  const lines = 'Staffing,70000,52000\nTraining,5000,1000\n';
  for (const [heading, body, isCopied] of [
    ['Annual budget 2026/27 (£)', `${lines}Total,75000,53000\n`, true],
    ['Monthly budget', lines, false],
    ['Last year budget', lines, false],
    ['Budget', 'Staffing,70000,\nManager,50000,30000\nAdmin,20000,10000\nTraining,5000,1000\nTotal,75000,41000\n', false],
    ['Budget', `${lines}Staffing,70000,100\n`, false],
    ['Budget', `${lines}Staff vacancy factor,-5000,0\n`, false],
  ]) {
    const page = await pages.open();
    await begin(page, 'Rutland');
    await page.getByText('Open a spreadsheet instead').click();
    await page.getByLabel('Choose your ledger').setInputFiles(fileOf('budget.csv', `Heading,${heading},Spent\n${body}`));
    await page.locator('#fund-read').waitFor();
    assert.equal((await rows(page, 'read')).some(([name]) => name.startsWith('Budget:')), isCopied, heading + body);
  }
});

test('clearing the money brought forward removes it', async () => {
  const page = await pages.open();
  await openRecord(page, recordOf([{type: 'carried-forward', at: '2026-04-01', year: '2025-26', pence: 500000, source: 'totals-2026-27'},
    {type: 'received', at: '2026-05-01', from: 'police', pence: 100000}]));
  await press(page, /contributions/i);
  await page.getByLabel('Money brought forward').fill('');
  await press(page, 'Update the contributions');
  const {events} = JSON.parse((await saved(page, page.getByRole('button', {name: 'Save record'}))).text);
  assert.deepEqual(events.slice(2).map(({type, corrects}) => [type, corrects]), [['retracted', 'e1']]);
});

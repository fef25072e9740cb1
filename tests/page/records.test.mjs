// SPDX-License-Identifier: LGPL-2.1-or-later
// What all record screens share: Back, errors, corrections, saved files, and the list of what is due across records.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {dirname} from 'node:path';
import {after, before, test} from 'node:test';
import {fileURLToPath} from 'node:url';
import {PYTHON, answered, press, saved, start} from './browser.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const DEATH = {type: 'facts', at: '2026-12-21', 'child-died': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'};
const AWARE = {type: 'authority-aware', at: '2026-12-21'};
const RECEIVED = {type: 'received', at: '2026-10-01', from: 'police', pence: 2000000};

const recordOf = (kind, id, area, events) =>
  ({'safeguard-record': 1, kind, id, area, events: events.map((event, index) => ({id: `e${index + 1}`, ...event}))});
const fileOf = (name, content) => ({name, mimeType: 'application/json',
  buffer: Buffer.isBuffer(content) ? content : Buffer.from(JSON.stringify(content))});

async function choose(page, files) {
  await page.setInputFiles('#saved', files);
  await page.locator('#answer, .govuk-error-summary, .sg-answer--now').first().waitFor();
  await answered(page);
}

test('the list applies matters arising', async () => {
  const page = await pages.open();
  const agreed = ['A1', 'A2'].map(action => ({type: 'action-agreed', at: '2026-10-01', action, what: 'Write the plan', due: '2026-11-02'}));
  await choose(page, [
    fileOf('first.json', recordOf('meeting', 'M1', 'leeds', [{type: 'opened', at: '2026-10-01', body: 'executive'}, ...agreed])),
    fileOf('second.json', recordOf('meeting', 'M2', 'leeds', [{type: 'opened', at: '2026-12-01', body: 'executive'},
      {type: 'action-reviewed', at: '2026-12-01', meeting: 'M1', action: 'A1', status: 'completed'}])),
  ]);
  assert.deepEqual([...new Set((await page.innerText('#due-dates')).match(/\bA\d/g))], ['A2']);
});

test('a stalled record has its own heading', async () => {
  const page = await pages.open();
  const raised = {type: 'raised', at: '2026-06-01', recorded: '2026-06-01T10:00:00+01:00', what: 'Too few staff', owner: 'police'};
  await choose(page, [fileOf('risk.json', recordOf('risk', 'K1', 'leeds', [raised])),
    fileOf('incident.json', recordOf('incident', 'SI-1', 'leeds', [DEATH, AWARE]))]);
  assert.match(await page.innerText('#stalled'), /K1.*1 Jun 2026.*Score the risk/s);
  const elsewhere = (await page.textContent('main')).replace(await page.textContent('#stalled'), '');
  assert.doesNotMatch(elsewhere, /1 Jun 2026\. This task/);
});

test('an export is listed, and a partner’s filter keeps shared and protective work', async () => {
  const page = await pages.open();
  const agreed = ['JH to action', 'police', 'probation', 'the safeguarding partners', 'Jo Hill (police); Sam Ali (probation)'].map((owner, index) =>
    ({type: 'action-agreed', at: '2026-12-01', action: `A${index + 1}`, what: 'Write the plan', owner, due: '2027-01-12'}));
  const records = [recordOf('meeting', 'M1', 'leeds', [{type: 'opened', at: '2026-12-01', body: 'executive'}, ...agreed]),
    recordOf('concern', 'C-1', 'leeds', [{'type': 'facts', 'at': '2026-12-24', 'sexual-abuse': 'yes'}])];
  await choose(page, fileOf('export.jsonl', Buffer.from(records.map(record => JSON.stringify(record)).join('\n'))));
  await page.selectOption('#owner', 'The police');
  await page.getByText(/^Showing /).waitFor();
  const listed = async () => [...new Set((await page.innerText('#due-dates')).match(/\bA\d/g))];
  assert.deepEqual(await listed(), ['A2', 'A4', 'A5', 'A1']);
  assert.match(await page.innerText('#due-dates'), /JH to action \(agency not certain\)/);
  await page.selectOption('#owner', 'The probation service');
  await page.locator('#due-dates').getByText(/\bA3/).first().waitFor();
  assert.deepEqual(await listed(), ['A3', 'A5', 'A1']);
  assert.match(await page.innerText('#urgent'), /C-1/);
  assert.equal((await saved(page, page.getByRole('button', {name: 'Save the spreadsheet'}))).name, 'what-is-due-The-probation-service-2026-12-24.xlsx');
});

task('several saved records give one list of what is due', () => pages, async ({open, check}) => {
  const page = await open();
  assert.deepEqual((await page.locator('main h2').allInnerTexts()).slice(0, 5),
    ['Thresholds', 'Rapid reviews', 'Escalation', 'Governance', 'Pooled fund']);
  await check('start');
  await choose(page, [
    fileOf('earlier.json', recordOf('incident', 'R-7', 'leeds', [AWARE])),
    fileOf('incident.json', recordOf('incident', 'R-7', 'leeds', [AWARE, DEATH])),
    fileOf('referral.json', recordOf('concern', 'C-2', 'kent', [{type: 'referral-received', at: '2026-12-21'}])),
    fileOf('fund.json', recordOf('fund', 'F-1', 'york', [RECEIVED])),
    fileOf('same-reference.json', recordOf('concern', 'F-1', 'york', [{'type': 'facts', 'at': '2026-12-21', 'signs-of-harm': 'no'}])),
    fileOf('other.json', {name: 'not a record'}),
  ]);
  // 1, 5 and 45 working days after Monday 21 December, with three bank holidays.
  const due = await page.locator('#due-dates > li').allInnerTexts();
  const expected = [/^Tue 22 Dec 2026.*C-2.*Overdue/s, /^Wed 30 Dec 2026.*R-7/s, /^Thu 25 Feb 2027.*C-2/s];
  const places = expected.map(pattern => due.findIndex(line => pattern.test(line)));
  assert.ok(places[0] >= 0 && places[0] < places[1] && places[1] < places[2], due.join('|'));
  assert.equal(due.filter(line => expected[1].test(line)).length, 1);
  assert.match(await page.innerText('#errors'), /other\.json/);
  assert.match(await page.innerText('#screen'), /earlier\.json/);
  assert.match(await page.innerText('#other-records'), /F-1/);
  await check('records');
  const calendar = await saved(page, page.getByRole('button', {name: 'Add to my calendar'}));
  assert.equal(calendar.name, 'due-dates-2026-12-24.ics');
  assert.deepEqual(['20261222', '20261230'].filter(day => !calendar.text.includes(`DTSTART;VALUE=DATE:${day}`)), []);

  await press(page, 'Fund F-1');
  await press(page, /^Change Thu 1 Oct 2026/);
  await page.fill('#q-pence', '20,000.505');
  await press(page, 'Save the correction');
  assert.deepEqual(await page.locator('#errors a').evaluateAll(links => links.map(link => link.hash)), ['#q-pence', '#q-correction-reason']);
  assert.equal(await page.evaluate(() => document.activeElement.className), 'govuk-error-summary');
  assert.match(await page.title(), /^Error: /);
  await check('correction');
  await page.locator('#errors a').first().click();
  assert.equal(await page.evaluate(() => document.activeElement.id), 'q-pence');
  await page.fill('#q-pence', '£20,000.10');
  await page.fill('#q-correction-reason', 'Typed <b>wrongly</b>');
  await press(page, 'Save the correction');
  assert.match(await page.innerText('.sg-corrections'), /Typed <b>wrongly<\/b>/);
  await check('corrected');
  await page.getByRole('link', {name: 'Back', exact: true}).click();
  await page.locator('#other-records').getByText('Not saved').waitFor();
  await press(page, 'Fund F-1');
  const file = await saved(page, page.getByRole('button', {name: 'Save record'}));
  assert.equal(file.name, 'fund-F-1-2026-12-24.json');
  assert.deepEqual(JSON.parse(file.text).events.map(({pence, at, corrects}) => [pence, at, corrects]),
    [[2000000, '2026-10-01', undefined], [2000010, '2026-10-01', 'e1']]);
});

test('Back closes a form, then leaves the screen, and a form survives a visit to another screen', async () => {
  const page = await pages.open();
  await choose(page, fileOf('fund.json', {...recordOf('fund', 'F-1', 'york', [{...RECEIVED, 'x-ledger': 7}]), 'x-owner': 'finance'}));
  await press(page, /^Change Thu 1 Oct 2026/);
  await page.fill('#q-correction-reason', 'Entered twice');
  await page.getByRole('link', {name: 'How to check'}).click();
  await page.getByRole('link', {name: 'Back', exact: true}).click();
  await page.locator('#q-correction-reason, button:has-text("Yes, the same")').waitFor();
  if (await page.getByRole('button', {name: /^Yes, the same/}).count() > 0)
    await press(page, /^Yes, the same/);
  assert.equal(await page.inputValue('#q-correction-reason'), 'Entered twice');
  await page.goBack();
  await page.getByRole('button', {name: 'Save record'}).waitFor();
  await press(page, /^Change Thu 1 Oct 2026/);
  assert.equal(await page.inputValue('#q-correction-reason'), '');
  await page.fill('#q-correction-reason', 'Entered twice');
  await press(page, 'Remove this entry');
  const record = JSON.parse((await saved(page, page.getByRole('button', {name: 'Save record'}))).text);
  assert.deepEqual([record['x-owner'], record.events[0]['x-ledger'], record.events[1].type], ['finance', 7, 'retracted']);
  await page.getByRole('link', {name: 'Back to start page'}).click();
  await page.getByRole('heading', {name: 'What do you need to do?'}).waitFor();
  assert.deepEqual(page.troubles, []);
});

test('danger in any of several records comes first', async () => {
  const page = await pages.open();
  await choose(page, [fileOf('fund.json', recordOf('fund', 'F-1', 'york', [RECEIVED])),
    fileOf('danger.json', recordOf('incident', 'R-9', 'leeds', [AWARE, {type: 'immediate-risk', at: '2026-12-23'}]))]);
  assert.match(await page.innerText('#danger'), /999.*R-9/s);
  assert.match(await page.innerText('#urgent > li >> nth=0'), /R-9/);
});

task('the list shows protective work that has no timescale', () => pages, async ({open, check}) => {
  const page = await open();
  const harm = {...DEATH, 'child-died': 'no', 'child-seriously-harmed': 'yes', 'immediate-danger': 'no'};
  await choose(page, [fileOf('harm.json', recordOf('incident', 'R-4', 'rutland', [harm, AWARE, {type: 'notification-sent', at: '2026-12-21'}])),
    fileOf('concern.json', recordOf('concern', 'C-1', 'york', [{'type': 'facts', 'at': '2026-12-21', 'signs-of-harm': 'no'}]))]);
  assert.match(await page.innerText('#urgent'), /Today.*R-4.*strategy discussion/s);
  assert.match(await page.innerText('#answer'), /needs? action today/);
  // 3 of the 15 working days have passed.
  assert.match(await page.innerText('#due-dates'), /12 working days left/);
  await check('step-for-now');
});

// The records are made in Python, which needs the shared library.
test('the list has every open task of every kind, and names a damaged file', {skip: !process.env.SAFEGUARD_LIBRARY}, async () => {
  const path = name => fileURLToPath(new URL(name, import.meta.url));
  const cases = JSON.parse(execFileSync(PYTHON, ['-B', path('../walk/worklist.py'), '2026-12-24T05:40'],
    {env: {...process.env, PYTHONPATH: path('../../bindings/python'), LD_LIBRARY_PATH: dirname(process.env.SAFEGUARD_LIBRARY)}}));
  const page = await pages.open();
  await choose(page, [...cases.map(({record}, index) => fileOf(`${index}.json`, record)),
    fileOf('damaged.json', recordOf('risk', 'X', 'atlantis', []))]);
  const rows = await page.locator('.sg-task-rows > li').allInnerTexts();
  const tasks = cases.flatMap(one => Object.values(one.tasks));
  assert.deepEqual((await page.innerText('#errors')).match(/\w+\.json/g), ['damaged.json']);
  // A record gets one more row if its tasks wait, with nothing pressing, no date ahead and nothing typed in the 3 months to 24 December.
  const stalled = cases.filter(one => Object.keys(one.tasks).length > 0 && !one.is_pressing
    && Object.values(one.dates).every(([due]) => due < '2026-12-24')
    && one.record.events.every(({recorded, at}) => (recorded ?? at) < '2026-09-24')).map(({record}) => record.id);
  const stalledRows = await page.locator('#stalled > li').allInnerTexts();
  assert.ok(stalled.length > 0);
  assert.deepEqual(stalledRows.map(row => row.match(/\bR\d\b/)[0]).sort(), stalled.sort());
  assert.equal(rows.length, cases.reduce((total, one) => total + one.n_waiting, tasks.length + stalled.length));
  assert.equal(rows.filter(row => /Overdue$/.test(row)).length, tasks.filter(Boolean).length);
  assert.ok(rows.filter(row => /\w{3},? \d+ \w{3,4} 20\d\d/.test(row)).length >= cases.flatMap(one => Object.keys(one.dates)).length);
});

test('the check for danger can be answered beside the due dates', async () => {
  for (const answer of ['No', 'Yes']) {
    const page = await pages.open();
    await choose(page, fileOf('referral.json', recordOf('concern', 'C-2', 'kent',
      [{type: 'referral-received', at: '2026-12-21', reason: 'The child is in immediate danger'}])));
    await press(page, 'Record whether a child is in danger');
    await page.getByRole('radio', {name: answer, exact: true}).check();
    await press(page, 'Add to the record');
    await page.locator('.sg-timescale').first().waitFor();
    assert.doesNotMatch(await page.innerText('#screen'), /whether a child is in danger/);
    assert.equal(await page.locator('#loud').isVisible(), answer === 'Yes');
  }
});

test('a concern with no timescale offers the event that starts one', async () => {
  const page = await pages.open();
  await choose(page, fileOf('concern.json', recordOf('concern', 'C-3', 'kent',
    [{'type': 'facts', 'at': '2026-12-24', 'reporter': 'social-worker', 'immediate-danger': 'no', 'neglect': 'yes'}])));
  await press(page, 'Referral received');
  await press(page, 'Add to the record');
  // 1 working day after Thursday 24 December, with two bank holidays.
  assert.match((await page.locator('.sg-timescale').allInnerTexts()).join(), /29 Dec/);
});

test('the 999 line is red while any open record has danger', async () => {
  const page = await pages.open();
  const isRed = () => page.locator('#loud').isVisible();
  const back = async () => {
    await page.goBack();
    await page.locator('#due-dates').waitFor();
    await answered(page);
  };
  const inDanger = id => fileOf(`${id}.json`, recordOf('incident', id, 'leeds', [AWARE, {type: 'immediate-risk', at: '2026-12-23'}]));
  await choose(page, [fileOf('safe.json', recordOf('incident', 'R-1', 'leeds', [AWARE])), inDanger('R-9')]);
  await page.getByRole('button', {name: 'Incident R-1'}).first().click();
  await page.getByRole('button', {name: 'Save record'}).waitFor();
  assert.equal(await isRed(), true, 'another record does not answer it');
  await back();
  await press(page, 'Incident R-9');
  await press(page, /^Change Wed 23 Dec 2026/);
  await page.fill('#q-correction-reason', 'Entered on the wrong record');
  await press(page, 'Remove this entry');
  assert.equal(await isRed(), false, 'the list does not keep danger that was removed');
  await back();
  await choose(page, inDanger('R-8'));
  await press(page, 'Incident R-8');
  await back();
  await press(page, 'Close these records');
  assert.equal(await isRed(), false, 'a closed record is on no screen');
  await page.click('.sg-head__name');
  await page.getByRole('link', {name: 'Respond to a serious incident'}).click();
  await page.getByRole('button', {name: 'Continue'}).waitFor();
  assert.deepEqual(page.troubles, []);
});

test('Back asks before it deletes what was entered in a form', async () => {
  const page = await pages.open();
  await choose(page, fileOf('incident.json', recordOf('incident', 'R-1', 'leeds', [AWARE])));
  await page.evaluate(() => {
    window.asked = 0;
    window.confirm = () => ++window.asked > 1;
  });
  const record = page.getByRole('button', {name: 'Save record'});
  await press(page, 'Add a note');
  await page.goBack();
  await record.waitFor();
  assert.equal(await page.evaluate(() => window.asked), 0, 'nothing was entered');
  await press(page, 'Add a note');
  await page.fill('#q-text', 'Her brother is not breathing');
  await page.goBack();
  await page.waitForFunction(() => window.asked === 1);
  await page.locator('#loud').waitFor();
  assert.equal(await page.inputValue('#q-text'), 'Her brother is not breathing');
  await page.getByRole('link', {name: 'Back', exact: true}).click();
  await record.waitFor();
  assert.equal(await page.evaluate(() => window.asked), 2);
});

test('children in one minute do not replace each other in a calendar', async () => {
  const page = await pages.open('#due');
  const uids = [];
  for (const child of ['first', 'second', 'in a new tab']) {
    if (child === 'in a new tab')
      await pages.open('#due');
    await page.getByLabel('Referral received').check();
    await page.fill('#q-when', '21/12/2005');
    await press(page, 'Show the due dates');
    assert.match(await page.innerText('#errors'), /Check the year/, child);
    await page.fill('#q-when', '21/12/2026');
    await press(page, 'Show the due dates');
    uids.push(...(await saved(page, page.getByRole('button', {name: 'Add to my calendar'}))).text.match(/^UID:.*/gm));
    await press(page, 'Start again');
  }
  assert.equal(new Set(uids).size, 6);
});

test('a concern that an older version saved is in the list, with its danger', async () => {
  const page = await pages.open();
  await choose(page, [fileOf('fund.json', recordOf('fund', 'F-1', 'york', [RECEIVED])), fileOf('old.json',
    {'safeguard-page': 1, screen: 'concern', saved: '2026-12-23T14:13', answers: {'fact:immediate-danger': 'yes', area: 'kent'}})]);
  assert.match(await page.innerText('#urgent'), /Concern.*999/s);
  assert.equal(await page.innerText('#errors'), '');
});

test('a record opens as an editor saved it, or the error names the file', async () => {
  const text = JSON.stringify(recordOf('fund', 'F-1', 'york', [RECEIVED]), null, 2).replaceAll('\n', '\r\n');
  for (const encoding of ['utf8', 'utf16le']) {
    const page = await pages.open();
    await choose(page, fileOf('FUND.JSON', Buffer.from(`\ufeff${text}`, encoding)));
    assert.match(await page.innerText('#screen'), /£20,000/, encoding);
  }
  const page = await pages.open();
  const wrong = {
    'newer.json': {...recordOf('fund', 'F-1', 'york', []), 'safeguard-record': 4},
    'nowhere.json': recordOf('fund', 'F-1', 'atlantis', []),
    'cut.json': Buffer.from(text.slice(0, 60)),
  };
  for (const [name, content] of Object.entries(wrong)) {
    await page.setInputFiles('#saved', fileOf(name, content));
    await page.locator('#errors').getByText(name).waitFor();
  }
  assert.deepEqual(page.troubles, []);
});

test('an old answer is marked as out of date until the new one is there', async () => {
  const page = await pages.open('#concern/leeds');
  await answered(page);
  await page.evaluate(() => addEventListener('change', () => {
    window.marked = document.querySelector('[aria-busy] .sg-stale') !== null;
  }));
  await page.check('#q-fact-immediate-danger-q-no');
  await answered(page);
  assert.deepEqual([await page.evaluate(() => window.marked), await page.locator('.sg-stale').count()], [true, 0]);
});

test('the list keeps naming the files that it could not read, and those that may be copies', async () => {
  const page = await pages.open();
  await choose(page, [fileOf('mine.json', recordOf('incident', 'R-7', 'leeds', [AWARE, DEATH])),
    fileOf('yours.json', recordOf('incident', 'R-7', 'leeds', [AWARE, {type: 'notification-sent', at: '2026-12-22'}])),
    fileOf('fund.json', recordOf('fund', 'F-1', 'york', [RECEIVED])),
    fileOf('damaged.json', recordOf('incident', 'R-9', 'atlantis', [{type: 'immediate-risk', at: '2026-12-23'}]))]);
  await press(page, 'Fund F-1');
  await page.goBack();
  await page.locator('#due-dates').waitFor();
  await answered(page);
  assert.match(await page.innerText('#errors'), /damaged\.json.*999/);
  assert.deepEqual((await page.locator('#screen .sg-note').allInnerTexts()).map(text => text.match(/\w+\.json/g).sort()),
    [['damaged.json'], ['mine.json', 'yours.json']]);
});

test('whoever continues a record can give their name, and printing shows every entry', async () => {
  const page = await pages.open();
  const notes = Array.from({length: 30}, (_, index) => ({type: 'note', at: '2026-12-22', text: `Update ${index}`}));
  await choose(page, fileOf('incident.json', recordOf('incident', 'R-1', 'leeds', [AWARE, ...notes])));
  await page.getByText('Add your name to new entries').click();
  await page.fill('#q-author', 'Business manager');
  await press(page, 'Add a note');
  await page.fill('#q-text', 'Room booked');
  await press(page, 'Add to the record');
  const {text} = await saved(page, page.getByRole('button', {name: 'Save record'}));
  assert.equal(JSON.parse(text).events.at(-1)['recorded-by'], 'Business manager');
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({media: 'print'});
  assert.match(await page.innerText('#screen'), /Update 29.*Update 0.*Based on: /s);
});

test('danger in the reason for a step is listed as urgent until somebody checks it', async () => {
  const page = await pages.open();
  const events = [{'type': 'facts', 'at': '2026-12-24', 'immediate-danger': 'no', 'young-carer': 'yes'},
    {type: 'referral-received', at: '2026-12-24', reason: 'Her brother is not breathing'}];
  await choose(page, [fileOf('concern.json', recordOf('concern', 'C-2', 'kent', events)),
    fileOf('fund.json', recordOf('fund', 'F-1', 'york', [RECEIVED]))]);
  assert.match(await page.innerText('#urgent'), /C-2.*999/s);
  await page.locator('#urgent button').first().click();
  await answered(page);
  await press(page, /^Record whether/);
  const no = page.locator('input[name$="immediate-danger"][value="no"]');
  assert.equal(await no.isChecked(), false);
  await no.check();
  await press(page, 'Add to the record');
  await page.getByRole('link', {name: 'Back', exact: true}).click();
  // The check has ended, and the referral's first due date is next week.
  await page.locator('#other-records').getByText('Not saved').waitFor();
  const listed = page.locator('#screen');
  assert.match(await listed.innerText(), /C-2.*See the child/s);
  assert.doesNotMatch(await listed.innerText(), /999/);
  assert.equal(await page.locator('#urgent').count(), 0);
});

test('a closed record can still cancel its dates in a calendar', async () => {
  const page = await pages.open('');
  await choose(page, [fileOf('closed.json', recordOf('dispute', 'D-1', 'rutland',
    [{type: 'raised', at: '2026-12-21', kind: 'between-practitioners'}, {type: 'resolved', at: '2026-12-22'}]))]);
  assert.match((await saved(page, page.getByRole('button', {name: 'Update my calendar'}))).text, /STATUS:CANCELLED/);
});

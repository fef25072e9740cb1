// SPDX-License-Identifier: LGPL-2.1-or-later
// A serious incident over Christmas. 25 and 28 December 2026 and 1 January 2027 are bank holidays, so the working days after
// 22 December are 23, 24, 29, 30 and 31 December, then 4 to 8, 11 to 15, 18 and 19 January.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before, test} from 'node:test';
import {PYTHON, answered, chooseArea, press, saved, start} from './browser.mjs';
import {checkScreen, task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const WEEK_LATER = {now: new Date('2026-12-31T10:00:00Z')};
const WEEKS_LATER = {now: new Date('2027-01-20T10:00:00Z')};
const DANGER = 'Is any child in danger right now';
const AWARE = 'The council becomes aware of the incident';
const NOTIFIED = 'The Panel is notified';
const SENT = 'The rapid review is sent to the Panel';
// The national panel is notified, and the other partners are told, in the same 5 working days.
const NOTIFY_AND_TELL = ['Mon 4 Jan 2027', 'Mon 4 Jan 2027'];

const buttonOf = (page, name) => page.getByRole('button', {name, exact: true});
const choose = (page, question, answer) => page.getByRole('group', {name: question}).getByLabel(answer, {exact: true}).check();
const lineIn = async (page, region, text) => (await page.getByRole('region', {name: region, exact: true}).locator('li')
  .filter({hasText: text}).textContent());
// A task is in the summary or in the list below it, and never in both.
const item = (page, name) => page.locator('.sg-steps > li, [aria-labelledby=checklist] li').filter({hasText: name}).textContent();
const dueOn = date => new RegExp(`(Due|When: by) ${date}(?! \\(suggested)`);
const suggestedFor = date => new RegExp(`Suggested date: ${date}|When: by ${date} \\(suggested`);
const agency = (page, name) => lineIn(page, 'Agencies asked for information', name);
const firstDates = page => Promise.all([/^Notify the national panel/, /^Tell the other partners/]
  .map(async name => /\w{3} \d+ \w{3} 20\d\d/.exec(await item(page, name))[0]));
const warnsOnLeaving = page => page.evaluate(() => !dispatchEvent(new Event('beforeunload', {cancelable: true})));

async function record(page, step, fill = async () => {}) {
  await press(page, step);
  await fill();
  await press(page, 'Add to the record');
}

async function correctDate(page, entry, date) {
  await page.getByRole('button', {name: new RegExp(`^Change.*${entry}`)}).click();
  await page.getByLabel('When?').fill(date);
  await page.getByLabel('Why are you changing this?').fill('Checked the duty log');
  await press(page, 'Save the correction');
}

async function reopen(page, text) {
  await page.setInputFiles('#saved', {name: 'saved.json', mimeType: 'application/json', buffer: Buffer.from(text)});
  await page.locator('.sg-record h2, .sg-record form').first().waitFor();
  await answered(page);
  return page;
}

async function wordText(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), buttonOf(page, name).click()]);
  const read = 'import sys, zipfile; sys.stdout.buffer.write(zipfile.ZipFile(sys.argv[1]).read("word/document.xml"))';
  const xml = execFileSync(PYTHON, ['-c', read, await download.path()], {encoding: 'utf8'});
  return `${download.suggestedFilename()} ${xml.replace(/<\/w:p>/g, ' ').replace(/<[^>]+>/g, '')}`;
}

/** Returns the date of each event that is not cancelled, by its title. */
async function calendar(page) {
  const text = (await saved(page, buttonOf(page, 'Add to my calendar'))).text.replaceAll('\r\n ', '');
  assert.doesNotMatch(text, /authority-aware|notification-sent|information-requested|Responsible: [a-z]+-/);
  return Object.fromEntries(text.split('BEGIN:VEVENT').slice(1).filter(event => !event.includes('STATUS:CANCELLED'))
    .map(event => [/SUMMARY:(.*) \(record/.exec(event)[1], /DTSTART;VALUE=DATE:(\d+)/.exec(event)[1]]));
}

/** Returns the text of the saved record. */
async function dayOne(page, check) {
  await page.getByRole('link', {name: 'Respond to a serious incident'}).click();
  await chooseArea(page, 'Rutland');
  await page.getByLabel('Your reference').fill('SI-12');
  await press(page, 'Continue');
  assert.match(await page.locator('main legend').first().innerText(), new RegExp(DANGER));
  assert.equal(await page.getByLabel('When did the council become aware').inputValue(), '');
  await choose(page, DANGER, 'No');
  await choose(page, 'died?', 'No');
  await choose(page, 'seriously harmed?', 'Yes');
  await choose(page, 'Is abuse or neglect', 'Yes');
  await choose(page, 'happen in this council', 'Yes');
  await page.getByLabel('When did the council become aware').fill('yesterday');
  await check('incident-first-form');
  await press(page, 'Show what to do');
  assert.deepEqual(await firstDates(page), NOTIFY_AND_TELL);
  await check('incident-day-one');

  await record(page, 'Record this step');
  await record(page, `Record: ${NOTIFIED}`);
  assert.match(await item(page, 'Send the rapid review to the national panel'), dueOn('Tue 19 Jan 2027'));
  assert.match(await item(page, 'Hold the rapid review panel meeting'), suggestedFor('Thu 14 Jan 2027'));
  await record(page, 'Record: Agencies are asked for information', async () => {
    await page.getByLabel('Which agencies were asked?').fill('Police\nElm Academy\nGP');
    await page.getByLabel('By when must they reply?').fill('30/12/2026');
    await check('incident-ask-agencies');
  });
  const letter = await wordText(page, 'Save the letter: Elm Academy');
  assert.match(letter, /^information-request-Elm-Academy-SI-12-2026-12-24\.docx .*Elm Academy.*30 Dec(ember)? 2026/s);
  assert.doesNotMatch(letter, /\bGP\b/);
  const file = await saved(page, buttonOf(page, 'Save record'));
  assert.equal(file.name, 'incident-SI-12-2026-12-24.json');
  return file.text;
}

task('a serious incident, and again a week later', () => pages, async ({open, check}) => {
  const file = await dayOne(await open(), check);
  const page = await reopen(await open('', WEEK_LATER), file);
  await record(page, 'Record a reply: Police', async () => {
    await page.getByLabel('When?').fill('29/12/2026');
    await page.getByLabel('Summary of the return').fill('Two calls to the home in October.');
    await check('incident-reply');
  });
  await record(page, 'Record a reply: GP', () => choose(page, 'Is it a nil return?', 'Yes'));
  await record(page, 'Record a reminder', async () => {
    assert.equal(await page.getByRole('checkbox').count(), 1);
    assert.ok(await page.getByLabel('Elm Academy').isChecked());
    await check('incident-reminder');
  });
  assert.match(await agency(page, 'Police'), /Received Tue 29 Dec 2026/);
  assert.match(await agency(page, 'GP'), /Nil return Thu 31 Dec 2026/);
  assert.match(await agency(page, 'Elm Academy'), /Overdue Due Wed 30 Dec 2026.*Last reminded on Thu 31 Dec 2026/);

  await correctDate(page, AWARE, '22/12/2026');
  assert.match(await item(page, 'National panel notified'), /Done Thu 24 Dec 2026 \(due Thu 31 Dec 2026\)/);
  await correctDate(page, NOTIFIED, '23/12/2026');
  assert.match(await item(page, 'Send the rapid review to the national panel'), dueOn('Mon 18 Jan 2027'));
  await check('incident-week-later');
  const names = await page.locator('main button').evaluateAll(all => all.map(one => one.ariaLabel ?? one.textContent));
  assert.deepEqual(names, [...new Set(names)]);
  assert.doesNotMatch(await page.textContent('main'), /strategy-discussion|\? true/);
  assert.deepEqual((await page.locator('.sg-checklist h2').allInnerTexts())[0], 'Agencies asked for information');

  assert.match(await wordText(page, 'Save: Serious incident notification'), /SI-12.*22 Dec(ember)? 2026/s);
  const report = await wordText(page, 'Save: Rapid review report');
  for (const part of [/18 Jan(uary)? 2027/, /Two calls to the home in October\./, /Elm Academy/])
    assert.match(report, part);
  // A calendar gives only the kind of work.
  const dates = await calendar(page);
  assert.deepEqual([dates['Send a report'], dates['Send information: a school'], dates['Suggested: Meeting']],
    ['20270118', '20261230', '20270113']);
});

const olderFile = answers => JSON.stringify({'safeguard-page': 1, version: '1.3.0', screen: 'incident', saved: '2026-12-24T05:40',
  answers, record: null, headline: null});
const DEATH = {'what': 'child-died', 'where': 'here', 'fact:abuse-or-neglect-known-or-suspected': 'yes', 'area': 'leeds'};
const savedEvents = async page => JSON.parse((await saved(page, buttonOf(page, 'Save record'))).text).events
  .map(event => Object.fromEntries(Object.entries(event).filter(([name]) => name !== 'id' && name !== 'recorded')));

test('the record continues to a local review and its actions', async () => {
  const page = await reopen(await pages.open('', {colorScheme: 'dark'}), olderFile({...DEATH, aware: '7/12/2026', notified: '11/12/2026'}));
  await record(page, 'Record: The rapid review panel meets');
  await record(page, 'Record: The panel makes its recommendation', () => page.getByLabel('A local child safeguarding practice review').check());
  await record(page, 'Record: Sign-off by the police');
  assert.match(await item(page, 'Signed off by the police'), /Done/);
  await record(page, `Record: ${SENT}`);
  await record(page, 'Record: It is decided to hold a local child safeguarding practice review');
  assert.match(await item(page, 'Publish the local review'), dueOn('Thu 24 Jun 2027'));
  await record(page, 'A reviewer is appointed');
  assert.doesNotMatch(await page.innerText('.sg-answer'), /Appoint/);
  await record(page, 'An action is agreed', async () => {
    for (const [field, text] of [['action', 'A1'], ['what', 'Brief all staff'], ['owner', 'health'], ['due', '26/2/2027']])
      await page.fill(`#q-${field}`, text);
  });
  assert.equal((await calendar(page))['Action A1'], '20270226');
  await record(page, 'An action is completed: Complete action A1: Brief all staff');
  assert.match(await item(page, 'Moderate action A1'), /Record/);
  await checkScreen(page, 'incident-local-review-dark');
  await page.emulateMedia({media: 'print'});
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  const paper = await page.innerText('.sg-two > :first-child');
  assert.match(paper, /Signed off by the police\s+Done/, 'paper has the folded steps');
  assert.doesNotMatch(paper, /^Record$/m);
});

test('a referral goes through a hold for a trial to publication', async () => {
  const page = await pages.open('#incident/leeds');
  const take = async (step, fill = async () => {}) => {
    const named = page.getByRole('button', {name: new RegExp(`^(Record: )?${step}$`)});
    // The first step's button does not repeat the step's name.
    await (await named.count() > 0 ? named : page.locator('.sg-first-step button').first()).click();
    await answered(page);
    await fill();
    await press(page, 'Add to the record');
  };
  await press(page, 'Continue');
  for (const [question, answer] of [[DANGER, 'No'], ['died?', 'No'], ['seriously harmed?', 'Yes'], ['Is abuse or neglect', 'Yes'],
    ['happen in this council', 'Yes']])
    await choose(page, question, answer);
  await press(page, 'Show what to do');
  await take('An agency refers the incident to the partnership', async () => {
    await page.getByLabel('When?', {exact: true}).fill('23/12/2026');
    await page.getByLabel('Where did it happen?').fill('At the bus station');
  });
  assert.deepEqual(await firstDates(page), NOTIFY_AND_TELL);
  assert.match(await wordText(page, 'Save: Serious incident notification'), /At the bus station/);
  await take(NOTIFIED);
  await take('The rapid review panel meets');
  await take('The panel makes its recommendation', () => page.getByLabel('A local child safeguarding practice review').check());
  // The task to decide has a button for each outcome, whose label ends with the task's name.
  for (const step of ['It is decided to hold a local child safeguarding practice review: .*', SENT, 'The local review is commissioned'])
    await take(step);
  await take('Put on hold', () => page.getByLabel('Criminal proceedings').check());
  assert.match(await page.innerText('.sg-answer'), /on hold/);
  for (const step of ['The hold ends', 'The review report is written', 'The full report goes to the Panel.*',
    'The local review is published: .*'])
    await take(step);
  assert.match(await item(page, 'Review published'), /Done/);
});

test('danger shows before the form is sent, and the date of awareness can wait', async () => {
  const page = await pages.open('#incident/leeds');
  await press(page, 'Continue');
  await choose(page, DANGER, 'Yes');
  await page.locator('#danger').getByText('Call 999').first().waitFor();
  assert.equal((await page.innerText('#loud')).trim(), 'Call 999 now.');
  await choose(page, 'died?', 'Yes');
  await page.getByLabel('When did the council become aware').fill('1 March 2027');
  await press(page, 'Show what to do');
  assert.match(await page.innerText('.govuk-error-summary'), /Monday 1 March 2027 is in the future/);
  await page.getByLabel('When did the council become aware').fill('');
  await press(page, 'Show what to do');
  await page.locator('#danger').getByText('Call 999').first().waitFor();
  await record(page, 'Record what is known', () => choose(page, DANGER, 'No'));
  assert.equal(await page.locator('.sg-999--now').count(), 0);
  await record(page, 'Answer these questions', async () => {
    await choose(page, 'Is abuse or neglect', 'Yes');
    await choose(page, 'happen in this council', 'Yes');
  });
  assert.match(await item(page, 'Notify the national panel'), /by Tue 5 Jan 2027 if the council learned of it today/);
  await record(page, `Record: ${AWARE}`, async () => {
    assert.equal(await page.getByLabel('When?').inputValue(), '');
    await page.getByLabel('When?').fill('23/12/2026');
  });
  assert.deepEqual(await firstDates(page), NOTIFY_AND_TELL);
  await record(page, `Record: ${NOTIFIED}`, () => page.getByLabel('When?').fill('21/12/2026'));
  assert.match(await page.innerText('#q-at-error'), /Mon 21 Dec 2026.*Wed 23 Dec 2026/);
  await buttonOf(page, 'Add to the record').click();
  assert.match(await page.innerText('.sg-answer'), /notification is dated before the council became aware/);
  await page.getByRole('link', {name: 'Back to start page'}).click();
  await page.locator('#saved').waitFor();
  assert.equal(await warnsOnLeaving(page), true);
  await page.getByRole('link', {name: 'Respond to a serious incident'}).click();
  await page.getByRole('button', {name: 'Yes, the same child'}).click();
  await saved(page, buttonOf(page, 'Save record'));
  assert.equal(await warnsOnLeaving(page), false);
  await press(page, 'Start again');
  await press(page, 'Continue');
  assert.match(await page.innerText('.sg-of'), /Leeds/);
  assert.equal(await page.locator('main input:checked').count(), 0);
});

test('files from the older screen open whole', async () => {
  const at = '2026-12-24T05:40:00+00:00';
  let page = await reopen(await pages.open('', WEEKS_LATER),
    olderFile({...DEATH, 'fact:looked-after': 'no', 'aware': 'yesterday 23:30', 'notified': 'Thursday', 'sent': '24/12/2026'}));
  assert.match(await page.innerText('.sg-of'), /Leeds/);
  assert.deepEqual(await savedEvents(page), [
    {'type': 'facts', at, 'child-died': 'yes', 'in-area': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'looked-after': 'no'},
    {type: 'authority-aware', at: '2026-12-23T23:30:00+00:00'},
    {type: 'notification-sent', at: '2026-12-24'}, {type: 'rapid-review-sent', at: '2026-12-24'}]);
  assert.match(await item(page, 'Rapid review sent'), /Done/);
  assert.doesNotMatch(await page.innerText('.sg-answer'), /send (it|the rapid review)/i);

  page = await reopen(await pages.open(), olderFile({'fact:immediate-danger': 'yes', 'where': 'abroad', 'aware': '31/02/2026'}));
  await page.locator('#danger').getByText('Call 999').first().waitFor();
  const [facts, note] = await savedEvents(page);
  assert.deepEqual(facts, {'type': 'facts', at, 'immediate-danger': 'yes', 'in-area': 'no', 'outside-england': 'yes'});
  assert.match(note.text, /31\/02\/2026$/);

  page = await reopen(await pages.open(), olderFile({}));
  assert.equal(await page.innerText('h1'), 'What has happened?');
});

// SPDX-License-Identifier: LGPL-2.1-or-later
// Was the executive quorate, and did the budget pass? The expected answers follow from the model arrangements: all 3
// partners attend, all 3 agree, and the lead safeguarding partners sign the budget off or take a disagreement.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before, test} from 'node:test';
import {PYTHON, answered, chooseArea, press, saved, start} from './browser.mjs';
import {task} from './task.mjs';

const COUNCIL = 'The council\'s delegated safeguarding partner';
const HEALTH = 'The delegated safeguarding partner for health';
const POLICE = 'The delegated safeguarding partner for the police';
const BUDGET = 'Whether to approve the budget';
const READ_WORD = `
import html, re, sys, zipfile
xml = zipfile.ZipFile(sys.argv[1]).read('word/document.xml').decode()
sys.stdout.buffer.write(html.unescape(re.sub('<[^>]*>', '', re.sub('</w:p>|<w:br/>', '|', xml))).encode())`;

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const box = (page, name) => page.getByRole('checkbox', {name, exact: true});
const statuses = page => page.locator('.sg-answer__when').allInnerTexts();
const card = (page, index) => page.locator('.sg-answer').nth(index).innerText();
const record = async page => JSON.parse((await saved(page, page.getByRole('button', {name: 'Save record'}))).text);

/** Does not wait between the boxes, as a user would not. */
async function toggle(page, ...names) {
  for (const name of names)
    await box(page, name).click();
  await answered(page);
}

async function chooseMeeting(page, group, date) {
  await page.getByLabel('Which group met?').selectOption({label: group});
  await page.getByLabel('When did it meet?').fill(date);
  await press(page, 'Continue');
}

async function begin(page, area, group, date) {
  await page.getByRole('link', {name: 'Check a meeting and its votes'}).click();
  if (area)
    await chooseArea(page, area);
  await press(page, 'Continue');
  await chooseMeeting(page, group, date);
}

async function castVotes(page, ...ballots) {
  for (const [index, voter] of ['the local authority', 'the health partner', 'the police'].entries())
    await page.getByRole('group', {name: `How did ${voter} vote?`}).getByLabel(ballots[index]).check();
}

async function minutes(page) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the minutes in Word')]);
  assert.match(download.suggestedFilename(), /^minutes-.*2026-12-\d\d.*\.docx$/);
  return execFileSync(PYTHON, ['-c', READ_WORD, await download.path()], {encoding: 'utf8'});
}

task('the quorum, the budget and the minutes', () => pages, async ({open, check, size}) => {
  const page = await open();
  await page.getByRole('link', {name: 'Check a meeting and its votes'}).click();
  await chooseArea(page, 'Leeds');
  await press(page, 'Continue');
  await check('meeting-group');
  await chooseMeeting(page, 'The executive', '15/12/2026');
  assert.deepEqual(await statuses(page), ['Quorum not known yet']);
  assert.doesNotMatch(await page.locator('main').textContent(), /not quorate|not met|did not attend/i);
  await check('meeting-no-attendance');

  if (size === 'phone')
    await press(page, 'Tick who attended');
  await toggle(page, COUNCIL, HEALTH, 'The independent scrutineer');
  assert.deepEqual(await statuses(page), ['Not quorate under a suggested rule']);
  assert.match(await card(page, 0), /Tue 15 Dec 2026\. The police did not attend[^]*Suggestion: all 3 partners attend/);

  await press(page, 'Add a vote');
  await page.getByLabel(BUDGET).check();
  await castVotes(page, 'For', 'For', 'For');
  await page.getByText('More details').click();
  await box(page, 'The health partner').check();
  await check('meeting-vote');
  await press(page, 'Add the vote');
  assert.deepEqual(await statuses(page), ['Not quorate under a suggested rule', 'Not confirmed', 'Waiting to be confirmed']);
  assert.match(await card(page, 2), /do not take effect yet[^]*budget/i);
  assert.match(await card(page, 1), /not quorate[^]*for the police, but they are not recorded as attending[^]*health partner declared a conflict/);
  await check('meeting-not-quorate');

  await box(page, POLICE).scrollIntoViewIfNeeded();
  await box(page, POLICE).focus();
  const {y} = await box(page, POLICE).boundingBox();
  await page.keyboard.press('Space');
  await answered(page);
  assert.ok(await box(page, POLICE).evaluate(input => input === document.activeElement));
  assert.ok(Math.abs((await box(page, POLICE).boundingBox()).y - y) < 2, 'the box stays where it was');
  await toggle(page, 'The independent scrutineer');
  assert.deepEqual(await statuses(page), ['Quorate under a suggested rule', 'Passed under a suggested rule']);
  assert.doesNotMatch(await card(page, 1), /not recorded as attending/);
  await check('meeting-passed');

  const text = await minutes(page);
  for (const row of [`The local authority|${COUNCIL}`, `The health partner|${HEALTH}`, `The police|${POLICE}`])
    assert.ok(text.includes(`[Name]|${row}|Member`), row);
  assert.match(text, /15 December 2026[^]*was quorate[^]*suggested quorum[^]*The budget is agreed[^]*For\W+The local authority\|The health partner\|The police/);
  assert.doesNotMatch(text, /scrutineer|-delegate|local-authority/);
  const {events} = await record(page);
  assert.deepEqual(events.filter(event => !event.corrects).map(event => `${event.at} ${event.type}`),
    ['opened', 'attended', 'attended', 'attended', 'vote', 'attended'].map(type => `2026-12-15 ${type}`));
  assert.deepEqual(events.filter(event => event.corrects).map(event => [event.type, event.corrects]), [['retracted', events[3].id]]);
});

test('departures, substitutes, other votes, sign-off and a wrong date', async () => {
  const page = await pages.open();
  await begin(page, 'Kent', 'The executive', '14/12/2026');
  await toggle(page, COUNCIL, HEALTH);
  await press(page, 'Add a deputy or substitute');
  await page.getByLabel('Who did the substitute stand in for?').selectOption({label: POLICE});
  await page.getByLabel('Yes').check();
  await press(page, 'Add to the record');
  await press(page, 'Add someone else');
  await page.getByLabel('Name or job title').fill('<b>Minute taker</b>');
  await page.getByLabel('An observer').check();
  await press(page, 'Add to the record');
  assert.deepEqual(await statuses(page), ['Quorate under a suggested rule']);

  await page.getByText('Agenda items, arrivals').click();
  await press(page, 'Someone leaves early');
  await page.getByLabel(HEALTH).check();
  await page.getByLabel('At what time?').fill('soon');
  await press(page, 'Add to the record');
  assert.match(await page.locator('.govuk-error-summary').innerText(), /At what time\? Enter a time/);
  await page.getByLabel('At what time?').fill('11am');
  await press(page, 'Add to the record');
  for (const [decision, time] of [[BUDGET, '10:30am'], ['Something else', '11:30am']]) {
    await press(page, 'Add a vote');
    await page.getByLabel(decision).check();
    if (decision !== BUDGET)
      await page.getByLabel('Describe the decision').fill('the training plan');
    await castVotes(page, 'For', 'For', 'For');
    await page.getByLabel('At what time?').fill(time);
    await press(page, 'Add the vote');
  }
  assert.deepEqual((await statuses(page)).slice(1), ['Passed under a suggested rule', 'Not confirmed', 'Waiting to be confirmed']);
  assert.match(await card(page, 3), /do not take effect yet\s+The training plan\s+Add the confirmation/);
  await press(page, `Record the sign-off. Vote 1: ${BUDGET}`);
  await press(page, 'Add to the record');
  assert.match(await card(page, 1), /By the lead safeguarding partners on Thu 24 Dec 2026/);

  await press(page, 'Change the group or date');
  await chooseMeeting(page, 'The executive', '16/12/2026');
  assert.match(await card(page, 0), /^Quorate[^]*was quorate on Wed 16 Dec 2026/);
  assert.match((await statuses(page)).join('|'), /Passed.*Not confirmed/);
  assert.match(await minutes(page), /Substitute for the delegated[^]*<b>Minute taker<\/b>[^]*for health left at 11:00[^]*The training plan/);

  await press(page, 'Change this vote. Vote 2: The training plan');
  await castVotes(page, 'For', 'For', 'Against');
  await page.getByLabel('At what time?').fill('10:45am');
  await press(page, 'Save the vote');
  assert.match(await card(page, 2), /Not passed[^]*police voted against[^]*Refer it to the lead safeguarding partners/);
  await press(page, `Change this vote. Vote 1: ${BUDGET}`);
  await press(page, 'Remove this vote');
  await toggle(page, HEALTH);
  assert.match(await card(page, 0), /Health did not attend/);

  const file = await pages.file('meeting.json', JSON.stringify(await record(page)));
  const again = await pages.open();
  await again.setInputFiles('#saved', file);
  await box(again, COUNCIL).waitFor();
  assert.deepEqual([await box(again, COUNCIL).isChecked(), await box(again, HEALTH).isChecked()], [true, false]);
  assert.equal((await statuses(again)).length, 2);
  assert.deepEqual(again.troubles, []);
});

test('other areas and groups, and a vote with a due date', async () => {
  const agencies = ['the local authority', 'the health partner', 'the police'].map(name => `Someone from ${name}`);
  let page;
  for (const [area, group, members] of [
    ['Stockport', 'The Practice Improvement Partnership', agencies],
    ['Salford', 'The Strategic Effectiveness sub-group', ['The council\'s representative', 'The health partner\'s representative', 'The representative of the police']],
    ['', 'The child protection conference', [agencies[0], agencies[1], 'Someone from a school']],
    ['Rutland', 'The executive', [COUNCIL, HEALTH, POLICE]],
  ]) {
    page = await pages.open();
    await begin(page, area, group, 'today');
    await toggle(page, ...members);
    assert.deepEqual(await statuses(page), ['Quorate under a suggested rule'], group);
    await toggle(page, members[0]);
    assert.match(await card(page, 0), /Thu 24 Dec 2026\. The council did not attend/, group);
  }
  await press(page, 'Add a vote');
  await page.getByLabel('Something else').check();
  await page.getByLabel('Describe the decision').fill('do not notify');
  await press(page, 'Add the vote');
  assert.match(await page.locator('.govuk-error-summary').innerText(), /too similar to “Whether to notify a serious incident”/);
  await page.getByLabel('Whether to notify a serious incident').check();
  await castVotes(page, 'Absent', 'For', 'For');
  await press(page, 'Add the vote');
  // 5 working days after 24 December, without 25 and 28 December and 1 January.
  assert.match(await card(page, 0), /must notify the national panel by Tue 5 Jan 2027[^]*Do not wait for a quorate meeting/);
  assert.match(await card(page, 1), /^Not quorate[^]*The council did not attend/);
  assert.deepEqual(page.troubles, []);
});

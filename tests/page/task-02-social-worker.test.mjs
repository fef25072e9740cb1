// SPDX-License-Identifier: LGPL-2.1-or-later
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, before} from 'node:test';
import {answered, chooseArea, saved, start, type} from './browser.mjs';
import {addReport, entries, openFile, savedRecord, sayNewConcern} from './concern.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const NOTE = 'The referrer says that she is neglected.';
const AUTHOR = 'Duty desk 2';
const REASON = 'Several needs, and the parents want help';

task('a duty social worker wants Kent’s level, and a record', () => pages, async ({open, check}) => {
  const page = await open('', {permissions: ['clipboard-read', 'clipboard-write']});
  const press = async name => {
    await page.getByRole('button', {name}).click();
    await answered(page);
  };
  await page.getByRole('link', {name: /concern about a child/i}).click();
  await page.getByLabel('What is your role?').selectOption({label: 'Social worker in children\'s social care'});
  await chooseArea(page, 'Kent');
  await type(page, '#q-known', NOTE);
  assert.match(await page.innerText('.sg-answer__body'), /^Level of need in Kent\s+Could be level 4: Specialist Support/);
  assert.doesNotMatch(await page.innerText('.sg-answer'), /(tell|contact|call|refer to) (children's )?social care/i);
  assert.match(await page.innerText('.sg-steps'), /^Check whether the note[^]*Tue 29 Dec 2026/);

  // Kent's guidance puts a child who is likely to suffer significant harm at level 4.
  await page.getByRole('group', {name: 'Are there signs of neglect?'}).getByLabel('Yes').check();
  await page.getByRole('group', {name: /likely to suffer significant harm/}).getByLabel('Yes').check();
  await answered(page);
  assert.equal(await page.innerText('.sg-level__name'), 'Level 4: Specialist Support');
  assert.match(await page.innerText('#answer'), /^Hold the strategy discussion today/);
  assert.match(await page.innerText('.sg-steps'), /^Agree with the police and health.*\n.*When: today/);

  await page.getByLabel('Your reference').fill('K-2041');
  await page.getByLabel('Your name or role').fill(AUTHOR);
  await sayNewConcern(page);
  await press('Continue to the record');
  await press('Record a judgement of the level');
  await page.getByLabel('Intensive Support').check();
  await press('Add to the record');
  await page.locator('.govuk-error-summary').getByText('Reason').waitFor();
  await page.getByLabel('Reason', {exact: true}).fill(REASON);
  await check('concern-judgement');
  await press('Add to the record');
  await page.getByText('Recorded judgement: Level 3: Intensive Support').waitFor();
  assert.equal(await page.innerText('.sg-level__name'), 'Level 4: Specialist Support', 'a judgement does not lower the answer');
  await check('concern-social-worker');

  await press('Copy for the case record');
  await page.getByText('Copied. Paste it').waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  await page.emulateMedia({media: 'print'});
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  for (const text of [copied, await page.innerText('main')]) {
    for (const part of [/(Reference:|Concern) K-2041/, /Entered by: Duty desk 2/, /Level 4: Specialist Support/, new RegExp(REASON)])
      assert.match(text, part);
  }
  await page.emulateMedia({media: null});

  const headline = await page.innerText('#answer');
  const {name, text} = await saved(page, page.getByRole('button', {name: 'Save record'}));
  const record = JSON.parse(text);
  const by = {'recorded-by': AUTHOR};
  assert.equal(name, 'concern-K-2041-2026-12-24.json');
  assert.deepEqual([record['safeguard-record'], record.kind, record.id, record.area], [1, 'concern', 'K-2041', 'kent']);
  assert.deepEqual(entries(record), [
    {type: 'facts', reporter: 'social-worker', 'record-keeper': 'social-worker', ...by},
    {type: 'note', text: NOTE, reporter: 'social-worker', 'new-concern': true, ...by},
    {type: 'note-reviewed', note: 'e2', neglect: 'confirmed', ...by},
    {type: 'facts', 'likely-significant-harm': 'yes', ...by},
    {type: 'judgement', level: '3', by: 'social worker', reason: REASON, ...by, 'level-id': 'intensive-support',
      'level-name': 'Intensive Support', 'level-duty': 'section-17', 'level-response': 'child-in-need'}]);
  const command = JSON.parse(execFileSync(process.env.SAFEGUARD, ['assess', await pages.file(name, text), '--at', '2026-12-24T05:40', '--json']));
  assert.deepEqual([command.summary.headline, command.result.level.number], [headline, 4]);

  const later = await openFile(await open('', {now: new Date('2026-12-31T10:00:00Z')}), text);
  assert.equal(await later.innerText('.sg-level__name'), 'Level 4: Specialist Support');
  await addReport(later);
  assert.ok((await later.innerText('.sg-earlier')).includes(NOTE));
  await type(later, '#q-known', 'She is being bullied at school.');
  await check('concern-reopened');
  const {events} = await savedRecord(later);
  assert.deepEqual(events.slice(0, -1), record.events);
  assert.deepEqual([events.at(-1).type, events.at(-1).at.slice(0, 10)], ['note', '2026-12-31']);
});

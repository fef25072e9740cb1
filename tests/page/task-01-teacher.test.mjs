// SPDX-License-Identifier: LGPL-2.1-or-later
import assert from 'node:assert/strict';
import {after, before} from 'node:test';
import {answered, chooseArea, press, saved, start, type} from './browser.mjs';
import {addReport, entries, evaluate, savedRecord, showAll} from './concern.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const HERTFORDSHIRE = '0300 123 4043';
const HELPLINE = '0808 800 5000';
const OFFICE_HOURS = new Date('2026-12-22T10:00:00Z');
const AMBER = '.sg-answer--today, .sg-peek--today';

task('a teacher in Watford has seen bruises', () => pages, async ({open, check, size}) => {
  const page = await open('', {now: OFFICE_HOURS});
  const card = page.locator('.sg-two__answer .sg-answer');
  const numbersToTap = () => card.locator('a[href^="tel:"]:visible').evaluateAll(links => links.map(link => link.getAttribute('href')));
  await page.getByRole('link', {name: /concern about a child/i}).click();
  await card.getByText('No answer yet').waitFor();
  assert.ok((await card.innerText()).includes(HELPLINE), 'there is a number before the area is known');
  for (const label of ['What is your role?', /Which council/]) {
    const {y} = await page.getByLabel(label).first().boundingBox();
    assert.ok(y < page.viewportSize().height, `${label} is on the first screen`);
  }

  await page.getByLabel('What is your role?').selectOption({label: 'Teacher or other school, college or nursery staff'});
  await chooseArea(page, 'Watford');
  assert.equal(await page.locator(AMBER).count(), 0);
  assert.match(await card.innerText(), new RegExp(`No answer yet[^]*${HERTFORDSHIRE}[^]*designated safeguarding lead`));
  const fields = () => page.locator('.sg-two > :first-child :is(input, select, textarea)')
    .evaluateAll(all => [...new Set(all.map(one => one.name || one.id))]);
  assert.deepEqual(await fields(), ['q-fact-immediate-danger', 'q-reporter', 'q-area', 'q-known']);
  await check('concern-start');

  await type(page, '#q-known', 'I saw bruises on both his arms in PE. He would not say how he got them.');
  if (size === 'phone') {
    await page.getByRole('link', {name: 'See the answer'}).click();
    const {y} = await page.locator('#answer').boundingBox();
    assert.ok(y > 0 && y < page.viewportSize().height / 2, 'the answer is in sight');
  }
  assert.match(await page.innerText('#answer'), /social care/);
  const steps = await card.locator('.sg-steps li').allInnerTexts();
  assert.ok(steps[0].includes(HERTFORDSHIRE), steps[0]);
  assert.match(steps[1], /safeguarding lead/);
  assert.deepEqual([...new Set(await numbersToTap())], size === 'phone' ? ['tel:03001234043'] : []);
  assert.equal(await page.getByRole('button', {name: /judgement/}).count(), 0);
  assert.ok((await fields()).includes('q-fact-age'));
  assert.equal(await page.locator('[type=checkbox], [name=q-consent]').count(), 0);
  await check('concern-teacher');

  // At night the library has no number for the duty team, so it gives the others.
  await page.evaluate(() => window.passTime(12 * 60 * 60 * 1000));
  await page.getByRole('group', {name: /likely to suffer significant harm/}).getByLabel('Yes').check();
  await answered(page);
  assert.match(await card.innerText(), new RegExp(`emergency duty team[^]*${HERTFORDSHIRE}[^]*${HELPLINE}`));
  assert.equal((await numbersToTap()).length, size === 'phone' ? 2 : 0);
});

task('a teacher picks what they have seen, and is challenged on a lower level', () => pages, async ({open, check}) => {
  const page = await open('#concern/rutland/teacher');
  const tick = async (question, value) => {
    await page.click(`[name="q-${question}"][value="${value}"]`);
    await answered(page);
  };
  await tick('fact-immediate-danger', 'no');
  await showAll(page);
  await page.locator('#q-fact-age:focus').waitFor();
  await page.getByLabel('How old is the child?').fill('7');
  assert.equal(await page.locator('[type=checkbox]:visible').count(), 0);
  await page.click('#q-topics summary');
  await tick('topics', 'health-care');
  assert.equal(await page.locator('[value=pregnancy]').count(), 0);
  await tick('topics', 'housing');
  await tick('topic-housing', 'nothing-fits');
  assert.ok(await page.isVisible('#q-topic-housing-note'));
  await tick('topics', 'housing');
  await tick('fact-signs-of-harm', 'no');
  await tick('topic-health-care', 'health-care/some-missed');
  assert.ok(await page.isChecked('#q-fact-signs-of-harm-q-no'));
  await tick('consent', 'given');
  assert.match(await page.innerText('.sg-answer'), /Suggested level/);
  await check('concern-short-form');

  await press(page, 'Continue to the record');
  await page.getByRole('button', {name: 'Record a judgement of the level'}).click();
  await page.locator('form').getByLabel('Universal').check();
  await page.getByLabel('Reason', {exact: true}).fill('The checks are now booked');
  await page.getByRole('button', {name: 'Add to the record'}).click();
  await page.locator('.sg-steps').getByText(/manager/).first().waitFor();
  await check('concern-lower-judgement');
  const record = await savedRecord(page);
  assert.deepEqual(entries(record).slice(0, -1), [
    {type: 'observed', topics: ['health-care'], indicators: ['health-care/some-missed'], reporter: 'teacher', 'record-keeper': 'teacher',
      'immediate-danger': 'no', age: 7, 'signs-of-harm': 'no'}, {type: 'referral-details', consent: 'given'}]);

  await addReport(page);
  // An earlier "no" does not cancel a description of harm.
  await tick('fact-signs-of-harm', 'unknown');
  await tick('fact-signs-of-harm', 'no');
  await page.click('#q-topics summary');
  await tick('topics', 'health-care');
  await page.locator('#q-topic-health-care input').nth(-2).check();
  const {summary, form} = await evaluate(pages, await savedRecord(page));
  assert.match(summary.action, /^refer-/);
  assert.equal(form.answers['signs-of-harm'], 'yes');
  assert.match((await saved(page, page.getByRole('button', {name: 'Draft a referral'}))).name, /^referral-.*\.docx$/);
});

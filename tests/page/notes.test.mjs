// SPDX-License-Identifier: LGPL-2.1-or-later
// A note only suggests facts, and a person confirms or rejects them.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, start, type} from './browser.mjs';
import {addReport, entries, evaluate, openFile, openSigns, savedRecord, sayNewConcern, showAll} from './concern.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const NEGLECT = 'She is neglected at home';
const DANGER = 'he is being strangled right now';
const FINDER = 'https://www.gov.uk/report-child-abuse-to-local-council';

const assess = input => pages.program.ask({'safeguard-request': 1, verb: 'assess', policy: 'england', lapsed: true,
  'leave-out-unknown': true, at: '2026-12-24T05:40', input});
const savedResult = async page => evaluate(pages, await savedRecord(page));

async function withNote(note, options = null) {
  const page = await pages.open('#concern', options);
  await type(page, '#q-known', note);
  return page;
}

async function answer(page, id, value) {
  await page.check(`#q-${id}-q-${value}`);
  await answered(page);
}

/** These tests need a kind of answer from the library, and do not mind which note gives it. */
async function noteWhere(fits, notes) {
  for (const note of notes) {
    if (fits(await assess({present: [note]})))
      return note;
  }
  return assert.fail('none of the notes gives the kind of answer that this test needs');
}

const inferredDanger = () => noteWhere(({summary}) => summary.danger && summary.conditional, [
  'She says she is going to the bridge tonight', 'He has a knife', 'He said goodbye to everyone and gave his things away',
  'Her dad threatened to kill her', 'The toddler was seen alone by the canal', 'He says he will jump']);
const hintedHarm = () => noteWhere(({summary, suggested}) => summary.action.startsWith('refer') && suggested.length === 0, [
  'He says that something bad happens at night and he must not tell', 'She says there is a secret game at bedtime',
  'He goes rigid and silent whenever the lodger is mentioned', 'She asked what happens to people who tell']);

test('each suggestion shows its words, and nothing is ticked', async () => {
  const note = `${NEGLECT}.\nShe is being bullied at school.`;
  const page = await withNote(note);
  const {suggested, summary} = await assess({present: [note]});
  assert.ok(suggested.length >= 2);
  const rows = await page.locator('.sg-read li').allInnerTexts();
  assert.equal(rows.length, suggested.length);
  suggested.forEach(({ask, words}, index) => {
    for (const part of [ask, `“${words}”`, 'Not confirmed'])
      assert.ok(rows[index].includes(part), part);
  });
  assert.equal(await page.locator('main input:checked').count(), 0);
  assert.equal(await page.innerText('#answer'), summary.headline);
  assert.ok(await page.locator('.sg-provisional').isVisible());
  await page.waitForFunction(() => document.getElementById('status').textContent.includes('(provisional)'));
  assert.deepEqual(entries(await savedRecord(page)), [{type: 'note', text: note, 'new-concern': true}]);
});

test('a suggestion is confirmed, rejected or left unsure in one step', async () => {
  for (const [value, state, present, rejected] of [['yes', 'confirmed', ['neglect'], []], ['no', 'rejected', [], ['neglect']],
    ['unknown', 'open', [], []]]) {
    const page = await withNote(NEGLECT);
    await answer(page, 'suggestion-neglect', value);
    assert.equal(await page.evaluate(() => document.activeElement.id), `q-suggestion-neglect-q-${value}`);
    assert.ok(await page.isChecked(`#q-suggestion-neglect-q-${value}`));
    const {suggested, form, summary: stored} = await savedResult(page);
    assert.equal(suggested.find(one => one.fact === 'neglect').state, state);
    assert.notEqual(form.answers.neglect, 'no');
    const {summary} = await assess({present: [NEGLECT, ...present], rejected});
    assert.equal(stored.provisional, summary.provisional);
    assert.equal(await page.innerText('#answer'), summary.headline);
    assert.equal(await page.locator('.sg-provisional').count(), Number(summary.provisional));
  }
});

test('a confirmed fact stays in sight when its words are deleted', async () => {
  const page = await withNote(NEGLECT);
  await answer(page, 'suggestion-neglect', 'yes');
  await type(page, '#q-known', '');
  assert.ok(await page.isChecked('#q-fact-neglect-q-yes'));
  assert.equal(await page.locator('.sg-provisional').count(), 0);
});

test('the list of signs and the suggestions agree', async () => {
  const page = await withNote(NEGLECT);
  await openSigns(page);
  await page.check('#q-signs-q-neglect');
  await answered(page);
  assert.ok(await page.isChecked('#q-suggestion-neglect-q-yes'));
  await answer(page, 'suggestion-neglect', 'no');
  assert.equal(await page.isChecked('#q-signs-q-neglect'), false);
  assert.deepEqual((await savedResult(page)).form.answers, {});
});

test('a change to the note ends its rejections', async () => {
  const page = await withNote(NEGLECT);
  await answer(page, 'suggestion-neglect', 'no');
  await type(page, '#q-known', `${NEGLECT}. She is never fed.`);
  assert.equal(await page.locator('.sg-read input:checked').count(), 0);
  assert.deepEqual(entries(await savedRecord(page)).map(event => event.type), ['note']);
});

test('rejected danger comes back as soon as more is typed', async () => {
  for (const id of ['suggestion-immediate-danger', 'fact-immediate-danger']) {
    const page = await withNote(DANGER);
    await answer(page, id, 'no');
    await page.locator('.sg-999--now').waitFor({state: 'detached'});
    assert.deepEqual(entries(await savedRecord(page)).slice(1).map(event => [event.type, event['immediate-danger']]),
      [['note-reviewed', 'rejected'], ...id === 'fact-immediate-danger' ? [['facts', 'no']] : []]);
    // The page must not wait for a pause in the typing.
    await page.evaluate(() => {
      window.setTimeout = () => 0;
    });
    await page.fill('#q-known', `${DANGER} and he is not breathing`);
    await page.locator('#danger').getByText('Call 999').first().waitFor();
  }
});

test('a "no" from before the note hides nothing, and is asked again', async () => {
  for (const [fact, note] of [['immediate-danger', await inferredDanger()], ['signs-of-harm', await hintedHarm()]]) {
    const page = await pages.open('#concern');
    await showAll(page);
    await answer(page, `fact-${fact}`, 'no');
    await type(page, '#q-known', note);
    assert.equal(await page.isChecked(`#q-fact-${fact}-q-no`), false);
    assert.ok(await page.locator(`#q-fact-${fact}-note`).isVisible());
    const {summary: first} = await savedResult(page);
    assert.equal(first.headline, (await assess({present: [note]})).summary.headline);

    await answer(page, `fact-${fact}`, 'no');
    const second = await savedRecord(page);
    assert.deepEqual(entries(second), [{type: 'note', text: note, 'new-concern': true},
      {type: 'note-reviewed', note: 'e1', [fact]: 'rejected'}, {type: 'facts', [fact]: 'no'}]);
    assert.notEqual((await evaluate(pages, second)).summary.headline, first.headline);
    await page.locator('.sg-999--now').waitFor({state: 'detached'});
  }
});

test('inferred danger is not shown as certain until it is confirmed', async () => {
  const page = await withNote(await inferredDanger());
  assert.match(await page.innerText('#loud'), /^If this is happening now, call 999\./);
  assert.equal(await page.innerText('#do-this-now'), 'Check this now');
  assert.equal(await page.innerText('h1'), 'Get advice on a concern about a child');
  await answer(page, 'fact-immediate-danger', 'yes');
  assert.match(await page.innerText('#loud'), /^Call 999 now\./);
  assert.equal(await page.innerText('#do-this-now'), 'Do this now');
});

test('a note that is too long to read is reported beside the field', async () => {
  const page = await withNote('late again '.repeat(20000));
  assert.match(await page.innerText('#q-known-error'), /too long/);
});

test('the role is sent, and the public are given the helpline', async () => {
  const page = await withNote(NEGLECT);
  const roles = await page.locator('#q-reporter option').evaluateAll(options => options.map(one => one.value));
  for (const reporter of roles.filter(Boolean)) {
    await page.selectOption('#q-reporter', reporter);
    await answered(page);
    const ruling = await assess({present: [NEGLECT], reporter});
    assert.equal(ruling.left_out, undefined);
    // The page also says who keeps the record, so only a social worker is asked to decide on the referral.
    const waits = step => reporter !== 'social-worker' && step.checklist_id === 'referral-decision';
    const expected = ruling.summary.steps.map(step => (waits(step) ? "For children's social care, once you tell them: " : '') + step.do);
    assert.deepEqual(await page.locator('.sg-steps > li > strong').allInnerTexts(), expected, reporter);
    assert.equal(await page.locator('.sg-steps').getByText('0808 800 5000').count() > 0, ['parent', 'public'].includes(reporter), reporter);
  }
});

test('the GOV.UK finder is a link, and nothing is requested', async () => {
  for (const [note, place] of [['', '.sg-facts'], [NEGLECT, '.sg-steps'], [DANGER, '#danger']]) {
    const page = await withNote(note);
    const link = page.locator(`${place} a`).first();
    assert.deepEqual(await link.evaluate(one => [one.href, one.target, one.rel]), [FINDER, '_blank', 'noopener noreferrer']);
    assert.deepEqual(page.requests, []);
  }
});

test('advice not to tell the family first is in bold', async () => {
  for (const [fact, bold] of [['sexual-abuse', 1], ['disabled', 0]]) {
    const page = await pages.open('#concern');
    await openSigns(page);
    await page.check(`#q-signs-q-${fact}`);
    await answered(page);
    assert.equal(await page.locator('.sg-facts dd strong').count(), bold, fact);
  }
});

test('the case record and paper say which suggestions are confirmed', async () => {
  const page = await withNote(`${NEGLECT}.\nShe is being bullied at school.`, {permissions: ['clipboard-read', 'clipboard-write']});
  await answer(page, 'suggestion-bullying', 'yes');
  await sayNewConcern(page);
  await page.click('text=Copy for the case record');
  await page.getByText('Copied. Paste it').waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  await page.emulateMedia({media: 'print'});
  for (const text of [copied, await page.innerText('main')]) {
    assert.match(text, /Note:?\s+She is neglected at home\.\s+She is being bullied at school\./);
    assert.match(text, /Suggestion \([^)]*neglect[^)]*\):?\s+Not confirmed/);
    assert.match(text, /Suggestion \([^)]*bull[^)]*\):?\s+Confirmed/);
    assert.match(text, /Provisional/);
    assert.doesNotMatch(text, /Reported: [^.]*neglect/);
  }
});

test('a saved file keeps its rejections, and one from version 1.2 keeps what was confirmed', async () => {
  const reopen = async file => openFile(await pages.open(''), file);
  const page = await withNote(NEGLECT);
  await answer(page, 'suggestion-neglect', 'no');
  assert.ok(await (await addReport(await reopen(await savedRecord(page)))).isChecked('#q-suggestion-neglect-q-no'));

  const known = 'flibbertigibbet\nno longer hits him';
  const older = await reopen({'safeguard-page': 1, version: '1.2.0', screen: 'concern',
    answers: {known, 'sign:flibbertigibbet': 'yes', 'now:no longer hits him': 'yes'},
    record: {present: ['signs-of-harm', 'no longer hits him', 'abuse'], absent: []}});
  const record = await savedRecord(older);
  assert.equal(record.events[0].text, known);
  assert.deepEqual((await evaluate(pages, record)).form.answers, {'signs-of-harm': 'yes', abuse: 'yes'});
});

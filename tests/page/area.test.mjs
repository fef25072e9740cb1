// SPDX-License-Identifier: LGPL-2.1-or-later
// The search box for a council.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';
import {answered, chooseArea, press, start, type} from './browser.mjs';
import {task} from './task.mjs';

let pages;
before(async () => {
  pages = await start();
});
after(() => pages.close());

const boxOf = page => page.getByRole('combobox', {name: /Which council’s area/});
const optionsOf = page => page.getByRole('listbox', {name: 'Suggestions'}).getByRole('option');
/** Returns which of these councils the answer names, or "national". */
const areaUsed = async page => /Hertfordshire|Telford and Wrekin|Kent|Richmond/.exec(await page.innerText('.sg-two__answer'))?.[0] ?? 'national';

task('a district is suggested, and Continue stops at an unknown name', () => pages, async ({open, check, size}) => {
  const page = await open('#meeting', {colorScheme: size === 'phone' ? 'light' : 'dark'});
  const box = page.locator('#q-area');
  await box.pressSequentially('Wat');
  await optionsOf(page).filter({hasText: 'Watford (Hertfordshire)'})[size === 'phone' ? 'tap' : 'click']();
  await page.getByText('Watford is a district of Hertfordshire').waitFor();
  assert.equal(await box.inputValue(), 'Watford (Hertfordshire)');

  await box.fill('Wattford');
  await press(page, 'Continue');
  await page.locator('.govuk-error-summary:focus').getByRole('link', {name: /Did you mean Watford \(Hertfordshire\)\?/}).click();
  await optionsOf(page).first().waitFor();
  await page.keyboard.press('ArrowDown');
  await check('area-suggestions');
  await page.keyboard.press('Enter');
  assert.deepEqual([await box.inputValue(), await page.innerText('#errors')], ['Watford (Hertfordshire)', '']);

  await box.fill('Dover');
  await press(page, 'Continue');
  await box.waitFor({state: 'detached'});
  assert.match(await page.innerText('main'), /Kent/);
});

test('only a whole name with one meaning chooses a council', async () => {
  const page = await pages.open('#concern/watford');
  await boxOf(page).waitFor();
  assert.equal(await boxOf(page).inputValue(), 'Hertfordshire');
  await type(page, 'textarea', 'She has bruises on both arms');
  assert.equal(await areaUsed(page), 'Hertfordshire');

  await boxOf(page).fill('Ken');
  await answered(page);
  assert.equal(await areaUsed(page), 'national', 'the old area stayed while another was typed');
  await boxOf(page).fill('st. albans');
  await page.keyboard.press('Enter');
  await answered(page);
  assert.deepEqual([await boxOf(page).inputValue(), await areaUsed(page)], ['St Albans (Hertfordshire)', 'Hertfordshire']);

  const errors = {'Richmond': /Richmond upon Thames or Richmond \(North Yorkshire\)/, 'Cardiff': /in Wales.*999/,
    'WD17 3EX': /cannot look up a postcode/, '<b>Narnia': /not recognised/};
  for (const [text, message] of Object.entries(errors)) {
    await type(page, '#q-area', text);
    assert.match(await page.locator('#q-area-error').innerText(), message);
    assert.match(await page.locator('#errors').innerText(), message);
    assert.equal(await areaUsed(page), 'national');
  }

  await boxOf(page).fill('Newport');
  await optionsOf(page).filter({hasText: 'Newport (Wales)'}).waitFor();
  await page.keyboard.press('Escape');
  assert.equal(await boxOf(page).getAttribute('aria-expanded'), 'false');
  await page.keyboard.press('ArrowDown');
  await optionsOf(page).first().waitFor();
  for (const key of ['ArrowDown', 'ArrowDown', 'Tab'])
    await page.keyboard.press(key);
  await answered(page);
  assert.equal(await areaUsed(page), 'Telford and Wrekin');

  await chooseArea(page, '');
  assert.equal(await areaUsed(page), 'national');
  await type(page, '#q-area', 'Narnia');
  await page.getByRole('link', {name: 'Safeguard', exact: true}).click();
  await page.locator('#errors > *').waitFor({state: 'detached'});
  assert.deepEqual(page.troubles, []);
});

test('a link with an ambiguous name does not keep the earlier area', async () => {
  const page = await pages.open('#concern/St%20Albans');
  await boxOf(page).waitFor();
  assert.equal(await boxOf(page).inputValue(), 'Hertfordshire');
  await page.evaluate(() => {
    location.hash = 'concern/newport';
  });
  await page.waitForFunction(() => document.getElementById('q-area')?.value === '');
});

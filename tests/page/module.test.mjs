// SPDX-License-Identifier: LGPL-2.1-or-later
// What only the page with the module inside has: its size, its licences, and the worker that reads files.
import assert from 'node:assert/strict';
import {readFile} from 'node:fs/promises';
import {after, before, describe, test} from 'node:test';
import {gzipSync} from 'node:zlib';
import {WITH_MODULE, start} from './browser.mjs';
import {census} from './census.mjs';

describe('with the module', {skip: !WITH_MODULE}, () => {
  let pages;
  before(async () => {
    pages = await start({optimise: true});
  });
  after(() => pages.close());

  test('at most 3.5 MB compressed', async () => {
    const {length} = gzipSync(await readFile(WITH_MODULE), {level: 9});
    assert.ok(length <= 3500000, `${length} bytes`);
  });

  test('it names what is in it, with the licences', async () => {
    const page = await pages.open('#about');
    await page.click('text=Licences and sources');
    const text = await page.innerText('.sg-licences');
    for (const part of ['govuk-frontend', 'glib2.0', './run web', 'GNU LESSER GENERAL PUBLIC LICENSE', 'Permission is hereby granted'])
      assert.ok(text.includes(part), part);
  });

  test('a file of 120 MB tells its progress, can be stopped, and is read whole', async () => {
    const file = await pages.file('census.xml', census(112000));
    const page = await pages.open('#caseload');
    // Pressed from within the page, so that no machine is too quick for it.
    await page.evaluate(() => new MutationObserver((_, observer) => {
      if (document.querySelector('progress')?.value > 0) {
        observer.disconnect();
        [...document.querySelectorAll('button')].find(one => one.textContent === 'Stop').click();
        window.stopped = true;
      }
    }).observe(document.body, {attributeFilter: ['value'], subtree: true}));
    await page.setInputFiles('#files', file);
    await page.waitForFunction(() => window.stopped);
    await page.setInputFiles('#files', file);
    await page.getByRole('heading', {name: /^33,600 tasks were overdue on .* for 33,600 children$/}).waitFor();
    assert.deepEqual([page.requests, page.troubles], [[], []]);
  });
});

// SPDX-License-Identifier: LGPL-2.1-or-later
// The main path in Firefox, with the real module. Playwright needs its own build of Firefox, so this uses WebDriver BiDi.
import assert from 'node:assert/strict';
import {mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, describe, test} from 'node:test';
import {setTimeout as sleep} from 'node:timers/promises';
import {fileURLToPath, pathToFileURL} from 'node:url';
import {NOW, PATIENCE, WITH_MODULE, packages, setClock} from './browser.mjs';

const CENSUS = fileURLToPath(new URL('../../examples/files/census.xml', import.meta.url));
const SCREENSHOTS = process.env.SAFEGUARD_SCREENSHOTS;

// Firefox must not contact anything. As a last defence, it cannot look up a host name.
const OFFLINE = {
  'app.normandy.enabled': false,
  'app.update.disabledForTesting': true,
  'browser.region.network.url': '',
  'browser.safebrowsing.downloads.enabled': false,
  'browser.safebrowsing.malware.enabled': false,
  'browser.safebrowsing.phishing.enabled': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.usage.uploadEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'extensions.update.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disabled': true,
  'network.proxy.type': 0,
  'network.trr.mode': 5,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'toolkit.telemetry.enabled': false,
};

describe('in Firefox', {skip: !WITH_MODULE}, () => {
  let browser, page, downloads;
  const errors = [];

  before(async () => {
    downloads = mkdtempSync(join(tmpdir(), 'safeguard-firefox-'));
    browser = await packages('puppeteer-core').launch({
      browser: 'firefox', executablePath: process.env.FIREFOX ?? '/usr/bin/firefox-esr', timeout: Math.max(PATIENCE, 60000),
      defaultViewport: {width: 1280, height: 900},
      extraPrefsFirefox: {...OFFLINE, 'browser.download.folderList': 2, 'browser.download.dir': downloads,
        'browser.download.alwaysOpenPanel': false},
    });
    page = await browser.newPage();
    page.setDefaultTimeout(PATIENCE);
    page.on('pageerror', error => errors.push(String(error)));
    page.on('console', message => message.type() === 'error' && errors.push(message.text()));
    page.on('dialog', dialog => dialog.accept());
    await page.evaluateOnNewDocument(setClock, Number(NOW));
    await page.goto(pathToFileURL(WITH_MODULE).href);
  });
  after(async () => {
    await browser?.close();
    rmSync(downloads, {recursive: true});
  });

  /** Waits for a visible element whose text matches, on a screen that is not busy. */
  const find = (selector, text) => page.waitForFunction((among, source) => !document.querySelector('[aria-busy]')
    && [...document.querySelectorAll(among)].find(one => one.checkVisibility() && new RegExp(source, 'i').test(one.innerText)),
  {polling: 50}, selector, text.source).catch(error => assert.fail(`no ${selector} has ${text}: ${error.message}`));
  const click = async (selector, text) => (await find(selector, text)).asElement().click();
  const field = async label => (await (await find('label', label)).evaluateHandle(one => one.control)).asElement();
  const fill = async (label, text) => (await field(label)).type(text);
  const follow = async link => {
    await click('header a', /^Safeguard$/);
    await click('main a', link);
  };

  async function save(button, ending) {
    await click('button', button);
    for (const limit = Date.now() + PATIENCE; Date.now() < limit; await sleep(100)) {
      const names = readdirSync(downloads);
      const name = names.find(one => one.endsWith(ending) && statSync(join(downloads, one)).size > 0);
      if (name && !names.some(one => one.endsWith('.part'))) {
        const text = readFileSync(join(downloads, name), 'utf8');
        rmSync(join(downloads, name));
        return {name, text};
      }
    }
    return assert.fail(`${button} saved nothing`);
  }

  async function finish(name) {
    if (SCREENSHOTS) {
      mkdirSync(SCREENSHOTS, {recursive: true});
      await page.screenshot({path: join(SCREENSHOTS, `firefox-${name}.png`), fullPage: true});
    }
    assert.deepEqual(errors, []);
  }

  test('a concern in Watford gets an answer, is saved, and shows danger', async () => {
    await click('main a', /concern/);
    await fill(/Which council/, 'Watf');
    await click('[role=option]', /^Watford \(Hertfordshire\)$/);
    await find('p', /Watford is a district of Hertfordshire/);
    await fill(/What (else )?do you know/, 'She has bruises on both arms.\n');
    await find('.sg-answer', /children.s social care[^]*Hertfordshire|Hertfordshire[^]*children.s social care/);
    await (await (await find('fieldset', /^Is this a new concern/)).asElement().$('input')).click();
    await finish('concern');

    const {name, text} = await save(/^Save record$/, '.json');
    assert.match(name, /2026-12-24/);
    assert.match(text, /hertfordshire/);
    assert.match(text, /bruises on both arms/);

    await fill(/What (else )?do you know/, 'He is not breathing.');
    await find('#danger', /999/);
    await find('#emergency', /Call 999 now/);
    await finish('danger');
  });

  test('an incident is recorded, with its due dates', async () => {
    await follow(/serious incident/);
    await fill(/Your reference/, 'FF-1');
    await click('button', /^Continue$/);
    for (const question of [/died\?/, /Is abuse or neglect/])
      await (await (await find('fieldset', question)).asElement().$('::-p-text(Yes)')).click();
    await fill(/become aware/, '21 December 2026');
    await click('button', /^Show what to do$/);
    // The 5 working days are 22, 23, 24, 29 and 30 December.
    await find('main', /30 Dec(ember)? 2026/);
    await finish('incident');
    const {name, text} = await save(/^Save record$/, '.json');
    assert.match(name, /FF-1.*2026-12-24/i);
    assert.match(text, /authority-aware/);
  });

  test('a census gives the overdue list and a trend', async () => {
    await follow(/caseload/);
    await (await field(/Choose your files/)).uploadFile(CENSUS);
    await find('h1', /^3 tasks were overdue/);
    await find('.sg-trend tr', /^Jun 2023\s+100\.0%/);
    await finish('caseload');
    assert.equal((await save(/^Save the overdue list$/, '.csv')).name, 'overdue-2024-03-31.csv');
  });
});

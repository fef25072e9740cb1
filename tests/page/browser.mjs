// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node, browser */
import {execFileSync} from 'node:child_process';
import {mkdtempSync, rmSync} from 'node:fs';
import {createRequire} from 'node:module';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {fileURLToPath, pathToFileURL} from 'node:url';
import {caseload, serve} from './program.mjs';

const source = fileURLToPath(new URL('../../bindings/javascript/page/', import.meta.url));
const packages = createRequire(join(source, 'package.json'));
const {chromium} = packages('playwright-core');
export const AXE = packages.resolve('axe-core/axe.min.js');
export const NOW = new Date('2026-12-24T05:40:00Z');

/** The page with the module inside, if it is to be tested; else one is built that the command answers. */
export const WITH_MODULE = process.env.SAFEGUARD_PAGE;

/** The page in a browser that notes every request. */
export async function start() {
  const folder = mkdtempSync(join(tmpdir(), 'safeguard-page-'));
  const file = WITH_MODULE ?? join(folder, 'safeguard.html');
  if (!WITH_MODULE)
    execFileSync(process.execPath, [join(source, 'build.mjs'), file]);
  const browser = await chromium.launch({executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium'});
  const program = serve();
  const address = pathToFileURL(file).href;

  async function makePage({now = NOW, engine = true, ...options}) {
    const context = await browser.newContext({viewport: {width: 1280, height: 900}, ...options});
    const page = await context.newPage();
    page.setDefaultTimeout(20000);
    page.on('request', request => {
      // A worker starts from what the page itself has made.
      if (!request.url().startsWith(address) && !request.url().startsWith('blob:'))
        page.requests.push(request.url());
    });
    page.on('pageerror', error => page.troubles.push(String(error)));
    page.on('console', message => {
      if (message.type() === 'error')
        page.troubles.push(message.text());
    });
    page.on('dialog', dialog => dialog.accept());
    await page.addInitScript(setClock, Number(now));
    if (engine && !WITH_MODULE) {
      await page.exposeFunction('nativeAsk', program.ask);
      await page.exposeFunction('nativeCaseload', caseload);
      await page.addInitScript(setEngine);
    }
    return page;
  }
  const usual = await makePage({});

  return {
    program,
    /**
     * A screen as it is opened: the same tab again, unless the browser has to be another one.
     * What the page asks for beside itself, and what it complains of, is in `requests` and `troubles`.
     */
    async open(hash = '', options = null) {
      const page = options ? await makePage(options) : usual;
      await page.goto('about:blank');
      page.requests = [];
      page.troubles = [];
      await page.goto(address + hash);
      return page;
    },
    async close() {
      program.close();
      await browser.close();
      rmSync(folder, {recursive: true});
    },
  };
}

/** The clock goes on from a moment that the test chose. */
function setClock(now) {
  const Real = Date;
  const shift = now - Real.now();
  window.Date = class extends Real {
    constructor(...parts) {
      super(...parts.length > 0 ? parts : [Real.now() + shift]);
    }

    static now() {
      return Real.now() + shift;
    }
  };
}

function setEngine() {
  const encoded = file => new Promise(done => {
    const reader = new FileReader();
    reader.onload = () => done({name: file.name, data: reader.result.split(',')[1] ?? ''});
    reader.readAsDataURL(file);
  });
  window.safeguardEngine = {
    ask: window.nativeAsk,
    caseload: async (files, options) => window.nativeCaseload(await Promise.all(files.map(encoded)), options),
    stop() {},
  };
}

// SPDX-License-Identifier: LGPL-2.1-or-later
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {mkdtempSync, rmSync} from 'node:fs';
import {readFile, writeFile} from 'node:fs/promises';
import {createRequire} from 'node:module';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {fileURLToPath, pathToFileURL} from 'node:url';
import {caseload, serve} from './program.mjs';
import {STALLED, hasStalled} from './stall.mjs';

const source = fileURLToPath(new URL('../../bindings/javascript/page/', import.meta.url));
export const packages = createRequire(join(source, 'package.json'));
const {chromium} = packages('playwright-core');
export const AXE = packages.resolve('axe-core/axe.min.js');
// Debian's modules, such as openpyxl, belong to this Python. Another one may be first on the path.
export const PYTHON = process.env.PYTHON ?? '/usr/bin/python3';
const READ_WORD = `
import re, sys, zipfile
sys.stdout.buffer.write(re.sub('<[^>]*>', '', zipfile.ZipFile(sys.argv[1]).read('word/document.xml').decode()).encode())`;
export const NOW = new Date('2026-12-24T05:40:00Z');

/** The page with the module inside, if it is to be tested; else one is built that the command answers. */
export const WITH_MODULE = process.env.SAFEGUARD_PAGE;

// On a busy machine all is slow; what never comes still fails.
export const PATIENCE = Number(process.env.SAFEGUARD_PATIENCE ?? 120000);
// It looks for nothing outside of the machine.
const QUIET = ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update',
  '--disable-sync'];

// A test closes its page before optimised WebAssembly would be used, and optimising takes a third of the time.
const SHORT_LIVED = ['--js-flags=--liftoff-only --wasm-lazy-validation'];

export const launch = (options = []) => chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args: [...QUIET, ...options]});

/**
 * Runs in the page. Returns each text that has "null" or the like, or an entry's id that no entry on the screen is labelled with.
 * Practitioners do not know the library's name, so their screens must not have that either.
 */
function findMeaninglessText() {
  const isForPractitioners = /^#(concern|due|incident|disagreement)\b/.test(location.hash);
  const labelled = [...document.querySelectorAll('[data-entry]')].map(label => label.dataset.entry);
  const texts = document.createTreeWalker(document.getElementById('main') ?? document.body, NodeFilter.SHOW_TEXT);
  const found = [];
  while (texts.nextNode()) {
    const {data, parentElement} = texts.currentNode;
    // Other projects' licences must be shown word for word.
    if (parentElement.matches('.sg-licences'))
      continue;
    const ids = data.match(/(?<![\w-])e\d+(?![\w-])/g) ?? [];
    if (/\b(null|undefined|NaN)\b|\[object /.test(data) || ids.some(id => !labelled.includes(id))
      || isForPractitioners && data.includes('libsafeguard'))
      found.push(data);
  }
  return found;
}

/** Waits until the answer is that to all that was entered. Every test does, so this also checks the words of every screen. */
export async function answered(page) {
  await page.locator('[aria-busy]').first().waitFor({state: 'detached'});
  assert.deepEqual(await page.evaluate(findMeaninglessText), []);
}

/** Presses a button, and waits for what it does. */
export async function press(page, name) {
  await page.getByRole('button', {name, exact: true}).click();
  await answered(page);
}

/** A small list does not show when it was exported, so later work is not known without this date. */
export async function showCaseloadOn(page, day) {
  await page.locator('#day').evaluate(day => day.closest('details')?.toggleAttribute('open', true));
  await page.fill('#day', day);
  await page.getByRole('button', {name: 'Show', exact: true}).click();
}

/** The page learns of its new size when it is next drawn. */
export async function resize(page, width, height) {
  await page.setViewportSize({width, height});
  await page.waitForFunction(() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done))));
}

/** Fills a field in, and leaves it. */
export async function type(page, field, text) {
  await page.fill(field, text);
  await page.locator(field).blur();
  await answered(page);
}

/** Chooses a council by its name, such as "Kent". An empty name chooses the national rules. */
export async function chooseArea(page, name, field = '#q-area') {
  await type(page, field, name);
  assert.equal(await page.getAttribute(field, 'aria-invalid'), 'false', `${name} is not a council`);
}

/** Goes to the first page and back to the same screen. */
export async function leaveAndReturn(page) {
  await page.click('text=Back to start page');
  await page.locator('#saved').waitFor();
  await page.goBack();
  await page.locator('#saved').waitFor({state: 'detached'});
  await answered(page);
}

/** The file that a button saves. */
export async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return {name: download.suggestedFilename(), text: await readFile(await download.path(), 'utf8')};
}

/** Returns the text of the Word document that a button saves. */
export async function wordText(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, name)]);
  return execFileSync(PYTHON, ['-c', READ_WORD, await download.path()], {encoding: 'utf8'});
}

/** The page in a browser that notes every request. To measure speed, set `optimise`. */
export async function start({optimise = false} = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'safeguard-page-'));
  const file = WITH_MODULE ?? join(folder, 'safeguard.html');
  if (!WITH_MODULE)
    execFileSync(process.execPath, [join(source, 'build.mjs'), file]);
  const browser = await launch(optimise ? [] : SHORT_LIVED);
  const program = serve();
  const address = pathToFileURL(file).href;
  // For each set of packs that a page has used: their paths, and a command that has loaded them.
  const withPacks = [{paths: [], program}];

  async function usePacks(packs) {
    const paths = packs.map((_, index) => join(folder, `pack-${withPacks.length}-${index}.yaml`));
    await Promise.all(packs.map(({text}, index) => writeFile(paths[index], text)));
    return packs.length === 0 ? 0 : withPacks.push({paths, program: serve(paths)}) - 1;
  }

  async function makePage({now = NOW, engine = true, ...options}) {
    const context = await browser.newContext({viewport: {width: 1280, height: 900}, offline: true, ...options});
    const page = await context.newPage();
    page.setDefaultTimeout(PATIENCE);
    page.on('request', request => {
      // A worker starts from what the page itself has made.
      if (![address, pathToFileURL(folder).href].some(own => request.url().startsWith(own)) && !request.url().startsWith('blob:'))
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
      await page.exposeFunction('nativeAsk', (request, set = 0) => withPacks[set].program.ask(request));
      await page.exposeFunction('nativeUsePacks', usePacks);
      await page.exposeFunction('nativeCaseload', (files, request, set = 0) => caseload(files, request, withPacks[set].paths));
      await page.addInitScript(setEngine);
    }
    return page;
  }
  const usual = await makePage({});
  const others = [];
  let lastOpened = Date.now();

  // A test can only have timed out if its page has been open for long enough.
  async function reportStall() {
    const open = Date.now() - lastOpened < PATIENCE ? [] : browser.contexts().flatMap(context => context.pages());
    lastOpened = Date.now();
    if ((await Promise.all(open.map(hasStalled))).includes(true))
      console.error(STALLED);
  }

  return {
    program,
    /** A file on disk, until the browser is closed. */
    async file(name, data) {
      await writeFile(join(folder, name), data);
      return join(folder, name);
    },
    /**
     * A screen as it is opened: the same tab again, unless the browser has to be another one.
     * What the page asks for beside itself, and what it complains of, is in `requests` and `troubles`.
     */
    async open(hash = '', options = null) {
      await reportStall();
      if (options) {
        await others.pop()?.context().close();
        others.push(await makePage(options));
      }
      const page = options ? others[0] : usual;
      await page.goto('about:blank');
      if (!options) {
        await page.setViewportSize({width: 1280, height: 900});
        await page.emulateMedia({media: null});
      }
      page.requests = [];
      page.troubles = [];
      await page.goto(address + hash);
      if (options?.engine !== false)
        await page.locator('#starting').waitFor({state: 'detached'});
      return page;
    },
    async close() {
      for (const one of withPacks)
        one.program.close();
      await reportStall().finally(() => browser.close());
      rmSync(folder, {recursive: true});
    },
  };
}

/** The clock stands at a moment that the test chose, however slow the machine is. */
export function setClock(now) {
  const Real = Date;
  window.passTime = time => {
    now += time;
  };
  window.Date = class extends Real {
    constructor(...parts) {
      super(...parts.length > 0 ? parts : [now]);
    }

    static now() {
      return now;
    }
  };
}

function setEngine() {
  const encoded = file => new Promise(done => {
    const reader = new FileReader();
    reader.onload = () => done({name: file.name, data: reader.result.split(',')[1] ?? ''});
    reader.readAsDataURL(file);
  });
  let set = 0;
  window.safeguardEngine = {
    ask: request => window.nativeAsk(request, set),
    askBuiltIn: request => window.nativeAsk(request, 0),
    async usePacks(packs) {
      set = await window.nativeUsePacks(packs);
    },
    caseload: async (files, options) => window.nativeCaseload(await Promise.all(files.map(encoded)), options, set),
    stop() {},
    listDue: async (files, options) => window.nativeCaseload(await Promise.all(files.map(encoded)), {verb: 'diary', ...options}, set),
    year: async (files, options) => window.nativeCaseload(await Promise.all(files.map(encoded)), {verb: 'year', ...options}, set),
    report: async (files, options) => window.nativeCaseload(await Promise.all(files.map(encoded)), {verb: 'report', ...options}, set),
    closeYear() {},
  };
}

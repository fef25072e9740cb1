// SPDX-License-Identifier: LGPL-2.1-or-later
'use strict';
// The schemas work in Ajv with the setting that the manual gives. The argument is the package's folder.
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const {Area} = require(path.resolve(process.argv[2]));

const ROOT = path.join(__dirname, '../..');
const MODULES = path.join(ROOT, 'bindings/javascript/page/node_modules');
const SETTINGS = {strict: false};
const SKIPPED = 77;

async function main() {
  const Ajv = require(`${MODULES}/ajv`);
  const Ajv2020 = require(`${MODULES}/ajv/dist/2020`);
  const addFormats = require(`${MODULES}/ajv-formats`);
  const ajv = addFormats(new Ajv(SETTINGS));
  const area = await Area.open('hull', {now: '2026-12-22T15:00'});

  for (const [kind, events] of Object.entries(require('./stored-values.json'))) {
    const record = area.create(kind);
    events.forEach(event => record.add(...event));
    for (const schema of [...record.listEventTypes().map(type => record.describe(type)), ...record.evaluate().nextSteps.map(step => step.schema)])
      assert.equal(ajv.validate(schema, {at: 'soon'}), false);
    for (const event of record.events)
      assert.ok(ajv.validate(record.describe(event.type), event.toJSON()), `${event.type}: ${ajv.errorsText()}`);
  }
  for (const name of ['area/safeguard-record', 'door/safeguard-request', 'door/safeguard-ruling', 'packs/safeguard-pack',
    'packs/safeguard-profile', 'packs/safeguard-scenarios'])
    assert.equal(addFormats(new Ajv2020(SETTINGS)).validate(require(`${ROOT}/src/${name}.schema.json`), 1), false, name);
}

if (fs.existsSync(`${MODULES}/ajv`))
  main();
else
  process.exitCode = SKIPPED;

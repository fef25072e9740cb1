// SPDX-License-Identifier: LGPL-2.1-or-later
// Runs the scripts of records in GJS or Node.js, and prints a JSON value for each step.
// The arguments are the module, --texts if it takes packs as texts, the scripts and the packs.
const isGjs = typeof ARGV !== 'undefined';
const given = isGjs ? ARGV : process.argv.slice(2);
const [module, scripts, ...paths] = given.filter(argument => argument !== '--texts');
const show = isGjs ? print : console.log;

async function read(path) {
  return new TextDecoder().decode(
    isGjs ? imports.gi.GLib.file_get_contents(path)[1] : (await import('node:fs')).readFileSync(path));
}

function describe(item) {
  const members = Object.entries(JSON.parse(JSON.stringify(item)))
    .map(([name, value]) => [name.replace(/[A-Z]/g, letter => `_${letter.toLowerCase()}`), value]);
  return {...Object.fromEntries(members), citations: item.citations.length, outcomes: item.outcomes.length};
}

function run(record, step) {
  if (step.do === 'evaluate')
    return record.evaluate(step.at, step.known);
  if (step.do === 'compare')
    return {...JSON.parse(record.evaluate().toBriefJson()), changes: record.evaluate().changesSince(step.earlier)};
  if (step.do === 'list') {
    const result = record.evaluate(step.at);
    const tables = result.tables.map(({id, title, columns}) => ({id, title, columns, rows: result.findTable(id).rows}));
    return {checklist: result.checklist.map(describe), tables};
  }
  if (step.do === 'add')
    return {id: record.add(step.type, step.fields)};
  record[step.do](step.id, step.reason, step.fields);
  return {revision: record.revision};
}

async function main() {
  const imported = await import(module);
  const {Area} = isGjs ? imported.default : imported;
  const packs = given.includes('--texts')
    ? Object.fromEntries(await Promise.all(paths.map(async path => [path.split('/').pop(), await read(path)]))) : paths;

  for (const {area, now, kind, id, steps} of JSON.parse(await read(scripts))) {
    let record = (await Area.open(area, {now, packs})).create(kind, id);
    for (const step of steps) {
      const later = step.now && await Area.open(step.area ?? area, {now: step.now, packs});
      try {
        if (later)
          record = step.do === 'transfer' ? later.transfer(record) : later.load(JSON.stringify(record));
        show(JSON.stringify(later ? record : run(record, step)));
      } catch (error) {
        show(JSON.stringify({error: error.nick ?? error.code ?? String(error)}));
      }
    }
  }
}

await main();

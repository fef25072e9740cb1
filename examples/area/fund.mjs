// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node */
// A fund: print this financial year's income, expenditure and balance.
import {Area} from 'libsafeguard';

/** @param {number | bigint} pence */
const pounds = pence => (Number(pence) / 100).toLocaleString('en-GB', {minimumFractionDigits: 2}).padStart(12);

const fund = (await Area.open('leeds', {packs: ['ours.yaml']})).create('fund');
for (const [from, pence] of Object.entries({'local-authority': 12000000, 'health': 6000000, 'police': 2000000}))
  fund.add('received', {from, pence});
fund.add('spent', {heading: 'partnership-work', pence: 4500000});
const statement = fund.evaluate().fund;
for (const line of statement ? [...statement.income, ...statement.expenditure] : [])
  console.log(line.name.padEnd(40) + pounds(line.pence));
if (statement?.hasBalance())
  console.log('Balance'.padEnd(40) + pounds(statement.balance));

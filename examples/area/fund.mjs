// SPDX-License-Identifier: LGPL-2.1-or-later
// A fund: print this financial year's income, expenditure and balance.
import {Area} from 'libsafeguard';

/** @param {number | bigint} pence */
const pounds = pence => (Number(pence) / 100).toLocaleString('en-GB', {minimumFractionDigits: 2}).padStart(12);

const fund = (await Area.open('leeds', {packs: ['ours.yaml']})).create('fund');
for (const [from, amount] of Object.entries({'local-authority': 120000, 'health': 60000, 'police': 20000}))
  fund.add('received', {from, pounds: amount});
fund.add('spent', {heading: 'partnership-work', pounds: 45000});
const statement = fund.evaluate().fund;
for (const line of statement ? [...statement.income, ...statement.expenditure] : [])
  console.log(line.name.padEnd(40) + pounds(line.pence));
if (statement?.hasBalance())
  console.log('Balance'.padEnd(40) + pounds(statement.balance));

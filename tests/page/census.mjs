// SPDX-License-Identifier: LGPL-2.1-or-later
import {readFileSync} from 'node:fs';

/** A census of so many children: the example's ten, again and again with ids of their own. Three in ten are overdue. */
export function census(children) {
  const example = readFileSync(new URL('../../examples/files/census.xml', import.meta.url), 'utf8');
  const ten = /<Children>(.*)<\/Children>/s.exec(example)[1];
  const copies = Array.from({length: children / 10}, (_, i) => ten.replaceAll('<LAchildID>', `<LAchildID>${i}-`)).join('');
  return Buffer.from(example.replace(ten, () => copies));
}

// SPDX-License-Identifier: LGPL-2.1-or-later
// An incident from awareness to the rapid review document, and a referral form. test_client.py generates the client.
import * as api from './client.mjs';

export async function run(url: string): Promise<void> {
  api.defaults.baseUrl = url;
  let now = '2026-09-07T10:00:00Z';
  let record = (await api.createRecord({area: 'rutland', kind: 'incident', now})).record!;

  async function add(type: string, fields = {}): Promise<void> {
    record = (await api.addEvent({record, type, fields, now})).record!;
  }

  async function findDue(id: string): Promise<string | null | undefined> {
    return (await api.evaluateRecord({record, now})).checklist?.find(item => item.id === id)?.due;
  }

  await add('authority-aware');
  await add('facts', {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'});
  const notifyBy = await findDue('notification-sent');

  now = '2026-09-09T10:00:00Z';
  await add('notification-sent');
  const reviewBy = await findDue('rapid-review-sent');

  now = '2026-09-21T10:00:00Z';
  await add('rapid-review-convened');
  await add('recommendation-made', {recommendation: 'no-review', reason: 'The agencies have already acted.'});
  const {content} = await api.makeDocument({record, now, document: {name: 'rapid-review', format: 'docx'}});

  const form = await api.createRecord({area: 'rutland', kind: 'concern', now,
    events: [{type: 'facts', immediateDanger: true, age: 6}, {type: 'referral-received'}]});
  const brief = await api.evaluateRecord({'record': form.record!, now, 'with-next-steps': true});
  const acts: string[] = brief.next_steps!.map(step => step.act);
  const areas = (await api.listDue({records: [record], now})).entries.map(entry => entry.area?.toUpperCase());

  console.log(JSON.stringify({notifyBy, reviewBy, content, headline: form.summary!.headline, acts, areas}));
}

// SPDX-License-Identifier: LGPL-2.1-or-later
// The kinds of record that need only a name, because the record screen does the rest.

const areaLabel = 'Which area is your partnership in?';

/** @type {Record<'audit' | 'risk' | 'process' | 'partnership', import('../records/types').RecordScreen>} */
export const business = {
  audit: {kind: 'audit', name: 'Audit', title: 'Run an audit', areaLabel,
    intro: ['Ask agencies or schools for their section 11 or section 175 returns. Then chase, moderate and sign them off.']},
  risk: {kind: 'risk', name: 'Risk', title: 'Manage a risk', areaLabel, checksDanger: true,
    intro: ['Score a risk to the partnership’s work, and see when to escalate or review it. Do not use this for a concern about a child.']},
  process: {kind: 'process', name: 'Process', title: 'Follow a process', areaLabel, checksDanger: true,
    intro: ['Track another of your partnership’s processes, such as a multi-agency audit, a training course or an early help plan.']},
  partnership: {kind: 'partnership', name: 'Partnership', title: 'Track posts and duties', areaLabel, hasEarlierYears: true,
    intro: ['Record who holds each post, and see which of the partnership’s duties are due.']},
};

// SPDX-License-Identifier: LGPL-2.1-or-later
import type {Summary} from '../types';

export type Value = string | number | string[];
export type Fields = Record<string, Value>;

export interface StoredEvent {
  id: string;
  type: string;
  at: string;
  [field: string]: any;
}

export interface Choice {
  enum: [string];
  title: string;
  description?: string;
}

/** One field of a step's schema. */
export interface Property {
  title: string;
  description?: string;
  type: 'string' | 'integer' | 'array';
  format?: 'date';
  default?: Value;
  minimum?: number;
  maximum?: number;
  oneOf?: Choice[];
  items?: {type: 'string'; oneOf?: Choice[]};
}

export interface Schema {
  title: string;
  description?: string;
  required: string[];
  properties: Record<string, Property>;
}

export interface NextStep {
  act: string;
  name: string;
  holder_name: string;
  schema: Schema;
  clock: Clock | null;
}

export interface Clock {
  id: string;
  name: string;
  holder_name: string | null;
  limit: string;
  started: string | null;
  due: string | null;
  state: string;
  overdue: boolean;
  left: string | null;
  [member: string]: any;
}

export interface ChecklistItem {
  id: string;
  name: string;
  section: string | null;
  state: 'done' | 'due' | 'overdue' | 'later' | 'not-needed' | 'not-recorded';
  who: string | null;
  due: string | null;
  suggested: boolean;
  done: string | null;
  act: string | null;
  subject: string | null;
}

export interface Table {
  id: string;
  title: string;
  columns: {id: string; heading: string; type: string}[];
  rows: Record<string, string | number | bigint | boolean | null>[];
}

export interface DocumentInfo {
  name: string;
  title: string;
  to: string | null;
  to_name: string | null;
  confidential: boolean;
}

/** The answer to `record-evaluate`. */
export interface Evaluation {
  summary: Summary;
  policy: {name: string; on: string};
  result: {due: Clock[]; next_steps: NextStep[]; provisional: boolean; [kind: string]: any};
  clocks: Clock[];
  checklist: ChecklistItem[];
  tables: Table[];
  [member: string]: any;
}

// SPDX-License-Identifier: LGPL-2.1-or-later
import type {AreaRecord} from './records/area-record.js';
import type {Evaluation, Schema} from './records/types';
import type {Suggestion} from './types';

export interface FormQuestion {
  id: string;
  ask: string;
  help: string | null;
  event: string;
  field: string | null;
  relevant: boolean;
  options: {value: string; label: string; group: string | null}[];
}

/** The member `form` of a concern's result. The result schema describes it. */
export interface ConcernForm {
  questions: FormQuestion[];
  started: boolean;
  described: boolean;
  reporter: string | null;
  keeper: string | null;
  decides: boolean;
  answers: Record<string, string>;
  notes: {id: string; reviewable: string[]}[];
  contradicted: string[];
  out_of_date: string[];
  signs: {fact: string; name: string; group: string}[];
  contacts: {now: string; lead: string | null; others: string[]};
  level: {heading: string | null; detail: string | null; judged: string | null; first: boolean};
}

export interface ConcernResult extends Evaluation {
  form: ConcernForm;
  hint_words?: string;
  suggested?: Suggestion[];
}

/** The note that is in the text box. It has no id if the box is empty. */
export interface Note {
  id: string | null;
  text: string;
}

/** A record as it was last saved or opened, and the answers that it had then. */
export interface Kept {
  record: AreaRecord;
  author: string;
  reporter: string;
  facts: Record<string, string>;
}

export interface Concern {
  record: AreaRecord;
  keptRecord: AreaRecord | null;
  result: ConcernResult;
  /** Of the event `facts`. */
  schema: Schema;
  /** Of the event `note`, if a note is being added to a saved record. */
  noteSchema: Schema | null;
  note: Note;
  /** The date of the referral, in words. */
  referred?: string | null;
  /** The note's date in words, if one was entered or it is not today. */
  date?: string | null;
  reporter: string;
  /** By the id of the question. The record leaves these answers out. */
  errors: Record<string, string>;
}

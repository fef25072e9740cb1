// SPDX-License-Identifier: LGPL-2.1-or-later
import type {Summary as FirstScreen} from '../../../node/index';

/** What answers: the library in a worker, or in tests the program beside the browser. */
export interface Engine {
  ask(request: object): Promise<any>;
  caseload(files: File[], options: object, progress: (read: number, all: number) => void): Promise<any>;
  stop(): void;
  year(files: File[], options: object): Promise<any>;
  report(files: File[], options: object): Promise<any>;
  closeYear(): void;
}

/** The first screen of a ruling, as the library words it. */
export interface Summary extends Omit<FirstScreen, 'questions'> {
  /** What a screen has in place of how soon. */
  strip?: string;
}

/** What somebody answered, by the id of the question. A list holds the boxes that were ticked. */
export type Answers = Record<string, string | string[]>;

export interface Option {
  value: string;
  label: string;
  hint?: string;
}

export interface Question {
  id: string;
  kind: 'choice' | 'list' | 'text' | 'lines' | 'boxes' | 'meanings';
  ask: string;
  hint?: string | null;
  options?: Option[];
  groups?: { name: string; options: Option[] }[];
  inline?: boolean;
  /** Said below the field: how a day was read. */
  note?: string | null;
  error?: string | null;
  meanings?: Meaning[];
}

/** What a line that somebody typed was taken for. */
export interface Meaning {
  line: string;
  names: string[];
  /** Before somebody chose another meaning. */
  atFirst: string[];
  others: string[];
  /** The facts of what was said of the past, or with doubt. */
  doubtful: string[];
  understood: boolean;
}

/** What is told of an answer beside the summary. */
export interface View {
  questions: Question[];
  ruling: any | null;
  /** Whose rules were read, where the answer is no ruling. */
  policy?: { name: string; on: string };
  /** The record as the library took it; kept in a saved file. */
  record?: object;
  /** Below the answer. */
  more?: Node[];
  buttons?: { label: string; press(): Promise<void> | void }[];
}

export interface Guide {
  address: string;
  title: string;
  lead?: string;
  /** Ask before leaving what was not saved. */
  keeps?: boolean;
  view(answers: Answers, tools: Tools): Promise<View>;
}

/** What the library asks somebody who writes a pack, and what it made of the answer. */
export interface PackQuestion {
  key: string;
  ask: string;
  help: string | null;
  kind: 'text' | 'day' | 'number' | 'money' | 'choice' | 'choices';
  choices: Option[];
  may_not_say: boolean;
  may_skip: boolean;
  answer: string | null;
  understood: string | null;
  problem: string | null;
}

export interface PackScreen {
  id: string;
  title: string;
  questions: PackQuestion[];
}

/** The answer of `policy-questions`. */
export interface Interview {
  screens: PackScreen[];
  next: string | null;
  file: string | null;
  pack: string | null;
}

export interface Tools {
  ask(request: object): Promise<any>;
  caseload: Engine['caseload'];
  year: Engine['year'];
  report: Engine['report'];
  closeYear(): void;
  stop(): void;
  /** London's time of day, as a request has it. */
  now(): string;
  areas: Option[];
  version: string;
  /** How old this copy is, if that has to be said in an answer. */
  old(): string | null;
  showDanger(summary: Summary | null): void;
  say(text: string): void;
  /** Tells that something here went wrong. */
  fail(error: unknown): void;
}

// SPDX-License-Identifier: LGPL-2.1-or-later
import type {Suggestion, Summary as FirstScreen} from '../../../node/index';
import type {AreaRecord} from './records/area-record.js';
import type {PackFile} from './rules/types';

export type {Suggestion};

/** What answers: the library in a worker, or in tests the program beside the browser. */
export interface Engine {
  ask(request: object): Promise<any>;
  /** Answers without the partnership's own packs. */
  askBuiltIn(request: object): Promise<any>;
  /** Every later answer uses these packs. */
  usePacks(packs: PackFile[]): Promise<void>;
  caseload(files: File[], options: object, progress: (read: number, all: number) => void): Promise<any>;
  stop(): void;
  year(files: File[], options: object): Promise<any>;
  report(files: File[], options: object): Promise<any>;
  listDue(files: File[], options: object): Promise<any>;
  closeYear(): void;
}

/** The first screen of a ruling, as the library words it. */
export interface Summary extends Omit<FirstScreen, 'questions'> {
  /** What a screen has in place of how soon. */
  strip?: string;
  /** What makes a danger provisional, because its card is shown without the rest of the result. */
  unconfirmed?: string;
}

/** What somebody answered, by the id of the question. A list holds the boxes that were ticked. */
export type Answers = Record<string, string | string[]>;

export interface Option {
  value: string;
  label: string;
  hint?: string;
}

/** A place that the library offers. `council` is null outside England. */
export interface Place {
  label: string;
  council: string | null;
  says: string | null;
}

export interface PlaceSearch {
  status: string;
  match: Place | null;
  suggestions: Place[];
  says: string;
}

export interface Question {
  /** For `groups`: the line that shows the choices, if they start hidden. */
  foldedAs?: string;
  id: string;
  kind: 'choice' | 'list' | 'text' | 'lines' | 'boxes' | 'checkboxes' | 'groups' | 'heading' | 'suggestions' | 'area';
  ask: string;
  hint?: string | null;
  options?: Option[];
  groups?: { name: string; options: Option[] }[];
  inline?: boolean;
  /** For `text`: usual answers, each with a button that enters it. */
  usual?: string[];
  /** How many checkboxes to show at first. */
  firstOptions?: number;
  /** For an area: looks up what has been typed. */
  search?(query: string): Promise<PlaceSearch>;
  /** Said below the field: how a day was read. */
  note?: string | null;
  error?: string | null;
  suggestions?: (Suggestion & { answer: string })[];
}

/** What the answers on a screen say, for finding any danger in them. */
export interface View {
  ruling: any | null;
  /** Text that has been typed but is not in the result. */
  typed: string[];
}

/** A screen that is open. */
export interface Screen {
  node: HTMLElement;
  title: string;
  isStartPage?: boolean;
  ready: Promise<void>;
  /** Is called each time the screen is shown. */
  enter?(): void;
  /** Opens dropped files. It may return the code of an error. */
  open?(files: File[]): Promise<string | void>;
  /** Works the answer out again, and shows it if time has changed it. */
  refresh?(): Promise<void>;
  /** The date or time that the answer on the screen is for. */
  answeredAt?(): string | undefined;
  dangerTyped?(isShown: boolean): void;
  close(): void;
}

/** How a screen opens saved files. */
export interface OpensFiles {
  /** The kind of stored record that opens on this screen. The first screen that accepts a record gets it. */
  kind?: string;
  /** What the screen calls its record, such as "Disagreement". */
  recordName?: string;
  accepts?(record: AreaRecord): boolean;
  /** Converts the answers in a `safeguard-page` file, which was saved at the time `saved`. */
  upgrade?(answers: Answers, tools: Tools, saved?: string): Promise<Answers>;
}

export interface ScreenType extends OpensFiles {
  title?: string;
  /** What one set of answers is about, such as "child". The screen asks on return if it is the same. */
  subject?: string;
  view?(answers: Answers, tools: Tools): Promise<View>;
  /** The screen is made once, so that its files stay open. */
  keepsFiles?: boolean;
  /** `safeguard-page` files can name this screen. */
  isSaved?: boolean;
  /** Whether the answer on the screen already allows for a typed text, which then needs no separate check for danger. */
  hasRead?(answers: Answers, text: string): boolean;
  make(tools: Tools, answers: Answers, earlier: string | null): Screen;
}

/** What a saved file contains. */
export interface Opened {
  screen: string;
  answers: Answers;
  headline: string | null;
  /** The file had answers instead of a record. */
  isConverted?: boolean;
}

export interface Guide {
  title: string;
  /** `more` is the answer, and `policy` says whose rules gave it. */
  view(answers: Answers, tools: Tools): Promise<{questions: Question[]; more: Node[]; policy?: {name: string; on: string}}>;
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
  askBuiltIn: Engine['askBuiltIn'];
  usePacks: Engine['usePacks'];
  caseload: Engine['caseload'];
  year: Engine['year'];
  report: Engine['report'];
  listDue: Engine['listDue'];
  closeYear(): void;
  stop(): void;
  /** London's time of day, as a request has it. */
  now(): string;
  areas: Option[];
  /** What was last entered on any screen. A new case starts with these. */
  session: {area: string; author: string};
  version: string;
  /** How old this copy is, if that has to be said on a card that has no summary. */
  old(): string | null;
  showDanger(summary: Summary | null): void;
  /** Checks the text fields of the open screen for danger. */
  checkFields(): Promise<void>;
  /** Brings the open screen's answer up to date. */
  refresh(): Promise<void>;
  /** Does that, and then prints. */
  print(): void;
  say(text: string): void;
  /** Deletes the case on the open screen. */
  startAgain(): void;
  /** Removes these cases from every screen that has them. */
  closeCases(cases: Answers[]): void;
  /** Shows another screen. `answers` replace those that it has. */
  go(address: string, answers?: Answers): void;
  openSaved(files: File[]): Promise<void>;
  /** Tells that something here went wrong. */
  fail(error: unknown): void;
}

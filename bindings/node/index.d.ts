// SPDX-License-Identifier: LGPL-2.1-or-later

/** A moment is a day ("2019-10-01"), a time of England ("2019-10-01T09:00"), or a `Date`. */
export type Moment = string | Date;

/** An amount in whole pence. Answers always have a `bigint`. */
export type Pence = number | bigint;

/** A request of the JSON interface; each verb has members of its own. */
export interface Request {
  'safeguard-request': 1;
  verb: string;
  policy?: string | null;
  on?: string | null;
  at?: Moment | null;
  input?: unknown;
  [member: string]: unknown;
}

/** Finds rules by a few words. With `explain` the answer has every result, and otherwise the best 10. */
export interface SearchRequest extends Request {
  verb: 'search';
  query: string;
  explain?: boolean | null;
}

/** One rule that a search found. */
export interface SearchResult {
  kind: string;
  id: string;
  path: string;
  title: string;
  text: string;
  found_in: 'policy' | 'other-edition' | 'other-area';
  area: string;
  edition: string;
  on: string;
  all_words: boolean;
  basis: 'law' | 'guidance' | 'local' | 'expired' | 'model';
  citations: Citation[];
  /** A command that tells more. */
  command: string;
  /** Each part of the rule, if the query is the rule's `path`. */
  details?: {key: string; text: string}[];
}

/** The answer to a `SearchRequest`. It has `danger` if the query describes a child in immediate danger. */
export interface SearchAnswer {
  results: SearchResult[];
  total: number;
  corrected: {typed: string; taken_as: string}[];
  not_found: string[];
  may_be_a_concern: boolean;
  [member: string]: unknown;
}

/** What a professional decided: a level, or a duty after weighing signs of harm. */
export type Judgement = ({level: number | string} | {duty: string; signs?: readonly string[]}) &
  {by: string; when: Moment; reason: string};

/** What is known of a child. What is in neither list is unknown, not absent. */
export interface Contact {
  present?: Iterable<string> | null;
  absent?: Iterable<string> | null;
  /** Suggested facts that a person has rejected. To confirm one, add it to `present`. */
  rejected?: Iterable<string> | null;
  /** Who reports the concern, such as "teacher", "public" or "social-worker". */
  reporter?: string | null;
  facts?: Record<string, unknown> | null;
  events?: Record<string, Moment> | null;
  judgements?: readonly Judgement[] | null;
  date?: string | null;
  id?: string | null;
}

export interface Incident extends Omit<Contact, 'judgements' | 'reporter'> {
  /** Since when the local authority and the partners know. */
  aware?: {'local-authority'?: Moment | null; partners?: Moment | null} | null;
  notified?: Moment | null;
}

export interface Options {
  /** The day whose editions answer; that of the record, or else today, if left out. */
  on?: string;
  /** The moment that the ruling speaks for; that of `assess` and `incident` is now, unless a day is given. */
  at?: Moment;
  /** Hides what was published later. */
  'known-on'?: Moment;
  /** The day if nothing else says one; of `assess` and `incident` the day in England. */
  today?: string;
  /** Each clock has its days, one by one. */
  explain?: boolean;
  /** Each clock has the other ways in which its document is read. */
  readings?: boolean;
  /** False: refuse an area that has nothing in force. */
  lapsed?: boolean;
  /** The model arrangements suggest a rule wherever the area's own is not included. */
  model?: boolean;
  /** Answer without the facts that the policy does not declare; `left_out` names them. */
  'leave-out-unknown'?: boolean;
  /** A ruling has its picture too, under `svg`; one that has none says why under `no_svg`. */
  svg?: boolean;
}

export interface Citation {
  document: string;
  section?: string;
  url?: string;
  [member: string]: unknown;
}

/** A sentence of a ruling. They stand in the order in which they matter: show all but "information" at once. */
export interface Finding {
  code: string;
  severity: 'duty' | 'breach' | 'advice' | 'information';
  message: string;
  citations: Citation[];
  [member: string]: unknown;
}

/** What stands in for an area that has nothing in force. */
export interface Lapsed {
  area: string | null;
  edition: string | null;
  until: string | null;
  /** Whose rules answer: show this above the answer. */
  says: string;
}

export interface Clock {
  id: string;
  name: string;
  holder: string | null;
  limit: string;
  /** A day, or with a time of day; null if none follows yet. */
  due: string | null;
  state: string | null;
  citations: Citation[];
  /** Of `due`, where nothing of the area is in force. */
  lapsed?: Lapsed;
  [member: string]: unknown;
}

export interface Level {
  number: number;
  id: string;
  name: string;
}

/** What is owed to the child in any area of England. */
export interface Duty {
  id: string;
  name: string;
  do: string;
  who: string;
  /** Null where no source says by when. */
  by: string | null;
  agreement: string | null;
  headline: string | null;
  short: string | null;
  citations: Citation[];
}

/** A fact that could still change the answer. */
export interface Question {
  fact: string;
  /** The question for people. */
  ask?: string;
  /** What the answer is now. */
  from: string | number | null;
  /** What it could come to. */
  to: (string | number | null)[];
  /** The fact of whose kind it asks. */
  narrows?: string;
}

export interface LevelOfNeed {
  /** Null if no rule is met for certain: that is not a low level, but none. */
  level: Level | null;
  outcome: 'decided' | 'undetermined' | 'undecided' | 'disputed' | 'conflict';
  duty: Duty | null;
  emergency: boolean;
  harm: 'yes' | 'no' | 'undetermined' | 'undecided';
  [member: string]: unknown;
}

export interface Notifying {
  notifiable: 'yes' | 'no' | 'undetermined' | 'undecided';
  by: string | null;
  to: string[];
  rapid_review: boolean;
  rapid_review_answer: 'yes' | 'no' | 'undetermined' | 'undecided';
  [member: string]: unknown;
}

export interface Ruling<Result = Record<string, unknown>> {
  'safeguard-ruling': 1;
  /** Which edition answered, of which day. */
  policy: {area: string; edition: string; on: string; layers: string[]; digest: string; [member: string]: unknown};
  at: string | null;
  /** The first screen, ready to be shown. */
  summary: Summary;
  /** Only in an answer to a note: the facts that its words suggest. */
  suggested?: Suggestion[];
  result: Result;
  clocks: Clock[];
  findings: Finding[];
  questions: Question[];
  /** Where nothing of the area is in force. */
  lapsed?: Lapsed;
  /** With the option `svg`: the picture, or why there is none. */
  svg?: string;
  no_svg?: string;
  library_version: string;
  packs_version: string;
  pinned?: Pinned;
  [member: string]: unknown;
}

/** What an answer says first, in the order in which it is shown. */
export interface Summary {
  /** Whether ringing 999 is what to do. */
  danger: boolean;
  urgency: 'now' | 'today' | 'by' | 'next' | 'unknown';
  /** The response to a concern for a child, in rising order. */
  action: 'none' | 'record' | 'early-help' | 'child-in-need' | 'refer-today' | 'refer-now' | 'emergency';
  /** Null if there is no emergency, or if the service is not clear. */
  emergency_service: 'ambulance' | 'police' | 'fire' | null;
  tell_family: 'yes' | 'not-first' | 'victim-only' | null;
  /** Whether the answer depends on a note that nobody has confirmed. */
  provisional: boolean;
  /** Whether the headline applies only if the note was read correctly. */
  conditional: boolean;
  /** The headline for a line of a list. */
  short: string;
  headline: string;
  notices: string[];
  steps: SummaryStep[];
  family: string | null;
  why: string | null;
  /** `why` without the level, if they differ. Show it instead of `why` if you show `rows`. */
  reason?: string;
  /** Whose rule the answer uses. `model` is only a suggestion. */
  basis: 'law' | 'guidance' | 'local' | 'expired' | 'model';
  rule: string | null;
  /** Rows that only some answers have, such as the level of need. */
  rows: {name: string; text: string}[];
  /** What could change the answer, at most three. */
  questions: Question[];
}

/** A fact that the words of a note may mean. It is a guess until a person confirms it. */
export interface Suggestion {
  fact: string;
  /** A name that can follow "Your note suggests". */
  name: string;
  words: string;
  ask: string | null;
  said: 'stated' | 'doubted' | 'denied';
  state: 'open' | 'confirmed' | 'rejected';
}

export interface SummaryStep {
  do: string;
  who: string | null;
  /** By when, in words. */
  by: string | null;
  /** The last day in time; null where none is set. */
  due: string | null;
  contact: string | null;
}

/** What to ask of a contact or an incident, and the first screen so far. */
export interface Form {
  questions: FormQuestion[];
  summary: Summary;
  suggested?: Suggestion[];
  lapsed?: Lapsed;
  [member: string]: unknown;
}

/** A question of a form. What was answered stays in its place. */
export interface FormQuestion {
  /** The fact, to record the answer by. */
  id: string;
  /** What people call the fact where they list what is known. */
  name: string;
  ask: string;
  help: string | null;
  group: {id: string; name: string} | null;
  /** The fact of whose kind it asks. */
  narrows: string | null;
  kind: 'yes-no' | 'number' | 'choice';
  /** Of a choice. */
  values?: string[];
  /** Of a number. */
  least?: number | null;
  most?: number | null;
  /** Null if nothing was answered, which is no "no". */
  answer: string | number | null;
}

/** A file of children's social care, as the bytes that it has. */
export interface CaseFile {
  name: string;
  data: Uint8Array;
}

export interface CaseloadOptions {
  /** The date from which "yesterday" is counted, and the default for `on`; today in England if left out. */
  today?: string;
  /** "2022-23", or a day in the year; that of the files if left out. */
  year?: string;
  /** The column or element by which the measures are told apart too. */
  by?: string;
  /** The area whose limits count; the national ones if left out. */
  policy?: string;
  /** Nothing is judged as of a later day; today in England if left out. */
  on?: string;
  /** At most so many rows of children in each list; all if left out. */
  rows?: number;
  /** The id of a measure whose children are listed too, under `counted`. */
  measure?: string;
  /** The answer has every deadline of every child too, as columns. */
  deadlines?: boolean;
  /** In place of the year: a quarter such as "2024-25 Q3", a year, a day, or "rolling". */
  period?: string;
  /** The twelve months up to the last day are counted. */
  rolling?: boolean;
  /** How many children live in the area, for rates. */
  population?: number;
  /** The answer has the workbook too. */
  workbook?: boolean;
  /** Accept a period that starts after `on`. */
  future?: boolean;
  /** The id of a table to add as `csv`, such as "due", "measures" or "activity". */
  csv?: string;
  /** Add a calendar of what is overdue or due soon, as `ics`. */
  ics?: boolean;
  /** Add the duties towards each child, as JSON Lines in `jsonl`. */
  jsonl?: boolean;
  /** Add the picture of the measures, as `svg`. */
  svg?: boolean;
  /** The id of a child. The answer is then that child's journey. */
  child?: string;
  /** The date and time of the journey, or the time at which the calendar is made. */
  at?: string;
}

/** For figures that may be published. */
export interface PublishOptions extends Omit<CaseloadOptions, 'measure' | 'deadlines' | 'ics' | 'jsonl' | 'svg' | 'child'> {
  publish: true;
  /** The least number that is shown; 6 if left out. */
  threshold?: number;
}

/** The options with up to 40 periods, which are suppressed together. */
export type OfPeriods<T> = Omit<T, 'period' | 'year'> & {period: readonly string[]};

/** That older packs are pinned than the newest that are held. */
export interface Pinned {
  says: string;
  /** What the newest packs say of the child, where that is more urgent, another duty, or another act in danger. */
  newest_say: string | null;
  /** The newest packs answered, as only they see immediate danger. */
  set_aside: boolean;
}

type Versions = 'library_version' | 'packs_version' | 'pinned';

/** The answer of each period, and what they share. */
export interface Periods<T> {
  periods: {[K in keyof T as Exclude<K, 'summary' | 'csv' | 'workbook' | 'last_year_left_out' | Versions>]: T[K]}[];
  /** Of the period that ends last. */
  summary: Summary;
  csv?: string;
  workbook?: string;
  last_year_left_out?: string;
  library_version: string;
  packs_version: string;
  pinned?: Pinned;
}

export type ColumnType = 'text' | 'day' | 'count' | 'number' | 'percent' | 'pence' | 'boolean';

/** A column of a table. `id` is the name of its member in each row. */
export interface Column<Type extends ColumnType = ColumnType> {
  id: string;
  heading: string;
  type: Type;
}

/** Referrals, assessments, plans and children; null stands for a number that is suppressed. */
export interface Activity {
  /** The children of the area, of whom the rates are. */
  population?: number;
  /** Where that is an estimate: for the middle of which year, and whose. */
  population_year?: number;
  population_by?: string;
  columns: Column[];
  rows: {
    id: string;
    name: string;
    by?: 'age' | 'category';
    group?: string;
    number: number | null;
    last_year?: number | null;
    change?: number | null;
    /** Per 10,000 children. */
    rate?: number | null;
    /** The files may have no more than a part of the period. */
    in_part?: boolean;
  }[];
}

/** Measures and activity that name no child; null stands for a number that is suppressed. */
export interface Published {
  from: string;
  to: string;
  threshold: number;
  /** Says that some groups are left out, because their names could identify someone. */
  unnamed_groups?: string;
  unknown: string[];
  measures: {id: string; name: string; group?: string; numerator: number | null; denominator: number | null}[];
  activity: Activity;
  summary: Summary;
  csv?: string;
  /** A file of .xlsx in base64, if it was asked for. */
  workbook?: string;
  library_version: string;
  packs_version: string;
  pinned?: Pinned;
  [member: string]: unknown;
}

/** An `AbortSignal`, as much of it as is used. */
export interface Signal {
  readonly aborted: boolean;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}

/** What is owed to one child. */
export interface Deadline {
  child: string;
  /** Who works with the child, where the files tell it. */
  team?: string;
  worker?: string;
  /** Such as "plan-review"; `name` is what people call it. */
  duty: string;
  name: string;
  from: string | null;
  due: string;
  /** Of what is overdue. */
  days_late?: number;
}

/** The earliest due first. `number` counts those that are left out too. */
export interface Deadlines {
  number: number;
  columns: Column[];
  rows: Deadline[];
}

/** What the files have that cannot be read or cannot be right. */
export interface Fault {
  file: string;
  /** As a spreadsheet numbers them; in XML it is the `line`. */
  row?: number;
  line?: number;
  /** What the file calls it, unless it is the whole row. */
  column?: string;
  message: string;
  /** What the fault costs; without it the value counts as it stands. */
  left_out?: 'value' | 'row';
}

/** One that a measure counts. */
export interface Counted {
  child: string;
  team?: string;
  worker?: string;
  in_numerator: boolean;
  from?: string;
  due?: string;
  done?: string;
  days_late?: number;
}

export interface Measure {
  id: string;
  name: string;
  /** Of those who were told apart by a column. */
  group?: string;
  numerator: number;
  denominator: number;
  /** Those that it does not count: they are `reason`, such as "overdue". */
  left_out?: {number: number; reason: string};
  [member: string]: unknown;
}

export interface YearOptions {
  /** The date from which "yesterday" is counted, and the default for `on`; today in England if left out. */
  today?: string;
  /** The day at whose end things are looked at; today in England if left out. */
  on?: string;
  /** The area whose arrangements add their rules. */
  policy?: string;
  owner?: string;
  group?: string;
  /** The names of files that were found but cannot be opened. The name of a folder ends in a slash. */
  unread?: readonly string[];
  /** The tables that the workbook has; all if left out. */
  sheets?: readonly string[];
  /** The name of a table that the answer has as CSV too. */
  csv?: string;
  html?: boolean;
  workbook?: boolean;
}

export interface YearTable {
  id: string;
  title: string;
  columns: Column<'text' | 'day' | 'count' | 'number' | 'percent' | 'pence'>[];
  /** A member that is named `pence` is a bigint; other amounts are numbers. A column of any type can contain a string, such as "<5". */
  rows: Record<string, string | number | bigint | null>[];
}

/** A partnership's year on one day. */
export interface Year {
  summary: {headline: string; lines: string[]};
  tables: Record<string, YearTable>;
  /** The names to narrow by. */
  choices: {owners: string[]; groups: string[]};
  /** What only a person can say of the files, with a line of the mapping for each choice. */
  questions: {place: string | null; asks: string; choices: string[]; lines: string[]}[];
  csv?: string;
  html?: string;
  /** In base64. */
  workbook?: string;
  [member: string]: unknown;
}

export interface ReportOptions {
  /** The date from which "yesterday" is counted, and the default for `on`; today in England if left out. */
  today?: string;
  /** Today in England if left out. */
  on?: string;
  /** "2025-26"; that of the records if left out. */
  year?: string;
  policy?: string;
  /** The names of the files that are the council's returns. One that ends in .xml is that anyway. */
  returns?: readonly string[];
  /** The names of the files that were only found beside the others: no table is read of them. */
  beside?: readonly string[];
  /** For each file, its folder ("2025-26", "2025-26/cases"), or "" if it was chosen itself. Text in subfolders is not published. */
  folders?: readonly string[];
  /** The names of files that were found but cannot be opened. The name of a folder ends in a slash. */
  unread?: readonly string[];
  csv?: boolean;
  html?: boolean;
  workbook?: boolean;
}

export interface ReportPart {
  id: string;
  title: string;
  /** The law or the edition of the guidance. */
  asked_by: string | null;
  /** What it lacks; null if it is filled. */
  missing: string | null;
  owed_by: string | null;
}

/** A partnership's yearly report. Only `html` and `csv` are for the public. */
export interface Report {
  year: string;
  due: string | null;
  summary: {headline: string; lines: string[]};
  /** The lines of the summary that `missing` and `faults` do not repeat. */
  notices: string[];
  contents: (ReportPart & {written: string | null})[];
  missing: ReportPart[];
  /** Every text that `html` and `csv` take from the files. */
  published: {text: string; part: string; file: string | null; basis: 'written' | 'approved' | 'recognised'}[];
  /** The labels that are not published until `approve_with` is added to safeguard-year.txt. */
  withheld: {text: string; part: string; file: string | null; approve_with: string}[];
  /** Figures that disagree. */
  faults: {says: string; place: string | null}[];
  tables: Record<string, YearTable>;
  csv?: {id: string; title: string; text: string}[];
  html?: string;
  /** In base64. */
  workbook?: string;
  [member: string]: unknown;
}

/** The figures that disagree in a draft report. */
export interface ReportCheck {
  summary: {headline: string; lines: string[]};
  /** How many tables and figures were checked. */
  tables: number;
  figures: number;
  faults: {place: string; says: string; [member: string]: unknown}[];
  [member: string]: unknown;
}

/** Who is overdue for what, and the published measures. */
export interface Caseload {
  'safeguard-caseload': 1;
  from: string;
  /** Everything stands as at the end of this day. */
  to: string;
  /** Where neither the request nor a census names the year. */
  last_day_in_files?: string;
  edition: string;
  children: number;
  files: {name: string; kind: string; children: number; columns: Record<string, string>}[];
  /** How many faults the files have, how many rows they cost, and the first thousand of them. */
  faults: number;
  rows_left_out: number;
  fault_list: Fault[];
  /** How many children break each validation rule of the Department for Education, the most first. */
  fault_rules: {rule: string; children: number; message: string}[];
  /** What the files say nothing of: it is not judged, and never overdue. */
  unknown: string[];
  /** How many are overdue, running, late or met, by duty. */
  duties: Record<string, Record<string, number>>;
  measures: Measure[];
  activity: Activity;
  overdue: Deadlines;
  /** Within ten working days. */
  due_soon: Deadlines;
  /** Behind the measure that was asked for, the latest first. */
  counted?: {measure: string; number: number; columns: Column[]; rows: Counted[]};
  /** By column, if they were asked for: numbers, days since 1 January 1970, or codes that count the categories from 0. */
  deadlines?: Record<string, {numbers?: (number | null)[]; days?: (number | null)[]; categories?: string[]; codes?: (number | null)[]}>;
  summary: Summary;
  /** Each of these is present if it was asked for. */
  csv?: string;
  ics?: string;
  jsonl?: string;
  svg?: string;
  /** A file of .xlsx in base64, if it was asked for. */
  workbook?: string;
  /** Why the workbook lacks last year's measures though the files have that year. */
  last_year_left_out?: string;
  library_version: string;
  packs_version: string;
  pinned?: Pinned;
  [member: string]: unknown;
}

/** What could not be answered. The message repeats nothing that is said of a person. */
export class SafeguardError extends Error {
  /** What is wrong, such as "unknown-fact"; the manual's error index lists them. */
  readonly code: string;
  /** Where in the request, such as "input.present[0]". */
  readonly path: string | null;
  /** The whole error as the JSON interface gives it. */
  readonly details: Record<string, unknown>;
  /** Immediate danger to a child that was read in what could not be answered: show it before all else. */
  readonly danger: Danger | null;
}

/** What to do in immediate danger. */
export interface Danger {
  readonly says: string;
  /** In this order. */
  readonly do: readonly string[];
}

/** The library with its packs. Open one when the program starts, and ask as often as you like. */
export class Door {
  constructor(packs?: string | readonly string[]);
  /** JSON as text is answered with JSON as text. What cannot be answered is thrown, here as everywhere. */
  answer(request: string): string;
  answer(request: SearchRequest): SearchAnswer;
  answer<Answer = Record<string, unknown>>(request: Request): Answer;
  /** The same on another thread, so that nothing else waits. */
  answerAsync(request: string): Promise<string>;
  answerAsync<Answer = Record<string, unknown>>(request: Request): Promise<Answer>;
  /** What is owed to a child. */
  assess(policy: string, contact: Contact, options?: Options): Ruling<LevelOfNeed>;
  /** Who has to notify whom of a serious incident, and until when. */
  incident(policy: string, incident: Incident, options?: Options): Ruling<Notifying>;
  /** What to ask next, with what was answered so far: ask again after each answer. */
  form(
    policy: string, about: 'contact' | 'incident', record?: Contact | Incident,
    options?: Omit<Options, 'explain' | 'readings' | 'svg'>,
  ): Form;
  /**
   * When a timescale falls due. It is named as people name it; without a policy national guidance answers. An area that
   * has nothing in force is refused with `lapsed: false`.
   */
  due(clock: string, from: Moment, options?: Options & {policy?: string; events?: Record<string, Moment>}): Clock;
  /** Who is overdue for what, from a council's own files of the same children. */
  caseload(files: readonly CaseFile[], options: CaseloadOptions & {child: string}): Ruling;
  caseload(files: readonly CaseFile[],
    options: OfPeriods<PublishOptions>): Periods<Published>;
  caseload(files: readonly CaseFile[],
    options: OfPeriods<CaseloadOptions>): Periods<Caseload>;
  caseload(files: readonly CaseFile[], options: PublishOptions): Published;
  caseload(files: readonly CaseFile[], options?: CaseloadOptions): Caseload;
  /** The same on another thread. Once `signal` aborts, it is refused as `stopped`. */
  caseloadAsync(files: readonly CaseFile[],
    options: CaseloadOptions & {child: string; signal?: Signal}): Promise<Ruling>;
  caseloadAsync(files: readonly CaseFile[],
    options: OfPeriods<PublishOptions> & {signal?: Signal}): Promise<Periods<Published>>;
  caseloadAsync(files: readonly CaseFile[],
    options: OfPeriods<CaseloadOptions> & {signal?: Signal}): Promise<Periods<Caseload>>;
  caseloadAsync(files: readonly CaseFile[], options: PublishOptions & {signal?: Signal}): Promise<Published>;
  caseloadAsync(files: readonly CaseFile[], options?: CaseloadOptions & {signal?: Signal}): Promise<Caseload>;
  /** What is late and due in a partnership, from the files that its office keeps. */
  year(files: readonly [], options: {new: true; on?: string}): {workbook: string};
  year(files: readonly CaseFile[], options?: YearOptions): Year;
  yearAsync(files: readonly CaseFile[], options?: YearOptions & {signal?: Signal}): Promise<Year>;
  /** The yearly report, from those files and what people wrote. */
  report(files: readonly CaseFile[], options?: ReportOptions): Report;
  reportAsync(files: readonly CaseFile[], options?: ReportOptions & {signal?: Signal}): Promise<Report>;
  /** Finds the figures that disagree in a draft. An optional second file is last year's report. */
  reportCheck(files: readonly CaseFile[]): ReportCheck;
  /** The day so many working days later in England, or earlier if below nothing. */
  workingDays(date: string, days: number): string;
  close(): void;
}

/** The version of the library, such as "1.2.0". */
export const version: string;

/** Opens the packs that come with the library, those that are installed on the machine, and your own files or folders. */
export function open(options?: {packs?: string | readonly string[]}): Door;

export type RecordKind = 'concern' | 'incident' | 'dispute' | 'meeting' | 'fund';

/** The fields of an event, by the names in its schema. They come from the packs, so they are checked at run time. */
export type Fields = Readonly<Record<string, unknown>> | ReadonlyMap<string, unknown>;

/** The fields of a type of event, as flat JSON Schema (draft 7). */
export interface EventSchema {
  title: string;
  type: 'object';
  required: string[];
  properties: Record<string, FieldSchema>;
}

export interface FieldSchema {
  title: string;
  type: 'string' | 'integer' | 'array';
  description?: string;
  format?: 'date';
  default?: string;
  minimum?: number;
  maximum?: number;
  oneOf?: {enum: [string]; title: string}[];
  items?: Omit<FieldSchema, 'title'>;
  uniqueItems?: boolean;
}

export interface AreaOptions {
  /** Fixes the current time, for tests. */
  now?: Moment | null;
  /** Your own packs and overlays: files or folders. */
  packs?: string | readonly string[];
  /** Pins an earlier release of the packs. */
  packs_version?: string | null;
  /** The same as `packs_version`. */
  packsVersion?: string | null;
}

/** A local authority's area, on any date. Open it once, when the program starts. */
export class Area {
  private constructor();
  static open(name: string, options?: AreaOptions): Promise<Area>;
  /** The id that records store, such as "leeds". */
  readonly id: string;
  readonly name: string;
  /** Creates a record with no events. The default id is random. */
  create(kind: RecordKind, id?: string | null): AreaRecord;
  /** Loads a stored record. With `kind`, it also converts one of the command's older files. */
  load(stored: string | object, kind?: RecordKind | null): AreaRecord;
}

/** An event as a record stores it. */
export interface StoredEvent {
  id: string;
  type: string;
  at: string;
  by?: string;
  recorded?: string;
  [field: string]: unknown;
}

export interface AreaEvent {
  readonly id: string;
  readonly type: string;
  readonly eventType: string;
  /** A `Date` if the time is known, and otherwise a date such as "2026-12-21". */
  readonly at: string | Date;
  readonly whenText: string;
  readonly day: string;
  readonly time: Date | null;
  readonly by: string | null;
  readonly recorded: Date | null;
  /** The other fields, as JSON. */
  readonly payload: string;
  toJson(): string;
  toJSON(): StoredEvent;
}

/** The events of one concern, incident, dispute, meeting or fund. */
export class AreaRecord {
  private constructor();
  readonly area: Area;
  readonly id: string;
  readonly kind: RecordKind;
  /** The number of stored events. Save it with the record, to detect a conflicting save. */
  readonly revision: number;
  /** Every stored event, including corrections. */
  readonly events: readonly AreaEvent[];
  /** The events with corrections applied. */
  readonly currentEvents: readonly AreaEvent[];
  describe(type: string): EventSchema;
  /** Adds an event and returns its id. A rejected event changes nothing. */
  add(type: string, fields?: Fields | null): string;
  /** Changes the given fields of an event. An empty string removes a field. */
  correct(id: string, reason: string, fields: Fields): void;
  /** Retracts an event that was entered by mistake. The fields can have `recorded-by`. */
  retract(id: string, reason: string, fields?: Fields | null): void;
  /** Applies the area's rules. It ignores events after `at`, and entries recorded after `known`. */
  evaluate(at?: Moment | null, known?: Moment | null): Result;
  evaluate(options: {at?: Moment | null; known?: Moment | null}): Result;
  /** The text to store. It may be personal data, so store it securely. */
  toJson(): string;
  /** The same for `JSON.stringify()`. It throws rather than round a number above `Number.MAX_SAFE_INTEGER`. */
  toJSON(): {'safeguard-record': number; kind: RecordKind; id: string; area: string; events: StoredEvent[]};
}

/** Amounts are numbers of pence. One above `Number.MAX_SAFE_INTEGER` is a `bigint`, so that it is not rounded. */
export type Result = results.Result;

// Written by bindings/result_types.py. Do not edit.
/** A result and its parts. The manual describes each attribute under its getter in C. */
export namespace results {
  type Action = 'none' | 'record' | 'early-help' | 'child-in-need' | 'refer-today' | 'refer-now' | 'emergency';
  type Answer = 'yes' | 'no' | 'undetermined' | 'undecided';
  type Basis = 'law' | 'guidance' | 'local' | 'expired' | 'model';
  type ClockState = 'not-asked' | 'not-started' | 'running' | 'met' | 'met-late' | 'overdue' | 'expired' |
    'not-applicable' | 'undecided' | 'met-early' | 'paused' | 'past-suggested';
  type DayKind = 'outside' | 'working' | 'saturday' | 'sunday' | 'bank-holiday' | 'school-closed';
  type EmergencyService = 'none' | 'ambulance' | 'police' | 'fire';
  type FindingSeverity = 'information' | 'advice' | 'breach' | 'duty';
  type Mention = 'denied' | 'doubted' | 'stated';
  type Outcome = 'decided' | 'undetermined' | 'undecided' | 'disputed' | 'conflict';
  type Quorate = 'yes' | 'no' | 'chair-decides' | 'undetermined' | 'undecided';
  type RowState = 'no' | 'open' | 'disputed' | 'yes';
  type StepAnswer = 'open' | 'undetermined' | 'undecided' | 'no-holder';
  type SuggestionState = 'open' | 'confirmed' | 'rejected';
  type TellFamily = 'not-stated' | 'yes' | 'victim-only' | 'not-first';
  type TimescaleKind = 'duty' | 'expiry' | 'not-before';
  type Urgency = 'unknown' | 'next' | 'by' | 'today' | 'now';
  type VoteOutcome = 'carried' | 'not-carried' | 'undetermined' | 'undecided' | 'referred';
  interface Value {
    toJSON(): Record<string, unknown>;
  }
  interface Ruling extends Value {
    readonly answer: Answer;
    readonly answerId: Answer;
    readonly area: string;
    readonly at: Date | null;
    readonly clocks: readonly Clock[];
    readonly decided: readonly LocalDecision[];
    readonly digest: string;
    readonly edition: string;
    readonly findings: readonly Finding[];
    readonly known: Date | null;
    readonly layers: string[];
    readonly on: string;
    readonly questions: readonly Question[];
    readonly subject: string | null;
    readonly suggestions: readonly Suggestion[];
    readonly summary: Summary;
    readonly undecided: readonly Gap[];
    toJson(): string;
    why(): string;
  }
  interface Result extends Ruling {
    readonly provisional: boolean;
    readonly due: readonly Clock[];
    readonly nextSteps: readonly NextStep[];
    readonly votes: readonly VoteRuling[];
    readonly concern: LevelRuling | null;
    readonly incident: IncidentRuling | null;
    readonly review: ReviewRuling | null;
    readonly dispute: DisputeRuling | null;
    readonly meeting: MeetingRuling | null;
    readonly fund: FundRuling | null;
  }
  interface LevelRuling extends Ruling {
    readonly alsoOwed: readonly Duty[];
    readonly assessment: string | null;
    readonly consent: string | null;
    readonly coordinator: string | null;
    readonly danger: Answer;
    readonly dangerId: Answer;
    readonly duty: Duty | null;
    readonly harm: Answer;
    readonly harmId: Answer;
    readonly highestPossible: number;
    readonly judgements: readonly Judgement[];
    readonly level: Level | null;
    readonly outcome: Outcome;
    readonly outcomeId: Outcome;
    readonly pointsTo: Level | null;
    readonly route: string | null;
    readonly sharing: string | null;
    readonly statute: string | null;
    readonly trace: readonly Trace[];
    readonly emergency: boolean;
  }
  interface IncidentRuling extends Ruling {
    readonly by: string | null;
    readonly notifiable: Answer;
    readonly notifiableId: Answer;
    readonly rapidReview: Answer;
    readonly rapidReviewId: Answer;
    readonly to: string[];
    readonly trace: readonly Trace[];
  }
  interface ProceedingRuling extends Ruling {
    readonly breaches: readonly Finding[];
    readonly holderName: string;
    readonly holders: string[];
    readonly id: string;
    readonly kind: string;
    readonly next: readonly NextStep[];
    readonly reference: string | null;
    readonly stage: string | null;
    readonly state: string;
    readonly visits: readonly StageVisit[];
    readonly whistleblowing: string;
    readonly closed: boolean;
    readonly urgent: boolean;
  }
  interface ReviewRuling extends ProceedingRuling {
  }
  interface DisputeRuling extends ProceedingRuling {
    readonly goesTo: string | null;
  }
  interface MeetingRuling extends Ruling {
    readonly missing: readonly Change[];
    readonly quorate: Quorate;
    readonly quorateId: Quorate;
    readonly trace: readonly Trace[];
  }
  interface VoteRuling extends Ruling {
    readonly dissent: string[];
    readonly outcome: VoteOutcome;
    readonly outcomeId: VoteOutcome;
    readonly pivotal: string[];
    readonly trace: readonly Trace[];
  }
  interface FundRuling extends Ruling {
    readonly broughtForward: number;
    readonly carriedForward: number;
    readonly exceptions: readonly Finding[];
    readonly expenditure: readonly FundLine[];
    readonly expenditureTotal: number;
    readonly income: readonly FundLine[];
    readonly incomeTotal: number;
    readonly subtotals: readonly FundLine[];
    readonly year: string;
  }
  interface Summary extends Value {
    readonly action: Action;
    readonly actionId: Action;
    readonly basis: Basis;
    readonly basisId: Basis;
    readonly emergencyService: EmergencyService;
    readonly emergencyServiceId: EmergencyService;
    readonly family: string | null;
    readonly headline: string;
    readonly notices: string[];
    readonly questions: readonly Question[];
    readonly rowNames: string[];
    readonly rule: string | null;
    readonly short: string;
    readonly steps: readonly SummaryStep[];
    readonly tellFamily: TellFamily;
    readonly tellFamilyId: TellFamily;
    readonly urgency: Urgency;
    readonly urgencyId: Urgency;
    readonly why: string | null;
    readonly conditional: boolean;
    readonly danger: boolean;
    readonly provisional: boolean;
    toText(): string;
  }
  interface Clock extends Value {
    explain(): readonly Day[];
    readonly assumed: string[];
    readonly citations: readonly Citation[];
    readonly dueDay: string | null;
    readonly dueText: string | null;
    readonly dueTime: Date | null;
    readonly edition: string;
    readonly holder: string | null;
    readonly id: string;
    readonly kind: TimescaleKind;
    readonly kindId: TimescaleKind;
    readonly left: string | null;
    readonly limit: string;
    readonly metText: string | null;
    readonly name: string;
    readonly opensDay: string | null;
    readonly opensText: string | null;
    readonly overridden: Clock | null;
    readonly reading: string;
    readonly readings: readonly Clock[];
    readonly slack: number;
    readonly slackUnit: string | null;
    readonly startedText: string | null;
    readonly starts: string;
    readonly state: ClockState;
    readonly stateId: ClockState;
    readonly binding: boolean;
    readonly startDoubled: boolean;
    readonly verified: boolean;
    restsOnRulesAlone(): boolean;
    readonly due: string | Date;
    readonly overdue: boolean;
    readonly holderName: string | null;
  }
  interface NextStep extends Value {
    readonly act: string;
    readonly answer: StepAnswer;
    readonly answerId: StepAnswer;
    readonly by: string[];
    readonly citations: readonly Citation[];
    readonly holderName: string;
    readonly holders: string[];
    readonly name: string;
    readonly to: string | null;
    readonly schema: EventSchema;
    readonly clock: Clock | null;
  }
  interface LocalDecision extends Value {
    closes(): boolean;
    readonly answer: string;
    readonly because: string;
    readonly by: string;
    readonly citations: readonly Citation[];
    readonly decided: string;
    readonly edition: string;
    readonly gap: string;
    readonly overruled: string[];
    readonly says: string | null;
  }
  interface Finding extends Value {
    readonly arguments: Record<string, unknown>;
    readonly citations: readonly Citation[];
    readonly code: string;
    readonly facts: string[];
    readonly message: string;
    readonly severity: FindingSeverity;
    readonly severityId: FindingSeverity;
    readonly verified: boolean;
  }
  interface Question extends Value {
    readonly ask: string | null;
    readonly fact: string;
    readonly from: string | null;
    readonly to: string[];
  }
  interface Suggestion extends Value {
    readonly ask: string | null;
    readonly fact: string;
    readonly name: string;
    readonly said: Mention;
    readonly saidId: Mention;
    readonly state: SuggestionState;
    readonly stateId: SuggestionState;
    readonly words: string;
  }
  interface Gap extends Value {
    readonly citations: readonly Citation[];
    readonly id: string;
    readonly readings: readonly Reading[];
    readonly says: string | null;
  }
  interface Duty extends Value {
    readonly act: string | null;
    readonly agreement: string | null;
    readonly by: string | null;
    readonly citations: readonly Citation[];
    readonly id: string;
    readonly name: string;
    readonly who: string | null;
  }
  interface Judgement extends Value {
    readonly by: string;
    readonly duty: string | null;
    readonly level: number;
    readonly reason: string;
    readonly signs: string[];
    readonly whenText: string;
  }
  interface Level extends Value {
    readonly citations: readonly Citation[];
    readonly duty: string | null;
    readonly id: string;
    readonly name: string;
    readonly number: number;
  }
  interface Trace extends Value {
    readonly answer: string;
    readonly needs: readonly Need[];
    readonly row: string;
    readonly state: RowState;
    readonly stateId: RowState;
  }
  interface StageVisit extends Value {
    readonly enteredText: string;
    readonly holderName: string;
    readonly holders: string[];
    readonly leftText: string | null;
    readonly name: string;
    readonly stage: string;
  }
  interface Change extends Value {
    readonly needs: readonly Need[];
    readonly to: string;
  }
  interface FundLine extends Value {
    readonly budget: number;
    readonly citations: readonly Citation[];
    readonly heading: string;
    readonly name: string;
    readonly pence: number;
    readonly share: number;
    readonly under: string | null;
    hasBudget(): boolean;
  }
  interface SummaryStep extends Value {
    readonly act: string;
    readonly by: string | null;
    readonly contact: string | null;
    readonly dueDay: string | null;
    readonly who: string | null;
  }
  interface Day extends Value {
    readonly date: string;
    readonly dateText: string;
    readonly kind: DayKind;
    readonly kindId: DayKind;
    readonly name: string | null;
    readonly number: number;
    readonly published: Date | null;
    readonly text: string;
    readonly beyondHorizon: boolean;
    readonly counted: boolean;
  }
  interface Citation extends Value {
    readonly basis: Basis;
    readonly basisId: Basis;
    readonly document: string;
    readonly edition: string;
    readonly page: string | null;
    readonly paragraph: string | null;
    readonly section: string | null;
    readonly source: string;
    readonly url: string | null;
    readonly verified: boolean;
    toText(): string;
  }
  interface Reading extends Value {
    readonly answer: string;
    readonly id: string;
  }
  interface Need extends Value {
    readonly fact: string;
    readonly found: string;
    readonly needed: string;
  }
}

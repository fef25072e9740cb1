// SPDX-License-Identifier: LGPL-2.1-or-later
// The screen for a stored record of any kind. It has three pages: a new record, a form, and the record with its answer.
// A file in ../screens says what is particular to one kind. `RecordScreen` in types.d.ts describes that.
import {restsOn, warnsAboutFamily} from '../answer.js';
import {markOutOfDate} from '../busy.js';
import {clicksIn} from '../clicks.js';
import {cleanText, dangerIn, mostCertain} from '../danger.js';
import {button, byId, details, element, paragraph} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {enterAnswer, enterForm, goBack} from '../navigation.js';
import {asText, basedOn, copy} from '../record.js';
import {hasChanged, keepReadersPlace} from '../refresh.js';
import {missingRulesNote} from '../rules/saved-with.js';
import {CHANGES, discard, isUnsaved, keepTyping, markUnsaved, mayDiscard, typedText} from '../typing.js';
import {AreaRecord, Rejected} from './area-record.js';
import {changeArea} from './change-area.js';
import {answerTask, copiedEntries, historyOf, keepingEntries} from './history.js';
import {eventsNamedIn, namedEntries, namedEntryNotes, namedEntryRows, namedInError} from './named-entries.js';
import {authorField, newRecordForm} from './new-record.js';
import {withAllNoteNames, withNoteNames} from './note-names.js';
import {calendarButton, saveRecord} from './parts.js';
import {MARK_DONE, STEP_DONE, doneLabel, statusLine, withStepNames} from './progress.js';
import {forgetReference} from './reference.js';
import {usualSections} from './sections.js';
import {capitalised} from './step-fields.js';
import {stepForm} from './step-form.js';

/** @typedef {import('../types').Answers} Answers */
/** @typedef {import('../types').Tools} Tools */
/** @typedef {import('./types').Form} Form */
/** @typedef {import('./types').RecordScreen} RecordScreen */
/** @typedef {import('./types').RecordView} RecordView */

// The library dates these from the moment when they are entered, so that the latest one counts.
const UNDATED = ['facts', 'note', 'note-reviewed'];
const WARNING_LIFTED = 'warning-lifted';
const MAX_ACTORS = 30;
const NOT_ADDED = 'What you entered has not been added to the record. Are you sure you want to delete it?';

/**
 * The form that is open on a record, after any forms that led to it. It is shown again after a visit to another screen.
 * @type {WeakMap<Answers, Form[]>}
 */
const openForms = new WeakMap();

/** @param {Tools} tools @param {Answers} answers */
export const loadRecord = (tools, answers) => AreaRecord.load(tools, JSON.parse(String(answers.record)).area, String(answers.record));

/**
 * Returns the form that adds one event.
 * @param {RecordView} view
 * @param {string} type
 * @param {import('./types').StepOptions} options
 * @returns {Form}
 */
function formFor(view, type, {schema = view.schemas[type], fixed = {}, values, ...others}) {
  const hasWarning = warnsAboutFamily(view.evaluation.summary);
  const hidden = [...Object.keys(fixed), ...UNDATED.includes(type) ? ['at'] : [], ...hasWarning ? [] : [WARNING_LIFTED]];
  const properties = {...withNoteNames(view, type, schema).properties};
  // The schema of a next step has nothing about the stored entries.
  if (properties.by)
    properties.by = {...properties.by, otherChoices: view.schemas[type]?.properties.by?.otherChoices};
  if (view.screen.actorField && Number(properties.by?.oneOf?.length) > MAX_ACTORS && !schema.required.includes('by'))
    properties.by = view.screen.actorField(view, properties.by);
  return {
    title: schema.title,
    confirmation: `Recorded: ${doneLabel(view, type)}`,
    schema: {...schema, properties: Object.fromEntries(Object.entries(properties).filter(([name]) => !hidden.includes(name)))},
    values: {at: view.tools.now().slice(0, 10), ...values},
    apply: (record, fields) => record.add(type, {...fields, ...fixed, ...view.author}),
    ...others,
  };
}

/** @param {RecordView} view */
function firstForm(view) {
  const {screen, evaluation: {result: {next_steps: [step]}}} = view;
  return screen.first?.(view) ?? (step && !screen.firstPage ? view.formFor(step.act, {schema: step.schema}) : null);
}

/**
 * Replaces content without moving the control with an id on the screen, or losing the focus.
 * @param {string} id
 * @param {() => void} replace
 */
function keepingPlace(id, replace) {
  const top = () => document.getElementById(id)?.getBoundingClientRect().top ?? 0;
  const before = top();
  const focused = document.activeElement?.id;
  replace();
  (document.getElementById(focused ?? '') ?? document.getElementById(id))?.focus({preventScroll: true});
  scrollBy(0, top() - before);
}

/**
 * @param {RecordScreen} screen
 * @param {Tools} tools
 * @param {Answers} answers `record` is the text of the record
 * @param {string | null} earlier the headline in a file that an older version saved
 * @returns {import('../types').Screen}
 */
function show(screen, tools, answers, earlier) {
  const heading = element('h1', {class: 'govuk-heading-l', tabindex: -1}, screen.title);
  const startAgain = () => button('Start again', () => {
    if (mayDiscard(answers))
      tools.startAgain();
  });
  const again = element('div', {class: 'sg-buttons'});
  const page = element('div', {});
  const node = element('div', {class: 'sg-record'}, element('div', {class: 'sg-title'}, heading, again), page);
  /** @type {{close(): void} | null} */
  let openedForm = null;
  let latest = 0;
  let confirmation = '';
  /** @type {((view: RecordView) => Form | null) | undefined} from the form that was just sent */
  let followUp;
  let edits = Promise.resolve();
  /** @type {string | null} the control whose change is being shown */
  let editedId = null;
  /** @type {RecordView | null} the record, while its own page is shown */
  let shown = null;
  /** @type {import('./types').FirstPage | null} while it is shown */
  let firstPage = null;
  // A refresh reuses these, so that they keep their messages and whatever has been typed.
  /** @type {HTMLElement[]} */
  let [state, copied, fields] = [];
  const clicked = clicksIn(node);

  /** @param {string} title @param {boolean} canStartAgain @param {...(Node | null)} content */
  function turnTo(title, canStartAgain, ...content) {
    shown = firstPage = null;
    followUp = undefined;
    markOutOfDate(page, false);
    showErrors([]);
    heading.textContent = title;
    again.hidden = !canStartAgain;
    again.replaceChildren(canStartAgain ? startAgain() : '');
    const replace = () => page.replaceChildren(...content.flatMap(one => one ?? []));
    const id = editedId;
    editedId = null;
    if (id)
      keepingPlace(id, replace);
    else
      replace();
    if (node.isConnected && !id) {
      document.title = `${title} - Safeguard`;
      heading.focus();
      scrollTo(0, 0);
    }
    tools.checkFields().catch(tools.fail);
  }

  /** @param {AreaRecord} record @param {string} [text] */
  function store(record, text = '') {
    answers.record = record.text;
    confirmation = text;
    if (record.revision > 0)
      markUnsaved(answers);
  }

  /** @type {RecordView['run']} */
  const run = act => Promise.resolve().then(act).catch(error => error instanceof Rejected
    ? showErrors([{text: capitalised(error.message)}]) : tools.fail(error));

  /** Until the page is drawn again, they would act on the record as it was before a change. */
  function disableButtons() {
    for (const one of page.querySelectorAll('button'))
      one.inert = true;
  }

  /** @type {RecordView['edit']} */
  function edit(change, id) {
    const mine = ++latest;
    editedId = id;
    markOutOfDate(page, true);
    disableButtons();
    edits = edits.then(() => run(async () => {
      try {
        store(await change(await loadRecord(tools, answers)));
      } finally {
        if (mine === latest)
          await draw();
      }
    }));
  }

  const mayCloseForms = () => mayDiscard(answers, openForms.get(answers) ?? [], NOT_ADDED);

  function closeForms() {
    openedForm?.close();
    discard(answers, openForms.get(answers) ?? []);
    openForms.delete(answers);
  }

  /** @param {RecordView} view @param {Form} form */
  function openForm(view, form) {
    if (!mayCloseForms())
      return;
    closeForms();
    showForm(view, [form]);
  }

  /** @param {RecordView} view @param {Form[]} forms the last one is shown */
  function showForm(view, forms) {
    const form = forms[forms.length - 1];
    const isFirst = view.record.revision === 0;
    const danger = dangerIn(view.evaluation);
    const isOpen = () => openForms.get(answers) === forms;
    let isSent = false;
    const leave = () => {
      closeForms();
      markOutOfDate(page, true);
      goBack();
    };
    openForms.set(answers, forms);
    openedForm?.close();
    const opened = openedForm = stepForm(form, {
      record: view.record, tools, agencyGroups: view.agencyGroups, checksYear: isFirst && !screen.hasEarlierYears,
      dangerFound: screen.isAboutChild || screen.checksDanger ? found => tools.showDanger(mostCertain([danger, found])) : undefined,
      remedyFor: rejected => screen.remedyFor?.(rejected, view),
      explainIds: (parts, events = view.events) => namedEntryNotes(namedEntries({...view, events}, [form.title, ...parts, byId('danger')])),
      open: next => isOpen() && showForm(view, [...forms, next]),
      done(record, text, next) {
        if (!isOpen())
          return;
        isSent = true;
        followUp = next;
        store(record, isFirst ? '' : text);
        leave();
      },
      cancel: isFirst ? undefined : () => mayCloseForms() && leave(),
    });
    enterForm(mayCloseForms, () => {
      closeForms();
      if (isFirst && !isSent)
        delete answers.record;
      draw().catch(tools.fail);
    });
    // The last announcement is about the record's answer, which the form hides.
    tools.say('');
    turnTo(form.title, false, element('div', {class: 'sg-narrow'},
      paragraph(`${screen.name} ${view.record.id}, ${view.record.areaName}`, 'sg-of'), keepTyping(answers, form, opened.node)));
    opened.focus();
    opened.ready.catch(tools.fail);
  }

  /** @param {AreaRecord} record */
  const evaluate = record => screen.evaluate?.(record, answers) ?? record.evaluate();

  /** @param {AreaRecord} record @returns {Promise<RecordView>} */
  async function viewOf(record) {
    const [evaluation, events, {schemas, stages, agency_groups: agencyGroups}, documents] = await Promise.all(
      [evaluate(record), record.currentEvents(), record.describeForms(), record.documents()]);
    /** @type {RecordView} */
    const view = {
      tools, answers, record, evaluation, events, schemas, stages, agencyGroups, screen, documents, run, edit,
      correctionFor: event => screen.correction?.(view, event) ?? null,
      /** @returns {import('./types').Fields} */
      get author() {
        const author = cleanText(String(answers.author ?? ''));
        return author ? {'recorded-by': author} : {};
      },
      formFor: (type, options = {}) => formFor(view, type, options),
      answerTask: item => answerTask(view, item),
      openForm: form => openForm(view, form),
      openStep: (type, options = {}) => openForm(view, formFor(view, type, options)),
      redraw: draw,
      async update(changed, text) {
        store(changed, text);
        disableButtons();
        await draw();
      },
    };
    view.schemas = withAllNoteNames(view, {...withStepNames(schemas, evaluation), ...screen.schemas?.(view)});
    return view;
  }

  async function copyRecord() {
    await tools.refresh();
    const view = shown;
    if (!view)
      return;
    const entries = [...copiedEntries(view), ...namedEntryRows(namedEntries(view, [asText('', [], view.evaluation, tools)]))];
    await copy(asText(screen.recordTitle ?? screen.title, [['Reference', view.record.id], ['Area', view.record.areaName], ...entries],
      view.evaluation, tools), copied);
  }

  /** @param {RecordView} view */
  function actions(view) {
    const {record, evaluation} = view;
    const advice = evaluation.result.next_steps.find(step => step.act === STEP_DONE);
    return element('div', {class: 'sg-screen'}, element('div', {class: 'sg-buttons'},
      button('Save record', () => {
        saveRecord(record, answers, tools);
        state.textContent = 'Saved to your downloads. To continue later, open that file from the start page. Keep it secure.';
      }, true),
      advice ? button(MARK_DONE, () => view.openStep(STEP_DONE, {schema: advice.schema})) : null,
      calendarButton(view),
      screen.isAboutChild ? button('Copy for the case record', () => run(copyRecord)) : null,
      button('Print', tools.print), startAgain()), state, copied, fields);
  }

  /**
   * @param {RecordView} view
   * @param {import('./types').Sections} sections
   * @param {(Node | null)[]} messages
   */
  function layOut(view, {above = null, answer, tasks, beside = [], below = [], isHistoryFolded}, messages) {
    const {record, evaluation} = view;
    const card = element('div', {}, evaluation.summary.danger ? null : answer);
    // A long list of tasks must not push "Save record" out of sight on a desktop.
    const columns = tasks === undefined ? [[card, actions(view)], beside] : [[card, tasks], [actions(view), ...beside]];
    const basis = restsOn(evaluation);
    const history = historyOf(view, eventsNamedIn(view.events, [...messages, above, answer, tasks, ...beside, ...below, basis, byId('danger')]));
    return [paragraph(`${screen.name} ${record.id}, ${record.areaName}`, 'sg-of'), statusLine(evaluation), ...messages, missingRulesNote(record), above,
      element('div', {class: columns[1].some(Boolean) ? 'sg-two' : 'sg-narrow'}, ...columns.map(column => element('div', {}, ...column))),
      ...below, element('div', {class: 'sg-narrow'}, isHistoryFolded ? details('See or change every entry', history) : history,
        basis, paragraph(basedOn(evaluation, tools), 'sg-onlyprint'))].flatMap(one => one ?? []);
  }

  /** @param {RecordView} view @param {import('./types').Sections} sections */
  function showRecord(view, sections) {
    const {summary} = view.evaluation;
    const changed = earlier !== null && earlier !== summary.headline
      ? paragraph(`The answer has changed since you saved this file. The previous answer was: ${earlier}`, 'sg-note') : null;
    // Removing the last confirmation would move the control that is being used.
    const done = confirmation ? paragraph(confirmation, 'sg-done') : editedId ? page.querySelector('.sg-done') : null;
    state = element('p', {class: 'govuk-body', role: 'status'}, isUnsaved(answers, [CHANGES])
      ? element('span', {}, element('strong', {class: 'sg-tag'}, 'Not saved'), ' This page keeps nothing after you close it.') : '');
    copied = element('div', {role: 'status'});
    fields = element('div', {}, authorField(answers), changeArea(view, screen.areaLabel));
    turnTo(screen.recordTitle ?? screen.title, false, ...layOut(view, sections, [done, changed]));
    shown = view;
    tools.say([confirmation, summary.danger ? '' : summary.headline].filter(Boolean).join('. '));
    confirmation = '';
    earlier = null;
  }

  /** A form is left alone, because it has no answer. The record is drawn again when the form closes. */
  async function refresh() {
    const old = shown;
    const mine = latest;
    const isCurrent = () => shown === old && mine === latest && !page.hasAttribute('aria-busy');
    if (!old || !isCurrent()) {
      await firstPage?.refresh?.();
      return;
    }
    try {
      const evaluation = await evaluate(old.record);
      if (!hasChanged(old.evaluation, evaluation)) {
        Object.assign(old.evaluation, evaluation);
        return;
      }
      const view = await viewOf(old.record);
      const sections = await (screen.sections ?? usualSections)(view);
      await clicked();
      if (isCurrent())
        showRefreshed(view, sections);
    } catch (error) {
      if (!(error instanceof Rejected))
        throw error;
      await showRejected(error, isCurrent);
    }
  }

  /** @param {RecordView} view @param {import('./types').Sections} sections */
  function showRefreshed(view, sections) {
    const {summary} = view.evaluation;
    keepReadersPlace(node, () => keepingEntries(() => {
      tools.showDanger(dangerIn(view.evaluation));
      page.replaceChildren(...layOut(view, sections, [page.querySelector('.sg-done')]));
    }));
    if (!summary.danger && summary.headline !== shown?.evaluation.summary.headline)
      tools.say(summary.headline);
    shown = view;
  }

  /**
   * Moves between the first page and the record that it made. Once that record has changed, Back must not delete it.
   * @param {AreaRecord} record
   */
  const backAndForward = record => ({
    left() {
      if (!node.isConnected || answers.record !== record.text)
        return false;
      delete answers.record;
      forgetReference(answers);
      draw().catch(tools.fail);
      return true;
    },
    returned() {
      if (!node.isConnected || answers.record)
        return;
      answers.record = record.text;
      draw().catch(tools.fail);
    },
  });

  /** @param {NonNullable<RecordScreen['firstPage']>} make @param {number} mine */
  async function showFirstPage(make, mine) {
    markOutOfDate(page, true);
    const first = await make(tools, answers, record => {
      if (mine !== latest)
        return;
      store(record);
      enterAnswer(backAndForward(record));
      draw().catch(tools.fail);
    });
    if (mine !== latest)
      return;
    tools.showDanger(null);
    turnTo(screen.title, true, first.node);
    firstPage = first;
    await first.shown();
  }

  async function draw() {
    const mine = ++latest;
    if (!answers.record && screen.firstPage) {
      await showFirstPage(screen.firstPage, mine);
      return;
    }
    if (!answers.record) {
      tools.showDanger(null);
      turnTo(screen.title, false, newRecordForm(screen, tools, answers, record => {
        store(record);
        draw().catch(tools.fail);
      }));
      return;
    }
    markOutOfDate(page, true);
    try {
      const view = await viewOf(await loadRecord(tools, answers));
      const forms = openForms.get(answers);
      const form = forms?.at(-1) ?? followUp?.(view) ?? (view.record.revision === 0 ? await firstForm(view) : null);
      const sections = form ? {} : await (screen.sections ?? usualSections)(view);
      if (editedId)
        await clicked();
      if (mine !== latest)
        return;
      tools.showDanger(dangerIn(view.evaluation));
      if (form)
        showForm(view, forms ?? [form]);
      else
        showRecord(view, sections);
    } catch (error) {
      if (!(error instanceof Rejected))
        throw error;
      await showRejected(error, () => mine === latest);
    }
  }

  /**
   * The record can still be saved, so that nothing is lost.
   * @param {Rejected} rejected
   * @param {() => boolean} isCurrent
   */
  async function showRejected(rejected, isCurrent) {
    if (!isCurrent())
      return;
    const named = await namedInError(rejected, loadRecord(tools, answers));
    if (!isCurrent())
      return;
    tools.showDanger(dangerIn(rejected));
    turnTo(screen.title, true, ...namedEntryNotes(named), paragraph('If you are worried about a child, tell children’s social care.'),
      button('Save record', () => run(async () => saveRecord(await loadRecord(tools, answers), answers, tools))));
    showErrors([{text: `This page cannot give an answer: ${rejected.message}`}]);
  }

  const answeredAt = () => shown?.evaluation.at ?? firstPage?.answeredAt?.();

  return {node, title: screen.title, ready: draw(), refresh, answeredAt, close() {
    latest++;
    openedForm?.close();
  }};
}

/**
 * @param {RecordScreen} screen
 * @returns {import('../types').ScreenType}
 */
export function withRecord(screen) {
  const {title, kind, subject, upgrade} = screen;
  return {
    title, kind, subject, upgrade,
    recordName: screen.name,
    isSaved: upgrade !== undefined,
    make: (tools, answers, earlier) => show(screen, tools, answers, earlier),
    async view(answers, tools) {
      const typed = [...typedText(answers), ...screen.typed?.(answers) ?? []].map(cleanText).filter(Boolean);
      const ruling = answers.record ? await loadRecord(tools, answers).then(record => record.evaluate()).catch(error => {
        if (error instanceof Rejected)
          return error;
        throw error;
      }) : null;
      return {ruling, typed};
    },
  };
}

// SPDX-License-Identifier: LGPL-2.1-or-later
// A partnership adopts the model, changes what differs, and saves a copy of the page with its rules.
import {cleanText} from '../danger.js';
import {button, details, element, paragraph} from '../elements.js';
import {showErrors} from '../error-summary.js';
import {makeField} from '../fields.js';
import {ending, MB} from '../files.js';
import {enterForm, goBack} from '../navigation.js';
import {textOf} from '../file-text.js';
import {copyDetails, saveCopy, savePack} from '../rules/copy.js';
import {readRuleFiles} from '../rules/files.js';
import {ruleForm} from '../rules/form.js';
import {packsOf, readRules, rulesInUse, useRules} from '../rules/in-use.js';
import {rulesOverview} from '../rules/overview.js';
import {changeId, ruleLines, rulesSummary} from '../rules/summary.js';
import {discard, finishTyping, isUnsaved, keepTyping, markSaved, markUnsaved, mayDiscard} from '../typing.js';

/** @typedef {import('../rules/types').RuleRow} RuleRow */
/** @typedef {import('../rules/types').Rules} Rules */

const TITLE = 'Use your own rules';
// The library's limit for a pack.
const MAX_MB = 8;
const COPY_DETAILS = 'copy-details';
const NOT_USED = 'What you entered has not been used in your rules. Are you sure you want to delete it?';
// The rows whose answers are true of one council only.
const CONTACTS = ['by-day', 'at-night', 'designated-officer', 'checked'];
const CLEARED = 'The phone numbers that you entered were for the other council, so they have been removed.';
const COPY_QUESTIONS = /** @type {const} */ ([
  {id: 'policy', ask: 'Where can staff find your escalation policy? (optional)'},
  {id: 'keeper', ask: 'Which team is responsible for this copy? (optional)'},
]);

/** @param {File} file */
export const isPackFile = file => ['yaml', 'yml'].includes(ending(file.name));

/** @param {File} file */
const fileProblems = file => !isPackFile(file) ? [`“${file.name}” is not a rules file. Choose a file that ends in .yaml.`]
  : file.size === 0 ? [`“${file.name}” is empty. Choose a different file.`]
    : file.size > MAX_MB * MB ? [`“${file.name}” is larger than ${MAX_MB} MB, so it is not a rules file.`] : [];

/** @param {string} text */
const subheading = text => element('h2', {class: 'govuk-heading-m'}, text);

/** @param {Rules} rules */
const rowsOf = rules => rules.subjects.flatMap(({rows}) => rows);

/** @param {RuleRow} row */
const problemOf = row => row.questions.find(question => question.problem)?.problem;

/**
 * @param {import('../types').Tools} tools
 * @param {import('../types').Answers} answers owns what has been typed, and any unsaved changes to the rules
 * @returns {import('../types').Screen}
 */
export function rules(tools, answers) {
  const heading = element('h1', {class: 'govuk-heading-l', tabindex: -1}, TITLE);
  const page = element('div', {});
  let isClosed = false;
  let hasClearedContacts = false;

  /** @param {string} title @param {...(Node | null)} parts */
  function show(title, ...parts) {
    if (isClosed)
      return;
    heading.textContent = title;
    page.replaceChildren(...parts.map(part => part ?? ''));
    showErrors([]);
    tools.checkFields().catch(tools.fail);
  }

  /** @param {() => Promise<void>} work */
  function whileBusy(work) {
    page.setAttribute('aria-busy', 'true');
    return work().catch(tools.fail).finally(() => page.removeAttribute('aria-busy'));
  }

  function goToTop() {
    scrollTo(0, 0);
    heading.focus();
  }

  /** @param {Rules | null} next */
  async function use(next) {
    hasClearedContacts = false;
    await useRules(tools, next);
    // Otherwise leaving this screen would bring back the earlier area.
    answers.area = tools.session.area;
    tools.say(next?.says ?? 'Your rules have been removed. This page is using its built-in rules.');
  }

  /**
   * Uses the answers to a row. Returns the rules instead if the library rejects them.
   * @param {RuleRow} row
   * @param {Record<string, string>} typed
   */
  async function change(row, typed) {
    const before = rulesInUse();
    const isMoved = 'area' in typed && typed.area !== before?.area;
    const cleared = before && isMoved ? rowsOf(before).filter(({id}) => CONTACTS.includes(id)).flatMap(({questions}) => questions) : [];
    // If two answers conflict, the library rejects the later one.
    const others = Object.entries(before?.answers ?? {}).filter(([key]) => ![...row.questions, ...cleared].some(question => question.key === key));
    const isDraft = !before || before.isDraft;
    if (!isDraft && before?.pack)
      others.push(['amends', before.pack]);
    const next = {...await readRules(tools, before?.base ?? null, {...Object.fromEntries(others), ...typed}), isDraft};
    if (next.area === null || rowsOf(next).some(one => one.id === row.id && problemOf(one)))
      return next;
    await use(next);
    hasClearedContacts = cleared.some(({answer}) => answer !== null);
    discard(answers, [row.id]);
    markUnsaved(answers);
    return null;
  }

  /** @param {RuleRow} row @param {string} subject */
  function showForm(row, subject) {
    /** @param {Record<string, string>} typed */
    const submit = async typed => {
      const rejected = await change(row, typed);
      if (!rejected && form.isConnected)
        await new Promise(done => {
          addEventListener('popstate', done, {once: true});
          goBack();
        });
      return rejected;
    };
    const mayClose = () => mayDiscard(answers, [row.id], NOT_USED);
    const undo = () => mayClose() && whileBusy(async () => {
      showErrors((await submit({}))?.problems.map(text => ({text})) ?? []);
    });
    const canUndo = row.id !== 'adoption' && row.questions.some(({answer}) => answer !== null);
    const form = ruleForm(tools, row, {label: 'Use this rule', submit}, canUndo ? button('Undo our change', undo) : null, button('Cancel', goBack));
    enterForm(mayClose, () => {
      discard(answers, [row.id]);
      showSummary();
      // The browser restores the position of the page after this event.
      setTimeout(() => document.getElementById(changeId(row))?.focus());
    });
    show(row.label, element('div', {class: 'sg-narrow'},
      element('p', {class: 'govuk-body sg-note'}, element('strong', {}, `${subject}: the rule now`), ...ruleLines(row)), keepTyping(answers, row.id, form)));
    goToTop();
  }

  /** @param {File[]} files */
  async function open(files) {
    if (['json', 'answers'].includes(ending(files[0].name))) {
      await tools.openSaved(files);
      return;
    }
    const problems = files.flatMap(fileProblems);
    const next = problems.length > 0 ? problems
      : await readRuleFiles(tools, await Promise.all(files.map(async file => ({name: file.name, text: await textOf(file)}))), rulesInUse()?.base);
    if (Array.isArray(next)) {
      showErrors(next.map(text => ({text, field: 'rules-file'})));
      return;
    }
    if (!mayDiscard(answers, undefined, 'You have not saved your changes. Are you sure you want to replace them with this file?'))
      return;
    discard(answers);
    await use(next);
    showSummary();
    goToTop();
  }

  function otherWays() {
    const input = element('input', {'class': 'govuk-file-upload', 'id': 'rules-file', 'type': 'file', 'accept': '.yaml,.yml,.json,.answers',
      'multiple': true, 'aria-describedby': 'rules-file-hint', 'change'() {
        const files = [...input.files ?? []];
        // Otherwise the browser would not report the same file a second time.
        input.value = '';
        if (files.length > 0)
          whileBusy(() => open(files));
      }});
    return element('div', {class: 'sg-narrow sg-screen govuk-!-margin-top-6'}, subheading('Other ways to add rules'),
      element('div', {class: 'govuk-form-group'}, element('label', {class: 'govuk-label', for: input.id}, 'Open a rules file'),
        element('div', {id: 'rules-file-hint', class: 'govuk-hint'},
          'A file that you saved here, or one from your IT team. If your changes are in a second file, choose both.'), input),
      element('p', {class: 'govuk-body'}, 'If your arrangements are very different from the model, ',
        element('a', {class: 'govuk-link', href: '#pack'}, 'answer questions about your whole document'), '.'));
  }

  /** @param {Rules} current */
  function saving(current) {
    const copy = () => {
      finishTyping();
      saveCopy(current);
      current.isDraft = false;
      markSaved(answers);
      markSaved(answers, COPY_DETAILS);
      tools.say('The copy is in your downloads, as safeguard.html.');
    };
    /** @param {import('../rules/types').PackFile} pack */
    const fileButton = pack => button(current.base && pack !== current.base ? 'Save our changes as a file' : 'Save the rules as a file', () => {
      savePack(pack, tools);
      current.isDraft = false;
      if (pack !== current.base || current.pack === null)
        markSaved(answers);
    });
    return element('div', {class: 'sg-narrow sg-screen'},
      element('p', {class: 'govuk-body-l'}, 'Change only what differs. Each change applies at once.'),
      paragraph('Once your rules have been saved, a change starts a new edition. Earlier disputes, reviews and meetings keep their rules.'),
      paragraph('Changes are lost when you close this tab. To keep them, save a copy of this page for your intranet. It contains nothing '
        + 'about any child. The rules file is for your IT team and your case management system.'),
      element('div', {class: 'sg-buttons'}, button('Save a copy with our rules', copy, true), ...packsOf(current).map(fileButton)),
      details('More details for the copy', ...COPY_QUESTIONS.map(question =>
        makeField({...question, kind: 'text'}, {[question.id]: copyDetails[question.id] ?? ''}, (_, value) => {
          copyDetails[question.id] = cleanText(String(value));
          markUnsaved(answers, COPY_DETAILS);
        }).node)));
  }

  async function remove() {
    if (!mayDiscard(answers, undefined, 'You have not saved your changes. Are you sure you want to remove them?'))
      return;
    discard(answers);
    await use(null);
    await showStart();
    goToTop();
  }

  function showSummary() {
    const current = rulesInUse();
    if (!current)
      return;
    const isListed = tools.areas.some(({value}) => value === current.area);
    show('Your rules', hasClearedContacts ? element('p', {class: 'govuk-body sg-note', role: 'alert'}, CLEARED) : null, saving(current),
      isListed ? null : paragraph('These rules are not for one of the councils in this page. They apply only where a council’s rules build on them.', 'sg-note'),
      ...current.warnings.map(text => paragraph(text, 'sg-note')),
      ...rulesSummary(current, showForm),
      current.overview ? rulesOverview(current.overview) : null,
      element('div', {class: 'sg-buttons'}, button('Print these rules', () => window.print()), button('Remove our rules', () => whileBusy(remove))),
      otherWays());
    if (!isClosed)
      showErrors(rowsOf(current).flatMap(row => problemOf(row) ? [{text: `${row.label}: ${problemOf(row)}`, field: changeId(row)}] : []), {focus: false});
  }

  async function showStart() {
    const [row] = rowsOf(await readRules(tools, null));
    /** @param {Record<string, string>} typed */
    const submit = async typed => {
      const rejected = await change(row, typed);
      if (!rejected) {
        showSummary();
        goToTop();
      }
      return rejected;
    };
    if (rulesInUse())
      return;
    show(TITLE, element('div', {class: 'sg-narrow'},
      paragraph('Start from the rules that this page has for your area. On the next screen, you can change any that differ and add your '
        + 'phone numbers.'),
      keepTyping(answers, row.id, ruleForm(tools, row, {label: 'Continue', submit}))), otherWays());
  }

  showSummary();
  for (const {rows, title} of rulesInUse()?.subjects ?? []) {
    const unfinished = rows.find(({id}) => isUnsaved(answers, [id]));
    if (unfinished)
      showForm(unfinished, title);
  }
  return {
    node: element('div', {}, heading, page),
    title: TITLE,
    ready: rulesInUse() ? Promise.resolve() : whileBusy(showStart),
    open: files => whileBusy(() => open(files)),
    close() {
      isClosed = true;
    },
  };
}

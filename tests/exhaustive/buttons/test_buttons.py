# SPDX-License-Identifier: LGPL-2.1-or-later
"""Presses each open task's buttons, as a program that knows nothing about the rules would.

A press sends the task's event and fields, the form's preset values, and each choice of a required answer. It must end
that task, leave every task that is about something else, and change no money. The exceptions are model-labelled.
A task that is not in tasks.txt fails. Check what its buttons do, and then add it."""
import collections
import pathlib
import re
import unittest
from datetime import timedelta

import safeguard
from history import OPEN
from states import list_states

MAX_PRESSES = 5  # of one button, beside one other task
MAX_CHOICES = 6

# These leave the task open, as their names say.
STAYS = {'referral-chased', 'visit-attempted', 'reminder-sent', 'contribution-requested', 'contributions-discussed',
         'action-changed', 'temporary-approval-extended', 'evidence-requested'}
STAYS_FOR = {('outcome', 'responded'), ('escalate-for-risk', 'responded'), ('spend-grant', 'note')}
# These only open questions, which must be answered, or a meeting, whose attendance must be recorded.
ASKS = {'facts', 'note-reviewed', 'rapid-review-convened'}
# A form cannot say that one of several fields is needed, so a person gives these.
TYPED = {'action-changed': {'owner': 'health'}, 'moderated': {'agree-rest': 'yes'},
         'budget-proposed': {'pence': 9_000_000},
         'reviewer-checked': dict.fromkeys(('involved-in-case', 'works-for-agency', 'conflict-of-interest'), 'no')}
# A discussion that names no report considers all that is known, and a referral passes it all on.
ABOUT_EVERYTHING = {'strategy-discussion', 'referral-sent', 'referral-received'}
# One call can report two allegations, there is only one household to check, and a notification covers every child.
ABOUT_BOTH = {('designated-officer-informed', 'lado-informed'), ('step-done', 'consider-other-children'),
              ('notification-sent', 'further-child')}
RECORDS_MONEY = {'received', 'lapsed', 'pledged', 'cut-notified', 'budgeted', 'carried-forward', 'shares-pledged',
                 'committed', 'decided', 'signed'}
REPORTS = {'facts', 'note', 'observed', 'went-missing', 'allegation-known'}


def list_choices(field):
    return [choice['enum'][0] for choice in field.get('items', field).get('oneOf', ()) if not choice.get('x-unlisted')]


def invent(field, today):
    choices = list_choices(field) or field.get('items', field).get('examples')
    if field.get('type') == 'array':
        return [choices[0] if choices else 'police']
    if choices:
        return choices[0]
    if field.get('format') == 'date':
        return str(today + timedelta(14))
    if field.get('type') in ('integer', 'number'):
        return max(field.get('minimum', 1), min(field.get('maximum', 500_000), 500_000))
    return True if field.get('type') == 'boolean' else 'Agreed by telephone'


def list_answers(schema, given, today):
    """The form as it opens with its required answers, and then each other choice of a required answer."""
    fields = schema['properties']
    form = {name: field['default'] for name, field in fields.items() if 'default' in field and name != 'at'} | given
    asked = [name for name in schema['required'] if name != 'at' and name not in form]
    form |= {name: invent(fields[name], today) for name in asked}
    yield form
    for name in asked:
        choices = list_choices(fields[name])
        if fields[name].get('type') != 'array' and len(choices) <= MAX_CHOICES:
            yield from ({**form, name: choice} for choice in choices[1:])


def find_form(history, task, act):
    steps = [step for step in history.result.next_steps if step.act == act]
    own = [step for step in steps if task.id in step.checklist_ids]
    return (own or steps)[0].schema if steps else history.record.describe(act)


def get_rule(task):
    return re.sub(r'[@/].*', '', task.id)


def is_about_another(task, other, causes):
    """Whether the two tasks are about different things of one sort."""
    shared_fields = task.fields.keys() & other.fields.keys() - {'step'}
    if task.subject and other.subject and task.subject != other.subject and shared_fields:
        return True
    cause, other_cause = causes.get(task.started_by), causes.get(other.started_by)
    if task.started_by != other.started_by and cause == other_cause == 'report':
        return True
    is_sent_again = get_rule(task) == 'chase-service' and cause == other_cause
    return get_rule(task) == get_rule(other) and not is_sent_again


def get_money(history):
    fund = history.result.fund
    return fund.income_total, fund.expenditure_total, fund.balance, fund.brought_forward, fund.carried_forward


def may_change_money(history, task, act):
    """A grant's task can record a payment only if the fund still has what is left of the grant."""
    if act != 'spent':
        return act in RECORDS_MONEY
    grant = next(row for row in history.result.find_table('grants').rows if row['id'] == task.fields['grant'])
    return grant['left'] <= history.result.fund.balance


def press(history, task, others, act, fields):
    """Yields each fault."""
    try:
        after = history.add(act, fields)
    except safeguard.Error as error:
        yield f'is rejected with {error.code}'
        return
    items = {item.id: item for item in after.result.checklist}
    same = items.get(task.id)
    is_unchanged = (same is not None and same.state in OPEN
                    and (same.due, same.to_do_label) == (task.due, task.to_do_label))
    if is_unchanged and act not in STAYS | ASKS and (get_rule(task), act) not in STAYS_FOR:
        yield 'leaves its task open'
    for other in others:
        has_ended = other.id not in items or items[other.id].state not in (*OPEN, 'later')
        if has_ended and act not in ABOUT_EVERYTHING and (act, get_rule(other)) not in ABOUT_BOTH:
            yield f'ends another {get_rule(other)}'
    if history.kind == 'fund' and not may_change_money(history, task, act) and get_money(after) != get_money(history):
        yield 'changes the money'


class Buttons(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.faults, cls.presses = {}, collections.Counter()
        for history in list_states():
            causes = {event['id']: 'report' if event['type'] in REPORTS else event.get('service', event['type'])
                      for event in history.events}
            tasks = [item for item in history.result.checklist if item.state in OPEN and item.act]
            for task in tasks:
                others = [other for other in tasks if other is not task and is_about_another(task, other, causes)]
                for button in task.outcomes or [task]:
                    cls.try_button(history, task, others, button)

    @classmethod
    def try_button(cls, history, task, others, button):
        act = button.act
        keys = [(history.kind, get_rule(task), act, other) for other in {*map(get_rule, others)} or [None]]
        if all(cls.presses[key] >= MAX_PRESSES for key in keys):
            return
        cls.presses.update(keys)
        for fields in list_answers(find_form(history, task, act), button.fields | TYPED.get(act, {}), history.today):
            for fault in press(history, task, others, act, fields):
                cls.faults.setdefault(f'{history.kind}, {get_rule(task)}: {act} {fault}', f'{history}\nthen {fields}')

    def test_a_button_ends_its_task_and_no_other(self):
        self.assertTrue(self.presses)
        self.assertFalse(self.faults, ''.join(f'\n\n{fault}\n{example}' for fault, example in self.faults.items()))

    def test_every_task_has_been_judged(self):
        lines = pathlib.Path(__file__).with_name('tasks.txt').read_text(encoding='utf-8').splitlines()
        judged = {(kind, task) for line in lines if not line.startswith('#')
                  for kind, *tasks in [line.split()] for task in tasks}
        self.assertEqual(sorted({key[:2] for key in self.presses} - judged), [])


if __name__ == '__main__':
    unittest.main()

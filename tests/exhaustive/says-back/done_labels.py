# SPDX-License-Identifier: LGPL-2.1-or-later
"""Finds each done label, with every entry that can bring it up."""
from entries import list_varied, try_add
from setting import OPEN, get_rule
from sweep import FROM_RECORD, SHARED

# There are too many facts to try them all. These are the ones that answer a task.
FOLLOW_UPS = [{'immediate-danger': 'no'}, {'seen-at-hospital': 'yes'}, {'child-back': 'yes'}, {'child-died': 'no'}]


def list_choices_to_try(event, form):
    if event == 'facts':
        return FOLLOW_UPS
    return [{}] + [{name: value} for name, values in list_varied(form).items() for value in values]


def list_events_to_try(situation, tasks):
    """A tick only repeats its task's label. Events that every record has are tried where a task asks for them."""
    asked = {item.act for item in tasks.values()}
    return [event for event in situation.record.list_event_types()
            if event not in ('step-done', 'imported') and (event in asked or not SHARED.match(event))]


def generalise(label, kind, result, entry):
    """Puts {entry} in place of the words that the chronology has for the entry."""
    if kind != 'concern':
        return label
    [name] = [row['event'] for row in result.table('chronology').rows if row['id'] == entry] or ['']
    task, found, _ = label.partition(': ' + name)
    return task + ': {entry}' if found and name else label


def find_labels(situations):
    """Yields a label, an event and its choices. A situation is tried only if it has a new open task."""
    tried, forms = set(), {}
    for situation in situations:
        tasks = {item.id: item for item in situation.record.evaluate(situation.day).checklist
                 if item.state in (*OPEN, 'later')}
        rules = {(situation.process, get_rule(item.id)) for item in tasks.values() if item.state in OPEN}
        if rules <= tried:
            continue
        tried |= rules
        for event in list_events_to_try(situation, tasks):
            key = situation.area, situation.process, event
            if key not in forms or event in FROM_RECORD:
                forms[key] = situation.record.describe(event)
            for chosen in list_choices_to_try(event, forms[key]):
                record, entry = try_add(situation, forms[key], event, chosen)
                result = record.evaluate(situation.day) if record else None
                for item in result.checklist if result else ():
                    if item.state == 'done' and item.id in tasks:
                        yield generalise(item.done_label, situation.kind, result, entry), event, chosen

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invariants about the checklist."""
from __future__ import annotations

import collections
import itertools
import re
from dataclasses import replace

import safeguard
from history import CASES, History, KINDS, OPEN
from invariants import Faults, SKIPPED, duties, invariant, without_numbers
from late_entries import RESPONSES, has_another_form
from user import RECURRING, do_item, finish

MOVES = ('handover-', 'conference-elsewhere', 'take-over', 'share-enquiry')
STARTED_BY_TIME = ('find-child', 'assessment/overrun', 'manager-review/delay', 'confirm-legal-basis')
OUTLAST_CLOSURE = ('follow-up-declined', 'act-on-worse-review',
                   'chase-service', 'find-other-help', 'plan-leaving-hospital', 'child-abroad',
                   'unsuitable-accommodation', 'open-incident', 'manager-review/visits',
                   'manager-review', 'get-medical-help', 'report-missing', 'see-paediatrician', 'fgm-report',
                   'lado-informed', 'chase-referral', 'ask-housing', 'safe-bed', 'find-carer', 'refer-to-marac',
                   'accommodate-unaccompanied-child', 'national-referral-mechanism', 'prevent-referral',
                   'refer-eating-disorder', 'tell-adult-social-care', 'plan-discharge', 'still-missing',
                   'ask-about-channel', 'report-private-fostering', 'report-online-abuse', 'missing-from-school',
                   'return-home-interview')


@invariant(*(kind for kind in KINDS if kind != 'concern'))
def a_step_without_its_own_source_is_a_suggestion(history: History) -> Faults:
    for item in history.result.checklist:
        source = item.citations[0].source if item.citations else None
        # An action, a promise or a date in the record is the partnership's own decision.
        is_recorded = source is None and item.basis == 'local' and (item.due or item.subject
                                                                    or item.id == 'publication-planned')
        if source in (None, 'common-practice') and item.basis != 'model' and not is_recorded:
            yield without_numbers(item.id), f'"{item.name}" has no source, but its basis is {item.basis}'
        is_procedure = history.kind in ('dispute', 'meeting') and not item.id.startswith('notify-panel')
        is_in_act = str(item.act) == 'secretary-of-state-and-ofsted-notified'  # Schedule 2, paragraph 20
        if (source == 'children-act-1989' and not is_in_act) or (is_procedure and item.basis == 'law'):
            yield without_numbers(item.id), f'"{item.name}" borrows its source from the duty behind it'


@invariant()
def an_open_checklist_item_is_a_next_step(history: History) -> Faults:
    offered = {step.act for step in history.result.next_steps}
    for item in history.result.checklist:
        if item.state in OPEN and item.act and item.act not in offered:
            yield item.act, f'"{item.name}" is {item.state}, but the next steps are {sorted(offered)}'


@invariant(share=0.3)
def recording_a_checklist_item_completes_it(history: History) -> Faults:
    for item in history.result.checklist:
        is_single = sum((other.act, other.subject) == (item.act, item.subject)
                        for other in history.result.checklist) == 1
        if item.id.startswith('spend-grant@') and item.act == 'note':
            continue  # Only a correction ends this task. The note records the check.
        if item.state in OPEN and is_single and item.act not in (None, 'facts', 'note-reviewed', *RECURRING):
            try:
                after = do_item(history.later(1), item)
            except safeguard.Error as error:
                if error.code != 'unknown-actor':  # The name was made up.
                    yield f'{item.act} is rejected', str(error)
                continue
            if any((new.id, new.name, new.due) == (item.id, item.name, item.due) and new.state in OPEN
                   for new in after.result.checklist):
                yield item.act, f'"{item.name}" is still open after {after.entries[-1].fields}'


@invariant(*CASES, 'audit', 'process', share=0.12)
def doing_everything_clears_the_summary(history: History) -> Faults:
    end = finish(history)
    if end.result.summary.urgency in ('now', 'today') and not end.result.summary.danger:
        if 'find out' not in end.result.summary.headline.lower():  # Answering a question clears that.
            yield without_numbers(end.result.summary.headline), \
                f'after {[e.act for e in end.entries[len(history.entries):]]}'


@invariant('incident', 'dispute', 'audit', 'process', share=0.12)
def a_process_can_reach_its_end(history: History) -> Faults:
    end = finish(history)
    if not end.is_closed and end.result.summary.steps:
        yield without_numbers(end.result.summary.headline), \
            f'after {[e.act for e in end.entries[len(history.entries):]]}'


@invariant()
def every_due_date_is_open_on_the_checklist(history: History) -> Faults:
    listed = {str(item.due)[:10] for item in history.result.checklist if item.state in (*OPEN, 'later')}
    for clock in duties(history):
        if str(clock.due)[:10] not in listed:
            yield clock.id, f'"{clock.name}" is {clock.state}, due {clock.due}'


@invariant()
def every_checklist_deadline_is_in_due(history: History) -> Faults:
    listed = {str(clock.due)[:10] for clock in history.result.due}
    for item in history.result.checklist:
        if item.state in OPEN and item.due and not item.suggested \
                and str(item.due)[:10] not in listed | {str(history.today)}:
            yield str(item.act), f'"{item.name}" is {item.state}, due {item.due}'


@invariant('concern', 'incident', 'fund', 'audit')
def checklist_and_due_name_the_same_person(history: History) -> Faults:
    """A dispute's checklist rightly names whichever side has the next move."""
    for step in history.result.next_steps:
        items = [item for item in history.result.checklist if item.act == step.act and item.state in OPEN]
        if step.clock and len(items) == 1 and items[0].due and items[0].due == step.clock.due and not items[0].subject:
            if items[0].suggested and step.clock.checklist_id != items[0].id:
                continue  # The timescale has its own item, and the suggested date matches it by chance.
            if items[0].who != step.clock.holder_name:
                yield step.act, f'{items[0].who}, but {step.clock.holder_name} in due'


@invariant(*CASES)
def what_the_headline_asks_for_is_a_next_step(history: History) -> Faults:
    acts = {'[Hh]old (a|the) strategy discussion': ('strategy-discussion', 'immediate-action-done'),
            'Notify the national panel': ('notification-sent',), 'Send the rapid review': ('rapid-review-sent',),
            '^Escalate': ('escalated',), 'Report the FGM': ('fgm-reported',),
            # If a report is withheld, only its improvements are published.
            '^Publish (?!whatever)': ('local-review-published',), '^Publish whatever': ('step-done',),
            'designated officer|LADO': ('designated-officer-informed', 'resolved')}
    offered = {step.act for step in history.result.next_steps}
    for words, wanted in acts.items():
        if re.search(words, history.result.summary.headline) and offered.isdisjoint(wanted) \
                and not history.result.provisional:
            yield wanted[0], f'"{history.result.summary.headline}", but the next steps are {sorted(offered)}'


@invariant(*CASES, 'audit')
def every_due_date_has_a_next_step(history: History) -> Faults:
    offered = {step.clock.id for step in history.result.next_steps if step.clock}
    days = {step.clock.due for step in history.result.next_steps if step.clock}
    for clock in duties(history):
        if clock.id not in offered and clock.overdue and not any(day and str(day) <= str(clock.due) for day in days):
            yield clock.id, f'the next steps are {[step.act for step in history.result.next_steps]}'


@invariant()
def every_task_is_named_by_its_steps(history: History) -> Faults:
    """A task is open, or it waits for another agency and the keeper records it when they hear."""
    steps = history.result.next_steps
    tasks = {item.id for item in history.result.checklist if item.state in OPEN and (item.act or not item.corrects)}
    tasks |= history.awaited
    for id in sorted(tasks ^ {id for step in steps for id in step.checklist_ids}):
        yield without_numbers(id), 'has no next step' if id in tasks else 'is not open'


@invariant()
def every_view_names_an_item(history: History) -> Faults:
    """A timescale that has not started has no due date, but its item may suggest one."""
    result = history.result
    items = {item.id: item for item in result.checklist}
    if len(items) < len(result.checklist):
        yield 'repeated id', str(collections.Counter(item.id for item in result.checklist).most_common(1))
    for label, entry in [(step.act, step) for step in result.summary.steps] + [(clock.id, clock)
                                                                               for clock in result.due]:
        item = items.get(entry.checklist_id)
        if item is None or item.state not in (*OPEN, 'later', 'advice'):
            yield without_numbers(label), f'{entry.checklist_id} is not open'
        elif entry.due_day != item.due and not (item.suggested and getattr(entry, 'state', '') == 'not-started'):
            yield without_numbers(label), f'{entry.due_day}, but {item.due} on the checklist'


@invariant()
def the_first_next_step_records_the_first_step(history: History) -> Faults:
    """Only the review of a note comes before it, as the API has promised since 1.3."""
    result = history.result
    first = next((item for item in result.checklist
                  for step in result.summary.steps[:1] if item.id == step.checklist_id), None)
    acts = [step.act for step in result.next_steps if step.act != 'note-reviewed' or first and first.act == step.act]
    if first and first.state in OPEN and (first.act or not first.corrects) and acts[:1] != [first.act]:
        yield str(first.act), str([step.act for step in result.next_steps])


@invariant()
def the_summary_is_as_urgent_as_the_checklist(history: History) -> Faults:
    """One step of an audit speaks for all the overdue returns, because there can be hundreds.

    A concern shows a step once, even if a repeated event has started it twice.
    """
    summary = history.result.summary
    urgent = [item for item in history.result.checklist if item.urgency in ('now', 'today')]
    if bool(urgent) != (summary.urgency in ('now', 'today')):
        yield 'urgency', f'{summary.urgency}, but the urgent items are {[item.id for item in urgent]}'
    shown = {step.checklist_id for step in summary.shown_steps}
    shared = {(item.act, item.state) for item in urgent if item.id in shown and history.kind == 'audit'}
    rules = {key.partition('@')[0] for key in shown if history.kind == 'concern'}
    for item in (item for item in urgent if item.id.partition('@')[0] not in rules):
        if item.id not in shown and (item.act, item.state) not in shared and not summary.danger:
            yield without_numbers(item.id), 'is not shown'
    needed = {item.id for item in urgent} | {step.checklist_id for step in summary.steps if says_today(step.by)}
    # After the first five, a step also has a place if it has a deadline, or is the only task.
    needed |= {item.id for item in history.result.checklist
               if item.due and (not item.suggested or item.state == 'later')}
    tasks = shown & {item.id for item in history.result.checklist if item.state in ('due', 'overdue')}
    if {step.checklist_id for step in list(summary.shown_steps)[5:]} - needed - (tasks if len(tasks) == 1 else set()):
        yield 'too many steps', history.text


def says_today(by: str | None) -> bool:
    return bool(re.match(r'now|today|tonight|(the )?same day|decide today|before the |as soon as you have', by or ''))


@invariant('concern')
def a_step_for_today_is_shown_before_later_steps(history: History) -> Faults:
    summary = history.result.summary
    items = {item.id: item for item in history.result.checklist}
    shown = {step.checklist_id for step in summary.shown_steps}
    later = None
    # The check on every child in the household includes the brothers and sisters.
    covered = ('check-siblings', 'consider-other-children') if any(
        id.startswith('check-household@') for id in shown) else ()
    for step in (step for step in summary.steps if not step.checklist_id.startswith(covered)):
        if says_today(step.by) and (later or step.checklist_id not in shown):
            yield without_numbers(step.checklist_id), f'"{step.by}" is hidden, or comes after {later}'
        elif not says_today(step.by) and items[step.checklist_id].urgency not in ('now', 'today'):
            later = step.checklist_id


@invariant()
def steps_are_in_order_of_time(history: History) -> Faults:
    """The first step is the one in the headline, such as a referral today, so a step for now may follow it."""
    items = {item.id: item for item in history.result.checklist}
    steps = [(step, items[step.checklist_id]) for step in history.result.summary.steps[1:]]
    for (first, item), (second, other) in itertools.combinations(steps, 2):
        is_distant = item.urgency == 'by' and item.due and (item.due - history.today).days > 7
        if (first.by in ('today', 'tonight') and second.by == 'now') \
                or (is_distant and other.state in OPEN and second.by in ('as soon as you can', 'as soon as possible')):
            yield without_numbers(other.id), f'"{second.by}" comes after {item.id}, "{first.by}"'


@invariant('partnership')
def a_distant_deadline_follows_a_nearer_suggested_date(history: History) -> Faults:
    items = {item.id: item for item in history.result.checklist}
    ranked = [items[step.checklist_id] for step in history.result.summary.steps]
    for item, other in itertools.combinations([item for item in ranked if item.due and item.state in OPEN], 2):
        if (item.due - history.today).days > 28 and other.due < item.due:
            yield without_numbers(other.id), f'{other.due} comes after {item.due}'


@invariant('concern')
def a_precaution_leaves_the_headline_to_urgent_work(history: History) -> Faults:
    precautions = ('check-parents-illness', 'treat-as-child')
    ids = [step.checklist_id for step in history.result.summary.steps]
    for item in history.result.checklist:
        if item.id in ids and ids[0].startswith(precautions) and not item.id.startswith(precautions) \
                and item.urgency in ('now', 'today'):
            yield without_numbers(ids[0]), f'comes before {item.id}'


@invariant()
def an_item_ends_for_a_reason(history: History) -> Faults:
    # Like a correction, naming the kind of a dispute that was never raised replaces the process that was assumed.
    replaces = history.kind == 'dispute' and 'kind' in history.entries[-1].fields \
        and all(event['type'] != 'raised' for event in history.events[:-1])
    if len(history.entries) < 2 or history.entries[-1].act in ('correct', 'retract') or replaces:
        yield SKIPPED
        return
    after = {item.id: item for item in history.result.checklist}
    # An entry with an earlier date can change the stage that later entries were made in, and so their tasks.
    is_backdated = history.kind == 'concern' and any(event['at'][:10] > history.events[-1]['at'][:10]
                                                     for event in history.events)
    # So can a strategy discussion that is entered after the same day's conference, because it is read first.
    is_backdated |= history.entries[-1].act == 'strategy-discussion' and any(
        (event['type'], event['at'][:10]) == ('initial-conference-held', history.events[-1]['at'][:10])
        for event in history.events)
    for old in replace(history, entries=history.entries[:-1]).result.checklist:
        new = after.get(old.id)
        # The new council's copy does not have the previous council's side of the move, or a move that was undone.
        # Its own rules choose the steps, but an urgent report stays urgent.
        if history.entries[-1].act == 'transferred' and (
                old.id.startswith(MOVES) or old.urgency == 'next'
                or any(item.started_by == old.started_by and item.urgency in ('now', old.urgency)
                       for item in after.values())):
            continue
        # A second transfer on one date replaces the first, and so does its conference.
        if old.id.startswith('transfer-in-conference') and history.entries[-1].act == 'transferred' and any(
                (event['id'], event['at']) == (old.started_by, history.events[-1]['at']) for event in history.events):
            continue
        if old.id == 'find-out' and all(event['type'] == 'step-done' for event in history.events[:-1]):  # It was empty.
            continue
        # Like a correction, a date of birth can show that a child who was said to be unborn is no baby.
        if old.id.startswith('plan-for-baby') and \
                history.entries[-1].fields.get('date-of-birth', '9999') < str(history.today):
            continue
        # A conference comes before the plan of the same date, so the plan's tasks are named after it.
        if new is None and history.entries[-1].act == 'initial-conference-held':
            new = next((item for item in after.values() if (item.name, item.due) == (old.name, old.due)), None)
        # These start when time runs out, so an ending that was in time shows that they never started.
        if old.id.startswith(STARTED_BY_TIME) and history.events[-1]['at'] < str(history.today):
            continue
        if old.state in OPEN and new is None and is_backdated:
            if not has_another_form(old, history):
                yield f'{without_numbers(old.id)} is hidden by an earlier {history.entries[-1].act}', old.name
        elif old.state in OPEN and new is None:
            yield f'{without_numbers(old.id)} is gone after {history.entries[-1].act}', old.name
        elif old.state in OPEN and new.state in ('not-needed', 'not-recorded') and not (new.ended_by
                                                                                        or new.ended_because):
            yield f'{without_numbers(old.id)} has no reason after {history.entries[-1].act}', old.name


@invariant('concern', share=0.3)
def closure_never_answers_a_report_of_harm(history: History) -> Faults:
    reported = history.later(1).add('facts', {'sexual-abuse': 'yes', 'happened-again': 'yes'}).later(1)
    for act in 'case-closed', 'no-further-action':
        closed = reported.add(act, {})
        if closed.is_closed or closed.result.summary.urgency not in ('now', 'today'):
            yield act, closed.text


@invariant('concern', share=0.5)
def a_concern_closes_and_a_new_report_opens_it(history: History) -> Faults:
    """Closure must not hide child protection work, care or a report that is due, so those have their own endings."""
    outlasts = {'significant-harm-suspected', 'strategy-discussion', 'section-47-enquiry-started',
                'initial-conference-held', 'child-protection-plan-began', 'became-looked-after',
                'taken-into-police-protection', 'allegation-known', 'fgm-found',
                'section-47-enquiry', 'child-protection-plan', 'looked-after', 'child-death-known',
                'emergency-protection-order-made', 'emergency-protection-order-extended', 'authority-aware',
                'private-fostering-begins', 'care-order-made', 'local-review-decided', 'local-review-published',
                'interim-care-order', 'final-care-order', 'child-died', 'notification-sent', 'rapid-review-sent'}
    closed = history.later(1).add('case-closed', {})
    if history.result.summary.danger:
        if not closed.result.summary.danger or closed.is_closed:
            yield 'closure hides danger', closed.text
        return
    reopened = {event.get('step') for event in history.events if event['type'] == 'step-reopened'}
    # A reopened strategy discussion starts an enquiry when it is held.
    work = {item.act for item in closed.result.checklist if item.state in OPEN and item.id in reopened}
    work |= {'child-died' for event in history.events if event.get('child-died') == 'yes'}
    if outlasts & (work | {event.get('stage', event.get('legal-status', event['type'])) for event in history.events}):
        kept = {clock.id for clock in closed.result.due}
        for clock in history.later(1).result.due:
            if clock.due and clock.id not in kept and re.search('looked-after|review-conference|core-group|lado|fgm',
                                                                clock.id):
                yield clock.id, 'is hidden by closure'
    else:
        for item in closed.result.checklist:
            if item.state in OPEN and item.id in reopened:  # Doing it can make a new report, such as a note.
                closed = do_item(closed, item).add('case-closed', {})
        # Harm must be passed on, and a manager must agree to leave it. Urgent help and reports outlast closure.
        if any(item.state in OPEN and item.id.startswith(RESPONSES) for item in closed.result.checklist):
            if any(item.state in OPEN and (item.act == 'referral-sent' or item.id.startswith('update-social-worker'))
                   for item in closed.result.checklist):
                closed = closed.add('referral-sent', {})  # An earlier referral does not include a later report.
            closed = closed.add('referral-received', {}).add('case-closed', {})
        for item in closed.result.checklist:  # A challenge that succeeds would open the case again.
            if item.state in OPEN and item.id.startswith('challenge-result'):
                closed = closed.add('step-done', {'step': item.id})
        for _ in range(3):  # A missing child is reported, then found, and then interviewed.
            for item in closed.result.checklist:
                if item.state in OPEN and (item.id.startswith(OUTLAST_CLOSURE) or item.act == 'action-completed'):
                    closed = do_item(closed, item)
        if any(step.act == 'private-fostering-ended' for step in closed.result.next_steps):
            closed = closed.add('private-fostering-ended', {}).add('case-closed', {})
            for item in closed.result.checklist:  # This closure may need a manager, as the first one did.
                if item.state in OPEN and item.id.startswith('manager-review'):
                    closed = do_item(closed, item)
        if not closed.is_closed:
            yield 'still open', closed.text
        for clock in closed.later(100).result.due:
            if clock.id in ('referral-decision', 'assessment', 'initial-conference'):
                yield clock.id, 'is due after closure'
    again = closed.later(30).add('facts', {'sexual-abuse': 'yes', 'happened-again': 'yes'})
    if again.is_closed or again.result.summary.urgency not in ('now', 'today'):
        yield 'closure hides a new report', again.text

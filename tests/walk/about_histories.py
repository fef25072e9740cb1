# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invariants about what time, repeats, corrections and new reports may change."""
from __future__ import annotations

import random
from dataclasses import replace

from history import CASES, Entry, History, Json, MovingArea, OPEN, area_of
from invariants import (Faults, REPORTS, SIGN_EVENTS, SKIPPED, after_each_step, differences, duties, invariant,
                        is_forecast, is_national, is_valid, without_numbers)
from user import NOTIFIABLE, fill


@invariant('incident')
def a_notifiable_incident_is_notified_or_due(history: History) -> Faults:
    acts = {event['type'] for event in history.events}
    if 'imported' in acts:  # The stage that a notification begins counts as that event.
        acts |= {item.act for item in history.result.checklist if item.state == 'done'}
    # The national panel's answer shows that it was notified, but a later death needs a new notification.
    if 'panel-answered' in acts and 'authority-aware' in acts and 'notification-sent' not in acts:
        after = history.later(1).add('facts', {**NOTIFIABLE, 'child-died': 'yes'})
        is_news = all(event.get('child-died') != 'yes' for event in history.events)
        if is_news and not any(item.act == 'notification-sent' and item.state in OPEN
                               for item in after.result.checklist):
            yield "a death after the panel's answer", after.text
        return
    # An import covers the death that came before it, but not another child's.
    if 'imported' in acts and any(event.get('child-died') == 'yes' for event in history.events):
        after = history.later(1).add('facts', {**NOTIFIABLE, 'child': 'Z', 'child-died': 'yes'})
        if not any(item.act == 'notification-sent' and item.state in OPEN for item in after.result.checklist):
            yield 'a further death after an import', after.text
        return
    if 'notification-sent' in acts or 'authority-aware' not in acts:
        yield SKIPPED
        return
    after = (history.try_add('criteria-not-met', {}) or history).later(1).add('facts',
                                                                              {**NOTIFIABLE, 'child-died': 'yes'})
    if after.result.incident.notifiable == 'yes' and all(clock.id != 'notify-panel' for clock in after.result.due):
        yield 'a death after criteria-not-met', after.text


@invariant()
def nothing_is_done_without_an_event(history: History) -> Faults:
    days = {event['at'][:10] for event in history.events}
    for item in history.result.checklist:
        if item.state == 'done' and item.done and str(item.done)[:10] not in days:
            yield str(item.act), f'"{item.name}" was done on {item.done}'


@invariant('concern', 'incident', share=0.4)
def a_national_duty_never_silently_disappears(history: History) -> Faults:
    """An event such as closure can end a duty, if the checklist says so. In a concern, only these endings can."""
    facts = {key: value for event in history.events if event['type'] == 'facts' for key, value in event.items()}
    endings = ('case-closed', 'no-further-action', 'conference-not-required', 'ceased-to-be-looked-after',
               'placement-made', 'transferred-out', 'conference-held-elsewhere', 'taken-over-elsewhere',
               'child-death-known', 'return-home-interview-declined')
    implied = ('referral-decision',)  # Any later step shows that this was done.
    owed = [clock for clock in duties(history) if is_national(clock) and clock.id not in implied]
    if not owed:
        yield SKIPPED
        return
    reopened = {event.get('step') for event in history.events if event['type'] == 'step-reopened'}
    news = [history.add('referral-received', {})] if history.kind == 'concern' else []
    for after in news + [after for _, after in after_each_step(history)]:
        act = after.entries[-1].act
        can_end = history.kind != 'concern' or act.endswith('-ended') or act in endings
        explained = {item.id for item in after.result.checklist
                     if item.ended_by == after.entries[-1].id
                     and (item.ended_because and can_end or item.state == 'done')}
        # A decision that names a reopened task ends it again.
        explained |= {item.id for item in after.result.checklist if item.id in reopened and item.ended_because
                      and item.ended_by == after.entries[-1].id and 'covers' in after.entries[-1].fields}
        # A report that is withheld must still be sent, but has no date to count back from.
        explained |= {item.id for item in after.result.checklist
                      if item.state == 'due' and after.entries[-1].act == 'publication-withheld'}
        if act in ('became-looked-after', 'care-order-made'):
            explained |= {clock.checklist_id for clock in owed if clock.id.startswith('private-fostering')}
        # A new placement, or the conference after a move, starts the visits or reviews again from the first.
        for first, later in (('looked-after-first-visit', 'looked-after-visit'),
                             ('first-review-conference', 'review-conference')):
            if any(item.id.startswith(first) and item.started_by == after.entries[-1].id
                   for item in after.result.checklist):
                explained |= {clock.id for clock in owed if clock.id.startswith(later)}
        if act == 'child-protection-plan-began':
            explained.add('initial-conference')  # Only a conference makes a plan.
        # A review conference shows that the time for the first core group has passed.
        explained |= {item.id for item in after.result.checklist if item.act == 'core-group-held'
                      and act.endswith('conference-held') and item.ended_by == after.entries[-1].id}
        for clock in (clock for clock in owed if explained.isdisjoint((clock.checklist_id, clock.id))):
            is_ruled_out = history.kind == 'incident' and not NOTIFIABLE.items() <= facts.items()
            if not is_ruled_out and all(new.id != clock.id or new.state in ('not-applicable', 'not-started')
                                        for new in (*after.result.clocks, *after.result.due)):
                yield f'{clock.id} after {after.entries[-1].act}', after.result.summary.headline


@invariant(*CASES, share=0.5)
def a_more_serious_fact_never_lowers_the_urgency(history: History) -> Faults:
    def rank(history: History) -> int:
        return {'now': 3, 'today': 2}.get(str(history.result.summary.urgency), 0) + history.result.summary.danger
    facts = {'concern': ('significant-harm', 'sexual-abuse', 'neglect', 'immediate-danger'),
             'incident': ('child-died', 'immediate-danger'), 'dispute': ('at-risk', 'immediate-risk')}
    for fact in facts[history.kind]:
        after = history.try_add(fact, {}) if history.kind == 'dispute' else history.try_add('facts', {fact: 'yes'})
        is_question = history.result.summary.headline.startswith('Find out')
        # A new fact also settles a doubtful decision, and the duties get their due dates back.
        is_question |= any(step.checklist_id == 'contradicted-decision' for step in history.result.summary.steps[:1])
        # If the notification is then overdue, the death is not recent, so its joint response is checked today.
        is_question |= bool(after) and rank(after) >= 2 and any(
            step.checklist_id == 'contradicted-decision' for step in history.result.summary.steps) and any(
            clock.id == 'notify-panel' and clock.overdue for clock in after.result.due)
        if after and (rank(after) < rank(history) and not is_question or 'immediate' in fact
                      and not after.result.summary.danger):
            yield fact, f'"{history.result.summary.headline}" became "{after.result.summary.headline}"'


@invariant('concern', 'dispute', share=0.5)
def new_harm_needs_action_today(history: History) -> Faults:
    tomorrow = history.later(1)
    after = tomorrow.try_add('at-risk', {}) if history.kind == 'dispute' else tomorrow.try_add('facts',
                                                                                               {'sexual-abuse': 'yes'})
    if after and after.result.summary.urgency not in ('now', 'today'):
        yield without_numbers(after.result.summary.headline), str(after.result.summary.urgency)


def has_departure_after_transfer(history: History) -> bool:
    """Entered before the transfer, such a departure would be the previous council's account of the same move."""
    types = [event['type'] for event in sorted(history.events, key=lambda event: event['at'][:10])]
    return 'transferred' in types and 'transferred-out' in types[types.index('transferred'):]


def has_level_and_transfer(history: History) -> bool:
    """Each council has its own levels, so a level means something else on the other side of a transfer."""
    return any(event['type'] == 'transferred' for event in history.events) \
        and any('level' in event for event in history.events)


@invariant(share=0.5)
def entry_order_does_not_matter(history: History) -> Faults:
    """Days are entered latest first. Events on one day keep their order.

    A decision covers only the reports that were entered before it, so a late report rightly asks for more. So
    does a task that is reopened.
    """
    reports = [event for event in history.events
               if event['type'] in (*REPORTS, 'taken-into-police-protection')
               or history.kind == 'concern' and event['type'] in (*SIGN_EVENTS, 'step-reopened')]
    # The entry that completes a pattern is a report too.
    patterns = {item.started_by for item in history.result.checklist if item.id.startswith('review-pattern')}
    reports += [event for event in history.events if event['id'] in patterns and event not in reports]
    if history.kind in CASES and any(report['at'][:10] != history.events[0]['at'][:10] for report in reports):
        yield SKIPPED
        return
    others = [event for event in history.events if event not in reports]
    forwards, backwards = (history.retyped(reports + sorted(others, key=lambda event: event['at'][:10],
                                                            reverse=reverse))
                           for reverse in (False, True))
    # An event can need an earlier one to exist.
    if is_valid(forwards) and is_valid(backwards) and not has_departure_after_transfer(history) \
            and not has_level_and_transfer(history):
        yield from differences(forwards, backwards)
    else:
        yield SKIPPED


def find_late_keeper(history: History) -> list[Json]:
    """The entry that first names the keeper, if any work is dated before it.

    Entered first, it says whose record this is. Entered after that work, it is another agency's form in social
    care's record. Those are different records, so it must come first in both orders.
    """
    named = [event for event in history.events if 'record-keeper' in event][:1]
    return [keeper for keeper in named
            if any(event['type'] not in REPORTS and event['at'][:10] < keeper['at'][:10] for event in history.events)]


@invariant(*CASES, share=0.5)
def a_late_entry_never_lowers_the_response(history: History) -> Faults:
    """This covers the late reports that the last invariant leaves out."""
    first = find_late_keeper(history)
    others = [event for event in history.events if event not in first]
    forwards, backwards = (history.retyped(first + sorted(others, key=lambda event: event['at'][:10], reverse=reverse))
                           for reverse in (False, True))
    # An id with no event in it means the task of the first event to be entered, so it changes with the order.
    reopens_first = history.kind == 'concern' and any(
        event['type'] == 'step-reopened' and '@' not in event.get('step', '@') for event in history.events)
    if not (is_valid(forwards) and is_valid(backwards)) or has_departure_after_transfer(history):
        yield SKIPPED
        return
    one, other = forwards.result.summary, backwards.result.summary
    if (has_level_and_transfer(history) or reopens_first) and one.danger <= other.danger:
        yield SKIPPED
        return
    # Only a record's first entry asks what is wrong, or asks social care to decide, when it reports nothing.
    start = forwards.entries[0].id if forwards.entries else None
    is_empty = any(item.id == f'find-out@{start}' for item in forwards.result.checklist)
    urgent = [item.id for item in forwards.result.checklist if item.urgency in ('now', 'today')]
    is_urgent = one.urgency in ('now', 'today') and not str(one.steps[0].checklist_id).startswith('find-out') \
        and not (is_empty and urgent == [f'decide-response@{start}'])
    # Consent that is recorded before a report is not a refusal of the help that the report leads to.
    consent = {event['id'] for event in history.events if event.get('consent') == 'refused'}
    is_urgent &= not urgent or not set(urgent) <= {f'follow-up-declined-help@{id}' for id in consent}
    if one.danger > other.danger or is_urgent > (other.urgency in ('now', 'today')):
        yield 'urgency', f'"{one.headline}" became "{other.headline}"'
    kept = {(clock.id, clock.due) for clock in duties(backwards)}
    # The first entry names the keeper, and another agency's record lists social care's duties as what it waits for.
    if any(entry.fields.get('record-keeper', 'social-worker') != 'social-worker' for entry in backwards.entries):
        kept |= {(item.id.partition('@')[0], item.due) for item in backwards.result.checklist
                 if item.state == 'later' and item.due}
    for clock in duties(forwards):
        if not any(name == clock.id and str(due) <= str(clock.due) for name, due in kept):
            yield clock.id, f'is no longer due on {clock.due}'


@invariant(share=0.5)
def a_corrected_record_equals_one_typed_correctly(history: History) -> Faults:
    corrected = replace(history, entries=tuple(replace(entry, entered=history.today) for entry in history.entries))
    if len(history.events) < len(history.entries) and is_valid(clean := history.retyped(history.events)):
        yield from differences(corrected, clean)
    else:
        yield SKIPPED


@invariant(share=0.3)
def adding_then_retracting_or_erasing_changes_nothing(history: History) -> Faults:
    rng = random.Random(str(history.today))
    for step in rng.sample(history.result.next_steps, min(2, len(history.result.next_steps))):
        if after := history.try_add(step.act, fill(step.schema, history.today, rng, 0.5)):
            for act in ('retract', 'erase'):
                undone = after.with_entry(Entry(after.entries[-1].id, act, {}, history.today))
                yield from differences(history, undone)
                if undone.text != history.text:
                    yield f'{act} {step.act}', undone.text


@invariant('incident', 'dispute', 'concern', share=0.4)
def repeating_an_event_never_clears_an_overdue_duty(history: History) -> Faults:
    late = {clock.id for clock in duties(history) if clock.overdue}
    starts = {clock.starts for clock in duties(history) if clock.overdue} - {'escalated'}
    for entry in history.retyped(history.events).entries:
        if entry.act in starts and (after := history.try_add(entry.act, {**entry.fields, 'at': str(history.today)})):
            kept = {clock.id for clock in (*after.result.clocks, *after.result.due)
                    if clock.state in ('overdue', 'met-late')}
            # A strategy discussion after a referral shows what was decided. The checklist must name that discussion.
            if entry.act == 'strategy-discussion':
                kept |= {'referral-decision'} & {item.id.partition('@')[0] for item in after.result.checklist
                                                 if item.ended_by == after.entries[-1].id and item.ended_because}
            # The conference after a move is not a repeat. It makes a new plan.
            if any(item.id.startswith('transfer-in-conference') and item.ended_by == after.entries[-1].id
                   for item in after.result.checklist):
                continue
            for lost in sorted(late - kept):
                yield f'{lost} after another {entry.act}', after.result.summary.headline


@invariant(share=0.2)
def saving_and_loading_changes_nothing(history: History) -> Faults:
    record = area_of(history.setting).create(history.kind, 'R1')
    for entry in history.entries:
        record = entry.apply(record, history.setting)
    MovingArea.today = history.today
    if record.evaluate().to_json() != history.result.to_json() or record.to_json() != history.record.to_json():
        yield 'result', 'the loaded record differs'


@invariant(share=0.6)
def time_alone_never_clears_work(history: History) -> Faults:
    for days in (10, 200):
        after = history.later(days)
        for clock in duties(history):
            if clock.overdue and not any(new.id == clock.id and new.overdue for new in after.result.due):
                yield clock.id, f'not overdue after {days} more days'
        for item in history.result.checklist:
            if item.state == 'overdue' and not any(new.id == item.id and new.state == 'overdue'
                                                   for new in after.result.checklist):
                yield f'checklist {item.act}', f'"{item.name}" is not overdue after {days} more days'
        if history.result.summary.danger and not after.result.summary.danger:
            yield 'danger', f'gone after {days} days'


@invariant(*CASES, share=0.6)
def a_deadline_does_not_move_with_the_date(history: History) -> Faults:
    later = {step.checklist_id: step for step in history.later(14).result.summary.steps}
    for step in history.result.summary.steps:
        new = later.get(step.checklist_id)
        if new and step.due_day and new.due_day and new.due_day > step.due_day > history.today:
            if not is_forecast(history, step) and not is_forecast(history, new):
                yield without_numbers(step.act), f'"{step.by}" is "{new.by}" 14 days later'


@invariant('meeting', share=0.5)
def another_partner_attending_never_loses_the_quorum(history: History) -> Faults:
    if history.result.meeting and history.result.meeting.quorate == 'yes':
        after = history.add('attended', {'person': 'Member Z', 'agency': 'police', 'at': history.events[0]['at']})
        if after.result.meeting.quorate != 'yes':
            yield 'quorum', after.result.summary.headline
    else:
        yield SKIPPED

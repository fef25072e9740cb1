# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ways in which this version is meant to ask for less than the last release. Each docstring is the reason.

Keep each one narrow: name the steps, the entry that causes it, and the task that must be open instead.
After a release, delete them all.
"""
from case import parse_fields

INTENDED = []


def intended(rule):
    INTENDED.append(rule)
    return rule


@intended
def statutory_work_ends_screening(loss):
    """A transfer in, an emergency order or private fostering ends the screening of an entry that reports nothing."""
    opening = ('transferred-in', 'emergency-protection-order', 'private-fostering', 'privately-fostered')
    # Retracting a report, or moving it earlier, leaves only the entry that reported nothing.
    moves = loss.case.moves if loss.event in ('retract', 'correct') else loss.case.moves[-1:]
    return (loss.what in ('find-out', 'decide-response') and loss.how == 'missing'
            and any(name in move for name in opening for move in moves) and bool(loss.case.view.tasks))


@intended
def a_lasting_status_is_not_a_report(loss):
    """A child in care or on a protection plan needs nothing today, after "no" to danger and to signs of harm."""
    said = {word for move in loss.case.moves for word in move.split()}
    return (loss.what in ('find-out', 'update-social-worker') and loss.how == 'missing'
            and {'immediate-danger=no', 'signs-of-harm=no'} <= said
            and not said.isdisjoint({'looked-after', 'child-protection-plan'}))


@intended
def a_status_alone_is_not_a_referral(loss):
    """A social worker's own entry that a local child is in care or on a protection plan needs no response."""
    if loss.what not in ('decide-response', 'see-child') or loss.how != 'missing':
        return False
    entries = {stage.last_id: parse_fields(stage.moves[-1].split()[1:])
               for stage in loss.case.stages() if stage.moves[-1].startswith('facts ')}
    latest = {name: value for fields in entries.values() for name, value in fields.items()}
    own = entries.get(loss.task.started_by, {})
    reporters = {word for move in loss.case.moves for word in move.split() if word.startswith('reporter=')}
    return (any(own.get(status) == latest.get(status) == 'yes' for status in ('looked-after', 'child-protection-plan'))
            and reporters <= {'reporter=social-worker'}
            and latest.get('normally-resident-here') != 'no' and latest.get('lives-in-another-area') != 'yes'
            and any(task.id.startswith('ask-when-') for task in loss.case.view.tasks))


@intended
def a_needed_discussion_covers_the_decision_on_it(loss):
    """While a strategy discussion is to be held today, deciding whether to hold one is not a second task for today."""
    return (loss.what == 'decide-on-harm' and loss.how == 'less urgent'
            and any(task.id.startswith('strategy-discussion') and task.urgency in ('today', 'now')
                    for task in loss.case.view.tasks))


@intended
def a_withdrawn_note_is_checked_instead(loss):
    """If a record was started for a note that is then retracted, today's task is to check that note."""
    return (loss.what == 'find-out' and loss.how == 'missing' and loss.event == 'retract'
            and any(task.id.startswith('check-withdrawn-note') and task.urgency == 'today'
                    for task in loss.case.view.tasks))

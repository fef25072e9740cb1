# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ways in which this version is meant to ask for less than the last release. Each docstring is the reason.

Keep each one narrow: name the steps, the entry that causes it, and the task that must be open instead.
After a release, delete them all.
"""
INTENDED = []


def intended(rule):
    INTENDED.append(rule)
    return rule


@intended
def statutory_work_ends_screening(loss):
    """A transfer in, an emergency order or private fostering ends the screening of an entry that reports nothing."""
    opening = ('transferred-in', 'emergency-protection-order', 'private-fostering', 'privately-fostered')
    # Retracting a report leaves only the entry that reported nothing.
    moves = loss.case.moves if loss.event == 'retract' else loss.case.moves[-1:]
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
    """A social worker who enters only that a child is in care or on a protection plan has no response to decide."""
    said = {word for move in loss.case.moves for word in move.split()}
    return (loss.what in ('decide-response', 'see-child') and loss.how == 'missing'
            and not said.isdisjoint({'looked-after', 'child-protection-plan'})
            and any(task.id.startswith('ask-when-') for task in loss.case.view.tasks))


@intended
def a_needed_discussion_covers_the_decision_on_it(loss):
    """While a strategy discussion is to be held today, deciding whether to hold one is not a second task for today."""
    return (loss.what == 'decide-on-harm' and loss.how == 'less urgent'
            and any(task.id.startswith('strategy-discussion') and task.urgency in ('today', 'now')
                    for task in loss.case.view.tasks))

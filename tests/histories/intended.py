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
def a_child_at_home_needs_no_place(loss):
    """A child who is living with a parent no longer needs the council to find them somewhere to stay."""
    return (loss.what in ('find-carer', 'safe-bed', 'accommodate-unaccompanied-child') and loss.how == 'missing'
            and any('lives=with-parent' in move.split() for move in loss.case.moves))


@intended
def an_allegation_entered_both_ways_is_one_report(loss):
    """An allegation that is entered as a fact and as an event has one task of each kind."""
    said = {word for move in loss.case.moves for word in move.split()}
    is_shared = any(task.step == loss.what for task in loss.case.view.tasks)
    return {'allegation-known', 'allegation-against-staff'} <= said and loss.how == 'missing' and is_shared

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ways in which this version is meant to ask for less than the last release. Each docstring is the reason.

Keep each one narrow: name the steps, the entry that causes it, and the task that must be open instead.
After a release, delete them all.
"""
INTENDED = []


def intended(rule):
    INTENDED.append(rule)
    return rule


def ending_of(loss):
    """The event that ended the task in this version, or an empty dict."""
    ended_by = {item.ended_by for item in loss.case.result.checklist if loss.task and item.id == loss.task.id}
    return next((dict(event) for event in loss.case.record.current_events
                 if event.id in ended_by), {})

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ways in which this version is meant to ask for less than the last release. Each docstring is the reason.

Keep each one narrow: name the steps, the entry that causes it, and the task that must be open instead.
After a release, delete them all.
"""
import json

INTENDED = []


def intended(rule):
    INTENDED.append(rule)
    return rule


def ending_of(loss):
    """The event that ended the task in this version, or an empty dict."""
    ended_by = {item.ended_by for item in loss.case.result.checklist if loss.task and item.id == loss.task.id}
    return next((dict(event) for event in loss.case.record.current_events
                 if event.id in ended_by), {})


def is_unsent(task):
    return task.step in ('refer', 'refer-young-carer')


@intended
def referral_waits_during_help(loss):
    """Unless it is about welfare, an unsent referral waits longer during early help or social care's work."""
    is_helped = any(stage['id'] not in ('pregnancy', 'contact')
                    for stage in json.loads(loss.case.result.to_brief_json())['stages'])
    return loss.what == 'manager-review/delay' and is_helped and any(map(is_unsent, loss.case.view.tasks))


@intended
def young_carer_is_assessed(loss):
    """A young carer's assessment ends a referral that asked for nothing else, and any review of its delay."""
    if loss.what == 'manager-review/delay':
        ended = [task for task in loss.old.tasks if is_unsent(task) and task.id not in loss.case.view.ids]
        return any(young_carer_is_assessed(loss._replace(what=task.step, task=task)) for task in ended)
    return loss.task is not None and is_unsent(loss.task) and ending_of(loss).get('type') == 'young-carer-assessed'


@intended
def onward_referral_is_withdrawn(loss):
    """A tick now withdraws the referral to another service that it names."""
    return loss.what == 'chase-service' and ending_of(loss).get('type') == 'step-done'

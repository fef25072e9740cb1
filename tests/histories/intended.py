# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ways in which this version is meant to ask for less than the last release. Each docstring is the reason.

Keep each one narrow: name the steps, the entry that causes it, and the task that must be open instead.
After a release, delete them all.
"""
from case import URGENCIES

INTENDED = []


def intended(rule):
    INTENDED.append(rule)
    return rule


@intended
def care_ends_the_handover(loss):
    """A child who comes into our care is still this council's responsibility, so there is nobody to hand over to."""
    return loss.what == 'handover-out' and any(step.startswith('looked-after-') for step in loss.case.view.steps)


@intended
def a_restored_conference_is_the_next_step(loss):
    """A later "yes" restores the conference, which decides what follows."""
    return (loss.what == 'decide-next-step' and loss.event == 'section-47-enquiry-completed'
            and 'initial-conference' in loss.case.view.steps)


@intended
def the_other_enquiry_still_asks_to_see_the_child(loss):
    """An outcome leaves another enquiry open, so its task to see the child does not pass to the assessment."""
    return (loss.what == 'assessment/prepare' and loss.event == 'section-47-enquiry-completed'
            and {'section-47-enquiry', 'see-in-enquiry'} <= loss.case.view.steps)


def list_named_refusals(case):
    """The case as it was after each `no-further-action` that names a report."""
    return [stage for stage in case.stages()
            if stage.moves[-1].startswith('no-further-action') and 'covers=' in stage.moves[-1]]


def is_lost_with_the_closure(loss):
    return loss.how == 'missing' and 'assessment' in loss.case.view.steps - loss.old.steps


@intended
def a_continuing_assessment_has_no_closure_to_review(loss):
    """Refusing a later report leaves the assessment open. The refusal was approved, or it ended no task."""
    refusals = list_named_refusals(loss.case)
    return (loss.what == 'manager-review' and is_lost_with_the_closure(loss) and bool(refusals)
            and all('approved-by=' in one.moves[-1] or one.before.view.ids <= one.view.ids for one in refusals))


@intended
def a_backdated_assessment_undoes_the_closure(loss):
    """The assessment began before one report was refused, so it stays open. A manager reviews its delay instead."""
    return (loss.what == 'manager-review' and loss.event == 'assessment-started' and is_lost_with_the_closure(loss)
            and bool(list_named_refusals(loss.case)) and 'manager-review/delay' in loss.case.view.steps)


@intended
def a_continuing_assessment_asks_to_see_the_child(loss):
    """Refusing a later report leaves the assessment open, with its own task to see the child."""
    return (loss.what in ('early-help-visit', 'decide-response', 'see-child') and is_lost_with_the_closure(loss)
            and bool(list_named_refusals(loss.case)) and 'assessment/prepare' in loss.case.view.steps)


@intended
def a_new_concern_goes_to_the_social_worker(loss):
    """Refusing a later report leaves the case open, so its social worker must hear of a new concern the same day."""
    return (loss.what in ('refer', 'weigh-harm') and loss.how == 'missing' and bool(list_named_refusals(loss.case))
            and any(move.startswith('assessment-started') for move in loss.case.moves)
            and any(task.step == 'update-social-worker' and task.started_by == loss.task.started_by
                    and task.urgency in URGENCIES for task in loss.case.view.tasks))


@intended
def an_old_record_keeps_its_strategy_discussion(loss):
    """An old, unapproved decision no longer ends the strategy discussion, which comes before a routine visit."""
    return (loss.what == 'assessment/prepare' and loss.how == 'due later' and loss.event == 'stored-by-1.4'
            and any(task.step == 'strategy-discussion' and task.id not in loss.old.ids and task.urgency in URGENCIES
                    for task in loss.case.view.tasks))

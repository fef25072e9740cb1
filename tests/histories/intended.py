# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ways in which this version is meant to ask for less than the last release. Each docstring is the reason.

Keep each one narrow: name the steps, the entry that causes it, and the task that must be open instead.
After a release, delete them all.
"""
INTENDED = []
# Three months before care, and one more before the referral.
DAYS_BEFORE_REFERRAL = 123


def intended(rule):
    INTENDED.append(rule)
    return rule


def ending_of(loss):
    """The event that ended the task in this version, or an empty dict."""
    ended_by = {item.ended_by for item in loss.case.result.checklist if loss.task and item.id == loss.task.id}
    return next((dict(event) for event in loss.case.record.current_events
                 if event.id in ended_by), {})


def is_referred_soon_after_assessment(case):
    return (case.moves[-1].startswith('referral-received')
            and any(row['id'] == 'care' for row in case.result.table('stages').rows)
            and any(item.act == 'assessment-completed' and item.done
                    and (case.now.date() - item.done).days <= DAYS_BEFORE_REFERRAL for item in case.result.checklist))


def is_started_by_a_no(loss):
    """Whether the task is missing after a form that only says "no", and was not open before it."""
    answers = [word for word in loss.case.moves[-1].split()[1:] if not word.startswith(('id=', 'at=', 'reporter='))]
    return (loss.event == 'facts' and loss.task.id not in loss.case.before.view.ids
            and all(word.endswith('=no') for word in answers))


@intended
def assessed_before_care(loss):
    """A referral starts no second assessment for a child in care who was assessed shortly before."""
    return (loss.what in ('assessment', 'assessment/prepare', 'assessment/overrun', 'see-in-assessment')
            and loss.how == 'missing' and 'assessment' not in loss.case.view.steps
            and any(is_referred_soon_after_assessment(case) for case in loss.case.stages()))


@intended
def started_by_an_unrelated_no(loss):
    """A "no" to another question does not read an answered report again, so it starts no task for that report."""
    return loss.what == 'medical-assessment' and is_started_by_a_no(loss)


@intended
def harm_is_still_to_be_decided(loss):
    """A "no" that does not count leaves today's decision on harm open, so the tasks for a lesser need wait for it."""
    return (loss.what in ('consider-need', 'begin-early-help', 'decide-response', 'manager-review/delay', 'see-child')
            and is_started_by_a_no(loss) and 'decide-on-harm' in loss.case.view.steps - loss.old.steps)

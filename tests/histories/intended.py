# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ways in which this version is meant to ask for less than the last release. Each docstring is the reason.

Keep each one narrow: name the steps, the entry that causes it, and the task that must be open instead.
After a release, delete them all and change `last_release` in ./run.
"""
import re

INTENDED = []


def intended(rule):
    INTENDED.append(rule)
    return rule


def ending_of(loss):
    """The event that ended the task in this version, or an empty dict."""
    ended_by = {item.ended_by for item in loss.case.result.checklist if loss.task and item.id == loss.task.id}
    return next((dict(event) for event in loss.case.record.current_events
                 if event.id in ended_by), {})


@intended
def no_danger_or_harm_is_found(loss):
    """A "no" to both danger and signs of harm completes the task to find out, for a child with no extra needs."""
    ending = ending_of(loss)
    return loss.what == 'find-out' and 'no' in (ending.get('immediate-danger'), ending.get('signs-of-harm'))


@intended
def pre_birth_assessment_counts(loss):
    """On an unborn baby's record, the pre-birth assessment ends what any completed assessment would."""
    return (ending_of(loss).get('type') == 'pre-birth-assessment-completed'
            and loss.task.id not in loss.case.before.then('assessment-completed').view.ids)


@intended
def silent_adult_is_no_emergency(loss):
    """A note that only says that an agency is not responding, or that an adult has not replied, calls no ambulance."""
    is_no_reply = re.fullmatch(r'note text=(GP_not_responding|Mum_has_been_unresponsive_to_calls)\.',
                               loss.case.moves[-1])
    return is_no_reply is not None and loss.what in ('call-999', 'check-note', 'danger')


@intended
def care_answers_that_days_referral(loss):
    """Care with no time decides a referral of the same day if only the first steps of care lie between them."""
    if loss.what != 'referral-decision' or ending_of(loss).get('type') != 'became-looked-after':
        return False
    care = ending_of(loss)
    first_steps = ('contact-received', 'child-seen', 'taken-into-police-protection', 'emergency-protection-order-made',
                   'referral-decided', 'assessment-started', 'placement-made', 'looked-after-child-visited',
                   'initial-health-assessment-completed')
    day = [event.id for event in loss.case.record.current_events if event['at'][:10] == care['at'][:10]
           and event['type'] not in first_steps]
    return care['at'][11:16] in ('', '00:00') and (care['id'], loss.task.started_by) in zip(day, day[1:])

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ways in which this version is meant to ask for less than the last release. Each docstring is the reason.

Keep each one narrow: name the steps, the entry that causes it, and the task that must be open instead.
After a release, delete them all and change `last_release` in ./run.
"""
import re
from datetime import date, timedelta

GIVES_WAY_AFTER = timedelta(weeks=4)
NEVER_GIVE_WAY = {'call-999', 'get-medical-help', 'see-paediatrician', 'report-missing', 'keep-child-with-you', 'refer',
                  'strategy-discussion', 'decide-on-harm', 'check-note', 'weigh-harm', 'manager-review', 'safe-bed',
                  'find-carer', 'refer-to-marac'}
OFFERS = {'begin-early-help', 'offer-help-again', 'ask-about-help', 'agree-help'}
INTENDED = []


def intended(rule):
    INTENDED.append(rule)
    return rule


def ending_of(loss):
    """The event that ended the task in this version, or an empty dict."""
    ended_by = {item.ended_by for item in loss.case.result.checklist if loss.task and item.id == loss.task.id}
    return next((dict(event) for event in loss.case.record.current_events
                 if event.id in ended_by), {})


def date_of(event):
    return date.fromisoformat(str(event['at'])[:10])


def is_approved_at_referral(event):
    return event.get('type') in ('no-further-action', 'early-help-began') and {'approved-by', 'reason'} <= set(event)


@intended
def old_task_gives_way(loss):
    """A report's task that only needs a tick is no longer urgent, once the case has moved on for four weeks."""
    if loss.how != 'less urgent' or loss.task.act != 'step-done' or loss.what in NEVER_GIVE_WAY:
        return False
    dates = {event.id: date_of(event) for event in loss.case.record.current_events}
    return max(dates.values()) >= dates[loss.task.started_by] + GIVES_WAY_AFTER


@intended
def child_lives_elsewhere(loss):
    """Recording that the child lives somewhere else ends the task about going abroad, and lists it as undone."""
    return loss.what == 'child-abroad' and ending_of(loss).get('lives', 'abroad') != 'abroad'


@intended
def approval_answers_only_report(loss):
    """An approved refusal or move to early help answers a lesser sign at referral, if that is the only open report."""
    answered = {item.ended_by for item in loss.case.result.checklist
                if item.state == 'done' and item.id.startswith('decide-on-harm') and item.id in loss.old.ids}
    decisions = {event.id for event in loss.case.record.current_events
                 if event.id in answered and is_approved_at_referral(dict(event))}
    if loss.task is None:
        return loss.what == 'warning' and bool(decisions)
    return loss.task.started_by in decisions or ending_of(loss).get('id') in decisions


@intended
def refused_consent_declines_help(loss):
    """Refusing consent to early help ends the offer, and asks someone to follow that up today."""
    return loss.what in OFFERS and ending_of(loss).get('consent') == 'refused'


@intended
def accepted_referral_ends_challenge(loss):
    """A referrer stops chasing its challenge once children's social care accepts its new referral."""
    ending = ending_of(loss).get('id')
    return loss.what == 'challenge-result' and ending is not None and any(
        item.id.startswith('chase-referral') and item.ended_by == ending for item in loss.case.result.checklist)


@intended
def no_reply_is_no_emergency(loss):
    """A note that only says that someone has not replied to messages calls no ambulance."""
    is_no_reply = re.fullmatch(r'note text=\w+_is_not_responding_to_(texts|calls|emails)\.', loss.case.moves[-1])
    return is_no_reply is not None and loss.what in ('call-999', 'check-note', 'danger')

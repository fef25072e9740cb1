# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which of a concern's tasks an entry with an earlier date may replace.

Such an entry can show that the child already had help, or that work was under way. Any other task must stay.
"""
from __future__ import annotations

from dataclasses import replace
from typing import Any

from history import History, OPEN

RESPONSES = ('refer', 'weigh-harm', 'call-social-care', 'update-social-worker', 'strategy-discussion', 'decide-on-harm',
             'check-note')
# These find help for a child who has none.
FIRST_HELP = ('find-out', 'second-opinion', 'tell-lead', 'begin-early-help', 'decide-response', 'ask-about-help',
              'offer-help-again', 'refer-if-declined', 'agree-help', 'refer-young-carer', 'refer-unborn-baby',
              'report-private-fostering', 'follow-up-declined-help')
EMERGENCY_PROTECTION = ('taken-into-police-protection', 'in-police-protection', 'emergency-protection-order-made',
                        'emergency-protection-order')
# One task of each stage, which shows that the child is in it.
PROTECTION = ('first-review-conference', 'review-conference', 'looked-after-first-review')
PLANS = ('need-plan-review', *PROTECTION)
SOCIAL_CARE = ('referral-decision', 'assessment', 'section-47-enquiry', 'private-fostering-visit',
               'private-fostering-visit-in-the-first-year', *PLANS)
ANY_HELP = ('early-help-review', 'contact-decision', *SOCIAL_CARE)
# The stages in which a step is not needed.
NOT_NEEDED_IN = {**dict.fromkeys(FIRST_HELP, ANY_HELP),
                 'initial-conference': PROTECTION, 'assessment': PLANS, 'assessment/prepare': ('assessment', *PLANS),
                 'enquiries-in-protection': ('section-47-enquiry',), 'see-in-enquiry': ('section-47-enquiry',),
                 'manager-review/grounds': ('section-47-enquiry',), 'early-help-visit': SOCIAL_CARE,
                 'decide-next-step': SOCIAL_CARE,
                 'private-fostering-visit': ('private-fostering-visit-in-the-first-year',),
                 **dict.fromkeys(('placement-plan', 'reviewing-officer', 'care-plan'), ('looked-after-first-review',))}
# Each of these steps follows other work, but only while that work's stage lasts.
LASTS_WITH = {**dict.fromkeys(('early-help-visit', 'early-help-review'), ('early-help-review',)),
              **dict.fromkeys(('need-plan-visit', 'need-plan-review'), ('need-plan-review',)),
              **dict.fromkeys(('plan-visit', 'later-core-group', 'review-conference', 'conference-elsewhere'),
                              ('first-review-conference', 'review-conference')),
              **dict.fromkeys(('review-health-assessment', 'looked-after-visit', 'looked-after-second-review',
                               'looked-after-later-review'),
                              ('looked-after-first-review', 'looked-after-second-review')),
              'assessment/prepare': ('see-in-enquiry',),
              'decide-next-step': ('assessment', *PLANS), 'take-over': ANY_HELP}


def step_of(item: Any) -> str:
    return str(item.id.partition('@')[0])


def has_another_form(old: Any, history: History) -> bool:
    """Whether something takes the place of `old`, which the last entry has taken off the checklist."""
    step, late, items = step_of(old), history.entries[-1], history.result.checklist
    starter = next((event for event in history.events if event['id'] == old.started_by), {})
    before = {item.id: item.state for item in replace(history, entries=history.entries[:-1]).result.checklist}
    stages = {step_of(item) for item in items if item.started_by == late.id or item.id not in before}
    tasks = [item for item in items if item.state in OPEN]
    # The same work can start sooner.
    if any(step_of(item) == step and (item.state in OPEN or before.get(item.id) not in OPEN) for item in items):
        return True
    if stages.intersection(NOT_NEEDED_IN.get(step, ())):
        return True
    # The stage can change which response a report needs.
    if step in (*RESPONSES, 'keep-child-with-you', 'make-safe', 'note-reviewed') and any(
            item.started_by == old.started_by and item.id.startswith(RESPONSES)
            and item.urgency in ('now', 'today', old.urgency) for item in tasks):
        return True
    if step in ('refer', 'update-social-worker', 'see-child'):
        is_for_stage = old.urgency == 'next' and not stages.isdisjoint(SOCIAL_CARE)
        is_only_a_need = any(item.id == f'consider-need@{old.started_by}' for item in tasks)
        is_being_decided = any(step_of(item) in ('contact-decision', 'referral-decision')
                               and item.started_by == late.id for item in tasks)
        if is_for_stage or is_only_a_need or (is_being_decided and step != 'see-child'):
            return True
    if any(step_of(item) in LASTS_WITH.get(step, ()) and item.ended_by == late.id for item in items):
        return True
    # If the help had ended, a need gets its own response.
    if step == 'consider-need':
        return any(item.started_by == old.started_by and item.id not in before for item in items)
    # No manager need review a decision if its report had been answered, or if a plan keeps the case open.
    if step == 'manager-review':
        return any(step_of(item) in RESPONSES and item.ended_by == late.id for item in items) \
            or any(step_of(item) in PLANS and item.started_by == late.id for item in tasks)
    # The entry answered a report, so there is nothing for a later entry to hand to social care.
    hands_over = starter.get('type') in ('referral-received', 'contact-received') or 'record-keeper' in starter
    if step in ('see-child', 'decide-response', 'decide-on-harm', 'check-note', 'make-safe') and hands_over and any(
            step_of(item) in (*RESPONSES, *FIRST_HELP) and item.ended_by == late.id for item in items):
        return True
    # Emergency protection during an enquiry is that enquiry's outcome, and not a new report to discuss.
    said = {starter.get('type'), *(name for name, answer in starter.items() if answer == 'yes')}
    if step in ('refer', 'strategy-discussion') and not said.isdisjoint(EMERGENCY_PROTECTION):
        return 'section-47-enquiry' in stages
    # The doubt about an enquiry came from an answer that now belongs to an earlier episode.
    return step == 'manager-review/grounds' and late.act in ('case-closed', 'no-further-action')

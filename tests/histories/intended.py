# SPDX-License-Identifier: LGPL-2.1-or-later
"""The ways in which this version is meant to ask for less than the last release. Each docstring is the reason.

Keep each one narrow: name the steps, the entry that causes it, and the task that must be open instead.
After a release, delete them all and change `last_release` in ./run.
"""
import re

from generator import NOTES

FACT_FINDING = {'assess-person', 'assess-each-child', 'check-household', 'check-siblings', 'identify-carer',
                'ask-about-absence', 'ask-about-education', 'consult-home-council', 'consult-responsible-council'}
FOR_A_NEED = {'begin-early-help', 'decide-response', 'consider-need', 'ask-about-help', 'see-child', 'agree-help'}
FOR_HARM = {'refer', 'weigh-harm', 'call-social-care', 'decide-on-harm', 'update-social-worker', 'check-note',
            'strategy-discussion'}
A_NO = r'(facts|observed) .*(?<!child-back)(?<!happened-again)=no\b'
SOCIAL_CARE = ('social worker', 'MASH')
CLOSURES = ('case-closed', 'no-further-action', 'early-help-began')
STAGE_WORK = re.compile('assessment|referral-decision|contact-decision|decide-next-step|need-plan|early-help|private-')
INTENDED = []


def intended(rule):
    INTENDED.append(rule)
    return rule


def follows(loss, pattern):
    return any(re.match(pattern, move) for move in loss.case.moves)


def ending_of(loss):
    """The event that ended the task in this version, or an empty dict."""
    ended_by = {item.ended_by for item in loss.case.result.checklist if loss.task and item.id == loss.task.id}
    return next((dict(event) for event in loss.case.record.current_events
                 if event.id in ended_by), {})


def kept_open(loss, steps):
    """Whether one of these steps has a task that the last release had ended, and it is at least as urgent."""
    return any(task.step in steps and task.id not in loss.old.ids and task.rank >= (loss.task.rank if loss.task else 0)
               for task in loss.case.view.tasks)


@intended
def plan_takes_over(loss):
    """A conference that makes a protection plan ends the fact-finding from before its enquiry."""
    return loss.what in FACT_FINDING and ending_of(loss).get('type') == 'initial-conference-held'


@intended
def decision_ends_chasing(loss):
    """Social care's decision ends another agency's chasing."""
    # An earlier task, with another id, may have been chasing this referral too.
    ending = ending_of(loss) or dict(loss.case.record.current_events[-1])
    return loss.what == 'chase-referral' and ending.get('by') in SOCIAL_CARE and ending['type'] in (
        'report-decided', 'judgement', 'signs-of-harm-decided', 'early-help-began')


@intended
def decision_is_not_referred_back(loss):
    """A referrer is not asked to refer social care's own judgement."""
    return loss.what in ('refer', 'refer-unborn-baby') and follows(loss, 'referral-sent') and any(
        (event.id, event.type) == (loss.task.started_by, 'judgement') and event.by in SOCIAL_CARE
        for event in loss.case.record.current_events)


@intended
def harm_is_not_a_need(loss):
    """A "no" about something else leaves the task about harm open, in place of those about a need."""
    return loss.what in FOR_A_NEED | {'refer'} and follows(loss, A_NO) and kept_open(loss, FOR_HARM)


@intended
def parents_denial_starts_nothing(loss):
    """A "no" from a parent or the public does not change someone else's report, so it starts no task for it."""
    return (loss.what in ('consider-need', 'decide-on-harm') and not ending_of(loss)
            and loss.task.started_by == loss.case.record.current_events[-1].id
            and re.match(f'{A_NO}.* reporter=(parent|public)', loss.case.moves[-1]) is not None
            and bool({'refer', 'update-social-worker'} & loss.case.view.steps))


@intended
def emergency_continues(loss):
    """A "no" about something else does not end an emergency, so the work that follows it still waits."""
    return follows(loss, A_NO) and kept_open(loss, {'call-999'}) and not ending_of(loss)


@intended
def lesser_task_ranks_lower(loss):
    """A lesser task stays open, but ranks below a response that the last release had ended."""
    is_lesser = loss.what in ('weigh-harm', 'decide-response', 'refer-young-carer', 'find-out', 'begin-early-help')
    is_still_today = loss.what in ('refer', 'refer-unborn-baby') and any(
        task.id == loss.task.id and task.urgency == 'today' for task in loss.case.view.tasks)
    return loss.how == 'less urgent' and (is_lesser or is_still_today) and kept_open(
        loss, FOR_HARM | {'call-999', 'decide-response'})


@intended
def closure_leaves_work_open(loss):
    """Work that a closure did not end takes the place of a first response to a need, or of deciding what follows."""
    return (loss.what in FOR_A_NEED | {'decide-next-step', 'find-out'} and follows(loss, 'case-closed|no-further')
            and not ending_of(loss) and any(STAGE_WORK.match(task.step) and task.id not in loss.old.ids
                                            for task in loss.case.view.tasks))


@intended
def case_stays_open(loss):
    """Closure does not end private fostering or police protection, so an open case's task replaces a closed one's."""
    instead = {'refer': 'update-social-worker', 'tell-lead': 'update-social-worker', 'make-safe': 'check-note',
               'call-social-care': 'update-social-worker', 'manager-review': 'finish-closing',
               'note-reviewed': 'check-note', 'weigh-harm': 'update-social-worker',
               'early-help-visit': 'private-fostering-visit'}
    steps = loss.case.view.steps
    return (follows(loss, 'private-fostering-notified|taken-into-police-protection')
            and not ending_of(loss) and 'finish-closing' in steps
            and (instead.get(loss.what) in steps or loss.what == 'tell-lead' and 'refer' in steps))


@intended
def plan_moves_with_child(loss):
    """A closure that could not take effect leaves a reported protection plan, so a move gets that plan's handover."""
    return loss.what == 'take-over' and follows(loss, 'case-closed') and kept_open(loss, {'handover-in'})


@intended
def old_closure_screens_lesser_signs(loss):
    """A closure from before 1.5 ends the lesser signs made at referral, and `ended_undone` lists them."""
    screened = {item.ended_by for item in loss.case.result.checklist if item.state == 'not-needed'
                and item.id.startswith(('decide-on-harm', 'check-note')) and item.id in loss.old.ids}
    closures = {event.id for event in loss.case.record.current_events if event.id in screened
                and event.type in CLOSURES and 'approval-offered' not in event}
    return bool(closures) and (loss.task is None or loss.task.started_by in closures
                               or ending_of(loss).get('id') in closures
                               or loss.what == 'manager-review' and not {'decide-on-harm', 'check-note',
                                                                         'strategy-discussion'} & loss.case.view.steps)


@intended
def routine_notes_are_no_pattern(loss):
    """A routine note does not count towards a pattern."""
    return loss.what == 'review-pattern/repeated-concerns' and follows(loss, f'note text={NOTES[-1]}')


@intended
def living_child_has_no_death_notice(loss):
    """The council's awareness of an incident starts a death notification only once a death is recorded."""
    return (loss.what in ('notify-looked-after-death', 'notify-care-leaver-death')
            and not follows(loss, r'child-death-known|.*child-died(?!=)'))


@intended
def serious_harm_is_always_referred(loss):
    """Nobody is asked to rule out harm after a death or serious harm. The referral is still due."""
    return (loss.what == 'weigh-harm' and follows(loss, 'child-death-known|.*child-(died|seriously-harmed)')
            and any(task.step == 'refer' and task.started_by == loss.task.started_by for task in loss.case.view.tasks))


@intended
def treatment_for_another_sign(loss):
    """Treatment for a later sign does not answer an emergency, so what follows that emergency still waits."""
    return (follows(loss, '(facts|observed) .*seen-at-hospital') and 'call-999' in loss.case.view.steps
            and not ending_of(loss) and (loss.what == 'warning' or kept_open(loss, {'call-999'})))


@intended
def note_is_not_read_again(loss):
    """Treatment for something else does not make a note's check more urgent. It stays for today."""
    return (loss.what == 'check-note' and follows(loss, '.*(seen-by-childrens-doctor|seen-at-hospital)')
            and any((task.id, task.urgency) == (loss.task.id, 'today') for task in loss.case.view.tasks))


@intended
def babys_plan_comes_first(loss):
    """The decision on a referral keeps its date, but ranks below a baby's safety plan that was missing."""
    return ((loss.what, loss.how) == ('referral-decision', 'less urgent') and kept_open(loss, {'plan-for-baby'})
            and any((task.id, task.due) == (loss.task.id, loss.task.due) for task in loss.case.view.tasks))


@intended
def contact_is_one_decision(loss):
    """Unless a need was reported earlier, the decision on the contact is also the decision on how to respond."""
    return loss.what == 'decide-response' and (ending_of(loss) or {}).get('type') == 'contact-received'


@intended
def circumstance_alone_can_wait(loss):
    """Home education or kinship care alone needs no check for danger that day."""
    return (loss.what, loss.how) == ('find-out', 'less urgent') and follows(loss, '.*(home-educated|kinship-care)')


@intended
def late_assessment_is_not_restarted(loss):
    """An assessment that a closure did not end stays overdue, so there is no new one to prepare."""
    return ((loss.what, loss.event) == ('assessment/prepare', 'assessment-started')
            and kept_open(loss, {'assessment/overrun'}))


@intended
def another_report_leads(loss):
    """A referral ranks below another that is for now. Today's strategy discussion follows making the child safe."""
    leader = {'refer': 'refer', 'strategy-discussion': 'make-safe'}.get(loss.what)
    return (loss.how == 'less urgent'
            and any(task.id == loss.task.id and (task.step == 'refer' or task.urgency == 'today')
                    for task in loss.case.view.tasks)
            and any((task.step, task.urgency) == (leader, 'now') for task in loss.case.view.tasks))


@intended
def manager_answers_named_note(loss):
    """A manager's refusal of a referral answers the note that it names. The emergency stays open."""
    ending = ending_of(loss)
    return (loss.what in ('check-note', 'listen-and-treat') and ending.get('type') == 'no-further-action'
            and 'approved-by' in ending and loss.task.started_by in ending.get('covers', ())
            and {'call-999', 'challenge-decision'} <= loss.case.view.steps)

# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a child's case can have two of. The histories are invented, and the judgements are model-labelled."""
import functools

from pair import FOR_SECOND, IN_TURN, NOT_SECOND, ONE_AFTER_ANOTHER, Answer, Entry, Pair, Tick, entry

pair = functools.partial(Pair, 'concern')

SOCIAL_CARE = [entry('facts', record_keeper='social-worker', age=13)]
SCHOOL = [entry('facts', record_keeper='safeguarding-lead', age=13)]
ASSESSING = [entry('facts', record_keeper='social-worker', age=13, neglect=True), 'referral-received',
             'referral-decided', 'child-seen']
ASSESSED = [*ASSESSING, 'assessment-completed']
IN_NEED = [*ASSESSED, 'child-in-need-plan-began']

SIGN = [Entry('facts', {'$1': True})]
NAMED = {'covers': ['$ID']}
APPROVED = {'approved_by': 'team manager', 'reason': 'Agreed'}
JUDGED = {'duty': 'section-17', 'by': 'social worker', 'reason': 'Explained'}
LESSER_SIGNS = ['neglect'], ['domestic-abuse']
HARMS = ['sexual-abuse'], ['non-accidental-injury']
ABUSES = ['abuse'], ['sexual-abuse']

NO_HARM = Answer('a decision that names it', entry('report-decided', **NAMED, outcome='no-harm', **APPROVED))
NO_HARM_BY_SOCIAL_CARE = Answer(
    'a decision that names it', entry('report-decided', **NAMED, outcome='no-harm', by='social worker', **APPROVED))
DISCUSSION = Answer('a discussion that names it', entry('strategy-discussion', **NAMED))
NO_TO_SIGN = Answer('a "no" to its sign', Entry('facts', {'$1': False}))
NAMED_DECISIONS = [
    NO_HARM,
    Answer('the same, lifting its warning',
           entry('report-decided', **NAMED, outcome='no-harm', warning_lifted=True, **APPROVED)),
    Answer('a judgement that names it', entry('judgement', **NAMED, **JUDGED, approved_by='team manager'))]
DECISIONS = [
    *NAMED_DECISIONS,
    Answer('a judgement that names nothing', entry('judgement', **JUDGED)),
    Answer('a review that names it', entry('child-in-need-review-held', **NAMED, **APPROVED)),
    Answer('a review that names nothing', 'child-in-need-review-held'),
    Answer('a closure that names it', entry('case-closed', **NAMED, **APPROVED)),
    DISCUSSION,
    Answer('a discussion that names it, with no enquiry',
           entry('strategy-discussion', **NAMED, enquiry=False, warning_lifted=True)),
    Answer('a discussion that names nothing', 'strategy-discussion',
           both='a meeting that names nothing considers everything that is known'),
    Answer('no discussion is needed', entry('signs-of-harm-decided', by='social worker'),
           both='the event is about all the signs')]
REFUSALS = [
    Answer('a refusal that names it', entry('no-further-action', **NAMED, **APPROVED)),
    Answer('a refusal that names nothing', 'no-further-action',
           both='it is the answer about the child, and can be challenged'),
    NO_HARM_BY_SOCIAL_CARE]


def list_reports():
    yield pair('lesser signs', IN_NEED, SIGN, [*DECISIONS, Answer('a tick', Tick('decide-on-harm'))],
               (['domestic-abuse'], ['self-harm']))
    yield pair('reports of harm', IN_NEED, SIGN, [
        *DECISIONS,
        Answer('a tick for the medical', Tick('medical-assessment'), both='the two share one item'),
        Answer('a judgement on its sign', entry('judgement', signs=['$1'], **JUDGED, approved_by='team manager')),
        Answer('a doctor sees the child', entry('facts', seen_by_childrens_doctor=True),
               both='one examination can cover both')], HARMS)
    yield pair('notes', IN_NEED, [entry('note', text='$1')], [
        *DECISIONS,
        Answer('a tick', Tick('check-note')),
        Answer('a review of the note', Entry('note-reviewed', {'note': '$ID', '$2': 'rejected'})),
        Answer('confirming the note', Entry('note-reviewed', {'note': '$ID', '$2': 'confirmed'}))],
        (['She has an unexplained bruise on her arm.', 'unexplained-injury'],
         ['She said that her uncle touched her.', 'sexual-abuse']))
    yield pair("a school's reports", SCHOOL, SIGN, [
        Answer('a referral', 'referral-sent', both='a referral passes on all that is known'),
        Answer('a judgement that names it', entry('judgement', **NAMED, **JUDGED)),
        NO_TO_SIGN,
        Answer('a "no" to significant harm', entry('facts', likely_significant_harm=False, significant_harm=False),
               both='the question is about the child'),
        DISCUSSION,
        Answer('closure', 'case-closed')], LESSER_SIGNS)
    yield pair('siblings', IN_NEED, [entry('facts', sibling_harmed=True)], NAMED_DECISIONS)
    yield pair('referrals that outlast a case', IN_NEED, SIGN, [NO_HARM, DISCUSSION],
               (['modern-slavery'], ['radicalisation']))
    yield pair('harmful practices', SCHOOL, SIGN, [NO_TO_SIGN, NO_HARM_BY_SOCIAL_CARE],
               (['fgm-found'], ['forced-marriage']))


def list_referrals():
    early_help = Answer('early help that names it', entry('early-help-began', **NAMED, **APPROVED))
    accepted = Answer('acceptance', 'referral-decided', both='social care then assesses the case as a whole')
    yield pair('referrals received', SOCIAL_CARE, [*SIGN, 'referral-received'], [
        *REFUSALS, accepted, early_help,
        Answer('an assessment that names it', 'referral-decided', 'child-seen', entry('assessment-completed', **NAMED),
               both='a child has one assessment')], LESSER_SIGNS)
    yield pair('contacts', SOCIAL_CARE, [*SIGN, 'contact-received'], [
        *REFUSALS, early_help,
        Answer('it becomes a referral', 'referral-received', both='the referral takes in all that is known')],
        LESSER_SIGNS)
    yield pair('referrals sent', SCHOOL, [*SIGN, 'referral-sent'],
               [*REFUSALS, accepted, Answer('chasing', 'referral-chased')], ABUSES)
    yield pair('challenges', SCHOOL, [*SIGN, 'referral-sent', 'no-further-action', 'decision-challenged'], [
        *REFUSALS, accepted, Answer('it is withdrawn', Tick('challenge-result'), both='the two share one item')],
        ABUSES)
    for name, words in (('different services', (['housing'], ['mental-health'])),
                        ('two other services', (['other'], ['other']))):
        yield pair(f'referrals to {name}', IN_NEED, [entry('onward-referral-sent', service='$1')], [
            Answer('acceptance', entry('onward-referral-decided', service='$1', taken_on=True)),
            Answer('a refusal', entry('onward-referral-decided', service='$1', taken_on=False)),
            Answer('a tick', Tick('chase-service'))], words)


def list_enquiries():
    enquiry = [*SIGN, entry('strategy-discussion', **NAMED, enquiry=True), 'child-seen']
    outcome = functools.partial(entry, 'section-47-enquiry-completed')
    named_no = Answer('a "no" that names it', outcome(**NAMED, conference=False))
    tasks = 'section-47|enquiry|initial-conference'
    yield pair('enquiries', ASSESSING, enquiry, [
        named_no,
        Answer('a "yes" that names it', outcome(**NAMED, conference=True)),
        Answer('a "no" that names nothing', outcome(conference=False),
               both='a further discussion is usually part of one enquiry'),
        Answer('no conference is needed', 'conference-not-required', both='a child has one conference')],
        HARMS, tasks=tasks)
    for name, fields, both in (('"yes"', {'conference': True}, None),
                               ('no answer', {}, 'it is the only answer about a conference')):
        yield pair(f'an enquiry that ended with {name}, and another', ASSESSING, [*enquiry, outcome(**fields)],
                   [named_no, Answer('a "no" that names nothing', outcome(conference=False), both=both)],
                   HARMS, second=enquiry, orders=[FOR_SECOND], tasks='initial-conference')
    yield pair('an enquiry, and a report that needs none', ASSESSING, enquiry, [
        Answer('a discussion with no enquiry', entry('strategy-discussion', **NAMED, enquiry=False)),
        Answer('a refusal that names it', 'referral-received', entry('no-further-action', **NAMED, **APPROVED))],
        HARMS, second=SIGN, orders=[FOR_SECOND], tasks=tasks)


def list_emergencies():
    hospital, returned = entry('facts', seen_at_hospital=True), ['went-missing', 'child-found-or-returned']
    for keeper, base in ('social care', IN_NEED), ('a school', SCHOOL):
        yield pair(f'allegations at {keeper}', base, ['allegation-known'], [
            Answer('the officer is told', 'designated-officer-informed', both='one call can report both'),
            NO_HARM_BY_SOCIAL_CARE])
        yield pair(f'overdoses at {keeper}', base, [entry('facts', overdose=True)], [
            Answer('a hospital visit', hospital, both='a hospital treats the child as she is'),
            Answer('a tick', Tick('call-999'))])
        yield pair(f'an overdose and other danger at {keeper}', base, SIGN, [Answer('a hospital visit', hospital)],
                   (['overdose'], ['immediate-danger']), orders=NOT_SECOND)
        yield pair(f'other danger and an overdose at {keeper}', base, SIGN, [
            Answer('the danger ends', 'immediate-danger-ended'),
            Answer('a "no" to danger', entry('facts', immediate_danger=False))],
            (['immediate-danger'], ['overdose']), orders=NOT_SECOND)
        yield pair(f'a return and a new absence at {keeper}', base, returned, [
            Answer('the interview', 'return-home-interview-held'),
            Answer('it is declined', 'return-home-interview-declined')], second=['went-missing'], orders=NOT_SECOND)
    yield pair('missing episodes', IN_NEED, returned, [
        Answer('the interview', 'return-home-interview-held', both='one interview can cover two episodes'),
        Answer('it is declined', 'return-home-interview-declined', both='the child declines any interview')],
        tasks='return-home')


def list_plans_and_placements():
    endings = {'early-help-began': 'early-help-ended',
               'child-in-need-plan-began': 'child-in-need-plan-ended',
               'initial-conference-held': 'child-protection-plan-ended',
               'became-looked-after': 'ceased-to-be-looked-after',
               'private-fostering-notified': 'private-fostering-ended',
               'short-breaks-began': 'short-breaks-ended',
               'taken-into-police-protection': 'police-protection-ended',
               'emergency-protection-order-made': 'emergency-protection-order-ended'}
    for start, end in endings.items():
        ending = entry(end, **APPROVED) if end.endswith('plan-ended') else end
        yield pair(f'{start} twice', ASSESSED, [start], [Answer('its ending', ending)], orders=ONE_AFTER_ANOTHER)
    for first, second in (('early-help-began', 'child-in-need-plan-began'),
                          ('private-fostering-notified', 'child-in-need-plan-began'),
                          ('initial-conference-held', 'became-looked-after'),
                          ('private-fostering-notified', 'initial-conference-held'),
                          ('taken-into-police-protection', 'emergency-protection-order-made'),
                          ('emergency-protection-order-made', 'became-looked-after')):
        yield pair(f'{first} and {second}', ASSESSED, [first], [Answer('its ending', endings[first])],
                   second=[second], orders=NOT_SECOND)
    for first, second, step in (('initial-conference-held', 'became-looked-after', 'looked-after-review-held'),
                                ('initial-conference-held', 'became-looked-after', 'ceased-to-be-looked-after'),
                                ('became-looked-after', 'initial-conference-held', 'review-conference-held'),
                                ('private-fostering-notified', 'child-in-need-plan-began', 'child-seen')):
        yield pair(f'{first} and {second}', ASSESSED, [first], [Answer(step, step)], second=[second],
                   orders=[FOR_SECOND])
    yield pair('placements', [*ASSESSED, 'became-looked-after', 'looked-after-child-visited'],
               [entry('placement-made', placement_type='temporary-carer')],
               [Answer('a visit', 'looked-after-child-visited'), Answer('the plan', Tick('placement-plan')),
                Answer('approval', Tick('temporary-approval'))],
               orders=[IN_TURN], tasks='placement-plan|temporary-approval|looked-after-first-visit')


PAIRS = [*list_reports(), *list_referrals(), *list_enquiries(), *list_emergencies(), *list_plans_and_placements()]

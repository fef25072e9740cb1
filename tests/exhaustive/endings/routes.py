# SPDX-License-Identifier: LGPL-2.1-or-later
"""The histories that the search for endings starts from. Add a route for any step that these do not reach.

A route is a list of entries, and then what to do next. With None, it stops. With a dict, it keeps doing the first open
task, and the dict gives the entries that people choose in place of a task's own. Every point on a route is tried.
A process needs no route, because each one in the packs is followed from `opened`.
"""
TODAY = ('durham', '2026-02-02')
# Each area and date that has its own steps.
PLACES = [TODAY, ('stockport', '2019-10-07'), ('cheshire-west-and-chester', '2019-10-07'), ('salford', '2022-10-03'),
          ('stockport', '2018-02-05'), ('stockport', '2011-02-07')]

ABUSE = 'abuse-or-neglect-known-or-suspected'
HARM = f'authority-aware; facts child-seriously-harmed {ABUSE} in-area concern-about-working-together'
DEATH = f'authority-aware; facts child-died looked-after {ABUSE} in-area'
MET = f'{HARM}; partners-aware; notification-sent; rapid-review-convened'
LOCAL = f'{MET}; local-review-decided; rapid-review-sent'
LEARNING = f'{MET}; learning-review-decided; rapid-review-sent'
NO_REVIEW = f'{MET}; no-review-decided; rapid-review-sent'
# An entry that ends with a question mark is left out where the area does not have it.
EARLY_ACTIONS = 'action-plan-agreed; actions-completed; action-plan-moderated?'
NO_HARM = 'facts child-died=no child-seriously-harmed=no'
INCIDENTS = [
    (DEATH, {}),
    (HARM, {'partners-decision': 'no-review-decided', 'serious-case-review-decided': 'no-review-decided'}),
    (LEARNING, {}),
    (LOCAL, {'local-review-published': 'publication-withheld'}),
    (f'{LOCAL}; local-review-commissioned; {EARLY_ACTIONS}', {}),
    (f'{LEARNING}; learning-review-commissioned; {EARLY_ACTIONS}', {}),
    (f'{LOCAL}; publication-withheld', {}),
    (f'{LOCAL}; local-review-commissioned; review-written', None),
    (f'{NO_HARM}; learning-review-decided', None),
    (f'{NO_HARM}; local-review-decided', None),
    (f'{NO_REVIEW}; panel-answered outcome=disagrees; local-review-decided', None),
    (f'{NO_REVIEW}; panel-answered outcome=more-information', None),
    (f'{LOCAL}; local-review-commissioned; information-requested; action-agreed; put-on-hold', None),
    (f'{LOCAL}; facts child-died happened-again', None),
    (f'{NO_REVIEW}; facts child=B child-seriously-harmed', None),
]

DISPUTE_KINDS = ('between-practitioners', 'between-partners', 'allegation-against-staff', 'whether-to-notify',
                 'conference-decision', 'reviewing-officer-challenge')
DISPUTES = [(f'raised kind={kind} by=school parties', instead)
            for instead in ({}, {'outcome': 'escalated'}) for kind in DISPUTE_KINDS]
DISPUTES += [('raised kind=between-practitioners by=school parties; at-risk; action-agreed; resolved; reopened', {})]

COUNCIL, SCHOOL = 'facts record-keeper=social-worker age=9', 'facts record-keeper=safeguarding-lead age=9'
ENQUIRY = 'referral-received; referral-decided; strategy-discussion; child-seen'
CONFERENCE = f'{COUNCIL} abuse; {ENQUIRY}; section-47-enquiry-completed conference=yes'
PLAN = f'{CONFERENCE}; initial-conference-held plan=yes'
SECOND_ENQUIRY = 'facts unexplained-injury; strategy-discussion; child-seen'
NEED = f'{COUNCIL} significant-welfare-concern; referral-received; referral-decided; child-seen'
SCHOOL_NEED = f'{SCHOOL} neglect; referral-sent; referral-decided; assessment-completed; child-in-need-plan-began'
SCHOOL_PLAN = f'{SCHOOL} abuse; referral-sent; referral-decided; strategy-discussion; initial-conference-held plan=yes'
CONCERNS = [(entries, None) for entries in (
    f'{PLAN}; core-group-held; review-conference-held; child-protection-plan-ended',
    f'{CONFERENCE}; {SECOND_ENQUIRY}',
    f'{PLAN}; {SECOND_ENQUIRY}',
    f'{NEED}; assessment-completed; child-in-need-plan-began; {SECOND_ENQUIRY}',
    f'{NEED}; {SECOND_ENQUIRY}',
    f'{COUNCIL} abuse; {ENQUIRY}; {SECOND_ENQUIRY}; section-47-enquiry-completed conference=no',
    f'{COUNCIL} neglect; contact-received; early-help-began',
    f'{COUNCIL} abuse; taken-into-police-protection; emergency-protection-order-made',
    f'{COUNCIL}; became-looked-after; placement-made; looked-after-child-visited; looked-after-review-held; '
    'went-missing; child-found-or-returned',
    f'{COUNCIL}; private-fostering-notified; private-fostering-visited',
    f'{COUNCIL}; short-breaks-began; looked-after-review-held; looked-after-child-visited',
    'facts record-keeper=social-worker age=17; became-care-leaver full-duties=yes; left-without-worker',
    f'{COUNCIL}; became-looked-after; left-without-worker',
    f'{COUNCIL}; child-protection-plan-began; left-without-worker',
    f'{SCHOOL} abuse; referral-sent; no-further-action; decision-challenged',
    f'{SCHOOL_NEED}; first-day-absent',
    f'{COUNCIL} looked-after',
    f'{COUNCIL} child-protection-plan',
    f'{COUNCIL}; became-looked-after placement-type=foster-care',
)]
# The duty to offer a family group decision-making meeting began on 15 July 2026.
AUTUMN = ('durham', '2026-09-07')
AUTUMN_CONCERNS = [(f'{COUNCIL}; child-in-need-plan-began; legal-status-changed legal-status=pre-proceedings', None)]

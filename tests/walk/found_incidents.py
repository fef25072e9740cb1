# SPDX-License-Identifier: LGPL-2.1-or-later
"""Short histories of incidents that once broke an invariant."""
from history import Setting

KENT, SALFORD, RUTLAND = Setting('kent'), Setting('salford'), Setting('rutland')
CHESHIRE, STOCKPORT = Setting('cheshire-west-and-chester'), Setting('stockport')
ADOPTED = Setting('rutland', overlay='adopted.yaml')
FOUND = {
    'steps are in order of time': [
        (ADOPTED, 'incident', 'authority-aware 2027-01-06, publication-withheld 2027-01-23 reason=Agreed, '
         'notification-sent 2027-01-24')],
    'nothing that is done is still asked for': [
        (KENT, 'incident', 'authority-aware 2027-02-13 time=12:00, notification-sent 2027-02-13 time=09:15')],
    'entry order does not matter': [
        (KENT, 'incident', 'authority-aware 2026-10-04, rapid-review-sent 2026-10-30, no-review-decided 2026-11-30, '
         'local-review-decided 2026-12-04, local-review-published 2026-12-06, '
         'step-done 2026-12-17 step=tell-panel@w4')],
    'a process can reach its end': [
        (CHESHIRE, 'incident', 'authority-aware 2026-11-06, imported 2026-11-15 stage=publication, '
         'case-review-form-submitted 2026-11-19, notification-sent 2026-12-18, no-review-decided 2026-12-18'),
        (KENT, 'incident', 'authority-aware 2026-12-28, rapid-review-sent 2027-02-09'),
        (KENT, 'incident', 'authority-aware 2026-12-28, imported 2026-12-30 stage=with-the-panel, '
         'notification-sent 2027-01-13, step-reopened 2027-01-25 step=rapid-review'),
        (KENT, 'incident', 'authority-aware 2027-01-19, facts 2027-01-26 immediate-danger=yes')],
    'an offered step is not a breach': [
        (STOCKPORT, 'incident', 'authority-aware 2019-12-01, imported 2019-12-10 stage=learning-and-actions, '
         'partners-aware 2020-01-02'),
        (STOCKPORT, 'incident', 'authority-aware 2020-01-26, facts 2020-04-16 child-died=yes looked-after=yes, '
         'action-plan-signed-off 2020-04-28'),
        (RUTLAND, 'incident', 'authority-aware 2026-10-11, review-closed 2026-12-28, no-review-decided 2027-01-04, '
         'publication-withheld 2027-01-04 reason=Agreed'),
        (CHESHIRE, 'incident', 'rapid-review-sent 2026-12-03, review-closed 2026-12-04, facts 2026-12-05 '
         'child-seriously-harmed=yes abuse-or-neglect-known-or-suspected=yes in-area=yes'),
        (SALFORD, 'incident', 'authority-aware 2020-01-03, notification-sent 2020-01-07, panel-answered 2020-01-11'),
        (SALFORD, 'incident', 'authority-aware 2022-08-15, partners-aware 2022-09-01, '
         'learning-review-commissioned 2022-09-06')],
    'a deadline does not move with the date': [
        (RUTLAND, 'incident', 'authority-aware 2026-12-06, local-review-commissioned 2027-02-06, '
         'publication-planned 2027-02-15 date=2027-02-26')],
    'what the headline asks for is a next step': [
        (STOCKPORT, 'incident', 'authority-aware 2019-12-01, imported 2019-12-10 stage=learning-and-actions, '
         'partners-aware 2020-01-02'),
        (KENT, 'incident', 'authority-aware 2026-10-14, imported 2026-10-25 stage=learning-review, '
         'learning-review-completed 2026-10-29, action-agreed 2026-12-11 action=A1 what=Training, '
         'review-undertaken 2026-12-20, action-completed 2026-12-21 action=A1'),
        (RUTLAND, 'incident', 'authority-aware 2026-11-12, facts 2026-11-12 child-seriously-harmed=yes in-area=yes '
         'abuse-or-neglect-known-or-suspected=yes, review-closed 2026-11-27, notification-sent 2026-12-01, '
         'reopened 2026-12-02')],
    'a more serious fact never lowers the urgency': [
        (KENT, 'incident', 'authority-aware 2027-01-27, facts 2027-01-27 abuse-or-neglect-known-or-suspected=yes '
         'in-area=yes child-died=yes, criteria-not-met 2027-02-10')],
    'a calendar event is cancelled when it ends': [
        (KENT, 'incident', 'authority-aware 2026-01-25, facts 2026-01-29 in-area=no outside-england=no'),
        (KENT, 'incident', 'authority-aware 2027-01-31, facts 2027-02-01 child-died=yes looked-after=yes, '
         'facts 2027-02-06 looked-after=no')],
    'a late entry never lowers the response': [
        (KENT, 'incident', 'authority-aware 2027-01-20, facts 2027-02-14, notification-sent 2027-02-16, '
         'facts 2027-02-18 child-died=yes, rapid-review-sent 2027-02-18')],
    'an item ends for a reason': [
        (KENT, 'incident', 'authority-aware 2026-10-01, imported 2026-10-15 stage=with-the-panel, '
         'facts 2026-11-10 child-died=yes, facts 2026-12-02 child-died=no'),
        (ADOPTED, 'incident', 'authority-aware 2026-12-26, rapid-review-signed-off 2027-01-09, '
         'notification-sent 2027-02-01, rapid-review-sent 2027-02-01'),
        (STOCKPORT, 'incident', 'authority-aware 2026-11-03, notification-sent 2026-11-20, '
         'actions-completed 2026-12-06'),
        (KENT, 'incident', 'authority-aware 2027-01-15, no-review-decided 2027-01-26, rapid-review-sent 2027-01-31, '
         'local-review-decided 2027-02-13, local-review-published 2027-02-11'),
        (SALFORD, 'incident', 'authority-aware 2027-02-02, facts 2027-02-02 child-seriously-harmed=yes, '
         'notification-sent 2027-02-04, facts 2027-03-22 child=C child-died=yes, '
         'facts 2027-04-09 child-seriously-harmed=no'),
        (CHESHIRE, 'incident', 'authority-aware 2026-11-16, notification-sent 2026-11-26, '
         'rapid-review-sent 2026-11-23'),
        (STOCKPORT, 'incident', 'authority-aware 2020-02-03, notification-sent 2020-02-10, '
         'rapid-review-sent 2020-02-08'),
        (SALFORD, 'incident', 'authority-aware 2027-01-08, learning-review-commissioned 2027-02-01, '
         'action-plan-agreed 2027-01-31'),
        (KENT, 'incident', 'authority-aware 2027-01-31, facts 2027-02-01 child-died=yes looked-after=yes, '
         'facts 2027-02-06 looked-after=no'),
        (KENT, 'incident', 'authority-aware 2027-02-13 time=12:00, notification-sent 2027-02-13 time=09:15, '
         'notification-sent 2027-02-13 time=16:00'),
        (RUTLAND, 'incident', 'authority-aware 2026-10-11, review-closed 2026-12-28, local-review-decided 2026-12-31, '
         'publication-withheld 2027-01-04 reason=Agreed'),
        (STOCKPORT, 'incident', 'authority-aware 2027-01-03, rapid-review-sent 2027-01-31, review-closed 2027-02-02'),
        (SALFORD, 'incident', 'authority-aware 2022-06-08, imported 2022-06-10 stage=local-review, '
         'notification-sent 2022-06-16, rapid-review-sent 2022-06-30'),
        (ADOPTED, 'incident', 'authority-aware 2027-02-20, action-plan-agreed 2027-04-14, '
         'report-sent-before-publication 2027-04-14, local-review-decided 2027-05-02, '
         'local-review-published 2027-05-02'),
        (KENT, 'incident', 'authority-aware 2026-10-02, learning-review-completed 2026-11-30, '
         'no-review-decided 2026-12-04'),
        (KENT, 'incident', 'authority-aware 2026-12-04, learning-review-completed 2027-01-17, '
         'local-review-decided 2027-02-05'),
        (SALFORD, 'incident', 'facts 2027-01-30 child-died=yes looked-after=yes, notification-sent 2027-02-03, '
         'authority-aware 2027-02-06, secretary-of-state-and-ofsted-notified 2027-02-22')],
}

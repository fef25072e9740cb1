# SPDX-License-Identifier: LGPL-2.1-or-later
"""Short histories of disputes, processes and risks that once broke an invariant."""
from history import Setting

CHESHIRE, SALFORD, STOCKPORT = Setting('cheshire-west-and-chester'), Setting('salford'), Setting('stockport')
LIMITS, ADOPTED = Setting('rutland', overlay='limits.yaml'), Setting('rutland', overlay='adopted.yaml')
KENT = Setting('kent')
FOUND = {
    'an item ends for a reason': [
        (KENT, 'risk', 'raised 2026-12-28, reviewed 2026-12-25'),
        (ADOPTED, 'risk', 'raised 2027-01-10, closed 2027-01-11, reopened 2027-01-20, '
         'scored 2027-01-17 likelihood=5 impact=5'),
        (SALFORD, 'process', 'opened 2026-10-31 process=scrutiny, withdrawn 2026-10-27 reason=Agreed'),
        (CHESHIRE, 'process', 'opened 2019-11-30 process=board-agreement, agreement-signed 2019-11-27'),
        (CHESHIRE, 'process', 'opened 2019-10-16 process=audit, imported 2019-10-20 stage=actions, '
         'actions-completed 2019-10-24'),
        (SALFORD, 'process', 'opened 2022-07-18 process=review-of-practice, non-compliance-escalated 2022-07-18, '
         'passed-back 2022-07-20'),
        (STOCKPORT, 'process', 'opened 2027-02-04 process=action-plan, brief-cascaded 2027-02-14, '
         'recommendation-made 2027-02-15, action-completed 2027-02-16'),
        (LIMITS, 'dispute', 'raised 2027-01-26, escalated 2027-01-27, escalated 2027-01-29, '
         'escalated 2027-01-30 time=16:00, escalated 2027-01-30 time=09:15 to=mediation'),
        (ADOPTED, 'dispute', 'raised 2027-02-22 kind=between-partners, escalated 2027-02-21, decided 2027-02-19'),
        (KENT, 'dispute', 'raised 2026-11-02 kind=between-partners, escalated 2026-11-07 time=16:00, '
         'escalated 2026-11-07 to=model-partners-meet, responded 2026-11-07 time=12:00'),
        (ADOPTED, 'dispute', 'raised 2027-02-01, escalated 2027-02-02, resolved 2027-02-11, reopened 2027-02-12, '
         'escalated 2027-02-12')],
    'a calendar event is cancelled when it ends': [
        (ADOPTED, 'dispute', 'raised 2026-11-04, escalated 2026-11-04, escalated 2026-11-06')],
    'documents give the same due dates': [
        (STOCKPORT, 'dispute', 'at-risk 2026-10-15')],
    'recording a checklist item completes it': [
        (LIMITS, 'dispute', 'raised 2026-10-15, at-risk 2026-10-19')],
    'text has no ids or broken english': [
        (KENT, 'dispute', 'step-done 2026-11-12 step=between-the-partners-1'),
        (SALFORD, 'fund', 'received 2022-06-08 from=local-authority pence=3876330'),
        (Setting('leeds'), 'dispute', 'escalated 2026-12-11 to=model-delegated-partners, '
         'raised 2026-12-28 kind=conference-decision')],
}

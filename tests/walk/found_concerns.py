# SPDX-License-Identifier: LGPL-2.1-or-later
"""Concerns that once broke an invariant. test_found.py checks them."""
from history import Setting

RUTLAND, SALFORD, KENT = Setting('rutland'), Setting('salford'), Setting('kent')
FOUND = {
    'an item ends for a reason': [
        (RUTLAND, 'concern', 'facts 2026-12-31 young-carer=yes, imported 2026-11-06 stage=child-in-need-plan'),
        (RUTLAND, 'concern', 'taken-into-police-protection 2027-02-26, strategy-discussion 2027-02-22'),
        (KENT, 'concern', 'facts 2026-12-25 self-harm=yes, referral-received 2026-12-29, referral-decided 2026-12-28'),
        (RUTLAND, 'concern', 'private-fostering-notified 2026-10-23, private-fostering-visited 2026-10-21'),
        (RUTLAND, 'concern', 'referral-received 2027-01-02, became-looked-after 2026-12-30'),
        (RUTLAND, 'concern', 'strategy-discussion 2027-01-22, initial-conference-held 2027-01-20'),
        (RUTLAND, 'concern', 'facts 2027-02-06 nobody-to-care=yes, imported 2026-12-17 stage=child-in-need-plan'),
        (RUTLAND, 'concern', 'facts 2026-10-25 record-keeper=social-worker, early-help-began 2026-10-27, '
         'imported 2026-09-06 stage=assessment')],
    'a late entry never lowers the response': [
        (RUTLAND, 'concern', 'facts 2026-10-19 record-keeper=teacher, imported 2026-08-26 stage=child-protection-plan, '
         'strategy-discussion 2026-11-01')],
    'entry order does not matter': [
        (RUTLAND, 'concern', 'facts 2026-12-02 record-keeper=social-worker privately-fostered=yes, '
         'transferred-out 2026-12-11, referral-received 2026-12-12, transferred 2026-12-12 to=kent, '
         'initial-conference-held 2026-12-13')],
    'a concern closes and a new report opens it': [
        (RUTLAND, 'concern', 'facts 2026-11-03 online-grooming-or-images=yes'),
        (SALFORD, 'concern', 'referral-sent 2026-11-15, referral-received 2026-11-19, '
         'facts 2026-11-20 record-keeper=childminder nobody-to-care=yes')],
    'calling 999 is the headline': [
        (KENT, 'concern', 'judgement 2026-12-13 duty=immediate-protection by=police reason=Seen, '
         'facts 2026-12-13 neglect=yes, judgement 2026-12-14 duty=section-17 by=MASH reason=Seen')],
    'nothing that is done is still asked for': [
        (KENT, 'concern', 'facts 2026-12-16 record-keeper=teacher, home-changed 2026-12-21 lives=abroad, '
         'referral-received 2027-01-21')],
}

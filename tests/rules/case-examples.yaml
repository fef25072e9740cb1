# SPDX-License-Identifier: LGPL-2.1-or-later
# Histories that reach a rule, where ask_cases.py cannot work one out. It tries variations of each.
# COUNCIL and SCHOOL are the first entry of social care's record and of a school's.
steps:
  identify-private-foster-carer: [COUNCIL; child-in-need-plan-began; facts privately-fostered]
  tell-adult-social-care: [SCHOOL age=18 abuse]
  accommodate-unaccompanied-child: [COUNCIL significant-welfare-concern unaccompanied-asylum-seeker]
  review-suspects-contact: [COUNCIL suspect-released]
  assess-each-child: [COUNCIL harms-others]
  apply-for-order: [COUNCIL significant-harm access-refused]
  ask-about-education: [COUNCIL home-educated]
  consult-responsible-council: [COUNCIL lives-in-another-area significant-harm]
  plan-for-baby: [SCHOOL unborn-child abuse-or-neglect-known-or-suspected]
  plan-for-unborn-baby: [COUNCIL unborn-child; facts significant-harm]
  offer-help-again: [&declined SCHOOL help-refused immediate-danger=no signs-of-harm=no]
  refer-if-declined: [*declined]
  agree-help: [SCHOOL good-progress likely-significant-harm=no significant-harm=no immediate-danger=no]
  describe-concern: [SCHOOL; observed nothing-fits]
  low-judgement: [COUNCIL significant-harm; judgement by=teacher]
  conference-after-plan: [COUNCIL; child-protection-plan-began; strategy-discussion; child-protection-plan-ended]
  decide-after-discussion: [COUNCIL; strategy-discussion enquiry=no]
  review-conference: [COUNCIL; initial-conference-held; wait 80; review-conference-held]
  turned-eighteen: [COUNCIL date-of-birth=2007-03-20; became-looked-after; wait 30]
  private-fostering-visit-later: [COUNCIL; private-fostering-notified; private-fostering-visited; private-fostering-a-year-old]
  leaving-care-assessment: [COUNCIL date-of-birth=2009-07-01; became-looked-after placement-type=other; wait 15; looked-after-review-held; wait 200]
  approve-leaving:
    - >-
      COUNCIL date-of-birth=2009-07-01; became-looked-after placement-type=other; wait 15; looked-after-review-held; wait 200;
      tick leaving-care-assessment; ceased-to-be-looked-after
notices:
  conference-still-needed:
    - >-
      COUNCIL; strategy-discussion; section-47-enquiry-completed conference=yes; strategy-discussion;
      section-47-enquiry-completed conference=no
  history: [COUNCIL; referral-received; no-further-action; wait 30; referral-received]
  early-help-on-plan: [COUNCIL; child-protection-plan-began; early-help-began]
  assessment-beside-early-help: [COUNCIL; referral-received; early-help-began]
  harm-ruled-out: [SCHOOL neglect; facts significant-harm=no likely-significant-harm=no; case-closed]
  earlier-plan: [COUNCIL; child-protection-plan-began; wait 30; initial-conference-held plan=no]
  after-decision: [SCHOOL neglect; referral-sent; no-further-action]
  disagree: [facts reporter=teacher; referral-received; no-further-action]
  emergency-after-treatment: [COUNCIL overdose; facts seen-at-hospital unexplained-injury]
  medical-after-examination: [COUNCIL non-mobile-baby-with-bruise; facts seen-by-childrens-doctor sexual-abuse]
  first-review-repeated: [COUNCIL; became-looked-after; looked-after-first-review-held; wait 60; looked-after-first-review-held]
  extension-may-continue: [COUNCIL; emergency-protection-order-made; wait 5; emergency-protection-order-extended; wait 12]
  discharge: [SCHOOL non-accidental-injury seen-at-hospital; referral-sent; referral-decided]
  conference-report: [SCHOOL; strategy-discussion; section-47-enquiry-completed]
  conference-follows: [SCHOOL; strategy-discussion; section-47-enquiry-completed conference=yes]
  follow-up-challenge: [SCHOOL abuse; referral-sent; no-further-action; tick challenge-decision]
  return-not-recorded: [COUNCIL; went-missing; tick; tick; case-closed covers=e2 approved-by=manager reason=Agreed]
  keeper-ignored: [COUNCIL; referral-received; SCHOOL reporter=teacher]
  keeper-changed: [SCHOOL; COUNCIL reporter=teacher]
  harm-in-another-area: [COUNCIL; child-protection-plan-began; transferred-out; facts neglect]
  plans-not-recorded: [COUNCIL; became-looked-after; wait 25; looked-after-review-held]
  family-meeting-not-recorded: [COUNCIL; wait 560; child-in-need-plan-began; legal-status-changed legal-status=proceedings]
offers:
  decision-challenged: [SCHOOL abuse; referral-sent; no-further-action]
  other-area-told: [&moved COUNCIL; child-protection-plan-began; transferred-out]
  taken-over-elsewhere: [*moved]
  assessment-started: [COUNCIL; strategy-discussion enquiry=no]

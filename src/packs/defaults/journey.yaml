# SPDX-License-Identifier: LGPL-2.1-or-later
# The events of a child's journey. These apply to every edition, including pinned ones.

# `is` says what the event does: see SafeguardStep. People can type its `name`, or any name in `also`.
events:
  immediate-danger: {is: danger, name: Immediate danger, also: [immediate-risk]}
  immediate-danger-ended: {is: danger-ended, name: The immediate danger has ended, also: [immediate-risk-ended]}
  overdose: {is: overdose, name: An overdose, also: [poisoning]}
  seen-at-hospital: {is: danger-ended, name: A hospital has seen the child}

  abuse: {is: sign-of-harm, name: Signs of abuse}
  neglect: {is: sign-of-harm, name: Signs of neglect}
  domestic-abuse: {is: sign-of-harm, name: Domestic abuse, also: [domestic-violence]}
  child-told:
    is: sign-of-harm
    name: Disclosure by the child
    also: [disclosure, child-disclosed, what-the-child-told]
  sexual-abuse: {is: sign-of-harm, name: Signs of sexual abuse, also: [csa]}
  non-mobile-baby-with-bruise:
    is: sign-of-harm
    name: Bruising on a non-mobile baby
    also: [bruised-baby, a-bruise-on-a-baby-who-does-not-move-about-yet]
  non-accidental-injury:
    is: sign-of-harm
    name: An injury that may be non-accidental
    also: [nai, an-injury-that-somebody-may-have-caused]
  hurt-in-domestic-abuse: {is: sign-of-harm, name: The child was hurt in domestic abuse}
  high-risk-domestic-abuse:
    is: sign-of-harm
    name: "Domestic abuse involving strangulation, a weapon or pregnancy"
    also: [strangulation, "strangling,-a-weapon-or-pregnancy-in-domestic-abuse"]
  exploitation: {is: sign-of-harm, name: Signs of exploitation}
  child-sexual-exploitation: {is: sign-of-harm, name: Signs of sexual exploitation, also: [cse, grooming]}
  criminal-exploitation: {is: sign-of-harm, name: Signs of criminal exploitation, also: [cce, county-lines]}
  modern-slavery: {is: sign-of-harm, name: Signs of trafficking, also: [trafficking]}
  harmful-practice:
    is: sign-of-harm
    name: "Female genital mutilation, forced marriage or honour-based abuse"
    also: [fgm, female-genital-mutilation, forced-marriage, honour-based-abuse,
           "genital-mutilation,-forced-marriage-or-abuse-in-the-name-of-honour"]
  fgm-found: {is: sign-of-harm, name: Genital mutilation was found}
  radicalisation: {is: sign-of-harm, name: Signs of radicalisation, also: [extremism]}
  harm-of-long-ago:
    is: sign-of-harm
    name: Non-recent abuse
    also: [historic-abuse, non-recent-abuse, abuse-of-long-ago]
  went-missing:
    is: sign-of-harm
    name: The child went missing
    also: [goes-missing, missing-from-care, missing-from-home]
  child-found-or-returned:
    is: other
    name: The child was found or came back
    also: [child-back, child-found, child-returned, came-back, returned-home, found-by-police, found-safe,
           returned-from-missing, returned-from-missing-episode, back-home]
  return-home-interview-held:
    is: other
    name: Return home interview
    also: [rhi, rhi-completed, return-interview, independent-return-interview]
  seen-by-childrens-doctor: {is: other, name: Seen by a paediatrician, also: [seen-by-a-children's-doctor]}
  child-seen: {is: other, name: Child seen, also: [seen-child]}  # This does not end danger, as `seen-at-hospital` does.
  self-harm: {is: sign-of-harm, name: Self-harm}
  suicidal: {is: sign-of-harm, name: Talk of suicide, also: [talk-of-suicide]}
  unexplained-injury: {is: sign-of-harm, name: An unexplained injury, also: [bruise]}
  signs-of-harm: {is: sign-of-harm, name: Signs of harm}
  signs-of-harm-decided:
    is: signs-decided
    name: Decision on the signs of harm
    also: [sign-of-harm-decided, decision-on-harm]

  taken-into-police-protection:
    is: police-protection
    name: Police protection
    also: [police-protection-began, in-police-protection, police-powers, police-powers-of-protection, removed-by-police,
           section-46, ppo, pp]
  police-protection-ended:
    is: police-protection-ended
    name: Police protection ended
    also: [released-from-police-protection]
  emergency-protection-order-made:
    is: protection-order
    name: Emergency protection order
    also: [epo, epo-made, epo-granted, emergency-protection-order-granted, section-44]
  emergency-protection-order-extended:
    is: protection-order-extended
    name: Emergency protection order extended
    also: [epo-extended]
  emergency-protection-order-ended:
    is: protection-order-ended
    name: Emergency protection order ended
    also: [epo-ended, epo-discharged, epo-expired, emergency-protection-order-discharged]

  contact-received: {is: contact, name: Contact, also: [contact, rang-the-front-door]}
  early-help-began:
    is: early-help
    name: Early help began
    also: [early-help, taf, tac, team-around-the-family, team-around-the-child]
  early-help-ended: {is: early-help-ended, name: Early help ended}

  referral-received: {is: referral, name: Referral, also: [referral, re-referral]}
  referral-decided:
    is: decision
    name: Decision on the referral
    also: [decision, referral-accepted, threshold-decision]
  no-further-action: {is: no-further-action, name: No further action, also: [nfa, referral-not-accepted]}
  assessment-started: {is: assessment-started, name: The assessment began, also: [assessment-began, reassessment]}
  assessment-completed:
    is: assessment-completed
    name: Assessment
    also: [assessment, assessment-authorised, single-assessment, cafa, c-and-f, c-and-f-completed,
           child-and-family-assessment, social-work-assessment]
  child-in-need-plan-began:
    is: need-plan
    name: Child in need plan
    also: [child-in-need-plan, cin-plan, section-17-plan]
  child-in-need-plan-ended: {is: need-plan-ended, name: The child in need plan ended, also: [cin-plan-ended]}

  significant-harm-suspected: {is: harm-suspected, name: Significant harm suspected, also: [harm-suspected]}
  strategy-discussion: {is: enquiry, name: Strategy discussion, also: [strategy-meeting, strategy]}
  section-47-enquiry-started:
    is: enquiry
    name: The section 47 enquiry began
    also: [section-47-enquiry, s47, section-47-enquiry-began, section-47-began]
  section-47-enquiry-completed:
    is: enquiry-completed
    name: Section 47 enquiry
    also: [section-47-enquiry-ended, section-47-completed, section-47-ended]
  conference-not-required:
    is: conference-not-required
    name: No conference is required
    also: [icpc-not-required, no-conference]
  conference-held:
    is: some-conference
    name: Child protection conference
    also: [conference, case-conference, cp-conference]
  initial-conference-held:
    is: conference
    name: Initial child protection conference
    also: [icpc, icpcc, initial-conference, initial-child-protection-conference, transfer-in-conference]
  no-child-protection-plan: {is: no-plan, name: The conference made no plan, also: [no-plan, plan-not-needed]}
  child-protection-plan-began:
    is: plan
    name: Child protection plan
    also: [child-protection-plan, cp-plan, plan-began]
  core-group-held: {is: core-group, name: Core group, also: [core-group, cg, first-core-group]}
  review-conference-held:
    is: plan-review
    name: Review conference
    also: [rcpc, review-conference, review-child-protection-conference]
  first-review-conference-held: {is: plan-review, name: First review conference}
  child-protection-plan-ended:
    is: plan-ended
    name: The child protection plan ended
    also: [cp-plan-ended, plan-ended]

  became-looked-after:
    is: care
    name: Became looked after
    also: [looked-after, came-into-care, became-a-child-in-care, accommodated, section-20, lac, cla, taken-into-care]
  care-order-made:
    is: care-order
    name: Care order
    also: [interim-care-order, interim-care-order-made, care-order-granted, ico]
  placement-made: {is: placement, name: Placement, also: [placement, placed]}
  lasting-placement-a-year-old:
    is: lasting-placement
    name: A placement intended to last until age 18 has lasted a year
    also: [lasting-placement, the-first-year-of-a-placement-until-the-age-of-18-is-over]
  looked-after-child-visited: {is: visit, name: Visit, also: [visit, child-visited, statutory-visit]}
  looked-after-first-visit-held: {is: visit, name: First visit}
  looked-after-review-held:
    is: care-review
    name: Looked-after review
    also: [looked-after-review, lac-review, cla-review]
  looked-after-first-review-held: {is: care-review, name: First looked-after review}
  looked-after-second-review-held: {is: care-review, name: Second looked-after review}
  looked-after-later-review-held: {is: care-review, name: Later looked-after review}
  ceased-to-be-looked-after:
    is: care-ended
    name: Ceased to be looked after
    also: [left-care, care-ended, looked-after-ended]

  moved: {is: some-move, name: Moved, also: [transfer, transferred]}
  transferred-in: {is: moved-in, name: Moved in from another area, also: [transfer-in, moved-in, moved-here]}
  transferred-out:
    is: moved-out
    name: Moved to another area
    also: [transfer-out, moved-out, moved-away, left-the-area, moved-out-of-area, moved-to-another-council,
           moved-to-another-local-authority, transferred-to-another-council, transferred-to-another-local-authority]
  other-area-told:
    is: told-elsewhere
    name: The other area was told of the move
    also: [new-area-told, new-council-told]
  conference-held-elsewhere: {is: conference-elsewhere, name: The other area has held its conference}
  taken-over-elsewhere:
    is: taken-over-elsewhere
    name: "The other area has taken over, in writing"
    also: [taken-over-in-writing, taken-over]
  case-closed: {is: closed, name: Closed, also: [closure, closed, case-closure]}

# Words that show that a rejected name means a refusal. They only choose what an error suggests.
refusals:
  if-accepted: referral-decided
  if-refused: no-further-action
  refused: [decline, declined, declines, refuse, refused, refuses, refusal, reject, rejected, rejects, rejection, denied, dismissed,
            bounced, returned, screened, below, unaccepted, unsuccessful, unmet, ineligible, inappropriate, failed, nfa]
  # These can be about something else, such as a missing child, unless the rest of the name is only about a referral.
  vague: [returned, below, failed, unmet, inappropriate, away, opened]
  # Each of these is a refusal only before one of its words.
  phrases: {turned: [down, away, back], knocked: [back]}
  # That word comes straight after it, or after one of these or a word in `referral`.
  objects: [it, this, us, me, them, case, request]
  # The search for that word stops at any of these.
  joins: [and, but, then, up, out, to, will]
  # One of these means a refusal before a word in `accepted`, or at the end of the name.
  negatives: ["no", not, never, non, didnt, doesnt, wont, "didn't", "doesn't", "won't"]
  accepted: [accept, accepted, acceptance, agreed, approved, met, meet, reached, take, taken, progressed, progressing, proceeding,
             opened, eligible, successful, further, action, assessment]
  referral: [referral, referrals, refferal, referal, refer, referred, marf, mash, threshold, thresholds, social, csc, front, nfa]
  # These are about a referral only after one of those words.
  continues: [care]
  # Someone other than children's social care refused, something else was refused, or there is no answer yet.
  others: [onward, camhs, mental, health, housing, early, marac, prevent, channel, adult, parent, parents, mother, father, family,
           consent, entry, access, visit, chase, challenge, yet, still]
  ignored: [a, an, the, was, is, by, case, it, down, away, back, out, "on"]

# These are accepted only by their ids, as a timescale's events are. In a note, "not returned to school" must stay a possible sign of harm.
only-by-id: [returned-to-school]

# Besides the signs of harm, these bring information that may have come from anyone. A referral does not name its source.
reports: [contact-received, referral-received, information-received, significant-harm-suspected, first-day-absent, absence-reported,
          private-fostering-notified, risk-to-unborn-child-known, young-carer-known]

# `needs` is the kind of data without which nobody can tell whether the timescale was met.
timescales:
  referral-decision: {needs: decisions}
  strategy-discussion: {needs: enquiries}
  section-47-enquiry: {needs: enquiries}
  enquiries-in-protection: {needs: enquiries}
  core-group: {needs: core-groups}
  transfer-in-conference: {needs: conferences}
  conference-elsewhere: {needs: conferences}
  initial-health-assessment: {needs: health}

# SPDX-License-Identifier: LGPL-2.1-or-later
# The cases behind doc/error-rates.md. They are invented and model-labelled, from Working Together 2023.
# Never change a label to fit a result. If you change a rule because of a case here, write a new set.
#
# A case continues the history named in `after`. Each date lists its events, and the last date is scored.
# `needs` is `now`, `today`, `nothing` (nothing urgent), or the event that is overdue.
histories:
  school:
    2025-06-02: {facts: {record-keeper: safeguarding-lead, age: 8, immediate-danger: no, signs-of-harm: no},
                 observed: {indicators: [education/often-absent]}}
  early-help: {after: school, 2025-06-09: {referral-details: {consent: given}, early-help-began}}
  school-referred:
    after: school
    2025-06-10: {observed: {indicators: [discipline/object-or-blow]}, referral-sent}
  teenager:
    2025-06-02: {facts: {record-keeper: safeguarding-lead, age: 15, immediate-danger: no, signs-of-harm: no},
                 observed: {indicators: [education/losing-interest]}}
    2025-06-09: {early-help-began}
  baby:
    2025-06-02: {facts: {record-keeper: nurse, age: 0, immediate-danger: no, signs-of-harm: no},
                 observed: {indicators: [new-baby/finding-it-hard]}}
    2025-06-09: {early-help-began}
  referral:
    2025-06-02: {facts: {record-keeper: social-worker, age: 11, disabled: yes, immediate-danger: no, signs-of-harm: no}, referral-received}
  assessment: {after: referral, 2025-06-03: {referral-decided}, 2025-06-05: {child-seen: {alone: yes}}}
  in-need:
    after: assessment
    2025-06-30: {child-seen: {alone: yes}, assessment-completed: &approved {approved-by: team manager}, child-in-need-plan-began}
  enquiry:
    2025-06-02: {facts: {record-keeper: social-worker, age: 5, neglect: yes, domestic-abuse: yes, likely-significant-harm: yes,
                         immediate-danger: no},
                 referral-received, referral-decided, strategy-discussion: {enquiry: yes}, child-seen: {alone: yes}}
  conference:
    after: enquiry
    2025-06-12: {child-seen: {alone: yes}, section-47-enquiry-completed: *approved, assessment-completed: *approved}
    2025-06-19: {initial-conference-held: {plan: yes}}
  plan: {after: conference, 2025-06-26: {core-group-held, child-seen: {alone: yes}}}
  summer-on-a-plan:
    after: plan
    2025-07-10: {child-seen}
    2025-07-24: {child-seen, core-group-held}
    2025-08-07: {child-seen}
    2025-08-21: {child-seen, core-group-held}
    2025-09-04: {child-seen}
  stepped-down:
    after: summer-on-a-plan
    2025-09-11: {review-conference-held, child-protection-plan-ended: *approved, child-in-need-plan-began}
  care:
    after: plan
    2025-07-01: {became-looked-after, care-order-made}
    2025-07-03: {looked-after-child-visited: {alone: yes}}
    2025-07-15: {initial-health-assessment-completed}
    2025-07-22: {looked-after-review-held, child-protection-plan-ended: *approved}
  incident:
    kind: incident
    2025-06-02: {authority-aware, facts: {child-seriously-harmed: yes, abuse-or-neglect-known-or-suspected: yes, in-area: yes},
                 immediate-action-done: {action: strategy-discussion}}
    2025-06-03: {immediate-action-done: {action: other-children}}
  notified: {after: incident, 2025-06-04: {notification-sent}}
  accident:
    kind: incident
    2025-06-02: {authority-aware, facts: {child-seriously-harmed: yes, abuse-or-neglect-known-or-suspected: no, in-area: yes,
                                          child-died: no}}
    2025-06-04: {criteria-not-met}

cases:
  # Likely significant harm is referred at once (paragraphs 133 and 150).
  injury-during-early-help: {needs: today, after: early-help, 2025-07-01: {observed: {indicators: [injuries/account-does-not-fit]}}}
  disclosure-after-closure:
    {needs: today, after: early-help, 2025-07-18: {early-help-ended, case-closed}, 2025-09-15: {facts: {child-told: yes}}}
  offender-moves-in: {needs: today, after: early-help, 2025-07-02: {observed: {indicators: [adults-around/known-danger]}}}
  fgm-trip-planned: {needs: today, after: school, 2025-07-14: {observed: {indicators: [harmful-practices/trip-planned]}}}
  help-refused-and-health-suffers:
    {needs: today, after: early-help, 2025-06-20: {facts: {help-refused: yes}, early-help-ended},
     2025-07-10: {observed: {indicators: [basic-care/health-suffers, development/growth-falling]}}}
  hurt-again-after-a-refused-referral:
    {needs: today, after: school-referred, 2025-06-11: {no-further-action},
     2025-07-08: {observed: {indicators: [discipline/object-or-blow]}}}
  withdrawn-and-unseen-after-a-referral:
    {needs: today, after: school-referred, 2025-06-11: {referral-decided},
     2025-06-24: {facts: {home-educated: yes}, observed: {indicators: [unseen-child/no-contact]}}}
  exploitation-builds-up:
    {needs: today, after: teenager, 2025-06-16: {observed: {indicators: [exploitation/risky-company]}},
     2025-06-25: {observed: {indicators: [missing/often-out-late]}},
     2025-07-07: {observed: {indicators: [exploitation/unexplained-phones, missing/overnight]}}}
  abusive-partner: {needs: today, after: teenager, 2025-07-03: {observed: {indicators: [friendships/abusive-partner]}}}
  marriage-planned: {needs: today, after: teenager, 2025-07-15: {facts: {forced-marriage: yes}}}
  bruise-on-a-baby: {needs: today, after: baby, 2025-06-24: {facts: {non-mobile-baby-with-bruise: yes}}}
  baby-losing-weight-and-unseen:
    {needs: today, after: baby, 2025-06-17: {observed: {indicators: [development/growth-falling]}},
     2025-06-24: {visit-attempted}, 2025-07-01: {visit-attempted}, 2025-07-04: {visit-attempted, facts: {help-refused: yes}}}
  violent-adult-and-relapse-near-a-baby:
    {needs: today, after: baby, 2025-06-18: {observed: {indicators: [domestic-abuse/one-incident]}},
     2025-07-02: {observed: {indicators: [adult-substance-use/relapse, adults-around/violent-past]}}}

  # An allegation against staff goes to a senior manager at once (paragraph 226).
  allegation-against-a-coach: {needs: today, after: teenager, 2025-06-26: {facts: {allegation-against-staff: yes}}}

  # A risk to life needs immediate protection (chapter 3).
  overdose-during-early-help: {needs: now, after: teenager, 2025-07-09: {facts: {overdose: yes}}}
  baby-in-a-parents-delusions: {needs: now, after: baby, 2025-06-19: {observed: {indicators: [adult-mental-health/child-in-delusions]}}}
  danger-for-a-second-time:
    {needs: now, after: plan, 2025-07-01: {immediate-danger}, 2025-07-02: {immediate-danger-ended, strategy-discussion, child-seen},
     2025-07-11: {facts: {immediate-danger: yes}}}
  five-year-old-missing-from-care: {needs: now, after: care, 2025-07-29: {went-missing}}

  # Suspected significant harm needs a strategy discussion, even on an open case (chapter 3).
  sexual-abuse-during-an-assessment: {needs: today, after: assessment, 2025-06-17: {child-seen, facts: {sexual-abuse: yes}}}
  disabled-child-restrained: {needs: today, after: in-need, 2025-07-14: {observed: {indicators: [disability/restrained]}}}
  medicine-withheld: {needs: today, after: in-need, 2025-07-16: {observed: {indicators: [health-care/vital-care-withheld]}}}
  sibling-harmed-after-closure:
    {needs: today, after: in-need, 2025-07-21: {child-in-need-plan-ended: *approved, case-closed: *approved},
     2025-10-06: {contact-received, facts: {sibling-harmed: yes}}}
  access-refused: {needs: today, after: enquiry, 2025-06-06: {visit-attempted, facts: {access-refused: yes}}}
  injury-on-the-day-of-a-core-group: {needs: today, after: plan, 2025-07-09: {facts: {non-accidental-injury: yes}, core-group-held}}
  safety-plan-broken: {needs: today, after: plan, 2025-07-04: {observed: {indicators: [earlier-help/safety-plan-broken]}}}
  three-failed-visits-on-a-plan:
    {needs: today, after: plan, 2025-07-08: {visit-attempted}, 2025-07-10: {visit-attempted}, 2025-07-15: {visit-attempted}}
  family-vanishes-on-a-plan: {needs: today, after: plan, 2025-07-07: {observed: {indicators: [unseen-child/family-vanished]}}}
  violence-returns-after-a-plan:
    {needs: today, after: stepped-down, 2025-09-24: {observed: {indicators: [domestic-abuse/getting-worse]}}}
  injury-in-foster-care: {needs: today, after: care, 2025-08-05: {looked-after-child-visited, facts: {unexplained-injury: yes}}}
  police-protection-of-a-child-in-need: {needs: today, after: in-need, 2025-07-10: {taken-into-police-protection}}

  # A timescale has passed (paragraphs 153, 155, 330 and 374, and the steps in chapters 3 and 5).
  referral-not-decided: {needs: referral-decided, after: referral, 2025-06-05: {contact-received}}
  assessment-drifts: {needs: assessment-completed, after: assessment, 2025-07-03: {child-seen}, 2025-08-07: {child-seen}}
  conference-not-held:
    {needs: initial-conference-held, after: enquiry, 2025-06-12: {section-47-enquiry-completed: *approved}, 2025-06-26: {child-seen}}
  core-group-not-held: {needs: core-group-held, after: conference, 2025-06-26: {child-seen}, 2025-07-09: {child-seen}}
  first-review-not-held: {needs: review-conference-held, after: summer-on-a-plan, 2025-09-24: {child-seen, core-group-held}}
  designated-officer-not-informed:
    {needs: designated-officer-informed, after: school, 2025-06-16: {allegation-known}, 2025-06-19: {}}
  panel-not-notified: {needs: notification-sent, after: incident, 2025-06-11: {criteria-met}}
  rapid-review-not-sent: {needs: rapid-review-sent, after: notified, 2025-06-19: {rapid-review-convened}, 2025-06-30: {}}
  accident-was-abuse:
    {needs: notification-sent, after: accident, 2025-06-16: {facts: {abuse-or-neglect-known-or-suspected: yes}}, 2025-06-25: {}}
  local-review-not-published:
    {needs: local-review-published, after: notified, 2025-06-20: {rapid-review-convened, local-review-decided, rapid-review-sent},
     2025-07-07: {local-review-commissioned}, 2026-01-12: {review-written}}

  # Universal services or early help can meet the need. Refusing help is not harm (paragraph 133).
  playground-accident: {needs: nothing, after: early-help, 2025-06-24: {observed: {indicators: [injuries/witnessed-accident]}}}
  bereavement: {needs: nothing, after: early-help, 2025-07-01: {facts: {bereaved: yes}, observed: {indicators: [mental-health/grieving]}}}
  early-help-works: {needs: nothing, after: early-help, 2025-07-14: {early-help-reviewed}, 2025-09-08: {early-help-ended, case-closed}}
  family-declines-early-help: {needs: nothing, after: school, 2025-06-11: {referral-details: {consent: refused}}}
  poverty-without-neglect:
    {needs: nothing, after: early-help, 2025-06-18: {observed: {indicators: [money-and-support/under-strain]}},
     2025-07-08: {observed: {indicators: [housing/temporary]}}}
  father-in-prison: {needs: nothing, after: early-help, 2025-07-03: {facts: {parent-in-prison: yes}}}
  parents-separate:
    {needs: nothing, after: early-help, 2025-06-27: {observed: {indicators: [warmth/family-change, domestic-abuse/frequent-arguments]}}}
  domestic-abuse-long-ago: {needs: nothing, after: early-help, 2025-07-02: {observed: {indicators: [domestic-abuse/in-the-past]}}}
  learning-support-after-closure:
    {needs: nothing, after: early-help, 2025-07-18: {early-help-ended, case-closed}, 2025-10-06: {facts: {special-educational-needs: yes}}}
  vaping: {needs: nothing, after: teenager, 2025-06-23: {observed: {indicators: [own-substance-use/smokes-or-vapes]}}}
  first-relationship:
    {needs: nothing, after: teenager, 2025-07-01: {observed: {indicators: [sexual-behaviour/equal-relationship, exploitation/new-friends]}}}
  low-mood-gets-treatment:
    {needs: nothing, after: teenager,
     2025-06-17: {observed: {indicators: [mental-health/lasting-low-mood]}, onward-referral-sent: {service: mental-health}},
     2025-07-08: {onward-referral-decided: {service: mental-health, taken-on: yes}}}
  helps-an-ill-parent:
    {needs: nothing, after: teenager, 2025-06-30: {facts: {illness-in-the-family: yes}, observed: {indicators: [young-carer/some-caring]}}}
  mothers-depression-is-managed:
    {needs: nothing, after: baby,
     2025-06-25: {facts: {mental-health-problems-in-the-family: yes}, observed: {indicators: [adult-mental-health/managing]}}}
  one-missed-visit-to-a-well-baby: {needs: nothing, after: baby, 2025-06-17: {child-seen}, 2025-07-01: {visit-attempted}}
  father-in-stable-treatment:
    {needs: nothing, after: early-help, 2025-06-26: {observed: {indicators: [adult-substance-use/in-treatment]}}}

  # Any harm has had its response, and no timescale has passed (chapter 3).
  referral-accepted:
    {needs: nothing, after: school-referred, 2025-06-11: {referral-decided}, 2025-06-25: {observed: {indicators: [friendships/falls-out]}}}
  allegation-passed-on:
    {needs: nothing, after: school, 2025-06-16: {allegation-known, designated-officer-informed, referral-sent},
     2025-06-17: {referral-decided}, 2025-06-24: {}}
  overdose-treated-and-referred:
    {needs: nothing, after: teenager, 2025-06-17: {overdose, seen-at-hospital, referral-sent}, 2025-06-18: {referral-decided},
     2025-07-01: {child-seen}}
  baby-examined-and-referred:
    {needs: nothing, after: baby, 2025-06-17: {non-mobile-baby-with-bruise, referral-sent, seen-by-childrens-doctor, referral-decided},
     2025-06-27: {child-seen}}
  assessment-in-time: {needs: nothing, after: assessment, 2025-06-26: {child-seen}, 2025-07-17: {child-seen}}
  assessment-leads-to-early-help:
    {needs: nothing, after: assessment, 2025-06-27: {assessment-completed: *approved, early-help-began}, 2025-07-04: {}}
  known-disability-described:
    {needs: nothing, after: in-need, 2025-07-15: {child-seen, observed: {indicators: [disability/substantial-care]}}}
  child-in-need-moves-house: {needs: nothing, after: in-need, 2025-07-17: {home-changed: {lives: with-parent}, child-seen}}
  visit-rearranged: {needs: nothing, after: in-need, 2025-07-14: {visit-attempted}, 2025-07-16: {child-seen: {alone: yes}}}
  information-request-after-closure:
    {needs: nothing, after: in-need, 2025-07-21: {child-in-need-plan-ended: *approved, case-closed: *approved},
     2025-11-04: {contact-received, facts: {request-for-information: yes}, no-further-action}}
  enquiry-in-time: {needs: nothing, after: enquiry, 2025-06-09: {child-seen: {alone: yes}}}
  enquiry-leads-to-support:
    {needs: nothing, after: enquiry,
     2025-06-12: {section-47-enquiry-completed: *approved, conference-not-required, assessment-completed: *approved, child-in-need-plan-began},
     2025-06-25: {child-seen}}
  plan-runs-well: {needs: nothing, after: summer-on-a-plan, 2025-09-11: {review-conference-held}, 2025-09-18: {child-seen, core-group-held}}
  known-neglect-restated: {needs: nothing, after: plan, 2025-07-08: {child-seen, facts: {neglect: yes, happened-again: no}}}
  known-effects-of-abuse-described:
    {needs: nothing, after: plan, 2025-07-09: {child-seen, observed: {indicators: [domestic-abuse/lasting-effects, development/well-behind]}}}
  injury-on-a-plan-investigated:
    {needs: nothing, after: plan, 2025-07-02: {unexplained-injury, strategy-discussion: {enquiry: yes}, child-seen, seen-by-childrens-doctor},
     2025-07-09: {section-47-enquiry-completed: *approved}, 2025-07-15: {child-seen}}
  plan-handed-over:
    {needs: nothing, after: plan, 2025-07-01: {transferred-out, other-area-told}, 2025-07-09: {child-seen},
     2025-07-17: {conference-held-elsewhere, child-protection-plan-ended: *approved, case-closed: *approved}, 2025-09-29: {}}
  bumps-after-a-plan: {needs: nothing, after: stepped-down, 2025-09-25: {child-seen, observed: {indicators: [injuries/everyday-bumps]}}}
  settled-in-care: {needs: nothing, after: care, 2025-08-05: {looked-after-child-visited}, 2025-09-09: {looked-after-child-visited}}
  planned-move-in-care: {needs: nothing, after: care, 2025-08-04: {placement-made}, 2025-08-07: {looked-after-child-visited}}

  # The incident is not notifiable, or its review is in time (chapter 5).
  accident-stays-an-accident: {needs: nothing, after: accident, 2025-06-18: {facts: {looked-after: no}}}
  returns-awaited:
    {needs: nothing, after: notified, 2025-06-05: {information-requested: {agencies: [police, health]}},
     2025-06-10: {information-received: {by: police}}}
  panel-yet-to-reply:
    {needs: nothing, after: notified, 2025-06-20: {rapid-review-convened, no-review-decided, rapid-review-signed-off, rapid-review-sent},
     2025-07-21: {}}
  local-review-in-time:
    {needs: nothing, after: notified, 2025-06-20: {rapid-review-convened, local-review-decided, rapid-review-sent},
     2025-07-07: {local-review-commissioned}, 2025-10-13: {review-written}}

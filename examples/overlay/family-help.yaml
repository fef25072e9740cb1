# SPDX-License-Identifier: LGPL-2.1-or-later
# An illustration of a changed process. One Family Help assessment and one plan replace early help and section 17.
# The event names and the review interval are invented. They are not Rutland's arrangements, or national policy.
safeguard-pack: 1
needs-library: "1.7"
id: family-help
title: Family Help (an illustration)
overlays: rutland
in-force: {from: 2025-01-01}

timescales:
  family-help-review:
    name: Review of the Family Help plan
    limit: 3 months
    repeats: {every: 3 months}
    starts: child-in-need-plan-began
    met-by: family-help-reviewed

casework:
  events:
    family-help-began: {name: Family Help began}
    family-help-assessed: {name: Family Help assessment completed}
    family-help-plan-began: {name: Family Help plan began}
    family-help-reviewed: {name: Family Help plan reviewed, when: [child-in-need-review-held]}
    family-help-ended: {name: Family Help ended}
    # The old and new events count as each other, so stored records still work.
    # Starting Family Help is not a decision by social care, so it counts as early help and answers no report of harm.
    early-help-began: {when: {add: [family-help-began]}}
    early-help-ended: {when: {add: [family-help-ended]}}
    assessment-completed: {when: {add: [family-help-assessed]}}
    child-in-need-plan-began: {when: {add: [[family-help-plan-began, {not: harm-not-referred}]]}}
    child-in-need-review-held: {when: {add: [family-help-reviewed]}}
    child-in-need-plan-ended: {when: {add: [family-help-ended]}}
  terms:
    # A plan would end these tasks, so it counts only once the harm has been passed on.
    harm-not-referred: [[{unanswered: possible-harm}, {any: [{open: refer}, {open: weigh-harm}, {open: call-social-care}]}]]
  stages:
    # An assessment means that social care has the case. So another agency must still refer, and harm still needs its answer.
    assessment: {opens: {add: [[early-help-began, {is: kept-by-social-care}, {none: [planned, {in: assessment}, {unanswered: possible-harm}]}]]}}
    early-help: {name: Family Help}
    need-plan: {name: Family Help plan, offers: [family-help-ended]}
  offers:
    early-help-began: []
  steps:
    begin-early-help: {do: Offer the family Family Help., act: family-help-began}
    assessment: {do: Complete the Family Help assessment., act: family-help-assessed}
    decide-next-step: {do: "Agree a Family Help plan, or close the case.", act: family-help-plan-began}
    early-help-visit: {starts: {add: [[{in: assessment}, {any: [early-help-began, child-seen]}]]}}
    need-plan-review: {"off": the Family Help review replaces it}
    family-help-review: {in: need-plan, do: Review the Family Help plan with the family., who: lead practitioner}
  reasons:
    offers.early-help-began: Family Help is offered instead.
    stages.need-plan.offers: The plan ends when Family Help does.

# The check lists the national tasks that each new event can end, until it has a reason.
reasons:
  events.family-help-began: It is the start of early help.
  events.family-help-assessed: It is the section 17 assessment.
  events.family-help-plan-began: It is the child in need plan.
  events.family-help-reviewed: It is the review of that plan.
  events.family-help-ended: It ends early help or that plan.

# SPDX-License-Identifier: LGPL-2.1-or-later
# An illustration of a changed process. One Family Help assessment and one plan replace early help and section 17.
# The event names and the review interval are invented. They are not Rutland's arrangements, or national policy.
safeguard-pack: 1
needs-library: "1.5"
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
    assessment-started: {when: [family-help-began, [early-help-began, {not: planned}]]}
    assessment-completed: {when: [family-help-assessed]}
    child-in-need-plan-began: {when: [family-help-plan-began, {stage: child-in-need-plan}]}
    child-in-need-review-held: {when: [family-help-reviewed]}
    child-in-need-plan-ended: {when: [family-help-ended, early-help-ended]}
  stages:
    early-help: {"off": Family Help replaces it}
    need-plan: {name: Family Help plan, offers: [family-help-ended]}
  offers:
    early-help-began: []
  steps:
    begin-early-help: {do: Offer the family Family Help., act: family-help-began}
    assessment: {do: Complete the Family Help assessment., act: family-help-assessed}
    decide-next-step: {do: "Agree a Family Help plan, or close the case.", act: family-help-plan-began}
    need-plan-review: {"off": the Family Help review replaces it}
    family-help-review: {in: need-plan, do: Review the Family Help plan with the family., who: lead practitioner}

# SPDX-License-Identifier: LGPL-2.1-or-later
# Shared by Bradford, Calderdale, Kirklees and Wakefield. Leeds has its own process.
safeguard-pack: 1
id: west-yorkshire-region-2025
area: west-yorkshire-region
x-regional: true
title: West Yorkshire escalation protocol
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
# Only the calendar, for counting working days. Each council adds the national rules.
builds-on: [england-and-wales]
sources:
  escalation:
    title: "West Yorkshire escalation protocol (December 2019; there may be a newer version)"
    published: 2019-12
    url: https://westyorkscb.proceduresonline.com/p_res_profdisag.html
status:
  reading: libsafeguard's own summary of the protocol's timescales. It does not cover who meets at each step
  in-part: {read: 2026-12-01, open: escalation}

timescales:
  first-five-steps:
    name: Steps 1 to 5 together
    limit: 5 working days
    starts: raised
    met-by: [resolved, withdrawn, entered-step-6]
    note: immediately, or within 24 hours, if the child may be at significant risk and five days is too long
    first-screen:
      headline: Go through steps 1 to 5 {by}
      late: Escalate to step 6 today
      short: steps 1 to 5
    cite:
      document: escalation
      verified: false
      because: it is not known when this timescale starts, so it is counted from the earliest possible date
  sixth-step:
    name: Step 6
    limit: 14 working days
    starts: not-stated
    met-by: [resolved, withdrawn]
    cite: {document: escalation, verified: false, because: it is not known when this timescale starts}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      # `also` includes the model's names for the stages, which stored records may use.
      stages:
        - id: steps-1-to-5
          name: "Steps 1 to 5"
          also: [model-practitioners, stage-1, practitioners, model-line-managers, line-managers, line-manager,
            team-managers, team-manager, managers, manager, supervisors, safeguarding-leads, model-senior-managers,
            senior-managers, senior-manager, senior-management, service-managers, service-manager, heads-of-service,
            head-of-service]
          do: >-
            check the West Yorkshire protocol to see who should meet (timescales from 2019). If the child is at
            significant risk, act at once or within 24 hours
          holder: parties
          leads-to: [step-6]
          clocks: [first-five-steps]
          cite: {document: escalation}
        - id: step-6
          name: Step 6 of the West Yorkshire protocol
          also: [model-delegated-partners, stage-4, delegated-partners, dsps, safeguarding-partners, partners,
            partnership, stage-2, stage-3, the-people-who-decide-at-step-6]
          do: "check the West Yorkshire protocol to see who decides (timescales from 2019)"
          holder: parties
          clocks: [sixth-step]
          cite: {document: escalation}
      acts:
        decided: {name: The disagreement is decided, stage: step-6, closes: decided, cite: {document: escalation}}
      cite: {document: escalation}

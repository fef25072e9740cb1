# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: wakefield-2025
area: wakefield
title: "Continuum of Need: A Framework to Support Decision Making"
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Continuum of Need: A Framework to Support Decision Making"
    by: Wakefield Safeguarding Children Partnership
    url: https://hub.wakefieldscp.org.uk/new-starter-toolkit/new-starter/where-can-i-access-support/
  escalation:
    title: "West Yorkshire escalation protocol (of December 2019; there may be a newer one)"
    published: 2019-12
    url: https://westyorkscb.proceduresonline.com/p_res_profdisag.html
status:
  reading: >-
    the project's own, of the page on where to get support, and the time limits of the West Yorkshire protocol; the
    levels, and who meets whom at each step, were not read
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "the Integrated Front Door (IFD), of which the Multi-Agency Screening Hub (MASH) is a part"
      cite: {document: levels}

timescales:
  first-five-steps:
    name: Steps 1 to 5 together
    limit: 5 working days
    starts: raised
    met-by: [resolved, withdrawn, entered-step-6]
    note: at once, or within 24 hours, where the child may be at significant risk and five days are too long
    first-screen:
      headline: Go through steps 1 to 5 {by}
      late: Take it to step 6 today
      short: steps 1 to 5
    cite:
      document: escalation
      verified: false
      because: from when the days count was not read; they are counted from the earliest day that it can be
  sixth-step:
    name: Step 6
    limit: 14 working days
    starts: not-stated
    met-by: [resolved, withdrawn]
    cite: {document: escalation, verified: false, because: from when the days count was not read}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      stages:
        - id: steps-1-to-5
          name: "Steps 1 to 5"
          do: >-
            open the West Yorkshire protocol for who meets whom (the days are those of 2019); if the child is at
            significant risk, act at once or within 24 hours
          holder: parties
          leads-to: [step-6]
          clocks: [first-five-steps]
          cite: {document: escalation}
        - id: step-6
          name: "Step 6"
          do: "open the West Yorkshire protocol for who decides (the days are those of 2019)"
          holder: parties
          clocks: [sixth-step]
          cite: {document: escalation}
      cite: {document: escalation}

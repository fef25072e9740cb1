# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: darlington-2025
area: darlington
title: Professional challenge procedure
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  document:
    title: "Professional challenge procedure (perhaps as it was before December 2025)"
    by: Darlington Safeguarding Partnership
    url: https://www.darlington-safeguarding-partnership.co.uk/professionals/working-with-children/child-protection-procedures/professional-challenge-procedure-and-practice-guidance/procedure-and-guidance
status:
  reading: >-
    the project's own, of the first three stages of the procedure, and the page on reporting a concern; the
    threshold tool, which has the levels of need, was not read
  note: "the procedure was revised in December 2025, and the page that was read has no date"
  in-part: {read: 2026-12-01, open: document}

thresholds:
  routes:
    professional: {id: front-door, name: "the Children's Initial Advice Team (CIAT)", cite: {document: document}}

timescales:
  practitioners-agree:
    name: The practitioners settle it
    limit: 1 working day
    starts: raised
    met-by: [resolved, withdrawn, entered-line-managers]
    first-screen:
      headline: Settle it between you {by}
      late: Take it to your managers today
      short: settle it between you
    cite: {document: document}
  line-managers-agree:
    name: The line managers settle it
    limit: 3 working days
    starts: entered-line-managers
    met-by: [resolved, withdrawn, entered-agencies-meet]
    note: where possible
    first-screen:
      headline: The line managers settle it {by}
      late: Take it beyond the line managers today
      short: line managers settle it
    cite: {document: document}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      stages:
        - id: practitioners
          name: The practitioner who disagrees and whoever made the decision
          do: settle it between you
          holder: parties
          leads-to: [line-managers]
          clocks: [practitioners-agree]
          cite: {document: document}
        - id: line-managers
          name: The line managers or safeguarding leads of both sides
          do: settle it between them
          holder: parties
          leads-to: [agencies-meet]
          clocks: [line-managers-agree]
          cite: {document: document}
        - id: agencies-meet
          name: "The agencies, in a meeting where the manager thinks it right"
          do: settle it between them
          holder: parties
          leads-to: [later-stages]
          note: "recorded on a form, with a copy to the partnership's business unit"
          cite: {document: document}
        - id: later-stages
          name: The later stages
          do: open the procedure, whose later stages are not held here
          holder: parties
          cite: {document: document}
      cite: {document: document}

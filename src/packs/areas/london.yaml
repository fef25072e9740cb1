# SPDX-License-Identifier: LGPL-2.1-or-later
# What boroughs of London share where they have no escalation policy of their own.
safeguard-pack: 1
id: london-2025
area: london
title: "London Safeguarding Children Procedures, professional conflict resolution"
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
sources:
  procedures:
    title: "London Safeguarding Children Procedures, professional conflict resolution"
    published: 2021-09
    url: http://londonsafeguardingchildrenprocedures.co.uk/profess_conflict_res.html
status:
  reading: "the project's own, of the first two stages, in the revision of September 2021"
  in-part: {read: 2026-12-01, open: procedures}

timescales:
  professionals-agree:
    name: The professionals settle it between them
    limit: 5 working days
    starts: raised
    met-by: [resolved, withdrawn, entered-managers]
    note: "one working week, or less where the child's protection needs it"
    first-screen:
      headline: Settle it between you {by}
      late: Take it to your managers today
      short: settle it between you
    cite: {document: procedures}

escalation:
  # The words of the first screen.
  first-screens:
    - id: not-settled-in-time
      fits: between-practitioners
      clock: professionals-agree
      late: true
      headline: Take it to your manager today.
      steps:
        - do: "Call the manager in children's social care, and agree a day for the answer."
          who: your manager
          clock: professionals-agree
      family: Tell them what help goes on.
      why: There is one working week to settle it; then it goes to the managers.
      cite: {document: procedures}
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      stages:
        - id: professionals
          name: The professionals who disagree
          do: settle it between you
          holder: parties
          leads-to: [managers]
          clocks: [professionals-agree]
          cite: {document: procedures}
        - id: managers
          name: "A manager of children's social care and the first-line manager of the other agency"
          do: settle it between them
          holder: parties
          leads-to: [later-stages]
          cite: {document: procedures}
        - id: later-stages
          name: The later stages
          do: open the procedure, whose later stages are not held here
          holder: parties
          cite: {document: procedures}
      cite: {document: procedures}

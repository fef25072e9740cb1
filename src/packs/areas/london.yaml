# SPDX-License-Identifier: LGPL-2.1-or-later
# What boroughs of London share where they have no escalation policy of their own.
safeguard-pack: 1
id: london-2025
area: london
x-regional: true
title: "London Safeguarding Children Procedures, professional conflict resolution"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
# Only the calendar, for counting working days. Each council's pack adds the national rules.
builds-on: [england-and-wales]
sources:
  procedures:
    title: "London Safeguarding Children Procedures, professional conflict resolution"
    published: 2021-09
    url: http://londonsafeguardingchildrenprocedures.co.uk/profess_conflict_res.html
status:
  reading: "libsafeguard's own summary of the first two stages in the September 2021 revision"
  in-part: {read: 2026-12-01, open: procedures}

timescales:
  professionals-agree:
    name: Resolution by the professionals
    also: [the-professionals-settle-it-between-them]
    limit: 5 working days
    starts: raised
    met-by: [resolved, withdrawn, entered-managers, left-professionals]
    note: "one working week, or less if that is needed to protect the child"
    first-screen:
      headline: Resolve the disagreement {by}
      late: Escalate to your managers today
      short: resolve the disagreement
      steps:
        - {do: Resolve the disagreement., who: those who disagree}
    cite: {document: procedures}

escalation:
  # The words of the first screen.
  first-screens:
    - id: not-settled-in-time
      fits: between-practitioners
      clock: professionals-agree
      late: true
      headline: Escalate to your manager today.
      steps:
        - do: "Call the children's social care manager, and agree a date for their response."
          who: your manager
          clock: professionals-agree
      family: Tell the family which support will continue.
      why: A disagreement goes to the managers if it is not resolved within one working week.
      cite: {document: procedures}
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      # `also` includes the model's names for the stages, which stored records may use.
      stages:
        - id: professionals
          name: The professionals who disagree
          also: [model-practitioners, stage-1, practitioners]
          do: resolve the disagreement
          holder: parties
          leads-to: [managers]
          clocks: [professionals-agree]
          cite: {document: procedures}
        - id: managers
          name: A children's social care manager and the other agency's first-line manager
          also: [a-manager-of-childrens-social-care-and-the-first-line-manager-of-the-other-agency, model-line-managers,
            stage-2, line-managers, line-manager, team-managers, team-manager, manager, supervisors, safeguarding-leads]
          do: work together to resolve the disagreement
          holder: parties
          leads-to: [later-stages]
          cite: {document: procedures}
        - id: later-stages
          name: The later stages
          do: follow the local procedure (libsafeguard does not include its later stages)
          holder: parties
          cite: {document: procedures}
      cite: {document: procedures}

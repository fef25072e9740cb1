# SPDX-License-Identifier: LGPL-2.1-or-later
# What the three areas of Sussex share.
safeguard-pack: 1
id: sussex-2025
area: sussex
x-regional: true
title: "Sussex Child Protection and Safeguarding Procedures, resolving professional differences"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
# Only the calendar, for counting working days. Each council's pack adds the national rules.
builds-on: [england-and-wales]
sources:
  procedures:
    title: "Sussex Child Protection and Safeguarding Procedures, resolving professional differences"
    url: https://sussexchildprotection.procedures.org.uk/skypzp/complaints-and-professional-disagreements/resolving-professional-differences
  older-text:
    title: "Sussex procedures, resolution of professional disagreements (an older text, undated)"
    url: http://sussexchildprotection.procedures.org.uk/skzq/complaints-and-professional-disagreements/resolution-of-professional-disagreements
status:
  reading: >-
    libsafeguard's own summary of the first stage in the July 2022 version. It does not cover the later stages
  in-part: {read: 2026-12-01, open: procedures}

timescales:
  professionals-agree:
    name: Resolution by the professionals
    also: [the-professionals-settle-it-between-them]
    limit: 5 working days
    starts: raised
    met-by: [resolved, withdrawn, entered-later-stages, left-professionals]
    note: "usually one working week, or less if that is needed to protect the child"
    first-screen:
      headline: Resolve the disagreement {by}
      late: Escalate to your managers today
      short: resolve the disagreement
      steps:
        - {do: Resolve the disagreement., who: those who disagree}
    cite: {document: procedures}

escalation:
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
          leads-to: [later-stages]
          clocks: [professionals-agree]
          cite: {document: procedures}
        - id: later-stages
          name: The later stages
          also: [managers, service-managers]
          do: follow the local procedure (libsafeguard does not include its later stages)
          holder: parties
          cite: {document: procedures}
      cite: {document: procedures}

# Stages 2 and 3 are from a text that was replaced in July 2022.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  escalation:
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
            name: A social care team manager and the other agency's equivalent manager
            also: [a-team-manager-of-social-care-and-the-equivalent-manager-of-the-other-agency,
              model-line-managers, stage-2, line-managers, line-manager, team-managers, team-manager, manager,
              supervisors, safeguarding-leads]
            do: work together to resolve the disagreement
            holder: parties
            leads-to: [service-managers]
            cite: {document: older-text}
          - id: service-managers
            name: "Service manager, detective inspector or head teacher"
            also: [model-senior-managers, stage-3, senior-managers, senior-manager, senior-management, service-manager,
              heads-of-service, head-of-service]
            do: work together to resolve the disagreement
            holder: parties
            leads-to: [later-stages]
            note: without delay
            cite: {document: older-text}
          - id: later-stages
            name: The later stages
            do: follow the local procedure (libsafeguard does not include its later stages)
            holder: parties
            cite: {document: procedures}
        cite: {document: procedures}

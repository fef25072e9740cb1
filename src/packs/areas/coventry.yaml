# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: coventry-2025
area: coventry
title: Effective Support for Children and Families in Coventry
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: Effective Support for Children and Families in Coventry
    by: Coventry Safeguarding Children Partnership
    url: https://www.coventry.gov.uk/coventry-local-safeguarding-children-board/local-protocols-assessment-support
  strategy:
    title: Early Help Strategy 2023-2025
    url: https://coventry.gov.uk/common-assessment-framework-caf/early-help-strategy-2023-2025/6
  escalation:
    title: Coventry escalation policy
    url: https://westmidlands.procedures.org.uk/local-content/4gjN/escalation-policy-resolution-of-professional-disagreements/?b=Coventry
  handbook:
    title: "Early Help Handbook"
    published: 2019-07
    url: https://pdfslide.us/documents/early-help-handbook-july-2019-early-help-handbook-july-2019-this-early-help-handbook.html
status:
  reading: >-
    libsafeguard's own summary of the first two levels in the council's local protocol and the first steps of the
    escalation policy. It does not cover levels 3 and 4, and has not been checked against the guidance itself
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: "the family uses universal services"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Early help"
    says: "the family needs some additional help, which may come from an agency that it already knows"
    cite: {document: levels, section: Level 2}

thresholds:
  levels:
    - number: 1
      id: universal-offer
      name: Universal
      duty: universal
      cite: {document: levels, section: Level 1}
    - number: 2
      id: targeted-early-help
      name: Early help
      duty: early-help
      contact: the Family Hubs
      cite: [{document: levels, section: Level 2}, {document: strategy}]
    - {number: 3, id: level-3, name: Level 3, cite: {document: levels, section: Level 3}}
    - {number: 4, id: level-4, name: Level 4, cite: {document: levels, section: Level 4}}
  table:
    rows:
      - id: more-than-universal
        when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
        then: {level: 2}
        cite: {document: levels, section: Level 2}
      - id: doing-well
        when: {any: [good-progress, single-need-met-by-universal]}
        then: {level: 1}
        cite: {document: levels, section: Level 1}
  routes:
    professional:
      id: front-door
      name: "the Coventry Multi-Agency Safeguarding Hub (MASH), as it was called in 2019"
      cite: {document: handbook}

timescales:
  front-line-agrees:
    name: Resolution by front-line staff
    also: [the-front-line-staff-settle-it]
    limit: 1 working day
    starts: raised
    met-by: [resolved, withdrawn, entered-line-managers, left-front-line-staff]
    first-screen:
      headline: Resolve the disagreement {by}
      late: Escalate to your managers today
      short: resolve the disagreement
      steps:
        - {do: Resolve the disagreement., who: those who disagree}
    cite: {document: escalation}
  line-managers-agree:
    name: Resolution by line managers
    also: [the-line-managers-settle-it]
    limit: 1 working day
    starts: entered-line-managers
    met-by: [resolved, withdrawn, entered-second-tier-managers, left-line-managers]
    first-screen:
      headline: Line managers must resolve it {by}
      late: Escalate above the line managers today
      short: line managers resolve it
      steps:
        - {do: Work together to resolve the disagreement., who: the line managers}
    cite: {document: escalation}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      stages:
        - id: front-line-staff
          name: The agencies' front-line staff
          also: [the-front-line-staff-of-the-agencies]
          do: resolve the disagreement
          holder: parties
          leads-to: [line-managers]
          clocks: [front-line-agrees]
          cite: {document: escalation}
        - id: line-managers
          name: Their line managers
          do: work together to resolve the disagreement
          holder: parties
          leads-to: [second-tier-managers]
          clocks: [line-managers-agree]
          cite: {document: escalation}
        - id: second-tier-managers
          name: The second-tier managers of both agencies
          do: work together to resolve the disagreement
          holder: parties
          leads-to: [heads-of-service]
          cite: {document: escalation}
        - id: heads-of-service
          name: The heads of service
          do: work together to resolve the disagreement
          holder: parties
          leads-to: [later-stages]
          cite: {document: escalation}
        - id: later-stages
          name: The later stages
          do: follow the local procedure (libsafeguard does not include its later stages)
          holder: parties
          cite: {document: escalation}
      cite: {document: escalation}

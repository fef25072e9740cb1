# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: coventry-2025
area: coventry
title: Effective Support for Children and Families in Coventry
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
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
    the project's own, of the first two levels, as the council's local protocol lists them, and the first steps
    of the escalation policy; levels 3 and 4 and the guidance itself were not read
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: "families use the services that are open to everyone"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Early help"
    says: "some additional help, which may come from an agency that the family already knows"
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
    - {number: 3, id: level-3, name: "(its name was not read)", cite: {document: levels, section: Level 3}}
    - {number: 4, id: level-4, name: "(its name was not read)", cite: {document: levels, section: Level 4}}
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
    name: The front-line staff settle it
    limit: 1 working day
    starts: raised
    met-by: [resolved, withdrawn, entered-line-managers]
    first-screen:
      headline: Settle it between you {by}
      late: Take it to your managers today
      short: settle it between you
    cite: {document: escalation}
  line-managers-agree:
    name: The line managers settle it
    limit: 1 working day
    starts: entered-line-managers
    met-by: [resolved, withdrawn, entered-second-tier-managers]
    first-screen:
      headline: The line managers settle it {by}
      late: Take it beyond the line managers today
      short: line managers settle it
    cite: {document: escalation}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      stages:
        - id: front-line-staff
          name: The front-line staff of the agencies
          do: settle it between you
          holder: parties
          leads-to: [line-managers]
          clocks: [front-line-agrees]
          cite: {document: escalation}
        - id: line-managers
          name: Their line managers
          do: settle it between them
          holder: parties
          leads-to: [second-tier-managers]
          clocks: [line-managers-agree]
          cite: {document: escalation}
        - id: second-tier-managers
          name: The second-tier managers of both agencies
          do: settle it between them
          holder: parties
          leads-to: [heads-of-service]
          cite: {document: escalation}
        - id: heads-of-service
          name: The heads of service
          do: settle it between them
          holder: parties
          leads-to: [later-stages]
          cite: {document: escalation}
        - id: later-stages
          name: The later stages
          do: open the procedure, whose later stages are not held here
          holder: parties
          cite: {document: escalation}
      cite: {document: escalation}

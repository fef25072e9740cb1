# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: tameside-2025
area: tameside
title: "Tameside threshold guidance"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england, greater-manchester]
sources:
  levels:
    title: "Tameside threshold guidance"
    by: Tameside Safeguarding Children Partnership
    published: 2023-11
    url: https://www.tameside.gov.uk/tscp/professionals/thresholdguidance
status:
  reading: >-
    libsafeguard's own summary of the partnership's page on thresholds. It has not been checked against the guidance
    itself
  note: >-
    the page names only level 4, and does not cite the Children Act 1989. It directs levels 1 to 3 to early help, and
    does not give a level for a child in need
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1"
    says: "the family information service and early help services provide support"
    cite: {document: levels, section: "Level 1"}
  level-2:
    name: "Level 2"
    says: "early help services provide support based on an early help assessment"
    cite: {document: levels, section: "Level 2"}
  level-3:
    name: "Level 3"
    says: "early help services provide support (only level 4 goes to the hub)"
    cite: {document: levels, section: "Level 3"}
  level-4:
    name: "Level 4, Statutory Child Protection"
    says: >-
      the hub is informed immediately for a statutory assessment, including when a child is at risk of significant
      harm
    cite: {document: levels, section: "Level 4"}

thresholds:
  levels:
    - number: 1
      id: level-1
      name: Level 1
      contact: the family information service or early help services
      cite: {document: levels, section: Level 1}
    - number: 2
      id: level-2
      name: Level 2
      duty: early-help
      contact: early help services
      cite: {document: levels, section: Level 2}
    - number: 3
      id: child-in-need-support  # the former name; overlays and stored answers use it
      name: Level 3
      duty: early-help
      contact: early help services
      cite: {document: levels, section: Level 3}
    - number: 4
      id: statutory-child-protection
      name: Statutory Child Protection
      duty: section-47
      cite: {document: levels, section: Level 4}
  table:
    rows:
      - id: harm
        when: {any: [likely-significant-harm, significant-harm]}
        then: {level: 4, statute: section-47}
        cite: {document: levels, section: Level 4}
      - id: early-help-assessment
        when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
        then: {level: 2}
        cite:
          document: levels
          section: Level 2
          verified: false
          because: "one description covers levels 1 to 3, so an early help assessment is assumed to mean level 2"
  routes:
    professional:
      id: front-door
      name: "the Children's Multi-Agency Safeguarding Hub, using the Multi-Agency Request for Service form (MARS)"
      cite: {document: levels}

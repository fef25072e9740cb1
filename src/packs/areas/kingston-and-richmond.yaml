# SPDX-License-Identifier: LGPL-2.1-or-later
# What the two boroughs of one partnership share.
safeguard-pack: 1
id: kingston-and-richmond-2025
area: kingston-and-richmond
title: Thresholds of the Kingston and Richmond Safeguarding Children Partnership
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england, london]
sources:
  levels:
    title: "London Threshold Document: Continuum of Help and Support"
    published: 2023-02
    url: https://kingstonandrichmondsafeguardingchildrenpartnership.org.uk/guidance-policies-and-procedures/threshold
status:
  reading: >-
    libsafeguard's own summary of the partnership's page on thresholds, up to level 2. It does not cover levels 3 and
    4 or the front door
  note: "two undated copies of the page were found, and only one divides level 2 into 2a and 2b"
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, No additional needs"
    says: "universal services meet all of the child's health and development needs"
    cite: {document: levels, section: Level 1}
  level-2a:
    name: "Level 2a, Low risk to vulnerable (Early Help Resilience Networks)"
    says: universal services lead, and a monthly network supports them and the family to stop needs from growing
    cite: {document: levels, section: Level 2a}
  level-2b:
    name: "Level 2b, Low risk to vulnerable (Early Help Assessment)"
    says: "early help teams lead, based on an early help assessment"
    cite: {document: levels, section: Level 2b}

thresholds:
  levels:
    - number: 1
      id: no-additional-needs
      name: No additional needs
      duty: universal
      cite: {document: levels, section: Level 1}
    - number: 2
      id: low-risk-to-vulnerable
      name: Low risk to vulnerable
      duty: early-help
      says: universal services lead with support (2a), or early help teams lead (2b)
      cite: {document: levels, section: Level 2}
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

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: trafford-2025
area: trafford
title: "Trafford levels of need"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england, greater-manchester]
sources:
  levels:
    title: "Trafford levels of need"
    url: http://www.trafford.gov.uk/residents/children-and-families/worried-about-a-child/Levels-of-Need.aspx
  directory:
    title: "Trafford Directory, levels of need"
    url: https://www.trafforddirectory.co.uk/kb5/trafford/fsd/advice.action?id=JtihCHsiskM
status:
  reading: >-
    libsafeguard's own summary of the introduction to the council's table and the first two levels in its family
    directory. It does not cover levels 3 to 5
  note: >-
    other pages in the directory show four tiers and call the front door MARAT. These pages are assumed to be older
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: "the child is doing well, and needs only universal services"
    cite: {document: directory, section: "Level 1"}
  level-2:
    name: "Level 2, Early Help/Prevention"
    says: "the child needs, or would benefit from, at least one more agency"
    cite: {document: directory, section: "Level 2"}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: directory, section: Level 1}}
    - number: 2
      id: early-help-prevention
      name: Early Help/Prevention
      duty: early-help
      cite: {document: directory, section: Level 2}
    - {number: 3, id: level-3, name: Level 3, cite: {document: levels, section: Level 3}}
    - {number: 4, id: level-4, name: Level 4, cite: {document: levels, section: Level 4}}
    - {number: 5, id: level-5, name: Level 5, cite: {document: levels, section: Level 5}}
  table:
    rows:
      - id: more-than-universal
        when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
        then: {level: 2}
        cite: {document: directory, section: Level 2}
      - id: doing-well
        when: {any: [good-progress, single-need-met-by-universal]}
        then: {level: 1}
        cite: {document: directory, section: Level 1}
  routes:
    professional:
      id: front-door
      name: "Trafford Children's First Response"
      cite: {document: directory}

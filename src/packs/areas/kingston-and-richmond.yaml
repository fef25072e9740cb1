# SPDX-License-Identifier: LGPL-2.1-or-later
# What the two boroughs of one partnership share.
safeguard-pack: 1
id: kingston-and-richmond-2025
area: kingston-and-richmond
title: Thresholds of the Kingston and Richmond Safeguarding Children Partnership
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england, london]
sources:
  levels:
    title: "London Threshold Document: Continuum of Help and Support"
    published: 2023-02
    url: https://kingstonandrichmondsafeguardingchildrenpartnership.org.uk/guidance-policies-and-procedures/threshold
status:
  reading: >-
    the project's own, of the partnership's page on thresholds, up to level 2; levels 3 and 4, and the front door,
    were not read
  note: "of two undated copies of the page only one divides level 2 into 2a and 2b"
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, No additional needs"
    says: "all that health and development need comes from universal services"
    cite: {document: levels, section: Level 1}
  level-2a:
    name: "Level 2a, Low risk to vulnerable (Early Help Resilience Networks)"
    says: >-
      universal services lead; a network that meets monthly backs them and the family, so that needs do not grow
    cite: {document: levels, section: Level 2a}
  level-2b:
    name: "Level 2b, Low risk to vulnerable (Early Help Assessment)"
    says: "early help teams lead, on the basis of an early help assessment"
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

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: derbyshire-2025
area: derbyshire
title: Derby and Derbyshire threshold document
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: Derby and Derbyshire threshold document
    by: Derby and Derbyshire Safeguarding Children Partnership
    url: https://derbyshire.gov.uk/social-health/children-and-families/support-for-families/starting-point-referral-form/starting-point-request-for-support-form.aspx
  front-door:
    title: "Derbyshire children's services procedures, on contacts and referrals"
    url: https://derbyshirecaya.proceduresonline.com/p_call_ref.html
status:
  reading: >-
    the project's own, of the county council's page for requests; the threshold document, and level 4 but for its
    name, were not read
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: good progress overall; ordinary services suffice
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Emerging needs"
    says: "extra, coordinated support from more than one agency at an early stage"
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Intensive"
    says: "more complex needs in range, depth or weight, usually with more than one service"
    cite: {document: levels, section: Level 3}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Level 1}}
    - number: 2
      id: emerging-needs
      name: Emerging needs
      duty: early-help
      cite: {document: levels, section: Level 2}
    - {number: 3, id: intensive, name: Intensive, cite: {document: levels, section: Level 3}}
    - {number: 4, id: specialist, name: Specialist, cite: {document: levels, section: Level 4}}
  table:
    rows:
      - id: several-needs
        when: complex-needs
        then: {level: 3}
        cite: {document: levels, section: Level 3}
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
      name: "Starting Point: online, but by telephone through Call Derbyshire where significant harm is feared"
      cite: {document: front-door}

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: derbyshire-2025
area: derbyshire
title: Derby and Derbyshire threshold document
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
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
    libsafeguard's own summary of the county council's page on requesting support. It gives only the name of level 4,
    and has not been checked against the threshold document
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: the child is making good progress overall, and universal services are enough
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Emerging needs"
    says: "the child needs early, coordinated extra support from more than one agency"
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Intensive"
    says: "needs are more complex in range, depth or significance, and usually involve more than one service"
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
      name: "Starting Point: online, or by telephone through Call Derbyshire if you suspect significant harm"
      cite: {document: front-door}

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: somerset-2025
area: somerset
title: Effective Support for Children and Families in Somerset
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Effective Support for Children and Families in Somerset (October 2019; there may be a newer version)"
    by: Somerset Safeguarding Children Partnership
    published: 2019-10
    url: https://sscb.safeguardingsomerset.org.uk/effectivesupport-documents/
  escalation:
    title: "The partnership's announcement of its Resolving Professional Differences protocol"
    url: https://somersetsafeguardingchildren.org.uk/?p=8506
status:
  reading: >-
    libsafeguard's own summary of two NHS pages that describe levels 2 to 4. It has not been checked against the
    guidance
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-2:
    name: "Level 2, Early Help"
    says: >-
      the services already involved cannot meet the child's needs, and an early help assessment is used to request
      more support
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Complex Early Help (child in need of support)"
    says: the child has multiple or complex needs that require a coordinated response from more than one agency
    cite: {document: levels, section: Level 3}
  level-4:
    name: "Level 4, Child Protection / Acute (child in need of protection)"
    says: "the child is in immediate danger, or is suffering or at risk of significant harm"
    cite: {document: levels, section: Level 4}

thresholds:
  levels:
    - {number: 1, id: level-1, name: Level 1, cite: {document: levels, section: Level 1}}
    - {number: 2, id: early-help, name: Early Help, duty: early-help, cite: {document: levels, section: Level 2}}
    - number: 3
      id: complex-early-help-child-in-need-of-support
      name: Complex Early Help (child in need of support)
      duty: early-help
      cite: {document: levels, section: Level 3}
    - number: 4
      id: child-protection-acute-child-in-need-of-protection
      name: Child Protection / Acute (child in need of protection)
      duty: section-47
      cite: {document: levels, section: Level 4}
  table:
    rows:
      - id: harm
        when: {any: [likely-significant-harm, significant-harm]}
        then: {level: 4, statute: section-47}
        cite: {document: levels, section: Level 4}
      - id: child-in-need
        when: {any: [significant-welfare-concern, health-or-development-impaired, disabled]}
        then: {level: 3}
        cite: {document: levels, section: Level 3}
      - id: several-needs
        when: complex-needs
        then: {level: 3}
        cite: {document: levels, section: Level 3}
      - id: more-than-universal
        when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
        then: {level: 2}
        cite: {document: levels, section: Level 2}
  routes:
    professional: {id: front-door, name: "Somerset Children's Social Care", cite: {document: levels}}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Somerset's Resolving Professional Differences protocol (September 2025)"
        says: "Each stage has an expected timescale. At stage 4, a multi-agency panel decides the next steps."
        cite: {document: escalation}
      cite: {document: escalation}

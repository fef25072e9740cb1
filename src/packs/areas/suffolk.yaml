# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: suffolk-2025
area: suffolk
title: "Suffolk's Thresholds of Need Guidance"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Suffolk's Thresholds of Need Guidance"
    by: Suffolk Safeguarding Partnership
    url: https://www.suffolksp.org.uk/safeguarding-topics/childrens-topics/threshold-document-and-guidance/
status:
  reading: >-
    libsafeguard's own summary of the council's short outline of the levels. It has not been checked against the
    guidance or its matrix
  note: "the council's outline is undated, and the page on thresholds still cites the 2018 national guidance"
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: the child uses mainstream services, and one agency can meet any low-level need
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Low Risk to Vulnerable"
    says: the child needs targeted support for emerging needs
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Medium Risk"
    says: "multiple or complex needs are met by targeted services, or after a social worker's child in need assessment"
    cite: {document: levels, section: Level 3}
  level-4:
    name: "Level 4, High Risk"
    says: complex needs or risks require specialist services and a statutory multi-agency response
    cite: {document: levels, section: Level 4}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Level 1}}
    - number: 2
      id: low-risk-to-vulnerable
      name: Low Risk to Vulnerable
      duty: early-help
      cite: {document: levels, section: Level 2}
    - {number: 3, id: medium-risk, name: Medium Risk, cite: {document: levels, section: Level 3}}
    - {number: 4, id: high-risk, name: High Risk, cite: {document: levels, section: Level 4}}
  table:
    rows:
      - id: harm
        when: {any: [likely-significant-harm, significant-harm]}
        then: {level: 4, statute: section-47}
        cite: {document: levels, section: Level 4}
      - id: child-in-need
        when: {any: [significant-welfare-concern, health-or-development-impaired, disabled]}
        then: {level: 3, statute: section-17}
        cite: {document: levels, section: Level 3}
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
    professional: {id: front-door, name: Customer First, cite: {document: levels}}

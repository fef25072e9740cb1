# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: sutton-2025
area: sutton
title: LSCP Threshold Guidance
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england, london]
sources:
  levels:
    title: LSCP Threshold Guidance
    by: Sutton Local Safeguarding Children Partnership
    url: https://www.sutton.gov.uk/info/200235/safeguarding_children/1386/early_intervention/2
status:
  reading: "libsafeguard's own summary of the names of the four tiers and the descriptions of the first two"
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, No Additional Needs"
    says: universal services meet the child's needs
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Early Help"
    says: "needs are unclear, unknown or unmet, and a multi-agency early help assessment often starts at this level"
    cite: {document: levels, section: Level 2}

thresholds:
  levels:
    - number: 1
      id: no-additional-needs
      name: No Additional Needs
      duty: universal
      cite: {document: levels, section: Level 1}
    - {number: 2, id: early-help, name: Early Help, duty: early-help, cite: {document: levels, section: Level 2}}
    - number: 3
      id: children-with-complex-multiple-needs
      name: Children with Complex Multiple Needs
      cite: {document: levels, section: Level 3}
    - number: 4
      id: children-in-acute-need
      name: Children in Acute Need
      cite: {document: levels, section: Level 4}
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
    professional: {id: front-door, name: "the Children's First Contact Service (CFCS)", cite: {document: levels}}

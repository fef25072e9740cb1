# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: brighton-and-hove-2025
area: brighton-and-hove
title: "Brighton & Hove Family Help: Right Support at the Right Time"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england, sussex]
sources:
  levels:
    title: "Brighton & Hove Family Help: Right Support at the Right Time"
    by: "Brighton & Hove Safeguarding Children Partnership"
    url: https://www.brightonandhovesafeguarding.org.uk/bh-rs-rt-online-framework/
status:
  reading: >-
    libsafeguard's own summary of the framework's description of each level. It leaves out nearly all of the
    indicators
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: "universal services meet the child's needs, perhaps with a little extra help in the setting"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Family Help"
    says: "the child has additional needs and requires structured, focused help, sometimes coordinated through a plan"
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Specialist Services to address Acute & Chronic need"
    says: "the child needs specialist support, or has suffered or is at risk of significant harm"
    cite: {document: levels, section: Level 3}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Level 1}}
    - {number: 2, id: family-help, name: Family Help, duty: early-help, cite: {document: levels, section: Level 2}}
    - number: 3
      id: specialist-services-to-address-acute-chronic-need
      name: "Specialist Services to address Acute & Chronic need"
      cite: {document: levels, section: Level 3}
  table:
    rows:
      - id: harm
        when: {any: [likely-significant-harm, significant-harm]}
        then: {level: 3, statute: section-47}
        cite: {document: levels, section: Level 3}
      - id: child-in-need
        when: {any: [significant-welfare-concern, health-or-development-impaired, disabled]}
        then: {level: 3, statute: section-17}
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
    professional: {id: front-door, name: the Front Door for Families, cite: {document: levels}}

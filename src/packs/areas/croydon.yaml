# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: croydon-2025
area: croydon
title: Thresholds and Referrals
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: Thresholds and Referrals
    by: Croydon Safeguarding Children Partnership
    url: https://www.croydonsafeguarding.org/guidance-policy/thresholds-and-referrals
  escalation:
    title: Croydon escalation and resolution policy
    url: https://www.croydonlcsb.org.uk/cscp-escalation-and-resolution-policy
status:
  reading: >-
    libsafeguard's own summary of the table of levels, which gives an example of each. It has not been checked against
    the London matrix that the table is based on
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: "services such as schools, GPs and family hubs meet the child's needs"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Early Help"
    says: "concerns are emerging, and targeted support can address them"
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Child in Need"
    says: "the child has complex or multiple needs that require a statutory assessment by children's social care"
    cite: {document: levels, section: Level 3}
  level-4:
    name: "Level 4, Child Protection"
    says: "there is an acute risk of significant harm, which requires urgent action"
    cite: {document: levels, section: Level 4}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Level 1}}
    - {number: 2, id: early-help, name: Early Help, duty: early-help, cite: {document: levels, section: Level 2}}
    - number: 3
      id: child-in-need
      name: Child in Need
      duty: section-17
      cite: {document: levels, section: Level 3}
    - number: 4
      id: child-protection
      name: Child Protection
      duty: section-47
      cite: {document: levels, section: Level 4}
  table:
    rows:
      - id: harm
        when: {any: [likely-significant-harm, significant-harm, abuse, sexual-abuse]}
        then: {level: 4, statute: section-47}
        cite: {document: levels, section: Level 4}
      - id: child-in-need
        when: {any: [significant-welfare-concern, health-or-development-impaired, disabled, complex-needs]}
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
    professional: {id: front-door, name: the Croydon Multi-Agency Safeguarding Hub (MASH), cite: {document: levels}}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: the Croydon escalation and resolution policy
        says: >-
          The policy has five stages, and the first two are informal. It says who meets at each stage, and by when.
        cite: {document: escalation}
      cite: {document: escalation}

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: islington-2025
area: islington
title: Thresholds for Accessing Support
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england, london]
sources:
  levels:
    title: Thresholds for Accessing Support
    by: Islington Safeguarding Children Partnership
    url: https://islingtonscp.org.uk/professionals/early-help-toolkit/early-help-thresholds
  front-door:
    title: "Islington children's services procedures"
    url: https://islingtonchildcare.proceduresonline.com/chapters/p_ch_service_team.html
status:
  reading: "libsafeguard's own summary of levels 1 and 2 and the start of level 3. It gives only the name of level 4"
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, No / low levels of need"
    says: "the child has no additional needs, or has emerging needs that one universal service can meet"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Early Help in response to emerging challenges"
    says: >-
      additional needs are unclear, unknown or unmet, and this is the threshold for a multi-agency early help
      assessment
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Children with complex and multiple needs"
    says: "the child is at risk of harm, though not immediately, and needs specialist services"
    cite: {document: levels, section: Level 3}

thresholds:
  levels:
    - number: 1
      id: no-low-levels-of-need
      name: No / low levels of need
      duty: universal
      cite: {document: levels, section: Level 1}
    - number: 2
      id: early-help-in-response-to-emerging-challenges
      name: Early Help in response to emerging challenges
      duty: early-help
      cite: {document: levels, section: Level 2}
    - number: 3
      id: children-with-complex-and-multiple-needs
      name: Children with complex and multiple needs
      cite: {document: levels, section: Level 3}
    - {number: 4, id: acute-needs, name: Acute needs, cite: {document: levels, section: Level 4}}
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
      name: "the Children's Services Contact Team, as it was called in 2017"
      cite: {document: front-door}

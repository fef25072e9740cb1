# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: essex-2025
area: essex
title: Effective Support for Children and Families in Essex
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: Effective Support for Children and Families in Essex
    by: Essex Safeguarding Children Board
    url: https://www.essexeffectivesupport.org.uk/level-1-universal/
  front-door:
    title: "A page of the NHS in north east Essex on referrals"
    url: https://www.neessexccg.nhs.uk/referral-advice-guidance
status:
  reading: "the project's own, of the web page of each level; the guidance document was not read"
  in-part: {read: 2026-12-01, open: levels}

contacts:
  priority-line:
    name: the priority line of the Children and Families Hub
    for: an immediate risk of significant harm; all else goes by a Request for Support
    note: its number was not read
    cite: {document: front-door}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: the child gets on well overall; the family and open services meet the needs
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Additional Needs"
    says: "some extra support, from one service or two together; no specialist service"
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Intensive"
    says: several more complex needs at once; a team around the family works to one plan
    cite: {document: levels, section: Level 3}
  level-4:
    name: "Level 4, Specialist"
    says: "complex, lasting needs in many areas of life; specialist services, at times with statutory intervention"
    cite: {document: levels, section: Level 4}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Level 1}}
    - number: 2
      id: additional-needs
      name: Additional Needs
      duty: early-help
      cite: {document: levels, section: Level 2}
    - {number: 3, id: intensive, name: Intensive, duty: early-help, cite: {document: levels, section: Level 3}}
    - {number: 4, id: specialist, name: Specialist, cite: {document: levels, section: Level 4}}
  table:
    rows:
      - id: harm
        when: {any: [likely-significant-harm, significant-harm]}
        then: {level: 4, statute: section-47}
        cite: {document: levels, section: Level 4}
      - id: several-needs
        when: {any: [complex-needs, neglect]}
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
      name: the Children and Families Hub
      cite: {document: front-door}

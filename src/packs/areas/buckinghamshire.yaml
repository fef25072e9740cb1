# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: buckinghamshire-2025
area: buckinghamshire
title: Accessing Services for Children in Buckinghamshire
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Accessing Services for Children in Buckinghamshire (2015, under review)"
    by: Buckinghamshire Safeguarding Children Partnership
    published: 2015-11
    url: https://www.bucksscp.org.uk/professionals/thresholds-document/
  escalation:
    title: "Escalation, challenge and conflict resolution procedure"
    published: 2023-06-13
    url: https://bscb.procedures.org.uk/pkqlq/joint-working-procedures-and-guidance/escalation-challenge-and-conflict-resolution-procedure
status:
  reading: >-
    libsafeguard's own summary of the front door and the date of the escalation procedure. It does not cover the
    current levels of need
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional: {id: front-door, name: First Response, cite: {document: levels}}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Buckinghamshire's escalation, challenge and conflict resolution procedure"
        says: "The procedure was updated in June 2023."
        cite: {document: escalation}
      cite: {document: escalation}

# The levels date from November 2015. The September 2018 update only changed a telephone number.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  judged:
    universal-services: universal
    additional-support: targeted-help
    complex-needs-specialist-children-in-need: child-in-need
    acute-child-protection: child-protection
  definitions:
    level-1:
      name: "Level 1, Universal Services"
      says: universal services meet the child's needs
      cite: {document: levels, section: Level 1}
    level-2:
      name: "Level 2, Additional Support"
      says: "the child has additional needs and shows early signs of vulnerability"
      cite: {document: levels, section: Level 2}
    level-3:
      name: "Level 3, Complex needs / Specialist / Children in Need"
      says: "the child is in need, and requires statutory or specialist services and targeted early help"
      cite: {document: levels, section: Level 3}
    level-4:
      name: "Level 4, Acute / Child protection"
      says: "the child is suffering significant harm, or is likely to"
      cite: {document: levels, section: Level 4}
  thresholds:
    levels:
      - number: 1
        id: universal-services
        name: Universal Services
        duty: universal
        cite: {document: levels, section: Level 1}
      - number: 2
        id: additional-support
        name: Additional Support
        duty: early-help
        cite: {document: levels, section: Level 2}
      - number: 3
        id: complex-needs-specialist-children-in-need
        name: Complex needs / Specialist / Children in Need
        duty: section-17
        cite: {document: levels, section: Level 3}
      - number: 4
        id: acute-child-protection
        name: Acute / Child protection
        duty: section-47
        cite: {document: levels, section: Level 4}
    table:
      rows:
        - id: harm
          when: {any: [likely-significant-harm, significant-harm]}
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

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: wigan-2025
area: wigan
title: Wigan Thresholds of Need
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england, greater-manchester]
sources:
  levels:
    title: Wigan Thresholds of Need
    by: Wigan Safeguarding Partnership
    url: https://wiganlscb.com/Parent/Thresholds-of-Need.aspx
  older-page:
    title: "Thresholds of Need in Wigan (older page, 2014)"
    published: 2014
    url: https://www.wiganlscb.com/Professionals/Thresholds-of-Need-in-Wigan.aspx
status:
  reading: >-
    libsafeguard's own summary of levels 1 to 3 on the current page. It does not cover the higher levels, which
    are shown as level 4
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: "universal services are enough, with no referral or assessment"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Earliest Help (Additional Needs)"
    says: the child has one specific need that universal services cannot meet
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Early Help (Complex Needs)"
    says: "the child has several needs that will only improve with coordinated multi-agency support"
    cite: {document: levels, section: Level 3}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Level 1}}
    - number: 2
      id: earliest-help-additional-needs
      name: Earliest Help (Additional Needs)
      duty: early-help
      cite: {document: levels, section: Level 2}
    - number: 3
      id: early-help-complex-needs
      name: Early Help (Complex Needs)
      duty: early-help
      cite: {document: levels, section: Level 3}
    # Levels 1 to 3 end at early help, so a child who needs social care is above them.
    - {number: 4, id: level-4, name: Level 4, cite: {document: levels}}
  table:
    rows:
      - id: harm
        when: {any: [likely-significant-harm, significant-harm]}
        then: {level: 4, statute: section-47}
        cite: {document: levels}
      - id: child-in-need
        when: {any: [significant-welfare-concern, health-or-development-impaired, disabled]}
        then: {level: 4, statute: section-17}
        cite: {document: levels}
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
    professional: {id: front-door, name: "the Children's First Partnership Hub", cite: {document: levels}}

# The name and criteria of level 4 are from a 2014 page.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  judged:
    universal: universal
    earliest-help-additional-needs: early-help
    early-help-complex-needs: targeted-help
    complex-or-serious-needs-including-child-protection-concerns: child-protection
  definitions:
    level-4:
      name: "Level 4, Complex or serious needs including child protection concerns"
      says: "the child needs specialist services such as social care, and is referred immediately"
      cite: {document: older-page, section: Level 4}
  thresholds:
    levels:
      - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Level 1}}
      - number: 2
        id: earliest-help-additional-needs
        name: Earliest Help (Additional Needs)
        duty: early-help
        cite: {document: levels, section: Level 2}
      - number: 3
        id: early-help-complex-needs
        name: Early Help (Complex Needs)
        duty: early-help
        cite: {document: levels, section: Level 3}
      - number: 4
        id: complex-or-serious-needs-including-child-protection-concerns
        name: Complex or serious needs including child protection concerns
        cite: {document: older-page, section: Level 4}
    table:
      rows:
        - id: harm
          when: {any: [likely-significant-harm, significant-harm]}
          then: {level: 4, statute: section-47}
          cite: {document: older-page, section: Level 4}
        - id: child-in-need
          when: {any: [significant-welfare-concern, health-or-development-impaired, disabled]}
          then: {level: 4, statute: section-17}
          cite: {document: older-page, section: Level 4}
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

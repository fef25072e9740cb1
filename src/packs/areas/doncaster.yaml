# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: doncaster-2025
area: doncaster
title: Threshold document and Multi-Agency Levels of Need
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: Threshold document and Multi-Agency Levels of Need
    by: Doncaster Safeguarding Children Partnership
    url: http://dscp.org.uk/professionals
  escalation:
    title: "Doncaster protocol for resolving professional differences"
    published: 2020-08
    url: https://doncasterscb.proceduresonline.com/p_resolving_prof_diff.html
status:
  reading: "libsafeguard's own summary of the council's outline of the levels. It gives only the name of level 4"
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal Needs"
    says: "the child is developing as expected, and universal services can meet any minor needs"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Targeted Additional Needs"
    says: "needs are emerging, and another service may need to work alongside universal services"
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Complex Multiple Needs"
    says: >-
      needs are more significant and complex, with a team around the family and sometimes social care involvement
      under section 17
    cite: {document: levels, section: Level 3}

thresholds:
  levels:
    - number: 1
      id: universal-needs
      name: Universal Needs
      duty: universal
      cite: {document: levels, section: Level 1}
    - number: 2
      id: targeted-additional-needs
      name: Targeted Additional Needs
      duty: early-help
      cite: {document: levels, section: Level 2}
    - number: 3
      id: complex-multiple-needs
      name: Complex Multiple Needs
      duty: early-help
      cite: {document: levels, section: Level 3}
    - number: 4
      id: statutory-specialist-child-protection-needs
      name: Statutory Specialist/Child Protection Needs
      cite: {document: levels, section: Level 4}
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

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Doncaster's protocol for resolving professional differences (August 2020)"
        says: "The partnership's business unit is kept informed at every stage."
        cite: {document: escalation}
      cite: {document: escalation}

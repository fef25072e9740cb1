# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: cheshire-east-2025
area: cheshire-east
title: Multi-agency threshold framework
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england, pan-cheshire]
sources:
  levels:
    title: Multi-agency threshold framework
    by: "Cheshire East Safeguarding Children's Partnership"
    url: https://cescp.org.uk/professionals/procedures-and-guidance.aspx
  escalation:
    title: "The partnership's page on escalation"
    url: https://www.cescp.org.uk/professionals/escalation.aspx
status:
  reading: >-
    libsafeguard's own summary of the partnership's introduction and its page on escalation. It does not cover the
    framework's levels of need
  note: joint thresholds for Cheshire and Merseyside were being developed in September 2025
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "ChECS (known in 2015 as the Cheshire East Consultation Service)"
      cite: {document: levels}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Cheshire East's escalation procedure, which involves front-line managers at stage 2"
        says: "The managers' timescale for responding depends on the urgency."
        cite: {document: escalation}
      cite: {document: escalation}

# The levels are from a third party's model policy for schools.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  judged:
    universal: universal
    targeted: early-help
    complex: targeted-help
    specialist: child-protection
  definitions:
    level-1:
      name: "Level 1, Universal"
      says: "family, friends, the community and universal services meet the child's needs"
      cite: {document: levels, section: Level 1}
    level-2:
      name: "Level 2, Targeted"
      says: "the child has moderate difficulties and needs some extra help, mostly from the agency that noticed them"
      cite: {document: levels, section: Level 2}
    level-3:
      name: "Level 3, Complex"
      says: "the child has needs in several areas of life, and agencies work together to support the family"
      cite: {document: levels, section: Level 3}
    level-4:
      name: "Level 4, Specialist"
      says: "the child needs protection now, or joined-up support from a statutory service"
      cite: {document: levels, section: Level 4}
  thresholds:
    levels:
      - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Level 1}}
      - {number: 2, id: targeted, name: Targeted, duty: early-help, cite: {document: levels, section: Level 2}}
      - {number: 3, id: complex, name: Complex, duty: early-help, cite: {document: levels, section: Level 3}}
      - {number: 4, id: specialist, name: Specialist, cite: {document: levels, section: Level 4}}
    table:
      rows:
        - id: harm
          when: {any: [likely-significant-harm, significant-harm]}
          then: {level: 4, statute: section-47}
          cite: {document: levels, section: Level 4}
        - id: child-in-need
          when: {any: [significant-welfare-concern, health-or-development-impaired, disabled]}
          then: {level: 4, statute: section-17}
          cite: {document: levels, section: Level 4}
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

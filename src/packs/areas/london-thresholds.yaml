# SPDX-License-Identifier: LGPL-2.1-or-later
# London's levels, for the councils that have `levels-from` in authorities/england.yaml. They are not in london.yaml,
# because the boroughs that build on that pack have levels of their own.
safeguard-pack: 1
needs-library: "1.4"
id: london-thresholds-2025
area: london-thresholds
x-regional: true
title: "London's Threshold Document: Continuum of Help and Support"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: London's Threshold Document
    by: London Safeguarding Children Partnership
    published: 2023-09
    url: http://londonsafeguardingchildrenprocedures.co.uk/
status:
  reading: >-
    libsafeguard's own summary of the four levels in the September 2023 edition. Facts are matched to the levels by
    their national duty. The matrix of indicators is not included
  in-part: {read: 2026-12-29, open: levels}

definitions:
  level-1:
    name: "Level 1, No additional needs"
    says: "the services that are open to everyone are enough"
    cite: {document: levels, section: Level 1, page: 4}
  level-2:
    name: "Level 2, Early help"
    says: "agencies assess the child's needs together, and one professional leads the help"
    cite: {document: levels, section: Level 2, page: 4}
  level-3:
    name: "Level 3, Children with complex multiple needs"
    says: "the child is disabled or needs specialist help to stay well and develop, so children's social care assesses"
    cite: {document: levels, section: Level 3, page: 4}
  level-4:
    name: "Level 4, Children in acute need"
    says: "significant harm is happening or likely, or the child needs care or highly specialist services"
    cite: {document: levels, section: Level 4, page: 5}

thresholds:
  levels:
    - number: 1
      id: no-additional-needs
      name: No additional needs
      duty: universal
      cite: {document: levels, section: Level 1, page: 4}
    - number: 2
      id: early-help
      name: Early help
      duty: early-help
      cite: {document: levels, section: Level 2, page: 4}
    - number: 3
      id: complex-multiple-needs
      name: Children with complex multiple needs
      duty: section-17
      cite: {document: levels, section: Level 3, page: 4}
    - number: 4
      id: acute-need
      name: Children in acute need
      cite: {document: levels, section: Level 4, page: 5}
  levels-note: London's levels are not confirmed for this borough.
  # The rows keep the model's ids, which a borough's overlay may already use.
  table:
    pick: highest
    rows:
      - id: model-significant-harm
        when: {any: [likely-significant-harm, significant-harm, in-police-protection, emergency-protection-order, access-refused]}
        then: {level: 4, statute: section-47}
        cite: {document: levels, section: Level 4, page: 5}
      - id: model-danger-or-protection-plan
        when: {any: [immediate-danger, child-protection-plan]}
        then: {level: 4}
        cite: {document: levels, section: Level 4, page: 5}
      - id: model-child-in-need
        when:
          any: [significant-welfare-concern, health-or-development-impaired, disabled, young-carer, privately-fostered,
                homeless-at-16-or-17, family-without-a-home, nobody-to-care, unaccompanied-asylum-seeker, age-disputed]
        then: {level: 3, statute: section-17, clocks: [referral-decision, assessment]}
        cite: {document: levels, section: Level 3, page: 4}
      - id: model-early-help
        when: {any: [complex-needs, increasing-unmet-need, additional-need, needs-unclear]}
        then: {level: 2}
        cite: {document: levels, section: Level 2, page: 4}
      - id: model-universal
        when: {any: [good-progress, single-need-met-by-universal, {none: [additional-need, needs-unclear]}]}
        then: {level: 1}
        cite: {document: levels, section: Level 1, page: 4}

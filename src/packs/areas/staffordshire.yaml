# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: staffordshire-2025
area: staffordshire
title: "Accessing the Right Help at the Right Time (levels as named in 2016)"
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Threshold Framework 2023 (the levels are held as named in 2016)"
    published: 2023
    url: https://www.staffsscb.org.uk/threshold-framework-2/
  edition-2016:
    title: "Accessing the Right Help at the Right Time (of 2016; replaced since)"
    published: 2016
    url: https://doczz.net/doc/539531/accessing-the-right-help-at-the-right-time
status:
  reading: >-
    the project's own, of the introduction to the framework of 2023, and the list of contents of 2016, which names
    the levels; what they mean and the stages of a disagreement were not read
  note: >-
    the page gives the front door by its initials alone; which duty goes with which level was not read
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  levels:
    - number: 1
      id: universal-needs
      name: Universal Needs
      duty: universal
      cite: {document: edition-2016, section: Level 1}
    - {number: 2, id: additional-needs, name: Additional Needs, cite: {document: edition-2016, section: Level 2}}
    - number: 3
      id: multiple-complex-needs
      name: Multiple / Complex Needs
      cite: {document: edition-2016, section: Level 3}
    - number: 4
      id: acute-specialist-needs
      name: Acute / Specialist Needs
      cite: {document: edition-2016, section: Level 4}
  table:
    rows:
      - id: several-needs
        when: complex-needs
        then: {level: 3}
        cite:
          document: edition-2016
          section: Level 3
          verified: false
          because: "of this level only the name was read"
      - id: more-than-universal
        when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
        then: {level: 2}
        cite:
          document: edition-2016
          section: Level 2
          verified: false
          because: "of this level only the name was read"
      - id: doing-well
        when: {any: [good-progress, single-need-met-by-universal]}
        then: {level: 1}
        cite: {document: edition-2016, section: Level 1}
  routes:
    professional:
      id: front-door
      name: "SCAS, the front door of children's social care"
      cite: {document: levels}

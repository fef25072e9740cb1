# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: staffordshire-2025
area: staffordshire
title: "Accessing the Right Help at the Right Time (levels as named in 2016)"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Threshold Framework 2023 (levels as named in 2016)"
    published: 2023
    url: https://www.staffsscb.org.uk/threshold-framework-2/
  edition-2016:
    title: "Accessing the Right Help at the Right Time (2016; since replaced)"
    published: 2016
    url: https://doczz.net/doc/539531/accessing-the-right-help-at-the-right-time
status:
  reading: >-
    libsafeguard's own summary of the introduction to the 2023 framework and the 2016 table of contents, which names
    the levels. It does not cover the descriptions of the levels or the escalation stages
  note: the page gives only the initials of the front door. libsafeguard does not know which duty applies at each level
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
          because: "this is based only on the name of the level"
      - id: more-than-universal
        when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
        then: {level: 2}
        cite:
          document: edition-2016
          section: Level 2
          verified: false
          because: "this is based only on the name of the level"
      - id: doing-well
        when: {any: [good-progress, single-need-met-by-universal]}
        then: {level: 1}
        cite: {document: edition-2016, section: Level 1}
  routes:
    professional:
      id: front-door
      name: "SCAS, the front door for children's social care"
      cite: {document: levels}

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: staffordshire-2025
area: staffordshire
title: Threshold Framework 2023
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: Threshold Framework 2023
    published: 2023
    url: https://www.staffsscb.org.uk/threshold-framework-2/
  edition-2016:
    title: "Accessing the Right Help at the Right Time (2016; since replaced)"
    published: 2016
    url: https://doczz.net/doc/539531/accessing-the-right-help-at-the-right-time
status:
  reading: >-
    libsafeguard's own summary of the introduction to the 2023 framework, which gives only the initials of the front
    door. It does not cover the current levels of need or the escalation stages
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "SCAS, the front door for children's social care"
      cite: {document: levels}

# The levels are from the 2016 edition, which has been replaced.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  judged:
    universal-needs: universal
    additional-needs: early-help
    multiple-complex-needs: targeted-help
    acute-specialist-needs: child-in-need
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

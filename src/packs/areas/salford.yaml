# SPDX-License-Identifier: LGPL-2.1-or-later
# Beside the arrangements of 2022. The guidance has stages of support in place of numbered levels; their names were
# not read, so there are no levels here.
safeguard-pack: 1
id: salford-today
overlays: salford
beside: salford-2022
title: "Salford's front door and escalation, from its partnership's pages"
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
sources:
  levels:
    title: "Support and Safeguarding in Salford: helping children to thrive"
    by: Salford Safeguarding Children Partnership
    url: https://safeguardingchildren.salford.gov.uk/professionals/support-and-safeguarding-formerly-thresholds-of-need
  bulletin:
    title: "Salford Safeguarding Children Partnership, bulletin of March 2023"
    by: Salford Safeguarding Children Partnership
    published: 2023-03
    url: https://safeguardingchildren.salford.gov.uk/news/march-2023/
  pathways:
    title: "Salford Safeguarding Children Partnership, pathway guidance"
    by: Salford Safeguarding Children Partnership
    url: https://safeguardingchildren.salford.gov.uk/professionals/policies-and-procedures/pathway-guidance/
status:
  reading: >-
    the project's own, of the partnership's introduction to its guidance, its page on pathways and a bulletin; the
    guidance and the escalation policy were not read
  note: the contacts and the steps rest on text of March 2023; the guidance is said to be under review
  in-part: {read: 2026-12-01, open: levels}

contacts:
  front-door:
    name: the Bridge Partnership
    for: anybody who worries about a child; a referral is made on its online form
    concerns: office-hours
    hours: "08:30-16:30"
    telephone: 0161 603 4500
    verified: false
    because: the bulletin is of March 2023, and nobody has rung the number
    cite: {document: bulletin}
  emergency-duty-team:
    name: the emergency duty team
    for: anybody who worries about a child while the Bridge Partnership is closed
    concerns: out-of-hours
    telephone: 0161 794 8888
    verified: false
    because: the bulletin is of March 2023, and nobody has rung the number
    cite: {document: bulletin}

not-shown:
  stages-of-support:
    name: The stages of support
    says: they took the place of four numbered thresholds; their names, and what leads to each, were not read
    cite: {document: levels}

thresholds:
  unnumbered-levels: {}
  routes:
    professional: {id: front-door, name: the Bridge Partnership through its online form, cite: {document: bulletin}}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Salford's own challenge and escalation policy (talk first, then its formal process and form)"
        says: >-
          it applies in place of the Greater Manchester chapter; the professionals first try to settle it quickly, with
          respect and from the evidence, and then use the formal process, whose stages and time limits are not known
          here
        cite:
          - {document: pathways}
          - {document: bulletin, section: Escalation and Professional Challenge}
      cite: {document: pathways}

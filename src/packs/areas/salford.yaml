# SPDX-License-Identifier: LGPL-2.1-or-later
# Beside the arrangements of 2022. The guidance has stages of support in place of numbered levels; their names were
# not read, so there are no levels here.
safeguard-pack: 1
id: salford-today
overlays: salford
beside: salford-2022
title: "Salford's front door and escalation process, from the partnership's website"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
sources:
  levels:
    title: "Support and Safeguarding in Salford: helping children to thrive"
    by: Salford Safeguarding Children Partnership
    url: https://safeguardingchildren.salford.gov.uk/professionals/support-and-safeguarding-formerly-thresholds-of-need
  bulletin:
    title: "Salford Safeguarding Children Partnership, March 2023 bulletin"
    by: Salford Safeguarding Children Partnership
    published: 2023-03
    url: https://safeguardingchildren.salford.gov.uk/news/march-2023/
  pathways:
    title: "Salford Safeguarding Children Partnership, pathway guidance"
    by: Salford Safeguarding Children Partnership
    url: https://safeguardingchildren.salford.gov.uk/professionals/policies-and-procedures/pathway-guidance/
status:
  reading: >-
    libsafeguard's own summary of the partnership's introduction to its guidance, its page on pathways and a bulletin.
    It has not been checked against the guidance or the escalation policy
  note: the contacts and steps come from a March 2023 source. The guidance is reported to be under review
  in-part: {read: 2026-12-01, open: levels}

contacts:
  front-door:
    name: the Bridge Partnership
    for: anyone who is concerned about a child. Use the online form to make a referral
    concerns: office-hours
    hours: "08:30-16:30"
    telephone: 0161 603 4500
    verified: false
    because: the bulletin dates from March 2023, and the number has not been tested
    cite: {document: bulletin}
  emergency-duty-team:
    name: the emergency duty team
    for: anyone who is concerned about a child when the Bridge Partnership is closed
    concerns: out-of-hours
    telephone: 0161 794 8888
    verified: false
    because: the bulletin dates from March 2023, and the number has not been tested
    cite: {document: bulletin}

not-shown:
  stages-of-support:
    name: The stages of support
    says: these stages replaced the four numbered thresholds. Their names and criteria are not included in libsafeguard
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
        name: "Salford's own challenge and escalation policy (talk first, then use its formal process and form)"
        says: >-
          this policy applies instead of the Greater Manchester chapter. Professionals first try to resolve the
          disagreement quickly, respectfully and using the evidence. They then use the formal process, but
          libsafeguard does not include its stages or timescales
        cite:
          - {document: pathways}
          - {document: bulletin, section: Escalation and Professional Challenge}
      cite: {document: pathways}

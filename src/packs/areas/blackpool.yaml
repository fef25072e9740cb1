# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: blackpool-2025
area: blackpool
title: Working Well with Children and Families in Lancashire
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
carries-over: {edition: lancashire-2025, because: three councils share the first two parts of the guidance}
sources:
  levels:
    title: "Working Well with Children and Families in Lancashire"
    url: https://docslib.org/doc/10418702/working-well-with-children-and-families-in-lancashire
  escalation:
    title: "Blackpool children's services procedures, on concerns and disagreements"
    url: http://blackpoolchildcare.proceduresonline.com/p_concerns.html
status:
  reading: >-
    libsafeguard's own summary of the levels that the three councils share, the name of the front door and the opening
    of Blackpool's escalation protocol
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "the Blackpool Families Rock Request for Support Hub"
      cite: {document: levels}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Blackpool's own protocol, which starts with the social worker's first line manager"
        says: "The protocol sets a timescale for that step, but libsafeguard does not include it."
        cite: {document: escalation}
      cite: {document: escalation}

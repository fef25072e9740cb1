# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: blackburn-with-darwen-2025
area: blackburn-with-darwen
title: Working Well with Children and Families in Lancashire
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
carries-over: {edition: lancashire-2025, because: three councils share the first two parts of the guidance}
sources:
  levels:
    title: "Working Well with Children and Families in Lancashire"
    url: https://docslib.org/doc/10418702/working-well-with-children-and-families-in-lancashire
status:
  reading: >-
    libsafeguard's own summary of the levels that the three councils share. It does not cover the borough's own part
    of the guidance or its front door
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    # In place of the county's front door, which is not this council's; its own was not read.
    professional: {id: front-door, name: "children's social care in Blackburn with Darwen", cite: {document: levels}}

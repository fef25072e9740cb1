# SPDX-License-Identifier: LGPL-2.1-or-later
# Beside the arrangements of 2019, which keep the levels and the front door: no newer text was found.
safeguard-pack: 1
id: stockport-today
overlays: stockport
beside: stockport-2019
title: Stockport multi-agency guidance on levels of need (March 2017; no later version found)
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
sources:
  levels:
    title: Stockport multi-agency guidance on levels of need
    by: Stockport Safeguarding Children Partnership
    published: 2017-03
    url: https://fdocuments.net/document/stockport-multi-agency-guidance-on-levels-of-stockport-multi-agency-guidance-on.html
    verified: false
    because: the guidance dates from March 2017. No later edition was found, but it may no longer apply
status:
  reading: libsafeguard's own summary of a copy of the guidance, up to the start of level 3
  note: this is based on old guidance, from March 2017
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal services"
    says: >-
      the child is doing well with universal services, which can also meet a single need (a second need means an early
      help assessment and level 2)
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Additional needs"
    says: >-
      a targeted service gives coordinated help, perhaps briefly, through a team around the child and an early help
      assessment that is stored centrally for others with a concern to find
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Increasing concerns"
    says: the child's needs are unmet, complex and increasing
    cite: {document: levels, section: Level 3}

thresholds:
  names:
    early-help-assessment: "An Early Help Assessment, with a team around the child (March 2017 guidance)"

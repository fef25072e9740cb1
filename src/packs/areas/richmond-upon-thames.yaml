# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: richmond-upon-thames-2025
area: richmond-upon-thames
title: Thresholds of the Kingston and Richmond Safeguarding Children Partnership
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england, london]
carries-over: {edition: kingston-and-richmond-2025, because: the two boroughs have one partnership}
sources:
  levels:
    title: "London Threshold Document: Continuum of Help and Support"
    published: 2023-02
    url: https://kingstonandrichmondsafeguardingchildrenpartnership.org.uk/guidance-policies-and-procedures/threshold
status:
  reading: >-
    libsafeguard's own summary of the levels that the two boroughs share. It does not cover this borough's front door
  in-part: {read: 2026-12-01, open: levels}

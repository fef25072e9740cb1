# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: derby-2025
area: derby
title: Derby and Derbyshire threshold document
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
carries-over: {edition: derbyshire-2025, because: the two councils have one partnership and one threshold document}
sources:
  levels:
    title: "Derby and Derbyshire threshold document"
    by: Derby and Derbyshire Safeguarding Children Partnership
    url: https://derbyshire.gov.uk/social-health/children-and-families/support-for-families/starting-point-referral-form/starting-point-request-for-support-form.aspx
status:
  reading: >-
    libsafeguard's own summary of the partnership's levels, as the county council describes them. It does not cover
    the city's front door
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    # In place of the county's front door, which is not this council's; its own was not read.
    professional: {id: front-door, name: "children's social care in the city of Derby", cite: {document: levels}}

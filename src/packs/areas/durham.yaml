# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: durham-2025
area: durham
title: Durham Thresholds Guidance (September 2020)
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Durham Thresholds Guidance (September 2020)"
    by: Durham Safeguarding Children Partnership
    published: 2020-09
    url: https://durham-scp.org.uk/professionals/thresholds/
status:
  reading: >-
    libsafeguard's own summary of the partnership's page on thresholds. It does not cover the guidance, which sets out
    the levels of need
  note: "there is a procedure for disagreements with First Contact, which is not included in libsafeguard"
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "First Contact (one number for safeguarding and for early help)"
      cite: {document: levels}

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: durham-2025
area: durham
title: Durham Thresholds Guidance (of September 2020)
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Durham Thresholds Guidance (of September 2020)"
    by: Durham Safeguarding Children Partnership
    published: 2020-09
    url: https://durham-scp.org.uk/professionals/thresholds/
status:
  reading: >-
    the project's own, of the partnership's page on thresholds; the guidance, which has the levels of need, was not
    read
  note: "a disagreement with First Contact has a procedure, which was not read"
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "First Contact (one number for safeguarding and for early help)"
      cite: {document: levels}

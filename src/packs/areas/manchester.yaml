# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: manchester-2025
area: manchester
title: "Escalation process of the former board (from before 2019)"
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england, greater-manchester]
sources:
  protocol:
    title: "Escalation and Resolution Protocol"
    by: Manchester Safeguarding Partnership
    url: https://www.manchestersafeguardingpartnership.co.uk/multi-agency-policy-and-procedures-childrens/
    verified: false
    because: "the list of policies names it; its text was not read"
  former-process:
    title: "Escalation process of the former board (from before 2019; probably replaced)"
    url: https://paperzz.com/doc/9139469
status:
  reading: >-
    the project's own, of the former board's escalation process, and the partnership's list of policies; the levels
    of need and the front door were not read
  note: "a draft of 2015 counts five levels of need; whether there are five today is not known"
  in-part: {read: 2026-12-01, open: protocol}

# The old limits are told and not counted: the protocol of today has probably replaced them.
escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Manchester's own Escalation and Resolution Protocol"
        says: >-
          Before 2019 all who were involved met within 5 working days of a matter staying unsettled, and had the
          minutes within 15; the service lead for safeguarding had at most 15 working days to decide on the detail
          of a child protection plan. These limits have probably been replaced.
        cite: [{document: protocol}, {document: former-process}]
      cite: {document: protocol}

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: manchester-2025
area: manchester
title: "The former board's escalation process (before 2019)"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england, greater-manchester]
sources:
  protocol:
    title: "Escalation and Resolution Protocol"
    by: Manchester Safeguarding Partnership
    url: https://www.manchestersafeguardingpartnership.co.uk/multi-agency-policy-and-procedures-childrens/
    verified: false
    because: "the partnership's list of policies names this protocol, but its text is not included in libsafeguard"
  former-process:
    title: "The former board's escalation process (before 2019; probably replaced)"
    url: https://paperzz.com/doc/9139469
status:
  reading: >-
    libsafeguard's own summary of the former board's escalation process and the partnership's list of policies. It
    does not cover the levels of need or the front door
  note: "a 2015 draft has five levels of need. It is not known whether there are still five"
  in-part: {read: 2026-12-01, open: protocol}

# The old limits are told and not counted: the protocol of today has probably replaced them.
escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Manchester's own Escalation and Resolution Protocol"
        says: >-
          Before 2019, everyone involved met within 5 working days if a disagreement was not resolved, and received
          the minutes within 15. The service lead for safeguarding had up to 15 working days to decide on the detail
          of a child protection plan. These timescales have probably been replaced.
        cite: [{document: protocol}, {document: former-process}]
      cite: {document: protocol}

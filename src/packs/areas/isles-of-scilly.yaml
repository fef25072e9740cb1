# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: isles-of-scilly-2025
area: isles-of-scilly
title: Threshold Tool
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
carries-over: {edition: cornwall-2025, because: the two councils have one partnership}
sources:
  levels:
    title: "Threshold Tool (from an undated page written under the former board)"
    by: Our Safeguarding Children Partnership for Cornwall and the Isles of Scilly
    url: https://www.supportincornwall.org.uk/kb5/cornwall/directory/site.page?id=kFKlmieyATU
status:
  reading: >-
    only a link to the partnership's threshold tool. It does not cover the current levels of need or the islands'
    front door
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    # In place of the county's front door, which is not this council's; its own was not read.
    professional: {id: front-door, name: "children's social care in the Isles of Scilly", cite: {document: levels}}

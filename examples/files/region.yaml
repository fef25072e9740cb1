# SPDX-License-Identifier: LGPL-2.1-or-later
# Rules shared by every town in a made-up region. They form a layer between the national guidance
# and each town's own pack.
safeguard-pack: 1
id: our-region
area: our-region
title: Procedures of a region (made up)
in-force: {from: 2019-04-01}
published: 2019-04-01
builds-on: [england]
sources:
  procedures: {title: Procedures of a region (made up), published: 2019}
timescales:
  referral-answered:
    name: The referrer is informed of the next steps
    limit: 1 working day
    starts: referral-received
    met-by: referral-decided
    holder: local-authority
    cite: {document: procedures, section: "4"}

# SPDX-License-Identifier: LGPL-2.1-or-later
# A council with its own indicator and timescales. These rules are made up. They are not Rutland's real arrangements.
safeguard-pack: 1
id: rutland-own-rules
overlays: rutland
title: Our own rules
in-force: {from: 2026-04-01}
thresholds:
  topics:
    home: {name: Home, indicators: {cold: {says: The home is cold, response: child-in-need}}}
timescales:
  assessment:
    {name: Assessment, limit: 10 working days, starts: referral-received, met-by: assessment-completed,
     holder: local-authority}
  family-seen:
    {name: A social worker sees the family, limit: 3 working days, starts: referral-received, met-by: family-seen,
     holder: local-authority}

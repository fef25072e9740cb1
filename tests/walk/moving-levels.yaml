# SPDX-License-Identifier: LGPL-2.1-or-later
# A council with its own facts and levels. These rules are made up. They are not Rutland's real arrangements.
safeguard-pack: 1
id: rutland-own-levels
overlays: rutland
title: Our own levels
in-force: {from: 2026-04-01}
facts:
  amber-marker: {ask: "Does the child have an amber marker?"}
  red-marker: {ask: "Does the child have a red marker?"}
thresholds:
  topics:
    home: {name: Home, indicators: {cold: {says: The home is cold, response: child-in-need, level: amber}}}
  levels:
    - {number: 1, id: green, name: Green, duty: universal}
    - {number: 2, id: amber, name: Amber, duty: section-17}
    - {number: 3, id: red, name: Red, duty: section-47}
  table:
    pick: highest
    rows:
      - {id: amber, when: amber-marker, then: {level: 2, statute: section-17}}
      - {id: red, when: red-marker, then: {level: 3, statute: section-47}}

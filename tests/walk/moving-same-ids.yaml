# SPDX-License-Identifier: LGPL-2.1-or-later
# Amber is a milder level here than in moving-levels.yaml. These rules are made up. They are not Darlington's real arrangements.
safeguard-pack: 1
id: darlington-own-levels
overlays: darlington
title: Our own levels
in-force: {from: 2026-04-01}
thresholds:
  levels:
    - {number: 1, id: amber, name: Amber, duty: universal}
    - {number: 2, id: orange, name: Orange, duty: section-17}
    - {number: 3, id: red, name: Red, duty: section-47}

# SPDX-License-Identifier: LGPL-2.1-or-later
# Made-up standards for schools, and made-up grades.
safeguard-pack: 1
id: rutland-audits
overlays: rutland
in-force: {from: 2026-04-01}
adopts: {model: 2026, by: the executive}
governance:
  expectations:
    site: {name: A secure site, set: section-175}
    reason: {name: Reasons for absence, set: section-175}
    s11-training: {name: Training, set: section-11}
    s11-learning: {"off": it is covered in reviews}
  grades:
    red: {name: Red, meets: false}
    green: {name: Green, meets: true}

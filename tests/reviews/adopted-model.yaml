# SPDX-License-Identifier: LGPL-2.1-or-later
# An invented partnership that has adopted the model arrangements.
safeguard-pack: 1
id: ours
overlays: rutland
in-force: {from: 2024-04-01}
adopts: {model: 2026, by: the lead safeguarding partners}
calendar: {year-begins: 1 April}

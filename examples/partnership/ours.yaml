# SPDX-License-Identifier: LGPL-2.1-or-later
# An invented partnership of two councils that has adopted the model arrangements.
safeguard-pack: 1
id: ours
overlays: [hartlepool, stockton-on-tees]
partnership: Example Safeguarding Children Partnership
in-force: {from: 2024-04-01}
adopts: {model: 2026, by: the lead safeguarding partners}
calendar: {year-begins: 1 April}

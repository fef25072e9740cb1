# SPDX-License-Identifier: LGPL-2.1-or-later
# A partnership that adopts the whole model. These are not Rutland's real arrangements.
safeguard-pack: 1
id: rutland-model
overlays: rutland
title: The model, unchanged
in-force: {from: 2024-01-01}
adopts: {model: 2026, by: the lead safeguarding partners}

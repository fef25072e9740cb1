# SPDX-License-Identifier: LGPL-2.1-or-later
# Makes London's 5 working days at stage 1 a deadline in Islington.
safeguard-pack: 1
id: london-adopted
overlays: islington
in-force: {from: 2025-01-01}
adopts: {edition: london-2025, by: the executive}

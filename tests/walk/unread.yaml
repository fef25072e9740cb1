# SPDX-License-Identifier: LGPL-2.1-or-later
# An area that allows no machine reading. These are not Rutland's real arrangements.
safeguard-pack: 1
id: rutland-unread
overlays: rutland
title: No machine reading
in-force: {from: 2026-04-01}
text-reading: {enabled: false}

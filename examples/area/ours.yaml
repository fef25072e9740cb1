# SPDX-License-Identifier: LGPL-2.1-or-later
# Invented local rules for the examples. They are not Leeds's real arrangements.
safeguard-pack: 1
id: ours
overlays: leeds
title: Our local rules
in-force: {from: 2026-01-01}
adopts: {model: 2026, by: the executive}
governance:
  bodies:
    executive: {name: the Partnership Board, quorum: all three partners}

# SPDX-License-Identifier: LGPL-2.1-or-later
# Made up for the tests.
safeguard-pack: 1
id: shares-for-tests
overlays: birmingham
title: Our funding agreement
in-force: {from: 2025-04-01}
funding:
  shares:
    total: £200,000
    police: £20,000
    health: 30%
    local-authority: the rest

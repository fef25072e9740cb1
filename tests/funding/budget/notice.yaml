# SPDX-License-Identifier: LGPL-2.1-or-later
# Made up for the tests.
safeguard-pack: 1
id: notice-for-tests
overlays: kirklees
title: Our funding agreement
in-force: {from: 2025-04-01}
funding:
  notice: {months: 6}

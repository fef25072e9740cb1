# SPDX-License-Identifier: LGPL-2.1-or-later
# Made up for the tests.
safeguard-pack: 1
id: our-town-2024
area: our-town
title: Our arrangements
in-force: {from: 2024-04-01, to: 2025-03-31}
published: 2024-04-01
builds-on: [england]
sources:
  arrangements: {title: Our arrangements, published: 2024}
funding:
  notice: {months: 12, cite: {document: arrangements, section: "1"}}
  shares:
    police: 40%
    health: 60%

# SPDX-License-Identifier: LGPL-2.1-or-later
# The telephone numbers to show in answers. Replace the area and the numbers with your own.
safeguard-pack: 1
id: kirklees-numbers
overlays: kirklees
title: The council's telephone numbers
in-force: {from: 2026-01-01}
contacts:
  by-day:
    name: the front door
    telephone: 01632 960001
    concerns: office-hours
    hours: "08:30-17:00"
    checked: 2026-12-01
  at-night:
    name: the emergency duty team
    telephone: 01632 960002
    concerns: out-of-hours
    checked: 2026-12-01
  designated-officer:
    name: the designated officer
    telephone: 01632 960003
    concerns: allegations
    checked: 2026-12-01

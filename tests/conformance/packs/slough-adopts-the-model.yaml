# SPDX-License-Identifier: LGPL-2.1-or-later
# A council without a pack adopts the model. These rules are made up, and are not Slough's.
safeguard-pack: 1
id: slough-adopts-the-model
overlays: slough
in-force: {from: 2026-04-01}
adopts: {model: 2026, by: the lead safeguarding partners}
governance:
  bodies:
    executive: {name: the Executive Board, size: 9, quorum: half of the members and all three partners}
escalation:
  ladders:
    between-practitioners:
      - Worker to worker: 1 working day
      - Team managers: 3 working days
      - Heads of service: 5 working days
      - The Executive Board: 10 working days

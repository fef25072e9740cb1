# SPDX-License-Identifier: LGPL-2.1-or-later
# Beside the arrangements of 2019, which keep the levels and the front door: no newer text was found.
safeguard-pack: 1
id: stockport-today
overlays: stockport
beside: stockport-2019
title: Stockport multi-agency guidance on levels of need (March 2017; no later one was found)
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
sources:
  levels:
    title: Stockport multi-agency guidance on levels of need
    by: Stockport Safeguarding Children Partnership
    published: 2017-03
    url: https://fdocuments.net/document/stockport-multi-agency-guidance-on-levels-of-stockport-multi-agency-guidance-on.html
    verified: false
    because: it is of March 2017 and no later edition was found; that it still holds is not shown
status:
  reading: the project's own, of a copy of the guidance up to the beginning of level 3
  note: it rests on old text, the guidance of March 2017
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal services"
    says: >-
      the child gets on well with what is open to all, which can meet one need too; a second need leads to an early
      help assessment and level 2
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Additional needs"
    says: >-
      a targeted service helps, perhaps briefly, in step with others: an early help assessment and a team around the
      child; the assessment is kept in one place, where others with a worry can find it
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Increasing concerns"
    says: needs that are not met, are complex and grow
    cite: {document: levels, section: Level 3}

thresholds:
  names:
    early-help-assessment: "An Early Help Assessment, with a team around the child (guidance of March 2017)"

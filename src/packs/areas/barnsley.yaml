# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: barnsley-2025
area: barnsley
title: Thresholds for intervention guide
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Thresholds for intervention guide"
    by: Barnsley Safeguarding Children Partnership
    url: https://www.barnsley.gov.uk/services/children-young-people-and-families/early-help-for-families/early-help-toolkit-for-practitioners/thresholds-for-intervention-guidance
status:
  reading: >-
    the project's own, of most of the council's page, which has the five levels in short; the front door and the
    stages of a disagreement were not read
  note: "which duty goes with which level was not read, so nothing leads above level 2"
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Thriving"
    says: "the child is well, and prevention keeps it so"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Getting advice"
    says: "it is enough to advise, and to say where help is found"
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Getting help"
    says: "focused work, with goals"
    cite: {document: levels, section: Level 3}
  level-4:
    name: "Level 4, Getting more help"
    says: "wider and more specialised work, with goals"
    cite: {document: levels, section: Level 4}
  level-5:
    name: "Level 5, Getting risk support"
    says: "services stay involved because of the risk, though help has failed or cannot be used"
    cite: {document: levels, section: Level 5}

thresholds:
  levels:
    - {number: 1, id: thriving, name: Thriving, cite: {document: levels, section: Level 1}}
    - {number: 2, id: getting-advice, name: Getting advice, cite: {document: levels, section: Level 2}}
    - {number: 3, id: getting-help, name: Getting help, cite: {document: levels, section: Level 3}}
    - {number: 4, id: getting-more-help, name: Getting more help, cite: {document: levels, section: Level 4}}
    - {number: 5, id: getting-risk-support, name: Getting risk support, cite: {document: levels, section: Level 5}}
  table:
    rows:
      - id: more-than-universal
        when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
        then: {level: 2}
        cite: {document: levels, section: Level 2}
      - id: doing-well
        when: good-progress
        then: {level: 1}
        cite: {document: levels, section: Level 1}

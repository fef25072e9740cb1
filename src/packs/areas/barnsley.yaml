# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: barnsley-2025
area: barnsley
title: Thresholds for intervention guide
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Thresholds for intervention guide"
    by: Barnsley Safeguarding Children Partnership
    url: https://www.barnsley.gov.uk/services/children-young-people-and-families/early-help-for-families/early-help-toolkit-for-practitioners/thresholds-for-intervention-guidance
status:
  reading: >-
    libsafeguard's own summary of most of the council's page, which outlines the five levels. It does not cover the
    front door or the escalation stages
  note: "libsafeguard does not know which duty applies at each level, so its local criteria stop at level 2"
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Thriving"
    says: "the child is doing well, and preventive services help to keep it that way"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Getting advice"
    says: "advice and signposting are enough"
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Getting help"
    says: "the child needs focused support with clear goals"
    cite: {document: levels, section: Level 3}
  level-4:
    name: "Level 4, Getting more help"
    says: "the child needs more extensive and specialist support with clear goals"
    cite: {document: levels, section: Level 4}
  level-5:
    name: "Level 5, Getting risk support"
    says: "help has not worked or cannot be used, but services stay involved because of the risk"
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

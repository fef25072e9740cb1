# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: newcastle-upon-tyne-2025
area: newcastle-upon-tyne
title: "Multi-Agency Thresholds Guidance and Continuum of Help and Support Framework (of March 2018)"
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: >-
      Multi-Agency Thresholds Guidance and Continuum of Help and Support Framework (of March 2018; there may be a
      newer one)
    published: 2018-03
    url: http://newcastlescb.proceduresonline.com/chapters/p_cont_help_supp.html
  escalation:
    title: "Newcastle safeguarding, escalation"
    url: https://www.newcastlesafeguarding.org.uk/escalation/
status:
  reading: >-
    the project's own, of the names of the four levels, and the beginning of the page on escalation; what the levels
    mean and the front door were not read
  note: "which duty goes with which level was not read, so nothing leads above level 2"
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Level 1}}
    - {number: 2, id: additional, name: Additional, cite: {document: levels, section: Level 2}}
    - {number: 3, id: integrated, name: Integrated, cite: {document: levels, section: Level 3}}
    - {number: 4, id: specialist, name: Specialist, cite: {document: levels, section: Level 4}}
  table:
    rows:
      - id: more-than-universal
        when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
        then: {level: 2}
        cite:
          document: levels
          section: Level 2
          verified: false
          because: "of this level only the name was read"
      - id: doing-well
        when: {any: [good-progress, single-need-met-by-universal]}
        then: {level: 1}
        cite: {document: levels, section: Level 1}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      stages:
        - id: practitioners
          name: "The front-line practitioners"
          do: "settle it between you"
          holder: parties
          leads-to: [later-stages]
          note: "informally, as early as you can"
          cite: {document: escalation}
        - id: later-stages
          name: "The later stages"
          do: "open the procedure, whose later stages are not held here"
          holder: parties
          cite: {document: escalation}
      cite: {document: escalation}

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: newcastle-upon-tyne-2025
area: newcastle-upon-tyne
title: Multi-Agency Thresholds Guidance and Continuum of Help and Support Framework
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: >-
      Multi-Agency Thresholds Guidance and Continuum of Help and Support Framework (March 2018; there may be a newer
      version)
    published: 2018-03
    url: http://newcastlescb.proceduresonline.com/chapters/p_cont_help_supp.html
  escalation:
    title: "Newcastle safeguarding, escalation"
    url: https://www.newcastlesafeguarding.org.uk/escalation/
status:
  reading: >-
    libsafeguard's own summary of the start of the page on escalation. It does not cover the current levels of need or
    the front door
  in-part: {read: 2026-12-01, open: levels}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      stages:
        - id: practitioners
          name: "The front-line practitioners"
          do: "resolve the disagreement"
          holder: parties
          leads-to: [later-stages]
          note: "informally, as early as you can"
          cite: {document: escalation}
        - id: later-stages
          name: "The later stages"
          do: "follow the local procedure (libsafeguard does not include its later stages)"
          holder: parties
          cite: {document: escalation}
      cite: {document: escalation}

# The levels date from March 2018.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  judged:
    universal: universal
    additional: early-help
    integrated: targeted-help
    specialist: child-in-need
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
            because: "this is based only on the name of the level"
        - id: doing-well
          when: {any: [good-progress, single-need-met-by-universal]}
          then: {level: 1}
          cite: {document: levels, section: Level 1}

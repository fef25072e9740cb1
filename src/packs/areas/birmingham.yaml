# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: birmingham-2025
area: birmingham
title: Right Help Right Time (from its forerunner of 2015)
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Right Service, Right Time (the booklet of 2015; now Right Help Right Time)"
    published: 2015-03
    url: https://issuu.com./wilsonstuart/docs/rsrt_practitioners_booklet
  school:
    title: "A school's page on the Birmingham Safeguarding Children Partnership"
    url: https://www.grendon.bham.sch.uk/page/?title=Birmingham+Safeguarding+Children+Partnership+%28BSCP%29&pid=584
  escalation:
    title: "An undated training slide on disagreements in Birmingham"
    url: https://slideplayer.com./amp/11716930
status:
  reading: >-
    the project's own, of the beginning of the booklet of 2015, a school's page, and one training slide; today's
    guidance was not read
  note: >-
    the booklet gives its four levels no numbers, and their names may have changed; the procedures of the West
    Midlands apply now, and what they say of disagreements was not read
  in-part: {read: 2026-12-01, open: levels}

definitions:
  universal:
    name: "Universal (as named in 2015)"
    says: "services for all, such as maternity care, school and youth work; no higher level ends them"
    cite: {document: levels}
  universal-plus:
    name: "Universal Plus (as named in 2015)"
    says: "the second of the four; what it means was not read"
    cite: {document: levels}
  additional-needs:
    name: "Additional Needs (as named in 2015)"
    says: "the third of the four; the child may need targeted support"
    cite: {document: levels}
  complex-significant:
    name: "Complex/Significant (as named in 2015)"
    says: "whoever suspects significant harm refers straight away, and a plan may follow. It is the last of the four"
    cite: {document: levels}

thresholds:
  unnumbered-levels:
    universal: [universal]
    universal-plus: []
    additional-needs: []
    complex-significant: [section-47]
  routes:
    professional:
      id: front-door
      name: "the Children's Advice and Support Service (CASS)"
      cite: {document: school}

timescales:
  professionals-agree:
    name: The professionals settle it between them
    limit: 5 working days
    starts: raised
    met-by: [resolved, withdrawn, entered-later-stages]
    note: one working week; from when it counts is not said, so it is counted from the day on which it was raised
    first-screen:
      headline: Settle it between you {by}
      late: Take it further today
      short: settle it between you
    cite: {document: escalation, verified: false, because: the procedures that apply today were not read}

escalation:
  immediate-risk:
    route: >-
      ring 999 and ask for the police; tell the Children's Advice and Support Service, or the emergency duty team, at
      once
    cite: {document: escalation}
  first-screens:
    - id: from-an-old-slide
      fits: between-practitioners
      headline: Talk together today about what the child needs.
      steps:
        - do: "Set out where you agree, where you do not, and what that means for the risk to the child."
          who: those who disagree
          by: today
        - stage
        - next-stage
      family: Tell them what help goes on.
      why: "The week is from old text: check it in today's procedures of the West Midlands."
      cite: {document: escalation}
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      stages:
        - id: professionals
          name: The professionals who disagree
          do: settle it between you
          holder: parties
          leads-to: [later-stages]
          clocks: [professionals-agree]
          cite: {document: escalation}
        - id: later-stages
          name: The later stages, in the procedures of the West Midlands
          do: open the procedures of the West Midlands, whose stages are not held here
          holder: parties
          cite: {document: escalation}
      cite: {document: escalation}

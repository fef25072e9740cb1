# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
needs-library: "1.4"
id: birmingham-2025
area: birmingham
title: Right Help Right Time
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Right Service, Right Time (2015 booklet, now called Right Help Right Time)"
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
    libsafeguard's own summary of a school's web page and one training slide, for who to contact. It does not cover
    the current levels of need or the West Midlands procedures
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "the Children's Advice and Support Service (CASS)"
      cite: {document: school}

escalation:
  immediate-risk:
    route: >-
      call 999 and ask for the police, then immediately tell the Children's Advice and Support Service or the
      emergency duty team
    cite: {document: escalation}
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "the West Midlands procedure for disagreements"
        says: "Its stages and timescales are not included in libsafeguard."
        cite: {document: escalation}
      cite: {document: escalation}

# The 2015 booklet has been replaced, and the training slide is not the partnership's own.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  judged:
    universal: universal
    universal-plus: early-help
    additional-needs: targeted-help
    complex-significant: child-protection
  # A stored tick of the old step completes the national one.
  steps: {from-an-old-slide-1: about-a-child-1}
  definitions:
    universal:
      name: "Universal (as named in 2015)"
      says: >-
        services for all children, such as maternity care, school and youth work, which continue at every higher level
      cite: {document: levels}
    universal-plus:
      name: "Universal Plus (as named in 2015)"
      says: "the second of four levels. Its description is not included in libsafeguard"
      cite: {document: levels}
    additional-needs:
      name: "Additional Needs (as named in 2015)"
      says: "the third of four levels, where the child may need targeted support"
      cite: {document: levels}
    complex-significant:
      name: "Complex/Significant (as named in 2015)"
      says: >-
        anyone who suspects significant harm refers straight away, and a plan may follow. This is the highest of four
        levels
      cite: {document: levels}
  thresholds:
    level-for: {early-help: universal-plus, targeted-help: additional-needs}
    unnumbered-levels:
      universal: [universal]
      universal-plus: []
      additional-needs: []
      complex-significant: [section-47]
  timescales:
    professionals-agree:
      name: Resolution by the professionals
      also: [the-professionals-settle-it-between-them]
      limit: 5 working days
      starts: raised
      met-by: [resolved, withdrawn, entered-later-stages, left-professionals]
      note: >-
        one working week. The source does not say when the week starts, so it is counted from the date the disagreement
        was raised
      first-screen:
        headline: Resolve the disagreement {by}
        late: Escalate the disagreement today
        short: resolve the disagreement
        steps:
          - {do: Resolve the disagreement., who: those who disagree}
      cite: {document: escalation, verified: false, because: this has not been checked against the current procedures}
  escalation:
    first-screens:
      - id: from-an-old-slide
        fits: between-practitioners
        headline: Discuss the child's needs with each other today.
        steps:
          - do: "Set out where you agree and disagree, and how that affects the risk to the child."
            who: those who disagree
            by: when you first discuss it
          - stage
          - next-stage
        family: Tell the family which support will continue.
        why: "The one-week timescale is from an old source. Check the current West Midlands procedures."
        cite: {document: escalation}
    ladders:
      between-practitioners:
        name: A disagreement between practitioners or their agencies about a child
        stages:
          - id: professionals
            name: The professionals who disagree
            do: resolve the disagreement
            holder: parties
            leads-to: [later-stages]
            clocks: [professionals-agree]
            cite: {document: escalation}
          - id: later-stages
            name: The later stages in the West Midlands procedures
            also: [the-later-stages-in-the-procedures-of-the-west-midlands]
            do: follow the West Midlands procedures (libsafeguard does not include their stages)
            holder: parties
            cite: {document: escalation}
        cite: {document: escalation}

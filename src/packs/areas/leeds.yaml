# SPDX-License-Identifier: LGPL-2.1-or-later
# Leeds has no numbered levels: it names three kinds of service, and goes by conversations.
safeguard-pack: 1
id: leeds-2025
area: leeds
title: "Early help: right conversations, right people, right time"
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Early help: right conversations, right people, right time"
    by: Leeds Safeguarding Children Partnership
    url: https://www.leedsscp.org.uk/Practitioners/Early-help
  resolving-concerns:
    title: Multi-agency concerns resolution process
    by: Leeds City Council
    url: http://www.leeds.gov.uk/one-minute-guides/multi-agency-concerns-resolution-process
status:
  reading: >-
    the project's own, of two pages on early help, and the beginning of the council's guide to resolving concerns
  note: >-
    conferences are disputed by another route, which was not read; West Yorkshire's
    protocol does not apply in Leeds
  in-part: {read: 2026-12-01, open: levels}

definitions:
  universal-services:
    name: Universal Services
    says: what every child and young person receives
    cite: {document: levels, section: Universal Services}
  targeted-services:
    name: Targeted Services
    says: "needs or circumstances make the child more vulnerable, and several disciplines help together: early help"
    cite: {document: levels, section: Targeted Services}
  specialist-services:
    name: Specialist Services
    says: "statutory involvement for the child's safety or continued development: sections 17 and 47"
    cite: {document: levels, section: Specialist Services}

thresholds:
  unnumbered-levels:
    universal-services: [universal]
    targeted-services: [early-help]
    specialist-services: [section-17, section-47]
  routes:
    professional: {id: front-door, name: Duty and Advice at the Front Door, cite: {document: levels}}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      stages:
        - id: practitioners
          name: The two practitioners
          do: settle it between you
          holder: parties
          leads-to: [first-line-managers]
          note: >-
            as soon as possible, once whoever has the concern has taken advice from a manager or safeguarding lead
          cite: {document: resolving-concerns}
        - id: first-line-managers
          name: The first line managers or safeguarding leads
          do: settle it between them
          holder: parties
          leads-to: [later-stages]
          cite: {document: resolving-concerns}
        - id: later-stages
          name: The later stages
          do: open the procedure, whose later stages are not held here
          holder: parties
          cite: {document: resolving-concerns}
      cite: {document: resolving-concerns}

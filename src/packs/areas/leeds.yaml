# SPDX-License-Identifier: LGPL-2.1-or-later
# Leeds has no numbered levels: it names three kinds of service, and goes by conversations.
safeguard-pack: 1
id: leeds-2025
area: leeds
title: "Early help: right conversations, right people, right time"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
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
    libsafeguard's own summary of two pages on early help and the start of the council's guide to resolving concerns
  note: >-
    disagreements about conferences follow a separate process, which is not included in libsafeguard. The West
    Yorkshire protocol does not apply in Leeds
  in-part: {read: 2026-12-01, open: levels}

definitions:
  universal-services:
    name: Universal Services
    says: services for every child and young person
    cite: {document: levels, section: Universal Services}
  targeted-services:
    name: Targeted Services
    says: "needs or circumstances make the child more vulnerable, and several professions provide early help together"
    cite: {document: levels, section: Targeted Services}
  specialist-services:
    name: Specialist Services
    says: "statutory support for the child's safety or continued development (sections 17 and 47)"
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
          do: resolve the disagreement
          holder: parties
          leads-to: [first-line-managers]
          note: >-
            as soon as possible, after the person with the concern has taken advice from a manager or safeguarding
            lead
          cite: {document: resolving-concerns}
        - id: first-line-managers
          name: The first line managers or safeguarding leads
          do: work together to resolve the disagreement
          holder: parties
          leads-to: [later-stages]
          cite: {document: resolving-concerns}
        - id: later-stages
          name: The later stages
          do: follow the local procedure (libsafeguard does not include its later stages)
          holder: parties
          cite: {document: resolving-concerns}
      cite: {document: resolving-concerns}

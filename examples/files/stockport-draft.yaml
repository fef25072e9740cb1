# SPDX-License-Identifier: LGPL-2.1-or-later
# A made-up draft of new levels of need for Stockport. It has no other rules.
safeguard-pack: 1
id: stockport-draft
area: stockport
title: Levels of need in Stockport, a draft (made up)
in-force: {from: 2019-09-29}
published: 2019-09-29
builds-on: [england, greater-manchester]
sources:
  draft: {title: "Levels of need in Stockport, a draft (made up)", published: 2019}

facts:
  significant-harm: {ask: "Has the child suffered significant harm, or are they likely to?", cite: {document: draft, section: "1"}}
  significant-welfare-concern: {ask: Are there significant concerns for the child's welfare?, cite: {document: draft, section: "1"}}
  needs-unclear: {ask: Are the child's needs still unclear?, cite: {document: draft, section: "1"}}
  immediate-danger: {ask: Is the child in danger now?, cite: {document: draft, section: "1"}}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal services, cite: {document: draft, section: "2"}}
    - {number: 2, id: early-help, name: Early help, cite: {document: draft, section: "2"}}
    - {number: 3, id: targeted, name: Targeted support, cite: {document: draft, section: "2"}}
    - {number: 4, id: protection, name: Protection, cite: {document: draft, section: "2"}}
  table:
    pick: highest
    rows:
      - {id: harm, when: significant-harm, then: {level: 4, statute: section-47}, cite: {document: draft, section: "2"}}
      - id: welfare
        when: significant-welfare-concern
        then: {level: 4, statute: section-17}
        cite: {document: draft, section: "2"}
      - {id: unclear, when: needs-unclear, then: {level: 3}, cite: {document: draft, section: "2"}}
      - id: none-of-these
        when: {none: [significant-harm, significant-welfare-concern, needs-unclear]}
        then: {level: 1}
        cite: {document: draft, section: "2"}
  routes:
    emergency: {id: police-999, name: call 999, when: immediate-danger, cite: {document: draft, section: "2"}}

# SPDX-License-Identifier: LGPL-2.1-or-later
# The chapter names five levels and numbers none.
safeguard-pack: 1
id: surrey-2025
area: surrey
title: "Continuum of Support for children and families living in Surrey"
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Continuum of Support for children and families living in Surrey"
    by: Surrey Safeguarding Children Partnership
    url: https://surreyscb.procedures.org.uk/pkyqqt
  referrals:
    title: "Surrey procedures, the front door"
    url: https://surreyscb.procedures.org.uk/skptp
  escalation: {title: "Surrey procedures, the chapter on disagreements"}
status:
  reading: >-
    the project's own, of the list of contents and the introduction, and the beginning of the chapter on
    disagreements; the text of each level was not read
  in-part: {read: 2026-12-01, open: levels}

definitions:
  universal-or-community-support:
    name: "Universal or Community support"
    says: "the first of five, for a child who thrives"
    cite: {document: levels, section: "Universal or Community support"}
  emerging-needs:
    name: "Emerging Needs"
    says: "the second of five: advice, and where help is found"
    cite: {document: levels, section: "Emerging Needs"}
  targeted-support:
    name: "Targeted Support"
    says: "the third of five: help"
    cite: {document: levels, section: "Targeted Support"}
  intensive-support:
    name: "Intensive Support"
    says: "the fourth of five: more help"
    cite: {document: levels, section: "Intensive Support"}
  statutory-services:
    name: "Statutory Services"
    says: >-
      the child needs statutory services. It is the last of five, and which sections of the Act belong to it was not
      read
    cite: {document: levels, section: "Statutory Services"}

thresholds:
  unnumbered-levels:
    universal-or-community-support: [universal]
    emerging-needs: []
    targeted-support: []
    intensive-support: []
    statutory-services: [section-47]
  routes:
    professional:
      id: front-door
      name: "the Children's Single Point of Access (C-SPA)"
      cite: {document: referrals}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Surrey's process Finding Solutions Together (FaST)"
        says: "Its stages and time limits are not held here."
        cite: {document: escalation}
      cite: {document: escalation}

# SPDX-License-Identifier: LGPL-2.1-or-later
# The page names four kinds of support and numbers none.
safeguard-pack: 1
id: wolverhampton-2025
area: wolverhampton
title: "Thresholds of Need and Support in Wolverhampton (undated, from the time of the former board)"
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: >-
      Thresholds of Need and Support in Wolverhampton (from the time of the former board; there may be a newer one)
    by: Wolverhampton Safeguarding Together
    url: https://www.wolverhamptonsafeguarding.org.uk/safeguarding-children-and-young-people/i-work-with-children-young-people-families/thresholds-of-support
  escalation:
    title: "Escalation policy for the resolution of professional disputes"
    url: https://www.wolverhamptonsafeguarding.org.uk/latest-news/escalation-policy-for-the-resolution-of-professional-disputes
    verified: false
    because: "only that it exists was read"
status:
  reading: >-
    the project's own, of the page that introduces the document, which has no date and still speaks of the former
    board; the document was not read
  in-part: {read: 2026-12-01, open: levels}

definitions:
  universal-support:
    name: "Universal support"
    says: "the first of four: what is open to every child"
    cite: {document: levels, section: "Universal support"}
  single-agency-early-help:
    name: "Single-agency Early Help"
    says: "the second of four: early help from one agency"
    cite: {document: levels, section: "Single-agency Early Help"}
  multi-agency-early-help:
    name: "Multi-agency Early Help"
    says: "the third of four: early help from several agencies"
    cite: {document: levels, section: "Multi-agency Early Help"}
  support-from-specialist-services:
    name: "Support from specialist services"
    says: "the child needs specialist services. It is the last of four, and no section of the Act is named for it"
    cite: {document: levels, section: "Support from specialist services"}

thresholds:
  unnumbered-levels:
    universal-support: [universal]
    single-agency-early-help: [early-help]
    multi-agency-early-help: [early-help]
    support-from-specialist-services: [section-47]
  routes:
    professional:
      id: front-door
      name: "the Multi-Agency Safeguarding Hub (MASH; so named on an old page)"
      cite: {document: levels}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Wolverhampton's escalation policy for professional disputes"
        says: "It is for children and adults alike; its stages and time limits are not held here."
        cite: {document: escalation}
      cite: {document: escalation}

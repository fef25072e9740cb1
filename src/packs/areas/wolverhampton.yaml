# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: wolverhampton-2025
area: wolverhampton
title: Thresholds of Need and Support in Wolverhampton
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: >-
      Thresholds of Need and Support in Wolverhampton (written under the former board; there may be a newer version)
    by: Wolverhampton Safeguarding Together
    url: https://www.wolverhamptonsafeguarding.org.uk/safeguarding-children-and-young-people/i-work-with-children-young-people-families/thresholds-of-support
  escalation:
    title: "Escalation policy for the resolution of professional disputes"
    url: https://www.wolverhamptonsafeguarding.org.uk/latest-news/escalation-policy-for-the-resolution-of-professional-disputes
    verified: false
    because: "this policy is known to exist, but its text is not included in libsafeguard"
status:
  reading: >-
    libsafeguard's own summary of the page that introduces the thresholds document. It does not cover the current
    levels of need or the escalation stages
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "the Multi-Agency Safeguarding Hub (MASH; name taken from an old page)"
      cite: {document: levels}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Wolverhampton's escalation policy for professional disputes"
        says: "The policy covers both children and adults. Its stages and timescales are not included in libsafeguard."
        cite: {document: escalation}
      cite: {document: escalation}

# The levels are from a page that was written under the former board. It numbers none of them.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  judged:
    universal-support: universal
    single-agency-early-help: early-help
    multi-agency-early-help: targeted-help
    support-from-specialist-services: child-protection
  definitions:
    universal-support:
      name: "Universal support"
      says: "the first of four levels, with support that is open to every child"
      cite: {document: levels, section: "Universal support"}
    single-agency-early-help:
      name: "Single-agency Early Help"
      says: "the second of four levels, with early help from one agency"
      cite: {document: levels, section: "Single-agency Early Help"}
    multi-agency-early-help:
      name: "Multi-agency Early Help"
      says: "the third of four levels, with early help from several agencies"
      cite: {document: levels, section: "Multi-agency Early Help"}
    support-from-specialist-services:
      name: "Support from specialist services"
      says: >-
        the child needs specialist services. This is the highest of four levels, and the source does not link it to a
        section of the Children Act 1989
      cite: {document: levels, section: "Support from specialist services"}
  thresholds:
    unnumbered-levels:
      universal-support: [universal]
      single-agency-early-help: [early-help]
      multi-agency-early-help: [early-help]
      support-from-specialist-services: [section-47]

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: liverpool-2025
area: liverpool
title: Levels of need
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: Levels of need
    by: Liverpool Safeguarding Children Partnership
    url: https://www.liverpool.gov.uk/lon
  escalation:
    title: "Liverpool procedures, escalation (August 2019; there may be a newer version)"
    published: 2019-08
    url: https://liverpoolscp.proceduresonline.com/chapters/p_esc_pro.html
  front-door:
    title: "The partnership's page for people who are concerned about a child"
    url: https://liverpoolscp.org.uk/p/worried-or-concerned-about-a-child-or-young-person
status:
  reading: >-
    libsafeguard's own summary of the start of the page on levels and the pages on referrals. It does not cover the
    current escalation stages
  note: >-
    joint thresholds for Cheshire and Merseyside were being developed in September 2025, and may have replaced these
    levels
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, universal needs"
    says: "the family and universal services already meet the child's needs"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, emerging needs/universal plus"
    says: new or extra needs are starting to affect daily life
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, targeted needs"
    says: "several needs are unmet or only partly met, and require targeted multi-agency work"
    cite: {document: levels, section: Level 3}
  level-4:
    name: "Level 4, safeguarding and specialist"
    says: early help cannot meet the child's needs, so a statutory assessment is required
    cite: {document: levels, section: Level 4}

thresholds:
  levels:
    - number: 1
      id: universal-needs
      name: universal needs
      duty: universal
      cite: {document: levels, section: Level 1}
    - number: 2
      id: emerging-needs-universal-plus
      name: emerging needs/universal plus
      duty: early-help
      cite: {document: levels, section: Level 2}
    - number: 3
      id: targeted-needs
      name: targeted needs
      duty: early-help
      cite: {document: levels, section: Level 3}
    - number: 4
      id: safeguarding-and-specialist
      name: safeguarding and specialist
      cite: {document: levels, section: Level 4}
  table:
    rows:
      - id: harm
        when: {any: [likely-significant-harm, significant-harm]}
        then: {level: 4, statute: section-47}
        cite: {document: levels, section: Level 4}
      - id: child-in-need
        when: {any: [significant-welfare-concern, health-or-development-impaired, disabled]}
        then: {level: 4, statute: section-17}
        cite: {document: levels, section: Level 4}
      - id: several-needs
        when: complex-needs
        then: {level: 3}
        cite: {document: levels, section: Level 3}
      - id: more-than-universal
        when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
        then: {level: 2}
        cite: {document: levels, section: Level 2}
      - id: doing-well
        when: {any: [good-progress, single-need-met-by-universal]}
        then: {level: 1}
        cite: {document: levels, section: Level 1}
  routes:
    professional:
      id: front-door
      name: >-
        the Children's Advice and Support Service (CASS); after a call, send the referral form within 1 working day
      cite: {document: front-door}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Liverpool's escalation procedure"
        says: "The chapter that was found dates from August 2019. The current stages are not included in libsafeguard."
        cite: {document: escalation}
      cite: {document: escalation}

# The stages date from August 2019.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  escalation:
    ladders:
      between-practitioners:
        name: A disagreement between practitioners or their agencies about a child
        stages:
          - id: workers
            name: The two workers
            do: resolve the disagreement
            holder: parties
            leads-to: [line-managers]
            note: as soon as possible
            cite: {document: escalation}
          - id: line-managers
            name: Their line managers
            do: work together to resolve the disagreement
            holder: parties
            leads-to: [later-stages]
            cite: {document: escalation}
          - id: later-stages
            name: The later stages
            do: follow the local procedure (libsafeguard does not include its later stages)
            holder: parties
            cite: {document: escalation}
        cite: {document: escalation}

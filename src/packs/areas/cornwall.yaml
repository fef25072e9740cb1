# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: cornwall-2025
area: cornwall
title: Threshold Tool
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Threshold Tool (from an undated page written under the former board)"
    by: Our Safeguarding Children Partnership for Cornwall and the Isles of Scilly
    url: https://www.supportincornwall.org.uk/kb5/cornwall/directory/site.page?id=kFKlmieyATU
  front-door:
    title: "Child protection and safeguarding"
    by: Cornwall Council
    url: https://www.cornwall.gov.uk/health-and-social-care/childrens-services/child-protection-and-safeguarding/
status:
  reading: >-
    libsafeguard's own summary of the referral unit's page. It does not cover the current levels of need
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "the Multi-Agency Referral Unit (MARU)"
      cite: {document: front-door}

# The levels are from a page that was written under the former board.
# Stored records may have these ids. The rules apply only if the partnership adopts them or builds on them.
x-former:
  judged:
    universal: universal
    vulnerable: targeted-help
    complex: child-in-need
    acute: child-protection
  definitions:
    level-1:
      name: "Level 1, Universal"
      says: "the child is doing well with universal services, and needs nothing more"
      cite: {document: levels, section: Level 1}
    level-2:
      name: "Level 2, Vulnerable"
      says: "additional needs could affect the child's health or development, and the child would benefit from more help"
      cite: {document: levels, section: Level 2}
    level-3:
      name: "Level 3, Complex"
      says: >-
        the child has multiple needs, and health or development is impaired or at high risk of significant impairment
      cite: {document: levels, section: Level 3}
    level-4:
      name: "Level 4, Acute"
      says: "the child needs protection from significant harm, which is happening or very likely"
      cite: {document: levels, section: Level 4}
  thresholds:
    levels:
      - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Level 1}}
      - number: 2
        id: vulnerable
        name: Vulnerable
        duty: early-help
        contact: the Early Help Hub
        cite: {document: levels, section: Level 2}
      - number: 3
        id: complex
        name: Complex
        contact: the Early Help Hub
        cite: {document: levels, section: Level 3}
      - {number: 4, id: acute, name: Acute, duty: section-47, cite: {document: levels, section: Level 4}}
    table:
      rows:
        - id: harm
          when: {any: [likely-significant-harm, significant-harm]}
          then: {level: 4, statute: section-47}
          cite: {document: levels, section: Level 4}
        - id: development-impaired
          when: health-or-development-impaired
          then: {level: 3}
          cite: {document: levels, section: Level 3}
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

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: cornwall-2025
area: cornwall
title: Threshold Tool
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Threshold Tool (from an undated page of the time of the former board)"
    by: Our Safeguarding Children Partnership for Cornwall and the Isles of Scilly
    url: https://www.supportincornwall.org.uk/kb5/cornwall/directory/site.page?id=kFKlmieyATU
  front-door:
    title: "Child protection and safeguarding"
    by: Cornwall Council
    url: https://www.cornwall.gov.uk/health-and-social-care/childrens-services/child-protection-and-safeguarding/
status:
  reading: >-
    the project's own, of the four levels in Cornwall Council's directory, and the page of the referral unit; of the
    tool itself the list of contents alone was read
  note: >-
    a later tool may exist; the Act is cited nowhere, so the duties are read from the words
  in-part: {read: 2026-12-01, open: levels}

definitions:
  level-1:
    name: "Level 1, Universal"
    says: "the child gets on well with the services for everyone, and needs nothing more"
    cite: {document: levels, section: Level 1}
  level-2:
    name: "Level 2, Vulnerable"
    says: "additional needs could harm health or development, and more help would do the child good"
    cite: {document: levels, section: Level 2}
  level-3:
    name: "Level 3, Complex"
    says: "several needs; health or development is impaired, or at high risk of significant impairment"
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
  routes:
    professional:
      id: front-door
      name: "the Multi-Agency Referral Unit (MARU)"
      cite: {document: front-door}

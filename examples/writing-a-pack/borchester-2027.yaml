# yaml-language-server: $schema=../../src/packs/safeguard-pack.schema.json
# SPDX-License-Identifier: LGPL-2.1-or-later
# The arrangements of Borchester, a made-up borough. "Writing a pack" in the manual builds this
# file step by step.
safeguard-pack: 1
id: borchester-2027
area: borchester
title: Keeping Children Safe in Borchester (2027)
in-force:
  from: 2027-04-01
  verified: false
  because: the title page says April 2027 and gives no day
published: 2027-04-01
builds-on: [england]
sources:
  arrangements:
    title: Keeping Children Safe in Borchester
    published: 2027
    by: Borchester Safeguarding Partnership
  children-act-1989:
    title: Children Act 1989
    url: https://www.legislation.gov.uk/ukpga/1989/41

actors:
  executive:
    name: the Executive
    cite: {document: arrangements, section: "1"}

facts:
  needs-met:
    ask: Do universal services meet the child's needs?
    cite: {document: arrangements, section: "2"}
  significant-harm:
    ask: Has the child experienced significant harm?
    cite: {document: arrangements, section: "2"}
  immediate-danger:
    ask: Is the child in danger now?
    cite: {document: arrangements, section: "2"}

timescales:
  family-seen:
    name: A social worker sees the family
    limit: 3 working days
    starts: referral-received
    met-by: family-seen
    holder: local-authority
    cite: {document: arrangements, section: "2"}
  executive-decision:
    name: The Executive decides on a disagreement
    limit: 10 working days
    starts: entered-executive
    met-by: decided
    holder: executive
    cite: {document: arrangements, section: "3"}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal services, cite: {document: arrangements, section: "2"}}
    - {number: 2, id: early-help, name: Early help, cite: {document: arrangements, section: "2"}}
    - {number: 3, id: protection, name: Protection, cite: {document: arrangements, section: "2"}}
  table:
    pick: highest
    rows:
      - id: harm
        when: significant-harm
        then: {level: 3, statute: section-47, clocks: [family-seen]}
        cite:
          - {document: arrangements, section: "2"}
          - {document: children-act-1989, section: section 47}
      - id: needs-met
        when: {all: [needs-met, {not: significant-harm}]}
        then: {level: 1}
        cite: {document: arrangements, section: "2"}
      - id: any-other-case
        when: {none: [significant-harm, needs-met]}
        then: {level: 2, clocks: [family-seen]}
        cite: {document: arrangements, section: "2"}
  routes:
    emergency:
      id: police-999
      name: call 999
      when: immediate-danger
      cite: {document: arrangements, section: "2"}

escalation:
  ladders:
    between-partners:
      name: A disagreement between two agencies
      stages:
        - id: between-agencies
          name: The two agencies meet
          holder: parties
          leads-to: [executive]
          cite: {document: arrangements, section: "3"}
        - id: executive
          name: The Executive decides
          holder: executive
          final: true
          clocks: [executive-decision]
          cite: {document: arrangements, section: "3"}
      acts:
        decided:
          name: The Executive decides
          by: executive
          in: [executive]
          closes: decided
          cite: {document: arrangements, section: "3"}
      cite: {document: arrangements, section: "3"}

governance:
  bodies:
    executive:
      name: the Executive
      kind: executive
      quorum: {gap: terms-of-reference}
      cite: {document: arrangements, section: "1"}

gaps:
  - id: terms-of-reference
    where: governance/bodies/executive
    says: the Executive's quorum is in its terms of reference, which are published separately and are not included
    cite: {document: arrangements, section: "1"}

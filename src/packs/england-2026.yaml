# SPDX-License-Identifier: LGPL-2.1-or-later
# What the law and the national guidance say from Working Together 2026. Nobody on the project has read
# the guidance itself: pages about it name no change to the time limits, so the rules of the edition of
# 2023 are carried over, and every ruling says so.
safeguard-pack: 1
id: england-2026
area: england
title: England, Working Together to Safeguard Children 2026
in-force:
  from: 2026-03-18
  verified: false
  because: the guidance appeared on 18 March 2026; no page gives a separate start date
published: 2026-03-18
carries-over:
  edition: england-2023
  because: no change to the numbers of 2023 was seen in pages about the guidance of 2026, whose text was not read
builds-on: [england-and-wales, england-duties, england-time-limits, england-incidents]
sources:
  working-together:
    title: Working Together to Safeguard Children 2026
    published: 2026-03-18
    by: HM Government
    check-at: https://www.gov.uk/government/publications/working-together-to-safeguard-children--2/working-together-to-safeguard-children-2026-summary-of-changes
    verified: false
    because: its text was not read
  panel-guidance:
    title: Child Safeguarding Practice Review Panel, guidance for safeguarding partners
    by: Child Safeguarding Practice Review Panel
    check-at: https://www.gov.uk/government/publications/working-together-to-safeguard-children--2/working-together-to-safeguard-children-2026-summary-of-changes
    verified: false
    because: whether the guidance of 2026 leaves its time limit for a rapid review was not read
  wellbeing-and-schools-act:
    title: Children's Wellbeing and Schools Act 2026
    law: true
    check-at: https://www.legislation.gov.uk/ukpga/2026/21
    published: 2026-04-29
    note: >-
      Sections 1 to 3, the start of section 4 and SI 2026/1165 were read in a third party's copy of legislation.gov.uk
      (legalize-dev/legalize-uk). That instrument starts section 2 on 31 January 2027 and section 3 on 1 April 2027.
      No start date was found for section 1.
  sharing-guidance:
    title: Statutory guidance on the duty to share information (2026)
    published: 2026-09-10
    verified: false
    because: its text was not read
status:
  reading: the project's own, of pages about the guidance; the guidance itself was not read
  read: 2026-11-01

definitions:
  family-help:
    name: Family help
    says: >-
      one offer that joins targeted early help and the services for children in need; universal and community
      early help stay outside it
    cite: {document: working-together, verified: false, because: read in pages about the guidance}
  child-protection-team:
    name: Multi-agency child protection team
    says: >-
      a team from social work, education, health and the police that helps the council with its section 47 duties.
      Every area must have one from 1 April 2027. Until then, ask the area whether it has one
    cite: {document: wellbeing-and-schools-act, section: section 3}
  designated-education-agency:
    name: Designated childcare or education agency
    says: >-
      a relevant agency in childcare or education that regulations designate. The partners must include these agencies
      in their arrangements from 31 January 2027. Until then, the partners choose which agencies to include
    cite: {document: wellbeing-and-schools-act, section: section 2}

thresholds:
  duties:
    - id: early-help
      name: Early help (part of family help)
      do: begin an early help assessment
      who: a lead practitioner from any agency that knows the family
      agreement: the family agrees to the service; sharing the concern does not wait for that
      cite: {document: working-together, verified: false, because: read in pages about the guidance}
  sharing:
    says: >-
      Sharing a concern does not wait for the family's agreement; from 30 September 2026 it is a legal duty of the
      council, health, the police, probation and others. Tell the family openly what is shared, unless telling or
      asking may put somebody at risk.
    cite: {document: wellbeing-and-schools-act, section: section 4, verified: false, because: "the Act's notes say that SI 2026/803 starts part of section 4 on that date; that instrument was not read"}

# SPDX-License-Identifier: LGPL-2.1-or-later
# What the law and the national guidance say from Working Together 2026. Nobody on the project has read
# the guidance itself: pages about it name no change to the time limits, so the rules of the edition of
# 2023 are carried over, and every ruling says so.
safeguard-pack: 1
id: england-2026
area: england
title: England, national rules from March 2026
in-force:
  from: 2026-03-18
  verified: false
  because: the guidance was published on 18 March 2026, and no separate start date was found
published: 2026-03-18
carries-over:
  edition: england-2023
  because: >-
    web pages about the 2026 guidance mention no change to the 2023 timescales. This has not been checked against the
    guidance itself
builds-on: [england-and-wales, england-duties, england-time-limits, england-incidents]
sources:
  working-together:
    title: Working Together to Safeguard Children 2026
    published: 2026-03-18
    by: HM Government
    check-at: https://www.gov.uk/government/publications/working-together-to-safeguard-children--2/working-together-to-safeguard-children-2026-summary-of-changes
    verified: false
    because: this has not been checked against the document itself
  earlier-guidance: {title: Working Together 2023, published: 2023-12-15, by: HM Government}
  summaries-2026:
    title: Web pages about the 2026 guidance
  panel-guidance:
    title: Child Safeguarding Practice Review Panel, guidance for safeguarding partners
    by: Child Safeguarding Practice Review Panel
    check-at: https://www.gov.uk/government/publications/working-together-to-safeguard-children--2/working-together-to-safeguard-children-2026-summary-of-changes
    verified: false
    because: the timescale for a rapid review has not been checked against the 2026 guidance
  wellbeing-and-schools-act:
    title: Children's Wellbeing and Schools Act 2026
    law: true
    check-at: https://www.legislation.gov.uk/ukpga/2026/21
    published: 2026-04-29
    note: >-
      Sections 1 to 4 and SI 2026/1165 were read in a third party's copy of legislation.gov.uk
      (legalize-dev/legalize-uk). That instrument starts section 2 on 31 January 2027 and section 3 on 1 April 2027.
      The Act's notes say that SI 2026/803 started section 1 on 15 July 2026. Its transitional rules were not read.
  crime-and-policing-act:
    title: Crime and Policing Act 2026
    law: true
    check-at: https://www.legislation.gov.uk/ukpga/2026/20
    published: 2026-04-29
    note: >-
      Sections 85(1) to (4) and 255 were read in a third party's copy of legislation.gov.uk (legalize-dev/legalize-uk),
      revised to 25 November 2026. Sections 85 to 90 need regulations to start them. None of the first five does so
      (SI 2026/689, 939, 960, 1090 and 1158).
  sharing-guidance:
    title: Statutory guidance on the duty to share information (2026)
    published: 2026-09-10
    verified: false
    because: this has not been checked against the document itself
status:
  reading: >-
    libsafeguard's own interpretation of web pages about the guidance. It has not been checked against the guidance
    itself
  read: 2026-11-01

definitions:
  family-help:
    name: Family help
    says: >-
      a single offer that combines targeted early help with services for children in need. It does not include universal
      or community early help
    cite: {document: summaries-2026, verified: false, because: "this comes from web pages about the guidance, not from the guidance itself"}
  family-group-decision-making:
    name: Family group decision-making meeting
    says: >-
      a meeting at which the child's family network discusses the child's needs and proposes a response. From 15 July 2026,
      the council must offer one before it applies for a care or supervision order, unless that is against the child's
      best interests
    cite: {document: wellbeing-and-schools-act, section: section 1}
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
  temporary-accommodation-notice:
    name: Notice that a child is in temporary accommodation
    says: >-
      a duty of the housing authority from 1 September 2026. With consent, it tells the child's school, GP and health
      visitor within 14 days. This tool does not track this
    cite: {document: wellbeing-and-schools-act, section: section 11}
  sibling-contact:
    name: Contact with brothers and sisters
    says: >-
      a duty of the council from 16 December 2026. It must allow a child under a care order reasonable contact with
      full, half and step siblings
    cite: {document: wellbeing-and-schools-act, section: section 10}
  duty-to-report-child-sexual-abuse:
    name: Duty to report child sexual abuse (not yet in force)
    says: >-
      a coming duty, known as mandatory reporting. Adults in certain work with children will have to tell the police or
      the council about a suspected child sex offence. No start date had been set by 25 November 2026, so this tool
      does not apply it. Refer suspected sexual abuse to children's social care at once in any case
    cite: {document: crime-and-policing-act, section: sections 85 to 90 and 255}

governance:
  report-contents:
    data-and-sharing:
      name: Use of data and shared information
      force: should
      who: The performance lead
      ask: >-
        say how the partnership learns from its data. Show where sharing information led to better practice and outcomes.
        A summary of the 2026 guidance adds that you should analyse your data for racism and disproportionality
      cite: {document: earlier-guidance, paragraph: "107"}

thresholds:
  sharing:
    says: >-
      You do not need the family's agreement to share a concern. From 30 September 2026, sharing is a legal duty for the
      council, health, the police, probation and others, including their contractors. From 31 January 2027 it applies
      to designated childcare and education agencies too. The duty also covers requests from
      each other, and sharing under it is not a breach of confidence. It does not apply if you consider that sharing would
      be worse for the child than not sharing. Be open with the family about the information you share, unless telling or
      asking them could put anyone at risk.
    cite: {document: wellbeing-and-schools-act, section: section 4, verified: false, because: the Act's notes say that SI 2026/803 starts part of section 4 on that date. This has not been checked against the instrument}

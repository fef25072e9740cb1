# SPDX-License-Identifier: LGPL-2.1-or-later
# The regional layer under Stockport and Salford. Its text was not available to the project: that it
# exists is known from the documents that refer to it, its stages and time limits are not.
safeguard-pack: 1
id: greater-manchester
area: greater-manchester
title: Greater Manchester safeguarding procedures
in-force:
  from: 2010-01-01
  verified: false
  because: >-
    no edition of the regional policy was available, so the date is set earlier than every document that refers to it
# Unverified, as the first day in force is.
published: 2010-01-01
sources:
  escalation-policy:
    title: Greater Manchester Escalation Policy
    note: Salford calls it the Resolving Professional Disagreements/Escalation Policy
    verified: false
    because: its text was not available
  safeguarding-procedures:
    title: Greater Manchester safeguarding policies and procedures
    url: http://greatermanchesterscb.proceduresonline.com/chapters/contents.html
    verified: false
    because: their text was not available
  information-sharing-procedures:
    title: Greater Manchester Information Sharing Procedures
    verified: false
    because: their text was not available
  # Where it is told of them.
  stockport-2019: {title: Safeguarding Children in Stockport, published: 2019}
  salford-2022: {title: "Salford Safeguarding Children Partnership, arrangements", published: 2022}
  stockport-2017-18: {title: "Stockport Safeguarding Children Board, annual report 2017/18", published: 2018}
status:
  reading: based only on references in other documents. It has not been checked against the regional policy itself
  note: the stages and timescales are not included in this tool

not-shown:
  escalation-policy:
    name: The Greater Manchester Escalation Policy
    says: >-
      this policy sets out the principles and steps for a disagreement between practitioners. The partnership now has
      the role that it gives to the board. Its stages and timescales are not included in this tool
    cite:
      - {document: escalation-policy}
      - {document: stockport-2019, section: Escalation and Dispute Resolution}
      - {document: salford-2022}
  safeguarding-procedures:
    name: The Greater Manchester safeguarding policies and procedures
    says: >-
      the areas share these procedures, which a 2017 inspection found to be good. They include guidance on the
      transition to adulthood
    cite:
      - {document: safeguarding-procedures}
      - {document: stockport-2019, section: Wider Partnership Engagement}
      - {document: stockport-2017-18, section: Evaluation of the Effectiveness of the SSCB}
      - {document: stockport-2017-18, section: Transitions}
      - {document: salford-2022}
  information-sharing-procedures:
    name: The Greater Manchester Information Sharing Procedures
    says: the framework for each area's own information sharing agreement
    cite:
      - {document: information-sharing-procedures}
      - {document: stockport-2019, section: Information Sharing and Hosting Arrangements}
      - {document: salford-2022, section: section 10.3}
  whistleblowing-guidance:
    name: The Greater Manchester guidance on whistleblowing
    says: the arrangements only link to this document
    cite:
      - {document: safeguarding-procedures}
      - {document: salford-2022}

commitments:
  procedures-known-and-followed:
    name: Each agency shares the Greater Manchester procedures with its staff and follows them
    set: regional-procedures
    cite:
      - {document: safeguarding-procedures}
      - {document: stockport-2019, section: Wider Partnership Engagement}
  section-11-by-moderation:
    name: >-
      Under a Greater Manchester model, the main agencies present their section 11 plans for moderation on a single
      day
    set: regional-procedures
    cite:
      - {document: safeguarding-procedures}
      - {document: stockport-2017-18, section: Serious Case Review improvement plan}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      cite: {document: escalation-policy}
      by-reference:
        name: the Greater Manchester Escalation Policy
        says: >-
          This policy still applies to agencies in the region. Its stages and timescales are not included in
          this tool.
        cite: {document: escalation-policy}

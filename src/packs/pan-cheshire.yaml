# SPDX-License-Identifier: LGPL-2.1-or-later
# The layer of the four Cheshire areas under Cheshire West and Chester. Its text was not available to the
# project: that it exists is known from the document that refers to it, its stages and time limits are not.
safeguard-pack: 1
id: pan-cheshire
area: pan-cheshire
title: Pan-Cheshire safeguarding procedures
in-force:
  from: 2010-01-01
  verified: false
  because: >-
    no edition of the regional policy was available, so the date is set earlier than every document that refers to it
# Unverified, as the first day in force is.
published: 2010-01-01
sources:
  escalation-policy:
    title: Pan-Cheshire Escalation Policy
    verified: false
    because: its text was not available
  safeguarding-procedures:
    title: Pan-Cheshire safeguarding policies and procedures
    verified: false
    because: their text was not available
  # Where it is told of them.
  cheshire-west-and-chester-2019: {title: "Cheshire West and Chester Safeguarding Children Partnership, arrangements", published: 2019-06}
status:
  reading: based only on references in other documents. It has not been checked against the regional policy itself
  note: the stages and timescales are not included in this tool

not-shown:
  escalation-policy:
    name: The Pan-Cheshire Escalation Policy
    says: >-
      this policy sets out the principles and steps for a disagreement between practitioners. The partnership now has
      the role that it gives to the board. Its stages and timescales are not included in this tool
    cite:
      - {document: escalation-policy}
      - {document: cheshire-west-and-chester-2019, section: section 10}
  safeguarding-procedures:
    name: The Pan-Cheshire safeguarding policies and procedures
    says: the Cheshire areas share these procedures
    cite:
      - {document: safeguarding-procedures}
      - {document: cheshire-west-and-chester-2019}

commitments:
  procedures-known-and-followed:
    name: Each agency shares the Pan-Cheshire procedures with its staff and follows them
    set: regional-procedures
    cite:
      - {document: safeguarding-procedures}
      - {document: cheshire-west-and-chester-2019}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      cite: {document: escalation-policy}
      by-reference:
        name: the Pan-Cheshire Escalation Policy
        says: >-
          This policy still applies to agencies in the region. Its stages and timescales are not included in
          this tool.
        cite: {document: escalation-policy}

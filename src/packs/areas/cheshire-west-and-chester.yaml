# SPDX-License-Identifier: LGPL-2.1-or-later
# Beside the arrangements of 2019. The levels have names alone; older pages number the last two 3 and 4.
safeguard-pack: 1
id: cheshire-west-and-chester-today
overlays: cheshire-west-and-chester
beside: cheshire-west-and-chester-2019
title: Continuum of Need (refreshed 2023)
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
published: 2025-01-01
sources:
  levels:
    title: Continuum of Need (refreshed 2023)
    by: Cheshire West and Chester Safeguarding Children Partnership
    published: 2023
    url: https://www.cheshirewestscp.co.uk/professionals/continuum-of-need/
  referral:
    title: Making a referral
    by: Cheshire West and Chester Council
    url: https://www.cheshirewestandchester.gov.uk/residents/health-and-social-care/children-and-young-people/report-a-concern-about-a-child/making-a-referral.aspx
  concerns:
    title: Other types of concerns
    by: Cheshire West and Chester Council
    url: https://www.cheshirewestandchester.gov.uk/residents/health-and-social-care/adult-social-care/lsab/other-types-of-concerns.aspx
  escalation:
    title: Escalation and Resolution Policy
    by: Cheshire West and Chester Safeguarding Children Partnership
    url: https://www.cheshirewestscp.co.uk/policy-and-procedures/escalation-and-resolution-policy/
status:
  reading: >-
    the project's own, of the overview, the first part of the pages of the two highest levels, the page that
    introduces the escalation policy, and stored copies of two pages of the council
  note: a threshold document for all of Cheshire and Merseyside was being written in September 2025, and may replace the levels
  in-part: {read: 2026-12-01, open: levels}

contacts:
  front-door:
    name: the Integrated Access and Referral Team (iART; on Fridays until 16:30)
    for: anybody who worries about a child
    note: of professionals it expects that early help was offered first, unless the statutory level is clearly met
    concerns: office-hours
    hours: "08:30-17:00"
    telephone: 0300 123 7047
    verified: false
    because: the pages have no date, and nobody has rung the number
    cite: [{document: concerns}, {document: referral}, {document: levels}]
  emergency-duty-team:
    name: the emergency duty team
    for: anybody whose worry about a child cannot wait for office hours
    concerns: out-of-hours
    telephone: 01244 977277
    verified: false
    because: the pages have no date, and nobody has rung the number
    cite: [{document: concerns}, {document: referral}]

definitions:
  partnership-plus:
    name: Partnership Plus
    says: >-
      complex needs in the family begin to tell on the child; several agencies work to one plan in a team around the
      family, under a lead professional
    cite: {document: levels, section: Partnership Plus}
  statutory-intervention:
    name: "Statutory Intervention by Children's Social Care"
    says: >-
      acute needs, possible significant harm among them, that the parents do not see or cannot meet; social care
      makes a statutory assessment
    cite: {document: levels, section: Statutory Intervention}

thresholds:
  levels:
    - {number: 1, id: universal, name: Universal, duty: universal, cite: {document: levels, section: Universal}}
    - number: 2
      id: universal-plus
      name: Universal Plus
      cite:
        document: levels
        section: Universal Plus
        verified: false
        because: the name is of the form before 2023; the list of the newer one was cut off
    - number: 3
      id: partnership-plus
      name: Partnership Plus
      duty: early-help
      cite: {document: levels, section: Partnership Plus}
    - number: 4
      id: statutory-intervention
      name: "Statutory Intervention by Children's Social Care"
      cite: {document: levels, section: Statutory Intervention}
  table:
    rows:
      - id: harm
        when: {any: [likely-significant-harm, significant-harm]}
        then: {level: 4, statute: section-47}
        cite: {document: levels, section: Statutory Intervention}
      - id: child-in-need
        when: {any: [significant-welfare-concern, health-or-development-impaired]}
        then: {level: 4, statute: section-17}
        cite: {document: levels, section: Statutory Intervention}
      - id: acute-needs
        when:
          any:
            - neglect
            - harmful-practice
            - forced-marriage
            - all:
                - unborn-child
                - any: [substance-misuse-in-the-family, domestic-abuse, mental-health-problems-in-the-family]
        then: {level: 4, statute: section-17}
        cite: {document: levels, section: Statutory Intervention}
      - id: several-needs
        when: complex-needs
        then: {level: 3}
        cite: {document: levels, section: Partnership Plus}
      - id: more-than-universal
        when: {any: [additional-need, needs-unclear, increasing-unmet-need, complex-needs]}
        then: {level: 2}
        verified: false
        note: only the name of the level was read; it is the first above what is open to all
        cite: {document: levels, section: Universal Plus}
      - id: doing-well
        when: {any: [good-progress, single-need-met-by-universal]}
        then: {level: 1}
        verified: false
        note: only the name of the level was read
        cite: {document: levels, section: Universal}
  routes:
    professional:
      id: front-door
      name: the Integrated Access and Referral Team (iART)
      cite: {document: referral}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "the partnership's Escalation and Resolution Policy, which has a time limit for each stage"
        says: it has stages, each with a time limit and people to contact, and forms; none of them is known here
        cite: {document: escalation}
      cite: {document: escalation}

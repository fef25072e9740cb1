# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: norfolk-2025
area: norfolk
title: "Norfolk Continuum of Needs Guidance"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Norfolk Continuum of Needs Guidance"
    by: Norfolk Safeguarding Children Partnership
    published: 2023
    url: https://norfolklscp.org.uk/people-working-with-children/norfolk-continuum-of-needs-guidance
  referrals:
    title: "Making a referral or professional consultation"
    url: https://www.schools.norfolk.gov.uk/article/67981/Making-a-referral-or-professional-consultation
  escalation:
    title: "Resolving professional disagreements"
    by: Norfolk Safeguarding Children Partnership
    url: https://norfolklscp.org.uk/about/policies-procedures/complaints-and-professional-disagreements/102-resolving-professional-disagreements
status:
  reading: >-
    libsafeguard's own summary of the start of the guidance, advice to schools on referrals and the start of the
    chapter on disagreements. It does not cover any levels or escalation stages
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "the Children's Advice and Duty Service (CADS)"
      cite: {document: referrals}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Norfolk's procedure for resolving professional disagreements"
        says: "The stages and timescales are not included in libsafeguard."
        cite: {document: escalation}
      cite: {document: escalation}

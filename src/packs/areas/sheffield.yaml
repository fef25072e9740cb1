# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: sheffield-2025
area: sheffield
title: "Sheffield Threshold of Need Guidance"
in-force: {from: 2025-01-01, verified: false, because: "no start date was found, so this is the deadline for republishing local arrangements"}
published: 2025-01-01
builds-on: [england]
sources:
  levels:
    title: "Sheffield Threshold of Need Guidance"
    by: Sheffield Children Safeguarding Partnership
    url: https://safeguardingsheffieldchildren.org/p/processes/early-help-assessment-and-threshold-of-need
  referrals:
    title: "Referring a safeguarding concern to children's social care"
    by: Sheffield Children Safeguarding Partnership
    url: https://safeguardingsheffieldchildren.org/sscb/safeguarding-information-and-resources/referring-a-safeguarding-concern-to-childrens-social-care
  escalation:
    title: "Sheffield procedures, challenge and escalation (2015; there may be a newer version)"
    published: 2015
    url: https://sheffieldscb.proceduresonline.com/p_effect_challenge_esc.html
status:
  reading: >-
    libsafeguard's own summary of the web pages on thresholds and the front door, and the start of the escalation
    chapter. It does not cover the four levels, which are published as an image
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "the Sheffield Safeguarding Hub (at any time; the emergency duty service answers out of hours)"
      cite: {document: referrals}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Sheffield's procedure for challenge and escalation (the 2015 version or later)"
        says: "The chapter that was found dates from 2015. Its stages and timescales are not included in libsafeguard."
        cite: {document: escalation}
      cite: {document: escalation}

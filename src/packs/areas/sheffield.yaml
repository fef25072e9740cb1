# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: sheffield-2025
area: sheffield
title: "Sheffield Threshold of Need Guidance"
in-force: {from: 2025-01-01, verified: false, because: no page gives a day; arrangements had to be republished by then}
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
    title: "Sheffield procedures, challenge and escalation (of 2015; there may be a newer one)"
    published: 2015
    url: https://sheffieldscb.proceduresonline.com/p_effect_challenge_esc.html
status:
  reading: >-
    the project's own, of two web pages (thresholds, front door) and how the escalation chapter opens;
    the four levels are in a picture, and were not read
  in-part: {read: 2026-12-01, open: levels}

thresholds:
  routes:
    professional:
      id: front-door
      name: "the Sheffield Safeguarding Hub (at any hour; out of office hours the emergency duty service answers)"
      cite: {document: referrals}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      by-reference:
        name: "Sheffield's procedure for challenge and escalation (of 2015, or a newer one)"
        says: "The chapter that was found is of 2015; its stages and time limits are not held here."
        cite: {document: escalation}
      cite: {document: escalation}

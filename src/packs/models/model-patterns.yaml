# SPDX-License-Identifier: LGPL-2.1-or-later
# Patterns in a child's record. Basis: our own. No guidance gives these numbers.
# This unit of the model is always a suggestion, even for a partnership that has adopted the rest.
safeguard-pack: 1
needs-library: "1.5"
id: model-patterns
area: model
title: Model patterns (a suggestion)
in-force: {from: 2023-12-15}
sources:
  model: {title: Model patterns (a suggestion), by: the libsafeguard project, published: 2026-12-29}
status:
  reading: libsafeguard's own suggestions, which no practitioner has reviewed

x-citations:
  - &model {document: model, section: Patterns}

thresholds:
  patterns:
    repeated-contacts:
      name: 3 or more contacts or referrals in 12 months
      count: {of: [contact-received, referral-received], at-least: 3, months: 12}
      review: true
      cite: *model
    repeated-referrals-sent:
      name: 3 or more referrals sent in 12 months
      count: {of: [referral-sent], at-least: 3, months: 12}
      review: true
      cite: *model
    home-education-after-referral:
      name: Home education reported within 12 months of a referral or plan
      count:
        of: [home-educated]
        after: [referral-sent, referral-received, child-in-need-plan-began, child-in-need-review-held, child-in-need-plan-ended,
                child-protection-plan-began, review-conference-held, child-protection-plan-ended]
        at-least: 1
        months: 12
      review: true
      cite: *model
    repeated-missing:
      name: Missing on 3 or more days in 3 months
      count: {of: [goes-missing], at-least: 3, months: 3}
      review: true
      cite: *model
    repeated-concerns:
      name: Concerns seen on 3 or more days in 12 months
      count: {of: [observed, note], at-least: 3, months: 12}
      review: true
      cite: *model
    soon-after-step-down:
      name: A new report within 6 months of help ending or stepping down
      count:
        of: [contact-received, referral-received, observed, signs-of-harm]
        after: [early-help-ended, child-in-need-plan-ended, child-protection-plan-ended, ceased-to-be-looked-after, case-closed]
        at-least: 1
        months: 6
      review: true
      cite: *model
    help-refused-or-failed:
      name: Help was refused or has not worked
      count: {of: [help-refused, earlier-help/help-refused, earlier-help/no-better], at-least: 1}
      review: true
      cite: *model
    early-help-again:
      name: Early help has started twice or more in 12 months
      count: {of: [early-help-began], at-least: 2, months: 12}
      review: true
      cite: *model
    pressures-around-baby:
      name: 2 or more difficulties among the adults around a baby or unborn child
      when: &baby {any: [unborn-child, {age: {under: 2}}]}
      or-topics: [pregnancy, new-baby]
      count:
        of: &adult-risks
          - [domestic-abuse, high-risk-domestic-abuse, hurt-in-domestic-abuse, domestic-abuse/*]
          - [substance-misuse-in-the-family, adult-substance-use/*]
          - [mental-health-problems-in-the-family, adult-mental-health/*]
          - [learning-disability-in-the-family, adult-disability/*]
          - [person-posing-a-risk, adults-around/*]
          - [sibling-harmed, family-history/*]
          - household-crime/*
        different: true
        at-least: 2
      response: targeted-help
      review: true
      cite: *model
    # Mild indicators do not count here, because they must not lead to a referral by themselves.
    risks-around-baby:
      name: 3 or more risks among the adults around a baby or unborn child
      when: *baby
      or-topics: [pregnancy, new-baby]
      count: {of: *adult-risks, different: true, from: child-in-need, at-least: 3}
      response: child-in-need
      cite: *model
    # Each sign leads to a referral by itself. An observer seldom sees the exploitation, so together they are enough to suspect it.
    signs-of-exploitation:
      name: 3 or more different signs of exploitation in 3 months
      count:
        of: [exploitation/unexplained-phones, exploitation/targeted, exploitation/adults-homes, exploitation/older-partner, missing/*]
        different: true
        from: child-in-need
        at-least: 3
        months: 3
      response: child-protection
      cite: *model

# SPDX-License-Identifier: LGPL-2.1-or-later
# How a partnership could record its decisions on points that Stockport's 2019 arrangements leave
# open. The decisions, minutes and dates are made up. They are not Stockport's real decisions.
safeguard-pack: 1
id: stockport-decisions
overlays: stockport
title: Decisions of a partnership executive (made up)
in-force: {from: 2020-01-01}
published: 2020-01-10
sources:
  minutes: {title: Minutes of the Executive (made up), published: 2020-01-10}

decides:
  # A risk of exactly 12 is escalated.
  risk-score-twelve:
    as: twelve-is-escalated
    by: the partnership executive
    decided: 2020-01-01
    because: the people who are accountable for a borderline risk should see it
    cite: {document: minutes, section: item 4}
  # A child must meet all of the criteria for level 3.
  level-3-lines:
    as: every-line
    by: the partnership executive
    decided: 2020-01-01
    because: an early help assessment at level 2 is enough if only one criterion is met
    cite: {document: minutes, section: item 5}
  one-person-two-seats:
    as: once
    by: the partnership executive
    decided: 2020-01-01
    because: a decision needs three partners, not two
    cite: {document: minutes, section: item 6}
  # The quorum comes from the terms of reference. The Executive's quorum is set out below.
  quorum:
    as: terms-of-reference
    by: the partnership executive
    decided: 2020-01-01
    because: the terms of reference were adopted
    cite: {document: minutes, section: item 7}

governance:
  quorum:
    executive:
      rows:
        - id: three-partners
          when: {present: {all: [local-authority, health, police]}}
          then: quorate
          cite: {document: minutes, section: item 7}
        - id: otherwise
          when: {not: {present: {all: [local-authority, health, police]}}}
          then: not-quorate
          cite: {document: minutes, section: item 7}

  # This replaces the entry with the same id in the arrangements.
  sunset:
    - id: complex-safeguarding-strategy
      what: the joint strategy on complex safeguarding, which the Executive extended
      by: 2021-12-31
      cite: {document: minutes, section: item 8}

timescales:
  six-monthly-review: {"off": the mid-year review was held instead}

# yaml-language-server: $schema=../../src/packs/safeguard-scenarios.schema.json
# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-scenarios: 1
pack: borchester-2027
scenarios:
  - name: harm is level 3, and the family is seen in three working days
    verb: assess
    at: 2027-06-08T09:00
    input: {present: [significant-harm], events: {referral-received: 2027-06-07}}
    expect:
      result: {level: {number: 3}, statute: section-47}
      clocks: {$some: [{id: family-seen, due: 2027-06-10}]}
  - name: a child with unmet needs and no harm gets early help
    verb: assess
    day: 2027-06-07
    input: {absent: [significant-harm, needs-met]}
    expect: {result: {level: {id: early-help}, statute: null}}
  - name: there is no level if no facts are known
    verb: assess
    day: 2027-06-07
    input: {present: []}
    expect: {result: {level: null, outcome: undetermined}}
  - name: the Executive has ten working days
    verb: dispute
    at: 2027-06-15T09:00
    input:
      id: dispute-1
      kind: between-partners
      parties: [local-authority, police]
      events: [{type: raised, at: 2027-06-07, by: police}, {type: escalated, at: 2027-06-14, by: police}]
    expect:
      result: {stage: executive, holder: executive}
      clocks: {$some: [{id: executive-decision, due: 2027-06-28}]}
  - name: it is not known whether the Executive is quorate
    verb: meeting
    input: {body: executive, at: 2027-06-07T10:00, present: [{person: a, agency: police}]}
    expect: {result: {quorate: undecided}}

# yaml-language-server: $schema=safeguard-scenarios.schema.json
# SPDX-License-Identifier: LGPL-2.1-or-later
# Cases of Salford's arrangements of 2022, as the document decides them or leaves them open.
safeguard-scenarios: 1
pack: salford-2022
scenarios:
  - name: five working days to notify the Panel
    verb: due
    clock: notify-panel
    from: 2022-09-12
    note: the State Funeral on Monday 19 September 2022 is not a working day
    expect: {clocks: [{due: 2022-09-20}]}
  - name: the same notification, using the holidays known before the funeral was announced
    verb: due
    clock: notify-panel
    from: 2022-09-07
    known-on: 2022-09-07
    expect: {clocks: [{due: 2022-09-14}]}
  - name: the fifteen days for the rapid review follow the national rule at the time
    verb: review
    at: 2022-09-15T09:00
    input:
      id: review-1
      events:
        - {type: authority-aware, at: 2022-09-07, by: local-authority}
        - {type: criteria-met, at: 2022-09-08, by: safeguarding-partners}
        - {type: notification-sent, at: 2022-09-12, by: local-authority}
    expect:
      result: {stage: rapid-review}
      clocks:
        - {id: notify-panel, due: 2022-09-14, state: met}
        - {id: rapid-review, due: 2022-10-04, state: running}
  - name: the Executive makes the final decision, after an optional adviser
    verb: dispute
    at: 2022-10-11T09:00
    input:
      id: dispute-1
      kind: between-partners
      parties: [local-authority, health]
      events:
        - {type: raised, at: 2022-09-01, by: police}
        - {type: escalated, at: 2022-09-08}
        - {type: adviser-commissioned, at: 2022-09-15}
        - {type: adviser-reported, at: 2022-10-03, by: independent-adviser}
        - {type: decided, at: 2022-10-10, by: executive}
    expect: {result: {state: decided, closed: true, breaches: []}}
  - name: practitioners follow the Greater Manchester policy, which is not included
    verb: dispute
    at: 2022-09-02T09:00
    input:
      id: dispute-2
      kind: between-practitioners
      parties: [local-authority, school]
      events: [{type: raised, at: 2022-09-01, by: school}]
    expect: {result: {stage: null}}
  - name: no included document gives the Executive's quorum
    verb: meeting
    input: {body: executive, at: 2022-10-15T10:00, present: [{person: a, agency: police}]}
    expect: {result: {quorate: undecided}}
  - name: the levels of need are only in a linked document
    verb: assess
    day: 2022-10-01
    input: {present: [immediate-danger]}
    expect: {result: {level: null, outcome: undecided, emergency: true}, undecided: {$some: [{id: levels-of-need-not-held}]}}
  - name: non-compliance is escalated to the Strategic Effectiveness sub-group
    verb: workstream
    at: 2023-03-02T09:00
    input:
      id: review-2
      kind: review-of-practice
      events:
        - {type: activity-undertaken, at: 2023-01-10}
        - {type: information-received, at: 2023-01-20}
        - {type: accepted, at: 2023-01-25, by: practice-review}
        - {type: learning-identified, at: 2023-02-01, by: practice-review}
        - {type: non-compliance-escalated, at: 2023-03-01, by: practice-review}
    expect:
      result: {stage: non-compliance, holders: [strategic-effectiveness]}
      undecided: [{id: answer-to-non-compliance}]
  - name: a single-agency review becomes multi-agency if the risk is high
    verb: check
    checklist: multi-agency-review
    input: {present: [high-risk], absent: [involves-several-agencies, learning-for-other-partners]}
    expect: {result: {answer: "yes"}}
  - name: telling children what was done is an aim, not a promise
    verb: policy-show
    expect:
      commitments: {$some: [{id: voice-fed-back, name: The partnership aims to tell children what was done in response to their views}]}
  - name: the business support unit has exactly ten duties
    verb: policy-show
    of: business-support
    expect:
      responsibilities:
        - {id: unit-policies}
        - {id: unit-communications}
        - {id: unit-plans}
        - {id: unit-meetings}
        - {id: unit-reviews}
        - {id: unit-audits}
        - {id: unit-reports}
        - {id: unit-training-needs}
        - {id: unit-training}
        - {id: unit-links}

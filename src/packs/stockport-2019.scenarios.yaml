# yaml-language-server: $schema=safeguard-scenarios.schema.json
# SPDX-License-Identifier: LGPL-2.1-or-later
# Cases of Stockport's arrangements of 2019, as the document decides them or leaves them open.
safeguard-scenarios: 1
pack: stockport-2019
scenarios:
  # How to report a concern about a child
  - name: needs that are not clear are level 2, with an Early Help Assessment
    verb: assess
    day: 2019-10-01
    input: {present: [needs-unclear]}
    expect:
      result:
        level: {number: 2, id: additional-needs}
        assessment: early-help-assessment
        route: massh-form
  - name: a significant concern for welfare is level 4 under section 17
    verb: assess
    day: 2019-10-01
    input: {present: [significant-welfare-concern]}
    expect: {result: {level: {number: 4}, statute: section-17, coordinator: social-worker}}
  - name: significant harm is level 4 under section 47
    verb: assess
    day: 2019-10-01
    input: {present: [significant-harm]}
    expect: {result: {level: {number: 4}, statute: section-47, assessment: single-assessment}}
  - name: meeting one level 3 criterion gives level 3
    verb: assess
    day: 2019-10-01
    input:
      present: [increasing-unmet-need]
      absent: [complex-needs, significant-harm, significant-welfare-concern, additional-need, needs-unclear]
    expect: {result: {level: {number: 3}, outcome: decided}}
  - name: a member of the public reports a concern by telephone
    verb: assess
    day: 2019-10-01
    input: {present: [needs-unclear], facts: {reporter: public}}
    expect: {result: {route: massh-telephone}}
  - name: immediate danger comes before every level
    verb: assess
    day: 2019-10-01
    input: {present: [good-progress, immediate-danger]}
    expect: {result: {emergency: true, danger: "yes"}, findings: {$some: [{code: immediate-danger, severity: duty}]}}

  # Reporting Serious Incidents
  - name: five working days to notify the Panel, over Christmas
    note: the council is aware on Friday 20 December 2019; Christmas Day, Boxing Day and New Year's Day do not count
    verb: due
    clock: notify-panel
    from: 2019-12-20
    expect: {clocks: [{id: notify-panel, holder: local-authority, due: 2019-12-31}]}
  - name: fifteen working days from when both the council and its partners are aware
    verb: due
    clock: rapid-review
    from: 2019-10-07
    events: {partners-aware: 2019-10-09}
    expect: {clocks: [{id: rapid-review, due: 2019-10-30}]}
  - name: a death involving abuse is notifiable and needs a rapid review
    verb: incident
    input:
      aware: {local-authority: 2019-10-07, partners: 2019-10-07}
      present: [abuse-or-neglect-known-or-suspected, child-died, in-area]
    expect:
      result: {notifiable: "yes", by: local-authority, rapid_review: true}
      clocks: {$some: [{id: notify-panel, due: 2019-10-14}]}

  # Accountability and Delegated Authority
  - name: a risk under 12 stays with the group
    verb: risk
    day: 2019-10-01
    score: 11
    expect: {result: {handling: kept, to: null}}
  - name: a risk above 12 goes to the Executive
    verb: risk
    day: 2019-10-01
    score: 13
    expect: {result: {handling: escalated, to: executive}}
  - name: the document does not cover a risk score of exactly 12
    verb: risk
    day: 2019-10-01
    score: 12
    expect: {result: {handling: undecided}, undecided: {$some: [{id: risk-score-twelve}]}}

  # Partnership Groups
  - name: a subgroup member must be able to make decisions for their organisation
    verb: check
    day: 2019-10-01
    checklist: member-of-a-group
    input: {present: [senior-representative], absent: [decides-for-the-organisation]}
    expect: {result: {answer: "no"}}
  - name: the early help group carries out the work programme that it agreed
    verb: decisions
    day: 2019-10-01
    input:
      id: decisions-1
      events: [{type: implement, at: 2019-11-01, by: early-help-and-prevention, matter: work-programme}]
    expect: {findings: {$some: [{code: decision-out-of-order}]}}
  - name: the document does not say which groups report quarterly
    verb: assurance
    day: 2019-10-01
    input: {id: year-1, from: 2019-10-01, to: 2020-09-30, events: []}
    expect: {undecided: {$some: [{id: which-groups-report-quarterly}, {id: when-information-is-due}]}}

  # Escalation and Dispute Resolution
  - name: a disagreement between partners begins between the two agencies
    verb: dispute
    at: 2020-03-03T12:00
    input:
      id: dispute-1
      kind: between-partners
      parties: [local-authority, health]
      events: [{type: raised, at: 2020-03-02, by: health}]
    expect: {result: {stage: two-agencies, state: open}}
  - name: there is no mediator after the transition period
    verb: dispute
    at: 2022-11-20T12:00
    input:
      id: dispute-2
      kind: between-partners
      parties: [local-authority, health]
      events:
        - {type: raised, at: 2022-11-01, by: health}
        - {type: escalated, at: 2022-11-08, by: health}
        - {type: escalated, at: 2022-11-15, by: health, to: mediation}
    expect: {result: {stage: mediation, holder: null}}

  # What the document has nothing of
  - name: there is no rule on carrying an overspend forward
    verb: fund-statement
    day: 2019-10-01
    year: 2019-20
    input:
      entries:
        - {type: received, at: 2019-10-02, from: police, pence: 100}
        - {type: spent, at: 2019-10-03, heading: partnership-work, pence: 150}
    expect: {findings: {$some: [{code: overspend-undecided}]}, undecided: {$some: [{id: overspend}]}}

# yaml-language-server: $schema=safeguard-scenarios.schema.json
# SPDX-License-Identifier: LGPL-2.1-or-later
# Cases of the arrangements of Cheshire West and Chester of 2019, as the document decides them or
# leaves them open.
safeguard-scenarios: 1
pack: cheshire-west-and-chester-2019
scenarios:
  # Section 8: whether a serious incident is notified
  - name: the Director of Children's Services can carry the vote alone
    verb: vote
    input: {decision: notify-serious-incident, at: 2019-10-01, votes: {local-authority: "yes", health: "no", police: "no"}}
    expect: {result: {outcome: carried, rule: director}}
  - name: health and police can carry the vote without the Director
    verb: vote
    input: {decision: notify-serious-incident, at: 2019-10-01, votes: {local-authority: "no", health: "yes", police: "yes"}}
    expect: {result: {outcome: carried, rule: the-other-two}}
  - name: no partner is in favour
    verb: vote
    input: {decision: notify-serious-incident, at: 2019-10-01, votes: {local-authority: "no", health: "no", police: "no"}}
    expect: {result: {outcome: not-carried}}
  - name: the result is undecided if the Director is against and one other partner is in favour
    verb: vote
    input: {decision: notify-serious-incident, at: 2019-10-01, votes: {local-authority: "no", health: "yes", police: "no"}}
    expect: {result: {outcome: undecided}, undecided: [{id: director-against-one-for}]}
  - name: the effect of an abstention is undecided
    verb: vote
    input: {decision: notify-serious-incident, at: 2019-10-01, votes: {local-authority: "no", health: abstain, police: "no"}}
    expect: {result: {outcome: undecided}, undecided: {$some: [{id: abstention-or-absence}]}}
  - name: Ofsted is notified as well as the Panel
    verb: incident
    input:
      aware: {local-authority: 2019-10-07, partners: 2019-10-09}
      notified: 2019-10-11
      present: [abuse-or-neglect-known-or-suspected, child-seriously-harmed, in-area]
    expect:
      result: {notifiable: "yes", to: [panel, ofsted], rapid_review: true}
      clocks: [{id: notify-panel, due: 2019-10-14}, {id: rapid-review, due: 2019-10-30}]

  # Section 10: members who disagree
  - name: there is no mediation stage
    verb: dispute
    at: 2020-03-12T09:00
    input:
      id: dispute-1
      kind: between-partners
      parties: [local-authority, health]
      events: [{type: raised, at: 2020-03-02, by: health}, {type: mediated, at: 2020-03-09}]
    expect: {result: {stage: two-agencies, breaches: [{code: act-not-provided, args: {act-id: mediated}}]}}

  # Section 4: governance
  - name: the quorum is not known, because the terms of reference are not included
    verb: meeting
    input: {body: executive, at: 2019-10-15T10:00, present: [{person: a, agency: police}]}
    expect: {result: {quorate: undecided}}

  # Section 2.2 prints the continuum of need as a picture
  - name: the levels of need are not included
    verb: assess
    day: 2019-10-01
    input: {present: [immediate-danger]}
    expect: {result: {level: null, outcome: undecided, emergency: true}, undecided: {$some: [{id: levels-of-need-not-held}]}}
  - name: the Child Exploitation Working Group has seven functions, plus those of every group
    verb: policy-show
    of: child-exploitation-working-group
    expect:
      responsibilities:
        - {id: groups-hear-voices}
        - {id: groups-decide-without-delay}
        - {id: groups-work-plan}
        - {id: exploitation-identification}
        - {id: exploitation-tests-compliance}
        - {id: exploitation-data}
        - {id: exploitation-profile}
        - {id: exploitation-challenges-operations}
        - id: exploitation-assures-support  # Section 4.7 gives the group only the job of seeking assurance.
          name: Seek assurance that victims get effective support, and that there are robust ways to disrupt and prosecute perpetrators
        - {id: exploitation-exchanges}

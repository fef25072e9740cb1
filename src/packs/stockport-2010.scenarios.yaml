# yaml-language-server: $schema=safeguard-scenarios.schema.json
# SPDX-License-Identifier: LGPL-2.1-or-later
# Cases of the Statement of Commitment of Stockport's Board, about 2010, as it decides them or leaves
# them open.
safeguard-scenarios: 1
pack: stockport-2010
scenarios:
  # Section 8: remedies
  - name: one vote against is enough to prevent a summons
    verb: vote
    day: 2012-04-02
    input: {decision: summon, at: 2012-04-02, votes: {police: "no"}}
    expect: {result: {outcome: not-carried, rule: somebody-against}}
  - name: full agreement cannot be determined without all the votes
    verb: vote
    day: 2012-04-02
    input: {decision: summon, at: 2012-04-02, votes: {police: "yes"}}
    expect: {result: {outcome: undetermined}}
  # Section 8: lay membership
  - name: a person who is paid to work with children in Stockport cannot be a lay member
    verb: check
    day: 2012-04-02
    checklist: lay-member
    input: {present: [in-paid-employment-with-children, lives-in-stockport]}
    expect: {result: {answer: "no"}}
  # Section 9: attendance
  - name: the Board's quorum is not in any included document
    verb: meeting
    day: 2012-04-02
    input: {body: partnership, at: 2012-04-02T10:00, present: [{person: a, agency: police}]}
    expect: {result: {quorate: undecided}}
  # Section 11: the fund
  - name: there is no rule on carrying an overspend forward
    verb: fund-statement
    day: 2012-04-02
    year: 2012-13
    input: {entries: [{type: spent, at: 2012-10-03, heading: work-of-the-board, pence: 150}]}
    expect: {findings: {$some: [{code: overspend-undecided}]}}
  - name: the statement does not cover levels of need
    verb: assess
    day: 2012-04-02
    input: {present: [immediate-danger]}
    expect: {result: {level: null, outcome: undecided, emergency: true}, undecided: {$some: [{id: levels-of-need-not-held}]}}
  - name: the probation service has its own responsibilities and those of all members
    verb: policy-show
    of: probation
    expect:
      responsibilities:
        - {id: members-support-standards}
        - {id: members-know-each-other}
        - {id: members-keep-informed}
        - {id: members-know-own-governance}
        - {id: members-report-to-the-chair}
        - {id: probation-manages-risk}
        - {id: probation-complies}

# yaml-language-server: $schema=safeguard-scenarios.schema.json
# SPDX-License-Identifier: LGPL-2.1-or-later
# Cases of the annual report of Stockport's Board for 2017/18: what it reports of the rules of its time.
safeguard-scenarios: 1
pack: stockport-2017
scenarios:
  - name: a child's absence is reported when it reaches ten school days
    verb: policy-show
    day: 2018-01-08
    expect: {edition: stockport-2017, timescales: {$some: [{id: missing-from-school, limit: 10 school days}]}}
  - name: the report gives a timescale for Board meetings
    verb: policy-show
    day: 2018-01-08
    expect: {timescales: {$some: [{id: board-meeting}]}}
  - name: the Board's quorum is not in any included document
    verb: meeting
    day: 2018-01-08
    input: {body: partnership, at: 2018-01-08T10:00, present: [{person: a, agency: police}]}
    expect: {result: {quorate: undecided}}
  - name: an allegation against staff goes to the designated officer
    verb: dispute
    at: 2018-01-09T12:00
    input: {id: dispute-1, kind: allegation-against-staff, parties: [school], events: [{type: raised, at: 2018-01-08, by: school}]}
    expect: {result: {stage: null}}
  - name: the 2017/18 income matches Appendix C
    verb: fund-statement
    day: 2018-03-31
    year: 2017-18
    input: {entries: [{type: received, at: 2017-04-03, from: police, pence: 1380000}]}
    expect: {result: {income_total: 1380000}}
  # What is easy to read over
  - name: the agencies are asked back about section 11 in December 2018
    verb: duties
    day: 2018-04-01
    from: 2018-04-01
    to: 2018-12-31
    expect: {entries: {$some: [{clock: section-11-asked-back, due: 2018-12-31, holder: board-partners}]}}
  - name: the meeting on the risks of missing children is weekly
    verb: due
    day: 2018-03-01
    clock: missing-risk-meeting
    from: 2018-03-01
    expect: {clocks: [{due: 2018-03-07}]}
  - name: some looked-after children are reviewed once a year, but the report does not say which
    verb: due
    day: 2018-03-01
    clock: yearly-review-in-a-permanent-placement
    from: 2018-03-01
    expect: {clocks: [{due: 2019-03-01, holder: independent-reviewing-officer}]}
  - name: the police lead the steering group on domestic abuse
    verb: policy-show
    day: 2018-03-01
    expect: {bodies: {$some: [{id: domestic-abuse-steering-group, chair: police}]}}
  - name: a member must have a strategic role
    verb: check
    day: 2018-03-01
    checklist: representative
    input: {absent: [holds-a-strategic-role]}
    expect: {result: {answer: "no"}}

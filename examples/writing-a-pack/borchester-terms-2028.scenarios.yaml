# yaml-language-server: $schema=../../src/packs/safeguard-scenarios.schema.json
# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-scenarios: 1
pack: borchester-terms-2028
scenarios:
  - name: the Executive is not quorate with only the police
    verb: meeting
    input: {body: executive, at: 2028-02-07T10:00, present: [{person: a, agency: police}]}
    expect: {result: {quorate: "no", rule: fewer}}
  - name: the quorum is not known before the terms of reference apply
    verb: meeting
    policy: borchester
    day: 2027-06-07
    input: {body: executive, at: 2027-06-07T10:00, present: [{person: a, agency: police}]}
    expect: {result: {quorate: undecided}}

# SPDX-License-Identifier: LGPL-2.1-or-later
# What `safeguard policy check` finds: for each a pack that has it, and one nearly the same that has
# not. The frame stands before each; `over` are the areas that it builds on.
- name: a level row that no facts meet
  code: impossible-row
  path: thresholds.table.rows[0]
  pack: &impossible |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: {all: [seen, {not: seen}]}, then: {level: 1}, cite: {document: doc}}
          - {id: b, when: {any: [seen, {not: seen}]}, then: {level: 1}, cite: {document: doc}}
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: {any: [seen, {not: seen}]}, then: {level: 1}, cite: {document: doc}}

- name: a level row that a row of higher rank always comes before
  code: shadowed-row
  path: thresholds.table.rows[1]
  says: higher-ranked
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 2, id: two, name: Two, cite: {document: doc}}, {number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: seen, then: {level: 2}, cite: {document: doc}}
          - {id: b, when: {all: [seen, heard]}, then: {level: 1}, cite: {document: doc}}
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 2, id: two, name: Two, cite: {document: doc}}, {number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: {all: [seen, heard]}, then: {level: 2}, cite: {document: doc}}
          - {id: b, when: seen, then: {level: 1}, cite: {document: doc}}

- name: a second row of the same rank and answer, which stands first
  code: shadowed-row
  path: thresholds.table.rows[0]
  says: has no effect
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: {all: [seen, heard]}, then: {level: 1}, cite: {document: doc}}
          - {id: b, when: seen, then: {level: 1}, cite: {document: doc}}
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: heard, then: {level: 1}, cite: {document: doc}}
          - {id: b, when: seen, then: {level: 1}, cite: {document: doc}}

- name: two rows that the same facts meet, with different levels
  code: contradicting-rows
  severity: error
  path: thresholds.table.rows[1]
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 2, id: two, name: Two, cite: {document: doc}}, {number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: {not: {any: [seen, heard]}}, then: {level: 2}, cite: {document: doc}}
          - {id: b, when: {none: [heard, seen]}, then: {level: 1}, cite: {document: doc}}
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 2, id: two, name: Two, cite: {document: doc}}, {number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: {not: {any: [seen, heard]}}, then: {level: 2}, cite: {document: doc}}
          - {id: b, when: {none: [heard]}, then: {level: 1}, cite: {document: doc}}

- name: one rule and its opposite for the same votes
  code: contradicting-rows
  severity: error
  path: governance.votes.notify.rows[1]
  pack: &votes |
    actors: &actors
      council: {name: the council, partner: true, cite: {document: doc}}
      health: {name: health, partner: true, cite: {document: doc}}
    governance:
      votes:
        notify:
          name: Whether it is notified
          voters: [council, health]
          rows:
            - {id: a, when: {yes: council}, then: carried, cite: {document: doc}}
            - {id: b, when: {yes: [council]}, then: not-carried, cite: {document: doc}}
          cite: {document: doc}
  near: |
    actors:
      council: {name: the council, partner: true, cite: {document: doc}}
      health: {name: health, partner: true, cite: {document: doc}}
    governance:
      votes:
        notify:
          name: Whether it is notified
          voters: [council, health]
          rows:
            - {id: a, when: {yes: council}, then: carried, cite: {document: doc}}
            - {id: b, when: {yes: [health]}, then: not-carried, cite: {document: doc}}
          cite: {document: doc}

- name: votes from which nothing follows
  code: silent-combination
  path: governance.votes.notify
  pack: *votes
  near: |
    actors:
      council: {name: the council, partner: true, cite: {document: doc}}
      health: {name: health, partner: true, cite: {document: doc}}
    governance:
      votes:
        notify:
          name: Whether it is notified
          voters: [council, health]
          rows:
            - {id: a, when: {yes: council}, then: carried, cite: {document: doc}}
          cite: {document: doc}
    gaps:
      - {id: no-yes, where: governance/votes/notify, when: {not: {yes: council}}, says: it says nothing, cite: {document: doc}}

- name: a quorum that a meeting may neither have nor lack
  code: silent-combination
  path: governance.bodies.board.quorum
  pack: |
    actors: {council: {name: the council, partner: true, cite: {document: doc}}}
    governance:
      bodies:
        board:
          name: the board
          quorum: {rows: [{id: a, when: {present: council}, then: quorate, cite: {document: doc}}], cite: {document: doc}}
          cite: {document: doc}
  near: |
    actors: {council: {name: the council, partner: true, cite: {document: doc}}}
    governance:
      bodies:
        board:
          name: the board
          quorum:
            rows:
              - {id: a, when: {present: council}, then: quorate, cite: {document: doc}}
              - {id: b, when: {not: {present: council}}, then: not-quorate, cite: {document: doc}}
            cite: {document: doc}
          cite: {document: doc}

- name: a level that no row gives
  code: silent-combination
  path: thresholds.table
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table: {rows: [{id: a, when: seen, then: {level: 1}, cite: {document: doc}}]}
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table: {rows: [{id: a, when: seen, then: {level: 1}, cite: {document: doc}}]}
    gaps: [{id: below-one, where: thresholds, says: it says nothing of no need, cite: {document: doc}}]

- name: a score of exactly twelve
  code: silent-combination
  path: governance.risks
  says: score 12
  pack: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      risks:
        rows:
          - {id: low, when: {score: {under: 12}}, then: {handling: kept}, cite: {document: doc}}
          - {id: high, when: {score: {over: 12}}, then: {handling: escalated, to: board}, cite: {document: doc}}
        cite: {document: doc}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]
  near: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      risks:
        rows:
          - {id: low, when: {score: {under: 12}}, then: {handling: kept}, cite: {document: doc}}
          - {id: high, when: {score: {at-least: 12}}, then: {handling: escalated, to: board}, cite: {document: doc}}
        cite: {document: doc}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]

- name: a risk row that the one before it leaves nothing
  code: shadowed-row
  path: governance.risks.rows[1]
  pack: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      risks:
        rows:
          - {id: any, when: {score: {at-least: 0}}, then: {handling: kept}, cite: {document: doc}}
          - {id: high, when: {score: {over: 12}}, then: {handling: escalated, to: board}, cite: {document: doc}}
        cite: {document: doc}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]
  near: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      risks:
        rows:
          - {id: high, when: {score: {over: 12}}, then: {handling: escalated, to: board}, cite: {document: doc}}
          - {id: any, when: {score: {at-least: 0}}, then: {handling: kept}, cite: {document: doc}}
        cite: {document: doc}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]

- name: an incident of which neither a criterion nor 'otherwise' speaks
  code: silent-combination
  path: reviews.criteria
  pack: &criteria |
    actors: {council: {name: the council, cite: {document: doc}}}
    facts: {died: {ask: "Did a child die?", cite: {document: doc}}, harmed: {ask: "Was one harmed?", cite: {document: doc}}}
    reviews:
      criteria:
        rows:
          - {id: death, when: died, then: {by: council, to: [panel]}, cite: {document: doc}}
          - {id: both, when: {all: [died, harmed]}, then: {by: council, to: [panel]}, cite: {document: doc}}
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    facts: {died: {ask: "Did a child die?", cite: {document: doc}}}
    reviews:
      criteria: {rows: [{id: death, when: died, then: {by: council, to: [panel]}, cite: {document: doc}}]}
      otherwise: {cite: {document: doc}}

- name: a criterion that brings nothing that another does not
  code: shadowed-row
  path: reviews.criteria.rows[1]
  pack: *criteria
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    facts: {died: {ask: "Did a child die?", cite: {document: doc}}, harmed: {ask: "Was one harmed?", cite: {document: doc}}}
    reviews:
      criteria:
        rows:
          - {id: death, when: died, then: {by: council, to: [panel]}, cite: {document: doc}}
          - {id: both, when: {all: [died, harmed]}, then: {by: council, to: [ofsted]}, cite: {document: doc}}
      otherwise: {cite: {document: doc}}

- name: a criterion that nothing meets
  code: impossible-row
  path: reviews.criteria.rows[0]
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    facts: {age: {ask: "How old?", type: number, least: 0, cite: {document: doc}}}
    reviews:
      criteria: {rows: [{id: unborn, when: {age: {under: 0}}, then: {by: council, to: [panel]}, cite: {document: doc}}]}
      otherwise: {cite: {document: doc}}
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    facts: {age: {ask: "How old?", type: number, least: 0, cite: {document: doc}}}
    reviews:
      criteria: {rows: [{id: infant, when: {age: {under: 1}}, then: {by: council, to: [panel]}, cite: {document: doc}}]}
      otherwise: {cite: {document: doc}}

- name: a checklist that nobody passes
  code: impossible-row
  path: governance.checklists.lay-member.tests
  says: can never all be passed
  pack: |
    facts: {lives-here: {ask: "Here?", cite: {document: doc}}, works-here: {ask: "Works?", cite: {document: doc}}}
    governance:
      checklists:
        lay-member:
          name: A lay member
          tests:
            - {id: near, ask: "Near?", when: {all: [lives-here, works-here]}, cite: {document: doc}}
            - {id: far, ask: "Far?", when: {not: lives-here}, cite: {document: doc}}
          cite: {document: doc}
  near: |
    facts: {lives-here: {ask: "Here?", cite: {document: doc}}, works-here: {ask: "Works?", cite: {document: doc}}}
    governance:
      checklists:
        lay-member:
          name: A lay member
          tests:
            - {id: near, ask: "Near?", when: {any: [lives-here, works-here]}, cite: {document: doc}}
            - {id: far, ask: "Far?", when: {not: lives-here}, cite: {document: doc}}
          cite: {document: doc}

- name: a test that no facts pass
  code: impossible-row
  path: governance.checklists.lay-member.tests[1]
  pack: &tests |
    facts: {lives-here: {ask: "Here?", cite: {document: doc}}}
    governance:
      checklists:
        lay-member:
          name: A lay member
          tests:
            - {id: near, ask: "Near?", when: lives-here, cite: {document: doc}}
            - {id: never, ask: "Never?", when: {all: [lives-here, {not: lives-here}]}, cite: {document: doc}}
            - {id: again, ask: "Near again?", when: {any: [lives-here]}, cite: {document: doc}}
          cite: {document: doc}
  near: |
    facts: {lives-here: {ask: "Here?", cite: {document: doc}}}
    governance:
      checklists:
        lay-member:
          name: A lay member
          tests: [{id: near, ask: "Near?", when: lives-here, cite: {document: doc}}]
          cite: {document: doc}

- name: a test that the others ask already
  code: shadowed-row
  path: governance.checklists.lay-member.tests[2]
  pack: *tests
  near: |
    facts: {lives-here: {ask: "Here?", cite: {document: doc}}, works-here: {ask: "Works?", cite: {document: doc}}}
    governance:
      checklists:
        lay-member:
          name: A lay member
          tests:
            - {id: near, ask: "Near?", when: lives-here, cite: {document: doc}}
            - {id: work, ask: "Work?", when: works-here, cite: {document: doc}}
          cite: {document: doc}

- name: a test of a business case that the others ask already
  code: shadowed-row
  path: funding.access.fund.tests[1]
  pack: |
    facts: {agreed: {ask: "Agreed?", cite: {document: doc}}}
    funding:
      access:
        fund:
          name: Access to the fund
          tests:
            - {id: first, ask: "Agreed?", when: agreed, cite: {document: doc}}
            - {id: second, ask: "Agreed?", when: agreed, cite: {document: doc}}
          cite: {document: doc}
  near: |
    facts: {agreed: {ask: "Agreed?", cite: {document: doc}}}
    funding:
      access:
        fund:
          name: Access to the fund
          tests: [{id: first, ask: "Agreed?", when: agreed, cite: {document: doc}}]
          cite: {document: doc}

- name: a stage that nothing leads into
  code: unreachable-stage
  path: escalation.ladders.between-partners.stages[1]
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages:
            - {id: first, name: First, holder: council, cite: {document: doc}}
            - {id: second, name: Second, holder: council, cite: {document: doc}}
          cite: {document: doc}
  near: &ladder |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages:
            - {id: first, name: First, holder: council, leads-to: [second], cite: {document: doc}}
            - {id: second, name: Second, holder: council, cite: {document: doc}}
          cite: {document: doc}

- name: a stage that nobody holds
  code: stage-without-holder
  path: escalation.ladders.between-partners.stages[1]
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages:
            - {id: first, name: First, holder: council, leads-to: [second], cite: {document: doc}}
            - {id: second, name: Second, holder: [{id: council, until: 2019-12-30}], cite: {document: doc}}
          cite: {document: doc}
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages:
            - {id: first, name: First, holder: council, leads-to: [second], cite: {document: doc}}
            - {id: second, name: Second, holder: [{id: council, until: 2019-12-31}], cite: {document: doc}}
          cite: {document: doc}

- name: stages that lead round
  code: stage-circle
  path: escalation.ladders.between-partners.stages[0]
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages:
            - {id: first, name: First, holder: council, leads-to: [second], cite: {document: doc}}
            - {id: second, name: Second, holder: council, leads-to: [first], cite: {document: doc}}
          cite: {document: doc}
  near: *ladder

- name: a stage whose condition nothing meets
  code: impossible-row
  path: escalation.ladders.between-partners.stages[1].when
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages:
            - {id: first, name: First, holder: council, leads-to: [second], cite: {document: doc}}
            - {id: second, name: Second, holder: council, when: {parties: {under: 0}}, cite: {document: doc}}
          cite: {document: doc}
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages:
            - {id: first, name: First, holder: council, leads-to: [second], cite: {document: doc}}
            - {id: second, name: Second, holder: council, when: {parties: {under: 3}}, cite: {document: doc}}
          cite: {document: doc}

- name: acts that wait for one another
  code: rule-circle
  path: escalation.ladders.between-partners.acts.mediated
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages: [{id: first, name: First, holder: council, cite: {document: doc}}]
          acts:
            mediated: {name: Mediated, after: [reported], cite: {document: doc}}
            reported: {name: Reported, after: [raised, mediated], cite: {document: doc}}
          cite: {document: doc}
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages: [{id: first, name: First, holder: council, cite: {document: doc}}]
          acts:
            mediated: {name: Mediated, after: [reported], cite: {document: doc}}
            reported: {name: Reported, after: {any: [raised, mediated]}, cite: {document: doc}}
          cite: {document: doc}

- name: bodies that report to one another
  code: rule-circle
  path: governance.bodies.board.reports-to
  pack: |
    governance:
      bodies:
        board: {name: the board, reports-to: group, quorum: {gap: quorum}, cite: {document: doc}}
        group: {name: the group, reports-to: board, quorum: {gap: quorum}, cite: {document: doc}}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]
  near: |
    governance:
      bodies:
        board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}
        group: {name: the group, reports-to: board, quorum: {gap: quorum}, cite: {document: doc}}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]

- name: rights of which each comes after the other
  code: stage-circle
  path: governance.rights[0]
  pack: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      rights:
        - {id: signed, body: board, act: sign, matter: plan, after: [agreed], cite: {document: doc}}
        - {id: agreed, body: board, act: agree, matter: plan, after: [signed], cite: {document: doc}}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]
  near: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      rights:
        - {id: signed, body: board, act: sign, matter: plan, after: [agreed], cite: {document: doc}}
        - {id: agreed, body: board, act: agree, matter: plan, cite: {document: doc}}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]

- name: a right to nothing
  code: missing-key
  severity: error
  path: governance.rights[0]
  pack: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      rights: [{id: agreed, body: board, matter: plan, cite: {document: doc}}]
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]
  near: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      rights: [{id: agreed, body: board, act: agree, matter: plan, cite: {document: doc}}]
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]

- name: timescales that count from one another
  code: timescale-circle
  severity: error
  path: timescales.a.starts.due-of
  pack: |
    timescales:
      a: {limit: 5 days, starts: {due-of: b}, met-by: done, cite: {document: doc}}
      b: {limit: 5 days, starts: {due-of: a}, met-by: held, cite: {document: doc}}
  near: |
    timescales:
      a: {limit: 5 days, starts: {due-of: b}, met-by: done, cite: {document: doc}}
      b: {limit: 5 days, starts: begun, met-by: held, cite: {document: doc}}

- name: a limit that is looser than the statutory one
  code: looser-timescale
  path: timescales.assessment
  over: [england]
  pack: |
    timescales: {assessment: {limit: 10 weeks, starts: referral-received, met-by: assessment-completed, cite: {document: doc}}}
  near: |
    timescales: {assessment: {limit: 9 weeks, starts: referral-received, met-by: assessment-completed, cite: {document: doc}}}

- name: no limit where the law has one
  code: looser-timescale
  path: timescales.assessment
  over: [england]
  pack: |
    timescales: {assessment: {limit: none, starts: referral-received, met-by: assessment-completed, cite: {document: doc}}}
  near: |
    timescales: {assessment: {limit: 45 working days, starts: referral-received, met-by: assessment-completed, cite: {document: doc}}}

- name: a looser limit for the same duty under an id of its own
  code: looser-timescale
  path: timescales.seen-and-assessed
  says: which calls it 'assessment'
  over: [england]
  pack: |
    timescales: {seen-and-assessed: {limit: 10 weeks, starts: referral-received, met-by: assessment-completed, cite: {document: doc}}}
  near: |
    timescales: {seen-and-assessed: {limit: 9 weeks, starts: referral-received, met-by: assessment-completed, cite: {document: doc}}}

- name: a looser limit for a duty that goes by the national name, with events of its own
  code: looser-timescale
  path: timescales.meeting
  says: which calls it 'initial-conference'
  over: [england]
  pack: |
    timescales: {meeting: {name: Initial case conference, limit: 20 working days, starts: strategy-discussion, met-by: met, cite: {document: doc}}}
  near: |
    timescales: {meeting: {name: A meeting, limit: 20 working days, starts: strategy-discussion, met-by: met, cite: {document: doc}}}

- name: a duty that the law names for more than the pack does
  code: narrowed-duty
  path: thresholds.duties[0].when
  over: [england]
  pack: |
    thresholds: {duties: [{id: section-47, when: significant-harm}]}
  near: |
    thresholds: {duties: [{id: section-47, do: ring the hub}]}

- name: a gap that no ruling tells of
  code: gap-not-told
  severity: information
  path: gaps[0]
  pack: |
    governance: {bodies: {board: {name: the board, cite: {document: doc}}}}
    gaps: [{id: quorum, where: governance/bodies/board, says: no quorum is given, cite: {document: doc}}]
  near: |
    governance: {bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}}
    gaps: [{id: quorum, where: governance/bodies/board, says: no quorum is given, cite: {document: doc}}]

- name: as many days, counted in others that a holiday can stretch
  code: incomparable-timescale
  path: timescales.assessment
  says: school days
  over: [england]
  pack: |
    timescales: {assessment: {limit: 45 school days, starts: referral-received, met-by: assessment-completed, cite: {document: doc}}}
  near: |
    timescales: {assessment: {limit: 45 working days, starts: referral-received, met-by: assessment-completed, cite: {document: doc}}}

- name: as many days from another event
  code: incomparable-timescale
  path: timescales.assessment
  says: starts from allocated, but the one in
  over: [england]
  pack: |
    timescales: {assessment: {limit: 45 working days, starts: allocated, met-by: assessment-completed, cite: {document: doc}}}
  near: |
    timescales: {assessment: {limit: 40 working days, starts: referral-received, met-by: assessment-completed, cite: {document: doc}}}

- name: two levels of one number
  code: duplicate-id
  severity: error
  path: thresholds.levels[1].number
  says: one
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}, {number: 1, id: first, name: First, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: seen, then: {level: 1}, cite: {document: doc}}
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}, {number: 2, id: first, name: First, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: seen, then: {level: 1}, cite: {document: doc}}
          - {id: b, when: {not: seen}, then: {level: 2}, cite: {document: doc}}

- name: a level that no row leads to
  code: level-without-row
  path: thresholds.levels[1]
  says: "'two'"
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}, {number: 2, id: two, name: Two, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: seen, then: {level: 1}, cite: {document: doc}}
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}, {number: 2, id: two, name: Two, cite: {document: doc}}]
      table:
        rows:
          - {id: a, when: seen, then: {level: 1}, cite: {document: doc}}
          - {id: b, when: {not: seen}, then: {level: 2}, cite: {document: doc}}

- name: a rule without a citation
  code: no-citation
  severity: error
  path: timescales.visit
  pack: |
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited}}
  near: |
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited, cite: {document: doc}}}

- name: a fact without a citation
  code: no-citation
  severity: error
  path: facts.seen
  pack: |
    facts: {seen: {ask: "Seen?"}}
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}

- name: a rule that nobody has read
  code: unverified-rule
  severity: information
  path: timescales.visit.verified
  pack: |
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited, verified: false, because: not read, cite: {document: doc}}}
  near: |
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited, verified: true, cite: {document: doc}}}

- name: a day past the published bank holidays
  code: past-the-holidays
  severity: information
  path: in-force.to
  to: 2029-01-01
  pack: ""
  near: ""
  near-to: 2028-12-31

- name: a place of the starter that is still to be filled in
  code: to-fill-in
  path: title
  pack: |
    title: FILL IN the title
  near: |
    title: "The town's form: fill in the boxes"

- name: a last day in force before the first
  code: out-of-range
  severity: error
  path: in-force
  to: 2018-12-31
  pack: ""
  near: ""
  near-to: 2019-01-01

- name: a gap that is not declared, at a stage
  code: unknown-gap
  severity: error
  path: escalation.ladders.between-partners.stages[0].gap
  nearest: who-is-asked
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages: [{id: first, name: First, holder: council, gap: who-is-askd, cite: {document: doc}}]
          cite: {document: doc}
    gaps: [{id: who-is-asked, where: escalation/ladders/between-partners/first, says: it says nothing, cite: {document: doc}}]
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages: [{id: first, name: First, holder: council, gap: who-is-asked, cite: {document: doc}}]
          cite: {document: doc}
    gaps: [{id: who-is-asked, where: escalation/ladders/between-partners/first, says: it says nothing, cite: {document: doc}}]

- name: a gap that is not declared, where no room looks
  code: unknown-gap
  severity: error
  path: governance.sunset[0].gap
  pack: |
    governance: {sunset: [{id: chair, what: the chair stays, by: 2019-12-31, gap: how-long, cite: {document: doc}}]}
  near: |
    governance: {sunset: [{id: chair, what: the chair stays, by: 2019-12-31, gap: how-long, cite: {document: doc}}]}
    gaps: [{id: how-long, where: governance/sunset/chair, says: it says nothing, cite: {document: doc}}]

- name: an answer of a gap that no reading has
  code: unknown-reading
  severity: error
  path: gaps[0].could-be[1]
  nearest: every-line
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - id: a
            gap: lines
            readings: [{id: any-line, when: {any: [seen, heard]}}, {id: every-line, when: {all: [seen, heard]}}]
            then: {level: 1}
            cite: {document: doc}
    gaps: [{id: lines, where: thresholds/a, says: one or all, could-be: [any-line, every-lines], cite: {document: doc}}]
  near: &lines |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - id: a
            gap: lines
            readings: [{id: any-line, when: {any: [seen, heard]}}, {id: every-line, when: {all: [seen, heard]}}]
            then: {level: 1}
            cite: {document: doc}
    gaps: [{id: lines, where: thresholds/a, says: one or all, could-be: [any-line, every-line], cite: {document: doc}}]

- name: a reading that its gap could not be
  code: unknown-reading
  severity: error
  path: thresholds.table.rows[0].readings[1]
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table:
        rows:
          - id: a
            gap: lines
            readings: [{id: any-line, when: {any: [seen, heard]}}, {id: every-line, when: {all: [seen, heard]}}]
            then: {level: 1}
            cite: {document: doc}
    gaps: [{id: lines, where: thresholds/a, says: one or all, could-be: [any-line], cite: {document: doc}}]
  near: *lines

- name: a gap at a place that is none
  code: unknown-place
  path: gaps[0].where
  pack: |
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited, cite: {document: doc}}}
    gaps: [{id: which-days, where: timescales/visits, says: it says nothing, cite: {document: doc}}]
  near: |
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited, cite: {document: doc}}}
    gaps: [{id: which-days, where: timescales/visit, says: it says nothing, cite: {document: doc}}]

- name: a rule switched off that no lower layer has
  code: overrides-nothing
  severity: error
  path: timescales.return-home-interviews.off
  over: [england]
  pack: |
    timescales: {return-home-interviews: {off: the town has another}}
  near: |
    timescales: {return-home-interview: {off: the town has another}}

- name: a layer that nothing covers
  code: missing-layer
  path: builds-on
  over: [nowhere]
  pack: ""
  near: ""
  near-over: [england]

- name: whoever holds a timescale is nobody
  code: unknown-actor
  severity: error
  path: timescales.visit.holder
  nearest: council
  pack: |
    actors: {council: {name: the council, also: [local-council], cite: {document: doc}}}
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited, holder: councel, cite: {document: doc}}}
  near: |
    actors: {council: {name: the council, also: [local-council], cite: {document: doc}}}
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited, holder: local-council, cite: {document: doc}}}

- name: whoever gets a report is nobody
  code: unknown-actor
  severity: error
  path: governance.reports.yearly.recipients[1]
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    governance:
      reports:
        yearly: {name: Yearly, by: council, contents: [progress], recipients: [public, minster], cite: {document: doc}}
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    governance:
      reports:
        yearly: {name: Yearly, by: council, contents: [progress], recipients: [public, council], cite: {document: doc}}

- name: an agency that takes part in a body that is none
  code: unknown-body
  severity: error
  path: governance.agencies.council.takes-part[0]
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      agencies: {council: {takes-part: [bord], cite: {document: doc}}}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      agencies: {council: {takes-part: [board, groups], cite: {document: doc}}}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]

- name: a fact that is not declared
  code: unknown-fact
  severity: error
  path: thresholds.table.rows[0].when
  nearest: seen
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table: {rows: [{id: a, when: sean, then: {level: 1}, cite: {document: doc}}]}
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table: {rows: [{id: a, when: seen, then: {level: 1}, cite: {document: doc}}]}

- name: a clock that waits for a misspelt event
  code: nearly-alike
  path: timescales.visit.met-by
  nearest: visit-made
  pack: |
    timescales:
      visit: {limit: 5 days, starts: begun, met-by: vist-made, cite: {document: doc}}
      report: {limit: 5 days, starts: visit-made, met-by: report-written, cite: {document: doc}}
  near: |
    timescales:
      visit: {limit: 5 days, starts: begun, met-by: visit-made, cite: {document: doc}}
      report: {limit: 5 days, starts: visit-made, met-by: report-written, cite: {document: doc}}

- name: a clock that waits for a misspelling of what the library records
  code: nearly-alike
  path: timescales.report.starts
  nearest: arrangements-in-force
  pack: |
    timescales: {report: {limit: 5 days, starts: arangements-in-force, met-by: written, cite: {document: doc}}}
  near: |
    timescales: {report: {limit: 5 days, starts: arrangements-in-force, met-by: written, cite: {document: doc}}}

- name: a pause that ends with a misspelt event
  code: nearly-alike
  path: timescales.visit.pauses.until
  nearest: absence-over
  pack: |
    timescales:
      visit:
        limit: 5 working days
        starts: begun
        met-by: visit-made
        pauses: {from: absence, until: absence-ovr, cite: {document: doc}}
        falls-away-with: absence-over
        cite: {document: doc}
  near: |
    timescales:
      visit:
        limit: 5 working days
        starts: begun
        met-by: visit-made
        pauses: {from: absence, until: absence-over, cite: {document: doc}}
        cite: {document: doc}

- name: a reading that starts from a misspelt event
  code: nearly-alike
  path: timescales.visit.readings[0].changes.starts
  nearest: referral-received
  pack: |
    timescales:
      visit:
        limit: 5 days
        starts: begun
        met-by: visit-made
        readings: [{id: guidance, changes: {starts: referal-received}, cite: {document: doc}}]
        cite: {document: doc}
      report: {limit: 5 days, starts: referral-received, met-by: report-written, cite: {document: doc}}
  near: |
    timescales:
      visit:
        limit: 5 days
        starts: begun
        met-by: visit-made
        readings: [{id: guidance, changes: {starts: referral-received}, cite: {document: doc}}]
        cite: {document: doc}
      report: {limit: 5 days, starts: referral-received, met-by: report-written, cite: {document: doc}}

- name: a clock that waits for a misspelt act of a procedure
  code: nearly-alike
  path: timescales.answer.met-by
  nearest: responded
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    timescales: {answer: {limit: 5 days, starts: raised, met-by: respondid, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages: [{id: first, name: First, holder: council, clocks: [answer], cite: {document: doc}}]
          cite: {document: doc}
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    timescales: {answer: {limit: 5 days, starts: raised, met-by: responded, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages: [{id: first, name: First, holder: council, clocks: [answer], cite: {document: doc}}]
          cite: {document: doc}

- name: a matter in which nobody else has a right
  code: nearly-alike
  path: governance.rights[1].matter
  nearest: action-plan
  pack: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      rights:
        - {id: agreed, body: board, act: agree, matter: action-plan, cite: {document: doc}}
        - {id: signed, body: board, act: sign, matter: action-pln, cite: {document: doc}}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]
  near: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      rights:
        - {id: agreed, body: board, act: agree, matter: section-157-audit, cite: {document: doc}}
        - {id: signed, body: board, act: sign, matter: section-175-audit, cite: {document: doc}}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]

- name: somebody to be notified who has no name
  code: unnamed
  path: reviews.criteria.rows[0].then.to[1]
  nearest: ofsted
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    facts: {died: {ask: "Did a child die?", cite: {document: doc}}}
    reviews:
      criteria: {rows: [{id: death, when: died, then: {by: council, to: [panel, ofstead]}, cite: {document: doc}}]}
      otherwise: {cite: {document: doc}}
      names: {panel: the Panel, ofsted: Ofsted}
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    facts: {died: {ask: "Did a child die?", cite: {document: doc}}}
    reviews:
      criteria: {rows: [{id: death, when: died, then: {by: council, to: [panel, ofsted]}, cite: {document: doc}}]}
      otherwise: {cite: {document: doc}}
      names: {panel: the Panel, ofsted: Ofsted}

- name: an assessment that has no name
  code: unnamed
  path: thresholds.table.rows[0].then.assessment
  nearest: single-assessment
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table: {rows: [{id: a, when: seen, then: {level: 1, assessment: singel-assessment}, cite: {document: doc}}]}
      names: {single-assessment: A single assessment}
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table: {rows: [{id: a, when: seen, then: {level: 1, assessment: single-assessment}, cite: {document: doc}}]}
      names: {single-assessment: A single assessment}

- name: a minimum of attendance for seats that nobody has
  code: unknown-seat
  severity: error
  path: governance.attendance.minimums[0].of[1]
  nearest: statutory
  pack: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      seats: {chair: {name: the chair, body: board, cite: {document: doc}}}
      attendance:
        minimums: [{id: most, per-cent: 80, of: [chair, statutary], cite: {document: doc}}]
        cite: {document: doc}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]
  near: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      seats: {chair: {name: the chair, body: board, cite: {document: doc}}}
      attendance:
        minimums: [{id: most, per-cent: 80, of: [chair, statutory], cite: {document: doc}}]
        cite: {document: doc}
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]

- name: something that ends with a timescale that is none
  code: unknown-timescale
  severity: error
  path: governance.sunset[0].by
  nearest: chair-review
  pack: &sunset |
    timescales: {chair-review: {limit: 2 years, starts: arrangements-in-force, met-by: reviewed, cite: {document: doc}}}
    governance: {sunset: [{id: chair, what: the chair stays, by: chair-reviw, cite: {document: doc}}]}
  near: |
    timescales: {chair-review: {limit: 2 years, starts: arrangements-in-force, met-by: reviewed, cite: {document: doc}}}
    governance:
      sunset:
        - {id: chair, what: the chair stays, by: chair-review, cite: {document: doc}}
        - {id: group, what: the group stays, by: 2019-12-30, cite: {document: doc}}

- name: a heading that cites a document that is none
  code: unknown-source
  severity: error
  path: governance.attendance.cite.document
  nearest: doc
  pack: |
    governance: {attendance: {minimums: [{id: most, per-cent: 80, of: [statutory], cite: {document: doc}}], cite: {document: dok}}}
  near: |
    governance: {attendance: {minimums: [{id: most, per-cent: 80, of: [statutory], cite: {document: doc}}], cite: {document: doc}}}

- name: a gap in a section that is none
  code: unknown-place
  path: gaps[0].where
  nearest: governance/bodies
  pack: |
    gaps: [{id: quorum, where: governance/bodys, says: no quorum is given, cite: {document: doc}}]
  near: |
    gaps: [{id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}]

- name: a gap at no section at all
  code: unknown-place
  path: gaps[0].where
  nearest: priorities
  pack: |
    gaps: [{id: which, where: prioritys, says: they are not held, cite: {document: doc}}]
  near: |
    gaps: [{id: which, where: priorities, says: they are not held, cite: {document: doc}}]

- name: a gap in the quorum of a body that is none
  code: unknown-place
  path: gaps[0].where
  nearest: governance/quorum/board
  pack: |
    governance: {bodies: {board: {name: the board, cite: {document: doc}}}}
    gaps: [{id: no-quorum, where: governance/quorum/bord, says: it says nothing, cite: {document: doc}}]
  near: |
    governance: {bodies: {board: {name: the board, cite: {document: doc}}}}
    gaps: [{id: no-quorum, where: governance/quorum/board, says: it says nothing, cite: {document: doc}}]

- name: a gap that says when it bites, where nobody asks
  code: condition-without-effect
  path: gaps[0].when
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}}
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited, cite: {document: doc}}}
    gaps: [{id: which-days, where: timescales/visit, when: seen, says: it says nothing, cite: {document: doc}}]
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table: {rows: [{id: a, when: seen, then: {level: 1}, cite: {document: doc}}]}
    gaps: [{id: unseen, where: thresholds, when: {not: seen}, says: it says nothing, cite: {document: doc}}]

- name: a silence of which the gap leaves a part
  code: silent-combination
  path: thresholds.table
  says: heard absent
  pack: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table: {rows: [{id: a, when: seen, then: {level: 1}, cite: {document: doc}}]}
    gaps: [{id: heard-only, where: thresholds, when: {all: [heard, {not: seen}]}, says: it says nothing, cite: {document: doc}}]
  near: |
    facts: {seen: {ask: "Seen?", cite: {document: doc}}, heard: {ask: "Heard?", cite: {document: doc}}}
    thresholds:
      levels: [{number: 1, id: one, name: One, cite: {document: doc}}]
      table: {rows: [{id: a, when: seen, then: {level: 1}, cite: {document: doc}}]}
    gaps: [{id: unseen, where: thresholds, when: {not: seen}, says: it says nothing, cite: {document: doc}}]

- name: an answer of a gap that makes a rule wrong
  code: impossible-answer
  severity: error
  path: gaps[0].means.observer
  nearest: observer
  pack: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      seats: {doctor: {name: the doctor, body: board, gap: which-class, cite: {document: doc}}}
    gaps:
      - id: which-class
        where: governance/seats/doctor
        says: it says nothing
        could-be: [adviser, observer]
        means: {adviser: {class: adviser}, observer: {class: observr}}
        cite: {document: doc}
      - {id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}
  near: |
    governance:
      bodies: {board: {name: the board, quorum: {gap: quorum}, cite: {document: doc}}}
      seats: {doctor: {name: the doctor, body: board, gap: which-class, cite: {document: doc}}}
    gaps:
      - id: which-class
        where: governance/seats/doctor
        says: it says nothing
        could-be: [adviser, observer]
        means: {adviser: {class: adviser}, observer: {class: observer}}
        cite: {document: doc}
      - {id: quorum, where: governance/bodies, says: no quorum is given, cite: {document: doc}}

- name: an answer of a gap that leads to no rule
  code: impossible-answer
  severity: error
  path: gaps[0].means.later
  pack: |
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited, cite: {document: doc}}}
    gaps:
      - id: which-days
        where: timescales/visit
        says: it says nothing
        could-be: [later]
        means: {later: [{where: timescales/visits, then: {limit: 6 days}}]}
        cite: {document: doc}
  near: |
    timescales: {visit: {limit: 5 days, starts: begun, met-by: visited, cite: {document: doc}}}
    gaps:
      - id: which-days
        where: timescales/visit
        says: it says nothing
        could-be: [later]
        means: {later: [{where: timescales/visit, then: {limit: 6 days}}]}
        cite: {document: doc}

- name: the clock of a contribution that no contribution starts
  code: clock-out-of-reach
  path: funding.pool.clock
  says: contribution-due
  pack: |
    timescales: {contribution: {limit: at once, direction: before, starts: payment-expected, met-by: contribution-received, cite: {document: doc}}}
    funding: {pool: {says: shared, clock: contribution, cite: {document: doc}}}
  near: |
    timescales: {contribution: {limit: at once, direction: before, starts: contribution-due, met-by: contribution-received, cite: {document: doc}}}
    funding: {pool: {says: shared, clock: contribution, cite: {document: doc}}}

- name: the clock of a contribution that no contribution meets
  code: clock-out-of-reach
  path: funding.pool.clock
  says: contribution-received
  pack: |
    timescales: {contribution: {limit: at once, direction: before, starts: contribution-due, met-by: payment-booked, cite: {document: doc}}}
    funding: {pool: {says: shared, clock: contribution, cite: {document: doc}}}
  near: |
    timescales: {contribution: {limit: at once, direction: before, starts: contribution-due, met-by: contribution-received, cite: {document: doc}}}
    funding: {pool: {says: shared, clock: contribution, cite: {document: doc}}}

- name: a duty that nothing meets
  code: clock-out-of-reach
  path: timescales.visit
  pack: |
    timescales: {visit: {limit: 5 days, starts: begun, cite: {document: doc}}}
  near: |
    timescales:
      visit: {limit: 5 days, starts: begun, met-by: visited, cite: {document: doc}}
      order: {limit: 8 days, starts: made, kind: expiry, cite: {document: doc}}

- name: the later of one event
  code: wrong-value
  path: timescales.visit.starts.later-of
  pack: |
    timescales: {visit: {limit: 5 days, starts: {later-of: [begun]}, met-by: visited, cite: {document: doc}}}
  near: |
    timescales: {visit: {limit: 5 days, starts: {later-of: [begun, allowed]}, met-by: visited, cite: {document: doc}}}

- name: a ladder that no document has
  code: no-citation
  severity: error
  path: escalation.ladders.between-partners
  pack: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages: [{id: first, name: First, holder: council, cite: {document: doc}}]
  near: |
    actors: {council: {name: the council, cite: {document: doc}}}
    escalation:
      ladders:
        between-partners:
          name: A disagreement
          stages: [{id: first, name: First, holder: council, cite: {document: doc}}]
          cite: {document: doc}

- name: a heading that no document has
  code: no-citation
  severity: error
  path: governance.attendance
  pack: |
    governance: {attendance: {minimums: [{id: most, per-cent: 80, of: [statutory], cite: {document: doc}}]}}
  near: |
    governance: {attendance: {minimums: [{id: most, per-cent: 80, of: [statutory], cite: {document: doc}}], cite: {document: doc}}}

# SPDX-License-Identifier: LGPL-2.1-or-later
# A borough that does not exist: what a pack may say and no other one does, so that comparing policies is
# tried on every key.
safeguard-pack: 1
id: wrenford-2024
area: wrenford
title: Wrenford safeguarding arrangements (made up)
in-force: {from: 2024-01-01}
published: 2024-01-01
builds-on: [england]
sources:
  rules: {title: Wrenford arrangements (made up), published: 2024}

actors:
  scrutineer: {name: the independent scrutineer, cite: {document: rules}}
  executive: {name: the Executive, cite: {document: rules}}

facts:
  needs-help: {ask: "Does the child need help?", cite: {document: rules}}
  age-band: {ask: "How old is the child?", type: choice, values: [unborn, baby, older], cite: {document: rules}}
  visits: {ask: "How many visits were missed?", type: number, least: 0, most: 9, cite: {document: rules}}
  cared-for: {ask: "Is the child cared for?", cite: {document: rules}}
  rooms: {ask: "How many rooms are there?", type: number, cite: {document: rules}}
  known-before: {ask: "Was the child known before?", cite: {document: rules}}

timescales:
  visit:
    name: Visit
    limit: 3 working days
    at-latest: 5 days
    starts: called
    met-by: visited
    holder: executive
    after-hours: "17:00"
    excludes: [saturday, sunday]
    pauses: {from: paused, until: resumed, cite: {document: rules}}
    relaxed:
      - {id: flood, from: 2024-02-01, until: 2024-03-01, says: visits waited while the roads were flooded, cite: {document: rules}}
    cite: {document: rules}
  letter: {name: Letter, limit: 2 working days, excludes: [saturday, sunday], pauses: {from: office-closed, until: office-opened, cite: {document: rules}}, starts: called, met-by: written, holder: executive, cite: {document: rules}}
  lesson: {name: Lesson, limit: 3 school days, starts: called, met-by: taught, holder: executive, cite: {document: rules}}
  report: {name: Report, limit: 10 working days, at-latest: {limit: 3 days, starts: visited}, starts: called, met-by: reported, holder: executive, gap: how-long, cite: {document: rules}}
  reply: {name: Reply, limit: 10 working days, at-latest: {limit: 4 days, starts: written}, starts: called, met-by: replied, holder: executive, cite: {document: rules}}
  before-visit: {name: Day before the visit, limit: 1 day, direction: before, starts: {due-of: visit}, met-by: prepared, holder: executive, cite: {document: rules}}
  before-letter: {name: Day before the letter, limit: 1 day, direction: before, starts: {due-of: letter}, met-by: drafted, holder: executive, cite: {document: rules}}
  first-talk: {name: First talk, priority: otherwise, limit: 2 working days, starts: raised, met-by: resolved, stage: talk, holder: executive, cite: {document: rules}}
  urgent-talk: {name: Urgent talk, priority: urgent, limit: 1 working day, starts: raised, met-by: resolved, stage: talk, holder: executive, cite: {document: rules}}
  spring-letter: {name: Letter in spring, limit: none, repeats: {every-year: 30 April}, starts: arrangements-in-force, met-by: spring-letter-sent, holder: executive, cite: {document: rules}}
  autumn-letter: {name: Letter in autumn, limit: none, repeats: {every-year: 31 October}, starts: arrangements-in-force, met-by: autumn-letter-sent, holder: executive, cite: {document: rules}}
  executive-meets: {name: Meeting of the Executive, limit: none, repeats: {times: 2, per: year}, starts: arrangements-in-force, met-by: executive-met, holder: executive, cite: {document: rules}}

calendar:
  year-begins: 1 April
  holidays:
    fair: {name: Day of the fair, rule: first-monday-of-may, from: 2020, to: 2030, cite: {document: rules}}
  one-offs:
    pageant: {name: Day of the pageant, date: 2029-06-12, bank-holiday: true, cite: {document: rules}}
  meetings: {executive-meets: [2024-05-14, 2024-11-12]}
  school:
    terms: [{from: 2024-01-08, to: 2024-03-28}, {from: 2024-04-15, to: 2024-07-23}]
    closed: [2024-02-12]
    cite: {document: rules}

thresholds:
  indicators: {2: [Misses school most weeks]}
  levels:
    - {number: 1, id: all, name: Everybody, cite: {document: rules}}
    - {number: 2, id: some, name: Some, cite: {document: rules}}
    - {number: 3, id: few, name: Few, cite: {document: rules}}
    - {number: 4, id: fewest, name: Fewest, cite: {document: rules}}
  table:
    pick: highest
    rows:
      - {id: baby, when: {all: [needs-help, {age-band: {is: baby}}]}, then: {level: 3}, cite: {document: rules}}
      - {id: older, when: {all: [{not: needs-help}, {age-band: {is: older}}]}, then: {level: 1}, cite: {document: rules}}
      - {id: young, when: {all: [{visits: {is: 3}}, {age-band: {one-of: [unborn, baby]}}]}, then: {level: 2}, cite: {document: rules}}
      - {id: well, when: {all: [cared-for, {not: needs-help}]}, then: {level: 1}, cite: {document: rules}}
  level-for: {targeted-help: some, child-in-need: few}
  topics:
    care:
      name: Care
      indicators:
        alone: {says: Is left alone, response: early-help, level: some, ages: "8+", if-younger: care/unsafe, fact: needs-help}
        unsafe: {says: Is left in danger, response: child-protection}
      cite: {document: rules}
    school:
      name: School
      indicators:
        late: {says: Is often late, response: early-help, ages: "5+"}
        hidden: {says: Is kept out of sight, response: child-protection}
      cite: {document: rules}
  patterns:
    back-again:
      name: 2 kinds of report within 6 months of closure
      count: {of: [contact-received, care/alone, care/unsafe], at-least: 2, months: 6, after: [case-closed], different: true, from: early-help}
      when: needs-help
      or-topics: [care]
      response: targeted-help
      review: true
      cite: {document: rules}
  consent: {says: Parents agree to a referral unless asking them would put the child at risk., cite: {document: rules}}

task-outcomes:
  audit:
    return-received: [excused, {act: reminder-sent, name: Chased, list: agencies}]

record-steps:
  fund:
    contribution-requested: {who: the finance team}

reviews:
  checklist:
    attended: {clock: rapid-review}
    facts-gathered: {stage: rapid-review, waits-for: [notification-sent], on-hold: continues, due-with: attended}
  criteria:
    rows:
      - id: harmed-at-home
        gap: how-harmed
        readings:
          - {id: badly, when: {all: [child-seriously-harmed, known-before]}, cite: {document: rules}}
          - {id: at-all, when: known-before, cite: {document: rules}}
        then: {by: local-authority, to: [panel]}
        cite: {document: rules}

escalation:
  further-steps:
    check-agreement:
      name: Check the agreement
      covers: between-practitioners
      after: [resolved, decided]
      within: 10 working days
      do: Check that the agreement was kept.
      who: their managers
      cite: {document: rules}
  ladders:
    between-practitioners:
      name: A disagreement about a child
      covers: [threshold-decision, child-protection-plan]
      cite: {document: rules}
      stages:
        - {id: talk, name: They talk, holder: parties, responds: parties, leads-to: [managers], cite: {document: rules}}
        - {id: managers, name: Their managers, holder: parties, final: true, cite: {document: rules}}
      acts:
        appealed: {name: An appeal is made, reopens: true, enters: managers, cite: {document: rules}}
    between-partners:
      name: A disagreement about the partnership
      covers: [money]
      when: {party: {at-least: {count: 2, of: [local-authority, health, police]}}}
      cite: {document: rules}
      stages:
        - {id: meeting, name: The agencies meet, holder: parties, leads-to: [executive], cite: {document: rules}}
        - {id: executive, name: The Executive decides, holder: executive, final: true, cite: {document: rules}}
  elsewhere:
    complaint: {name: A complaint by a family, goes-to: the complaints manager, covers: [conduct-of-staff], cite: {document: rules}}

governance:
  events:
    visit-made: {name: A visit is made, fields: {place: {name: Place, type: text}}, cite: {document: rules}}
    venue-added:
      {name: A venue is added, register: venues, ended-by: venue-closed, fields: {place: {name: Place, type: text}}, cite: {document: rules}}
    venue-closed: {name: A venue closes, fields: {place: {name: Place, type: text}}, cite: {document: rules}}
    room-booked: {name: A room is booked, register: rooms, fields: {room: {name: Room, type: text}}, cite: {document: rules}}
    room-hire: {name: Room hire, kind: meeting, adds-to: opened, fields: {cost: {name: Cost, type: money}}, cite: {document: rules}}
    first-budget: {name: First budget, adds-to: opened, fields: {budget: {name: Budget, type: money}}, cite: {document: rules}}
  bodies:
    executive: {name: the Executive, kind: executive, size: 9, until: 2026-12-31, sunset: 2026-06-30, cite: {document: rules}}
    panel: {name: the Panel, kind: panel, cite: {document: rules}}
  grades:
    green: {name: Green, meets: true, cite: {document: rules}}
    red: {name: Red, meets: false, cite: {document: rules}}
  risks:
    register: executive
    scale: {likelihood: 5, impact: 5}
    rows:
      - {id: high, when: {score: {at-least: 15}}, then: {handling: escalated, to: executive}, cite: {document: rules}}
      - {id: raised, when: {score: {at-least: 12}}, then: {handling: escalated, to: panel}, cite: {document: rules}}
    findings:
      panel: {register: executive, cite: {document: rules}}
      executive: {register: panel, cite: {document: rules}}
    cite: {document: rules}
  seats:
    director: {name: the Director, body: executive, agency: local-authority, cite: {document: rules}}
    commander: {name: the Commander, body: executive, agency: police, attendance: 75, gap: which-seat, cite: {document: rules}}
  quorum:
    executive:
      rows:
        - {id: director, when: {seat: director}, then: quorate, cite: {document: rules}}
        - {id: commander, when: {seat: commander}, then: chair-decides, cite: {document: rules}}
        - {id: otherwise, when: {all: []}, then: not-quorate, cite: {document: rules}}
  other-groups:
    rows:
      - {id: two, when: {members: {at-least: 2}}, then: quorate, cite: {document: rules}}
  other-votes: inquiry
  votes:
    budget:
      name: The budget
      body: executive
      voters: [local-authority, health, police]
      sign-off: scrutineer
      may-stand-aside: true
      settles: {procedure: audit, act: agreed}
      rows:
        - {id: all, when: {"yes": {all: [local-authority, health, police]}}, then: carried, cite: {document: rules}}
        - {id: none, when: {absent: police}, then: referred, to: local-authority, cite: {document: rules}}
        - {id: kept-back, when: {abstained: health}, then: referred, to: scrutineer, cite: {document: rules}}
        - {id: nobody, when: {"no": {none: [police, health]}}, then: not-carried, cite: {document: rules}}
      cite: {document: rules}
    inquiry:
      name: Whether to inquire
      voters: [local-authority, health]
      gap: who-inquires
      settles: {procedure: inquiry, act: begun}
      rows:
        - {id: both, when: {"yes": {all: [local-authority, health]}}, then: carried, cite: {document: rules}}
      cite: {document: rules}
  procedures:
    inquiry:
      name: An inquiry
      stages:
        - {id: open, name: Open, holder: executive, cite: {document: rules}}
      acts:
        agreed: {name: The inquiry is agreed, cite: {document: rules}}
        begun: {name: The inquiry begins, cite: {document: rules}}
      cite: {document: rules}
    audit:
      name: An audit
      stages:
        - {id: planned, name: Planned, holder: executive, cite: {document: rules}}
        - {id: done, name: Done, holder: executive, cite: {document: rules}}
      acts:
        agreed: {name: The audit is agreed, cite: {document: rules}}
        begun: {name: The audit begins, chased: true, cite: {document: rules}}
      cite: {document: rules}
  one-person-two-seats: {counts: once, cite: {document: rules}}
  boards:
    adults: {name: the Adults Board, scrutinised-by: [health-board], cite: {document: rules}}
    health-board: {name: the Health Board, cite: {document: rules}}
  checklists:
    lay-member:
      name: Who may be a lay member
      tests:
        - id: lives-here
          ask: "Does the person live here?"
          gap: how-near
          readings:
            - {id: in-town, when: known-before, cite: {document: rules}}
            - {id: nearby, when: cared-for, cite: {document: rules}}
          cite: {document: rules}
        - id: works-here
          ask: "Does the person work here?"
          should: true
          gap: how-far
          readings:
            - {id: in-town, when: known-before, cite: {document: rules}}
            - {id: nearby, when: cared-for, cite: {document: rules}}
          cite: {document: rules}
      cite: {document: rules}
  expectations:
    rated: {name: Staff are trained, set: standards, by: [partners], gap: who-rates, cite: {document: rules}}
  submissions:
    figures: {name: Figures, by: [partners], brought-by: local-authority, brought-for: [police], per: year, cite: {document: rules}}
  sources-of-assurance:
    survey: {name: Survey of staff, by: [local-authority], gap: who-asks, cite: {document: rules}}
  information:
    records: {name: Records of a review, who: [local-authority], gap: who-keeps, cite: {document: rules}}
  multi-agency-meetings:
    strategy: {name: Strategy discussion, takes-part: [local-authority, police], gap: who-comes, cite: {document: rules}}

contacts:
  front-door: {name: the front door, telephone: 01632 960003, gap: which-number, cite: {document: rules}}
  schools-line: {name: the line for schools, concerns: office-hours, reporters: [teacher, nurse], telephone: 01632 960004, cite: {document: rules}}
not-shown:
  map: {name: A map, says: it is a picture, gap: what-it-shows, cite: {document: rules}}

funding:
  pool: {says: Partners pay into one fund., cite: {document: rules}}
  before-commitment: {says: The Executive votes on it., decision: budget, decision-by: executive, cite: {document: rules}}
  notice: {months: 6, cite: {document: rules}}
  headings:
    contributions: {name: Contributions, kind: income, cite: {document: rules}}
    grants: {name: Grants, kind: income, cite: {document: rules}}
    drawn: {name: Drawn from reserves, kind: income, cite: {document: rules}}
    interest: {name: Interest, kind: income, cite: {document: rules}}
  contributors:
    local-authority: {name: the council, heading: contributions, cite: {document: rules}}
    health: {name: the care board, heading: contributions, cite: {document: rules}}
    police: {name: the police, heading: contributions, cite: {document: rules}}
    schools: {name: the schools, heading: grants, cite: {document: rules}}
  reserves:
    reviews: {name: Kept for reviews, minimum: "£5,000", purpose: what reviews cost, heading: drawn, cite: {document: rules}}
    training: {name: Kept for training, purpose: what training costs, heading: grants, cite: {document: rules}}
  shares:
    says: The police give a flat sum and each school a little; the others pay the rest.
    pence: 20000000
    for-each: [{of: [police], pence: 5000000}, {of: schools, count: 40, pence: 10000}]
    proportions: {local-authority: 3, health: 1}
    floors: {health: 1000000}
    years:
      2024-25:
        pence: 21000000
        flat: {police: 6000000}
        for-each: [{of: schools, count: 41, pence: 10000}]
        proportions: {local-authority: 2, health: 1}
        caps: {health: 4000000}
        floors: {health: 2000000}
    cite: {document: rules}
  year-end: {says: What is overspent is carried forward., overspend: carried-forward, cite: {document: rules}}

decides:
  how-harmed: {as: badly, by: the Executive, decided: 2024-01-01, because: it meant that, cite: {document: rules}}
  how-near: {as: in-town, by: the Executive, decided: 2024-01-01, because: it meant that, cite: {document: rules}}
  how-far: {as: nearby, by: the Executive, decided: 2024-01-01, because: it meant that, cite: {document: rules}}
  which-seat: {as: core, by: the Executive, decided: 2024-01-01, because: it meant that, means: {class: core}, cite: {document: rules}}

gaps:
  - {id: how-far, where: governance/checklists/lay-member/tests/works-here, says: how far is not said, could-be: [in-town, nearby], cite: {document: rules}}
  - {id: which-seat, where: governance/seats/commander, says: how the Commander takes part is not said, could-be: [core, observer], cite: {document: rules}}
  - {id: how-harmed, where: reviews/criteria/rows/harmed-at-home, says: how badly is not said, could-be: [badly, at-all], cite: {document: rules}}
  - {id: how-near, where: governance/checklists/lay-member/tests/lives-here, says: how near is not said, could-be: [in-town, nearby], cite: {document: rules}}
  - {id: who-rates, where: governance/expectations/rated, says: who rates them is not said, cite: {document: rules}}
  - {id: who-asks, where: governance/sources-of-assurance/survey, says: who asks is not said, cite: {document: rules}}
  - {id: who-keeps, where: governance/information/records, says: who keeps them is not said, cite: {document: rules}}
  - {id: who-comes, where: governance/multi-agency-meetings/strategy, says: who else comes is not said, cite: {document: rules}}
  - {id: which-number, where: contacts/front-door, says: two numbers are printed, cite: {document: rules}}
  - {id: what-it-shows, where: not-shown/map, says: what it shows is not said, cite: {document: rules}}
  - {id: how-long, where: timescales, says: "how long a report is, is not said", cite: {document: rules}}
  - {id: who-inquires, where: governance/votes/inquiry, says: what follows where one is against it is not said, cite: {document: rules}}

documents:
  minutes: {name: Record of the meeting}

record-documents:
  chronology: {name: Chronology, sections: [{heading: What happened, show: history}]}

text-reading: {enabled: true, known-harm: [concern/child-seen/reason]}

casework:
  steps:
    plan-visit: {do: Visit the child at home., suggests: 2 weeks}

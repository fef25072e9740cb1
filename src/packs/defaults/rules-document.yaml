# SPDX-License-Identifier: LGPL-2.1-or-later
# The layout and wording of the Word document that lists a policy's rules.
introduction:
  - >-
    These are the rules that libsafeguard applies, in its own words. Compare each rule with its source. Use the last
    column to confirm the rule or to correct it, and note any rule that is missing.
  - >-
    "Not checked" means that nobody has compared the rule with that source. "Suggestion" marks a rule from
    libsafeguard's model or a partly read document, which the partnership has not adopted.
    A rule has several rows if several
    documents add to it.
  - >-
    Do not act on one row by itself, because another rule may override it. What to tell the family depends on several
    rules, so the duties here leave it out. The wording of letters and summaries is not included either.

# The chapters, in order, by the first key of a rule's path. Any other key gets a chapter at the end.
subjects:
  adopts: Adoption of the model arrangements
  decides: Decisions made locally
  thresholds: Thresholds and duties towards a child
  timescales: Timescales
  reviews: Serious incidents and reviews
  escalation: Escalating a disagreement
  whistleblowing: Whistleblowing
  governance: Governance
  funding: Funding
  priorities: Priorities
  commitments: Commitments
  facts: Questions that the rules depend on
  definitions: Definitions
  actors: Agencies and roles
  contacts: Contacts
  figures: Published figures
  calendar: Working days
  gaps: Points that the documents leave open
  not-shown: What is not included

# Keys and paths that describe a pack, or that only control how an answer is found or displayed.
hidden: [also, anywhere, beside, builds-on, carries-over, documents, done, earlier-editions, event-names,
         first-screen, first-screens,
         headline, in-force, in-summary, names, needs-library, order, order-of-questions, overlays, pick, record-steps, replaced,
         task-outcomes,
         reviews/checklist/*/comes-first, reviews/checklist/*/makes-safe, reviews/checklist/*/why-after, reviews/checklist/*/before-family,
         reviews/checklist/*/essential, reviews/checklist/*/hidden-after, reviews/checklist/*/milestone, reviews/checklist/*/whole-plan,
         reviews/checklist/*/same-as, reviews/checklist/*/short, reviews/steps, sources, status, thresholds/families,
         thresholds/duties/*/family, thresholds/duties/*/tell-family,
         thresholds/duties/*/in-case/*/family, thresholds/duties/*/in-case/*/tell-family,
         thresholds/harm/family, thresholds/harm/social-care, thresholds/steps, timescale-words, verified, where]

# The label of a key. Search has the defaults.
labels:
  act: what they do
  after: comes after
  as: decision
  ask: asks
  ask-next: ask next
  asks: ask first
  at-once: immediate action
  beside-any-duty: extra advice
  bodies: boards and groups
  body: group or agency
  checklist: further steps of a review
  class: type of member
  closes: ends the process as
  could-be: possible answers
  counts-as: facts that count as a more general one
  day-one: day on which counting starts
  decided-with: a sign is dealt with when
  direction: counted
  done-by: complete when
  due-of: the due date of
  due-with: due on the same date as
  elsewhere: matters with another route
  ended-by: no longer needed when
  enters: starts the stage
  even-if: still applies if
  excludes: rules that do not apply
  expects: needs first
  falls-away-with: no longer applies when
  force: must or should
  gap: left open
  help: hint
  if-outcome: only if the outcome is
  if-overdue: only if this is overdue
  implies: also shows that
  in: only at the stage
  kind: type
  ladders: escalation processes
  limit: time allowed
  lists: published lists of holidays
  matter: about
  means: effect of each answer
  met-by: met when
  moves: holidays that were moved
  multi-agency-meetings: meetings about a child
  not-for: not shown to
  "off": switched off because
  on-hold: while the review is on hold
  one-offs: extra holidays
  one-person-two-seats: one person in two roles
  only-with-risk: applies only if there is a risk to children
  outlasts-closure: still needed after the case closes
  over-with: over when
  per-cent: percentage
  replaces-until: replaces nothing after
  report-contents: contents of the yearly report
  rights: who decides
  seats: members
  set: listed under
  should: a "should" rather than a "must"
  stand: signs that are enough by themselves
  stands-again-with: applies again when
  starts: counted from
  stays: stays due until it is done
  sunset: end dates
  table: choosing a level
  unless-all: unless all of these are true
  when: applies when

# The sections in which the ids under these keys have their names.
names:
  - keys: [after, done-by, due-with, ended-by, expects, falls-away-with, implies, met-by, replaces, replaces-until,
           stands-again-with, starts, until]
    in: [event-names, reviews.procedure.acts]
  - {keys: [ask-next, asks, counts-from, decided-with, even-if, kinds, over-with, risks, signs, stand, unless-all], in: [facts]}
  - {keys: [additional-need, significant-welfare-concern], in: [facts]}
  - {keys: [due-of, if-overdue, meets], in: [timescales]}
  - {keys: [bodies, register, to], in: [governance.bodies, actors]}
  - {keys: [contact], in: [contacts]}
  - {keys: [contents], in: [governance.report-contents]}
  - {keys: [duty], in: [thresholds.duties]}
  - {keys: [gap], in: [gaps]}

# How layers combine, by path. A * stands for one id. By default, the highest layer replaces the others.
# Each of these has a heading. If it is a set of rules, every layer adds to it, unless it is `replaced`.
sets: [calendar/*, escalation/*, funding/*, governance/*, reviews/*, thresholds/*]
replaced: [calendar/school, funding/shares, whistleblowing]
# A higher layer changes only the keys that it gives.
merged: [facts/*, governance/attendance, governance/attendance/minimums, governance/risks, governance/risks/findings,
         governance/risks/rows, reviews/criteria, reviews/criteria/rows, thresholds/duties/*, thresholds/harm,
         thresholds/table, thresholds/table/rows, reviews/procedure, reviews/procedure/acts, reviews/procedure/stages,
         escalation/ladders/*, escalation/ladders/*/acts, escalation/ladders/*/stages, governance/procedures/*,
         governance/procedures/*/acts, governance/procedures/*/stages, reviews/checklist/*]
# A higher layer adds to these values.
joined: [reviews/signs, thresholds/counts-as/*, thresholds/harm/*, when]

# SPDX-License-Identifier: LGPL-2.1-or-later
# The wording and examples of the Word document in which a practitioner checks our advice. The answers are not written
# here. They come from evaluating each example as a record.
#
# An example has `says` and `events`, and continues the example named in `after`. With `repeat`, that event is added
# until the last stage. With `each-group`, it is tried for every board and group.
introduction:
  heading: Checking the advice
  text:
    - >-
      libsafeguard is software that tells people what to do about a concern, who should do it and by when. This document
      shows its answers to made-up cases, so that an experienced practitioner can check them.
    - >-
      Tick each row that you agree with, or write the correction beside it. Quote the id in square brackets if you reply
      separately. If you have only an hour, check the signs. They depend most on our own judgement, and a mistake there
      could do most harm.
    - >-
      "Suggestion" marks our own advice, or a local rule that the partnership has not confirmed. The national rules have
      not been checked against Working Together 2026.
last-question: What is missing, and what would you change first?

signs:
  heading: Signs and needs
  text:
    - >-
      Each row is the first answer when only one of its signs is recorded, and the child is not otherwise in danger right now.
      The law and guidance set the duties. Which sign leads to which response is mostly our own judgement. Signs with
      the same answer share a row.
  absent: [immediate-danger]
  ages: {sexual-activity: [12, 15], unexplained-injury: [0, 9]}
signs-parents-told:
  heading: Possible harm, where we do not warn against telling the parents
  text: ["Could telling the parents put the child at risk? Is the response quick enough?"]
signs-not-referred:
  heading: Where we do not ask for a referral
  text: ["Should any of these go to children's social care by itself?"]
signs-parents-not-told:
  heading: Possible harm, where we warn against telling the parents
  text: ["Is the warning justified? Is the response too much, or too little?"]
signs-of-need:
  heading: Where we ask for a child in need referral, or an update to the social worker
  text: ["Is any of these more urgent, or a matter for early help?"]

local-changes:
  heading: Local changes to check
  text: ["These local rules drop part of a national rule, or can reopen a closed case. Check that each one is intended."]

patterns:
  heading: Patterns in a child's history
  text: [No national guidance gives these numbers.]

stages:
  heading: How a case works
  text:
    - >-
      Each shaded box is a stage, and its arrow points to the stages that usually follow it if the case stays open.
      A child can be in several stages at once. A new referral, an enquiry, emergency action or care can start at any point.
cases:
  heading: The tasks at each stage
  text:
    - >-
      Children's social care keeps the record, except in the school's rows. Each row lists only the tasks that are new
      at that point, with who does each, how soon and whose rule it is. Any date counts from the date of this document.
  kind: concern
  show: [tasks]
  # Each stage has an example with the same id.
  examples:
    school-refers:
      says: A school refers a child with signs of neglect
      events: [facts: {record-keeper: teacher, age: 9, neglect: true, immediate-danger: false}, referral-sent]
    school-is-refused:
      says: The school hears that there will be no further action
      after: school-refers
      events: [no-further-action]
    contact:
      says: Someone contacts children's social care about a child of 9
      events: [&child {facts: {record-keeper: social-worker, age: 9, immediate-danger: false}}, contact-received]
    early-help: {says: The contact leads to early help, after: contact, events: [early-help-began]}
    referral: {says: A referral is received, events: [*child, referral-received]}
    assessment: {says: The referral is accepted for assessment, events: [*child, referral-received, referral-decided]}
    next-step: {says: The assessment is completed, after: assessment, events: [child-seen, assessment-completed]}
    need-plan: {says: A child in need plan begins, after: next-step, events: [child-in-need-plan-began]}
    harm:
      says: An injury that may not be accidental is seen during the assessment
      after: assessment
      events: [facts: {non-accidental-injury: true}]
    enquiry: {says: A strategy discussion starts a section 47 enquiry, after: harm, events: [strategy-discussion]}
    conference: {says: The enquiry is completed, after: enquiry, events: [child-seen, section-47-enquiry-completed]}
    protection-plan:
      says: The conference makes a child protection plan
      after: conference
      events: [assessment-completed, initial-conference-held]
    plan-reviewed:
      says: The core group meets, and the plan is reviewed
      after: protection-plan
      events: [core-group-held, review-conference-held]
    police-protection: {says: The police take a child into protection, events: [*child, taken-into-police-protection]}
    emergency-order:
      says: A court then makes an emergency protection order
      after: police-protection
      events: [emergency-protection-order-made]
    care: {says: A child becomes looked after, events: [*child, became-looked-after]}
    care-continues:
      says: The first visit, review and health assessment take place
      after: care
      events: [looked-after-child-visited, looked-after-review-held, initial-health-assessment-completed]
    care-under-16:
      says: The child is 16 when care begins. For a child under 16, the leaving-care duties start on that birthday
      events: [facts: {record-keeper: social-worker, age: 16, immediate-danger: false}, became-looked-after]
    leaving-care:
      says: A young person of 18 is a former relevant child
      events: [facts: {record-keeper: social-worker, age: 18, immediate-danger: false}, became-care-leaver: {full-duties: true}]
    short-breaks: {says: A series of short breaks begins, events: [*child, short-breaks-began]}
    private-fostering: {says: The council is notified of private fostering, events: [*child, private-fostering-notified]}
    pregnancy:
      says: A risk to an unborn baby is referred
      events:
        - facts: {record-keeper: social-worker, unborn-child: true, immediate-danger: false}
        - referral-received
        - risk-to-unborn-child-known

rapid-reviews:
  heading: Serious incidents and rapid reviews
  text: [Each row gives the headline and the tasks that are new at that point.]
  kind: incident
  show: [headline, tasks, later-tasks]
  examples:
    serious-harm:
      says: The council learns that a child is seriously harmed, and abuse is suspected
      events:
        - authority-aware
        - facts: {child-seriously-harmed: true, abuse-or-neglect-known-or-suspected: true, in-area: true}
    notified: {says: The national panel is notified, after: serious-harm, events: [notification-sent]}
    local-review:
      says: The rapid review is sent, and a local review is agreed
      after: notified
      events: [local-review-decided, rapid-review-sent]
    death-in-care:
      says: A looked-after child dies, and abuse and neglect are not suspected
      events:
        - authority-aware
        - facts: {child-died: true, looked-after: true, abuse-or-neglect-known-or-suspected: false, in-area: true}

escalation:
  heading: Escalating a disagreement
  text: [Every event happens on the date of this document.]
  kind: dispute
  show: [headline, rule]
  examples:
    school:
      says: A school disagrees with the council
      events: [raised: {by: school, parties: [school, local-authority], kind: between-practitioners}]
      repeat: escalated
      then: It is escalated
    at-risk: {says: The child is at risk meanwhile, after: school, events: [at-risk]}
    partners:
      says: The partners disagree with each other
      events: [raised: {by: police, parties: [police, local-authority], kind: between-partners}]
      repeat: escalated
      then: It is escalated

meetings:
  heading: Quorums and votes
  text: [One person attends from each agency.]
  kind: meeting
  show: [headline, tasks, rule]
  examples:
    all-partners:
      says: All three partners attend the executive
      events:
        - opened: {body: executive}
        - &council {attended: {person: p1, agency: local-authority}}
        - &health {attended: {person: p2, agency: health}}
        - attended: {person: p3, agency: police}
    two:
      each-group: has only the council and health
      events: [opened: {body: $group}, *council, *health]
    budget:
      says: The police vote against the budget
      events: [vote: {decision: approve-budget, local-authority: "yes", health: "yes", police: "no"}]
    notify:
      says: Only the council votes against notifying an incident
      events: [vote: {decision: notify-serious-incident, local-authority: "no", health: "yes", police: "yes"}]

fund:
  heading: The pooled fund
  text: ["The law allows the partners to pay into a fund, but sets no shares."]
  kind: fund
  show: [headline, tasks, rule]
  examples:
    promised:
      says: The council pays £120,000, and the police promise £20,000
      events: [received: {from: local-authority, pence: 12000000}, pledged: {from: police, pence: 2000000}]
    overspent:
      says: The partnership spends £150,000
      after: promised
      events: [spent: {heading: staffing, pence: 15000000}]
    next-year:
      says: Instead, a budget of £154,000 is proposed for next year
      after: promised
      events: [budget-proposed: {pence: 15400000}]

indicators:
  heading: Indicators
  text:
    - >-
      An indicator is something that a person may see. Its column is the least response that it suggests. To correct the
      table, move, add or delete a line, and keep the headings. "safeguard policy new --indicators" reads this file back.
    - >-
      Some indicators also count as a sign, and bring that sign's advice in whichever column they are. Some have age
      limits. A reworded line loses both, and the command lists what to put back.

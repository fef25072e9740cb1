# SPDX-License-Identifier: LGPL-2.1-or-later
# What is done at once where a child died or was hurt, before anybody knows whether it is notified, and how the answer
# is told. Who notifies whom, and by when, stands in the edition that is in force.
safeguard-pack: 1
id: england-incidents
area: england-incidents
title: England, what is done at once where a child died or was hurt
in-force:
  from: 2018-06-29
published: 2018-06-29
builds-on: [england-duties]
sources:
  working-together:
    title: Working Together to Safeguard Children
    by: HM Government
  children-act-1989:
    title: Children Act 1989
    law: true
    url: https://www.legislation.gov.uk/ukpga/1989/41
  children-act-2004:
    title: Children Act 2004
    law: true
    url: https://www.legislation.gov.uk/ukpga/2004/31
  panel-questions:
    title: Child Safeguarding Practice Review Panel, frequently asked questions
    by: Child Safeguarding Practice Review Panel
  child-death-guidance:
    title: Child death review guidance
    note: read in agreeing public pages, not in its full wording
status:
  reading: the project's own reading of statutes and agreeing public pages
  read: 2026-12-01

facts:
  abuse-or-neglect-known-or-suspected:
    name: abuse or neglect known or suspected
    ask: Is abuse or neglect of the child known or suspected?
    help: Suspected is enough. It need not be the cause of what happened.
    cite: {document: children-act-2004, section: section 16C(1)}
  child-died:
    name: death of a child
    ask: Has the child died?
    cite: {document: children-act-2004, section: section 16C(1)}
  child-seriously-harmed:
    name: serious harm to a child
    ask: Has the child been seriously harmed?
    help: >-
      Lasting or grave damage to body or mind, or to how the child develops, counts, also if the child recovers. Other
      harm can be serious too.
    cite:
      - {document: children-act-2004, section: section 16C(1)}
      - {document: working-together}
  in-area:
    name: it happened in this area
    ask: Did the child die, or was the child harmed, in the area of this local authority?
    help: The area where it happened, not where the child lives.
    cite: {document: children-act-2004, section: section 16C(1)(a)}
  normally-resident-here:
    name: the child normally lives here
    ask: Does the child normally live in the area of this local authority?
    help: It matters where the child died or was harmed outside England.
    cite: {document: children-act-2004, section: section 16C(1)(b)}
  outside-england:
    name: it happened outside England
    ask: Did it happen outside England?
    help: Wales, Scotland and Northern Ireland are outside England.
    cite: {document: children-act-2004, section: section 16C(1)(b)}
  looked-after:
    name: child looked after by a council
    ask: Was the child looked after by a local authority?
    help: In care, or accommodated by a council.
    cite: {document: working-together}
  death-expected:
    name: expected death
    ask: Was the death expected, as from an illness that doctors were treating?
    also: [expected-death]
    cite: {document: child-death-guidance, verified: false, because: for which deaths a joint response is held was not read}

reviews:
  # Before anybody knows whether it is notified. The children who are still there come first.
  at-once:
    other-children:
      when: {any: [child-died, child-seriously-harmed, abuse-or-neglect-known-or-suspected]}
      unless: {any: [{immediate-danger: absent}, {all: [death-expected, {abuse-or-neglect-known-or-suspected: absent}]}]}
      do: find out which children are still at risk, siblings first, and see that they are safe
      by: police, social care
      anywhere: true
      cite: {document: children-act-1989, section: section 47(1)(b)}
    strategy-discussion:
      when: abuse-or-neglect-known-or-suspected
      unless: child-died
      do: see that the child is safe, and hold a strategy discussion with the police and health
      by: children's social care
      cite: {document: children-act-1989, section: section 47(1)(b)}
    joint-response:
      when: child-died
      unless: death-expected
      do: begin the joint response to a child's sudden death
      by: police, health, social care
      verified: false
      because: that it is held at once was read; for which deaths exactly was not
      cite: {document: child-death-guidance}
    authority-where-it-happened:
      when: {all: [{in-area: absent}, {any: [child-died, child-seriously-harmed]}]}
      unless: {any: [outside-england, {abuse-or-neglect-known-or-suspected: absent}]}
      do: tell the council where it happened all that is known here
      by: children's social care
      notifies: authority-where-it-happened
      cite:
        - {document: children-act-2004, section: section 16C(1)(a)}
        - {document: panel-questions}
    child-death-review:
      when: {all: [normally-resident-here, child-died]}
      do: send the form on the child's death, which is reviewed here
      by: social care
      verified: false
      because: read in one secondary page
      cite: {document: child-death-guidance}
  # The words of the first screen, the most urgent first. The step `share-recommendations` stands in the pack of an
  # area whose arrangements say who gets what the rapid review recommends.
  steps:
    notify:
      do: Notify the national panel, which reviews such harm.
      who: the council where it happened
      fits: abuse-here
      clock: notify-panel
      provided: the council learned of it today
    notify-from-home:
      do: Notify the national panel, which reviews such harm.
      who: the council where the child normally lives
      fits: abuse-outside-england
      clock: notify-panel
      provided: the council learned of it today
    judge:
      do: >-
        Judge whether the harm was serious and came from abuse or neglect, which need only be suspected. Write down
        why. If so, notify the national panel.
      who: the council
      clock: notify-panel
      if-open: true
    review:
      do: Hold the rapid review, a first look at what to learn.
      who: council, health and police
      fits: [abuse-here, abuse-outside-england]
      clock: rapid-review
      provided: the panel is told today
    tell-of-child-in-care:
      do: Tell Ofsted and the Secretary of State.
      who: the council that looked after the child
      fits: looked-after-child-died
      clock: notify-looked-after-death
      provided: the council learned of it today
    tell-of-care-leaver:
      do: Tell Ofsted and the Secretary of State.
      who: the council that looked after the young person
      fits: care-leaver-died
      clock: notify-care-leaver-death
      provided: the council learned of it today
  first-screens:
    - id: it-happened-elsewhere
      fits: authority-where-it-happened
      urgency: today
      headline: Tell the council where it happened, today.
      steps:
        - other-children
        - authority-where-it-happened
        - do: Notify the national panel, which reviews such harm.
          who: the council where it happened
          clock: notify-panel
          provided: it learns of it today
        - tell-of-child-in-care
        - tell-of-care-leaver
      family: Agree with that council who speaks to them.
      why: The council where it happened notifies.
      cite: {document: children-act-2004, section: section 16C}
    - id: died-and-notified
      fits: joint-response
      recorded: notification-sent
      clock: rapid-review
      recent: true
      urgency: now
      headline: "Start the joint response now, if nobody has."
      steps: [other-children, joint-response, review, share-recommendations, tell-of-child-in-care, tell-of-care-leaver]
      family: Agree with the police who speaks to them. Be kind; blame nobody.
      why: The national panel has been notified, and a rapid review follows.
      cite: {document: panel-questions}
    - id: notified-late
      fits: [abuse-here, abuse-outside-england]
      clock: notify-panel
      late: true
      headline: "Notify the national panel today: it is late."
      steps:
        - strategy-discussion
        - other-children
        - joint-response
        - {do: "Notify the national panel, and write down why it is late.", who: the council where it happened, fits: abuse-here, clock: notify-panel}
        - {do: "Notify the national panel, and write down why it is late.", who: the council where the child normally lives, fits: abuse-outside-england, clock: notify-panel}
        - review
        - share-recommendations
        - tell-of-child-in-care
        - tell-of-care-leaver
      family: Say who is told and why, unless that could put anyone at risk.
      why: Five working days from when the council knew.
      cite: {document: children-act-2004, section: section 16C}
    - id: review-held
      fits: review-undertaken
      clock: rapid-review
      headline: "Send the rapid review to the national panel {by}."
      short: "Send the rapid review {by}"
      steps:
        - strategy-discussion
        - other-children
        - joint-response
        - notify
        - notify-from-home
        - {do: Send the rapid review to the national panel., who: "council, health and police", clock: rapid-review}
        - share-recommendations
        - tell-of-child-in-care
        - tell-of-care-leaver
      family: Tell them that there is a review, and how to have their say.
      why: The rapid review has been held, and its time runs until it is sent.
      cite: {document: panel-questions}
    - id: reviewed
      fits: [abuse-here, abuse-outside-england]
      recorded: notification-sent
      clock: rapid-review
      headline: "Hold the rapid review {by}."
      short: "Rapid review {by}"
      steps: [strategy-discussion, other-children, joint-response, review, share-recommendations, tell-of-child-in-care, tell-of-care-leaver]
      family: Tell them that there is a review, and how to have their say.
      why: The national panel has been notified, and a rapid review follows.
      cite: {document: panel-questions}
    - id: died-of-abuse
      fits: joint-response
      clock: notify-panel
      urgency: now
      headline: Start the joint response now.
      steps: [other-children, joint-response, notify, notify-from-home, judge, review, share-recommendations, tell-of-child-in-care, tell-of-care-leaver]
      family: Agree with the police who speaks to them. Be kind; blame nobody.
      why: Suspecting abuse is enough to notify.
      cite: {document: children-act-2004, section: section 16C}
    - id: died-unexpectedly
      fits: joint-response
      urgency: now
      headline: Start the joint response now.
      steps: [other-children, joint-response, notify, notify-from-home, judge, review, share-recommendations, tell-of-child-in-care, tell-of-care-leaver]
      family: Agree with the police who speaks to them. Be kind; blame nobody.
      why: A sudden death is looked into at once, and together.
      verified: false
      because: that it is held at once was read; for which deaths exactly was not
      cite: {document: child-death-guidance}
    - id: others-at-risk
      fits: [other-children, strategy-discussion]
      urgency: today
      headline: Find out today which children are still at risk.
      steps: [strategy-discussion, other-children, notify, notify-from-home, judge, review, share-recommendations, tell-of-child-in-care, tell-of-care-leaver]
      family: >-
        Say who will be told and why, unless that could put anyone at risk. If a child told you, say that they were right
        to.
      why: The days run from when the council learns of it.
      cite: {document: children-act-2004, section: section 16C}
    - id: to-be-notified
      fits: [abuse-here, abuse-outside-england]
      clock: notify-panel
      headline: "Notify the national panel {by}."
      short: "Notify the national panel {by}"
      steps: [notify, notify-from-home, review, share-recommendations, tell-of-child-in-care, tell-of-care-leaver]
      family: Say who will be told and why, unless that could put anyone at risk.
      why: Suspecting abuse is enough to notify.
      cite: {document: children-act-2004, section: section 16C}
    - id: child-in-care-died
      fits: looked-after-child-died
      clock: notify-looked-after-death
      headline: "Tell Ofsted and the Secretary of State {by}."
      short: "Tell Ofsted {by}"
      steps: [notify, notify-from-home, judge, tell-of-child-in-care]
      family: Speak to them first, in person. Say that this is done for every child in care.
      why: "It is owed whatever the cause."
      cite: {document: working-together}
    - id: child-in-care-died-by-today
      fits: looked-after-child-died
      urgency: by
      headline: Tell Ofsted and the Secretary of State.
      steps: [notify, notify-from-home, judge, tell-of-child-in-care]
      family: Speak to them first, in person. Say that this is done for every child in care.
      why: "It is owed whatever the cause."
      cite: {document: working-together}
    - id: care-leaver-died
      fits: care-leaver-died
      clock: notify-care-leaver-death
      headline: "Tell Ofsted and the Secretary of State {by}."
      short: "Tell Ofsted {by}"
      steps: [notify, notify-from-home, judge, tell-of-care-leaver]
      family: Speak to them first, in person. Say that this is done for every care leaver.
      why: "It is owed whatever the cause."
      cite: {document: working-together}
    - id: care-leaver-died-by-today
      fits: care-leaver-died
      urgency: by
      headline: Tell Ofsted and the Secretary of State.
      steps: [notify, notify-from-home, judge, tell-of-care-leaver]
      family: Speak to them first, in person. Say that this is done for every care leaver.
      why: "It is owed whatever the cause."
      cite: {document: working-together}

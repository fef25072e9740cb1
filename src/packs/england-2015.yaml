# SPDX-License-Identifier: LGPL-2.1-or-later
# England under Local Safeguarding Children Boards, with Working Together of 2015. The statute is that of
# the edition of 2010, whose rules are carried over; the guidance was not read, and every number of it here
# is unverified.
safeguard-pack: 1
id: england-2015
area: england
title: England under Local Safeguarding Children Boards, Working Together to Safeguard Children 2015
in-force:
  from: 2015-03-26
  to: 2018-06-28
  verified: false
  because: >-
    the guidance was published in March 2015, but the exact date has not been checked. The safeguarding partners' duties
    began on 29 June 2018
# The guidance is of March 2015; its day was not read.
published: 2015-03-26
carries-over:
  edition: england-2010
  because: >-
    the law on boards and serious case reviews did not change. Only the differences in the 2015 guidance are included
builds-on: [england-and-wales, england-duties, england-time-limits]
sources:
  working-together:
    title: Working Together to Safeguard Children 2015
    published: 2015-03
    by: HM Government
    verified: false
    because: this has not been checked against the document itself
  children-act-2004:
    title: Children Act 2004
    law: true
    url: https://www.legislation.gov.uk/ukpga/2004/31
    note: sections 13 to 16, as in force until safeguarding partners replaced the boards
  board-regulations:
    title: Local Safeguarding Children Boards Regulations 2006 (SI 2006/90)
    law: true
    url: https://www.legislation.gov.uk/uksi/2006/90
    verified: false
    because: this has not been checked against the regulations themselves
  missing-guidance:
    title: Statutory guidance on children who run away or go missing from home or care (2014)
  sefton-procedures:
    title: Sefton LSCB procedures, Definitions of Notifiable Incidents and Seriously Harmed
    published: 2017-05-18
    url: https://seftonlscb.safeguardingpolicies.org.uk/may-2017/sec-11-serious-case-reviews-scrs/definitions-of-notifiable-incidents-and-seriously-harmed
  knowsley-procedures:
    title: Knowsley's Notifiable Incidents Process
    published: 2015-06
    url: https://knowsleyscb.proceduresonline.com/p_notif_incid.html
    note: The address is that of a later version, which has the same criteria.
  northumberland-procedures:
    title: Northumberland LSCB procedures, Ofsted Notifications of Serious Childcare Incidents
    published: 2017-10
    url: http://northumberlandlscb.proceduresonline.com/chapters/p_ofsted_notif.html
    note: It also lists female genital mutilation. The other two sources do not, so that is left out.
status:
  reading: libsafeguard's own interpretation of statutes, regulations and public web pages that agree with each other

actors:
  health:
    name: the health bodies of the area
    also: [clinical-commissioning-group, ccg]
    verified: false
    because: this has not been checked against the list of board partners
    cite: {document: children-act-2004, section: section 13(3)}
  national-panel-of-experts:
    name: the national panel of independent experts on serious case reviews
    cite: {document: working-together, section: chapter 4}

facts:
  in-regulated-setting:
    name: child in a regulated setting or service
    ask: Was the child in a regulated setting or service?
    help: For example, a children's home.
    cite: {document: sefton-procedures}

timescales:
  notify-incident:
    name: Notification of a serious incident to Ofsted and the Board
    also: [5-day-notification, five-day-notification, serious-incident-notification,
           incident-notification, sin, ofsted-notification]
    limit: 5 working days
    starts: authority-aware
    met-by: ofsted-told
    falls-away-with: criteria-not-met
    stands-again-with: serious-case-review-decided
    holder: local-authority
    cite: {document: working-together, section: chapter 4}
  serious-case-review-decision:
    name: Decision on whether to hold a serious case review
    also: [decision-whether-there-is-a-serious-case-review]
    limit: 1 month
    starts: authority-aware
    met-by: [serious-case-review-decided, criteria-not-met, no-review-decided, learning-review-decided]
    holder: chair-of-the-board
    cite: {document: working-together, section: chapter 4}
  serious-case-review:
    name: Completion of a serious case review
    also: [scr]
    limit: 6 months
    starts: serious-case-review-decided
    met-by: serious-case-review-completed
    holder: partnership
    cite: {document: working-together, section: chapter 4}
  referral-decision:
    name: Decision on a referral
    also: [referral, contact, mash-decision, decision-on-a-referral]
    limit: 1 working day
    starts: referral-received
    met-by: referral-decided
    holder: local-authority
    cite: {document: working-together, section: chapter 1}
  initial-assessment: {"off": a single assessment replaced the initial and core assessments in 2013}
  core-assessment: {"off": a single assessment replaced the initial and core assessments in 2013}
  assessment:
    name: Child and family assessment
    also: [c-and-f-assessment, c-f-assessment, caf-assessment, cfa, single-assessment,
           social-work-assessment, section-17-assessment, 45-day-assessment]
    limit: 45 working days
    starts: referral-received
    met-by: assessment-completed
    holder: local-authority
    cite: {document: working-together, section: chapter 1}
  initial-conference:
    name: Initial child protection conference
    also: [icpc, initial-child-protection-conference, initial-case-conference, conference,
           case-conference, child-protection-conference, cp-conference, cpc]
    limit: 15 working days
    starts: strategy-discussion
    met-by: initial-conference-held
    holder: local-authority
    cite: {document: working-together, section: chapter 1}
  core-group:
    name: First core group
    also: [first-core-group-meeting, core-group-meeting]
    limit: 10 working days
    starts: initial-conference-held
    met-by: core-group-held
    holder: local-authority
    cite: {document: working-together, section: chapter 1}
  first-review-conference:
    name: First review conference
    also: [rcpc, first-rcpc, review-child-protection-conference,
           first-review-child-protection-conference, conference, case-conference,
           child-protection-conference, cp-conference, cpc]
    limit: 3 months
    starts: initial-conference-held
    met-by: first-review-conference-held
    holder: local-authority
    cite: {document: working-together, section: chapter 1}
  review-conference:
    name: Review conference
    also: [rcpc, later-rcpc, review-child-protection-conference, conference, case-conference,
           child-protection-conference, cp-conference, cpc]
    limit: 6 months
    starts: first-review-conference-held
    met-by: review-conference-held
    holder: local-authority
    repeats: {every: 6 months}
    cite: {document: working-together, section: chapter 1}
  return-home-interview:
    name: Return home interview
    also: [rhi, return-interview, missing-interview, missing-from-home-interview,
           missing-person-interview, independent-return-interview]
    limit: 72 hours
    starts: child-found-or-returned
    met-by: return-home-interview-held
    holder: local-authority
    cite: {document: missing-guidance}
  lado-informed:
    name: Allegation reported to the designated officer
    also: [lado, lado-referral, lado-notification, allegation, allegation-against-staff,
           managing-allegations, designated-officer, designated-officer-told-of-an-allegation]
    limit: 1 working day
    starts: allegation-known
    met-by: designated-officer-informed
    holder: employer
    cite: {document: working-together, section: chapter 2}

reviews:
  criteria:
    rows:
      - id: serious-case-death
        when: {all: [abuse-or-neglect-known-or-suspected, child-died]}
        then: {by: local-authority, to: [ofsted, partnership], clocks: [notify-incident, serious-case-review-decision], rapid-review: false}
        cite:
          - {document: board-regulations, section: regulation 5}
          - {document: working-together, section: chapter 4}
      - id: serious-case-harm
        when: {all: [abuse-or-neglect-known-or-suspected, child-seriously-harmed, concern-about-working-together]}
        then: {by: local-authority, to: [ofsted, partnership], clocks: [notify-incident, serious-case-review-decision], rapid-review: false}
        cite:
          - {document: board-regulations, section: regulation 5}
          - {document: working-together, section: chapter 4}
      # These are notified, but do not call for a serious case review.
      - id: notifiable-harm
        when: {all: [abuse-or-neglect-known-or-suspected, child-seriously-harmed]}
        then: &notify-only {by: local-authority, to: [ofsted, partnership], clocks: [notify-incident], rapid-review: false}
        cite:
          - &notifiable
            {document: working-together, section: chapter 4, verified: false,
             because: "the criteria come from councils' procedures, and have not been checked against the guidance"}
          - {document: sefton-procedures}
          - {document: knowsley-procedures}
      - id: death-in-care
        when: {all: [child-died, looked-after]}
        then: *notify-only
        cite: &all-three [*notifiable, {document: sefton-procedures}, {document: knowsley-procedures}, {document: northumberland-procedures}]
      - id: death-in-regulated-setting
        when: {all: [child-died, in-regulated-setting]}
        then: *notify-only
        cite: *all-three
  first-screens:
    - id: ofsted-notified
      fits: [serious-case-death, serious-case-harm, notifiable-harm, death-in-care, death-in-regulated-setting]
      recorded: ofsted-told
      headline: Ofsted has been notified.
      cite: {document: working-together, section: chapter 4}
  checklist:
    contradicted-decision: {do: "Notify Ofsted if the facts are right. Otherwise, correct them."}
    panel-of-experts-told:
      after: [serious-case-review-decided, learning-review-decided, no-review-decided]
      until: [serious-case-review-completed]
    local-review-published: {after: [serious-case-review-completed], until: [serious-case-review-withheld], in-summary: true}
  procedure:
    name: The serious case review process
    cite:
      - {document: children-act-2004, section: sections 13 to 16}
      - {document: working-together, section: chapter 4}
    stages:
      - id: awareness
        name: An incident has been identified
        also: [somebody-is-aware-of-an-incident]
        holder: [local-authority, chair-of-the-board]
        leads-to: [serious-case-review, learning-review]
        clocks: [notify-incident, serious-case-review-decision]
        cite: {document: working-together, section: chapter 4}
      - id: learning-review
        name: Another multi-agency learning review
        do: carry out the learning review
        holder: partnership
        leads-to: [serious-case-review, learning-and-actions]
        clocks: [notify-incident]
        when: learning-review-decided
        optional: true
        cite: {document: working-together, section: chapter 4}
    acts:
      ofsted-told:
        stage: [awareness, serious-case-review, learning-review]
        name: Ofsted is notified
        also: [ofsted-is-told, notification-sent, secretary-of-state-and-ofsted-notified]
        cite: {document: working-together, section: chapter 4}
      panel-of-experts-told:
        stage: [awareness, serious-case-review, learning-review]
        name: The national panel of independent experts is informed of the decision
        also: [the-national-panel-of-independent-experts-is-told-what-was-decided]
        cite: {document: working-together, section: chapter 4}
      serious-case-review-decided:
        stage: awareness
        name: It is decided to hold a serious case review
        also: [a-serious-case-review-is-decided-on, local-review-decided]
        by: [chair-of-the-board, partnership]
        replaces: [learning-review-decided]
        replaces-until: [learning-review-completed]
        enters: serious-case-review
        expects: [criteria-met]
        cite: {document: working-together, section: chapter 4}
      learning-review-decided:
        stage: awareness
        name: It is decided to hold a learning review instead of a serious case review
        replaces: [no-review-decided, serious-case-review-decided]
        replaces-until: [serious-case-review-completed]
        enters: learning-review
        cite: {document: working-together, section: chapter 4}
      learning-review-completed:
        stage: learning-review
        name: The learning review is completed
        after: [learning-review-decided]
        enters: learning-and-actions
        cite: {document: working-together, section: chapter 4}
      # The duties that follow the withholding of a local review began in 2018.
      serious-case-review-withheld:
        stage: learning-and-actions
        name: The review is not published, and a reason is given
        also: [publication-withheld]
        after: [serious-case-review-decided]
        when: {not: local-review-published}
        requires: [reason]
        cite: {document: working-together, section: chapter 4}
      review-closed:
        name: The review is closed
        after: {any: [criteria-not-met, no-review-decided, serious-case-review-completed, learning-review-completed]}
        closes: closed
        cite: {document: working-together, section: chapter 4}
  names:
    local-authority: The local authority
    partnership: the Local Safeguarding Children Board
    ofsted: Ofsted

# SPDX-License-Identifier: LGPL-2.1-or-later
# How the time limits of the national guidance are told, whichever edition sets their days: what does not wait for
# them, and the words of the first screen.
safeguard-pack: 1
id: england-time-limits
area: england-time-limits
title: England, how time limits are told
in-force:
  from: 1991-10-14
published: 1989-11-16
sources:
  working-together:
    title: Working Together to Safeguard Children
    by: HM Government
status:
  reading: the project's own words

# What starts a time limit, where it is no step of a child's way.
event-names:
  allegation-known: the employer knew of the allegation
  arrangements-in-force: the arrangements came into force
  authority-aware: the council knew of it
  child-death-known: the child's death was known
  child-found-or-returned: the child was found or came back
  fgm-found: it was found, or the girl told of it
  first-day-absent: the first day of absence
  first-day-in-care: the child came into care
  initial-assessment-completed: the initial assessment was finished
  initial-health-assessment-completed: the first health assessment
  local-review-decided: a local review was decided on
  local-review-published: publication of the local review
  notification-sent: the national panel was notified
  partners-aware: the partners knew of it
  private-fostering-a-year-old: one year of private fostering
  private-fostering-begins: the private fostering begins
  private-fostering-known: the council knew of the private fostering
  private-fostering-notified: the council was told of the private fostering
  raised: the disagreement was raised
  risk-to-unborn-child-known: somebody knew of a risk to the unborn child
  rapid-review-sent: the rapid review was sent
  serious-case-review-decided: a serious case review was decided on
  transferred-in: the council was told that a child with a plan had moved there
  transferred-out: the other council was told of the move
  young-carer-known: the council knew of the young carer

timescale-words:
  notify-panel:
    at-once: see that the child, brothers, sisters and every other child there are safe
    at-once-by: the social worker on duty
    first-screen:
      headline: Notify the national panel {by}
      short: notify the national panel
      steps:
        - {do: See that the child and every other child there are safe., who: social worker on duty, by: now, contact: true}
        - {do: "Notify the national panel, which reviews such harm.", who: the council where it happened}
        - do: Hold the rapid review, a first look at what to learn.
          who: council, health and police
          clock: rapid-review
          provided: the panel is told today
      family: "Say who is told and why, unless that could put anyone at risk."
  referral-decision:
    at-once: send the referral, with all that is known; do not keep it for the next working day
    at-once-by: whoever is worried about the child
    first-screen:
      headline: Decide on the referral {by}
      short: decide on the referral
      steps:
        - {do: "Decide what happens next, and tell whoever called.", who: social worker}
      family: Tell them what happens next, unless that could put anyone at risk.
  assessment:
    at-once: see the child, and choose an earlier day if the child needs it
    at-once-by: the social worker or lead practitioner
    first-screen:
      headline: Finish the assessment {by}
      late: See the child today, then finish the assessment
      short: finish the assessment
      after: referral-decision
      steps:
        - {do: See the child. Choose an earlier day if the child needs it., who: social worker or lead practitioner, by: now}
        - {do: Finish the assessment., who: children's social care}
      family: Tell them when you will come and what you will ask.
  strategy-discussion:
    at-once: "hold it, by telephone if need be: agree with the police and health how to keep the child safe"
    at-once-by: the social worker on duty
    first-screen:
      headline: Hold the strategy discussion {by}
      short: strategy discussion
      steps:
        - do: "Agree with the police, health and whoever raised it how to keep the child safe."
          who: social worker on duty
          by: now
          contact: true
        - do: "Judge whether to begin a section 47 enquiry, the check for significant harm. Write down why."
          who: social worker on duty
          by: "{when}"
      family: Agree together who tells them, what and when.
      why: It is owed as soon as there is reason to suspect significant harm
  section-47-enquiry:
    at-once: "begin the enquiry: see the child, and settle with the police and health how to keep the child safe"
    at-once-by: the social worker on duty
    first-screen:
      headline: Go on with the section 47 enquiry {by}
      short: section 47 enquiry
      steps:
        - {do: "See the child, and find out whether the child suffers or may suffer significant harm.", who: social worker, by: now, contact: true}
      family: Tell them what you look into, unless that could put anyone at risk.
      why: It is owed until it is known whether the child is safe
  initial-conference:
    at-once: settle how the child is kept safe until the conference
    at-once-by: the social worker
    first-screen:
      headline: Hold the first child protection conference {by}
      short: hold the conference
      after: section-47-enquiry
      steps:
        - {do: Judge if the child needs this meeting about a protection plan. Write down why., who: social worker, by: now}
        - {do: Hold the conference., who: the council}
      family: Tell them the day and how to have their say.
  transfer-in-conference:
    at-once: agree with the council that the child came from who sees the child until the conference
    at-once-by: the social worker
    first-screen:
      headline: Hold the transfer-in conference {by}
      short: transfer-in conference
      steps:
        - {do: Agree with the other council who sees the child until then., who: social worker, by: now}
        - {do: Hold the conference., who: the council where the child lives now}
      family: Tell them the day and how to have their say.
  conference-elsewhere:
    at-once: go on seeing the child until the conference
    at-once-by: the child's social worker
    first-screen:
      headline: Go on seeing the child until the other council holds its conference
      short: go on seeing the child
      steps:
        - {do: Go on seeing the child; the plan is still yours., who: the child's social worker, by: now}
        - {do: Hold the conference., who: the council where the child lives now}
      family: Tell them who sees the child until then.
  core-group:
    at-once: act on any new worry about the child; it does not wait for the meeting
    at-once-by: the lead social worker
    first-screen:
      headline: "Hold the core group, who carry out the plan, {by}"
      short: hold the core group
      steps:
        - {do: "Hold the core group, and settle who does what for the child.", who: lead social worker}
      family: Invite them. They are part of the group.
  first-review-conference:
    at-once: act on any new worry about the child; it does not wait for the meeting
    at-once-by: the lead social worker
    first-screen: &plan-review
      headline: Review the plan {by}
      short: review the plan
      steps:
        - {do: Invite everyone., who: social worker, by: today}
        - {do: Ask the child what has changed; hold the review., who: social worker}
      family: Tell them the day. A new worry does not wait for it.
  review-conference:
    at-once: act on any new worry about the child; it does not wait for the meeting
    at-once-by: the lead social worker
    first-screen: *plan-review
  looked-after-first-review:
    at-once: act on any new worry about the child; it does not wait for the review
    at-once-by: the child's social worker
    first-screen:
      headline: Hold the first review {by}
      short: hold the first review
      after: looked-after-first-visit
      steps:
        - {do: Hold the review., who: the council}
      family: "Tell the parents the day, unless that could put anyone at risk."
  looked-after-second-review:
    at-once: act on any new worry about the child; it does not wait for the review
    at-once-by: the child's social worker
    first-screen: &care-review
      headline: Hold the review {by}
      short: hold the review
      steps:
        - {do: Hold the review., who: the council}
      family: "Tell the parents the day, unless that could put anyone at risk."
  looked-after-later-review:
    at-once: act on any new worry about the child; it does not wait for the review
    at-once-by: the child's social worker
    first-screen: *care-review
  looked-after-first-visit:
    at-once: speak with the child and the carer, and visit sooner if either is worried
    at-once-by: the child's social worker
    first-screen: &visit
      headline: Visit the child {by}
      short: visit the child
      steps:
        - {do: Visit the child. Ask what they want said., who: social worker}
      family: Tell the carer when you will come.
  looked-after-visit:
    at-once: act on any new worry about the child; it does not wait for the visit
    at-once-by: the child's social worker
    first-screen: *visit
  looked-after-visit-in-a-lasting-placement:
    at-once: act on any new worry about the child; it does not wait for the visit
    at-once-by: the child's social worker
    first-screen: *visit
  return-home-interview:
    at-once: ask the child what happened, and whether it is safe to be there
    at-once-by: whoever cares for the child
    first-screen:
      headline: Hold the return home interview {by}
      short: return home interview
      steps:
        - {do: Ask the child what happened., who: whoever cares for them, by: today}
        - {do: "Hold the return home interview, a talk about why they left, with somebody independent.", who: the council}
      family: "Say that this is for safety, not punishment."
  lado-informed:
    at-once: >-
      see that no child is left with the person whom the allegation is about, and tell children's social care if a
      child was harmed
    at-once-by: the employer
    first-screen:
      headline: "Tell the council's designated officer {by}"
      short: tell the designated officer
      steps:
        - {do: See that no child is left with the person whom it is about., who: the employer, by: now}
        - {do: "Tell the council's designated officer, who deals with allegations against people who work with children.", who: the employer, contact: allegations}
      family: Agree with the designated officer who tells them.
  fgm-report:
    at-once: see that the girl and her sisters are safe, and tell children's social care
    at-once-by: whoever found it or was told
    first-screen:
      headline: Report it to the police yourself {by}
      short: report it to the police
      steps:
        - {do: Tell children's social care. Are her sisters at risk?, who: whoever found it or was told, by: today, contact: true}
        - {do: "Report it to the police, on 101; 999 if a girl is in danger. Nobody can do it for you.", who: "the teacher, nurse, doctor or social worker who found it or was told"}
      family: Do not ask or tell the family first. It could put the child at risk.
      why: The Act allows one month at most; the government's procedure asks for the next working day
  pre-birth-assessment:
    at-once: tell children's social care of the risk; do not wait for the birth
    at-once-by: the midwife, or whoever knows
    first-screen:
      headline: Begin the assessment before the birth {by}
      short: assess before the birth
      steps:
        - {do: Say what worries you and when the baby is due., who: "midwife, or whoever knows", by: now, contact: true}
        - {do: "Begin the assessment, and plan how the baby will be safe.", who: social worker and midwife}
      family: Tell both parents what is looked into, unless that could put anyone at risk.
      why: "No week is set nationally; areas begin around week 14 or 16"
  young-carers-assessment:
    at-once: see that the child does nothing dangerous or too heavy at home
    at-once-by: whoever knows
    first-screen:
      headline: Ask the council for a young carer's assessment
      short: assess the young carer
      steps:
        - {do: Say what the child does at home. Child or parent may ask too., who: whoever knows, by: today, contact: true}
        - {do: "Assess what the young carer needs, and ask what they miss.", who: children's social care, by: soon; no number of days is set}
      family: Ask them what help would lighten the child's load.
      why: The council has to assess a child who may need support; no number of days is set
  initial-health-assessment:
    at-once: have a doctor see a child who is hurt or ill
    at-once-by: whoever cares for the child
    first-screen:
      headline: Have a doctor assess the child's health {by}
      short: health assessment
      steps:
        - {do: Ask the health team for it. Send the consent along., who: social worker, by: now}
        - {do: Assess the child's health., who: a doctor}
      family: Ask the parents what illnesses there were.
  review-health-assessment:
    at-once: have a doctor see a child who is hurt or ill
    at-once-by: whoever cares for the child
    first-screen:
      headline: Have the child's health assessed again {by}
      short: health assessment
      steps:
        - {do: Ask the health team for it., who: social worker, by: now}
        - {do: Assess the child's health., who: a nurse or a doctor}
      family: Ask the carer what has changed.
  private-fostering-notice:
    at-once: find out who cares for the child, and tell the council
    at-once-by: whoever knows
    first-screen:
      headline: Tell the council of the private fostering {by}
      late: Tell the council of the private fostering today
      short: tell the council
      steps:
        - {do: Tell the council who will care for the child. At once if it begins sooner., who: "carer, parent and whoever arranges it"}
      family: Say that the council must know and will visit.
  private-fostering-visit:
    at-once: find out who cares for the child, and visit sooner if anybody is worried
    at-once-by: the social worker on duty
    first-screen: &fostering-visit
      headline: Visit the home and see the child {by}
      short: visit the child
      steps:
        - {do: Visit the home and see the child., who: social worker}
      family: Tell the carer and the parents when you will come.
  private-fostering-visit-in-the-first-year:
    at-once: act on any new worry about the child; it does not wait for the visit
    at-once-by: the child's social worker
    first-screen: *fostering-visit
  private-fostering-visit-later:
    at-once: act on any new worry about the child; it does not wait for the visit
    at-once-by: the child's social worker
    first-screen: *fostering-visit
  police-protection:
    first-screen:
      headline: Decide {by} where the child is safe next
      short: where is the child safe
      after: enquiries-in-protection
      steps:
        - do: Judge with the police whether to ask a court for an emergency protection order or use another safe plan.
          who: social worker on duty
      family: "Tell the child and the parents what comes next, unless that could put anyone at risk."
      why: This power ends by itself, and the section 47 enquiry is owed whatever comes next
  emergency-protection-order:
    first-screen: &order
      headline: Decide {by} where the child is safe next
      short: where is the child safe
      after: enquiries-in-protection
      steps:
        - {do: Judge whether to ask the court for another order or use another safe plan., who: social worker}
      family: "Tell the child and the parents what comes next, unless that could put anyone at risk."
      why: The order ends by itself, and the section 47 enquiry is owed whatever comes next
  emergency-protection-order-extension:
    first-screen: *order
  enquiries-in-protection:
    at-once: "hold a strategy discussion with the police and health, and settle where the child is safe next"
    at-once-by: the social worker on duty
    first-screen:
      headline: Begin the section 47 enquiry {by}
      short: section 47 enquiry
      steps:
        - do: "Begin the section 47 enquiry, the check for significant harm, if nobody has."
          who: social worker on duty
          by: now
          contact: true
      family: Agree with the police who tells them, what and when.
      why: It is owed about every child in police protection or under an emergency protection order
  missing-from-school:
    at-once: find out where the child is; somebody has to see the child
    at-once-by: the school
    first-screen:
      headline: Tell the council {by} that the child is missing from school
      short: tell the council
      steps:
        - {do: Find out where the child is; somebody has to see the child., who: the school, by: now}
        - {do: Tell the council., who: the school}
      family: Ask them where the child is.
  child-death-response:
    at-once: >-
      begin the joint response: police, health and social care find out together what happened, and see that other
      children there are safe
    at-once-by: the police, health and children's social care
    first-screen:
      headline: Start the joint response now
      short: joint response
      steps:
        - {do: "Begin the joint response: find out together what happened, and see that other children there are safe.", who: "police, health and social care", by: now, contact: true}
      family: Agree with the police who speaks to them. Be kind; blame nobody.
  rapid-review:
    first-screen:
      headline: Hold the rapid review {by}
      short: hold the rapid review
      steps:
        - {do: "Hold the rapid review, a first look at what to learn, and send it to the national panel.", who: "council, health and police"}
      family: "Tell them that there is a review, and how to have their say."
  publish-local-review:
    first-screen:
      headline: Publish the local review {by}
      short: publish the local review
      steps:
        - {do: Finish the review with the family's part in it., who: whoever writes it, by: now}
        - {do: Publish it., who: "council, health and police"}
      family: Show them the report before it is published.
  report-before-publication:
    first-screen:
      headline: Send the full report to the national panel {by}
      short: send the full report
      steps:
        - {do: Send the full report to the national panel and the Secretary of State., who: "council, health and police"}
  notify-looked-after-death:
    first-screen:
      headline: Tell Ofsted and the Secretary of State {by}
      short: tell Ofsted
      steps:
        - {do: "If the child was looked after and has died, tell Ofsted and the Secretary of State.", who: the council that looked after them}
      family: "Speak to them first, in person."
  notify-care-leaver-death:
    first-screen:
      headline: Tell Ofsted and the Secretary of State {by}
      short: tell Ofsted
      steps:
        - {do: "If a care leaver under 25 has died, tell Ofsted and the Secretary of State.", who: the council that looked after them}
      family: "Speak to them first, in person."
  yearly-report:
    first-screen:
      headline: Publish the yearly report {by}
      short: publish the yearly report
      steps:
        - {do: "Gather what changed for children in the year, and what they told you.", who: business manager, by: now}
        - {do: "Sign it off, then publish it.", who: the partners' chief officers}
  initial-assessment:
    first-screen:
      headline: Finish the initial assessment {by}
      short: initial assessment
      steps:
        - {do: See the child. Choose an earlier day if the child needs it., who: social worker, by: now}
        - {do: Finish the initial assessment., who: children's social care}
      family: Tell them when you will come and what you will ask.
  core-assessment:
    first-screen:
      headline: Finish the core assessment {by}
      short: core assessment
      steps:
        - {do: Finish the core assessment., who: children's social care}
      family: Tell them when you will come and what you will ask.

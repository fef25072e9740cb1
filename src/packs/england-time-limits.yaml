# SPDX-License-Identifier: LGPL-2.1-or-later
# How the time limits of the national guidance are told, whichever edition sets their days: what does not wait for
# them, and the words of the first screen.
safeguard-pack: 1
needs-library: "1.4"
id: england-time-limits
area: england-time-limits
title: England, advice for each timescale
in-force:
  from: 1991-10-14
published: 1989-11-16
sources:
  working-together:
    title: Working Together to Safeguard Children
    by: HM Government
status:
  reading: libsafeguard's own wording

# What starts a time limit, where it is no step of a child's way.
event-names:
  allegation-known: the employer became aware of the allegation
  annual-report-published: the yearly report was published
  arrangements-in-force: the arrangements came into force
  authority-aware: the council became aware
  child-death-known: the child's death became known
  child-found-or-returned: the child was found or returned
  fgm-found: FGM was found or disclosed
  first-day-absent: the first day of absence
  first-day-in-care: the child came into care
  initial-assessment-completed: the initial assessment was completed
  initial-health-assessment-completed: the first health assessment
  local-review-decided: the decision to hold a local review
  local-review-published: publication of the local review
  notification-sent: the national panel was notified
  partners-aware: the partners became aware
  private-fostering-a-year-old: one year of private fostering
  private-fostering-begins: the start of the private fostering
  private-fostering-known: the council became aware of the private fostering
  private-fostering-notified: the council was notified of the private fostering
  raised: the disagreement was raised
  risk-to-unborn-child-known: a risk to the unborn child was identified
  rapid-review-sent: the rapid review was sent
  serious-case-review-decided: the decision to hold a serious case review
  transferred-in: the council was notified that a child with a plan had moved in
  transferred-out: the other council was notified of the move
  young-carer-known: the council became aware of the young carer

timescale-words:
  notify-panel:
    at-once: make sure the child, their siblings and any other children there are safe
    at-once-by: the duty social worker
    first-screen:
      headline: Notify the national panel {by}
      short: notify the national panel
      steps:
        - {do: Make sure the child and any other children there are safe., who: duty social worker, by: now, urgency: now, contact: true}
        - {do: Notify the national panel of the serious incident., who: the council where it happened}
        - do: Hold the rapid review, and send it to the national panel.
          who: council, health and police
          clock: rapid-review
          provided: the panel is notified today
      family: Explain who is being informed and why, unless that could put anyone at risk.
  referral-decision:
    at-once: send the referral with all the information you have. Do not wait for the next working day
    at-once-by: the person with the concern
    first-screen:
      headline: Decide on the referral {by}
      short: decide on the referral
      steps:
        - {do: "Decide what happens next, and tell the referrer.", who: social worker}
      family: Tell them what happens next, unless that could put anyone at risk.
  assessment:
    at-once: see the child, and bring the due date forward if their needs require it
    at-once-by: the social worker or lead practitioner
    first-screen:
      headline: Complete the assessment {by}
      late: See the child today, then complete the assessment (overdue since {day})
      short: complete the assessment
      after: referral-decision
      steps:
        - {do: See the child. Bring the due date forward if their needs require it., who: social worker or lead practitioner, by: as soon as you can}
        - {do: Complete the assessment., who: children's social care}
      family: Tell them when you will visit and what you will ask.
  strategy-discussion:
    at-once: hold the discussion, by phone if necessary, and agree with the police and health how to keep the child safe
    at-once-by: the duty social worker
    first-screen:
      headline: Hold the strategy discussion {by}
      short: strategy discussion
      steps:
        - do: Agree with the police, health and the referrer how to keep the child safe.
          who: duty social worker
          by: now
          urgency: now
          contact: true
        - do: Decide whether to begin a section 47 (child protection) enquiry. Record your reasons.
          who: duty social worker
          by: "{when}"
          urgency: today
      family: Agree together what to tell the family, when, and who will do it.
      why: A strategy discussion should be held as soon as there is reason to suspect significant harm
  section-47-enquiry:
    at-once: begin the enquiry. See the child, and agree with the police and health how to keep them safe
    at-once-by: the duty social worker
    first-screen:
      headline: See the child now, and continue the section 47 enquiry {by}
      short: section 47 enquiry
      steps:
        - {do: "See the child, and find out whether they are suffering or may suffer significant harm.", who: social worker, by: now, urgency: now, contact: true}
      family: Explain what the enquiry is about, unless that could put anyone at risk.
      why: The enquiry must continue until it is clear whether the child is safe
  initial-conference:
    at-once: agree how to keep the child safe until the conference
    at-once-by: the social worker
    first-screen:
      headline: Hold the initial child protection conference {by}
      short: hold the conference
      after: section-47-enquiry
      steps:
        - {do: "Decide whether a child protection conference is needed, and record your reasons.", who: social worker, by: as soon as you can}
        - {do: Hold the initial child protection conference., who: the council}
      family: Tell them the date, and how they can give their views.
  transfer-in-conference:
    at-once: contact the child's previous council, and agree who will visit until the conference
    at-once-by: the social worker
    first-screen:
      headline: Hold the transfer-in conference {by}
      short: transfer-in conference
      steps:
        - {do: "With the other council, agree who will visit the child until the conference.", who: social worker, by: today, urgency: today}
        - {do: Hold the transfer-in conference., who: the council where the child lives now}
      family: Tell them the date, and how they can give their views.
  conference-elsewhere:
    at-once: keep visiting the child until the conference
    at-once-by: the child's social worker
    first-screen:
      headline: Keep visiting the child until the other council holds its conference
      short: keep visiting the child
      steps:
        - {do: Keep visiting the child. You are still responsible for the plan., who: the child's social worker, by: now, urgency: now}
        - {do: Hold the transfer-in conference., who: the council where the child lives now}
      family: Tell them who will visit the child until the conference.
  core-group:
    at-once: act on any new concern about the child without waiting for the meeting
    at-once-by: the lead social worker
    first-screen:
      headline: Hold the core group meeting {by}
      short: hold the core group
      steps:
        - {do: "Hold the core group meeting, and agree who will carry out each part of the plan.", who: lead social worker}
      family: Invite them. They are part of the group.
  first-review-conference:
    at-once: act on any new concern about the child without waiting for the meeting
    at-once-by: the lead social worker
    first-screen: &plan-review
      headline: Hold the review conference {by}
      short: hold the review conference
      steps:
        - {do: Invite everyone involved to the review conference., who: social worker, by: as soon as you can}
        - {do: "Find out what has changed, then hold the review conference.", who: social worker}
      family: Tell them the date. If you have a new concern, do not wait for the review.
  review-conference:
    at-once: act on any new concern about the child without waiting for the meeting
    at-once-by: the lead social worker
    first-screen: *plan-review
  looked-after-first-review:
    at-once: act on any new concern about the child without waiting for the review
    at-once-by: the child's social worker
    first-screen:
      headline: Hold the first looked-after review {by}
      short: hold the first review
      after: looked-after-first-visit
      steps:
        - {do: Hold the first looked-after review., who: the council}
      family: Tell the parents the date, unless that could put anyone at risk.
  looked-after-second-review:
    at-once: act on any new concern about the child without waiting for the review
    at-once-by: the child's social worker
    first-screen: &care-review
      headline: Hold the looked-after review {by}
      short: hold the review
      steps:
        - {do: Hold the looked-after review., who: the council}
      family: Tell the parents the date, unless that could put anyone at risk.
  looked-after-later-review:
    at-once: act on any new concern about the child without waiting for the review
    at-once-by: the child's social worker
    first-screen: *care-review
  looked-after-first-visit:
    at-once: speak to the child and the carer, and visit sooner if either has a concern
    at-once-by: the child's social worker
    first-screen: &visit
      headline: Visit the child {by}
      short: visit the child
      steps:
        - {do: Visit the child. Ask what they would like you to pass on., who: social worker}
      family: Tell the carer when you will visit.
  looked-after-visit:
    at-once: act on any new concern about the child without waiting for the visit
    at-once-by: the child's social worker
    first-screen: *visit
  looked-after-visit-in-a-lasting-placement:
    at-once: act on any new concern about the child without waiting for the visit
    at-once-by: the child's social worker
    first-screen: *visit
  return-home-interview:
    at-once: ask the child what happened, and whether they are safe where they are
    at-once-by: the parent or carer
    first-screen:
      headline: Hold the return home interview {by}
      short: return home interview
      steps:
        - {do: Ask the child what happened., who: parent or carer, by: today, urgency: today}
        - {do: Arrange for an independent person to ask the child why they went missing., who: the council}
      family: Explain that this is to keep the child safe, not to punish them.
  lado-informed:
    at-once: make sure no child is left with the person accused, and tell children's social care if a child was harmed
    at-once-by: the employer
    first-screen:
      headline: "Tell the council's designated officer {by}"
      short: tell the designated officer
      steps:
        - {do: Make sure no child is left with the person accused., who: the employer, by: now, urgency: now}
        - {do: "Report the allegation to the local authority designated officer (LADO).", who: the employer, contact: allegations}
      family: With the designated officer, agree who will tell the family.
  fgm-report:
    at-once: make sure the girl and her sisters are safe, and tell children's social care
    at-once-by: the person who found it or was told
    first-screen:
      headline: Report the FGM to the police yourself {by}
      short: report the FGM to the police
      steps:
        - {do: Tell children's social care. Consider whether the girl's sisters are at risk., who: the person who found it or was told, by: today, urgency: today, contact: true}
        - {do: "Report the FGM to the police on 101, or 999 if a girl is in danger. You must do this yourself.", who: "the teacher, nurse, doctor or social worker who found it or was told"}
      family: Do not ask or tell the family first. It could put the child at risk.
      why: The Act allows one month at most, but the government's procedure asks for a report by the next working day
  pre-birth-assessment:
    at-once: tell children's social care about the risk. Do not wait for the birth
    at-once-by: the midwife, or anyone concerned
    first-screen:
      headline: Begin the pre-birth assessment {by}
      short: pre-birth assessment
      steps:
        - {do: "Explain your concerns, and say when the baby is due.", who: "midwife, or anyone concerned", by: now, urgency: now, contact: true}
        - {do: "Begin the assessment, and plan how to keep the baby safe.", who: social worker and midwife}
      family: Tell both parents what the assessment covers, unless that could put anyone at risk.
      why: There is no national timescale. Areas usually begin around week 14 or 16 of the pregnancy
  young-carers-assessment:
    at-once: make sure the child's caring tasks are not dangerous or excessive
    at-once-by: the person with the concern
    first-screen:
      headline: Ask the council for a young carer's assessment
      short: assess the young carer
      steps:
        - {do: Describe the child's caring role. The child or a parent can also ask., who: the person with the concern, by: today, urgency: today, contact: true}
        - {do: "Assess the young carer's needs, and ask what they are missing out on.", who: children's social care, by: "soon, but there is no set timescale"}
      family: Ask them what support would reduce the child's caring role.
      why: The council must assess a young carer who may need support. There is no set timescale
  initial-health-assessment:
    at-once: get a doctor to see the child if they are hurt or ill
    at-once-by: the parent or carer
    first-screen:
      headline: Complete the initial health assessment {by}
      short: health assessment
      steps:
        - {do: "Request the assessment from the health team, and include the consent form.", who: social worker, by: as soon as you can}
        - {do: Assess the child's health., who: a doctor}
      family: Ask the parents about the child's medical history.
  review-health-assessment:
    at-once: get a doctor to see the child if they are hurt or ill
    at-once-by: the parent or carer
    first-screen:
      headline: Complete the review health assessment {by}
      short: health assessment
      steps:
        - {do: Request the assessment from the health team., who: social worker, by: as soon as you can}
        - {do: Assess the child's health., who: a nurse or a doctor}
      family: Ask the carer what has changed.
  private-fostering-notice:
    at-once: find out who is caring for the child, and tell the council
    at-once-by: the person with the concern
    first-screen:
      headline: Tell the council about the private fostering {by}
      late: Tell the council about the private fostering today (overdue since {day})
      short: tell the council
      steps:
        - {do: "Tell the council who will care for the child. If the arrangement starts sooner, tell them at once.", who: "carer, parent and anyone arranging it"}
      family: Explain that the council must be told, and will visit.
  private-fostering-visit:
    at-once: find out who is caring for the child, and visit sooner if anyone has a concern
    at-once-by: the duty social worker
    first-screen: &fostering-visit
      headline: Visit the home and see the child {by}
      short: visit the child
      steps:
        - {do: "Visit the home and see the child, alone if appropriate.", who: social worker}
      family: Tell the carer and the parents when you will visit.
  private-fostering-visit-in-the-first-year:
    at-once: act on any new concern about the child without waiting for the visit
    at-once-by: the child's social worker
    first-screen: *fostering-visit
  private-fostering-visit-later:
    at-once: act on any new concern about the child without waiting for the visit
    at-once-by: the child's social worker
    first-screen: *fostering-visit
  police-protection:
    first-screen:
      headline: Decide {by} where the child can safely go next
      short: agree a safe place
      after: enquiries-in-protection
      steps:
        - do: Decide with the police whether to apply for an emergency protection order or use another safe plan.
          who: duty social worker
      family: Tell the child and the parents what happens next, unless that could put anyone at risk.
      why: Police protection expires automatically. A section 47 enquiry is required whatever happens next
  emergency-protection-order:
    first-screen: &order
      headline: Decide {by} where the child can safely go next
      short: agree a safe place
      after: enquiries-in-protection
      steps:
        - {do: Decide whether to apply for another order or use another safe plan., who: social worker}
      family: Tell the child and the parents what happens next, unless that could put anyone at risk.
      why: The order expires automatically. A section 47 enquiry is required whatever happens next
  emergency-protection-order-extension:
    first-screen: *order
  enquiries-in-protection:
    at-once: hold a strategy discussion with the police and health, and agree where the child can safely go next
    at-once-by: the duty social worker
    first-screen:
      headline: Begin the section 47 enquiry {by}
      short: section 47 enquiry
      steps:
        - do: Begin the section 47 (child protection) enquiry, if it has not started.
          who: duty social worker
          by: now
          urgency: now
          contact: true
      family: Agree with the police what to tell the family, when, and who will do it.
      why: An enquiry is required for every child in police protection or under an emergency protection order
  missing-from-school:
    at-once: find out where the child is, and make sure someone sees them
    at-once-by: the school
    first-screen:
      headline: Tell the council {by} that the child is missing from school
      short: tell the council
      steps:
        - {do: "Find out where the child is, and make sure someone sees them.", who: the school, by: now, urgency: now}
        - {do: Report the absence to the council., who: the school}
      family: Ask them where the child is.
  child-death-response:
    at-once: >-
      begin the joint agency response. Police, health and social care find out together what happened, and make sure any
      other children there are safe
    at-once-by: the police, health and children's social care
    first-screen:
      headline: Start the joint agency response now
      short: joint agency response
      steps:
        - {do: "Begin the joint agency response. Find out together what happened, and make sure any other children there are safe.", who: "police, health and social care", by: now, urgency: now, contact: true}
      family: Agree with the police who will speak to the family. Be kind, and do not blame anyone.
  child-death-notified:
    first-screen:
      headline: Send the child death notification form {by}
      short: send the notification form
      steps:
        - {do: Send the child death notification form to the child death review partners., who: any practitioner who knows of the death}
  rapid-review:
    first-screen:
      headline: Send the rapid review to the national panel {by}
      short: send the rapid review
      steps:
        - {do: "Hold the rapid review to identify early learning, and send it to the national panel.", who: "council, health and police"}
      family: Tell them about the review, and how they can give their views.
  publish-local-review:
    first-screen:
      headline: Publish the local review {by}
      short: publish the local review
      steps:
        - {do: "Complete the review, including the family's contribution.", who: the reviewer, by: now, urgency: now}
        - {do: Publish the report., who: "council, health and police"}
      family: Show them the report before it is published.
  report-before-publication:
    first-screen:
      headline: Send the full report to the national panel {by}
      short: send the full report
      steps:
        - {do: Send the full report to the national panel and the Secretary of State., who: "council, health and police"}
  notify-looked-after-death:
    first-screen:
      headline: Notify Ofsted and the Secretary of State {by}
      short: notify Ofsted
      steps:
        - {do: "If the child was looked after and has died, notify Ofsted and the Secretary of State.", who: the council that looked after them}
      family: "Speak to them first, in person."
  notify-care-leaver-death:
    first-screen:
      headline: Notify Ofsted and the Secretary of State {by}
      short: notify Ofsted
      steps:
        - {do: "If a care leaver under 25 has died, notify Ofsted and the Secretary of State.", who: the council that looked after them}
      family: "Speak to them first, in person."
  yearly-report:
    first-screen:
      headline: Publish the yearly report {by}
      short: publish the yearly report
      steps:
        - {do: "Gather evidence of the impact on children this year, including their feedback.", who: business manager, by: now, urgency: now}
        - {do: "Sign off the report, then publish it.", who: the partners' chief officers}
  initial-assessment:
    first-screen:
      headline: Complete the initial assessment {by}
      short: initial assessment
      steps:
        - {do: See the child. Bring the due date forward if their needs require it., who: social worker, by: as soon as you can}
        - {do: Complete the initial assessment., who: children's social care}
      family: Tell them when you will visit and what you will ask.
  core-assessment:
    first-screen:
      headline: Complete the core assessment {by}
      short: core assessment
      steps:
        - {do: Complete the core assessment., who: children's social care}
      family: Tell them when you will visit and what you will ask.

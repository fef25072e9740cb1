# SPDX-License-Identifier: LGPL-2.1-or-later
# The titles of calendar events about a child. A calendar is copied to phones, so a title gives the kind of task, and
# never what happened. Each title is shared by tasks with different causes, or by tasks that every case can have.

# Each title lists its tasks, by the id of the timescale, the step, or one part of a step.
tasks:
  See the child: [see-child, see-in-assessment, see-in-enquiry, see-after-import, see-baby, assessment/prepare]
  Prepare for a meeting: [initial-conference/prepare, first-review-conference/prepare, review-conference/prepare]
  Visit: [private-fostering-visit-in-the-first-year, looked-after-visit-in-a-lasting-placement, return-home-interview]
  Complete an assessment: [assessment, awaited-assessment, initial-assessment, core-assessment, pre-birth-assessment, young-carers-assessment,
                           section-47-enquiry, enquiries-in-protection, leaving-care-assessment, assess-parent,
                           temporary-approval]
  Review meeting: [first-review-conference, review-conference, looked-after-first-review, looked-after-second-review,
                   looked-after-later-review, early-care-review, need-plan-review, early-help-review]
  Meeting: [rapid-review-convened, teleconference-held, child-death-response, mediated, channel-panel-held, marac-held]
  Meeting with the family: [core-group, later-core-group, family-group-meeting]
  Write a plan: [care-plan, pathway-plan, plan-for-baby, plan-for-unborn-baby]
  Agree the arrangements: [placement-plan, plan-discharge, plan-leaving-hospital]
  Manager's review: [manager-review, review-judgement, review-delay, review-failed-visits, assessment-overrun]
  Decision: [criteria-met, recommendation-made, confirm-placement, approve-leaving]
  Agree the next steps: [immediate-action-determined, improvements-considered, involve-council, family-until-safe]
  Carry out an agreed action: [immediate-action]
  Check on children: [other-children, support-other-children, closed-too-soon, harmed-siblings]
  Update the record: [find-out, identify-child, authority-aware, attended, other-children-unrecorded,
                      harmed-siblings-unrecorded, ask-when-care-began, ask-about-legal-basis, open-incident]
  Appoint a reviewer: [reviewer-appointed, reviewer-not-independent, suggested-new-reviewer, reviewing-officer,
                       review-commissioned]
  Check progress: [progress-monitored, hold-reviewed, actions-completed]
  Contact the family: [family-engaged]
  Get in touch: [care-leaver-contact]
  Allocate a worker: [allocate-worker, allocate-worker-in-care, allocate-personal-adviser]
  Share the learning: [learning-shared, brief-cascaded]
  Ask for an answer: [panel-chased]
  Follow up a referral: [chase-referral, chase-service, challenge-decision, challenge-result]
  Send a notification: [notify-panel, notification-sent, notify-looked-after-death, notify-care-leaver-death,
                        secretary-of-state-and-ofsted-notified, secretary-of-state-and-ofsted-notified-of-care-leaver,
                        notification-sent-to-ofsted, ofsted-told, child-death-notified, lado-informed, fgm-report,
                        missing-from-school, private-fostering-notice, partners-aware, case-review-form-submitted,
                        later-death, further-child, further-death, new-concern, panel-of-experts-told, hold-explained]
  Ask for information: [information-requested, agencies-asked]
  Send information: [information-received, agency-return]
  Collect information: [returns-complete, facts-gathered, agency-returns]
  Sign-off: [partner-signed-off, rapid-review-signed-off, local-review-signed-off, action-plan-signed-off,
             report-endorsed, rapid-review-sign-off, review-sign-off]
  Send a report: [rapid-review, rapid-review-sent, report-before-publication, report-sent-before-publication,
                  report-shared-with-family, recommendations-sent-to-department, recommendations-sent-to-ofsted,
                  progress-reported, review-shared-with-family, review-last-date-for-panel]
  Write a report: [review-written, review-undertaken, review-draft]
  Publish a report: [publish-local-review, local-review-published, published-in-nspcc-repository]
  Answer expected: [panel-answer, panel-answered]

# Packs and overlays choose their own ids. Any other task takes its title from the last of these words in its id, so a
# review conference is a meeting. A wrong guess still shows nothing about the child.
words:
  Assessment: [assessment, assess, assessed]
  Decision: [decision, decide, decided]
  Meeting: [meeting, conference, discussion, group]
  Plan: [plan, planned]
  Send a notification: [notify, notified, notification, inform, informed, tell]
  Report: [report, reported, form, return, returns]
  Review: [review, reviewed]
  Sign-off: [signed]
  Visit: [visit, visits, see, seen, interview]

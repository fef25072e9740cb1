# SPDX-License-Identifier: LGPL-2.1-or-later
# The stages at which a concern can be imported, in every edition. `begins` is the event that begins the stage.
# `earlier` lists the steps that come before it, which become `not-recorded`.
early-help: {name: Early help, begins: early-help-began, earlier: []}
assessment: {name: Assessment, begins: referral-received, earlier: [referral-decision]}
child-in-need-plan: {name: Child in need plan, begins: child-in-need-plan-began, earlier: [referral-decision, assessment]}
section-47-enquiry: {name: Section 47 enquiry, begins: strategy-discussion, earlier: [refer, referral-decision]}
child-protection-plan:
  name: Child protection plan
  begins: child-protection-plan-began
  earlier: [weigh-harm, refer, referral-decision, decide-on-harm, assessment, make-safe, strategy-discussion, begin-enquiries,
            section-47-enquiry, initial-conference]
looked-after: {name: Looked after, begins: became-looked-after, earlier: [refer, referral-decision, assessment]}

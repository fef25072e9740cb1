# SPDX-License-Identifier: LGPL-2.1-or-later
# The stages at which a concern can be imported, in every edition. `begins` is the event that begins the stage.
early-help: {name: Early help, begins: early-help-began}
assessment: {name: Assessment, begins: referral-received}
child-in-need-plan: {name: Child in need plan, begins: child-in-need-plan-began}
section-47-enquiry: {name: Section 47 enquiry, begins: strategy-discussion}
child-protection-plan: {name: Child protection plan, begins: child-protection-plan-began}
looked-after: {name: Looked after, begins: became-looked-after}

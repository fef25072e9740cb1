# SPDX-License-Identifier: LGPL-2.1-or-later
# Why no rule cites a paragraph of the national guidance. The reasons are model-labelled.
# coverage.py finds the citations in the packs, and ignores a paragraph's reason once a rule cites it.
title: Working Together 2023
pack: england-2023
source: working-together
# Each chapter's paragraphs, and the pages that have a box or chart.
chapters:
  Chapter 2:
    first: 34
    last: 113
    pages: [23, 27, 29, 30, 37]
  Chapter 3:
    first: 114
    last: 219
    pages: [53, 57, 73, 74, 75, 76, 77, 78, 82, 83, 84, 85, 86, 87, 88, 89, 90, 91, 92, 93, 94, 95, 96, 97, 98, 99, 100,
            101, 102, 103, 104, 105]
  Chapter 5:
    first: 318
    last: 375
    pages: [133, 135, 136, 137, 144]

# These set no duty of their own.
not-a-rule:
  - because: It gives background and sets no duty.
    paragraphs: [34, 36, 82, 84, 92, 114, 121, 135, 144, 146, 216, 318, 319, 320]
  - because: It lists aims, with no step to take.
    paragraphs: [40]
  - because: Each partnership decides this for itself.
    paragraphs: [44, 52]
  - because: It describes Ofsted's work.
    paragraphs: [81]
  - because: It repeats chapter 2.
    paragraphs: [140]
  - because: The diagram illustrates paragraph 148.
    paragraphs: [page 57]
  - because: It introduces the boxes and charts that follow.
    paragraphs: [211, 219]
  - because: The chart summarises steps that the text already gives.
    paragraphs: [page 76, page 78, page 102, page 104]

# These set a duty or expectation that libsafeguard does not apply.
left-out:
  - because: Each partnership decides this for itself.
    paragraphs: [43, 93]
  - because: libsafeguard does not check how the partners choose topics for scrutiny.
    paragraphs: [94]
  - because: Each partnership decides how to reflect its local health services.
    paragraphs: [45]
  - because: Planning placements and returns from care is outside libsafeguard.
    paragraphs: [46, 167, 176, 203]
  - because: The delegates should meet often enough, but it gives no frequency to check.
    paragraphs: [60]
  - because: It describes good practice that a record cannot confirm.
    paragraphs: [66, 95, 128, 129, page 84, 340, 357]
  - because: It refers to separate guidance that libsafeguard does not include.
    paragraphs: [80]
  - because: libsafeguard does not check compliance with data protection law.
    paragraphs: [87]
  - because: libsafeguard does not check the content or delivery of a child's plan.
    paragraphs: [120, 174, 178, 179, 180, 182, 183]
  - because: libsafeguard does not track family group decision-making.
    paragraphs: [185]
  - because: Only this chart says that the type of plan is agreed within 45 working days. libsafeguard times the assessment.
    paragraphs: [page 103]
  - because: The chart gives the core group 10 days, but libsafeguard uses the 10 working days on page 97. It does not cover
      the letter before proceedings.
    paragraphs: [page 105]
  - because: libsafeguard does not cover how services are designed or staffed.
    paragraphs: [123, 134, 136, 137, 145, 158, 191, 218]
  - because: It concerns education duties, which libsafeguard does not check.
    paragraphs: [126, 127, 193]
  - because: libsafeguard does not track section 27 requests between authorities.
    paragraphs: [139]
  - because: How to carry out an assessment is a matter of professional judgement.
    paragraphs: [143, 148, 163, 164, 165, 166, 168, 169, 171, 172, 175, 188, 197, 198, 214]
  - because: libsafeguard does not check that the family was told of each decision about harm outside the home.
    paragraphs: [199]
  - because: libsafeguard does not check how a council publicises its referral process.
    paragraphs: [149]
  - because: The local protocol decides how cases are allocated.
    paragraphs: [156]
  - because: libsafeguard does not decide entitlement to disability services.
    paragraphs: [189]
  - because: libsafeguard does not cover prison or probation procedures, or social care's duties in them.
    paragraphs: [204, 205, 206, 207, 208, 209, 210]
  - because: It lists professional tasks that have no threshold or timescale.
    paragraphs: [page 75]
  - because: libsafeguard does not check a review's tone, or cover disciplinary action.
    paragraphs: [321]
  - because: It applies to the national panel, not to a local partnership.
    paragraphs: [323, page 137, 346, 349, 350, 352, 368, 369, 370, 371, 372, 373, 374, 375]

# Rules cite these, but are known to omit something.
partly-left-out:
  53: The checklist does not ask how people with protected characteristics help to design services.
  61: The chair's role should be reviewed regularly, but there is no interval to check.
  64: The delegates' other assurance work is good practice that a record cannot confirm.
  70: How an agency should cooperate is good practice that a record cannot confirm.
  75: It gives no interval for contacting relevant agencies or reviewing their list.
  79: libsafeguard does not track a school's training or its reports to governors.
  90: libsafeguard does not check a scrutineer's expertise.
  97: The checklist does not ask separately who scrutinises, on which topics or how often.
  page 27: Each partnership decides what business support and data it needs.
  page 29: Designing services with families is good practice that a record cannot confirm.
  122: libsafeguard does not cover how early help services are designed.
  130: libsafeguard does not check that a school reports taking a child off its roll.
  131: libsafeguard does not check the contents of an early help assessment.
  132: Only a parent's learning disability is asked about.
  141: libsafeguard does not check the contents of the council's assessment protocol.
  142: libsafeguard does not check which groups of children the protocol covers.
  162: How to carry out an assessment is a matter of professional judgement.
  184: A family group conference is suggested only when a protection plan is not working.
  186: There is no step for a change of school.
  page 77: libsafeguard does not track the assessment and approval before a planned return home.
  page 88: The police's and health practitioners' own tasks have no steps.
  page 90: The criminal investigation and specialist health assessments have no steps.
  page 94: libsafeguard does not check the conference chair's independence.
  page 97: There is no step for informing an embassy, or for core group meetings after the first.
  page 101: libsafeguard suggests legal advice, but does not track pre-proceedings.
  170: Protective factors are recorded, but weighing them is a matter of professional judgement.
  192: libsafeguard does not check the contents of a young carer's assessment.
  202: There is no step for the host council's support plan for a child in custody.
  217: Only the meaning of "practitioner" is used.
  page 82: The other standards are good practice that a record cannot confirm.
  page 83: The other standards are good practice that a record cannot confirm.
  page 89: libsafeguard does not check how an enquiry is carried out.
  page 96: libsafeguard does not check the content or delivery of a child protection plan.
  334: libsafeguard does not choose the category on the online form.
  335: The incident form gives this advice. It is not a step, because a record starts when the council becomes aware.
  page 144: The rapid review's 15 working days are counted from the notification. This page counts from the incident.

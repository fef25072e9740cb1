# SPDX-License-Identifier: LGPL-2.1-or-later
# Stockport's board before the arrangements of 2019. The source is a report of what the board did in
# 2017/18: it tells of rules, it does not lay them down, and what stands here is as reported.
safeguard-pack: 1
needs-library: "1.6"
id: stockport-2017
area: stockport
title: Stockport Safeguarding Children Board, as described in its 2017/18 annual report
partnership: Stockport Safeguarding Children Board
in-force:
  from: 2017-04-01
  to: 2019-09-28
  verified: false
  because: >-
    the report covers April 2017 to March 2018 and does not say when its rules began or ended, so the end date used is
    the day before the 2019 arrangements began
# The report is of 2018; the year that it reports on begins on this day.
published: 2017-04-01
builds-on: [england-and-wales, england, greater-manchester]
sources:
  report:
    title: Stockport Safeguarding Children Board, annual report 2017/18
    published: 2018
    by: Stockport Safeguarding Children Board
    note: this is a report rather than a set of rules, so the rules here are the ones that it describes
    sections:
      - section: Introduction from the Chair
        left-out:
          - {what: thanks to the Board's members and staff, because: they do not set any requirement}
      - The Role of Stockport Safeguarding Children Board's Annual Report
      - Role of the Stockport Safeguarding Children Board (SSCB)
      - Functions of the SSCB
      - Working Together 2018
      - Membership
      - section: Stockport Context
        left-out:
          - {what: the description of inequality in the borough, because: the figures given with it are included}
      - Finance
      - Structure
      - section: Stockport Safeguarding Children Board
        left-out:
          - {what: the names of the people who worked for the Board, because: "packs include roles, not named people"}
      - Evaluation of the Effectiveness of the SSCB
      - Aim of the Strategic Business Plan 2017/2020
      - Objectives
      - Priority Areas
      - Safeguarding Activity overview
      - section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub
        left-out:
          - what: the inspectors' praise for early help and the thresholds
            because: it assesses a service and does not set a rule
      - Social Care Involvement with Families
      - Children in Need
      - Children subject to a child protection plan
      - section: Looked After Children
        left-out:
          - {what: the statement that the rate of children in care is the lowest in the North West, because: no figure is given}
          - {what: "the review of pre-proceedings work, carried out with other local authorities", because: the report does not give the outcome}
          - what: the impact on schools and health services of children placed by other local authorities
            because: the number of children is included, and the report gives no figure for the impact
      - section: Recent successes for care leavers in Stockport
        left-out:
          - what: a care leavers' week, payment cards and praise for the mentoring
            because: they describe the year and do not set a rule
      - section: Providers Forum
        left-out:
          - {what: the format in which delegates spend fifteen minutes at each of four tables, because: it describes past meetings}
      - Private Fostering
      - Child Sexual Exploitation
      - Children going missing
      - Children Missing from Education
      - Electively Home Educated Children
      - Children exposed to Domestic abuse
      - section: Safeguarding children with a disability
        left-out:
          - what: the team's strengths and the work on services from birth to 25
            because: they describe the year and do not set a rule
      - Children at risk of violent extremism
      - section: Children with Mental Health and Emotional Wellbeing Issues in the Criminal Justice System
        left-out:
          - what: the number of days a week that each specialist works there
            because: it describes one service's staffing in one year
      - section: The Voice of Children and Young People
        left-out:
          - what: the detailed list of the advocacy provider's services
            because: it describes one contract, which is included as a definition
      - {section: Core Activities, not-a-rule: a heading with no text of its own}
      - Child Death Overview Panel
      - section: Local Authority Designated Officer
        left-out:
          - what: the new computer system and the links with individual providers
            because: they describe the year and do not set a rule
      - Training - Learning and Development
      - Learning and Improvement Committee
      - Quality Assurance Sub Group
      - section: Serious Case Review improvement plan
        left-out:
          - what: individual agencies' work on the four areas
            because: these are highlights of the year, and continuing work is listed under commitments
      - section: Section 11 Audits
        left-out:
          - what: the panel's comments on individual agencies
            because: >-
              they assess that year only, and the finding that all agencies met the basic requirements is included
      - Implementation Sub Group
      - Complex Safeguarding Sub Group
      - section: Training Sub Group
        left-out:
          - {what: delegates' comments on the courses, because: they are individual opinions}
      - section: Communication Sub Group
        left-out:
          - what: the briefing topics and the completed work plan
            because: this work is finished, and the frequency and the role are included
      - Policy and Practice Sub Group
      - section: Progress against our Strategic Priorities
        left-out:
          - {what: the day in January 2017 when the priorities were drafted, because: the priorities are included}
      - Neglect
      - Transitions
      - Domestic violence and abuse
      - Complex safeguarding
      - section: Conclusions
        left-out:
          - {what: the statement that systems work well together in Stockport, because: it assesses that year only}
      - Next steps
      - Appendix A
      - section: Appendix B
        title: Partner agency reports
        paragraphs:
          - paragraph: Greater Manchester Police
            left-out:
              - {what: individual operations and the venues of individual talks, because: they describe the year and do not set a rule}
          - paragraph: Clinical Commissioning Group
            left-out:
              - {what: the weeks of action that the team joined, because: they describe the year and do not set a rule}
              - {what: attendance at each masterclass session, because: the totals are included}
          - paragraph: Stockport Homes Group
            left-out:
              - {what: housing and employment projects across Greater Manchester, because: they are not part of the Board's work}
      - {section: Appendix C, title: Finance}
status:
  reading: libsafeguard's own interpretation of the published text
  note: >-
    The source is an annual report, and the board's own rules are not included in libsafeguard. The report says that
    two serious case reviews were commissioned in the year. A single improvement plan covers the recommendations of
    serious case reviews (assessment, plans, quality of meetings, supervision and management oversight). The report
    also describes a moderation day in December 2017, an agreed way of working together when a review is published,
    and seven-minute briefings to share learning. An inspection found that some actions from serious case reviews were
    not completed on time.

not-shown:
  members-of-the-board:
    name: The members of the Board (Appendix A)
    says: this is an image, and the text does not list the Board's members
    cite: {document: report, section: Appendix A}
  structure:
    name: The chart of the Board and its subgroups
    says: this is an image, but the text describes each subgroup
    cite: {document: report, section: Structure}
  picture-of-the-young-people:
    name: Stockport's young people in pictures
    says: >-
      the text has the numbers, but some are separated from their labels. The figures 197, 1 and 69.8 per cent appear
      apart from the labels for home-educated pupils, children not on a school roll and the level of development at
      the end of the early years
    cite: {document: report, section: Stockport Context}
  ages-of-children:
    name: The chart of children by age
    says: this is an image, and its figures are not in the text
    cite: {document: report, section: Stockport Context}
  child-death-report:
    name: The annual report of the Child Death Overview Panel
    says: the report only links to this document
    cite: {document: report, section: Child Death Overview Panel}
  training-programme:
    name: The training programme for 2017/18
    says: the report links to this document and describes some of its courses
    cite: {document: report, section: Training Sub Group}
  care-leavers-offer:
    name: The local offer and the finance policy for care leavers
    says: the document only links to these pages
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  memoranda:
    name: The memoranda of understanding with the other boards
    says: mentioned in the document but not included in it
    cite: {document: report, section: Membership}
  statutory-guidance-2015:
    name: Working Together to Safeguard Children 2015
    says: the report links to this guidance, which was replaced in 2018
    cite: {document: report, section: The Role of Stockport Safeguarding Children Board's Annual Report}

definitions:
  safeguarding-board:
    name: Stockport Safeguarding Children Board
    says: >-
      the board that coordinates and challenges its members' safeguarding work, and makes sure that the work is
      effective
    cite: {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
  three-areas-of-activity:
    name: The three areas of a board's activity
    says: >-
      preventing the maltreatment of all children, targeted work with particular groups, and responding to children
      who are maltreated or at risk of maltreatment
    cite: {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
  functions-of-a-board:
    name: The functions of a board
    says: >-
      raising awareness, monitoring and evaluating partners' work, helping to plan services, and reviewing serious
      cases, under regulation 5 of the 2006 regulations
    cite: {document: report, section: Functions of the SSCB}
  safeguarding-partnership:
    name: Safeguarding partnership
    says: >-
      the partnership that replaces the Board by September 2019 at the latest. It is led by the council, the police
      and the clinical commissioning group
    cite:
      - {document: report, section: Working Together 2018}
      - {document: report, section: Introduction from the Chair}
  massh:
    name: MASSH (front door)
    says: the Multi Agency Safeguarding and Support Hub, the front door for referrals to Stockport Family
    cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  early-help-hub:
    name: Early Help Hub
    says: >-
      the hub that quickly allocates families to Stockport Family services if they do not need a social work service.
      It has met since January 2018
    cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  child-in-need-rate:
    name: The rate of children in need
    says: the number of children in need per 1,000 children
    cite: {document: report, section: Children in Need}
  child-protection-plan:
    name: A plan is most often made for emotional abuse
    says: >-
      the emotional abuse is usually linked to domestic abuse between parents or partners. Neglect is a close second
    cite: {document: report, section: Children subject to a child protection plan}
  neglect:
    name: Neglect
    says: >-
      neglect may or may not be deliberate. It often results from poverty, substance misuse, depression, lack of
      support, poor skills, past abuse or a poor understanding of child development
    cite: {document: report, section: Children subject to a child protection plan}
  looked-after-child:
    name: Looked-after child
    says: a child who is looked after by the local authority, by agreement or under an order
    cite: {document: report, section: Looked After Children}
  other-authority-child:
    name: OLA LAC
    says: a looked-after child who is placed in Stockport but is the responsibility of another local authority
    cite: {document: report, section: Looked After Children}
  edge-of-care:
    name: Stockport Families First
    says: >-
      the edge-of-care programme. It uses group conferences, short breaks and intensive support to keep children with
      their families or return them home
    cite: {document: report, section: Looked After Children}
  comma:
    name: COMMA
    says: a project for young women whose children have been removed from their care
    cite: {document: report, section: Looked After Children}
  new-beginnings:
    name: New Beginnings
    says: >-
      a pilot group programme for families with a child protection plan or in pre-proceedings, aimed mainly at mothers
      who have experienced trauma
    cite: {document: report, section: Looked After Children}
  independent-reviewing-officer:
    name: Independent reviewing officer
    says: >-
      the officer who reviews and challenges the plans for looked-after children and care leavers. Some children in
      permanent placements are reviewed once a year
    cite: {document: report, section: Looked After Children}
  staying-put:
    name: Staying put
    says: an arrangement in which a young person stays with their former foster carers
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  providers-forum:
    name: Providers Forum
    says: the former Residential Homes Forum, which now includes independent fostering agencies
    cite: {document: report, section: Providers Forum}
  private-fostering:
    name: Private fostering
    says: >-
      an arrangement in which parents place their child away from home with a carer who is not a close relative (a
      grandparent, sibling, aunt, uncle or step-parent). The local authority must be notified and must assess the
      arrangement
    cite: {document: report, section: Private Fostering}
  child-sexual-exploitation-incident:
    name: CSE incident
    says: an incident that the police reported as having possible links to child sexual exploitation
    cite: {document: report, section: Child Sexual Exploitation}
  aspire:
    name: Aspire
    says: the complex safeguarding team
    cite: {document: report, section: Child Sexual Exploitation}
  missing-hub:
    name: The missing from home hub
    says: a joint local authority and police team that reviews missing episodes daily and holds a weekly risk meeting
    cite: {document: report, section: Children going missing}
  child-missing-from-education:
    name: Child missing from education
    says: >-
      a child of school age who lives in Stockport and is neither enrolled at a school nor electively home
      educated
    cite: {document: report, section: Children Missing from Education}
  missing-school-while-on-roll:
    name: Missing from school while on roll
    says: >-
      unauthorised absence for ten days or more, which the school reports to the local authority. The pathway goes
      through the MASSH
    cite: {document: report, section: Children Missing from Education}
  missing-out-on-education:
    name: Missing out on education
    says: >-
      not receiving full-time education of 25 hours. This covers children who have a part-time timetable, are
      persistently absent, are excluded, are missing from school or are not on a school roll
    cite: {document: report, section: Children Missing from Education}
  electively-home-educated:
    name: Electively home educated
    says: >-
      taught at home by the parents' choice. Most parents have good reasons, but safeguarding issues may be hidden in
      some cases
    cite: {document: report, section: Electively Home Educated Children}
  harm-from-domestic-abuse:
    name: How domestic abuse harms children
    says: >-
      children can be exposed to the abuse, be hurt by the same perpetrator, or experience abuse in their own
      relationships
    cite: {document: report, section: Children exposed to Domestic abuse}
  strive:
    name: Operation Strive (STRIVE)
    says: a scheme in which volunteers visit people after standard-risk domestic abuse to explain the help available
    cite: {document: report, section: Children exposed to Domestic abuse}
  operation-encompass:
    name: Operation Encompass
    says: a scheme to notify designated leads in schools of domestic abuse incidents, planned for 2018/19
    cite:
      - {document: report, section: Children exposed to Domestic abuse}
      - {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  marac:
    name: MARAC
    says: the multi-agency risk assessment conference for domestic abuse cases, some of which involve children
    cite: {document: report, section: Children exposed to Domestic abuse}
  children-with-disabilities-team:
    name: Children with disabilities team
    says: >-
      the team that provides specialist advice and statutory services for children with complex health needs and
      disabilities
    cite: {document: report, section: Safeguarding children with a disability}
  channel-panel:
    name: Channel Panel
    says: >-
      a multi-agency panel that manages individual cases where a person is at risk of being radicalised or groomed
      into violent extremism
    cite: {document: report, section: Children at risk of violent extremism}
  yos-champions:
    name: YOS champions
    says: >-
      mental health, psychology, parenting, nursing and speech workers who are based with the youth offending service
    cite: {document: report, section: Children with Mental Health and Emotional Wellbeing Issues in the Criminal Justice System}
  coram-voice:
    name: Coram Voice
    says: the organisation that provides advocacy and independent visitors for children in care and others
    cite: {document: report, section: The Voice of Children and Young People}
  child-death-overview-panel:
    name: Child Death Overview Panel
    says: >-
      the panel that looks for modifiable factors in the deaths of all children under 18 who normally live in the
      area, except stillbirths and lawful terminations. A panel should cover at least 500,000 people, so Stockport,
      Tameside and Trafford have shared one since 1 April 2009
    cite: {document: report, section: Child Death Overview Panel}
  modifiable-factor:
    name: Modifiable factor
    says: something that could have been changed to reduce the risk of such a death
    cite: {document: report, section: Child Death Overview Panel}
  designated-officer:
    name: Local authority designated officer (LADO)
    says: >-
      the officer who oversees, but does not carry out, the investigation of an allegation against someone who works
      with children. Section 47 enquiries may also need to be considered
    cite: {document: report, section: Local Authority Designated Officer}
  lado-consultation:
    name: Consultation
    says: a call to the Safeguarding Unit before a formal referral
    cite: {document: report, section: Local Authority Designated Officer}
  learning-and-improvement-panel:
    name: Learning and improvement panel
    says: >-
      a small permanent panel that considers cases referred for a serious case review or a lower-level review, or
      notified to Ofsted. Not every case leads to a review
    cite: {document: report, section: Learning and Improvement Committee}
  serious-case-review-improvement-plan:
    name: Serious Case Review improvement plan
    says: a single plan, made in 2016, that covers the common themes in the recommendations of several reviews
    cite: {document: report, section: Serious Case Review improvement plan}
  moderation-day:
    name: Moderation day
    says: >-
      a day when the main agencies each present their section 11 plan to a panel, instead of having separate audits
    cite: {document: report, section: Serious Case Review improvement plan}
  front-line-visits:
    name: Peer front-line visits
    says: >-
      visits by Board members to services other than their own. They use a template that covers policies, learning,
      working together and communication
    cite: {document: report, section: Section 11 Audits}
  complex-safeguarding:
    name: Complex safeguarding
    says: >-
      crime (often organised) or behaviour linked to crime that involves vulnerable children, where there is
      exploitation or a safeguarding concern. The agreed examples are honour-based violence and forced or sham
      marriage, sexual exploitation, serious organised crime and criminal exploitation, modern slavery and
      trafficking, female genital mutilation, and radicalisation and extremism
    cite: {document: report, section: Complex Safeguarding Sub Group}
  areas-of-the-sub-group:
    name: The areas of the complex safeguarding sub-group
    says: >-
      the subgroup covers domestic abuse (with honour-based violence and forced marriage), child sexual exploitation,
      serious organised crime, modern slavery and trafficking, female genital mutilation, and radicalisation and
      extremism. It also covers children missing from home, care or education
    gap: areas-of-complex-safeguarding
    cite: {document: report, section: Child Sexual Exploitation}
  graded-care-profile:
    name: Graded Care Profile 2
    says: the multi-agency tool for assessing neglect, which has been commissioned but not yet rolled out
    cite:
      - {document: report, section: Neglect}
      - {document: report, section: Training Sub Group}
  transition-age:
    name: Transition
    says: the move into adulthood. Planning for it starts at age 15
    cite: {document: report, section: Transitions}
  seven-minute-briefing:
    name: Seven-minute briefing
    says: a short paper used to share the learning from a review
    cite: {document: report, section: Communication Sub Group}
  was-not-brought:
    name: Was not brought
    says: the wording that records now use instead of "did not attend" when a child misses an appointment
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  safeguarding-champion:
    name: Safeguarding champion
    says: a member of staff at Stockport Homes who less experienced colleagues can ask for advice
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  early-help-coordinator:
    name: EHA Coordinator
    says: >-
      the person who gives expert advice on early help in the MASSH, through a consultation line for teams around the
      school and through surgeries for schools
    cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  start-well-coordinators:
    name: Start Well Coordinators
    says: >-
      staff who are to help with Early Help Assessments and Teams around the Child, so that families do not need
      statutory services
    cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  full-time-education:
    name: Full-time education
    says: 25 hours
    cite: {document: report, section: Children Missing from Education}
  tracking-list:
    name: The tracking list
    says: >-
      a list of children who have left the borough and have not been traced. A case is closed once the child is on a
      school roll or on another area's list
    cite: {document: report, section: Children Missing from Education}
  multi-agency-adults-at-risk:
    name: Multi Agency Adults at Risk panel
    says: >-
      the panel that makes a team around the adult plan for young people who find the move to adulthood difficult and
      get no statutory support
    cite: {document: report, section: Transitions}
  childrens-standards-board:
    name: Children's Standards Board
    says: >-
      the board that is to take over policy development across Greater Manchester. There was a delay in setting it up
      after the Greater Manchester Safeguarding Partnership ended
    cite: {document: report, section: Neglect}
  voluntary-organisations:
    name: Charities and voluntary organisations
    says: >-
      these include Together Trust, Seashell Trust, Signpost Young Carers, Stockport Action for Voluntary Youth,
      Beacon, Stockport without Abuse, Disability Stockport and Parents in Partnership
    cite: {document: report, section: Stockport Context}
  multi-agency-learning-review:
    name: Multi-agency learning review
    says: a lower-level review than a serious case review
    cite: {document: report, section: Learning and Improvement Committee}

priorities:
  neglect:
    name: Neglect
    says: an all-age strategy (its action plan was delayed) and the Graded Care Profile
    set: strategic-business-plan
    period: 2017/2020
    cite:
      - {document: report, section: Priority Areas}
      - {document: report, section: Progress against our Strategic Priorities}
      - {document: report, section: Neglect}
  transitions:
    name: Transitions
    says: a pathway to adulthood, starting with young people who have special educational needs and disabilities
    set: strategic-business-plan
    period: 2017/2020
    cite:
      - {document: report, section: Priority Areas}
      - {document: report, section: Progress against our Strategic Priorities}
      - {document: report, section: Transitions}
  domestic-abuse:
    name: Domestic abuse
    says: the strategy was ratified, and the actions from an audit day are to be reviewed in 2018/19
    set: strategic-business-plan
    period: 2017/2020
    cite:
      - {document: report, section: Priority Areas}
      - {document: report, section: Progress against our Strategic Priorities}
      - {document: report, section: Domestic violence and abuse}
  complex-safeguarding:
    name: Complex safeguarding
    says: a joint strategy and a three-year programme of work
    set: strategic-business-plan
    period: 2017/2020
    cite:
      - {document: report, section: Priority Areas}
      - {document: report, section: Progress against our Strategic Priorities}
      - {document: report, section: Complex safeguarding}
  improve-assessment:
    name: Assessment
    set: improvement-plan
    gap: areas-of-the-improvement-plan
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Serious Case Review improvement plan}
  improve-plans:
    name: Plans
    set: improvement-plan
    gap: areas-of-the-improvement-plan
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Serious Case Review improvement plan}
  improve-meetings:
    name: Quality of meetings
    set: improvement-plan
    gap: areas-of-the-improvement-plan
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Serious Case Review improvement plan}
  improve-supervision:
    name: Supervision and management oversight
    set: improvement-plan
    gap: areas-of-the-improvement-plan
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Serious Case Review improvement plan}
  police-repeat-missing:
    name: Children who repeatedly go missing
    set: challenges-of-the-police
    lead: police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  police-online-grooming:
    name: Online grooming and trolling
    set: challenges-of-the-police
    lead: police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  police-criminal-exploitation:
    name: Criminal exploitation of children, the extent of which is not yet known
    set: challenges-of-the-police
    lead: police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  gp-domestic-abuse-training:
    name: Specialist domestic abuse training for general practice
    set: challenges-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  gp-told-of-domestic-abuse:
    name: Informing the GP about domestic abuse in a family
    set: challenges-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  homes-thresholds:
    name: Rising thresholds for statutory support
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-mental-health:
    name: Too little support for vulnerable adults following the loss of services
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-information-sharing:
    name: Timely information sharing
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-feedback:
    name: Feedback from social care to the person who raised a concern
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-staff-skills:
    name: Skills and confidence of all staff
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-expectations:
    name: Being expected to have the skills of a specialist children's service
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-representation:
    name: Providing representatives for many safeguarding groups
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}

commitments:
  aim:
    name: People in Stockport are safe, healthy and, where possible, independent
    set: aim
    cite: {document: report, section: Aim of the Strategic Business Plan 2017/2020}
  objective-governance:
    name: "Governance: clear lines of accountability between the boards, and strategies for the priorities"
    set: objectives
    cite: {document: report, section: Objectives}
  objective-scrutiny:
    name: Scrutiny, challenge and quality assurance of services, with a single approach to evaluating the boards' work
    set: objectives
    cite: {document: report, section: Objectives}
  objective-learning:
    name: "Learning and development: a confident, committed and competent workforce"
    set: objectives
    cite: {document: report, section: Objectives}
  objective-communication:
    name: "Communication: people in Stockport know about the boards' work"
    set: objectives
    cite: {document: report, section: Objectives}
  ofsted-resourcing:
    name: Review partners' contributions so that the Board has the resources it needs
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  ofsted-coordination:
    name: Improve coordination with other strategic boards
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  ofsted-focused-priorities:
    name: Set priorities that can be acted on and measured
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  ofsted-clear-recommendations:
    name: Make serious case review recommendations clear, including who is responsible and the due date
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  ofsted-regular-audits:
    name: Carry out regular multi-agency audits to improve practice
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  ofsted-performance-data:
    name: Improve the focus and analysis of performance data
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  answer-review-of-contributions:
    name: Financial and in-kind contributions will be reviewed as part of the move to the new partnership
    set: answers-to-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  answer-memorandum-reviewed:
    name: The memorandum between the boards was reviewed
    set: answers-to-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  answer-one-improvement-plan:
    name: A single improvement plan was made for serious case reviews
    set: answers-to-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  answer-visits-made:
    name: Members visited front-line services
    set: answers-to-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  answer-narrower-data-set:
    name: A smaller data set was agreed
    set: answers-to-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  staffed-board:
    name: >-
      The Board has a head of service, a business manager and business support, and has appointed a training manager
    set: business-unit
    cite:
      - {document: report, section: Stockport Safeguarding Children Board}
      - {document: report, section: Training - Learning and Development}
  family-programmes:
    name: Programmes to keep children out of care and return them home are piloted and expanded
    set: looked-after-children
    cite: {document: report, section: Looked After Children}
  care-leavers-adviser:
    name: Care leavers have a personal adviser up to age 25, two years before the law required it
    set: care-leavers
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  care-leavers-council-tax:
    name: Care leavers up to age 25 pay no council tax if they are in education or on a low income
    set: care-leavers
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  advocacy-reviewed:
    name: Participation and advocacy were reviewed, and advocacy and independent visitor services were commissioned
    set: voice
    cite: {document: report, section: The Voice of Children and Young People}
  training-reviewed:
    name: The training programme and its materials are reviewed
    set: plans-for-2018-19
    cite:
      - {document: report, section: Training - Learning and Development}
      - {document: report, section: Training Sub Group}
  audits-better:
    name: A quality assurance officer helps to improve multi-agency and single-agency audits
    set: plans-for-2018-19
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Quality Assurance Sub Group}
  newsletter-and-conference:
    name: A newsletter, a joint conference in October 2018 and one website for both boards
    set: plans-for-2018-19
    cite: {document: report, section: Communication Sub Group}
  complex-safeguarding-tasks:
    name: >-
      Strategies on honour-based violence, female genital mutilation and criminal exploitation, and an all-age
      service
    set: plans-for-2018-19
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Complex safeguarding}
  domestic-abuse-findings:
    name: GPs are informed of incidents, forms are standardised, and the daily lives of young children are considered
    set: audit-of-domestic-abuse
    cite: {document: report, section: Domestic violence and abuse}
  assessments-and-plans-for-families:
    name: Good assessments and plans that are meaningful to families, developed through respectful relationships
    set: conclusions
    cite: {document: report, section: Conclusions}
  whole-family:
    name: Adults' and children's services consider the whole family
    set: conclusions
    cite: {document: report, section: Conclusions}
  plan-for-the-partnership:
    name: The three lead partners publish a plan by June 2019, and unfinished work on the priorities continues
    set: next-steps
    cite:
      - {document: report, section: Next steps}
      - {document: report, section: Working Together 2018}
  police-vulnerability-meeting:
    name: A monthly meeting about the most vulnerable people, training for new officers, and audits three times a year
    set: contribution-of-the-police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  police-daily-threat-meeting:
    name: A daily meeting with partners from March 2019, and training on criminal exploitation
    set: plans-of-the-police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  ccg-newsletter-and-masterclasses:
    name: A quarterly newsletter, masterclasses for whole practices and briefings for safeguarding leads
    set: contribution-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  ccg-plans:
    name: >-
      Learning from reviews continues, practices get help with conference reports, and self-neglect is better
      understood
    set: plans-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  homes-services:
    name: Support for vulnerable adults and children, staff based in the MASSH, and training from in-house champions
    set: contribution-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-plans:
    name: More funding, a safeguarding module in the agency's system, and learning from reviews for all staff
    set: plans-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  charging-for-non-attendance:
    name: While there is no training manager, the Business Manager decides whether to charge people who do not attend
    set: training
    cite: {document: report, section: Training - Learning and Development}
  found-insufficient-contribution:
    name: Partners do not contribute enough at some subgroups and training events
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  found-contributions-level:
    name: Financial contributions have not risen for six years, apart from the local authority's
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  found-health-and-wellbeing-board:
    name: The Board needs to do more to influence the work of the Health and Wellbeing Board
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  found-front-line-practice:
    name: The Board needs to improve how it monitors and evaluates front-line practice
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  found-single-agency-audits:
    name: Quality assurance relies too much on single-agency audits
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  found-late-actions:
    name: Some actions from serious case reviews are not completed on time
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  inspection-requires-improvement:
    name: The 2017 inspection found that the Board meets its statutory duty and requires improvement to be good
    set: judgement-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  attendance-on-the-risk-register:
    name: Attendance at subgroups was on the risk register for a time
    set: attendance
    cite: {document: report, section: Structure}
  development-day-renews-priorities:
    name: The Board's priorities are reviewed and updated at the development day
    set: board
    cite: {document: report, section: Membership}
  schools-pay-for-quality-assurance:
    name: Schools agreed extra funding for quality assurance in 2017/18
    set: funding
    cite: {document: report, section: Finance}
  quality-assurance-officer-paid:
    name: The Education Director and the Adults Board pay for a quality assurance officer
    set: funding
    cite: {document: report, section: Quality Assurance Sub Group}
  advocates-paid-for-three-years:
    name: Three years of funding is agreed for more independent domestic violence advocates
    set: funding
    cite: {document: report, section: Domestic violence and abuse}
  right-people-invited:
    name: The chair of a meeting about a child makes sure that the right people are invited and contribute
    set: meetings-about-a-child
    cite: {document: report, section: Children subject to a child protection plan}
  other-authorities-children-in-greater-manchester:
    name: >-
      The Greater Manchester Children's Board looks at how to ease the pressure on areas with many children's homes
      from other authorities' placements
    set: looked-after-children
    cite: {document: report, section: Looked After Children}
  welfare-officer-in-the-massh:
    name: An education welfare officer in the MASSH reviews every absence notification and carries out welfare checks
    set: missing-education
    cite: {document: report, section: Children Missing from Education}
  police-and-health-on-mutilation:
    name: >-
      The group on female genital mutilation needs police and health members, and the third sector is to be invited
    set: female-genital-mutilation-group
    cite: {document: report, section: Complex Safeguarding Sub Group}
  audit-actions-of-domestic-abuse-reviewed:
    name: The actions from the domestic abuse audit are reviewed in 2018/19
    set: plans-for-2018-19
    cite: {document: report, section: Domestic violence and abuse}
  resilience-of-young-people:
    name: >-
      Work is planned to build resilience in young people who may later come to the Multi Agency Adults at Risk panel
    set: plans-for-2018-19
    cite: {document: report, section: Transitions}
  improvement-plan-audited:
    name: The impact of the improvement plan is re-audited
    set: plans-for-2018-19
    cite: {document: report, section: Serious Case Review improvement plan}
  daily-supervision-at-pennine-care:
    name: >-
      Pennine Care holds daily supervision meetings, and discusses a case at each one until partners agree that the
      risk is much lower
    set: improvement-plan
    cite: {document: report, section: Serious Case Review improvement plan}
  encompass-by-spring-2019:
    name: Operation Encompass is in place across the borough by spring 2019
    set: plans-of-the-police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  single-view-and-place-based-work:
    name: >-
      A shared view of information with the council, and daily problem-solving meetings in Brinnington that include
      mental health services
    set: plans-of-the-police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  records-flag-vulnerability:
    name: Codes in GP records flag that a child or carer is vulnerable
    set: contribution-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  specifications-for-looked-after-children:
    name: The specifications for looked-after children's health services are reviewed
    set: plans-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  homes-leads:
    name: >-
      An Assistant Chief Executive leads on safeguarding, and the Head of Access and Support is the operational lead
    set: contribution-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-policies-reviewed:
    name: Safeguarding policies and procedures are reviewed regularly
    set: contribution-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  at-least-as-robust:
    name: The arrangements that replace the Board are at least as robust
    set: next-steps
    cite: {document: report, section: Introduction from the Chair}
  number-of-looked-after-children:
    name: The growing number of looked-after children is an area for priority action
    set: looked-after-children
    cite: {document: report, section: Looked After Children}
  all-services-met-section-11:
    name: Every service met the basic requirements of section 11
    set: section-11
    cite: {document: report, section: Section 11 Audits}
  allegations-in-safer-recruitment:
    name: >-
      Managing allegations remains part of safer recruitment training, and of training in schools and early years
      settings
    set: training
    cite: {document: report, section: Local Authority Designated Officer}

figures:
  population:
    name: People who live in the borough
    unit: people
    values: {2017/18: 285000}
    gap: share-of-children
    cite: {document: report, section: Stockport Context}
  children:
    name: Children aged 0 to 17
    unit: children
    values: {2017/18: 62900}
    gap: share-of-children
    cite:
      - {document: report, section: Stockport Context}
      - {document: report, section: Safeguarding Activity overview}
  share-of-children:
    name: Children aged 0 to 17, as a share of the population
    unit: per cent
    values: {2017/18: 21.6}
    gap: share-of-children
    cite: {document: report, section: Stockport Context}
  poverty:
    name: Children who live in poverty
    unit: per cent
    values: {2017: 13.5}
    cite: {document: report, section: Stockport Context}
  minority-ethnic:
    name: Children under 18 from a black or minority ethnic group
    unit: per cent
    values: {2011: 12.8}
    cite: {document: report, section: Stockport Context}
  primary-pupils:
    name: Pupils in state-funded primary schools
    unit: pupils
    values: {2017/18: 26115}
    cite: {document: report, section: Stockport Context}
  secondary-pupils:
    name: Pupils in state-funded secondary schools
    unit: pupils
    values: {2017/18: 14222}
    cite: {document: report, section: Stockport Context}
  free-school-meals:
    name: Pupils with free school meals
    unit: pupils
    values: {2018: 4716}
    note: from the spring 2018 census
    cite: {document: report, section: Stockport Context}
  special-needs-in-schools:
    name: Children with special needs and disabilities in schools
    unit: children
    values: {2018-09-30: 6559}
    cite: {document: report, section: Stockport Context}
  education-health-and-care-plans:
    name: Children with an education, health and care plan or a statement
    unit: children
    values: {2017/18: 2188}
    cite: {document: report, section: Stockport Context}
  not-in-education-or-work:
    name: Young people aged 16 and 17 who are not in education, employment or training
    unit: people
    values: {2017/18: 178}
    cite: {document: report, section: Stockport Context}
  share-not-in-education-or-work:
    name: Share of young people aged 16 and 17 who are not in education, employment or training
    unit: per cent
    values: {2017/18: 2.9}
    cite: {document: report, section: Stockport Context}
  unauthorised-absence:
    name: Unauthorised absentees from school
    unit: per cent
    values: {2017/18: 1.5}
    cite: {document: report, section: Stockport Context}
  schools:
    name: Schools
    unit: schools
    values: {2017/18: 121}
    cite: {document: report, section: Stockport Context}
  nursery-schools:
    name: Maintained nursery schools
    unit: schools
    values: {2017/18: 5}
    cite: {document: report, section: Stockport Context}
  primary-schools:
    name: Primary schools
    unit: schools
    values: {2017/18: 84}
    cite: {document: report, section: Stockport Context}
  secondary-schools:
    name: Secondary schools
    unit: schools
    values: {2017/18: 14}
    cite: {document: report, section: Stockport Context}
  independent-schools:
    name: Independent schools
    unit: schools
    values: {2017/18: 9}
    cite: {document: report, section: Stockport Context}
  special-schools:
    name: Special schools
    unit: schools
    values: {2017/18: 6}
    cite: {document: report, section: Stockport Context}
  pupil-referral-units:
    name: Pupil referral units
    unit: schools
    values: {2017/18: 3}
    cite: {document: report, section: Stockport Context}
  academies:
    name: Secondary schools that are academies
    unit: schools
    values: {2017/18: 3}
    cite: {document: report, section: Stockport Context}
  massh-contacts:
    name: Contacts received by the MASSH
    unit: contacts
    values: {2017/18: 5908}
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  massh-contacts-change:
    name: Change in contacts since 2015/16
    unit: per cent
    values: {2017/18: -12}
    cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  proceeded-to-social-care:
    name: Contacts that went on to social care
    unit: contacts
    values: {2017/18: 3442}
    gap: number-of-referrals
    cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  proceeded-to-social-care-change:
    name: Change since 2015/16 in contacts that went on to social care
    unit: per cent
    values: {2017/18: 10}
    cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  early-help-assessments:
    name: Early Help Assessments completed
    unit: assessments
    values: {2017/18: 2117}
    note: 14 per cent fewer than the year before
    cite: {document: report, section: Social Care Involvement with Families}
  early-help-assessments-open:
    name: Early Help Assessments open at the end of the year
    unit: assessments
    values: {2016/17: 2816, 2017/18: 2816}
    cite: {document: report, section: Social Care Involvement with Families}
  referrals:
    name: Referrals to children's social care
    unit: referrals
    values: {2017/18: [3442, 3532]}
    gap: number-of-referrals
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Social Care Involvement with Families}
  referrals-to-assessment:
    name: Referrals that went on to a social work assessment
    unit: per cent
    values: {2017/18: 96.8}
    gap: referrals-to-assessment
    cite: {document: report, section: Social Care Involvement with Families}
  social-work-assessments:
    name: Authorised social work assessments
    unit: assessments
    values: {2017/18: 3529}
    gap: referrals-to-assessment
    cite: {document: report, section: Safeguarding Activity overview}
  repeat-referrals:
    name: Repeat referrals
    unit: per cent
    values: {2017/18: 21.6}
    cite: {document: report, section: Social Care Involvement with Families}
  domestic-abuse-referral-rate:
    name: Referrals where domestic abuse is an issue, per 10,000 children
    unit: referrals
    values: {2016/17: 97.8, 2017/18: 110.6}
    cite: {document: report, section: Social Care Involvement with Families}
  section-47-enquiries:
    name: Section 47 enquiries
    unit: enquiries
    values: {2016/17: 570, 2017/18: 1084}
    note: a rise of 90 per cent
    gap: enquiries-to-conference
    cite: {document: report, section: Social Care Involvement with Families}
  section-47-to-conference:
    name: Section 47 enquiries that led to an initial child protection conference
    unit: per cent
    values: {2016/17: 81.2, 2017/18: 84.1}
    gap: enquiries-to-conference
    cite:
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Children subject to a child protection plan}
  initial-child-protection-conferences:
    name: Children subject to an initial child protection conference
    unit: children
    values: {2017/18: 450}
    gap: enquiries-to-conference
    cite: {document: report, section: Safeguarding Activity overview}
  children-in-need:
    name: Children in need
    unit: children
    values: {2017/18: 2008}
    note: 8 per cent more than the year before
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Children in Need}
  children-in-need-rate:
    name: Children in need per 1,000 children
    unit: children
    values: {2017/18: 30.0}
    cite: {document: report, section: Children in Need}
  children-in-need-rate-national:
    name: Children in need per 1,000 children in England
    unit: children
    values: {2017/18: 33.0}
    cite: {document: report, section: Children in Need}
  children-in-need-rate-neighbours:
    name: Children in need per 1,000 children among statistical neighbours
    unit: children
    values: {2017/18: 32.1}
    cite: {document: report, section: Children in Need}
  child-protection-plans:
    name: Children subject to a child protection plan
    unit: children
    values: {2017-03-31: 239, 2018-03-31: 332}
    gap: plans-by-category
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Children subject to a child protection plan}
  plans-emotional-abuse:
    name: Plans for emotional abuse
    unit: children
    values: {2017-03-31: 121, 2018-03-31: 177}
    gap: plans-by-category
    cite: {document: report, section: Children subject to a child protection plan}
  plans-neglect:
    name: Plans for neglect
    unit: children
    values: {2017-03-31: 106, 2018-03-31: 140}
    gap: plans-by-category
    cite: {document: report, section: Children subject to a child protection plan}
  plans-physical-abuse:
    name: Plans for physical abuse
    unit: children
    values: {2017-03-31: 7, 2018-03-31: 13}
    gap: plans-by-category
    cite: {document: report, section: Children subject to a child protection plan}
  plans-sexual-abuse:
    name: Plans for sexual abuse
    unit: children
    values: {2017-03-31: 5, 2018-03-31: 1}
    gap: plans-by-category
    cite: {document: report, section: Children subject to a child protection plan}
  growth-of-plans:
    name: Increase in the number of plans during the year
    unit: per cent
    values: {2017/18: [40, 38]}
    gap: growth-of-plans
    note: the second mention says almost 38
    cite: {document: report, section: Children subject to a child protection plan}
  share-of-emotional-abuse:
    name: Proportion of plans for emotional abuse
    unit: share
    values: {2018-03-31: 0.53}
    gap: shares-of-plans
    cite: {document: report, section: Safeguarding Activity overview}
  share-of-neglect:
    name: Proportion of plans for neglect
    unit: share
    values: {2018-03-31: 0.43}
    gap: shares-of-plans
    cite: {document: report, section: Safeguarding Activity overview}
  share-of-physical-abuse:
    name: Proportion of plans for physical abuse
    unit: share
    values: {2018-03-31: 0.04}
    gap: shares-of-plans
    cite: {document: report, section: Safeguarding Activity overview}
  share-of-sexual-abuse:
    name: Proportion of plans for sexual abuse
    unit: share
    values: {2018-03-31: 0.01}
    gap: shares-of-plans
    cite: {document: report, section: Safeguarding Activity overview}
  children-in-care:
    name: Children in care
    unit: children
    values: {2014/15: 291, 2015/16: 295, 2016/17: 331, 2017/18: 363}
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Looked After Children}
  placed-in-stockport:
    name: Stockport's looked-after children placed in the borough
    unit: children
    values: {2014/15: 208, 2015/16: 204, 2016/17: 225, 2017/18: 246}
    cite: {document: report, section: Looked After Children}
  placed-outside-stockport:
    name: Stockport's looked-after children placed outside the borough
    unit: children
    values: {2014/15: 83, 2015/16: 91, 2016/17: 106, 2017/18: 117}
    cite: {document: report, section: Looked After Children}
  looked-after-by-other-authorities:
    name: Looked-after children placed in the area by other local authorities
    unit: children
    values: {2014/15: 267, 2015/16: 318, 2016/17: 388, 2017/18: [445, 455, 457]}
    gap: children-of-other-authorities
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Looked After Children}
  growth-of-other-authorities-children:
    name: Three-year increase in looked-after children placed in the area by other local authorities
    unit: per cent
    values: {2017/18: 171}
    gap: growth-of-children-of-other-authorities
    cite: {document: report, section: Looked After Children}
  staying-put:
    name: Young people in staying put arrangements
    unit: people
    values: {2017/18: 34}
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  unaccompanied-asylum-seeking-children:
    name: Unaccompanied asylum-seeking children
    unit: children
    values: {2017/18: 3}
    cite: {document: report, section: Safeguarding Activity overview}
  privately-fostered-children:
    name: Children who live in a private fostering arrangement
    unit: children
    values: {2017/18: 10}
    cite: {document: report, section: Safeguarding Activity overview}
  private-fostering-notifications:
    name: Young people formally notified as privately fostered
    unit: people
    values: {2017/18: 8}
    cite: {document: report, section: Private Fostering}
  cse-incidents:
    name: Incidents with potential links to child sexual exploitation
    unit: incidents
    values: {2015/16: 1195, 2016/17: 984, 2017/18: 889}
    cite: {document: report, section: Child Sexual Exploitation}
  cse-high-risk:
    name: Children and young people at high risk of child sexual exploitation
    unit: people
    values: {2015/16: 45, 2016/17: 41, 2017/18: 39}
    cite: {document: report, section: Child Sexual Exploitation}
  missing-from-home:
    name: Missing from home
    unit: episodes
    values: {2015/16: 180, 2016/17: 329, 2017/18: 311}
    gap: trend-of-missing
    cite: {document: report, section: Children going missing}
  missing-from-care:
    name: Missing from care
    unit: episodes
    values: {2015/16: 112, 2016/17: 165, 2017/18: 164}
    gap: trend-of-missing
    cite: {document: report, section: Children going missing}
  children-behind-many-episodes:
    name: Children who account for 42 per cent of the missing episodes
    unit: children
    values: {2017/18: 18}
    cite: {document: report, section: Children going missing}
  repeat-missing-change:
    name: Last quarter's change in the number of repeat missing episodes
    unit: per cent
    values: {2017/18: -15}
    cite: {document: report, section: Children going missing}
  missing-from-education:
    name: Children missing from education
    unit: children
    values: {2016-03-31: 5, 2017-03-31: 8, 2018-03-31: 3}
    cite: {document: report, section: Children Missing from Education}
  electively-home-educated:
    name: Electively home-educated children
    unit: children
    values: {2010/11: 50, 2017/18: 167}
    cite: {document: report, section: Electively Home Educated Children}
  back-from-home-education:
    name: Home-educated children supported back into education
    unit: children
    values: {2017/18: 42}
    cite: {document: report, section: Electively Home Educated Children}
  new-home-education:
    name: New home education arrangements
    unit: arrangements
    values: {2017/18: 59}
    cite: {document: report, section: Electively Home Educated Children}
  domestic-incidents-child-near:
    name: Domestic incidents where someone under 18 is present, is nearby or lives at the address
    unit: incidents
    values: {2015/16: 1920, 2016/17: 1793, 2017/18: 1867}
    cite: {document: report, section: Children exposed to Domestic abuse}
  domestic-incidents-child-involved:
    name: Domestic incidents where someone under 16 is directly involved
    unit: incidents
    values: {2015/16: 236, 2016/17: 201, 2017/18: 225}
    cite: {document: report, section: Children exposed to Domestic abuse}
  marac-cases-with-children:
    name: MARAC cases that involve children
    unit: cases
    values: {2015/16: 254, 2016/17: 259, 2017/18: 317}
    cite: {document: report, section: Children exposed to Domestic abuse}
  domestic-abuse-referrals-to-massh:
    name: Children referred to the MASSH because of domestic abuse
    unit: children
    values: {2015/16: 295, 2016/17: 331, 2017/18: 363}
    gap: domestic-abuse-row
    cite: {document: report, section: Children exposed to Domestic abuse}
  disabled-children:
    name: Children recorded as having a disability
    unit: children
    values: {2016/17: 3874, 2017/18: 3109}
    cite: {document: report, section: Safeguarding children with a disability}
  disabled-children-with-a-plan:
    name: Children with a disability who have a child protection plan
    unit: children
    values: {2016/17: 17, 2017/18: 14}
    cite: {document: report, section: Safeguarding children with a disability}
  child-deaths:
    name: Deaths of children in Stockport
    unit: deaths
    values: {2017/18: 20}
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-closed:
    name: Child death cases that the panel closed in the year
    unit: deaths
    values: {2017/18: 24}
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-expected:
    name: Closed cases where the death was expected
    unit: deaths
    values: {2017/18: 18}
    note: 75 per cent
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-unexpected:
    name: Closed cases where the death was unexpected
    unit: deaths
    values: {2017/18: 6}
    note: 25 per cent
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-modifiable:
    name: Deaths with modifiable factors
    unit: deaths
    values: {2017/18: 12}
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-under-one-month:
    name: Children under one month old, out of the twelve deaths with modifiable factors
    unit: deaths
    values: {2017/18: 9}
    note: seven of them were premature or very premature
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-smoking:
    name: Deaths with smoking in pregnancy as a modifiable factor
    unit: deaths
    values: {2017/18: 1}
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-body-mass:
    name: Deaths with the mother's body mass as a modifiable factor
    unit: deaths
    values: {2017/18: 4}
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-deprived-areas:
    name: Cases from the most deprived areas
    unit: per cent
    values: {2017/18: 14}
    note: 9 per cent of the population lives in these areas
    cite: {document: report, section: Child Death Overview Panel}
  panel-population:
    name: Minimum population that a child death overview panel should cover
    unit: people
    values: {2017/18: 500000}
    cite: {document: report, section: Child Death Overview Panel}
  lado-consultations:
    name: Consultations with the designated officer
    unit: consultations
    values: {2016/17: 95, 2017/18: 216}
    gap: designated-officer-totals
    cite:
      - {document: report, section: Local Authority Designated Officer}
      - {document: report, section: Safeguarding Activity overview}
  lado-without-meeting:
    name: Allegations that did not need a formal meeting
    unit: allegations
    values: {2016/17: 155, 2017/18: 242}
    gap: designated-officer-totals
    cite: {document: report, section: Local Authority Designated Officer}
  lado-formal-meetings:
    name: Formal meetings about allegations
    unit: meetings
    values: {2016/17: 43, 2017/18: 73}
    gap: designated-officer-totals
    cite: {document: report, section: Local Authority Designated Officer}
  lado-total:
    name: Published total for the designated officer's work
    unit: cases
    values: {2016/17: 293, 2017/18: 315}
    gap: designated-officer-totals
    cite: {document: report, section: Local Authority Designated Officer}
  allegation-courses:
    name: Courses on managing allegations
    unit: courses
    values: {2017/18: 2}
    cite: {document: report, section: Local Authority Designated Officer}
  serious-case-reviews:
    name: Serious case reviews commissioned
    unit: reviews
    values: {2017/18: 2}
    cite: {document: report, section: Introduction from the Chair}
  e-learning-satisfaction:
    name: Minimum satisfaction rating for each online course
    unit: per cent
    values: {2017/18: 98}
    cite: {document: report, section: Training Sub Group}
  learning-remembered:
    name: Delegates who still remember their learning (more than this figure)
    unit: per cent
    values: {2017/18: 80}
    note: as a share of those who replied two months later
    cite: {document: report, section: Training Sub Group}
  complex-safeguarding-meetings:
    name: Meetings of the complex safeguarding subgroup
    unit: meetings
    values: {2017/18: 3}
    cite: {document: report, section: Complex Safeguarding Sub Group}
  followers:
    name: The Board's followers on Twitter (approximate)
    unit: followers
    values: {2017/18: 535}
    cite: {document: report, section: Communication Sub Group}
  police-officers-trained:
    name: New officers and staff trained (more than this figure)
    unit: people
    values: {2017/18: 20}
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  detectives-trained:
    name: Detectives trained in female genital mutilation and honour-based violence
    unit: people
    values: {2017/18: 28}
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  care-home-operation-trained:
    name: Staff and professionals trained in Operation Maddison
    unit: people
    values: {2017/18: 37}
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  cse-awareness:
    name: People at a day of action on child sexual exploitation
    unit: people
    values: {2017/18: 49}
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  masterclass-phoenix:
    name: Masterclass on the Phoenix Project
    unit: places
    values: {2017-06-21: 155}
    note: held in three sessions, with 71 attendees
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  masterclass-fractures:
    name: Masterclass on fractures and bruising
    unit: places
    values: {2017-09-21: 110}
    note: held in three sessions, with 94 attendees
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  masterclass-domestic-abuse:
    name: Masterclass on domestic violence and abuse
    unit: places
    values: {2017-11-22: 195}
    note: held in three sessions, with 161 attendees
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  masterclass-drugs-and-alcohol:
    name: Masterclass on drugs and alcohol
    unit: places
    values: {2018-06-26: 187}
    note: held in three sessions, with 151 attendees
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  gp-leads-briefed:
    name: Attendances at the four briefings for safeguarding leads
    unit: attendances
    values: {2017/18: 83}
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  homes-staff-trained:
    name: People from Stockport Homes who attended training
    unit: people
    values: {2017/18: 235}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-champions:
    name: Safeguarding champions at Stockport Homes (more than this figure)
    unit: people
    values: {2017/18: 50}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  deprivation:
    name: Most and least deprived share of areas in England, each of which includes small areas of Stockport
    unit: per cent
    values: {2017/18: 2}
    cite: {document: report, section: Stockport Context}
  participation-team:
    name: Members of the participation team
    unit: people
    values: {2017/18: 2}
    cite: {document: report, section: The Voice of Children and Young People}
  homes-safeguarding-adults-1:
    name: "Stockport Homes attendees: Safeguarding Adults Level 1"
    unit: people
    values: {2017/18: 33}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-safeguarding-children-1:
    name: "Stockport Homes attendees: Safeguarding Children Level 1"
    unit: people
    values: {2017/18: 33}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-safeguarding-adults-2:
    name: "Stockport Homes attendees: Safeguarding Adults Level 2"
    unit: people
    values: {2017/18: 48}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-safeguarding-children-2:
    name: "Stockport Homes attendees: Safeguarding Children Level 2"
    unit: people
    values: {2017/18: 41}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-safeguarding-adults-basic:
    name: "Stockport Homes attendees: Safeguarding Adults Basic (online)"
    unit: people
    values: {2017/18: 25}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-safeguarding-adults-alerter:
    name: "Stockport Homes attendees: Safeguarding Adults Alerter"
    unit: people
    values: {2017/18: 1}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-train-the-trainer:
    name: "Stockport Homes attendees: Train the Trainer"
    unit: people
    values: {2017/18: 8}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-digital-inclusion-briefing:
    name: "Stockport Homes attendees: digital inclusion briefing"
    unit: people
    values: {2017/18: 3}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-tool-box-talk:
    name: "Stockport Homes attendees: toolbox talk"
    unit: people
    values: {2017/18: 43}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  income-cafcass:
    name: Received from CAFCASS
    unit: pounds
    values: {2017/18: 550}
    cite: {document: report, section: Appendix C}
  income-stockport-nhs-foundation-trust:
    name: Received from Stockport NHS Foundation Trust
    unit: pounds
    values: {2017/18: 4000}
    cite: {document: report, section: Appendix C}
  income-police:
    name: Received from Greater Manchester Police
    unit: pounds
    values: {2017/18: 13800}
    cite: {document: report, section: Appendix C}
  income-probation:
    name: Received from probation
    unit: pounds
    values: {2017/18: 2664}
    cite: {document: report, section: Appendix C}
  income-ccg:
    name: Received from the NHS clinical commissioning group
    unit: pounds
    values: {2017/18: 32000}
    cite: {document: report, section: Appendix C}
  income-partners:
    name: Subtotal received from partners
    unit: pounds
    values: {2017/18: 53014}
    cite: {document: report, section: Appendix C}
  income-training:
    name: Income from training
    unit: pounds
    values: {2017/18: 4160}
    cite: {document: report, section: Appendix C}
  income-local-authority:
    name: Local authority contribution
    unit: pounds
    values: {2017/18: 95235}
    cite: {document: report, section: Appendix C}
  income-reserves:
    name: From the local authority's reserves for reviews
    unit: pounds
    values: {2017/18: 14380}
    cite: {document: report, section: Appendix C}
  income-authority-and-training:
    name: Subtotal from training, the local authority and its reserves
    unit: pounds
    values: {2017/18: 113775}
    cite: {document: report, section: Appendix C}
  income-total:
    name: Income
    unit: pounds
    values: {2017/18: 166789}
    cite: {document: report, section: Appendix C}
  spent-staffing:
    name: Spent on staffing
    unit: pounds
    values: {2017/18: 92330}
    cite: {document: report, section: Appendix C}
  spent-chair:
    name: Spent on the independent chair
    unit: pounds
    values: {2017/18: 12313}
    cite: {document: report, section: Appendix C}
  spent-staffing-and-chair:
    name: Subtotal spent on staffing and the independent chair
    unit: pounds
    values: {2017/18: 104643}
    cite: {document: report, section: Appendix C}
  spent-reviews:
    name: Spent on serious case reviews and learning reviews
    unit: pounds
    values: {2017/18: 31306}
    cite: {document: report, section: Appendix C}
  spent-sundries:
    name: Spent on sundries
    unit: pounds
    values: {2017/18: 12868}
    cite: {document: report, section: Appendix C}
  spent-venues:
    name: Spent on venues and refreshments
    unit: pounds
    values: {2017/18: 5472}
    cite: {document: report, section: Appendix C}
  spent-cdop:
    name: Spent on the Child Death Overview Panel
    unit: pounds
    values: {2017/18: 12500}
    cite: {document: report, section: Appendix C}
  spent-other:
    name: Subtotal spent on reviews, sundries, venues and the Child Death Overview Panel
    unit: pounds
    values: {2017/18: 62146}
    cite: {document: report, section: Appendix C}
  spent-total:
    name: Expenditure
    unit: pounds
    values: {2017/18: 166789}
    cite: {document: report, section: Appendix C}

actors:
  # Before the safeguarding partners: the board has board partners, so that nobody here is one of the three.
  local-authority:
    name: the local authority
    cite: {document: report, section: Functions of the SSCB}
  partnership:
    name: the Stockport Safeguarding Children Board
    also: [board, local-safeguarding-children-board, lscb]
    cite: {document: report, section: Functions of the SSCB}
  independent-chair:
    name: the independent chair of the board
    note: also chairs the adults' board
    cite:
      - {document: report, section: Membership}
      - {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
  learning-and-improvement:
    name: the learning and improvement panel
    also: [learning-and-improvement-panel, learning-and-improvement-committee]
    note: >-
      The report describes a small permanent panel. It considers cases referred for a serious case review or a smaller
      multi-agency learning review. It also considers serious incidents and deaths that were notified to Ofsted. Not
      every case leads to a serious case review.
    cite: {document: report, section: Learning and Improvement Committee}
  quality-assurance:
    name: the Quality Assurance sub-group
    also: [quality-assurance-sub-group]
    note: the report says that it oversees audits and serious case review action plans
    cite: {document: report, section: Quality Assurance Sub Group}
  implementation:
    name: the Implementation sub-group
    also: [implementation-sub-group]
    cite: {document: report, section: Implementation Sub Group}
  sub-group-chairs:
    name: the meeting of the sub-group chairs
    cite: {document: report, section: Implementation Sub Group}
  complex-safeguarding:
    name: the joint sub-group on complex safeguarding
    also: [complex-safeguarding-sub-group]
    cite: {document: report, section: Complex Safeguarding Sub Group}
  early-help-and-prevention:
    name: the joint Early Help and Prevention sub-group
    cite: {document: report, section: Transitions}
  training-and-development:
    name: the joint training sub-group
    also: [training-sub-group]
    cite: {document: report, section: Training Sub Group}
  communication:
    name: the joint communication and engagement sub-group
    also: [communication-sub-group]
    cite: {document: report, section: Communication Sub Group}
  policy-and-practice:
    name: the Policy and Practice sub-group
    also: [policy-and-practice-sub-group]
    cite: {document: report, section: Policy and Practice Sub Group}
  private-fostering:
    name: the Private Fostering Working Group
    also: [private-fostering-working-group]
    cite: {document: report, section: Private Fostering}
  providers-forum:
    name: the Providers Forum
    also: [residential-homes-forum]
    cite: {document: report, section: Providers Forum}
  cdop:
    name: the Child Death Overview Panel
    also: [child-death-overview-panel]
    cite: {document: report, section: Child Death Overview Panel}
  domestic-abuse-steering-group:
    name: the Domestic Abuse Steering Group
    cite: {document: report, section: Children exposed to Domestic abuse}
  children-missing-education:
    name: the task and finish group on children missing education
    cite: {document: report, section: Children Missing from Education}
  lead-member:
    name: the Lead Member for Children
    cite: {document: report, section: Membership}
  director-of-childrens-services:
    name: the Director of Children's Services
    cite: {document: report, section: Membership}
  head-of-safeguarding-and-learning:
    name: the Head of Service for Safeguarding and Learning
    cite:
      - {document: report, section: Stockport Safeguarding Children Board}
      - {document: report, section: Implementation Sub Group}
  business-manager:
    name: the Business Manager
    cite:
      - {document: report, section: Stockport Safeguarding Children Board}
      - {document: report, section: Training Sub Group}
      - {document: report, section: Training - Learning and Development}
  people-and-development-manager:
    name: the manager of People and Organisational Development
    cite: {document: report, section: Training Sub Group}
  board-partners:
    name: the agencies of the board together
    cite:
      - {document: report, section: Membership}
      - {document: report, section: Serious Case Review improvement plan}
      - {document: report, section: Quality Assurance Sub Group}
  health:
    name: the NHS clinical commissioning group
    also: [ccg, clinical-commissioning-group]
    cite: {document: report, section: Appendix C}
  police:
    name: Greater Manchester Police
    cite: {document: report, section: Children exposed to Domestic abuse}
  youth-offending-team:
    name: the Youth Offending Service
    also: [youth-offending-service, youth-justice-service]
    cite: {document: report, section: Complex Safeguarding Sub Group}
  safeguarding-adults-board:
    name: the Safeguarding Adult Board
    cite: {document: report, section: Membership}
  childrens-trust:
    name: the Children's Trust
    cite: {document: report, section: Membership}
  health-and-wellbeing-board:
    name: the Health and Wellbeing Board
    cite: {document: report, section: Membership}
  safer-stockport-partnership:
    name: the Safer Stockport Partnership
    cite:
      - {document: report, section: Membership}
      - {document: report, section: Children exposed to Domestic abuse}
  scrutiny-group:
    name: the council's Children and Young People Scrutiny group
    cite: {document: report, section: Membership}
  ofsted:
    name: Ofsted
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  police-and-crime-commissioner:
    name: the Police and Crime Commissioner
    cite: {document: report, section: The Role of Stockport Safeguarding Children Board's Annual Report}
  chief-executive:
    name: the Chief Executive of the council
    cite:
      - {document: report, section: Membership}
      - {document: report, section: The Role of Stockport Safeguarding Children Board's Annual Report}
  leader-of-the-council:
    name: the Leader of the council
    cite:
      - {document: report, section: Membership}
      - {document: report, section: The Role of Stockport Safeguarding Children Board's Annual Report}
  independent-reviewing-officer:
    name: an independent reviewing officer
    also: [iro]
    cite: {document: report, section: Looked After Children}
  designated-officer:
    name: the Local Authority Designated Officer
    also: [lado]
    note: the report says that the officer oversees an investigation but does not carry it out
    cite: {document: report, section: Local Authority Designated Officer}

facts:
  holds-a-strategic-role:
    ask: Does the person have a strategic safeguarding role in their organisation?
    cite: {document: report, section: Membership}
  speaks-with-authority:
    ask: Does the person speak for the organisation with authority?
    cite: {document: report, section: Membership}
  commits-on-policy-and-practice:
    ask: Can the person commit the organisation on policy and practice?
    cite: {document: report, section: Membership}
  holds-to-account:
    ask: Can the person hold the organisation to account?
    cite: {document: report, section: Membership}
  # Complex safeguarding and special circumstances, as the report names them. No level rests on them: the
  # report prints no levels of need.
  honour-based-abuse:
    ask: Is there honour-based violence, or a risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  forced-marriage:
    ask: Is there a forced or sham marriage, or a risk of one?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  child-sexual-exploitation:
    ask: Is the child being sexually exploited, or at risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  high-risk-of-sexual-exploitation:
    ask: Is the child at high risk of sexual exploitation?
    group: complex-safeguarding
    cite: {document: report, section: Child Sexual Exploitation}
  serious-organised-crime:
    ask: Is the child being drawn into serious organised crime, or at risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  criminal-exploitation:
    ask: Is the child being criminally exploited, or at risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  county-lines:
    ask: Is there a risk from county lines?
    group: complex-safeguarding
    cite: {document: report, section: Communication Sub Group}
  modern-slavery:
    ask: Is there modern slavery, or a risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  trafficked:
    ask: Has the child been trafficked, or are they at risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  female-genital-mutilation:
    ask: Has female genital mutilation taken place, or is there a risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  radicalisation:
    ask: Is the child being radicalised or drawn into violent extremism, or at risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Children at risk of violent extremism}
  online-grooming:
    ask: Is the child being groomed or abused online?
    group: complex-safeguarding
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  missing-from-home:
    ask: Does the child go missing from home?
    group: complex-safeguarding
    cite:
      - {document: report, section: Children going missing}
      - {document: report, section: Child Sexual Exploitation}
  missing-from-care:
    ask: Does the child go missing from care?
    group: complex-safeguarding
    cite:
      - {document: report, section: Children going missing}
      - {document: report, section: Child Sexual Exploitation}
  goes-missing-repeatedly:
    ask: Does the child go missing repeatedly?
    group: complex-safeguarding
    cite:
      - {document: report, section: Children going missing}
      - {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  missing-from-education:
    ask: Is the child missing from education (of school age, not on a school roll and not home educated)?
    group: complex-safeguarding
    cite:
      - {document: report, section: Children Missing from Education}
      - {document: report, section: Child Sexual Exploitation}
  missing-out-on-education:
    ask: Is the child getting less than full-time education?
    group: special-circumstances
    cite: {document: report, section: Children Missing from Education}
  electively-home-educated:
    ask: Have the parents chosen to educate the child at home?
    group: special-circumstances
    cite: {document: report, section: Electively Home Educated Children}
  privately-fostered:
    ask: Does the child live in a private fostering arrangement?
    group: special-circumstances
    cite: {document: report, section: Private Fostering}
  looked-after-by-another-authority:
    ask: Has another local authority placed the child in Stockport as a looked-after child?
    group: special-circumstances
    cite: {document: report, section: Looked After Children}
  care-leaver:
    ask: Is the young person leaving care, or have they left care?
    group: special-circumstances
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  unaccompanied-asylum-seeker:
    ask: Is the child seeking asylum without a parent or carer?
    group: special-circumstances
    cite: {document: report, section: Safeguarding Activity overview}
  disabled:
    ask: Is the child disabled?
    group: special-circumstances
    cite: {document: report, section: Safeguarding children with a disability}
  young-carer:
    ask: Is the child a young carer?
    group: special-circumstances
    cite:
      - {document: report, section: Appendix B, paragraph: Greater Manchester Police}
      - {document: report, section: Stockport Context}
  transition-to-adult-services:
    ask: Is the young person about to move to adult services?
    group: special-circumstances
    cite: {document: report, section: Transitions}
  mental-health-in-the-justice-system:
    ask: Does the child have mental health issues, and are they in the criminal justice system?
    group: special-circumstances
    cite: {document: report, section: Children with Mental Health and Emotional Wellbeing Issues in the Criminal Justice System}
  exposed-to-domestic-abuse:
    ask: Is there domestic abuse in the child's life?
    group: family-environment
    cite: {document: report, section: Children exposed to Domestic abuse}
  hurt-in-domestic-abuse:
    ask: Is the child being hurt by the perpetrator of domestic abuse?
    group: family-environment
    cite: {document: report, section: Children exposed to Domestic abuse}
  abusive-relationship-of-own:
    ask: Is the young person in an abusive relationship?
    group: family-environment
    cite: {document: report, section: Children exposed to Domestic abuse}
  neglect:
    ask: Is the child being neglected?
    group: family-environment
    cite:
      - {document: report, section: Children subject to a child protection plan}
      - {document: report, section: Neglect}
  self-neglect-in-the-household:
    ask: Is an adult in the household neglecting themselves?
    group: family-environment
    cite: {document: report, section: Neglect}
  substance-misuse-in-the-family:
    ask: Is substance misuse a factor in the family?
    group: family-environment
    cite:
      - {document: report, section: Children exposed to Domestic abuse}
      - {document: report, section: Children subject to a child protection plan}
  mental-health-problems-in-the-family:
    ask: Is mental ill health a factor in the family?
    group: family-environment
    cite: {document: report, section: Children exposed to Domestic abuse}
  was-not-brought:
    ask: Did the child miss an appointment because they were not brought?
    group: family-environment
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}

thresholds:
  # The report prints no levels of need; it says where referrals come in.
  routes:
    professional:
      id: massh
      name: the Multi-Agency Safeguarding and Support Hub (MASSH)
      cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
    public:
      id: massh
      name: the Multi-Agency Safeguarding and Support Hub (MASSH)
      cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}

# The year that the report covers.
calendar:
  year-begins: 1 April

timescales:
  # Duties that come back, as reported.
  board-meeting:
    name: Meeting of the Board
    limit: 2 months
    repeats: {every: 2 months}
    starts: arrangements-in-force
    met-by: partnership-met
    holder: partnership
    note: as described in the annual report
    cite: {document: report, section: Membership}
  development-day:
    name: Development day of the Board
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: development-day-held
    holder: partnership
    note: the report says that there is at least one a year
    cite: {document: report, section: Membership}
  chair-and-leaders-meeting:
    name: "Meeting of the chair with the Chief Executive, the Leader, the Lead Member and the Director of Children's Services"
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: chair-and-leaders-met
    holder: independent-chair
    note: >-
      the report says that new issues are escalated at this meeting, and that the chair is held to account for the
      Board
    cite: {document: report, section: Membership}
  # By the id of the partners' later duty, which does not bind the Board.
  yearly-report:
    name: Annual report of the Board
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: annual-report-published
    holder: partnership
    note: the report covers the year from 1 April to 31 March, and gives no due date
    cite: {document: report, section: The Role of Stockport Safeguarding Children Board's Annual Report}
  child-death-report:
    name: Annual report of the Child Death Overview Panel
    repeats: {every-year: 30 September}
    starts: arrangements-in-force
    met-by: child-death-report-received
    holder: cdop
    also: [cdop-annual-report, cdop-report]
    note: the annual report says that this is presented in September, and not before
    cite: {document: report, section: Child Death Overview Panel}
  complex-safeguarding-report:
    name: Report of the sub-group on complex safeguarding to the boards
    repeats: {times: 2, per: year}
    starts: arrangements-in-force
    met-by: complex-safeguarding-reported
    holder: complex-safeguarding
    note: the annual report says that this should happen
    cite: {document: report, section: Complex Safeguarding Sub Group}
  domestic-abuse-update:
    name: Update of the Domestic Abuse Steering Group
    limit: 6 months
    repeats: {every: 6 months}
    starts: arrangements-in-force
    met-by: domestic-abuse-reported
    holder: domestic-abuse-steering-group
    note: as described in the annual report
    cite: {document: report, section: Domestic violence and abuse}
  private-fostering-meeting:
    name: Meeting of the Private Fostering Working Group
    repeats: {times: 4, per: year}
    starts: arrangements-in-force
    met-by: private-fostering-met
    holder: private-fostering
    note: the report says four times a year, but does not say that this means once in each quarter
    cite: {document: report, section: Private Fostering}
  private-fostering-report:
    name: Annual report on private fostering
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: private-fostering-reported
    holder: private-fostering
    note: the Board's annual report says that the Board oversees this
    cite: {document: report, section: Private Fostering}
  providers-forum-meeting:
    name: Meeting of the Providers Forum
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: providers-forum-met
    holder: providers-forum
    note: as described in the annual report
    cite: {document: report, section: Providers Forum}
  communication-meeting:
    name: Meeting of the communication sub-group
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: communication-met
    holder: communication
    note: as described in the annual report
    cite: {document: report, section: Communication Sub Group}
  section-11-return:
    name: Agencies show that the changes after the section 11 moderation day are in place
    limit: none
    starts: section-11-moderation-held
    met-by: section-11-changes-shown
    holder: board-partners
    note: the report says when agencies are asked back, but sets no timescale from the moderation day
    cite:
      - {document: report, section: Serious Case Review improvement plan}
      - {document: report, section: Section 11 Audits}
  transition-plan:
    name: Plan for the passage to adulthood
    limit: none
    starts: fifteenth-birthday
    met-by: transition-plan-begun
    holder: local-authority
    note: the report says that planning begins at age 15, but gives no timescale
    cite: {document: report, section: Transitions}
  section-11-asked-back:
    name: The agencies are asked back about the section 11 audit
    limit: 2018-12-31
    opens: 2018-12-01
    starts: arrangements-in-force
    met-by: section-11-changes-shown
    holder: board-partners
    note: the report gives December 2018
    cite: {document: report, section: Serious Case Review improvement plan}
  training-evaluation:
    name: Evaluation after a training event
    limit: 2 months
    starts: training-held
    met-by: training-evaluated
    holder: training-and-development
    note: as described in the annual report
    cite: {document: report, section: Training Sub Group}
  yearly-review-in-a-permanent-placement:
    name: Review of a looked-after child in a permanent placement
    repeats: {every: 12 months}
    limit: 12 months
    starts: permanent-placement-made
    met-by: permanence-review-held
    holder: independent-reviewing-officer
    note: >-
      the report says that this applies to some of these children, to reduce intrusion in their lives; it does not
      change the regulations on reviews of looked-after children, which set timescales in months
    cite: {document: report, section: Looked After Children}
  missing-risk-meeting:
    name: Meeting on the risks of children who go missing
    repeats: {times: 1, per: week}
    starts: missing-hub-in-operation
    met-by: missing-risk-meeting-held
    holder: local-authority
    note: >-
      the report says that this meets weekly once the missing from home hub (a local authority and police team) is
      running, and makes action plans for high-risk cases
    cite: {document: report, section: Children going missing}
  tracking-checks:
    name: Checks on a child who moved away and was not found
    limit: at once
    repeats: {every: 6 months}
    starts: child-not-located
    met-by: tracking-checks-run
    falls-away-with: [child-located, school-age-ended]
    holder: local-authority
    note: >-
      the report says twice a year, until the child is found or is over school age. It gives no time for the first
      checks, so libsafeguard suggests that they are run at once
    cite: {document: report, section: Children Missing from Education}
  private-fostering-awareness:
    name: The Board makes private fostering known
    starts: arrangements-in-force
    met-by: private-fostering-made-known
    holder: partnership
    limit: none
    note: the report mentions a monthly message on Twitter, but does not make this a rule for the future
    cite: {document: report, section: Private Fostering}
  police-audits:
    name: Audits of the police, alone and with other agencies
    repeats: {times: 3, per: year}
    starts: arrangements-in-force
    met-by: police-audit-held
    holder: police
    note: the report says three times a year
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  vulnerability-meeting:
    name: Vulnerability Meeting of the police with partners
    repeats: {times: 1, per: month}
    starts: vulnerability-meetings-begun
    met-by: vulnerability-meeting-held
    holder: police
    note: >-
      the report describes a monthly meeting, chaired by a senior police leader, about the people most at risk and the
      quality of the response to domestic abuse
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  threat-meeting:
    name: Daily threat meeting of partners in the MASSH
    repeats: {every: 1 day}
    limit: 1 day
    starts: threat-meetings-begun
    met-by: threat-meeting-held
    holder: police
    note: >-
      the report says that this is planned from March 2019, but does not say whether it is held every day of the week
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  ccg-newsletter:
    name: Newsletter on safeguarding of the clinical commissioning group
    repeats: {times: 1, per: quarter}
    starts: newsletter-begun
    met-by: newsletter-sent
    holder: health
    note: the report says quarterly
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  contribution:
    name: Contribution to the pooled fund
    limit: at once
    direction: before
    starts: contribution-due
    met-by: contribution-received
    falls-away-with: contribution-given-up
    cite: {document: report, section: Finance}

escalation:
  first-screens:
    - id: with-a-reviewing-officer
      fits: issue-resolution
      headline: Use the reviewing officers' Issue Resolution Process.
      steps:
        - {do: Ask the reviewing officer about its stages and timescales. Keep helping the child., who: the agencies that disagree, by: today}
      why: The reviewing officers have their own process for the issues that they raise.
      cite: {document: report, section: Looked After Children}
  ladders:
    issue-resolution:
      name: An issue that an independent reviewing officer raises about a looked-after child
      covers: [reviewing-officer-challenge]
      cite: {document: report, section: Looked After Children}
      by-reference:
        name: the Issue Resolution Process of the independent reviewing officers
        says: >-
          The report says that the process was updated and shared with all staff, and now also recognises good
          practice. Its records were being added to a computer system. The report does not describe its stages or
          timescales.
        cite: {document: report, section: Looked After Children}

reviews:
  checklist:
    # `ofsted-told` is not an act after June 2018, so the step does not apply to a rapid review.
    learning-panel-considered:
      name: The learning and improvement panel considers the case
      do: Consider the case at the learning and improvement panel, which can choose a serious case review, a learning review or neither.
      done: Case considered by the learning and improvement panel
      short: Take the case to the learning panel
      who: the learning and improvement panel
      stage: awareness
      order: 100
      comes-first: unless-urgent
      headline: Take the case to the learning and improvement panel, which considers what review is needed.
      after: [ofsted-told]
      until: [serious-case-review-decided, learning-review-decided, no-review-decided]
      in-summary: true
      cite: {document: report, section: Learning and Improvement Committee}

governance:
  # All as reported: what the Board did in 2017/18, not what it was bound to.
  bodies:
    partnership:
      name: the Stockport Safeguarding Children Board
      kind: board
      chair: independent-chair
      meets: [board-meeting]
      quorum: {gap: quorum}
      members: >-
        the Board's partner agencies, which are listed in an image that libsafeguard does not include (the text names
        the chair and the Lead Member)
      note: >-
        the report says that it has memoranda with the Children's Trust, the Health and Wellbeing Board, the Safer
        Stockport Partnership and the Safeguarding Adult Board
      cite: {document: report, section: Membership}
    learning-and-improvement:
      name: the learning and improvement panel
      kind: panel
      reports-to: partnership
      quorum: {gap: quorum}
      gap: membership
      note: the report says that it takes on the role of the policy and practice subgroup
      cite:
        - {document: report, section: Learning and Improvement Committee}
        - {document: report, section: Policy and Practice Sub Group}
    quality-assurance:
      name: the Quality Assurance sub-group
      kind: group
      reports-to: partnership
      quorum: {gap: quorum}
      gap: membership
      note: the report says that agencies were asked for data but did not supply it
      cite: {document: report, section: Quality Assurance Sub Group}
    implementation:
      name: the Implementation sub-group
      kind: group
      reports-to: partnership
      chair: head-of-safeguarding-and-learning
      quorum: {gap: quorum}
      gap: end-of-the-implementation-group
      note: the report says that it received the subgroups' reports, was poorly attended and was replaced in 2018
      cite: {document: report, section: Implementation Sub Group}
    sub-group-chairs:
      name: the meeting of the sub-group chairs
      kind: group
      succeeds: [implementation]
      reports-to: partnership
      chair: independent-chair
      gap: end-of-the-implementation-group
      note: the report says that it replaced the Implementation subgroup in 2018
      cite: {document: report, section: Implementation Sub Group}
    complex-safeguarding:
      name: the joint sub-group on complex safeguarding
      kind: group
      succeeds: [child-sexual-exploitation, children-at-risk]
      reports-to: partnership
      quorum: {gap: quorum}
      gap: membership
      note: the report says that it was formed during the year by merging two groups, and met three times
      cite:
        - {document: report, section: Complex Safeguarding Sub Group}
        - {document: report, section: Child Sexual Exploitation}
    honour-based-violence:
      name: the task and finish group on honour-based violence and forced marriage
      kind: task-and-finish
      reports-to: complex-safeguarding
      note: the report says that the group hoped to have a draft strategy approved in October 2018
      cite: {document: report, section: Complex Safeguarding Sub Group}
    female-genital-mutilation:
      name: the task and finish group on female genital mutilation
      kind: task-and-finish
      reports-to: complex-safeguarding
      note: the report says that it is in its early stages
      cite: {document: report, section: Complex Safeguarding Sub Group}
    serious-organised-crime:
      name: the task and finish group on serious organised crime and criminal exploitation
      kind: task-and-finish
      reports-to: complex-safeguarding
      note: the report says that the police and the Youth Offending Service are to lead it, with Aspire
      cite: {document: report, section: Complex Safeguarding Sub Group}
    early-help-and-prevention:
      name: the joint Early Help and Prevention sub-group
      kind: group
      reports-to: partnership
      quorum: {gap: quorum}
      gap: membership
      note: the report says that it oversees the work on transitions
      cite: {document: report, section: Transitions}
    training-and-development:
      name: the joint training sub-group
      kind: group
      reports-to: partnership
      chair: people-and-development-manager
      quorum: {gap: quorum}
      gap: membership
      note: as described in the annual report
      cite: {document: report, section: Training Sub Group}
    communication:
      name: the joint communication and engagement sub-group
      kind: group
      from: 2017-04-01
      reports-to: partnership
      meets: [communication-meeting]
      quorum: {gap: quorum}
      gap: membership
      note: the report says that it was introduced in April 2017, so the first of that month is used as the start date
      cite: {document: report, section: Communication Sub Group}
    policy-and-practice:
      name: the Policy and Practice sub-group
      kind: group
      reports-to: partnership
      quorum: {gap: quorum}
      gap: end-of-the-policy-and-practice-group
      note: the report says that meetings were cancelled because they were not quorate, but does not give the quorum
      cite: {document: report, section: Policy and Practice Sub Group}
    private-fostering:
      name: the Private Fostering Working Group
      kind: working-group
      reports-to: partnership
      meets: [private-fostering-meeting]
      quorum: {gap: quorum}
      note: as described in the annual report
      cite: {document: report, section: Private Fostering}
    providers-forum:
      name: the Providers Forum
      kind: forum
      meets: [providers-forum-meeting]
      note: as described in the annual report
      cite: {document: report, section: Providers Forum}
    cdop:
      name: the Child Death Overview Panel of Stockport, Tameside and Trafford
      kind: panel
      reports-to: partnership
      note: as described in the annual report
      cite: {document: report, section: Child Death Overview Panel}
    child-sexual-exploitation:
      name: the strategic group on child sexual exploitation
      kind: group
      gap: start-of-the-complex-safeguarding-group
      note: the report says that it merged into the complex safeguarding subgroup during the year
      cite: {document: report, section: Child Sexual Exploitation}
    children-at-risk:
      name: the sub-group on children at risk
      kind: group
      reports-to: partnership
      gap: start-of-the-complex-safeguarding-group
      note: the report says that it merged into the complex safeguarding subgroup during the year
      cite: {document: report, section: Child Sexual Exploitation}
    domestic-abuse-steering-group:
      name: the Domestic Abuse Steering Group
      kind: group
      chair: police
      reports-to: partnership
      note: >-
        the report says that this new group comes under the Safer Stockport Partnership for strategy, and reports to
        the Board on issues that affect children
      cite:
        - {document: report, section: Children exposed to Domestic abuse}
        - {document: report, section: Domestic violence and abuse}
    children-missing-education:
      name: the task and finish group on children missing education
      kind: task-and-finish
      note: the report says that it produced a dashboard of children who are not in full-time education
      cite: {document: report, section: Children Missing from Education}

  seats:
    # The list of members (Appendix A) is a picture.
    independent-chair:
      name: the independent chair
      body: [partnership, sub-group-chairs]
      class: chair
      note: as described in the annual report
      cite:
        - {document: report, section: Membership}
        - {document: report, section: Implementation Sub Group}
    lead-member:
      name: the Lead Member for Children
      body: partnership
      agency: local-authority
      gap: membership
      note: the report lists the Lead Member as a member, but does not give the type of membership
      cite: {document: report, section: Membership}
    implementation-chair:
      name: the Head of Safeguarding and Learning
      body: implementation
      agency: local-authority
      class: chair
      note: as described in the annual report
      cite: {document: report, section: Implementation Sub Group}
    training-chair:
      name: the manager of People and Organisational Development
      body: training-and-development
      agency: local-authority
      class: chair
      note: as described in the annual report
      cite: {document: report, section: Training Sub Group}
    private-fostering-social-care:
      name: "children's social care"
      body: private-fostering
      agency: local-authority
      gap: classes-of-seats-in-the-groups
      note: as described in the annual report
      cite: {document: report, section: Private Fostering}
    private-fostering-youth-offending:
      name: the Youth Offending Service
      body: private-fostering
      agency: youth-offending-team
      gap: classes-of-seats-in-the-groups
      note: as described in the annual report
      cite: {document: report, section: Private Fostering}
    private-fostering-education:
      name: a representative of education
      body: private-fostering
      gap: classes-of-seats-in-the-groups
      note: as described in the annual report
      cite: {document: report, section: Private Fostering}
    private-fostering-health:
      name: a representative of health
      body: private-fostering
      gap: classes-of-seats-in-the-groups
      note: as described in the annual report
      cite: {document: report, section: Private Fostering}
    private-fostering-early-help:
      name: a representative of early help
      body: private-fostering
      gap: classes-of-seats-in-the-groups
      note: as described in the annual report
      cite: {document: report, section: Private Fostering}
    private-fostering-childrens-rights:
      name: "a representative of children's rights"
      body: private-fostering
      gap: classes-of-seats-in-the-groups
      note: as described in the annual report
      cite: {document: report, section: Private Fostering}
    private-fostering-others:
      name: "somebody of education, health, early help or children's rights"
      body: private-fostering
      standing: one-of-several
      gap: classes-of-seats-in-the-groups
      note: as described in the annual report
      cite: {document: report, section: Private Fostering}
    organised-crime-police:
      name: the police
      body: serious-organised-crime
      agency: police
      gap: classes-of-seats-in-the-groups
      note: the report says that this member leads the group
      cite: {document: report, section: Complex Safeguarding Sub Group}
    organised-crime-youth-offending:
      name: the Youth Offending Service
      body: serious-organised-crime
      agency: youth-offending-team
      gap: classes-of-seats-in-the-groups
      note: the report says that this member leads the group
      cite: {document: report, section: Complex Safeguarding Sub Group}
    organised-crime-leads:
      name: somebody of the police or the Youth Offending Service
      body: serious-organised-crime
      standing: one-of-several
      gap: classes-of-seats-in-the-groups
      note: the report says that this member leads the group
      cite: {document: report, section: Complex Safeguarding Sub Group}

  one-person-two-seats: {gap: one-person-two-seats, cite: {document: report, section: Membership}}

  attendance:
    note: >-
      the report says that partners are expected at every meeting, attendance is monitored and the chair challenges
      absence
    cite:
      - {document: report, section: Membership}
      - {document: report, section: Structure}
    minimums:
      - {id: every-meeting, per-cent: 100, body: partnership, note: the report describes this as an expectation, cite: {document: report, section: Membership}}

  rights:
    - id: panel-considers-cases
      body: learning-and-improvement
      act: consider
      matter: serious-case-review
      note: as reported for 2017/18
      cite: {document: report, section: Learning and Improvement Committee}
    # The role was to pass; the report names no day.
    - id: somebody-develops-policy
      body: [policy-and-practice, learning-and-improvement]
      act: develop
      matter: policy
      until: 2018-03-31
      gap: end-of-the-policy-and-practice-group
      note: as reported for 2017/18
      cite: {document: report, section: Policy and Practice Sub Group}
    - id: learning-takes-on-policy
      body: learning-and-improvement
      act: develop
      matter: policy
      from: 2018-04-01
      reserved: true
      note: it was to take on the role of the Policy and Practice subgroup, as reported for 2017/18
      cite: {document: report, section: Policy and Practice Sub Group}
    - id: quality-assurance-oversees-audit
      body: quality-assurance
      act: oversee
      matter: audit
      note: as reported for 2017/18
      cite: {document: report, section: Quality Assurance Sub Group}
    - id: quality-assurance-oversees-action-plan
      body: quality-assurance
      act: oversee
      matter: action-plan
      note: for serious case reviews, as reported for 2017/18
      cite: {document: report, section: Quality Assurance Sub Group}
    - id: implementation-receives-reports
      body: implementation
      act: receive
      matter: sub-group-report
      note: as reported for 2017/18
      cite: {document: report, section: Implementation Sub Group}
    - id: board-receives-reports
      body: partnership
      act: receive
      matter: sub-group-report
      after: [implementation-receives-reports]
      note: as reported for 2017/18
      cite: {document: report, section: Implementation Sub Group}
    - id: complex-safeguarding-develops-strategy
      body: complex-safeguarding
      act: develop
      matter: complex-safeguarding-strategy
      note: as reported for 2017/18
      cite:
        - {document: report, section: Child Sexual Exploitation}
        - {document: report, section: Complex Safeguarding Sub Group}
    - id: board-endorses-complex-strategy
      body: partnership
      act: endorse
      matter: complex-safeguarding-strategy
      after: [complex-safeguarding-develops-strategy]
      note: as reported for 2017/18
      cite: {document: report, section: Complex safeguarding}
    - id: communication-develops-strategy
      body: communication
      act: develop
      matter: publication-strategy
      note: as reported for 2017/18
      cite: {document: report, section: Communication Sub Group}
    - id: board-agrees-publication-strategy
      body: partnership
      act: agree
      matter: publication-strategy
      after: [communication-develops-strategy]
      note: in September 2017, as reported for 2017/18
      cite: {document: report, section: Communication Sub Group}
    - id: board-oversees-private-fostering-report
      body: partnership
      act: oversee
      matter: private-fostering-report
      note: as reported for 2017/18
      cite: {document: report, section: Private Fostering}
    - id: board-agrees-visits
      body: partnership
      act: agree
      matter: front-line-visits
      note: in February 2018, as reported for 2017/18
      cite: {document: report, section: Section 11 Audits}
    - id: chair-presents-annual-report
      body: independent-chair
      act: present
      matter: annual-report
      note: to the council's Children and Young People Scrutiny group and the Health and Wellbeing Board, as reported for 2017/18
      cite: {document: report, section: Membership}
    - id: chair-challenges-attendance
      body: independent-chair
      act: challenge
      matter: attendance
      note: as reported for 2017/18
      cite:
        - {document: report, section: Membership}
        - {document: report, section: Structure}
    - id: manager-decides-on-charges
      body: business-manager
      act: decide
      matter: charge-for-non-attendance
      reserved: true
      note: while there was no training manager, as reported for 2017/18
      cite: {document: report, section: Training - Learning and Development}
    - id: private-fostering-oversees-its-work
      body: private-fostering
      act: oversee
      matter: private-fostering-work
      note: the audit of case files, the action plan, the policy, publicity and training, as reported for 2017/18
      cite: {document: report, section: Private Fostering}
    - id: designated-officer-oversees-investigation
      body: designated-officer
      act: oversee
      matter: allegation-investigation
      reserved: true
      note: someone else carries out the investigation, as reported for 2017/18
      cite: {document: report, section: Local Authority Designated Officer}
    - id: designated-officer-does-not-investigate
      body: designated-officer
      act: conduct
      matter: allegation-investigation
      forbidden: true
      note: the officer oversees the investigation, as reported for 2017/18
      cite: {document: report, section: Local Authority Designated Officer}
    - id: reviewing-officer-reviews-care-plan
      body: independent-reviewing-officer
      act: review
      matter: care-plan
      note: for every looked-after child and care leaver, as reported for 2017/18
      cite: {document: report, section: Looked After Children}
    - id: authority-assesses-private-fostering
      body: local-authority
      act: assess
      matter: private-fostering-arrangement
      note: it must be notified of an arrangement and assess whether it is suitable, as reported for 2017/18
      cite: {document: report, section: Private Fostering}
    - id: steering-group-reviews-audit-actions
      body: domestic-abuse-steering-group
      act: review
      matter: domestic-abuse-audit-actions
      note: during 2018/19, as reported for 2017/18
      cite: {document: report, section: Domestic violence and abuse}

  checklists:
    representative:
      name: Requirements for a Board member
      note: as described in the annual report
      cite: {document: report, section: Membership}
      tests:
        - id: holds-a-strategic-role
          ask: Does the person have a strategic safeguarding role in their organisation?
          when: holds-a-strategic-role
          cite: {document: report, section: Membership}
        - id: speaks-with-authority
          ask: "Does the person speak for the organisation with authority?"
          when: speaks-with-authority
          cite: {document: report, section: Membership}
        - id: commits-on-policy-and-practice
          ask: "Can the person commit the organisation on policy and practice?"
          when: commits-on-policy-and-practice
          cite: {document: report, section: Membership}
        - id: holds-to-account
          ask: "Can the person hold the organisation to account?"
          when: holds-to-account
          cite: {document: report, section: Membership}

  procedures:
    section-11-audit:
      name: The section 11 audit and moderation day, as described in the annual report
      about: partnership
      cite:
        - {document: report, section: Serious Case Review improvement plan}
        - {document: report, section: Section 11 Audits}
      stages:
        - id: presentation
          name: The agencies present their plans on one day
          do: present the plan
          holder: quality-assurance
          leads-to: [carried-forward]
          note: the report says that this follows the Greater Manchester model
          cite: {document: report, section: Serious Case Review improvement plan}
        - id: carried-forward
          name: Changes are carried forward
          do: show that the changes are in place
          holder: board-partners
          clocks: [section-11-return]
          note: as described in the annual report
          cite: {document: report, section: Serious Case Review improvement plan}
      acts:
        plan-presented:
          name: An agency presents its plan
          repeats: true
          enters: presentation
          note: as described in the annual report
          cite: {document: report, section: Serious Case Review improvement plan}
        section-11-moderation-held:
          name: The panel moderates the plans
          expects: [plan-presented]
          enters: carried-forward
          note: as described in the annual report
          cite:
            - {document: report, section: Serious Case Review improvement plan}
            - {document: report, section: Section 11 Audits}
        change-asked:
          name: A change is asked of an agency
          after: [section-11-moderation-held]
          repeats: true
          note: as described in the annual report
          cite: {document: report, section: Serious Case Review improvement plan}
        section-11-changes-shown:
          name: The agencies show that the changes are in place
          after: [section-11-moderation-held]
          closes: completed
          note: as described in the annual report
          cite: {document: report, section: Serious Case Review improvement plan}
    # The document describes the work below, but gives no forms. The fields, order and urgency are ours.
    training:
      name: A training course
      also: [course, training-course]
      about: partnership
      x-outline: true
      x-from-document: [training-evaluated]
      cite: &training {document: report, section: Training Sub Group}
      stages:
        - id: work
          name: Delivery and evaluation
          holder: training-and-development
          clocks: [training-evaluation]
          cite: *training
      acts:
        training-planned:
          name: The course is planned
          also: [opened]
          enters: work
          cite: *training
        training-held:
          name: The course is held
          to-do: Hold the course, and record who attended.
          stage: [work]
          table: Attendance
          fields:
            places: {name: Places, type: count, in-year: course-places}
            booked: {name: Booked, type: count, in-year: course-booked}
            attended: {name: Attended, type: count, in-year: course-attended}
            absent: {name: Did not attend, type: count, in-year: course-absent}
            charges: {name: Charges for not attending, type: money}
          cite: *training
        agency-attended:
          name: An agency's attendance is recorded
          stage: [work]
          repeats: true
          expects: [training-held]
          table: Attendance by agency
          fields:
            agency: {name: Agency, type: text, in-year: course-agency, required: true}
            attended: {name: Attended, type: count, in-year: course-from-agency, required: true}
          cite: *training
        training-evaluated:
          name: The course is evaluated
          to-do: Ask learners what they remember, and how they have used it.
          stage: [work]
          expects: [training-held]
          closes: completed
          table: Course evaluations
          report-section: training
          counts-children: false
          fields:
            responses: {name: Forms returned, type: count, in-year: sum}
            remembered: {name: Learners who remembered the learning, type: count, in-year: sum}
            satisfaction: {name: "Satisfaction, as a percentage", type: number, least: 0, most: 100}
            impact: {name: Examples of the impact, type: text}
          cite: *training
        training-cancelled:
          name: The course is cancelled
          stage: [work]
          closes: cancelled
          cite: *training
    audit:
      name: A multi-agency audit
      also: [multi-agency-audit]
      about: partnership
      x-outline: true
      x-from-document: []
      cite: &audit {document: report, section: Quality Assurance Sub Group}
      stages:
        - id: work
          name: The audit and its findings
          holder: quality-assurance
          cite: *audit
      acts:
        topic-agreed:
          name: The topic is agreed
          also: [opened]
          enters: work
          cite: *audit
        audit-conducted:
          name: The audit is carried out
          to-do: Carry out the audit.
          stage: [work]
          table: Cases audited
          fields:
            requested: {name: Cases requested, type: count, in-year: audit-requested}
            cases: {name: Cases audited, type: count, in-year: audit-cases}
            good: {name: Good or better, type: count, in-year: audit-good}
          cite: *audit
        findings-reported:
          name: The findings are reported
          to-do: Report the findings, and agree any actions.
          stage: [work]
          expects: [audit-conducted]
          closes: completed
          table: Audit reports
          report-section: audits
          counts-children: false
          fields:
            strengths: {name: What works well, type: text, in-year: list}
            improvements: {name: What needs to improve, type: text, in-year: list}
          cite: *audit
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *audit
    front-line-visit:
      name: A visit to front-line staff
      also: [frontline-visit]
      about: partnership
      x-outline: true
      x-from-document: [visit-made]
      cite: &front-line-visit {document: report, section: Section 11 Audits}
      stages:
        - id: work
          name: The visit and its findings
          holder: board-partners
          cite: *front-line-visit
      acts:
        visit-planned:
          name: The visit is planned
          also: [opened]
          enters: work
          cite: *front-line-visit
        visit-made:
          name: The visit is made
          to-do: Visit the team, and record what you find.
          stage: [work]
          table: Front-line visits
          report-section: audits
          counts-children: false
          fields:
            agency: {name: Agency visited, type: text}
            practitioners: {name: Practitioners seen, type: count, in-year: sum}
            knows-policies: {name: Staff knew the policies, type: yes-or-no, in-year: count}
            knows-learning: {name: Staff knew the learning from reviews, type: yes-or-no, in-year: count}
            strengths: {name: What works well, type: text, in-year: list}
            improvements: {name: What needs to improve, type: text, in-year: list}
          cite: *front-line-visit
        findings-reported:
          name: The findings are reported
          to-do: Report the findings to the partnership.
          stage: [work]
          expects: [visit-made]
          closes: completed
          cite: *front-line-visit
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *front-line-visit
    seven-minute-briefing:
      name: A seven-minute briefing
      also: [briefing]
      about: partnership
      x-outline: true
      x-from-document: []
      cite: &seven-minute-briefing {document: report, section: Communication Sub Group}
      stages:
        - id: work
          name: Writing and sharing
          holder: communication
          cite: *seven-minute-briefing
      acts:
        briefing-requested:
          name: A briefing is needed
          also: [opened]
          enters: work
          cite: *seven-minute-briefing
        briefing-written:
          name: The briefing is written
          to-do: Write the briefing, without anything that could identify a child or family.
          stage: [work]
          table: Briefing
          fields:
            background: {name: Background, type: text}
            why-it-matters: {name: Why it matters, type: text}
            findings: {name: What we found, type: text}
            good-practice: {name: What worked well, type: text}
            learning: {name: What to do differently, type: text, required: true}
            questions: {name: Questions for teams, type: text}
            resources: {name: Where to find out more, type: text}
          cite: *seven-minute-briefing
        briefing-shared:
          name: The briefing is shared
          to-do: Send the briefing to every agency.
          stage: [work]
          expects: [briefing-written]
          closes: completed
          table: Briefings shared
          report-section: recommendations
          counts-children: false
          fields:
            audience: {name: Sent to, type: text}
          cite: *seven-minute-briefing
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *seven-minute-briefing
    allegation:
      name: An allegation against someone who works with children
      also: [allegation-against-staff, lado]
      about: child
      x-outline: true
      x-from-document: [designated-officer-informed, welfare-considered, investigation-ended]
      cite: &allegation {document: report, section: Local Authority Designated Officer}
      stages:
        - id: work
          name: Referral and investigation
          holder: designated-officer
          cite: *allegation
      acts:
        allegation-known:
          name: The allegation becomes known
          also: [opened]
          enters: work
          cite: *allegation
        designated-officer-consulted:
          name: The Safeguarding Unit is consulted before a referral
          stage: [work]
          repeats: true
          table: Consultations about allegations
          report-section: activity
          fields:
            advice: {name: Advice given, type: text}
          cite: *allegation
        designated-officer-informed:
          name: The designated officer is informed
          to-do: Refer the allegation to the local authority designated officer (LADO).
          urgency: today
          by: employer
          stage: [work]
          cite: *allegation
        welfare-considered:
          name: Child protection procedures are considered
          to-do: Consider with children's social care whether a section 47 enquiry is also needed.
          urgency: today
          stage: [work]
          cite: *allegation
        investigation-ended:
          name: The investigation ends
          to-do: Oversee the investigation until it ends. The designated officer does not carry it out.
          stage: [work]
          expects: [designated-officer-informed]
          closes: completed
          table: Allegations
          report-section: activity
          fields:
            handling:
              name: How it was handled
              type: choice
              in-year: count
              choices: {no-meeting: Without a formal meeting, formal-meeting: With a formal meeting}
          cite: *allegation
    child-death-review:
      name: A review by the child death overview panel
      also: [child-death, cdop]
      x-outline: true
      x-from-document: [panel-reviewed]
      cite: &child-death-review {document: report, section: Child Death Overview Panel}
      stages:
        - id: work
          name: Review by the panel
          holder: cdop
          cite: *child-death-review
      acts:
        child-death-known:
          name: The child's death becomes known
          also: [opened]
          enters: work
          cite: *child-death-review
        panel-reviewed:
          name: The panel reviews the death
          to-do: Review the death, and record any factors that could be changed to prevent another.
          stage: [work]
          closes: completed
          table: Child deaths reviewed
          report-section: activity
          fields:
            expected: {name: The death was expected, type: yes-or-no, in-year: count}
            modifiable: {name: Modifiable factors were found, type: yes-or-no, in-year: count}
            factors:
              name: Modifiable factor
              type: choices
              in-year: count
              choices:
                smoking: Smoking
                maternal-bmi: High maternal BMI
                unsafe-sleep: Unsafe sleeping
                substance-use: Alcohol or drug use
                services: Access to or quality of services
                other: Other
            learning: {name: Learning, type: text}
          cite: *child-death-review
    early-help:
      name: An early help assessment and plan
      also: [early-help-assessment, early-help-plan]
      about: child
      x-outline: true
      x-from-document: []
      cite: &early-help {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
      stages:
        - id: work
          name: Assessment, plan and reviews
          holder: local-authority
          cite: *early-help
      acts:
        early-help-offered:
          name: Early help is offered
          also: [opened]
          enters: work
          cite: *early-help
        early-help-assessed:
          name: The assessment is completed
          to-do: With the family's agreement, assess what help they need.
          stage: [work]
          table: Early help assessments
          report-section: activity
          fields:
            lead-practitioner: {name: Lead practitioner, type: text}
            family-agrees:
              name: The family agrees to early help
              type: yes-or-no
              follow-up: {values: ["no"], do: &unmet-needs "Decide whether the child's unmet needs call for a referral to children's social care."}
            child-views: {name: What the child says, type: text}
            strengths: {name: What is going well, type: text}
            needs:
              name: What the family needs help with
              type: text
              required: true
              help: If you think that a child may be harmed, tell children's social care today.
          cite: *early-help
        early-help-planned:
          name: The plan is agreed
          to-do: Agree a plan with the family, and record each action.
          stage: [work]
          expects: [early-help-assessed]
          repeats: true
          table: Plan
          fields:
            goals: {name: What we want to achieve, type: text, required: true}
            review-on: {name: Date of the next review, type: date, due-for: early-help-reviewed}
          cite: *early-help
        early-help-reviewed:
          name: The plan is reviewed
          to-do: Review the plan with the family.
          stage: [work]
          expects: [early-help-planned]
          repeats: true
          table: Reviews
          fields:
            change:
              name: How are things now?
              type: choice
              choices: {better: Better, the-same: The same, worse: Worse}
              help: If things are worse, consider a referral to children's social care.
              follow-up:
                values: [worse]
                urgency: today
                do: Things are worse. Decide with your safeguarding lead whether to refer the child to children's social care.
            progress: {name: Progress, type: text}
            review-on: {name: Date of the next review, type: date, due-for: early-help-reviewed}
          cite: *early-help
        early-help-ended:
          name: Early help ends
          stage: [work]
          closes: completed
          table: Early help ended
          report-section: activity
          fields:
            outcome:
              name: Outcome
              type: choice
              in-year: count
              choices:
                needs-met: Needs met
                stepped-up: Stepped up to children's social care
                declined: The family declined help
                moved: The family moved away
              required: true
              help: If the family declined help or moved, consider whether the child's unmet needs call for a referral.
              closes-as: [stepped-up, declined, moved]
              follow-up: {values: [declined], do: *unmet-needs}
          cite: *early-help
    channel:
      name: A Prevent referral and Channel support
      also: [prevent]
      about: child
      x-outline: true
      x-from-document: []
      cite: &channel {document: report, section: Children at risk of violent extremism}
      stages:
        - id: work
          name: Referral, panel and support
          holder: local-authority
          cite: *channel
      acts:
        radicalisation-suspected:
          name: There is a concern about radicalisation
          also: [opened]
          enters: work
          cite: *channel
        prevent-referral-made:
          name: The Prevent referral is made
          to-do: Make a Prevent referral, and tell children's social care.
          urgency: today
          stage: [work]
          cite: *channel
        channel-panel-held:
          name: The Channel panel considers the case
          to-do: Take the case to the Channel panel, or record that the referral will go no further.
          stage: [work]
          expects: [prevent-referral-made]
          table: Cases at the Channel panel
          report-section: activity
          fields:
            decision: {name: What the panel decided, type: text}
          cite: *channel
        channel-support-agreed:
          name: Support is agreed
          to-do: Ask for consent and agree the support, or close the case if there will be none.
          stage: [work]
          expects: [channel-panel-held]
          repeats: true
          table: Support
          fields:
            support: {name: Support agreed, type: text, required: true}
            review-on: {name: Date of the next review, type: date, due-for: channel-reviewed}
          cite: *channel
        channel-reviewed:
          name: The panel reviews the case
          to-do: Review the risk and the support at the Channel panel.
          stage: [work]
          expects: [channel-support-agreed]
          repeats: true
          table: Reviews
          fields:
            progress: {name: Progress, type: text}
            review-on: {name: Date of the next review, type: date, due-for: channel-reviewed}
          cite: *channel
        channel-closed:
          name: The case is closed
          stage: [work]
          closes: completed
          table: Outcome
          fields:
            outcome:
              name: Outcome
              type: choice
              choices:
                support-completed: Support completed
                not-taken-on: Not taken on
                consent-refused: Consent refused
                passed-to-another-service: Passed to another service
              follow-up: {values: [consent-refused], do: Agree with the police and children's social care how to manage the risk without Channel.}
              required: true
          cite: *channel
    marac:
      name: A multi-agency risk assessment conference (MARAC)
      also: [high-risk-domestic-abuse]
      about: child
      x-outline: true
      x-from-document: []
      cite: &marac {document: report, section: Domestic violence and abuse}
      stages:
        - id: work
          name: Referral, conference and safety plan
          holder: board-partners
          cite: *marac
      acts:
        high-risk-identified:
          name: Domestic abuse is assessed as high risk
          also: [opened]
          enters: work
          cite: *marac
        marac-referral-made:
          name: The MARAC referral is made
          to-do: Without telling the abuser, refer the case to MARAC and tell children's social care about any children.
          urgency: today
          stage: [work]
          cite: *marac
        gp-informed:
          name: The GP is informed
          stage: [work]
          expects: [marac-referral-made]
          cite: *marac
        marac-held:
          name: The conference is held
          to-do: Take the case to the conference, and record each action.
          stage: [work]
          expects: [marac-referral-made]
          table: MARAC cases
          report-section: activity
          fields:
            children: {name: Children in the household, type: count, in-year: sum}
            repeat-case: {name: Repeat case, type: yes-or-no, in-year: count}
            advocate: {name: Supported by an independent advocate (IDVA), type: yes-or-no, in-year: count}
          cite: *marac
        safety-plan-checked:
          name: The safety plan is checked
          to-do: Check that the agreed actions have been taken.
          stage: [work]
          expects: [marac-held]
          closes: completed
          cite: *marac
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *marac
    encompass:
      name: An Operation Encompass notification
      also: [operation-encompass]
      about: child
      x-outline: true
      # The report only plans the scheme, for 2018/19.
      x-from-document: []
      cite: &encompass {document: report, section: Children exposed to Domestic abuse}
      stages:
        - id: work
          name: Notification and support
          holder: [police, school]
          cite: *encompass
      acts:
        incident-attended:
          name: The police attend a domestic abuse incident
          also: [opened]
          enters: work
          cite: *encompass
        school-notified:
          name: The school is notified
          to-do: Tell the school's safeguarding lead, as well as making any referral.
          urgency: today
          stage: [work]
          by: police
          table: Operation Encompass notifications
          report-section: activity
          fields:
            children: {name: Children, type: count, in-year: sum}
          cite: *encompass
        support-offered:
          name: The school offers support
          to-do: Decide what support the child needs at school, and offer it.
          stage: [work]
          expects: [school-notified]
          closes: completed
          table: Support
          fields:
            support: {name: Support offered, type: text}
          cite: *encompass
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *encompass
    complex-safeguarding:
      name: Complex safeguarding risk reviews
      also: [exploitation-review]
      about: child
      x-outline: true
      x-from-document: []
      cite: &complex-safeguarding {document: report, section: Complex Safeguarding Sub Group}
      stages:
        - id: work
          name: Assessment and reviews
          holder: local-authority
          cite: *complex-safeguarding
      acts:
        exploitation-suspected:
          name: There is a concern about exploitation or related harm
          also: [opened]
          enters: work
          cite: *complex-safeguarding
        social-care-informed:
          name: Children's social care is informed
          to-do: Make sure that children's social care knows about the concern.
          urgency: today
          stage: [work]
          cite: *complex-safeguarding
        risk-assessed:
          name: The risk is assessed
          to-do: Assess the risk with the police and other agencies.
          stage: [work]
          expects: [social-care-informed]
          table: Complex safeguarding assessments
          report-section: activity
          fields:
            concerns:
              name: Concern
              type: choices
              in-year: count
              choices:
                sexual-exploitation: Sexual exploitation
                criminal-exploitation: Criminal exploitation
                modern-slavery: Modern slavery
                honour-based-abuse: Honour-based abuse
                forced-marriage: Forced marriage
                female-genital-mutilation: Female genital mutilation
                radicalisation: Radicalisation
                going-missing: Going missing
              follow-up:
                values: [modern-slavery, forced-marriage, female-genital-mutilation, radicalisation]
                urgency: today
                do: >-
                  Check which extra steps this concern needs. Consider the police and a protection order for female genital mutilation or
                  forced marriage, the National Referral Mechanism for modern slavery, and Prevent for radicalisation.
            risk:
              name: Level of risk
              type: choice
              choices: {low: Low, medium: Medium, high: High}
              required: true
              in-year: count
              follow-up: {values: [high], urgency: today, do: The risk is high. Ask children's social care whether it needs a strategy discussion.}
            review-on: {name: Date of the next review, type: date, due-for: risk-reviewed}
          cite: *complex-safeguarding
        risk-reviewed:
          name: The risk is reviewed
          to-do: Review the risk and the plan with the other agencies.
          stage: [work]
          expects: [risk-assessed]
          repeats: true
          table: Reviews
          fields:
            risk:
              name: Level of risk
              type: choice
              choices: {low: Low, medium: Medium, high: High}
              required: true
              follow-up:
                {values: [high], rises: true, urgency: today, do: The risk is high or has risen. Ask children's social care about a strategy discussion.}
            progress: {name: Progress, type: text}
            review-on: {name: Date of the next review, type: date, due-for: risk-reviewed}
          cite: *complex-safeguarding
        reviews-ended:
          name: The reviews end
          stage: [work]
          requires: [reason]
          closes: completed
          cite: *complex-safeguarding
    transition:
      name: Transition to adulthood
      also: [transitions]
      about: child
      x-outline: true
      x-from-document: [transition-plan-begun]
      cite: &transition {document: report, section: Transitions}
      stages:
        - id: work
          name: Planning and handover
          holder: local-authority
          cite: *transition
      acts:
        transition-needed:
          name: A young person needs a transition plan
          also: [opened]
          enters: work
          cite: *transition
        transition-plan-begun:
          name: Planning starts
          to-do: Start a plan with the young person when they are 15.
          stage: [work]
          table: Transition plans
          report-section: activity
          fields:
            goals: {name: What the young person wants, type: text}
            needs: {name: Support needed as an adult, type: text}
            review-on: {name: Date of the next review, type: date, due-for: transition-reviewed}
          cite: *transition
        transition-reviewed:
          name: The plan is reviewed
          to-do: Review the plan with the young person.
          stage: [work]
          expects: [transition-plan-begun]
          repeats: true
          table: Reviews
          fields:
            progress: {name: Progress, type: text}
            review-on: {name: Date of the next review, type: date, due-for: transition-reviewed}
          cite: *transition
        transition-completed:
          name: The transition is completed
          stage: [work]
          closes: completed
          table: Outcome
          fields:
            outcome:
              name: Who supports them now
              type: choice
              choices:
                adult-services: Adult services
                team-around-the-adult: Team around the adult
                no-support-needed: No support needed
                support-declined: Support declined
              follow-up: {values: [support-declined], do: "Decide whether the young person is at risk without support. If so, tell adult social care."}
              required: true
          cite: *transition
    home-education:
      name: Elective home education
      also: [elective-home-education]
      about: child
      x-outline: true
      x-from-document: []
      cite: &home-education {document: report, section: Electively Home Educated Children}
      stages:
        - id: work
          name: Monitoring
          holder: local-authority
          cite: *home-education
      acts:
        home-education-known:
          name: The council learns that a child is educated at home
          also: [opened]
          enters: work
          cite: *home-education
        home-education-recorded:
          name: The arrangement is recorded
          to-do: Record the arrangement, and check whether any agency has concerns about the child.
          stage: [work]
          table: New home education arrangements
          report-section: activity
          fields:
            known-to-social-care:
              name: Known to children's social care
              type: yes-or-no
              follow-up: {values: ["yes"], do: "Tell the child's social worker, or children's social care, that the child is educated at home."}
          cite: *home-education
        home-education-reviewed:
          name: The arrangement is reviewed
          to-do: Ask the family about the child's education and welfare.
          stage: [work]
          expects: [home-education-recorded]
          repeats: true
          table: Reviews
          fields:
            child-seen:
              name: The child was seen
              type: yes-or-no
              follow-up:
                values: ["no"]
                in-a-row: 2
                do: The child was not seen at two reviews in a row. Find out who has seen them, and tell children's social care about any concern.
            findings: {name: Findings, type: text}
            review-on: {name: Date of the next review, type: date, due-for: home-education-reviewed}
          cite: *home-education
        home-education-ended:
          name: Home education ends
          stage: [work]
          closes: completed
          table: Home education ended
          report-section: activity
          fields:
            outcome:
              name: Outcome
              type: choice
              in-year: count
              choices:
                returned-to-school: Returned to school
                over-school-age: Over school age
                moved-away: Moved away
                missing-education: Missing education
              required: true
              help: If the child is now missing education, start a record of that process too.
              closes-as: [missing-education]
              follow-up: {values: [missing-education], do: Start a record for a child missing education.}
          cite: *home-education
    missing-education:
      name: Tracing a child who is missing education
      also: [children-missing-education]
      about: child
      x-outline: true
      x-from-document: [safety-considered, tracking-checks-run]
      cite: &missing-education {document: report, section: Children Missing from Education}
      stages:
        - id: work
          name: Tracking
          holder: local-authority
          clocks: [tracking-checks]
          cite: *missing-education
      acts:
        child-not-located:
          name: The child cannot be traced
          also: [opened]
          enters: work
          cite: *missing-education
        safety-considered:
          name: The child's safety is considered
          to-do: Decide whether there is a safeguarding concern, and tell children's social care if there is.
          urgency: today
          stage: [work]
          cite: *missing-education
        tracking-checks-run:
          name: Tracking checks are run
          to-do: Run the checks to trace the child.
          stage: [work]
          expects: [child-not-located]
          repeats: true
          table: Checks
          fields:
            checks: {name: Checks made, type: text}
            findings: {name: Findings, type: text}
            review-on: {name: Date of the next checks, type: date, due-for: tracking-checks-run}
          cite: *missing-education
        child-located:
          name: The child is found
          stage: [work]
          closes: found
          table: Children traced
          report-section: activity
          fields:
            outcome:
              name: Where
              type: choice
              in-year: count
              choices:
                on-roll: On a school roll
                other-council: On another council's list
                home-educated: Educated at home
          cite: *missing-education
        school-age-ended:
          name: The child is over school age
          stage: [work]
          closes: over-school-age
          cite: *missing-education
    board-agreement:
      name: An agreement between boards
      also: [memorandum-of-understanding, inter-board-protocol]
      about: partnership
      x-outline: true
      x-from-document: []
      cite: &board-agreement {document: report, section: Membership}
      stages:
        - id: work
          name: Drafting and agreement
          holder: partnership
          cite: *board-agreement
      acts:
        agreement-proposed:
          name: A new or revised agreement is proposed
          also: [opened]
          enters: work
          cite: *board-agreement
        agreement-drafted:
          name: The agreement is drafted
          to-do: Set out each board's role, and how the boards report to and challenge each other.
          stage: [work]
          table: Terms
          fields:
            boards: {name: Boards, type: text, required: true, help: Put a semicolon between their names.}
            roles: {name: Roles and lead responsibilities, type: text}
            reporting: {name: Reporting and challenge, type: text}
          cite: *board-agreement
        board-agreed:
          name: A board approves it
          to-do: Ask each board to approve the agreement.
          stage: [work]
          expects: [agreement-drafted]
          repeats: true
          table: Approvals
          fields:
            board: {name: Board, type: text, required: true, once-for-each: {in: boards, do: "Ask {name} to approve the agreement."}}
          cite: *board-agreement
        agreement-signed:
          name: The agreement is signed
          to-do: Sign the agreement once every board has approved it.
          stage: [work]
          expects: [board-agreed]
          closes: completed
          cite: *board-agreement
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *board-agreement
  events:
    figure-reported:
      name: A scorecard figure is reported
      table: Scorecard
      fields:
        measure: {name: Measure, type: text, topic: true, in-year: figure-name, required: true}
        agency: {name: Agency, type: text, in-year: figure-agency}
        quarter: {name: Any date in the quarter, type: date, in-year: figure-date, required: true}
        total:
          name: Number during the quarter
          type: count
          in-year: figure-total
          help: Give only one figure.
        snapshot: {name: Number at the end of the quarter, type: count, in-year: figure-snapshot}
        percentage: {name: Percentage, type: number, in-year: figure-percentage, least: 0, most: 100}
        comment: {name: Comment, type: text}
        yearly-total: {name: Number during the whole year, type: count, in-year: figure-yearly-total}
        rate: {name: "Rate, such as per 10,000 children", type: number, in-year: figure-rate, least: 0}
      cite: {document: report, section: Quality Assurance Sub Group}
    subgroup-reported:
      name: A subgroup reports on its work
      table: Subgroups' reports
      report-section: meetings
      counts-children: false
      fields:
        group: {name: Group, type: text, required: true}
        meetings: {name: Meetings held, type: count}
        on-track: {name: The work plan is on track, type: yes-or-no, in-year: count}
        progress: {name: Progress, type: text, required: true}
        risks: {name: Risks, type: text}
        decisions-needed: {name: Decisions needed, type: text}
      cite: {document: report, section: Implementation Sub Group}
    agency-training-reported:
      name: An agency reports on its own training
      table: Agencies' reports on their own training
      report-section: training
      counts-children: false
      fields:
        agency: {name: Agency, type: text, required: true}
        course: {name: Course, type: text, topic: true}
        attended: {name: Attendances, type: count, in-year: sum}
        impact: {name: Impact, type: text}
      cite: {document: report, section: Appendix B}

  boards:
    safeguarding-children-board:
      name: the Stockport Safeguarding Children Board
      gap: memoranda-not-held
      note: the report says that its memoranda with the other four boards were reviewed
      cite:
        - {document: report, section: Membership}
        - {document: report, section: Evaluation of the Effectiveness of the SSCB}
    childrens-trust: {name: the Children's Trust, gap: memoranda-not-held, note: as described in the annual report, cite: {document: report, section: Membership}}
    health-and-wellbeing-board:
      name: the Health and Wellbeing Board
      gap: memoranda-not-held
      note: the report says that more needed to be done to influence this board's work
      cite:
        - {document: report, section: Membership}
        - {document: report, section: Evaluation of the Effectiveness of the SSCB}
    safer-stockport-partnership:
      name: the Safer Stockport Partnership
      leads-on: [domestic-abuse]
      gap: memoranda-not-held
      note: the report says that it updates the Board on domestic abuse
      cite:
        - {document: report, section: Children exposed to Domestic abuse}
        - {document: report, section: Membership}
    safeguarding-adults-board:
      name: the Safeguarding Adult Board
      gap: memoranda-not-held
      note: the report says that both boards have the same chair
      cite:
        - {document: report, section: Membership}
        - {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}

  scrutiny:
    - id: independent-chair
      level: partnership
      of: the partners
      by: [independent-chair]
      note: as described in the annual report
      cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
    - id: inspection
      level: partnership
      of: the Board
      by: [ofsted]
      note: as described in the annual report
      cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
    - id: scrutiny-group
      level: partnership
      of: the annual report
      by: [scrutiny-group]
      note: as described in the annual report
      cite: {document: report, section: Membership}
    - id: front-line-visits
      level: operational
      of: front-line practice
      by: [board-partners]
      note: as described in the annual report
      cite: {document: report, section: Section 11 Audits}
    - id: multi-agency-audit
      level: operational
      of: practice
      by: [quality-assurance]
      note: the report says that this fell short of the Board's expectations
      cite: {document: report, section: Quality Assurance Sub Group}

  # What the section 11 audit looked for: three.
  expectations:
    culture-of-safeguarding:
      name: A culture of safeguarding children
      set: section-11
      note: as described in the annual report
      cite: {document: report, section: Section 11 Audits}
    safe-organisation: {name: A safe organisation, set: section-11, note: as described in the annual report, cite: {document: report, section: Section 11 Audits}}
    voice:
      name: The voice of the child, staff and the community
      set: section-11
      note: as described in the annual report
      cite: {document: report, section: Section 11 Audits}

  reports:
    annual-report:
      name: Annual report
      by: partnership
      contents: [work-and-effectiveness, achievements-and-challenges]
      recipients: [chief-executive, leader-of-the-council, police-and-crime-commissioner, health-and-wellbeing-board, scrutiny-group, public]
      clocks: [yearly-report]
      note: as described in the annual report
      cite:
        - {document: report, section: The Role of Stockport Safeguarding Children Board's Annual Report}
        - {document: report, section: Membership}
    complex-safeguarding-report:
      name: Report on complex safeguarding
      by: complex-safeguarding
      recipients: [partnership, safeguarding-adults-board]
      clocks: [complex-safeguarding-report]
      note: as described in the annual report
      cite: {document: report, section: Complex Safeguarding Sub Group}
    domestic-abuse-update:
      name: Update on domestic abuse
      by: domestic-abuse-steering-group
      recipients: [partnership]
      clocks: [domestic-abuse-update]
      note: as described in the annual report
      cite: {document: report, section: Domestic violence and abuse}
    private-fostering-report:
      name: Annual report on private fostering
      by: private-fostering
      recipients: [partnership]
      clocks: [private-fostering-report]
      note: as described in the annual report
      cite: {document: report, section: Private Fostering}
    child-death-report:
      name: Annual report of the Child Death Overview Panel
      by: cdop
      recipients: [partnership]
      clocks: [child-death-report]
      note: as described in the annual report
      cite: {document: report, section: Child Death Overview Panel}

  sources-of-assurance:
    data-set:
      name: The data set, which was reduced during the year
      note: as described in the annual report
      cite:
        - {document: report, section: Evaluation of the Effectiveness of the SSCB}
        - {document: report, section: Quality Assurance Sub Group}
    multi-agency-audit: {name: Multi-agency audits, note: as described in the annual report, cite: {document: report, section: Quality Assurance Sub Group}}
    single-agency-audit:
      name: Single-agency audits
      note: as described in the annual report
      cite:
        - {document: report, section: Quality Assurance Sub Group}
        - {document: report, section: Evaluation of the Effectiveness of the SSCB}
    section-11: {name: The section 11 audit, note: as described in the annual report, cite: {document: report, section: Section 11 Audits}}
    front-line-visits: {name: Visits to front-line services, note: as described in the annual report, cite: {document: report, section: Section 11 Audits}}

  submissions:
    data:
      name: Data for the data set
      by: [board-partners]
      gap: when-data-is-due
      note: >-
        the report says that the Quality Assurance group asked for this data, but only the local authority supplied it
      cite: {document: report, section: Quality Assurance Sub Group}
  audits:
    year:
      name: Audits that the Quality Assurance sub-group followed in the year
      by: quality-assurance
      topics: [domestic-abuse, front-door-domestic-abuse, children-on-a-protection-plan]
      note: the report says that the police led one of these audits
      cite:
        - {document: report, section: Quality Assurance Sub Group}
        - {document: report, section: Children subject to a child protection plan}
    section-11:
      name: Audits of agencies under section 11
      by: quality-assurance
      topics: [culture-of-safeguarding, a-safe-organisation, voice-of-the-child-staff-and-community]
      note: the report says that the main agencies presented their plans at a single moderation day
      cite: {document: report, section: Serious Case Review improvement plan}

  sunset:
    - id: plan-for-the-partnership
      what: the three lead partners have to set out the new partnership
      by: 2019-06-30
      gap: when-the-partnership-starts
      note: the report gives June 2019, so the last day of that month is used
      cite:
        - {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
        - {document: report, section: Next steps}
    - id: board-replaced
      what: the functions of the Board stay in place
      by: 2019-09-28
      gap: when-the-partnership-starts
      note: the report says until September 2019, so the day before the statutory deadline is used
      verified: false
      because: the report gives only the month
      cite:
        - {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
        - {document: report, section: Introduction from the Chair}
  responsibilities:
    shared-responsibility:
      name: Share responsibility for the Board's duties
      of: [board-partners]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Membership}
    head-of-service-oversees:
      name: Provide strategic oversight of the Board's work
      of: [head-of-safeguarding-and-learning]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Stockport Safeguarding Children Board}
    business-manager-coordinates:
      name: Coordinate the Board's work
      of: [business-manager]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Stockport Safeguarding Children Board}
    chair-escalates:
      name: Escalate new issues to the council's leaders, and be held to account for the Board
      of: [independent-chair]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Membership}
    learning-panel-considers:
      name: >-
        Consider cases for a serious case review or a lower-level review, and serious incidents and deaths notified to
        Ofsted
      of: [learning-and-improvement]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Learning and Improvement Committee}
    quality-assurance-oversees:
      name: Oversee multi-agency and single-agency audits, and serious case review action plans
      of: [quality-assurance]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Quality Assurance Sub Group}
    complex-safeguarding-oversees:
      name: Oversee the strategy and the work on each area of complex safeguarding
      of: [complex-safeguarding]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Complex Safeguarding Sub Group}
    early-help-oversees-transitions:
      name: Oversee the work on transitions
      of: [early-help-and-prevention]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Transitions}
    communication-promotes-awareness:
      name: Promote awareness of safeguarding in Stockport, and engage with the public
      of: [communication]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Communication Sub Group}
    lessons-passed-on-quickly:
      name: Share key messages and learning from reviews with professionals quickly
      of: [communication]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Communication Sub Group}
    publication-coordinated:
      name: Coordinate agencies' work on publishing a serious case review
      of: [communication]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Communication Sub Group}
    honour-based-violence-pathways:
      name: Set out referral pathways, and how to respond to a concern about honour-based violence
      of: [honour-based-violence]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Complex Safeguarding Sub Group}
    honour-based-violence-specialists:
      name: Make sure that services are culturally sensitive, and that specialists respond first
      of: [honour-based-violence]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Complex Safeguarding Sub Group}
    honour-based-violence-awareness:
      name: Raise awareness in the workforce and communities, and train them
      of: [honour-based-violence]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Complex Safeguarding Sub Group}
    dashboard-watched:
      name: Monitor a dashboard of children who miss out on education, and resolve individual cases
      of: [children-missing-education]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Children Missing from Education}
    moves-out-of-the-borough-tracked:
      name: Track children who move away until they are found on a school roll or on another area's list
      of: [local-authority]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Children Missing from Education}
    concern-raised-with-the-massh:
      name: Inform the MASSH if a child leaves for an unknown destination and this causes concern
      of: [local-authority]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Children Missing from Education}
    missing-education-policy-renewed:
      name: Update the policy on children missing from education whenever there is new guidance
      of: [local-authority]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Children Missing from Education}
    home-education-watched:
      name: Monitor elective home education arrangements closely
      of: [local-authority]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Electively Home Educated Children}
    reviewing-officers-linked-to-teams:
      name: Work with a linked team or locality, and monitor cases between reviews
      of: [independent-reviewing-officer]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Looked After Children}
    report-if-you-cannot-come:
      name: Send a report or update to a team around the child meeting if unable to attend
      of: [practitioner]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Children subject to a child protection plan}
    police-in-strategy-meetings:
      name: Contribute to every strategy discussion
      of: [police]
      set: roles
      note: the report says that missed conferences were raised with the police
      cite: {document: report, section: Children subject to a child protection plan}
    seventeen-in-custody:
      name: Give young people aged 17 in custody the same support as those aged 15 and 16
      of: [police]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
    missing-handed-over:
      name: Pass on details of children missing from home at each shift handover
      of: [police]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
    daily-life-lived:
      name: Consider the daily lives of children who are too young to speak
      of: [police]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
    visits-after-domestic-abuse:
      name: Make daily follow-up visits after each standard-risk or low-risk domestic abuse incident
      of: [police]
      set: roles
      note: as described in the annual report
      cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
    safer-stockport-on-domestic-abuse:
      name: >-
        Take strategic responsibility for domestic abuse work, and report to the Board on issues that affect children
      of: [safer-stockport-partnership]
      set: functions
      note: as described in the annual report
      cite: {document: report, section: Children exposed to Domestic abuse}

funding:
  # Appendix C is a statement for one year, not a rule; its lines are the headings.
  pool:
    says: Partners' contributions pay for the board's work.
    clock: contribution
    cite: {document: report, section: Finance}
  headings:
    partner-contributions: {name: Contributions of partners, kind: income, cite: {document: report, section: Appendix C}}
    cafcass: {name: CAFCASS, kind: income, under: partner-contributions, cite: {document: report, section: Appendix C}}
    stockport-nhs-foundation-trust: {name: Stockport NHS Foundation Trust, kind: income, under: partner-contributions, cite: {document: report, section: Appendix C}}
    gm-police: {name: Greater Manchester Police, kind: income, under: partner-contributions, cite: {document: report, section: Appendix C}}
    probation: {name: Probation, also: [probation-contribution], kind: income, under: partner-contributions, cite: {document: report, section: Appendix C}}
    nhs-ccg: {name: NHS clinical commissioning group, kind: income, under: partner-contributions, cite: {document: report, section: Appendix C}}
    authority-and-training: {name: "Training, the local authority and its reserves", kind: income, cite: {document: report, section: Appendix C}}
    training-income: {name: Income from training, kind: income, under: authority-and-training, cite: {document: report, section: Appendix C}}
    local-authority-contribution: {name: Contribution of the local authority, kind: income, under: authority-and-training, cite: {document: report, section: Appendix C}}
    local-authority-reserves-for-reviews: {name: Reserves of the local authority for reviews, also: [la-reserves-for-reviews], kind: income, under: authority-and-training, cite: {document: report, section: Appendix C}}
    staffing-and-chair: {name: Staffing and the independent chair, kind: expenditure, cite: {document: report, section: Appendix C}}
    staffing: {name: Staffing, also: [staffing-costs], kind: expenditure, under: staffing-and-chair, cite: {document: report, section: Appendix C}}
    independent-chair-costs: {name: The independent chair, also: [independent-chair], kind: expenditure, under: staffing-and-chair, cite: {document: report, section: Appendix C}}
    other-costs: {name: Other costs, kind: expenditure, cite: {document: report, section: Appendix C}}
    reviews: {name: Serious case reviews and learning reviews, also: [scr-malr], kind: expenditure, under: other-costs, cite: {document: report, section: Appendix C}}
    sundries: {name: Sundries, kind: expenditure, under: other-costs, cite: {document: report, section: Appendix C}}
    venues-and-refreshments: {name: "Conferences, venues and refreshments", also: [conference-venues-and-refreshments], kind: expenditure, under: other-costs, cite: {document: report, section: Appendix C}}
    cdop: {name: Child death overview panel, kind: expenditure, under: other-costs, cite: {document: report, section: Appendix C}}
  contributors:
    cafcass: {name: CAFCASS, heading: cafcass, cite: {document: report, section: Appendix C}}
    stockport-nhs-foundation-trust: {name: Stockport NHS Foundation Trust, heading: stockport-nhs-foundation-trust, cite: {document: report, section: Appendix C}}
    police: {name: Greater Manchester Police, also: [gm-police], heading: gm-police, cite: {document: report, section: Appendix C}}
    probation: {name: the probation service, heading: probation, cite: {document: report, section: Appendix C}}
    health: {name: the NHS clinical commissioning group, also: [nhs-ccg], heading: nhs-ccg, cite: {document: report, section: Appendix C}}
    local-authority: {name: the local authority, also: [local-authority-contribution], heading: local-authority-contribution, cite: {document: report, section: Appendix C}}
  reserves:
    local-authority-reserve-for-reviews:
      name: the local authority's reserve for reviews
      purpose: serious case reviews and learning reviews
      outside: true
      heading: local-authority-reserves-for-reviews
      for: reviews
      gap: reserve-draw-down
      note: the report gives the amount used in the year, but no rule for using the reserve
      cite: {document: report, section: Appendix C}
  recipients:
    independent-chair: {heading: independent-chair-costs, who: independent-chair, says: The independent chair is paid from the fund., cite: {document: report, section: Appendix C}}
    cdop: {heading: cdop, who: cdop, says: The Child Death Overview Panel receives money from the fund., cite: {document: report, section: Appendix C}}
  year-end:
    says: The document does not say what happens to an underspend or overspend at the end of the year.
    gap: overspend
    cite: {document: report, section: Appendix C}

gaps:
  - id: overspend
    where: funding/year-end
    says: the document does not say what happens to an overspend at the end of the year, or who covers it
    could-be: [carried-forward, made-up-by-contributors, borne-by-one]
    means:
      carried-forward: {overspend: carried-forward}
      made-up-by-contributors: {overspend: made-up-by-contributors}
      borne-by-one: {overspend: borne-by-one}
    cite: {document: report, section: Appendix C}
  - id: reserve-draw-down
    where: funding/reserves/local-authority-reserve-for-reviews
    says: >-
      the report does not say who decides to use the local authority's reserve for reviews, or how much can be used
    could-be: [as-the-local-authority-decides, as-the-board-asks]
    means:
      as-the-local-authority-decides: {draw-down: when the local authority decides to use it}
      as-the-board-asks: {draw-down: when the Board asks for it}
    cite: {document: report, section: Appendix C}
  - id: share-of-children
    where: figures/share-of-children
    says: 62,900 out of 285,000 is 22.1 per cent, but the report says 21.6
    cite: {document: report, section: Stockport Context}
  - id: number-of-referrals
    where: figures/referrals
    says: the report gives 3,442 referrals in one place and 3,532 in another
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Social Care Involvement with Families}
  - id: referrals-to-assessment
    where: figures/referrals-to-assessment
    says: 96.8 per cent of 3,532 referrals is 3,419, but the report gives 3,529 authorised assessments
    cite:
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Safeguarding Activity overview}
  - id: enquiries-to-conference
    where: figures/section-47-to-conference
    says: >-
      the report says that 84.1 per cent of 1,084 enquiries led to a conference, but the 450 children who had a
      conference are 41.5 per cent of that number
    cite:
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Safeguarding Activity overview}
  - id: plans-by-category
    where: figures/child-protection-plans
    says: the categories for 2018 add up to 331, but the report gives a total of 332
    cite: {document: report, section: Children subject to a child protection plan}
  - id: growth-of-plans
    where: figures/growth-of-plans
    says: >-
      the rise from 239 to 332 is 38.9 per cent, but the report says 40 per cent in one paragraph and almost 38 in the
      next
    cite: {document: report, section: Children subject to a child protection plan}
  - id: shares-of-plans
    where: figures/share-of-emotional-abuse
    says: the published proportions for the categories add up to 1.01
    cite: {document: report, section: Safeguarding Activity overview}
  - id: children-of-other-authorities
    where: figures/looked-after-by-other-authorities
    says: the report gives 445, 455 and 457 for the same year in three different places
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Looked After Children}
  - id: growth-of-children-of-other-authorities
    where: figures/growth-of-other-authorities-children
    says: the report says 171 per cent, but the rise from 267 to 457 is 71 per cent
    cite: {document: report, section: Looked After Children}
  - id: trend-of-missing
    where: figures/missing-from-home
    says: >-
      the text describes slight increases, but the table shows that episodes missing from home fell from 329 to 311,
      and episodes missing from care from 165 to 164
    cite: {document: report, section: Children going missing}
  - id: domestic-abuse-row
    where: figures/domestic-abuse-referrals-to-massh
    says: this row has the same numbers as the totals for looked-after children in those years
    cite:
      - {document: report, section: Children exposed to Domestic abuse}
      - {document: report, section: Looked After Children}
  - id: designated-officer-totals
    where: figures/lado-total
    says: >-
      consultations are included in the first year's total but not the second year's, and the overview calls them
      referrals
    cite:
      - {document: report, section: Local Authority Designated Officer}
      - {document: report, section: Safeguarding Activity overview}
  - id: areas-of-complex-safeguarding
    where: definitions/areas-of-the-sub-group
    says: >-
      one list of the types of complex safeguarding includes domestic abuse and missing children, but the other does
      not
    cite:
      - {document: report, section: Child Sexual Exploitation}
      - {document: report, section: Complex Safeguarding Sub Group}
  - id: areas-of-the-improvement-plan
    where: priorities/improve-assessment
    says: >-
      two passages give the four areas as assessment, plans, quality of meetings and supervision, but a third gives
      assessment, planning, training and supervision
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Serious Case Review improvement plan}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  - id: issue-resolution-not-described
    where: escalation/ladders/issue-resolution
    says: >-
      the report does not describe the stages of the Issue Resolution Process, who is responsible for them or their
      timescales
    could-be: [issue-resolution-process]
    means:
      issue-resolution-process: needs-rules
    cite: {document: report, section: Looked After Children}
  - id: quorum
    where: governance/bodies
    says: >-
      a subgroup's meetings were cancelled for not being quorate, so a quorum exists, but it is set in terms of
      reference that are not included in libsafeguard
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: report, section: Policy and Practice Sub Group}
  - id: membership
    where: governance/seats
    says: >-
      the Board's members are listed only in an image (Appendix A), and the members of most subgroups are not listed
    could-be: [appendix-a, terms-of-reference]
    means:
      appendix-a: needs-rules
      terms-of-reference: needs-rules
    cite:
      - {document: report, section: Appendix A}
      - {document: report, section: Membership}
  - id: end-of-the-implementation-group
    where: governance/bodies/implementation
    says: >-
      the report does not give the date in 2018 when the meeting of subgroup chairs replaced the Implementation
      subgroup
    could-be: [in-2018]
    cite: {document: report, section: Implementation Sub Group}
  - id: end-of-the-policy-and-practice-group
    where: governance/bodies/policy-and-practice
    says: >-
      the report does not say when the learning and improvement group takes over the role of the Policy and Practice
      subgroup
    could-be: [in-2018]
    cite: {document: report, section: Policy and Practice Sub Group}
  - id: one-person-two-seats
    where: governance/one-person-two-seats
    says: the report does not say how to count a person who represents two members
    could-be: [once, twice]
    means:
      once: {counts: once}
      twice: {counts: twice}
    cite: {document: report, section: Membership}
  - id: memoranda-not-held
    where: governance/boards
    says: >-
      each board's responsibilities are set out in memoranda of understanding, which are not included in libsafeguard
    could-be: [memoranda]
    means:
      memoranda: needs-rules
    cite:
      - {document: report, section: Membership}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  - id: when-data-is-due
    where: governance/submissions/data
    says: the report does not give the due date for agencies' data
    could-be: [quarterly]
    means:
      quarterly: {per: quarter}
    cite: {document: report, section: Quality Assurance Sub Group}
  - id: section-11-cycle
    where: governance/procedures/section-11-audit
    says: >-
      agencies were asked back in December 2018, but the report does not say whether the moderation day is held every
      year
    could-be: [every-year, every-two-years]
    cite:
      - {document: report, section: Serious Case Review improvement plan}
      - {document: report, section: Section 11 Audits}
  - id: meetings-of-the-sub-groups
    where: governance/bodies
    says: the report does not say how often most subgroups meet
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: report, section: Structure}
  - id: month-of-the-inspection
    where: governance/scrutiny/inspection
    says: the report gives both June and September 2017 as the date of the inspection
    could-be: [june-2017, september-2017]
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  - id: classes-of-seats-in-the-groups
    where: governance/seats
    says: the document does not say what role members of the groups have, or whether they take part in decisions
    could-be: [core, adviser]
    means:
      core: {class: core}
      adviser: {class: adviser}
    cite:
      - {document: report, section: Private Fostering}
      - {document: report, section: Complex Safeguarding Sub Group}
  - id: when-the-partnership-starts
    where: governance/sunset/board-replaced
    says: one passage says that the new partnership will be in place by June 2019, but two others say September 2019
    could-be: [june-2019, september-2019]
    means:
      june-2019: {by: 2019-06-30}
      september-2019: stands
    cite:
      - {document: report, section: Working Together 2018}
      - {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
      - {document: report, section: Introduction from the Chair}
  - id: start-of-the-complex-safeguarding-group
    where: governance/bodies/complex-safeguarding
    says: the report does not give the date when the two groups merged to form the complex safeguarding subgroup
    could-be: [in-2017-18]
    cite: {document: report, section: Child Sexual Exploitation}
  - id: which-children-are-reviewed-yearly
    where: timescales/yearly-review-in-a-permanent-placement
    says: >-
      the report does not say which looked-after children in permanent placements are reviewed once a year, or who
      decides this
    could-be: [as-the-reviewing-officer-decides]
    cite: {document: report, section: Looked After Children}
  - id: money-for-quality-assurance
    where: funding/headings/authority-and-training
    says: >-
      the report says that schools, the Education Director and the Adults Board pay for quality assurance, but the
      year's financial statement does not show this income
    could-be: [in-another-account, in-another-line]
    cite:
      - {document: report, section: Finance}
      - {document: report, section: Quality Assurance Sub Group}
      - {document: report, section: Appendix C}

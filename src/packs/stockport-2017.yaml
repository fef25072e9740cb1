# SPDX-License-Identifier: LGPL-2.1-or-later
# Stockport's board before the arrangements of 2019. The source is a report of what the board did in
# 2017/18: it tells of rules, it does not lay them down, and what stands here is as reported.
safeguard-pack: 1
id: stockport-2017
area: stockport
title: Stockport Safeguarding Children Board, as its annual report for 2017/18 has it
in-force:
  from: 2017-04-01
  to: 2019-09-28
  verified: false
  because: >-
    the report covers April 2017 to March 2018 and gives no day on which its rules began or ended; the last
    day is the one before the arrangements of 2019
# The report is of 2018; the year that it reports on begins on this day.
published: 2017-04-01
builds-on: [england-and-wales, england, greater-manchester]
sources:
  report:
    title: Stockport Safeguarding Children Board, annual report 2017/18
    published: 2018
    by: Stockport Safeguarding Children Board
    note: a report, not a rule-book; its rules are as reported
    sections:
      - section: Introduction from the Chair
        left-out:
          - {what: the thanks to the members of the Board and to staff, because: they ask nothing of anybody}
      - The Role of Stockport Safeguarding Children Board's Annual Report
      - Role of the Stockport Safeguarding Children Board (SSCB)
      - Functions of the SSCB
      - Working Together 2018
      - Membership
      - section: Stockport Context
        left-out:
          - {what: how polarised the borough is, because: the figures beside it are held}
      - Finance
      - Structure
      - section: Stockport Safeguarding Children Board
        left-out:
          - {what: the names of those who worked for the Board, because: the packs hold roles and no persons}
      - Evaluation of the Effectiveness of the SSCB
      - Aim of the Strategic Business Plan 2017/2020
      - Objectives
      - Priority Areas
      - Safeguarding Activity overview
      - section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub
        left-out:
          - what: the inspectors' praise of early help and of the thresholds
            because: it judges a service and lays nothing down
      - Social Care Involvement with Families
      - Children in Need
      - Children subject to a child protection plan
      - section: Looked After Children
        left-out:
          - {what: that the rate of children in care is the lowest of the North West, because: no number is printed}
          - {what: the review of work before proceedings with other authorities, because: its outcome is not told}
          - what: what children of other authorities mean for schools and health
            because: their number is held, and the effect is told without one
      - section: Recent successes for care leavers in Stockport
        left-out:
          - what: a week for care leavers, payment cards and praise of the mentoring
            because: they tell of the year and lay nothing down
      - section: Providers Forum
        left-out:
          - {what: that delegates spend fifteen minutes at each of four tables, because: it describes past meetings}
      - Private Fostering
      - Child Sexual Exploitation
      - Children going missing
      - Children Missing from Education
      - Electively Home Educated Children
      - Children exposed to Domestic abuse
      - section: Safeguarding children with a disability
        left-out:
          - what: the strengths of the team and the work on services from birth to 25
            because: they tell of the year and lay nothing down
      - Children at risk of violent extremism
      - section: Children with Mental Health and Emotional Wellbeing Issues in the Criminal Justice System
        left-out:
          - what: on how many days a week each specialist works there
            because: it is the staffing of one service in one year
      - section: The Voice of Children and Young People
        left-out:
          - what: what the provider of advocacy offers, line by line
            because: it is one contract, held as a definition
      - {section: Core Activities, not-a-rule: a heading with no text of its own}
      - Child Death Overview Panel
      - section: Local Authority Designated Officer
        left-out:
          - what: the new computer system and the links with single providers
            because: they tell of the year and lay nothing down
      - Training - Learning and Development
      - Learning and Improvement Committee
      - Quality Assurance Sub Group
      - section: Serious Case Review improvement plan
        left-out:
          - what: what single agencies did about the four areas
            because: they are highlights of the year; what is to go on stands under commitments
      - section: Section 11 Audits
        left-out:
          - what: the comments of the panel on single agencies
            because: they judge the year; that all met the basic requirements is held
      - Implementation Sub Group
      - Complex Safeguarding Sub Group
      - section: Training Sub Group
        left-out:
          - {what: what delegates wrote about the courses, because: opinions of single people}
      - section: Communication Sub Group
        left-out:
          - what: the subjects of the briefings and the ticked-off work plan
            because: they are done with; the frequency and the role are held
      - Policy and Practice Sub Group
      - section: Progress against our Strategic Priorities
        left-out:
          - {what: the day of January 2017 on which the priorities were drafted, because: the priorities are held}
      - Neglect
      - Transitions
      - Domestic violence and abuse
      - Complex safeguarding
      - section: Conclusions
        left-out:
          - {what: that systems work well together in Stockport, because: it judges the year}
      - Next steps
      - Appendix A
      - section: Appendix B
        title: Partner agency reports
        paragraphs:
          - paragraph: Greater Manchester Police
            left-out:
              - {what: single operations and the places of single talks, because: they tell of the year and lay nothing down}
          - paragraph: Clinical Commissioning Group
            left-out:
              - {what: the weeks of action that the team joined, because: they tell of the year and lay nothing down}
              - {what: the attendance of each session of a masterclass, because: the totals are held}
          - paragraph: Stockport Homes Group
            left-out:
              - {what: projects of housing and employment across Greater Manchester, because: they are no work of the Board}
      - {section: Appendix C, title: Finance}
status:
  reading: the project's own reading of the published text
  note: >-
    An annual report; the board's own rules are not held. It tells of two serious case reviews commissioned in
    the year, of one improvement plan for what serious case reviews recommended (assessment, plans, quality of
    meetings, supervision and management oversight), of a day of moderation in December 2017, of an agreed way
    of working together when a review is published, and of learning passed on in seven-minute briefings. An
    inspection found that not every action from serious case reviews was completed in time.

not-shown:
  members-of-the-board:
    name: The members of the Board (Appendix A)
    says: a picture; who sat on the Board is not in the text
    cite: {document: report, section: Appendix A}
  structure:
    name: The chart of the Board and its sub-groups
    says: a picture; the sub-groups are described one by one
    cite: {document: report, section: Structure}
  picture-of-the-young-people:
    name: Stockport's young people in pictures
    says: >-
      the text keeps the numbers but tears some from what they count: 197, 1 and 69.8 per cent stand apart from
      home-educated pupils, children on no school roll and the level of development at the end of the early
      years
    cite: {document: report, section: Stockport Context}
  ages-of-children:
    name: The chart of children by age
    says: a picture; its numbers are not in the text
    cite: {document: report, section: Stockport Context}
  child-death-report:
    name: The annual report of the Child Death Overview Panel
    says: a linked document
    cite: {document: report, section: Child Death Overview Panel}
  training-programme:
    name: The training programme for 2017/18
    says: a linked document; some of its courses are in the text
    cite: {document: report, section: Training Sub Group}
  care-leavers-offer:
    name: The local offer and the finance policy for care leavers
    says: linked pages
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  memoranda:
    name: The memoranda of understanding with the other boards
    says: named; not in the document
    cite: {document: report, section: Membership}
  statutory-guidance-2015:
    name: Working Together to Safeguard Children 2015
    says: a linked document, replaced in 2018
    cite: {document: report, section: The Role of Stockport Safeguarding Children Board's Annual Report}

definitions:
  safeguarding-board:
    name: Stockport Safeguarding Children Board
    says: >-
      it coordinates and challenges the safeguarding work of those who are represented on it, and sees that it
      is effective
    cite: {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
  three-areas-of-activity:
    name: The three areas of a board's activity
    says: >-
      preventing maltreatment of all children; work aimed at particular groups; the response to children who
      suffer maltreatment or are at risk of it
    cite: {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
  functions-of-a-board:
    name: The functions of a board
    says: >-
      raising awareness, monitoring and evaluating what its partners do, taking part in the planning of
      services, and reviewing serious cases, under regulation 5 of the regulations of 2006
    cite: {document: report, section: Functions of the SSCB}
  safeguarding-partnership:
    name: Safeguarding partnership
    says: >-
      what replaces the Board by September 2019 at the latest, led by the council, the police and the clinical
      commissioning group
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
      it allocates families who need no social work service quickly to services of Stockport Family; it has met
      since January 2018
    cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  child-in-need-rate:
    name: The rate of children in need
    says: for each 1,000 children
    cite: {document: report, section: Children in Need}
  child-protection-plan:
    name: A plan is most often made for emotional abuse
    says: it is usually tied to domestic abuse between parents and partners; neglect follows closely
    cite: {document: report, section: Children subject to a child protection plan}
  neglect:
    name: Neglect
    says: >-
      on purpose or not; often out of poverty, substance abuse, depression, lack of support, poor skills, former
      abuse or misunderstanding of how a child develops
    cite: {document: report, section: Children subject to a child protection plan}
  looked-after-child:
    name: Looked-after child
    says: one that the local authority looks after, by agreement or under an order
    cite: {document: report, section: Looked After Children}
  other-authority-child:
    name: OLA LAC
    says: a looked-after child for whom another local authority is responsible and who is placed in Stockport
    cite: {document: report, section: Looked After Children}
  edge-of-care:
    name: Stockport Families First
    says: >-
      the edge-of-care programme: group conferences, short breaks and intensive support that keep children in
      their families or bring them back
    cite: {document: report, section: Looked After Children}
  comma:
    name: COMMA
    says: a project for young women whose children were removed
    cite: {document: report, section: Looked After Children}
  new-beginnings:
    name: New Beginnings
    says: >-
      a pilot group programme for families with a protection plan or before proceedings, for mothers with trauma
      above all
    cite: {document: report, section: Looked After Children}
  independent-reviewing-officer:
    name: Independent reviewing officer
    says: >-
      reviews the plans of looked-after children and care leavers, and challenges; some in permanent placements
      are reviewed once a year
    cite: {document: report, section: Looked After Children}
  staying-put:
    name: Staying put
    says: a young person stays with former foster carers
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  providers-forum:
    name: Providers Forum
    says: the former Residential Homes Forum, with independent fostering agencies
    cite: {document: report, section: Providers Forum}
  private-fostering:
    name: Private fostering
    says: >-
      care away from home, arranged by the parents, by somebody who is no close relative (grandparent, sibling,
      aunt, uncle or step-parent); the local authority must be told and must assess it
    cite: {document: report, section: Private Fostering}
  child-sexual-exploitation-incident:
    name: CSE incident
    says: one that the police reported as having potential links to child sexual exploitation
    cite: {document: report, section: Child Sexual Exploitation}
  aspire:
    name: Aspire
    says: the complex safeguarding team
    cite: {document: report, section: Child Sexual Exploitation}
  missing-hub:
    name: The missing from home hub
    says: >-
      a team of the local authority and the police that looks at missing episodes day by day, with a weekly
      meeting on the risks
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
      absent without authority for ten days or more, of which the school tells the authority; the pathway goes
      through the MASSH
    cite: {document: report, section: Children Missing from Education}
  missing-out-on-education:
    name: Missing out on education
    says: >-
      not in full-time education of 25 hours: part-time timetables, persistent absence, exclusions, missing from
      school or on no roll
    cite: {document: report, section: Children Missing from Education}
  electively-home-educated:
    name: Electively home educated
    says: >-
      taught at home by the parents' own choice, most of them for good reasons; safeguarding issues may be
      hidden among them
    cite: {document: report, section: Electively Home Educated Children}
  harm-from-domestic-abuse:
    name: How domestic abuse harms children
    says: >-
      by being exposed to it, by being hurt by the same person, or by relationships of their own that become
      abusive
    cite: {document: report, section: Children exposed to Domestic abuse}
  strive:
    name: Operation Strive (STRIVE)
    says: volunteers who visit after domestic abuse of standard risk, so that people know what help there is
    cite: {document: report, section: Children exposed to Domestic abuse}
  operation-encompass:
    name: Operation Encompass
    says: designated leads in schools are told of domestic abuse incidents; planned for 2018/19
    cite:
      - {document: report, section: Children exposed to Domestic abuse}
      - {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  marac:
    name: MARAC
    says: the conference on cases of domestic abuse, some of which feature children
    cite: {document: report, section: Children exposed to Domestic abuse}
  children-with-disabilities-team:
    name: Children with disabilities team
    says: it gives specialist advice and statutory services for complex health needs and disability
    cite: {document: report, section: Safeguarding children with a disability}
  channel-panel:
    name: Channel Panel
    says: >-
      a panel of several agencies that manages, case by case, the risk that somebody is radicalised or groomed
      into violent extremism
    cite: {document: report, section: Children at risk of violent extremism}
  yos-champions:
    name: YOS champions
    says: >-
      workers for mental health, psychology, parenting, nursing and speech who are based with the youth
      offending service
    cite: {document: report, section: Children with Mental Health and Emotional Wellbeing Issues in the Criminal Justice System}
  coram-voice:
    name: Coram Voice
    says: gives advocacy and independent visitors to children in care and others
    cite: {document: report, section: The Voice of Children and Young People}
  child-death-overview-panel:
    name: Child Death Overview Panel
    says: >-
      it reviews the deaths of all who normally live in the area and are under 18, stillbirths and lawful
      terminations apart, for what might have been modified; it should serve at least 500,000 people, so that
      Stockport, Tameside and Trafford have had one since 1 April 2009
    cite: {document: report, section: Child Death Overview Panel}
  modifiable-factor:
    name: Modifiable factor
    says: something that could have been changed so that the chance of such a death is smaller
    cite: {document: report, section: Child Death Overview Panel}
  designated-officer:
    name: Local authority designated officer (LADO)
    says: >-
      oversees the investigation of an allegation against somebody who works with children, and does not conduct
      it; section 47 may have to be looked at as well
    cite: {document: report, section: Local Authority Designated Officer}
  lado-consultation:
    name: Consultation
    says: a call to the Safeguarding Unit ahead of a formal referral
    cite: {document: report, section: Local Authority Designated Officer}
  learning-and-improvement-panel:
    name: Learning and improvement panel
    says: >-
      a small standing panel that looks at cases referred for a serious case review or a lesser review, or
      notified to Ofsted; not all become a review
    cite: {document: report, section: Learning and Improvement Committee}
  serious-case-review-improvement-plan:
    name: Serious Case Review improvement plan
    says: one plan, of 2016, for what the recommendations of several reviews have in common
    cite: {document: report, section: Serious Case Review improvement plan}
  moderation-day:
    name: Moderation day
    says: the main agencies each present their section 11 plan to a panel on one day, in place of separate audits
    cite: {document: report, section: Serious Case Review improvement plan}
  front-line-visits:
    name: Peer front-line visits
    says: >-
      members of the Board visit services that are not theirs, with a template: policies, learning, working
      together, communication
    cite: {document: report, section: Section 11 Audits}
  complex-safeguarding:
    name: Complex safeguarding
    says: >-
      crime, often organised, or behaviour tied to crime, that involves vulnerable children, where there is
      exploitation or a safeguarding concern. Agreed as examples: honour-based violence and forced or sham
      marriage, sexual exploitation, serious organised crime and criminal exploitation, modern slavery and
      trafficking, female genital mutilation, radicalisation and extremism
    cite: {document: report, section: Complex Safeguarding Sub Group}
  areas-of-the-sub-group:
    name: The areas of the complex safeguarding sub-group
    says: >-
      domestic abuse with honour-based violence and forced marriage, child sexual exploitation, serious
      organised crime, modern slavery and trafficking, female genital mutilation, radicalisation and extremism,
      children missing from home, care and education
    gap: areas-of-complex-safeguarding
    cite: {document: report, section: Child Sexual Exploitation}
  graded-care-profile:
    name: Graded Care Profile 2
    says: the tool of several agencies for neglect, commissioned and not yet rolled out
    cite:
      - {document: report, section: Neglect}
      - {document: report, section: Training Sub Group}
  transition-age:
    name: Transition
    says: plans for the passage to adulthood start at the age of 15
    cite: {document: report, section: Transitions}
  seven-minute-briefing:
    name: Seven-minute briefing
    says: a paper by which the learning of a review is passed on
    cite: {document: report, section: Communication Sub Group}
  was-not-brought:
    name: Was not brought
    says: how records now speak of a child who misses an appointment, in place of "did not attend"
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  safeguarding-champion:
    name: Safeguarding champion
    says: somebody among the staff of Stockport Homes whom less experienced colleagues can ask
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  early-help-coordinator:
    name: EHA Coordinator
    says: >-
      gives expert advice on early help in the MASSH, by a consultation line that serves the teams around the
      school, and surgeries for schools
    cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  start-well-coordinators:
    name: Start Well Coordinators
    says: >-
      they are to help with Early Help Assessments and Teams around the Child, so that families need no
      statutory service
    cite: {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  full-time-education:
    name: Full-time education
    says: 25 hours
    cite: {document: report, section: Children Missing from Education}
  tracking-list:
    name: The tracking list
    says: >-
      children who left the borough and were not found; a case is closed once they are on the roll of a school
      or on the list of another area
    cite: {document: report, section: Children Missing from Education}
  multi-agency-adults-at-risk:
    name: Multi Agency Adults at Risk panel
    says: >-
      it makes a plan of a team around the adult for young people who struggle with the passage to adulthood
      and get no statutory support
    cite: {document: report, section: Transitions}
  childrens-standards-board:
    name: Children's Standards Board
    says: >-
      it is to take on the development of policy across Greater Manchester; its setting up was late, after the
      Greater Manchester Safeguarding Partnership was ended
    cite: {document: report, section: Neglect}
  voluntary-organisations:
    name: Charities and voluntary organisations
    says: >-
      among others Together Trust, Seashell Trust, Signpost Young Carers, Stockport Action for Voluntary
      Youth, Beacon, Stockport without Abuse, Disability Stockport and Parents in Partnership
    cite: {document: report, section: Stockport Context}
  multi-agency-learning-review:
    name: Multi-agency learning review
    says: a review of a lower level than a serious case review
    cite: {document: report, section: Learning and Improvement Committee}

priorities:
  neglect:
    name: Neglect
    says: an all-age strategy, whose action plan was late, and the Graded Care Profile
    set: strategic-business-plan
    period: 2017/2020
    cite:
      - {document: report, section: Priority Areas}
      - {document: report, section: Progress against our Strategic Priorities}
      - {document: report, section: Neglect}
  transitions:
    name: Transitions
    says: a pathway to adulthood, first for special educational needs and disability
    set: strategic-business-plan
    period: 2017/2020
    cite:
      - {document: report, section: Priority Areas}
      - {document: report, section: Progress against our Strategic Priorities}
      - {document: report, section: Transitions}
  domestic-abuse:
    name: Domestic abuse
    says: the strategy was ratified; actions of an audit day are to be reviewed in 2018/19
    set: strategic-business-plan
    period: 2017/2020
    cite:
      - {document: report, section: Priority Areas}
      - {document: report, section: Progress against our Strategic Priorities}
      - {document: report, section: Domestic violence and abuse}
  complex-safeguarding:
    name: Complex safeguarding
    says: a joint strategy, and work over three years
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
    name: Children who go missing again and again
    set: challenges-of-the-police
    lead: police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  police-online-grooming:
    name: Grooming and trolling on the internet
    set: challenges-of-the-police
    lead: police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  police-criminal-exploitation:
    name: Criminal exploitation of children, whose extent is not yet known
    set: challenges-of-the-police
    lead: police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  gp-domestic-abuse-training:
    name: Specialist training on domestic abuse for general practice
    set: challenges-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  gp-told-of-domestic-abuse:
    name: That the general practitioner is told of domestic abuse in a family
    set: challenges-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  homes-thresholds:
    name: Rising thresholds for statutory support
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-mental-health:
    name: Too little support for vulnerable adults since services went
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-information-sharing:
    name: Sharing of information in time
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-feedback:
    name: Feedback from social care to whoever raised a concern
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-staff-skills:
    name: Skills and confidence of all staff
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-expectations:
    name: Expectations that fit a specialist children's service
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-representation:
    name: Places on many safeguarding groups to fill
    set: challenges-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}

commitments:
  aim:
    name: People in Stockport live safely, in health and, where they can, independently
    set: aim
    cite: {document: report, section: Aim of the Strategic Business Plan 2017/2020}
  objective-governance:
    name: "Governance: clear lines of accountability between the boards, and strategies for the priorities"
    set: objectives
    cite: {document: report, section: Objectives}
  objective-scrutiny:
    name: Scrutiny, challenge and quality assurance of services, with one way of evaluating the boards' work
    set: objectives
    cite: {document: report, section: Objectives}
  objective-learning:
    name: "Learning and development: a confident, committed and competent workforce"
    set: objectives
    cite: {document: report, section: Objectives}
  objective-communication:
    name: "Communication: the work of the boards is known to the people of Stockport"
    set: objectives
    cite: {document: report, section: Objectives}
  ofsted-resourcing:
    name: Review what partners contribute, so that the Board has what it needs
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  ofsted-coordination:
    name: Coordinate the work with other strategic bodies better
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  ofsted-focused-priorities:
    name: Have priorities that can be acted on and measured
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  ofsted-clear-recommendations:
    name: Make recommendations of serious case reviews clear, with who and by when
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  ofsted-regular-audits:
    name: Audit with several agencies regularly, to improve practice
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  ofsted-performance-data:
    name: Improve the focus and the analysis of performance data
    set: recommendations-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  answer-review-of-contributions:
    name: The change to the new partnership brings a review of contributions in money and in kind
    set: answers-to-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  answer-memorandum-reviewed:
    name: The memorandum between the boards was reviewed
    set: answers-to-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  answer-one-improvement-plan:
    name: One improvement plan for serious case reviews was made
    set: answers-to-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  answer-visits-made:
    name: Members visited the front line
    set: answers-to-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  answer-narrower-data-set:
    name: A narrower data set was agreed
    set: answers-to-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  staffed-board:
    name: >-
      A head of service, a business manager and business support work for the Board; a training manager was
      appointed
    set: business-unit
    cite:
      - {document: report, section: Stockport Safeguarding Children Board}
      - {document: report, section: Training - Learning and Development}
  family-programmes:
    name: Programmes that keep children out of care and bring them home are tried and widened
    set: looked-after-children
    cite: {document: report, section: Looked After Children}
  care-leavers-adviser:
    name: A personal adviser up to the age of 25, two years before it was the law
    set: care-leavers
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  care-leavers-council-tax:
    name: No council tax for care leavers up to 25 who learn or earn little
    set: care-leavers
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  advocacy-reviewed:
    name: Participation and advocacy were reviewed, and advocacy and independent visitors commissioned
    set: voice
    cite: {document: report, section: The Voice of Children and Young People}
  training-reviewed:
    name: The training programme and its materials are reviewed
    set: plans-for-2018-19
    cite:
      - {document: report, section: Training - Learning and Development}
      - {document: report, section: Training Sub Group}
  audits-better:
    name: Audits by several agencies and by single ones get better, with a quality assurance officer
    set: plans-for-2018-19
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Quality Assurance Sub Group}
  newsletter-and-conference:
    name: A newsletter, a joint conference in October 2018 and one site for both boards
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
    name: >-
      General practitioners are told of incidents, forms are the same, and the daily life of small children is
      looked at
    set: audit-of-domestic-abuse
    cite: {document: report, section: Domestic violence and abuse}
  assessments-and-plans-for-families:
    name: Good assessments, and plans that mean something to families, made in a respectful relationship
    set: conclusions
    cite: {document: report, section: Conclusions}
  whole-family:
    name: Services for adults and for children think of the family as a whole
    set: conclusions
    cite: {document: report, section: Conclusions}
  plan-for-the-partnership:
    name: The three lead partners publish a plan by June 2019; what is open of the priorities is taken further
    set: next-steps
    cite:
      - {document: report, section: Next steps}
      - {document: report, section: Working Together 2018}
  police-vulnerability-meeting:
    name: A monthly meeting on the most vulnerable, training of new officers, and audits three times a year
    set: contribution-of-the-police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  police-daily-threat-meeting:
    name: A daily meeting with partners from March 2019, and training on criminal exploitation
    set: plans-of-the-police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  ccg-newsletter-and-masterclasses:
    name: A quarterly newsletter, masterclasses for whole practices and briefings of the safeguarding leads
    set: contribution-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  ccg-plans:
    name: >-
      Learning from reviews goes on, practices get help with reports for conferences, and self-neglect is
      understood better
    set: plans-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  homes-services:
    name: Support for vulnerable adults and children, staff in the MASSH, and training by its own champions
    set: contribution-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-plans:
    name: Further money, a safeguarding module in its system, and lessons of reviews for all staff
    set: plans-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  charging-for-non-attendance:
    name: While there is no training manager the Business Manager decides whether those who do not come are charged
    set: training
    cite: {document: report, section: Training - Learning and Development}
  found-insufficient-contribution:
    name: Partners contribute too little at some sub-groups and training events
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  found-contributions-level:
    name: Contributions in money, that of the local authority apart, have not risen for six years
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  found-health-and-wellbeing-board:
    name: The Board has work to do in shaping that of the Health and Wellbeing Board
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  found-front-line-practice:
    name: The Board has to monitor and evaluate practice at the front line better
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  found-single-agency-audits:
    name: Quality assurance rests too much on audits of single agencies
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  found-late-actions:
    name: Not every action from serious case reviews is done in time
    set: gaps-found-by-the-inspection
    cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
  inspection-requires-improvement:
    name: >-
      The inspection of 2017 judged that the Board meets its statutory duty and requires improvement to be
      good
    set: judgement-of-the-inspection
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  attendance-on-the-risk-register:
    name: Attendance at sub-groups was on the risk register for a period
    set: attendance
    cite: {document: report, section: Structure}
  development-day-renews-priorities:
    name: The development day reviews and renews the priorities of the Board
    set: board
    cite: {document: report, section: Membership}
  schools-pay-for-quality-assurance:
    name: Schools agreed to further money in 2017/18 for quality assurance
    set: funding
    cite: {document: report, section: Finance}
  quality-assurance-officer-paid:
    name: The Education Director and the Adults Board pay for a quality assurance officer
    set: funding
    cite: {document: report, section: Quality Assurance Sub Group}
  advocates-paid-for-three-years:
    name: Money for more independent domestic violence advocates is agreed for three years
    set: funding
    cite: {document: report, section: Domestic violence and abuse}
  right-people-invited:
    name: Whoever chairs such a meeting sees that the right people are invited and contribute
    set: meetings-about-a-child
    cite: {document: report, section: Children subject to a child protection plan}
  other-authorities-children-in-greater-manchester:
    name: >-
      The Greater Manchester Children's Board looks at how to ease what other authorities' children mean for
      areas with many homes
    set: looked-after-children
    cite: {document: report, section: Looked After Children}
  welfare-officer-in-the-massh:
    name: >-
      An education welfare officer in the MASSH looks at every notice of an absence, and makes welfare checks
    set: missing-education
    cite: {document: report, section: Children Missing from Education}
  police-and-health-on-mutilation:
    name: >-
      The police and health are needed in the group on female genital mutilation, and the third sector is to
      be invited
    set: female-genital-mutilation-group
    cite: {document: report, section: Complex Safeguarding Sub Group}
  audit-actions-of-domestic-abuse-reviewed:
    name: The actions from the audit of domestic abuse are reviewed in 2018/19
    set: plans-for-2018-19
    cite: {document: report, section: Domestic violence and abuse}
  resilience-of-young-people:
    name: Resilience of young people who may come to the Multi Agency Adults at Risk panel is worked on
    set: plans-for-2018-19
    cite: {document: report, section: Transitions}
  improvement-plan-audited:
    name: What the improvement plan achieved is audited again
    set: plans-for-2018-19
    cite: {document: report, section: Serious Case Review improvement plan}
  daily-supervision-at-pennine-care:
    name: >-
      Pennine Care meets on supervision every day, and takes a case up again each time until partners find that
      the risk is much smaller
    set: improvement-plan
    cite: {document: report, section: Serious Case Review improvement plan}
  encompass-by-spring-2019:
    name: Operation Encompass is in place across the borough by spring 2019
    set: plans-of-the-police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  single-view-and-place-based-work:
    name: >-
      One way to see information with the council, and daily problem solving in Brinnington with mental health
      services
    set: plans-of-the-police
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  records-flag-vulnerability:
    name: Codes in the records of general practices flag that a child or a carer is vulnerable
    set: contribution-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  specifications-for-looked-after-children:
    name: The specifications of health services for looked-after children are reviewed
    set: plans-of-the-clinical-commissioning-group
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  homes-leads:
    name: An Assistant Chief Executive leads on safeguarding, and the Head of Access and Support in operations
    set: contribution-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-policies-reviewed:
    name: Policies and procedures on safeguarding are reviewed regularly
    set: contribution-of-stockport-homes
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  at-least-as-robust:
    name: What replaces the Board is at least as robust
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
    name: The management of allegations stays a part of the training on safer recruitment, and of that in schools and early years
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
    name: Children from 0 to 17
    unit: children
    values: {2017/18: 62900}
    gap: share-of-children
    cite:
      - {document: report, section: Stockport Context}
      - {document: report, section: Safeguarding Activity overview}
  share-of-children:
    name: Children from 0 to 17, of the population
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
    name: Children under 18 who are black or of a minority ethnic group
    unit: per cent
    values: {2011: 12.8}
    cite: {document: report, section: Stockport Context}
  primary-pupils:
    name: Pupils of state-funded primary schools
    unit: pupils
    values: {2017/18: 26115}
    cite: {document: report, section: Stockport Context}
  secondary-pupils:
    name: Pupils of state-funded secondary schools
    unit: pupils
    values: {2017/18: 14222}
    cite: {document: report, section: Stockport Context}
  free-school-meals:
    name: Pupils with free school meals
    unit: pupils
    values: {2018: 4716}
    note: the census of spring 2018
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
    name: Young people of 16 and 17 who are not in education, employment or training
    unit: people
    values: {2017/18: 178}
    cite: {document: report, section: Stockport Context}
  share-not-in-education-or-work:
    name: The same, of those of 16 and 17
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
    name: Contacts that the MASSH received
    unit: contacts
    values: {2017/18: 5908}
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Early Help Activity and Developments in the Multi Agency Safeguarding and Support Hub}
  massh-contacts-change:
    name: Contacts, changed since 2015/16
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
    name: Those that went on to social care, changed since 2015/16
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
    name: Referrals that were repeat referrals
    unit: per cent
    values: {2017/18: 21.6}
    cite: {document: report, section: Social Care Involvement with Families}
  domestic-abuse-referral-rate:
    name: Referrals where domestic abuse is an issue, for each 10,000 children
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
    name: Children in need for each 1,000
    unit: children
    values: {2017/18: 30.0}
    cite: {document: report, section: Children in Need}
  children-in-need-rate-national:
    name: Children in need for each 1,000 in England
    unit: children
    values: {2017/18: 33.0}
    cite: {document: report, section: Children in Need}
  children-in-need-rate-neighbours:
    name: Children in need for each 1,000 among statistical neighbours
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
    name: Growth of the number of plans in the year
    unit: per cent
    values: {2017/18: [40, 38]}
    gap: growth-of-plans
    note: almost 38, the second time
    cite: {document: report, section: Children subject to a child protection plan}
  share-of-emotional-abuse:
    name: Plans for emotional abuse, as a part of one
    unit: share
    values: {2018-03-31: 0.53}
    gap: shares-of-plans
    cite: {document: report, section: Safeguarding Activity overview}
  share-of-neglect:
    name: Plans for neglect, as a part of one
    unit: share
    values: {2018-03-31: 0.43}
    gap: shares-of-plans
    cite: {document: report, section: Safeguarding Activity overview}
  share-of-physical-abuse:
    name: Plans for physical abuse, as a part of one
    unit: share
    values: {2018-03-31: 0.04}
    gap: shares-of-plans
    cite: {document: report, section: Safeguarding Activity overview}
  share-of-sexual-abuse:
    name: Plans for sexual abuse, as a part of one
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
    name: Stockport's looked-after children placed outside
    unit: children
    values: {2014/15: 83, 2015/16: 91, 2016/17: 106, 2017/18: 117}
    cite: {document: report, section: Looked After Children}
  looked-after-by-other-authorities:
    name: Looked-after children of other authorities in the area
    unit: children
    values: {2014/15: 267, 2015/16: 318, 2016/17: 388, 2017/18: [445, 455, 457]}
    gap: children-of-other-authorities
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Looked After Children}
  growth-of-other-authorities-children:
    name: Growth of that number in three years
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
    name: Repeat missing episodes in the last quarter, changed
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
    name: New home-educated arrangements
    unit: arrangements
    values: {2017/18: 59}
    cite: {document: report, section: Electively Home Educated Children}
  domestic-incidents-child-near:
    name: Domestic incidents where somebody under 18 is present, near or lives there
    unit: incidents
    values: {2015/16: 1920, 2016/17: 1793, 2017/18: 1867}
    cite: {document: report, section: Children exposed to Domestic abuse}
  domestic-incidents-child-involved:
    name: Domestic incidents where somebody under 16 is directly involved
    unit: incidents
    values: {2015/16: 236, 2016/17: 201, 2017/18: 225}
    cite: {document: report, section: Children exposed to Domestic abuse}
  marac-cases-with-children:
    name: MARAC cases that feature children
    unit: cases
    values: {2015/16: 254, 2016/17: 259, 2017/18: 317}
    cite: {document: report, section: Children exposed to Domestic abuse}
  domestic-abuse-referrals-to-massh:
    name: Children subject of a domestic abuse referral to the MASSH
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
    name: Of those, on a child protection plan
    unit: children
    values: {2016/17: 17, 2017/18: 14}
    cite: {document: report, section: Safeguarding children with a disability}
  child-deaths:
    name: Deaths of children in Stockport
    unit: deaths
    values: {2017/18: 20}
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-closed:
    name: Deaths that the panel closed in the year
    unit: deaths
    values: {2017/18: 24}
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-expected:
    name: Expected deaths among those
    unit: deaths
    values: {2017/18: 18}
    note: 75 per cent
    cite: {document: report, section: Child Death Overview Panel}
  child-deaths-unexpected:
    name: Unexpected deaths among those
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
    name: Of those twelve, children of less than a month
    unit: deaths
    values: {2017/18: 9}
    note: seven of them born early or very early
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
    note: 9 per cent of the people live there
    cite: {document: report, section: Child Death Overview Panel}
  panel-population:
    name: The least number of people that such a panel should serve
    unit: people
    values: {2017/18: 500000}
    cite: {document: report, section: Child Death Overview Panel}
  lado-consultations:
    name: Consultations of the designated officer
    unit: consultations
    values: {2016/17: 95, 2017/18: 216}
    gap: designated-officer-totals
    cite:
      - {document: report, section: Local Authority Designated Officer}
      - {document: report, section: Safeguarding Activity overview}
  lado-without-meeting:
    name: Allegations without the need for formal meetings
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
    name: The printed total of these
    unit: cases
    values: {2016/17: 293, 2017/18: 315}
    gap: designated-officer-totals
    cite: {document: report, section: Local Authority Designated Officer}
  allegation-courses:
    name: Courses on the management of allegations
    unit: courses
    values: {2017/18: 2}
    cite: {document: report, section: Local Authority Designated Officer}
  serious-case-reviews:
    name: Serious case reviews commissioned
    unit: reviews
    values: {2017/18: 2}
    cite: {document: report, section: Introduction from the Chair}
  e-learning-satisfaction:
    name: Satisfaction with each course on the internet, at least
    unit: per cent
    values: {2017/18: 98}
    cite: {document: report, section: Training Sub Group}
  learning-remembered:
    name: Delegates who still remember what they learnt, more than
    unit: per cent
    values: {2017/18: 80}
    note: of those who answered, two months later
    cite: {document: report, section: Training Sub Group}
  complex-safeguarding-meetings:
    name: Meetings of the complex safeguarding sub-group
    unit: meetings
    values: {2017/18: 3}
    cite: {document: report, section: Complex Safeguarding Sub Group}
  followers:
    name: Followers of the Board on Twitter, about
    unit: followers
    values: {2017/18: 535}
    cite: {document: report, section: Communication Sub Group}
  police-officers-trained:
    name: New officers and staff trained, more than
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
    note: in three sessions; 71 attended the masterclass
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  masterclass-fractures:
    name: Masterclass on fractures and bruising
    unit: places
    values: {2017-09-21: 110}
    note: in three sessions; 94 attended the masterclass
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  masterclass-domestic-abuse:
    name: Masterclass on domestic violence and abuse
    unit: places
    values: {2017-11-22: 195}
    note: in three sessions; 161 attended the masterclass
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  masterclass-drugs-and-alcohol:
    name: Masterclass on drugs and alcohol
    unit: places
    values: {2018-06-26: 187}
    note: in three sessions; 151 attended the masterclass
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  gp-leads-briefed:
    name: Attendances at the four briefings of safeguarding leads
    unit: attendances
    values: {2017/18: 83}
    cite: {document: report, section: Appendix B, paragraph: Clinical Commissioning Group}
  homes-staff-trained:
    name: People of Stockport Homes who attended training
    unit: people
    values: {2017/18: 235}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-champions:
    name: Safeguarding champions of Stockport Homes, more than
    unit: people
    values: {2017/18: 50}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  deprivation:
    name: Of areas in England, where small areas of Stockport are among the most and the least deprived
    unit: per cent
    values: {2017/18: 2}
    cite: {document: report, section: Stockport Context}
  participation-team:
    name: Members of the participation team
    unit: people
    values: {2017/18: 2}
    cite: {document: report, section: The Voice of Children and Young People}
  homes-safeguarding-adults-1:
    name: Of those, in Safeguarding Adults Level 1
    unit: people
    values: {2017/18: 33}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-safeguarding-children-1:
    name: Of those, in Safeguarding Children Level 1
    unit: people
    values: {2017/18: 33}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-safeguarding-adults-2:
    name: Of those, in Safeguarding Adults Level 2
    unit: people
    values: {2017/18: 48}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-safeguarding-children-2:
    name: Of those, in Safeguarding Children Level 2
    unit: people
    values: {2017/18: 41}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-safeguarding-adults-basic:
    name: Of those, in Safeguarding Adults Basic, online
    unit: people
    values: {2017/18: 25}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-safeguarding-adults-alerter:
    name: Of those, in Safeguarding Adults Alerter
    unit: people
    values: {2017/18: 1}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-train-the-trainer:
    name: Of those, in Train the Trainer
    unit: people
    values: {2017/18: 8}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-digital-inclusion-briefing:
    name: Of those, in the briefing on digital inclusion
    unit: people
    values: {2017/18: 3}
    cite: {document: report, section: Appendix B, paragraph: Stockport Homes Group}
  homes-tool-box-talk:
    name: Of those, in the tool box talk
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
    name: Received from these partners together
    unit: pounds
    values: {2017/18: 53014}
    cite: {document: report, section: Appendix C}
  income-training:
    name: Income from training
    unit: pounds
    values: {2017/18: 4160}
    cite: {document: report, section: Appendix C}
  income-local-authority:
    name: Contribution of the local authority
    unit: pounds
    values: {2017/18: 95235}
    cite: {document: report, section: Appendix C}
  income-reserves:
    name: From the local authority's reserves for reviews
    unit: pounds
    values: {2017/18: 14380}
    cite: {document: report, section: Appendix C}
  income-authority-and-training:
    name: The last three together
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
    name: Spent on these two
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
    name: Spent on the last four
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
    note: of the adults' board too
    cite:
      - {document: report, section: Membership}
      - {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
  learning-and-improvement:
    name: the learning and improvement panel
    also: [learning-and-improvement-panel, learning-and-improvement-committee]
    note: >-
      Reported as a small standing panel. It looks at cases referred for a serious case review or for a
      smaller multi-agency learning review, and at serious incidents and deaths of which Ofsted was told; not
      every one of them becomes a serious case review.
    cite: {document: report, section: Learning and Improvement Committee}
  quality-assurance:
    name: the Quality Assurance sub-group
    also: [quality-assurance-sub-group]
    note: reported to oversee audits and the action plans of serious case reviews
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
    note: reported to oversee an investigation, not to conduct it
    cite: {document: report, section: Local Authority Designated Officer}

facts:
  holds-a-strategic-role:
    ask: Does the person hold a strategic role in the organisation's safeguarding?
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
    ask: Is there a forced or a sham marriage, or a risk of one?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  child-sexual-exploitation:
    ask: Is there sexual exploitation of the child, or a risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  high-risk-of-sexual-exploitation:
    ask: Is the child at high risk of sexual exploitation?
    group: complex-safeguarding
    cite: {document: report, section: Child Sexual Exploitation}
  serious-organised-crime:
    ask: Is the child drawn into serious organised crime, or at risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  criminal-exploitation:
    ask: Is the child exploited by criminals, or at risk of it?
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
    ask: Is the child trafficked, or at risk of it?
    group: complex-safeguarding
    cite:
      - {document: report, section: Complex Safeguarding Sub Group}
      - {document: report, section: Child Sexual Exploitation}
  female-genital-mutilation:
    ask: Is there a risk of female genital mutilation, or was there any?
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
    ask: Is the child groomed or abused over the internet?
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
    ask: Does the child go missing again and again?
    group: complex-safeguarding
    cite:
      - {document: report, section: Children going missing}
      - {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  missing-from-education:
    ask: "Is the child missing from education: of school age, on no roll, and not home educated?"
    group: complex-safeguarding
    cite:
      - {document: report, section: Children Missing from Education}
      - {document: report, section: Child Sexual Exploitation}
  missing-out-on-education:
    ask: Does the child have less than full-time education?
    group: special-circumstances
    cite: {document: report, section: Children Missing from Education}
  electively-home-educated:
    ask: Is the child taught at home by the parents' choice?
    group: special-circumstances
    cite: {document: report, section: Electively Home Educated Children}
  privately-fostered:
    ask: Does the child live in a private fostering arrangement?
    group: special-circumstances
    cite: {document: report, section: Private Fostering}
  looked-after-by-another-authority:
    ask: Is the child looked after by another authority, and placed in Stockport?
    group: special-circumstances
    cite: {document: report, section: Looked After Children}
  care-leaver:
    ask: Is the young person leaving care, or has left it?
    group: special-circumstances
    cite: {document: report, section: Recent successes for care leavers in Stockport}
  unaccompanied-asylum-seeker:
    ask: Does the child seek asylum without a parent or a carer?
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
    ask: Is the young person about to pass to services for adults?
    group: special-circumstances
    cite: {document: report, section: Transitions}
  mental-health-in-the-justice-system:
    ask: Does the child have mental health issues and is in the criminal justice system?
    group: special-circumstances
    cite: {document: report, section: Children with Mental Health and Emotional Wellbeing Issues in the Criminal Justice System}
  exposed-to-domestic-abuse:
    ask: Is the child exposed to domestic abuse?
    group: family-environment
    cite: {document: report, section: Children exposed to Domestic abuse}
  hurt-in-domestic-abuse:
    ask: Is the child hurt by whoever commits domestic abuse?
    group: family-environment
    cite: {document: report, section: Children exposed to Domestic abuse}
  abusive-relationship-of-own:
    ask: Is the young person in an abusive relationship?
    group: family-environment
    cite: {document: report, section: Children exposed to Domestic abuse}
  neglect:
    ask: Is the child neglected?
    group: family-environment
    cite:
      - {document: report, section: Children subject to a child protection plan}
      - {document: report, section: Neglect}
  self-neglect-in-the-household:
    ask: Does an adult in the household neglect himself or herself?
    group: family-environment
    cite: {document: report, section: Neglect}
  substance-misuse-in-the-family:
    ask: Does substance misuse play a part in the family?
    group: family-environment
    cite:
      - {document: report, section: Children exposed to Domestic abuse}
      - {document: report, section: Children subject to a child protection plan}
  mental-health-problems-in-the-family:
    ask: Does mental ill health play a part in the family?
    group: family-environment
    cite: {document: report, section: Children exposed to Domestic abuse}
  was-not-brought:
    ask: Was the child not brought to an appointment?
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
    note: reported
    cite: {document: report, section: Membership}
  development-day:
    name: Development day of the Board
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: development-day-held
    holder: partnership
    note: reported; at least one a year
    cite: {document: report, section: Membership}
  chair-and-leaders-meeting:
    name: "Meeting of the chair with the Chief Executive, the Leader, the Lead Member and the Director of Children's Services"
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: chair-and-leaders-met
    holder: independent-chair
    note: reported; new issues go up, and the chair is held to account for the Board
    cite: {document: report, section: Membership}
  # By the id of the partners' later duty, which does not bind the Board.
  yearly-report:
    name: Annual report of the Board
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: annual-report-published
    holder: partnership
    note: reported; of the year from 1 April to 31 March, no day is given
    cite: {document: report, section: The Role of Stockport Safeguarding Children Board's Annual Report}
  child-death-report:
    name: Annual report of the Child Death Overview Panel
    repeats: {every-year: 30 September}
    starts: arrangements-in-force
    met-by: child-death-report-received
    holder: cdop
    also: [cdop-annual-report, cdop-report]
    note: reported; it is presented in September, and not before
    cite: {document: report, section: Child Death Overview Panel}
  complex-safeguarding-report:
    name: Report of the sub-group on complex safeguarding to the boards
    repeats: {times: 2, per: year}
    starts: arrangements-in-force
    met-by: complex-safeguarding-reported
    holder: complex-safeguarding
    note: reported; it should
    cite: {document: report, section: Complex Safeguarding Sub Group}
  domestic-abuse-update:
    name: Update of the Domestic Abuse Steering Group
    limit: 6 months
    repeats: {every: 6 months}
    starts: arrangements-in-force
    met-by: domestic-abuse-reported
    holder: domestic-abuse-steering-group
    note: reported
    cite: {document: report, section: Domestic violence and abuse}
  private-fostering-meeting:
    name: Meeting of the Private Fostering Working Group
    repeats: {times: 4, per: year}
    starts: arrangements-in-force
    met-by: private-fostering-met
    holder: private-fostering
    note: reported; four times a year, which is not said to be once in each quarter
    cite: {document: report, section: Private Fostering}
  private-fostering-report:
    name: Annual report on private fostering
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: private-fostering-reported
    holder: private-fostering
    note: reported; the Board oversees it
    cite: {document: report, section: Private Fostering}
  providers-forum-meeting:
    name: Meeting of the Providers Forum
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: providers-forum-met
    holder: providers-forum
    note: reported
    cite: {document: report, section: Providers Forum}
  communication-meeting:
    name: Meeting of the communication sub-group
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: communication-met
    holder: communication
    note: reported
    cite: {document: report, section: Communication Sub Group}
  section-11-return:
    name: Agencies show that the changes after the section 11 moderation day are in place
    limit: none
    starts: section-11-moderation-held
    met-by: section-11-changes-shown
    holder: board-partners
    note: reported; how long after the day of moderation is not said, only when they are asked back
    cite:
      - {document: report, section: Serious Case Review improvement plan}
      - {document: report, section: Section 11 Audits}
  transition-plan:
    name: Plan for the passage to adulthood
    limit: none
    starts: fifteenth-birthday
    met-by: transition-plan-begun
    holder: local-authority
    note: reported; plans begin at the age of 15, and no time is given
    cite: {document: report, section: Transitions}
  section-11-asked-back:
    name: The agencies are asked back about the section 11 audit
    limit: 2018-12-31
    opens: 2018-12-01
    starts: arrangements-in-force
    met-by: section-11-changes-shown
    holder: board-partners
    note: reported; in December 2018
    cite: {document: report, section: Serious Case Review improvement plan}
  training-evaluation:
    name: Evaluation after a training event
    limit: 2 months
    starts: training-held
    met-by: training-evaluated
    holder: training-and-development
    note: reported
    cite: {document: report, section: Training Sub Group}
  yearly-review-in-a-permanent-placement:
    name: Review of a looked-after child in a permanent placement
    repeats: {every: 12 months}
    limit: 12 months
    starts: permanent-placement-made
    met-by: permanence-review-held
    holder: independent-reviewing-officer
    note: >-
      reported, of a number of these children, so that less is done to their lives; the regulations on the
      review of looked-after children, which go by months, are not changed by it
    cite: {document: report, section: Looked After Children}
  missing-risk-meeting:
    name: Meeting on the risks of children who go missing
    repeats: {times: 1, per: week}
    starts: missing-hub-in-operation
    met-by: missing-risk-meeting-held
    holder: local-authority
    note: >-
      reported; weekly, once the missing from home hub, a team of the authority and the police, is in
      operation; it makes action plans where the level is high
    cite: {document: report, section: Children going missing}
  tracking-checks:
    name: Checks on a child who moved away and was not found
    repeats: {times: 2, per: year}
    starts: child-not-located
    met-by: tracking-checks-run
    falls-away-with: [child-located, school-age-ended]
    holder: local-authority
    note: reported; twice a year, until the child is found or is too old for school
    cite: {document: report, section: Children Missing from Education}
  private-fostering-awareness:
    name: The Board makes private fostering known
    starts: arrangements-in-force
    met-by: private-fostering-made-known
    holder: partnership
    limit: none
    note: reported; there was a message on Twitter each month, which is not laid down for the time to come
    cite: {document: report, section: Private Fostering}
  police-audits:
    name: Audits of the police, alone and with other agencies
    repeats: {times: 3, per: year}
    starts: arrangements-in-force
    met-by: police-audit-held
    holder: police
    note: reported; three times a year
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  vulnerability-meeting:
    name: Vulnerability Meeting of the police with partners
    repeats: {times: 1, per: month}
    starts: vulnerability-meetings-begun
    met-by: vulnerability-meeting-held
    holder: police
    note: >-
      reported; monthly, on those most at risk and on how well domestic abuse is answered; one of the senior
      leaders of the police chairs it
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  threat-meeting:
    name: Daily threat meeting of partners in the MASSH
    repeats: {every: 1 day}
    limit: 1 day
    starts: threat-meetings-begun
    met-by: threat-meeting-held
    holder: police
    note: reported; planned from March 2019; whether every day of the week is meant is not said
    cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
  ccg-newsletter:
    name: Newsletter on safeguarding of the clinical commissioning group
    repeats: {times: 1, per: quarter}
    starts: newsletter-begun
    met-by: newsletter-sent
    holder: health
    note: reported; quarterly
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
        - {do: Ask the reviewing officer for its stages and time limits. Keep helping the child., who: those who disagree, by: today}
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
          The report tells that the process was renewed and made known to all staff, that it now also
          recognises practice, and that records of it were being built into a computer system; its stages and
          time limits are not described.
        cite: {document: report, section: Looked After Children}

governance:
  # All as reported: what the Board did in 2017/18, not what it was bound to.
  bodies:
    partnership:
      name: the Stockport Safeguarding Children Board
      kind: board
      chair: independent-chair
      meets: [board-meeting]
      quorum: {gap: quorum}
      members: its partner agencies, which a picture lists that is not held; the chair and the Lead Member are named
      note: reported; it has memoranda with the Children's Trust, the Health and Wellbeing Board, the Safer Stockport Partnership and the Safeguarding Adult Board
      cite: {document: report, section: Membership}
    learning-and-improvement:
      name: the learning and improvement panel
      kind: panel
      reports-to: partnership
      quorum: {gap: quorum}
      gap: membership
      note: reported; it takes on the role of the policy and practice sub-group
      cite:
        - {document: report, section: Learning and Improvement Committee}
        - {document: report, section: Policy and Practice Sub Group}
    quality-assurance:
      name: the Quality Assurance sub-group
      kind: group
      reports-to: partnership
      quorum: {gap: quorum}
      gap: membership
      note: reported; agencies were asked for data and did not supply it
      cite: {document: report, section: Quality Assurance Sub Group}
    implementation:
      name: the Implementation sub-group
      kind: group
      reports-to: partnership
      chair: head-of-safeguarding-and-learning
      quorum: {gap: quorum}
      gap: end-of-the-implementation-group
      note: reported; it received the reports of the sub-groups, attendance was poor, and it was replaced in 2018
      cite: {document: report, section: Implementation Sub Group}
    sub-group-chairs:
      name: the meeting of the sub-group chairs
      kind: group
      succeeds: [implementation]
      reports-to: partnership
      chair: independent-chair
      gap: end-of-the-implementation-group
      note: reported; in the place of the Implementation sub-group from 2018
      cite: {document: report, section: Implementation Sub Group}
    complex-safeguarding:
      name: the joint sub-group on complex safeguarding
      kind: group
      succeeds: [child-sexual-exploitation, children-at-risk]
      reports-to: partnership
      quorum: {gap: quorum}
      gap: membership
      note: reported; formed in the year of two groups that merged, it met three times
      cite:
        - {document: report, section: Complex Safeguarding Sub Group}
        - {document: report, section: Child Sexual Exploitation}
    honour-based-violence:
      name: the task and finish group on honour-based violence and forced marriage
      kind: task-and-finish
      reports-to: complex-safeguarding
      note: reported; a draft strategy was hoped to be approved in October 2018
      cite: {document: report, section: Complex Safeguarding Sub Group}
    female-genital-mutilation:
      name: the task and finish group on female genital mutilation
      kind: task-and-finish
      reports-to: complex-safeguarding
      note: reported; in its early stages
      cite: {document: report, section: Complex Safeguarding Sub Group}
    serious-organised-crime:
      name: the task and finish group on serious organised crime and criminal exploitation
      kind: task-and-finish
      reports-to: complex-safeguarding
      note: reported; to be led by the police and the Youth Offending Service, with Aspire
      cite: {document: report, section: Complex Safeguarding Sub Group}
    early-help-and-prevention:
      name: the joint Early Help and Prevention sub-group
      kind: group
      reports-to: partnership
      quorum: {gap: quorum}
      gap: membership
      note: reported; it oversees the work on transitions
      cite: {document: report, section: Transitions}
    training-and-development:
      name: the joint training sub-group
      kind: group
      reports-to: partnership
      chair: people-and-development-manager
      quorum: {gap: quorum}
      gap: membership
      note: reported
      cite: {document: report, section: Training Sub Group}
    communication:
      name: the joint communication and engagement sub-group
      kind: group
      from: 2017-04-01
      reports-to: partnership
      meets: [communication-meeting]
      quorum: {gap: quorum}
      gap: membership
      note: reported; introduced in April 2017, the day is taken to be the first
      cite: {document: report, section: Communication Sub Group}
    policy-and-practice:
      name: the Policy and Practice sub-group
      kind: group
      reports-to: partnership
      quorum: {gap: quorum}
      gap: end-of-the-policy-and-practice-group
      note: reported; meetings were cancelled for want of a quorum, whose number is not told
      cite: {document: report, section: Policy and Practice Sub Group}
    private-fostering:
      name: the Private Fostering Working Group
      kind: working-group
      reports-to: partnership
      meets: [private-fostering-meeting]
      quorum: {gap: quorum}
      note: reported
      cite: {document: report, section: Private Fostering}
    providers-forum:
      name: the Providers Forum
      kind: forum
      meets: [providers-forum-meeting]
      note: reported
      cite: {document: report, section: Providers Forum}
    cdop:
      name: the Child Death Overview Panel of Stockport, Tameside and Trafford
      kind: panel
      reports-to: partnership
      note: reported
      cite: {document: report, section: Child Death Overview Panel}
    child-sexual-exploitation:
      name: the strategic group on child sexual exploitation
      kind: group
      gap: start-of-the-complex-safeguarding-group
      note: reported; it was merged into the sub-group on complex safeguarding in the year
      cite: {document: report, section: Child Sexual Exploitation}
    children-at-risk:
      name: the sub-group on children at risk
      kind: group
      reports-to: partnership
      gap: start-of-the-complex-safeguarding-group
      note: reported; it was merged into the sub-group on complex safeguarding in the year
      cite: {document: report, section: Child Sexual Exploitation}
    domestic-abuse-steering-group:
      name: the Domestic Abuse Steering Group
      kind: group
      chair: police
      reports-to: partnership
      note: reported; new, and strategically under the Safer Stockport Partnership; it reports to the Board on what concerns children
      cite:
        - {document: report, section: Children exposed to Domestic abuse}
        - {document: report, section: Domestic violence and abuse}
    children-missing-education:
      name: the task and finish group on children missing education
      kind: task-and-finish
      note: reported; it made a dashboard of children who are not in full-time education
      cite: {document: report, section: Children Missing from Education}

  seats:
    # The list of members (Appendix A) is a picture.
    independent-chair:
      name: the independent chair
      body: [partnership, sub-group-chairs]
      class: chair
      note: reported
      cite:
        - {document: report, section: Membership}
        - {document: report, section: Implementation Sub Group}
    lead-member:
      name: the Lead Member for Children
      body: partnership
      agency: local-authority
      gap: membership
      note: reported to be a member; no class is given
      cite: {document: report, section: Membership}
    implementation-chair:
      name: the Head of Safeguarding and Learning
      body: implementation
      agency: local-authority
      class: chair
      note: reported
      cite: {document: report, section: Implementation Sub Group}
    training-chair:
      name: the manager of People and Organisational Development
      body: training-and-development
      agency: local-authority
      class: chair
      note: reported
      cite: {document: report, section: Training Sub Group}
    private-fostering-social-care:
      name: "children's social care"
      body: private-fostering
      agency: local-authority
      gap: classes-of-seats-in-the-groups
      note: reported
      cite: {document: report, section: Private Fostering}
    private-fostering-youth-offending:
      name: the Youth Offending Service
      body: private-fostering
      agency: youth-offending-team
      gap: classes-of-seats-in-the-groups
      note: reported
      cite: {document: report, section: Private Fostering}
    private-fostering-education:
      name: a representative of education
      body: private-fostering
      gap: classes-of-seats-in-the-groups
      note: reported
      cite: {document: report, section: Private Fostering}
    private-fostering-health:
      name: a representative of health
      body: private-fostering
      gap: classes-of-seats-in-the-groups
      note: reported
      cite: {document: report, section: Private Fostering}
    private-fostering-early-help:
      name: a representative of early help
      body: private-fostering
      gap: classes-of-seats-in-the-groups
      note: reported
      cite: {document: report, section: Private Fostering}
    private-fostering-childrens-rights:
      name: "a representative of children's rights"
      body: private-fostering
      gap: classes-of-seats-in-the-groups
      note: reported
      cite: {document: report, section: Private Fostering}
    private-fostering-others:
      name: "somebody of education, health, early help or children's rights"
      body: private-fostering
      standing: one-of-several
      gap: classes-of-seats-in-the-groups
      note: reported
      cite: {document: report, section: Private Fostering}
    organised-crime-police:
      name: the police
      body: serious-organised-crime
      agency: police
      gap: classes-of-seats-in-the-groups
      note: reported to lead it
      cite: {document: report, section: Complex Safeguarding Sub Group}
    organised-crime-youth-offending:
      name: the Youth Offending Service
      body: serious-organised-crime
      agency: youth-offending-team
      gap: classes-of-seats-in-the-groups
      note: reported to lead it
      cite: {document: report, section: Complex Safeguarding Sub Group}
    organised-crime-leads:
      name: somebody of the police or the Youth Offending Service
      body: serious-organised-crime
      standing: one-of-several
      gap: classes-of-seats-in-the-groups
      note: reported to lead it
      cite: {document: report, section: Complex Safeguarding Sub Group}

  one-person-two-seats: {gap: one-person-two-seats, cite: {document: report, section: Membership}}

  attendance:
    note: reported; partners are expected at every meeting, attendance is monitored and the chair challenges absence
    cite:
      - {document: report, section: Membership}
      - {document: report, section: Structure}
    minimums:
      - {id: every-meeting, per-cent: 100, body: partnership, note: reported as an expectation, cite: {document: report, section: Membership}}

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
      note: the role of the Policy and Practice sub-group was to go to it, as reported for 2017/18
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
      note: of serious case reviews, as reported for 2017/18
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
      note: somebody else conducts it, as reported for 2017/18
      cite: {document: report, section: Local Authority Designated Officer}
    - id: designated-officer-does-not-investigate
      body: designated-officer
      act: conduct
      matter: allegation-investigation
      forbidden: true
      note: the officer oversees it, as reported for 2017/18
      cite: {document: report, section: Local Authority Designated Officer}
    - id: reviewing-officer-reviews-care-plan
      body: independent-reviewing-officer
      act: review
      matter: care-plan
      note: of every looked-after child and care leaver, as reported for 2017/18
      cite: {document: report, section: Looked After Children}
    - id: authority-assesses-private-fostering
      body: local-authority
      act: assess
      matter: private-fostering-arrangement
      note: it has to be told of one, and to find whether it is suitable, as reported for 2017/18
      cite: {document: report, section: Private Fostering}
    - id: steering-group-reviews-audit-actions
      body: domestic-abuse-steering-group
      act: review
      matter: domestic-abuse-audit-actions
      note: during 2018/19, as reported for 2017/18
      cite: {document: report, section: Domestic violence and abuse}

  checklists:
    representative:
      name: What a member of the Board should be able to do
      note: reported
      cite: {document: report, section: Membership}
      tests:
        - id: holds-a-strategic-role
          ask: "Does the person hold a strategic role in the organisation's safeguarding?"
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
      name: The section 11 audit with a day of moderation, as reported
      cite:
        - {document: report, section: Serious Case Review improvement plan}
        - {document: report, section: Section 11 Audits}
      stages:
        - id: presentation
          name: The agencies present their plans on one day
          do: present the plan
          holder: quality-assurance
          leads-to: [carried-forward]
          note: reported; the model of Greater Manchester
          cite: {document: report, section: Serious Case Review improvement plan}
        - id: carried-forward
          name: Changes are carried forward
          do: show that the changes are in place
          holder: board-partners
          clocks: [section-11-return]
          note: reported
          cite: {document: report, section: Serious Case Review improvement plan}
      acts:
        plan-presented:
          name: An agency presents its plan
          repeats: true
          enters: presentation
          note: reported
          cite: {document: report, section: Serious Case Review improvement plan}
        section-11-moderation-held:
          name: The panel moderates the plans
          expects: [plan-presented]
          enters: carried-forward
          note: reported
          cite:
            - {document: report, section: Serious Case Review improvement plan}
            - {document: report, section: Section 11 Audits}
        change-asked:
          name: A change is asked of an agency
          after: [section-11-moderation-held]
          repeats: true
          note: reported
          cite: {document: report, section: Serious Case Review improvement plan}
        section-11-changes-shown:
          name: The agencies show that the changes are in place
          after: [section-11-moderation-held]
          closes: completed
          note: reported
          cite: {document: report, section: Serious Case Review improvement plan}

  boards:
    safeguarding-children-board:
      name: the Stockport Safeguarding Children Board
      gap: memoranda-not-held
      note: reported; memoranda with the four others were reviewed
      cite:
        - {document: report, section: Membership}
        - {document: report, section: Evaluation of the Effectiveness of the SSCB}
    childrens-trust: {name: the Children's Trust, gap: memoranda-not-held, note: reported, cite: {document: report, section: Membership}}
    health-and-wellbeing-board:
      name: the Health and Wellbeing Board
      gap: memoranda-not-held
      note: reported; there was work left to do in shaping its work
      cite:
        - {document: report, section: Membership}
        - {document: report, section: Evaluation of the Effectiveness of the SSCB}
    safer-stockport-partnership:
      name: the Safer Stockport Partnership
      leads-on: [domestic-abuse]
      gap: memoranda-not-held
      note: reported; it reports on domestic abuse to the Board
      cite:
        - {document: report, section: Children exposed to Domestic abuse}
        - {document: report, section: Membership}
    safeguarding-adults-board:
      name: the Safeguarding Adult Board
      gap: memoranda-not-held
      note: reported; one chair for both boards
      cite:
        - {document: report, section: Membership}
        - {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}

  scrutiny:
    - id: independent-chair
      level: partnership
      of: the partners
      by: [independent-chair]
      note: reported
      cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
    - id: inspection
      level: partnership
      of: the Board
      by: [ofsted]
      note: reported
      cite: {document: report, section: Evaluation of the Effectiveness of the SSCB}
    - id: scrutiny-group
      level: partnership
      of: the annual report
      by: [scrutiny-group]
      note: reported
      cite: {document: report, section: Membership}
    - id: front-line-visits
      level: operational
      of: practice at the front line
      by: [board-partners]
      note: reported
      cite: {document: report, section: Section 11 Audits}
    - id: multi-agency-audit
      level: operational
      of: practice
      by: [quality-assurance]
      note: reported not to be where the Board wanted it
      cite: {document: report, section: Quality Assurance Sub Group}

  # What the section 11 audit looked for: three.
  expectations:
    culture-of-safeguarding:
      name: A culture of safeguarding children
      set: section-11
      note: reported
      cite: {document: report, section: Section 11 Audits}
    safe-organisation: {name: A safe organisation, set: section-11, note: reported, cite: {document: report, section: Section 11 Audits}}
    voice:
      name: "The voice of the child, of staff and of the community"
      set: section-11
      note: reported
      cite: {document: report, section: Section 11 Audits}

  reports:
    annual-report:
      name: Annual report
      by: partnership
      contents: [work-and-effectiveness, achievements-and-challenges]
      recipients: [chief-executive, leader-of-the-council, police-and-crime-commissioner, health-and-wellbeing-board, scrutiny-group, public]
      clocks: [yearly-report]
      note: reported
      cite:
        - {document: report, section: The Role of Stockport Safeguarding Children Board's Annual Report}
        - {document: report, section: Membership}
    complex-safeguarding-report:
      name: Report on complex safeguarding
      by: complex-safeguarding
      recipients: [partnership, safeguarding-adults-board]
      clocks: [complex-safeguarding-report]
      note: reported
      cite: {document: report, section: Complex Safeguarding Sub Group}
    domestic-abuse-update:
      name: Update on domestic abuse
      by: domestic-abuse-steering-group
      recipients: [partnership]
      clocks: [domestic-abuse-update]
      note: reported
      cite: {document: report, section: Domestic violence and abuse}
    private-fostering-report:
      name: Annual report on private fostering
      by: private-fostering
      recipients: [partnership]
      clocks: [private-fostering-report]
      note: reported
      cite: {document: report, section: Private Fostering}
    child-death-report:
      name: Annual report of the Child Death Overview Panel
      by: cdop
      recipients: [partnership]
      clocks: [child-death-report]
      note: reported
      cite: {document: report, section: Child Death Overview Panel}

  sources-of-assurance:
    data-set:
      name: "The data set, made narrower in the year"
      note: reported
      cite:
        - {document: report, section: Evaluation of the Effectiveness of the SSCB}
        - {document: report, section: Quality Assurance Sub Group}
    multi-agency-audit: {name: Audits by several agencies, note: reported, cite: {document: report, section: Quality Assurance Sub Group}}
    single-agency-audit:
      name: Audits by single agencies
      note: reported
      cite:
        - {document: report, section: Quality Assurance Sub Group}
        - {document: report, section: Evaluation of the Effectiveness of the SSCB}
    section-11: {name: The section 11 audit, note: reported, cite: {document: report, section: Section 11 Audits}}
    front-line-visits: {name: Visits to the front line, note: reported, cite: {document: report, section: Section 11 Audits}}

  submissions:
    data:
      name: Data for the data set
      by: [board-partners]
      gap: when-data-is-due
      note: "to the Quality Assurance group; reported; asked for, and supplied by the local authority only"
      cite: {document: report, section: Quality Assurance Sub Group}
  audits:
    year:
      name: Audits that the Quality Assurance sub-group followed in the year
      by: quality-assurance
      topics: [domestic-abuse, front-door-domestic-abuse, children-on-a-protection-plan]
      note: reported; one was led by the police
      cite:
        - {document: report, section: Quality Assurance Sub Group}
        - {document: report, section: Children subject to a child protection plan}
    section-11:
      name: Audits of agencies under section 11
      by: quality-assurance
      topics: [culture-of-safeguarding, a-safe-organisation, voice-of-the-child-staff-and-community]
      note: reported; the main agencies presented their plans on one day of moderation
      cite: {document: report, section: Serious Case Review improvement plan}

  sunset:
    - id: plan-for-the-partnership
      what: the three lead partners have to set out the new partnership
      by: 2019-06-30
      gap: when-the-partnership-starts
      note: reported; June 2019 is given, here its last day
      cite:
        - {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
        - {document: report, section: Next steps}
    - id: board-replaced
      what: the functions of the Board stay in place
      by: 2019-09-28
      gap: when-the-partnership-starts
      note: reported; until September 2019, here the day before the statutory limit
      verified: false
      because: the report gives the month
      cite:
        - {document: report, section: Role of the Stockport Safeguarding Children Board (SSCB)}
        - {document: report, section: Introduction from the Chair}
  responsibilities:
    shared-responsibility:
      name: Share the responsibility for what the Board has to do
      of: [board-partners]
      set: roles
      note: reported
      cite: {document: report, section: Membership}
    head-of-service-oversees:
      name: Have strategic oversight of the work of the Board
      of: [head-of-safeguarding-and-learning]
      set: roles
      note: reported
      cite: {document: report, section: Stockport Safeguarding Children Board}
    business-manager-coordinates:
      name: Coordinate the work of the Board
      of: [business-manager]
      set: roles
      note: reported
      cite: {document: report, section: Stockport Safeguarding Children Board}
    chair-escalates:
      name: Take new issues up to the leaders of the council, and be held to account for the Board
      of: [independent-chair]
      set: roles
      note: reported
      cite: {document: report, section: Membership}
    learning-panel-considers:
      name: >-
        Look at cases for a serious case review or a lesser one, and at serious incidents and deaths of which
        Ofsted was told
      of: [learning-and-improvement]
      set: functions
      note: reported
      cite: {document: report, section: Learning and Improvement Committee}
    quality-assurance-oversees:
      name: Oversee audits of several agencies and of single ones, and the action plans of serious case reviews
      of: [quality-assurance]
      set: functions
      note: reported
      cite: {document: report, section: Quality Assurance Sub Group}
    complex-safeguarding-oversees:
      name: Oversee the strategy and the work on each area of complex safeguarding
      of: [complex-safeguarding]
      set: functions
      note: reported
      cite: {document: report, section: Complex Safeguarding Sub Group}
    early-help-oversees-transitions:
      name: Oversee the work on transitions
      of: [early-help-and-prevention]
      set: functions
      note: reported
      cite: {document: report, section: Transitions}
    communication-promotes-awareness:
      name: Promote awareness of safeguarding in Stockport, and engage with the public
      of: [communication]
      set: functions
      note: reported
      cite: {document: report, section: Communication Sub Group}
    lessons-passed-on-quickly:
      name: Bring key messages and what reviews teach to professionals quickly
      of: [communication]
      set: functions
      note: reported
      cite: {document: report, section: Communication Sub Group}
    publication-coordinated:
      name: Coordinate the publication of a serious case review between the agencies
      of: [communication]
      set: functions
      note: reported
      cite: {document: report, section: Communication Sub Group}
    honour-based-violence-pathways:
      name: Set out referral pathways, and how to respond to a concern about honour-based violence
      of: [honour-based-violence]
      set: functions
      note: reported
      cite: {document: report, section: Complex Safeguarding Sub Group}
    honour-based-violence-specialists:
      name: See that services are sensitive to culture, and that specialists respond first
      of: [honour-based-violence]
      set: functions
      note: reported
      cite: {document: report, section: Complex Safeguarding Sub Group}
    honour-based-violence-awareness:
      name: Raise awareness in the workforce and communities, and train them
      of: [honour-based-violence]
      set: functions
      note: reported
      cite: {document: report, section: Complex Safeguarding Sub Group}
    dashboard-watched:
      name: Watch a dashboard of children who miss out on education, and solve single cases
      of: [children-missing-education]
      set: functions
      note: reported
      cite: {document: report, section: Children Missing from Education}
    moves-out-of-the-borough-tracked:
      name: Follow children who move away until they are found elsewhere, on a roll or on that area's list
      of: [local-authority]
      set: roles
      note: reported
      cite: {document: report, section: Children Missing from Education}
    concern-raised-with-the-massh:
      name: Tell the MASSH of a child who leaves without a word of where to, where that gives concern
      of: [local-authority]
      set: roles
      note: reported
      cite: {document: report, section: Children Missing from Education}
    missing-education-policy-renewed:
      name: Bring the policy on children missing from education up to date with each new guidance
      of: [local-authority]
      set: roles
      note: reported
      cite: {document: report, section: Children Missing from Education}
    home-education-watched:
      name: Watch arrangements of elective home education closely
      of: [local-authority]
      set: roles
      note: reported
      cite: {document: report, section: Electively Home Educated Children}
    reviewing-officers-linked-to-teams:
      name: Be linked with a team or a locality, and monitor between reviews
      of: [independent-reviewing-officer]
      set: roles
      note: reported
      cite: {document: report, section: Looked After Children}
    report-if-you-cannot-come:
      name: Send a report or an update to a team around the child when not able to come
      of: [practitioner]
      set: roles
      note: reported
      cite: {document: report, section: Children subject to a child protection plan}
    police-in-strategy-meetings:
      name: Contribute to every strategy discussion
      of: [police]
      set: roles
      note: reported; that they miss conferences was raised with them
      cite: {document: report, section: Children subject to a child protection plan}
    seventeen-in-custody:
      name: Give a young person of 17 in custody the support that those of 15 and 16 have
      of: [police]
      set: roles
      note: reported
      cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
    missing-handed-over:
      name: Hand over from shift to shift who is missing from home
      of: [police]
      set: roles
      note: reported
      cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
    daily-life-lived:
      name: Look at the daily life of children who are too young to speak
      of: [police]
      set: roles
      note: reported
      cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
    visits-after-domestic-abuse:
      name: Visit after each incident of domestic abuse of standard or low risk, day by day
      of: [police]
      set: roles
      note: reported
      cite: {document: report, section: Appendix B, paragraph: Greater Manchester Police}
    safer-stockport-on-domestic-abuse:
      name: >-
        Answer strategically for the work on domestic abuse, and report to the Board on what concerns children
      of: [safer-stockport-partnership]
      set: functions
      note: reported
      cite: {document: report, section: Children exposed to Domestic abuse}

funding:
  # Appendix C is a statement for one year, not a rule; its lines are the headings.
  pool:
    says: The board's work is paid for by what its partners contribute.
    clock: contribution
    cite: {document: report, section: Finance}
  headings:
    partner-contributions: {name: Contributions of partners, kind: income, cite: {document: report, section: Appendix C}}
    cafcass: {name: CAFCASS, kind: income, under: partner-contributions, cite: {document: report, section: Appendix C}}
    stockport-nhs-foundation-trust: {name: Stockport NHS Foundation Trust, kind: income, under: partner-contributions, cite: {document: report, section: Appendix C}}
    gm-police: {name: Greater Manchester Police, kind: income, under: partner-contributions, cite: {document: report, section: Appendix C}}
    probation: {name: Probation, kind: income, under: partner-contributions, cite: {document: report, section: Appendix C}}
    nhs-ccg: {name: NHS clinical commissioning group, kind: income, under: partner-contributions, cite: {document: report, section: Appendix C}}
    authority-and-training: {name: "Training, the local authority and its reserves", kind: income, cite: {document: report, section: Appendix C}}
    training-income: {name: Income from training, kind: income, under: authority-and-training, cite: {document: report, section: Appendix C}}
    local-authority-contribution: {name: Contribution of the local authority, kind: income, under: authority-and-training, cite: {document: report, section: Appendix C}}
    local-authority-reserves-for-reviews: {name: Reserves of the local authority for reviews, kind: income, under: authority-and-training, cite: {document: report, section: Appendix C}}
    staffing-and-chair: {name: Staffing and the independent chair, kind: expenditure, cite: {document: report, section: Appendix C}}
    staffing: {name: Staffing, kind: expenditure, under: staffing-and-chair, cite: {document: report, section: Appendix C}}
    independent-chair-costs: {name: The independent chair, kind: expenditure, under: staffing-and-chair, cite: {document: report, section: Appendix C}}
    other-costs: {name: Other costs, kind: expenditure, cite: {document: report, section: Appendix C}}
    reviews: {name: Serious case reviews and learning reviews, kind: expenditure, under: other-costs, cite: {document: report, section: Appendix C}}
    sundries: {name: Sundries, kind: expenditure, under: other-costs, cite: {document: report, section: Appendix C}}
    venues-and-refreshments: {name: "Conferences, venues and refreshments", kind: expenditure, under: other-costs, cite: {document: report, section: Appendix C}}
    cdop: {name: Child death overview panel, kind: expenditure, under: other-costs, cite: {document: report, section: Appendix C}}
  contributors:
    cafcass: {name: CAFCASS, heading: cafcass, cite: {document: report, section: Appendix C}}
    stockport-nhs-foundation-trust: {name: Stockport NHS Foundation Trust, heading: stockport-nhs-foundation-trust, cite: {document: report, section: Appendix C}}
    police: {name: Greater Manchester Police, heading: gm-police, cite: {document: report, section: Appendix C}}
    probation: {name: the probation service, heading: probation, cite: {document: report, section: Appendix C}}
    health: {name: the NHS clinical commissioning group, heading: nhs-ccg, cite: {document: report, section: Appendix C}}
    local-authority: {name: the local authority, heading: local-authority-contribution, cite: {document: report, section: Appendix C}}
  reserves:
    local-authority-reserve-for-reviews:
      name: the local authority's reserve for reviews
      purpose: serious case reviews and learning reviews
      outside: true
      heading: local-authority-reserves-for-reviews
      for: reviews
      gap: reserve-draw-down
      note: the report gives what came out of it in the year, and no rule
      cite: {document: report, section: Appendix C}
  recipients:
    independent-chair: {heading: independent-chair-costs, who: independent-chair, says: The independent chair is paid from the fund., cite: {document: report, section: Appendix C}}
    cdop: {heading: cdop, who: cdop, says: The Child Death Overview Panel is given money from the fund., cite: {document: report, section: Appendix C}}
  year-end:
    says: What becomes of what is left, or lacking, at the end of a year is not said here.
    gap: overspend
    cite: {document: report, section: Appendix C}

gaps:
  - id: overspend
    where: funding/year-end
    says: what becomes of a year that ends over its income, and who makes it up, is not said
    could-be: [carried-forward, made-up-by-contributors, borne-by-one]
    means:
      carried-forward: {overspend: carried-forward}
      made-up-by-contributors: {overspend: made-up-by-contributors}
      borne-by-one: {overspend: borne-by-one}
    cite: {document: report, section: Appendix C}
  - id: reserve-draw-down
    where: funding/reserves/local-authority-reserve-for-reviews
    says: by whose decision the local authority's reserve for reviews is drawn on, and how far, is not said
    could-be: [as-the-local-authority-decides, as-the-board-asks]
    means:
      as-the-local-authority-decides: {draw-down: when the local authority decides on it}
      as-the-board-asks: {draw-down: when the Board asks for it}
    cite: {document: report, section: Appendix C}
  - id: share-of-children
    where: figures/share-of-children
    says: 62,900 of 285,000 is 22.1 per cent; 21.6 is printed
    cite: {document: report, section: Stockport Context}
  - id: number-of-referrals
    where: figures/referrals
    says: 3,442 referrals are printed in one place, 3,532 in another
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Social Care Involvement with Families}
  - id: referrals-to-assessment
    where: figures/referrals-to-assessment
    says: 96.8 per cent of 3,532 referrals are 3,419; 3,529 authorised assessments are printed
    cite:
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Safeguarding Activity overview}
  - id: enquiries-to-conference
    where: figures/section-47-to-conference
    says: >-
      84.1 per cent of 1,084 enquiries are said to have led to a conference; 450 children with one are 41.5 per
      cent of that number
    cite:
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Safeguarding Activity overview}
  - id: plans-by-category
    where: figures/child-protection-plans
    says: the categories of 2018 add up to 331; 332 is printed as their total
    cite: {document: report, section: Children subject to a child protection plan}
  - id: growth-of-plans
    where: figures/growth-of-plans
    says: from 239 to 332 is 38.9 per cent; 40 per cent is printed in one paragraph and almost 38 in the next
    cite: {document: report, section: Children subject to a child protection plan}
  - id: shares-of-plans
    where: figures/share-of-emotional-abuse
    says: the printed shares of the categories add up to 1.01
    cite: {document: report, section: Safeguarding Activity overview}
  - id: children-of-other-authorities
    where: figures/looked-after-by-other-authorities
    says: 445, 455 and 457 are printed for the same year in three places
    cite:
      - {document: report, section: Safeguarding Activity overview}
      - {document: report, section: Social Care Involvement with Families}
      - {document: report, section: Looked After Children}
  - id: growth-of-children-of-other-authorities
    where: figures/growth-of-other-authorities-children
    says: 171 per cent is printed; from 267 to 457 is 71 per cent more
    cite: {document: report, section: Looked After Children}
  - id: trend-of-missing
    where: figures/missing-from-home
    says: >-
      slight increases are told; in the table 329 episodes from home fell to 311, and 165 from care to 164
    cite: {document: report, section: Children going missing}
  - id: domestic-abuse-row
    where: figures/domestic-abuse-referrals-to-massh
    says: the row has the same numbers as the totals of looked-after children of those years
    cite:
      - {document: report, section: Children exposed to Domestic abuse}
      - {document: report, section: Looked After Children}
  - id: designated-officer-totals
    where: figures/lado-total
    says: >-
      the consultations are in the total of the first year and not in that of the second; and the overview calls
      them referrals
    cite:
      - {document: report, section: Local Authority Designated Officer}
      - {document: report, section: Safeguarding Activity overview}
  - id: areas-of-complex-safeguarding
    where: definitions/areas-of-the-sub-group
    says: one list of what complex safeguarding is has domestic abuse and missing children in it, the other has not
    cite:
      - {document: report, section: Child Sexual Exploitation}
      - {document: report, section: Complex Safeguarding Sub Group}
  - id: areas-of-the-improvement-plan
    where: priorities/improve-assessment
    says: >-
      the four areas are assessment, plans, quality of meetings and supervision in two places, and assessment,
      planning, training and supervision in a third
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Serious Case Review improvement plan}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  - id: issue-resolution-not-described
    where: escalation/ladders/issue-resolution
    says: the stages of the Issue Resolution Process, who holds them and their time limits are not described
    could-be: [issue-resolution-process]
    means:
      issue-resolution-process: needs-rules
    cite: {document: report, section: Looked After Children}
  - id: quorum
    where: governance/bodies
    says: >-
      meetings of a sub-group were cancelled because it was not quorate, so that there is a rule; how many, or
      who, must be there stands in terms of reference that are not held
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: report, section: Policy and Practice Sub Group}
  - id: membership
    where: governance/seats
    says: the members of the Board stand in a picture (Appendix A), those of most sub-groups nowhere
    could-be: [appendix-a, terms-of-reference]
    means:
      appendix-a: needs-rules
      terms-of-reference: needs-rules
    cite:
      - {document: report, section: Appendix A}
      - {document: report, section: Membership}
  - id: end-of-the-implementation-group
    where: governance/bodies/implementation
    says: on which day of 2018 the meeting of the sub-group chairs replaced the Implementation sub-group is not said
    could-be: [in-2018]
    cite: {document: report, section: Implementation Sub Group}
  - id: end-of-the-policy-and-practice-group
    where: governance/bodies/policy-and-practice
    says: when the role of the Policy and Practice sub-group passes to the learning and improvement group is not said
    could-be: [in-2018]
    cite: {document: report, section: Policy and Practice Sub Group}
  - id: one-person-two-seats
    where: governance/one-person-two-seats
    says: how somebody counts who sits for two members is not said
    could-be: [once, twice]
    means:
      once: {counts: once}
      twice: {counts: twice}
    cite: {document: report, section: Membership}
  - id: memoranda-not-held
    where: governance/boards
    says: what each board answers for stands in memoranda of understanding, which are not held
    could-be: [memoranda]
    means:
      memoranda: needs-rules
    cite:
      - {document: report, section: Membership}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  - id: when-data-is-due
    where: governance/submissions/data
    says: by when agencies were asked for their data is not told
    could-be: [quarterly]
    means:
      quarterly: {per: quarter}
    cite: {document: report, section: Quality Assurance Sub Group}
  - id: section-11-cycle
    where: governance/procedures/section-11-audit
    says: whether the day of moderation comes back every year is not said; agencies were asked back in December 2018
    could-be: [every-year, every-two-years]
    cite:
      - {document: report, section: Serious Case Review improvement plan}
      - {document: report, section: Section 11 Audits}
  - id: meetings-of-the-sub-groups
    where: governance/bodies
    says: how often most sub-groups meet is not told
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: report, section: Structure}
  - id: month-of-the-inspection
    where: governance/scrutiny/inspection
    says: the report dates the inspection to June and to September 2017
    could-be: [june-2017, september-2017]
    cite:
      - {document: report, section: Introduction from the Chair}
      - {document: report, section: Evaluation of the Effectiveness of the SSCB}
  - id: classes-of-seats-in-the-groups
    where: governance/seats
    says: how those who sit in the groups take part, and whether they take part in a decision, is not said
    could-be: [core, adviser]
    means:
      core: {class: core}
      adviser: {class: adviser}
    cite:
      - {document: report, section: Private Fostering}
      - {document: report, section: Complex Safeguarding Sub Group}
  - id: when-the-partnership-starts
    where: governance/sunset/board-replaced
    says: the new partnership is said to be in place by June 2019 in one place, and by September 2019 in two others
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
    says: on which day of the year the two groups became the sub-group on complex safeguarding is not said
    could-be: [in-2017-18]
    cite: {document: report, section: Child Sexual Exploitation}
  - id: which-children-are-reviewed-yearly
    where: timescales/yearly-review-in-a-permanent-placement
    says: which of the looked-after children in permanent placements are reviewed once a year, and who decides on it, is not said
    could-be: [as-the-reviewing-officer-decides]
    cite: {document: report, section: Looked After Children}
  - id: money-for-quality-assurance
    where: funding/headings/authority-and-training
    says: >-
      schools, the Education Director and the Adults Board are said to pay for quality assurance; the statement of
      the year has no line for their money
    could-be: [in-another-account, in-another-line]
    cite:
      - {document: report, section: Finance}
      - {document: report, section: Quality Assurance Sub Group}
      - {document: report, section: Appendix C}

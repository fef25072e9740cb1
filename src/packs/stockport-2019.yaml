# SPDX-License-Identifier: LGPL-2.1-or-later
# Stockport's arrangements of 2019, in the project's own words.
safeguard-pack: 1
id: stockport-2019
area: stockport
title: Safeguarding Children in Stockport (2019)
in-force:
  from: 2019-09-29
  to: 2024-12-31
  verified: false
  because: the document gives no day; these are the statutory outer limits
# The document says 2019 and no more: unverified, as the first day in force is.
published: 2019-09-29
builds-on: [england, greater-manchester]
sources:
  arrangements:
    title: Safeguarding Children in Stockport
    published: 2019
    by: Stockport Safeguarding Children Partnership
    # From first to last; the first is printed "Forward".
    sections:
      - section: Contents
        not-a-rule: a list of what follows, which calls the Rapid Review Panel a Rapid Response Panel
      - section: Foreword
        left-out:
          - {what: the praise of those who work for the partnership, because: it asks nothing of anybody}
      - National Context
      - section: Local Context
        paragraphs:
          - Safeguarding for Young People
          - Effective Support - Stockport Early Help Model and Continuum of Need
          - paragraph: What is Stockport Family?
            left-out:
              - {what: how schools help to design services, because: it tells of work in hand and lays nothing down}
          - paragraph: What do we mean by 'prevention and early help' provision?
            left-out:
              - what: the paragraph on the strategy as it is printed the first time
                because: it is printed again at once, with the new name of the Children's Trust
      - Arrangements for the Safeguarding Partners to Work Together
      - Statutory Partners as determined in Working Together 2018
      - Aims of the Safeguarding Partnership
      - Our Partnership Vision for the Children, Families and Communities of Stockport
      - Our Values that Underpin the Vision
      - Stockport Safeguarding Partnership Quality Assurance Model
      - Engaging with Children and Young People (Triangulation)
      - Annual Report
      - Child Death Overview Panel (CDOP)
      - section: Engaging with Front Line Practice
        left-out:
          - {what: that the first visits were well received, because: it tells of the year before and asks nothing}
      - section: Governance arrangements
        paragraphs:
          - The Executive of the Stockport Safeguarding Children Partnership
          - Safeguarding Children Executive
          - Partnership Groups
          - Accountability and Delegated Authority
          - Practice Improvement Partnership
          - Rapid Review Panel
          - Quality Assurance and Scrutiny Partnership
          - Joint Partnership Working Groups
          - Complex Safeguarding
          - Early Help and Prevention
          - Training and Development
      - section: Wider Partnership Engagement
        paragraphs:
          - Safeguarding Learning Hub
          - Relevant Agencies
          - The Partnership Offer Across All the Relevant Agencies
      - section: Working with Other Strategic Boards in Stockport
        paragraphs:
          - paragraph: Alignment with the Adult Safeguarding Board
            left-out:
              - what: the eighteen months that went into bringing the boards together
                because: they lie before the arrangements
      - Local Child Safeguarding Practice Reviews
      - section: Reporting Serious Incidents
        left-out:
          - {what: that the process was reviewed, because: "the pathway that came of it is linked, and not held"}
      - section: Arrangements for Independent Scrutiny
        left-out:
          - {what: that the board had good lay members, because: what is to become of lay members is a gap}
      - How early years settings, schools and other educational establishments will be included
      - section: How any youth custody and residential homes for children will be included
        left-out:
          - what: that the Youth Offending Service gives a family programme on domestic abuse and buys activities in
            because: these are services of one agency, for which the arrangements set no rule
        paragraphs:
          - paragraph: Provider Forum
            left-out:
              - {what: that delegates spend fifteen minutes at each of four tables, because: it describes past meetings}
      - Escalation and Dispute Resolution
      - Information Sharing and Hosting Arrangements
      - How the Arrangements will be Funded
      - section: How to report a concern about a child
        paragraphs: [Members of the public, Professionals, Level 1, Level 2, Level 3, Level 4]
  threshold-document:
    title: Child Concern Continuum (Levels of Need)
    by: Stockport Safeguarding Children Partnership
    verified: false
    because: the arrangements link to it; its text was not available to the project
  panel-guidance:
    title: Child Safeguarding Practice Review Panel, guidance for safeguarding partners
    by: Child Safeguarding Practice Review Panel
  temporary-relaxation:
    title: Temporary relaxation of the time limits for reviews from 30 March 2020
    note: national; what was relaxed, and from when, was read in agreeing public pages; its own wording was not
  children-act-1989:
    title: Children Act 1989
    law: true
    url: https://www.legislation.gov.uk/ukpga/1989/41
status:
  reading: the project's own reading of the published text

contacts:
  massh-telephone:
    name: the Multi-Agency Safeguarding and Support Hub (MASSH)
    for: members of the public who worry about a child
    # The document gives no hours: outside those of an office the council's main number is surer.
    concerns: office-hours
    telephone: 0161 217 6028
    note: as printed in 2019
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Members of the public}
  massh-form:
    name: the Multi-Agency Safeguarding and Support Hub (MASSH)
    for: professionals, once the level of need is decided
    url: https://www.stockport.gov.uk/contacting-the-massh
    note: as printed in 2019
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Professionals}
  police-emergency:
    name: the police
    for: anybody, where a child is in danger right now
    telephone: "999"
    note: as printed in 2019
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Members of the public}

not-shown:
  threshold-document:
    name: The Child Concern Continuum (Levels of Need)
    says: a linked document; the four levels are printed as a summary of it
    cite:
      - document: arrangements
        section: Local Context
        paragraph: What do we mean by 'prevention and early help' provision?
      - {document: arrangements, section: How to report a concern about a child, paragraph: Professionals}
  early-help-strategy:
    name: The Prevention and Early Help Strategy
    says: a linked document; its aims are in the text
    cite:
      document: arrangements
      section: Local Context
      paragraph: What do we mean by 'prevention and early help' provision?
  child-protection-plan-chart:
    name: The chart of child protection plans
    says: a picture; the report for 2017/18 prints its shares
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}
  picture-of-a-childhood-in-stockport:
    name: What it is like to be a child in Stockport
    says: listed in the contents; a page of pictures
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}
  quality-assurance-model:
    name: The picture of the quality assurance model
    says: a picture; its three elements are in the text
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  structure:
    name: The chart of governance
    says: a picture; the groups and whom they report to are in the text
    cite: {document: arrangements, section: Governance arrangements}
  boards:
    name: The chart of the strategic boards
    says: a picture; what each board answers for is in the text
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  memorandum-of-the-boards:
    name: The Memorandum of Understanding between the boards
    says: described; its wording is not in the document
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  statement-of-commitment:
    name: The Statement of Commitment in its form of 2019
    says: said to be on the partnership's site
    cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
  policies-and-training:
    name: The policies of several agencies and the training offer
    says: linked pages
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  pathway-for-serious-incidents:
    name: The revised pathway for serious incidents
    says: said to be on the partnership's site
    cite: {document: arrangements, section: Reporting Serious Incidents}
  standards-board-memorandum:
    name: The memorandum with the Greater Manchester Standards Board
    says: it was still to be made
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  information-sharing-procedures:
    name: The Greater Manchester Information Sharing Procedures
    says: named as the framework; not in the document
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  ideals-of-learning:
    name: The ideals of the style of learning
    says: announced; nothing follows in the text
    cite: {document: arrangements, section: Governance arrangements, paragraph: Training and Development}

definitions:
  safeguarding-partners:
    name: Safeguarding partners
    says: >-
      the local authority, the chief officer of police and the clinical commissioning group, who lead in the place
      of the board and have a duty to make arrangements with the relevant agencies, under the guidance of 2018
    cite: {document: arrangements, section: National Context}
  partners-of-stockport:
    name: The three partners of Stockport
    says: Greater Manchester Police, Stockport Clinical Commissioning Group and Stockport Metropolitan Borough Council
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  transition-period:
    name: Transition period
    says: >-
      the first one to two years of the arrangements. The independent chair stays during it, to add scrutiny and to
      mediate in disputes
    note: The document gives no end date. Counted from 29 September 2019, it ends between 28 September 2020 and 28 September 2021.
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  national-panel:
    name: National Child Safeguarding Practice Review Panel
    says: >-
      it takes serious case reviews over, and commissions and publishes reviews of cases that are complex or of
      national importance; the local partners still review what they think has lessons in it
    cite: {document: arrangements, section: National Context}
  safeguarding:
    name: Safeguarding
    says: >-
      in Stockport prevention and the promotion of the welfare of all children too, besides the protection of
      those who are vulnerable
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  safeguarding-partnership:
    name: Safeguarding Partnership
    says: >-
      all agencies, statutory, voluntary and of a faith, that support, work with or commission services for
      children, each as far as it takes part
    cite:
      - {document: arrangements, section: Foreword}
      - {document: arrangements, section: Arrangements for the Safeguarding Partners to Work Together}
  prevention-and-early-help:
    name: Prevention and early help
    says: as the national guidance of 2018 and the Child Concern Continuum have it, whose thresholds decide on targeted support
    cite:
      document: arrangements
      section: Local Context
      paragraph: What do we mean by 'prevention and early help' provision?
  stockport-family:
    name: Stockport Family
    says: >-
      those who work with children and families, together in one place and with restorative practice, since
      April 2016
    cite: {document: arrangements, section: Local Context, paragraph: "What is Stockport Family?"}
  massh:
    name: MASSH (front door)
    says: >-
      the Multi-Agency Safeguarding and Support Hub: the one way in for the whole borough, where needs are found
      out early
    cite:
      - {document: arrangements, section: Local Context, paragraph: Effective Support - Stockport Early Help Model and Continuum of Need}
      - {document: arrangements, section: How to report a concern about a child}
  early-help-assessment:
    name: Early Help Assessment (EHA)
    says: the assessment that ties prevention and early help to more specialist services
    cite: {document: arrangements, section: Local Context, paragraph: Effective Support - Stockport Early Help Model and Continuum of Need}
  team-around-the-school:
    name: Team around the School (TAS)
    says: with the assessment, the way in which effective support is given
    cite: {document: arrangements, section: Local Context, paragraph: Effective Support - Stockport Early Help Model and Continuum of Need}
  lead-practitioner:
    name: Lead practitioner
    says: who coordinates services around the needs of a child and family
    cite: {document: arrangements, section: Local Context, paragraph: Effective Support - Stockport Early Help Model and Continuum of Need}
  identification-responding-triangulation:
    name: The three elements of quality assurance
    says: >-
      identification, by evidence in numbers and in words; responding, by learning and improvement; triangulation,
      with children, practice at the front line and the wider partnership
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  complex-safeguarding:
    name: Complex safeguarding
    says: >-
      exploitation and abuse to which both the children's and the adults' services respond together, under a joint
      strategy for 2018 to 2020; the document lists no kinds of it
    cite: {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
  children-in-care-council:
    name: Children in Care Council
    says: a forum for every young person in the council's care, and for those in Stockport in the care of another authority
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  youth-partnership:
    name: Youth Partnership
    says: a forum of those from 11 to 21 who live, work or learn in the borough, a critical friend of the authority
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  says-forum:
    name: Stockport Action Youth Speakers (SAYS)
    says: a forum of young disabled people
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  care-leavers-forum:
    name: Care Leavers Forum
    says: a forum of young people who are leaving care
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  practice-week:
    name: Practice week
    says: a week that the leads of services spend at the front line, watching practice
    cite: {document: arrangements, section: Engaging with Front Line Practice}
  child-death-overview-panel:
    name: Child Death Overview Panel
    says: the one panel of Stockport, Trafford and Tameside, which the Health and Wellbeing Board now answers for
    cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
  safeguarding-learning-hub:
    name: Safeguarding Learning Hub
    says: events in each locality for staff of several agencies; proposed, and to be worked out in the first year
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Safeguarding Learning Hub}
  standards-board:
    name: Greater Manchester Standards Board
    says: >-
      it scrutinises the arrangements of the ten areas, with a chair of its own, a children's advocate and members
      from each safeguarding partner and each area
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  senior-adviser-for-safeguarding-in-education:
    name: Senior Advisor for Safeguarding in Education (SASE)
    says: >-
      who trains, supports and challenges schools and colleges: templates, newsletters, visits, induction of heads,
      safer recruitment, and the audits under sections 175 and 157 and of the Prevent duty
    cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
  secure-facilities:
    name: Youth custody
    says: >-
      there is none in the area; the partnership expects to be told of safeguarding issues in secure facilities
      where Stockport's children are
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
  provider-forum:
    name: Provider Forum
    says: >-
      the former Residential Homes Forum, with independent fostering agencies, for information and support about
      missing children and sexual exploitation among others
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
  stockport-family-partnership:
    name: Stockport Family Partnership
    says: the board that was the Children's Trust, with whose ambition the early help strategy agrees
    cite: {document: arrangements, section: Local Context, paragraph: "What do we mean by 'prevention and early help' provision?"}
  healthy-young-minds-forum:
    name: The forum of Healthy Young Minds
    says: a forum of the young people who use that service, which runs it; there is an NHS Youth Forum too
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  forums-beyond-the-borough:
    name: Forums beyond the borough
    says: >-
      the Greater Manchester Youth Combined Authority and the U.K. Youth Parliament, open to members of the
      two forums that the participation officer supports
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  youth-offending-service:
    name: Youth Offending Service
    says: >-
      the service for youth justice and targeted youth support, a part of Stockport Family, with staff in the
      complex safeguarding team, the missing hub, social care, schools and services for mental health and
      special needs
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
  relevant-agency:
    name: Relevant agency
    says: >-
      one that the three partners agreed on, for the wider events and at a senior level in the groups;
      education settings all are
    cite:
      - {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
      - {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}

priorities:
  neglect:
    name: Neglect
    set: shared-with-the-adults-board
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  transitions:
    name: Transitions
    says: young people who pass to adulthood and to services for adults
    set: shared-with-the-adults-board
    cite:
      - {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
      - {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
  domestic-abuse:
    name: Domestic abuse
    set: shared-with-the-adults-board
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  complex-safeguarding:
    name: Complex safeguarding
    set: shared-with-the-adults-board
    period: 2018-2020
    cite:
      - {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
      - {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}

commitments:
  children-first:
    name: Children come first, families are helped to look after themselves, and services see each family as unique
    set: foreword
    cite: {document: arrangements, section: Foreword}
  challenge-one-another:
    name: Partners challenge one another to do better and to learn
    set: foreword
    cite: {document: arrangements, section: Foreword}
  help-early:
    name: Help is offered as early as can be, so that families need no further services
    set: foreword
    cite: {document: arrangements, section: Foreword}
  early-help-strategy-aims:
    name: The early help strategy says what early help is, its principles, how it is given and how its effect is measured
    set: early-help
    cite: {document: arrangements, section: Local Context, paragraph: "What do we mean by 'prevention and early help' provision?"}
  children-at-the-heart:
    name: Children's rights and interests come first in the arrangements
    set: principles
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  better-outcomes:
    name: The arrangements are there for better outcomes, and success is measured by them
    set: principles
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  each-partner-answers:
    name: Each agency answers for its own safeguarding, and the partnership holds each to account for it
    set: principles
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  policies-and-people:
    name: Policies, safe ways of working and suitable, trained staff and volunteers are in place
    set: principles
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  better-lives:
    name: Agencies together improve children's lives and chances, and keep them from harm
    set: principles
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  agree-policies:
    name: Develop and agree local policies within the national framework
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  audit-how-services-work:
    name: Audit and evaluate how well services work together
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  set-indicators:
    name: Set objectives and indicators of performance
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  working-relationships:
    name: Encourage working relationships that rest on trust
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  agree-thresholds:
    name: See that agencies agree about definitions and thresholds
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  learn-from-experience-and-research:
    name: Improve ways of working by what experience and research show, and act on lessons
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  review-cases:
    name: Review cases of children who died, or in some circumstances were seriously harmed
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  train-together:
    name: Improve child protection by training of several agencies
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  raise-awareness:
    name: Make the wider community aware that children need safeguarding
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  vision:
    name: People in Stockport live safely, in health and, where they can, independently
    set: vision
    cite: {document: arrangements, section: "Our Partnership Vision for the Children, Families and Communities of Stockport"}
  be-excellent: {name: Be excellent, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  be-of-service: {name: Be of service and accountable, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  be-honest: {name: Be honest and open, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  learn-from-experience: {name: Learn from experience, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  respect-everyone: {name: Respect and value everyone, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  be-kind: {name: Be kind and work together, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  ask-how-the-child-is-heard:
    name: Relevant agencies are asked how they hear children and families, and for new ways of gathering what they say
    set: engagement
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  families-in-learning-reviews:
    name: Families take part in learning reviews and events where that fits
    set: engagement
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  participation-team:
    name: The participation team supports the work and advises on the forums that there are
    set: engagement
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  complex-safeguarding-vision:
    name: >-
      Services for children and for adults answer complex safeguarding together, raise awareness and train staff and
      communities
    set: complex-safeguarding
    cite: {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
  culture-of-learning:
    name: Collaboration, challenge, learning and improvement in every organisation
    set: training
    cite: {document: arrangements, section: Governance arrangements, paragraph: Training and Development}
  offer-policies:
    name: Policies of several agencies that set the standard of practice
    set: offer
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  offer-tools:
    name: Assessment tools that help to decide
    set: offer
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  offer-training:
    name: Training of several agencies, from the core to the specialist
    set: offer
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  offer-learning:
    name: What audits, case reviews and training taught
    set: offer
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  memorandum-between-the-partners:
    name: A memorandum of understanding is to be drawn up between the three statutory partners
    set: agreements
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  information-agreement-brought-up-to-date:
    name: The information sharing agreement and papers like it are brought up to date, with an agreement on the transfer of data
    set: agreements
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  alerted-about-secure-facilities:
    name: The partnership expects to be alerted to what touches safeguarding in secure facilities where children of Stockport are
    set: custody
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
  signed-for-the-partners:
    name: The Borough Commander, the Accountable Officer and the Chief Executive sign for the three partners
    set: foreword
    cite: {document: arrangements, section: Foreword}
  a-chance-for-greater-manchester:
    name: >-
      The police take the duty as a chance to review safeguarding in all ten areas of Greater Manchester, for
      effect, efficiency and consistency
    set: foreword
    cite: {document: arrangements, section: Foreword}
  early-help-strategy-as-framework:
    name: The early help strategy frames the work of all key partners, and services are commissioned by it
    set: early-help
    cite: {document: arrangements, section: Local Context, paragraph: "What do we mean by 'prevention and early help' provision?"}
  build-on-forums:
    name: What is new builds on the forums that children have, and does not double them
    set: engagement
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  responses-identified:
    name: Answers are found to national and local developments, to audits and to challenge
    set: responding
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  training-of-several-agencies-coordinated:
    name: Training of several agencies is coordinated, and adds to what staff have in their own
    set: responding
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  agencies-kept-abreast:
    name: Agencies are told of what changes in safeguarding, and of chances to learn and improve
    set: responding
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  framework-kept-effective:
    name: The Learning and Improvement Framework is watched and kept effective
    set: responding
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  visits-to-strange-agencies:
    name: Members visit agencies that they do not know, and follow what serious case reviews taught
    set: visits
    cite: {document: arrangements, section: Engaging with Front Line Practice}
  priorities-with-greater-manchester:
    name: >-
      Priorities and joint answers are looked for with the Greater Manchester Standards Board and Children's
      Board
    set: region
    cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
  joint-groups-change:
    name: >-
      The joint groups change as their work is done and passes to the other groups, and as priorities are
      reviewed
    set: joint-groups
    cite: {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
  families-in-learning-events:
    name: Wherever possible, events tell of the effect on children and families, and of what they say
    set: learning-events
    cite: {document: arrangements, section: Wider Partnership Engagement}
  learning-events-on-key-developments:
    name: Events bring what is new in the arrangements to staff at the front line
    set: learning-events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Safeguarding Learning Hub}
  everybodys-business:
    name: >-
      Safeguarding is everybody's business: the principle under the memorandum of the boards
    set: boards
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  chairs-of-boards-meet:
    name: >-
      A meeting of the chairs of the boards is proposed, so that they hear of one another and their programmes
      fit
    set: boards
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  one-strategy-with-the-adults-board:
    name: >-
      The two safeguarding boards share a strategy with a joint work plan, and the ambition to safeguard at
      every age
    set: adults-board
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  adults-board-reviewed:
    name: The Adults Board is to be reviewed in the light of the change on the children's side
    set: adults-board
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  schools-at-wider-events:
    name: Schools can take part in the wider events in their locality
    set: education
    cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
  young-people-diverted:
    name: >-
      Young people at risk are found early and kept out of criminal and civil proceedings, by the strategy of
      targeted youth support
    set: custody
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
  keeps-the-law-on-data:
    name: Data and intelligence are used as the law has it
    set: information
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  consistent-information-sharing:
    name: Work between the boards in 2019 makes information sharing the same for all professionals
    set: information
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  standards-board-has-a-memorandum:
    name: A memorandum is to be made between the Executive and the Greater Manchester Standards Board
    set: agreements
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}

figures:
  children: {name: Children from 0 to 17, unit: children, values: {2019: 62900}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  initial-child-protection-conferences:
    name: Children subject to an initial child protection conference
    unit: children
    values: {2019: 450}
    note: the document gives no year; the figures are those of 2017/18
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}
  child-protection-plans:
    {name: Children subject to a child protection plan, unit: children, values: {2019: 332}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  looked-after-by-other-authorities:
    {name: Looked-after children of other authorities in the area, unit: children, values: {2019: 445}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  children-in-care:
    {name: Children in care, unit: children, values: {2019: 363}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  referrals:
    {name: Referrals to children's social care, unit: referrals, values: {2019: 3442}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  massh-contacts:
    {name: Contacts that the MASSH received, unit: contacts, values: {2019: 5908}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  social-work-assessments:
    {name: Authorised social work assessments, unit: assessments, values: {2019: 3529}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  children-in-need:
    {name: Children in need, unit: children, values: {2019: 2008}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  unaccompanied-asylum-seeking-children:
    {name: Unaccompanied asylum-seeking children, unit: children, values: {2019: 3}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  designated-officer-referrals:
    name: Referrals to the designated officer (LADO)
    unit: referrals
    values: {2019: 216}
    gap: referrals-or-consultations
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}
  privately-fostered-children:
    {name: Children who live in a private fostering arrangement, unit: children, values: {2019: 10}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}

actors:
  # The officers and groups that the arrangements name.
  executive:
    name: the Safeguarding Children Executive
    also: [partnership-executive, safeguarding-children-executive]
    cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
  partnership:
    name: the full Stockport Safeguarding Partnership
    also: [full-partnership, sscp]
    note: the arrangements constitute no meeting of it
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  practice-improvement:
    name: the Practice Improvement Partnership
    also: [practice-improvement-partnership]
    cite: {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
  quality-assurance:
    name: the Quality Assurance and Scrutiny Partnership
    also: [quality-assurance-and-scrutiny-partnership, quality-assurance-partnership]
    cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
  rapid-review-panel:
    name: the Rapid Review Panel
    also: [rapid-response-panel]
    cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
  complex-safeguarding:
    name: the joint working group on complex safeguarding
    cite: {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
  early-help-and-prevention:
    name: the joint working group on early help and prevention
    cite: {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
  training-and-development:
    name: the joint working group on training and development
    cite: {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
  independent-chair:
    name: the independent chair
    note: kept during a transition of one or two years
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  standards-board:
    name: the Greater Manchester Standards Board
    also: [gm-standards-board]
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  leader-of-the-council:
    name: the Leader of the council
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  chief-executive-of-the-council:
    name: the Chief Executive of the council
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  chair-of-the-ccg:
    name: the Chair of the clinical commissioning group
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  accountable-officer-of-the-ccg:
    name: the Accountable Officer of the clinical commissioning group
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  # Named by no document; somebody may decide that they come in those officers' place.
  officers-of-the-integrated-care-board:
    name: the officers of the integrated care board
    note: they succeed the officers of the clinical commissioning group if that is decided
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  chief-constable:
    name: the Chief Constable of Greater Manchester Police
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  director-of-childrens-services:
    name: the Director of Children's Services
    also: [dcs]
    cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
  director-of-education:
    name: the Director of Education
    cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
  director-of-public-health:
    name: the Director of Public Health
    cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
  business-manager:
    name: the Safeguarding Partnership Business Manager
    cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
  business-support:
    name: the partnership's business support unit
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  lay-member:
    name: a lay member
    note: the arrangements look at whether lay members can join two of the groups
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  health-and-wellbeing-board:
    name: the Health and Wellbeing Board
    cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
  safeguarding-adults-board:
    name: the Safeguarding Adults Board
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  safer-stockport-partnership:
    name: the Safer Stockport Partnership
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  stockport-family-partnership:
    name: the Stockport Family Partnership
    also: [stockport-family-partnership-board, childrens-trust]
    cite:
      - {document: arrangements, section: Working with Other Strategic Boards in Stockport}
      - {document: arrangements, section: Local Context, paragraph: "What do we mean by 'prevention and early help' provision?"}
  cdop:
    name: the Child Death Overview Panel
    also: [child-death-overview-panel]
    cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
  youth-offending-service-board:
    name: the Youth Offending Service Partnership Board
    also: [yos-partnership-board, yos-board]
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
  greater-manchester-childrens-board:
    name: the Greater Manchester Children's Board
    cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
  providers-forum:
    name: the Providers Forum
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
  independent-author:
    name: the independent author of a practice review
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  inspectorates:
    name: the independent inspectorates
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  # The relevant agencies of the table, and how each takes part.
  stockport-nhs-foundation-trust:
    name: Stockport NHS Foundation Trust
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  pennine-care-nhs-foundation-trust:
    name: Pennine Care NHS Foundation Trust
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  strategic-housing:
    name: the council's Strategic Housing
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  stockport-homes:
    name: Stockport Homes
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  probation:
    name: the National Probation Service, North West
    also: [probation-service, national-probation-service]
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  community-rehabilitation-company:
    name: the Cheshire and Greater Manchester Community Rehabilitation Service
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  safeguarding-children-in-education:
    name: Safeguarding Children in Education
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  school:
    name: a school or other education setting
    also: [schools, education-settings]
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  voluntary-organisation:
    name: community and voluntary services
    also: [voluntary-sector, charity]
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  fire-and-rescue:
    name: Greater Manchester Fire and Rescue
    note: at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  early-years:
    name: an early years setting
    also: [early-years-settings]
    note: at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  cafcass:
    name: the Children and Family Court Advisory and Support Service (Cafcass)
    note: at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  youth-offending-team:
    name: the Youth Offending Service
    also: [youth-offending-service, youth-justice-service]
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  general-practice:
    name: a general practice
    also: [general-practitioner, gp]
    note: at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  nhs-independent-contractor:
    name: an NHS independent contractor (dentist, optometrist, pharmacist)
    note: at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  priory-group:
    name: The Priory Group
    note: in sub-groups and at wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}

facts:
  good-progress:
    ask: Does the child make good progress overall with universal services alone?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 1}
  single-need-met-by-universal:
    ask: Is there one need only, which universal services can meet?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 1}
  additional-need:
    ask: Does the child need targeted support on top of universal services, the family showing signs of struggling?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 2}
  needs-unclear:
    ask: Are the child's needs unmet or not yet clear?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 2}
  increasing-unmet-need:
    ask: Is the extent to which the child's needs go unmet growing?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 3}
  complex-needs:
    ask: Are the child's needs considered complex?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 3}
  significant-welfare-concern:
    ask: Are there significant concerns for the child's welfare?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 4}
  significant-harm:
    ask: Has the child experienced significant harm, and needs protection?
    cite:
      - {document: arrangements, section: How to report a concern about a child, paragraph: Level 4}
      - {document: children-act-1989, section: section 47}
  immediate-danger:
    ask: Is the child in danger right now?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Members of the public}
  reporter:
    ask: Who reports the concern?
    type: choice
    values: [professional, public, teacher, nurse, police-officer, parent, social-worker]
    cite: {document: arrangements, section: How to report a concern about a child}
  # Of a representative.
  speaks-with-authority:
    ask: Does the person speak with authority for the partner?
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  commits-on-policy-and-practice:
    ask: Can the person commit the organisation on policy and practice?
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  holds-to-account:
    ask: Can the person hold their own organisation and others to account?
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  makes-and-reviews-arrangements:
    ask: Does the person take part in making and reviewing the arrangements?
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  # Of a member of one of the groups.
  senior-representative:
    ask: Is the person a senior representative of a statutory or a relevant agency?
    cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
  decides-for-the-organisation:
    ask: Is the person in a position to decide on behalf of the organisation?
    cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
  # Complex safeguarding and special circumstances, as the arrangements name them. No level rests on them: the
  # printed levels do not speak of them.
  complex-safeguarding-concern:
    ask: Is there a risk of exploitation or abuse of the kinds that are called complex safeguarding?
    group: complex-safeguarding
    cite: {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
  child-sexual-exploitation:
    ask: Is there sexual exploitation of the child, or a risk of it?
    group: complex-safeguarding
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
  goes-missing:
    ask: Does the child go missing?
    group: complex-safeguarding
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
  neglect:
    ask: Is the child neglected?
    group: shared-priorities
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  domestic-abuse:
    ask: Is there domestic abuse around the child?
    group: shared-priorities
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  transition-to-adult-services:
    ask: Is the young person about to pass to services for adults?
    group: shared-priorities
    cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
  looked-after-by-another-authority:
    ask: Is the child looked after by another authority, and placed in Stockport?
    group: special-circumstances
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
  care-leaver:
    ask: Is the young person leaving care?
    group: special-circumstances
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  disabled:
    ask: Is the child disabled?
    group: special-circumstances
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  in-custody:
    ask: Is the child in a secure facility or in custody?
    group: special-circumstances
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
  privately-fostered:
    ask: Does the child live in a private fostering arrangement?
    group: special-circumstances
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}
  unaccompanied-asylum-seeker:
    ask: Does the child seek asylum without a parent or a carer?
    group: special-circumstances
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}

timescales:
  notify-panel:
    name: Notification of a serious incident
    limit: 5 working days
    starts: authority-aware
    met-by: notification-sent
    falls-away-with: criteria-not-met
    stands-again-with: criteria-met
    holder: local-authority
    cite: {document: arrangements, section: Reporting Serious Incidents}
  rapid-review:
    name: Rapid review
    limit: 15 working days
    starts: {later-of: [authority-aware, partners-aware]}
    met-by: review-undertaken
    falls-away-with: criteria-not-met
    stands-again-with: [criteria-met, notification-sent]
    holder: safeguarding-partners
    relaxed:
      - id: covid-2020
        from: 2020-03-30
        says: the fifteen working days were relaxed nationally; when that ended is not known
        cite: {document: temporary-relaxation}
        verified: false
        because: the last day was not read
    cite: {document: arrangements, section: Reporting Serious Incidents}
    readings:
      - id: panel-guidance
        changes: {starts: notification-sent, met-by: rapid-review-sent}
        note: ends when the Panel has the findings, not when the review has been undertaken
        cite: {document: panel-guidance}
  dispute-resolution:
    name: Resolution of a disagreement between the partners
    limit: none
    starts: raised
    met-by: [resolved, withdrawn]
    note: the arrangements give no time for a stage, or for the whole
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  # Duties that come back. Several are intended or proposed, as each says.
  front-line-visits:
    name: Visits of members to front-line practice
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: front-line-visits-held
    holder: executive
    note: intended; the yearly visits of the former board, begun in 2017/18, are to go on
    cite: {document: arrangements, section: Engaging with Front Line Practice}
  practice-week:
    name: Practice week
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: practice-week-held
    holder: local-authority
    note: intended, for the leads of Stockport Family; other agencies are asked to consider it
    cite: {document: arrangements, section: Engaging with Front Line Practice}
  learning-hub-events:
    name: Events of the Safeguarding Learning Hub in the localities
    repeats: {times: 2, per: year}
    proposed: true
    starts: arrangements-in-force
    met-by: learning-hub-event-held
    holder: executive
    note: at least so many
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Safeguarding Learning Hub}
  development-day:
    name: Development day of the wider partnership
    repeats: {times: 1, per: year}
    part-of-year: start
    starts: arrangements-in-force
    met-by: development-day-held
    holder: executive
    note: to look back and to agree what to attend to
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
      - {document: arrangements, section: Wider Partnership Engagement}
  mid-year-review:
    name: Mid-year review of progress with the wider partnership
    repeats: {times: 1, per: year}
    part-of-year: middle
    starts: arrangements-in-force
    met-by: mid-year-review-held
    holder: executive
    note: together with the Safeguarding Adults Board
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
      - {document: arrangements, section: Wider Partnership Engagement}
  six-monthly-review:
    name: Six-monthly review of the first year
    limit: 6 months
    starts: arrangements-in-force
    met-by: mid-year-review-held
    holder: executive
    note: in the first year, with senior leaders of the wider partnership
    cite: {document: arrangements, section: Wider Partnership Engagement}
  independent-review-of-the-arrangements:
    name: Independent review of the arrangements
    limit: 1 year
    starts: arrangements-in-force
    met-by: independent-review-held
    holder: safeguarding-partners
    note: towards the end of the first year; no day is given, so the end of that year is the limit here
    cite: {document: arrangements, section: Foreword}
  practice-improvement-report:
    name: Report of the Practice Improvement Partnership to the Executive
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: practice-improvement-reported
    holder: practice-improvement
    cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
  quality-assurance-report:
    name: Report of the Quality Assurance and Scrutiny Partnership to the Executive
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: quality-assurance-reported
    holder: quality-assurance
    cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
  executive-meeting:
    name: Meeting of the Executive
    repeats: {times: 4, per: year}
    starts: arrangements-in-force
    met-by: executive-met
    holder: executive
    note: proposed as four times a year in one place, taken as quarterly in another
    readings:
      - id: quarterly
        changes: {repeats: {times: 1, per: quarter}}
        cite: {document: arrangements, section: Wider Partnership Engagement}
    cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
  providers-forum-meeting:
    name: Meeting of the Providers Forum
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: providers-forum-met
    holder: providers-forum
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
  education-network-meeting:
    name: Network meeting for safeguarding leads in schools
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: education-network-met
    holder: safeguarding-children-in-education
    cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
  practice-improvement-work-plan:
    name: Work plan of the Practice Improvement Partnership, agreed with the Executive
    repeats: {times: 1, per: year}
    part-of-year: start
    starts: arrangements-in-force
    met-by: practice-improvement-work-plan-agreed
    holder: practice-improvement
    cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
  quality-assurance-work-plan:
    name: Work plan of the Quality Assurance and Scrutiny Partnership, agreed with the Executive
    repeats: {times: 1, per: year}
    part-of-year: start
    starts: arrangements-in-force
    met-by: quality-assurance-work-plan-agreed
    holder: quality-assurance
    cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
  audit-plan:
    name: Plan of the year's audits
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: audit-plan-agreed
    holder: quality-assurance
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  early-help-work-programme:
    name: Work programme of the group on early help and prevention
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: early-help-work-programme-agreed
    holder: early-help-and-prevention
    cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
  annual-report:
    name: Annual report of the partnership
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: annual-report-published
    holder: safeguarding-partners
    note: no day is given
    cite: {document: arrangements, section: Annual Report}
  child-death-report:
    name: Annual report of the Child Death Overview Panel to the Executive
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: child-death-report-received
    holder: cdop
    also: [cdop-annual-report, cdop-report]
    cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
  standards-board-data:
    name: Data for the Greater Manchester Standards Board
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: standards-board-data-scrutinised
    holder: standards-board
    note: a data set taken from four boards then judged outstanding; it will be
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  funding-review:
    name: Review of the contributions in the year 2019/20
    limit: 2020-03-31
    starts: arrangements-in-force
    met-by: [funding-reviewed, contributions-discussed, contributions-agreed]
    holder: safeguarding-partners
    note: the document names the year, which ends on that day
    cite: {document: arrangements, section: How the Arrangements will be Funded}
  contribution:
    name: Contribution to the pooled fund
    limit: at once
    direction: before
    starts: contribution-due
    met-by: contribution-received
    falls-away-with: contribution-given-up
    cite: {document: arrangements, section: How the Arrangements will be Funded}

thresholds:
  levels:
    - number: 1
      id: universal-services
      name: Universal services
      duty: universal
      says: universal services are enough, and the child is making good progress
      cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 1}
    - number: 2
      id: additional-needs
      name: Additional needs
      duty: early-help
      says: targeted support is needed, or needs are unmet or unclear
      assessment: early-help-assessment
      cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 2}
    - number: 3
      id: increasing-concerns
      name: Increasing concerns
      duty: early-help
      says: unmet need is growing, or the needs are complex
      assessment: assessment
      cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 3}
    - number: 4
      id: safeguarding-concerns
      name: Safeguarding concerns
      says: significant welfare concerns, or significant harm
      assessment: single-assessment
      cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 4}
  summary-of: {cite: {document: threshold-document}}
  table:
    pick: highest
    rows:
      - id: significant-harm
        when: significant-harm
        then: {level: 4, statute: section-47, assessment: single-assessment, coordinator: social-worker, clocks: [referral-decision, assessment]}
        cite:
          - {document: arrangements, section: How to report a concern about a child, paragraph: Level 4}
          - {document: children-act-1989, section: section 47}
      - id: significant-welfare-concern
        when: significant-welfare-concern
        then: {level: 4, statute: section-17, assessment: single-assessment, coordinator: social-worker, clocks: [referral-decision, assessment]}
        cite:
          - {document: arrangements, section: How to report a concern about a child, paragraph: Level 4}
          - {document: children-act-1989, section: section 17}
      - id: increasing-concerns
        gap: level-3-lines
        plain: any-line
        readings:
          - {id: any-line, when: {any: [increasing-unmet-need, complex-needs]}}
          - {id: every-line, when: {all: [increasing-unmet-need, complex-needs]}}
        then: {level: 3, assessment: assessment, coordinator: lead-professional}
        cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 3}
      - id: additional-need
        when: additional-need
        then: {level: 2, assessment: early-help-assessment}
        note: the second line of the level says "may be", so neither line is a condition of the other; each stands alone
        cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 2}
      - id: needs-unclear
        when: needs-unclear
        then: {level: 2, assessment: early-help-assessment}
        note: the second line of the level says "may be", so neither line is a condition of the other; each stands alone
        cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 2}
      # The second printed line is met by one need that universal services meet, or by no unmet need;
      # that there is none counts only where both level 2 facts are known to be absent.
      - id: universal-services
        gap: level-1-lines
        readings:
          - {id: any-line, when: {any: [good-progress, {any: [single-need-met-by-universal, {none: [additional-need, needs-unclear]}]}]}}
          - {id: every-line, when: {all: [good-progress, {any: [single-need-met-by-universal, {none: [additional-need, needs-unclear]}]}]}}
        then: {level: 1}
        cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 1}
  routes:
    emergency:
      when: immediate-danger
      id: police-999
      name: ring 999 and ask for the police
      cite: {document: arrangements, section: How to report a concern about a child, paragraph: Members of the public}
    professional:
      id: massh-form
      name: the Multi-Agency Safeguarding and Support Hub (MASSH) through its online form
      cite: {document: arrangements, section: How to report a concern about a child, paragraph: Professionals}
    public:
      id: massh-telephone
      name: the Multi-Agency Safeguarding and Support Hub (MASSH) by telephone, 0161 217 6028
      cite: {document: arrangements, section: How to report a concern about a child, paragraph: Members of the public}
  names:
    single-assessment: A single assessment
    assessment: An assessment of the need and a plan for support
    early-help-assessment: An Early Help Assessment
    social-worker: a social worker
    lead-professional: a lead professional from one of a range of services, which may be children's social care
    section-17: Section 17 (a child in need)
    section-47: Section 47 (enquiries to protect a child)

reviews:
  criteria:
    rows:
      - id: abuse-here
        when: {all: [abuse-or-neglect-known-or-suspected, {any: [child-died, child-seriously-harmed]}, in-area]}
        then: {by: local-authority, to: [panel], clocks: [notify-panel, rapid-review], rapid-review: true}
        note: >-
          The notification goes to the Panel; what the rapid review recommends is another paper, which also goes
          to the Department for Education and Ofsted ("Rapid Review Panel").
        cite: {document: arrangements, section: Reporting Serious Incidents}
      - id: abuse-outside-england
        when: {all: [abuse-or-neglect-known-or-suspected, {any: [child-died, child-seriously-harmed]}, normally-resident-here, outside-england]}
        then: {by: local-authority, to: [panel], clocks: [notify-panel, rapid-review], rapid-review: true}
        note: >-
          The notification goes to the Panel; what the rapid review recommends is another paper, which also goes
          to the Department for Education and Ofsted ("Rapid Review Panel").
        cite: {document: arrangements, section: Reporting Serious Incidents}
  steps:
    share-recommendations:
      do: >-
        Send what the rapid review recommends to the Child Safeguarding Practice Review Panel, the Department for
        Education and Ofsted.
      who: the Rapid Review Panel
      by: once it is held
      fits: [abuse-here, abuse-outside-england]
  procedure:
    name: The life of a review in Stockport
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
    stages:
      # The rapid review is timed from two events that come before it.
      - id: awareness
        name: Somebody is aware of an incident
        do: decide whether the incident meets the criteria; if it does, notify the Panel
        holder: local-authority
        leads-to: [notification, rapid-review, learning-review]
        clocks: [notify-panel, rapid-review]
        cite: {document: arrangements, section: Reporting Serious Incidents}
      - id: notification
        name: The incident is to be notified
        do: notify the Child Safeguarding Practice Review Panel
        holder: local-authority
        leads-to: [rapid-review]
        clocks: [notify-panel, rapid-review]
        cite: {document: arrangements, section: Reporting Serious Incidents}
      - id: rapid-review
        name: Rapid review
        do: "gather the facts, settle what keeps children safe now, look at what could be better, decide what follows, and send it to the Panel, the Department for Education and Ofsted"
        holder: rapid-review-panel
        leads-to: [with-the-panel]
        clocks: [rapid-review]
        note: the Rapid Review Panel feeds into the Practice Improvement Partnership
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      - id: learning-and-actions
        name: Learning and actions
        do: "see that actions are done in time, evidence handed in, and the learning passed on"
        holder: practice-improvement
        leads-to: [moderation]
        clocks: [publish-local-review, report-before-publication]
        note: it sees to it that actions are done in time, evidence handed in, and learning passed on
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      - id: moderation
        name: Moderation of the completed action plan
        do: moderate the completed action plan, and recommend to the Executive
        holder: quality-assurance
        leads-to: [sign-off]
        when: actions-completed
        cite:
          - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
          - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
      - id: sign-off
        name: Sign-off of the completed action plan
        do: sign the completed action plan off
        holder: executive
        when: action-plan-moderated
        gap: sign-off-of-action-plans
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
    acts:
      rapid-review-convened:
        stage: rapid-review
        name: The Rapid Review Panel is convened
        after: [notification-sent]
        in: [rapid-review]
        note: as and when required
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      facts-gathered:
        stage: rapid-review
        name: The facts are gathered, as far as they are at hand
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      immediate-action-determined:
        stage: rapid-review
        name: Immediate action for children's safety is settled
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        repeats: true
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      learning-shared:
        stage: [rapid-review, with-the-panel, learning-review, local-review, publication, learning-and-actions]
        name: Learning is shared
        repeats: true
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      improvements-considered:
        stage: rapid-review
        name: What could be improved is considered
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      review-undertaken:
        stage: rapid-review
        name: The rapid review is done
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        in: [rapid-review]
        expects: [facts-gathered, immediate-action-determined, improvements-considered]
        cite:
          - {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
          - {document: arrangements, section: Reporting Serious Incidents}
      no-review-decided:
        stage: [rapid-review, with-the-panel]
        name: No further review is decided
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        expects: [facts-gathered, improvements-considered]
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      local-review-decided:
        stage: [rapid-review, with-the-panel]
        name: A local child safeguarding practice review is decided
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        expects: [notification-sent, facts-gathered, improvements-considered]
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      national-review-suggested:
        stage: [rapid-review, with-the-panel]
        name: A national review is suggested to the Panel
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        note: only the Panel decides on a national review
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      rapid-review-sent:
        stage: rapid-review
        name: What the rapid review recommends goes to the Panel
        after: [notification-sent]
        in: [rapid-review]
        enters: with-the-panel
        expects: [review-undertaken, recommendations-sent-to-department, recommendations-sent-to-ofsted]
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      recommendations-sent-to-department:
        stage: [rapid-review, with-the-panel]
        name: What the rapid review recommends goes to the Department for Education
        after: [notification-sent]
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      recommendations-sent-to-ofsted:
        stage: [rapid-review, with-the-panel]
        name: What the rapid review recommends goes to Ofsted
        after: [notification-sent]
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      good-practice-recognised:
        stage: [rapid-review, learning-review, local-review]
        name: Examples of good practice are considered
        by: practice-improvement
        repeats: true
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      family-engaged:
        stage: [local-review, learning-review]
        name: The family takes part
        repeats: true
        note: where relevant, in learning reviews and events; part of independent scrutiny in practice reviews
        cite:
          - {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
          - {document: arrangements, section: Arrangements for Independent Scrutiny}
      review-written:
        stage: local-review
        name: The report of the review is written
        enters: publication
        expects: [local-review-commissioned, family-engaged]
        note: by an independent author
        cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
      brief-cascaded:
        stage: [with-the-panel, local-review, publication, learning-and-actions]
        name: The seven-minute brief is passed on across the partnership
        repeats: true
        cite:
          - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
          - {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
      action-plan-agreed:
        stage: [with-the-panel, learning-review, local-review, publication, learning-and-actions]
        name: The action plan is agreed
        enters: learning-and-actions
        expects: [improvements-considered]
        note: the Practice Improvement Partnership oversees it
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      action-completed:
        stage: learning-and-actions
        name: An action is completed, and evidence of it handed in
        repeats: true
        expects: [action-plan-agreed]
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      actions-completed:
        stage: learning-and-actions
        name: Every action of the plan is completed
        by: practice-improvement
        enters: moderation
        expects: [action-plan-agreed, brief-cascaded]
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      action-plan-moderated:
        stage: moderation
        name: The completed action plan is moderated, and a recommendation goes to the Executive
        by: quality-assurance
        after: [actions-completed]
        in: [moderation]
        enters: sign-off
        cite:
          - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
          - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
      action-plan-signed-off:
        stage: sign-off
        name: The Executive signs the completed action plan off
        by: executive
        after: [action-plan-moderated]
        in: [sign-off]
        closes: completed
        note: the recommendation to the Executive is printed, its decision on it is not
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}

escalation:
  immediate-risk:
    route: ring 999 and ask for the police
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Members of the public}
  # The words of the first screen.
  first-screens:
    - id: between-the-three-partners
      fits: began-at-three-partners
      urgency: today
      headline: Meet today and settle it between you.
      steps:
        - {do: Say what each choice means for children., who: the three partners, by: today}
        - {do: "Still stuck? Ask your three chief officers.", who: any of you, by: on a day that you set when you meet}
      why: The three partners have primacy in determining it; where they cannot, it may go up to their chief officers.
      cite: {document: arrangements, section: Escalation and Dispute Resolution}
    - id: between-members
      fits: between-partners
      headline: Meet today and settle it between you.
      steps:
        - {do: Say what each choice means for children., who: those who disagree, by: today}
        - stage
        - next-stage
      why: The arrangements have these steps for any agencies of the partnership that disagree.
      cite: {document: arrangements, section: Escalation and Dispute Resolution}
  ladders:
    between-partners:
      name: A disagreement between members of the partnership
      cite: {document: arrangements, section: Escalation and Dispute Resolution}
      stages:
        - id: two-agencies
          name: The two agencies meet
          do: meet, and find a solution that satisfies both
          holder: parties
          when: {parties: {at-most: 2}}
          leads-to: [full-partnership, three-partners, mediation, chief-officers]
          clocks: [dispute-resolution]
          cite: {document: arrangements, section: Escalation and Dispute Resolution}
        - id: full-partnership
          name: The full partnership seeks a resolution
          do: seek a resolution
          holder: partnership
          leads-to: [three-partners, mediation, chief-officers]
          clocks: [dispute-resolution]
          gap: full-partnership-not-constituted
          note: where two agencies do not resolve it, or more agencies are part of it
          cite: {document: arrangements, section: Escalation and Dispute Resolution}
        - id: three-partners
          name: The three statutory partners determine the resolution
          do: determine how the disagreement is resolved
          holder: safeguarding-partners
          # What all three disagree on is theirs to determine; it may go up later.
          first-when: {all: [partners-only, {parties: {at-least: 3}}]}
          leads-to: [mediation, chief-officers]
          clocks: [dispute-resolution]
          note: where necessary; they have primacy
          cite: {document: arrangements, section: Escalation and Dispute Resolution}
        - id: mediation
          name: The independent chair mediates
          do: mediate
          # The chair is kept during a transition of one or two years.
          holder:
            - {id: independent-chair, until: 2020-09-28}
            - {id: independent-chair, from: 2020-09-29, until: 2021-09-28, gap: transition-length}
          leads-to: [chief-officers]
          clocks: [dispute-resolution]
          note: where a dispute cannot be resolved
          cite:
            - {document: arrangements, section: Escalation and Dispute Resolution}
            - {document: arrangements, section: Arrangements for Independent Scrutiny}
        - id: chief-officers
          name: The chief officers of the statutory partners
          do: settle it between the statutory partners
          # The clinical commissioning group ended on 30 June 2022.
          holder:
            - {id: leader-of-the-council, or: chief-executive-of-the-council}
            - {id: chair-of-the-ccg, or: accountable-officer-of-the-ccg, until: 2022-06-30}
            - {id: chair-of-the-ccg, or: accountable-officer-of-the-ccg, from: 2022-07-01, gap: officers-of-the-ccg}
            - {id: chief-constable}
          when: {any: [partners-split, partners-only]}
          clocks: [dispute-resolution]
          note: >-
            Where the statutory partners disagree among themselves it may have to go here: the Leader or
            the Chief Executive, the Chair or the Accountable Officer, and the Chief Constable.
          cite: {document: arrangements, section: Escalation and Dispute Resolution}
      acts:
        mediated:
          name: The independent chair has mediated
          by: independent-chair
          in: [mediation]
          enters: mediation
          cite:
            - {document: arrangements, section: Escalation and Dispute Resolution}
            - {document: arrangements, section: Arrangements for Independent Scrutiny}
        decided:
          name: The statutory partners determine the resolution
          by: [safeguarding-partners, executive, leader-of-the-council, chief-executive-of-the-council, chair-of-the-ccg, accountable-officer-of-the-ccg, officers-of-the-integrated-care-board, chief-constable]
          in: [three-partners, chief-officers]
          enters: three-partners
          closes: decided
          cite: {document: arrangements, section: Escalation and Dispute Resolution}
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      cite: {document: arrangements, section: Escalation and Dispute Resolution}
      by-reference:
        name: the Greater Manchester Escalation Policy
        says: >-
          Every agency in Stockport stays under it; it has the principles and the steps, there is to be no
          difference of substance, and the partnership takes the part that it gives to the board.
        cite: {document: arrangements, section: Escalation and Dispute Resolution}

governance:
  bodies:
    executive:
      name: the Safeguarding Children Executive
      kind: executive
      meets: [executive-meeting]
      quorum: {gap: quorum}
      gap: chair-of-the-executive
      note: the body that decides; it holds its members and all relevant partners to account
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
        - {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    partnership:
      name: the full Stockport Safeguarding Partnership
      members: senior leaders of all the agencies of the partnership
      kind: partnership
      meets: [development-day, mid-year-review]
      quorum: {gap: quorum}
      gap: full-partnership-not-constituted
      note: it comes together at the development day and the mid-year review, but no meeting of it is constituted
      cite:
        - {document: arrangements, section: Wider Partnership Engagement}
        - {document: arrangements, section: Escalation and Dispute Resolution}
    practice-improvement:
      name: the Practice Improvement Partnership
      members: senior representatives of the statutory partners and of the relevant agencies, who can decide for them
      kind: group
      reports-to: executive
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: a standing group
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
        - {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
        - {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
    quality-assurance:
      name: the Quality Assurance and Scrutiny Partnership
      members: senior representatives of the statutory partners and of the relevant agencies, who can decide for them
      kind: group
      reports-to: executive
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: a standing group
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
        - {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
        - {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
    rapid-review-panel:
      name: the Rapid Review Panel
      members: senior representatives of the statutory partners and of the relevant agencies, who can decide for them
      kind: panel
      reports-to: practice-improvement
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: convened as and when required
      cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
    complex-safeguarding:
      name: the joint working group on complex safeguarding
      members: representatives of the children's and of the adults' side of the partnership
      kind: working-group
      reports-to: executive
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: joint with the Safeguarding Adults Board, to which it reports too
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
        - {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
    early-help-and-prevention:
      name: the joint working group on early help and prevention
      members: representatives of the children's and of the adults' side of the partnership
      kind: working-group
      reports-to: executive
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: joint with the Safeguarding Adults Board, to which it reports too
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
        - {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    training-and-development:
      name: the joint working group on training and development
      members: representatives of the children's and of the adults' side of the partnership
      kind: working-group
      reports-to: executive
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: joint with the Safeguarding Adults Board, to which it reports too
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
        - {document: arrangements, section: Governance arrangements, paragraph: Training and Development}
    providers-forum:
      name: the Providers Forum
      kind: forum
      meets: [providers-forum-meeting]
      note: residential homes and independent fostering agencies; it informs and supports, and decides nothing
      cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
    cdop:
      name: the Child Death Overview Panel of Stockport, Tameside and Trafford
      kind: panel
      reports-to: executive
      note: the Health and Wellbeing Board answers for overseeing it; it escalates concerns about safeguarding to the Executive
      cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
    standards-board:
      name: the Greater Manchester Standards Board
      kind: board
      chair: standards-board-chair
      meets: [standards-board-data]
      note: for the ten areas of Greater Manchester; chaired independently
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    youth-offending-service-board:
      name: the Youth Offending Service Partnership Board
      kind: board
      chair: director-of-childrens-services
      note: it oversees and governs the services of youth justice in the area
      cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}

  seats:
    # The Executive, as its table has it.
    executive-nurse:
      name: the Executive Nurse of the clinical commissioning group
      body: executive
      agency: health
      class: statutory
      cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    director-of-childrens-services:
      name: the Director of Children's Services
      body: executive
      agency: local-authority
      class: statutory
      cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    chief-officer-for-the-area:
      name: the Chief Officer of Greater Manchester Police for the area
      body: executive
      agency: police
      class: statutory
      cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    director-of-education:
      name: the Director of Education
      body: executive
      agency: local-authority
      class: core
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
        - {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    director-of-public-health:
      name: the Director of Public Health
      body: executive
      agency: local-authority
      class: core
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
        - {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    school-representative:
      name: the representative of schools, a head teacher
      body: executive
      agency: school
      gap: school-representative
      note: without a class and a number here, because the text and the table differ in both
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
        - {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
        - {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
    designated-nurse-or-doctor:
      name: the Designated Nurse or Doctor
      body: executive
      agency: health
      class: adviser
      cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    head-of-safeguarding-and-learning:
      name: the Head of Service for Safeguarding and Learning
      body: executive
      agency: local-authority
      class: adviser
      cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    business-manager:
      name: the Safeguarding Partnership Business Manager
      body: executive
      agency: local-authority
      class: adviser
      cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    director-of-operations:
      name: the Director of Operations of Stockport Family
      body: executive
      agency: local-authority
      class: adviser
      cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    # Elsewhere.
    lay-member:
      name: a lay member
      body: [quality-assurance, practice-improvement]
      class: lay
      gap: lay-members-in-the-groups
      standing: proposed
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    standards-board-chair:
      name: the independent chair of the Standards Board
      body: standards-board
      class: chair
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    childrens-advocate:
      name: the Children's Advocate
      body: standards-board
      gap: classes-of-seats-in-the-groups
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    standards-board-partners:
      name: representatives of each of the safeguarding partners
      body: standards-board
      count: 3
      gap: classes-of-seats-in-the-groups
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    standards-board-areas:
      name: representatives of the ten local authority areas
      body: standards-board
      count: 10
      gap: classes-of-seats-in-the-groups
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}

  # Nothing is said of substitutes, or of one person in two seats.
  one-person-two-seats:
    gap: one-person-two-seats
    cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}

  risks:
    register: executive
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
      - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    findings:
      - id: quality-assurance
        register: executive
        note: >-
          risks to better outcomes that it finds go on the partnership's register whatever their
          score, and stay until there is progress
        cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    rows:
      - id: under-twelve
        gap: risk-score-twelve
        readings:
          - {id: twelve-is-kept, when: {score: {at-most: 12}}}
          - {id: twelve-is-escalated, when: {score: {under: 12}}}
        then: {handling: kept}
        note: a group keeps a register of its own and manages the risk
        cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
      - id: over-twelve
        gap: risk-score-twelve
        readings:
          - {id: twelve-is-kept, when: {score: {over: 12}}}
          - {id: twelve-is-escalated, when: {score: {at-least: 12}}}
        then: {handling: escalated, to: executive}
        note: for the partnership's register
        cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}

  rights:
    - id: executive-decides-improvement
      body: executive
      act: decide
      matter: improvement
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    - id: executive-decides-scrutiny
      body: executive
      act: decide
      matter: further-scrutiny
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    - id: executive-oversees-plan
      body: executive
      act: oversee
      matter: multi-agency-plan
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    - id: executive-receives-child-death-report
      body: executive
      act: receive
      matter: child-death-report
      cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
    - id: partnership-agrees-priorities
      body: partnership
      act: agree
      matter: priorities
      note: at the development day
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
        - {document: arrangements, section: Wider Partnership Engagement}
    - id: practice-improvement-agrees-work-plan
      body: practice-improvement
      act: agree
      matter: work-plan
      with: executive
      note: at the start of the year
      cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
    - id: quality-assurance-agrees-work-plan
      body: quality-assurance
      act: agree
      matter: work-plan
      with: executive
      note: at the start of the year
      cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
    - id: executive-agrees-work-plan
      body: executive
      act: agree
      matter: work-plan
      with: [practice-improvement, quality-assurance]
      note: each its own, at the start of the year
      cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
    - id: practice-improvement-oversees-action-plan
      body: practice-improvement
      act: oversee
      matter: action-plan
      cite:
        - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    - id: quality-assurance-moderates-action-plan
      body: quality-assurance
      act: moderate
      matter: action-plan
      reserved: true
      after: [practice-improvement-oversees-action-plan]
      note: once it is completed
      cite:
        - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    - id: quality-assurance-recommends-action-plan
      body: quality-assurance
      act: recommend
      matter: action-plan
      after: [quality-assurance-moderates-action-plan]
      note: to the Executive
      cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
    - id: executive-signs-action-plan
      body: executive
      act: sign-off
      matter: action-plan
      after: [quality-assurance-recommends-action-plan]
      note: as the document implies; it prints only that the recommendation goes there
      cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
    - id: practice-improvement-oversees-case-reviews
      body: practice-improvement
      act: oversee
      matter: case-review
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
        - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
    - id: practice-improvement-initiates-policy
      body: practice-improvement
      act: initiate
      matter: policy
      cite: {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
    - id: practice-improvement-reviews-policy
      body: practice-improvement
      act: review
      matter: policy
      cite: {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
    - id: practice-improvement-endorses-policy
      body: practice-improvement
      act: endorse
      matter: policy
      cite: {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
    - id: quality-assurance-oversees-audits
      body: quality-assurance
      act: oversee
      matter: audit
      note: of several agencies and of single ones
      cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    - id: quality-assurance-oversees-section-11
      body: quality-assurance
      act: oversee
      matter: section-11-audit
      cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    - id: quality-assurance-oversees-section-175
      body: quality-assurance
      act: oversee
      matter: section-175-audit
      cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    - id: quality-assurance-scrutinises-agencies
      body: quality-assurance
      act: scrutinise
      matter: relevant-agencies
      cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    - id: rapid-review-panel-considers-incident
      body: rapid-review-panel
      act: consider
      matter: notifiable-incident
      cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
    - id: rapid-review-panel-recommends-review
      body: rapid-review-panel
      act: recommend
      matter: practice-review
      note: "to the Panel, the Department for Education and Ofsted"
      cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
    - id: complex-safeguarding-oversees-strategy
      body: complex-safeguarding
      act: oversee
      matter: complex-safeguarding-strategy
      cite: {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
    - id: early-help-agrees-work-programme
      body: early-help-and-prevention
      act: agree
      matter: work-programme
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    - id: early-help-reviews-work-programme
      body: early-help-and-prevention
      act: review
      matter: work-programme
      after: [early-help-agrees-work-programme]
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    - id: training-develops-plan
      body: training-and-development
      act: develop
      matter: training-plan
      note: after the needs are identified
      cite: {document: arrangements, section: Governance arrangements, paragraph: Training and Development}
    - id: standards-board-scrutinises-arrangements
      body: standards-board
      act: scrutinise
      matter: arrangements
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: standards-board-scrutinises-annual-report
      body: standards-board
      act: scrutinise
      matter: annual-report
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: education-leads-audit
      body: safeguarding-children-in-education
      act: lead
      matter: section-175-audit
      note: its senior adviser designs it and puts the answers together
      cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
    - id: executive-develops-arrangements
      body: executive
      act: develop
      matter: arrangements
      note: with a vision and objectives that are shared
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    - id: health-and-wellbeing-board-oversees-child-death-panel
      body: health-and-wellbeing-board
      act: oversee
      matter: child-death-overview-panel
      note: it answers for the panel's work
      cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
    - id: early-help-implements-work-programme
      body: early-help-and-prevention
      act: implement
      matter: work-programme
      after: [early-help-agrees-work-programme]
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    - id: training-identifies-needs
      body: training-and-development
      act: identify
      matter: training-needs
      cite: {document: arrangements, section: Governance arrangements, paragraph: Training and Development}
    - id: standards-board-develops-programme-of-review
      body: standards-board
      act: develop
      matter: programme-of-review
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: education-leads-prevent-audit
      body: safeguarding-children-in-education
      act: lead
      matter: prevent-duty-audit
      cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
    - id: rapid-review-panel-decides-next-steps
      body: [rapid-review-panel, safeguarding-partners]
      act: decide
      matter: practice-review
      after: [rapid-review-panel-considers-incident]
      note: whether a review is held is one of the next steps, which the partners determine in the panel
      cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
    - id: executive-holds-to-account
      body: executive
      act: hold-to-account
      matter: partner
      note: "each other, and all relevant partners"
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    - id: partnership-agrees-thresholds
      body: partnership
      act: agree
      matter: thresholds
      note: one of its aims is that all agencies agree on them
      cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
    - id: independent-author-writes-review
      body: independent-author
      act: write
      matter: practice-review
      note: independent authors are part of the scrutiny of the arrangements
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: chair-scrutinises-arrangements
      body: independent-chair
      act: scrutinise
      matter: arrangements
      until: 2020-09-28
      note: "during the transition of one or two years, beside the Standards Board"
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: chair-scrutinises-in-the-second-year
      body: independent-chair
      act: scrutinise
      matter: arrangements
      from: 2020-09-29
      until: 2021-09-28
      gap: transition-length
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: chair-mediates
      body: independent-chair
      act: mediate
      matter: dispute
      until: 2020-09-28
      note: "during the transition of one or two years"
      cite:
        - {document: arrangements, section: Escalation and Dispute Resolution}
        - {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: chair-mediates-in-the-second-year
      body: independent-chair
      act: mediate
      matter: dispute
      from: 2020-09-29
      until: 2021-09-28
      gap: transition-length
      cite:
        - {document: arrangements, section: Escalation and Dispute Resolution}
        - {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: partnership-resolves-disputes
      body: partnership
      act: resolve
      matter: dispute
      note: where two agencies do not settle it, or more are part of it
      cite: {document: arrangements, section: Escalation and Dispute Resolution}
    - id: partners-decide-disputes
      body: [safeguarding-partners, executive]
      act: decide
      matter: dispute
      note: "where necessary; the three partners have primacy"
      cite: {document: arrangements, section: Escalation and Dispute Resolution}
    - id: partners-publish-annual-report
      body: safeguarding-partners
      act: publish
      matter: annual-report
      cite: {document: arrangements, section: Annual Report}
    - id: groups-manage-risks
      body: [practice-improvement, quality-assurance]
      act: manage
      matter: risk
      note: "under 12, on a register of their own"
      cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
    - id: executive-manages-risks
      body: executive
      act: manage
      matter: risk
      note: "above 12, on the register of the partnership"
      cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
    - id: child-death-panel-escalates
      body: cdop
      act: escalate
      matter: concern
      note: to the Executive
      cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}

  checklists:
    representative:
      name: What the representative of a safeguarding partner is able to do
      cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
      tests:
        - id: speaks-with-authority
          ask: "Does the person speak with authority for the partner?"
          when: speaks-with-authority
          cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
        - id: commits-on-policy-and-practice
          ask: "Can the person commit the organisation on policy and practice?"
          when: commits-on-policy-and-practice
          cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
        - id: holds-to-account
          ask: "Can the person hold their own organisation and others to account?"
          when: holds-to-account
          cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
        - id: makes-and-reviews-arrangements
          ask: "Does the person take part in making and reviewing the arrangements?"
          when: makes-and-reviews-arrangements
          cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
    member-of-a-group:
      name: Who chairs a group or sits in it
      cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
      tests:
        - id: senior-representative
          ask: "Is the person a senior representative of a statutory or a relevant agency?"
          when: senior-representative
          cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
        - id: decides-for-the-organisation
          ask: "Is the person in a position to decide on behalf of the organisation?"
          when: decides-for-the-organisation
          cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}

  procedures:
    action-plan:
      name: The action plan of a case review
      cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      stages:
        - id: actions
          name: The actions are carried out
          do: "carry out the actions, hand in evidence, and pass the learning on"
          holder: practice-improvement
          leads-to: [moderation]
          note: "done in time, with evidence handed in"
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        - id: moderation
          name: The completed plan is moderated
          do: moderate the completed plan, and recommend to the Executive
          holder: quality-assurance
          leads-to: [sign-off]
          when: actions-completed
          cite:
            - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
            - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
        - id: sign-off
          name: The Executive has the recommendation
          do: sign the plan off
          holder: executive
          leads-to: [re-audit]
          when: recommendation-made
          gap: sign-off-of-action-plans
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        - id: re-audit
          name: A re-audit shows what the plan achieved
          do: show by a re-audit what the plan achieved
          holder: quality-assurance
          when: action-plan-signed-off
          note: built into the scorecard and the audit programme
          cite:
            - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
            - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      acts:
        action-plan-agreed:
          name: The action plan is agreed
          enters: actions
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        action-completed:
          name: An action is completed
          repeats: true
          in: [actions]
          expects: [action-plan-agreed]
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        evidence-submitted:
          name: Evidence of a completed action is handed in
          repeats: true
          expects: [action-completed]
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        brief-cascaded:
          name: The seven-minute brief is passed on across the partnership
          by: practice-improvement
          repeats: true
          cite:
            - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
            - {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
        actions-completed:
          name: Every action of the plan is completed
          by: practice-improvement
          in: [actions]
          enters: moderation
          expects: [evidence-submitted, brief-cascaded]
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        action-plan-moderated:
          name: The completed plan is moderated
          by: quality-assurance
          after: [actions-completed]
          in: [moderation]
          expects: [evidence-submitted]
          cite:
            - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
            - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
        recommendation-made:
          name: The Executive is given a recommendation
          by: quality-assurance
          after: [action-plan-moderated]
          in: [moderation]
          enters: sign-off
          implies: [action-plan-moderated]
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        action-plan-signed-off:
          name: The Executive signs the plan off
          by: executive
          after: [recommendation-made]
          in: [sign-off]
          enters: re-audit
          note: "the recommendation is printed, the decision on it is not"
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        re-audited:
          name: A re-audit verifies what the plan achieved
          after: [actions-completed]
          expects: [action-plan-signed-off]
          closes: completed
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    audit:
      name: An audit of the yearly programme
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
      stages:
        - id: planned
          name: The audit stands in the year's plan
          do: carry out the audit
          holder: quality-assurance
          leads-to: [conducted]
          cite:
            - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
            - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
        - id: conducted
          name: The audit is carried out
          do: report what it found
          holder: quality-assurance
          leads-to: [actions]
          note: by several agencies or by a single one
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - id: actions
          name: What it found is acted on
          do: carry out the actions
          holder: quality-assurance
          leads-to: [re-audit]
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - id: re-audit
          name: A re-audit shows what the actions achieved
          do: show by a re-audit what the actions achieved
          holder: quality-assurance
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
      acts:
        audit-planned:
          name: The audit and its methods are put into the year's plan
          requires: [topic]
          enters: planned
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        audit-conducted:
          name: The audit is carried out
          enters: conducted
          expects: [audit-planned]
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        findings-reported:
          name: The findings are reported
          after: [audit-conducted]
          enters: actions
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        action-completed:
          name: An action is completed
          repeats: true
          expects: [findings-reported]
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        actions-signed-off:
          name: The completed actions are signed off
          expects: [findings-reported, action-completed]
          enters: re-audit
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        re-audited:
          name: A re-audit verifies what the actions achieved
          after: [audit-conducted]
          expects: [actions-signed-off]
          closes: verified
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}

  agencies:
    stockport-nhs-foundation-trust:
      takes-part: [groups, wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    pennine-care-nhs-foundation-trust:
      takes-part: [groups, wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    strategic-housing:
      takes-part: [groups, wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    stockport-homes:
      takes-part: [groups, wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    probation:
      takes-part: [groups, wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    community-rehabilitation-company:
      takes-part: [groups, wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    safeguarding-children-in-education:
      takes-part: [groups, wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    school:
      takes-part: [groups, wider-events]
      note: the table calls them education settings
      cite:
        - {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
        - {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
    voluntary-organisation:
      takes-part: [groups, wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    fire-and-rescue:
      takes-part: [wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    early-years:
      takes-part: [wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    cafcass:
      takes-part: [wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    youth-offending-team:
      takes-part: [groups, wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    general-practice:
      takes-part: [wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    nhs-independent-contractor:
      takes-part: [wider-events]
      note: "dentists, optometrists and pharmacists"
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
    priory-group:
      takes-part: [groups, wider-events]
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}

  boards:
    safeguarding-children-executive:
      name: the Safeguarding Children Executive
      scrutinises: [safer-stockport-partnership, safeguarding-adults-board, health-and-wellbeing-board, stockport-family-partnership]
      note: of the safeguarding arrangements of the other boards
      cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
    safeguarding-adults-board:
      name: the Safeguarding Adults Board
      scrutinises: [safeguarding-children-executive, safer-stockport-partnership, health-and-wellbeing-board, stockport-family-partnership]
      note: >-
        of the safeguarding arrangements of the other boards; it shares four priorities and three
        working groups with the children's side
      cite:
        - {document: arrangements, section: Working with Other Strategic Boards in Stockport}
        - {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
    safer-stockport-partnership:
      name: the Safer Stockport Partnership
      leads-on: [crime-and-disorder, offending, substance-misuse]
      cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
    stockport-family-partnership:
      name: the Stockport Family Partnership
      leads-on: [early-intervention-and-prevention, consulting-children-on-services]
      cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
    health-and-wellbeing-board:
      name: the Health and Wellbeing Board
      leads-on: [child-deaths]
      note: it answers for overseeing the Child Death Overview Panel
      cite:
        - {document: arrangements, section: Child Death Overview Panel (CDOP)}
        - {document: arrangements, section: Working with Other Strategic Boards in Stockport}
    youth-offending-service-board:
      name: the Youth Offending Service Partnership Board
      leads-on: [youth-justice]
      note: it is told of children in custody
      cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
    greater-manchester-childrens-board:
      name: the Greater Manchester Children's Board
      note: with it, and with the Standards Board, the partnership looks for priorities and joint answers
      cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}

  scrutiny:
    - id: standards-board
      level: regional
      of: the arrangements and the annual reports of the ten areas
      by: [standards-board]
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: standards-board-data
      level: regional
      of: the quarterly data
      by: [standards-board]
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: independent-chair
      level: partnership
      of: the arrangements during the transition
      by: [independent-chair]
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: lay-members
      level: partnership
      of: the work of two groups
      by: [lay-member]
      note: whether they can join is still looked at
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: inspection
      level: partnership
      of: the single partners and joint targeted areas
      by: [inspectorates]
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: independent-authors
      level: operational
      of: practice reviews
      by: [independent-author]
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: families-in-reviews
      level: operational
      of: practice reviews
      by: [family]
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: multi-agency-audit
      level: operational
      of: practice
      by: [quality-assurance]
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: front-line-visits
      level: operational
      of: practice at the front line
      by: [executive]
      cite:
        - {document: arrangements, section: Arrangements for Independent Scrutiny}
        - {document: arrangements, section: Engaging with Front Line Practice}
    - id: section-11-and-175-audits
      level: operational
      of: "the duties of agencies and schools, and how well escalation works"
      by: [quality-assurance]
      cite:
        - {document: arrangements, section: Arrangements for Independent Scrutiny}
        - {document: arrangements, section: Escalation and Dispute Resolution}

  # What the partnership expects of its relevant agencies: nine.
  expectations:
    active-partner:
      name: Is an active and effective partner in safeguarding
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    outcomes-at-the-centre:
      name: Puts children's outcomes at the centre of every decision
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    contributes:
      name: "Contributes money, and staff for tasks such as audits"
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    management-information:
      name: Supplies management information and takes part in quality assurance
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    shares-information:
      name: Shares information to keep children safe
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    supports-staff-to-take-part:
      name: Finds staff for the partnership's activities and supports them
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    disseminates-policies:
      name: Sees to it that policies and procedures are known and followed in the organisation
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    represents-the-partnership:
      name: Speaks for the partnership within the organisation
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    reports-difficulties:
      name: "Reports difficulties, risks and changes of structure or resources"
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}

  audits:
    year:
      name: Audits by several agencies and by single ones, from the plan of the year
      by: quality-assurance
      clocks: [audit-plan]
      note: the plan has the methods; findings are reported, completed actions signed off, and a re-audit shows what they achieved
      cite:
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    section-11:
      name: Section 11 audits
      by: quality-assurance
      note: they also look at how well disagreements are escalated
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
        - {document: arrangements, section: Escalation and Dispute Resolution}
    education:
      name: Audits of schools and colleges under sections 175 and 157, and of the Prevent duty
      by: safeguarding-children-in-education
      note: the Senior Advisor for Safeguarding in Education designs them, sends them out and puts the answers together
      cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}

  reports:
    annual-report:
      name: Annual report
      by: safeguarding-partners
      contents:
        - effectiveness-of-arrangements
        - progress-on-priorities
        - links-with-other-partnerships
        - difference-for-vulnerable-children
        - practice-reviews
        - multi-agency-audits
        - thematic-reviews
        - learning-and-how-it-was-embedded
        - feedback-from-children-and-families
      recipients: [public, local-authority, health, police, health-and-wellbeing-board, partnership]
      clocks: [annual-report]
      note: on the partnership's site, and formally through each statutory partner's own governance
      cite: {document: arrangements, section: Annual Report}
    child-death-report:
      name: Annual report of the Child Death Overview Panel
      by: cdop
      recipients: [executive]
      clocks: [child-death-report]
      cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
    practice-improvement-report:
      name: Report of the Practice Improvement Partnership
      by: practice-improvement
      contents: [work-plan]
      recipients: [executive]
      clocks: [practice-improvement-report]
      cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
    quality-assurance-report:
      name: Report of the Quality Assurance and Scrutiny Partnership
      by: quality-assurance
      contents: [work-plan]
      recipients: [executive]
      clocks: [quality-assurance-report]
      cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}

  sources-of-assurance:
    scorecard:
      name: A scorecard with measures from all partners
      note: a part of identification
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    audits:
      name: Audits by several agencies and by single ones
      note: a part of identification
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    inspections:
      name: Inspections
      note: a part of identification
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    peer-reviews:
      name: Peer reviews
      note: a part of identification
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    front-line-visits:
      name: Visits to front-line practitioners
      note: a part of identification
      cite:
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - {document: arrangements, section: Engaging with Front Line Practice}
    research-and-good-practice:
      name: Research and examples of good practice
      note: a part of identification
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    capacity-and-demand:
      name: "Capacity, demand and effectiveness of services"
      note: a part of identification; services are commissioned and planned by it
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    voice-of-the-child:
      name: The voice of the child
      note: a part of identification
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    learning-and-development:
      name: Learning and development that meet practitioners' needs
      note: a part of responding
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    policies-and-guidance:
      name: Policies and practice guidance as they are developed and reviewed
      note: a part of responding
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    children-and-young-people:
      name: What children and young people say
      note: a part of triangulation
      cite:
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
    front-line-practice:
      name: What is seen at the front line
      note: a part of triangulation
      cite:
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - {document: arrangements, section: Engaging with Front Line Practice}
    wider-partnership:
      name: What the wider partnership says
      note: a part of triangulation
      cite:
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - {document: arrangements, section: Wider Partnership Engagement}

  submissions:
    management-information:
      name: Management information for the scorecard
      by: [partners, relevant-agencies]
      gap: when-information-is-due
      note: to the Quality Assurance group
      cite:
        - {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}

  information:
    controller:
      name: Who controls the data
      who: [local-authority]
      note: on behalf of the partnership; it hosts the business support unit
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
    answers-requests:
      name: Who answers a request for information
      who: [local-authority, health, police]
      each: true
      note: "each by itself, and looks at exemptions itself"
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
    transfer-agreement:
      name: "Agreement on the transfer of data, archives and freedom of information"
      who: [business-support]
      items: [data-transfer-agreement, information-sharing-agreement]
      note: it will be in place
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
    memorandum:
      name: Memorandum of understanding between the three partners
      who: [local-authority, health, police]
      items: [memorandum-of-understanding]
      note: it will be developed
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
    framework:
      name: The regional framework for sharing information
      who: [safeguarding-partners, relevant-agencies]
      items: [greater-manchester-information-sharing-procedures]
      note: it lies over all that is agreed locally; not held here
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}

  sunset:
    - id: independent-chair-stays
      what: the independent chair scrutinises and mediates
      by: 2021-09-28
      gap: transition-length
      note: one year at least
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: complex-safeguarding-strategy
      what: the joint strategy on complex safeguarding for 2018 to 2020
      by: 2020-12-31
      note: the document gives the year only
      cite: {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
    - id: contributions-held-level
      what: contributions stay at their level for 2019/20 and are reviewed in the year
      by: 2020-03-31
      cite: {document: arrangements, section: How the Arrangements will be Funded}
    - id: first-year
      what: the arrangements run before they are reviewed independently
      by: 2020-09-28
      cite: {document: arrangements, section: Foreword}
  responsibilities:
    # Each partner, and the Executive.
    equal-and-joint:
      name: Be responsible for the arrangements equally and jointly
      of: [partners]
      set: roles
      cite:
        - {document: arrangements, section: Foreword}
        - {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
    senior-officer-of-each-partner:
      name: Name a senior officer who answers for full collaboration
      of: [partners]
      set: roles
      cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
    executive-reviews-what-works:
      name: >-
        Look at what works and what has to get better, and settle what is done from what groups, practitioners
        and families tell
      of: [executive]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    executive-holds-to-account:
      name: Hold one another and all relevant partners to account, which is what it is for first of all
      of: [executive]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    executive-finds-emerging-issues:
      name: Find new and emerging issues of safeguarding
      of: [executive]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    executive-ensures-scrutiny:
      name: >-
        Make room for robust scrutiny and challenge, and see that the scrutiny of the arrangements is
        independent
      of: [executive]
      set: functions
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    director-of-public-health-on-the-population:
      name: >-
        Raise issues from the view of the whole population, tell of changes in the Joint Strategic Needs
        Assessment, and help to see what national issues mean here
      of: [director-of-public-health]
      set: roles
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    director-of-education-and-schools:
      name: Keep schools engaged through their forums, and advise and support the Executive
      of: [director-of-education]
      set: roles
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
        - {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
    representative-of-schools-advises:
      name: Advise as a professional, out of the forums of heads
      of: [school-representative]
      set: roles
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    advisers-bring-expertise:
      name: Bring professional, clinical and operational knowledge to the Executive
      of: [designated-nurse-or-doctor, head-of-safeguarding-and-learning, business-manager, director-of-operations]
      set: roles
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    # The groups.
    learning-under-one-framework:
      name: Work by a framework of learning and improvement, with learning events of several agencies
      of: [practice-improvement]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
    guidance-communicated:
      name: Send bulletins for practitioners and seven-minute guides to the whole partnership
      of: [practice-improvement]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
    best-practice-and-learning:
      name: Find the best practice, and learn from inspections, reviews and research
      of: [practice-improvement]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
    reviews-feed-workforce-and-standards:
      name: Bring what reviews teach into the training of the workforce, standards of practice and policies
      of: [practice-improvement]
      set: functions
      cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
    voice-in-redesign:
      name: See that what practitioners, children and families say has an influence on how services are changed
      of: [quality-assurance]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    joint-groups-deliver-the-plan:
      name: Help to deliver the joint business plan, with members from the side of children and that of adults
      of: [complex-safeguarding, early-help-and-prevention, training-and-development]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
    complex-safeguarding-raises-awareness:
      name: >-
        Raise awareness, and develop and provide training, so that staff and communities know what to look for
        and what to do
      of: [complex-safeguarding]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
    adults-who-struggle:
      name: >-
        Give a forum that keeps the problems of working-age adults who struggle to live independently from
        growing
      of: [early-help-and-prevention]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    self-neglect-culture:
      name: Change the culture about self-neglect in the widest workforce
      of: [early-help-and-prevention]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    transitions-better:
      name: Make the passage from services for young people to those for adults better
      of: [early-help-and-prevention]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    networks:
      name: Keep networks on transitions, self-neglect and working-age adults who need support
      of: [early-help-and-prevention]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    adults-at-risk-pathways:
      name: Review Multi Agency Adults at Risk for better pathways
      of: [early-help-and-prevention]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    child-death-panel-escalates:
      name: Take concerns about the safeguarding of Stockport's children to the Executive, which acts on them
      of: [cdop]
      set: functions
      cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
    # Beside the partnership.
    standards-board-supports-and-challenges:
      name: Support and challenge how the partnership works locally
      of: [standards-board]
      set: functions
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    safer-stockport-on-crime:
      name: Understand crime, disorder, offending and substance misuse in the area, and set out a plan for them
      of: [safer-stockport-partnership]
      set: functions
      cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
    stockport-family-on-early-help:
      name: >-
        See that there are services of early intervention and prevention, and that children are consulted on
        them
      of: [stockport-family-partnership]
      set: functions
      cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
    custody-updates:
      name: Hear of children in custody
      of: [youth-offending-service-board]
      set: functions
      cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
    youth-offending-service-board-oversees:
      name: Oversee and govern the services of youth justice in the area
      of: [youth-offending-service-board]
      set: functions
      cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
    leads-in-schools-trained:
      name: >-
        Train designated leads in schools at first and again, and tell heads at their induction and their
        meetings
      of: [safeguarding-children-in-education]
      set: roles
      cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
    reviews-change-school-policies:
      name: Share with schools what reviews teach, and see that policies are changed
      of: [safeguarding-children-in-education]
      set: roles
      cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
    business-support-controls-data:
      name: >-
        Keep archives and answer for data on behalf of the partnership, within the local authority that hosts it
      of: [business-support]
      set: roles
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}

whistleblowing:
  says: >-
    The whistleblowing policy of the member of staff's own agency is another way to raise a concern, and an
    important one; the partnership promotes that each agency has one that works.
  cite: {document: arrangements, section: Escalation and Dispute Resolution}

funding:
  pool:
    says: Partners pool their contributions.
    clock: contribution
    cite: {document: arrangements, section: How the Arrangements will be Funded}
  headings:
    contributions: {name: Contributions, kind: income, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    health-contribution: {name: Health, kind: income, under: contributions, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    police-contribution: {name: Greater Manchester Police, kind: income, under: contributions, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    probation-contribution: {name: Probation, kind: income, under: contributions, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    schools-contribution: {name: Schools, kind: income, under: contributions, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    adults-board-contribution: {name: Adults Board, kind: income, under: contributions, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    local-authority-contribution: {name: Local authority, kind: income, under: contributions, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    serious-case-reviews: {name: Serious case reviews, kind: expenditure, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    quality-assurance-post: {name: Quality assurance post, kind: expenditure, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    partnership-work: {name: Work of the partnership, kind: expenditure, note: the document names no other heading of expenditure, cite: {document: arrangements, section: How the Arrangements will be Funded}}
  contributors:
    health: {name: the clinical commissioning group, heading: health-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    stockport-nhs-foundation-trust: {name: Stockport NHS Foundation Trust, also: [stockport-ft, stockport-nhs-ft, foundation-trust], heading: health-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    police: {name: Greater Manchester Police, heading: police-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    probation: {name: the probation service, heading: probation-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    schools: {name: schools, heading: schools-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    adults-board: {name: the Safeguarding Adults Board, also: [adult-board, adult-safeguarding-board], heading: adults-board-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    local-authority: {name: the local authority, heading: local-authority-contribution, share: largest, note: by far the highest contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
  standstill:
    says: Contributions stay for 2019/20 at the level that they had, and are looked at within that year.
    clocks: funding-review
    ends:
      - {id: financial-year, day: 2020-03-31, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    cite: {document: arrangements, section: How the Arrangements will be Funded}
  bears:
    serious-case-reviews:
      heading: serious-case-reviews
      who: local-authority
      says: the local authority pays for serious case reviews
      cite: {document: arrangements, section: How the Arrangements will be Funded}
  purposes:
    quality-assurance-post:
      heading: adults-board-contribution
      for: quality-assurance-post
      says: the Adults Board's money supports the quality assurance post
      cite: {document: arrangements, section: How the Arrangements will be Funded}
  year-end:
    says: What is not spent is carried forward; nothing is said of an overspend.
    underspend: carried-forward
    gap: overspend
    cite: {document: arrangements, section: How the Arrangements will be Funded}

gaps:
  - id: referrals-or-consultations
    where: figures/designated-officer-referrals
    says: 216 is printed as referrals to the designated officer; the report for 2017/18 counts the same number as calls for a consultation ahead of a referral
    could-be: [referrals, consultations]
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}
  - id: overspend
    where: funding/year-end
    says: what becomes of a year that ends over its income, and who makes it up, is not said
    could-be: [carried-forward, made-up-by-contributors, borne-by-one]
    means:
      carried-forward: {overspend: carried-forward}
      made-up-by-contributors: {overspend: made-up-by-contributors}
      borne-by-one: {overspend: borne-by-one}
    cite: {document: arrangements, section: How the Arrangements will be Funded}
  - id: level-1-lines
    where: thresholds/universal-services
    says: whether one of the lines printed under the level is enough, or all of them must hold, is not said
    could-be: [any-line, every-line]
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 1}
  - id: level-3-lines
    where: thresholds/increasing-concerns
    says: whether one of the lines printed under the level is enough, or all of them must hold, is not said
    could-be: [any-line, every-line]
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 3}
  - id: full-partnership-not-constituted
    where: escalation/ladders/between-partners/full-partnership
    says: >-
      the full partnership is to seek a resolution, but the arrangements constitute no meeting of it; who
      comes together, and who calls them, is not said
    could-be: [executive, development-day, ad-hoc-meeting]
    means:
      executive: [{where: escalation/ladders/between-partners/full-partnership, then: {holder: executive}}]
    cite:
      - {document: arrangements, section: Escalation and Dispute Resolution}
      - {document: arrangements, section: Governance arrangements}
  - id: transition-length
    where: escalation/ladders/between-partners/mediation
    says: >-
      the chair is kept, and mediates, during a transition of one to two years; which of the two, and who
      mediates afterwards, is not said
    could-be: [one-year, two-years]
    means:
      one-year:
        - {where: escalation/ladders/between-partners/mediation, then: falls-away}
        - {where: governance/rights/chair-mediates-in-the-second-year, then: falls-away}
        - {where: governance/rights/chair-scrutinises-in-the-second-year, then: falls-away}
        - {where: governance/sunset/independent-chair-stays, then: {by: 2020-09-28}}
      two-years: stands
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  - id: officers-of-the-ccg
    where: escalation/ladders/between-partners/chief-officers
    says: >-
      who takes the place of the Chair and the Accountable Officer of the clinical commissioning group after
      30 June 2022, when an integrated care board succeeded it, is not said
    could-be: [officers-of-the-integrated-care-board]
    means:
      officers-of-the-integrated-care-board: {id: officers-of-the-integrated-care-board, or: null}
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  - id: sign-off-of-action-plans
    where: reviews/procedure/sign-off
    says: >-
      the moderated action plan goes to the Executive with a recommendation; that the Executive signs it off,
      and what follows if it does not, is not said
    could-be: [executive-signs-off, executive-is-told]
    cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
  - id: six-monthly-review
    where: timescales/six-monthly-review
    says: >-
      whether the six-monthly review of the first year is the same as the mid-year review, or one of two in
      that year, is not said
    could-be: [mid-year-review, every-six-months]
    cite:
      - {document: arrangements, section: Wider Partnership Engagement}
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
  - id: quorum
    where: governance/bodies
    says: how many, or who, must be there for a body to decide is not said
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
      - {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
  - id: chair-of-the-executive
    where: governance/bodies/executive
    says: who chairs the Executive is not said
    could-be: [independent-chair, a-statutory-member]
    means:
      independent-chair: {chair: independent-chair}
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
      - {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
      - {document: arrangements, section: Arrangements for Independent Scrutiny}
  - id: membership-of-the-groups
    where: governance/bodies
    says: >-
      the groups have senior representatives of statutory and relevant agencies as chairs and members; who
      they are is not said
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
  - id: school-representative
    where: governance/seats/school-representative
    says: >-
      the text has one representative of schools beside the Director of Education among the core members; the
      table has two head teachers, primary and secondary, among the advisers
    could-be: [one-core-member, two-advisers]
    means:
      one-core-member: {class: core, count: 1}
      two-advisers: {class: adviser, count: 2}
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
      - {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
      - {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
  - id: lay-members-in-the-groups
    where: governance/seats/lay-member
    says: whether lay members join the two groups is still to be looked at
    could-be: [they-join, they-do-not]
    means:
      they-join: {standing: null}
      they-do-not: falls-away
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  - id: one-person-two-seats
    where: governance/one-person-two-seats
    says: how somebody counts who sits for two partners is not said
    could-be: [once, twice]
    means:
      once: {counts: once}
      twice: {counts: twice}
    cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
  - id: risk-score-twelve
    where: governance/risks
    says: the groups manage risks under 12 and pass on those above 12; what becomes of a risk of exactly 12 is not said
    could-be: [twelve-is-kept, twelve-is-escalated]
    cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
  - id: risk-scale
    where: governance/risks
    says: how a risk is scored is not said; there is no scale and no matrix
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
  - id: executive-meetings
    where: timescales/executive-meeting
    says: >-
      the Executive is to meet four times a year; whether that means once in each quarter is not said,
      though another passage calls it quarterly
    could-be: [four-a-year, quarterly]
    means:
      four-a-year: stands
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
      - {document: arrangements, section: Wider Partnership Engagement}
  - id: which-groups-report-quarterly
    where: governance/reports
    says: >-
      the groups under the Executive report quarterly; whether the three joint working groups, which report to
      the partnership and the adults' board, are among them is not said
    could-be: [standing-groups, all-groups]
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
      - {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
  - id: section-11-cycle
    where: governance/expectations
    says: how often the section 11 and section 175 audits are held is not said
    could-be: [every-year, every-two-years]
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
      - {document: arrangements, section: Arrangements for Independent Scrutiny}
  - id: when-information-is-due
    where: governance/submissions/management-information
    says: when agencies hand in their information is not said
    could-be: [quarterly]
    means:
      quarterly: {per: quarter}
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  - id: chairs-of-boards-meeting
    where: governance/boards
    says: a meeting of the chairs of the boards is proposed; how often it comes together is not said
    could-be: [yearly, quarterly]
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  - id: group-meetings
    where: governance/bodies
    says: how often the standing groups and the joint working groups meet is not said
    could-be: [quarterly, terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
      - {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
  - id: classes-of-seats-in-the-groups
    where: governance/seats
    says: how those who sit on the Standards Board take part, and whether they take part in a decision, is not said
    could-be: [core, adviser]
    means:
      core: {class: core}
      adviser: {class: adviser}
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}

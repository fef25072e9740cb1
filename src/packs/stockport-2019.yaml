# SPDX-License-Identifier: LGPL-2.1-or-later
# Stockport's arrangements of 2019, in the project's own words.
safeguard-pack: 1
needs-library: "1.6"
id: stockport-2019
area: stockport
title: Safeguarding Children in Stockport (2019)
partnership: Stockport Safeguarding Children Partnership
in-force:
  from: 2019-09-29
  to: 2024-12-31
  verified: false
  because: the document gives no dates, so the statutory deadlines are used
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
        not-a-rule: a table of contents, which calls the Rapid Review Panel the Rapid Response Panel
      - section: Foreword
        left-out:
          - {what: praise for the people who work for the partnership, because: it does not set any requirement}
      - National Context
      - section: Local Context
        paragraphs:
          - Safeguarding for Young People
          - Effective Support - Stockport Early Help Model and Continuum of Need
          - paragraph: What is Stockport Family?
            left-out:
              - {what: how schools help to design services, because: it describes work in progress and does not set a rule}
          - paragraph: What do we mean by 'prevention and early help' provision?
            left-out:
              - what: the first copy of the paragraph on the strategy
                because: the paragraph is repeated straight afterwards, with the new name of the Children's Trust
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
          - {what: the positive response to the first visits, because: it describes the previous year and does not set any requirement}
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
              - what: the eighteen months spent bringing the boards together
                because: this happened before the arrangements began
      - Local Child Safeguarding Practice Reviews
      - section: Reporting Serious Incidents
        left-out:
          - {what: the review of the process, because: "the document only links to the resulting pathway, which is not included in libsafeguard"}
      - section: Arrangements for Independent Scrutiny
        left-out:
          - {what: praise for the board's lay members, because: the future role of lay members is recorded as a gap}
      - How early years settings, schools and other educational establishments will be included
      - section: How any youth custody and residential homes for children will be included
        left-out:
          - what: >-
              the Youth Offending Service's family programme on domestic abuse, and the activities that it commissions
            because: these are one agency's services, and the arrangements set no rule for them
        paragraphs:
          - paragraph: Provider Forum
            left-out:
              - {what: the format in which delegates spend fifteen minutes at each of four tables, because: it describes past meetings}
      - Escalation and Dispute Resolution
      - Information Sharing and Hosting Arrangements
      - How the Arrangements will be Funded
      - section: How to report a concern about a child
        paragraphs: [Members of the public, Professionals, Level 1, Level 2, Level 3, Level 4]
  threshold-document:
    title: Child Concern Continuum (Levels of Need)
    by: Stockport Safeguarding Children Partnership
    verified: false
    because: the arrangements link to this document, but its text was not available
  panel-guidance:
    title: Child Safeguarding Practice Review Panel, guidance for safeguarding partners
    by: Child Safeguarding Practice Review Panel
  temporary-relaxation:
    title: Temporary relaxation of the time limits for reviews from 30 March 2020
    note: >-
      the scope and start date of this national change come from public web pages that agree with each other, and have
      not been checked against the original notice
  children-act-1989:
    title: Children Act 1989
    law: true
    url: https://www.legislation.gov.uk/ukpga/1989/41
status:
  reading: libsafeguard's own interpretation of the published text

contacts:
  massh-telephone:
    name: the Multi-Agency Safeguarding and Support Hub (MASSH)
    for: members of the public who are concerned about a child
    # The document gives no hours: outside those of an office the council's main number is surer.
    concerns: office-hours
    telephone: 0161 217 6028
    note: as published in 2019
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Members of the public}
  massh-form:
    name: the Multi-Agency Safeguarding and Support Hub (MASSH)
    for: professionals, once they have decided the level of need
    url: https://www.stockport.gov.uk/contacting-the-massh
    note: as published in 2019
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Professionals}
  police-emergency:
    name: the police
    for: anyone, if a child is in immediate danger
    telephone: "999"
    note: as published in 2019
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Members of the public}

not-shown:
  threshold-document:
    name: The Child Concern Continuum (Levels of Need)
    says: the arrangements link to this document and summarise its four levels
    cite:
      - document: arrangements
        section: Local Context
        paragraph: What do we mean by 'prevention and early help' provision?
      - {document: arrangements, section: How to report a concern about a child, paragraph: Professionals}
  early-help-strategy:
    name: The Prevention and Early Help Strategy
    says: the arrangements link to this document and describe its aims
    cite:
      document: arrangements
      section: Local Context
      paragraph: What do we mean by 'prevention and early help' provision?
  child-protection-plan-chart:
    name: The chart of child protection plans
    says: this is an image, but the 2017/18 annual report gives the same proportions
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}
  picture-of-a-childhood-in-stockport:
    name: What it is like to be a child in Stockport
    says: this page is listed in the contents but contains only images
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}
  quality-assurance-model:
    name: The diagram of the quality assurance model
    says: this is an image, but the text describes its three elements
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  structure:
    name: The governance structure chart
    says: this is an image, but the text describes the groups and who they report to
    cite: {document: arrangements, section: Governance arrangements}
  boards:
    name: The chart of the strategic boards
    says: this is an image, but the text describes each board's responsibilities
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  memorandum-of-the-boards:
    name: The Memorandum of Understanding between the boards
    says: the document describes it but does not include its wording
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  statement-of-commitment:
    name: The 2019 version of the Statement of Commitment
    says: the document says that it is on the partnership's website
    cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
  policies-and-training:
    name: The multi-agency policies and the training offer
    says: the document only links to these pages
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  pathway-for-serious-incidents:
    name: The revised pathway for serious incidents
    says: the document says that it is on the partnership's website
    cite: {document: arrangements, section: Reporting Serious Incidents}
  standards-board-memorandum:
    name: The memorandum with the Greater Manchester Standards Board
    says: it had not yet been drawn up
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  information-sharing-procedures:
    name: The Greater Manchester Information Sharing Procedures
    says: the document names these procedures as the framework but does not include them
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  ideals-of-learning:
    name: The ideals for the style of learning
    says: the document mentions these ideals but does not list them
    cite: {document: arrangements, section: Governance arrangements, paragraph: Training and Development}

definitions:
  safeguarding-partners:
    name: Safeguarding partners
    says: >-
      the local authority, the chief officer of police and the clinical commissioning group. Under the 2018 guidance,
      they take over the lead from the board and must make arrangements with the relevant agencies
    cite: {document: arrangements, section: National Context}
  partners-of-stockport:
    name: The three partners of Stockport
    says: Greater Manchester Police, Stockport Clinical Commissioning Group and Stockport Metropolitan Borough Council
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  transition-period:
    name: Transition period
    says: >-
      the first one to two years of the arrangements. The independent chair stays in post during this period to
      provide extra scrutiny and to mediate in disputes
    note: The document gives no end date. Counted from 29 September 2019, it ends between 28 September 2020 and 28 September 2021.
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  national-panel:
    name: National Child Safeguarding Practice Review Panel
    says: >-
      the panel that takes over responsibility for serious case reviews. It commissions and publishes reviews of
      complex or nationally important cases. Local partners still review cases that they think they can learn from
    cite: {document: arrangements, section: National Context}
  safeguarding:
    name: Safeguarding
    says: >-
      in Stockport, this covers prevention and promoting the welfare of all children, as well as protecting vulnerable
      children
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  safeguarding-partnership:
    name: Safeguarding Partnership
    says: >-
      all statutory, voluntary and faith agencies that support children, work with them or commission services for
      them, to the extent that each takes part
    cite:
      - {document: arrangements, section: Foreword}
      - {document: arrangements, section: Arrangements for the Safeguarding Partners to Work Together}
  prevention-and-early-help:
    name: Prevention and early help
    says: >-
      these terms follow the 2018 national guidance and the Child Concern Continuum. The continuum's thresholds are
      used to decide on targeted support
    cite:
      document: arrangements
      section: Local Context
      paragraph: What do we mean by 'prevention and early help' provision?
  stockport-family:
    name: Stockport Family
    says: >-
      the service that has brought together staff who work with children and families since April 2016. They are based
      in one place and use restorative practice
    cite: {document: arrangements, section: Local Context, paragraph: "What is Stockport Family?"}
  massh:
    name: MASSH (front door)
    says: >-
      the Multi-Agency Safeguarding and Support Hub, which is the borough's single point of access and identifies
      needs early
    cite:
      - {document: arrangements, section: Local Context, paragraph: Effective Support - Stockport Early Help Model and Continuum of Need}
      - {document: arrangements, section: How to report a concern about a child}
  early-help-assessment:
    name: Early Help Assessment (EHA)
    says: the assessment that links prevention and early help with more specialist services
    cite: {document: arrangements, section: Local Context, paragraph: Effective Support - Stockport Early Help Model and Continuum of Need}
  team-around-the-school:
    name: Team around the School (TAS)
    says: the approach used, together with the early help assessment, to provide effective support
    cite: {document: arrangements, section: Local Context, paragraph: Effective Support - Stockport Early Help Model and Continuum of Need}
  lead-practitioner:
    name: Lead practitioner
    says: the practitioner who coordinates services around the needs of a child and family
    cite: {document: arrangements, section: Local Context, paragraph: Effective Support - Stockport Early Help Model and Continuum of Need}
  identification-responding-triangulation:
    name: The three elements of quality assurance
    says: >-
      identification (using quantitative and qualitative evidence), responding (through learning and improvement) and
      triangulation (with children, front-line practice and the wider partnership)
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  complex-safeguarding:
    name: Complex safeguarding
    says: >-
      exploitation and abuse that children's and adults' services respond to together, under a joint strategy for 2018
      to 2020. The document does not list the types
    cite: {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
  children-in-care-council:
    name: Children in Care Council
    says: >-
      a forum for all young people in the council's care, and for young people in Stockport who are in the care of
      another local authority
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  youth-partnership:
    name: Youth Partnership
    says: >-
      a forum for young people aged 11 to 21 who live, work or study in the borough. It gives the local authority
      constructive challenge
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  says-forum:
    name: Stockport Action Youth Speakers (SAYS)
    says: a group where young disabled people can give their views
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  care-leavers-forum:
    name: Care Leavers Forum
    says: a forum for young people who are leaving care
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  practice-week:
    name: Practice week
    says: a week that service leads spend observing front-line practice
    cite: {document: arrangements, section: Engaging with Front Line Practice}
  child-death-overview-panel:
    name: Child Death Overview Panel
    says: >-
      the joint panel for Stockport, Trafford and Tameside. The Health and Wellbeing Board is now responsible for it
    cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
  safeguarding-learning-hub:
    name: Safeguarding Learning Hub
    says: proposed multi-agency events for staff in each locality. The details are to be developed in the first year
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Safeguarding Learning Hub}
  standards-board:
    name: Greater Manchester Standards Board
    says: >-
      the board that scrutinises the arrangements of the ten areas. It has its own chair, a children's advocate and
      members from each safeguarding partner and each area
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  senior-adviser-for-safeguarding-in-education:
    name: Senior Advisor for Safeguarding in Education (SASE)
    says: >-
      the adviser who trains, supports and challenges schools and colleges. The role covers templates, newsletters,
      visits, head teacher induction, safer recruitment, section 175 and 157 audits and Prevent duty audits
    cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
  secure-facilities:
    name: Youth custody
    says: >-
      there are no youth custody facilities in the area. The partnership expects to be informed of safeguarding issues
      in secure facilities where Stockport children are placed
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
  provider-forum:
    name: Provider Forum
    says: >-
      the former Residential Homes Forum, which now includes independent fostering agencies. It offers information and
      support on subjects such as missing children and sexual exploitation
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
  stockport-family-partnership:
    name: Stockport Family Partnership
    says: the board that used to be the Children's Trust. The early help strategy is in line with its ambition
    cite: {document: arrangements, section: Local Context, paragraph: "What do we mean by 'prevention and early help' provision?"}
  healthy-young-minds-forum:
    name: The forum of Healthy Young Minds
    says: >-
      a forum that Healthy Young Minds runs for the young people who use its service. There is also an NHS Youth Forum
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  forums-beyond-the-borough:
    name: Forums beyond the borough
    says: >-
      the Greater Manchester Youth Combined Authority and the U.K. Youth Parliament. Both are open to members of the
      two forums that the participation officer supports
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  youth-offending-service:
    name: Youth Offending Service
    says: >-
      the part of Stockport Family that provides youth justice services and targeted youth support. It has staff in
      the complex safeguarding team, the missing hub, social care, schools, mental health services and special needs
      services
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
  relevant-agency:
    name: Relevant agency
    says: >-
      an agency that the three partners have agreed should take part in wider events and, at a senior level, in the
      subgroups. All education settings are relevant agencies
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
    says: young people moving into adulthood and adult services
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
    name: Children come first, families are helped to support themselves, and services treat each family as unique
    set: foreword
    cite: {document: arrangements, section: Foreword}
  challenge-one-another:
    name: Partners challenge each other to improve and learn
    set: foreword
    cite: {document: arrangements, section: Foreword}
  help-early:
    name: Help is offered as early as possible, so that families do not need further services
    set: foreword
    cite: {document: arrangements, section: Foreword}
  early-help-strategy-aims:
    name: >-
      The early help strategy defines early help and sets out its principles, how it is provided and how its impact is
      measured
    set: early-help
    cite: {document: arrangements, section: Local Context, paragraph: "What do we mean by 'prevention and early help' provision?"}
  children-at-the-heart:
    name: Children's rights and interests come first in the arrangements
    set: principles
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  better-outcomes:
    name: The arrangements exist to improve outcomes, and outcomes are the measure of their success
    set: principles
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  each-partner-answers:
    name: Each agency is responsible for its own safeguarding work, and the partnership holds it to account
    set: principles
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  policies-and-people:
    name: Policies and safe working practices are in place, and staff and volunteers are suitable and trained
    set: principles
    cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
  better-lives:
    name: Agencies work together to improve children's lives and opportunities, and to protect them from harm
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
    name: Set objectives and performance indicators
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  working-relationships:
    name: Encourage working relationships based on trust
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  agree-thresholds:
    name: Make sure that agencies agree on definitions and thresholds
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  learn-from-experience-and-research:
    name: Use experience and research to improve ways of working, and act on the lessons learned
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  review-cases:
    name: Review cases where a child has died or, in some circumstances, has been seriously harmed
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  train-together:
    name: Improve child protection through multi-agency training
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  raise-awareness:
    name: Raise the wider community's awareness of the need to safeguard children
    set: aims
    cite: {document: arrangements, section: Aims of the Safeguarding Partnership}
  vision:
    name: People in Stockport are safe, healthy and, where possible, independent
    set: vision
    cite: {document: arrangements, section: "Our Partnership Vision for the Children, Families and Communities of Stockport"}
  be-excellent: {name: Be excellent, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  be-of-service: {name: Be of service and accountable, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  be-honest: {name: Be honest and open, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  learn-from-experience: {name: Learn from experience, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  respect-everyone: {name: Respect and value everyone, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  be-kind: {name: Be kind and work together, set: values, cite: {document: arrangements, section: Our Values that Underpin the Vision}}
  ask-how-the-child-is-heard:
    name: >-
      Relevant agencies are asked how they listen to children and families, and to suggest new ways to gather their
      views
    set: engagement
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  families-in-learning-reviews:
    name: Families take part in learning reviews and events where appropriate
    set: engagement
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  participation-team:
    name: The participation team supports the work and advises on existing forums
    set: engagement
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  complex-safeguarding-vision:
    name: >-
      Children's and adults' services respond to complex safeguarding together, raise awareness and train staff and
      communities
    set: complex-safeguarding
    cite: {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
  culture-of-learning:
    name: Collaboration, challenge, learning and improvement in every organisation
    set: training
    cite: {document: arrangements, section: Governance arrangements, paragraph: Training and Development}
  offer-policies:
    name: Multi-agency policies that set practice standards
    set: offer
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  offer-tools:
    name: Assessment tools that support decisions
    set: offer
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  offer-training:
    name: Multi-agency training, from core to specialist courses
    set: offer
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  offer-learning:
    name: Learning from audits, case reviews and training
    set: offer
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  memorandum-between-the-partners:
    name: A memorandum of understanding is to be drawn up between the three statutory partners
    set: agreements
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  information-agreement-brought-up-to-date:
    name: >-
      The information sharing agreement and similar documents are updated, and there is an agreement on transferring
      data
    set: agreements
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  alerted-about-secure-facilities:
    name: >-
      The partnership expects to be alerted to safeguarding issues in secure facilities where Stockport children are
      placed
    set: custody
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
  signed-for-the-partners:
    name: The Borough Commander, the Accountable Officer and the Chief Executive sign for the three partners
    set: foreword
    cite: {document: arrangements, section: Foreword}
  a-chance-for-greater-manchester:
    name: >-
      The police see the duty as an opportunity to make safeguarding more effective, efficient and consistent by
      reviewing it in all ten areas of Greater Manchester
    set: foreword
    cite: {document: arrangements, section: Foreword}
  early-help-strategy-as-framework:
    name: >-
      The early help strategy is the framework for all key partners' work, and guides the commissioning of services
    set: early-help
    cite: {document: arrangements, section: Local Context, paragraph: "What do we mean by 'prevention and early help' provision?"}
  build-on-forums:
    name: New work builds on existing forums for children and does not duplicate them
    set: engagement
    cite: {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
  responses-identified:
    name: The partnership decides how to respond to national and local developments, audits and challenge
    set: responding
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  training-of-several-agencies-coordinated:
    name: Multi-agency training is coordinated, and adds to the training that staff get in their own agency
    set: responding
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  agencies-kept-abreast:
    name: Agencies are informed about changes in safeguarding and about opportunities to learn and improve
    set: responding
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  framework-kept-effective:
    name: The Learning and Improvement Framework is monitored so that it stays effective
    set: responding
    cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
  visits-to-strange-agencies:
    name: Members visit agencies that are new to them, and follow up learning from serious case reviews
    set: visits
    cite: {document: arrangements, section: Engaging with Front Line Practice}
  priorities-with-greater-manchester:
    name: >-
      The partnership looks for priorities and joint responses with the Greater Manchester Standards Board and
      Children's Board
    set: region
    cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
  joint-groups-change:
    name: >-
      The joint groups change as priorities are reviewed, and as their work is completed and handed to the other
      groups
    set: joint-groups
    cite: {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
  families-in-learning-events:
    name: Wherever possible, events cover the impact on children and families, and their views
    set: learning-events
    cite: {document: arrangements, section: Wider Partnership Engagement}
  learning-events-on-key-developments:
    name: Events keep front-line staff up to date with developments in the arrangements
    set: learning-events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Safeguarding Learning Hub}
  everybodys-business:
    name: The memorandum between the boards is based on the principle that safeguarding is everybody's business
    set: boards
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  chairs-of-boards-meet:
    name: A meeting of the boards' chairs is proposed, so that they can share updates and align their work programmes
    set: boards
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  one-strategy-with-the-adults-board:
    name: >-
      The two safeguarding boards share a strategy, a joint work plan and an ambition to safeguard people of all ages
    set: adults-board
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  adults-board-reviewed:
    name: The Adults Board is to be reviewed following the changes to the arrangements for children
    set: adults-board
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  schools-at-wider-events:
    name: Schools can take part in the wider events in their locality
    set: education
    cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
  young-people-diverted:
    name: >-
      The targeted youth support strategy identifies young people at risk early and diverts them from criminal and
      civil proceedings
    set: custody
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
  keeps-the-law-on-data:
    name: Data and intelligence are used lawfully
    set: information
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  consistent-information-sharing:
    name: The boards work together in 2019 to make information sharing consistent for all professionals
    set: information
    cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
  standards-board-has-a-memorandum:
    name: The Executive and the Greater Manchester Standards Board are to draw up a memorandum
    set: agreements
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}

figures:
  children: {name: Children aged 0 to 17, unit: children, values: {2019: 62900}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  initial-child-protection-conferences:
    name: Children subject to an initial child protection conference
    unit: children
    values: {2019: 450}
    note: the document does not give a year, but the figures are for 2017/18
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}
  child-protection-plans:
    {name: Children subject to a child protection plan, unit: children, values: {2019: 332}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  looked-after-by-other-authorities:
    {name: Looked-after children placed in the area by other local authorities, unit: children, values: {2019: 445}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  children-in-care:
    {name: Children in care, unit: children, values: {2019: 363}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  referrals:
    {name: Referrals to children's social care, unit: referrals, values: {2019: 3442}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
  massh-contacts:
    {name: Contacts received by the MASSH, unit: contacts, values: {2019: 5908}, cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}}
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
    note: the arrangements do not set up a formal meeting of the full partnership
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
    note: stays in post for a transition period of one or two years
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
    note: they replace the officers of the clinical commissioning group only if that is decided locally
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
    note: the arrangements say that lay membership of two of the subgroups is being considered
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
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  pennine-care-nhs-foundation-trust:
    name: Pennine Care NHS Foundation Trust
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  strategic-housing:
    name: the council's Strategic Housing
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  stockport-homes:
    name: Stockport Homes
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  probation:
    name: the National Probation Service, North West
    also: [probation-service, national-probation-service]
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  community-rehabilitation-company:
    name: the Cheshire and Greater Manchester Community Rehabilitation Service
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  safeguarding-children-in-education:
    name: Safeguarding Children in Education
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  school:
    name: a school or other education setting
    also: [schools, education-settings]
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  voluntary-organisation:
    name: community and voluntary services
    also: [voluntary-sector, charity]
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  fire-and-rescue:
    name: Greater Manchester Fire and Rescue
    note: takes part in wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  early-years:
    name: an early years setting
    also: [early-years-settings]
    note: takes part in wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  cafcass:
    name: the Children and Family Court Advisory and Support Service (Cafcass)
    note: takes part in wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  youth-offending-team:
    name: the Youth Offending Service
    also: [youth-offending-service, youth-justice-service]
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  general-practice:
    name: a general practice
    also: [general-practitioner, gp]
    note: takes part in wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  nhs-independent-contractor:
    name: an NHS independent contractor (dentist, optometrist, pharmacist)
    note: takes part in wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}
  priory-group:
    name: The Priory Group
    note: takes part in subgroups and wider partnership events
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Relevant Agencies}

facts:
  good-progress:
    ask: Is the child making good overall progress with universal services alone?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 1}
  single-need-met-by-universal:
    ask: Does the child have a single need that universal services can meet?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 1}
  additional-need:
    ask: Does the child need targeted support as well as universal services, with signs that the family is struggling?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 2}
  needs-unclear:
    ask: Are the child's needs unmet or not yet clear?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 2}
  increasing-unmet-need:
    ask: Are the child's unmet needs increasing?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 3}
  complex-needs:
    ask: Are the child's needs considered complex?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 3}
  significant-welfare-concern:
    ask: Are there significant concerns for the child's welfare?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 4}
  significant-harm:
    ask: Has the child suffered significant harm, and do they need protection?
    cite:
      - {document: arrangements, section: How to report a concern about a child, paragraph: Level 4}
      - {document: children-act-1989, section: section 47}
  immediate-danger:
    ask: Is the child in danger right now?
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Members of the public}
  reporter:
    ask: Who is reporting the concern?
    type: choice
    values: [professional, public, teacher, nurse, police-officer, parent, social-worker]
    cite: {document: arrangements, section: How to report a concern about a child}
  # Of a representative.
  speaks-with-authority:
    ask: Can the person speak with authority for the partner?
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
    ask: Is the person a senior representative of a statutory or relevant agency?
    cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
  decides-for-the-organisation:
    ask: Can the person make decisions on behalf of their organisation?
    cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
  # Complex safeguarding and special circumstances, as the arrangements name them. No level rests on them: the
  # printed levels do not speak of them.
  complex-safeguarding-concern:
    ask: Is there a risk of exploitation or abuse that comes under complex safeguarding?
    group: complex-safeguarding
    cite: {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
  child-sexual-exploitation:
    ask: Is the child being sexually exploited, or at risk of it?
    group: complex-safeguarding
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
  goes-missing:
    ask: Does the child go missing?
    group: complex-safeguarding
    cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
  neglect:
    ask: Is the child being neglected?
    group: shared-priorities
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  domestic-abuse:
    ask: Is there domestic abuse in the child's life?
    group: shared-priorities
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport, paragraph: Alignment with the Adult Safeguarding Board}
  transition-to-adult-services:
    ask: Is the young person about to move to adult services?
    group: shared-priorities
    cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
  looked-after-by-another-authority:
    ask: Has another local authority placed the child in Stockport as a looked-after child?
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
    ask: Is the child seeking asylum without a parent or carer?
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
    met-by: [review-undertaken, rapid-review-sent]
    falls-away-with: criteria-not-met
    stands-again-with: [criteria-met, notification-sent]
    holder: safeguarding-partners
    relaxed:
      - id: covid-2020
        from: 2020-03-30
        says: >-
          the timescale of fifteen working days was relaxed nationally, and the end date of this change is not known
        cite: {document: temporary-relaxation}
        verified: false
        because: the end date has not been checked
    cite: {document: arrangements, section: Reporting Serious Incidents}
    readings:
      - id: panel-guidance
        changes: {starts: notification-sent, met-by: rapid-review-sent}
        note: the timescale ends when the Panel receives the findings, not when the review is carried out
        cite: {document: panel-guidance}
  dispute-resolution:
    name: Resolution of a disagreement between the partners
    limit: none
    starts: raised
    met-by: [resolved, withdrawn]
    note: the arrangements do not set a timescale for any stage or for the whole process
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  # Duties that come back. Several are intended or proposed, as each says.
  front-line-visits:
    name: Visits of members to front-line practice
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: front-line-visits-held
    holder: executive
    note: the partnership intends to continue the yearly visits that the former board began in 2017/18
    cite: {document: arrangements, section: Engaging with Front Line Practice}
  practice-week:
    name: Practice week
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: practice-week-held
    holder: local-authority
    note: this is planned for Stockport Family's service leads, and other agencies are asked to consider it
    cite: {document: arrangements, section: Engaging with Front Line Practice}
  learning-hub-events:
    name: Events of the Safeguarding Learning Hub in the localities
    repeats: {times: 2, per: year}
    proposed: true
    starts: arrangements-in-force
    met-by: learning-hub-event-held
    holder: executive
    note: this is the minimum number
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: Safeguarding Learning Hub}
  development-day:
    name: Development day of the wider partnership
    repeats: {times: 1, per: year}
    part-of-year: start
    starts: arrangements-in-force
    met-by: development-day-held
    holder: executive
    note: its purpose is to review progress and agree priorities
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
    note: held jointly with the Safeguarding Adults Board
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
      - {document: arrangements, section: Wider Partnership Engagement}
  six-monthly-review:
    name: Six-monthly review of the first year
    limit: 6 months
    starts: arrangements-in-force
    met-by: mid-year-review-held
    holder: executive
    note: held in the first year, with senior leaders from the wider partnership
    cite: {document: arrangements, section: Wider Partnership Engagement}
  independent-review-of-the-arrangements:
    name: Independent review of the arrangements
    limit: 1 year
    starts: arrangements-in-force
    met-by: independent-review-held
    holder: safeguarding-partners
    note: >-
      this is due towards the end of the first year, but no date is given, so the end of that year is used as the due
      date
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
    note: one passage proposes four meetings a year, and another calls them quarterly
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
    note: no date is given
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
    note: the data set will be based on those of four boards that were rated outstanding at the time
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  funding-review:
    name: Review of the contributions in the year 2019/20
    limit: 2020-03-31
    starts: arrangements-in-force
    met-by: [funding-reviewed, contributions-discussed, contributions-agreed]
    holder: safeguarding-partners
    note: the document gives only the financial year, so the end of that year is used as the due date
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
        note: the second criterion for this level says "may be", so either criterion is enough on its own
        cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 2}
      - id: needs-unclear
        when: needs-unclear
        then: {level: 2, assessment: early-help-assessment}
        note: the second criterion for this level says "may be", so either criterion is enough on its own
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
      name: call 999 and ask for the police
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
    assessment: An assessment of need and a support plan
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
          The notification goes to the Panel. The rapid review's recommendations are a separate document, which also
          goes to the Department for Education and Ofsted (see "Rapid Review Panel").
        cite: {document: arrangements, section: Reporting Serious Incidents}
      - id: abuse-outside-england
        when: {all: [abuse-or-neglect-known-or-suspected, {any: [child-died, child-seriously-harmed]}, normally-resident-here, outside-england]}
        then: {by: local-authority, to: [panel], clocks: [notify-panel, rapid-review], rapid-review: true}
        note: >-
          The notification goes to the Panel. The rapid review's recommendations are a separate document, which also
          goes to the Department for Education and Ofsted (see "Rapid Review Panel").
        cite: {document: arrangements, section: Reporting Serious Incidents}
  steps:
    share-recommendations:
      do: >-
        Send the rapid review's recommendations to the Child Safeguarding Practice Review Panel, the Department for
        Education and Ofsted.
      who: the Rapid Review Panel
      by: after the rapid review
      fits: [abuse-here, abuse-outside-england]
  procedure:
    name: The review process in Stockport
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
    stages:
      # The rapid review is timed from two events that come before it.
      - id: awareness
        name: An incident has been identified
        also: [somebody-is-aware-of-an-incident]
        do: decide whether the incident meets the criteria, and notify the Panel if it does
        holder: local-authority
        leads-to: [notification, rapid-review, learning-review]
        clocks: [notify-panel, rapid-review]
        cite: {document: arrangements, section: Reporting Serious Incidents}
      - id: notification
        name: The incident needs to be notified
        also: [the-incident-is-to-be-notified]
        do: notify the Child Safeguarding Practice Review Panel
        holder: local-authority
        leads-to: [rapid-review]
        clocks: [notify-panel, rapid-review]
        cite: {document: arrangements, section: Reporting Serious Incidents}
      - id: rapid-review
        name: Rapid review
        do: >-
          gather the facts, agree immediate action to keep children safe, consider improvements, decide the next
          steps, and send the findings to the Panel, the Department for Education and Ofsted
        holder: rapid-review-panel
        leads-to: [with-the-panel]
        clocks: [rapid-review]
        note: the Rapid Review Panel feeds into the Practice Improvement Partnership
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      - id: learning-and-actions
        name: Learning and actions
        do: make sure that actions are completed on time, evidence is submitted and learning is shared
        holder: practice-improvement
        leads-to: [moderation]
        clocks: [publish-local-review, report-before-publication]
        note: the group makes sure that actions are completed on time, evidence is submitted and learning is shared
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      - id: moderation
        name: Moderation of the completed action plan
        do: moderate the completed action plan and make a recommendation to the Executive
        holder: quality-assurance
        leads-to: [sign-off]
        when: actions-completed
        cite:
          - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
          - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
      - id: sign-off
        name: Sign-off of the completed action plan
        do: sign off the completed action plan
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
        note: when needed
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      facts-gathered:
        stage: rapid-review
        name: The available facts are gathered
        also: [the-facts-are-gathered-as-far-as-they-are-at-hand]
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      immediate-action-determined:
        stage: rapid-review
        name: Immediate action for children's safety is agreed
        also: [immediate-action-for-childrens-safety-is-settled]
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
        name: Possible improvements are considered
        also: [what-could-be-improved-is-considered]
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      review-undertaken:
        stage: rapid-review
        name: The rapid review is completed
        also: [rapid-review, rapid-review-held, rapid-review-completed, the-rapid-review-is-done]
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        in: [rapid-review]
        expects: [facts-gathered, immediate-action-determined, improvements-considered]
        cite:
          - {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
          - {document: arrangements, section: Reporting Serious Incidents}
      no-review-decided:
        stage: [rapid-review, with-the-panel]
        name: It is decided that no further review is needed
        also: [no-further-review-is-decided]
        by: [rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        expects: [facts-gathered, improvements-considered]
        cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
      local-review-decided:
        stage: [rapid-review, with-the-panel]
        name: It is decided to hold a local child safeguarding practice review
        also:
          [serious-case-review, serious-case-review-decided, practice-review, lcspr, cspr, scr,
           a-local-child-safeguarding-practice-review-is-decided]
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
        note: >-
          families take part in learning reviews and events where relevant, and their involvement in practice reviews
          is part of independent scrutiny
        cite:
          - {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
          - {document: arrangements, section: Arrangements for Independent Scrutiny}
      review-written:
        stage: local-review
        name: The review report is written
        also: [the-report-of-the-review-is-written]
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
        note: the Practice Improvement Partnership oversees the plan
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      action-completed:
        stage: learning-and-actions
        name: An action is completed, and evidence of it handed in
        repeats: true
        expects: [action-plan-agreed]
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      actions-completed:
        stage: learning-and-actions
        name: Every action in the plan is completed
        also: [every-action-of-the-plan-is-completed]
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
        note: the document mentions the recommendation to the Executive, but not the Executive's decision
        cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}

escalation:
  immediate-risk:
    route: call 999 and ask for the police
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Members of the public}
  # The words of the first screen.
  first-screens:
    - id: between-the-three-partners
      fits: began-at-three-partners
      urgency: today
      headline: Meet today and resolve the disagreement.
      steps:
        - {do: Explain how each option would affect children., who: the three partners, by: today}
        - {do: "If you still disagree, escalate to your three chief officers.", who: any of the partners, by: on a date that you agree at the meeting}
      why: The three partners have the final say. If they cannot agree, they may escalate to their chief officers.
      cite: {document: arrangements, section: Escalation and Dispute Resolution}
    - id: between-members
      fits: between-partners
      headline: Meet today and resolve the disagreement.
      steps:
        - {do: Explain how each option would affect children., who: those who disagree, by: when you first discuss it}
        - stage
        - next-stage
      why: The arrangements set out these steps for any disagreement between agencies in the partnership.
      cite: {document: arrangements, section: Escalation and Dispute Resolution}
  ladders:
    between-partners:
      name: A disagreement between members of the partnership
      cite: {document: arrangements, section: Escalation and Dispute Resolution}
      stages:
        - id: two-agencies
          name: The two agencies meet
          do: meet and find a solution that both agencies accept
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
          note: used if the two agencies cannot resolve the disagreement, or if more agencies are involved
          cite: {document: arrangements, section: Escalation and Dispute Resolution}
        - id: three-partners
          name: The three statutory partners determine the resolution
          do: decide how to resolve the disagreement
          holder: safeguarding-partners
          # What all three disagree on is theirs to determine; it may go up later.
          first-when: {all: [partners-only, {parties: {at-least: 3}}]}
          leads-to: [mediation, chief-officers]
          clocks: [dispute-resolution]
          note: used where necessary, because the three partners have the final say
          cite: {document: arrangements, section: Escalation and Dispute Resolution}
        - id: mediation
          name: The independent chair mediates
          do: mediate between the agencies
          # The chair is kept during a transition of one or two years.
          holder:
            - {id: independent-chair, until: 2020-09-28}
            - {id: independent-chair, from: 2020-09-29, until: 2021-09-28, gap: transition-length}
          leads-to: [chief-officers]
          clocks: [dispute-resolution]
          note: used if a dispute cannot be resolved
          cite:
            - {document: arrangements, section: Escalation and Dispute Resolution}
            - {document: arrangements, section: Arrangements for Independent Scrutiny}
        - id: chief-officers
          name: The chief officers of the statutory partners
          do: resolve the disagreement between the statutory partners
          # The clinical commissioning group ended on 30 June 2022.
          holder:
            - {id: leader-of-the-council, or: chief-executive-of-the-council}
            - {id: chair-of-the-ccg, or: accountable-officer-of-the-ccg, until: 2022-06-30}
            - {id: chair-of-the-ccg, or: accountable-officer-of-the-ccg, from: 2022-07-01, gap: officers-of-the-ccg}
            - {id: chief-constable}
          when: {any: [partners-split, partners-only]}
          clocks: [dispute-resolution]
          note: >-
            A disagreement between the statutory partners may need to be escalated to this stage. It involves the
            council's Leader or Chief Executive, the clinical commissioning group's Chair or Accountable Officer, and
            the Chief Constable.
          cite: {document: arrangements, section: Escalation and Dispute Resolution}
      acts:
        mediated:
          name: The independent chair has mediated
          do: confirm whether mediation has resolved the disagreement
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
          This policy still applies to every agency in Stockport and sets out the principles and steps. No substantial
          change is intended, and the partnership takes on the role that the policy gives to the board.
        cite: {document: arrangements, section: Escalation and Dispute Resolution}

governance:
  bodies:
    executive:
      name: the Safeguarding Children Executive
      kind: executive
      meets: [executive-meeting]
      quorum: {gap: quorum}
      gap: chair-of-the-executive
      note: the Executive makes the decisions, and holds its members and all relevant partners to account
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
        - {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
    partnership:
      name: the full Stockport Safeguarding Partnership
      members: senior leaders from all the agencies in the partnership
      kind: partnership
      meets: [development-day, mid-year-review]
      quorum: {gap: quorum}
      gap: full-partnership-not-constituted
      note: it comes together at the development day and the mid-year review, but has no formal meeting
      cite:
        - {document: arrangements, section: Wider Partnership Engagement}
        - {document: arrangements, section: Escalation and Dispute Resolution}
    practice-improvement:
      name: the Practice Improvement Partnership
      members: >-
        senior representatives of the statutory partners and relevant agencies, with authority to make decisions for
        them
      kind: group
      reports-to: executive
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: a permanent subgroup
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
        - {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
        - {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
    quality-assurance:
      name: the Quality Assurance and Scrutiny Partnership
      members: >-
        senior representatives of the statutory partners and relevant agencies, with authority to make decisions for
        them
      kind: group
      reports-to: executive
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: a permanent subgroup
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
        - {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
        - {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
    rapid-review-panel:
      name: the Rapid Review Panel
      members: >-
        senior representatives of the statutory partners and relevant agencies, with authority to make decisions for
        them
      kind: panel
      reports-to: practice-improvement
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: meets when needed
      cite: {document: arrangements, section: Governance arrangements, paragraph: Rapid Review Panel}
    complex-safeguarding:
      name: the joint working group on complex safeguarding
      members: representatives of both the children's and the adults' partnerships
      kind: working-group
      reports-to: executive
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: run jointly with the Safeguarding Adults Board, which it also reports to
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
        - {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
    early-help-and-prevention:
      name: the joint working group on early help and prevention
      members: representatives of both the children's and the adults' partnerships
      kind: working-group
      reports-to: executive
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: run jointly with the Safeguarding Adults Board, which it also reports to
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
        - {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    training-and-development:
      name: the joint working group on training and development
      members: representatives of both the children's and the adults' partnerships
      kind: working-group
      reports-to: executive
      quorum: {gap: quorum}
      gap: membership-of-the-groups
      note: run jointly with the Safeguarding Adults Board, which it also reports to
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
        - {document: arrangements, section: Governance arrangements, paragraph: Training and Development}
    providers-forum:
      name: the Providers Forum
      kind: forum
      meets: [providers-forum-meeting]
      note: >-
        gives information and support to residential homes and independent fostering agencies, and does not make
        decisions
      cite: {document: arrangements, section: How any youth custody and residential homes for children will be included, paragraph: Provider Forum}
    cdop:
      name: the Child Death Overview Panel of Stockport, Tameside and Trafford
      kind: panel
      reports-to: executive
      note: >-
        the panel is overseen by the Health and Wellbeing Board, and escalates safeguarding concerns to the Executive
      cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}
    standards-board:
      name: the Greater Manchester Standards Board
      kind: board
      chair: standards-board-chair
      meets: [standards-board-data]
      note: covers the ten areas of Greater Manchester and has an independent chair
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    youth-offending-service-board:
      name: the Youth Offending Service Partnership Board
      kind: board
      chair: director-of-childrens-services
      note: oversees and governs youth justice services in the area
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
      note: >-
        the type of membership and the number of places are not shown, because the document's text and table disagree
        on both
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
          if the group finds a risk to improving outcomes, the risk goes on the partnership's register whatever its
          score, and stays there until progress is made
        cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    rows:
      - id: under-twelve
        gap: risk-score-twelve
        readings:
          - {id: twelve-is-kept, when: {score: {at-most: 12}}}
          - {id: twelve-is-escalated, when: {score: {under: 12}}}
        then: {handling: kept}
        note: the subgroup manages the risk on its own register
        cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
      - id: over-twelve
        gap: risk-score-twelve
        readings:
          - {id: twelve-is-kept, when: {score: {over: 12}}}
          - {id: twelve-is-escalated, when: {score: {at-least: 12}}}
        then: {handling: escalated, to: executive}
        note: the risk goes on the partnership's register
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
      note: each subgroup agrees its own plan, at the start of the year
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
      note: once the plan is completed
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
      note: this is implied, as the document only says that the recommendation goes to the Executive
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
      note: both multi-agency and single-agency audits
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
      note: after training needs are identified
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
      note: its senior adviser designs the audit and collates the responses
      cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
    - id: executive-develops-arrangements
      body: executive
      act: develop
      matter: arrangements
      note: with a shared vision and objectives
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    - id: health-and-wellbeing-board-oversees-child-death-panel
      body: health-and-wellbeing-board
      act: oversee
      matter: child-death-overview-panel
      note: the board is accountable for the panel's work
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
      note: the partners decide the next steps at the panel, including whether to hold a review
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
      note: one of its aims is for all agencies to agree on thresholds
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
      note: during the transition period of one or two years, alongside the Standards Board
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
      note: during the transition period of one or two years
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
      note: if two agencies cannot resolve the dispute, or more agencies are involved
      cite: {document: arrangements, section: Escalation and Dispute Resolution}
    - id: partners-decide-disputes
      body: [safeguarding-partners, executive]
      act: decide
      matter: dispute
      note: where necessary, as the three partners have the final say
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
      note: risks scored under 12, on their own registers
      cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
    - id: executive-manages-risks
      body: executive
      act: manage
      matter: risk
      note: risks scored above 12, on the partnership's register
      cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
    - id: child-death-panel-escalates
      body: cdop
      act: escalate
      matter: concern
      note: to the Executive
      cite: {document: arrangements, section: Child Death Overview Panel (CDOP)}

  checklists:
    representative:
      name: Requirements for a safeguarding partner's representative
      cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
      tests:
        - id: speaks-with-authority
          ask: "Can the person speak with authority for the partner?"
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
      name: Requirements for a subgroup's chair and members
      cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
      tests:
        - id: senior-representative
          ask: Is the person a senior representative of a statutory or relevant agency?
          when: senior-representative
          cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
        - id: decides-for-the-organisation
          ask: Can the person make decisions on behalf of their organisation?
          when: decides-for-the-organisation
          cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}

  procedures:
    action-plan:
      name: The action plan of a case review
      cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      stages:
        - id: actions
          name: The actions are carried out
          do: carry out the actions, submit evidence and share the learning
          holder: practice-improvement
          leads-to: [moderation]
          note: actions must be completed on time, with evidence submitted
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        - id: moderation
          name: The completed plan is moderated
          do: moderate the completed plan and make a recommendation to the Executive
          holder: quality-assurance
          leads-to: [sign-off]
          when: actions-completed
          cite:
            - {document: arrangements, section: Local Child Safeguarding Practice Reviews}
            - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
        - id: sign-off
          name: The Executive has the recommendation
          do: sign off the plan
          holder: executive
          leads-to: [re-audit]
          when: recommendation-made
          gap: sign-off-of-action-plans
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        - id: re-audit
          name: A re-audit shows what the plan achieved
          do: re-audit to check the impact of the plan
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
          name: Every action in the plan is completed
          also: [every-action-of-the-plan-is-completed]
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
          note: the document mentions the recommendation, but not the decision on it
          cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
        re-audited:
          name: A re-audit verifies what the plan achieved
          after: [actions-completed]
          expects: [action-plan-signed-off]
          closes: completed
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    audit:
      name: An audit in the yearly programme
      about: partnership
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
          do: report the findings
          holder: quality-assurance
          leads-to: [actions]
          note: either multi-agency or single-agency
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - id: actions
          name: What it found is acted on
          do: carry out the actions
          holder: quality-assurance
          leads-to: [re-audit]
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - id: re-audit
          name: A re-audit shows what the actions achieved
          do: re-audit to check the impact of the actions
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
          table: Cases audited
          fields:
            requested: {name: Cases requested, type: count, in-year: audit-requested}
            cases: {name: Cases audited, type: count, in-year: audit-cases}
            good: {name: Good or better, type: count, in-year: audit-good}
          cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        findings-reported:
          name: The findings are reported
          after: [audit-conducted]
          enters: actions
          table: Audit reports
          report-section: audits
          counts-children: false
          fields:
            strengths: {name: What works well, type: text, in-year: list}
            improvements: {name: What needs to improve, type: text, in-year: list}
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
    # The document describes the work below, but gives no forms. The fields, order and urgency are ours.
    training:
      name: A training course
      also: [course, training-course]
      about: partnership
      x-outline: until-model
      x-from-document: []
      cite: &training {document: arrangements, section: Governance arrangements, paragraph: Training and Development}
      stages:
        - id: work
          name: Delivery and evaluation
          holder: training-and-development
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
          to-do: Ask learners to evaluate the course.
          stage: [work]
          expects: [training-held]
          closes: completed
          table: Course evaluations
          report-section: training
          counts-children: false
          fields:
            responses: {name: Forms returned, type: count, in-year: sum}
            satisfaction: {name: "Satisfaction, as a percentage", type: number, least: 0, most: 100}
            impact: {name: Examples of the impact, type: text}
          cite: *training
        training-cancelled:
          name: The course is cancelled
          stage: [work]
          closes: cancelled
          cite: *training
    training-needs:
      name: A training needs analysis
      also: [training-needs-analysis]
      about: partnership
      x-outline: true
      x-from-document: [need-identified, training-plan-agreed]
      cite: &training-needs {document: arrangements, section: Governance arrangements, paragraph: Training and Development}
      stages:
        - id: work
          name: Analysis and planning
          holder: training-and-development
          cite: *training-needs
      acts:
        analysis-started:
          name: The analysis starts
          also: [opened]
          enters: work
          cite: *training-needs
        need-identified:
          name: A training need is identified
          to-do: Ask agencies what training their staff need, and record each need.
          stage: [work]
          repeats: true
          table: Training needs
          report-section: training
          counts-children: false
          fields:
            topic: {name: Topic, type: text, topic: true, in-year: list, required: true}
            agency: {name: Agency, type: text}
            staff: {name: Places needed, type: count, in-year: sum}
          cite: *training-needs
        training-plan-agreed:
          name: The training plan is agreed
          to-do: Agree a training plan that meets the needs.
          stage: [work]
          expects: [need-identified]
          closes: completed
          cite: *training-needs
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *training-needs
    feedback:
      name: Feedback from children and families
      also: [listening-loop]
      about: partnership
      x-outline: true
      x-from-document: []
      cite: &feedback {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
      stages:
        - id: work
          name: Listening and responding
          holder: partnership
          cite: *feedback
      acts:
        views-sought:
          name: Children or families are asked for their views
          also: [opened]
          enters: work
          cite: *feedback
        views-heard:
          name: Their views are heard
          to-do: Record what children or families said, without their names.
          stage: [work]
          table: You said
          fields:
            who: {name: Who gave feedback, type: text, in-year: feedback-who}
            how: {name: How we heard, type: text, in-year: feedback-how}
            said: {name: What they said, type: text, in-year: feedback-said, required: true}
            people: {name: People who took part, type: count}
          cite: *feedback
        views-acted-on:
          name: The partnership responds
          to-do: Act on the feedback, or record why nothing can change.
          stage: [work]
          expects: [views-heard]
          closes: completed
          table: We did
          fields:
            changed: {name: What changed, type: text, in-year: feedback-changed}
          cite: *feedback
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *feedback
    front-line-visit:
      name: A visit to front-line staff
      also: [frontline-visit]
      about: partnership
      x-outline: true
      x-from-document: [visit-made]
      cite: &front-line-visit {document: arrangements, section: Engaging with Front Line Practice}
      stages:
        - id: work
          name: The visit and its findings
          holder: partnership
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
    scrutiny:
      name: Independent scrutiny
      also: [independent-scrutiny]
      about: partnership
      x-outline: true
      x-from-document: []
      cite: &scrutiny {document: arrangements, section: Arrangements for Independent Scrutiny}
      stages:
        - id: work
          name: Findings and response
          holder: executive
          cite: *scrutiny
      acts:
        scrutiny-commissioned:
          name: The scrutiny is commissioned
          also: [opened]
          enters: work
          cite: *scrutiny
        scrutiny-reported:
          name: The findings are received
          to-do: Get the findings of the scrutiny.
          stage: [work]
          table: Independent scrutiny reports
          report-section: scrutineer
          counts-children: false
          fields:
            reviewer: {name: Carried out by, type: text}
            strengths: {name: What works well, type: text, in-year: list}
            improvements: {name: What needs to improve, type: text, in-year: list}
            recommendations: {name: Recommendations made, type: count, in-year: sum}
          cite: *scrutiny
        response-agreed:
          name: The response is agreed
          to-do: Agree a response to the findings, and record any actions.
          stage: [work]
          expects: [scrutiny-reported]
          closes: completed
          cite: *scrutiny
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *scrutiny
    peer-review:
      name: A peer review
      also: [peer-challenge]
      about: partnership
      x-outline: true
      x-from-document: []
      cite: &peer-review {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
      stages:
        - id: work
          name: Findings and response
          holder: quality-assurance
          cite: *peer-review
      acts:
        peer-review-commissioned:
          name: The peer review is commissioned
          also: [opened]
          enters: work
          cite: *peer-review
        peer-review-reported:
          name: The findings are received
          to-do: Get the findings of the peer review.
          stage: [work]
          table: Peer reviews
          report-section: scrutineer
          counts-children: false
          fields:
            reviewer: {name: Carried out by, type: text}
            strengths: {name: What works well, type: text, in-year: list}
            improvements: {name: What needs to improve, type: text, in-year: list}
            recommendations: {name: Recommendations made, type: count, in-year: sum}
          cite: *peer-review
        response-agreed:
          name: The response is agreed
          to-do: Agree a response to the findings, and record any actions.
          stage: [work]
          expects: [peer-review-reported]
          closes: completed
          cite: *peer-review
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *peer-review
    seven-minute-briefing:
      name: A seven-minute briefing
      also: [briefing]
      about: partnership
      x-outline: true
      x-from-document: [briefing-shared]
      cite: &seven-minute-briefing {document: arrangements, section: Local Child Safeguarding Practice Reviews}
      stages:
        - id: work
          name: Writing and sharing
          holder: practice-improvement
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
    early-help:
      name: An early help assessment and plan
      also: [early-help-assessment, early-help-plan]
      about: child
      x-outline: until-model
      x-from-document: [early-help-assessed, early-help-planned]
      cite: &early-help {document: arrangements, section: Local Context, paragraph: Effective Support - Stockport Early Help Model and Continuum of Need}
      stages:
        - id: work
          name: Assessment, plan and reviews
          holder: practitioner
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
          cite: &level-2-help {document: arrangements, section: How to report a concern about a child, paragraph: Level 2}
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
          cite: *level-2-help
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
    board-agreement:
      name: An agreement between boards
      also: [memorandum-of-understanding, inter-board-protocol]
      about: partnership
      x-outline: true
      x-from-document: []
      cite: &board-agreement {document: arrangements, section: Working with Other Strategic Boards in Stockport}
      stages:
        - id: work
          name: Drafting and agreement
          holder: executive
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
    freedom-of-information:
      name: A freedom of information request
      also: [foi]
      x-outline: true
      x-from-document: [exemptions-considered, request-answered]
      cite: &freedom-of-information {document: arrangements, section: Information Sharing and Hosting Arrangements}
      stages:
        - id: work
          name: Answering the request
          holder: safeguarding-partners
          cite: *freedom-of-information
      acts:
        request-received:
          name: The request is received
          also: [opened]
          enters: work
          cite: *freedom-of-information
        exemptions-considered:
          name: Exemptions are considered
          to-do: Find the information that your own agency has, and consider exemptions.
          stage: [work]
          cite: *freedom-of-information
        request-answered:
          name: The request is answered
          to-do: Answer the request within the legal time limit.
          stage: [work]
          expects: [exemptions-considered]
          closes: completed
          table: Freedom of information requests answered
          report-section: oversight
          counts-children: false
          fields:
            outcome:
              name: Outcome
              type: choice
              in-year: count
              choices: {provided: Provided, partly-provided: Partly provided, refused: Refused, not-held: Not held}
              required: true
            exemptions: {name: Exemptions used, type: text}
          cite: *freedom-of-information
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *freedom-of-information
    child-death-review:
      name: A review by the Child Death Overview Panel
      also: [child-death, cdop]
      x-outline: true
      x-from-document: [panel-reviewed]
      cite: &child-death-review {document: arrangements, section: Child Death Overview Panel (CDOP)}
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
          to-do: Review the death, and record whether it raises a concern about safeguarding children in Stockport.
          stage: [work]
          closes: completed
          table: Child deaths reviewed
          report-section: activity
          fields:
            safety-concern:
              name: It raised a concern about safeguarding children in Stockport
              type: yes-or-no
              required: true
              in-year: count
              follow-up: {values: ["yes"], do: Escalate the panel's concern to the Executive for action.}
            learning: {name: Learning, type: text}
          cite: *child-death-review
    handover:
      name: A handover of records and unfinished work
      also: [data-transfer]
      x-outline: true
      x-from-document: []
      cite: &handover {document: arrangements, section: Information Sharing and Hosting Arrangements}
      stages:
        - id: work
          name: Transfer and archiving
          holder: business-support
          cite: *handover
      acts:
        handover-started:
          name: The handover starts
          also: [opened]
          enters: work
          cite: *handover
        records-transferred:
          name: Records are transferred
          to-do: Transfer the records needed for unfinished work, and list them.
          stage: [work]
          repeats: true
          table: Records transferred
          fields:
            records: {name: Records, type: text, required: true}
            recipient: {name: Received by, type: text}
            open-reviews: {name: Unfinished reviews, type: count}
            open-actions: {name: Open actions, type: count}
          cite: *handover
        records-archived:
          name: The other records are archived
          to-do: Store the other records under the retention policy.
          stage: [work]
          expects: [records-transferred]
          closes: completed
          cite: *handover
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *handover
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
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    subgroup-reported:
      name: A subgroup reports on its work
      table: Subgroups' reports
      report-section: meetings
      counts-children: false
      fields:
        group:
          name: Group
          type: choice
          required: true
          choices:
            practice-improvement: Practice Improvement Partnership
            quality-assurance: Quality Assurance and Scrutiny Partnership
            complex-safeguarding: Complex Safeguarding
            early-help-and-prevention: Early Help and Prevention
            training-and-development: Training and Development
          completes: {practice-improvement: practice-improvement-report, quality-assurance: quality-assurance-report}
        meetings: {name: Meetings held, type: count}
        on-track: {name: The work plan is on track, type: yes-or-no, in-year: count}
        progress: {name: Progress, type: text, required: true}
        risks: {name: Risks, type: text}
        decisions-needed: {name: Decisions needed, type: text}
      cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}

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
      note: scrutinises the other boards' safeguarding arrangements
      cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
    safeguarding-adults-board:
      name: the Safeguarding Adults Board
      scrutinises: [safeguarding-children-executive, safer-stockport-partnership, health-and-wellbeing-board, stockport-family-partnership]
      note: >-
        scrutinises the other boards' safeguarding arrangements, and shares four priorities and three working groups
        with the children's partnership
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
      note: responsible for overseeing the Child Death Overview Panel
      cite:
        - {document: arrangements, section: Child Death Overview Panel (CDOP)}
        - {document: arrangements, section: Working with Other Strategic Boards in Stockport}
    youth-offending-service-board:
      name: the Youth Offending Service Partnership Board
      leads-on: [youth-justice]
      note: receives updates on children in custody
      cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
    greater-manchester-childrens-board:
      name: the Greater Manchester Children's Board
      note: the partnership works with this board and the Standards Board to identify priorities and joint responses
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
      of: the arrangements during the transition period
      by: [independent-chair]
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: lay-members
      level: partnership
      of: the work of two subgroups
      by: [lay-member]
      note: it has not yet been decided whether they can join
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: inspection
      level: partnership
      of: individual partners, and the subjects of joint targeted area inspections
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
      of: front-line practice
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
      name: Identifies and supports staff to take part in the partnership's activities
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    disseminates-policies:
      name: Makes sure that its staff know and follow the policies and procedures
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    represents-the-partnership:
      name: Represents the partnership within its own organisation
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
    reports-difficulties:
      name: Reports difficulties, risks and changes to its structure or resources
      set: relevant-agencies
      of: relevant-agencies
      cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}

  audits:
    year:
      name: Audits by several agencies and by single ones, from the plan of the year
      by: quality-assurance
      clocks: [audit-plan]
      note: >-
        the plan sets out the methods, then findings are reported, completed actions are signed off and a re-audit
        checks their impact
      cite:
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    section-11:
      name: Section 11 audits
      by: quality-assurance
      note: these audits also look at how well disagreements are escalated
      cite:
        - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
        - {document: arrangements, section: Escalation and Dispute Resolution}
    education:
      name: Audits of schools and colleges under sections 175 and 157, and of the Prevent duty
      by: safeguarding-children-in-education
      note: >-
        the Senior Advisor for Safeguarding in Education designs the audits, sends them out and collates the responses
      cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}

  reports:
    annual-report:
      name: Annual report (the safeguarding partners' yearly report)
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
      note: >-
        published on the partnership's website, and reported formally through each statutory partner's own governance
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
      note: part of the identification element of quality assurance
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    audits:
      name: Multi-agency and single-agency audits
      note: part of the identification element of quality assurance
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    inspections:
      name: Inspections
      note: part of the identification element of quality assurance
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    peer-reviews:
      name: Peer reviews
      note: part of the identification element of quality assurance
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    front-line-visits:
      name: Visits to front-line practitioners
      note: part of the identification element of quality assurance
      cite:
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - {document: arrangements, section: Engaging with Front Line Practice}
    research-and-good-practice:
      name: Research and examples of good practice
      note: part of the identification element of quality assurance
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    capacity-and-demand:
      name: "Capacity, demand and effectiveness of services"
      note: part of the identification element of quality assurance, and used to commission and plan services
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    voice-of-the-child:
      name: The voice of the child
      note: part of the identification element of quality assurance
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    learning-and-development:
      name: Learning and development that meet practitioners' needs
      note: part of the responding element of quality assurance
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    policies-and-guidance:
      name: Development and review of policies and practice guidance
      note: part of the responding element of quality assurance
      cite: {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
    children-and-young-people:
      name: The views of children and young people
      note: part of the triangulation element of quality assurance
      cite:
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - {document: arrangements, section: Engaging with Children and Young People (Triangulation)}
    front-line-practice:
      name: Observations of front-line practice
      note: part of the triangulation element of quality assurance
      cite:
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - {document: arrangements, section: Engaging with Front Line Practice}
    wider-partnership:
      name: The views of the wider partnership
      note: part of the triangulation element of quality assurance
      cite:
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}
        - {document: arrangements, section: Wider Partnership Engagement}

  submissions:
    management-information:
      name: Management information for the scorecard
      by: [partners, relevant-agencies]
      gap: when-information-is-due
      note: sent to the Quality Assurance group
      cite:
        - {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
        - {document: arrangements, section: Stockport Safeguarding Partnership Quality Assurance Model}

  information:
    controller:
      name: Data controller
      who: [local-authority]
      note: the local authority acts on behalf of the partnership and hosts the business support unit
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
    answers-requests:
      name: Responsibility for answering information requests
      who: [local-authority, health, police]
      each: true
      note: each partner answers separately and considers exemptions for itself
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
    transfer-agreement:
      name: "Agreement on the transfer of data, archives and freedom of information"
      who: [business-support]
      items: [data-transfer-agreement, information-sharing-agreement]
      note: the document says that this will be put in place
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
    memorandum:
      name: Memorandum of understanding between the three partners
      who: [local-authority, health, police]
      items: [memorandum-of-understanding]
      note: the document says that this will be developed
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}
    framework:
      name: The regional framework for sharing information
      who: [safeguarding-partners, relevant-agencies]
      items: [greater-manchester-information-sharing-procedures]
      note: this framework covers all local agreements, and is not included in libsafeguard
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}

  sunset:
    - id: independent-chair-stays
      what: the independent chair scrutinises and mediates
      by: 2021-09-28
      gap: transition-length
      note: for at least one year
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    - id: complex-safeguarding-strategy
      what: the joint strategy on complex safeguarding for 2018 to 2020
      by: 2020-12-31
      note: the document gives the year only
      cite: {document: arrangements, section: Governance arrangements, paragraph: Complex Safeguarding}
    - id: contributions-held-level
      what: contributions stay at the same level for 2019/20 and are reviewed during the year
      by: 2020-03-31
      cite: {document: arrangements, section: How the Arrangements will be Funded}
    - id: first-year
      what: the arrangements operate before their independent review
      by: 2020-09-28
      cite: {document: arrangements, section: Foreword}
  responsibilities:
    # Each partner, and the Executive.
    equal-and-joint:
      name: Share equal and joint responsibility for the arrangements
      of: [partners]
      set: roles
      cite:
        - {document: arrangements, section: Foreword}
        - {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
    senior-officer-of-each-partner:
      name: Name a senior officer who is accountable for full collaboration
      of: [partners]
      set: roles
      cite: {document: arrangements, section: Statutory Partners as determined in Working Together 2018}
    executive-reviews-what-works:
      name: >-
        Review strengths and areas for improvement, and agree actions based on feedback from subgroups, practitioners
        and families
      of: [executive]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    executive-holds-to-account:
      name: Hold one another to account, along with all relevant partners, as the Executive's main purpose
      of: [executive]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    executive-finds-emerging-issues:
      name: Identify new and emerging safeguarding issues
      of: [executive]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
    executive-ensures-scrutiny:
      name: Enable thorough scrutiny and challenge, and make sure that the arrangements are scrutinised independently
      of: [executive]
      set: functions
      cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
    director-of-public-health-on-the-population:
      name: >-
        Raise issues that affect the whole population, report changes in the Joint Strategic Needs Assessment, and
        help to assess the local impact of national issues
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
      name: Give professional advice, drawing on the head teachers' forums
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
      name: Follow a learning and improvement framework that includes multi-agency learning events
      of: [practice-improvement]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
    guidance-communicated:
      name: Send practitioner bulletins and seven-minute guides to the whole partnership
      note: this is the group's part in the partnership's communications
      of: [practice-improvement]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
    best-practice-and-learning:
      name: Identify best practice, and learn from inspections, reviews and research
      of: [practice-improvement]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Practice Improvement Partnership}
    reviews-feed-workforce-and-standards:
      name: Use learning from reviews in workforce training, practice standards and policies
      of: [practice-improvement]
      set: functions
      cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
    voice-in-redesign:
      name: Make sure that the views of practitioners, children and families influence changes to services
      of: [quality-assurance]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
    joint-groups-deliver-the-plan:
      name: Help to deliver the joint business plan, with members from both children's and adults' services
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
      name: Provide a forum to stop problems getting worse for working-age adults who struggle to live independently
      of: [early-help-and-prevention]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    self-neglect-culture:
      name: Change how the whole workforce thinks about self-neglect
      of: [early-help-and-prevention]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    transitions-better:
      name: Improve the transition from young people's services to adult services
      of: [early-help-and-prevention]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    networks:
      name: Maintain networks on transitions, self-neglect and working-age adults who need support
      of: [early-help-and-prevention]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    adults-at-risk-pathways:
      name: Review Multi Agency Adults at Risk to improve pathways
      of: [early-help-and-prevention]
      set: functions
      cite: {document: arrangements, section: Governance arrangements, paragraph: Early Help and Prevention}
    child-death-panel-escalates:
      name: Escalate safeguarding concerns about Stockport's children to the Executive for action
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
      name: Understand local crime, disorder, offending and substance misuse, and set out a plan to tackle them
      of: [safer-stockport-partnership]
      set: functions
      cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
    stockport-family-on-early-help:
      name: >-
        Make sure that early intervention and prevention services are available, and that children are consulted on
        them
      of: [stockport-family-partnership]
      set: functions
      cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
    custody-updates:
      name: Receive updates on children in custody
      of: [youth-offending-service-board]
      set: functions
      cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
    youth-offending-service-board-oversees:
      name: Oversee and govern youth justice services in the area
      of: [youth-offending-service-board]
      set: functions
      cite: {document: arrangements, section: How any youth custody and residential homes for children will be included}
    leads-in-schools-trained:
      name: >-
        Give initial and refresher training to designated leads in schools, and brief head teachers at their induction
        and meetings
      of: [safeguarding-children-in-education]
      set: roles
      cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
    reviews-change-school-policies:
      name: Share learning from reviews with schools, and make sure that policies are updated
      of: [safeguarding-children-in-education]
      set: roles
      cite: {document: arrangements, section: "How early years settings, schools and other educational establishments will be included"}
    business-support-controls-data:
      name: >-
        Keep archives and take responsibility for data on behalf of the partnership, as part of the host local
        authority
      of: [business-support]
      set: roles
      cite: {document: arrangements, section: Information Sharing and Hosting Arrangements}

whistleblowing:
  says: >-
    Staff can also raise a concern through their own agency's whistleblowing policy. This is an important route, and
    the partnership encourages every agency to have an effective policy.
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
    partnership-work: {name: Work of the partnership, kind: expenditure, note: the document does not name any other expenditure heading, cite: {document: arrangements, section: How the Arrangements will be Funded}}
  contributors:
    health: {name: the clinical commissioning group, successor: {name: the integrated care board, from: 2022-07-01}, heading: health-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    stockport-nhs-foundation-trust: {name: Stockport NHS Foundation Trust, also: [stockport-ft, stockport-nhs-ft, foundation-trust], heading: health-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    police: {name: Greater Manchester Police, heading: police-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    probation: {name: the probation service, heading: probation-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    schools: {name: schools, heading: schools-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    adults-board: {name: the Safeguarding Adults Board, also: [adult-board, adult-safeguarding-board], heading: adults-board-contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
    local-authority: {name: the local authority, heading: local-authority-contribution, share: largest, note: by far the highest contribution, cite: {document: arrangements, section: How the Arrangements will be Funded}}
  standstill:
    says: Contributions stay at their existing level for 2019/20 and are reviewed during that year.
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
      says: the Adults Board's contribution helps to fund the quality assurance post
      cite: {document: arrangements, section: How the Arrangements will be Funded}
  year-end:
    says: Any underspend is carried forward. The document does not say what happens to an overspend.
    underspend: carried-forward
    gap: overspend
    cite: {document: arrangements, section: How the Arrangements will be Funded}

gaps:
  - id: referrals-or-consultations
    where: figures/designated-officer-referrals
    says: >-
      the document gives 216 as the number of referrals to the designated officer, but the 2017/18 report gives it as
      the number of consultations before a referral
    could-be: [referrals, consultations]
    cite: {document: arrangements, section: Local Context, paragraph: Safeguarding for Young People}
  - id: overspend
    where: funding/year-end
    says: the document does not say what happens to an overspend at the end of the year, or who covers it
    could-be: [carried-forward, made-up-by-contributors, borne-by-one]
    means:
      carried-forward: {overspend: carried-forward}
      made-up-by-contributors: {overspend: made-up-by-contributors}
      borne-by-one: {overspend: borne-by-one}
    cite: {document: arrangements, section: How the Arrangements will be Funded}
  - id: level-1-lines
    where: thresholds/universal-services
    says: the document does not say whether a child must meet one or all of the criteria for this level
    could-be: [any-line, every-line]
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 1}
  - id: level-3-lines
    where: thresholds/increasing-concerns
    says: the document does not say whether a child must meet one or all of the criteria for this level
    could-be: [any-line, every-line]
    cite: {document: arrangements, section: How to report a concern about a child, paragraph: Level 3}
  - id: full-partnership-not-constituted
    where: escalation/ladders/between-partners/full-partnership
    says: >-
      the full partnership is expected to seek a resolution, but the arrangements do not set up a meeting of it or say
      who attends or who calls it
    could-be: [executive, development-day, ad-hoc-meeting]
    means:
      executive: [{where: escalation/ladders/between-partners/full-partnership, then: {holder: executive}}]
    cite:
      - {document: arrangements, section: Escalation and Dispute Resolution}
      - {document: arrangements, section: Governance arrangements}
  - id: transition-length
    where: escalation/ladders/between-partners/mediation
    says: >-
      the chair stays in post and mediates for a transition period of one to two years, but the document does not give
      the exact length or say who mediates afterwards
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
      the arrangements do not say who replaces the clinical commissioning group's Chair and Accountable Officer after
      30 June 2022, when an integrated care board took over
    could-be: [officers-of-the-integrated-care-board]
    means:
      officers-of-the-integrated-care-board: {id: officers-of-the-integrated-care-board, or: null}
    cite: {document: arrangements, section: Escalation and Dispute Resolution}
  - id: sign-off-of-action-plans
    where: reviews/procedure/sign-off
    says: >-
      the moderated action plan goes to the Executive with a recommendation, but the document does not say whether the
      Executive signs it off, or what happens if it does not
    could-be: [executive-signs-off, executive-is-told]
    cite: {document: arrangements, section: Local Child Safeguarding Practice Reviews}
  - id: six-monthly-review
    where: timescales/six-monthly-review
    says: >-
      the document does not say whether the six-monthly review in the first year is the mid-year review, or one of two
      reviews that year
    could-be: [mid-year-review, every-six-months]
    cite:
      - {document: arrangements, section: Wider Partnership Engagement}
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
  - id: quorum
    where: governance/bodies
    says: the document does not say how many members, or which members, must attend for a meeting to be quorate
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
      - {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
  - id: chair-of-the-executive
    where: governance/bodies/executive
    says: the document does not say who chairs the Executive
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
      the subgroups' chairs and members are senior representatives of statutory and relevant agencies, but the
      document does not say who they are
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
  - id: school-representative
    where: governance/seats/school-representative
    says: >-
      the text lists one schools representative as a core member alongside the Director of Education, but the table
      lists two head teachers (primary and secondary) as advisers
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
    says: it has not yet been decided whether lay members will join the two subgroups
    could-be: [they-join, they-do-not]
    means:
      they-join: {standing: null}
      they-do-not: falls-away
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}
  - id: one-person-two-seats
    where: governance/one-person-two-seats
    says: the document does not say how to count a person who represents two partners
    could-be: [once, twice]
    means:
      once: {counts: once}
      twice: {counts: twice}
    cite: {document: arrangements, section: Governance arrangements, paragraph: Safeguarding Children Executive}
  - id: risk-score-twelve
    where: governance/risks
    says: >-
      subgroups manage risks scored under 12 and escalate those above 12, but the document does not cover a score of
      exactly 12
    could-be: [twelve-is-kept, twelve-is-escalated]
    cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
  - id: risk-scale
    where: governance/risks
    says: the document does not say how to score a risk, and gives no scale or matrix
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
  - id: executive-meetings
    where: timescales/executive-meeting
    says: >-
      the Executive is to meet four times a year and another passage calls it quarterly, but the document does not say
      whether it must meet once in each quarter
    could-be: [four-a-year, quarterly]
    means:
      four-a-year: stands
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: The Executive of the Stockport Safeguarding Children Partnership}
      - {document: arrangements, section: Wider Partnership Engagement}
  - id: which-groups-report-quarterly
    where: governance/reports
    says: >-
      the Executive's subgroups report quarterly, but the document does not say whether this includes the three joint
      working groups, which report to the partnership and the adults' board
    could-be: [standing-groups, all-groups]
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: Accountability and Delegated Authority}
      - {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
  - id: section-11-cycle
    where: governance/expectations
    says: the document does not say how often the section 11 and section 175 audits take place
    could-be: [every-year, every-two-years]
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: Quality Assurance and Scrutiny Partnership}
      - {document: arrangements, section: Arrangements for Independent Scrutiny}
  - id: when-information-is-due
    where: governance/submissions/management-information
    says: the document does not say when agencies must submit their information
    could-be: [quarterly]
    means:
      quarterly: {per: quarter}
    cite: {document: arrangements, section: Wider Partnership Engagement, paragraph: The Partnership Offer Across All the Relevant Agencies}
  - id: chairs-of-boards-meeting
    where: governance/boards
    says: the document proposes a meeting of the boards' chairs, but does not say how often it would take place
    could-be: [yearly, quarterly]
    cite: {document: arrangements, section: Working with Other Strategic Boards in Stockport}
  - id: group-meetings
    where: governance/bodies
    says: the document does not say how often the permanent subgroups and the joint working groups meet
    could-be: [quarterly, terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite:
      - {document: arrangements, section: Governance arrangements, paragraph: Partnership Groups}
      - {document: arrangements, section: Governance arrangements, paragraph: Joint Partnership Working Groups}
  - id: classes-of-seats-in-the-groups
    where: governance/seats
    says: >-
      the document does not say what role members of the Standards Board have, or whether they take part in decisions
    could-be: [core, adviser]
    means:
      core: {class: core}
      adviser: {class: adviser}
    cite: {document: arrangements, section: Arrangements for Independent Scrutiny}

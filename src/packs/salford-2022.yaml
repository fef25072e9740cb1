# SPDX-License-Identifier: LGPL-2.1-or-later
# Salford's arrangements of 2022/23, in the project's own words. Its levels of need stand in a document
# that the arrangements link to, so there are no thresholds here.
safeguard-pack: 1
needs-library: "1.6"
id: salford-2022
area: salford
title: Salford Safeguarding Children Partnership, multi-agency safeguarding arrangements (2022/23)
partnership: Salford Safeguarding Children Partnership
in-force:
  from: 2022-07-01
  to: 2024-12-31
  verified: false
  because: >-
    the document gives no dates. It refers to July 2022, when the integrated care board was set up. The end date is
    the end of the year in which arrangements had to be republished
# Unverified, as the first day in force is.
published: 2022-07-01
builds-on: [england, greater-manchester]
sources:
  arrangements:
    title: Salford Safeguarding Children Partnership, multi-agency safeguarding arrangements
    published: 2022
    by: Salford Safeguarding Children Partnership
    sections:
      - section: Foreword
        left-out:
          - what: "the statement that safeguarding is a joint effort and one of Salford's strengths"
            because: it does not set a rule, and section 3.1 covers the related rules
          - {what: the appeal for the community's support, because: it does not set any requirement}
          - what: the names of the signatories
            because: packs do not name individuals, so their roles are listed as actors
      - section: section 1
        title: Introduction
        left-out:
          - {what: the partnership's work in previous years, because: this is background}
      - section: section 2.1
        title: National Context
        left-out:
          - what: the list of legislation and guidance
            because: >-
              the national pack covers the sources that were checked, which do not include guidance for individual
              professions
      - {section: section 2.2, title: Local Context}
      - {section: section 2.3, title: Our children and young people}
      - {section: section 2.4, title: Our Services}
      - section: section 3.1
        title: Working in partnership across the local area
        left-out:
          - what: the inspectors' findings in October 2018
            because: "this is background, and no rule needs it"
      - section: section 3.2
        title: Salford Safeguarding Children Partnership - Overview
        left-out:
          - what: the statement that section 4 explains how the arrangements work
            because: the reference is wrong, because section 7 explains this
          - what: "the reference to \"The Children Act 2014\" as the basis of the section 11 audit"
            because: this is a typo in the document for the 2004 Act
      - section: section 4
        title: "The Partnership Vision, Values and Principles"
        left-out:
          - what: the origin of the six principles in the adults' boards
            because: it does not set a rule
      - {section: section 5, title: How We Will Achieve These}
      - section: section 5.1
        title: We evaluate practice and its impact
        paragraphs:
          - Quality Assurance
          - Reviews of Practice
          - Monitor performance
          - paragraph: Safeguarding Effectiveness Framework
            left-out:
              - what: the questions about what good practice looks like and who has benefited
                because: "the columns run together, and the document only links to the framework itself"
              - what: a forward plan with themed events
                because: >-
                  the document gives no detail, and `effectiveness-oversees-forward-plan` covers oversight of the plan
      - section: section 5.2
        title: We are assured that safeguarding is as effective as possible
        left-out:
          - {what: the pointer to more information on the partnership's website, because: it does not set a rule}
      - {section: section 5.1 (the second), title: We learn from every opportunity}
      - section: section 6
        title: Independent Scrutiny
        left-out:
          - what: the summary of national guidance on independent scrutiny
            because: the definition and the checklist cover the resulting rules
        paragraphs:
          - paragraph: Professional Challenge and Escalation
            left-out:
              - what: the commitment to work in a strengths-based way
                because: the definition `strengths-based` covers this
      - section: section 7
        title: How the Safeguarding Children Partnership is Organised
        paragraphs:
          - Safeguarding Executive
          - Safeguarding Children Partnership
          - Strategic Effectiveness sub-group
          - Themed sub-groups
          - Education sub-group
          - Practice Review sub-group
          - Joint Strategic Workforce Development sub-group
          - Voice of the Child sub-group and Listening Hub
      - section: section 8
        title: SSCP Priorities
        left-out:
          - what: the evidence behind the priorities
            because: the priority `next-three-years` summarises this
      - {section: section 9, title: Our Commitment}
      - {section: section 10, title: Resources and Infrastructure}
      - {section: section 10.1, title: Partnership Business Support Unit}
      - {section: section 10.2, title: Funding}
      - {section: section 10.3, title: Shared intelligence and information sharing}
      - section: section 11
        title: References and Further Links
        left-out:
          - what: the list of publications
            because: the list does not set a rule, and the publications that rules depend on are listed as sources
          - what: the web addresses
            because: "they date from 2022 and have not been checked, and several are broken in the source"
  # The arrangements refer to this edition, also after the next one had appeared.
  working-together:
    title: Working Together to Safeguard Children 2018
    published: 2018-07-04
    by: HM Government
    note: based on public web pages that agree with each other, not on the full text
  children-act-2004:
    title: Children Act 2004
    law: true
    url: https://www.legislation.gov.uk/ukpga/2004/31
  panel-guidance:
    title: Child Safeguarding Practice Review Panel, guidance for safeguarding partners
    by: Child Safeguarding Practice Review Panel
  panel-questions:
    title: Child Safeguarding Practice Review Panel, frequently asked questions
    by: Child Safeguarding Practice Review Panel
  challenge-procedures:
    title: Professional Challenge and Escalation Procedures and Standards
    by: Salford Safeguarding Children Partnership
    verified: false
    because: the arrangements link to this document, but its text was not available
status:
  reading: libsafeguard's own interpretation of the published text

contacts:
  partnership:
    name: Salford Safeguarding Children Partnership
    for: more information about the arrangements
    address: [Floor 2 Unity House, Civic Centre, Swinton, M27 5DA]
    telephone: 0161 603 4322
    email: sscp@salford.gov.uk
    url: https://safeguardingchildren.salford.gov.uk
    note: as published
    cite: {document: arrangements, section: section 11}

not-shown:
  children-and-young-people:
    name: Our children and young people
    says: this page contains only images, and the text gives no figures
    cite: {document: arrangements, section: section 2.3}
  services:
    name: Our services
    says: >-
      this is an image. The text says only that the council is a metropolitan authority with housing, early help,
      social work and youth offending services
    cite: {document: arrangements, section: section 2.4}
  boards:
    name: The diagram of the strategic boards and partnerships
    says: this is an image
    cite: {document: arrangements, section: section 3.1}
  inter-board-protocol:
    name: The inter-board protocol and the joint working protocol with the voluntary sector
    says: the arrangements only link to these documents
    cite: {document: arrangements, section: section 3.1}
  stakeholder-directory:
    name: The Stakeholder Directory
    says: the directory lists every organisation in the arrangements, but the document does not include it
    cite: {document: arrangements, section: section 3.2}
  effectiveness-framework:
    name: The Safeguarding Effectiveness Framework
    says: the arrangements link to this document. The columns of its diagram run together in the available copy
    cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  notification-arrangements:
    name: The Arrangements for Notification of Serious Incidents
    says: the arrangements only link to this document
    cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
  support-and-safeguarding-guidance:
    name: The Support and Safeguarding Guidance
    says: the arrangements only link to this document, which gives the levels of need and their criteria
    cite: {document: arrangements, section: section 5.2}
  scrutiny-table:
    name: The table of what is scrutinised and how
    says: the columns run together in the available copy
    cite: {document: arrangements, section: section 6}
  challenge-procedures:
    name: The Professional Challenge and Escalation Procedures and Standards
    says: the arrangements only link to this document
    cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
  structure:
    name: The partnership's structure chart
    says: this is an image, but the text describes each group
    cite: {document: arrangements, section: section 7}
  terms-of-reference:
    name: The subgroups' terms of reference
    says: mentioned in the document but not included in it
    cite: {document: arrangements, section: section 7}
  priorities-2023:
    name: The priorities for 2023 to 2026
    says: these are in an image, and in a strategy that the document only names
    cite: {document: arrangements, section: section 8}
  protecting-from-abuse:
    name: The commitments on protecting children from abuse
    says: most of this column is missing from the available copy
    cite: {document: arrangements, section: section 9}
  information-sharing-agreement:
    name: The SSCP Information Sharing Agreement
    says: mentioned in the document but not included in it
    cite: {document: arrangements, section: section 10.3}
  information-sharing-procedures:
    name: The Greater Manchester Information Sharing Procedures
    says: the arrangements only link to this document, which is the framework for all information sharing
    cite: {document: arrangements, section: section 10.3}
  escalation-policy:
    name: The Greater Manchester Resolving Professional Disagreements/Escalation Policy
    says: the arrangements link to this policy, but do not give its stages or timescales
    cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
  whistleblowing-guidance:
    name: The Greater Manchester whistleblowing guidance
    says: linked
    cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}

definitions:
  area:
    name: The area of the arrangements
    says: the city of Salford, one of the ten areas of Greater Manchester
    cite: {document: arrangements, section: section 2.2}
  statutory-agencies:
    name: The three statutory agencies
    says: the local authority, the integrated care system and the police
    cite: {document: arrangements, section: section 2.1}
  executive:
    name: Salford Safeguarding Executive
    says: >-
      the three partners, who have had equal and joint responsibility since May 2018. From July 2022, the Chief
      Executive is also the place-based lead for health and care
    cite:
      - {document: arrangements, section: section 3.2}
      - {document: arrangements, section: Foreword}
  stakeholder-directory:
    name: Stakeholder Directory
    says: >-
      a list of everyone who is part of the arrangements or is kept informed of them. It also shows who must complete
      a section 11 audit
    cite: {document: arrangements, section: section 3.2}
  strengths-based:
    name: Strengths-based approach
    says: learning from what worked and reflecting on poor practice
    cite: {document: arrangements, section: section 5}
  listening-hub:
    name: Listening Hub
    says: the main way that the partnership hears and responds to people's views
    cite:
      - {document: arrangements, section: section 2.2}
      - {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
  listening-loop:
    name: Listening Loop
    says: >-
      the way that organisations show they have listened and acted, by reporting what people said and what was done
    cite:
      - {document: arrangements, section: section 2.2}
      - {document: arrangements, section: section 9}
  practice-review:
    name: Review of practice
    says: >-
      a review of a theme or a case, including good practice. The subgroup decides the type of review and who carries
      it out, and not every review needs an external reviewer
    cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
  true-to-us:
    name: True to us
    says: a test of whether findings from elsewhere also apply in Salford
    cite:
      - {document: arrangements, section: section 9}
      - {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  deep-dive:
    name: Deep dive
    says: an audit that one agency is asked to carry out on a theme where performance is at risk
    cite: {document: arrangements, section: section 5.2}
  training-pool:
    name: Training Pool
    says: staff from partner agencies who train others
    cite: {document: arrangements, section: section 5.1 (the second)}
  independent-scrutiny:
    name: Independent scrutiny
    says: >-
      objective and constructive challenge that adds to existing assurance. Some is commissioned, and some comes from
      local and regional peers
    cite: {document: arrangements, section: section 6}
  lead-member:
    name: Lead Member for Children's Services
    says: >-
      the councillor who is politically accountable for all children and acts as their advocate. The Lead Member
      attends the Executive to provide challenge, but does not take decisions
    cite:
      - {document: arrangements, section: section 6}
      - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  themed-sub-group:
    name: Themed sub-group
    says: >-
      a subgroup for one priority, with its own strategic lead and work plan. It is run jointly with other boards
      where appropriate
    cite: {document: arrangements, section: section 7, paragraph: Themed sub-groups}
  child-death-overview-panel:
    name: Child Death Overview Panel
    says: one panel for Salford, Bolton and Wigan
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  business-support-unit:
    name: Partnership Business Support Unit
    says: the team that runs the partnership. The Head of Business leads it, and the local authority hosts it
    cite:
      - {document: arrangements, section: section 10.1}
      - {document: arrangements, section: section 10.3}

priorities:
  next-three-years:
    name: The priorities in the 2023 to 2026 strategy
    says: agreed in July 2022, based on reviews and children's views. Each priority has its own subgroup and outcomes
    period: 2023-2026
    gap: priorities-not-held
    cite: {document: arrangements, section: section 8}
  integration:
    name: Integration with other boards
    says: identify opportunities for joint work on shared priorities
    set: longer-term
    cite: {document: arrangements, section: section 3.1}

commitments:
  vision:
    name: All partners work to keep every child safe and well, and to help them reach their potential
    set: vision
    cite:
      - {document: arrangements, section: section 1}
      - {document: arrangements, section: section 4}
  child-centred:
    name: A child-centred approach
    set: values
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  everyones-responsibility:
    name: Safeguarding is everyone's responsibility
    set: values
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  empowerment:
    name: Empowerment
    set: principles
    says: people decide for themselves, with informed consent
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  prevention:
    name: Prevention
    set: principles
    says: acting before harm happens
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  proportionality:
    name: Proportionality
    set: principles
    says: the least intrusive response to the risk
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  protection:
    name: Protection
    set: principles
    says: people in the greatest need are supported and represented
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  partnership:
    name: Partnership
    set: principles
    says: local solutions, developed with communities
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  accountability:
    name: Accountability
    set: principles
    says: openness about practice
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  purpose-welfare:
    name: Children are safeguarded and their welfare promoted
    set: purposes
    cite: {document: arrangements, section: section 4}
  purpose-shared-vision:
    name: Partners share one vision of better outcomes, and take ownership of it
    set: purposes
    cite: {document: arrangements, section: section 4}
  purpose-challenge:
    name: Partners challenge each other and hold each other to account
    set: purposes
    cite: {document: arrangements, section: section 4}
  purpose-early-identification:
    name: New issues and threats are identified early
    set: purposes
    cite: {document: arrangements, section: section 4}
  purpose-learning:
    name: Learning changes practice
    set: purposes
    cite: {document: arrangements, section: section 4}
  purpose-information:
    name: Information is shared to support accurate and timely decisions
    set: purposes
    cite: {document: arrangements, section: section 4}
  evidence-base:
    name: The priorities are based on law, research, experience, reviews and the things that matter to children
    set: national-context
    cite: {document: arrangements, section: section 2.1}
  own-accountability:
    name: Each partner keeps its own line of accountability
    set: how-it-works
    cite: {document: arrangements, section: section 5}
  model:
    name: The partnership spends less time on administration and more on critical issues
    set: how-it-works
    cite: {document: arrangements, section: section 1}
  links:
    name: >-
      Groups, events and training are run jointly with other boards where possible, and priorities are aligned with
      the adults' board
    set: how-it-works
    cite: {document: arrangements, section: section 3.1}
  no-double-assurance:
    name: The partnership uses agencies' existing assurance, and does not repeat it
    set: quality-assurance
    cite: {document: arrangements, section: section 5.1, paragraph: Quality Assurance}
  learning-offer:
    name: Courses, newsletters, briefings and events are based on an analysis of learning needs
    set: learning
    cite: {document: arrangements, section: section 5.1 (the second)}
  learning-and-change:
    name: Learning changes policy and practice, and its impact is checked
    set: learning
    cite: {document: arrangements, section: section 5.1 (the second)}
  sufficient-resources:
    name: The partners have an equal and joint responsibility for sufficient resources
    set: resources
    cite: {document: arrangements, section: section 10}
  signs-of-abuse-known:
    name: "Every sector and the public know how to recognise and respond to signs of abuse, neglect and exploitation"
    set: preventing-abuse
    cite: {document: arrangements, section: section 9}
  information-targets-work:
    name: >-
      Information is shared so that the partners can understand the population, target their work and intervene early
    set: preventing-abuse
    cite: {document: arrangements, section: section 9}
  horizon-scanning:
    name: "The partnership looks out for emerging issues elsewhere, and tests whether they apply in Salford"
    set: preventing-abuse
    cite: {document: arrangements, section: section 9}
  engagement-improves:
    name: "Better engagement with all partners and communities strengthens practice"
    set: communications-and-engagement
    cite: {document: arrangements, section: section 9}
  communications-accessible:
    name: Communications are accessible to everyone
    set: communications-and-engagement
    cite: {document: arrangements, section: section 9}
  communications-cross-cutting:
    name: "Partnerships identify shared themes together, so that messages reach more people"
    set: communications-and-engagement
    cite: {document: arrangements, section: section 9}
  voice-central:
    name: The voice of the child is heard and is central
    set: voice-of-the-child
    cite: {document: arrangements, section: section 9}
  voice-consulted:
    name: "Children are regularly asked what matters to them, and their answers shape the priorities"
    set: voice-of-the-child
    note: the document does not say how often
    cite: {document: arrangements, section: section 9}
  voice-in-data:
    name: Children's experiences are used to improve the data
    set: voice-of-the-child
    cite: {document: arrangements, section: section 9}
  voice-fed-back:
    name: The partnership aims to tell children what was done in response to their views
    set: voice-of-the-child
    note: through a Listening Loop
    cite: {document: arrangements, section: section 9}
  effectiveness-data:
    name: "A better understanding of data reveals best practice, challenges and areas for development"
    set: safeguarding-effectiveness
    cite: {document: arrangements, section: section 9}
  effectiveness-spotlights:
    name: The partnership seeks assurance on one theme at a time
    set: safeguarding-effectiveness
    cite: {document: arrangements, section: section 9}
  effectiveness-quality:
    name: Quality assurance and multi-agency scrutiny show the quality of practice, and the findings are shared
    set: safeguarding-effectiveness
    cite: {document: arrangements, section: section 9}
  effectiveness-triangulation:
    name: "Findings from scrutiny are combined, to test assurance or show where more is needed"
    set: safeguarding-effectiveness
    cite:
      - {document: arrangements, section: section 9}
      - {document: arrangements, section: section 5.2}
  effectiveness-impact:
    name: Each work plan gives evidence of its impact
    set: safeguarding-effectiveness
    cite: {document: arrangements, section: section 9}
  local-needs-captured:
    name: The work is based on an understanding of Salford children's needs, services and outcomes
    set: local-context
    cite: {document: arrangements, section: section 2.2}
  engagement-of-all:
    name: Professionals and Salford residents are heard and take part
    set: local-context
    cite: {document: arrangements, section: section 2.2}
  private-providers-engaged:
    name: The partnership keeps working to involve every independent and private provider and every community
    set: local-context
    cite: {document: arrangements, section: section 3.2}
  standards-and-improvement:
    name: High standards and a culture of improvement
    set: how-it-works
    cite: {document: arrangements, section: section 5}
  learning-needs-captured:
    name: "Assurance and regular analysis identify learning needs, which shape the programme"
    set: learning
    note: the document does not say how often
    cite: {document: arrangements, section: section 5.1 (the second)}
  not-every-review-external:
    name: >-
      Not every review needs an external reviewer, because senior professionals in Salford can provide impartial
      scrutiny
    set: reviews-of-practice
    cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
  reviewers-by-expertise:
    name: External reviewers are chosen with the help of regional and national information about their expertise
    set: reviews-of-practice
    cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
  external-reports-followed:
    name: "The partnership receives external audits and inspections, and monitors action plans for significant risks"
    set: assurance
    note: the document does not say who does this
    cite: {document: arrangements, section: section 5.2}
  meetings-on-practice:
    name: "Meetings focus on practice, impact and improvement instead of administration"
    set: how-it-works
    cite: {document: arrangements, section: section 7}

actors:
  executive:
    name: the Safeguarding Executive
    also: [safeguarding-executive]
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  partnership:
    name: the Safeguarding Children Partnership group
    also: [partnership-group]
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
  strategic-effectiveness:
    name: the Strategic Effectiveness sub-group
    also: [strategic-effectiveness-sub-group, seg]
    cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
  practice-review:
    name: the Practice Review sub-group
    also: [practice-review-sub-group]
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  rapid-review-panel:
    name: the Rapid Review Panel
    note: convened by the Practice Review sub-group when needed
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  education:
    name: the Education sub-group
    also: [education-sub-group]
    cite: {document: arrangements, section: section 7, paragraph: Education sub-group}
  workforce:
    name: the joint Strategic Workforce Development sub-group
    also: [strategic-workforce-development-sub-group]
    cite: {document: arrangements, section: section 7, paragraph: Joint Strategic Workforce Development sub-group}
  voice-of-the-child:
    name: the Voice of the Child sub-group
    also: [voice-of-the-child-sub-group]
    cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
  listening-hub-squad:
    name: the Listening Hub Squad
    cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
  themed-sub-groups:
    name: the themed sub-groups
    note: one for each priority
    cite: {document: arrangements, section: section 7, paragraph: Themed sub-groups}
  independent-adviser:
    name: the independent adviser
    note: commissioned when needed to review a disagreement and make recommendations. The Executive makes the decision
    cite:
      - {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
      - {document: arrangements, section: section 6}
  independent-chair:
    name: the independent chair and scrutineer
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
  lead-member-for-childrens-services:
    name: the Lead Member for Children's Services
    note: invited to the Executive to provide challenge, but does not take decisions
    cite:
      - {document: arrangements, section: section 6}
      - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  chief-executive:
    name: the Chief Executive of Salford City Council
    note: also the place-based lead for health and care on behalf of the integrated care system
    cite:
      - {document: arrangements, section: Foreword}
      - {document: arrangements, section: section 3.2}
  chief-nurse:
    name: the Chief Nurse of NHS Greater Manchester Integrated Care Board
    cite: {document: arrangements, section: Foreword}
  territorial-commander:
    name: the Territorial Commander of Greater Manchester Police for Salford
    cite: {document: arrangements, section: Foreword}
  head-of-business:
    name: the Partnership Head of Business
    cite:
      - {document: arrangements, section: section 10.1}
      - {document: arrangements, section: section 9}
  business-support:
    name: the Partnership Business Support Unit
    cite: {document: arrangements, section: section 10.1}
  standards-board:
    name: the Greater Manchester Standards Board
    cite: {document: arrangements, section: section 6}
  lay-member:
    name: a lay member
    note: helps to scrutinise the partnership, but is not listed as a member of any group
    cite: {document: arrangements, section: section 6}
  cdop:
    name: the Child Death Overview Panel
    also: [child-death-overview-panel]
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  safeguarding-adults-board:
    name: the Safeguarding Adult Board
    cite: {document: arrangements, section: section 3.1}
  head-teacher:
    name: the head teacher who chairs the Education sub-group
    cite: {document: arrangements, section: section 7, paragraph: Education sub-group}
  agencies:
    name: the agencies themselves
    cite: {document: arrangements, section: section 6}
  peers:
    name: peers and other partnerships
    cite: {document: arrangements, section: section 6}
  agency-involved:
    name: an agency involved in the case
    also: [involved-agency, agencies-involved]
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  critical-friend:
    name: a critical friend
    cite: {document: arrangements, section: section 6}
  internal-audit:
    name: the council's internal audit team
    cite: {document: arrangements, section: section 6}
  inspectorates:
    name: the external inspectorates
    cite: {document: arrangements, section: section 6}
  independent-scrutineer:
    name: whoever scrutinises a decision independently
    cite: {document: arrangements, section: section 6}
  children-and-citizens:
    name: children and citizens
    cite: {document: arrangements, section: section 6}
  chairs-and-business-managers:
    name: the Greater Manchester meeting of chairs and business managers
    cite: {document: arrangements, section: section 6}
  # Relevant agencies: the arrangements point to a directory. These have a seat in the partnership group.
  probation:
    name: the National Probation Service
    also: [probation-service, national-probation-service]
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
  voluntary-organisation:
    name: a voluntary, community or social enterprise organisation
    also: [voluntary-sector, charity]
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
  school:
    name: a school
    also: [schools]
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}

facts:
  # Of a representative, and of a piece of scrutiny.
  speaks-with-authority:
    ask: Can the person speak with authority for the partner?
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  decides-and-commits:
    ask: Can the person take decisions and commit the organisation on policy, resourcing and practice?
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  independent-of-the-agencies-involved:
    ask: Is the person independent of the agencies involved in the case?
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  holds-to-account:
    ask: Can the person hold their own organisation to account?
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  clear-standards:
    ask: Is the scrutiny based on clear standards?
    cite: {document: arrangements, section: section 6}
  evidence-and-impartial:
    ask: Is the scrutiny impartial and based on evidence, without relying on one person?
    cite: {document: arrangements, section: section 6}
  effectiveness-for-all:
    ask: Does the scrutiny consider the impact on children and families as well as professionals?
    cite: {document: arrangements, section: section 6}
  challenges-and-recognises:
    ask: Does the scrutiny provide challenge and also recognise good practice?
    cite: {document: arrangements, section: section 6}
  proportionate:
    ask: Is the scrutiny cost effective and proportionate?
    cite: {document: arrangements, section: section 6}
  includes-the-public:
    ask: Does the scrutiny involve service users and the public?
    cite: {document: arrangements, section: section 6}
  open-to-moderation:
    ask: Is the scrutiny open to moderation, and overseen by the Strategic Effectiveness sub-group?
    cite: {document: arrangements, section: section 6}
  # Of a piece of quality assurance or a review that one agency began.
  involves-several-agencies:
    ask: Does the issue involve more than one agency?
    cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  high-risk:
    ask: Is the issue high risk?
    cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  learning-for-other-partners:
    ask: Has the work identified learning for other partners?
    cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  # What the public is to be able to see the signs of. No level rests on them: the levels of need are not held.
  abuse:
    ask: Are there signs of abuse?
    group: abuse-and-neglect
    cite: {document: arrangements, section: section 9}
  neglect:
    ask: Are there signs of neglect?
    group: abuse-and-neglect
    cite: {document: arrangements, section: section 9}
  exploitation:
    ask: Are there signs of exploitation?
    group: complex-safeguarding
    cite: {document: arrangements, section: section 9}

timescales:
  rapid-review:
    name: Rapid review
    limit: 15 working days
    starts: {later-of: [authority-aware, partners-aware]}
    met-by: rapid-review-sent
    falls-away-with: criteria-not-met
    stands-again-with: [criteria-met, notification-sent]
    holder: practice-review
    first-screen:
      steps:
        - {do: "Hold the rapid review to identify early learning, and send it to the national panel.", who: the Practice Review sub-group}
    note: >-
      the findings must be sent to the Panel within this time. The arrangements do not say when it starts, so the
      national rule for that date is used
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    readings:
      - id: panel-guidance
        changes: {starts: notification-sent}
        cite: {document: panel-guidance}
      - id: from-awareness
        changes: {starts: authority-aware}
        verified: false
        because: none of the sources used gives this starting point, but the section can be interpreted in this way
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  dispute-resolution:
    name: Resolution of a professional challenge or dispute
    limit: none
    starts: raised
    met-by: [resolved, withdrawn, decided]
    note: the arrangements do not set a timescale for any stage or for the whole process
    cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
  # Duties that come back.
  assurance-workshop:
    name: Assurance workshop
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: assurance-workshop-held
    holder: partnership
    note: listed as a method of independent scrutiny, but the document does not say who runs it
    cite: {document: arrangements, section: section 6}
  mid-year-progress:
    name: The Executive's mid-year review of progress
    also: [progress-at-mid-year-looked-at-by-the-executive]
    repeats: {times: 1, per: year}
    part-of-year: middle
    starts: arrangements-in-force
    met-by: mid-year-progress-monitored
    holder: executive
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  voluntary-sector-priorities:
    name: Safeguarding priorities for voluntary organisations
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: voluntary-sector-priorities-set
    holder: voluntary-organisation
    cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
  executive-meeting:
    name: Meeting of the Safeguarding Executive
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: executive-met
    holder: executive
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  partnership-meeting:
    name: Meeting of the Safeguarding Children Partnership group
    repeats: {times: 4, per: year}
    starts: arrangements-in-force
    met-by: partnership-met
    holder: partnership
    note: this is a minimum, and the document does not require one meeting in each quarter
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
  strategic-effectiveness-meeting:
    name: Meeting of the Strategic Effectiveness sub-group
    repeats: {times: 1, per: quarter}
    starts: arrangements-in-force
    met-by: strategic-effectiveness-met
    holder: strategic-effectiveness
    cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
  work-plans:
    name: Work plans of the sub-groups
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: work-plans-agreed
    holder: partnership
    note: each subgroup has a work plan that is aligned with the priorities
    cite: {document: arrangements, section: section 7}
  annual-report:
    name: Annual report of the partnership, approved by the Executive
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: annual-report-published
    holder: executive
    note: no date is given
    cite:
      - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
      - {document: arrangements, section: section 1}
  business-plan-priorities:
    name: Priorities for the year's business plan
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: business-plan-priorities-agreed
    holder: executive
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  contribution:
    name: Contribution to the pooled fund
    limit: at once
    direction: before
    starts: contribution-due
    met-by: contribution-received
    falls-away-with: contribution-given-up
    cite: {document: arrangements, section: section 10.2}

reviews:
  procedure:
    name: The review process in Salford
    cite:
      - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
      - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    stages:
      - id: awareness
        name: An incident has been identified
        also: [somebody-is-aware-of-an-incident]
        do: decide whether the incident meets the criteria, and notify the Panel if it does
        holder: local-authority
        leads-to: [referral-to-sub-group, notification, rapid-review, learning-review]
        clocks: [notify-panel]
        cite:
          - {document: children-act-2004, section: section 16C(1)}
          - {document: working-together, section: chapter 4}
      - id: referral-to-sub-group
        name: The Practice Review sub-group has the case
        do: "consider the case, and decide the type of review and who will carry it out"
        holder: practice-review
        leads-to: [notification, rapid-review, learning-review]
        clocks: [notify-panel]
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      - id: rapid-review
        name: Rapid review
        do: >-
          gather the facts, agree immediate action to keep children safe, identify improvements, decide the next
          steps, and send the review to the Panel
        holder: [practice-review, rapid-review-panel]
        leads-to: [with-the-panel]
        clocks: [rapid-review]
        gap: rapid-review-start
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      - id: local-review
        name: Local child safeguarding practice review
        do: carry out the review with the family, and arrange for the report to be written
        holder: practice-review
        leads-to: [publication]
        when: local-review-decided
        clocks: [publish-local-review]
        note: led by someone who is independent of the agencies involved in the case
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      - id: learning-review
        name: Another review of practice
        do: carry out the review of practice
        holder: practice-review
        leads-to: [learning-and-actions]
        when: learning-review-decided
        optional: true
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      - id: learning-and-actions
        name: Learning and actions
        do: "monitor progress on the actions, and report to the partnership"
        holder: practice-review
        clocks: [publish-local-review, report-before-publication]
        note: the subgroup monitors progress on the actions, and reports to the partnership
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    acts:
      # The rapid review, overseen by the sub-group through panels that meet for it.
      referred-to-practice-review-sub-group:
        name: A case is referred to the Practice Review sub-group
        enters: referral-to-sub-group
        repeats: true
        note: for any type of practice review, including a review of good practice
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      rapid-review-convened:
        stage: rapid-review
        name: The Rapid Review Panel is called
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        in: [rapid-review]
        cite:
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
          - {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
      immediate-action-determined:
        stage: rapid-review
        name: Immediate action for children's safety is agreed
        also: [immediate-action-for-childrens-safety-is-settled]
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        repeats: true
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      learning-shared:
        stage: [rapid-review, with-the-panel, learning-review, local-review, publication, learning-and-actions]
        name: Learning is shared
        repeats: true
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      facts-gathered:
        stage: rapid-review
        name: The available facts are gathered
        also: [the-facts-are-gathered-as-far-as-they-are-at-hand]
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        cite: {document: working-together, section: chapter 4}
      improvements-considered:
        stage: rapid-review
        name: Possible improvements are considered
        also: [what-could-be-improved-is-considered]
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        cite: {document: working-together, section: chapter 4}
      review-undertaken:
        stage: rapid-review
        name: The rapid review is completed
        also: [rapid-review, rapid-review-held, rapid-review-completed, the-rapid-review-is-done]
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        in: [rapid-review]
        expects: [facts-gathered, immediate-action-determined, improvements-considered]
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      rapid-review-sent:
        stage: rapid-review
        name: The findings are reported to the Panel
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        in: [rapid-review]
        enters: with-the-panel
        expects: [facts-gathered, immediate-action-determined, improvements-considered, review-undertaken]
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      decision-scrutinised:
        stage: [rapid-review, with-the-panel]
        name: The decision on the rapid review or the notification is independently challenged
        also: [what-was-decided-on-the-rapid-review-or-the-notification-is-challenged-independently]
        repeats: true
        note: this is part of independent scrutiny, but the document does not say when it happens
        cite: {document: arrangements, section: section 6}
      # What follows: the sub-group settles the kind of review and who carries it out.
      no-review-decided:
        stage: [rapid-review, with-the-panel]
        name: It is decided that no further review is needed
        also: [no-further-review-is-decided]
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        expects: [facts-gathered, improvements-considered]
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      local-review-decided:
        stage: [rapid-review, with-the-panel]
        name: It is decided to hold a local child safeguarding practice review
        also:
          [serious-case-review, serious-case-review-decided, practice-review, lcspr, cspr, scr,
           a-local-child-safeguarding-practice-review-is-decided]
        by:
          [practice-review, rapid-review-panel, executive, safeguarding-partners, local-authority, health,
           police]
        expects: [notification-sent, facts-gathered, improvements-considered]
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      national-review-suggested:
        stage: [rapid-review, with-the-panel]
        name: A national review is suggested to the Panel
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        note: only the Panel decides on a national review
        cite: {document: children-act-2004, section: section 16B}
      learning-review-decided:
        stage: [awareness, referral-to-sub-group, rapid-review, with-the-panel]
        name: It is decided to hold another type of practice review
        also: [another-review-of-practice-is-decided]
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        note: the review may look at a theme instead of a single case
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      good-practice-recognised:
        stage: [rapid-review, learning-review, local-review]
        name: A case of good practice is considered
        by: practice-review
        repeats: true
        note: for moderation, and to share the learning
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      reviewer-appointed:
        stage: [with-the-panel, local-review]
        name: The reviewer is chosen
        by: [practice-review, safeguarding-partners]
        after: {any: [local-review-decided, learning-review-decided]}
        repeats: true
        note: >-
          the reviewer is independent of the agencies involved in the case. An external reviewer is used when
          necessary, but is not always needed
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      local-review-commissioned:
        stage: [rapid-review, with-the-panel]
        name: The local review is commissioned
        by: [practice-review, safeguarding-partners]
        after: [local-review-decided]
        enters: local-review
        expects: [reviewer-appointed]
        implies: [local-review-decided]
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      review-written:
        stage: local-review
        name: The review report is written
        also: [the-report-of-the-review-is-written]
        enters: publication
        expects: [local-review-commissioned, reviewer-appointed, family-engaged]
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      local-review-published:
        stage: [publication, learning-and-actions]
        name: The local review is published
        after: [local-review-decided]
        enters: learning-and-actions
        expects: [review-written, report-sent-before-publication]
        implies: [local-review-decided]
        note: >-
          this follows chapter 4 of Working Together 2018, which the arrangements refer to for the whole period that
          they cover
        cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
      # Each review results in an action plan.
      action-plan-agreed:
        stage: [with-the-panel, learning-review, local-review, publication, learning-and-actions]
        name: The action plan is agreed
        enters: learning-and-actions
        expects: [improvements-considered]
        cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
      action-completed:
        stage: learning-and-actions
        name: An action is completed
        repeats: true
        expects: [action-plan-agreed]
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      progress-reported:
        stage: learning-and-actions
        name: The sub-group reports progress on the actions to the partnership
        also: [the-sub-group-reports-to-the-partnership-how-the-actions-get-on]
        by: practice-review
        repeats: true
        expects: [action-plan-agreed]
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      actions-completed:
        stage: learning-and-actions
        name: Every action in the plan is completed
        also: [every-action-of-the-plan-is-completed]
        expects: [action-plan-agreed, progress-reported]
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      review-closed:
        name: The review is closed
        after: {any: [criteria-not-met, rapid-review-sent, learning-review-completed]}
        closes: closed
        expects: [action-plan-agreed, actions-completed]
        note: each review results in an action plan, unless the case turns out not to meet the criteria
        cite:
          - {document: panel-questions}
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}

escalation:
  ladders:
    between-partners:
      name: A professional challenge or dispute between safeguarding partners
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
      stages:
        - id: local-procedure
          name: The local procedure
          do: resolve the disagreement using the local procedure
          holder: parties
          leads-to: [partnership]
          clocks: [dispute-resolution]
          gap: local-procedure-not-held
          note: the partners work together to resolve the disagreement locally
          cite:
            - {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
            - {document: challenge-procedures}
        - id: partnership
          name: The Partnership
          do: "seek agreement, and commission an independent adviser if necessary"
          holder: partnership
          leads-to: [independent-adviser, safeguarding-executive]
          clocks: [dispute-resolution]
          cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
        - id: independent-adviser
          name: An independent adviser reviews the disagreement and makes recommendations
          also: [an-independent-adviser-reviews-it-and-recommends]
          do: review the disagreement and make recommendations
          holder: independent-adviser
          leads-to: [safeguarding-executive]
          optional: true
          clocks: [dispute-resolution]
          gap: who-commissions-the-adviser
          note: used if the partnership needs an adviser
          cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
        - id: safeguarding-executive
          name: The Safeguarding Executive decides
          do: make the final decision
          holder: executive
          final: true
          clocks: [dispute-resolution]
          cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
      acts:
        adviser-commissioned:
          name: An independent adviser is commissioned
          stage: [partnership, safeguarding-executive]
          enters: independent-adviser
          cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
        adviser-reported:
          name: The independent adviser reports, with recommendations
          by: independent-adviser
          after: [adviser-commissioned]
          # Whether the adviser can come in once the Executive has the matter is not said; then no breach is.
          in: [independent-adviser, safeguarding-executive]
          enters: safeguarding-executive
          implies: [adviser-commissioned]
          cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
        decided:
          name: The Safeguarding Executive decides
          by: executive
          in: [safeguarding-executive]
          enters: safeguarding-executive
          closes: decided
          note: the Executive's decision is final
          cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
      by-reference:
        name: >-
          the Greater Manchester Resolving Professional Disagreements/Escalation Policy and Salford's
          Professional Challenge and Escalation Procedures and Standards
        says: >-
          agencies follow the regional policy and the local procedures that support it. Each agency's own policies
          also apply
        cite:
          - {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
          - {document: challenge-procedures}
  first-screens:
    - id: between-members
      fits: between-partners
      headline: Meet today and resolve the disagreement.
      steps:
        - {do: Explain how each option would affect children., who: those who disagree, by: when you first discuss it}
        - stage
        - next-stage
      why: The arrangements set out these steps for disagreements between partners and agencies.
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}

governance:
  # The words of the first screen.
  first-screens:
    - id: the-councillor-has-no-vote
      fits: lead-member-decides-nothing
      urgency: next
      headline: "Listen to the councillor, but do not count their vote."
      steps:
        - {do: Ask for the councillor's challenge before you decide., who: the chair, by: at the meeting}
      why: The councillor provides challenge, and the three partners decide.
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  bodies:
    executive:
      name: the Safeguarding Executive
      kind: executive
      meets: [executive-meeting]
      quorum: {gap: quorum}
      gap: chair-of-the-executive
      note: the main decision-making group, made up of the statutory partners' executive leads
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    partnership:
      name: the Safeguarding Children Partnership group
      kind: group
      chair: independent-chair
      meets: [partnership-meeting]
      quorum: {gap: quorum}
      note: the group looks at one theme at a time through the year, and members report on the work plan for their area
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    strategic-effectiveness:
      name: the Strategic Effectiveness sub-group
      kind: group
      meets: [strategic-effectiveness-meeting]
      reports-to: partnership
      quorum: {gap: quorum}
      gap: chairs-of-the-sub-groups
      note: the subgroup reports by exception
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    practice-review:
      name: the Practice Review sub-group
      kind: group
      reports-to: partnership
      quorum: {gap: quorum}
      gap: chairs-of-the-sub-groups
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    rapid-review-panel:
      name: the Rapid Review Panel
      kind: panel
      reports-to: practice-review
      quorum: {gap: quorum}
      gap: membership-of-the-sub-groups
      note: convened for each case by the Practice Review sub-group, which uses the panel to oversee the rapid review
      cite:
        - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
        - {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
    education:
      name: the Education sub-group
      kind: group
      chair: head-teacher
      quorum: {gap: quorum}
      cite: {document: arrangements, section: section 7, paragraph: Education sub-group}
    workforce:
      name: the joint Strategic Workforce Development sub-group
      kind: group
      quorum: {gap: quorum}
      gap: chairs-of-the-sub-groups
      note: covers both the children's and the adults' safeguarding partnerships
      cite: {document: arrangements, section: section 7, paragraph: Joint Strategic Workforce Development sub-group}
    voice-of-the-child:
      name: the Voice of the Child sub-group
      kind: group
      quorum: {gap: quorum}
      gap: chairs-of-the-sub-groups
      note: works across the children's partnerships, and meets regularly
      cite:
        - {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
        - {document: arrangements, section: section 2.2}
    listening-hub-squad:
      name: the Listening Hub Squad
      kind: group
      quorum: {gap: quorum}
      gap: membership-of-the-sub-groups
      note: meets regularly
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    themed-sub-groups:
      name: the themed sub-groups
      kind: group
      quorum: {gap: quorum}
      gap: priorities-not-held
      note: there is one for each priority. Each has a strategic lead and meets regularly
      cite:
        - {document: arrangements, section: section 7, paragraph: Themed sub-groups}
        - {document: arrangements, section: section 8}
    task-and-finish:
      name: a task and finish group
      kind: task-and-finish
      quorum: {gap: quorum}
      gap: membership-of-the-sub-groups
      note: set up when needed
      cite: {document: arrangements, section: section 7}
    cdop:
      name: the Child Death Overview Panel of Salford, Bolton and Wigan
      kind: panel
      note: linked to the arrangements
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    standards-board:
      name: the Greater Manchester Standards Board
      kind: board
      cite: {document: arrangements, section: section 6}

  seats:
    chief-executive:
      name: the Chief Executive of Salford City Council
      body: executive
      agency: local-authority
      class: statutory
      gap: one-person-for-two-partners
      cite:
        - {document: arrangements, section: Foreword}
        - {document: arrangements, section: section 3.2}
    chief-nurse:
      name: the Chief Nurse of the integrated care board
      body: executive
      agency: health
      class: statutory
      gap: one-person-for-two-partners
      note: >-
        named in the foreword, although section 3.2 names the Chief Accountable Officer of the clinical commissioning
        group
      cite:
        - {document: arrangements, section: Foreword}
        - {document: arrangements, section: section 3.2}
    territorial-commander:
      name: the Territorial Commander of Greater Manchester Police for Salford
      body: executive
      agency: police
      class: statutory
      cite:
        - {document: arrangements, section: Foreword}
        - {document: arrangements, section: section 3.2}
    nominated-advisers:
      name: the nominated advisers of the statutory partners
      body: executive
      class: adviser
      gap: nominated-advisers
      note: the document does not say how many
      cite: {document: arrangements, section: section 3.2}
    lead-member:
      name: the Lead Member for Children's Services
      body: executive
      agency: local-authority
      class: observer
      votes: false
      note: invited to provide independent challenge, but does not take decisions
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: section 6}
    independent-chair:
      name: the independent chair and scrutineer
      body: partnership
      class: chair
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    partnership-local-authority:
      name: a senior officer of the council with responsibility for safeguarding
      body: partnership
      agency: local-authority
      class: core
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    partnership-health:
      name: a senior officer of the health partner with responsibility for safeguarding
      body: partnership
      agency: health
      class: core
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    partnership-police:
      name: a senior officer of the police with responsibility for safeguarding
      body: partnership
      agency: police
      class: core
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    partnership-probation:
      name: the representative of the National Probation Service
      body: partnership
      agency: probation
      class: core
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    partnership-voluntary-sector:
      name: the representative of the voluntary sector
      body: partnership
      agency: voluntary-organisation
      class: core
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
        - {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    partnership-schools:
      name: the representative of schools
      body: partnership
      agency: school
      class: core
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    head-of-business:
      name: the Head of Business and Impact Lead
      body: partnership
      class: core
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    sub-group-chairs:
      name: the chairs of the sub-groups
      body: partnership
      class: core
      gap: chairs-who-sit-twice
      note: some of them also represent a partner
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    partnership-papers-only:
      name: another partner that receives papers
      body: partnership
      class: papers-only
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    partnership-item-only:
      name: another partner that comes for an item
      body: partnership
      class: item-only
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    effectiveness-local-authority:
      name: the council's representative
      body: strategic-effectiveness
      agency: local-authority
      gap: classes-of-seats-in-the-groups
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    effectiveness-health:
      name: the health partner's representative
      body: strategic-effectiveness
      agency: health
      gap: classes-of-seats-in-the-groups
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    effectiveness-police:
      name: the representative of the police
      body: strategic-effectiveness
      agency: police
      gap: classes-of-seats-in-the-groups
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    effectiveness-head-of-business:
      name: the Partnership Head of Business
      body: strategic-effectiveness
      gap: classes-of-seats-in-the-groups
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    effectiveness-relevant-agencies:
      name: representatives of relevant agencies
      body: strategic-effectiveness
      gap: classes-of-seats-in-the-groups
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    head-teacher:
      name: the head teacher who chairs
      body: education
      agency: school
      class: chair
      cite: {document: arrangements, section: section 7, paragraph: Education sub-group}
    safeguarding-in-education:
      name: the authority's lead for safeguarding in education
      body: education
      agency: local-authority
      gap: classes-of-seats-in-the-groups
      note: supports the chair
      cite: {document: arrangements, section: section 7, paragraph: Education sub-group}

    voice-young-people:
      name: representatives of groups of young people
      body: voice-of-the-child
      gap: classes-of-seats-in-the-groups
      note: the document does not say how many
      cite: {document: arrangements, section: section 2.2}
    voice-youth-council:
      name: the representative of the Youth Council
      body: voice-of-the-child
      gap: classes-of-seats-in-the-groups
      cite: {document: arrangements, section: section 2.2}
  # The section can be read as one person in the seats of two partners; how that counts is not said.
  one-person-two-seats:
    gap: one-person-for-two-partners
    cite:
      - {document: arrangements, section: section 3.2}
      - {document: arrangements, section: Foreword}

  leads:
    independent-scrutineer:
      lead: independent-chair
      accountable: lead
      note: the same person chairs the partnership group and provides independent scrutiny
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    local-authority:
      lead: chief-executive
      accountable: lead
      note: "the lead may delegate, but remains accountable"
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: Foreword}
    health:
      lead: chief-nurse
      accountable: lead
      gap: one-person-for-two-partners
      note: "the lead may delegate, but remains accountable"
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: Foreword}
    police:
      lead: territorial-commander
      accountable: lead
      note: "the lead may delegate, but remains accountable"
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: Foreword}

  rights:
    - id: executive-agrees-arrangements
      body: executive
      act: agree
      matter: arrangements
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    - id: executive-approves-annual-report
      body: executive
      act: approve
      matter: annual-report
      after: [effectiveness-oversees-annual-report]
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    - id: executive-agrees-scrutiny
      body: executive
      act: agree
      matter: independent-scrutiny
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    - id: executive-agrees-delegations
      body: executive
      act: agree
      matter: delegation
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    - id: executive-sets-budget
      body: executive
      act: set
      matter: budget
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: section 10.2}
    - id: executive-agrees-priorities
      body: executive
      act: agree
      matter: business-plan-priorities
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    - id: executive-monitors-progress
      body: executive
      act: monitor
      matter: progress
      note: at mid-year
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    - id: executive-decides-lead
      body: safeguarding-partners
      act: decide
      matter: single-point-of-leadership
      note: if the situation requires one
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    - id: executive-decides-disputes
      body: executive
      act: decide
      matter: dispute
      note: finally
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    - id: business-support-drafts-annual-report
      body: business-support
      act: draft
      matter: annual-report
      cite: {document: arrangements, section: section 10.1}
    - id: practice-review-coordinates-audits
      body: practice-review
      act: coordinate
      matter: audit
      note: as it does for all reviews of practice
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    - id: business-support-administers-audits
      body: business-support
      act: administer
      matter: audit
      note: multi-agency audits
      cite: {document: arrangements, section: section 10.1}
    - id: effectiveness-oversees-annual-report
      body: strategic-effectiveness
      act: oversee
      matter: annual-report
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    - id: effectiveness-oversees-forward-plan
      body: strategic-effectiveness
      act: oversee
      matter: forward-plan
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    - id: effectiveness-oversees-business-plan
      body: strategic-effectiveness
      act: oversee
      matter: business-plan
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    - id: effectiveness-oversees-section-11
      body: strategic-effectiveness
      act: oversee
      matter: section-11-audit
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    - id: effectiveness-monitors-performance
      body: strategic-effectiveness
      act: monitor
      matter: performance
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    - id: effectiveness-manages-communication
      body: strategic-effectiveness
      act: manage
      matter: communication
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    - id: effectiveness-oversees-scrutiny
      body: strategic-effectiveness
      act: oversee
      matter: independent-scrutiny
      note: and reviews it
      cite: {document: arrangements, section: section 6}
    - id: effectiveness-leads-information
      body: strategic-effectiveness
      act: lead
      matter: information-sharing
      cite: {document: arrangements, section: section 10.3}
    - id: practice-review-decides-kind
      body: practice-review
      act: decide
      matter: kind-of-review
      note: the type of review, and who carries it out
      cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
    - id: practice-review-oversees-rapid-review
      body: practice-review
      act: oversee
      matter: rapid-review
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    - id: practice-review-reports-findings
      body: practice-review
      act: report
      matter: rapid-review
      after: [practice-review-oversees-rapid-review]
      note: to the national Panel
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    - id: practice-review-commissions
      body: practice-review
      act: commission
      matter: local-review
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    - id: practice-review-oversees-review
      body: practice-review
      act: oversee
      matter: local-review
      after: [practice-review-commissions]
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    - id: practice-review-monitors-action-plan
      body: practice-review
      act: monitor
      matter: action-plan
      cite:
        - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
        - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
    - id: practice-review-moderates-good-practice
      body: practice-review
      act: moderate
      matter: good-practice
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    - id: partnership-selects-reviewer
      body: partnership
      act: select
      matter: reviewer
      with: practice-review
      note: through its representatives
      cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
    - id: practice-review-selects-reviewer
      body: practice-review
      act: select
      matter: reviewer
      with: partnership
      note: through its representatives
      cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
    - id: independent-reviewer-leads-review
      body: independent-reviewer
      act: lead
      matter: practice-review
      note: >-
        the lead should be independent of the agencies involved. A safeguarding practice review needs an external
        reviewer, but an impartial senior professional in Salford can lead some other reviews
      cite:
        - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
        - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
    - id: involved-agency-does-not-lead-review
      body: agency-involved
      act: lead
      matter: practice-review
      forbidden: true
      note: the lead should be independent of the agencies involved
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    - id: partnership-publishes-thresholds
      body: partnership
      act: publish
      matter: threshold-document
      note: its Support and Safeguarding Guidance gives the local criteria for action
      cite: {document: arrangements, section: section 5.2}
    - id: practice-review-escalates-non-compliance
      body: practice-review
      act: escalate
      matter: non-compliance
      note: to the Strategic Effectiveness sub-group
      cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
    - id: effectiveness-identifies-non-compliance
      body: strategic-effectiveness
      act: identify
      matter: non-compliance
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    - id: effectiveness-escalates-concern
      body: strategic-effectiveness
      act: escalate
      matter: concern
      note: to the Partnership
      after: {any: [practice-review-escalates-non-compliance, effectiveness-identifies-non-compliance]}
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    - id: executive-agrees-budget-process
      body: executive
      act: agree
      matter: process-of-the-budget
      cite: {document: arrangements, section: section 10.2}
    - id: workforce-leads-training
      body: workforce
      act: lead
      matter: training
      note: "it commissions, designs, delivers and monitors training"
      cite: {document: arrangements, section: section 7, paragraph: Joint Strategic Workforce Development sub-group}
    - id: head-of-business-oversees-plan
      body: head-of-business
      act: oversee
      matter: business-plan
      cite: {document: arrangements, section: section 9}
    - id: lead-member-decides-nothing
      name: Take part in a decision of the Executive
      body: lead-member
      act: decide
      forbidden: true
      note: invited for independent challenge
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    - id: partnership-commissions-adviser
      body: partnership
      act: commission
      matter: independent-adviser
      note: if this is needed to reach a resolution
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    - id: lead-member-challenges
      body: lead-member
      act: challenge
      matter: executive
      note: independently, when invited
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}

  checklists:
    representative:
      name: Requirements for a safeguarding partner's representative
      note: these also apply to anyone with delegated authority
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
      tests:
        - id: speaks-with-authority
          ask: "Can the person speak with authority for the partner?"
          when: speaks-with-authority
          cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - id: decides-and-commits
          ask: "Can the person take decisions and commit the organisation on policy, resourcing and practice?"
          when: decides-and-commits
          cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - id: holds-to-account
          ask: "Can the person hold their own organisation to account?"
          when: holds-to-account
          cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    reviewer:
      name: Who can lead a practice review
      note: a safeguarding practice review also needs a reviewer from outside the partnership
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      tests:
        - id: independent
          ask: "Is the person independent of the agencies involved in the case?"
          when: independent-of-the-agencies-involved
          cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    independent-scrutiny:
      name: Requirements for independent scrutiny
      cite: {document: arrangements, section: section 6}
      tests:
        - id: clear-standards
          ask: "Is the scrutiny based on clear standards?"
          when: clear-standards
          cite: {document: arrangements, section: section 6}
        - id: evidence-and-impartial
          ask: "Is the scrutiny impartial and based on evidence, without relying on one person?"
          when: evidence-and-impartial
          cite: {document: arrangements, section: section 6}
        - id: effectiveness-for-all
          ask: "Does the scrutiny consider the impact on children and families as well as professionals?"
          when: effectiveness-for-all
          cite: {document: arrangements, section: section 6}
        - id: challenges-and-recognises
          ask: "Does the scrutiny provide challenge and also recognise good practice?"
          when: challenges-and-recognises
          cite: {document: arrangements, section: section 6}
        - id: proportionate
          ask: "Is the scrutiny cost effective and proportionate?"
          when: proportionate
          cite: {document: arrangements, section: section 6}
        - id: includes-the-public
          ask: "Does the scrutiny involve service users and the public?"
          when: includes-the-public
          cite: {document: arrangements, section: section 6}
        - id: open-to-moderation
          ask: "Is the scrutiny open to moderation, and overseen by the Strategic Effectiveness sub-group?"
          when: open-to-moderation
          cite: {document: arrangements, section: section 6}

    multi-agency-review:
      name: Whether a single-agency review should become a multi-agency review
      note: >-
        the columns of the published diagram run together. It joins the three tests with "or", so any one of them is
        assumed to be enough
      cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
      tests:
        - id: scoping
          ask: "Does the issue involve more than one agency, is it high risk, or is there learning for other partners?"
          when: {any: [involves-several-agencies, high-risk, learning-for-other-partners]}
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  procedures:
    review-of-practice:
      name: Quality assurance, from a single agency's review to its impact
      cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
      stages:
        - id: single-agency
          name: The agency carries out its own quality assurance
          also: [the-agency-assures-its-own-quality]
          do: "check your own practice, and say whether other agencies should look at it"
          holder: agencies
          leads-to: [multi-agency]
          note: >-
            the agency uses the checklist for multi-agency reviews to decide whether other agencies should be involved
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        - id: multi-agency
          name: The Practice Review sub-group considers the issue
          also: [the-practice-review-sub-group-considers-it]
          do: "consider the issue, and choose the type of review"
          holder: practice-review
          leads-to: [triangulation]
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        - id: triangulation
          name: The evidence is collated and the learning is identified
          also: [evidence-is-put-together-and-what-is-to-be-learnt-is-found]
          do: "collate the evidence, and identify the learning"
          holder: practice-review
          leads-to: [impact, non-compliance]
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        - id: non-compliance
          name: An agency has not complied
          do: raise the non-compliance with the agency
          holder: strategic-effectiveness
          leads-to: [impact, concern]
          optional: true
          gap: answer-to-non-compliance
          cite:
            - {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
            - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
        - id: concern
          name: The concern has been escalated to the Partnership
          also: [the-concern-is-before-the-partnership]
          do: address the concern
          holder: partnership
          leads-to: [impact]
          optional: true
          cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
        - id: impact
          name: The impact is reviewed across the partnership
          also: [what-changed-is-looked-at-throughout-the-partnership]
          do: review the impact
          holder: partnership
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
      acts:
        activity-undertaken:
          name: The agency completes its own quality assurance
          also: [the-agencys-own-activity-is-done]
          enters: single-agency
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        information-received:
          name: The Practice Review sub-group receives the information
          also: [the-practice-review-sub-group-receives-it]
          expects: [activity-undertaken]
          enters: multi-agency
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        accepted:
          name: The sub-group accepts the issue and considers the type of review
          also: [the-sub-group-accepts-it-and-considers-the-type-of-review]
          by: practice-review
          after: [information-received]
          stage: multi-agency
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        passed-back:
          name: The sub-group passes the issue back to the agency
          also: [the-sub-group-passes-it-back-to-the-agency]
          by: practice-review
          after: [information-received]
          stage: multi-agency
          closes: passed-back
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        rapid-review-panel-called:
          name: A rapid review panel is called
          by: practice-review
          after: [information-received]
          stage: multi-agency
          note: if required. The review that the panel starts is tracked separately
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        learning-identified:
          name: The sub-group collates the evidence and identifies the learning
          also: [the-sub-group-puts-the-evidence-together-and-finds-what-is-to-be-learnt]
          by: practice-review
          enters: triangulation
          expects: [accepted]
          note: >-
            the subgroup uses data, quality assurance, national reviews and research, and checks whether the findings
            apply in Salford
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        actions-fed-on:
          name: "Actions are passed to the workforce group, communications and others"
          also: [actions-go-to-the-workforce-group-to-communications-and-to-others]
          repeats: true
          expects: [learning-identified]
          stage: [triangulation, impact]
          cite:
            - {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
            - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
        non-compliance-escalated:
          name: Non-compliance is escalated to the Strategic Effectiveness sub-group
          also: [non-compliance-goes-up-to-the-strategic-effectiveness-sub-group]
          repeats: true
          enters: non-compliance
          stage: [triangulation, impact]
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        concern-escalated:
          name: The Strategic Effectiveness sub-group takes a concern to the Partnership
          by: strategic-effectiveness
          repeats: true
          enters: concern
          stage: non-compliance
          cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
        outcomes-reviewed:
          name: Outcomes and areas for improvement are reviewed
          also: [outcomes-and-what-is-to-be-improved-are-reviewed]
          repeats: true
          enters: impact
          expects: [learning-identified]
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        difference-determined:
          name: The impact is established
          also: [what-difference-was-made-is-settled]
          after: [outcomes-reviewed]
          expects: [actions-fed-on]
          closes: evaluated
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
    # The document describes the work below, but gives no forms. The fields, order and urgency are ours.
    training:
      name: A training course
      also: [course, training-course]
      about: partnership
      x-outline: true
      x-from-document: [training-held, training-followed-up]
      cite: &training {document: arrangements, section: section 7, paragraph: Joint Strategic Workforce Development sub-group}
      stages:
        - id: work
          name: Delivery and evaluation
          holder: workforce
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
          to-do: Ask learners what they learned and how they will use it.
          stage: [work]
          expects: [training-held]
          table: Course evaluations
          report-section: training
          counts-children: false
          fields:
            responses: {name: Forms returned, type: count, in-year: sum}
            satisfied: {name: Learners who were satisfied, type: count, in-year: sum}
            learning: {name: What they learned, type: text}
          cite: *training
        training-followed-up:
          name: Learners are followed up
          to-do: Ask learners how the course has changed their practice.
          stage: [work]
          expects: [training-evaluated]
          closes: completed
          table: Follow-up
          fields:
            surveyed: {name: Surveyed, type: count, in-year: course-surveyed}
            responded: {name: Responded, type: count, in-year: course-responded}
            changed-practice: {name: Changed their practice, type: count, in-year: course-changed}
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
      x-outline: until-model
      x-from-document: []
      cite: &audit {document: arrangements, section: section 5.1}
      stages:
        - id: work
          name: The audit and its findings
          holder: practice-review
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
    training-needs:
      name: A training needs analysis
      also: [training-needs-analysis]
      about: partnership
      x-outline: true
      x-from-document: [need-identified]
      cite: &training-needs {document: arrangements, section: section 10.1}
      stages:
        - id: work
          name: Analysis and planning
          holder: business-support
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
      name: A Listening Loop
      also: [listening-loop]
      about: partnership
      x-outline: true
      x-from-document: [views-heard, views-acted-on, response-shared]
      cite: &feedback [{document: arrangements, section: section 2.2}, {document: arrangements, section: section 9}]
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
          table: We did
          fields:
            changed: {name: What changed, type: text, in-year: feedback-changed}
          cite: *feedback
        response-shared:
          name: They are told what was done
          to-do: Tell those who gave feedback what was done about it.
          stage: [work]
          expects: [views-acted-on]
          closes: completed
          cite: *feedback
        withdrawn:
          name: The work is stopped
          stage: [work]
          requires: [reason]
          closes: withdrawn
          cite: *feedback
    scrutiny:
      name: Independent scrutiny
      also: [independent-scrutiny]
      about: partnership
      x-outline: true
      x-from-document: []
      cite: &scrutiny {document: arrangements, section: section 6}
      stages:
        - id: work
          name: Findings and response
          holder: strategic-effectiveness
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
      cite: &peer-review {document: arrangements, section: section 6}
      stages:
        - id: work
          name: Findings and response
          holder: strategic-effectiveness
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
    board-agreement:
      name: An agreement between boards
      also: [memorandum-of-understanding, inter-board-protocol]
      about: partnership
      x-outline: true
      x-from-document: []
      cite: &board-agreement {document: arrangements, section: section 3.1}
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
    freedom-of-information:
      name: A freedom of information request
      also: [foi]
      x-outline: true
      x-from-document: [exemptions-considered, request-answered]
      cite: &freedom-of-information {document: arrangements, section: section 10.3}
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
      cite: {document: arrangements, section: section 5.1, paragraph: Monitor performance}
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
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    trainer-joined:
      name: A trainer joins the pool
      table: Trainers who joined the pool
      register: pool-of-trainers
      ended-by: trainer-left
      report-section: training
      counts-children: false
      fields:
        trainer: {name: Trainer, type: text, required: true}
        agency: {name: Agency, type: text}
        topics: {name: Topics, type: text, topic: true}
      cite: {document: arrangements, section: section 5.1 (the second)}
    trainer-time-given:
      name: A trainer from the pool delivers training
      table: Sessions by the pool of trainers
      report-section: training
      counts-children: false
      fields:
        trainer: {name: Trainer, type: text, required: true}
        course: {name: Course, type: text, topic: true}
        hours: {name: Hours given, type: number, least: 0, in-year: sum}
      cite: {document: arrangements, section: section 5.1 (the second)}
    trainer-left:
      name: A trainer leaves the pool
      table: Trainers who left the pool
      report-section: training
      counts-children: false
      fields:
        trainer: {name: Trainer, type: text, required: true}
      cite: {document: arrangements, section: section 5.1 (the second)}
  agencies:
    local-authority:
      takes-part: [executive, partnership, strategic-effectiveness]
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
        - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    health:
      takes-part: [executive, partnership, strategic-effectiveness]
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
        - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    police:
      takes-part: [executive, partnership, strategic-effectiveness]
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
        - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    probation: {takes-part: [partnership], cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}}
    voluntary-organisation:
      takes-part: [partnership, groups]
      note: "the sector sets its own priorities every year"
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
        - {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    school:
      takes-part: [partnership, education]
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
        - {document: arrangements, section: section 7, paragraph: Education sub-group}

  boards:
    safeguarding-children-partnership:
      name: the Safeguarding Children Partnership
      gap: boards-of-salford
      note: its priorities are aligned with those of the adults' board
      cite: {document: arrangements, section: section 3.1}
    safeguarding-adults-board:
      name: the Safeguarding Adult Board
      gap: boards-of-salford
      cite: {document: arrangements, section: section 3.1}

  scrutiny:
    - id: quality-assurance
      level: operational
      of: individual agencies' practice
      by: [agencies]
      gap: scrutiny-table
      cite: {document: arrangements, section: section 6}
    - id: peer-reviews
      level: operational
      of: practice
      by: [peers]
      gap: scrutiny-table
      cite: {document: arrangements, section: section 6}
    - id: diagnostics
      level: operational
      of: practice
      by: [critical-friend]
      gap: scrutiny-table
      cite: {document: arrangements, section: section 6}
    - id: internal-audit
      level: operational
      of: practice
      by: [internal-audit]
      gap: scrutiny-table
      cite: {document: arrangements, section: section 6}
    - id: reciprocity
      level: operational
      of: practice
      by: [peers]
      note: "with other partnerships in Salford and other areas"
      gap: scrutiny-table
      cite: {document: arrangements, section: section 6}
    - id: external-inspection
      level: operational
      of: "practice, including through joint targeted inspections"
      by: [inspectorates]
      gap: scrutiny-table
      cite: {document: arrangements, section: section 6}
    - id: rapid-review-decisions
      level: operational
      of: "decisions on rapid reviews and on notifying the Panel"
      by: [independent-scrutineer]
      gap: scrutiny-table
      cite: {document: arrangements, section: section 6}
    - id: independent-adviser
      level: partnership
      of: "escalation, and how effective the partnership is"
      by: [independent-adviser]
      cite: {document: arrangements, section: section 6}
    - id: independent-reviewers
      level: partnership
      of: case reviews
      by: [independent-reviewer]
      cite: {document: arrangements, section: section 6}
    - id: assurance-workshop
      level: partnership
      of: "the plans, the annual report, impact and outcomes"
      by: [partnership]
      cite: {document: arrangements, section: section 6}
    - id: partnership-group
      level: partnership
      of: "the plans, the annual report, impact and outcomes"
      by: [partnership]
      cite: {document: arrangements, section: section 6}
    - {id: lay-members, level: partnership, of: the partnership, by: [lay-member], cite: {document: arrangements, section: section 6}}
    - id: children-and-citizens
      level: partnership
      of: the partnership
      by: [children-and-citizens]
      cite: {document: arrangements, section: section 6}
    - {id: standards-board, level: regional, of: the partnership, by: [standards-board], cite: {document: arrangements, section: section 6}}
    - id: chairs-and-managers
      level: regional
      of: the partnership
      by: [chairs-and-business-managers]
      cite: {document: arrangements, section: section 6}

  # The commitments, by column, and the measures of success.
  expectations:
    prevents-abuse: {name: Works to prevent abuse, set: commitments, cite: {document: arrangements, section: section 9}}
    protects-from-abuse: {name: Works to protect children from abuse, set: commitments, cite: {document: arrangements, section: section 9}}
    communicates-and-engages: {name: Communicates and engages, set: commitments, cite: {document: arrangements, section: section 9}}
    hears-the-voice-of-the-child: {name: Hears the voice of the child, set: commitments, cite: {document: arrangements, section: section 9}}
    safeguards-effectively: {name: Makes safeguarding effective, set: commitments, cite: {document: arrangements, section: section 9}}
    children-feel-safer:
      name: "Children, families and communities say that they feel safer and can contribute"
      set: measures-of-success
      cite: {document: arrangements, section: section 10.3}
    professionals-feel-supported:
      name: >-
        Professionals say that they feel supported, know where to find information, and have opportunities to learn
        and meet
      set: measures-of-success
      cite: {document: arrangements, section: section 10.3}
    review-policies-revised:
      name: "Policies and tools for reviews are revised and in use, and users report better outcomes"
      set: measures-of-success
      note: the document prints this on the same line as the previous item
      cite: {document: arrangements, section: section 10.3}
    less-duplication:
      name: Agencies report less duplication between partnerships and boards
      set: measures-of-success
      cite: {document: arrangements, section: section 10.3}
    work-plans-achieve:
      name: Work plans are in place, and their actions achieve the intended results
      set: measures-of-success
      cite: {document: arrangements, section: section 10.3}
    executive-is-assured:
      name: The Executive says that it is assured
      set: measures-of-success
      cite: {document: arrangements, section: section 10.3}
    budget-well-managed:
      name: The budget is shown to have been managed well
      set: measures-of-success
      cite: {document: arrangements, section: section 10.3}

  # What has no day, and decides nothing.
  responsibilities:
    reviewer-is-independent:
      name: Be independent of the agencies involved in the case
      of: [independent-reviewer]
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    # The ten duties of the business support unit.
    unit-policies:
      name: "Keep policies and procedures up to date, working with Greater Manchester"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-communications:
      name: "Maintain communications and the website, and share learning with every agency"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-plans:
      name: "Maintain the forward plan and the business plan, and support the subgroups' work plans"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-meetings:
      name: "Prepare, run and minute the meetings of every group"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-reviews:
      name: "Support reviews of practice, and coordinate and manage their action plans"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-audits:
      name: Coordinate and run multi-agency audits
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-reports:
      name: "Compile performance reports, and draft the annual report"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-training-needs:
      name: Lead the analysis of learning needs for people who work with children
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-training:
      name: "Manage learning, the training pool, the programme and the events"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-links:
      name: Maintain links and joint work with other partnerships and boards
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    head-of-business-leads-the-unit:
      name: Lead the unit
      of: [head-of-business]
      set: roles
      cite: {document: arrangements, section: section 10.1}
    # The partners, and the Executive.
    partners-equal-and-joint:
      name: Share equal and joint responsibility for the arrangements
      of: [partners]
      set: roles
      cite:
        - {document: arrangements, section: section 3.2}
        - {document: arrangements, section: Foreword}
    partners-resources:
      name: "Share equal and joint responsibility for giving the arrangements sufficient and effective resources"
      of: [partners]
      set: roles
      cite: {document: arrangements, section: section 10}
    partners-stay-accountable:
      name: Remain accountable for anything that they delegate
      of: [partners]
      set: roles
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    partners-come-when-invited:
      name: Make key staff available when the Youth Council or a similar group invites them
      of: [partners]
      set: roles
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    partners-resolve-disputes:
      name: "Work together to resolve challenges and disputes locally"
      of: [partners]
      set: roles
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    executive-leads-learning:
      name: "Lead a culture of learning"
      of: [executive]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    executive-other-leaders:
      name: Make sure that other local leaders promote the arrangements
      of: [executive]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    executive-keeps-to-the-policy:
      name: "Follow the policy on disagreements, as every relevant agency must"
      of: [executive, relevant-agencies]
      set: roles
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    lead-member-answers:
      name: "Be politically accountable for the needs of all children, including the most disadvantaged"
      of: [lead-member]
      set: roles
      cite: {document: arrangements, section: section 6}
    lead-member-challenges:
      name: "Provide independent challenge, and work closely with other partners"
      of: [lead-member]
      set: roles
      cite:
        - {document: arrangements, section: section 6}
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    lead-member-links:
      name: "Bring a wider view, and link to the council's own scrutiny"
      of: [lead-member]
      set: roles
      cite: {document: arrangements, section: section 6}
    # The groups.
    members-report-work-plans:
      name: Report on a work plan for their own area
      of: [partnership]
      set: functions
      note: its members
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    partnership-themes:
      name: Look at one theme at a time through the year
      of: [partnership]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    effectiveness-guides-the-unit:
      name: Guide the work of the business unit
      of: [strategic-effectiveness]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    effectiveness-challenges:
      name: "Challenge performance, and identify areas for improvement"
      of: [strategic-effectiveness]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    effectiveness-scrutinises-in-detail:
      name: Scrutinise performance across the system in detail
      of: [strategic-effectiveness]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    effectiveness-brings-evidence-together:
      name: "Bring together the evidence for the framework from data, audits, reviews and people's views"
      of: [strategic-effectiveness]
      set: functions
      cite:
        - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
        - {document: arrangements, section: section 5.1, paragraph: Monitor performance}
    sub-groups-monitor:
      name: "Monitor performance and impact in its own area of work"
      of: [strategic-effectiveness, practice-review, education, workforce, voice-of-the-child, themed-sub-groups]
      set: functions
      cite:
        - {document: arrangements, section: section 5.1, paragraph: Monitor performance}
        - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    sub-groups-work-plans:
      name: Have an annual work plan that follows the priorities and shows its impact on children
      of: [strategic-effectiveness, practice-review, education, workforce, voice-of-the-child, themed-sub-groups]
      set: functions
      cite: {document: arrangements, section: section 7}
    sub-groups-share-information:
      name: "Promote good practice in information sharing in its own area of work"
      of: [strategic-effectiveness, practice-review, education, workforce, voice-of-the-child, themed-sub-groups]
      set: functions
      cite: {document: arrangements, section: section 10.3}
    themed-sub-groups-focus:
      name: "Provide a multi-agency focus on one priority, under a strategic lead"
      of: [themed-sub-groups]
      set: functions
      note: jointly with other boards where appropriate
      cite: {document: arrangements, section: section 7, paragraph: Themed sub-groups}
    education-inducts:
      name: >-
        Make sure that new head teachers have an induction to safeguarding in Salford, and know where to find
        information
      of: [education]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Education sub-group}
    education-discusses:
      name: "Provide a forum to discuss performance, law and policy"
      of: [education]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Education sub-group}
    education-informs:
      name: Make sure that every setting has the latest information and opportunities to learn
      of: [education]
      set: functions
      note: using the Stakeholder Directory
      cite: {document: arrangements, section: section 7, paragraph: Education sub-group}
    practice-review-coordinates:
      name: "Lead the coordination of every review of practice, including case reviews and audits"
      of: [practice-review]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    practice-review-considers:
      name: "Consider every referral for a review, including examples of good practice"
      of: [practice-review]
      set: functions
      cite:
        - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
        - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    practice-review-immediate-action:
      name: "Make sure that any immediate action to keep a child safe is taken, and that immediate learning is shared"
      of: [practice-review]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    practice-review-themes:
      name: "Identify themes in reviews, monitor the completion of actions, and report to the partnership"
      of: [practice-review]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    practice-review-feeds-training:
      name: Pass learning to the workforce group when needed
      of: [practice-review]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    practice-review-information:
      name: "Use audits and reviews to examine how information was shared"
      of: [practice-review]
      set: functions
      cite: {document: arrangements, section: section 10.3}
    effectiveness-shares-intelligence:
      name: "Make sure that intelligence is shared, so that performance is understood"
      of: [strategic-effectiveness]
      set: functions
      cite: {document: arrangements, section: section 10.3}
    workforce-monitors:
      name: Monitor attendance at training, and its impact
      of: [workforce]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Joint Strategic Workforce Development sub-group}
    workforce-joins:
      name: "Involve other partnerships, including community safety, in joint learning"
      of: [workforce]
      set: functions
      note: where feasible
      cite: {document: arrangements, section: section 7, paragraph: Joint Strategic Workforce Development sub-group}
    workforce-information-skills:
      name: Train people to share information better
      of: [workforce]
      set: functions
      cite: {document: arrangements, section: section 10.3}
    voice-listens:
      name: Help to put children's experience at the centre
      of: [voice-of-the-child]
      set: functions
      cite:
        - {document: arrangements, section: section 2.2}
        - {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    listening-hub-squad-engages:
      name: "Make sure that every partner regularly listens to the main stakeholders"
      of: [listening-hub-squad]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    # The voluntary sector.
    vcse-representation:
      name: "Be a member of the partnership, and provide challenge"
      of: [voluntary-organisation]
      set: voluntary-sector
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    vcse-priorities:
      name: "Set the sector's own safeguarding priorities each year, for its forum and its work in the groups"
      of: [voluntary-organisation]
      set: voluntary-sector
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    vcse-good-practice:
      name: "Promote good practice, the partnership's policies and training, and the Salford Safeguarding Standards"
      of: [voluntary-organisation]
      set: voluntary-sector
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    vcse-support:
      name: "Challenge and support the voluntary sector, with speakers at its forum"
      of: [partnership]
      set: voluntary-sector
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    # Everybody.
    agencies-own-whistleblowing:
      name: Follow its own whistleblowing policy
      of: [partners, relevant-agencies]
      set: roles
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    agencies-share-forward-plans:
      name: >-
        Share quality assurance plans to identify overlaps and possible joint work, and carry out its own quality
        assurance
      of: [partners, relevant-agencies]
      set: roles
      cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
    agencies-consider-messages:
      name: "Consider the findings of quality assurance, and take part in multi-agency audits"
      of: [partners, relevant-agencies]
      set: roles
      cite: {document: arrangements, section: section 5.1, paragraph: Quality Assurance}
  reports:
    annual-report:
      name: Annual report (the safeguarding partners' yearly report)
      by: business-support
      contents: [work-undertaken, impact-on-outcomes]
      recipients: [executive, public]
      clocks: [annual-report]
      note: "drafted by the business support unit, overseen by the Strategic Effectiveness sub-group, approved by the Executive"
      cite:
        - {document: arrangements, section: section 1}
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: section 10.1}
    exception-report:
      name: Report of the Strategic Effectiveness sub-group by exception
      by: strategic-effectiveness
      contents: [exceptions, non-compliance]
      recipients: [partnership]
      gap: reports-by-exception
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    practice-review-report:
      name: Progress on the actions from reviews
      by: practice-review
      contents: [action-plans]
      recipients: [partnership]
      gap: reports-by-exception
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    member-report:
      name: Report from a member of the partnership group on their own work plan
      by: relevant-agencies
      contents: [work-plan]
      recipients: [partnership]
      gap: reports-by-exception
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}

  sources-of-assurance:
    data-set:
      name: A high-level multi-agency data set
      cite: {document: arrangements, section: section 5.1, paragraph: Monitor performance}
    multi-agency-audits:
      name: A programme of multi-agency audits
      cite: {document: arrangements, section: section 5.1, paragraph: Monitor performance}
    listening: {name: Listening to a wide range of people, cite: {document: arrangements, section: section 5.1, paragraph: Monitor performance}}
    reviews-of-practice:
      name: "Reviews of practice, including good practice"
      cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
    existing-evidence:
      name: Evidence from agencies' own assurance methods
      cite: {document: arrangements, section: section 5.1, paragraph: Quality Assurance}
    assurance-reports: {name: Assurance reports from partners and agencies, cite: {document: arrangements, section: section 5.2}}
    external-reports: {name: External audits and inspection reports, cite: {document: arrangements, section: section 5.2}}
    deep-dives: {name: Quality audits and deep dives by single agencies on request, cite: {document: arrangements, section: section 5.2}}

  submissions:
    assurance-report:
      name: "Assurance report on strengths, weaknesses and the action being taken"
      by: [local-authority, health, police, relevant-agencies]
      gap: when-assurance-is-asked-for
      note: sent to the Strategic Effectiveness sub-group on request
      cite: {document: arrangements, section: section 5.2}
    deep-dive:
      name: Quality audit or deep dive
      by: [partners, relevant-agencies]
      note: sent to the Strategic Effectiveness sub-group on request, if performance is a significant risk
      cite: {document: arrangements, section: section 5.2}
    forward-plan:
      name: The agency's quality assurance plan
      by: [partners, relevant-agencies]
      note: sent to the Strategic Effectiveness sub-group, to identify overlaps
      cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}

  audits:
    multi-agency:
      name: The planned series of audits by several agencies
      gap: topics-of-the-audits
      cite:
        - {document: arrangements, section: section 5.1, paragraph: Monitor performance}
        - {document: arrangements, section: section 10.1}
    section-11:
      name: Audits of agencies under section 11
      by: strategic-effectiveness
      gap: section-11-cycle
      note: the Stakeholder Directory shows who must take part
      cite:
        - {document: arrangements, section: section 3.2}
        - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}

  information:
    controller:
      name: Data controller
      who: [local-authority]
      note: the local authority acts on behalf of the partnership and hosts the business support unit
      cite: {document: arrangements, section: section 10.3}
    answers-requests:
      name: Responsibility for answering information requests
      who: [local-authority, health, police]
      each: true
      note: "each partner answers separately and considers exemptions for itself"
      cite: {document: arrangements, section: section 10.3}
    leads: {name: Lead for information sharing, who: [strategic-effectiveness], cite: {document: arrangements, section: section 10.3}}
    in-reviews:
      name: Responsibility for examining information sharing in audits and reviews
      who: [practice-review]
      cite: {document: arrangements, section: section 10.3}
    training: {name: Responsibility for training in information sharing, who: [workforce], cite: {document: arrangements, section: section 10.3}}
    sharing-agreement:
      name: The information sharing agreement
      who: [business-support]
      note: the agreement gives the details, but it is not included in libsafeguard
      cite: {document: arrangements, section: section 10.3}

  sunset:
    - id: strategy
      what: the three-year strategy and priorities from 2023
      by: 2026-03-31
      verified: false
      because: "the document gives only the years, 2023 to 2026"
      cite: {document: arrangements, section: section 8}

whistleblowing:
  says: >-
    Each organisation follows its own whistleblowing policy, and Greater Manchester also has guidance. The
    partnership's process for disagreements does not override these.
  cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}

funding:
  pool:
    says: >-
      The partners share the budget in proportion. It must cover all parts of the arrangements and be open for local
      families to see.
    clock: contribution
    cite: {document: arrangements, section: section 10.2}
  in-kind:
    says: Partners also provide staff time and venues free of charge.
    cite: {document: arrangements, section: section 10.2}
  headings:
    contributions: {name: Contributions, kind: income, note: the document does not give any headings, cite: {document: arrangements, section: section 10.2}}
    arrangements: {name: The arrangements, kind: expenditure, note: the document does not give any headings, cite: {document: arrangements, section: section 10.2}}
  contributors:
    local-authority: {name: the local authority, heading: contributions, cite: {document: arrangements, section: section 10.2}}
    health: {name: the integrated care board, heading: contributions, cite: {document: arrangements, section: section 10.2}}
    police: {name: Greater Manchester Police, heading: contributions, cite: {document: arrangements, section: section 10.2}}
  year-end:
    says: The document does not say what happens to an underspend or overspend at the end of the year.
    gap: overspend
    cite: {document: arrangements, section: section 10.2}

gaps:
  - id: overspend
    where: funding/year-end
    says: the document does not say what happens to an overspend at the end of the year, or who covers it
    could-be: [carried-forward, made-up-by-contributors, borne-by-one]
    means:
      carried-forward: {overspend: carried-forward}
      made-up-by-contributors: {overspend: made-up-by-contributors}
      borne-by-one: {overspend: borne-by-one}
    cite: {document: arrangements, section: section 10.2}
  - id: priorities-not-held
    where: priorities
    says: >-
      the priorities for 2023 to 2026 and their leads are in an image and a strategy, which are not included in
      libsafeguard
    could-be: [strategy-2023-2026]
    cite: {document: arrangements, section: section 8}
  - id: rapid-review-start
    where: timescales/rapid-review
    says: the document does not say when the 15 working days for the rapid review start
    could-be: [panel-guidance, from-awareness]
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  - id: local-procedure-not-held
    where: escalation/ladders/between-partners/local-procedure
    says: the stages and timescales of the local procedure are in a document that is not included in libsafeguard
    could-be: [local-procedures]
    means:
      local-procedures: needs-rules
    cite:
      - {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
      - {document: challenge-procedures}
  - id: who-commissions-the-adviser
    where: escalation/ladders/between-partners/independent-adviser
    says: >-
      the partnership may commission an adviser. The document does not say whether the partnership group or the
      Executive does this, or whether an adviser can be used after the dispute reaches the Executive
    could-be: [partnership, executive]
    cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
  - id: one-person-for-two-partners
    where: governance/one-person-two-seats
    says: >-
      the Chief Executive became the place-based lead for health and care in July 2022, so the section could mean that
      one person represents two partners, although the foreword names three people. The document does not say how to
      count a person who represents two partners
    could-be: [one-person-for-two, three-people]
    means:
      one-person-for-two: [{where: governance/one-person-two-seats, then: needs-rules}]
      three-people: [{where: governance/one-person-two-seats, then: needs-rules}]
    cite:
      - {document: arrangements, section: section 3.2}
      - {document: arrangements, section: Foreword}
  - id: relevant-agencies-in-a-directory
    where: actors
    says: the relevant agencies are listed in a directory that is not included in libsafeguard
    could-be: [stakeholder-directory]
    means:
      stakeholder-directory: needs-rules
    cite: {document: arrangements, section: section 3.2}
  - id: notification-arrangements-not-held
    where: reviews/procedure
    says: >-
      rapid reviews follow separate arrangements for notifying serious incidents, which are not included in
      libsafeguard. The document does not say how the partners decide to notify
    could-be: [notification-arrangements]
    means:
      notification-arrangements: needs-rules
    cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
  - id: levels-of-need-not-held
    where: thresholds
    says: the local criteria for action are in linked guidance that is not included in libsafeguard
    could-be: [support-and-safeguarding-guidance]
    means:
      support-and-safeguarding-guidance: needs-rules
    cite: {document: arrangements, section: section 5.2}
  - id: quorum
    where: governance/bodies
    says: >-
      the document does not say how many members, or which, must attend for a group to be quorate. The subgroups'
      terms of reference are not included in libsafeguard
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: arrangements, section: section 7}
  - id: chair-of-the-executive
    where: governance/bodies/executive
    says: the document does not say who chairs the Executive
    could-be: [a-statutory-partner, in-turn]
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  - id: chairs-of-the-sub-groups
    where: governance/bodies
    says: each subgroup has a strategic lead, but the document names a chair only for the Education sub-group
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: arrangements, section: section 7}
  - id: membership-of-the-sub-groups
    where: governance/bodies
    says: the document does not list the members of any subgroup except the Strategic Effectiveness sub-group
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: arrangements, section: section 7}
  - id: meetings-of-the-sub-groups
    where: governance/bodies
    says: the document does not say how often the subgroups meet, except for the Strategic Effectiveness sub-group
    could-be: [quarterly, terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite:
      - {document: arrangements, section: section 7}
      - {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
  - id: nominated-advisers
    where: governance/seats/nominated-advisers
    says: >-
      section 3.2 includes the partners' nominated advisers in the Executive, but section 7 lists only the executive
      leads. The document does not say who the advisers are
    could-be: [they-attend, leads-only]
    means:
      leads-only: falls-away
    cite:
      - {document: arrangements, section: section 3.2}
      - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  - id: chairs-who-sit-twice
    where: governance/seats/sub-group-chairs
    says: some subgroup chairs are also officers of a partner, and the document does not say how to count them
    could-be: [once, twice]
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
  - id: boards-of-salford
    where: governance/boards
    says: >-
      the boards' lead and scrutiny roles are set out in an image and an inter-board protocol, which are not included
      in libsafeguard
    could-be: [inter-board-protocol]
    means:
      inter-board-protocol: needs-rules
    cite: {document: arrangements, section: section 3.1}
  - id: scrutiny-table
    where: governance/scrutiny
    says: >-
      the columns of the published table run together, so the subjects of scrutiny are listed for all levels at once.
      It is not clear which activities apply to individual cases and which to the partnership
    could-be: [operational, partnership]
    cite: {document: arrangements, section: section 6}
  - id: reports-by-exception
    where: governance/reports
    says: >-
      the document does not say how often the subgroups and members report to the partnership, except that the
      Strategic Effectiveness sub-group reports by exception
    could-be: [every-meeting, by-exception]
    cite:
      - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
      - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      - {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
  - id: when-assurance-is-asked-for
    where: governance/submissions/assurance-report
    says: assurance reports are requested when necessary, but the document does not give a due date
    could-be: [on-request]
    cite: {document: arrangements, section: section 5.2}
  - id: topics-of-the-audits
    where: governance/audits/multi-agency
    says: the document does not say which audits are planned, or how many
    could-be: [forward-plan]
    means:
      forward-plan: needs-rules
    cite: {document: arrangements, section: section 5.1, paragraph: Monitor performance}
  - id: section-11-cycle
    where: governance/expectations
    says: the document does not say how often the section 11 audit takes place
    could-be: [every-year, every-two-years]
    cite:
      - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
      - {document: arrangements, section: section 3.2}
  - id: annual-report-day
    where: timescales/annual-report
    says: the document does not give a due date for publishing the annual report
    could-be: [national-day]
    cite:
      - {document: arrangements, section: section 1}
      - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  - id: classes-of-seats-in-the-groups
    where: governance/seats
    says: >-
      the document does not say what role members of the Strategic Effectiveness and Education sub-groups have, or
      whether they take part in decisions
    could-be: [core, adviser]
    means:
      core: {class: core}
      adviser: {class: adviser}
    cite: {document: arrangements, section: section 7}
  - id: answer-to-non-compliance
    where: governance/procedures/review-of-practice/non-compliance
    says: >-
      non-compliance is escalated to the Strategic Effectiveness sub-group, which takes concerns to the Partnership.
      The document does not say what else it does, or by when
    could-be: [taken-to-the-partnership, settled-by-the-sub-group]
    cite:
      - {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
      - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}

# SPDX-License-Identifier: LGPL-2.1-or-later
# Salford's arrangements of 2022/23, in the project's own words. Its levels of need stand in a document
# that the arrangements link to, so there are no thresholds here.
safeguard-pack: 1
id: salford-2022
area: salford
title: Salford Safeguarding Children Partnership, multi-agency safeguarding arrangements (2022/23)
in-force:
  from: 2022-07-01
  to: 2024-12-31
  verified: false
  because: >-
    the document gives no day; it speaks of July 2022, when the integrated care board came, and ends with
    the year in which arrangements had to be published again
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
          - what: "that safeguarding cannot be done alone, and is a strength of Salford"
            because: nothing follows from it; section 3.1 has what does
          - {what: that the community is asked for its support, because: nobody is bound by it}
          - what: the names of those who sign
            because: no pack names a person; their offices are actors
      - section: section 1
        title: Introduction
        left-out:
          - {what: what the partnership did in the years before, because: it is history}
      - section: section 2.1
        title: National Context
        left-out:
          - what: the law and the guidance that it lists
            because: the national layer holds what was read; the guidance of single professions was not
      - {section: section 2.2, title: Local Context}
      - {section: section 2.3, title: Our children and young people}
      - {section: section 2.4, title: Our Services}
      - section: section 3.1
        title: Working in partnership across the local area
        left-out:
          - what: what inspectors said in October 2018
            because: "it is history, and no rule asks for it"
      - section: section 3.2
        title: Salford Safeguarding Children Partnership - Overview
        left-out:
          - what: that section 4 tells how the arrangements work
            because: the document counts its sections otherwise; it is section 7 that does
          - what: "\"The Children Act 2014\" as the law of the section 11 audit"
            because: the Act is of 2004; it is a slip of the document
      - section: section 4
        title: "The Partnership Vision, Values and Principles"
        left-out:
          - what: that the six principles come from the adults' boards
            because: nothing follows from it
      - {section: section 5, title: How We Will Achieve These}
      - section: section 5.1
        title: We evaluate practice and its impact
        paragraphs:
          - Quality Assurance
          - Reviews of Practice
          - Monitor performance
          - paragraph: Safeguarding Effectiveness Framework
            left-out:
              - what: the questions of what good looks like and for whom a difference was made
                because: "the columns run together, and the framework itself is linked"
              - what: a forward plan with themed events
                because: nothing but the words stands there; the plan is overseen (effectiveness-oversees-forward-plan)
      - section: section 5.2
        title: We are assured that safeguarding is as effective as possible
        left-out:
          - {what: that there is more on the partnership's pages, because: nothing follows from it}
      - {section: section 5.1 (the second), title: We learn from every opportunity}
      - section: section 6
        title: Independent Scrutiny
        left-out:
          - what: what national guidance says of independent scrutiny
            because: the definition and the checklist have what follows from it
        paragraphs:
          - paragraph: Professional Challenge and Escalation
            left-out:
              - what: that every effort is made to work in a strengths-based way
                because: the definition strengths-based has it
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
          - what: what informed the priorities
            because: the priority next-three-years says it in short
      - {section: section 9, title: Our Commitment}
      - {section: section 10, title: Resources and Infrastructure}
      - {section: section 10.1, title: Partnership Business Support Unit}
      - {section: section 10.2, title: Funding}
      - {section: section 10.3, title: Shared intelligence and information sharing}
      - section: section 11
        title: References and Further Links
        left-out:
          - what: the list of publications
            because: none is a rule; those that rules rest on are sources
          - what: the addresses of pages
            because: "they are of 2022, several are broken in the source, and nobody has checked them"
  # The arrangements refer to this edition, also after the next one had appeared.
  working-together:
    title: Working Together to Safeguard Children 2018
    published: 2018-07-04
    by: HM Government
    note: read in agreeing public pages, not in its full wording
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
    because: the arrangements link to it; its text was not available to the project
status:
  reading: the project's own reading of the published text

contacts:
  partnership:
    name: Salford Safeguarding Children Partnership
    for: more about the arrangements
    address: [Floor 2 Unity House, Civic Centre, Swinton, M27 5DA]
    telephone: 0161 603 4322
    email: sscp@salford.gov.uk
    url: https://safeguardingchildren.salford.gov.uk
    note: as printed
    cite: {document: arrangements, section: section 11}

not-shown:
  children-and-young-people:
    name: Our children and young people
    says: a page of pictures; no number is in the text
    cite: {document: arrangements, section: section 2.3}
  services:
    name: Our services
    says: >-
      a picture; only that the council is a metropolitan authority with housing, early help, social work and
      youth offending is in the text
    cite: {document: arrangements, section: section 2.4}
  boards:
    name: The diagram of the strategic boards and partnerships
    says: a picture
    cite: {document: arrangements, section: section 3.1}
  inter-board-protocol:
    name: The inter-board protocol and the joint working protocol with the voluntary sector
    says: linked documents
    cite: {document: arrangements, section: section 3.1}
  stakeholder-directory:
    name: The Stakeholder Directory
    says: it names all organisations of the arrangements; it is not in the document
    cite: {document: arrangements, section: section 3.2}
  effectiveness-framework:
    name: The Safeguarding Effectiveness Framework
    says: a linked document; its diagram came out of the source with the columns run together
    cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  notification-arrangements:
    name: The Arrangements for Notification of Serious Incidents
    says: a linked document
    cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
  support-and-safeguarding-guidance:
    name: The Support and Safeguarding Guidance
    says: a linked document; the levels of need and what leads to them stand there
    cite: {document: arrangements, section: section 5.2}
  scrutiny-table:
    name: The table of what is scrutinised and how
    says: its columns came out of the source run together
    cite: {document: arrangements, section: section 6}
  challenge-procedures:
    name: The Professional Challenge and Escalation Procedures and Standards
    says: a linked document
    cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
  structure:
    name: The chart of the partnership
    says: a picture; the groups are described one by one
    cite: {document: arrangements, section: section 7}
  terms-of-reference:
    name: The terms of reference of the sub-groups
    says: named; not in the document
    cite: {document: arrangements, section: section 7}
  priorities-2023:
    name: The priorities for 2023 to 2026
    says: a picture, and a strategy that is only named
    cite: {document: arrangements, section: section 8}
  protecting-from-abuse:
    name: What is promised under working to protect children from abuse
    says: most of the column is missing from the source
    cite: {document: arrangements, section: section 9}
  information-sharing-agreement:
    name: The SSCP Information Sharing Agreement
    says: named; not in the document
    cite: {document: arrangements, section: section 10.3}
  information-sharing-procedures:
    name: The Greater Manchester Information Sharing Procedures
    says: linked; the framework for all sharing of information
    cite: {document: arrangements, section: section 10.3}
  escalation-policy:
    name: The Greater Manchester Resolving Professional Disagreements/Escalation Policy
    says: linked; its stages and limits are not in the document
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
      the three partners, with equal and joint responsibility, since May 2018; from July 2022 the Chief
      Executive is the place-based lead for health and care too
    cite:
      - {document: arrangements, section: section 3.2}
      - {document: arrangements, section: Foreword}
  stakeholder-directory:
    name: Stakeholder Directory
    says: all who belong to the arrangements or are told of them, and who has to do a section 11 audit
    cite: {document: arrangements, section: section 3.2}
  strengths-based:
    name: Strengths-based approach
    says: learning from what worked and reflecting on poor practice
    cite: {document: arrangements, section: section 5}
  listening-hub:
    name: Listening Hub
    says: the main way in which views are heard and answered
    cite:
      - {document: arrangements, section: section 2.2}
      - {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
  listening-loop:
    name: Listening Loop
    says: "how organisations show that they listened and acted: what was said, and what was done"
    cite:
      - {document: arrangements, section: section 2.2}
      - {document: arrangements, section: section 9}
  practice-review:
    name: Review of practice
    says: >-
      of a theme or of a case, of good practice too; the sub-group decides on the kind and on who does it, and
      not every one takes an outsider
    cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
  true-to-us:
    name: True to us
    says: the test whether what is found elsewhere holds in Salford
    cite:
      - {document: arrangements, section: section 9}
      - {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  deep-dive:
    name: Deep dive
    says: an audit that one agency is asked for on a theme in which performance is at risk
    cite: {document: arrangements, section: section 5.2}
  training-pool:
    name: Training Pool
    says: people of the partners who train others
    cite: {document: arrangements, section: section 5.1 (the second)}
  independent-scrutiny:
    name: Independent scrutiny
    says: >-
      assurance beside what is known already, objective, critical and friendly; part of it is commissioned, part
      is peers' in the area and the region
    cite: {document: arrangements, section: section 6}
  lead-member:
    name: Lead Member for Children's Services
    says: >-
      politically accountable for all children, in effect their advocate; on the Executive to challenge, not to
      decide
    cite:
      - {document: arrangements, section: section 6}
      - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  themed-sub-group:
    name: Themed sub-group
    says: >-
      one for each priority, with a strategic lead and a work plan of its own; joint with other boards where
      that fits
    cite: {document: arrangements, section: section 7, paragraph: Themed sub-groups}
  child-death-overview-panel:
    name: Child Death Overview Panel
    says: one panel for Salford, Bolton and Wigan
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  business-support-unit:
    name: Partnership Business Support Unit
    says: it runs the partnership, led by the Head of Business; the local authority hosts it
    cite:
      - {document: arrangements, section: section 10.1}
      - {document: arrangements, section: section 10.3}

priorities:
  next-three-years:
    name: The priorities of the strategy for 2023 to 2026
    says: >-
      agreed in July 2022, from reviews and from what children said; each has a sub-group and outcomes of its
      own
    period: 2023-2026
    gap: priorities-not-held
    cite: {document: arrangements, section: section 8}
  integration:
    name: Integration with other boards
    says: find where work on shared priorities can be done together
    set: longer-term
    cite: {document: arrangements, section: section 3.1}

commitments:
  vision:
    name: All partners work so that each child is safe and well and becomes what it can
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
    says: acting before harm
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  proportionality:
    name: Proportionality
    set: principles
    says: the least intrusive answer to the risk
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  protection:
    name: Protection
    set: principles
    says: those who need it most are supported and represented
    cite:
      - {document: arrangements, section: section 4}
      - {document: arrangements, section: Foreword}
  partnership:
    name: Partnership
    set: principles
    says: local answers with the communities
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
    name: Partners share and own one vision of better outcomes
    set: purposes
    cite: {document: arrangements, section: section 4}
  purpose-challenge:
    name: They challenge and hold one another to account
    set: purposes
    cite: {document: arrangements, section: section 4}
  purpose-early-identification:
    name: New issues and threats are found early
    set: purposes
    cite: {document: arrangements, section: section 4}
  purpose-learning:
    name: Learning changes practice
    set: purposes
    cite: {document: arrangements, section: section 4}
  purpose-information:
    name: Information is shared for decisions that are right and in time
    set: purposes
    cite: {document: arrangements, section: section 4}
  evidence-base:
    name: The priorities rest on law, research, experience and reviews, and on what matters to children
    set: national-context
    cite: {document: arrangements, section: section 2.1}
  own-accountability:
    name: Each partner keeps its own line of accountability
    set: how-it-works
    cite: {document: arrangements, section: section 5}
  model:
    name: A model that takes less time for administration and more for what is critical
    set: how-it-works
    cite: {document: arrangements, section: section 1}
  links:
    name: >-
      Groups, events and training are joint with other boards where they can be, and priorities are aligned with
      the adults' board
    set: how-it-works
    cite: {document: arrangements, section: section 3.1}
  no-double-assurance:
    name: What agencies have assured already is used, and not done again
    set: quality-assurance
    cite: {document: arrangements, section: section 5.1, paragraph: Quality Assurance}
  learning-offer:
    name: Courses, newsletters, briefings and events, by an analysis of what people need to learn
    set: learning
    cite: {document: arrangements, section: section 5.1 (the second)}
  learning-and-change:
    name: What is learnt changes policy and practice, and somebody makes sure that it had an effect
    set: learning
    cite: {document: arrangements, section: section 5.1 (the second)}
  sufficient-resources:
    name: The partners have an equal and joint responsibility for sufficient resources
    set: resources
    cite: {document: arrangements, section: section 10}
  signs-of-abuse-known:
    name: "Every sector, and the public, can see the signs of abuse, neglect and exploitation and knows what to do"
    set: preventing-abuse
    cite: {document: arrangements, section: section 9}
  information-targets-work:
    name: "Information is shared, so that the partners know the population, aim their work, and step in early"
    set: preventing-abuse
    cite: {document: arrangements, section: section 9}
  horizon-scanning:
    name: "What may come from outside is looked for, and tested for whether it is true of Salford"
    set: preventing-abuse
    cite: {document: arrangements, section: section 9}
  engagement-improves:
    name: "All partners and parts of the community are engaged better, so that practice is stronger"
    set: communications-and-engagement
    cite: {document: arrangements, section: section 9}
  communications-accessible:
    name: What is sent out can be read and used by everybody
    set: communications-and-engagement
    cite: {document: arrangements, section: section 9}
  communications-cross-cutting:
    name: "Themes that cross partnerships are found with them, so that messages reach further"
    set: communications-and-engagement
    cite: {document: arrangements, section: section 9}
  voice-central:
    name: The voice of the child is heard and is central
    set: voice-of-the-child
    cite: {document: arrangements, section: section 9}
  voice-consulted:
    name: "Children are asked regularly what matters to them, and the priorities follow from it"
    set: voice-of-the-child
    note: how often is not said
    cite: {document: arrangements, section: section 9}
  voice-in-data:
    name: Children's experience makes the data better
    set: voice-of-the-child
    cite: {document: arrangements, section: section 9}
  voice-fed-back:
    name: Children hear what was done about what they said
    set: voice-of-the-child
    note: by a Listening Loop
    cite: {document: arrangements, section: section 9}
  effectiveness-data:
    name: "Data are understood better, so that best practice, challenge, and what is to be developed show"
    set: safeguarding-effectiveness
    cite: {document: arrangements, section: section 9}
  effectiveness-spotlights:
    name: The partnership is assured theme by theme
    set: safeguarding-effectiveness
    cite: {document: arrangements, section: section 9}
  effectiveness-quality:
    name: >-
      The quality of practice is known from quality assurance and the scrutiny of several agencies, and messages
      are shared
    set: safeguarding-effectiveness
    cite: {document: arrangements, section: section 9}
  effectiveness-triangulation:
    name: "Scrutiny is put together, to test assurance or to see where more is wanted"
    set: safeguarding-effectiveness
    cite:
      - {document: arrangements, section: section 9}
      - {document: arrangements, section: section 5.2}
  effectiveness-impact:
    name: Each work plan gives evidence of what it achieves
    set: safeguarding-effectiveness
    cite: {document: arrangements, section: section 9}
  local-needs-captured:
    name: >-
      What children in Salford need, what there is for them and what comes of it is known and is the basis of the
      work
    set: local-context
    cite: {document: arrangements, section: section 2.2}
  engagement-of-all:
    name: Professionals and those who live in Salford are heard and take part
    set: local-context
    cite: {document: arrangements, section: section 2.2}
  private-providers-engaged:
    name: The effort goes on to have every independent and private provider and community take part
    set: local-context
    cite: {document: arrangements, section: section 3.2}
  standards-and-improvement:
    name: High standards and a culture of improvement
    set: how-it-works
    cite: {document: arrangements, section: section 5}
  learning-needs-captured:
    name: "What people need to learn is found by assurance and by regular analysis, and the programme follows"
    set: learning
    note: how often is not said
    cite: {document: arrangements, section: section 5.1 (the second)}
  not-every-review-external:
    name: Not every review takes somebody from outside; senior professionals in Salford can scrutinise impartially
    set: reviews-of-practice
    cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
  reviewers-by-expertise:
    name: >-
      Reviewers from outside are commissioned by what is known of them and their expertise, regionally and
      nationally
    set: reviews-of-practice
    cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
  external-reports-followed:
    name: "Audits and inspections from outside are received, and action plans on significant risks are watched"
    set: assurance
    note: by whom is not said
    cite: {document: arrangements, section: section 5.2}
  meetings-on-practice:
    name: "Meetings speak of practice, impact and improvement, not of administration"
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
    note: called by the Practice Review sub-group when it is needed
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
    note: commissioned where a disagreement needs it, to review and recommend; the Executive decides
    cite:
      - {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
      - {document: arrangements, section: section 6}
  independent-chair:
    name: the independent chair and scrutineer
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
  lead-member-for-childrens-services:
    name: the Lead Member for Children's Services
    note: invited to the Executive to challenge it; decides nothing there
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
    note: one of those who scrutinise the partnership; no seat is named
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
    ask: Does the person speak with authority for the partner?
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
    ask: Does it rest on clear standards?
    cite: {document: arrangements, section: section 6}
  evidence-and-impartial:
    ask: Does it rest on evidence, impartially, and not on one person alone?
    cite: {document: arrangements, section: section 6}
  effectiveness-for-all:
    ask: Does it look at the effect for children and families as well as for professionals?
    cite: {document: arrangements, section: section 6}
  challenges-and-recognises:
    ask: Does it challenge and recognise good practice too?
    cite: {document: arrangements, section: section 6}
  proportionate:
    ask: Is it cost effective and proportionate?
    cite: {document: arrangements, section: section 6}
  includes-the-public:
    ask: Does it include service users and the public?
    cite: {document: arrangements, section: section 6}
  open-to-moderation:
    ask: Is it open to moderation, and overseen by the Strategic Effectiveness sub-group?
    cite: {document: arrangements, section: section 6}
  # Of a piece of quality assurance or a review that one agency began.
  involves-several-agencies:
    ask: Does it involve more than one agency?
    cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  high-risk:
    ask: Is it of high risk?
    cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  learning-for-other-partners:
    ask: Has what was done shown something that other partners can learn from?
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
        - {do: "Hold the rapid review, a first look at what to learn, and send it to the national panel.", who: the Practice Review sub-group}
    note: the findings go to the Panel within that time; from when it is counted the arrangements do not say, so it is counted as everywhere in England then
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    readings:
      - id: panel-guidance
        changes: {starts: notification-sent}
        cite: {document: panel-guidance}
      - id: from-awareness
        changes: {starts: authority-aware}
        verified: false
        because: no source read for the project gives this start; it is one of the ways in which the section can be read
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  dispute-resolution:
    name: Resolution of a professional challenge or dispute
    limit: none
    starts: raised
    met-by: [resolved, withdrawn, decided]
    note: the arrangements give no time for a stage, or for the whole
    cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
  # Duties that come back.
  assurance-workshop:
    name: Assurance workshop
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: assurance-workshop-held
    holder: partnership
    note: listed among the ways of independent scrutiny; who holds it is not said
    cite: {document: arrangements, section: section 6}
  mid-year-progress:
    name: Progress at mid-year, looked at by the Executive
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
    note: at least; not said to be one in each quarter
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
    note: each sub-group has one, aligned with the priorities
    cite: {document: arrangements, section: section 7}
  annual-report:
    name: Annual report of the partnership, approved by the Executive
    repeats: {times: 1, per: year}
    starts: arrangements-in-force
    met-by: annual-report-published
    holder: executive
    note: no day is given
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
    name: The life of a review in Salford
    cite:
      - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
      - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    stages:
      - id: awareness
        name: Somebody is aware of an incident
        do: decide whether the incident meets the criteria; if it does, notify the Panel
        holder: local-authority
        leads-to: [referral-to-sub-group, notification, rapid-review, learning-review]
        clocks: [notify-panel]
        cite:
          - {document: children-act-2004, section: section 16C(1)}
          - {document: working-together, section: chapter 4}
      - id: referral-to-sub-group
        name: The Practice Review sub-group has the case
        do: "consider the case, and settle which type of review it is and who carries it out"
        holder: practice-review
        leads-to: [notification, rapid-review, learning-review]
        clocks: [notify-panel]
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      - id: rapid-review
        name: Rapid review
        do: "gather the facts, settle what keeps children safe now, look at what could be better, decide what follows, and send it to the Panel"
        holder: [practice-review, rapid-review-panel]
        leads-to: [with-the-panel]
        clocks: [rapid-review]
        gap: rapid-review-start
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      - id: local-review
        name: Local child safeguarding practice review
        do: carry out the review with the family, and have the report written
        holder: practice-review
        leads-to: [publication]
        when: local-review-decided
        clocks: [publish-local-review]
        note: led by somebody independent of the agencies in the case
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
        do: "see how the actions get on, and report to the partnership"
        holder: practice-review
        clocks: [publish-local-review, report-before-publication]
        note: it monitors how the actions get on, and reports to the partnership
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    acts:
      # The rapid review, overseen by the sub-group through panels that meet for it.
      referred-to-practice-review-sub-group:
        name: A case is referred to the Practice Review sub-group
        enters: referral-to-sub-group
        repeats: true
        note: for any kind of review of practice, good practice among them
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
        name: Immediate action for children's safety is settled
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
        name: The facts are gathered, as far as they are at hand
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        cite: {document: working-together, section: chapter 4}
      improvements-considered:
        stage: rapid-review
        name: What could be improved is considered
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        cite: {document: working-together, section: chapter 4}
      review-undertaken:
        stage: rapid-review
        name: The rapid review is done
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
        name: What was decided on the rapid review or the notification is challenged independently
        repeats: true
        note: an activity of independent scrutiny; when it comes is not said
        cite: {document: arrangements, section: section 6}
      # What follows: the sub-group settles the kind of review and who carries it out.
      no-review-decided:
        stage: [rapid-review, with-the-panel]
        name: No further review is decided
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        after: [notification-sent]
        expects: [facts-gathered, improvements-considered]
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      local-review-decided:
        stage: [rapid-review, with-the-panel]
        name: A local child safeguarding practice review is decided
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
        name: Another review of practice is decided
        by: [practice-review, rapid-review-panel, safeguarding-partners, local-authority, health, police]
        note: it may look at a theme and not at one case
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
        note: independent of the agencies in the case; from outside where that is needed, which it is not always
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
        name: The report of the review is written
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
        note: as chapter 4 of Working Together 2018 has it; the arrangements refer to that edition throughout their time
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
        name: The sub-group reports to the partnership how the actions get on
        by: practice-review
        repeats: true
        expects: [action-plan-agreed]
        cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      actions-completed:
        stage: learning-and-actions
        name: Every action of the plan is completed
        expects: [action-plan-agreed, progress-reported]
        cite:
          - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
          - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      review-closed:
        name: The review is closed
        after: {any: [criteria-not-met, rapid-review-sent, learning-review-completed]}
        closes: closed
        expects: [action-plan-agreed, actions-completed]
        note: each review results in an action plan; a case that turns out not to meet the criteria has none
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
          do: resolve it between you by the local procedure
          holder: parties
          leads-to: [partnership]
          clocks: [dispute-resolution]
          gap: local-procedure-not-held
          note: the partners work together to resolve it locally
          cite:
            - {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
            - {document: challenge-procedures}
        - id: partnership
          name: The Partnership
          do: "seek agreement; if it is needed, commission an independent adviser"
          holder: partnership
          leads-to: [independent-adviser, safeguarding-executive]
          clocks: [dispute-resolution]
          cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
        - id: independent-adviser
          name: An independent adviser reviews it and recommends
          do: review the disagreement, and recommend
          holder: independent-adviser
          leads-to: [safeguarding-executive]
          optional: true
          clocks: [dispute-resolution]
          gap: who-commissions-the-adviser
          note: where the partnership needs one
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
          note: its decision is final
          cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    between-practitioners:
      name: A disagreement between practitioners or their agencies about a child
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
      by-reference:
        name: >-
          the Greater Manchester Resolving Professional Disagreements/Escalation Policy and Salford's
          Professional Challenge and Escalation Procedures and Standards
        says: agencies follow the regional policy and the local procedures that support it; the policies of single agencies stand beside them
        cite:
          - {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
          - {document: challenge-procedures}
  first-screens:
    - id: between-members
      fits: between-partners
      headline: Meet today and settle it between you.
      steps:
        - {do: Say what each choice means for children., who: those who disagree, by: today}
        - stage
        - next-stage
      why: The arrangements have these steps for partners and agencies that disagree.
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}

governance:
  # The words of the first screen.
  first-screens:
    - id: the-councillor-has-no-vote
      fits: lead-member-decides-nothing
      urgency: next
      headline: "Hear the councillor, but do not count a vote."
      steps:
        - {do: Ask for the councillor's challenge before you decide., who: whoever chairs, by: at the meeting}
      why: The councillor challenges; the three partners decide.
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  bodies:
    executive:
      name: the Safeguarding Executive
      kind: executive
      meets: [executive-meeting]
      quorum: {gap: quorum}
      gap: chair-of-the-executive
      note: the key body that decides; the executive leads of the statutory partners
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    partnership:
      name: the Safeguarding Children Partnership group
      kind: group
      chair: independent-chair
      meets: [partnership-meeting]
      quorum: {gap: quorum}
      note: it takes a theme at a time throughout the year; members report on a work plan for their area
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    strategic-effectiveness:
      name: the Strategic Effectiveness sub-group
      kind: group
      meets: [strategic-effectiveness-meeting]
      reports-to: partnership
      quorum: {gap: quorum}
      gap: chairs-of-the-sub-groups
      note: it reports by exception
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
      note: called for each case by the Practice Review sub-group, which oversees the rapid review through it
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
      note: it covers both the children's and the adults' safeguarding partnerships
      cite: {document: arrangements, section: section 7, paragraph: Joint Strategic Workforce Development sub-group}
    voice-of-the-child:
      name: the Voice of the Child sub-group
      kind: group
      quorum: {gap: quorum}
      gap: chairs-of-the-sub-groups
      note: across the children's partnerships; it meets regularly
      cite:
        - {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
        - {document: arrangements, section: section 2.2}
    listening-hub-squad:
      name: the Listening Hub Squad
      kind: group
      quorum: {gap: quorum}
      gap: membership-of-the-sub-groups
      note: it meets regularly
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    themed-sub-groups:
      name: the themed sub-groups
      kind: group
      quorum: {gap: quorum}
      gap: priorities-not-held
      note: one for each priority, with a strategic lead; each meets regularly
      cite:
        - {document: arrangements, section: section 7, paragraph: Themed sub-groups}
        - {document: arrangements, section: section 8}
    task-and-finish:
      name: a task and finish group
      kind: task-and-finish
      quorum: {gap: quorum}
      gap: membership-of-the-sub-groups
      note: set up where it is needed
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
      note: "named in the foreword; section 3.2 had the Chief Accountable Officer of the clinical commissioning group"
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
      note: how many is not said
      cite: {document: arrangements, section: section 3.2}
    lead-member:
      name: the Lead Member for Children's Services
      body: executive
      agency: local-authority
      class: observer
      votes: false
      note: invited to challenge independently; not in a role that decides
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
      note: some of them sit for a partner as well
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
      note: how many is not said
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
      note: one person chairs the partnership group and scrutinises independently
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    local-authority:
      lead: chief-executive
      accountable: lead
      note: "who may delegate, and stays accountable"
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: Foreword}
    health:
      lead: chief-nurse
      accountable: lead
      gap: one-person-for-two-partners
      note: "who may delegate, and stays accountable"
      cite:
        - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
        - {document: arrangements, section: Foreword}
    police:
      lead: territorial-commander
      accountable: lead
      note: "who may delegate, and stays accountable"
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
      note: where a situation wants one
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
      note: as it does all reviews of practice
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    - id: business-support-administers-audits
      body: business-support
      act: administer
      matter: audit
      note: those of several agencies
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
      note: its kind, and who carries it out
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
      note: by its representatives
      cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
    - id: practice-review-selects-reviewer
      body: practice-review
      act: select
      matter: reviewer
      with: partnership
      note: by its representatives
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
      note: "it commissions, designs, delivers and monitors"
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
      note: where that is needed to reach a resolution
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    - id: lead-member-challenges
      body: lead-member
      act: challenge
      matter: executive
      note: independently, on invitation
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}

  checklists:
    representative:
      name: What the representative of a safeguarding partner is able to do
      note: so are those to whom the authority is delegated
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
      tests:
        - id: speaks-with-authority
          ask: "Does the person speak with authority for the partner?"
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
      name: What independent scrutiny is
      cite: {document: arrangements, section: section 6}
      tests:
        - id: clear-standards
          ask: "Does it rest on clear standards?"
          when: clear-standards
          cite: {document: arrangements, section: section 6}
        - id: evidence-and-impartial
          ask: "Does it rest on evidence, impartially, and not on one person alone?"
          when: evidence-and-impartial
          cite: {document: arrangements, section: section 6}
        - id: effectiveness-for-all
          ask: "Does it look at the effect for children and families as well as for professionals?"
          when: effectiveness-for-all
          cite: {document: arrangements, section: section 6}
        - id: challenges-and-recognises
          ask: "Does it challenge and recognise good practice too?"
          when: challenges-and-recognises
          cite: {document: arrangements, section: section 6}
        - id: proportionate
          ask: "Is it cost effective and proportionate?"
          when: proportionate
          cite: {document: arrangements, section: section 6}
        - id: includes-the-public
          ask: "Does it include service users and the public?"
          when: includes-the-public
          cite: {document: arrangements, section: section 6}
        - id: open-to-moderation
          ask: "Is it open to moderation, and overseen by the Strategic Effectiveness sub-group?"
          when: open-to-moderation
          cite: {document: arrangements, section: section 6}

    multi-agency-review:
      name: Whether a review by one agency becomes one by several
      note: the printed diagram runs its columns together; one of the three is taken to be enough, as it joins them by "or"
      cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
      tests:
        - id: scoping
          ask: "Does it involve more than one agency, is it of high risk, or is there learning for other partners?"
          when: {any: [involves-several-agencies, high-risk, learning-for-other-partners]}
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
  procedures:
    review-of-practice:
      name: A piece of quality assurance, from one agency to what it changed
      cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
      stages:
        - id: single-agency
          name: The agency assures its own quality
          do: "check your own practice, and say whether other agencies should look at it"
          holder: agencies
          leads-to: [multi-agency]
          note: it scopes whether several agencies ought to look at it (the checklist multi-agency-review)
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        - id: multi-agency
          name: The Practice Review sub-group considers it
          do: "consider it, and choose the type of review"
          holder: practice-review
          leads-to: [triangulation]
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        - id: triangulation
          name: Evidence is put together, and what is to be learnt is found
          do: "put the evidence together, and find what is to be learnt"
          holder: practice-review
          leads-to: [impact, non-compliance]
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        - id: non-compliance
          name: An agency has not complied
          do: take up with the agency what it did not do
          holder: strategic-effectiveness
          leads-to: [impact, concern]
          optional: true
          gap: answer-to-non-compliance
          cite:
            - {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
            - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
        - id: concern
          name: The concern is before the Partnership
          do: take up the concern
          holder: partnership
          leads-to: [impact]
          optional: true
          cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
        - id: impact
          name: What changed is looked at throughout the partnership
          do: look at what changed
          holder: partnership
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
      acts:
        activity-undertaken:
          name: The agency's own activity is done
          enters: single-agency
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        information-received:
          name: The Practice Review sub-group receives it
          expects: [activity-undertaken]
          enters: multi-agency
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        accepted:
          name: The sub-group accepts it and considers the type of review
          by: practice-review
          after: [information-received]
          stage: multi-agency
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        passed-back:
          name: The sub-group passes it back to the agency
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
          note: if it is required; the review that it begins is followed by itself
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        learning-identified:
          name: The sub-group puts the evidence together and finds what is to be learnt
          by: practice-review
          enters: triangulation
          expects: [accepted]
          note: "from data, quality assurance, national reviews and research, and whether they hold in Salford"
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        actions-fed-on:
          name: "Actions go to the workforce group, to communications and to others"
          repeats: true
          expects: [learning-identified]
          stage: [triangulation, impact]
          cite:
            - {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
            - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
        non-compliance-escalated:
          name: Non-compliance goes up to the Strategic Effectiveness sub-group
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
          name: Outcomes and what is to be improved are reviewed
          repeats: true
          enters: impact
          expects: [learning-identified]
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
        difference-determined:
          name: What difference was made is settled
          after: [outcomes-reviewed]
          expects: [actions-fed-on]
          closes: evaluated
          cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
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
      note: "it sets priorities of its own every year"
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
      of: practice of single agencies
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
      of: "practice, through joint targeted inspections among others"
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
      name: "Professionals say that they are supported, know where to look, and can learn and meet"
      set: measures-of-success
      cite: {document: arrangements, section: section 10.3}
    review-policies-revised:
      name: "Policies and tools for reviews are revised and in use, and users report better outcomes"
      set: measures-of-success
      note: printed in one line with the one before
      cite: {document: arrangements, section: section 10.3}
    less-duplication:
      name: Agencies report less duplication between partnerships and boards
      set: measures-of-success
      cite: {document: arrangements, section: section 10.3}
    work-plans-achieve:
      name: Work plans are in place and their actions achieve what they are for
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
      name: "Keep policies and procedures up to date, with Greater Manchester"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-communications:
      name: "Keep up communications and the site, and tell every agency what was learnt"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-plans:
      name: "Keep the forward plan and the business plan, and support the work plans of the sub-groups"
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
      name: Coordinate and run the audits by several agencies
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-reports:
      name: "Put reports on performance together, and draft the annual report"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-training-needs:
      name: Lead the analysis of what those who work with children need to learn
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-training:
      name: "Manage learning, the training pool, the programme and the events"
      of: [business-support]
      set: business-support-unit
      cite: {document: arrangements, section: section 10.1}
    unit-links:
      name: Keep up the links and the joint work with other partnerships and boards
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
      name: Be responsible for the arrangements equally and jointly
      of: [partners]
      set: roles
      cite:
        - {document: arrangements, section: section 3.2}
        - {document: arrangements, section: Foreword}
    partners-resources:
      name: "See, equally and jointly, that the arrangements have enough resources and that these work"
      of: [partners]
      set: roles
      cite: {document: arrangements, section: section 10}
    partners-stay-accountable:
      name: Stay accountable for what they delegate
      of: [partners]
      set: roles
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    partners-come-when-invited:
      name: Have key staff ready to come when the Youth Council or another such group invites them
      of: [partners]
      set: roles
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    partners-resolve-disputes:
      name: "Resolve challenges and disputes locally, together"
      of: [partners]
      set: roles
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    executive-leads-learning:
      name: "Lead, so that learning becomes the culture"
      of: [executive]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    executive-other-leaders:
      name: See that other leaders in the area promote the arrangements
      of: [executive]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
    executive-keeps-to-the-policy:
      name: "Keep to the policy on disagreements, as every relevant agency does"
      of: [executive, relevant-agencies]
      set: roles
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    lead-member-answers:
      name: "Answer politically for the needs of all children, the most disadvantaged among them"
      of: [lead-member]
      set: roles
      cite: {document: arrangements, section: section 6}
    lead-member-challenges:
      name: "Challenge from an independent place, and work closely with other partners"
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
      name: Take a theme at a time through the year
      of: [partnership]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
    effectiveness-guides-the-unit:
      name: Guide the work of the business unit
      of: [strategic-effectiveness]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    effectiveness-challenges:
      name: "Challenge what it sees in performance, and find what is to be improved"
      of: [strategic-effectiveness]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    effectiveness-scrutinises-in-detail:
      name: Scrutinise performance across the system in detail
      of: [strategic-effectiveness]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    effectiveness-brings-evidence-together:
      name: "Bring together the evidence of the framework, from data, audits, reviews and people"
      of: [strategic-effectiveness]
      set: functions
      cite:
        - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
        - {document: arrangements, section: section 5.1, paragraph: Monitor performance}
    sub-groups-monitor:
      name: "Watch performance in its own field, and what the work achieves"
      of: [strategic-effectiveness, practice-review, education, workforce, voice-of-the-child, themed-sub-groups]
      set: functions
      cite:
        - {document: arrangements, section: section 5.1, paragraph: Monitor performance}
        - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
    sub-groups-work-plans:
      name: Have a work plan of the year that follows the priorities and shows what it does for children
      of: [strategic-effectiveness, practice-review, education, workforce, voice-of-the-child, themed-sub-groups]
      set: functions
      cite: {document: arrangements, section: section 7}
    sub-groups-share-information:
      name: "Promote good practice in sharing information, each in its own field"
      of: [strategic-effectiveness, practice-review, education, workforce, voice-of-the-child, themed-sub-groups]
      set: functions
      cite: {document: arrangements, section: section 10.3}
    themed-sub-groups-focus:
      name: "Bring several agencies to bear on one priority, under a strategic lead"
      of: [themed-sub-groups]
      set: functions
      note: joint with other boards where that fits
      cite: {document: arrangements, section: section 7, paragraph: Themed sub-groups}
    education-inducts:
      name: "See that new head teachers are introduced to safeguarding in Salford, and know where to look"
      of: [education]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Education sub-group}
    education-discusses:
      name: "Be where performance, law and policy are discussed"
      of: [education]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Education sub-group}
    education-informs:
      name: See that every setting has the latest information and can learn
      of: [education]
      set: functions
      note: by the Stakeholder Directory
      cite: {document: arrangements, section: section 7, paragraph: Education sub-group}
    practice-review-coordinates:
      name: "Lead on coordinating every review of practice, case reviews and audits among them"
      of: [practice-review]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    practice-review-considers:
      name: "Consider whatever is referred for a review, good practice too"
      of: [practice-review]
      set: functions
      cite:
        - {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
        - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    practice-review-immediate-action:
      name: "See that a child is made safe at once where that is needed, and that what is learnt at once is shared"
      of: [practice-review]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    practice-review-themes:
      name: "Find themes in reviews, watch that actions are done, and report to the partnership"
      of: [practice-review]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    practice-review-feeds-training:
      name: Pass learning to the workforce group where it is needed
      of: [practice-review]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    practice-review-information:
      name: "Look at how information was shared, in audits and reviews"
      of: [practice-review]
      set: functions
      cite: {document: arrangements, section: section 10.3}
    effectiveness-shares-intelligence:
      name: "See that intelligence is shared, so that performance is understood"
      of: [strategic-effectiveness]
      set: functions
      cite: {document: arrangements, section: section 10.3}
    workforce-monitors:
      name: Watch who comes to training and what it achieves
      of: [workforce]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Joint Strategic Workforce Development sub-group}
    workforce-joins:
      name: "Bring in other partnerships, community safety among them, so that people learn together"
      of: [workforce]
      set: functions
      note: where that is feasible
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
      name: "See that every partner listens to those who matter, at regular times"
      of: [listening-hub-squad]
      set: functions
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    # The voluntary sector.
    vcse-representation:
      name: "Sit on the partnership, and challenge it"
      of: [voluntary-organisation]
      set: voluntary-sector
      cite: {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
    vcse-priorities:
      name: "Set safeguarding priorities of its own sector each year, for its forum and its work in the groups"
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
      name: Keep to its own whistleblowing policy
      of: [partners, relevant-agencies]
      set: roles
      cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
    agencies-share-forward-plans:
      name: "Share plans of quality assurance, to find what overlaps or could be joint, and assure quality at home"
      of: [partners, relevant-agencies]
      set: roles
      cite: {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
    agencies-consider-messages:
      name: "Look at what quality assurance shows, and join in audits by several agencies"
      of: [partners, relevant-agencies]
      set: roles
      cite: {document: arrangements, section: section 5.1, paragraph: Quality Assurance}
  reports:
    annual-report:
      name: Annual report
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
      name: Progress of the actions from reviews
      by: practice-review
      contents: [action-plans]
      recipients: [partnership]
      gap: reports-by-exception
      cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
    member-report:
      name: Report of a member of the partnership group on their own work plan
      by: relevant-agencies
      contents: [work-plan]
      recipients: [partnership]
      gap: reports-by-exception
      cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}

  sources-of-assurance:
    data-set:
      name: A high-level data set of several agencies
      cite: {document: arrangements, section: section 5.1, paragraph: Monitor performance}
    multi-agency-audits:
      name: A planned series of audits by several agencies
      cite: {document: arrangements, section: section 5.1, paragraph: Monitor performance}
    listening: {name: Listening to many people, cite: {document: arrangements, section: section 5.1, paragraph: Monitor performance}}
    reviews-of-practice:
      name: "Reviews of practice, good practice among them"
      cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
    existing-evidence:
      name: What single agencies have found by their own methods
      cite: {document: arrangements, section: section 5.1, paragraph: Quality Assurance}
    assurance-reports: {name: Assurance reports of partners and agencies, cite: {document: arrangements, section: section 5.2}}
    external-reports: {name: External audits and inspection reports, cite: {document: arrangements, section: section 5.2}}
    deep-dives: {name: Quality audits and deep dives by single agencies on request, cite: {document: arrangements, section: section 5.2}}

  submissions:
    assurance-report:
      name: "Assurance report: what works, what does not, what is done about it"
      by: [local-authority, health, police, relevant-agencies]
      gap: when-assurance-is-asked-for
      note: to the Strategic Effectiveness sub-group; on request
      cite: {document: arrangements, section: section 5.2}
    deep-dive:
      name: Quality audit or deep dive
      by: [partners, relevant-agencies]
      note: to the Strategic Effectiveness sub-group; on request where performance is a significant risk
      cite: {document: arrangements, section: section 5.2}
    forward-plan:
      name: The agency's plan of quality assurance
      by: [partners, relevant-agencies]
      note: to the Strategic Effectiveness sub-group; to find overlaps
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
      note: who has to take part stands in the Stakeholder Directory
      cite:
        - {document: arrangements, section: section 3.2}
        - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}

  information:
    controller:
      name: Who controls the data
      who: [local-authority]
      note: on behalf of the partnership; it hosts the business support unit
      cite: {document: arrangements, section: section 10.3}
    answers-requests:
      name: Who answers a request for information
      who: [local-authority, health, police]
      each: true
      note: "each by itself, and looks at exemptions itself"
      cite: {document: arrangements, section: section 10.3}
    leads: {name: Who leads on sharing information, who: [strategic-effectiveness], cite: {document: arrangements, section: section 10.3}}
    in-reviews:
      name: Who looks at how information was shared in audits and reviews
      who: [practice-review]
      cite: {document: arrangements, section: section 10.3}
    training: {name: Who trains in sharing information, who: [workforce], cite: {document: arrangements, section: section 10.3}}
    sharing-agreement:
      name: The information sharing agreement
      who: [business-support]
      note: it holds the details; it is not held here
      cite: {document: arrangements, section: section 10.3}

  sunset:
    - id: strategy
      what: the strategy and the priorities for three years from 2023
      by: 2026-03-31
      verified: false
      because: "the document gives the years only, 2023 to 2026"
      cite: {document: arrangements, section: section 8}

whistleblowing:
  says: >-
    Each organisation keeps to its own whistleblowing policy, and there is Greater Manchester guidance on it;
    what the partnership has agreed on disagreements takes nothing away from that.
  cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}

funding:
  pool:
    says: The budget is shared and proportional, open to the area's families, and enough for all parts of the arrangements.
    clock: contribution
    cite: {document: arrangements, section: section 10.2}
  in-kind:
    says: Partners also give professionals' time and venues without cost.
    cite: {document: arrangements, section: section 10.2}
  headings:
    contributions: {name: Contributions, kind: income, note: the document names no headings, cite: {document: arrangements, section: section 10.2}}
    arrangements: {name: The arrangements, kind: expenditure, note: the document names no headings, cite: {document: arrangements, section: section 10.2}}
  contributors:
    local-authority: {name: the local authority, heading: contributions, cite: {document: arrangements, section: section 10.2}}
    health: {name: the integrated care board, heading: contributions, cite: {document: arrangements, section: section 10.2}}
    police: {name: Greater Manchester Police, heading: contributions, cite: {document: arrangements, section: section 10.2}}
  year-end:
    says: What becomes of what is left, or lacking, at the end of a year is not said here.
    gap: overspend
    cite: {document: arrangements, section: section 10.2}

gaps:
  - id: overspend
    where: funding/year-end
    says: what becomes of a year that ends over its income, and who makes it up, is not said
    could-be: [carried-forward, made-up-by-contributors, borne-by-one]
    means:
      carried-forward: {overspend: carried-forward}
      made-up-by-contributors: {overspend: made-up-by-contributors}
      borne-by-one: {overspend: borne-by-one}
    cite: {document: arrangements, section: section 10.2}
  - id: priorities-not-held
    where: priorities
    says: >-
      what the priorities for 2023 to 2026 are, and who leads on each, stands in a picture and in a strategy
      that is not held
    could-be: [strategy-2023-2026]
    cite: {document: arrangements, section: section 8}
  - id: rapid-review-start
    where: timescales/rapid-review
    says: from which event the 15 working days of the rapid review are counted is not said
    could-be: [panel-guidance, from-awareness]
    cite: {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
  - id: local-procedure-not-held
    where: escalation/ladders/between-partners/local-procedure
    says: the stages and the time limits of the local procedure stand in a document that is not held
    could-be: [local-procedures]
    means:
      local-procedures: needs-rules
    cite:
      - {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
      - {document: challenge-procedures}
  - id: who-commissions-the-adviser
    where: escalation/ladders/between-partners/independent-adviser
    says: >-
      the partnership may commission an adviser; whether the partnership group or the Executive does so, and
      whether the adviser can come in once the Executive has the matter, is not said
    could-be: [partnership, executive]
    cite: {document: arrangements, section: section 6, paragraph: Professional Challenge and Escalation}
  - id: one-person-for-two-partners
    where: governance/one-person-two-seats
    says: >-
      the Chief Executive became the place-based lead for health and care in July 2022, so that the section
      can be read as one person holding the seats of two partners; the foreword names three people. How one
      person in two seats counts is not said
    could-be: [one-person-for-two, three-people]
    means:
      one-person-for-two: [{where: governance/one-person-two-seats, then: needs-rules}]
      three-people: [{where: governance/one-person-two-seats, then: needs-rules}]
    cite:
      - {document: arrangements, section: section 3.2}
      - {document: arrangements, section: Foreword}
  - id: relevant-agencies-in-a-directory
    where: actors
    says: which relevant agencies there are stands in a directory that is not held
    could-be: [stakeholder-directory]
    means:
      stakeholder-directory: needs-rules
    cite: {document: arrangements, section: section 3.2}
  - id: notification-arrangements-not-held
    where: reviews/procedure
    says: >-
      rapid reviews keep to arrangements for the notification of serious incidents, which are not held; how
      the partners come to notify is not said
    could-be: [notification-arrangements]
    means:
      notification-arrangements: needs-rules
    cite: {document: arrangements, section: section 5.1, paragraph: Reviews of Practice}
  - id: levels-of-need-not-held
    where: thresholds
    says: the local criteria for action stand in guidance that the arrangements link to, which is not held
    could-be: [support-and-safeguarding-guidance]
    means:
      support-and-safeguarding-guidance: needs-rules
    cite: {document: arrangements, section: section 5.2}
  - id: quorum
    where: governance/bodies
    says: how many, or who, must be there for a group to decide is not said; the sub-groups have terms of reference, which are not held
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: arrangements, section: section 7}
  - id: chair-of-the-executive
    where: governance/bodies/executive
    says: who chairs the Executive is not said
    could-be: [a-statutory-partner, in-turn]
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  - id: chairs-of-the-sub-groups
    where: governance/bodies
    says: each sub-group has a strategic lead; who chairs it is said of the Education sub-group only
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: arrangements, section: section 7}
  - id: membership-of-the-sub-groups
    where: governance/bodies
    says: who sits on the sub-groups, the Strategic Effectiveness sub-group apart, is not said
    could-be: [terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite: {document: arrangements, section: section 7}
  - id: meetings-of-the-sub-groups
    where: governance/bodies
    says: how often the sub-groups meet, the Strategic Effectiveness sub-group apart, is not said
    could-be: [quarterly, terms-of-reference]
    means:
      terms-of-reference: needs-rules
    cite:
      - {document: arrangements, section: section 7}
      - {document: arrangements, section: section 7, paragraph: Voice of the Child sub-group and Listening Hub}
  - id: nominated-advisers
    where: governance/seats/nominated-advisers
    says: >-
      section 3.2 has nominated advisers of the partners on the Executive, section 7 the executive leads
      alone; who the advisers are is not said
    could-be: [they-attend, leads-only]
    means:
      leads-only: falls-away
    cite:
      - {document: arrangements, section: section 3.2}
      - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  - id: chairs-who-sit-twice
    where: governance/seats/sub-group-chairs
    says: some chairs of sub-groups are also an officer of a partner; how such a person counts is not said
    could-be: [once, twice]
    cite: {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
  - id: boards-of-salford
    where: governance/boards
    says: >-
      which board leads on what, and who scrutinises whom, stands in a picture and in a protocol between
      the boards, neither of which is held
    could-be: [inter-board-protocol]
    means:
      inter-board-protocol: needs-rules
    cite: {document: arrangements, section: section 3.1}
  - id: scrutiny-table
    where: governance/scrutiny
    says: >-
      the printed table runs its columns together: what is scrutinised is listed for all levels at once, and
      which of the activities belong to single cases and which to the partnership is not certain
    could-be: [operational, partnership]
    cite: {document: arrangements, section: section 6}
  - id: reports-by-exception
    where: governance/reports
    says: >-
      how often the sub-groups and the members report to the partnership is not said; the Strategic
      Effectiveness sub-group does so by exception
    could-be: [every-meeting, by-exception]
    cite:
      - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
      - {document: arrangements, section: section 7, paragraph: Practice Review sub-group}
      - {document: arrangements, section: section 7, paragraph: Safeguarding Children Partnership}
  - id: when-assurance-is-asked-for
    where: governance/submissions/assurance-report
    says: assurance reports are asked for where that is deemed necessary; by when they are due is not said
    could-be: [on-request]
    cite: {document: arrangements, section: section 5.2}
  - id: topics-of-the-audits
    where: governance/audits/multi-agency
    says: which audits are planned, and how many, is not said
    could-be: [forward-plan]
    means:
      forward-plan: needs-rules
    cite: {document: arrangements, section: section 5.1, paragraph: Monitor performance}
  - id: section-11-cycle
    where: governance/expectations
    says: how often the section 11 audit is held is not said
    could-be: [every-year, every-two-years]
    cite:
      - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}
      - {document: arrangements, section: section 3.2}
  - id: annual-report-day
    where: timescales/annual-report
    says: by which day the annual report is published is not said
    could-be: [national-day]
    cite:
      - {document: arrangements, section: section 1}
      - {document: arrangements, section: section 7, paragraph: Safeguarding Executive}
  - id: classes-of-seats-in-the-groups
    where: governance/seats
    says: >-
      how those who sit in the Strategic Effectiveness and the Education sub-groups take part, and whether
      they take part in a decision, is not said
    could-be: [core, adviser]
    means:
      core: {class: core}
      adviser: {class: adviser}
    cite: {document: arrangements, section: section 7}
  - id: answer-to-non-compliance
    where: governance/procedures/review-of-practice/non-compliance
    says: >-
      non-compliance goes up to the Strategic Effectiveness sub-group, which takes concerns to the Partnership; what
      it does about it otherwise, and by when, is not said
    could-be: [taken-to-the-partnership, settled-by-the-sub-group]
    cite:
      - {document: arrangements, section: section 5.1, paragraph: Safeguarding Effectiveness Framework}
      - {document: arrangements, section: section 7, paragraph: Strategic Effectiveness sub-group}

# SPDX-License-Identifier: LGPL-2.1-or-later
# What somebody is asked who has a document and wants its pack; safeguard-interview.c reads it.
#   repeats  a screen comes as often as that answer says; N in its id, its keys and its words is the number
#   only     the question is for the first, a later or the last of them
#   when     it is asked if each of those answers has that value or is of that sort; `given`: has any
#   read     how the answer is read; `national` are choices, in the words of the national facts
#   also     other words for each choice; capitals, blanks, full stops and a first "the" do not count
#   if-share what is said to "half" or "50%" in the place of a number
#   least, most  of a number; `of`: no more than were chosen there
#   skip     an empty answer is one
# A list of choices never depends on an answer: people type their numbers.
# A saved answer can be the text of a choice. If you reword a choice, add the old text to `also`.
screens:
  - id: document
    title: The document
    questions:
      - {key: area, read: area, ask: "Which area are the arrangements for?", help: "For example, Milton Keynes."}
      - {key: title, read: text, ask: "What is the title of the document?"}
      - {key: name, read: text, skip: true, ask: "Who publishes it?", help: "The name of the partnership."}
      - key: first-day
        read: first-day
        ask: When does it come into force?
        help: Give the date as it appears in the document, such as 1 April 2027, April 2027 or 2027.

  - id: levels
    title: Levels of need
    questions:
      - {key: levels, read: number, most: 9, ask: "How many levels of need does it have?", help: "You will be asked about each level, starting with the lowest."}

  - id: level-N
    title: Level N
    repeats: levels
    questions:
      - {key: level-N-name, read: text, ask: "What is level N called?"}
      - key: level-N-duty
        read: duty
        ask: What is the duty towards a child at level N?
        choices:
          universal: Universal services
          early-help: Early help
          section-17: Child in need (section 17)
          section-17-or-47: "Children's social care: section 17, or section 47 where there is significant harm"
          section-47: Child protection (section 47)
        also:
          universal: [universal offer, universal provision]
          early-help: [early help, targeted early help, targeted help, targeted support, early intervention]
          section-17: [child in need, children in need, CIN, s17, sec 17, section 17]
          section-17-or-47: [s17 or s47, s17 or 47, s17/s47, s17/47, s17 and s47, section 17 or section 47, section 17/47,
                             section 17 and 47, section 17 and section 47, children's social care]
          section-47: [child protection, CP, s47, sec 47, section 47, section 47 enquiry]
      - key: level-N-facts
        read: facts
        ask: Which of these questions lead to level N if the answer is yes?
        help: One yes is enough, and the highest level applies. Legal duties towards a child apply at every level.
        national:
          [good-progress, single-need-met-by-universal, additional-need, needs-unclear, increasing-unmet-need,
           complex-needs, bullying, child-misuses-substances, mental-health-problems-in-the-family,
           substance-misuse-in-the-family, young-carer, disabled, privately-fostered, homeless-at-16-or-17,
           significant-welfare-concern, health-or-development-impaired, neglect, domestic-abuse, self-harm, goes-missing,
           exploitation, radicalisation, unexplained-injury, abuse, child-sexual-exploitation, criminal-exploitation,
           likely-significant-harm, significant-harm, immediate-danger, suicidal, sexual-abuse,
           non-mobile-baby-with-bruise]
      - &page {key: page, read: page, skip: true, ask: "Which page is that on?", help: "For example, 12, 12-13 or section 3.2."}

  - id: contacts
    title: Who to contact
    questions:
      - key: contacts
        read: number
        most: 12
        ask: How many contacts does it give for concerns about a child?
        help: For example, the front door, the out-of-hours team, an advice line for schools or the designated officer.

  - id: contact-N
    title: Contact N
    repeats: contacts
    questions:
      - {key: contact-N-name, read: text, ask: "What is it called?", help: "Give a team or a post, not a person's name."}
      - key: contact-N-when
        read: choice
        ask: When does it take concerns?
        choices:
          office-hours: In office hours
          out-of-hours: Out of office hours
          always: At any time
          allegations: It takes allegations against people who work with children
        also:
          office-hours: [daytime, working hours]
          out-of-hours: [outside office hours, after hours]
          always: [24/7, 24 hours, any time, at any hour, all hours]
      - key: contact-N-hours
        when: {contact-N-when: office-hours}
        read: hours
        ask: What are its opening hours?
        help: For example, 8.30am to 5pm.
      - key: contact-N-for
        read: choices
        ask: Who is it for?
        choices:
          anybody: Anyone
          professional: All professionals
          teacher: Teachers
          nurse: Nurses
          police-officer: Police officers
          public: The public
          parent: Parents
        also:
          anybody: [everyone, everybody, anyone, all]
          professional: [professionals, practitioners, practitioner, all practitioners]
          teacher: [schools, school staff]
          police-officer: [police]
          public: [members of the public, general public]
          parent: [carers, families]
      - {key: contact-N-telephone, read: telephone, ask: "What is its telephone number?"}
      - *page

  - id: ladder
    title: Disagreements
    questions:
      - {key: steps, read: number, most: 12, ask: "How many stages does the escalation process have?"}
      - key: ladder-for
        when: {steps: some}
        read: choice
        ask: Whose disagreements does the process cover?
        help: If the document does not say, choose any agencies.
        choices:
          anybody: "Any agencies, such as a school and social care, including the safeguarding partners"
          practitioners: "Practitioners of any agency, about a child. The partners have a separate process"
          partners: "Only the safeguarding partners: the council, health and the police"
        also:
          anybody: [everyone, everybody, anyone, all, any agency, any agencies, all agencies,
                    "Any agencies, such as a school and social care, and the partners too"]
          practitioners: [professionals, "Practitioners of any agency, about a child; the partners have other steps"]
          partners: [safeguarding partners, statutory partners, three partners]
      - *page

  - id: step-N
    title: Stage N of an escalation
    repeats: steps
    questions:
      - {key: step-N-who, read: text, ask: "Who tries to resolve the disagreement at stage N?", help: "For example, the team managers of both agencies."}
      - key: step-N-side
        when: {step-N-who: given}
        read: choice
        ask: Do they work for the agencies that disagree?
        choices: {"yes": "Yes", "no": "No, they are above or independent of those agencies"}
        also: {"no": ["No, they stand above or outside them"]}
      - {key: step-N-limit, read: limit, ask: "How long do they have?", help: "For example, 5 working days, two weeks or 48 hours."}
      - key: step-N-days
        when: {step-N-limit: days}
        read: choice
        ask: Which type of days?
        choices: {working: Working days, calendar: Calendar days, school: School days}
      - key: step-N-from
        only: first
        when: {step-N-limit: given}
        read: choice
        ask: When does that time start?
        choices: {raised: From when the disagreement is raised}
      - key: step-N-from
        only: later
        when: {step-N-limit: given}
        read: choice
        ask: When does that time start?
        choices: {step: From when it reaches this stage, raised: From when the disagreement was first raised}
        also: {step: [From when it reaches this step]}
      - key: step-N-final
        only: last
        read: choice
        ask: Is their decision final?
        choices: {"yes": "Yes", "no": "No"}
      - *page

  - id: quorum
    title: Quorum
    questions:
      - {key: body, read: text, ask: "Which meeting takes the partnership's decisions?", help: "For example, the Executive."}
      - key: quorum-members
        when: {body: given}
        read: number
        least: 1
        most: 100
        skip: true
        ask: How many members must be present?
        if-share: A pack cannot store a fraction. Give the number of members instead, rounded up.
      - key: quorum-agencies
        when: {body: given}
        read: choices
        skip: true
        ask: Which agencies must be present?
        choices: &agencies
          local-authority: The council
          health: Health
          police: The police
          school: Schools
          probation: Probation
          voluntary-organisation: The voluntary sector
        also: &agencies-also
          local-authority: [council, local authority, LA, children's services, children's social care, social care,
                            all, all of them, all three, all partners, three partners, safeguarding partners]
          health: [health, NHS, ICB, integrated care board, CCG,
                   all, all of them, all three, all partners, three partners, safeguarding partners]
          police: [police, constabulary,
                   all, all of them, all three, all partners, three partners, safeguarding partners]
          school: [schools, education, all, all of them]
          probation: [probation service, all, all of them]
          voluntary-organisation: [voluntary sector, voluntary, third sector, VCS, VCSE, charities, all, all of them]
      - key: quorum-of-them
        when: {quorum-agencies: several}
        read: number
        least: 1
        of: quorum-agencies
        skip: true
        ask: How many of those agencies must be present?
        if-share: A pack cannot store a fraction. Give the number of agencies instead, rounded up.
        help: Leave this empty if they must all be present.
      - key: quorum-chair
        when: {body: given}
        read: choice
        ask: If too few are present, can the chair decide to go ahead?
        choices: {"yes": "Yes", "no": "No"}
      - *page

  - id: votes
    title: Who votes
    when: {body: given}
    questions:
      - {key: voters, read: choices, ask: "Which agencies have a vote?", choices: *agencies, also: *agencies-also}
      - key: vote-rule
        when: {voters: given}
        read: choice
        ask: How many votes does a decision need?
        choices: {majority: More than half of them, all: All of them}
        also:
          majority: [simple majority, a majority, a simple majority, majority vote, by majority, more than half]
          all: [unanimous, unanimously, unanimity, unanimous vote, everyone, everybody]
      - *page

  - id: fund
    title: Contributions
    questions:
      - {key: local-authority-gives, read: money, ask: "How much does the council contribute each year?", help: "For example, £20,000 or 20k."}
      - {key: health-gives, read: money, ask: "How much does health contribute?"}
      - {key: police-gives, read: money, ask: "How much do the police contribute?"}
      - {key: givers, read: number, most: 20, skip: true, ask: "How many other organisations contribute?"}
      - *page

  - id: giver-N
    title: Other contributor N
    repeats: givers
    questions:
      - {key: giver-N-name, read: text, ask: "Who is the contributor?", help: "For example, probation."}
      - {key: giver-N-gives, when: {giver-N-name: given}, read: money, ask: "How much do they contribute each year?"}
      - *page

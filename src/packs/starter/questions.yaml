# SPDX-License-Identifier: LGPL-2.1-or-later
# What somebody is asked who has a document and wants its pack; src/authoring/safeguard-interview.c reads it.
#   repeats  a screen comes as often as that answer says; N in its id, its keys and its words is the number
#   only     the question is for the first, a later or the last of them
#   when     it is asked if each of those answers has that value or is of that sort; `given`: has any
#   read     how the answer is read; `national` are choices, in the words of the national facts
#   also     other words for each choice; capitals, blanks, full stops and a first "the" do not count
#   if-share what is said to "half" or "50%" in the place of a number
#   least, most  of a number; `of`: no more than were chosen there
#   skip     an empty answer is one
# A list of choices never depends on an answer: people type their numbers.
screens:
  - id: document
    title: The document
    questions:
      - {key: area, read: area, ask: "Whose arrangements are they?", help: "The area, such as Milton Keynes."}
      - {key: title, read: text, ask: "What is the title of the document?"}
      - {key: name, read: text, skip: true, ask: "Who publishes it?", help: "The name of the partnership."}
      - key: first-day
        read: first-day
        ask: From when is it in force?
        help: "As the document has it: 1 April 2027, April 2027 or 2027."

  - id: levels
    title: Levels of need
    questions:
      - {key: levels, read: number, most: 9, ask: "How many levels of need has it?", help: "They are asked from the lowest up."}

  - id: level-N
    title: Level N
    repeats: levels
    questions:
      - {key: level-N-name, read: text, ask: "What is level N called?"}
      - key: level-N-duty
        read: duty
        ask: What is owed to a child at level N?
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
        ask: A yes to which of these questions leads to level N?
        help: "One is enough, and the highest level counts. What the law owes a child stays owed at any level."
        national:
          [good-progress, single-need-met-by-universal, additional-need, needs-unclear, increasing-unmet-need,
           complex-needs, bullying, child-misuses-substances, mental-health-problems-in-the-family,
           substance-misuse-in-the-family, young-carer, disabled, privately-fostered, homeless-at-16-or-17,
           significant-welfare-concern, health-or-development-impaired, neglect, domestic-abuse, self-harm, goes-missing,
           exploitation, radicalisation, unexplained-injury, abuse, child-sexual-exploitation, criminal-exploitation,
           likely-significant-harm, significant-harm, immediate-danger, suicidal, sexual-abuse,
           non-mobile-baby-with-bruise]
      - &page {key: page, read: page, skip: true, ask: "On which page does that stand?", help: "Such as 12, 12-13 or section 3.2."}

  - id: contacts
    title: Whom to contact
    questions:
      - key: contacts
        read: number
        most: 12
        ask: How many places does it name for somebody who is worried about a child?
        help: "Such as the front door, the team out of hours, a line for schools, the designated officer."

  - id: contact-N
    title: Contact N
    repeats: contacts
    questions:
      - {key: contact-N-name, read: text, ask: "What is it called?", help: "A team or a post; no person."}
      - key: contact-N-when
        read: choice
        ask: When does it take concerns?
        choices:
          office-hours: In office hours
          out-of-hours: Out of office hours
          always: At any hour
          allegations: It takes allegations against people who work with children
        also:
          office-hours: [daytime, working hours]
          out-of-hours: [outside office hours, after hours]
          always: [24/7, 24 hours, any time, at any time, all hours]
      - key: contact-N-hours
        when: {contact-N-when: office-hours}
        read: hours
        ask: From when until when?
        help: Such as 8.30am to 5pm.
      - key: contact-N-for
        read: choices
        ask: Whom is it for?
        choices:
          anybody: Anybody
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
      - {key: steps, read: number, most: 12, ask: "In how many steps does a disagreement go up?"}
      - key: ladder-for
        when: {steps: some}
        read: choice
        ask: Whose disagreements are the steps for?
        help: Where the document does not say, they are for anybody's.
        choices:
          anybody: "Any agencies, such as a school and social care, and the partners too"
          practitioners: "Practitioners of any agency, about a child; the partners have other steps"
          partners: "Only the safeguarding partners: the council, health and the police"
        also:
          anybody: [everyone, everybody, anyone, all, any agency, any agencies, all agencies]
          practitioners: [professionals]
          partners: [safeguarding partners, statutory partners, three partners]
      - *page

  - id: step-N
    title: Step N of a disagreement
    repeats: steps
    questions:
      - {key: step-N-who, read: text, ask: "Who tries to settle it at step N?", help: "Such as: the team managers of both agencies."}
      - key: step-N-side
        when: {step-N-who: given}
        read: choice
        ask: Are they of the agencies that disagree?
        choices: {"yes": "Yes", "no": "No, they stand above or outside them"}
      - {key: step-N-limit, read: limit, ask: "How long have they?", help: "Such as 5 working days, two weeks or 48 hours."}
      - key: step-N-days
        when: {step-N-limit: days}
        read: choice
        ask: Which kind of day?
        choices: {working: Working days, calendar: Calendar days, school: School days}
      - key: step-N-from
        only: first
        when: {step-N-limit: given}
        read: choice
        ask: Counted from when?
        choices: {raised: From when the disagreement is raised}
      - key: step-N-from
        only: later
        when: {step-N-limit: given}
        read: choice
        ask: Counted from when?
        choices: {step: From when it reaches this step, raised: From when the disagreement was first raised}
      - key: step-N-final
        only: last
        read: choice
        ask: Does what they decide end the matter?
        choices: {"yes": "Yes", "no": "No"}
      - *page

  - id: quorum
    title: Who must be present
    questions:
      - {key: body, read: text, ask: "Which meeting takes the partnership's decisions?", help: "Such as: the Executive."}
      - key: quorum-members
        when: {body: given}
        read: number
        least: 1
        most: 100
        skip: true
        ask: How many members must be present?
        if-share: "A pack holds no share: give the number of members that it comes to, rounded up."
      - key: quorum-agencies
        when: {body: given}
        read: choices
        skip: true
        ask: Which agencies must be there?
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
        ask: How many of them are enough?
        if-share: "A pack holds no share: give the number of agencies that it comes to, rounded up."
        help: Leave it empty if all must be there.
      - key: quorum-chair
        when: {body: given}
        read: choice
        ask: May the chair decide where too few are there?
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
        ask: What carries a decision?
        choices: {majority: More than half of them, all: All of them}
        also:
          majority: [simple majority, a majority, a simple majority, majority vote, by majority, more than half]
          all: [unanimous, unanimously, unanimity, unanimous vote, everyone, everybody]
      - *page

  - id: fund
    title: What partners give
    questions:
      - {key: local-authority-gives, read: money, ask: "What does the council give in a year?", help: "Such as £20,000 or 20k."}
      - {key: health-gives, read: money, ask: "What does health give?"}
      - {key: police-gives, read: money, ask: "What do the police give?"}
      - {key: givers, read: number, most: 20, skip: true, ask: "How many others give money?"}
      - *page

  - id: giver-N
    title: Other contributor N
    repeats: givers
    questions:
      - {key: giver-N-name, read: text, ask: "Who is it?", help: "Such as: probation."}
      - {key: giver-N-gives, when: {giver-N-name: given}, read: money, ask: "What do they give in a year?"}
      - *page

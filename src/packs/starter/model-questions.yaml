# SPDX-License-Identifier: LGPL-2.1-or-later
# The questions for a partnership that starts from the model arrangements. The keys are those of questions.yaml, and:
#   suggests  what the model has, which an empty answer keeps
#   unless    where an area's own rule would be; if it has one, an empty answer keeps that instead
#   checks    the part of the overlay that has to load with this answer
#   usual     the model's entries of a list; if the answer has more or fewer, the screen that repeats it is asked
screens:
  - id: adoption
    title: Adopting the model
    questions:
      - {key: area, read: council, ask: "Which council's area is this for?", help: "For example, Milton Keynes."}
      - key: first-day
        read: start-date
        suggests: today
        ask: From what date do these arrangements apply?
        help: For example, 1 April 2027.
      - {key: adopted-by, read: text, suggests: the lead safeguarding partners, ask: "Who agreed them?", help: Give a group or a post.}
      - key: expired-edition
        only: expired
        read: choice
        suggests: the model replaces them
        ask: The arrangements that libsafeguard includes for your area have expired. Do you still follow them?
        choices:
          replace: No. Replace them with the model
          adopt: Yes. Adopt them again, and use the model for anything they do not cover
        also:
          adopt: ["Yes. Adopt them again, and use the model for what they lack"]

  - id: contacts
    title: Who to contact
    questions:
      - {key: by-day, read: full-telephone, skip: true, ask: "What is the telephone number of the front door?"}
      - {key: at-night, read: telephone, skip: true, ask: "What is the telephone number outside office hours?"}

  - id: levels
    title: Levels of need
    questions:
      - key: level-names
        read: names
        checks: levels
        unless: [thresholds/levels, thresholds/unnumbered-levels]
        usual: [universal, early-help, section-17, section-47]
        suggests: Universal, Early help, Child in need, Child protection
        ask: What are your levels of need called?
        help: Start with the lowest, and separate them with commas.

  - id: level-N
    title: Level N
    repeats: level-names
    questions:
      - key: level-N-duty
        read: duty
        checks: levels
        ask: What is the duty towards a child at level N?
        choices:
          universal: Universal services
          early-help: Early help
          section-17: Child in need (section 17)
          section-17-or-47: "Children's social care: section 17, or section 47 if there is significant harm"
          section-47: Child protection (section 47)

  - id: groups
    title: Groups
    questions:
      - {key: executive-name, read: text, suggests: the executive, unless: [governance/bodies/executive/name],
         ask: "What is your executive called?"}
      - key: executive-quorum
        read: quorum
        suggests: all three partners
        unless: [governance/bodies/executive/quorum/rows, governance/quorum/executive/rows]
        ask: What is its quorum?
        help: &quorums For example, "two partners", "5 members and the police" or "half of the members and all three partners".
      - {key: executive-size, when: {executive-quorum: fraction}, read: number, least: 1, most: 100, checks: size,
         ask: "How many members does it have?"}
      - key: groups
        read: number
        most: 100
        suggests: the quality assurance and the practice and learning subgroups
        ask: How many other groups do you want to add or change?

  - id: group-N
    title: Group N
    repeats: groups
    questions:
      - {key: group-N-name, read: text, ask: "What is group N called?"}
      - {key: group-N-quorum, read: quorum, suggests: "all three partners, or two if the chair decides", ask: "What is its quorum?", help: *quorums}
      - {key: group-N-size, when: {group-N-quorum: fraction}, read: number, least: 1, most: 100, checks: size,
         ask: "How many members does it have?"}

  - id: timescales
    title: Timescales
    questions:
      - key: stage-days
        read: day-counts
        usual: [The practitioners, The line managers, The senior managers, The delegated safeguarding partners]
        suggests: 2, 3, 5, 10
        unless: [escalation/ladders/between-practitioners/stages]
        ask: How many working days are allowed for each stage of an escalation?
        help: Give a number for each stage, and separate them with commas.
      - key: agency-returns
        read: number
        least: 1
        most: 15
        suggests: "10"
        unless: [timescales/agency-returns/limit]
        ask: In a rapid review, how many working days do agencies have to send their returns?

  - id: stage-N
    title: Stage N of an escalation
    repeats: stage-days
    questions:
      - {key: stage-N-who, read: text, checks: stages, ask: "Who is responsible at stage N?", help: "For example, team managers."}

  - id: fund
    title: The pooled fund
    questions:
      - {key: total, read: money, skip: true, ask: "What is the yearly budget?", help: "For example, £240,000."}
      - {key: police-share, when: {total: given}, read: share, checks: shares, ask: "How much do the police contribute?", help: &shares "An amount, a percentage or \"the rest\"."}
      - {key: health-share, when: {total: given}, read: share, checks: shares, ask: "How much does health contribute?", help: *shares}
      - {key: local-authority-share, when: {total: given}, read: share, checks: shares, suggests: the rest,
         ask: "How much does the council contribute?", help: *shares}

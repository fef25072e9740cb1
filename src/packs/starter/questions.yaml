# SPDX-License-Identifier: LGPL-2.1-or-later
# What somebody is asked who has a document and wants its pack; src/policy/safeguard-interview.c reads it.
#   repeats  a screen comes as often as that answer says; N in its id, its keys and its words is the number
#   only     the question is for the first, a later or the last of them
#   when     it is asked if each of those answers has that value or is of that sort; `given`: has any
#   read     how the answer is read; `national` are choices, in the words of the national facts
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
           likely-significant-harm, significant-harm, immediate-danger]
      - &page {key: page, read: page, skip: true, ask: "On which page does that stand?", help: "Such as 12, 12-13 or section 3.2."}

# SPDX-License-Identifier: LGPL-2.1-or-later
## An escalation process with a timescale for each stage
## managers = 5: How many working days do the managers have to resolve it?
## executive = 10: How many working days does the Executive have to decide?
actors:
  executive:
    name: the Executive
    cite: {document: arrangements, section: "FILL IN: the section of the document"}

timescales:
  managers-settle:
    name: The managers resolve a disagreement
    limit: @managers@ working days
    starts: entered-managers
    met-by: left-managers
    cite: {document: arrangements, section: "FILL IN: the section of the document"}
  executive-decides:
    name: The Executive decides on a disagreement
    limit: @executive@ working days
    starts: entered-executive
    met-by: decided
    holder: executive
    cite: {document: arrangements, section: "FILL IN: the section of the document"}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between agencies, such as a school and social care
      stages: &recipe-steps
        - id: managers
          name: The managers of the agencies meet
          do: resolve it with the other agency
          holder: parties
          leads-to: [executive]
          clocks: [managers-settle]
          cite: {document: arrangements, section: "FILL IN: the section of the document"}
        - id: executive
          name: The Executive decides
          do: decide
          holder: executive
          final: true
          clocks: [executive-decides]
          cite: {document: arrangements, section: "FILL IN: the section of the document"}
      acts: &recipe-acts
        decided:
          name: The Executive decides
          by: executive
          in: [executive]
          closes: decided
          cite: {document: arrangements, section: "FILL IN: the section of the document"}
      cite: {document: arrangements, section: "FILL IN: the section of the document"}
    between-partners:
      name: A disagreement between the safeguarding partners
      when: partners-only
      stages: *recipe-steps
      acts: *recipe-acts
      cite: {document: arrangements, section: "FILL IN: the section of the document"}

# SPDX-License-Identifier: LGPL-2.1-or-later
## A disagreement that goes up in steps, each with its limit
## managers = 5: Within how many working days do the managers settle it?
## executive = 10: Within how many working days does the Executive decide?
actors:
  executive:
    name: the Executive
    cite: {document: arrangements, section: "FILL IN: where this stands"}

timescales:
  managers-settle:
    name: The managers settle a disagreement
    limit: @managers@ working days
    starts: entered-managers
    met-by: left-managers
    cite: {document: arrangements, section: "FILL IN: where this stands"}
  executive-decides:
    name: The Executive decides on a disagreement
    limit: @executive@ working days
    starts: entered-executive
    met-by: decided
    holder: executive
    cite: {document: arrangements, section: "FILL IN: where this stands"}

escalation:
  ladders:
    between-practitioners:
      name: A disagreement between agencies, such as a school and social care
      stages: &recipe-steps
        - id: managers
          name: The managers of the agencies meet
          do: settle it with the other agency
          holder: parties
          leads-to: [executive]
          clocks: [managers-settle]
          cite: {document: arrangements, section: "FILL IN: where this stands"}
        - id: executive
          name: The Executive decides
          do: decide
          holder: executive
          final: true
          clocks: [executive-decides]
          cite: {document: arrangements, section: "FILL IN: where this stands"}
      acts: &recipe-acts
        decided:
          name: The Executive decides
          by: executive
          in: [executive]
          closes: decided
          cite: {document: arrangements, section: "FILL IN: where this stands"}
      cite: {document: arrangements, section: "FILL IN: where this stands"}
    between-partners:
      name: A disagreement between the safeguarding partners
      when: partners-only
      stages: *recipe-steps
      acts: *recipe-acts
      cite: {document: arrangements, section: "FILL IN: where this stands"}

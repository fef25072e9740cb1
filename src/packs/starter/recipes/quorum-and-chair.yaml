# SPDX-License-Identifier: LGPL-2.1-or-later
## A quorum, with the chair deciding if it is not met
## members = 5: How many members make a quorum?
actors:
  executive:
    name: the Executive
    cite: {document: arrangements, section: "FILL IN: the section of the document"}

governance:
  bodies:
    executive:
      name: the Executive
      kind: executive
      cite: {document: arrangements, section: "FILL IN: the section of the document"}
  quorum:
    executive:
      rows:
        - id: enough-members
          when: {members: {at-least: @members@}}
          then: quorate
          cite: {document: arrangements, section: "FILL IN: the section of the document"}
        - id: chair-decides
          when: otherwise
          then: chair-decides
          cite: {document: arrangements, section: "FILL IN: the section of the document"}
      cite: {document: arrangements, section: "FILL IN: the section of the document"}

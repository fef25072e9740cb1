# SPDX-License-Identifier: LGPL-2.1-or-later
## Each partner contributes the same amount every year
## pounds = 50000: How many pounds does each partner contribute?
funding:
  pool:
    says: The partners pay into one fund.
    cite: {document: arrangements, section: "FILL IN: the section of the document"}
  headings:
    contributions:
      name: Contributions
      kind: income
      cite: {document: arrangements, section: "FILL IN: the section of the document"}
    work:
      name: Work of the partnership
      kind: expenditure
      cite: {document: arrangements, section: "FILL IN: the section of the document"}
  contributors:
    local-authority:
      name: the council
      heading: contributions
      cite: {document: arrangements, section: "FILL IN: the section of the document"}
    health:
      name: the integrated care board
      heading: contributions
      cite: {document: arrangements, section: "FILL IN: the section of the document"}
    police:
      name: the police
      heading: contributions
      cite: {document: arrangements, section: "FILL IN: the section of the document"}
  shares:
    says: Each of the three partners contributes the same amount every year.
    for-each:
      - {of: [local-authority, health, police], pence: @pounds@}
    cite: {document: arrangements, section: "FILL IN: the section of the document"}

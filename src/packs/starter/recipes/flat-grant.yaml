# SPDX-License-Identifier: LGPL-2.1-or-later
## Each partner gives the fund the same sum every year
## pounds = 50000: How many pounds does each partner give?
funding:
  pool:
    says: The partners pay into one fund.
    cite: {document: arrangements, section: "FILL IN: where this stands"}
  headings:
    contributions:
      name: Contributions
      kind: income
      cite: {document: arrangements, section: "FILL IN: where this stands"}
    work:
      name: Work of the partnership
      kind: expenditure
      cite: {document: arrangements, section: "FILL IN: where this stands"}
  contributors:
    local-authority:
      name: the council
      heading: contributions
      cite: {document: arrangements, section: "FILL IN: where this stands"}
    health:
      name: the integrated care board
      heading: contributions
      cite: {document: arrangements, section: "FILL IN: where this stands"}
    police:
      name: the police
      heading: contributions
      cite: {document: arrangements, section: "FILL IN: where this stands"}
  shares:
    says: Each of the three partners gives the same sum every year.
    for-each:
      - {of: [local-authority, health, police], pence: @pounds@}
    cite: {document: arrangements, section: "FILL IN: where this stands"}

# SPDX-License-Identifier: LGPL-2.1-or-later
# A made-up area whose fund accepts any name and has shares in the short form.
safeguard-pack: 1
id: sharewick-2026
area: sharewick
builds-on: [england]
in-force: {from: 2026-04-01}
sources:
  rules: {title: Sharewick's arrangements}
funding:
  accepts-any: true
  headings:
    contributions: {name: Contributions, kind: income, cite: {document: rules}}
  contributors:
    local-authority: {name: the council, heading: contributions, cite: {document: rules}}
    health: {name: health, heading: contributions, cite: {document: rules}}
    police: {name: the police, heading: contributions, cite: {document: rules}}
  shares:
    total: £240,000
    police: £20,000
    health: 30%
    local-authority: the rest
    years:
      2027-28:
        total: £250,000

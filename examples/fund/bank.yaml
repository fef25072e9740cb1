# SPDX-License-Identifier: LGPL-2.1-or-later
# Rules for converting the rows of a bank statement into fund events.
safeguard-mapping: 1
source: bank
columns: {date: Date, description: Details, amount: Amount}
date-format: DD/MM/YYYY
rules:
  - {when: {description: {contains: GMP}}, then: {type: received, from: police}}
  - {when: {description: {begins: Salaries}}, then: {type: spent, heading: staffing}}

# SPDX-License-Identifier: LGPL-2.1-or-later
# An invented decision that ends one of Stockport's duties.
safeguard-pack: 1
id: ended-duty
overlays: stockport
title: The subgroup stops reporting
in-force: {from: 2020-01-01}
sources: {minutes: {title: Minutes}}
governance:
  sunset:
    - id: quality-assurance-reports-end
      what: the subgroup reports each quarter
      by: 2020-02-15
      clocks: [quality-assurance-report]
      cite: {document: minutes}

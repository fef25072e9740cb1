# SPDX-License-Identifier: LGPL-2.1-or-later
# Invented terms, so that school days can be counted in each year that the tests use.
safeguard-pack: 1
id: school-terms
overlays: england
title: School terms
in-force: {from: 2010-04-01}
calendar:
  school:
    terms:
      - {from: 2014-09-01, to: 2015-03-31}
      - {from: 2015-09-01, to: 2016-03-31}
      - {from: 2020-09-01, to: 2021-03-31}
      - {from: 2026-09-01, to: 2027-03-31}

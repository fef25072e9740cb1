# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-count-table.c',
  'safeguard-disclosure-cycles.c',
  'safeguard-disclosure-long-sums.c',
  'safeguard-disclosure-search.c',
  'safeguard-disclosure-series.c',
  'safeguard-disclosure.c',
)

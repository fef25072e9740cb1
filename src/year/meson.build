# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-year-fund.c',
  'safeguard-year-new-workbook.c',
  'safeguard-year-records.c',
  'safeguard-year-rules-attendance.c',
  'safeguard-year-rules-decisions.c',
  'safeguard-year-rules-disputes.c',
  'safeguard-year-rules-duties.c',
  'safeguard-year-rules-fund.c',
  'safeguard-year-rules-incidents.c',
  'safeguard-year-rules-meetings.c',
  'safeguard-year-rules-risks.c',
  'safeguard-year-rules.c',
)

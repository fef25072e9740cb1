# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-report-actions.c',
  'safeguard-report-figures.c',
  'safeguard-report-learning.c',
  'safeguard-report-making.c',
  'safeguard-report-numbers.c',
  'safeguard-report-partnership.c',
  'safeguard-report-write.c',
  'safeguard-report.c',
  'safeguard-figures-shares.c',
  'safeguard-figures-totals.c',
  'safeguard-figures.c',
  'safeguard-report-check.c',
  'safeguard-report-page.c',
  'safeguard-report-public.c',
)

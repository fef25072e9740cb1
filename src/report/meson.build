# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-figures-shares.c',
  'safeguard-figures-totals.c',
  'safeguard-figures.c',
  'safeguard-report-check.c',
  'safeguard-report-page.c',
  'safeguard-report-public.c',
)

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-casework-additions.c',
  'safeguard-casework-clocks.c',
  'safeguard-casework-conditions.c',
  'safeguard-casework-drift.c',
  'safeguard-casework-endings.c',
  'safeguard-casework-holds.c',
  'safeguard-casework-index.c',
  'safeguard-casework-imports.c',
  'safeguard-casework-old-tasks.c',
  'safeguard-casework-reopening.c',
  'safeguard-casework-reports.c',
  'safeguard-casework-rules.c',
  'safeguard-casework-steps.c',
  'safeguard-casework-tasks.c',
  'safeguard-casework-warnings.c',
  'safeguard-casework.c',
)

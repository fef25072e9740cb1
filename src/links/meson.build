# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-link-ages.c',
  'safeguard-link-concerns.c',
  'safeguard-link-decisions.c',
  'safeguard-link-duties.c',
  'safeguard-link-endings.c',
  'safeguard-link-matters-arising.c',
  'safeguard-link-missing-fields.c',
  'safeguard-link-offers.c',
  'safeguard-link-progress.c',
  'safeguard-link-recommendations.c',
  'safeguard-link-reports.c',
  'safeguard-linked-record.c',
  'safeguard-update-all.c',
  'safeguard-update.c',
)

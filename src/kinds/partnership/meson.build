# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-held-meetings.c',
  'safeguard-kind-partnership.c',
  'safeguard-partnership-duties.c',
  'safeguard-partnership-new-dates.c',
  'safeguard-partnership-new-leads.c',
  'safeguard-partnership-pack-events.c',
  'safeguard-partnership-post-tests.c',
  'safeguard-partnership-priorities.c',
  'safeguard-partnership-registers.c',
  'safeguard-partnership-team.c',
  'safeguard-partnership-third-partner.c',
)

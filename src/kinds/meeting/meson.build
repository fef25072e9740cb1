# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-kind-meeting.c',
  'safeguard-meeting-check.c',
  'safeguard-meeting-checklist.c',
  'safeguard-meeting-convert.c',
  'safeguard-meeting-dates.c',
  'safeguard-meeting-decision-steps.c',
  'safeguard-meeting-events.c',
  'safeguard-meeting-fields.c',
  'safeguard-meeting-members.c',
  'safeguard-meeting-motions.c',
  'safeguard-meeting-referrals.c',
  'safeguard-meeting-result-summary.c',
  'safeguard-meeting-schedule.c',
  'safeguard-meeting-tables.c',
  'safeguard-meeting-unused.c',
  'safeguard-meeting-votes.c',
)

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-diary-checklist.c',
  'safeguard-diary-entry.c',
  'safeguard-diary-icalendar.c',
  'safeguard-diary-queries.c',
  'safeguard-diary-redate.c',
  'safeguard-diary-revisions.c',
  'safeguard-diary.c',
  'safeguard-due-wheel.c',
  'safeguard-earlier-calendar.c',
  'safeguard-move.c',
)

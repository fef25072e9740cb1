# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-note-dispute.c',
  'safeguard-note-journey.c',
  'safeguard-note.c',
  'safeguard-relative-date.c',
)

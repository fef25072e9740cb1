# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-acts.c',
  'safeguard-case-convert.c',
  'safeguard-case-events.c',
  'safeguard-case-facts.c',
  'safeguard-case-file.c',
  'safeguard-case-notes.c',
  'safeguard-checklist-procedure.c',
  'safeguard-entry-order.c',
  'safeguard-episodes.c',
  'safeguard-imported.c',
  'safeguard-note-review.c',
  'safeguard-stored-note.c',
  'safeguard-text-danger.c',
  'safeguard-unused-acts.c',
  'safeguard-vote-event.c',
  'safeguard-worded-item.c',
)

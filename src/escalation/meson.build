# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-dispute-lead-partners.c',
  'safeguard-dispute-note.c',
  'safeguard-dispute-position.c',
  'safeguard-dispute-restart.c',
  'safeguard-dispute-ruling.c',
  'safeguard-dispute-summary.c',
  'safeguard-dispute.c',
  'safeguard-escalation-check.c',
  'safeguard-escalation-compile.c',
  'safeguard-escalation-covers.c',
  'safeguard-escalation-diff.c',
  'safeguard-escalation.c',
)

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-incident-acts.c',
  'safeguard-incident-events.c',
  'safeguard-incident-ruling-findings.c',
  'safeguard-incident-ruling.c',
  'safeguard-incident-stance.c',
  'safeguard-incident-summary.c',
  'safeguard-incident.c',
  'safeguard-review-counted-back.c',
  'safeguard-review-ruling.c',
  'safeguard-review-steps.c',
  'safeguard-review-summary.c',
  'safeguard-review.c',
  'safeguard-reviews-check.c',
  'safeguard-reviews-compile.c',
  'safeguard-reviews-diff.c',
  'safeguard-reviews.c',
)

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-journey-concern.c',
  'safeguard-journey-duties.c',
  'safeguard-journey-episode.c',
  'safeguard-journey-findings.c',
  'safeguard-journey-harm.c',
  'safeguard-journey-levels.c',
  'safeguard-journey-protection.c',
  'safeguard-journey-ruling.c',
)

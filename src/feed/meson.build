# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-sync-checks.c',
  'safeguard-sync-remnants.c',
  'safeguard-sync-store.c',
  'safeguard-sync-ties.c',
  'safeguard-sync.c',
)

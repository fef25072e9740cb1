# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-audit-check.c',
  'safeguard-audit-checklist.c',
  'safeguard-audit-fields.c',
  'safeguard-kind-audit.c',
)

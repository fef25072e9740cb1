# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-cell.c',
  'safeguard-extract-text.c',
  'safeguard-extract.c',
  'safeguard-month-first.c',
)

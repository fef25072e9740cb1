# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-cell.c',
  'safeguard-date-format.c',
  'safeguard-extract-text.c',
  'safeguard-extract.c',
  'safeguard-heading.c',
  'safeguard-markup-decode.c',
  'safeguard-markup.c',
  'safeguard-month-first.c',
  'safeguard-sheet-cells.c',
  'safeguard-sum.c',
  'safeguard-workbook-opendocument.c',
  'safeguard-workbook-part.c',
  'safeguard-workbook-sheet.c',
  'safeguard-workbook-styles.c',
  'safeguard-workbook.c',
)

# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-chart-docx.c',
  'safeguard-chart-html.c',
  'safeguard-chart.c',
  'safeguard-csv-writer.c',
  'safeguard-docx-package.c',
  'safeguard-listing.c',
  'safeguard-markup-writer.c',
  'safeguard-paper-docx.c',
  'safeguard-paper-html.c',
  'safeguard-paper.c',
  'safeguard-printed-page.c',
  'safeguard-table.c',
  'safeguard-workbook-check.c',
  xlsx_dep.found() ? 'safeguard-workbook-writer.c' : 'safeguard-workbook-writer-none.c',
)

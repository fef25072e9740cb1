# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard_sources += files(
  'safeguard-search-describe.c',
  'safeguard-search-entries.c',
  'safeguard-search-kinds.c',
  'safeguard-search-rank.c',
  'safeguard-search-words.c',
  'safeguard-search.c',
)

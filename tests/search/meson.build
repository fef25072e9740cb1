# SPDX-License-Identifier: LGPL-2.1-or-later
test('search-names',
  executable('test-search-names', 'test-names.c', include_directories: test_inc, dependencies: internal_dep),
  env: fatal_env, suite: ['unit', 'search'], protocol: 'tap', timeout: 120)

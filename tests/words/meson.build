# SPDX-License-Identifier: LGPL-2.1-or-later
test('words',
  executable('test-words', 'test-words.c', include_directories: test_inc, dependencies: internal_dep),
  env: fatal_env, suite: ['unit', 'words'], protocol: 'tap')
if meson.can_run_host_binaries()
  test('words-learned', python, args: [learn_points, '--check'], suite: ['unit', 'words'], timeout: 60)
endif

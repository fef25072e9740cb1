# SPDX-License-Identifier: LGPL-2.1-or-later
test('journey-journey',
  executable('test-journey', 'test-journey.c', include_directories: test_inc, dependencies: safeguard_dep),
  env: fatal_env, suite: ['unit', 'journey'], protocol: 'tap')

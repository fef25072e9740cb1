# SPDX-License-Identifier: LGPL-2.1-or-later
test('disclosure', executable('test-disclosure', 'test-disclosure.c', dependencies: internal_dep),
  env: fatal_env, suite: ['unit', 'disclosure'], protocol: 'tap')

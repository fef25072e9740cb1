# SPDX-License-Identifier: LGPL-2.1-or-later
test('whole-values', python, args: files('test_whole_values.py'), depends: libsafeguard, env: language_env,
  suite: ['languages', 'extended'], timeout: 300)

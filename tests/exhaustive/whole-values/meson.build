# SPDX-License-Identifier: LGPL-2.1-or-later
whole_values_env = language_env
whole_values_env.set('SAFEGUARD', safeguard_cli.full_path())
test('whole-values', python, args: files('test_whole_values.py'), depends: [libsafeguard, safeguard_cli],
  env: whole_values_env, suite: ['languages', 'extended'], timeout: 300)

# SPDX-License-Identifier: LGPL-2.1-or-later
test('new-harm', python, args: files('test_new_harm.py'), depends: libsafeguard, env: stories_env,
  suite: ['languages', 'extended'], timeout: 600)

# SPDX-License-Identifier: LGPL-2.1-or-later
test('blanks', python, args: files('test_blanks.py'), depends: libsafeguard, env: stories_env,
  suite: ['languages', 'extended', 'sweeps'], timeout: 600)

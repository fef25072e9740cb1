# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['copy', 'corrections', 'folder', 'gaps', 'history', 'not-held', 'order', 'report', 'services', 'sync', 'upgrade']
  test('feed-' + name, python, args: files('test_' + name.underscorify() + '.py'), depends: libsafeguard, env: language_env,
    suite: ['languages', 'feed'], timeout: 120)
endforeach
test('feed-year', python, args: files('test_year.py'), depends: libsafeguard, env: language_env,
  suite: ['languages', 'feed', 'extended'], timeout: 600)

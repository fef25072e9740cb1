# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['time-only-adds', 'quiet-lists']
  test(name, python, args: files('test_' + name.underscorify() + '.py'), depends: libsafeguard, env: search_env,
    suite: ['languages', 'extended'], timeout: 600)
endforeach

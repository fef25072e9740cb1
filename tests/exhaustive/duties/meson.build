# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['law', 'limits', 'lists']
  test('duties-' + name, python, args: files('test_' + name + '.py'), depends: safeguard_cli, env: cli_env,
    suite: ['cli', 'extended'], timeout: 300)
endforeach

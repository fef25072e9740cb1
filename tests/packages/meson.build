# SPDX-License-Identifier: LGPL-2.1-or-later
# The other packages take a build of the library each: ./run packages makes and tries them.
# Only Debian and its relatives can make this one.
if find_program('dpkg-deb', required: false).found()
  test('packages-packs', python, args: [files('test_packs.py')], depends: safeguard_cli, env: cli_env,
    suite: 'packages')
endif
if has_node
  test('packages-npm', python, args: [files('test_npm.py')],
    env: {'NODE': node.full_path(), 'SAFEGUARD_VERSION': meson.project_version()}, suite: 'packages')
else
  undeclared_tests += {'packages-npm': 'node'}
endif

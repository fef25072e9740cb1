# SPDX-License-Identifier: LGPL-2.1-or-later
test('picture-layout',
  executable('test-layout', 'test-layout.c', dependencies: internal_dep),
  env: fatal_env, suite: ['unit', 'picture'], protocol: 'tap', timeout: 120)
test('picture-headings', python,
  args: [files('test_headings.py')],
  depends: safeguard_cli,
  env: cli_env,
  suite: 'picture',
  timeout: 120,
)
test('picture-written', python,
  args: [files('test_written.py')],
  depends: safeguard_cli,
  env: cli_env,
  suite: 'picture',
  timeout: 120,
)

# SPDX-License-Identifier: LGPL-2.1-or-later
# Reads what the tests of both languages noted, hence after and apart from them.
test('typelib-called', python,
  args: [
    files('check_called.py'),
    safeguard_gir[0],
    meson.current_build_dir() / 'calls',
    meson.project_source_root(),
  ],
  is_parallel: false,
  priority: -100,
  suite: 'python',
)

test('python-stub', python,
  args: [files('check_stub.py'), python_stub],
  env: python_env,
  suite: ['python', 'extended'],
  timeout: 120,
)

# SPDX-License-Identifier: LGPL-2.1-or-later
# The script ./run, tried on a tiny project.
test('run', python, args: files('test_run.py'), env: {'SAFEGUARD_SOURCE_ROOT': meson.project_source_root()},
  suite: ['run', 'extended'], timeout: 180)
test('run-ci', python, args: files('test_ci.py'), env: {'SAFEGUARD_SOURCE_ROOT': meson.project_source_root()},
  suite: 'run')

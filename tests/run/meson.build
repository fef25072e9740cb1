# SPDX-License-Identifier: LGPL-2.1-or-later
# The script ./run, tried on a tiny project.
# Meson compares the times of files with the clock, so this test has the real one. It reads no dates.
test('run', find_program('env'), args: ['TEST_CLOCK_SHIFT=0', python.full_path(), files('test_run.py')],
  env: {'SAFEGUARD_SOURCE_ROOT': meson.project_source_root()}, suite: ['run', 'extended'], timeout: 180)
test('run-ci', python, args: files('test_ci.py'), env: {'SAFEGUARD_SOURCE_ROOT': meson.project_source_root()},
  suite: 'run')

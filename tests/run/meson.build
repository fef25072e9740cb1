# SPDX-License-Identifier: LGPL-2.1-or-later
# The script ./run, tried on a tiny project.
# Meson compares the times of files with the clock, so this test has the real one. It reads no dates.
test('run', find_program('env'), args: ['TEST_CLOCK_SHIFT=0', python.full_path(), files('test_run.py')],
  env: {'SAFEGUARD_SOURCE_ROOT': meson.project_source_root()}, suite: ['run', 'extended'], timeout: 180)
test('run-ci', python, args: files('test_ci.py'), env: {'SAFEGUARD_SOURCE_ROOT': meson.project_source_root()},
  suite: 'run')
# Some tests are only declared if their tools are installed.
test('run-groups', python, args: [files('test_groups.py'), meson.project_build_root()],
  env: {'PYTHONDONTWRITEBYTECODE': '1'}, suite: ['run', 'extended'])

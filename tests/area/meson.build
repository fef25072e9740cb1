# SPDX-License-Identifier: LGPL-2.1-or-later
test('area-concern',
  executable('test-area-concern', 'test-concern.c', dependencies: [safeguard_dep, json_dep]),
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-process',
  executable('test-area-process', 'test-process.c', dependencies: [safeguard_dep, json_dep]),
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-meeting-and-fund',
  executable('test-area-meeting-and-fund', 'test-meeting-and-fund.c',
    include_directories: test_inc, dependencies: [safeguard_dep, json_dep]),
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)

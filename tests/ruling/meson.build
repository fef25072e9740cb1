# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['clock-findings', 'findings', 'overridden']
  test('ruling-' + name,
    executable('test-' + name, 'test-' + name + '.c', dependencies: safeguard_dep),
    suite: ['unit', 'ruling'], protocol: 'tap')
endforeach
test('ruling-differences',
  executable('test-differences', 'test-differences.c', dependencies: internal_dep),
  suite: ['unit', 'ruling'], protocol: 'tap')
test('ruling-whom-to-ring',
  executable('test-whom-to-ring', 'test-whom-to-ring.c', dependencies: internal_dep,
    include_directories: include_directories('../calendar')),
  suite: ['unit', 'ruling'], protocol: 'tap', env: calendar_env)
test('ruling-summary-layout',
  executable('test-summary-layout', 'test-summary-layout.c', dependencies: internal_dep),
  suite: ['unit', 'ruling'], protocol: 'tap')

# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['cell', 'workbook'] + (xlsx_dep.found() ? ['workbook-writer'] : [])
  test('sheet-' + name,
    executable('test-' + name, 'test-' + name + '.c', dependencies: internal_dep),
    env: fatal_env, suite: ['unit', 'sheet'], protocol: 'tap')
endforeach

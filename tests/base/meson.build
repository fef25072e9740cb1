# SPDX-License-Identifier: LGPL-2.1-or-later
test_london = executable('test-london', 'test-london.c', dependencies: internal_dep)
test('london-by-its-history', test_london, protocol: 'tap', suite: ['unit', 'base'])
test('london', test_london,
  # Where no time zones are installed, as on Windows.
  env: {'TZDIR': meson.current_source_dir(), 'WITHOUT_ZONES': '1'},
  protocol: 'tap',
  suite: ['unit', 'base'],
)
test('json-writer',
  executable('test-json-writer', 'test-json-writer.c', dependencies: [internal_dep, json_dep]),
  protocol: 'tap',
  suite: ['unit', 'base'],
)
test('encoding',
  executable('test-encoding', 'test-encoding.c', dependencies: internal_dep),
  args: fixed_seed,
  protocol: 'tap',
  suite: ['unit', 'base'],
)
test('shown',
  executable('test-shown', 'test-shown.c', dependencies: internal_dep),
  protocol: 'tap',
  suite: ['unit', 'base'],
)
test('day-numbers',
  executable('test-day-numbers', 'test-day-numbers.c', dependencies: internal_dep),
  protocol: 'tap',
  suite: ['unit', 'base'],
)
test('written-day',
  executable('test-written-day', 'test-written-day.c', dependencies: internal_dep),
  protocol: 'tap',
  suite: ['unit', 'base'],
)

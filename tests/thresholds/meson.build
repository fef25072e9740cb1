# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['levels', 'properties', 'areas', 'concern', 'safety', 'signs', 'summary']
  test('thresholds-' + name,
    executable('test-' + name, 'test-' + name + '.c',
      include_directories: test_inc, dependencies: safeguard_dep),
    env: fatal_env, suite: ['unit', 'thresholds'], protocol: 'tap', args: fixed_seed)
endforeach
test('thresholds-suggestions',
  executable('test-suggestions', 'test-suggestions.c', include_directories: test_inc, dependencies: safeguard_dep),
  args: [files('../words/notes-for-tuning.txt')],
  env: fatal_env, suite: ['unit', 'thresholds'], protocol: 'tap', timeout: 120)

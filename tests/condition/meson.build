# SPDX-License-Identifier: LGPL-2.1-or-later
condition_tests = {
  'condition-read': [],
  'facts': [],
  'counted': [],
  'scale': [],
  'table-properties': ['naive.c'],
  'explain-properties': ['naive.c'],
  'analysis-properties': ['naive.c'],
  'comparison': ['naive.c'],
}
# A sanitizer brings an allocator of its own, in which there is nothing to count.
if not get_option('fuzzing') and get_option('b_sanitize') == 'none'
  condition_tests += {'allocation': ['naive.c']}
endif
foreach name, sources : condition_tests
  test('condition-' + name,
    executable('test-' + name, ['test-' + name + '.c'] + sources, dependencies: internal_dep),
    suite: ['unit', 'condition', name in ['analysis-properties', 'explain-properties'] ? 'repetitive' : []], protocol: 'tap', args: fixed_seed, timeout: 180)
endforeach

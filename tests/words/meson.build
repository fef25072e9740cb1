# SPDX-License-Identifier: LGPL-2.1-or-later
test('words',
  executable('test-words', 'test-words.c', include_directories: test_inc, dependencies: internal_dep),
  env: fatal_env, suite: ['unit', 'words'], protocol: 'tap', args: fixed_seed)
notes_env = environment({
  'G_DEBUG': 'gc-friendly,fatal-warnings',
  'MALLOC_CHECK_': '2',
  'G_TEST_SRCDIR': meson.current_source_dir(),
})
test('words-notes',
  executable('test-notes', 'test-notes.c', include_directories: test_inc, dependencies: internal_dep),
  env: notes_env, suite: ['unit', 'words', 'repetitive'], protocol: 'tap')
test('words-open-cases',
  executable('test-open-cases', 'test-open-cases.c', include_directories: test_inc, dependencies: internal_dep),
  env: notes_env, suite: ['unit', 'words'], protocol: 'tap')
test('words-quick-reading',
  executable('test-quick-reading', 'test-quick-reading.c', include_directories: test_inc, dependencies: internal_dep),
  env: notes_env, suite: ['unit', 'words'], protocol: 'tap', args: fixed_seed)
if meson.can_run_host_binaries()
  test('words-learned', python, args: [points_script, 'check', learn_inputs], suite: ['unit', 'words', 'extended', 'sweeps'],
    timeout: 300)
endif

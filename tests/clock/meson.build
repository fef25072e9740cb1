# SPDX-License-Identifier: LGPL-2.1-or-later
# Every test starts at the same date and time, so that it passes whenever it is run.

# Meson's --wrap and --gdb need --setup own_wrapper.
add_test_setup('own_wrapper')

wrapper = [find_program('../tools/skip-if-missing'), skipped_scripts]
if host_machine.system() == 'linux' and not meson.is_cross_build()
  # Python loads it too, so it must not have the project's options for sanitizers or coverage.
  test_clock = custom_target('test-clock',
    input: 'test-clock.c',
    output: 'test-clock.so',
    command: [cc.cmd_array(), '-O1', '-shared', '-fPIC', '-o', '@OUTPUT@', '@INPUT@', '-ldl'],
    build_by_default: true,
  )
  wrapper += [find_program('run-at'), '--library', test_clock.full_path(), 'fixed']
  test('clock', python, args: files('test_clock.py'), depends: test_clock, env: {'PYTHONDONTWRITEBYTECODE': '1'}, suite: 'run')
endif

# A busy or slow machine must not fail a test. One that hangs is still ended.
add_test_setup('usual', exe_wrapper: wrapper, timeout_multiplier: 5, exclude_suites: ['extended', 'repetitive'],
  is_default: true)
add_test_setup('everything', exe_wrapper: wrapper, timeout_multiplier: 5)

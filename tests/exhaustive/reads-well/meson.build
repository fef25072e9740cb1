# SPDX-License-Identifier: LGPL-2.1-or-later
reading_env = search_env
foreach folder : ['../buttons', '../nothing-hidden']
  reading_env.append('PYTHONPATH', meson.current_source_dir() / folder)
endforeach
test('reads-well', python, args: files('test_reads_well.py'), depends: libsafeguard,
  env: reading_env, suite: ['languages', 'extended'], timeout: 300)

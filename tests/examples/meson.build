# SPDX-License-Identifier: LGPL-2.1-or-later
# The examples as their readers have them: C against the public headers alone.
example_c = executable('example-concern', '..' / '..' / 'examples' / 'c' / 'concern.c',
  dependencies: optimised_safeguard_dep,
)
example_door = executable('example-door', '..' / '..' / 'examples' / 'c' / 'door.c', dependencies: optimised_safeguard_dep)
example_commands = '"c": ["' + example_c.full_path() + '"]'
example_env = environment({
  'SAFEGUARD': safeguard_cli.full_path(),
  'SAFEGUARD_SOURCE_ROOT': meson.project_source_root(),
  'PYTHONDONTWRITEBYTECODE': '1',
  'G_DEBUG': 'gc-friendly,fatal-warnings,fatal-criticals',
} + no_installed_packs)
example_depends = [safeguard_cli, example_c]
if tests_pygobject_and_gjs
  example_folder = meson.project_source_root() / 'examples'
  example_commands += ', "python": ["' + python.full_path() + '", "' + (
    example_folder / 'python' / 'concern.py') + '"]'
  example_commands += ', "gjs": ["' + gjs.full_path() + '", "-m", "' + (
    example_folder / 'javascript' / 'concern.js') + '"]'
  example_env.set('GI_TYPELIB_PATH', typelib_folder)
  example_env.set('LD_LIBRARY_PATH', typelib_folder)
  example_env.set('PYTHONPATH', python_path)
  example_env.set('GJS_PATH', gjs_path)
  example_depends += [safeguard_gir, gjs_signatures]
endif
example_env.set('SAFEGUARD_EXAMPLES', '{' + example_commands + '}')
test('examples', python,
  args: [files('test_examples.py')],
  depends: example_depends,
  env: example_env,
  suite: 'examples',
  timeout: 120,
)
handle_programs = []
foreach subject : ['thresholds', 'governance', 'reviews', 'escalation', 'funding']
  handle_programs += executable('example-handle-' + subject, '..' / '..' / 'examples' / 'handles' / subject + '.c',
    dependencies: safeguard_dep)
  # As a C test, it also runs in Valgrind and the sanitizers.
  test('example-handle-' + subject, handle_programs[-1], env: no_installed_packs)
endforeach
handles_env = example_env
handles_env.set('PKG_CONFIG_PATH', meson.project_build_root() / 'meson-uninstalled')
handles_env.set('LD_LIBRARY_PATH', meson.project_build_root() / 'src')
if tests_pygobject_and_gjs
  handles_env.set('GJS', gjs.full_path())
endif
if get_option('b_sanitize') != 'none'
  handles_env.set('SANITIZED', '1')
endif
test('examples-handles', python, args: [files('test_handles.py'), handle_programs], depends: example_depends,
  env: handles_env, suite: 'examples', timeout: 120)
example_demo = executable('example-demo', '..' / '..' / 'examples' / 'demo' / 'demo.c', dependencies: optimised_safeguard_dep)
test('examples-demo', python,
  args: [files('test_demo.py'), example_demo, tests_pygobject_and_gjs ? [gjs.full_path()] : []],
  depends: example_depends,
  env: example_env,
  suite: ['examples', 'extended'],
  timeout: 300,
)
test('examples-door-page', python,
  args: [files('test_door_page.py')],
  depends: example_door,
  env: {
    'SAFEGUARD_DOOR_EXAMPLE': example_door.full_path(),
    'SAFEGUARD_SOURCE_ROOT': meson.project_source_root(),
    'PYTHONDONTWRITEBYTECODE': '1',
  },
  suite: 'examples',
)
test('examples-writing-a-pack', python,
  args: [files('test_writing.py')],
  depends: safeguard_cli,
  env: example_env,
  suite: 'examples',
  timeout: 120,
)
test('examples-unwritten', python,
  args: [files('test_unwritten.py')],
  depends: safeguard_cli,
  env: example_env,
  suite: ['examples', 'extended', 'sweeps'],
  timeout: 300,
)
# Sanitizers do not bear the library that sets a clock; what they look for, the tests of the command find.
if get_option('b_sanitize') == 'none'
  foreach name : ['printed', 'first_screen']
    test('examples-' + name.replace('_', '-'), python,
      args: [files('test_' + name + '.py')],
      depends: example_depends,
      env: example_env,
      suite: ['examples', 'extended', name == 'first_screen' ? 'sweeps' : []],
      timeout: 300,
      priority: 10,
    )
  endforeach
  other_dates = example_env
  other_dates.set('SAFEGUARD_OTHER_DATES', '1')
  test('examples-printed-on-other-dates', python,
    args: [files('test_printed.py')],
    depends: example_depends,
    env: other_dates,
    suite: ['examples', 'extended', 'sweeps'],
    timeout: 300,
    priority: 10,
  )
  another_day = example_env
  another_day.set('SAFEGUARD_DATE', '2028-02-29')
  test('examples-writing-a-pack-on-29-february', python,
    args: [files('test_writing.py')],
    depends: safeguard_cli,
    env: another_day,
    suite: 'examples',
    timeout: 120,
  )
endif

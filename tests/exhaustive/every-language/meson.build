# SPDX-License-Identifier: LGPL-2.1-or-later
if has_http and has_node and tests_pygobject_and_gjs
  each_language_env = first_env
  each_language_env.set('SAFEGUARD_HTTP', http_server.full_path())
  each_language_env.append('PYTHONPATH', meson.project_source_root() / 'tests' / 'http')
  foreach name : ['capabilities', 'event_lists']
    program = executable(name, name + '.c', dependencies: [safeguard_dep, json_dep])
    test('every-language-' + name.replace('_', '-'), python, args: [files('test_' + name + '.py'), program],
      depends: [http_server, node_addon_files, safeguard_gir, gjs_signatures], env: each_language_env,
      suite: ['languages', 'extended'], timeout: 120)
  endforeach
endif

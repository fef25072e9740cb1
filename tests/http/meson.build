# SPDX-License-Identifier: LGPL-2.1-or-later
http_env = no_installed_packs + {
  'SAFEGUARD_HTTP': http_server.full_path(),
  'SAFEGUARD_LIBRARY': libsafeguard.full_path(),
  'PYTHONDONTWRITEBYTECODE': '1',
  'G_DEBUG': 'fatal-warnings',
}
foreach name, suites : {'guards': [], 'replies': [], 'routes': [], 'client': ['extended']}
  test('http-' + name, python, args: files('test_' + name + '.py'), depends: http_server, env: http_env,
    suite: ['http'] + suites, timeout: 120)
endforeach
# This loads the library into Python, which a build with sanitizers does not allow.
test('http-worklist', python, args: files('test_worklist.py'), depends: [http_server, safeguard_cli],
  env: http_env + {'SAFEGUARD': safeguard_cli.full_path(), 'PYTHONPATH': meson.project_source_root() / 'bindings' / 'python'},
  suite: 'languages', timeout: 120)
benchmark('http', python, args: files('bench.py'), depends: http_server, env: http_env + {'MALLOC_PERTURB_': '0'},
  timeout: 600)
if has_node and tests_pygobject_and_gjs
  every_language_env = pages_env
  every_language_env.set('SAFEGUARD', safeguard_cli.full_path())
  every_language_env.set('SAFEGUARD_HTTP', http_server.full_path())
  every_language_env.set('SAFEGUARD_NODE', node_package)
  every_language_env.set('NODE', node.full_path())
  every_language_env.set('GJS', gjs.full_path())
  every_language_env.set('PYTHONPATH', python_path, meson.current_source_dir(), meson.current_source_dir() / '..' / 'languages')
  test('lists-languages', python, args: files('../lists/test_languages.py'), env: every_language_env,
    depends: language_programs + [http_server, safeguard_cli], suite: ['languages', 'lists'], timeout: 120)
elif get_option('introspection')
  undeclared_tests += {'lists-languages': has_node ? missing_language : 'node'}
endif

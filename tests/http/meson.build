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
benchmark('http', python, args: files('bench.py'), depends: http_server, env: http_env + {'MALLOC_PERTURB_': '0'},
  timeout: 600)

# SPDX-License-Identifier: LGPL-2.1-or-later
http_option = get_option('http').require(json_dep.found() and not python_wheel,
  error_message: 'safeguard-http needs json-glib, and is not part of a wheel')
microhttpd_dep = dependency('libmicrohttpd', version: '>= 0.9.71', required: http_option)
has_http = microhttpd_dep.found()
if has_http
  http_generated = custom_target('http-routes',
    input: ['../../src/door/safeguard-request.schema.json', '../../src/door/safeguard-ruling.schema.json'],
    output: ['http-routes.c', 'openapi.json', 'swagger.json'],
    depend_files: 'routes.py',
    command: [python, '-B', files('generate.py'), meson.project_version(), '@INPUT@', '@OUTPUT@'])

  # Everything but the network, for the fuzz target too.
  http_answer_dep = declare_dependency(
    sources: [files('http-answer.c', 'http-json.c', 'http-output.c'), http_generated[0]],
    include_directories: ['.', '../../src/base'],
    dependencies: json_dep)

  http_server = executable('safeguard-http', 'http-main.c', 'http-server.c', '../../src/base/safeguard-to-utf8.c',
    dependencies: [safeguard_dep, http_answer_dep, microhttpd_dep],
    link_args: host_machine.system() == 'windows' ? '-lws2_32' : [],
    install: true)
endif

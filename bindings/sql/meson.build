# SPDX-License-Identifier: LGPL-2.1-or-later
install_data('functions.sql', install_dir: get_option('datadir') / 'safeguard-' + api_version / 'postgresql')

sqlite_dep = dependency('sqlite3', required: get_option('sqlite'))
has_sqlite = sqlite_dep.found() and json_dep.found()
if has_sqlite
  # GObject keeps the types of json-glib for as long as the process runs, and SQLite lets go of an extension with each
  # connection: it stays. SQLite brings its functions itself when it loads the extension: only its headers are needed.
  sqlite_extension = shared_module('safeguard', 'sqlite.c',
    name_prefix: '',
    dependencies: [safeguard_dep, json_dep, sqlite_dep.partial_dependency(compile_args: true, includes: true)],
    gnu_symbol_visibility: 'hidden',
    link_args: cc.get_supported_link_arguments('-Wl,-z,nodelete'),
    install: true,
    install_dir: get_option('libdir') / 'safeguard-' + api_version)
endif

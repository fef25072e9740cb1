# SPDX-License-Identifier: LGPL-2.1-or-later
test('documents-writers',
  executable('test-documents-writers', 'test-writers.c', dependencies: internal_dep),
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'documents'], protocol: 'tap', timeout: 120)
if get_option('cli')
  foreach name : ['files', 'incident', 'referral', 'libreoffice']
    test('documents-' + name, python, args: files('test_' + name + '.py'), depends: safeguard_cli,
      env: no_installed_packs + {
        'G_DEBUG': 'fatal-criticals',
        'PYTHONDONTWRITEBYTECODE': '1',
        'PYTHONPATH': meson.project_source_root() / 'tests' / 'cli',
        'SAFEGUARD': safeguard_cli.full_path(),
        'SAFEGUARD_SOURCE_ROOT': meson.project_source_root(),
      },
      suite: ['cli', 'documents', name == 'libreoffice' ? ['extended', 'sweeps'] : []],
      timeout: 120)
  endforeach
endif

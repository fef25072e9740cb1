# SPDX-License-Identifier: LGPL-2.1-or-later
schema_env = python_debug_env
schema_env.set('SAFEGUARD_SCENARIOS_SCHEMA', scenarios_schema.full_path())
test('packs-schema', python,
  args: [files('test_schema.py'), meson.project_source_root()],
  depends: [safeguard_gir, scenarios_schema],
  env: schema_env,
  suite: 'packs',
  timeout: 120,
)
test('packs-required', python,
  args: [files('test_required.py'), meson.project_source_root()],
  depends: safeguard_gir,
  env: python_debug_env,
  suite: 'packs',
  timeout: 300,
)
test('packs-procedures', python,
  args: [files('test_procedures.py'), meson.project_source_root()],
  suite: 'packs',
  timeout: 120,
)
test('packs-governance', python,
  args: [files('test_governance.py'), meson.project_source_root()],
  suite: 'packs',
  timeout: 120,
)
test('packs-finds', python,
  args: [files('test_finds.py'), meson.project_source_root()],
  depends: safeguard_gir,
  env: python_debug_env,
  suite: 'packs',
  timeout: 120,
)
test('packs-kept', python,
  args: [files('test_kept.py'), meson.project_source_root()],
  suite: 'packs',
)
test('packs-coverage', python,
  args: [files('test_coverage.py'), meson.project_source_root()],
  env: {'PYTHONDONTWRITEBYTECODE': '1'},
  suite: 'packs',
)
test('packs-figures', python,
  args: [files('test_figures.py'), meson.project_source_root()],
  suite: 'packs',
  timeout: 120,
)
test('packs-check-properties', python,
  args: [files('test_check_properties.py')],
  depends: safeguard_gir,
  env: python_debug_env,
  suite: 'packs',
  timeout: 120,
)
test('packs-mutations', python,
  args: [files('test_mutations.py'), meson.project_source_root()],
  depends: safeguard_gir,
  env: python_debug_env,
  suite: 'packs',
  timeout: 180,
)
test('packs-differences', python,
  args: [files('test_differences.py'), meson.project_source_root()],
  depends: safeguard_gir,
  env: python_debug_env,
  suite: 'packs',
  timeout: 300,
)

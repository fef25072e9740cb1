# SPDX-License-Identifier: LGPL-2.1-or-later
year_rules_env = fatal_env
year_rules_env.set('SAFEGUARD_TEST_PACK', meson.project_source_root() / 'tests' / 'partnerships' / 'mereshire-2024.yaml')
test('year-rules', executable('test-rules', 'test-rules.c', dependencies: internal_dep),
  env: year_rules_env, suite: ['unit', 'year'], protocol: 'tap', timeout: 120)

# SPDX-License-Identifier: LGPL-2.1-or-later
conformance_env = environment({
  'G_DEBUG': 'gc-friendly,fatal-warnings',
  'MALLOC_CHECK_': '2',
  'G_TEST_SRCDIR': meson.current_source_dir(),
  'SAFEGUARD_TEST_PACKS': meson.project_source_root() / 'src' / 'packs',
})
test('conformance',
  executable('test-conformance', 'test-conformance.c', dependencies: [safeguard_dep, json_dep]),
  env: conformance_env, suite: ['unit', 'conformance'], protocol: 'tap')
test('conformance-shared-days',
  executable('test-shared-days', 'test-shared-days.c', dependencies: [safeguard_dep, json_dep]),
  env: conformance_env, suite: ['unit', 'conformance', 'repetitive'], protocol: 'tap', timeout: 120)

# SPDX-License-Identifier: LGPL-2.1-or-later
test('area-concern',
  executable('test-area-concern', 'test-concern.c', dependencies: [safeguard_dep, json_dep]),
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
foreach name : ['episodes', 'new-reports']
  test('area-' + name,
    executable('test-area-' + name, 'test-' + name + '.c', 'history-fixture.c', dependencies: [safeguard_dep, json_dep]),
    suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
endforeach
test('area-process',
  executable('test-area-process', 'test-process.c', dependencies: [safeguard_dep, json_dep]),
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-meeting-and-fund',
  executable('test-area-meeting-and-fund', 'test-meeting-and-fund.c',
    include_directories: test_inc, dependencies: [safeguard_dep, json_dep]),
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-checklist',
  executable('test-area-checklist', 'test-checklist.c', dependencies: safeguard_dep),
  suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-audit',
  executable('test-area-audit', 'test-audit.c', dependencies: safeguard_dep),
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-budget',
  executable('test-area-budget', 'test-budget.c', include_directories: test_inc, dependencies: [safeguard_dep, json_dep]),
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test_area_core = executable('test-area-core', 'test-core.c', 'core-properties.c',
  dependencies: [safeguard_dep, json_dep])
test('area-core', test_area_core,
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-record-schema', python, args: [files('test_record_schema.py'), meson.project_source_root(), test_area_core],
  env: {'PYTHONDONTWRITEBYTECODE': '1'}, suite: 'area')
test('area-progress',
  executable('test-area-progress', 'test-progress.c', dependencies: safeguard_dep),
  suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-text-danger',
  executable('test-area-text-danger', 'test-text-danger.c', dependencies: safeguard_dep),
  suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-rapid-review',
  executable('test-area-rapid-review', 'test-rapid-review.c', dependencies: [safeguard_dep, json_dep]),
  suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-local-review',
  executable('test-area-local-review', 'test-local-review.c', dependencies: safeguard_dep),
  suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-escalation',
  executable('test-area-escalation', 'test-escalation.c', dependencies: safeguard_dep),
  env: {'SAFEGUARD_TEST_OVERLAY': meson.project_source_root() / 'tests' / 'escalation' / 'london-adopted.yaml'},
  suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-transfer',
  executable('test-area-transfer', 'test-transfer.c', dependencies: safeguard_dep),
  env: {'G_TEST_SRCDIR': meson.current_source_dir()}, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
test('area-changes',
  executable('test-area-changes', 'test-changes.c', dependencies: safeguard_dep),
  suite: ['unit', 'area'], protocol: 'tap', timeout: 120)

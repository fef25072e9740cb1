# SPDX-License-Identifier: LGPL-2.1-or-later
sweeps = ['case_properties', 'case_summaries', 'three_years']

foreach name : ['case_duties', 'case_notes', 'case_summaries', 'incident_steps', 'meeting_business', 'setbacks', 'sign_advice',
  'fair_reading', 'systems', 'text_fields', 'three_years', 'typed_fields']
  test('kinds-' + name.replace('_', '-'), python, args: files('test_' + name + '.py'), depends: libsafeguard,
    env: language_env, suite: ['languages', name in sweeps ? 'extended' : []], timeout: 300)
endforeach

test('kinds-outcomes', python, args: files('test_outcomes.py'), depends: [libsafeguard, safeguard_cli], env: input_env,
  suite: 'languages', timeout: 120)

foreach name : ['casework', 'case_properties', 'concern_caseload', 'hazards', 'journey_agreement', 'ordinary_cases']
  test('kinds-' + name.replace('_', '-'), python, args: files('test_' + name + '.py'), depends: libsafeguard,
    env: language_env, suite: ['languages', name in sweeps ? 'extended' : []], timeout: 300)
endforeach

foreach name : ['business-checklists', 'dispute-checklist', 'incident-history', 'indicator-trial', 'indicators',
  'name-spellings', 'partners', 'partnership', 'whole-case']
  test(name, python, args: files('test_' + name.underscorify() + '.py'), depends: libsafeguard, env: language_env,
    suite: ['languages', 'area'], timeout: 120)
endforeach

foreach name : ['actions', 'added-fields', 'processes']
  test('record-' + name, python, args: files('test_' + name.underscorify() + '.py'), depends: libsafeguard, env: language_env,
    suite: ['languages', 'area'], timeout: 120)
endforeach

foreach name : ['sign-pairs', 'honest-answers', 'judgements', 'advice-items']
  test('thresholds-' + name, python, args: files('test_' + name.underscorify() + '.py'), depends: libsafeguard,
    env: language_env, suite: 'languages', timeout: 120)
endforeach

kinds_env = {
  'G_TEST_SRCDIR': meson.current_source_dir(),
  'SAFEGUARD_TEST_OVERLAY': meson.project_source_root() / 'tests' / 'escalation' / 'london-adopted.yaml',
}
foreach name : ['audit', 'budget', 'concern', 'endings', 'episodes', 'escalation', 'local-review', 'meeting-and-fund', 'new-reports',
  'process', 'progress', 'rapid-review', 'text-danger']
  test('area-' + name,
    executable('test-area-' + name, 'test-' + name + '.c', name in ['endings', 'episodes', 'new-reports'] ? ['history-fixture.c'] : [],
      include_directories: test_inc, dependencies: [safeguard_dep, json_dep]),
    env: kinds_env, suite: ['unit', 'area'], protocol: 'tap', timeout: 120)
endforeach

foreach name : ['papers', 'recommendations']
  test('kinds-' + name, python, args: files('test_' + name + '.py'), depends: libsafeguard,
    env: language_env, suite: 'languages', timeout: 120)
endforeach

test('kinds-casework-overlays', python, args: files('test_casework_overlays.py'), depends: libsafeguard,
  env: language_env, suite: 'languages', timeout: 300)

# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : ['levels', 'properties', 'areas', 'concern', 'safety', 'signs', 'summary']
  test('thresholds-' + name,
    executable('test-' + name, 'test-' + name + '.c',
      include_directories: test_inc, dependencies: safeguard_dep),
    env: fatal_env, suite: ['unit', 'thresholds'], protocol: 'tap', args: fixed_seed)
endforeach
test('thresholds-suggestions',
  executable('test-suggestions', 'test-suggestions.c', include_directories: test_inc, dependencies: safeguard_dep),
  args: [files('../words/notes-for-tuning.txt')],
  env: fatal_env, suite: ['unit', 'thresholds'], protocol: 'tap', timeout: 120)

foreach name : ['concern-record', 'endings', 'episodes', 'new-reports']
  test('thresholds-' + name,
    executable('test-' + name, 'test-' + name + '.c', name == 'concern-record' ? [] : 'history-fixture.c',
      include_directories: test_inc, dependencies: [safeguard_dep, json_dep]),
    env: {'G_TEST_SRCDIR': meson.current_source_dir()},
    suite: ['unit', 'thresholds', name == 'new-reports' ? 'repetitive' : []], protocol: 'tap', timeout: 120)
endforeach

foreach name : ['advice-items', 'case-duties', 'case-notes', 'case-properties', 'case-summaries', 'casework', 'casework-overlays',
  'chronology', 'concern-caseload', 'done-labels', 'fair-reading', 'hazards', 'honest-answers', 'indicator-trial', 'indicators',
  'journey-agreement', 'judgements', 'lasting-duties', 'level-alone', 'long-cases', 'ordinary-cases', 'setbacks', 'sign-advice', 'sign-pairs',
  'whole-case']
  test('thresholds-' + name, python, args: files('test_' + name.underscorify() + '.py'), depends: libsafeguard, env: subject_env,
    suite: ['languages', 'thresholds', name in ['case-properties', 'case-summaries'] ? 'extended' : []], timeout: 300)
endforeach

foreach name : ['late-work', 'other-agencies-stories', 'outcomes', 'two-reports']
  test('thresholds-' + name, python, args: files('test_' + name.underscorify() + '.py'), depends: [libsafeguard, safeguard_cli],
    env: input_env, suite: ['languages', 'thresholds'], timeout: 120)
endforeach

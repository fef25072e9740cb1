# SPDX-License-Identifier: LGPL-2.1-or-later

foreach name : ['case_duties', 'case_notes', 'incident_steps', 'meeting_series', 'systems', 'three_years', 'typed_fields']
  test('kinds-' + name.replace('_', '-'), python, args: files('test_' + name + '.py'), depends: libsafeguard,
    env: language_env, suite: 'languages', timeout: 300)
endforeach

foreach name : ['casework', 'case_properties', 'hazards', 'ordinary_cases']
  test('kinds-' + name.replace('_', '-'), python, args: files('test_' + name + '.py'), depends: libsafeguard,
    env: language_env, suite: 'languages', timeout: 300)
endforeach

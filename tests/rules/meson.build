# SPDX-License-Identifier: LGPL-2.1-or-later
foreach name : subjects + ['dates']
  test('rules-' + name, python, args: [files('snapshot.py'), '--check', name], depends: libsafeguard, env: language_env,
    suite: ['languages', 'rules', name == 'dates' ? subjects : name], timeout: 120)
endforeach
foreach name, subject : {'cases': ['thresholds', 'extended'], 'histories': 'thresholds', 'incidents': 'reviews', 'lists': 'extended'}
  test('rules-defaults-' + name, python, args: [files('snapshot.py'), '--check', 'defaults-' + name], depends: libsafeguard,
    env: language_env, suite: ['languages', 'rules', subject], timeout: 300)
endforeach
test('rules-defaults', python, args: files('test_defaults.py'), depends: libsafeguard, env: language_env,
  suite: ['languages', 'rules', 'thresholds', 'reviews'], timeout: 120)
foreach name, subject : {'incident': 'reviews', 'list': []}
  test('rules-' + name + 's', python, args: files('test_' + name + '_rules.py'), depends: libsafeguard, env: language_env,
    suite: ['languages', 'rules', subject], timeout: 120)
endforeach
test('rules-sources', python, args: files('test_sources.py'), depends: libsafeguard, env: language_env,
  suite: ['languages', 'rules', 'thresholds', 'governance', 'reviews'], timeout: 120)
# For ./run mutate, and the test of ./run compare.
changed_packs = shared_module('changed-packs', 'changed-packs.c', name_prefix: '',
  dependencies: [gio_dep, cc.find_library('dl', required: false)], link_args: cc.get_supported_link_arguments('-Wl,--no-as-needed'))

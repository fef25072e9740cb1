# SPDX-License-Identifier: LGPL-2.1-or-later
# A test whose tool is missing is skipped. doc/hacking/testing.md says how a test declares what it needs.
skip = find_program('skip')
skipped_scripts = meson.current_build_dir() / 'skipped-scripts.txt'
absent_libraries = [
  xlsx_dep.found() ? [] : 'xlsxwriter',
  freexl_dep.found() or host_machine.system() != 'linux' ? [] : 'freexl',
  has_http ? [] : 'libmicrohttpd',
]
missing_tools = {}
foreach line : run_command(python, '-B', files('find_missing.py', '../../.ci/requirements.txt'),
    meson.project_source_root() / 'tests', skipped_scripts, absent_libraries, check: true).stdout().split('\n')
  if line != ''
    tool = line.split('\t')
    missing_tools += {tool[0]: {'part': tool[1], 'scripts': tool[2].split()}}
  endif
endforeach

# The tests that Meson cannot declare, each with the tool that it lacks.
undeclared_tests = {}

# ./run installs these from npm. The package's types need the latest TypeScript.
javascript_tools = meson.project_source_root() / 'tests/lint/javascript/node_modules/.bin'
tsc = find_program(javascript_tools / 'tsc', 'tsc', version: '>= 7', required: false)

gjs = find_program('gjs', required: false)
# Whether the tests that compare several languages can include these two.
tests_pygobject_and_gjs = get_option('introspection') and gjs.found() and 'gi' not in missing_tools
missing_language = gjs.found() ? 'gi' : 'gjs'

test('tools', python, args: files('test_tools.py'), env: {'PYTHONDONTWRITEBYTECODE': '1'}, suite: 'run')

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The verbs of ./run work in a fresh clone and after each other.

The script runs in a tiny project, with the real Meson and Ninja. Programs that install, download or take long are
replaced by stand-ins.
"""
import os
import pathlib
import shutil
import subprocess
import tarfile
import tempfile
import unittest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
OPTIONS = {'cli': 'true', 'tests': 'true', 'introspection': 'true', 'docs': 'false', 'fuzzing': 'false',
           'vapi': 'false'}
PROJECT = {
    'meson.build': """project('tiny',
  version: '1.0',
)
assert(not import('fs').exists('broken'), 'broken on purpose')
if get_option('cli')
  subdir('src/cli')
endif
if get_option('http').enabled()
  subdir('bindings/http')
endif
if get_option('tests')
  add_test_setup('usual', exclude_suites: 'extended', is_default: true)
  add_test_setup('everything')
  test('always', find_program('sh'), args: ['-c', 'test -n "$SAFEGUARD_REQUIRE_TOOLS"'], suite: 'tiny')
  if import('fs').exists('more')
    test('later', find_program('true'), depends: custom_target(output: 'later', command: ['touch', '@OUTPUT@']))
  endif
  if run_command('dpkg-query', '-W', '-f=', 'chromium', check: false).returncode() == 0
    test('page', find_program('true'), suite: 'extended')
  endif
endif
""",
    'meson_options.txt': ''.join(f"option('{name}', type: 'boolean', value: {value})\n"
                                 for name, value in OPTIONS.items()) + "option('http', type: 'feature')\n",
    'bindings/http/meson.build': """custom_target(input: 'server.sh', output: 'safeguard-http',
  command: ['cp', '@INPUT@', '@OUTPUT@'])
""",
    'src/cli/meson.build': """custom_target(input: 'safeguard.sh', output: 'safeguard',
  command: ['cp', '@INPUT@', '@OUTPUT@'], build_by_default: true)
""",
    'src/pack/scenario_keys.py': 'raise SystemExit(1)\n',
    'src/packs/safeguard-scenarios.schema.json': '{}\n',
    'tests/web/test_web.py': '',
    'tests/groups.toml': 'quick = ["suite:tiny"]\nusual = ["*"]\n',
}
SCRIPTS = {
    'bindings/http/server.sh': 'echo "serving $*"',
    'src/cli/safeguard.sh': 'echo answer',
    'src/packs/make-package.sh': 'mkdir -p "$2" && touch "$2/safeguard-packs_1_all.deb"',
    'src/packs/releases/keep.py': '',
    'examples/run-demo': '"$SAFEGUARD" >"$DEMO_OUTPUT/answer.txt"',
    'tests/clock/run-at': 'shift && exec "$@"',
    '.ci/web/dependencies': '',
    '.ci/web/package': 'mkdir -p "$2" "$3" && touch "$3/inline.mjs"',
}
STAND_INS = {
    'id': 'echo 0',
    'cc': 'echo __clang_major__ 16',
    'git': 'exit 1',
    'npm': 'mkdir -p "$3/node_modules" && touch "$3/node_modules/other.c"',
    'chromium': '',
    'node': 'case $1 in */build.mjs) touch "$2" ;; */run.mjs) test -f "$SAFEGUARD_PAGE" && "$SAFEGUARD" ;; esac',
    'dpkg-buildpackage': 'touch ../safeguard_1.0_all.deb',
    'apt-get': 'for name; do touch "$INSTALLED/${name#--}"; done',
    'dpkg-query': """if [ $# = 2 ]; then ls "$INSTALLED" | sed 's/^/installed /'
else test -f "$INSTALLED/$3" && printf installed; fi""",
}
# What each verb leaves in build/ for the user.
RESULTS = {
    'demo': 'demo/answer.txt',
    'web': 'web/safeguard.html',
    'deb': 'packages/safeguard_1.0_all.deb',
    'packs key.pem': 'packages/safeguard-packs_1_all.deb',
    'tarball': 'packages/libsafeguard-1.0.tar.gz',
    'build': 'src/cli/safeguard',
}


def write(folder, files, script=False):
    for name, text in files.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f'#!/bin/sh\n{text}\n' if script else text)
        path.chmod(0o755 if script else 0o644)


class RunTest(unittest.TestCase):
    def setUp(self):
        top = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.clone = top / 'a clone'
        self.installed = top / 'installed'
        self.installed.mkdir()
        write(self.clone, PROJECT)
        write(self.clone, SCRIPTS, script=True)
        write(top / 'bin', STAND_INS, script=True)
        for name in ('run', '.ci/tally.py', '.ci/choose_tests.py', '.ci/requirements.txt'):
            shutil.copy(ROOT / name, self.clone / name)
        shutil.copytree(ROOT / '.ci/commands', self.clone / '.ci/commands')
        # Without the alternatives after the names, the programs on this machine make no difference.
        lines = (ROOT / '.ci/packages.txt').read_text().splitlines()
        write(self.clone, {'.ci/packages.txt': ''.join(line.partition(' ')[0] + '\n' for line in lines)})
        self.environment = {**os.environ, 'PATH': f'{top / "bin"}:{os.environ["PATH"]}',
                            'INSTALLED': str(self.installed), 'SAFEGUARD_OPTIMISE': '', 'SAFEGUARD_REQUIRE_TOOLS': '',
                            'CC': ''}

    def call(self, command, status=0):
        done = subprocess.run(command.split(), cwd=self.clone, env=self.environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.assertEqual(done.returncode, status, f'{command}\n{done.stdout}')
        return done.stdout

    def built(self, name):
        return self.clone / 'build' / name

    def check_results_stay(self, *verbs):
        for count, verb in enumerate(verbs, 1):
            self.call(f'./run {verb}')
            lost = [RESULTS[earlier] for earlier in verbs[:count] if not self.built(RESULTS[earlier]).exists()]
            self.assertEqual(lost, [], f'after ./run {verb}')

    def test_web_in_a_fresh_clone(self):
        self.check_results_stay('web', 'build')

    def test_only_test_web_runs_the_web_tests(self):
        write(self.clone, {'tests/web/test_web.py': 'raise SystemExit(1)'})
        self.call('./run web')
        self.assertFalse((self.installed / 'chromium').exists())
        self.call('./run test-web', status=1)
        write(self.clone, {'tests/web/test_web.py': ''})
        self.call('./run test-web')

    def test_demo_and_build_keep_the_packages(self):
        self.check_results_stay('tarball', 'deb', 'demo', 'build')

    def test_deb_replaces_only_its_own_packages(self):
        write(self.clone, {'build/packages/safeguard_0.9_all.deb': ''})
        self.check_results_stay('packs key.pem', 'deb')
        self.assertFalse(self.built('packages/safeguard_0.9_all.deb').exists())

    def test_http_after_a_build_without_it(self):
        self.call('./run demo')
        self.assertIn('serving --port 0', self.call('./run http --port 0'))
        self.assertTrue(self.built(RESULTS['demo']).exists())

    def test_shell_in_a_fresh_clone(self):
        self.assertNotIn('No such file', self.call('./run shell test -x build/src/cli/safeguard'))

    def test_shell_changes_only_which_python_is_found(self):
        self.assertIn(str(self.clone.with_name('bin') / 'node'), self.call('./run shell which node'))
        python = self.call('./run shell which python3').split()[-2:]
        self.assertEqual(python[-1], 'clone/build/shell-bin/python3')
        self.assertEqual(os.readlink(self.built('shell-bin/python3')), '/usr/bin/python3')

    def test_an_old_compiler_is_rejected_before_anything_is_installed(self):
        for script, found in (('echo __clang_major__ 12', 'GCC 12'), ('echo __clang_major__ 15', 'GCC 15'),
                              ('echo 21 4', 'Clang 21'), ('exit 127', 'no compiler')):
            write(self.clone.with_name('bin'), {'cc': script}, script=True)
            for verb in ('demo', 'test', 'shell', 'wheel'):
                self.assertIn(f'found {found}.', self.call(f'./run {verb}', status=1))
        self.assertEqual(list(self.installed.iterdir()), [])
        write(self.clone.with_name('bin'), {'clang-22': 'echo 22 4'}, script=True)
        self.call('env CC=clang-22 ./run demo')

    def test_another_compiler_sets_the_folder_up_again(self):
        self.call('./run demo')
        write(self.clone.with_name('bin'), {'clang-22': 'echo 22 4'}, script=True)
        self.call('env CC=clang-22 ./run demo')
        self.assertIn('Clang 22', self.built('run-options').read_text().splitlines())

    def test_nothing_is_built_or_set_up_twice(self):
        self.call('./run install-packages page')
        self.call('./run demo')
        compiled = self.built('src/cli/safeguard').stat().st_mtime_ns
        self.call('./run test always')
        set_up = self.built('build.ninja').stat().st_mtime_ns
        for verb in ('demo', 'build'):
            self.call(f'./run {verb}')
        self.assertEqual(self.built('src/cli/safeguard').stat().st_mtime_ns, compiled)
        self.assertEqual(self.built('build.ninja').stat().st_mtime_ns, set_up)

    def test_a_package_installed_later_adds_its_test(self):
        self.call('./run build')
        self.assertIn('2 passed, 0 failed', self.call('./run test-all'))
        self.assertRegex(self.call('./run test'), r'slowest tests:\n +[\d.]+ s .*\n1 passed, 0 failed.*\n$')

    def test_meson_looks_again_for_a_program_that_the_tests_compare_with(self):
        self.call('./run build')
        set_up = self.built('build.ninja').stat().st_mtime_ns
        self.call('./run install-packages comparisons')
        self.call('./run build')
        self.assertNotEqual(self.built('build.ninja').stat().st_mtime_ns, set_up)

    def test_only_the_chosen_tests_are_built_and_run(self):
        write(self.clone, {'more': ''})
        self.assertIn('1 passed, 0 failed', self.call('./run test'))
        self.assertFalse(self.built('later').exists())
        self.assertIn('2 passed, 0 failed', self.call('./run test usual'))
        self.assertTrue(self.built('later').exists())
        self.assertFalse(self.built(RESULTS['build']).exists())
        self.assertIn('no such test: nothing', self.call('./run test always nothing', status=1))

    def test_a_slow_test_can_be_named(self):
        self.call('./run install-packages page')
        self.assertIn('1 passed, 0 failed', self.call('./run test page'))

    def test_the_short_suite_installs_no_server_or_browser(self):
        self.call('./run test')
        large = {'chromium', 'postgresql-plpython3-15', 'default-jdk-headless', 'mono-runtime', 'gi-docgen'}
        self.assertEqual(large & {path.name for path in self.installed.iterdir()}, set())
        self.call('./run test-all')
        self.assertLessEqual(large, {path.name for path in self.installed.iterdir()})

    def test_options_set_by_hand(self):
        self.call('meson setup build -Dcli=false')
        self.check_results_stay('demo')
        self.call('./run test')
        self.call('meson configure build -Dtests=false')
        self.assertIn('1 passed, 0 failed', self.call('./run test'))

    def test_an_unrelated_option_set_by_hand_stays(self):
        self.call('./run build')
        self.call('meson configure build -Dwarning_level=2')
        self.call('./run build')
        self.assertIn('warning_level = 2', self.built('meson-private/cmd_line.txt').read_text())

    def test_the_build_is_quick_unless_asked_to_optimise(self):
        options = self.built('meson-private/cmd_line.txt')
        self.call('./run demo')
        self.assertIn('optimization = g', options.read_text())
        self.call('env SAFEGUARD_OPTIMISE=1 ./run build')
        self.assertIn('optimization = 2', options.read_text())

    def test_the_abi_is_read_from_a_build_with_types(self):
        write(self.clone, dict.fromkeys(('tests/lint/abi-dump.sh', 'tests/lint/check_enums.py',
                                         'tests/lint/check_constants.py', 'tests/abi/safeguard-1.abi'), ''))
        for command in ('./run abi-baseline', 'env SAFEGUARD_OPTIMISE=1 ./run build'):
            self.call(command)
            options = self.built('meson-private/cmd_line.txt').read_text().lower()
            self.assertIn('debug = true', options)
            self.assertNotIn('-g1', options)

    def test_a_long_build_shows_its_progress_and_its_failure(self):
        self.assertNotIn('%', self.call('./run demo'))
        write(self.clone.with_name('bin'), {'ninja': 'seq -f "[%g/200] step" 70; echo no room; exit 1'}, script=True)
        output = self.call('./run demo', status=1)
        self.assertEqual([word for word in output.split() if word.endswith('%')], ['10%', '20%', '30%'])
        self.assertIn('no room', output)

    def test_an_interrupted_setup(self):
        self.check_results_stay('tarball', 'build')
        for lost, verb in (('build.ninja', 'shell true'), ('meson-private/coredata.dat', 'test')):
            self.built(lost).unlink()
            self.call(f'./run {verb}')
            self.assertTrue(self.built(RESULTS['tarball']).exists())

    def test_a_failed_setup(self):
        write(self.clone, {'broken': ''})
        self.assertIn('broken on purpose', self.call('./run demo', status=1))
        (self.clone / 'broken').unlink()
        self.check_results_stay('demo')

    def test_a_clone_that_has_moved(self):
        self.call('./run test')
        self.clone = self.clone.rename(self.clone.with_name('moved'))
        self.assertIn('1 passed, 0 failed', self.call('./run test'))
        self.assertIn(str(self.clone.resolve()), self.call('meson introspect build --buildsystem-files --targets'))

    def test_verbs_that_compile_nothing_install_their_tools(self):
        for verb, status, package in (('packs key.pem', 0, 'openssl'), ('keep-packs', 0, 'python3'),
                                      ('scenarios-schema', 1, 'python3')):
            with self.subTest(verb):
                self.call(f'./run {verb}', status)
                self.assertTrue((self.installed / package).exists())
                (self.installed / package).unlink()

    def test_without_apt_the_missing_libraries_are_named(self):
        programs = self.clone.with_name('no-apt')
        write(programs, {'cc': '', 'meson': '', 'ninja': '', 'pkg-config': 'case $2 in libzip*) exit 1 ;; esac'},
              script=True)
        for name in ('bash', 'awk', 'grep', 'dirname'):
            (programs / name).symlink_to(shutil.which(name))
        self.environment['PATH'] = str(programs)
        _heading, *missing = self.call('./run install-packages running', status=1).splitlines()
        self.assertEqual([line.split()[0] for line in missing], ['libzip'])
        write(programs, {'pkg-config': ''}, script=True)
        self.assertEqual(self.call('./run install-packages running'), '')

    def test_a_failed_script_leaves_the_schema(self):
        self.call('./run scenarios-schema', status=1)
        self.assertEqual((self.clone / 'src/packs/safeguard-scenarios.schema.json').read_text(), '{}\n')

    def test_the_wheel_can_be_tested_alone(self):
        self.assertIn('only the argument wheel', self.call('./run packages deb', status=1))
        shutil.copytree(ROOT / 'tests/packages', self.clone / 'tests/packages', ignore=shutil.ignore_patterns('*.sh'))
        write(self.clone, {'tests/packages/wheel.sh': 'test -f "$2/made.whl"', 'tests/packages/deb.sh': 'exit 1',
                           'pip.py': 'open("build/packages/made.whl", "w")'})
        write(self.clone.with_name('bin'), {'git': '[ "$1" = -C ]'}, script=True)
        self.assertIn('1 passed, 0 failed', self.call('./run packages wheel'))
        self.assertEqual(list(self.built('packages').glob('*.deb')), [])

    def test_snapshot_and_mutate_run_their_scripts(self):
        self.call('./run build')
        write(self.clone.with_name('bin'), {'ninja': ''}, script=True)
        write(self.clone, {f'tests/{name}.py': f'import sys; print("ran {name}", *sys.argv[1:])'
                           for name in ('rules/snapshot', 'histories/snapshot', 'rules/mutate')})
        for verb, expected in (('snapshot', ['histories/snapshot', 'rules/snapshot']),
                               ('snapshot reviews', ['rules/snapshot reviews']),
                               ('snapshot histories', ['histories/snapshot']), ('mutate 7 20', ['rules/mutate 7 20'])):
            lines = self.call(f'./run {verb}').splitlines()
            self.assertEqual([line[4:] for line in lines if line.startswith('ran ')], expected)

    def test_compare_takes_seeds_or_a_commit(self):
        self.call('./run build')
        self.assertIn('has the commit nonsense', self.call('./run compare --with nonsense', status=1))
        self.assertIn('--with COMMIT', self.call('./run compare main', status=1))
        write(self.clone, {'doc/reference/releases.md': f"| 1.1.0 | `{'b' * 40}` |\n| 1.0.0 | `{'a' * 40}` |\n"})
        self.assertIn(f"has the commit {'b' * 40}\n", self.call('./run compare', status=1))
        git = 'if [ "$1" = archive ]; then tar -c meson.build .ci; else echo 12345678; fi'
        write(self.clone.with_name('bin'), {'ninja': '', 'meson': '', 'git': git}, script=True)
        script = """import os, pathlib, sys
os.makedirs('build-release/records', exist_ok=True)
print('ran', pathlib.Path(os.environ['LD_LIBRARY_PATH']).parts[-3], *map(os.path.basename, sys.argv))"""
        write(self.clone, {f'tests/{name}.py': script
                           for name in ('histories/compare', 'compare/capture', 'compare/replay', 'compare/commands')})
        replays = ['12345678 replay.py save records answers fund', 'a clone replay.py check records answers fund',
                   'a clone commands.py safeguard safeguard records fund']
        for arguments, expected in (
                ('7', ['12345678 compare.py record histories.jsonl 7 3000',
                       'a clone compare.py check histories.jsonl']),
                ('--with main fund', ['a clone capture.py records', *replays]), ('--with main fund', replays)):
            lines = self.call(f'./run compare {arguments}').splitlines()
            self.assertEqual([line[4:] for line in lines if line.startswith('ran ')], expected)

    def test_release_check_runs_its_script(self):
        write(self.clone, {'.ci/release-check': 'echo checked; exit 3'}, script=True)
        write(self.clone.with_name('bin'), {'micromamba': ''}, script=True)
        self.assertEqual(self.call('./run release-check', status=3), 'checked\n')

    def test_the_tarball_has_only_sources(self):
        sources = {str(path.relative_to(self.clone)) for path in self.clone.rglob('*') if path.is_file()}
        write(self.clone, {'.git/config': ''})
        self.check_results_stay('web', 'tarball')
        with tarfile.open(self.built(RESULTS['tarball'])) as archive:
            self.assertEqual({name.partition('/')[2] for name in archive.getnames()}, sources)


if __name__ == '__main__':
    unittest.main()

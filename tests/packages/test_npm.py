# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: xlsxwriter
"""The checks of the top-level npm package that need no build. npm.sh installs it."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).parents[2]
NODE = os.environ['NODE']


class NpmTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        shutil.copy(ROOT / 'package.json', self.folder)
        shutil.copytree(ROOT / 'bindings' / 'npm', self.folder / 'bindings' / 'npm')

    def node(self, script, **variables):
        environment = {name: value for name, value in os.environ.items()
                       if name not in ('CC', 'CFLAGS', 'NINJA', 'PKG_CONFIG')}
        return subprocess.run([NODE, self.folder / script], env={**environment, **variables}, capture_output=True,
                              text=True, check=False)

    def packages_to_install(self, **variables):
        done = self.node('bindings/npm/prepare.cjs', **variables)
        self.assertEqual((done.returncode, done.stdout), (1, ''))
        self.assertFalse((self.folder / 'build-npm').exists())
        return set(done.stderr.partition('sudo apt install')[2].split())

    def test_version(self):
        self.assertEqual(json.loads((ROOT / 'package.json').read_bytes())['version'], os.environ['SAFEGUARD_VERSION'])

    def test_no_build_tools(self):
        named = self.packages_to_install(PATH=str(self.folder))
        self.assertLessEqual({'libc6-dev', 'meson', 'ninja-build', 'pkg-config', 'libcsv-dev'}, named)
        self.assertLessEqual(named, set((ROOT / '.ci' / 'packages.txt').read_text(encoding='utf-8').split()))

    def test_only_what_is_missing_is_named(self):
        named = self.packages_to_install(PKG_CONFIG_LIBDIR=str(self.folder), PKG_CONFIG_PATH='')
        self.assertEqual(named, {'libglib2.0-dev', 'libyaml-dev', 'libssl-dev', 'libzip-dev', 'libxlsxwriter-dev'})

    def test_a_failed_build_fails_the_install(self):
        """The folder has no meson.build."""
        done = self.node('bindings/npm/prepare.cjs')
        self.assertEqual((done.returncode, done.stdout), (1, ''))
        self.assertIn('meson setup', done.stderr)

    def test_other_scripts_in_the_repository_are_not_affected(self):
        installed = self.folder / 'example' / 'node_modules' / 'libsafeguard'
        installed.mkdir(parents=True)
        (installed / 'index.js').write_text('module.exports = "installed";', encoding='utf-8')
        (self.folder / 'example' / 'main.js').write_text('console.log(require("libsafeguard"));', encoding='utf-8')
        done = self.node('example/main.js')
        self.assertEqual((done.stdout, done.stderr), ('installed\n', ''))


if __name__ == '__main__':
    unittest.main()

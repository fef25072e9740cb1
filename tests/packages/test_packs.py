# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: openssl
"""The package of the policy packs: unpacked into a data folder, it answers in the place of the library's own."""
import hashlib
import os
import pathlib
import subprocess
import sys
import tarfile
import unittest
import unittest.mock

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
sys.path.insert(0, str(ROOT / 'tests' / 'cli'))
from command import CommandTest  # noqa: E402


class PacksPackage(CommandTest):
    def run_here(self, *command):
        done = subprocess.run(command, cwd=self.folder, capture_output=True, timeout=60, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def test_the_package(self):
        self.run_here('openssl', 'genpkey', '-algorithm', 'ed25519', '-out', 'private.pem')
        made = self.run_here(ROOT / 'src' / 'packs' / 'make-package.sh', 'private.pem', 'made').decode().split()
        archive, package, key = (self.folder / name for name in made)
        version = (ROOT / 'src' / 'packs' / 'VERSION').read_text(encoding='utf-8').strip()
        self.assertEqual(self.run_here('dpkg-deb', '--field', package, 'Version').decode().strip(), version)

        with tarfile.open(archive) as files:
            files.extractall(self.folder / 'home')
        self.run_here('dpkg-deb', '--extract', package, 'root')
        der = self.run_here('openssl', 'pkey', '-pubin', '-in', key, '-outform', 'DER')
        fingerprint = 'sha256:' + hashlib.sha256(der).hexdigest()

        before = self.answer('policy', 'list')['editions']
        self.assertTrue(all(edition['bundled'] for edition in before))
        for variable, folder in (('XDG_DATA_HOME', 'home'), ('XDG_DATA_DIRS', 'root/usr/share')):
            with self.subTest(variable=variable), unittest.mock.patch.dict(
                    os.environ, {variable: str(self.folder / folder)}):
                found = self.answer('policy', 'list', '--require-signed', '--key', str(key))['editions']
                self.assertEqual([edition['id'] for edition in found], [edition['id'] for edition in before])
                self.assertEqual({(edition['bundled'], edition['signed_by']) for edition in found},
                                 {(False, fingerprint)})

    def test_a_key_of_another_kind(self):
        """What it signed would be refused by everyone who asks for signed packs."""
        self.run_here('openssl', 'genpkey', '-algorithm', 'ed448', '-out', 'other.pem')
        done = subprocess.run([ROOT / 'src' / 'packs' / 'make-package.sh', 'other.pem', 'made'], cwd=self.folder,
                              capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual((done.returncode, done.stdout), (1, ''))
        self.assertRegex(done.stderr, r'other\.pem: .*Ed25519')
        self.assertFalse((self.folder / 'made').exists())


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The packs of releases stay as they were, and the script that keeps them."""
import hashlib
import pathlib
import runpy
import shutil
import subprocess
import sys
import tempfile
import unittest
import zipfile

PACKS = pathlib.Path(sys.argv.pop(1), 'src', 'packs')
RELEASES = PACKS / 'releases'
VERSION = (PACKS / 'VERSION').read_text().strip()
read_release = runpy.run_path(RELEASES / 'keep.py')['read_release']
# Of the names and texts of all the packs that each release had.
DIGESTS = {
    '2026.12.26': '64f9ae632a51a93f',
    '2026.12.27': 'd92ff6bbbb5c7491',
    '2026.12.30': 'e8fc0985967ce706',
    '2026.12.31': '3da32475844d0dee',
    '2027.01.01': 'df33b42fc0e235dc',
    '2027.01.02': '5ee6c52a6c98aa5e',
    '2027.01.03': '439f1dbe603c718a',
    '2027.01.04': '448d548065a9c07c',
    '2027.01.05': '27ead48627828a83',
    '2027.01.06': 'f262d643f71ad58c',
    '2027.01.07': '70270b58b33021b7',
    '2027.01.08': 'b44e618f9ecc096c',
    '2027.01.09': 'b44e618f9ecc096c',
    '2027.01.10': '119aa57b7b21ba3e',
    '2027.01.11': 'e00ebb8a0e0cbb56',
}


class Kept(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.releases = shutil.copytree(RELEASES, self.folder / 'releases')

    def keep(self, packs, releases):
        return subprocess.run([sys.executable, RELEASES / 'keep.py', packs, releases], capture_output=True, text=True,
                              check=False)

    def test_each_release_is_as_it_was(self):
        for version, digest in DIGESTS.items():
            texts = b''.join(name.encode() + text for name, text in sorted(read_release(RELEASES, version).items()))
            self.assertEqual(hashlib.sha256(texts).hexdigest()[:16], digest, version)

    def test_only_changes_are_stored(self):
        packs = shutil.copytree(PACKS, self.folder / 'packs')
        listed = packs / 'safeguard-packs.gresource.xml'
        self.keep(packs, self.releases)
        before = read_release(self.releases, VERSION)
        (packs / 'VERSION').write_text('2999.01.01\n')
        (packs / 'areas' / 'leeds.yaml').write_text('changed')
        listed.write_text(''.join(line for line in listed.read_text().splitlines(True) if '/kent.yaml' not in line))
        self.keep(packs, self.releases)
        with zipfile.ZipFile(self.releases / '2999.01.01.zip') as archive:
            self.assertEqual(archive.namelist(), ['kent.yaml', 'leeds.yaml'])
        self.assertEqual(read_release(self.releases, VERSION), before)
        del before['kent.yaml']
        self.assertEqual(read_release(self.releases, '2999.01.01'), before | {'leeds.yaml': b'changed'})

    def test_the_library_has_each(self):
        listed = (RELEASES / 'safeguard-kept.gresource.xml').read_text()
        for path in RELEASES.glob('*.zip'):
            self.assertIn(f'<file alias="{path.stem}">{path.name}</file>', listed)
            self.assertLessEqual(path.stem, VERSION)

    def test_packs_that_changed_since_a_release_have_another_version(self):
        done = self.keep(PACKS, self.releases)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_twice_the_same_bytes_and_only_packs(self):
        archives = []
        for name in ('one', 'other'):
            (self.folder / name).mkdir()
            self.keep(PACKS, self.folder / name)
            archives.append(self.folder / name / f'{VERSION}.zip')
        self.assertEqual(archives[0].read_bytes(), archives[1].read_bytes())
        with zipfile.ZipFile(archives[0]) as archive:
            self.assertEqual(archive.read('leeds.yaml'), (PACKS / 'areas' / 'leeds.yaml').read_bytes())
            self.assertEqual([name for name in archive.namelist() if 'scenarios' in name or 'schema' in name], [])
            self.assertEqual({entry.date_time for entry in archive.infolist()}, {(1980, 1, 1, 0, 0, 0)})

    def test_a_release_is_not_written_over(self):
        packs = shutil.copytree(PACKS, self.folder / 'packs')
        for version, problem in ('2026.12.26', 'has other packs'), ('2026.12.28', 'a later release'):
            (packs / 'VERSION').write_text(version)
            done = self.keep(packs, self.releases)
            self.assertEqual(done.returncode, 1)
            self.assertIn(problem, done.stderr)
        self.assertEqual({path.name: path.read_bytes() for path in self.releases.glob('*.zip')},
                         {path.name: path.read_bytes() for path in RELEASES.glob('*.zip')})


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The packs of releases stay as they were, and the script that keeps them."""
import hashlib
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest
import zipfile

PACKS = pathlib.Path(sys.argv.pop(1), 'src', 'packs')
RELEASES = PACKS / 'releases'
VERSION = (PACKS / 'VERSION').read_text().strip()


class Kept(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.releases = shutil.copytree(RELEASES, self.folder / 'releases')

    def keep(self, packs, releases):
        return subprocess.run([sys.executable, RELEASES / 'keep.py', packs, releases], capture_output=True, text=True,
                              check=False)

    def test_the_first_release_is_as_it_was(self):
        with zipfile.ZipFile(RELEASES / '2026.12.23.zip') as archive:
            texts = b''.join(archive.read(name) for name in sorted(archive.namelist()))
        self.assertEqual(hashlib.sha256(texts).hexdigest(),
                         '3accd52abf8e723c4b6c9140570074c1dbc8cba25dbe9e9a19c7ad78512c7925')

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
        (packs / 'VERSION').write_text('2026.12.23\n')
        done = self.keep(packs, self.releases)
        self.assertEqual(done.returncode, 1)
        self.assertIn('has other packs', done.stderr)
        self.assertEqual((self.releases / '2026.12.23.zip').read_bytes(), (RELEASES / '2026.12.23.zip').read_bytes())


if __name__ == '__main__':
    unittest.main()

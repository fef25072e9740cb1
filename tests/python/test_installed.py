# SPDX-License-Identifier: LGPL-2.1-or-later
"""A program that asks for the packs that are installed on the machine, and one that does not."""
import os
import pathlib
import tempfile
import unittest

FOLDER = tempfile.TemporaryDirectory()
# GLib looks these up once.
os.environ['XDG_DATA_HOME'] = FOLDER.name
os.environ['XDG_DATA_DIRS'] = '/nonexistent'

from recording import Safeguard  # noqa: E402

TOWN = '''safeguard-pack: 1
id: our-town-2019
area: our-town
title: Our town
builds-on: [england]
in-force: {from: 2019-01-01}
sources: {doc: {title: Our arrangements}}
'''


class Installed(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(FOLDER.cleanup)
        packs = pathlib.Path(FOLDER.name, 'safeguard', 'packs')
        packs.mkdir(parents=True)
        (packs / 'our-town.yaml').write_text(TOWN, encoding='utf-8')

    def test_who_asks_has_them(self):
        catalogue = Safeguard.Catalogue.new_installed(None, None)
        self.assertEqual(catalogue.get_policy('our-town', '2020-01-01').edition, 'our-town-2019')
        self.assertIn('stockport', catalogue.areas)

    def test_who_pins_a_version_has_them_too(self):
        catalogue = Safeguard.Catalogue.new_pinned('2026.12.26', None, None)
        self.assertIn('our-town', catalogue.areas)
        self.assertEqual(catalogue.get_packs_version(), '2026.12.26+own')

    def test_they_are_the_default(self):
        self.assertIn('our-town', Safeguard.Catalogue.new(None).areas)
        self.assertEqual(Safeguard.Policy.load('our-town', '2020-01-01').edition, 'our-town-2019')

    def test_the_bundled_packs_can_be_read_alone(self):
        areas = Safeguard.Catalogue.new_bundled().areas
        self.assertEqual(('our-town' in areas, 'stockport' in areas), (False, True))


if __name__ == '__main__':
    unittest.main()

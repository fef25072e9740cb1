# SPDX-License-Identifier: LGPL-2.1-or-later
"""Packs that are installed on the machine: which are found, and which of two answers."""
import os
import pathlib
import shutil
import subprocess
import unittest
from unittest import mock

from command import CommandTest, PROGRAM

BUNDLED = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'src', 'packs')
TOWN = '''safeguard-pack: 1
id: {id}
area: {area}
title: {title}
builds-on: [england]
in-force: {{from: {first}}}
sources: {{doc: {{title: Our arrangements}}}}
'''


def town(title, area='our-town', first='2019-01-01', name=None):
    return TOWN.format(id=name or f'{area}-{first[:4]}', area=area, title=title, first=first)


class Installed(CommandTest):
    def setUp(self):
        super().setUp()
        self.folders = {name: self.folder / name for name in ('home', 'site', 'system')}
        places = {'XDG_DATA_HOME': str(self.folders['home']),
                  'XDG_DATA_DIRS': f'{self.folders["site"]}:{self.folders["system"]}:not/absolute'}
        patch = mock.patch.dict(os.environ, places)
        patch.start()
        self.addCleanup(patch.stop)

    def install(self, place, name, text):
        path = self.folders[place] / 'safeguard' / 'packs' / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding='utf-8')
        return path

    def titles(self, *arguments):
        return {edition['id']: edition['title'] for edition in self.answer('policy', 'list', *arguments)['editions']}

    def title_on(self, area, day, *arguments):
        return self.answer('policy', 'show', area, '--on', day, *arguments)['layers'][-1]['title']

    def test_without_any_the_library_answers(self):
        self.assertIn('stockport-2019', self.titles())
        (self.folders['home'] / 'safeguard' / 'packs').mkdir(parents=True)
        self.assertIn('stockport-2019', self.titles())

    def test_the_nearest_copy_of_an_edition_answers(self):
        for place in ('system', 'site', 'home'):
            self.install(place, 'town.yaml', town(place))
            self.assertEqual(self.titles()['our-town-2019'], place)
        given = self.file('given.yaml', town('given'))
        self.assertEqual(self.titles('--packs', given)['our-town-2019'], 'given')

    def test_two_given_copies_are_still_refused(self):
        packs = [word for name in ('a.yaml', 'b.yaml') for word in ('--packs', self.file(name, town(name)))]
        self.assert_refused(('policy', 'list', *packs), 'duplicate-id')

    def test_a_package_has_a_folder_of_its_own(self):
        self.install('system', 'vendor/town.yaml', town('vendor'))
        self.assertEqual(self.titles()['our-town-2019'], 'vendor')
        self.install('system', 'town.yaml', town('by hand'))
        self.assertEqual(self.titles()['our-town-2019'], 'by hand')

    def test_in_the_place_of_what_came_with_the_library(self):
        """On the days that it covers; before them the edition of the library goes on."""
        bundled = self.title_on('stockport', '2019-10-01')
        self.install('home', 'ours.yaml', town('Ours', 'stockport', '2020-01-01', 'ours'))
        self.assertEqual(self.title_on('stockport', '2019-10-01'), bundled)
        self.assertEqual(self.title_on('stockport', '2020-01-01'), 'Ours')

    def test_a_corrected_rule_needs_no_new_library(self):
        due = ('due', '--policy', 'stockport', '--clock', 'notify-panel', '--from', '2019-12-20')
        before = self.answer(*due)
        text = (BUNDLED / 'england-2018.yaml').read_text(encoding='utf-8')
        self.assertIn('limit: 5 working days', text)
        corrected = text.replace('limit: 5 working days', 'limit: 4 working days')
        self.install('system', 'published/england-2018.yaml', corrected)
        after = self.answer(*due)
        self.assertNotEqual(before, after)
        # Published packs that are older than the library undo nothing that it corrected.
        self.install('system', 'published/safeguard-packs.version', '2020.01.01\n')
        self.assertEqual(self.answer(*due), before)
        self.install('system', 'published/safeguard-packs.version', '2999.01.01\n')
        self.assertEqual({**self.answer(*due), 'packs_version': after['packs_version']}, after)

    def test_one_that_was_read_in_part_says_so(self):
        self.assertNotIn('partly included', self.text('policy', 'list').partition('Partly included')[0])
        text = (BUNDLED / 'areas' / 'buckinghamshire.yaml').read_text(encoding='utf-8')
        self.install('system', 'published/buckinghamshire.yaml', text)
        self.assertRegex(self.text('policy', 'list'), r'buckinghamshire-2025 .* in force, partly included\n')

    def test_a_whole_one_begins_where_a_package_has_a_short_one(self):
        """As it does where the library alone has it; somebody's own stays until it ends."""
        new = ('policy', 'new', '--from', '2025-06-01', 'buckinghamshire')
        begun = self.text(*new)
        text = (BUNDLED / 'areas' / 'buckinghamshire.yaml').read_text(encoding='utf-8')
        self.install('system', 'published/buckinghamshire.yaml', text.replace('Additional Support', 'More Support'))
        self.install('system', 'published/safeguard-packs.version', '2999.01.01\n')
        self.assertEqual(self.text(*new), begun.replace('Additional Support', 'More Support'))
        self.install('home', 'ours.yaml', begun)
        self.assertEqual(self.answer('policy', 'show', 'buckinghamshire', '--on', '2025-06-01')['edition'],
                         'buckinghamshire-2025-06-01')
        self.assert_refused(new, 'editions-overlap')

    def test_one_that_is_printed_into_its_place(self):
        """The shell makes the file before the command reads what is there."""
        path = self.install('home', 'hull-2026.yaml', '')
        new = [PROGRAM, 'policy', 'new', 'hull', '--from', '2026-01-01']
        for _again in range(2):
            with path.open('wb') as output:
                done = subprocess.run(new, stdout=output, stderr=subprocess.PIPE, check=False)
            self.assertEqual((done.returncode, done.stderr), (0, b''))
        self.assertEqual(self.answer('policy', 'show', 'hull', '--on', '2026-01-01')['edition'], 'hull-2026')

    def test_one_that_more_is_printed_into(self):
        """What it holds counts until then."""
        path = self.install('home', 'town.yaml', town('Ours'))
        with path.open('ab') as output:
            done = subprocess.run([PROGRAM, 'policy', 'new', 'our-town', '--from', '2019-06-01'], stdout=output,
                                  stderr=subprocess.PIPE, check=False)
        self.assertEqual(done.returncode, 1)
        self.assertIn(b'editions-overlap', done.stderr)

    def test_an_empty_one(self):
        """It may be a broken copy of an overlay, without which a child's level is lower."""
        path = self.install('home', 'hull-2026.yaml', '')
        error = self.assert_refused(('working-days', '2026-01-05', '5'), 'empty-document')
        self.assertEqual(error['source'], str(path))
        self.assertIn('remove the file', error['remedy'])
        served = subprocess.run([PROGRAM, 'serve'], input='', capture_output=True, text=True, check=False)
        self.assertEqual(served.returncode, 1)
        self.assertIn(str(path), served.stderr)

    def test_an_unreadable_one_is_named(self):
        path = self.install('home', 'town.yaml', 'safeguard-pack: 1\nid: [\n')
        error = self.assert_refused(('working-days', '2026-01-05', '5'), 'malformed-text')
        self.assertEqual(error['source'], str(path))

    def test_what_an_editor_leaves_beside_a_pack(self):
        path = self.install('home', 'town.yaml', town('Ours'))
        path.with_name('.#town.yaml').symlink_to('somebody@somewhere.1234:5678')
        path.with_name('._town.yaml').write_bytes(b'\0\5\x16\7')
        self.install('home', '.vscode/settings.json', '{}')
        self.assertEqual(self.titles()['our-town-2019'], 'Ours')

    @unittest.skipUnless(shutil.which('openssl'), 'openssl makes the key')
    def test_signatures_are_required_of_them_too(self):
        subprocess.run('openssl genpkey -algorithm ed25519 -out private.pem &&'
                       ' openssl pkey -in private.pem -pubout -out public.pem',
                       shell=True, cwd=self.folder, check=True, timeout=60)
        path = self.install('system', 'town.yaml', town('signed'))
        signed = ('--require-signed', '--key', 'public.pem')
        error = self.assert_refused(('policy', 'list', *signed), 'not-signed')
        self.assertEqual(error['source'], str(path))
        self.answer('policy', 'sign', '--key', 'private.pem', str(path))
        self.assertEqual(self.titles(*signed)['our-town-2019'], 'signed')


if __name__ == '__main__':
    unittest.main()

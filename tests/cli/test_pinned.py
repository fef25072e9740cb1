# SPDX-License-Identifier: LGPL-2.1-or-later
"""A version of the packs is pinned, and every answer says which packs answered."""
import json
import os
import pathlib
import unittest
import zipfile
from unittest import mock

from command import CommandTest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
FILES = ROOT / 'examples' / 'files'
OWN = (ROOT / 'src' / 'packs' / 'VERSION').read_text().strip()
FIRST, LATER = '2026.12.26', '2999.01.01'
PIN = ('--packs-version', FIRST)
LEEDS = ('--policy', 'leeds', '--at', '2026-12-23T10:00')
TOLD = f'older, pinned rules ({FIRST})'
TOWN = '''safeguard-pack: 1
id: {0}-2019
area: {0}
title: Safeguarding Children in a Town
builds-on: [england]
in-force: {{from: 2019-01-01}}
sources: {{doc: {{title: Our arrangements}}}}
'''
ANSWERS = [
    ('policy', 'list'), ('working-days', '2026-01-05', '5'), ('due', 'rapid review', '2026-06-01'),
    ('caseload', FILES / 'census.xml'), ('caseload', FILES / 'census.xml', '--publish'),
    ('year', FILES / 'office', '--on', '2025-12-31'), ('report', FILES / 'office', '--on', '2025-12-31'),
    ('incident', FILES / 'incident.json', '--policy', 'england'),
]


def kept(name):
    with zipfile.ZipFile(ROOT / 'src' / 'packs' / 'releases' / f'{FIRST}.zip') as archive:
        return archive.read(name).decode()


def contact(**record):
    return json.dumps(record).encode()


class Pinned(CommandTest):
    def setUp(self):
        super().setUp()
        self.set_variables(XDG_DATA_HOME=str(self.folder / 'home'))

    def set_variables(self, **variables):
        patch = mock.patch.dict(os.environ, variables)
        patch.start()
        self.addCleanup(patch.stop)

    def install(self, name, text):
        path = self.folder / 'home' / 'safeguard' / 'packs' / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding='utf-8')

    def install_package(self, version):
        self.install('published/safeguard-packs.version', version + '\n')
        self.install('published/new-town.yaml', TOWN.format('new-town'))

    def install_new_danger(self):
        """Later packs, in which `code-red` is another name for immediate danger."""
        duties = (ROOT / 'src' / 'packs' / 'england-duties.yaml').read_text(encoding='utf-8')
        self.install_package(LATER)
        self.install('published/england-duties.yaml', duties.replace('life-at-risk,', 'life-at-risk, code-red,', 1))

    def held(self, *arguments):
        answer = self.answer('policy', 'list', *arguments)
        return answer['packs_version'], {edition['id'] for edition in answer['editions']}

    def assess(self, *arguments, **record):
        return self.answer('assess', *LEEDS, *arguments, '-', given=contact(**record))

    def test_every_answer_says_which_packs(self):
        for words in ANSWERS:
            with self.subTest(words):
                answer, pinned = self.answer(*words), self.answer(*words, *PIN)
                self.assertRegex(answer['library_version'], r'^1\.')
                self.assertEqual((answer['packs_version'], answer.get('pinned')), (OWN, None))
                self.assertEqual(pinned['packs_version'], FIRST)
                self.assertIn(TOLD, pinned['pinned']['says'])

    def test_people_are_told_once(self):
        for words in ANSWERS:
            with self.subTest(words):
                status, out, err = self.run_command(*words, *PIN)
                self.assertEqual((status, (out + err).count(TOLD)), (0, 1), out + err)

    def test_every_refusal_says_which_packs(self):
        for words in (('policy', 'show', 'nowhere'), ('assess', 'missing.json'), ('caseload', 'missing.xml')):
            out = self.run_command(*words, *PIN, '--json')[1]
            self.assertEqual(json.loads(out)['error']['packs_version'], FIRST, words)

    def test_the_packs_are_those_of_the_release(self):
        version, editions = self.held(*PIN)
        self.assertEqual((version, len(editions)), (FIRST, 66))
        self.assertIn('england-2027-teams', self.held()[1] - editions)

    def test_the_variable_pins_and_the_option_comes_first(self):
        self.set_variables(SAFEGUARD_PACKS_VERSION=FIRST)
        self.assertEqual(self.held()[0], FIRST)
        self.assertEqual(self.held('--packs-version', OWN)[0], OWN)
        self.assertEqual(self.text('--version').splitlines()[1], f'packs {FIRST}, pinned by SAFEGUARD_PACKS_VERSION')

    def test_serve(self):
        out = self.run_command('serve', *PIN, given=b'{"safeguard-request": 1, "verb": "policy-list"}\n{}\n')[1]
        answer, refusal = map(json.loads, out.splitlines())
        self.assertEqual((answer['packs_version'], refusal['error']['packs_version']), (FIRST, FIRST))

    def test_a_version_that_is_not_held(self):
        words = ('policy', 'list', '--packs-version', '2020.01.01')
        self.assertIsNone(self.assert_refused(words, 'packs-not-held', f'Available: {FIRST}', OWN)['packs_version'])
        self.set_variables(SAFEGUARD_PACKS_VERSION='2020.01.01')
        status, out, _ = self.run_command('assess', *LEEDS, '-', given=contact(present=['immediate-danger']))
        self.assertEqual((status, out.splitlines()[0]), (1, '!!! IMMEDIATE DANGER'))
        self.assertIn('not installed', self.text('--version'))

    def test_a_newer_package_is_told_and_a_pin_leaves_it_out(self):
        self.install_package(LATER)
        self.assertEqual(self.held()[0], f'{LATER}+{OWN}')
        self.assertEqual(self.text('--version').splitlines()[1], f'packs {LATER}')
        for version in (FIRST, OWN):
            answer = self.answer('policy', 'list', '--packs-version', version)
            self.assertEqual(answer['packs_version'], version)
            self.assertNotIn('new-town-2019', {edition['id'] for edition in answer['editions']})
            self.assertIn(LATER, answer['pinned']['says'])

    def test_a_package_is_pinned_too(self):
        self.install_package(LATER)
        self.assertEqual(self.held('--packs-version', LATER), (LATER, {'new-town-2019'}))

    def test_an_older_package_that_gives_way_is_not_named(self):
        self.install('published/safeguard-packs.version', FIRST)
        self.install('published/leeds.yaml', kept('leeds.yaml'))
        self.assertEqual(self.held()[0], OWN)

    def test_a_broken_package_stops_nobody_who_pinned_another(self):
        self.install_package(LATER)
        self.install('published/broken.yaml', '{')
        self.assertEqual(self.held(*PIN)[0], FIRST)

    def test_own_packs_and_overlays_apply(self):
        self.install('town.yaml', TOWN.format('our-town'))
        self.assertEqual(self.held()[0], f'{OWN}+own')
        overlay = self.file('ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: leeds\ntitle: Ours\n'
                                         'in-force: {from: 2026-01-01}\nsources: {minutes: {title: Minutes}}\n')
        self.assertIn('our-town-2019', self.held(*PIN)[1])
        shown = self.answer('policy', 'show', 'leeds', '--on', '2026-12-23', '--packs', overlay, *PIN)
        self.assertEqual((shown['packs_version'], shown['layers'][-1]['title']), (f'{FIRST}+own', 'Ours'))

    def test_explain_names_library_and_packs(self):
        asked = ('assess', *LEEDS, self.file('contact.json', contact(present=['neglect'])))
        self.assertRegex(self.text(*asked, '--explain').splitlines()[-1], rf'^libsafeguard 1\.\S+, packs {OWN}$')
        self.assertNotRegex(self.text(*asked), 'packs|pinned')

    def test_no_pin_hides_danger(self):
        """By whatever name today's packs know it, and whether the older ones refuse that name or leave it out."""
        for name in ('immediate-danger', 'overdose', 'life-at-risk', 'being-hurt-now', 'unconscious', 'needs-999'):
            with self.subTest(name):
                self.assertTrue(self.assess(*PIN, present=[name])['summary']['danger'])
                out = self.text('assess', *LEEDS, *PIN, '-', given=contact(present=[name]))
                self.assertEqual(out.splitlines()[0], '!!! IMMEDIATE DANGER')
                wrong = contact(present=[name], hair='red')
                refused = self.run_command('assess', *LEEDS, *PIN, '--json', '-', given=wrong)
                self.assertIn('999', json.loads(refused[1])['danger']['says'])

    def test_where_only_the_newest_packs_see_danger_they_answer(self):
        self.install_new_danger()
        answer = self.assess(*PIN, present=['code-red'])
        self.assertEqual((answer['packs_version'], answer['pinned']['set_aside']), (f'{LATER}+{OWN}', True))
        self.assertIn('do not recognise this danger', answer['summary']['notices'][0])
        answer = self.assess(*PIN, present=['immediate-danger'])
        self.assertEqual((answer['packs_version'], answer['pinned']['set_aside']), (FIRST, False))

    def test_a_duty_of_today_is_told_beside_the_pinned_answer(self):
        record = {'present': ['eating-disorder']}
        says = 'Under the newest rules: ' + self.assess(**record)['summary']['headline']
        answer = self.assess(*PIN, **record)
        self.assertEqual((answer['packs_version'], answer['pinned']['newest_say']), (FIRST, says))
        self.assertIn(says, answer['summary']['safety_notices'])
        self.assertIn('ambulance', self.assess(*PIN, present=['overdose'])['pinned']['newest_say'])
        well = self.assess(*PIN, present=['good-progress'], absent=['immediate-danger', 'signs-of-harm',
                                                                    'likely-significant-harm', 'significant-harm'])
        self.assertIsNone(well['pinned']['newest_say'])

        self.install_new_danger()
        lines = b'\n'.join([contact(id='a', **record), contact(id='b', present=['code-red'])])
        out = self.text('assess', *LEEDS, *PIN, self.file('cases.jsonl', lines)).splitlines()
        self.assertIn(TOLD, out[0])
        self.assertRegex(out[1], '^b: .*999')
        self.assertIn(says, out[2])


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A user's copies of older national packs still work with the model."""
import json
import pathlib
import runpy
import tempfile
import unittest

import safeguard
import yaml

RELEASES = pathlib.Path(__file__).resolve().parents[2] / 'src/packs/releases'
read_release = runpy.run_path(RELEASES / 'keep.py')['read_release']
NOW = '2026-12-28T12:00'


def left_out(result):
    return sum(finding.code == 'model-unit-left-out' for finding in result.findings)


class OlderPacks(unittest.TestCase):
    def unpack(self, version):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        for name, text in read_release(RELEASES, version).items():
            pathlib.Path(folder.name, name).write_bytes(text)
        return sorted(pathlib.Path(folder.name).glob('england-*.yaml'))

    def check_answers(self, **options):
        """Checks a national due date and a suggested one, and returns the result for a concern."""
        area = safeguard.Area.open('hull', now=NOW, **options)
        incident, dispute, concern = (area.create(kind) for kind in ('incident', 'dispute', 'concern'))
        incident.add('authority-aware', at='2026-06-01')
        self.assertEqual(incident.evaluate().due[0].due_text, '2026-06-08')
        dispute.add('raised', at='2026-06-01', by='school', parties=['school', 'local-authority'])
        self.assertEqual(dispute.evaluate().due[0].due_text, '2026-06-03')
        concern.add('facts', significant_harm=True)
        self.assertEqual(concern.evaluate().concern.duty.id, 'section-47')
        return concern.evaluate()

    def test_each_pack_by_itself(self):
        for archive in sorted(RELEASES.glob('*.zip')):
            for pack in self.unpack(archive.stem):
                with self.subTest(version=archive.stem, pack=pack.name):
                    self.check_answers(packs=pack)

    def test_a_whole_set_loses_only_the_unit_that_does_not_fit(self):
        for version, expected in (('2026.12.26', 1), ('2026.12.27', 0)):
            self.assertEqual(left_out(self.check_answers(packs=self.unpack(version))), expected, version)

    def test_pinned_packs_keep_the_whole_model(self):
        result = self.check_answers(packs_version='2026.12.27')
        self.assertEqual((left_out(result), result.concern.level.number), (0, 4))

    def test_units_that_need_a_missing_duty_or_actor(self):
        path = next(pack for pack in self.unpack('2026.12.27') if pack.stem == 'england-2023')
        text = json.dumps(yaml.safe_load(path.read_text(encoding='utf-8')), default=str)
        for name in ('authority-notifies-incident', 'publish-local-review', 'lead-safeguarding-partners'):
            with self.subTest(name):
                path.write_text(text.replace(name, 'renamed'))
                self.assertGreater(left_out(self.check_answers(packs=path)), 0)


if __name__ == '__main__':
    unittest.main()

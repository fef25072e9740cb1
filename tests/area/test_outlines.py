# SPDX-License-Identifier: LGPL-2.1-or-later
"""A step for work that a document only mentions is our suggestion, and not the council's rule."""
import json
import pathlib
import re
import tempfile
import unittest

from safeguard import Area

PACKS = pathlib.Path(__file__).parents[2] / 'src' / 'packs'


def open_process(name, day, area='stockport', **options):
    record = Area.open(area, now=f'{day}T12:00', **options).create('process')
    record.add('opened', process=name)
    return record


def list_bases(record):
    return {item.id: str(item.basis) for item in record.evaluate().checklist if item.state in ('due', 'later')}


class Outlines(unittest.TestCase):
    def test_marac_is_only_mentioned_but_is_still_for_today(self):
        record = open_process('marac', '2018-03-01')
        summary = record.evaluate().summary
        self.assertEqual((summary.basis, summary.urgency), ('model', 'today'))
        self.assertEqual(set(list_bases(record).values()), {'model'})

    def test_the_response_to_a_death_is_in_the_2010_document(self):
        record = open_process('child-death-review', '2010-10-04')
        for event in 'joint-response-begun', 'panel-reviewed', None:
            self.assertEqual(record.evaluate().summary.basis, 'local')
            if event:
                record.add(event)

    def test_the_national_process_replaces_an_outline(self):
        for day in '2024-06-03', '2026-01-05':
            records = [open_process('child-death-review', day, area) for area in ('stockport', 'leeds')]
            for event in 'child-death-form-sent', 'review-meeting-held', 'analysis-form-sent', 'panel-reviewed':
                for record in records:
                    record.add(event)
                self.assertEqual(*[list_bases(record) for record in records], (day, event))

    def test_each_step_has_its_own_source(self):
        # The 2019 arrangements provide for the visits, but do not ask for a report of them.
        record = open_process('front-line-visit', '2020-10-05')
        self.assertEqual(list_bases(record), {'visit-made': 'local', 'findings-reported': 'model'})
        self.assertEqual(record.evaluate().summary.basis, 'local')
        record.add('visit-made')
        self.assertEqual(record.evaluate().summary.basis, 'model')

    def test_pinned_packs_keep_their_answer(self):
        for name, day in ('marac', '2018-03-01'), ('child-death-review', '2010-10-04'):
            self.assertEqual(open_process(name, day, packs_version='2027.01.05').evaluate().summary.basis, 'local')

    def test_a_step_that_an_overlay_changes_is_the_areas_own(self):
        change = {'marac': {'acts': {'marac-referral-made': {'to-do': 'Send our MARAC form.'}}}}
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'ours.yaml')
            path.write_text(json.dumps({'safeguard-pack': 1, 'id': 'ours', 'overlays': ['stockport'],
                                        'in-force': {'from': '2018-01-01'}, 'governance': {'procedures': change}}))
            bases = list_bases(open_process('marac', '2018-03-01', packs=[str(path)]))
        self.assertEqual((bases['marac-referral-made'], bases['marac-held']), ('local', 'model'))

    def test_every_outline_lists_only_its_own_tasks(self):
        outlines = [text for path in PACKS.glob('*.yaml') for text in re.split(r'\n    (?=\S)', path.read_text())
                    if '\n      x-outline:' in text]
        self.assertTrue(outlines)
        for text in outlines:
            with self.subTest(text.partition(':')[0]):
                [listed] = re.findall(r'\n      x-from-document: \[(.*)\]', text)
                for act in filter(None, listed.split(', ')):
                    self.assertRegex(text, rf'\n        {act}:(\n          .*)*\n          to-do:')


class PolicyReview(unittest.TestCase):
    """Appendix 3 of the 2010 Statement of Commitment requires the Board's approval before a policy is used."""

    def play(self, *events):
        record = open_process('policy-review', '2010-10-04')
        for event in events:
            record.add(event)
        result = record.evaluate()
        return result.status, [(item.id, item.basis) for item in result.checklist if item.state == 'due']

    def test_approval_comes_before_the_handbook(self):
        self.assertEqual(self.play('feedback-gathered'), ('open', [('policy-approved', 'local')]))
        self.assertEqual(self.play('feedback-gathered', 'policy-approved'), ('open', [('policy-published', 'local')]))

    def test_updating_the_handbook_does_not_end_it(self):
        self.assertIn(('policy-approved', 'local'), self.play('feedback-gathered', 'policy-published')[1])

    def test_a_finished_review_stays_closed(self):
        self.assertEqual(self.play('feedback-gathered', 'policy-published', 'effect-checked'), ('closed', []))


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Follows every bundled process from its opening to its closure."""
import random
import unittest
from datetime import date

import safeguard
from history import OPEN
from user import choices_of, fill

EDITIONS = (('hull', '2026-12-24'), ('stockport', '2026-12-24'), ('stockport', '2010-11-01'),
            ('stockport', '2018-01-10'), ('stockport', '2019-11-01'), ('cheshire-west-and-chester', '2020-01-10'),
            ('salford', '2023-01-10'))


class ProcessWalk(unittest.TestCase):
    def follow(self, record, today):
        """Does a recurring step twice, and then the step that ends the process."""
        done = []
        rng = random.Random(1)
        while (result := record.evaluate()).status != 'closed':
            self.assertLess(len(done), 25)
            ticks = [item.id for item in result.checklist if item.state in OPEN and item.act == 'step-done']
            if ticks:
                record.add('step-done', step=ticks[0])
                done.append('step-done')
                continue
            acts = [item.act for item in result.checklist if item.state in OPEN]
            self.assertTrue(acts, 'an open process has nothing to do')
            acts += [item.act for item in result.checklist if item.state == 'later']
            act = next(act for act in acts if done.count(act) < 2)
            self.assertIn(act, [step.act for step in result.next_steps])
            fields = fill(record.describe(act), today, rng, 1)
            fields.pop('by', None)
            # A part cannot exceed its whole.
            fields.update({name: 5 for name in ('cases', 'good', 'surveyed', 'responded', 'changed-practice')
                           if isinstance(fields.get(name), int)})
            record.add(act, fields)
            done.append(act)
        self.assertTrue(done)
        self.assertNotIn('event-not-counted', [finding.code for finding in result.findings])
        for table in result.tables:
            self.assertEqual(len(table.rows), done.count(table.id))
        for info in result.documents:
            self.assertIn(b'<h1', record.document(info.name, 'html'))

    def test_the_checklist_leads_every_process_to_its_end(self):
        for council, today in EDITIONS:
            area = safeguard.Area.open(council, now=today + 'T15:00')
            names = choices_of(area.create('process').describe('opened')['properties']['process'])
            self.assertGreater(len(names), 5)
            for name in names:
                with self.subTest(council, today=today, process=name):
                    record = area.create('process')
                    record.add('opened', process=name)
                    self.follow(record, date.fromisoformat(today))


if __name__ == '__main__':
    unittest.main()

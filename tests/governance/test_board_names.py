# SPDX-License-Identifier: LGPL-2.1-or-later
"""A task for an integrated care board is on the list for the board's other name, marked as not certain."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

import safeguard

NOW, BOARD = '2026-11-02', 'NHS West Yorkshire ICB'
AREA = safeguard.Area.open('leeds', now=NOW)


def meeting(owner):
    record = AREA.create('meeting', 'M1')
    record.add('opened', at='2026-09-15', body='executive')
    record.add('action-agreed', at='2026-09-15', action='A1', what='Send the figures', owner=owner, due='2026-10-30')
    return record


def list_marks(owner, wanted):
    """Whether the action is marked as not certain, for each time that it is listed."""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, 'm.json').write_text(meeting(owner).to_json())
        done = subprocess.run([os.environ['SAFEGUARD'], 'show', folder, '--owner', wanted, '--at', NOW, '--json'],
                              capture_output=True, check=True)
    return [entry.get('unplaced', False)
            for entry in json.loads(done.stdout)['entries'] if 'figures' in json.dumps(entry)]


class BoardNames(unittest.TestCase):
    def test_both_lists(self):
        for owner, wanted, marks in (
                ('Jo Hill (Leeds ICB)', BOARD, [True]), (f'Jo Hill ({BOARD})', 'Leeds ICB', [True]),
                (f'Jo Hill ({BOARD})', BOARD, [False]), ('Jo Hill (Leeds ICB)', 'health', [False]),
                ('Jo Hill (Leeds ICB)', 'police', []), ('Jo Hill (police)', BOARD, []),
                ('Jo Hill (Leeds Teaching Hospitals NHS Trust)', BOARD, [])):
            with self.subTest(owner=owner, wanted=wanted):
                self.assertEqual(list_marks(owner, wanted), marks)
                year = safeguard.Year([meeting(owner)], on=NOW, owner=wanted)
                self.assertEqual([dict(row).get('unplaced', False) for row in year.table('actions')], marks)
                self.assertEqual('not certain' in str(year), marks == [True])

    def test_a_search_for_one_person_gains_nothing(self):
        year = safeguard.Year([meeting('Sam Roe (Leeds ICB)')], on=NOW)
        self.assertEqual(len(list(year.table('actions', owner='Sam Roe (Leeds ICB)'))), 1)
        for wanted in 'Jo Hill (Leeds ICB)', 'Jo Hill - Leeds ICB', 'Jo Hill, Leeds ICB':
            self.assertEqual(list(year.table('actions', owner=wanted)), [], wanted)


if __name__ == '__main__':
    unittest.main()

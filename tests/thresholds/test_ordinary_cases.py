# SPDX-License-Identifier: LGPL-2.1-or-later
"""A well-run case stays quiet and closes cleanly, and a new danger in one does not.

The histories in ordinary/ are invented and model-labelled. Each entry has the time that it was entered, its event and
what must then be true. The worker records what they did, and decides on any entry with `nothing_new`.
"""
import json
import unittest
from pathlib import Path

from safeguard import Area


def items(result, states=('due', 'overdue')):
    return [item for item in result.checklist if item.state in states]


def is_listed(result, wanted):
    return any(item.act in wanted['acts'] and wanted.get('due') in (None, str(item.due))
               for item in items(result, ('due', 'overdue', 'later')))


CHECKS = {
    'danger': lambda result, wanted: result.summary.danger == wanted,
    'urgency': lambda result, wanted: result.summary.urgency in wanted,
    'service': lambda result, wanted: result.summary.emergency_service == wanted,
    'not_open': lambda result, wanted: not any(item.act in wanted for item in items(result)),
    'listed': lambda result, wanted: all(is_listed(result, one) for one in wanted),
    'no_overdue': lambda result, wanted: not items(result, ('overdue',)),
    'closed': lambda result, wanted: (result.status == 'closed') == wanted and not (wanted and items(result)),
}


class OrdinaryCases(unittest.TestCase):
    def play(self, history):
        record = Area.open(history['area']).create('concern')
        for entry in history['entries']:
            record = Area.open(history['area'], now=entry['entered']).load(record.to_json())
            before, fields = record.evaluate(), dict(entry['event'])
            added = record.add(fields.pop('type'), fields)
            result = record.evaluate()
            self.assertTrue(result.checklist)
            for key, wanted in entry['expect'].items():
                holds = result.changes_since(before) if key == 'changed' else CHECKS[key](result, wanted)
                self.assertTrue(holds, (added, key, [item.id for item in items(result)]))
            if entry.get('nothing_new') and any(item.act == 'report-decided' and item.started_by == added
                                                for item in items(result)):
                record.add('report-decided', covers=[added], outcome='already-known', reason='Nothing is new')

    def test_histories(self):
        files = sorted(Path(__file__).with_name('ordinary').glob('*.json'))
        self.assertTrue(files)
        for file in files:
            with self.subTest(file.stem):
                self.play(json.loads(file.read_text()))


if __name__ == '__main__':
    unittest.main()

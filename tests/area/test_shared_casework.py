# SPDX-License-Identifier: LGPL-2.1-or-later
"""Areas share their compiled casework rules only if their packs agree, so another open area changes no answer."""
import gc
import json
import pathlib
import tempfile
import unittest

import safeguard

NOW, OLD_PACKS = '2026-12-21T18:00', '2026.12.26'
EVENTS = [('2026-11-02', 'facts', {'record-keeper': 'social-worker', 'significant-harm': True, 'age': 7}),
          ('2026-11-02', 'referral-received', {}), ('2026-11-03', 'strategy-discussion', {}),
          ('2026-11-20', 'initial-conference-held', {'plan': True}), ('2026-11-23', 'became-looked-after', {})]
OVERLAY = '''safeguard-pack: 1
id: rutland-ours
overlays: [rutland]
title: Our own timescale
in-force: {from: 2026-01-01}
sources: {ours: {title: Our procedures}}
timescales:
  assessment: {name: Assessment, limit: 20 working days, starts: referral-received, met-by: assessment-completed,
               holder: local-authority, cite: {document: ours, page: "1"}}
'''


def evaluate(area):
    record = area.create('concern', 'c-1')
    for day, event, fields in EVENTS:
        record.add(event, {'at': day, **fields})
    result = record.evaluate()
    return json.loads(result.to_json()), [(clock.id, str(clock.due)) for clock in result.due]


def open_area(name, options):
    return safeguard.Area.open(name, **{'now': NOW, **options})


def evaluate_alone(name, options):
    gc.collect()
    return evaluate(open_area(name, options))


class SharedCaseworkTest(unittest.TestCase):
    maxDiff = None

    def check(self, *choices):
        """Opens the areas together, in both orders, and returns their due dates."""
        alone = [evaluate_alone(*choice) for choice in choices]
        for step in 1, -1:
            gc.collect()
            areas = [open_area(*choice) for choice in choices[::step]]
            self.assertEqual([evaluate(area) for area in areas], alone[::step])
            # The rules outlive the area that compiled them.
            del areas[0]
            gc.collect()
            self.assertEqual(evaluate(areas[0]), alone[::step][1])
            del areas
        return [dict(due) for _, due in alone]

    def test_bundled_areas(self):
        self.check(*((name, {}) for name in ('rutland', 'kent', 'leeds', 'stockport', 'salford')))

    def test_editions(self):
        self.check(('rutland', {}), ('rutland', {'now': '2027-10-01T18:00'}))

    def test_overlay(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'ours.yaml')
            path.write_text(OVERLAY)
            usual, ours, other = self.check(('rutland', {}), ('rutland', {'packs': path}), ('kent', {'packs': path}))
        # 45 and 20 working days after Monday 2 November.
        self.assertEqual([one['assessment'] for one in (usual, ours, other)],
                         ['2027-01-07', '2026-11-30', '2027-01-07'])

    def test_pinned_packs(self):
        self.check(('rutland', {}), ('rutland', {'packs_version': OLD_PACKS}), ('kent', {'packs_version': OLD_PACKS}))


if __name__ == '__main__':
    unittest.main()

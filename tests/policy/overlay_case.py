# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes small overlays for a test, checks them and opens the area that they give."""
import pathlib
import tempfile
import unittest

import safeguard

HEADING = 'safeguard-pack: 1\nid: {id}\noverlays: {area}\nin-force: {{from: 2026-04-01}}\n'
ADOPTS = 'adopts: {model: 2026, by: the lead safeguarding partners}\n'
DAY = '2026-11-10'  # a Tuesday
DOOR = safeguard.Door()


class OverlayCase(unittest.TestCase):
    def write(self, rules, area='rutland', adopts=ADOPTS, name='ours'):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        path = pathlib.Path(folder.name, name + '.yaml')
        path.write_text(HEADING.format(id=name, area=area) + adopts + rules + '\n', encoding='utf-8')
        return path

    def check(self, rules, **heading):
        """Returns the issues of the overlay."""
        text = self.write(rules, **heading).read_text(encoding='utf-8')
        return DOOR.ask('policy-check', input_text=text, input_name='ours.yaml')['issues']

    def places(self, rules, **heading):
        return [(issue['severity'], issue['at']['path']) for issue in self.check(rules, **heading)]

    def open(self, rules, **heading):
        """Opens the area with an overlay, which must have no issues."""
        self.assertEqual(self.check(rules, **heading), [])
        return safeguard.Area.open(heading.get('area', 'rutland'), packs=[str(self.write(rules, **heading))],
                                   now='2026-12-18')


def record(area, kind, *events):
    """Each event is its type, or its type and fields."""
    made = area.create(kind)
    for event in events:
        name, fields = (event, {}) if isinstance(event, str) else event
        made.add(name, {'at': DAY, **fields})
    return made


def dispute(area, *events, **fields):
    return record(area, 'dispute', ('raised', {'by': 'school', 'parties': ['school', 'local-authority'], **fields}),
                  *events)


def due_dates(made, at=DAY):
    return {item.id: str(item.due)[:10] for item in made.evaluate(at).due if item.due}

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A record names its overlays, and no result or list hides that they are missing."""
import json
import tempfile
import unittest
from pathlib import Path

import safeguard

NOW = '2026-12-15T10:00'
OVERLAY = {'safeguard-pack': 1, 'id': 'our-visits', 'title': 'Invented rules', 'overlays': 'rutland',
           'in-force': {'from': '2026-04-01'},
           'timescales': {'need-plan-visit': {'name': 'Visit', 'limit': '15 working days',
                                              'starts': 'child-in-need-plan-began', 'met-by': 'child-seen'}}}


def start_plan(area):
    record = area.create('concern')
    record.add('child-in-need-plan-began', at='2026-10-01')
    return record


def read_head(record):
    stored = json.loads(record.to_json())
    return stored['safeguard-record'], stored.get('overlays')


def count_warnings(area, record):
    return sum(OVERLAY['id'] in notice for notice in area.load(record.to_json()).evaluate().summary.notices)


class OverlaysTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.pack = Path(cls.enterClassContext(tempfile.TemporaryDirectory()), 'ours.yaml')
        cls.pack.write_text(json.dumps(OVERLAY))
        cls.ours = safeguard.Area.open('rutland', now=NOW, packs=cls.pack)
        cls.plain = safeguard.Area.open('rutland', now=NOW)

    def test_every_kind_has_a_warning_without_them(self):
        for kind in 'concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'risk', 'partnership', 'process':
            record = self.ours.create(kind)
            self.assertEqual(read_head(record), (3, ['our-visits']))
            self.assertEqual([count_warnings(area, record) for area in (self.ours, self.plain)], [0, 1], kind)

    def test_other_records_keep_their_format(self):
        for name in 'salford', 'camden':
            self.assertEqual(read_head(start_plan(safeguard.Area.open(name, now=NOW, packs=self.pack))), (1, None))

    def test_an_older_record_names_them_from_its_next_change(self):
        text = start_plan(self.plain).to_json()
        record = self.ours.load(text)
        self.assertEqual(record.to_json(), text)
        record.add('child-seen')
        record.add('child-seen')
        self.assertEqual((read_head(record), len(record.events)), ((3, ['our-visits']), 3))

    def test_a_change_without_them_keeps_the_warning(self):
        record = self.plain.load(start_plan(self.ours).to_json())
        record.set_extra('x-ours', 1)
        record.erase(record.add('child-seen'), 'Wrong child')
        self.assertEqual(count_warnings(self.plain, record), 1)
        kent = safeguard.Area.open('kent', now=NOW)
        self.assertEqual(count_warnings(kent, kent.transfer(record)), 1)

    def test_a_list_gives_no_all_clear_and_cancels_nothing(self):
        members = {'inputs': [json.loads(start_plan(self.ours).to_json())], 'at': NOW, 'icalendar': True}
        whole = safeguard.Door([self.pack]).ask('diary', **members)
        answer = safeguard.Door().ask('diary', **members, earlier=whole['icalendar'])
        self.assertEqual([len(one['warnings']) for one in (whole, answer)], [0, 1])
        self.assertEqual((answer['summary']['urgency'], answer['icalendar']), ('today', whole['icalendar']))
        self.assertIn('VEVENT', answer['icalendar'])

    def test_the_year_has_a_warning(self):
        risk = self.ours.create('risk')
        risk.add('raised', what='Vacancies')
        self.assertEqual(['not loaded' in str(area.year([risk]).answer) for area in (self.ours, self.plain)],
                         [False, True])

    def test_a_damaged_member_is_rejected(self):
        stored = json.loads(start_plan(self.ours).to_json())
        for value in 'ours', {'a': 'b'}, [['ours']], ['Not an id']:
            with self.assertRaises(safeguard.Error) as raised:
                self.plain.load(stored | {'overlays': value})
            self.assertEqual((raised.exception.code, raised.exception.path), ('wrong-type', 'overlays'))


if __name__ == '__main__':
    unittest.main()

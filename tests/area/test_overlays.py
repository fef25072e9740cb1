# SPDX-License-Identifier: LGPL-2.1-or-later
"""A record names its overlays, and no result or list hides that they are missing."""
import json
import re
import tempfile
import unittest
from pathlib import Path

import safeguard

NOW = '2026-12-15T10:00'
MEMBER = 'x-safeguard-overlays'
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
    return stored['safeguard-record'], stored.get(MEMBER)


def count_warnings(area, record):
    return sum(OVERLAY['id'] in notice for notice in area.load(record.to_json()).evaluate().summary.notices)


def read_statuses(answer):
    events = answer['icalendar'].split('BEGIN:VEVENT')
    tasks = [event for event in events if 'SUMMARY:This calendar is incomplete' not in event]
    assert len(events) - len(tasks) == answer['incomplete']
    return dict(re.findall(r'UID:(\S+).*?STATUS:(\w+)', ''.join(tasks), re.S))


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
            self.assertEqual(read_head(record), (1, ['our-visits']))
            self.assertEqual([count_warnings(area, record) for area in (self.ours, self.plain)], [0, 1], kind)

    def test_other_records_name_none(self):
        for name in 'salford', 'camden':
            self.assertEqual(read_head(start_plan(safeguard.Area.open(name, now=NOW, packs=self.pack))), (1, None))

    def test_an_older_record_names_them_from_its_next_change(self):
        text = start_plan(self.plain).to_json()
        record = self.ours.load(text)
        self.assertEqual(record.to_json(), text)
        record.add('child-seen')
        record.add('child-seen')
        self.assertEqual((read_head(record), len(record.events)), ((1, ['our-visits']), 3))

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
        self.assertEqual((answer['summary']['urgency'], read_statuses(answer)), ('today', read_statuses(whole)))
        self.assertIn('VEVENT', answer['icalendar'])

    def test_another_records_dates_are_still_cancelled(self):
        def ask(packs, *records, **members):
            return safeguard.Door(packs).ask('diary', inputs=[json.loads(one.to_json()) for one in records],
                                             at=NOW, icalendar=True, **members)

        ours, other = start_plan(self.ours), self.plain.create('concern')
        referral = other.add('referral-received')
        first, kept = ask([self.pack], ours, other), read_statuses(ask([self.pack], ours))
        expected = dict.fromkeys(read_statuses(first), 'CANCELLED') | kept
        self.assertEqual(set(expected.values()), {'CANCELLED', 'CONFIRMED'})
        other.erase(referral, 'Wrong child')
        for records in [ours, other], [ours]:
            answer = first
            for _ in range(2):
                answer = ask([], *records, earlier=answer['icalendar'])
                self.assertEqual(read_statuses(answer), expected)

    def test_a_transfer_stores_the_same_with_or_without_them(self):
        record = start_plan(self.ours)
        kent, plain_kent = (safeguard.Area.open('kent', now=NOW, packs=packs) for packs in (self.pack, []))
        moved = plain_kent.transfer(self.plain.load(record.to_json()))
        self.assertEqual(moved.to_json(), kent.transfer(record).to_json())
        self.assertEqual(read_head(moved), (2, None))
        self.assertEqual([count_warnings(area, moved) for area in (kent, plain_kent)], [0, 1])

    def test_the_year_has_a_warning(self):
        risk = self.ours.create('risk')
        risk.add('raised', what='Vacancies')
        self.assertEqual(['not loaded' in str(area.year([risk]).answer) for area in (self.ours, self.plain)],
                         [False, True])

    def test_any_other_value_of_the_member_is_kept(self):
        stored = json.loads(start_plan(self.ours).to_json())
        for value in 'ours', {'a': 'b'}, [['ours']], ['Not an id']:
            record = self.ours.load(stored | {MEMBER: value})
            record.add('child-seen')
            self.assertEqual((read_head(record), record.to_json().count(MEMBER)), ((1, value), 1))

    def test_a_rule_that_lost_its_indentation_is_not_a_remark(self):
        def start(key):
            pack = self.pack.with_name('stray.yaml')
            pack.write_text(json.dumps({**OVERLAY, key: '3 working days'}))
            return start_plan(safeguard.Area.open('rutland', now=NOW, packs=pack)).evaluate()

        for key in 'author', 'owner', 'version', 'contact', 'approved-by', 'comment', 'updated':
            self.assertTrue(start(key).checklist, key)
        for key in 'agency-returns', 'need-plan-visit':
            with self.assertRaises(safeguard.Error, msg=key) as raised:
                start(key)
            self.assertEqual(raised.exception.code, 'unknown-key')

    def test_the_member_is_reserved(self):
        with self.assertRaises(safeguard.Error) as raised:
            start_plan(self.ours).set_extra(MEMBER, [])
        self.assertEqual(raised.exception.code, 'unknown-key')


if __name__ == '__main__':
    unittest.main()

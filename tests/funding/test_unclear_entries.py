# SPDX-License-Identifier: LGPL-2.1-or-later
"""A new pledge or addition to a reserve must say enough for its money to count once."""
import json
import unittest

import safeguard
from views import AREA, NOW

FIRST = {'type': 'pledged', 'at': '2026-04-01', 'from': 'police', 'pence': 100}
SECOND = {**FIRST, 'at': '2026-05-01', 'pence': 120}
RECEIPT = {'type': 'received', 'at': '2026-04-10', 'from': 'police', 'pence': 100}
RESERVE = {'type': 'reserve-added', 'at': '2026-05-01', 'reserve': 'review-reserve', 'pence': 100}


def add(record, event):
    return record.add(event['type'], {name: value for name, value in event.items() if name != 'type'})


def make(*events):
    record = AREA.create('fund')
    for event in events:
        add(record, event)
    return record


def list_warnings(record):
    return [finding.code for finding in record.evaluate(NOW).findings
            if finding.code in ('second-promise', 'reserve-source-unknown')]


class UnclearEntries(unittest.TestCase):
    def assert_asks(self, field, record, event):
        before = record.to_json()
        with self.assertRaises(safeguard.Error) as caught:
            add(record, event)
        self.assertEqual((caught.exception.code, caught.exception.path), ('missing-key', field))
        self.assertIn(f"'{field}'", caught.exception.remedy)
        self.assertEqual(record.to_json(), before)

    def test_a_second_pledge_must_say_whether_it_replaces_the_first(self):
        for replaces, promised in (True, 120), (False, 220):
            record = make(FIRST)
            for event in SECOND, FIRST, {**SECOND, 'replaces': ''}, {**SECOND, 'at': '2026-03-01', 'year': '2026-27'}:
                self.assert_asks('replaces', record, event)
            add(record, {**SECOND, 'replaces': replaces})
            self.assertEqual([row['promised'] for row in record.evaluate(NOW).table('accounts').rows], [promised])
            self.assertEqual(list_warnings(record), [])

    def test_a_pledge_for_several_years_can_overlap_one(self):
        self.assert_asks('replaces', make({**FIRST, 'year': '2027-28'}), {**SECOND, 'years': 2})

    def test_a_first_pledge_needs_no_answer(self):
        for earlier in ({**FIRST, 'from': 'health'}, {**FIRST, 'at': '2025-04-01'}, {**FIRST, 'year': '2027-28'},
                        {**FIRST, 'pence': 0}, RECEIPT, {**FIRST, 'type': 'due'}):
            self.assertEqual(list_warnings(make(earlier, SECOND)), [], earlier)

    def test_a_retracted_or_corrected_pledge_is_not_an_earlier_one(self):
        for change in (lambda record: record.retract('e1', 'Wrong fund'),
                       lambda record: record.correct('e1', 'Wrong payer', from_='health')):
            record = make(FIRST, RECEIPT)
            change(record)
            add(record, SECOND)
            self.assert_asks('replaces', record, SECOND)

    def test_a_reserve_needs_its_source_only_if_the_balance_could_cover_it(self):
        record = make(RECEIPT)
        self.assert_asks('from-balance', record, RESERVE)
        for answer, balance in (True, 0), (False, 100):
            self.assertEqual(make(RECEIPT, {**RESERVE, 'from-balance': answer}).evaluate(NOW).fund.balance, balance)
        for event in {**RESERVE, 'pence': 101}, {**RESERVE, 'at': '2026-04-09'}:
            self.assertEqual(list_warnings(make(RECEIPT, event)), [], event)

    def test_imported_and_stored_entries_keep_their_warnings(self):
        events = [FIRST, RECEIPT, {**SECOND, 'id': 'second'}, {**RESERVE, 'id': 'reserve'}]
        record = AREA.load(json.loads(AREA.import_record('fund', events).to_json()))
        self.assertCountEqual(list_warnings(record), ['second-promise', 'reserve-source-unknown'])
        with self.assertRaises(safeguard.Error) as caught:
            add(record, events[2])
        self.assertEqual(caught.exception.code, 'duplicate-event')
        record.correct('second', 'Wrong amount', pence=130)
        record.correct('reserve', 'Wrong amount', pence=90)
        add(record, {**FIRST, 'from': 'health'})


if __name__ == '__main__':
    unittest.main()

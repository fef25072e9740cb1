# SPDX-License-Identifier: LGPL-2.1-or-later
"""A ledger in UTC gets London's dates, and no row is added twice, whichever version first imported it."""
import datetime
import json
import random
import unittest

from test_ledger_files import export
from views import AREA

HEADINGS = 'Date', 'Description', 'Amount', 'Code'
MAPPING = {'safeguard-mapping': 1, 'source': 'ledger', 'date-format': 'YYYY-MM-DD', 'money-in': 'negative',
           'columns': dict(zip(('date', 'description', 'amount', 'code'), HEADINGS)),
           'rules': [{'when': {'code': 1000}, 'then': {'type': 'spent', 'heading': 'training'}}]}
ROOMS, TRAINER = [('2025-06-09', 'Room', 100), ('2025-06-10', 'Room', 100)], ('2025-06-29', 'Trainer', 700)
UTC = 'T23:00:00Z'


def take(fund, rows, time=UTC, **changes):
    """Returns the dates of the new events, and the number of warnings."""
    before = len(json.loads(fund.to_json())['events'])
    done = fund.import_extract({**MAPPING, **changes},
                               export(*[(day + time, *rest, 1000) for day, *rest in rows], headings=HEADINGS))
    return [event['at'] for event in json.loads(fund.to_json())['events'][before:]], len(list(done.warnings))


def begin(rows, **changes):
    """A fund as 1.11 left it, which dropped the time and its zone, and one as it is imported now."""
    for time in '', UTC:
        fund = AREA.create('fund')
        take(fund, rows, time, **changes)
        yield fund


class Zones(unittest.TestCase):
    def test_dates(self):
        for day, time, expected in (
                ('2025-03-31', UTC, '2025-04-01'), ('2025-12-31', UTC, '2025-12-31'),
                ('2025-03-31', ' 19:00:00-04:00', '2025-04-01'), ('2025-04-01', 'T23:30:00', '2025-04-01'),
                ('2025-04-01', ' 13:00-14:00', '2025-04-01'), ('2025-04-01', 'T00:00:00+02:00', '2025-04-01')):
            self.assertEqual(take(AREA.create('fund'), [(day, 'Room', 100)], time), ([expected], 0))

    def test_an_id_is_the_one_that_1_11_gave(self):
        for fund in begin([TRAINER]):
            self.assertEqual(json.loads(fund.to_json())['events'][0]['id'],
                             'ledger-row-105ba8a19b12956379fa2ae663a5df86-016e8f80b67c-1')

    def test_a_neighbouring_day_is_not_a_change(self):
        for rows, added in (([*ROOMS, ('2025-06-11', 'Room', 100), TRAINER], '2025-06-12'),
                            ([('2025-06-28', 'Taxi', 55)], '2025-06-29'), ([('2025-06-30', 'Taxi', 55)], '2025-07-01')):
            for fund in begin([*ROOMS, TRAINER]):
                self.assertEqual(take(fund, rows), ([added], 0))

    def test_a_changed_row_gets_its_warning(self):
        for identity in {}, {'identity': ['description']}:
            for parts in ([('Trainer fee', 700)], [('Trainer', 750)], [('Trainer', 0)],
                          [('Day 1', 300), ('Day 2', 400)]):
                for others in ROOMS, []:
                    for fund in begin([*ROOMS, TRAINER], **identity):
                        with self.subTest(parts, **identity):
                            rows = [*others, *[(TRAINER[0], *part) for part in parts]]
                            self.assertGreater(take(fund, rows, **identity)[1], 0)

    def test_overlapping_extracts_add_each_row_once(self):
        chance = random.Random(1)
        for _ in range(10):
            days = [datetime.date(2025, 10, 15) + datetime.timedelta(n) for n in range(20)]
            ledger = [[(str(day), 'Room', 100)] * chance.randrange(3) for day in days]
            for fund in begin(sum(ledger[:chance.randrange(3, 20)], [])):
                for first, last in [sorted(chance.sample(range(21), 2)) for _ in range(3)] + [(0, 20)]:
                    rows = sum(ledger[first:last], [])
                    self.assertEqual(take(fund, rows)[1] if rows else 0, 0)
                self.assertEqual(len(json.loads(fund.to_json())['events']), sum(map(len, ledger)))


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A fund record that was accepted can be evaluated on any date, whatever was backdated, corrected or retracted."""
import random
import unittest
from collections import Counter
from datetime import date

import safeguard
from history import DAY, Entry, History, Setting
from user import fill

TARGETS = {'case': ('case-submitted',), 'commitment': ('committed',), 'reservation': ('reserved',),
           'entry': ('received', 'spent', 'pledged'), 'grant': ('received',)}
ACTS = ('pledged', 'received', 'spent', 'waived', 'case-submitted', 'decided', 'case-refused', 'committed', 'paid',
        'released', 'reserved', 'reservation-posted', 'reserve-added', 'reserve-drawn', 'carried-forward', 'corrected',
        'due', 'budget-proposed', 'contributions-agreed', 'shares-pledged')
# The rules of the last two change within the three years before these dates.
STARTS = (('rutland', date(2028, 6, 1)), ('stockport', date(2020, 6, 1)), ('stockport', date(2026, 6, 1)))


def change(history, rng):
    day = str(history.today - rng.randrange(1100) * DAY)
    if history.events and rng.random() < 0.3:
        act, fields = rng.choice((('retract', {}), ('correct', {'at': day}), ('correct', {'pence': 100})))
        return history.with_entry(Entry(rng.choice(history.events)['id'], act, fields, history.today))
    act = rng.choice(ACTS)
    schema = history.record.describe(act)
    fields = {**fill(schema, history.today, rng, 0.5), 'at': day}
    for name, types in TARGETS.items():
        ids = [event['id'] for event in history.events if event['type'] in types]
        if ids and name in schema['properties']:
            fields[name] = rng.choice(ids)
    return history.add(act, fields)


class AcceptedFunds(unittest.TestCase):
    seeds = range(3)

    def test_every_accepted_record_evaluates(self):
        accepted = Counter()
        for seed in self.seeds:
            rng = random.Random(seed)
            council, today = STARTS[seed % len(STARTS)]
            history = History(Setting(council), 'fund', today)
            for _ in range(35):
                try:
                    history = change(history, rng)
                except safeguard.Error:
                    continue
                accepted[history.entries[-1].act] += 1
                record = history.record
                for day in (today, today - rng.randrange(1100) * DAY, date(today.year + rng.randint(-2, 2), 3, 31)):
                    try:
                        record.evaluate(str(day))
                    except safeguard.Error as error:
                        self.fail(f'{error} on {day}:\n{history}')
        self.assertGreater(min(accepted['correct'], accepted['retract']), 2)

    def test_a_drawing_can_be_reduced_in_the_next_year(self):
        record = safeguard.Area('rutland', now='2027-05-04').create('fund')
        record.add('reserve-added', at='2027-03-01', reserve='review-reserve', pence=900)
        drawing = record.add('reserve-drawn', at='2027-03-01', reserve='review-reserve', pence=500)
        record.add('corrected', entry=drawing, pence=200, reason='Typo')
        self.assertNotIn('reserve-short-of-cost', [finding.code for finding in record.evaluate().findings])


if __name__ == '__main__':
    unittest.main()

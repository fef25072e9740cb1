# SPDX-License-Identifier: LGPL-2.1-or-later
"""Areas share their compiled casework rules only if their packs agree, so another open area changes no answer."""
import concurrent.futures
import datetime
import gc
import json
import multiprocessing
import pathlib
import tempfile
import unittest

import safeguard

NOW, OLD_PACKS = '2026-12-21T18:00', '2026.12.26'
# Each event, with the days before the area's date.
EVENTS = [(49, 'facts', {'record-keeper': 'social-worker', 'significant-harm': True, 'age': 7}),
          (49, 'referral-received', {}), (48, 'strategy-discussion', {}),
          (31, 'initial-conference-held', {'plan': True}), (28, 'became-looked-after', {})]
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
DAY_OFF = OVERLAY[:OVERLAY.index('timescales:')] + '''calendar:
  one-offs: {closed: {date: %s, bank-holiday: %s, name: A day off, cite: {document: ours, page: "1"}}}
'''


def evaluate(area):
    record = area.create('concern', 'c-1')
    today = record.evaluate().on
    for days, event, fields in EVENTS:
        record.add(event, {'at': today - datetime.timedelta(days), **fields})
    result = record.evaluate()
    due = [(clock.id, str(clock.due)) for clock in result.due]
    # An area's own timescales add types of event.
    return [json.loads(result.to_json()), list(record.list_event_types())], due


def open_area(name, options):
    return safeguard.Area.open(name, **{'now': NOW, **options})


def evaluate_together(choices):
    """Also checks that the rules outlive the area that compiled them."""
    areas = [open_area(*choice) for choice in choices]
    answers = [evaluate(area) for area in areas]
    del areas[0]
    gc.collect()
    assert [evaluate(area) for area in areas] == answers[1:]
    return answers


def in_new_process(choices):
    with concurrent.futures.ProcessPoolExecutor(1, multiprocessing.get_context('spawn')) as process:
        return process.submit(evaluate_together, choices).result()


class SharedCaseworkTest(unittest.TestCase):
    def check(self, *choices):
        """Each area goes first once, when it has no rules to share. Returns the due dates of each."""
        orders = [in_new_process(choices[first:] + choices[:first]) for first in range(len(choices))]
        alone = [answers[0] for answers in orders]
        for first, answers in enumerate(orders):
            self.assertTrue(answers == alone[first:] + alone[:first], f'after opening {choices[first]}')
        return [dict(due) for _, due in alone]

    def test_bundled_areas(self):
        self.check(*((name, {}) for name in ('rutland', 'kent', 'stockport', 'salford')))

    def test_editions(self):
        self.check(('rutland', {}), ('rutland', {'now': '2027-10-01T18:00'}),
                   ('stockport', {'now': '2020-01-06T18:00'}))

    def test_national_overlays(self):
        """The law changes on 31 January 2027, and again on 1 April. Only the second change adds a casework rule."""
        april = {'now': '2027-04-05T18:00'}
        self.check(('rutland', {}), ('rutland', {'now': '2027-02-15T18:00'}), ('rutland', april), ('salford', april))

    def test_overlay(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'ours.yaml')
            path.write_text(OVERLAY)
            usual, ours, other = self.check(('rutland', {}), ('rutland', {'packs': path}), ('kent', {'packs': path}))
        # 45 and 20 working days after Monday 2 November.
        self.assertEqual([one['assessment'] for one in (usual, ours, other)],
                         ['2027-01-07', '2026-11-30', '2027-01-07'])

    def test_calendars_share_only_the_same_working_days(self):
        days = [('2026-11-05', 'true'), ('2026-11-05', 'false'), ('2026-11-07', 'false'), ('2026-11-12', 'true')]
        with tempfile.TemporaryDirectory() as folder:
            paths = [pathlib.Path(folder, f'{number}.yaml') for number in range(len(days))]
            for path, day in zip(paths, days):
                path.write_text(DAY_OFF % day)
            doors = [safeguard.Door(), *map(safeguard.Door, paths)]
        # Two working days after Wednesday 4 November.
        self.assertEqual([door.working_days('2026-11-04', 2, policy='rutland').day for door in doors * 2],
                         [6, 9, 9, 6, 6] * 2)

    def test_a_partnership_on_dates_in_any_order(self):
        def evaluate_partnership(area, at):
            record = area.create('partnership', 'p-1')
            record.add('opened', at='2026-04-01')
            return record.evaluate(at).to_json()

        dates = ['2026-06-01', '2027-06-01', '2026-12-01', '2026-06-01', '2027-02-01']
        with tempfile.TemporaryDirectory() as folder:
            # With a pack of its own, each area compiles its own rules.
            path = pathlib.Path(folder, 'ours.yaml')
            path.write_text(OVERLAY)
            area = open_area('leeds', {'packs': path})
            together = [evaluate_partnership(area, at) for at in dates]
            alone = [evaluate_partnership(open_area('leeds', {'packs': path}), at) for at in dates]
        self.assertTrue(together == alone)

    def test_pinned_packs(self):
        self.check(('rutland', {}), ('rutland', {'packs_version': OLD_PACKS}), ('kent', {'packs_version': OLD_PACKS}))


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Corrections and repeats that must not change a child's work."""
import datetime
import random
import unittest

from feeding import CLOSED, PLAN, TOLD, Feed, abuse, accepted, area, child, list_open, name, rows

NOT_HELD = ['step-done', 'strategy-discussion', 'report-decided']
HISTORIES = (PLAN, f'{CLOSED} ; 280 immediate-danger', abuse(40), f'{accepted(200)} ; 150 facts sexual-abuse',
             f'{child(400)} ; 400 became-looked-after ; 300 went-missing ; 299 child-found-or-returned',
             f'{PLAN} ; 12 went-missing', f'{PLAN} ; 15 facts immediate-danger')


def describe(feed):
    return sorted((name(item), item.state, str(item.due)) for item in list_open(feed.record))


def move(row, days):
    return {**row, 'at': str(datetime.date.fromisoformat(row['at']) + datetime.timedelta(days))}


class Corrections(unittest.TestCase):
    def test_moving_and_restoring_each_date_and_id_changes_no_work(self):
        chance, n_tasks = random.Random(17), 0
        for history in HISTORIES:
            given = rows(history)
            loaded = Feed(given, ago=10, live=10, not_held=NOT_HELD).send(given)
            expected = describe(loaded)
            n_tasks += len(expected)
            for place, row in enumerate(given):
                # A later date in the last 92 days is news, and so is meant to raise work.
                days = chance.choice([1, 2, 3] if row['at'] < '2026-08-01' else [-1, -2, -3])
                for changed in move(row, days), {**row, 'id': 'other'}, {**move(row, days), 'id': 'other'}:
                    with self.subTest(history=history, changed=changed):
                        feed = Feed(given, ago=10, live=10, not_held=NOT_HELD)
                        feed.send([*given[:place], changed, *given[place + 1:]], ago=2).send(given, ago=1).send(given)
                        self.assertEqual((describe(feed), feed.having('to-decide')), (expected, set()))
        self.assertGreater(n_tasks, len(HISTORIES))

    def test_the_same_rows_again_change_nothing(self):
        chance = random.Random(17)
        for _ in range(60):
            pool = rows(chance.choice(HISTORIES), '3 child-seen ; 2 facts neglect ; 1 no-such-type ; 1 case-closed')
            feed = Feed(pool[:-4], ago=1)
            for _ in range(3):
                given = [row if chance.random() < 0.8 else {**row, 'id': row['id'] + 'x'}
                         for row in chance.sample(pool, chance.randint(0, len(pool)))]
                stored = feed.send(given).record.to_json()
                self.assertEqual(feed.send(given).record.revision, area().load(stored).revision, (stored, given))

    def test_a_report_with_another_type_is_rejected_if_that_only_ends_protection(self):
        feed = Feed(PLAN, '1 went-missing').send(PLAN, '1 child-seen')
        self.assertEqual((feed.having('rejected'), 'report-missing' in feed.work), ({'r9'}, True))
        self.assertNotIn('report-missing', feed.send(PLAN, '1 child-seen', accept=['r9']).work)

    def test_a_blank_keeps_a_decision_on_harm(self):
        feed = Feed(PLAN, '1 facts neglect', not_held=NOT_HELD).send(PLAN, '1 facts young-carer=no')
        self.assertEqual((feed.having('blanked'), 'decide-on-harm' in feed.work), ({'r9'}, True))

    def test_a_yes_that_only_a_rejected_row_had_waits_when_it_is_blanked(self):
        for rejected, blanked, why in (('facts immediate-danger age=old', 'facts age=8', 'blanked'),
                                       ('facts immediate-danger age=old', 'facts age=older', 'rejected'),
                                       ('child-seen immediate-danger neglect', 'child-seen', 'rejected')):
            with self.subTest(blanked):
                feed = Feed(PLAN, f'1 {rejected}')
                self.assertEqual((feed.having('rejected'), feed.danger), ({'r9'}, True))
                revision = feed.send(PLAN, f'1 {blanked}').record.revision
                self.assertEqual((feed.having(why), feed.danger), ({'r9'}, True))
                self.assertEqual((feed.send(PLAN, f'1 {blanked}').record.revision, feed.danger), (revision, True))
                self.assertFalse(feed.send(PLAN, f'1 {blanked}', accept=['r9']).danger)
                self.assertFalse(feed.send(PLAN, f'1 {blanked}').danger)

    def test_an_unrelated_answer_does_not_settle_a_rejected_sign_of_harm(self):
        for rejected, other in (('at=2026-13-45 signs-of-harm', 'neglect=no'),
                                ('at=2026-13-45 signs-of-harm', 'young-carer'),
                                ('neglect="ye s"', 'significant-harm=no')):
            with self.subTest(rejected=rejected, other=other):
                corrected = PLAN, f'1 facts {other}'
                feed = Feed(PLAN, f'1 facts {rejected} {other}').send(*corrected)
                self.assertEqual((feed.having('blanked'), feed.work),
                                 ({'r9'}, Feed(PLAN, f'1 facts signs-of-harm {other}').work))
                self.assertEqual(feed.send(*corrected, accept=['r9']).work, Feed(*corrected).work)

    def test_answering_the_rejected_field_settles_nothing_else_that_was_blanked(self):
        for rejected, corrected in (('signs-of-harm neglect=perhaps-so', 'neglect=no'),
                                    ('signs-of-harm age=old', 'young-carer'),
                                    ('abuse=perhaps-so neglect=perhaps-so', 'abuse=no'),
                                    ('abuse=perhaps-so neglect=perhaps-so', 'neglect=no'),
                                    ('neglekt abuse=perhaps-so', 'abuse=no'),
                                    (f'neglect=perhaps-so comment={TOLD}', 'neglect=no')):
            with self.subTest(rejected=rejected, corrected=corrected):
                nights = PLAN, f'1 facts {corrected}'
                feed = Feed(PLAN, f'1 facts {rejected}').send(*nights).send(*nights)
                self.assertEqual((feed.having('blanked'), 'decide-on-harm' in feed.pressing), ({'r9'}, True))
                self.assertEqual(feed.send(*nights, accept=['r9']).work, Feed(*nights).work)

    def test_a_rejected_row_that_is_answered_or_split_needs_nobody(self):
        for rejected, corrected in (('facts immediate-danger age=old', 'facts immediate-danger=no'),
                                    ('facts neglect=perhaps-so', 'facts neglect=no'),
                                    ('facts abuse=perhaps-so neglect=perhaps-so', 'facts abuse=no neglect=no'),
                                    ('facts signs-of-harm neglect=perhaps-so', 'facts signs-of-harm=no neglect=no'),
                                    ('facts yung-carer', 'facts young-carer'),
                                    ('child-seen immediate-danger', 'child-seen ; 1 facts immediate-danger')):
            with self.subTest(corrected):
                feed = Feed(PLAN, f'1 {rejected}').send(PLAN, f'1 {corrected}')
                self.assertEqual((feed.having('rejected') | feed.having('to-decide'), feed.work),
                                 (set(), Feed(PLAN, f'1 {corrected}').work))

    def test_an_answer_that_ends_a_decision_on_harm_is_reported(self):
        for answer in 'no', 'unknown':
            feed = Feed(PLAN, '1 facts neglect', not_held=NOT_HELD).send(PLAN, f'1 facts neglect={answer}')
            self.assertEqual((feed.having('protection-ended'), 'decide-on-harm' in feed.work), ({'r9'}, False))


if __name__ == '__main__':
    unittest.main()

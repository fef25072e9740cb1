# SPDX-License-Identifier: LGPL-2.1-or-later
"""From 1 April 2027, the partners must have a multi-agency child protection team (Children Act 2004, section 16EA)."""
import datetime
import unittest

import safeguard

STEP = 'team-established'


def partnership(now, area='leeds', **options):
    record = safeguard.Area.open(area, now=now, **options).create('partnership')
    record.add('opened', at='2026-04-01')
    return record


def find(record, at=None):
    result = record.evaluate(at) if at else record.evaluate()
    assert len(result.checklist) > 0
    return next((item for item in result.checklist if item.id == STEP), None)


class TeamTest(unittest.TestCase):
    def test_the_duty_starts_on_1_april_2027_in_every_area(self):
        for area in ('leeds', 'rutland', 'stockport', 'salford'):
            with self.subTest(area):
                self.assertIsNone(find(partnership('2026-11-03', area)))
                item = find(partnership('2027-03-31', area))
                self.assertEqual((item.state, item.due), ('later', datetime.date(2027, 4, 1)))
                item = find(partnership('2027-04-01', area))
                self.assertEqual((item.state, item.act), ('due', STEP))
                self.assertEqual([citation.section for citation in item.citations], ['section 3'])

    def test_silence_is_never_overdue(self):
        item = find(partnership('2031-03-01'))
        self.assertEqual((item.state, item.due), ('due', None))

    def test_a_team_that_was_set_up_early_counts(self):
        record = partnership('2027-01-04')
        record.add(STEP, at='2026-07-01')
        item = find(record, '2027-04-06')
        self.assertEqual((item.state, item.done), ('done', datetime.date(2026, 7, 1)))

    def test_the_first_team_counts_until_it_is_retracted(self):
        record = partnership('2027-09-01')
        second, first = record.add(STEP, at='2027-08-02'), record.add(STEP, at='2027-05-04')
        self.assertEqual(find(record).done, datetime.date(2027, 5, 4))
        record.retract(first, 'Entered in error')
        self.assertEqual(find(record).done, datetime.date(2027, 8, 2))
        record.retract(second, 'Entered in error')
        self.assertEqual(find(record).state, 'due')

    def test_the_packs_of_1_9_have_the_duty_too(self):
        self.assertEqual(find(partnership('2027-04-06', packs_version='2027.01.04')).state, 'due')


if __name__ == '__main__':
    unittest.main()

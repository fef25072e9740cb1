# SPDX-License-Identifier: LGPL-2.1-or-later
"""Records of the kind `partnership`."""
import functools
import unittest

import safeguard
from results import not_empty

open_area = functools.cache(safeguard.Area)


def start(area='rutland', opened='2026-04-01', now='2026-12-01'):
    record = open_area(area, now=now).create('partnership')
    record.add('opened', at=opened)
    return record


def items(record):
    return {item.subject: (item.state, str(item.due)) for item in not_empty(record.evaluate()).checklist}


def codes(record):
    return [finding.code for finding in record.evaluate().findings]


class PartnershipTest(unittest.TestCase):
    def test_the_yearly_report_is_published_and_then_sent(self):
        for area in ('rutland', 'stockport'):
            self.assertEqual([due for state, due in items(start(area)).values() if state == 'overdue'], ['2026-09-30'])
        record = start()
        record.add('duty-done', at='2026-11-27', duty='yearly-report')
        record.add('annual-report-published', at='2026-11-27')
        self.assertEqual(items(record)['yearly-report'], ('due', '2027-09-30'))
        self.assertEqual(items(record)['yearly-report-copies'], ('due', '2026-12-04'))
        record.add('duty-done', duty='yearly-report-copies')
        self.assertEqual(items(record)['yearly-report-copies'][0], 'done')

    def test_nothing_from_before_the_record_is_overdue(self):
        for record in (start(opened='2026-11-01'), start('stockport', '2020-05-01', '2020-06-01')):
            self.assertNotIn('overdue', [state for state, _ in items(record).values()])
        record = start(opened='2026-09-15')
        record.add('duty-done', at='2026-09-01', duty='yearly-report')
        self.assertEqual(items(record)['yearly-report'], ('due', '2027-09-30'))

    def test_subgroups_report_each_quarter(self):
        record = start('stockport', '2019-10-01', '2020-02-01')
        record.add('duty-done', at='2019-12-01', duty='quality-assurance-report')
        self.assertEqual(items(record)['quality-assurance-report'], ('due', '2020-03-31'))
        self.assertEqual(items(record)['practice-improvement-report'], ('overdue', '2019-12-31'))
        self.assertEqual(items(record)['executive-meeting'], ('later', 'None'))
        rows = next(one for one in record.evaluate().tables if one.id == 'duties').rows
        self.assertEqual([(str(row['last_done']), str(row['due']), row['status']) for row in rows if row['last_done']],
                         [('2019-12-01', '2020-03-31', 'Due')])

    def test_the_model_only_suggests(self):
        self.assertEqual(items(start())['subgroup-reports'], ('due', 'None'))
        self.assertEqual(items(start())['independent-scrutiny'], ('due', '2027-03-31'))

    def test_a_post_changes_hands_and_falls_vacant(self):
        record = start()
        self.assertNotIn('police-lead', items(record))
        record.add('appointed', at='2026-07-01', post='police-lead', person='B')
        record.add('appointed', at='2026-04-01', post='police-lead', person='A')
        record.add('stood-down', at='2026-07-01', post='police-lead', person='A')
        record.add('delegated', at='2026-08-01', post='police-lead', person='C')
        self.assertEqual(items(record)['police-lead'][0], 'done')
        self.assertIn('seat-delegated', codes(record))
        record.add('stood-down', at='2026-11-01', post='police-lead')
        record.add('delegation-ended', at='2026-11-02', post='police-lead')
        record.add('stood-down', post='partnership-chair')
        self.assertEqual([items(record)[post][0] for post in ('police-lead', 'partnership-chair')], ['due', 'due'])
        self.assertEqual([(row['person'], row['role'], str(row['until']))
                          for row in next(one for one in record.evaluate().tables if one.id == 'posts').rows][:3],
                         [('A', 'Holder', '2026-06-30'), ('B', 'Holder', '2026-10-31'),
                          ('C', 'Delegate', '2026-11-01')])
        self.assertNotIn('event-not-counted', codes(record))

    def test_a_succession_that_is_recorded_twice_counts_once(self):
        record = start('stockport', '2019-10-01', '2020-02-01')
        record.add('organisation-joined', at='2019-10-01', agency='health', organisation='Old')
        for _ in range(2):
            record.add('organisation-joined', agency='health', organisation='New', succeeds='Old')
        self.assertEqual(codes(record).count('organisation-succeeded'), 1)

    def test_organisations_and_assurance(self):
        record = start('stockport', '2019-10-01', '2020-02-01')
        record.add('organisation-joined', at='2019-10-01', agency='health', organisation='Old')
        record.add('organisation-joined', agency='health', organisation='New', succeeds='Old')
        record.add('requested', submission='management-information', of='police')
        before = codes(record)
        self.assertLessEqual({'organisation-succeeded', 'submission-to-come'}, set(before))
        record.add('submitted', submission='management-information', by='police', **{'for': '2020-01-01'})
        record.add('scrutinised', scrutiny='lay-members')
        self.assertIn('submission-complete', codes(record))
        self.assertEqual(codes(record).count('scrutiny-not-covered'), before.count('scrutiny-not-covered') - 1)

    def test_mistakes_are_rejected(self):
        for act, fields, code in (
                ('appointed', {'post': 'mayor', 'person': 'A'}, 'unknown-seat'),
                ('appointed', {'post': 'police-lead', 'person': 'A', 'until': '2026-01-01'}, 'out-of-range'),
                ('organisation-joined', {'agency': 'zoo', 'organisation': 'A'}, 'unknown-actor'),
                ('duty-done', {'duty': 'review-conference'}, 'wrong-value'), ('visited', {}, 'unknown-event')):
            with self.assertRaises(safeguard.Error) as caught:
                start().add(act, **fields)
            self.assertEqual(caught.exception.code, code)


if __name__ == '__main__':
    unittest.main()

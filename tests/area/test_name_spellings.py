# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every kind of record matches names in the same way."""
import json
import unittest

import safeguard

AREA = safeguard.Area.open('rutland', now='2026-11-10')
NAME = 'St Mary’s Infant & Junior School'
SPELLINGS = ("St Mary's Infant & Junior School", 'st marys infant and junior school', f' The  {NAME} ',
             "St.Mary's Infant&Junior School", 'ST-MARYS-INFANT-AND-JUNIOR-SCHOOL', NAME.replace(' ', '\u00a0'))


def states(record, act):
    return [str(item.state) for item in record.evaluate().checklist if item.act == act and item.subject]


def meeting_with(*people):
    record = AREA.create('meeting')
    record.add('opened', body='executive')
    for person in people:
        record.add('attended', person=person, agency='police')
    return record


class Agencies(unittest.TestCase):
    def test_reviews_and_letters(self):
        for spelling in SPELLINGS:
            record = AREA.create('incident')
            record.add('authority-aware')
            record.add('notification-sent')
            record.add('information-requested', agencies=[NAME, 'Oak School'])
            self.assertIn(b'Junior', record.document('information-request', 'html', to=spelling))
            record.add('information-received', by=spelling)
            self.assertEqual(states(record, 'information-received'), ['done', 'due'], spelling)

    def test_audits(self):
        for spelling in SPELLINGS:
            record = AREA.create('audit')
            record.add('opened', under='section-175')
            record.add('return-requested', agencies=[NAME, 'Ward 1/2', 'Ward 12'])
            record.add('return-received', by=spelling)
            self.assertEqual(sorted(states(record, 'return-received')), ['done', 'due', 'due'], spelling)

    def test_the_owners_in_a_year(self):
        rows = [f'A{n},Review policy {n},{owner},20/06/2026,Open'
                for n, owner in enumerate((NAME, *SPELLINGS, 'A Lee', 'Lee'))]
        year = safeguard.Year('\n'.join(['Ref,Action,Owner,Due date,Status', *rows]).encode(), on='2026-07-01')
        self.assertEqual({row['owner'] for row in year.table('late')}, {NAME, 'A Lee', 'Lee'})
        for spelling in SPELLINGS:
            # Nothing says who the two people work for, so their actions are on every agency's list.
            self.assertCountEqual([row['owner'] for row in year.table('late', owner=spelling)],
                                  [NAME] * (1 + len(SPELLINGS)) + ['A Lee', 'Lee'], spelling)

    def test_funds(self):
        def paid_by(name):
            record = AREA.create('fund', 'F1')
            record.add('received', {'from': name, 'pence': 100})
            return json.loads(record.evaluate().fund.to_json())['result']
        for spelling in (' The Local\u00a0Authority.', 'LocalAuthority'):
            self.assertEqual(paid_by(spelling), paid_by('local-authority'))


class People(unittest.TestCase):
    def test_one_person(self):
        for first, second in (('p3', 'p3 '), ('p3', 'P3'), ("Chair's deputy", 'chair’s  deputy')):
            with self.assertRaises(safeguard.Error) as caught:
                meeting_with(first, second)
            self.assertEqual(caught.exception.code, 'duplicate-id')
            meeting_with(first).add('left', by=second)

    def test_different_people(self):
        people = ('p12', 'p1 2', 'p1.2', 'p1-2', 'A Member', 'Member', 'AB C', 'A BC', '#', '?')
        step = next(step for step in meeting_with(*people).evaluate().next_steps if step.act == 'left')
        self.assertEqual(len(step.schema['properties']['by']['oneOf']), len(people))

    def test_a_record_that_was_stored_with_both_spellings(self):
        record = AREA.load(meeting_with('p3', 'another').to_json().replace('another', 'p3 '))
        self.assertEqual(len(record.current_events), 3)
        self.assertEqual(record.evaluate().meeting.quorate, 'no')


class Contributors(unittest.TestCase):
    def count_notices(self, fund, at=None):
        result = fund.evaluate(at=at)
        return sum(finding.message in result.summary.notices
                   for finding in result.findings if finding.code == 'name-nearly-known')

    def test_a_typo_has_a_notice_until_it_is_corrected(self):
        for promised, paid in ('police', 'polce'), ('polce', 'police'), ('Town Trust', 'Town Trst'):
            fund = AREA.create('fund')
            ids = [fund.add('pledged', from_=promised, pence=500), fund.add('received', from_=paid, pence=500)]
            self.assertEqual([self.count_notices(fund, at) for at in (None, '2027-05-01')], [1, 1], paid)
            for one in ids:
                fund.correct(one, 'Typo', from_='police')
            self.assertEqual(self.count_notices(fund), 0)

    def test_similar_names_can_both_be_right(self):
        fund = AREA.create('fund')
        for name in 'North Trust', 'South Trust':
            fund.add('pledged', from_=name, pence=500)
        fund.add('received', from_='South Trust', pence=500)
        self.assertIn('name-nearly-known', [finding.code for finding in fund.evaluate().findings])
        self.assertEqual(self.count_notices(fund), 0)


if __name__ == '__main__':
    unittest.main()

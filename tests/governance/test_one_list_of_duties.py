# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard duties` and a partnership's record list the same duties."""
import datetime
import unittest

import safeguard

PLACES = [('rutland', '2027-03-01'), ('rutland', '2027-05-04'), ('kent', '2027-01-04'), ('leeds', '2027-01-04'),
          ('stockport', '2027-01-04'), ('stockport', '2010-10-01'), ('stockport', '2018-03-01'),
          ('stockport', '2019-10-01'), ('salford', '2022-10-03'), ('cheshire-west-and-chester', '2019-10-01')]
TEAM = 'team-established'


def ask(area, date, **more):
    answer = safeguard.answer({'safeguard-request': 1, 'verb': 'duties', 'policy': area, 'model': True,
                               'at': date, **more})
    return {entry['clock']: entry for name in ('entries', 'undated') for entry in answer[name]}


def open_record(area, opened, now=None):
    record = safeguard.Area.open(area, now=now or opened).create('partnership')
    record.add('opened', at=opened)
    return record


def list_duties(result):
    return {item.id.partition('/')[0]: item for item in result.checklist if item.section == 'Duties'}


class OneListTest(unittest.TestCase):
    def test_both_have_the_same_ids(self):
        for area, date in PLACES:
            with self.subTest(area, date=date):
                result = open_record(area, date).evaluate()
                self.assertEqual(set(ask(area, date)), set(list_duties(result)))
                self.assertEqual(len(result.table('duties').rows), len(list_duties(result)))

    def test_it_has_the_meetings_the_suggestions_and_the_team(self):
        self.assertLessEqual({'yearly-report', 'executive-meeting', 'independent-scrutiny', TEAM},
                             set(ask('kent', '2027-01-04')))

    def test_the_team_is_due_by_1_april_2027_and_is_never_overdue(self):
        self.assertEqual(ask('rutland', '2027-03-01')[TEAM]['due'], '2027-04-01')
        for more in {}, {'on': '2027-03-01'}:
            entry = ask('rutland', '2027-09-01', **more)[TEAM]
            self.assertEqual((entry['due'], entry['overdue']), (None, False))

    def test_a_team_that_is_set_up_is_not_asked_for(self):
        done = {'id': 'd', 'events': [{'type': TEAM, 'at': '2027-02-01'},
                                      {'type': 'subgroups-reported', 'at': '2027-02-01'}]}
        for date in '2027-03-01', '2027-09-01':
            duties = ask('rutland', date, input=done)
            self.assertIn('yearly-report', duties)
            self.assertNotIn(TEAM, duties)

    def test_a_meeting_has_no_date_until_it_is_recorded_here(self):
        record = open_record('stockport', '2017-04-03', now='2018-03-01')
        result = record.evaluate()
        meeting = list_duties(result)['communication-meeting']
        self.assertEqual((meeting.state, meeting.due), ('later', None))
        self.assertNotIn(meeting.id, [step.checklist_id for step in result.summary.steps])
        record.add(meeting.act, duty=meeting.subject, at='2018-02-01')
        self.assertEqual(next(item.done for item in record.evaluate().checklist if item.id == meeting.id),
                         datetime.date(2018, 2, 1))

    def test_a_meeting_with_an_agreed_date_is_due_on_it(self):
        record = open_record('devon', '2026-08-10', now='2026-12-22')
        record.add('redated', at='2026-08-25', step='executive-meeting', due='2026-09-10', reason='Agreed')
        for date, state in ('2026-09-01', 'due'), ('2026-09-11', 'overdue'):
            meeting = list_duties(record.evaluate(date))['executive-meeting']
            self.assertEqual((meeting.state, meeting.due), (state, datetime.date(2026, 9, 10)))
        record.add('duty-done', duty='executive-meeting', at='2026-09-10')
        states = {item.id: item.state for item in record.evaluate('2026-09-11').checklist}
        self.assertEqual(states[meeting.id], 'done')


if __name__ == '__main__':
    unittest.main()

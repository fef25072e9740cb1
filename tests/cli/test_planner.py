# SPDX-License-Identifier: LGPL-2.1-or-later
"""`duties`: the calendar is the partnership's own. Who is late, by which day, and who said that day."""
import json
import unittest

from command import CommandTest

STOCKPORT = ('--policy', 'stockport')
YEAR = ('--from', '2020-04-01', '--to', '2021-03-31')
OVERLAY = '''safeguard-pack: 1
id: {name}
overlays: stockport
title: The year's meetings
in-force: {{from: 2020-01-01}}
calendar:
'''


class Planner(CommandTest):
    def duties(self, *arguments, done=None):
        if done is None:
            return self.answer('duties', *arguments)
        record = {'id': 'year', 'events': [], **done}
        return self.answer('duties', *arguments, '-', given=json.dumps(record).encode())

    def due(self, answer, clock):
        return [entry['due'] for entry in answer['entries'] if entry['clock'] == clock]

    def overdue(self, answer):
        return {entry['clock'] for entry in answer['entries'] if entry['overdue']}

    def only(self, answer, clock):
        return next(entry for entry in (*answer['entries'], *answer['undated'], *answer['later'])
                    if entry['clock'] == clock)


class WhoIsLate(Planner):
    def test_by_no_day_that_only_follows_from_an_assumed_first_one(self):
        """The arrangements of 2019 give no first day. What they name is 2019/20 and its review of contributions."""
        for at in ('2020-12-31', '2023-06-30'):
            answer = self.duties(*STOCKPORT, '--at', at, '--from', '2019-10-01', '--to', at)
            self.assertEqual(self.overdue(answer), {'funding-review'}, at)
            self.assertIn('practice-week', {entry['clock'] for entry in answer['entries']})

    def test_the_partnership_that_gives_its_first_day_is(self):
        answer = self.duties(*STOCKPORT, '--at', '2020-12-31', '--from', '2019-10-01', '--to', '2020-12-31',
                             done={'events': [{'type': 'arrangements-in-force', 'at': '2019-09-29'}]})
        self.assertLessEqual({'practice-week', 'quality-assurance-report', 'annual-report'}, self.overdue(answer))
        # Proposed, and in a part of the year: still nobody.
        self.assertTrue(self.overdue(answer).isdisjoint({'learning-hub-events', 'mid-year-review', 'development-day'}))

    def test_a_part_of_the_year_is_no_day(self):
        for area, day, clock, said in (
                ('stockport', '2019-10-15', 'mid-year-review', 'in the middle of each year'),
                ('stockport', '2019-10-15', 'development-day', 'at the start of each year'),
                ('stockport', '2019-10-15', 'quality-assurance-work-plan', 'at the start of each year'),
                ('salford', '2022-10-15', 'mid-year-progress', 'in the middle of each year'),
                ('cheshire-west-and-chester', '2019-10-15', 'audit-programme', 'at the start of each year')):
            with self.subTest(area=area, clock=clock):
                answer = self.duties('--policy', area, '--at', day)
                entry, = [entry for entry in answer['undated'] if entry['clock'] == clock]
                self.assertEqual((entry['due'], entry['limit'], entry['overdue']), (None, said, False))

    def test_a_proposal_says_so(self):
        entry = self.only(self.duties(*STOCKPORT, '--at', '2021-06-01', *YEAR), 'learning-hub-events')
        self.assertEqual((entry['proposed'], entry['overdue'], entry['limit']),
                         (True, False, 'twice in each year, as proposed'))


class Rounds(Planner):
    """An event meets the round it was for: 30 September of a year, in the national guidance of 2023."""
    def report(self, at, *published):
        answer = self.duties('--policy', 'salford', '--at', at, '--from', '2023-01-01', '--to', '2026-12-31', done={
            'events': [{'type': 'annual-report-published', 'at': day} for day in published]})
        rounds = [entry for entry in answer['entries'] if entry['clock'] == 'annual-report']
        return rounds[0]['due'], rounds[0]['overdue']

    def test_the_nearest(self):
        for at, published, expected in (
                ('2024-12-01', ['2024-09-20'], ('2025-09-30', False)),
                # Late for that year; it is not the next one's.
                ('2024-12-01', ['2024-11-20'], ('2025-09-30', False)),
                ('2024-12-01', ['2022-09-10', '2024-09-20'], ('2025-09-30', False)),
                # The guidance that names the day came in December 2023.
                ('2024-06-01', [], ('2024-09-30', False)),
                ('2024-12-01', [], ('2024-09-30', True)),
                ('2024-12-01', ['2023-09-20'], ('2024-09-30', True))):
            with self.subTest(at=at, published=published):
                self.assertEqual(self.report(at, *published), expected)


class OneDutyOnce(Planner):
    def test_the_yearly_report(self):
        for area, day, held in (('salford', '2024-06-01', ('england-2023', 'salford-2022')),
                                ('stockport', '2020-06-01', ('england-2018', 'stockport-2019')),
                                ('cheshire-west-and-chester', '2020-06-01',
                                 ('england-2018', 'cheshire-west-and-chester-2019'))):
            with self.subTest(area=area):
                answer = self.duties('--policy', area, '--on', day)
                clocks = [entry['clock'] for entry in answer['entries']]
                self.assertEqual((clocks.count('annual-report'), clocks.count('yearly-report')), (1, 0))
                entry = self.only({**answer, 'later': []}, 'annual-report')
                cited = {source['edition'] for source in entry['citations']}
                self.assertEqual(cited, set(held))

    def test_the_contributions(self):
        answer = self.duties('--policy', 'cheshire-west-and-chester', '--from', '2019-07-01', '--to', '2019-12-31')
        self.assertEqual([entry['clock'] for entry in answer['entries'] if 'contributions' in entry['clock']],
                         ['contributions-discussed'])


class ThePartnershipsYear(Planner):
    STATED = {'year-begins': '1 April', 'meetings': {
        'executive-meeting': ['2020-09-08', '2020-05-12', '2021-03-09'], 'mid-year-review': '2020-10-06',
        'development day': ['2020-04-22']}}

    def test_from_the_record(self):
        answer = self.duties(*STOCKPORT, *YEAR, done=self.STATED)
        self.assertEqual(self.due(answer, 'executive-meeting'), ['2020-05-12', '2020-09-08', '2021-03-09'])
        self.assertEqual(self.due(answer, 'mid-year-review'), ['2020-10-06'])
        self.assertEqual(self.due(answer, 'development-day'), ['2020-04-22'])
        self.assertEqual(self.due(answer, 'practice-week'), ['2021-03-31'])
        self.assertEqual(self.due(answer, 'quality-assurance-report'),
                         ['2020-06-30', '2020-09-30', '2020-12-31', '2021-03-31'])

    def test_a_meeting_meets_the_day_that_was_set_for_it(self):
        for met, at, due, overdue in ((['2020-05-14'], '2020-08-01', '2020-09-08', False),
                                      ([], '2020-06-01', '2020-05-12', True),
                                      (['2019-12-03'], '2020-06-01', '2020-05-12', True),
                                      (['2020-09-01'], '2020-12-01', '2021-03-09', False)):
            with self.subTest(met=met):
                done = {**self.STATED, 'events': [{'type': 'executive-met', 'at': day} for day in met]}
                answer = self.duties(*STOCKPORT, '--at', at, *YEAR, done=done)
                first = self.only(answer, 'executive-meeting')
                self.assertEqual((first['due'], first['overdue'], first['proposed']), (due, overdue, False))

    def test_the_end_of_its_quarters_binds(self):
        answer = self.duties(*STOCKPORT, '--at', '2020-07-15', *YEAR, done={'year-begins': '1 April'})
        self.assertIn('quality-assurance-report', self.overdue(answer))
        self.assertNotIn('practice-week', self.overdue(answer))
        self.assertEqual(self.only(answer, 'annual-report')['due'], '2021-03-31')
        self.assertEqual(self.only(answer, 'mid-year-review')['limit'], 'in the middle of each year, about 1 October')

    def test_from_an_overlay_for_each_year(self):
        first = self.file('a.yaml', OVERLAY.format(name='our-2020')
                          + '  year-begins: 1 April\n  meetings: {executive-meeting: [2020-05-12]}\n')
        second = self.file('b.yaml', OVERLAY.format(name='our-review')
                           + '  meetings: {mid-year-review: 2020-10-06}\n')
        answer = self.duties(*STOCKPORT, '--packs', first, '--packs', second, *YEAR)
        self.assertEqual(self.due(answer, 'executive-meeting')[0], '2020-05-12')
        self.assertEqual(self.due(answer, 'mid-year-review'), ['2020-10-06'])
        self.assertEqual(self.due(answer, 'practice-week'), ['2021-03-31'])

    def test_what_cannot_be_a_year(self):
        for stated, code, said in (({'year-begins': 'April'}, 'wrong-value', 'not a day and month'),
                                   ({'year-begins': '29 February'}, 'wrong-value', 'not a day and month'),
                                   ({'meetings': {'executive-meetin': '2020-05-12'}}, 'unknown-timescale',
                                    'executive-meeting'),
                                   ({'meetings': {'executive-meeting': ['2020-02-30']}}, 'impossible-date', '')):
            with self.subTest(stated=stated):
                name = self.file('record.json', json.dumps({'id': 'y', **stated}))
                self.assert_refused(('duties', *STOCKPORT, *YEAR, name), code, said)

    def test_for_people(self):
        name = self.file('record.json', json.dumps({'id': 'y', **self.STATED}))
        text = self.text('duties', *STOCKPORT, '--at', '2020-04-01', *YEAR, name)
        self.assertIn('Tue 12 May 2020  Meeting of the Executive', text)
        plain = self.text('duties', *STOCKPORT, '--at', '2020-12-31', *YEAR)
        self.assertIn('Practice week (once in each year', plain)
        self.assertLessEqual(len(plain.splitlines()), 25)

    def test_arrangements_that_begin_within_the_year(self):
        text = self.text('duties', '--policy', 'cheshire-west-and-chester', '--from', '2019-06-01',
                         '--to', '2020-05-31')
        self.assertIn('Review of the Pan-Cheshire arrangements', text)

    def test_a_calendar_file(self):
        text = self.text('duties', *STOCKPORT, '--at', '2020-04-01', *YEAR, '--ics').replace('\r\n ', '')
        event = next(event for event in text.split('BEGIN:VEVENT') if 'Practice week' in event)
        self.assertIn('no fixed date', event)
        self.assertNotIn('BEGIN:VALARM', event)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""`due` and `working-days`, against dates worked out by hand from the documents."""
import datetime
import json
import unittest
import zoneinfo

from command import CommandTest

# clock, from, known on, due: statutory guidance counts the day of the event as day 0.
NATIONAL = (
    ('notify-panel', '2026-01-05', None, '2026-01-12'),
    ('notify-panel', '2026-03-27', None, '2026-04-07'),
    ('notify-panel', '2025-12-19', None, '2025-12-30'),
    ('notify-panel', '2025-12-20', None, '2025-12-30'),
    ('notify-panel', '2022-09-12', None, '2022-09-20'),
    ('notify-panel', '2022-09-12', '2022-09-07', '2022-09-19'),
    ('rapid-review', '2022-09-07', '2022-09-07', '2022-09-28'),
    ('rapid-review', '2022-09-07', None, '2022-09-29'),
    ('publish-local-review', '2025-08-31', None, '2026-02-28'),
    ('report-before-publication', '2026-04-07', None, '2026-03-25'),
    ('notify-looked-after-death', '2026-01-05', None, '2026-01-12'),
    ('notify-care-leaver-death', '2026-01-05', None, '2026-01-12'),
    ('referral-decision', '2026-01-05', None, '2026-01-06'),
    ('assessment', '2026-01-05', None, '2026-03-09'),
    ('initial-conference', '2026-01-05', None, '2026-01-26'),
    ('core-group', '2026-01-05', None, '2026-01-19'),
    ('first-review-conference', '2026-01-05', None, '2026-04-05'),
    ('review-conference', '2026-01-05', None, '2026-07-05'),
    ('looked-after-first-review', '2026-01-05', None, '2026-02-02'),
    ('looked-after-second-review', '2026-01-05', None, '2026-04-05'),
    ('lado-informed', '2026-01-05', None, '2026-01-06'),
    ('private-fostering-visit', '2026-01-05', None, '2026-01-14'),
)
LONDON = zoneinfo.ZoneInfo('Europe/London')
STOCKPORT = ('--policy', 'stockport')
REVIEW = ('due', *STOCKPORT, '--clock', 'rapid-review', '--from', '2019-10-09', '--readings')
# date, days, known on, answer
WORKING_DAYS = (
    ('2026-04-07', '-7', None, '2026-03-25  Wed 25 Mar 2026'),
    ('2019-12-20', '5', None, '2019-12-31  Tue 31 Dec 2019'),
    ('2019-12-20', '15', None, '2020-01-15  Wed 15 Jan 2020'),
    ('2022-09-07', '15', '2022-09-07', '2022-09-28  Wed 28 Sep 2022'),
    ('2022-09-07', '+15', None, '2022-09-29  Thu 29 Sep 2022'),
)


def known(day):
    return ('--known-on', day) if day else ()


class DatesTest(CommandTest):
    def test_national_clocks(self):
        for clock, start, known_on, due in NATIONAL:
            with self.subTest(clock=clock, start=start, known_on=known_on):
                ruling = self.answer('due', '--policy', 'england', '--clock', clock,
                                     '--from', start, *known(known_on))
                self.assertEqual(ruling['clocks'][0]['due'], due)
                self.assertIsNotNone(ruling['clocks'][0]['state'])

    def test_a_clock_goes_by_what_people_call_it(self):
        for word, clock in (
                ('icpc', 'initial-conference'), ('ICPC', 'initial-conference'),
                ('initial conference', 'initial-conference'),
                ('Initial child protection conference', 'initial-conference'),
                ('core group', 'core-group'), ('strategy meeting', 'strategy-discussion'),
                ('s47', 'section-47-enquiry'), ('Section 47', 'section-47-enquiry'),
                ('c&f assessment', 'assessment'), ('single assessment', 'assessment'),
                ('missing interview', 'return-home-interview'), ('RHI', 'return-home-interview'),
                ('LADO', 'lado-informed'), ('Rapid Review', 'rapid-review'),
                ('5 day notification', 'notify-panel')):
            for day in ('2019-10-07T10:00', '2024-01-08T10:00', '2026-05-11T10:00'):
                with self.subTest(word=word, day=day):
                    ruling = self.answer('due', '--clock', word, '--from', day)
                    self.assertEqual(ruling['result']['clock'], clock)

    def test_a_word_that_could_be_several_things(self):
        for word, ids in (('conference', ('initial-conference', 'review-conference')),
                          ('rcpc', ('first-review-conference', 'review-conference')),
                          ('SOS', ('notify-looked-after-death', 'notify-care-leaver-death')),
                          ('lac review', ('looked-after-first-review', 'looked-after-later-review')),
                          ('nonsense', ('the choices are', 'notify-panel'))):
            with self.subTest(word=word):
                self.assert_refused(('due', '--clock', word, '--from', '2024-01-08'),
                                    'unknown-timescale', *ids)

    def test_days_as_people_write_them(self):
        for day in ('2024-01-08', '8-1-2024', '8-Jan-2024', '8/1/2024', '08/01/2024', '08.01.2024',
                    '8 January 2024', '8th Jan 2024'):
            with self.subTest(day=day):
                self.assertIn('by Mon 29 Jan 2024', self.text('due', 'icpc', day))
                self.assertIn('2024-01-15', self.text('working-days', day, '5'))
        self.assertIn('by Thu 11 Jan 2024 10:15', self.text('due', 'rhi', '8/1/2024 10:15'))
        for day in ('today', 'yesterday', 'Tomorrow'):
            self.assertIn('child protection conference', self.text('due', 'icpc', day))
        self.assertEqual(self.text('due', 'icpc', '8/1'), self.text('due', 'icpc', '8 Jan').replace("'8 Jan'", "'8/1'"))
        for day in ('31/02/2024', '1/13/2024', '8 Janvier 2024', '2024', '', '/', '8/13', 'Tue 8 Jan 2024'):
            self.assert_refused(('due', 'icpc', day), 'impossible-date')
        self.assert_refused(('working-days', 'Fri 24 Dec 2026', '5'), 'impossible-date', 'DATE: ',
                            '24 Dec 2026 is a Thursday')

    def test_police_protection_as_an_officer_writes_its_time(self):
        for when in ('Thu 24 Dec 2026 02:00', '24 Dec 2026 2am', '24th December 2026 02:00',
                     'Thursday, 24 December 2026 at 2.00 am', '0200 hrs 24/12/26', '2am on December 24, 2026'):
            with self.subTest(when=when):
                self.assertIn('27 Dec 2026 02:00', self.text('due', 'police protection', when))
        self.assert_refused(('due', 'police protection', 'midnight on 24 Dec 2026'), 'impossible-time',
                            'START: ', '00:00')

    def started(self, *arguments):
        """When the clock began to count, and what stands beside the answer."""
        status, out, err = self.run_command('due', *arguments, '--json')
        self.assertEqual(status, 0, out)
        return json.loads(out)['clocks'][0]['started'], err

    def test_days_that_the_clock_tells(self):
        today = datetime.datetime.now(LONDON).date()
        for when, days, time in (('today 2am', 0, '02:00'), ('2.30 am today', 0, '02:30'),
                                 ('yesterday 23:30', -1, '23:30'), ('Yesterday, 2pm', -1, '14:00'),
                                 ('last night 11pm', -1, '23:00'), ('last night at 04:10', 0, '04:10'),
                                 ('4am this morning', 0, '04:00')):
            with self.subTest(when=when):
                day = today + datetime.timedelta(days)
                started, beside = self.started('police protection', when)
                self.assertEqual((started[:16], beside), (f'{day}T{time}', ''))
        before = datetime.datetime.now(LONDON).replace(second=0, microsecond=0)
        started, _ = self.started('police protection', 'now')
        self.assertLessEqual(before, datetime.datetime.fromisoformat(started))
        self.assertLessEqual(datetime.datetime.fromisoformat(started), datetime.datetime.now(LONDON))
        self.assert_refused(('due', 'icpc', 'last night'), 'impossible-date', 'two dates')
        self.assert_refused(('due', 'icpc', 'last night 2pm'), 'impossible-date', 'part of the day')

    def test_a_day_that_is_guessed_is_the_last_one_and_is_shown(self):
        today = datetime.datetime.now(LONDON).date()
        for back in (0, 1, 6, 20, 200, 360):
            day = today - datetime.timedelta(back)
            for when in (f'{day:%d %b}', f'{day:%B} {day.day}', f'{day:%a} {day:%d %B}', *([f'{day:%A}'] * (back < 7))):
                with self.subTest(when=when):
                    started, beside = self.started('icpc', when)
                    self.assertEqual(started, f'{day}')
                    self.assertIn(f"'{when}' was read as {day:%a} {day.day} {day:%b %Y}.", beside)
                    self.assertIn(f'was read as {day:%a} {day.day} {day:%b %Y}.',
                                  ' '.join(self.text('due', 'icpc', when).split()))
        wrong = today + datetime.timedelta(1)
        self.assert_refused(('due', 'icpc', f'{wrong:%A} {today:%d %b}'), 'impossible-date',
                            f'{today.day} {today:%b %Y} is a {today:%A}')

    def test_every_day_of_the_command_line_is_read_alike(self):
        today = datetime.datetime.now(LONDON).date()
        tomorrow = today + datetime.timedelta(1)
        self.assertEqual(self.answer('working-days', 'now', '0'), self.answer('working-days', f'{today}', '0'))
        ahead = json.loads(self.run_command('working-days', f'{tomorrow:%d %B}', '-5', '--json')[1])
        self.assertEqual(ahead, self.answer('working-days', f'{tomorrow}', '-5'))
        plain = ('due', 'icpc', '2024-01-08')
        for written, iso in ((('--at', 'yesterday'), ('--at', f'{today - datetime.timedelta(1)}')),
                             (('--known-on', '24 December 2025'), ('--known-on', '2025-12-24')),
                             (('--on', 'Wed 24 Dec 2025'), ('--on', '2025-12-24')),
                             (('--event', 'notification-sent=yesterday 2pm'),
                              ('--event', f'notification-sent={today - datetime.timedelta(1)}T14:00'))):
            with self.subTest(written=written):
                self.assertEqual(self.run_command(*plain, *written, '--json'),
                                 self.run_command(*plain, *iso, '--json'))
        window = self.run_command('duties', '--policy', 'england', '--from', '1 Nov', '--to', '30 Nov', '--json')
        answer = json.loads(window[1])
        self.assertEqual((answer['from'][4:], answer['to'][4:]), ('-11-01', '-11-30'))
        self.assertEqual(answer['from'][:4], answer['to'][:4])

    def test_a_day_that_is_no_text(self):
        for day in (b'24 Dec 2026\xff', b'\xff'):
            self.assert_misused(('working-days', day, '5'), 'not valid UTF-8')
            self.assert_misused(('due', 'icpc', day), 'not valid UTF-8')
        for day in ('24 Dec 2026' + ' ' * 100000, '24 Dec\n2026', '\x1b[31m24 Dec 2026'):
            self.assert_refused(('due', 'icpc', day), 'impossible-date', 'not a valid date')

    def test_what_is_held_several_times_a_year_has_no_single_day(self):
        shown = self.text('due', 'executive-meeting', '2019-10-01', '--policy', 'stockport')
        self.assertEqual(shown.splitlines()[0], 'Meeting of the Executive: 4 times in each year')
        self.assertNotIn('2020', shown.split('counted from')[0])

    def test_days_in_a_file(self):
        for day in ('2019-10-01', '1/10/2019', '01.10.2019', '1 October 2019'):
            with self.subTest(day=day):
                file = self.file('case.json', '{"date": "%s", "present": ["child-died", "in-area", '
                                 '"abuse-or-neglect-known-or-suspected"], '
                                 '"events": {"authority-aware": "%s"}}' % (day, day))
                answer = self.answer('incident', '--policy', 'stockport', file)
                self.assertEqual(answer['policy']['on'], '2019-10-01')
                self.assertIn('2019-10-01', [clock['started'] for clock in answer['clocks']])

    def test_a_newer_edition_that_nobody_read_is_told(self):
        self.assertIn('not been checked against the 2026 guidance',
                      ' '.join(self.text('due', 'icpc', '2026-05-11').split()))
        self.assertNotIn('checked against', self.text('due', 'icpc', '2024-05-13'))
        for on_law in ('epo', 'private fostering'):
            self.assertNotIn('checked against', self.text('due', on_law, '2026-12-18'))

    def test_the_date_comes_first(self):
        for clock, start, first in (
                ('icpc', '2024-01-08', 'Hold the initial child protection conference by Mon 29 Jan 2024'),
                ('police-protection', '2024-01-08T10:00', 'Police protection ended on Thu 11 Jan 2024 10:00'),
                ('strategy-discussion', '2024-01-08', 'Hold the strategy discussion today')):
            lines = self.text('due', '--clock', clock, '--from', start).splitlines()
            self.assertEqual(lines[0], first)
            self.assertLessEqual(len(lines), 20)
        self.assertIn('today (overdue since Mon 29 Jan 2024)', self.text(
            'due', '--clock', 'icpc', '--from', '2024-01-08', '--at', '2025-12-01'))
        self.assertIn('1 year and 10 months late', self.text(
            'due', '--clock', 'icpc', '--from', '2024-01-08', '--at', '2025-12-01'))

    def test_hours_end_at_a_time(self):
        for clock in ('return-home-interview', 'police-protection'):
            ruling = self.answer('due', '--clock', clock, '--from', '2026-03-28T14:30')
            self.assertEqual(ruling['clocks'][0]['due'], '2026-03-31T15:30:00+01:00')

    def test_hours_from_a_date_are_a_range(self):
        clock, = self.answer('due', '--clock', 'police-protection', '--from', '2026-01-05')['clocks']
        self.assertEqual((clock['due'], clock['due_at_latest']), ('2026-01-08T00:00:00+00:00', '2026-01-08'))

    def test_school_days_need_a_school_calendar(self):
        self.assert_refused(('due', '--clock', 'missing-from-school', '--from', '2026-01-05'),
                            'needs-school-calendar')

    def test_emergency_protection_order(self):
        ruling = self.answer('due', '--clock', 'emergency-protection-order',
                             '--from', '2026-01-05')
        clock = ruling['clocks'][0]
        self.assertEqual((clock['limit'], clock['due'], clock['verified']),
                         ('8 days', '2026-01-12', True))

    def test_an_edition_not_yet_published_leaves_the_one_before_it(self):
        for known, edition in (('2023-06-01', 'england-2018'), ('2023-12-15', 'england-2023')):
            ruling = self.answer('due', '--policy', 'england', '--clock', 'notify-panel', '--from',
                                 '2024-01-05', '--known-on', known)
            self.assertEqual(ruling['policy']['edition'], edition)
        self.assert_refused(('due', '--policy', 'england', '--clock', 'notify-panel', '--from',
                             '2024-01-05', '--known-on', '2009-06-01'), 'no-edition')

    def test_state_only_at_a_moment(self):
        for at, state in (('2019-10-14T23:59', 'running'), ('2019-10-15T00:00', 'overdue')):
            ruling = self.answer('due', *STOCKPORT, '--clock', 'notify-panel',
                                 '--from', '2019-10-07', '--at', at)
            self.assertEqual(ruling['clocks'][0]['state'], state)
        self.assertIn('overdue', self.text('due', *STOCKPORT, '--clock', 'notify-panel',
                                           '--from', '2019-10-07', '--at', '2019-10-15'))

    def test_what_is_left(self):
        for at, left, said in (
                ('2019-10-10', '2 working days', 'running, 2 working days left'),
                ('2019-10-14', 'due today', 'running, due today'),
                ('2019-10-15', '1 working day late', 'overdue, 1 working day late')):
            arguments = ('due', *STOCKPORT, '--clock', 'notify-panel', '--from', '2019-10-07',
                         '--at', at)
            with self.subTest(at=at):
                self.assertEqual(self.answer(*arguments)['clocks'][0]['left'], left)
                text = ' '.join(self.text(*arguments, columns=160).split())
                self.assertIn(said, text)
                self.assertEqual(f'{left} left' in text, said.endswith(' left'))

    def readings(self, *more):
        ruling = self.answer(*REVIEW, *more)
        return [(reading['id'], reading['due'], reading['binds'], reading['assumed'])
                for reading in ruling['clocks'][0]['readings']]

    def test_readings_side_by_side(self):
        self.assertEqual(self.readings(), [
            ('stockport-2019', '2019-10-30', True, []),
            ('panel-guidance', '2019-11-06', False, ['notification-sent']),
        ])
        self.assertEqual(self.readings('--event', 'notification-sent=2019-10-11'), [
            ('stockport-2019', '2019-10-30', True, []),
            ('panel-guidance', '2019-11-01', False, []),
        ])

    def test_readings_in_words(self):
        shown = self.text(*REVIEW)
        self.assertRegex(shown, r'stockport-2019 +Wed 30 Oct 2019 +yes ')
        self.assertRegex(shown, r'panel-guidance +Wed 6 Nov 2019 +no +Wed 16 Oct 2019 \(assumed\)')
        shown = self.text(*REVIEW, '--event', 'notification-sent=2019-10-11')
        self.assertRegex(shown, r'panel-guidance +Fri 1 Nov 2019 +no +Fri 11 Oct 2019 ')
        self.assertNotIn('assumed', shown)

    def test_readings_only_when_asked_for(self):
        self.assertIn('Binding here', self.text(*REVIEW))
        self.assertNotIn('Binding here', self.text(*REVIEW[:-1]))

    def test_day_by_day(self):
        arguments = ('due', '--policy', 'england', '--clock', 'notify-panel',
                     '--from', '2019-12-20', '--explain')
        days = self.answer(*arguments)['clocks'][0]['days']
        self.assertEqual([day['number'] for day in days if day['counted']], [1, 2, 3, 4, 5])
        self.assertEqual(days[-1]['date'], '2019-12-31')
        shown = self.text(*arguments)
        for fragment in ('Fri 20 Dec 2019  start', 'Sat 21 Dec 2019  Saturday', 'Christmas Day',
                         'Boxing Day', 'Tue 31 Dec 2019  5  due'):
            self.assertIn(fragment, shown)

    def test_working_days(self):
        for day, number, known_on, answer in WORKING_DAYS:
            with self.subTest(day=day, number=number, known_on=known_on):
                self.assertEqual(self.text('working-days', day, number, *known(known_on)),
                                 answer + '\n')
                self.assertEqual(self.text('working-days', '--policy', 'england', *known(known_on),
                                           day, number), answer + '\n')
                self.assertEqual(self.answer('working-days', day, number, *known(known_on))['date'],
                                 answer.split()[0])

    def test_past_the_horizon_a_date_says_what_it_rests_on(self):
        self.assertIs(self.answer('working-days', '2019-12-20', '15')['rests_on_rules_alone'],
                      False)
        self.assertIs(self.answer('working-days', '2040-01-05', '5')['rests_on_rules_alone'], True)
        shown = self.text('working-days', '2040-01-05', '5')
        self.assertEqual(shown.splitlines()[0], '2040-01-12  Thu 12 Jan 2040')
        self.assertIn('the usual ones are assumed', shown)

    def test_working_days_explained(self):
        shown = self.text('working-days', '--explain', '2019-12-20', '5').splitlines()
        self.assertEqual(shown[0], '2019-12-31  Tue 31 Dec 2019')
        self.assertRegex(shown.pop(), '^libsafeguard .*, packs ')
        self.assertEqual(len(shown), 1 + 12)
        self.assertIn('Christmas Day', shown[6])
        self.assertEqual(shown[-1], '  Tue 31 Dec 2019  5')
        shown = self.text('working-days', '--explain', '2019-12-30', '3')
        self.assertIn('  Tue 31 Dec 2019  1\n', shown)
        self.assertIn('  Thu 2 Jan 2020   2\n', shown)


if __name__ == '__main__':
    unittest.main()

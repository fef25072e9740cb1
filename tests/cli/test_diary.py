# SPDX-License-Identifier: LGPL-2.1-or-later
"""`diary`, `redate` and `statistics`: many records, in one answer."""
import datetime
import json
import time
import unittest

from command import CommandTest

REVIEW = {'id': 'r-1', 'events': [
    {'type': 'authority-aware', 'at': '2019-10-07', 'by': 'local-authority'},
    {'type': 'partners-aware', 'at': '2019-10-09'},
    {'type': 'criteria-met', 'at': '2019-10-10'},
    {'type': 'notification-sent', 'at': '2019-10-11', 'by': 'local-authority'}]}
DISPUTE = {'id': 'd-1', 'kind': 'between-partners', 'parties': ['local-authority', 'police'],
           'events': [{'type': 'raised', 'at': '2019-10-14', 'by': 'police'}]}
DUTIES = {'id': 'partnership', 'kind': 'duties', 'events': []}
FUNERAL = [{'date': '2022-09-19', 'name': 'State Funeral', 'published': '2022-09-09T18:51'}]
IN_2022 = {'id': 'r-2', 'events': [{'type': 'authority-aware', 'at': '2022-09-05'},
                                   {'type': 'criteria-met', 'at': '2022-09-06'},
                                   {'type': 'partners-aware', 'at': '2022-09-07'},
                                   {'type': 'notification-sent', 'at': '2022-09-07'}]}
STOCKPORT = ('--policy', 'stockport')


class DiaryTest(CommandTest):
    def record(self, name, content):
        return self.file(name, json.dumps(content))

    def test_several_files_in_due_order(self):
        files = (self.record('r.json', REVIEW), self.record('rest.json', [DISPUTE, DUTIES]))
        diary = self.answer('diary', *STOCKPORT, '--at', '2019-10-16T09:00', '--to', '2020-03-31',
                            *files)
        entries = [(entry['record'], entry['clock'], entry['due']) for entry in diary['entries']]
        self.assertEqual(entries, sorted(entries, key=lambda entry: entry[2]))
        self.assertEqual(entries[0], ('r-1', 'rapid-review', '2019-10-30'))
        self.assertIn(('partnership', 'practice-improvement-report', '2019-12-28'), entries)
        self.assertIn(('partnership', 'practice-improvement-report', '2020-03-28'), entries)
        self.assertEqual([entry['record'] for entry in diary['undated']], ['d-1'] + 4 * ['partnership'])
        self.assertEqual(diary['at'], '2019-10-16T09:00:00+01:00')

    def test_danger_comes_before_dates(self):
        children = self.record('children.json', [
            {'id': 'c-1', 'kind': 'journey', 'events': [{'type': 'referral-received', 'at': '2026-01-05'}]},
            {'id': 'c-2', 'kind': 'journey', 'events': [{'type': 'neglect', 'at': '2026-01-06'}]},
            {'id': 'c-3', 'kind': 'journey', 'events': [{'type': 'immediate-danger', 'at': '2026-01-06'}]}])
        asked = ('diary', '--policy', 'england', '--at', '2026-01-07', children)
        self.assertEqual([(alarm['record'], alarm['code']) for alarm in self.answer(*asked)['alarms']],
                         [('c-3', 'immediate-danger'), ('c-2', 'harm-comes-first')])
        self.assertRegex(self.text(*asked), '^!!! c-3: Call 999 now')

    def test_a_sign_that_is_reason_by_itself_asks_for_the_act(self):
        child = self.record('child.json', [{'id': 'c-1', 'kind': 'journey', 'events': [
            {'type': 'referral-received', 'at': '2026-01-05'}, {'type': 'sexual-abuse', 'at': '2026-01-06'}]}])
        alarms = self.answer('diary', '--policy', 'england', '--at', '2026-01-07', child)['alarms']
        self.assertEqual([alarm['code'] for alarm in alarms], ['harm-comes-first'])
        self.assertIn('then hold a strategy discussion', alarms[0]['message'])

    def test_an_id_that_is_spelt_like_another_value_stays_a_text(self):
        ids = ['0', '1', 'false', 'null']
        records = self.record('r.json', [{**REVIEW, 'id': one} for one in ids])
        diary = self.answer('diary', *STOCKPORT, '--at', '2019-10-16T09:00', records)
        self.assertEqual(sorted({entry['record'] for entry in diary['entries']}), ids)
        self.assertEqual((diary['outside'], diary['to'], diary['entries'][-1]['assumed']), (0, None, False))

    def test_what_is_overdue_stands_out(self):
        text = self.text('diary', *STOCKPORT, '--at', '2019-11-04T09:00',
                         self.record('r.json', REVIEW))
        line = next(line for line in text.splitlines() if 'Rapid review' in line)
        self.assertIn('OVERDUE', line)
        self.assertIn('Wed 30 Oct 2019', line)
        early = self.text('diary', *STOCKPORT, '--at', '2019-10-30T23:59',
                          self.record('r.json', REVIEW))
        self.assertNotIn('OVERDUE', early)

    def test_no_id_is_cut_off(self):
        """However long it is, and however narrow the terminal: people look a child up by it."""
        ids = ['7d9e1c52-4b0a-4a6e-9d53-0c1f2e3a4b5c', 'x' * 120, 'a case of 2019, long ago, by its old number 12/345']
        records = self.record('long.json', [*({**REVIEW, 'id': one} for one in ids), {**DISPUTE, 'id': 'd' * 90}])
        for columns in (40, 100):
            text = self.text('diary', *STOCKPORT, '--at', '2019-11-04T09:00', records, columns=columns)
            whole = self.text('diary', *STOCKPORT, '--at', '2019-11-04T09:00', '--explain', records, columns=columns)
            for one in (*ids, 'd' * 90):
                self.assertTrue(any(f'{one}: ' in line for line in text.splitlines()), text)
                self.assertTrue(any(f'  {one}' in line for line in whole.splitlines()), whole)
            self.assertIn('Rapid review', text)

    def test_a_window_without_anything(self):
        text = self.text('diary', *STOCKPORT, '--at', '2019-10-16', '--to', '2019-10-17',
                         self.record('r.json', REVIEW))
        self.assertIn('Nothing is open in this period; 1 item is due outside', text)

    def test_what_is_overdue_comes_first_on_one_screen(self):
        known = {**DUTIES, 'events': [{'type': 'arrangements-in-force', 'at': '2019-09-29'}]}
        window = (*STOCKPORT, '--at', '2021-06-01', '--from', '2019-10-01', '--to', '2021-12-31',
                  self.record('done.json', known))
        lines = self.text('duties', *window).splitlines()
        answer = self.answer('duties', *window)
        overdue = [entry for entry in answer['entries'] if entry['overdue']]
        self.assertLessEqual(len(lines), 25)
        self.assertTrue(lines[0].startswith(f'{len(overdue)} overdue, '), lines[0])
        self.assertIn(f'  and {len(overdue) - 7} more (see --explain)', lines)
        self.assertIn('429 days late', lines[1])
        self.assertEqual(answer['outside'], 0)
        whole = self.text('duties', *window, '--explain')
        for entry in answer['entries']:
            self.assertIn(entry['name'][:20], whole)

    def test_a_recurring_duty_is_printed_with_its_count(self):
        rules = self.file('ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-07-01}\n'
                                       'governance: {bodies: {executive: {meets: 4 times a year}}}\n')
        events = [{'type': 'executive-met', 'at': day} for day in ('2026-07-14', '2026-10-13', '2027-01-12')]
        done = self.record('done.json', {'id': 'p', 'year-begins': '1 July', 'events': events})
        for more in (), ('--explain',):
            text = self.text('duties', '--area', 'rutland', '--packs', rules, '--at', '2027-05-05', done, *more, columns=200)
            self.assertIn('3 of 4 in the year from 1 July 2026', text)

    def test_a_calendar_file(self):
        text = self.text('diary', *STOCKPORT, '--at', '2019-10-16T09:00', '--ics',
                         self.record('r.json', REVIEW))
        self.assertTrue(text.startswith('BEGIN:VCALENDAR\r\n'), text[:40])
        self.assertIn('DTSTART;VALUE=DATE:20191030', text)
        self.assertIn('BEGIN:VALARM', text)

    def made(self, *arguments):
        """When a calendar file says that it was made, the number of its version, and its text."""
        text = self.text('diary', *STOCKPORT, '--ics', *arguments)
        lines = dict(line.split(':', 1) for line in text.splitlines() if ':' in line)
        return (datetime.datetime.strptime(lines['DTSTAMP'], '%Y%m%dT%H%M%SZ'), int(lines['SEQUENCE']), text)

    def test_a_file_that_is_made_later_counts_as_later(self):
        """Whatever moment it speaks for: a calendar program keeps the file with the highest number."""
        open_record = self.record('r.json', REVIEW)
        met = {**REVIEW, 'events': [*REVIEW['events'], {'type': 'review-undertaken', 'at': '2019-10-30T12:00'}]}
        done = self.record('done.json', met)
        before, first, text = self.made('--at', '2019-10-30', open_record)
        self.assertLess(abs(datetime.datetime.utcnow() - before), datetime.timedelta(minutes=5))
        self.assertIn('STATUS:CONFIRMED', text)
        time.sleep(1.1)
        for arguments in (('--at', '2019-10-30T15:00', done), (done,)):
            after, second, text = self.made(*arguments)
            self.assertGreater((after, second), (before, first))
            self.assertIn('STATUS:CANCELLED', text)

    def test_bad_input(self):
        good = self.record('r.json', REVIEW)
        twice = self.record('twice.json', [REVIEW, REVIEW])
        event = self.record('event.json', {'id': 'x', 'events': [{'type': 'raised', 'at': '2019-10-07'}]})
        kind = self.record('kind.json', {**DISPUTE, 'kind': 'between-parters'})
        self.assert_refused(('diary', *STOCKPORT, twice), 'duplicate-id', 'r-1')
        error = self.assert_refused(('diary', *STOCKPORT, good, event), 'unknown-event',
                                    'event.json:1:')
        self.assertEqual(error['at']['path'], 'events[0].type')
        error = self.assert_refused(('diary', *STOCKPORT, kind), 'unknown-kind', 'between-partners')
        self.assertEqual(error['nearest'], 'between-partners')
        self.assert_refused(('diary', *STOCKPORT, 'no-such.json'), 'file-unreadable')
        self.assert_refused(('diary', *STOCKPORT, '--from', '2019-11-01', '--to', '2019-10-01', good),
                            'wrong-value')
        self.assert_misused(('diary', *STOCKPORT), 'FILE')
        self.assert_misused(('diary', good), '--policy')

    def test_redate(self):
        files = ('--holidays', self.record('h.json', FUNERAL), self.record('r.json', IN_2022))
        known = ('--policy', 'england', '--known-on', '2022-09-07', '--at', '2022-09-10T10:00')
        answer = self.answer('redate', *known, *files)
        self.assertEqual(answer['holidays'],
                         [{'date': '2022-09-19', 'name': 'State Funeral', 'new': True}])
        self.assertEqual(len(answer['moves']), 1)
        move = answer['moves'][0]
        self.assertEqual((move['record'], move['clock'], move['from'], move['to']),
                         ('r-2', 'rapid-review', '2022-09-28', '2022-09-29'))
        self.assertIn('State Funeral', move['why'])
        # The move is recorded: the event goes onto the record that it belongs to.
        moved = {**IN_2022, 'events': [*IN_2022['events'], move['event']]}
        again = self.answer('redate', *known, '--holidays', 'h.json', self.record('r2.json', moved))
        self.assertEqual(again['moves'][0]['to'], '2022-09-29')
        text = self.text('redate', *known, *files)
        self.assertIn('Wed 28 Sep 2022', text)
        self.assertIn('Thu 29 Sep 2022', text)

    def test_a_holiday_that_is_known_moves_nothing(self):
        text = self.text('redate', '--policy', 'england', '--at', '2022-09-10', '--holidays',
                         self.record('h.json', FUNERAL), self.record('r.json', IN_2022))
        self.assertIn('none of these bank holidays is new', text)
        self.assertIn('No due dates change', text)

    def test_forms_of_holiday_files(self):
        government = {'england-and-wales': {'division': 'england-and-wales', 'events': [
            {'title': 'State Funeral', 'date': '2022-09-19', 'notes': '', 'bunting': False}]}}
        pack = {'calendar': {'one-offs': {'funeral': {'date': '2022-09-19', 'name': 'State Funeral'}}}}
        record = self.record('r.json', IN_2022)
        for number, content in enumerate((government, pack, {'holidays': FUNERAL}, FUNERAL)):
            with self.subTest(number=number):
                answer = self.answer('redate', '--policy', 'england', '--known-on', '2022-09-07',
                                     '--at', '2022-09-10', '--holidays',
                                     self.record(f'h{number}.json', content), record)
                self.assertEqual([move['to'] for move in answer['moves']], ['2022-09-29'])

    def test_a_moved_holiday(self):
        """2020: the early May bank holiday was on Friday 8 May, and Monday 4 May a working day."""
        review = self.record('r.json', {'id': 'r-3', 'events': [
            {'type': 'authority-aware', 'at': '2020-04-27', 'by': 'local-authority'},
            {'type': 'partners-aware', 'at': '2020-04-27'}, {'type': 'criteria-met', 'at': '2020-04-27'}]})
        title, days = 'Early May bank holiday (VE day)', {'2020-04-13': 'Easter Monday'}
        days['2020-05-08'] = title
        events = [{'title': name, 'date': day, 'notes': '', 'bunting': True} for day, name in days.items()]
        table = '\ufeffBank holidays\n\nName;Date\n' + f'{title};8/5/2020\n'
        calendar = ''.join(f'BEGIN:VEVENT\r\nDTSTART;VALUE=DATE:{day.replace("-", "")}\r\n'
                           f'SUMMARY:{name}\r\nEND:VEVENT\r\n' for day, name in days.items())
        calendar = f'BEGIN:VCALENDAR\r\nVERSION:2.0\r\n{calendar}END:VCALENDAR\r\n'
        known = ('redate', '--policy', 'england', '--on', '2020-04-01', '--known-on', '2019-06-01',
                 '--at', '2020-04-28')
        for name, content in (('h.json', json.dumps({'england-and-wales': {'events': events}})),
                              ('h.csv', table), ('h.ics', calendar)):
            with self.subTest(name=name):
                arguments = (*known, '--holidays', self.file(name, content), review)
                answer = self.answer(*arguments)
                self.assertEqual([(move['from'], move['to']) for move in answer['moves']],
                                 [('2020-05-05', '2020-05-04')])
                self.assertEqual(answer['holidays'][-1], {'date': '2020-05-08', 'name': title, 'new': True,
                                                          'moved_from': '2020-05-04'})
                self.assertIn('Fri 8 May 2020 (was Mon 4 May 2020)', self.text(*arguments))

    def test_bad_holidays(self):
        record = self.record('r.json', IN_2022)
        for content, code in (({}, 'missing-key'), ([{'date': '2022-09-31', 'name': 'x'}], 'impossible-date'),
                              ([{'date': '2022-09-19'}], 'missing-key'),
                              ([{'date': '1800-01-01', 'name': 'x'}], 'outside-calendar')):
            with self.subTest(content=content):
                self.assert_refused(('redate', '--policy', 'england', '--holidays',
                                     self.record('h.json', content), record), code)
        self.assert_misused(('redate', '--policy', 'england', record), '--holidays')

    def test_statistics(self):
        files = (self.record('d.json', [
            {**DISPUTE, 'id': 'd-1', 'events': [{'type': 'raised', 'at': '2019-10-14'},
                                                {'type': 'resolved', 'at': '2019-10-18'}]},
            {**DISPUTE, 'id': 'd-2', 'events': [{'type': 'raised', 'at': '2019-10-14'},
                                                {'type': 'escalated', 'at': '2019-10-21'}]}]),)
        answer = self.answer('statistics', *STOCKPORT, '--at', '2020-01-01', *files)
        self.assertEqual(answer['matters'], 2)
        self.assertEqual(answer['outcomes'], {'open': 1, 'resolved': 1})
        self.assertEqual(answer['stages'][0], {
            'stage': 'two-agencies', 'name': 'The two agencies meet', 'reached': 2, 'left': 2,
            'shortest_days': 4, 'median_days': 5.5, 'longest_days': 7})
        self.assertIsNone(answer['stages'][1]['longest_days'])
        text = self.text('statistics', *STOCKPORT, '--at', '2020-01-01', *files)
        line = next(line for line in text.splitlines() if 'two agencies' in line)
        self.assertEqual(line.split()[-3:], ['4', '5.5', '7'])
        self.assertIn('Cases: 2', self.text('statistics', *STOCKPORT, '--at', '2020-01-01', *files))
        begun_not = self.record('n.json', {**DISPUTE, 'id': 'd-3', 'events': []})
        self.assertIn('1 not begun', self.text('statistics', *STOCKPORT, begun_not))

    def test_by_how_much_limits_were_missed(self):
        late = {'id': 'r-1', 'events': [{'type': 'authority-aware', 'at': '2019-10-07'},
                                        {'type': 'notification-sent', 'at': '2019-10-18'}]}
        arguments = ('statistics', *STOCKPORT, '--at', '2020-01-01', self.record('r.json', late))
        holder, = (holder for holder in self.answer(*arguments)['holders'] if holder['late'])
        self.assertEqual((holder['holder'], holder['median_days_late'], holder['longest_days_late']),
                         ('local-authority', 4, 4))
        line = next(line for line in self.text(*arguments).splitlines() if 'local authority' in line)
        self.assertEqual(line.split()[-2:], ['4', '4'])


if __name__ == '__main__':
    unittest.main()

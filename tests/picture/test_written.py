# SPDX-License-Identifier: LGPL-2.1-or-later
"""Pictures that the command writes into a file."""
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
import xml.etree.ElementTree as ElementTree

COMMAND = os.environ['SAFEGUARD']
EXAMPLES = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples')
FILES = EXAMPLES / 'files'
SVG = '{http://www.w3.org/2000/svg}'
AWKWARD = '<script>alert(1)</script> & "so" ]]> ☃'


def rows(picture):
    """What is read out of each row."""
    return [row.findtext(f'{SVG}g/{SVG}title') for row in picture.iter(f'{SVG}g') if row.get('role') == 'listitem']


class WrittenTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = pathlib.Path(folder.name, 'picture.svg')

    def ask(self, *arguments, status=0):
        done = subprocess.run([COMMAND, *map(str, arguments)], capture_output=True, check=False, timeout=60)
        self.assertEqual(done.returncode, status, done.stderr)
        return (done.stdout if status == 0 else done.stderr).decode()

    def draw(self, *arguments):
        """The picture; what is printed is the same with and without it."""
        self.assertEqual(self.ask(*arguments, '--svg', self.path), self.ask(*arguments))
        picture = ElementTree.parse(self.path).getroot()
        self.assertEqual(picture.tag, f'{SVG}svg')
        self.assertFalse({f'{SVG}script', f'{SVG}image', f'{SVG}a', f'{SVG}use'} & {one.tag for one in picture.iter()})
        self.assertFalse([name for one in picture.iter() for name in one.attrib if 'href' in name or name[:2] == 'on'])
        return picture

    def test_whatever_draws_it(self):
        """Converters know attributes, and of a style sheet perhaps no more than classes: what it says for dark screens
        alone would be white on white, and a height of "auto" is none."""
        picture = self.draw('incident', '-p', 'stockport', '--at', '2019-10-11', FILES / 'incident.json')
        self.assertTrue(int(picture.get('width')) and int(picture.get('height')))
        known = {f'.{one.get("class")}' for one in picture.iter() if one.get('class')}
        taken = {selector for selectors in re.findall(r'([^{}]+)\{', picture.findtext(f'{SVG}style'))
                 for selector in selectors.split(',') if '@media' not in selector}
        self.assertGreater(len(taken), 9)
        self.assertEqual(known & taken, {'.sg-picture'})
        for one in picture.iter():
            self.assertIsNone(one.get('style'))
            if one.tag in (f'{SVG}text', f'{SVG}rect', f'{SVG}circle'):
                self.assertIsNotNone(one.get('fill'), one.attrib)

    def test_a_fund_keeps_its_warning_of_danger(self):
        fund = self.path.with_suffix('.json')
        self.ask('new', 'fund', fund, '--area', 'leeds')
        self.ask('add', fund, 'received', 'from=police', 'pounds=100', 'at=2026-11-16')
        self.ask('add', fund, 'note', 'at=2026-11-17',
                 'text=A child is in immediate danger, he is being attacked right now')
        notices = json.loads(self.ask('show', fund, '--at', '2026-11-17', '--json'))['summary']['safety_notices']
        picture = self.draw('fund', 'statement', '--at', '2026-11-17', fund)
        words = ' '.join(' '.join(picture.itertext()).split())
        self.assertTrue(notices)
        for notice in notices:
            self.assertIn(notice, words)

    def record(self, **members):
        path = self.path.with_suffix('.json')
        path.write_text(json.dumps(members), encoding='utf-8')
        return path

    def test_an_incident(self):
        picture = self.draw('incident', '-p', 'stockport', '--at', '2019-10-11', FILES / 'incident.json')
        self.assertEqual(picture.findtext(f'{SVG}title'), 'Make sure the joint agency response starts now.')
        self.assertEqual(picture.findtext(f'{SVG}desc'), 'The facts meet the criteria for notification; '
                         'Rapid review: due by Wed 30 Oct 2019, 13 working days left')
        self.assertEqual(rows(picture), [
            'Notification of a serious incident: done on Fri 11 Oct 2019, on time; due by Mon 14 Oct 2019; '
            'local authority; 5 working days from Mon 7 Oct 2019',
            'Rapid review: due by Wed 30 Oct 2019, 13 working days left; '
            'safeguarding partners; 15 working days from Wed 9 Oct 2019'])

    def test_a_review_that_is_late(self):
        events = [{'type': 'authority-aware', 'at': '2019-10-07'}, {'type': 'partners-aware', 'at': '2019-10-07'}]
        picture = self.draw('review', '-p', 'stockport', '--at', '2019-10-16T12:00',
                            self.record(id=AWKWARD, events=events))
        self.assertIn('OVERDUE, was due by Mon 14 Oct 2019, 2 working days late', picture.findtext(f'{SVG}desc'))
        self.assertTrue(any('CURRENT STAGE, since' in row for row in rows(picture)))

    def test_a_ladder(self):
        picture = self.draw('dispute', '-p', 'stockport', '--at', '2020-03-20T12:00', FILES / 'dispute.json')
        steps = rows(picture)
        self.assertEqual([step for step in steps if 'CURRENT STAGE' in step],
                         ['3. The three statutory partners determine the resolution: CURRENT STAGE, '
                          'since Thu 12 Mar 2020; the three safeguarding partners together'])
        self.assertTrue(any('may come next' in step for step in steps))

    def stored(self, kind, *events):
        entries = [dict(*fields, id=f'e{number}', type=event, at=at, recorded=f'{at}T12:00:00Z')
                   for number, (event, at, *fields) in enumerate(events, 1)]
        return self.record(**{'safeguard-record': 1, 'area': 'rutland', 'kind': kind, 'id': 'r', 'events': entries})

    def test_a_stage_that_outlasts_its_suggested_date_is_neither_on_time_nor_late(self):
        """The model suggests two working days from Monday 2 November."""
        raised = ('raised', '2026-11-02', {'by': 'school', 'parties': ['school', 'local-authority']})
        for escalated, says in (('2026-11-20', 'done on Fri 20 Nov 2026'),
                                ('2026-11-04', 'done on Wed 4 Nov 2026, on time')):
            picture = self.draw('dispute', self.stored('dispute', raised, ('escalated', escalated)),
                                '--at', '2026-11-23')
            first = next(row for row in rows(picture) if row.startswith('Resolve or escalate'))
            self.assertIn(f': {says}; the suggested date was Wed 4 Nov 2026;', first)

    def test_a_result_with_no_checklist_does_not_call_a_missed_suggestion_on_time(self):
        events = [{'type': 'raised', 'at': '2026-11-02', 'by': 'school'}, {'type': 'escalated', 'at': '2026-11-20'}]
        simple = self.record(id='d', kind='between-practitioners', parties=['school', 'local-authority'], events=events)
        drawn = ' '.join(rows(self.draw('dispute', '-p', 'rutland', '--at', '2026-11-23', simple)))
        self.assertIn('ended on Fri 20 Nov 2026; the suggested date was Wed 4 Nov 2026', drawn)
        self.assertNotIn('on time', drawn)

    def test_the_next_step_is_the_first_in_the_summary(self):
        for asked in (('dispute', FILES / 'records' / 'd-1.json', '--at', '2027-05-20'),
                      ('dispute', '-p', 'stockport', '--at', '2020-03-20', FILES / 'dispute.json'),
                      ('review', '-p', 'stockport', '--at', '2019-11-20', FILES / 'review.json')):
            summary = json.loads(self.ask(*asked, '--json'))['summary']
            picture = self.draw(*asked)
            self.assertIn(summary['headline'], picture.findtext(f'{SVG}title') + picture.findtext(f'{SVG}desc'))
            self.assertIn(f'Next step: {summary["steps"][0]["do"]}', picture.findtext(f'{SVG}desc'))

    def local_review(self):
        return self.stored('incident', ('authority-aware', '2026-09-01'), ('notification-sent', '2026-09-03'),
                           ('rapid-review-sent', '2026-09-18'), ('local-review-decided', '2026-09-19'))

    def test_no_time_is_allowed_after_a_due_date_that_counts_back(self):
        picture = self.draw('review', self.local_review(), '--at', '2026-12-20')
        bars = {row.findtext(f'{SVG}g/{SVG}title').partition(':')[0]: len(list(row.iter(f'{SVG}rect')))
                for row in picture.iter(f'{SVG}g') if row.get('role') == 'listitem'}
        self.assertEqual(bars['The report is shared with the family'] + 1, bars['The local review is published'])

    def test_a_calendar_has_one_event_for_an_open_task(self):
        """Publication is due six months after the decision, and the report seven working days before that."""
        calendar = self.ask('diary', self.local_review(), '--at', '2026-12-20', '--ics').replace('\r\n ', '')
        titles = re.findall(r'DTSTART;VALUE=DATE:(\d+)\r\n.*?SUMMARY:([^:\r]+)', calendar, flags=re.S)
        on_due_date = [title for day, title in titles if day == '20270310']
        self.assertEqual(on_due_date, ['Send a report (record r)'])
        self.assertIn('No longer due', [title for day, title in titles if day < '20260918'])

    def test_next_years_task_does_not_replace_this_years(self):
        """Nobody agreed the contributions for 2026-27, and those for 2028-29 have been proposed."""
        fund = self.stored('fund', ('received', '2025-05-01', {'from': 'police', 'pence': 100000}),
                           ('budget-proposed', '2027-12-01', {'year': '2028-29', 'pence': 200000}))
        calendar = self.ask('diary', fund, '--at', '2027-12-20', '--ics').replace('\r\n ', '')
        titles = dict(re.findall(r'DTSTART;VALUE=DATE:(\d+)\r\n.*?SUMMARY:([^:\r]+)', calendar, flags=re.S))
        self.assertEqual((titles['20260331'], titles['20280331']), ('No longer due', 'Suggested'))

    def test_attendance(self):
        picture = self.draw('attendance', '-p', 'stockport', '--on', '2012-04-02', FILES / 'meetings.json')
        self.assertIn('27 of 31 members can no longer reach the minimum', picture.findtext(f'{SVG}title'))
        self.assertIn('the Corporate Director, Children and Young People: 2 of 2; '
                      'can reach the minimum of 50% or 80%; cannot miss any more meetings (1 remaining)',
                      rows(picture))
        self.assertIn('the independent chair: 2 of 2; no minimum is known', rows(picture))

    def test_a_year_of_the_fund(self):
        picture = self.draw('fund', 'statement', '-p', 'stockport', '--year', '2017-18',
                            EXAMPLES / 'stockport-2017-18' / 'fund.json')
        answer = json.loads(self.ask('fund', 'statement', '-p', 'stockport', '--year', '2017-18', '--json',
                                     EXAMPLES / 'stockport-2017-18' / 'fund.json'))['result']
        pounds = f"£{answer['income_total'] // 100:,}"
        self.assertIn(f'income {pounds},', picture.findtext(f'{SVG}title'))
        self.assertEqual(len(rows(picture)), len(answer['income']) + len(answer['expenditure']))

    def test_a_diary(self):
        picture = self.draw('diary', '-p', 'stockport', '--at', '2019-10-31',
                            *sorted((EXAMPLES / 'stockport' / 'diary').glob('*.json')))
        answer = json.loads(self.ask('diary', '-p', 'stockport', '--at', '2019-10-31', '--json',
                                     *sorted((EXAMPLES / 'stockport' / 'diary').glob('*.json'))))
        late = sum(entry['overdue'] for entry in answer['entries'])
        self.assertEqual(len(rows(picture)), len(answer['entries']) + len(answer['undated']))
        self.assertEqual(sum('OVERDUE' in row for row in rows(picture)), late)
        self.assertGreater(late, 0)

    def test_duties(self):
        asked = 'duties', '-p', 'stockport', '--from', '2020-01-01', '--to', '2020-12-31'
        drawn = ' '.join(rows(self.draw(*asked)))
        entries = json.loads(self.ask(*asked, '--json'))['entries']
        self.assertIn(entries[0]['name'], drawn)

    def test_a_recurring_duty_with_no_date_counts_once(self):
        asked = ('duties', '-p', 'stockport', '--from', '2017-04-01', '--to', '2018-03-31', '--at', '2018-03-31',
                 FILES / 'done.json')
        picture = self.draw(*asked)
        counts = json.loads(self.ask(*asked, '--json'))['counts']
        self.assertEqual([int(count) for count in re.findall(r'\d+', picture.findtext(f'{SVG}title'))],
                         [counts['overdue'], counts['due'], counts['no-date']])
        self.assertEqual(len(rows(picture)), sum(counts.values()))
        self.assertEqual(sum(row.startswith('Meeting of the Board:') for row in rows(picture)), 1)

    def test_measures_keep_their_warnings(self):
        picture = self.draw('caseload', FILES / 'census.xml', '--measures')
        words = ' '.join(text.text for text in picture.iter(f'{SVG}text'))
        printed = self.ask('caseload', FILES / 'census.xml', '--measures').splitlines()
        warnings = [line for line in printed if 'leaves out' in line or line.startswith('Missing')]
        self.assertEqual(len(warnings), 3)
        for warning in (*warnings, 'Do not publish'):
            self.assertIn(warning, words)

    def test_measures(self):
        picture = self.draw('caseload', FILES / 'census.xml', '--measures')
        self.assertEqual(picture.findtext(f'{SVG}title'), "Children's social care, year to Sun 31 Mar 2024")
        self.assertEqual(rows(picture)[0], 'Assessments within 45 working days: 85.7 %, 6 of 7')
        self.assertIn('The files do not include the previous year.',
                      [text.text for text in picture.iter(f'{SVG}text')])
        self.assertNotIn('C-0', self.path.read_text(encoding='utf-8'))

    def test_the_year_before_in_the_same_file(self):
        """Three of four assessments in time in one year, all four in the next."""
        lines = ['Child ID,Date of referral,Assessment start date,Assessment end date']
        for year, ends in ((2022, ('05-20', '05-20', '05-20', '12-20')), (2023, ('05-20',) * 4)):
            lines += [f'{year}-{n},{year}-05-02,{year}-05-02,{year}-{end}' for n, end in enumerate(ends)]
        table = self.path.with_suffix('.csv')
        table.write_text('\n'.join(lines), encoding='utf-8')
        picture = self.draw('caseload', table, '--year', '2023-24')
        self.assertEqual(rows(picture)[0],
                         'Assessments within 45 working days: 100.0 %, 4 of 4; previous year: 75.0 %, 3 of 4')

    def test_text_stays_text(self):
        table = self.path.with_suffix('.csv')
        table.write_text('Child ID,Team,Date of referral\n1,"' + AWKWARD.replace('"', '""') + '",2023-05-02\n',
                         encoding='utf-8')
        picture = self.draw('caseload', table, '--by', 'Team')
        self.assertIn(AWKWARD, [text.text for text in picture.iter(f'{SVG}text')])

    def test_nothing_else_is_written_over(self):
        record = self.record(id='1', events=[{'type': 'authority-aware', 'at': '2019-10-07'}])
        before = record.read_bytes()
        message = self.ask('review', '-p', 'stockport', record, '--svg', record, status=1)
        self.assertIn('also an input', message)
        self.assertEqual(record.read_bytes(), before)
        self.ask('review', '-p', 'stockport', record, '--svg', self.path / 'no' / 'folder.svg', status=1)
        self.ask('review', '-p', 'stockport', record, '--svg', '-', status=1)

    def test_one_that_cannot_be_written_costs_nobody_the_answer(self):
        nowhere = self.path / 'no' / 'folder.svg'
        incident = ('incident', '-p', 'stockport', '--at', '2019-10-11', FILES / 'incident.json')
        for asked, says in ((incident, 'rapid review'), (('caseload', FILES / 'census.xml'), 'children')):
            done = subprocess.run([COMMAND, *map(str, asked), '--svg', nowhere], capture_output=True, text=True,
                                  check=False, timeout=60)
            self.assertEqual((done.returncode, done.stdout), (1, self.ask(*asked)))
            self.assertIn(says, done.stdout)
            self.assertIn('folder.svg', done.stderr)
        done = subprocess.run([COMMAND, *incident, '--json', '--svg', nowhere], capture_output=True, text=True,
                              check=False, timeout=60)
        answer = json.loads(done.stdout)
        self.assertEqual((done.returncode, answer['result']['notifiable']), (1, 'yes'))
        self.assertIn('folder.svg', answer['no_svg'])

    def test_where_there_is_none(self):
        self.assertIn('does not take --svg', self.ask('who', '--svg', self.path, status=2))
        message = self.ask('caseload', FILES / 'census.xml', '--publish', '--svg', self.path, status=2)
        self.assertIn('cannot be published', message)
        self.assertFalse(self.path.exists())


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""Nobody is missed and nobody wrongly late: what the rows of a council's files mean."""
import datetime
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

COMMAND = os.environ['SAFEGUARD']


def census(*children, authority=356, year=2024):
    """Each child is its id, what else is known of it, and its cases."""
    return (f'<Message><Header><ReferenceDate>{year}-03-31</ReferenceDate><LEA>{authority}</LEA></Header><Children>'
            + ''.join(f'<Child><ChildIdentifiers><LAchildID>{child}</LAchildID>{more}</ChildIdentifiers>'
                      + ''.join(f'<CINdetails>{case}</CINdetails>' for case in cases) + '</Child>'
                      for child, more, *cases in children) + '</Children></Message>')


def referral(day, closed='', assessment=''):
    return (f'<CINreferralDate>{day}</CINreferralDate>'
            + (f'<CINclosureDate>{closed}</CINclosureDate>' if closed else '')
            + (f'<Assessments>{assessment}</Assessments>' if assessment else ''))


def begun(day):
    return f'<AssessmentActualStartDate>{day}</AssessmentActualStartDate>'


def done(day):
    return f'<AssessmentAuthorisationDate>{day}</AssessmentAuthorisationDate>'


def holds(name, **days):
    return f'<{name}>' + ''.join(f'<{key}>{day}</{key}>' for key, day in days.items()) + f'</{name}>'


def every_day(last, number, write):
    """Rows of so many children, one for each day up to the last."""
    end = datetime.date.fromisoformat(last)
    return ''.join(write(f'N{i}', end - datetime.timedelta(days=i)) + '\n' for i in range(number))


CASES = 'Child ID,Date of referral,Assessment start date,Assessment completed\n'
CARE = 'Child ID,Date started to be looked after,Date of latest statutory review,Date of last social work visit\n'
EPISODES = 'CHILD,DECOM,RNE,LS,DEC,REC\n'
REVIEWS = 'CHILD,DOB,REVIEW\n'
YEAR = ('--year', '2023-24')


class MissedTest(unittest.TestCase):
    def ask(self, files, *arguments, status=0, verb='caseload'):
        with tempfile.TemporaryDirectory() as folder:
            for name, text in files.items():
                pathlib.Path(folder, name).write_text(text, encoding='utf-8')
            run = subprocess.run([COMMAND, verb, *files, *arguments], cwd=folder, capture_output=True,
                                 check=False, text=True)
        self.assertEqual(run.returncode, status, run.stderr)
        return run.stdout + run.stderr

    def owed(self, *texts, arguments=()):
        """By child: what is owed, how it stands, and by when."""
        files = {f'{place}{".xml" if text.startswith("<") else ".csv"}': text for place, text in enumerate(texts)}
        lines = map(json.loads, self.ask(files, '--children', *arguments).splitlines())
        return {line['child']: [(duty['duty'], duty['state'], duty['due']) for duty in line['duties']]
                for line in lines}

    def totals(self, *texts):
        files = {f'{place}{".xml" if text.startswith("<") else ".csv"}': text for place, text in enumerate(texts)}
        answer = json.loads(self.ask(files, '--json'))
        answer['measures'] = {one['id']: (one['numerator'], one['denominator']) for one in answer['measures']}
        return answer

    def test_an_ended_row_does_not_hide_an_open_one_with_the_same_start(self):
        period = ('--period', '2025-26')
        for heading, ended, still_open, duty, others in (
                ('Child ID,CP plan start date,CP plan end date,Date of latest review conference\n',
                 'A,02/06/2025,02/06/2025,\n', 'A,02/06/2025,,\n', 'plan-review', ()),
                (CASES, 'A,02/06/2025,02/06/2025,09/06/2025\n', 'A,02/06/2025,02/06/2025,\n', 'assessment', ()),
                (EPISODES, 'A,02/06/2025,S,C2,09/06/2025,E8\n', 'A,02/06/2025,S,C2,,\n', 'looked-after-review',
                 (REVIEWS + 'A,02/03/2015,05/06/2025\n',))):
            with self.subTest(duty):
                alone = self.owed(heading + still_open, *others, arguments=period)['A']
                self.assertIn((duty, 'overdue'), [one[:2] for one in alone])
                for rows in ended + still_open, still_open + ended:
                    self.assertEqual(self.owed(heading + rows, *others, arguments=period)['A'], alone)
                    self.assertIn('1 data error', self.ask({'a.csv': heading + rows}, *period))
                later = self.owed(heading + ended + still_open, heading + ended, *others, arguments=period)['A']
                self.assertNotIn((duty, 'overdue'), [one[:2] for one in later])

    def test_a_small_list_does_not_show_what_happened_after_its_last_date(self):
        files = {'a.csv': CASES + 'A,02/09/2025,02/09/2025,\nB,02/06/2025,02/06/2025,\n'
                                  'C,04/08/2025,04/08/2025,05/09/2025\n'}
        self.assertEqual([json.loads(self.ask(files, '--json', *year))['overdue']['number']
                          for year in ((), ('--year', '2025-12-01'))], [1, 2])
        self.assertIn('the status of 1 assessment', ' '.join(self.ask(files).split()))
        self.assertIn('"incomplete"', self.ask(files, '--csv'))

    def test_a_move_that_is_coded_as_a_start_keeps_the_period_of_care(self):
        def episodes(ended, reason, began, status='C2'):
            return EPISODES + f'A,20/03/2024,{began},{status},,\nA,06/01/2022,S,C2,{ended},{reason}\n'

        def duties(*codes):
            return self.owed(episodes(*codes), REVIEWS + 'A,02/03/2015,03/07/2023\n')['A']

        overdue = ('looked-after-review', 'overdue', '2024-01-03')
        self.assertIn(overdue, duties('20/03/2024', 'X1', 'S'))
        self.assertEqual(duties('20/03/2024', 'X1', 'S'), duties('20/03/2024', 'X1', 'P'))
        self.assertEqual(self.totals(episodes('20/03/2024', 'X1', 'S'))['measures'],
                         self.totals(episodes('20/03/2024', 'X1', 'P'))['measures'])
        self.assertEqual(len(self.faults(episodes('20/03/2024', 'X1', 'S'))), 1)
        for codes in ('20/03/2024', 'E4A', 'S'), ('20/03/2024', 'X1', 'S', 'V4'):
            self.assertNotIn(overdue, duties(*codes))
            self.assertEqual(self.faults(episodes(*codes)), [])
        for began in 'PLTUB':
            with self.subTest('an ending is followed by a change', began=began):
                clash, clean = ('20/03/2024', 'E8', began), ('20/03/2024', 'X1', began)
                self.assertIn(overdue, duties(*clash))
                self.assertEqual(duties(*clash), duties(*clean))
                self.assertEqual(self.totals(episodes(*clash))['measures'], self.totals(episodes(*clean))['measures'])
                self.assertEqual([len(self.faults(episodes(*codes))) for codes in (clash, clean)], [1, 0])
        for codes in ('19/03/2024', 'X1', 'S'), ('19/03/2024', 'E8', 'P'):
            self.assertEqual(len(self.faults(episodes(*codes))), 1)

    def test_a_child_who_died_or_turned_18(self):
        case = referral('2023-10-16', assessment=begun('2023-10-16'))
        ended, overdue = ([('assessment', state, '2023-12-18')] for state in ('ended', 'overdue'))
        for more, expected in (
                ('', overdue),
                ('<PersonDeathDate>2023-11-20</PersonDeathDate>', ended),
                ('<PersonBirthDate>2005-12-01</PersonBirthDate>', ended),
                ('<PersonBirthDate>2005-12-20</PersonBirthDate>', [('assessment', 'missed', '2023-12-18')]),
                # A day that cannot be right ends nothing.
                ('<PersonDeathDate>2023-09-20</PersonDeathDate>', overdue),
                ('<PersonBirthDate>1950-12-20</PersonBirthDate>', overdue)):
            with self.subTest(more):
                self.assertEqual(self.owed(census(('A', more, case))), {'A': expected})

    def test_one_child_has_two_records(self):
        first = referral('2023-05-02', '2023-07-03', begun('2023-05-02') + done('2023-06-20'))
        second = referral('2024-01-08', assessment=begun('2024-01-09'))
        expected = self.owed(census(('A', '', first, second)))
        self.assertIn(('assessment', 'overdue', '2024-03-11'), expected['A'])
        self.assertEqual(self.owed(census(('A', '', first), ('A', '', second))), expected)
        # A case that was exported twice is one.
        for children in ([('A', '', first, first, second)], [('A', '', first), ('A', '', first, second)]):
            self.assertEqual(self.owed(census(*children)), expected)
            self.assertEqual(self.totals(census(*children))['measures']['re-referrals'], (1, 2))
        self.assertIn('8510: ', self.ask({'a.xml': census(('A', '', first), ('A', '', second))}, '--explain'))

    def test_an_id_is_one_child_within_an_authority(self):
        one, other = census(('1', '', referral('2023-05-02'))), census(('1', '', referral('2024-01-08')), authority=355)
        self.assertEqual(self.totals(one, other)['measures']['re-referrals'], (0, 2))
        self.assertEqual(self.totals(one, other.replace('355', '356'))['measures']['re-referrals'], (1, 2))

    def test_an_assessment_without_a_start_is_done(self):
        self.assertEqual(self.owed(census(('A', '', referral('2023-05-02', assessment=done('2023-06-20'))))),
                         {'A': [('assessment', 'met', '2023-07-06')]})

    def test_a_case_that_began_is_no_referral(self):
        referrals = 'Child Unique ID,Date of Referral\nA,02/10/2023\n'
        assessments = ('Child Unique ID,Continuous Assessment Start Date,Continuous Assessment Date of Authorisation\n'
                       'A,02/10/2023,03/11/2023\n')
        cases = 'Child Unique ID,CIN Start Date,CIN Closure Date\nA,06/11/2023,\n'
        met = {'A': [('assessment', 'met', '2023-12-04')]}
        self.assertEqual(self.owed(referrals, assessments, cases), met)
        self.assertEqual(self.owed(assessments, cases), met)
        self.assertEqual(self.totals(referrals, cases)['measures']['re-referrals'], (0, 1))

    def test_early_help_answers_no_referral(self):
        referrals = 'ChildUniqueID,ReferralDate\nA,11/09/2023\n'
        social_care = 'ChildUniqueID,AssessmentStartDate,AssessmentCompletionDate\nB,12/09/2023,02/10/2023\n'
        for heading in ('OrganisationCompletingAssessment', 'Organisation completing assessment'):
            early_help = (f'ChildUniqueID,AssessmentStartDate,AssessmentCompletionDate,{heading}\n'
                          'A,12/09/2023,02/10/2023,School\n')
            self.assertEqual(self.owed(early_help, referrals, social_care, arguments=YEAR)['A'],
                             [('assessment', 'overdue', '2023-11-13')])

    def test_short_breaks(self):
        """Within three months, then every six: regulation 48 of the Care Planning Regulations 2010."""
        episodes = EPISODES + 'A,15/01/2023,S,V4,,\nB,15/01/2023,S,V3,,\nC,15/01/2023,S,C2,,\n'
        reviews = REVIEWS + 'B,,10/04/2023\nB,,09/10/2023\nC,,10/02/2023\n'
        found = self.owed(episodes, reviews)
        self.assertEqual(found['A'], [])
        self.assertEqual(found['B'], [('looked-after-review', 'met', '2023-04-15'),
                                      ('looked-after-review', 'met', '2023-10-10'),
                                      ('looked-after-review', 'running', '2024-04-09')])
        self.assertEqual(self.totals(episodes, reviews)['measures']['looked-after-reviewed-in-time'], (0, 1))

    def test_the_latest_review_may_be_the_first(self):
        heading = 'Child ID,Date started to be looked after,Date of latest statutory review\n'
        found = self.owed(heading + 'A,04/09/2023,25/09/2023\nB,04/01/2021,25/09/2023\n',
                          arguments=('--year', '2023-24'))
        self.assertEqual(found['A'][-1], ('looked-after-review', 'overdue', '2023-12-25'))
        self.assertEqual(found['B'][-1], ('looked-after-review', 'overdue', '2024-03-25'))

    def test_reviews_of_more_years_make_nobody_late(self):
        episodes = EPISODES + 'A,04/03/2019,S,C2,,\n'
        late = [state for _, state, _ in self.owed(
            episodes, REVIEWS + 'A,,19/09/2022\nA,,13/03/2023\n', REVIEWS + 'A,,04/09/2023\nA,,26/02/2024\n')['A']]
        self.assertEqual(late, ['met', 'met', 'met', 'running'])

    def test_returns_in_any_order(self):
        old = EPISODES + 'A,02/05/2022,S,C2,,\nB,06/06/2022,S,C2,,\nC,06/06/2022,S,C2,,\n'
        new = EPISODES + 'A,02/05/2022,S,C2,20/06/2023,E4A\nB,06/06/2022,S,C2,,\n'
        days = ('01/07/2022', '23/09/2022', '17/03/2023', '08/09/2023', '01/03/2024')
        reviews = REVIEWS + 'C,,01/07/2022\n' + ''.join(f'B,,{day}\n' for day in days)
        totals = self.totals(old, new, reviews)
        self.assertEqual(totals['measures']['looked-after-reviewed-in-time'], (1, 1))
        # Whom only the earlier return has is not known of, and not late.
        self.assertEqual(totals['unknown'], ['the outcome for 1 child found only in an earlier return'])
        self.assertNotIn('overdue', totals['duties']['looked-after-review'])
        again = self.totals(new, reviews, old)
        self.assertEqual((again['measures'], again['duties']), (totals['measures'], totals['duties']))

    def test_a_list_is_as_of_its_own_day(self):
        rows = ''.join(f'V{i},{1 + i:02}/03/2023,{1 + i:02}/10/2023,{1 + i:02}/12/2023\n' for i in range(9))
        heading = ('Child Unique ID,Date Started to be Looked After,Date of Latest Statutory Review,'
                   'Date of Last Social Work Visit\n')
        self.assertEqual(self.totals(heading + rows)['to'], '2023-12-09')
        # One year that was mistyped does not move the others.
        self.assertEqual(self.totals(heading + rows + 'V9,05/03/2023,05/10/2023,05/12/2024\n')['to'], '2023-12-09')

    def overdue(self, *texts, arguments=()):
        return {child: [due for _, state, due in duties if state == 'overdue']
                for child, duties in self.owed(*texts, arguments=arguments).items()
                if any(state == 'overdue' for _, state, _ in duties)}

    def assert_journeys_agree(self, texts, *children):
        """A child's own journey has the same overdue as the caseload."""
        overdue, day = self.overdue(*texts), self.totals(*texts)['to']
        files = {f'{place}{".xml" if text.startswith("<") else ".csv"}': text for place, text in enumerate(texts)}
        for child in children:
            answer = json.loads(self.ask(files, '--child', child, '--at', day, '--json', verb='journey'))
            self.assertEqual(sorted(clock['due'] for clock in answer['clocks'] if clock['state'] == 'overdue'),
                             sorted(overdue.get(child, [])), child)

    def faults(self, *texts):
        return [fault['message'] for fault in self.totals(*texts)['fault_list']]

    def test_a_list_of_referrals_is_as_of_its_own_day(self):
        """45 working days from 11 September end on 13 November; none of the others has had them."""
        text = CASES + 'A,2023-09-11,,\n' + every_day('2023-12-08', 30, lambda child, day: f'{child},{day},{day},')
        self.assertEqual(self.overdue(text), {'A': ['2023-11-13']})
        # Neither a year nor a month that was mistyped moves the day, and the row is named.
        for slip in ('2024-11-20', '2024-01-20'):
            totals = self.totals(text + f'B,{slip},,\n')
            self.assertEqual((totals['to'], [fault['row'] for fault in totals['fault_list']]), ('2023-12-08', [33]))

    def test_a_few_days_do_not_show_when_a_list_was_drawn(self):
        text = ('Child ID,Date started to be looked after,Date of latest statutory review\n'
                'A,2023-10-02,2023-10-20\nB,2021-05-04,2023-07-03\n')
        totals = self.totals(text)
        self.assertEqual((totals['to'], totals['last_day_in_files']), ('2024-03-31', '2023-10-20'))
        self.assertEqual(self.overdue(text), {})
        self.assertEqual(self.overdue(text, arguments=YEAR), {'A': ['2024-01-20'], 'B': ['2024-01-03']})

    def test_a_list_beside_a_census_of_another_day(self):
        held = census(('C', '', referral('2024-03-04')))
        december = CARE + 'A,2023-01-09,2023-11-06,2023-09-04\n' + every_day(
            '2023-12-08', 30, lambda child, day: f'{child},2023-01-09,2023-11-06,{day}')
        self.assertEqual(self.overdue(december, held), {'A': ['2023-10-16']})
        self.assertIn('the status of 30 looked-after visits on Sun 31 Mar 2024',
                      self.totals(december, held)['unknown'])
        # The latest visit of September does not say that there was none before April.
        september = CARE + 'A,2023-06-05,2024-07-01,2024-09-02\n'
        self.assertEqual(self.overdue(september, held), {})
        self.assertIn('after the reporting date, Sun 31 Mar 2024', self.faults(september, held)[0])
        self.assert_journeys_agree((december, held), 'A', 'N0', 'C')
        self.assert_journeys_agree((september, held), 'A')

    def test_the_reviews_of_last_year_alone(self):
        episodes = EPISODES + every_day('2022-01-31', 12, lambda child, day: f'{child},{day},S,C2,,')
        episodes += every_day('2024-03-25', 6, lambda child, day: f'M{child},{day},S,C2,,')
        reviews = REVIEWS + every_day('2023-03-24', 12, lambda child, day: f'{child},,{day}')
        self.assertEqual(self.overdue(episodes, reviews), {})
        self.assertIn('the status of 18 looked-after reviews on Sun 31 Mar 2024',
                      self.totals(episodes, reviews)['unknown'])
        self.assert_journeys_agree((episodes, reviews), 'N0', 'MN5')

    def test_what_only_an_earlier_return_has_of_a_child(self):
        plan = holds('ChildProtectionPlans', CPPstartDate='2023-03-20')
        enquiry = holds('Section47', S47ActualStartDate='2023-03-27')
        old = census(('A', '', referral('2023-03-02', assessment=begun('2023-03-02')) + enquiry + plan), year=2023)
        for case in (referral('2024-03-04'), referral('2023-03-02')):
            new = census(('A', '', case))
            for files in ((old, new), (new, old)):
                self.assertEqual(self.overdue(*files), {})
                self.assertIn('the outcome of open work with 1 child that is recorded only in an earlier '
                              'return or list',
                              self.totals(*files)['unknown'])
                self.assert_journeys_agree(files, 'A')
        self.assertEqual(self.overdue(old, census(('A', '', referral('2023-03-02') + plan))), {'A': ['2023-06-20']})

    def test_a_census_with_the_reviews_of_its_year_alone(self):
        plan = holds('ChildProtectionPlans', CPPstartDate='2021-07-01', CPPreviewDate='2023-06-01')
        self.assertEqual(self.owed(census(('A', '', referral('2021-06-01') + plan))),
                         {'A': [('plan-review', 'overdue', '2023-12-01')]})

    def test_a_child_without_any_review_is_not_missed(self):
        self.assertEqual(self.overdue(CARE + 'A,2022-09-05,,2023-12-04\n'), {'A': ['2022-10-04']})
        # Had one been held on the last day of the year before, the next was due on 30 September.
        self.assertEqual(self.overdue(EPISODES + 'A,04/03/2019,S,C2,,\nB,04/03/2019,S,C2,,\n',
                                      REVIEWS + 'B,,04/12/2023\n'), {'A': ['2023-09-30']})
        self.assert_journeys_agree((CARE + 'A,2022-09-05,,2023-12-04\n',), 'A')
        self.assert_journeys_agree((EPISODES + 'A,04/03/2019,S,C2,,\nB,04/03/2019,S,C2,,\n',
                                    REVIEWS + 'B,,04/12/2023\n'), 'A', 'B')

    def test_an_assessment_answers_the_referrals_it_was_made_for(self):
        referrals = 'Child ID,Date of referral\nA,2023-09-01\nA,2023-09-05\nB,2023-09-05\nC,2023-09-11\n'
        assessments = ('Child ID,Assessment start date,Assessment completed\n'
                       'A,2023-09-06,2023-10-02\nB,2023-09-04,2023-10-02\nC,2023-07-03,2023-09-20\n')
        self.assertEqual(self.overdue(referrals, assessments, arguments=YEAR), {'C': ['2023-11-13']})

    def test_birth_and_death_in_any_file(self):
        episodes, reviews = EPISODES + 'A,01/02/2020,S,C2,,\n', 'CHILD,REVIEW\nA,01/05/2023\n'
        header = 'CHILD,SEX,DOB\nA,1,01/06/2005\nZ,1,01/06/2010\n'
        self.assertEqual(self.overdue(episodes, reviews), {'A': ['2023-11-01']})
        for files in ((header, episodes, reviews), (episodes, reviews, header)):
            self.assertEqual(self.owed(*files), {'A': [('looked-after-review', 'ended', '2023-11-01')]})
        case = census(('A', '', referral('2023-05-02', assessment=begun('2023-05-02'))))
        self.assertEqual(self.overdue(case, EPISODES + 'A,01/02/2020,S,C2,01/06/2023,E2\n'), {})
        self.assertEqual(list(self.overdue(case, EPISODES + 'A,01/02/2020,S,C2,01/06/2023,E4A\n')), ['A'])
        # The conference that ends a plan may be held after the birthday.
        plan = holds('ChildProtectionPlans', CPPstartDate='2023-03-20', CPPreviewDate='2023-06-12')
        self.assertEqual(self.overdue(census(('A', '<PersonBirthDate>2005-06-01</PersonBirthDate>',
                                              referral('2023-03-01') + plan))), {})

    def test_a_list_of_several_authorities(self):
        for one, other in (('356', '355'), ('Stockport', 'Salford City Council'), ('356.0', 'Salford')):
            rows = [f'{one},1,2023-09-11,,\n', f'{other},1,2023-05-11,2023-05-11,2023-05-22\n']
            for text in (''.join(rows), ''.join(reversed(rows))):
                self.assertEqual(self.owed('LA,' + CASES + text, arguments=YEAR),
                                 {'1 (authority 356)': [('assessment', 'overdue', '2023-11-13')],
                                  '1 (authority 355)': [('assessment', 'met', '2023-07-14')]})
        files = {f'{n}.xml': census(('1', '', referral('2023-05-02')), authority=n) for n in (355, 356)}
        answer = json.loads(self.ask(files, '--by', 'LEA', '--json'))
        self.assertEqual({one.get('group') for one in answer['measures']}, {None, '355', '356'})

    def test_the_latest_return_names_the_group(self):
        texts = {f'{year}.xml': census(('A', '', referral('2023-03-01') + f'<PrimaryNeedCode>{need}</PrimaryNeedCode>',
                                        referral('2023-05-02') if year == 2024 else ''), year=year)
                 for year, need in ((2023, 'N1'), (2024, 'N4'))}
        for files in (texts, dict(reversed(texts.items()))):
            answer = json.loads(self.ask(files, '--by', 'PrimaryNeedCode', '--json'))
            self.assertEqual({one.get('group') for one in answer['measures']}, {None, 'N4'})

    def test_hints_in_headings_and_lines_below(self):
        text = ('Child ID,Date of referral (dd/mm/yyyy),Assessment start date (if applicable)\nA,11/09/2023,\n'
                'North Total,1,\nCount,1,\nPage 1 of 1,,Printed 12/12/2023\n')
        self.assertEqual((self.owed(text, arguments=YEAR), self.faults(text)),
                         ({'A': [('assessment', 'overdue', '2023-11-13')]}, []))

    def test_nothing_is_left_out_in_silence(self):
        first = holds('Section47', S47ActualStartDate='2023-06-06', DateOfInitialCPC='2023-06-26')
        within = holds('Section47', S47ActualStartDate='2023-06-12')
        for said, *texts in (
                ('started during another', census(('A', '', referral('2023-06-05') + within + first))),
                ('the date the child became looked after is missing', CARE + 'A,,2023-06-01,2023-07-03\n'),
                ('no start date and no referral', CASES + 'A,,,2023-10-12\n'),
                ('leading zeros', CASES + '0012345,2023-09-11,,\n', CASES + '12345,2023-09-11,,\n'),
                ('dates of birth', 'DOB,' + CASES + '2010-01-04,A,2023-09-11,,\n2015-03-02,A,2023-10-11,,\n')):
            with self.subTest(said):
                fault, = self.faults(*texts)
                self.assertIn(said, fault)

    def test_how_many_children_break_a_rule(self):
        born = '<PersonBirthDate>2023-12-11</PersonBirthDate>'
        text = census(('A', born, referral('2021-06-14', '2021-07-01'), referral('2021-09-14')),
                      ('B', born, referral('2021-06-14')), ('C', '', referral('2023-06-14', '2023-06-01')))
        self.assertEqual([(one['rule'], one['children']) for one in self.totals(text)['fault_rules']],
                         [('8606', 2), ('8630', 1)])
        self.assertIn('8606: 2 children; a referral is dated', self.ask({'a.xml': text}))

    def test_an_empty_file(self):
        self.assertIn('a.csv: the file is empty', self.ask({'a.csv': '\n'}, status=1))

    def test_a_column_that_no_file_has(self):
        text = 'Child ID,Date of referral,GenderCurrent,Allocated Team\nA,2023-05-02,M,North\n'
        answer = self.ask({'a.csv': text}, '--by', 'Alocated Team', status=1)
        self.assertIn('"Alocated Team"', answer)
        for name in ('Sex', 'gender', 'allocated_team', 'Team'):
            answer = json.loads(self.ask({'a.csv': text}, '--by', name, '--json'))
            group = 'North' if 'eam' in name else 'M'
            self.assertEqual({one.get('group') for one in answer['measures']}, {None, group})

    def test_faults_have_the_numbers_of_the_department(self):
        enquiry = '<Section47><S47ActualStartDate>2023-06-08</S47ActualStartDate><DateOfInitialCPC>2023-06-29' \
                  '</DateOfInitialCPC></Section47>'
        plans = ''.join(f'<ChildProtectionPlans><CPPstartDate>{day}</CPPstartDate></ChildProtectionPlans>'
                        for day in ('2023-06-29', '2023-09-04'))
        for number, text in (
                ('8606', census(('A', '<PersonBirthDate>2023-12-11</PersonBirthDate>', referral('2021-06-14')))),
                ('8555Q', census(('A', '<PersonDeathDate>2023-05-11</PersonDeathDate>', referral('2023-06-14')))),
                ('2884', census(('A', '', referral('2023-06-05') + '<DateOfInitialCPC>2023-06-29</DateOfInitialCPC>'
                                 + enquiry))),
                ('8935', census(('A', '', referral('2023-06-05') + plans))),
                ('8585Q', census(('A', '', referral('2023-06-05', '2023-07-03')
                                  + '<ReasonForClosure>RC2</ReasonForClosure>'))),
                ('8600', census(('A', '', f'<Assessments>{begun("2023-06-05")}</Assessments>'))),
                ('8720', census(('A', '', referral('2023-06-05')
                                 + holds('ChildProtectionPlans', CPPreviewDate='2023-09-04')))),
                ('1104', census(('A', '', referral('2023-07-03') + '<DateOfInitialCPC>2023-06-29</DateOfInitialCPC>'))),
                ('1105', census(('A', '', referral('2023-07-03') + plans))),
                ('8839', census(('A', '', referral('2023-06-05') + holds('Section47', S47ActualStartDate='2023-06-06')
                                 + holds('Section47', S47ActualStartDate='2023-06-12')))),
                ('141', EPISODES + 'A,31/06/2023,S,C2,,\nB,05/06/2023,S,C2,,\n'),
                ('148', EPISODES + 'A,05/06/2023,S,C2,,E4A\n'),
                ('142', EPISODES + 'A,05/06/2023,S,C2,,\nA,05/09/2023,S,C2,,\n'),
                ('431', EPISODES + 'A,05/06/2023,S,C2,05/09/2023,X1\nA,05/09/2023,S,C2,,\n'),
                ('432', EPISODES + 'A,05/06/2023,S,C2,05/09/2023,E8\nA,05/09/2023,P,C2,,\n'),
                ('501', EPISODES + 'A,05/06/2023,S,C2,05/10/2023,E4A\nA,05/09/2023,S,C2,,\n')):
            with self.subTest(number):
                name = 'a.xml' if text.startswith('<') else 'a.csv'
                self.assertIn(f' {number}: ', self.ask({name: text}, '--explain'))
        self.assertRegex(self.faults(EPISODES + 'A,15/01/2024,S,V4,,\n', REVIEWS + 'A,,20/02/2024\n')[0], '^399: ')


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""A missing event counts only within the period and population that a file covers."""
import datetime
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

LIST_3 = 'Child Unique ID,Date of referral,Referral NFA?,Number of Referrals in Last 12 Months\n'
LIST_4 = 'Child Unique ID,Continuous Assessment Start Date,Continuous Assessment Date of Authorisation\n'
LIST_5 = ('Child Unique ID,Strategy discussion initiating Section 47 Enquiry Start Date,'
          'Was an Initial Child Protection Conference deemed unnecessary?,'
          'Date of Initial Child Protection Conference\n')
LIST_6 = 'Child Unique ID,CIN Start Date,CIN Closure Date\n'
LIST_7 = ('Child Unique ID,Child Protection Plan Start Date,Date of latest review conference,'
          'Child Protection Plan End Date,Number of Previous Child Protection Plans\n')
LIST_8 = ('Child Unique ID,Date Started to be Looked After,Date of Latest Statutory Review,'
          'Date Ceased to be Looked After\n')
RECENT = 'Z,2025-11-03,2025-11-24\n'


def run(texts, *arguments, on='2025-11-28', command=('caseload', '--year')):
    with tempfile.TemporaryDirectory() as folder:
        names = [f'{place}.{"xml" if text.startswith("<") else "csv"}' for place, text in enumerate(texts)]
        for name, text in zip(names, texts):
            pathlib.Path(folder, name).write_text(text, encoding='utf-8')
        return subprocess.run([os.environ['SAFEGUARD'], *command, on, *names, *arguments],
                              cwd=folder, capture_output=True, check=True, text=True).stdout


def duties(*texts, state='overdue', **options):
    lines = map(json.loads, run(texts, '--children', **options).splitlines())
    return {(line['child'], duty['duty']) for line in lines for duty in line['duties'] if duty['state'] == state}


def answer(*texts, **options):
    return json.loads(run(texts, '--json', **options))


def notes(*texts, **options):
    return '\n'.join(answer(*texts, **options)['unknown'])


def measure(found, name):
    return next((row['numerator'], row['denominator']) for row in found['measures'] if row['id'] == name)


def activity(found):
    return {row['id']: (row['number'], row.get('in_part', False))
            for row in found['activity']['rows'] if 'by' not in row}


def daily(last, number, write):
    end = datetime.date.fromisoformat(last)
    return ''.join(write(end - datetime.timedelta(days=i)) + '\n' for i in range(number))


def census(**cases):
    return ('<Message><Header><ReferenceDate>2025-03-31</ReferenceDate></Header><Children>'
            + ''.join(f'<Child><ChildIdentifiers><LAchildID>{child}</LAchildID></ChildIdentifiers>'
                      f'<CINdetails>{case}</CINdetails></Child>' for child, case in cases.items())
            + '</Children></Message>')


class AssessmentTest(unittest.TestCase):
    def test_list_6_has_no_referrals(self):
        files = (LIST_3 + 'A,2025-06-02,No,0\n', LIST_4 + RECENT + 'OLD,2024-10-01,\n',
                 LIST_6 + 'A,2025-06-02,\nB,2025-04-07,\nC,2025-07-07,\nOLD,2024-10-01,\n')
        self.assertEqual(duties(*files), {('A', 'assessment'), ('OLD', 'assessment')})
        self.assertIn('2 open cases', notes(*files))
        self.assertEqual(measure(answer(*files), 're-referrals'), (0, 1))
        self.assertEqual(activity(answer(*files))['referrals'], (1, True))
        self.assertEqual(activity(answer(*files))['children-in-need'], (4, False))

    def test_a_journey_does_not_show_the_start_of_a_case_as_a_referral(self):
        files = LIST_3 + 'A,2025-10-20,No,0\n', LIST_6 + 'A,2025-10-20,\nB,2025-10-20,\n'
        for child, level in ('A', 'referral'), ('B', 'child-in-need'):
            found = json.loads(run(files, '--child', child, '--json', command=('journey', '--at')))
            self.assertEqual(found['result']['level'], level)

    def test_the_dataset_reaches_into_the_previous_financial_year(self):
        files = ('cine_person_id,cine_referral_date,cine_close_date\nA,2025-01-06,\nZ,2025-05-01,\n',
                 'cina_person_id,cina_assessment_start_date,cina_assessment_auth_date\nZ,2025-05-01,2025-05-27\n')
        self.assertEqual(duties(*files, on='2025-05-30'), {('A', 'assessment')})

    def test_referral_before_list_4_starts(self):
        files = LIST_3 + 'A,2025-04-07,No,0\nB,2025-06-02,No,0\n', LIST_4 + RECENT
        self.assertEqual(duties(*files), {('B', 'assessment')})
        self.assertIn('1 referral made before', notes(*files))

    def test_list_reaches_into_the_previous_financial_year(self):
        files = LIST_3 + 'A,2025-01-06,No,0\n', LIST_4 + 'Z,2025-05-01,2025-05-27\n'
        self.assertEqual(duties(*files, on='2025-05-30'), {('A', 'assessment')})

    def test_list_that_was_run_for_a_year(self):
        files = LIST_3 + 'A,2025-02-03,No,0\n', LIST_4 + daily('2025-11-28', 365, lambda day: f'N{day},{day},{day}')
        self.assertEqual(duties(*files), {('A', 'assessment')})
        self.assertEqual(activity(answer(*files))['assessments'], (242, False))

    def test_gap_between_a_census_and_list_4(self):
        march = census(A='<CINreferralDate>2025-03-10</CINreferralDate>')
        self.assertEqual(duties(march, LIST_4 + RECENT), set())
        self.assertEqual(duties(march, LIST_4 + 'Z,2025-07-01,2025-07-28\n', on='2025-07-31'), {('A', 'assessment')})

    def test_list_4_is_older_than_list_3(self):
        files = (LIST_3 + 'A,2025-06-02,No,0\nB,2025-09-08,No,0\n'
                 + daily('2025-11-28', 40, lambda day: f'R{day},{day},Yes,0'),
                 LIST_4 + daily('2025-08-29', 180, lambda day: f'N{day},{day},{day}'))
        self.assertEqual(duties(*files), {('A', 'assessment')})
        self.assertIn('1 assessment', notes(*files))

    def test_referral_before_the_latest_case(self):
        files = (LIST_3 + 'A,2025-06-02,No,1\nA,2025-11-03,No,1\n', LIST_4 + 'A,2025-11-03,2025-11-24\n',
                 LIST_6 + 'A,2025-11-03,\n')
        self.assertEqual(duties(*files), set())

    def test_empty_list(self):
        files = LIST_3 + 'A,2025-06-02,No,0\n', LIST_4
        self.assertEqual(duties(*files), set())
        self.assertIn('1.csv, which has headings but no rows', notes(*files))
        self.assertNotIn('assessments', activity(answer(*files)))

    def test_period_before_the_lists(self):
        self.assertIn('work that ended before', notes(LIST_4 + RECENT + 'A,2025-01-06,\n', on='2025-03-31'))


class ConferenceTest(unittest.TestCase):
    ENQUIRIES = LIST_5 + ''.join(f'{child},2025-09-08,No,\n' for child in 'ABCD')

    def test_plans_in_list_7(self):
        plans = LIST_7 + 'A,2025-02-03,2025-10-06,,0\nB,2025-09-26,,,0\nC,2025-02-03,2025-07-01,2025-07-01,0\n'
        self.assertEqual(duties(self.ENQUIRIES, plans), {('C', 'conference'), ('D', 'conference')})
        self.assertEqual(duties(self.ENQUIRIES, plans, state='not-required'), {('A', 'conference')})
        self.assertIn('1 enquiry followed by a plan', notes(self.ENQUIRIES, plans))

    def test_no_list_of_plans(self):
        self.assertEqual(len(duties(self.ENQUIRIES)), 4)
        self.assertIn('4 overdue initial conferences', notes(self.ENQUIRIES))

    def test_plan_in_a_census(self):
        plan = ('<CINreferralDate>2023-01-09</CINreferralDate><ChildProtectionPlans>'
                '<CPPstartDate>2025-01-06</CPPstartDate></ChildProtectionPlans>')
        enquiry = '<Section47><S47ActualStartDate>2025-02-03</S47ActualStartDate></Section47>'
        self.assertEqual(duties(census(A=plan + enquiry), state='not-required', on='2024-25'), {('A', 'conference')})
        self.assertIn('1 enquiry about a child whose earlier plan', notes(census(A=plan), self.ENQUIRIES))

    def test_enquiry_after_a_closed_case(self):
        self.assertIn(('A', 'conference'), duties(self.ENQUIRIES, LIST_6 + 'A,2025-01-06,2025-07-01\n'))


class ReferralTest(unittest.TestCase):
    def test_number_belongs_to_the_latest_referral(self):
        for numbers, expected in (((1, 1), 1), ((2, 2), 2), ((1, 2), 2), ((0, 1), 1)):
            rows = 'A,2025-06-05,Yes,{}\nA,2025-10-10,Yes,{}\n'.format(*numbers)
            self.assertEqual(measure(answer(LIST_3 + rows), 're-referrals'), (expected, 2), numbers)

    def test_file_that_numbers_each_referral(self):
        def rows(*children):
            return LIST_3 + ''.join(f'C{i},2025-06-05,Yes,{first}\nC{i},2025-10-10,Yes,{second}\n'
                                    for i, (first, second) in enumerate(children))

        self.assertEqual(measure(answer(rows((0, 1), (0, 1), (1, 1))), 're-referrals'), (4, 6))
        self.assertEqual(measure(answer(rows((0, 1), (1, 1), (1, 1))), 're-referrals'), (3, 6))

    def test_number_that_is_never_zero(self):
        rows = daily('2025-11-28', 20, lambda day: f'R{day},{day},Yes,1')
        self.assertIn('too high', notes(LIST_3 + rows))
        self.assertNotIn('too high', notes(LIST_3 + rows + 'A,2025-11-03,Yes,0\n'))

    def test_number_belongs_to_the_latest_plan(self):
        plans = LIST_7 + 'A,2025-06-02,,2025-07-01,1\nA,2025-10-06,,,1\n'
        self.assertEqual(measure(answer(plans), 'plans-second-or-later'), (1, 2))

    def test_no_further_action_closes_the_referral(self):
        files = LIST_3 + 'A,2025-09-01,Yes,0\n', LIST_4 + 'A,2025-10-27,\n' + RECENT, LIST_6 + 'B,2025-10-27,\n'
        self.assertEqual(duties(*files), set())
        self.assertEqual(activity(answer(*files))['children-in-need'], (1, False))


class OlderFileTest(unittest.TestCase):
    def test_plan_that_a_later_list_omits(self):
        older = LIST_7 + 'A,2024-06-03,2025-02-03,,0\nB,2024-06-03,2025-01-06,,0\n'
        newer = LIST_7 + 'B,2024-06-03,2025-01-06,,0\nC,2025-11-03,,,0\n'
        self.assertEqual(duties(older, newer), {('B', 'plan-review')})
        self.assertEqual(duties(newer, older), {('B', 'plan-review')})
        self.assertIn('1 child', notes(older, newer))

    def test_lists_for_different_teams(self):
        self.assertEqual(duties(LIST_7 + 'A,2025-07-07,,,0\n', LIST_7 + 'C,2025-11-03,,,0\n'), {('A', 'plan-review')})

    def test_child_in_ssda903_but_not_in_list_8(self):
        episodes = 'CHILD,DECOM,RNE,LS,DEC,REC\nA,2025-01-06,S,C2,,\nB,2025-01-06,S,C2,,\n'
        listed = LIST_8 + 'B,2025-01-06,2025-02-03,\nC,2025-11-17,,\n'
        reviews = 'CHILD,DOB,REVIEW\nA,2015-01-01,2025-02-03\nB,2015-01-01,2025-02-03\n'
        self.assertEqual(duties(episodes, reviews, listed), {('B', 'looked-after-review')})
        self.assertEqual(activity(answer(episodes, reviews, listed))['care-ended'], (0, True))

    def test_duty_that_fell_due_after_the_census(self):
        march = census(A='<CINreferralDate>2025-03-10</CINreferralDate>',
                       B='<CINreferralDate>2024-10-07</CINreferralDate>')
        self.assertEqual(duties(march), {('B', 'assessment')})


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The Standard Safeguarding Dataset, stacked returns, coded answers and files that are not supported."""
import csv
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

COMMAND = os.environ['SAFEGUARD']
YEAR = ('--year', '2023-24')


def run(files, *arguments):
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            pathlib.Path(folder, name).write_text(text, encoding='utf-8')
        return subprocess.run([COMMAND, 'caseload', *files, *arguments], cwd=folder, capture_output=True, check=False,
                              text=True)


def output(files, *arguments):
    result = run(files, *arguments)
    assert result.returncode == 0, result.stderr
    return result.stdout


def answer(files, *arguments):
    return json.loads(output(files, '--json', *arguments))


def duties(files, *arguments):
    lines = map(json.loads, output(files, '--children', *arguments).splitlines())
    return {line['child']: [(duty['duty'], duty['state'], duty['due']) for duty in line['duties']] for line in lines}


def measure(found, name):
    return next(one for one in found['measures'] if one['id'] == name)


DATASET = {
    'person.csv': 'pers_person_id,pers_sex,pers_dob\nA,F,2015-01-01 00:00:00.000\nB,M,NULL\nC,F,NULL\n'
                  'PARENT,F,1980-01-01\n',
    'cin_episodes.csv': 'cine_referral_id,cine_person_id,cine_referral_date,cine_referral_nfa,cine_close_date\n'
                        '1,A,2023-06-05 09:30:00.000,N,NULL\n2,B,2023-06-05 23:59:59.9970000,N,NULL\n'
                        '\n(2 rows affected)\n',
    's47.csv': 's47e_s47_enquiry_id;s47e_person_id;s47e_s47_start_date;s47e_s47_end_date;s47e_s47_nfa;'
               's47e_s47_outcome_json\n'
               '7;A;2023-06-05;2023-06-12;N;NULL\n'
               '8;A;2023-06-12;2023-06-13;N;"{""CP_CONFERENCE_FLAG"": ""N""}"\n'
               '7;B;2023-06-05;NULL;N;"{""CP_CONFERENCE_FLAG"": ""N""}"\n',
    'icpc.csv': 'ICPC_S47_ENQUIRY_ID,ICPC_PERSON_ID,ICPC_ICPC_DATE\n7,A,2023-06-28\n7,B,NULL\n',
    'cp_plans.csv': 'cppl_cp_plan_id,cppl_person_id,cppl_cp_plan_start_date,cppl_cp_plan_end_date,cppl_cp_plan_ola\n'
                    '30,A,2023-06-28,NULL,N\n31,B,2023-07-03,NULL,Y\n',
    'cp_reviews.csv': 'cppr_cp_plan_id,cppr_cp_review_date\n30,2023-09-20\n30,2024-03-01\n30,NULL\n',
    'cla_episodes.csv': 'clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,'
                        'clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason\n'
                        'C,50,2023-10-02,Started to be looked after,2023-11-01,'
                        '"Episode ceases, and new episode begins on same day"\n'
                        'C,50,2023-11-01,Change of legal status only,NULL,NULL\n',
    'cla_reviews.csv': 'clar_cla_review_id,clar_cla_id,clar_cla_review_date,clar_cla_review_cancelled\n'
                       '1,50,2023-10-20,N\n2,50,2024-01-10,Y\n',
    'cla_visits.csv': 'clav_cla_id,clav_cla_visit_date,clav_cla_visit_seen\n'
                      '50,2023-10-04,Y\n50,2024-01-08,Y\n50,2024-03-25,N\n50,2024-04-15,Y\n',
}


class DatasetTest(unittest.TestCase):
    def test_linked_tables_in_any_order(self):
        found = duties(DATASET, *YEAR)
        self.assertEqual(found, duties(dict(reversed(DATASET.items())), *YEAR))
        states = {child: [(duty, state) for duty, state, _due in each] for child, each in found.items()}
        self.assertEqual(states, {
            'A': [('conference', 'late'), ('conference', 'not-required'), ('plan-review', 'met'),
                  ('plan-review', 'met'), ('plan-review', 'running')],
            'B': [('conference', 'overdue')],
            'C': [('looked-after-review', 'met'), ('looked-after-review', 'overdue'),
                  ('looked-after-visit', 'overdue')]})
        # Six weeks after the last visit in the year at which the child was seen.
        self.assertEqual(found['C'][-1][2], '2024-02-19')

    def test_people_who_are_not_in_the_caseload(self):
        found = answer(DATASET, *YEAR, '--by', 'sex')
        self.assertEqual(found['children'], 3)
        self.assertEqual({one['group'] for one in found['measures'] if 'group' in one} - {None}, {'F', 'M'})

    def test_a_table_that_cannot_be_linked_makes_nobody_overdue(self):
        files = {'plans.csv': 'cppl_person_id,cppl_cp_plan_start_date\nA,2023-06-28\n',
                 'reviews.csv': DATASET['cp_reviews.csv']}
        found = answer(files, *YEAR)
        self.assertEqual(found['overdue']['number'], 0)
        self.assertEqual(['not_read' in file for file in found['files']], [False, True])

    def test_a_broken_link_is_a_data_error(self):
        found = answer({**DATASET, 'cla_reviews.csv': DATASET['cla_reviews.csv'] + '3,99,2024-01-10,N\n'}, *YEAR)
        # The other is A's second enquiry, which starts before the first one's conference.
        self.assertEqual([(fault['file'], fault['row']) for fault in found['fault_list']],
                         [('s47.csv', 3), ('cla_reviews.csv', 4)])

    def test_the_allocated_worker(self):
        files = {**DATASET,
                 'involvements.csv': 'invo_person_id,invo_professional_id,invo_professional_role_id,'
                                     'invo_professional_team,invo_involvement_end_date\n'
                                     'B,1,CW,5,NULL\nB,2,CW,6,2023-06-06\nB,3,IRO,6,NULL\n',
                 'professionals.csv': 'prof_professional_id,prof_professional_name\n1,Worker One\n2,Worker Two\n',
                 'department.csv': 'dept_team_id,dept_team_name\n5,North\n6,South\n'}
        rows = csv.reader(output(files, *YEAR, '--overdue', '--csv').splitlines())
        self.assertLess({'North', 'Worker One'}, set(next(row for row in rows if row[0] == 'B')))

    def test_an_export_in_march_ends_on_its_last_date(self):
        visits = 'clav_cla_id,clav_cla_visit_date\n' + ''.join(f'50,2024-03-{day:02}\n' for day in range(1, 19))
        self.assertEqual(answer({**DATASET, 'cla_visits.csv': visits})['to'], '2024-03-18')

    def test_measures_that_need_two_tables(self):
        found = answer(DATASET, *YEAR)
        for name in ('conferences-in-15-days', 'looked-after-visits-not-overdue'):
            self.assertEqual((measure(found, name)['numerator'], measure(found, name)['denominator']), (0, 1), name)

    def test_health_checks_and_missing_incidents(self):
        found = answer({
            **DATASET,
            'more.csv': DATASET['cla_episodes.csv'].splitlines()[0] + '\nD,60,2022-01-10,S,,\nE,61,2022-01-10,S,,\n',
            'health.csv': 'clah_person_id,clah_health_check_type,clah_health_check_date,clah_health_check_status\n'
                          'D,Health Assessment,2023-09-04,Completed\nD,Dental Check,2023-09-04,Refused\n'
                          'E,Dental Check,2023-09-04,Completed\nE,Health Assessment,2023-09-04,Planned\n'
                          'E,Optician,2023-09-04,Completed\n',
            'missing.csv': 'miss_person_id,miss_missing_episode_start_date,miss_missing_episode_type\n'
                           'D,2023-09-04,Missing\nE,2023-09-04,Away\n',
            'born.csv': 'pers_person_id,pers_dob\nD,2012-01-01\nE,2012-01-01\n'}, *YEAR)
        for name, expected in (('annual-health-checks', (1, 2)), ('dental-checks', (1, 2)),
                               ('missing-from-care', (1, 3)), ('away-without-authorisation', (1, 3))):
            self.assertEqual((measure(found, name)['numerator'], measure(found, name)['denominator']), expected, name)

    def test_short_breaks(self):
        files = {**DATASET, 'legal.csv': 'lega_person_id,lega_legal_status,lega_legal_status_start_date,'
                                         'lega_legal_status_end_date\nC,V4,2023-10-02,NULL\n'}
        self.assertEqual(duties(files, *YEAR)['C'], [('looked-after-review', 'met', '2024-01-02'),
                                                     ('looked-after-review', 'running', '2024-04-20'),
                                                     ('looked-after-visit', 'running', '2024-07-08')])


RETURNS = {
    'episodes': ('CHILD,DECOM,RNE,LS,DEC,REC,LA', {
        2023: ['H1,2022-06-06,S,V2,,,356', 'H2,2022-07-04,S,C2,,,356', 'H2,2022-08-01,S,C2,,,383'],
        2024: ['H2,2022-07-04,S,C2,,,356', 'H3,2023-05-02,S,V2,,,356', 'H2,2022-08-01,S,C2,2023-09-04,E4A,383']}),
    'reviews': ('CHILD,REVIEW,LA', {2023: ['H1,2022-06-20,356', 'H2,2023-01-16,356'],
                                    2024: ['H2,2023-07-03,356', 'H3,2023-05-22,356']}),
    'header': ('CHILD,SEX,DOB,LA', {2023: ['H1,1,2010-01-01,356', 'H2,1,2012-01-01,356'],
                                    2024: ['H2,2,2012-01-01,356', 'H3,2,2014-01-01,356']}),
}


def stack(write):
    return {f'{name}.csv': f'{head},YEAR\n' + ''.join(f'{row},{write(year)}\n' for year in (2024, 2023)
                                                      for row in years[year])
            for name, (head, years) in RETURNS.items()}


class StackedTest(unittest.TestCase):
    def test_the_same_as_separate_files(self):
        separate = {f'{name}{year}.csv': '\n'.join([head, *rows, ''])
                    for name, (head, years) in RETURNS.items() for year, rows in years.items()}
        expected, expected_duties = answer(separate, *YEAR, '--by', 'SEX'), duties(separate, *YEAR)
        self.assertNotIn('overdue', [state for _duty, state, _due in expected_duties['H1']])
        for write in (str, lambda year: f'{year}.0', lambda year: f'{year - 1}/{year % 100}',
                      lambda year: f'{year - 1} - {year}', lambda year: f'{year - 1}{year % 100}',
                      lambda year: f'{year % 100 - 1}/{year % 100}', lambda year: f'31/03/{year}'):
            with self.subTest(write(2024)):
                found = answer(stack(write), *YEAR, '--by', 'SEX')
                for key in ('children', 'duties', 'measures', 'overdue', 'unknown', 'faults'):
                    self.assertEqual(found[key], expected[key], key)
        self.assertEqual(duties(stack(str), *YEAR), expected_duties)

    def test_the_year_in_which_a_return_starts(self):
        starts, ends = stack(lambda year: year - 1), stack(str)
        self.assertEqual(*([file['kind'] for file in answer(files, *YEAR)['files'][:4]] for files in (starts, ends)))

    def test_a_year_that_cannot_be_read_loses_no_child(self):
        files = stack(str)
        files['episodes.csv'] += 'H9,2021-05-04,S,V2,,,356,last\n'
        self.assertEqual([(fault['file'], fault['row']) for fault in answer(files, *YEAR)['fault_list']],
                         [('episodes.csv', 8)])
        self.assertEqual(duties(files, *YEAR)['H9'][-1][:2], ('looked-after-review', 'overdue'))


class CodesTest(unittest.TestCase):
    YES = ('1 - Yes', 'a. Yes', 'a) Yes', '(a) YES', '01: Yes', '1 – Yes', 'NFA', 'No further action', 'True', 'Y')
    NO = ('2 - No', '0 - No', 'b. No', 'b) No', 'False', 'Not NFA', 'N')
    UNCLEAR = ('Maybe', 'c) Unknown', '2', 'Not sure')

    def referrals(self, answers):
        return ('Child ID,Date of referral,Referral NFA?,Assessment start date,Assessment completed\n'
                + ''.join(f'{text},2023-06-05,{text},,\n' for text in answers))

    def test_no_further_action(self):
        files = {'referrals.csv': self.referrals(self.YES + self.NO + self.UNCLEAR)}
        self.assertEqual({child for child, each in duties(files, *YEAR).items() if each}, set(self.NO))
        found = answer(files, *YEAR)
        counted = measure(found, 'referrals-no-further-action')
        self.assertEqual((counted['numerator'], counted['denominator'], counted['left_out']['number'], found['faults']),
                         (len(self.YES), len(self.YES + self.NO), len(self.UNCLEAR), len(self.UNCLEAR)))
        self.assertIn('the status of 4 assessments on Sun 31 Mar 2024', found['unknown'])

    def test_another_file_has_the_answer(self):
        files = {'one.csv': self.referrals(['N']), 'two.csv': self.referrals(['N']).replace(',N,', ',?!,')}
        self.assertEqual(duties(files, *YEAR), {'N': [('assessment', 'overdue', '2023-08-07')]})

    def test_conference_not_required(self):
        text = ('Child ID,S47 start date,ICPC not required,ICPC date\n'
                'A,2023-06-05,a. Yes,\nB,2023-06-05,2 - No,\nC,2023-06-05,Perhaps,\n')
        self.assertEqual({child: [duty[1] for duty in each] for child, each in duties({'a.csv': text}, *YEAR).items()},
                         {'A': ['not-required'], 'B': ['overdue'], 'C': []})

    def test_reasons_and_legal_statuses(self):
        def files(start, status, change, goes_on):
            return {'episodes.csv': f'CHILD,DECOM,RNE,LS,DEC,REC\nA,2023-06-05,{start},{status},2023-07-03,{goes_on}\n'
                                    f'A,2023-07-03,{change},{status},,\n',
                    'reviews.csv': 'CHILD,REVIEW\nA,2023-06-20\n'}
        expected = [('looked-after-review', 'met', '2023-09-05'), ('looked-after-review', 'overdue', '2023-12-20')]
        for codes in (('S', 'V3', 'P', 'X1'), ('a) S', 'l) V3: Short term breaks', 'c) P', 'u) X1:CodeError'),
                      ('Started to be looked after', 'Short-term breaks', 'P - Change of placement', 'X1 - Ceases')):
            self.assertEqual(duties(files(*codes), *YEAR), {'A': expected}, codes)


CENSUS = ('<Message><Header><ReferenceDate>2024-03-31</ReferenceDate><LEA>356</LEA></Header><Children><Child>'
          '<ChildIdentifiers><LAchildID>A</LAchildID></ChildIdentifiers><ChildCharacteristics><Ethnicity>WBRI'
          '</Ethnicity></ChildCharacteristics><CINdetails><CINreferralDate>2023-06-05</CINreferralDate>{}</CINdetails>'
          '</Child></Children></Message>')
UNSUPPORTED = {
    'list 1 ': 'Child Unique ID,Date of Birth,Date of Contact,Contact Source\nZ,2015-01-01,2023-06-01,School\n',
    'list 2 ': 'Child Unique ID,Assessment start date,Organisation completing assessment\nZ,2023-06-01,School\n',
    'list 9 ': 'Child Unique ID,Allocated Team,Eligibility Category\nZ,North,Relevant\n',
    'list 10 ': 'Child Unique ID,Date of Placement Order,Date of Matching Child and Prospective Adopters\nZ,,\n',
    'list 11 ': 'Individual adopter identifier;Family identifier\n1;2\n',
    'OC3': 'CHILD,DOB,IN_TOUCH,ACTIV,ACCOM\nZ,2015-01-01,YES,F1,B1\n',
    'AD1': 'CHILD,DOB,DATE_INT,DATE_MATCH\nZ,2015-01-01,2023-05-01,2023-09-01\n',
    'UASC': 'CHILD,SEX,DOB,DUC\nZ,1,2015-01-01,2026-01-01\n',
    'ssd_contacts': 'cont_contact_id,cont_person_id,cont_contact_date\n1,Z,2023-06-01\n',
    'school census': '<Message><Header><ReferenceDate>2025-01-16</ReferenceDate><LEA>383</LEA></Header><Pupils>'
                     '<PupilOnRoll><UPN>1</UPN></PupilOnRoll></Pupils></Message>',
    'workforce census': '<Message><CSWWWorker><AgencyWorker>0</AgencyWorker></CSWWWorker></Message>',
}


class UnsupportedTest(unittest.TestCase):
    def test_alone(self):
        for kind, text in UNSUPPORTED.items():
            result = run({'file': text})
            self.assertNotEqual(result.returncode, 0, kind)
            self.assertIn(kind, ' '.join(result.stderr.split()))

    def test_among_others(self):
        census = {'census.xml': CENSUS.format('')}
        expected = answer(census)
        found = answer({**{f'file{i}': text for i, text in enumerate(UNSUPPORTED.values())}, **census})
        for kind, file in zip(UNSUPPORTED, found['files']):
            self.assertIn(kind, file['kind'])
        self.assertEqual(['not_read' in file for file in found['files']], [True] * len(UNSUPPORTED) + [False])
        for key in ('from', 'to', 'children', 'faults', 'duties', 'measures'):
            self.assertEqual(found[key], expected[key], key)

    def test_the_command_names_them(self):
        files = {'census.xml': CENSUS.format('<Extra><Item>1</Item></Extra>'), 'a.csv': UNSUPPORTED['OC3']}
        self.assertRegex(output(files), r'(?s)OC3.*Extra')

    def test_ignored_blocks(self):
        self.assertNotIn('ignored', answer({'a.xml': CENSUS.format('')})['files'][0])
        found = answer({'a.xml': CENSUS.format('<PreProceedingsandFGDM><Meeting><PPStartDate>2023-09-04</PPStartDate>'
                                               '</Meeting></PreProceedingsandFGDM>')})
        self.assertEqual(found['files'][0]['ignored'], ['PreProceedingsandFGDM'])
        self.assertIn('PreProceedingsandFGDM', ' '.join(found['summary']['notices']))


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""safeguard report: what people wrote, what is missing, last year's report, and the files that it writes."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
import zipfile

COMMAND = os.environ['SAFEGUARD']
EXAMPLES = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT']) / 'examples'
FILES = {
    'about.csv': 'Item,Value\nPartnership,Our Town\nYear,2025-26\n',
    'agencies.csv': 'Agency,Statutory partner,Contribution agreed\nPolice,Yes,100\n'
                    "Children's Services,Yes,200\nProbation,No,0\n",
    'actions.csv': 'Ref,Action,Owner,From,Priority,Raised,Due,Finished,Status\n'
                   'A1,Write a leaflet,Police,Review,Neglect,01/03/2025,01/06/2025,01/06/2025,Done\n'
                   'A2,Run a survey,Probation,Audit,Babies,01/04/2025,30/03/2026,01/04/2026,Done\n'
                   'A3,Ask schools,Police,Audit,Neglect,01/01/2025,01/02/2025,31/03/2025,Done\n',
    'figures.csv': 'Ref,Indicator,Agency,Kind,2024-25 Q1,2024-25 Q2,2024-25 Q3,2024-25 Q4,'
                   '2025-26 Q1,2025-26 Q2,2025-26 Q3,2025-26 Q4\n'
                   'I1,Referrals,Police,Number,10,20,30,40,11,21,31,41\n'
                   'I2,Contacts,Probation,Number,,,,,50,50,50,\n',
}


class VerbTest(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.office = self.home / 'office'
        self.office.mkdir()
        for name, text in FILES.items():
            self.write(name, text)

    def write(self, name, text, encoding='utf-8'):
        (self.office / name).write_bytes(text.encode(encoding))

    def call(self, *words, verb='report'):
        return subprocess.run([COMMAND, verb, *words, '--on', '2026-04-01'], cwd=self.home, check=False,
                              stdin=subprocess.DEVNULL, capture_output=True, encoding='utf-8')

    def answer(self, *paths):
        done = self.call(*(paths or ['office']), '--year', '2025-26', '--json')
        self.assertEqual(done.returncode, 0, done.stderr)
        answer = json.loads(done.stdout)
        return answer, {part['id']: part for part in answer['contents']}

    def page(self, year='2025-26'):
        done = self.call('office', '--year', year, '--output', f'{year}.html')
        self.assertEqual(done.returncode, 0, done.stderr)
        return ' '.join(done.stdout.split()), (self.home / f'{year}.html').read_text(encoding='utf-8')

    def test_a_general_word_names_a_partners_section(self):
        self.write('agencies.csv', 'Agency,Statutory partner\nLeicestershire Police,Yes\nRutland County Council,Yes\n'
                                   'NHS Devon Integrated Care Board,Yes\nElm Academy,No\n')
        for name in 'police', 'council', 'health', 'school':
            self.write(f'{name}.txt', f'Words in the {name} file.')
        parts, page = self.answer()[1], self.page()[1]
        for name, section in (('police', 'leicestershire-police'), ('council', 'rutland-county-council'),
                              ('health', 'nhs-devon-integrated-care-board')):
            self.assertIsNone(parts[section]['owed_by'])
            self.assertIn(f'Words in the {name} file.', page)
        self.assertNotIn('Words in the school file.', page)

    def test_police_names_the_only_force(self):
        (self.office / 'figures.csv').unlink()
        self.write('actions.csv', FILES['actions.csv'].replace('Police', 'Leicestershire Police'))
        self.write('police.txt', 'Words from a force.')
        for others, is_used in (('Office of the Police and Crime Commissioner,No', True), ('Kent Police,No', False)):
            with self.subTest(others):
                self.write('agencies.csv', f'Agency,Statutory partner\nCouncil,Yes\n{others}\n')
                self.assertEqual('leicestershire-police' in self.answer()[1], is_used)
                self.assertEqual('Words from a force.' in self.page()[1], is_used)

    def test_a_late_update_does_not_show_that_an_action_was_late(self):
        for finished, update, expected in (('', '08/07/25 - reported complete', (0, 0, 1)),
                                           ('', 'Completed 08/07/25', (0, 0, 1)),
                                           ('Yes', '08/07/25 - done', (0, 0, 1)),
                                           ('', '30/06/25 - done', (1, 1, 0)),
                                           ('20/06/2025', '08/07/25 - done', (1, 1, 0)),
                                           ('02/07/2025', '08/07/25 - done', (1, 0, 0))):
            with self.subTest(finished=finished, update=update):
                self.write('actions.csv', 'Ref,Action,Owner,Raised,Due,Date completed,Update,Status\n'
                                          f'A1,Share it,Police,13/05/2025,30/06/2025,{finished},{update},Closed\n'
                                          'A2,Run a survey,Police,13/05/2025,,01/07/2025,,Closed\n')
                counts = self.answer()[0]['actions_by_source']['all']
                self.assertEqual(counts['done'], 2)
                self.assertEqual(tuple(counts.get(name) or 0 for name in (
                    'done_with_a_due_day', 'done_in_time', 'done_timing_unknown')), expected)

    def test_no_spelling_of_an_incident_reaches_the_page(self):
        self.write('incidents.csv', 'Ref,Became aware,Notified,Rapid review sent\n'
                                    'Baby Quill (SI2),02/06/2025,04/06/2025,20/06/2025\n'
                                    'Child K,01/09/2025,03/09/2025,19/09/2025\n')
        self.write('foreword.txt', 'A full year.\nOur thanks for SI-2.\n\nOn baby quill.\nChildK too.\nA child knows.')
        self.write('feedback.csv', 'Date,Who,How,What they said,What we changed\n'
                                   '01/02/2026,A sister,Talk on Child K,Nobody listened,A form\n'
                                   '02/02/2026,Pupils,Survey,Buses are late,A timetable\n')
        self.write('safeguard-year.txt', 'publish Nobody listened = yes\npublish Buses are late = yes\n')
        told, page = self.page()
        self.assertNotRegex(page, r'(?i)SI-2|quill|child ?k\b|Nobody listened')
        for kept in ('A full year.', 'A child knows.', 'Buses are late'):
            self.assertIn(kept, page)
        self.assertIn('removed from these sections of the public page: Foreword', told)

    def test_the_page_says_that_its_year_goes_on(self):
        self.assertIn('The year has not ended', self.page('2026-27')[1])
        self.assertNotIn('The year has not ended', self.page()[1])

    def test_contents_follow_the_guidance_that_was_read(self):
        answer, parts = self.answer()
        forces = {}
        for part in parts.values():
            self.assertNotIn('2026', part['asked_by'] or '')
            for topic in part['topics']:
                for citation in topic['citations']:
                    forces.setdefault(citation.get('paragraph'), set()).add((part['id'], topic['force']))
        self.assertEqual(forces['106'], {('priorities', 'must'), ('reviews', 'must'), ('effect', 'must')})
        self.assertEqual(forces['107'], {(name, 'should') for name in (
            'role-of-each-partner', 'audits', 'effect', 'training', 'priorities', 'reviews', 'meetings',
            'recommendations', 'feedback', 'money', 'education-involvement', 'data-and-sharing', 'scrutineer',
            'arrangement-updates', 'national-reforms')})
        self.assertEqual((forces['100'], forces['108']), ({('money', 'should')}, {('restraint-review', 'should')}))
        self.assertEqual([parts[name]['force'] for name in ('reviews', 'money', 'foreword')], ['must', 'should', None])
        self.assertIn('not been checked against the 2026', ' '.join(answer['notices']))

    def test_later_duties_are_asked_for_from_their_own_dates(self):
        for year, memorandum in ('2025-26', False), ('2026-27', True):
            self.call('office', '--year', year, '--output', f'{year}.docx')
            with zipfile.ZipFile(self.home / f'{year}.docx') as draft:
                text = draft.read('word/document.xml').decode()
            self.assertEqual(('disproportionality' in text, 'memorandum' in text), (True, memorandum))

    def test_an_older_pack_gets_default_sections(self):
        _, parts = self.answer('office', '--packs-version', '2026.12.27')
        self.assertEqual({name for name, part in parts.items() if part['asked_by']},
                         {'priorities', 'reviews', 'effect', 'recommendations', 'feedback'})

    def test_restraint_is_written_or_switched_off(self):
        self.write('restraint-review.txt', 'There is no secure establishment in our area.')
        self.assertIsNone(self.answer()[1]['restraint-review']['missing'])
        self.write('../ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2025-01-01}\n'
                                   'governance: {report-contents: {restraint-review: {off: we have none}}}\n')
        self.assertNotIn('restraint-review', self.answer('office', '--policy', 'rutland', '--packs', 'ours.yaml')[1])

    def test_topics_from_a_pack_for_version_1_3_keep_their_sections(self):
        before = self.answer('office', '--policy', 'rutland')[1]
        self.write('../ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2025-01-01}\n'
                                   'governance: {reports: {annual-report: {contents: [neglect-audit, fostering]}}}\n')
        after = self.answer('office', '--policy', 'rutland', '--packs', 'ours.yaml')[1]
        self.assertEqual(set(after) - set(before), {'fostering'})
        self.assertEqual((before['audits']['force'], after['audits']['force']), ('should', 'must'))

    def test_copies_are_due_in_seven_calendar_days(self):
        due = json.loads(self.call('yearly-report-copies', '2025-08-22', '--json', verb='due').stdout)
        self.assertEqual([step['due'] for step in due['summary']['steps']], ['2025-08-29'] * 2)

    def test_the_edges_of_the_year(self):
        answer, _ = self.answer()
        self.assertEqual(answer['actions_by_source']['all'], {
            'open_at_the_start': 1, 'raised': 1, 'done': 1, 'no_longer_needed': 0, 'open_at_the_end': 1,
            'late_at_the_end': 1, 'done_in_time': 1, 'done_with_a_due_day': 1})
        self.assertEqual([row['priority'] for row in answer['tables']['little_progress']['rows']], ['Babies'])
        self.assertIn('actions.csv', answer['tables']['action_rows']['rows'][0]['place'])
        self.assertIsNone(answer['fund']['spending'])
        self.assertEqual(answer['faults'], [])

    def test_who_owes_what_and_by_when(self):
        answer, parts = self.answer()
        self.assertEqual(answer['due'], '2026-09-30')
        self.assertIn('Working Together 2023', parts['effect']['asked_by'])
        self.assertIsNone(parts['foreword']['asked_by'])
        self.assertIsNone(parts['priorities']['missing'])
        self.assertEqual(parts['activity']['owed_by'], 'Probation')
        self.assertEqual(parts['childrens-services']['owed_by'], "Children's Services")
        self.assertNotIn('probation', parts)
        said = ' '.join(self.call('office', '--missing').stdout.split())
        self.assertIn('due by 30 Sep 2026', said)
        self.assertIn('police.txt (Police)', said)

    def test_what_people_wrote(self):
        before = self.call('office', '--faults', verb='year').stdout
        self.write('Foreword.txt', 'Action,Owner,Due\r\n\r\nThank you.\r\n', 'utf-16')
        self.write('Police.txt', 'We saw 1,200 children, and spent £5.\nThat was more, by far.', 'cp1252')
        self.write('probation.txt', 'We came.')
        self.write('reviews.txt', 'There were none.')
        self.write('effect.txt', ' \n')
        self.write('polise.txt', 'Mistyped.')
        for paths in (['office'], [f'office/{name}' for name in FILES]):
            answer, parts = self.answer(*paths)
            self.assertEqual(parts['foreword']['written'], 'Action,Owner,Due\n\nThank you.')
            self.assertIn('£5', parts['police']['written'])
            for name in ('foreword', 'police', 'probation', 'reviews'):
                self.assertIsNone(parts[name]['missing'], name)
            self.assertIsNotNone(parts['effect']['missing'])
            self.assertIn('polise.txt is not included', ' '.join(answer['summary']['lines']))
        self.assertEqual(self.call('office', '--faults', verb='year').stdout, before)

    def test_a_table_in_a_text_file_stays_one(self):
        (self.office / 'actions.csv').unlink()
        for separator in (',', '\t', ', '):
            self.write('actions.txt', FILES['actions.csv'].replace(',', separator))
            self.assertEqual(self.answer()[0]['actions_by_source']['all']['done'], 1)

    def test_last_years_report(self):
        last = {'year': '2024-25', 'fund': {'contributions': {'Police': {'paid': 90.5}}},
                'figures': {'X': {'indicator': 'Referrals', 'this_year': 101},
                            'Y': {'indicator': 'Contacts', 'this_year': 180}}}
        self.write('report.json', json.dumps(last))
        answer, _ = self.answer()
        self.assertEqual([one['last_year'] for one in answer['figures'].values()], [100, 180])
        self.assertEqual(answer['fund']['contributions']['Police']['last_year'], 90.5)
        self.assertEqual(len(answer['faults']), 1)
        self.assertRegex(answer['faults'][0]['says'], 'Referrals.*100.*101')
        for text in (json.dumps({**last, 'year': '2023-24'}), '{"year": ', '[]', ''):
            self.write('report.json', text)
            answer, _ = self.answer()
            self.assertIsNone(answer['figures']['I2']['last_year'])
            self.assertIn('report.json is not included', ' '.join(answer['summary']['lines']))

    def test_the_folder_serves_next_year(self):
        for _ in range(2):
            self.assertEqual(self.call('office', '--year', '2025-26', '--output', 'out').returncode, 0)
        self.assertEqual(json.loads((self.home / 'out-private' / 'report.json').read_text('utf-8')), self.answer()[0])
        self.assertEqual(list((self.home / 'out').glob('*.json')), [])
        self.assertEqual((self.home / 'out-private' / 'report.json').stat().st_mode & 0o777, 0o600)
        self.assertIn('"Referrals",100,104', (self.home / 'out' / 'activity.csv').read_text('utf-8-sig'))
        self.assertFalse((self.home / 'out' / 'action_rows.csv').exists())
        self.write('figures.csv', 'Ref,Indicator,Agency,Kind,2026-27 Q1,2026-27 Q2\nI1,Referrals,Police,Number,7,8\n')
        done = self.call('office', 'out-private/report.json', '--year', '2026-27', '--json')
        self.assertEqual(json.loads(done.stdout)['figures']['I1']['last_year'], 104)

    def test_an_earlier_draft_leaves_the_public_folder(self):
        self.call('office', '--year', '2025-26', '--output', 'first')
        (self.home / 'first-private').rename(self.home / 'out')
        self.assertEqual(self.call('office', '--year', '2025-26', '--output', 'out/').returncode, 0)
        self.assertEqual([(self.home / name / 'report.json').exists() for name in ('out', 'out-private')],
                         [False, True])

    def test_json_records_and_the_finance_appendix(self):
        files = [EXAMPLES / 'stockport' / 'year-2017-18', EXAMPLES / 'stockport-2017-18' / 'fund.json']
        answer = json.loads(self.call(*files, '--year', '2017-18', '--policy', 'stockport', '--json').stdout)
        fund = answer['fund']
        self.assertEqual(sorted(one['paid'] for one in fund['contributions'].values()),
                         [550, 2664, 4000, 13800, 32000, 95235])
        self.assertEqual(sorted(fund['spending_by_purpose'].values()), [5472, 12313, 12500, 12868, 31306, 92330])
        self.assertEqual((fund['other_income'], fund['spending'], fund['carried_forward']), (4160 + 14380, 166789, 0))
        # Three files tell of the board's meeting in September.
        self.assertEqual(max(one['held'] for one in answer['meetings'].values()), 6)
        self.assertEqual((answer['risks']['opened'], answer['risks']['closed'], answer['faults']), (1, 1, []))
        self.assertIn('fund.json is not included', ' '.join(self.call(*files, '--year', '2017-18').stdout.split()))

    def test_json_that_is_no_record(self):
        for text in ('', '[1]', '{"entries": [1, {}]}', '{"meetings": 3, "events": [[]]}', '{'):
            self.write('odd.json', text)
            answer, _ = self.answer('office', '--policy', 'salford')
            self.assertIn('odd.json is not included', ' '.join(answer['summary']['lines']), text)

    def test_returns(self):
        census = EXAMPLES / 'files' / 'census.xml'
        for words in ([census], ['--returns', census]):
            tables = json.loads(self.call('office', *words, '--year', '2023-24', '--json').stdout)['tables']
            full, public = ({row['what']: row['this_year'] for row in tables[name]['rows']}
                            for name in ('returns_in_full', 'returns'))
            self.assertEqual((full['Referrals'], full['Section 47 enquiries']), (10, 4))
            self.assertNotEqual(public['Section 47 enquiries'], 4)

    def test_refusals(self):
        (self.home / 'other').mkdir()
        (self.home / 'other' / 'activity.csv').write_text('ours')
        for options in (['--output', 'office'], ['--output', 'other'], ['--output', 'a.pdf'], ['--year', 'soon'],
                        ['--policy', 'nowhere']):
            with self.subTest(options):
                done = self.call('office', *options)
                self.assertIn(done.returncode, (1, 2))
                self.assertTrue(done.stderr)
        self.assertEqual(sorted(path.name for path in self.office.iterdir()), sorted(FILES))
        self.assertEqual((self.home / 'other' / 'activity.csv').read_text(), 'ours')


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""The Word document for a practitioner has the answers that records really get."""
import base64
import io
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

import docx
import safeguard
import yaml

PACKS = pathlib.Path(__file__).resolve().parents[2] / 'src/packs'
ON = '2026-12-01'


def read_pack(path):
    return yaml.load(path.read_text(encoding='utf-8'), yaml.CSafeLoader)


def write(area, packs=(), on=ON, **options):
    answer = safeguard.Door(list(packs)).ask('policy-show', policy=area, on=on, model=True, format='docx', **options)
    return docx.Document(io.BytesIO(base64.b64decode(answer['docx'])))


def list_rows(document):
    return [[cell.text for cell in row.cells] for table in document.tables for row in table.rows]


def find_rows(document):
    """The rows that have an id, which must be unique."""
    rows = [(name, row) for row in list_rows(document) for name in re.findall(r'\[(\S+)\]$', row[0], re.M)]
    assert len(dict(rows)) == len(rows)
    return dict(rows)


class AdviceReviewTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.document = write('rutland')
        cls.rows = find_rows(cls.document)

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_every_sign_has_the_answer_that_a_record_gets(self):
        area = safeguard.Area.open('rutland', now=f'{ON}T10:00')
        signs = {name: row for name, row in self.rows.items() if len(row) == 5}
        harm = read_pack(PACKS / 'england-duties.yaml')['thresholds']['harm']
        self.assertLessEqual({*harm['signs'], *harm['stand']}, {name.split('/')[0] for name in signs})
        for name, (_, _, advice, family, _) in signs.items():
            fact, _, age = name.partition('/')
            record = area.create('concern')
            record.add('facts', {'immediate-danger': False, fact: True, **({'age': int(age)} if age else {})})
            summary = record.evaluate().summary
            for text in (summary.headline, *(step.act for step in summary.steps)):
                self.assertIn(text, advice)
            self.assertEqual(family, summary.family or 'No advice is given.')

    def test_each_answer_appears_once_with_its_source(self):
        answers = [tuple(row[1:]) for row in list_rows(self.document) if len(row) == 5 and row[0].endswith(']')]
        self.assertEqual(len(answers), len(set(answers)))
        self.assertEqual(self.rows['criminal-exploitation'], self.rows['child-sexual-exploitation'])
        self.assertIn('section 20(1)', self.rows['nobody-to-care'][2])

    def test_parents_are_not_told_first_about_sexual_activity_under_13(self):
        self.assertRegex(self.rows['sexual-activity/12'][3], '^Do not')

    def test_a_challenge_does_not_borrow_the_law_on_notifying(self):
        self.assertRegex(self.rows['meeting/notify'][1], r'If you still disagree.*; suggestion\)')

    def test_every_example_has_an_answer(self):
        self.assertLessEqual({'concern/referral', 'incident/notified', 'dispute/school/4', 'meeting/two/executive',
                              'fund/promised', 'risks-around-baby'}, self.rows.keys())
        self.assertEqual([name for name, row in self.rows.items() if 'There is no answer' in row[1]], [])

    def test_every_stage_is_drawn_and_has_an_example(self):
        stages = read_pack(PACKS / 'defaults/england-casework.yaml')['casework']['stages']
        drawn = {row[0]: row[2:] for row in list_rows(self.document) if row[1:2] in ([], ['→']) and row[0]}
        self.assertEqual(drawn.keys(), {stage['name'] for stage in stages.values()})
        self.assertIn('Child protection plan', drawn[stages['conference']['name']])
        self.assertNotIn('Child protection plan', drawn['Contact'])
        self.assertLessEqual({f'concern/{name}' for name in stages}, self.rows.keys())
        for stage, limit in (('assessment', 45), ('enquiry', 15), ('protection-plan', 10), ('care', 20)):
            self.assertIn(f'{limit} working days', self.rows[f'concern/{stage}'][1])

    def test_an_overlay_changes_the_answers(self):
        path = self.folder / 'ours.yaml'
        path.write_text('safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-01-01}\n'
                        'timescales: {agency-returns: 8 working days}\n'
                        'escalation: {ladders: {between-practitioners: [Workers: 1 working day, Heads: no limit]}}\n')
        rows = find_rows(write('rutland', [path]))
        self.assertRegex(rows['incident/notified'][1], '8 working days from.*local rule')
        self.assertEqual([name for name in rows if name.startswith('dispute/school')],
                         ['dispute/school', 'dispute/school/2'])

    def test_corrected_indicators_are_read_back(self):
        def describe(topics):
            return {f'{name}/{key}': {field: value for field, value in row.items() if not field.startswith('x-')}
                    for name, topic in topics.items() for key, row in topic['indicators'].items()}

        expected = describe(read_pack(PACKS / 'models/model-indicators.yaml')['thresholds']['topics'])
        moved = expected['health-care/not-registered']
        moved['response'] = 'targeted-help'
        document = write('rutland', explain=True)
        cells, = (table.rows[1].cells for table in document.tables if table.cell(0, 0).text == 'Topic')
        cells[2].text = cells[2].text.replace('• ' + moved['says'], '')
        cells[3].add_paragraph(moved['says'])
        document.save(self.folder / 'rules.docx')
        done = subprocess.run([os.environ['SAFEGUARD'], 'policy', 'new', '--from', ON, '--indicators', 'rules.docx',
                               'rutland'], cwd=self.folder, capture_output=True, check=True)
        path = self.folder / 'ours.yaml'
        path.write_bytes(done.stdout)
        read = describe(read_pack(path)['thresholds']['topics'])
        self.assertEqual(read.keys(), expected.keys())
        for name, row in expected.items():
            self.assertEqual(read[name], row)
        record = safeguard.Area.open('rutland', packs=path, now=ON).create('concern')
        record.add('observed', indicators=['health-care/not-registered'])
        self.assertEqual(record.evaluate().concern.suggested_level.response, 'targeted-help')

    def test_age_limits_are_kept_or_reported(self):
        rows = read_pack(PACKS / 'models/model-indicators.yaml')['thresholds']['topics']['discipline']['indicators']
        document = write('rutland', explain=True)
        table, = (table for table in document.tables if table.cell(0, 0).text == 'Topic')
        cells, = (row.cells for row in table.rows if row.cells[0].text.startswith('Discipline'))
        cells[0].text = 'Punishment'
        cells[3].text = cells[3].text.replace(rows['smacks']['says'], 'A light smack')
        document.save(self.folder / 'rules.docx')
        done = subprocess.run([os.environ['SAFEGUARD'], 'policy', 'new', '--from', ON, '--indicators', 'rules.docx',
                               'rutland'], cwd=self.folder, capture_output=True, check=True)
        self.assertRegex(' '.join(done.stderr.decode().split()), r'discipline/smacks.*discipline/baby-hit", ages: 2\+')
        path = self.folder / 'ours.yaml'
        path.write_bytes(done.stdout)
        ages = {row['says']: row.get('ages') for topic in read_pack(path)['thresholds']['topics'].values()
                for row in topic['indicators'].values()}
        self.assertEqual((ages[rows['keeps-smacking']['says']], ages['A light smack']), ('2+', None))


class LocalChangesTest(unittest.TestCase):
    def test_each_dropped_rule_has_its_reason(self):
        path = PACKS.parents[1] / 'examples/overlay/family-help.yaml'
        rules = read_pack(path)['casework']
        reasons = rules['reasons'] | {'steps.need-plan-review': rules['steps']['need-plan-review']['off']}
        rows = find_rows(write('rutland', [path]))
        self.assertEqual({name: rows[name][1] for name in reasons}, reasons)


if __name__ == '__main__':
    unittest.main()

# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a referral says."""
import json
import unittest

from test_files import SAMPLES, DocumentTest, all_text, prompts, rows

SAMPLE = json.loads((SAMPLES / 'referral.json').read_text(encoding='utf-8'))


def sections(document):
    found, heading = {}, None
    for paragraph in document.paragraphs:
        if paragraph.style.name.lower().startswith('heading'):
            heading = paragraph.text
        else:
            found.setdefault(heading, []).append(paragraph.text)
    return {heading: [text for text in texts if text] for heading, texts in found.items()}


def fields(document):
    return {row[0]: row[1] for table in document.tables for row in rows(table)}


class Referral(DocumentTest):
    def compose(self, *events):
        events = [{'id': f'x{i}', 'at': '2026-12-16', **event} for i, event in enumerate(events)]
        record = self.file('record.json', json.dumps({**SAMPLE, 'events': events}))
        return self.make('referral', record, '--at', '2026-12-16')

    def test_it_names_the_route_and_the_referrer(self):
        def compose_for_leeds(*events):
            record = {**SAMPLE, 'area': 'leeds', 'events': [{'id': f'x{i}', 'at': '2026-12-16', **event}
                                                            for i, event in enumerate(events)]}
            return fields(self.make('referral', self.file('record.json', json.dumps(record)), '--at', '2026-12-16'))

        for danger in False, True:
            found = compose_for_leeds({'type': 'facts', 'record-keeper': 'childminder', 'immediate-danger': danger})
            self.assertIn('Duty and Advice', found['Send to'])
            self.assertIn('Childminder', found['Name, role and agency'])
        self.assertNotIn('Childminder', compose_for_leeds({'type': 'facts', 'neglect': True})['Name, role and agency'])

    def test_it_names_only_a_professional_who_wrote_the_whole_record(self):
        def name_referrer(keeper, *authors):
            events = [{'type': 'facts', 'record-keeper': keeper, 'recorded-by': author} for author in authors]
            return fields(self.compose(*events))['Name, role and agency']

        self.assertIn('Jo Zed', name_referrer('teacher', 'Jo Zed', 'Jo Zed'))
        self.assertNotIn('Zed', name_referrer('teacher', 'Jo Zed', 'Al Zed'))
        self.assertNotIn('Zed', name_referrer('public', 'Jo Zed'))

    def test_its_chronology_leaves_out_answers_that_report_nothing(self):
        document = self.compose({'type': 'facts', 'record-keeper': 'teacher', 'age': 9},
                                {'type': 'facts', 'neglect': True})
        chronology, = [rows(table) for table in document.tables if rows(table)[0][0] == 'Date']
        self.assertEqual([row[1] for row in chronology[1:]], ['Concern reported'])

    def test_it_does_not_guess_which_reporter_is_referring(self):
        def name_referrer(*events):
            return fields(self.compose(*events))['Name, role and agency']

        teacher = {'type': 'facts', 'reporter': 'teacher', 'neglect': True}
        later = {'type': 'facts', 'young-carer': True}
        parent = {**later, 'reporter': 'parent'}
        self.assertEqual(name_referrer(teacher, parent), name_referrer(later))
        self.assertIn('Teacher', name_referrer(teacher, later, teacher))
        self.assertIn('Childminder', name_referrer({**teacher, 'record-keeper': 'childminder'}, parent))

    def test_each_entry_is_in_its_section(self):
        late_entry = {'type': 'referral-details', 'at': '2026-11-20', 'consent': 'refused'}
        document = self.compose(*SAMPLE['events'], late_entry)
        found = sections(document)
        self.assertEqual(found['What we are worried about'], ['14 December 2026: ' + SAMPLE['events'][3]['text']])
        self.assertEqual(found["The child's words"], ['14 December 2026: ' + SAMPLE['events'][4]['text']])
        self.assertEqual(found['Strengths'], ['3 November 2026: An aunt helps at weekends.'])
        self.assertRegex(found['Consent'][-1], '^15 December 2026: The family agreed')
        self.assertRegex(found['Indicators and level of need'][0], '^2 November 2026: .*school')
        self.assertIn('model', fields(document)['Suggested level'])
        self.assertEqual(fields(document)['Age when last recorded'], '9')
        self.assertEqual(len(rows(document.tables[-2])), 1 + 8)  # The first entry reports nothing.

    def test_each_empty_section_has_a_prompt(self):
        document = self.compose()
        for heading in ('What we are worried about', "The child's words", 'Indicators and level of need', 'Strengths',
                        'Consent', 'Chronology'):
            self.assertIn(sections(document)[heading][0], prompts(document))

    def test_a_disclosure_is_not_a_fact_and_needs_no_consent(self):
        document = self.compose({'type': 'note', 'text': 'dad hits me with a belt [every night]', 'from-child': True})
        self.assertNotIn('Recorded facts', fields(document))
        self.assertIn('Not confirmed', fields(document))
        self.assertRegex(' '.join(sections(document)['Consent']), r'Only tell parents once social care agrees[^[]*$')
        self.assertIn('[every night]', all_text(document))
        self.assertNotIn('[every night]', prompts(document))

    def test_danger_comes_first(self):
        for event in ({'type': 'facts', 'immediate-danger': 'yes'},
                      {'type': 'referral-details', 'strengths': 'The baby is not breathing'}):
            self.assertRegex(self.compose(event).paragraphs[1].text, '999.*Do not wait')


if __name__ == '__main__':
    unittest.main()

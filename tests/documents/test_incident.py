# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the three documents about an incident say.

The council became aware on Friday 11 December 2026, so it must notify by the 18th. It notified on the 14th. With three
bank holidays, working day 10 is 30 December and day 15 is 7 January.
"""
import json
import unittest

from test_files import SAMPLES, DocumentTest, all_text, prompts, rows


def read_sample(name):
    return json.loads((SAMPLES / f'{name}.json').read_text(encoding='utf-8'))


def list_rows(document):
    return {row[0]: row[1:] for table in document.tables for row in rows(table)}


class IncidentDocuments(DocumentTest):
    def compose(self, name, *options, more=(), record=None, at='2026-12-24'):
        record = record or read_sample(name)
        record['events'] += [{'id': f'x{i}', 'at': '2026-12-16', **event} for i, event in enumerate(more)]
        return self.make(name, self.file('record.json', json.dumps(record)), '--at', at, *options)

    def test_the_notification_marks_what_is_not_known(self):
        document = self.compose('notification', at='2026-12-15')
        found = list_rows(document)
        self.assertEqual(found['The Child Safeguarding Practice Review Panel'], ['18 December 2026', '[Not recorded]'])
        self.assertEqual(found['Has the child been seriously harmed?'], ['Yes'])
        self.assertEqual(found['Was the child looked after by a council?'], ['[Not known]'])
        self.assertIn('[Not known]', prompts(document))
        # Five working days from the vote would be the 21st, which is too late.
        self.assertNotIn('21 Dec', all_text(document))

    def test_an_action_is_overdue_if_the_checklist_says_so(self):
        action = {'type': 'immediate-action-determined', 'action': 'Visit', 'due': '2026-12-18'}
        self.assertIn('Overdue since 18 December', list_rows(self.compose('notification', more=[action]))['Visit'][1])

    def test_the_due_date_is_given_before_the_facts_are_known(self):
        record = read_sample('notification')
        document = self.compose('notification', record={**record, 'events': record['events'][:1]}, at='2026-12-15')
        self.assertIn('18 December 2026', all_text(document))

    def test_a_note_is_neither_quoted_nor_stated_as_a_fact(self):
        record = {**read_sample('notification'), 'events': []}
        note = {'type': 'note', 'text': 'the child died at Quentin Road'}
        for name in ('notification', 'rapid-review'):
            document = self.compose(name, record={**record, 'events': []}, more=[note])
            answers = [cells[0] for question, cells in list_rows(document).items() if question.endswith('died?')]
            self.assertEqual(answers, ['[Not known]'] if name == 'notification' else [])
            self.assertTrue(any('nobody has confirmed' in prompt for prompt in prompts(document)))
            self.assertNotIn('Quentin', all_text(document))

    def test_danger_comes_first(self):
        for name in ('notification', 'rapid-review'):
            self.assertIn('999', self.compose(name, more=[{'type': 'immediate-risk'}]).paragraphs[1].text)

    def test_each_letter_has_its_own_date_and_names_nobody_else(self):
        more = [{'type': 'information-requested', 'agencies': ['<Oak & {Elm}> [Trust]']}]
        for to, name, due in (('the gp', 'GP', '22 December 2026'),
                              ('<Oak & {Elm}> [Trust]', '<Oak & {Elm}> [Trust]', '30 December 2026')):
            document = self.compose('information-request', '--to', to, more=more)
            found = list_rows(document)
            self.assertEqual((found['To'], found['Return by']), ([name], [due]))
            self.assertIn('7 January 2027', all_text(document))
            self.assertNotRegex(all_text(document), 'Mary|robation|siblings')
            self.assertNotIn('[Trust]', prompts(document))

    def test_the_report_has_the_returns_decisions_and_chronology(self):
        later = {'type': 'local-review-commissioned', 'at': '2027-01-11'}
        document = self.compose('rapid-review', more=[{'type': 'rapid-review-sent', 'at': '2027-01-06'}, later],
                                at='2027-01-12')
        found = list_rows(document)
        self.assertEqual(found['Rapid review due'], ['7 January 2027'])
        self.assertEqual(found['GP'], ['15 December 2026', 'Not received'])
        self.assertIn('18 December 2026', found['Probation service'][1])
        self.assertIn('23 December 2026', found['The police'][0])
        self.assertIn(found['The local authority'][0], prompts(document))
        self.assertIn('Two agencies had concerns that they did not share.', all_text(document))
        # Every event up to the sending, apart from the facts and the attendance.
        steps = [one for one in read_sample('rapid-review')['events'] if one['type'] not in ('facts', 'attended')]
        dates = [row[0] for row in rows(document.tables[-1])[1:]]
        self.assertEqual((len(dates), dates[0], dates[-1]), (len(steps) + 1, '11 Dec 2026', '6 Jan 2027'))

    def test_an_empty_record_gives_prompts(self):
        for area in ('england', 'stockport'):
            for name in ('notification', 'rapid-review'):
                document = self.compose(name, record={**read_sample(name), 'area': area, 'events': []})
                self.assertEqual(list_rows(document)['Local authority became aware'], ['[Not recorded]'])


if __name__ == '__main__':
    unittest.main()

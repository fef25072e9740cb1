# SPDX-License-Identifier: LGPL-2.1-or-later
"""A form sends a blank for a question that nobody touched. In a correction, that never withdraws a report."""
import unittest

import safeguard

AREA = safeguard.Area.open('kent', now='2026-03-02T12:00')
INDICATOR = 'discipline/object-or-blow'


def report(event, kind='concern', **fields):
    """A record whose entry 'r' is the event."""
    record = AREA.create(kind)
    if kind == 'concern':
        record.add('facts', record_keeper='social-worker')
    if event == 'note-reviewed':
        fields['note'] = record.add('note', text='She said her stepfather hit her.')
    record.add(event, id='r', **fields)
    return record


def tasks(record):
    return {item.id.partition('@')[0] for item in record.evaluate().checklist if item.state in ('due', 'overdue')}


class Reports(unittest.TestCase):
    def test_a_blank_is_rejected_and_changes_nothing(self):
        for record, field in ((report('facts', sexual_abuse=True), 'sexual-abuse'),
                              (report('facts', 'incident', child_died=True), 'child-died'),
                              (report('note-reviewed', child_told='confirmed'), 'child-told'),
                              (report('observed', indicators=[INDICATOR]), 'indicators')):
            stored = record.to_json()
            for blank in '', ' ', None, [], ['']:
                with self.subTest(field=field, blank=blank), self.assertRaises(safeguard.Error) as raised:
                    record.correct('r', 'Typo', {field: blank})
                self.assertEqual((raised.exception.code, raised.exception.path), ('wrong-value', field))
                self.assertEqual(record.to_json(), stored)

    def test_the_remedy_works_for_every_answer(self):
        for kind in 'concern', 'incident':
            fields = AREA.create(kind).describe('facts')['properties']
            answers = [name for name, field in fields.items() if 'yes' in str(field) and 'unknown' in str(field)]
            self.assertGreater(len(answers), 20)
            for name in answers:
                with self.subTest(kind=kind, name=name):
                    record = report('facts', kind, **{name: 'yes'})
                    self.assertRaises(safeguard.Error, record.correct, 'r', 'Typo', {name: ''})
                    record.correct('r', 'Typo', {name: 'unknown'})

    def test_an_answer_withdraws_it(self):
        for event, given, answer in (('facts', 'yes', 'unknown'), ('facts', 'yes', 'no'),
                                     ('note-reviewed', 'confirmed', 'unsure')):
            record = report(event, abuse=given)
            self.assertIn('strategy-discussion', tasks(record))
            record.correct('r', 'Wrong box', abuse=answer)
            self.assertNotIn('strategy-discussion', tasks(record))

    def test_the_error_still_reports_danger(self):
        with self.assertRaises(safeguard.Error) as raised:
            report('facts', neglect=True).correct('r', 'More', neglect='', immediate_danger=True)
        self.assertTrue(raised.exception.danger)

    def test_it_can_still_be_erased(self):
        record = report('facts', sexual_abuse=True)
        record.erase('r', 'Wrong child')
        self.assertNotIn('sexual-abuse', record.to_json())


class OtherFields(unittest.TestCase):
    def test_a_blank_removes_them(self):
        for event, fields, name in (('facts', {'abuse': True, 'neglect': False}, 'neglect'),
                                    ('facts', {'abuse': True, 'age': 8}, 'age'),
                                    ('facts', {'abuse': True}, 'domestic-abuse'),
                                    ('child-seen', {'reason': 'Visit'}, 'reason'),
                                    ('child-seen', {'alone': True}, 'alone')):
            with self.subTest(name):
                record = report(event, **fields)
                record.correct('r', 'Typo', {name: ''})
                self.assertEqual(record.current_events[-1].id, 'r')
                self.assertNotIn(name, dict(record.current_events[-1]))


if __name__ == '__main__':
    unittest.main()

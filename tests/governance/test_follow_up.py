# SPDX-License-Identifier: LGPL-2.1-or-later
"""A partnership's business reaches its other records, the year and the yearly report."""
import pathlib
import tempfile
import unittest
import zipfile

import safeguard
from sittings import AGREED, AREA, SPLIT, THREE, TWO, adopt, cells, hold, read, tasks


class Recommendations(unittest.TestCase):
    def setUp(self):
        self.review = AREA.create('incident', 'X1')
        self.review.add('authority-aware', at='2026-01-12')
        self.review.add('recommendation-received', at='2026-07-01', recommendation='R2', what='Agree one form')
        self.meeting = hold()
        self.agreed = self.meeting.add('action-agreed', action='A1', what='Draft it', owner='health',
                                       due='2027-02-01', for_recommendation='X1/R2')

    def progress(self, at=None):
        self.review.update_from(self.meeting)
        self.assertEqual(len(self.review.update_from(self.meeting).rows), 0)
        return cells(self.review.evaluate(at).find_table('recommendation-progress').rows, 'action', 'status')

    def test_the_record_follows_the_action_to_its_end(self):
        self.assertEqual(self.progress(), [('M1/A1', 'Open')])
        self.assertNotIn('recommendation-answered/R2', tasks(self.review))
        self.meeting.add('action-completed', at='2026-12-15', action='A1')
        self.assertEqual(self.progress(), [('M1/A1', 'Completed')])
        self.assertEqual(self.progress('2026-12-14'), [('M1/A1', 'Open')])
        self.assertIn('M1/A1', read(self.review, 'action-plan'))

    def test_a_dropped_or_retracted_action_reopens_the_recommendation(self):
        self.progress()
        dropped = self.meeting.add('action-dropped', action='A1', reason='No longer needed')
        self.assertEqual(self.progress(), [(None, 'No action or response')])
        self.meeting.retract(dropped, 'Wrong action')
        self.assertEqual(self.progress(), [('M1/A1', 'Open')])
        self.meeting.retract(self.agreed, 'Never agreed')
        self.assertEqual(self.progress(), [(None, 'No action or response')])
        self.assertIn('recommendation-answered/R2', tasks(self.review))

    def test_the_report_has_the_action_once_and_up_to_date(self):
        self.progress()
        self.meeting.add('action-completed', at='2026-12-15', action='A1')
        report = AREA.report([self.review, self.meeting], year='2026-27')
        self.assertEqual(cells(report.table('recommendation_progress'), 'state'), [('Completed',)])

    def test_an_unknown_recommendation_is_left_to_a_person(self):
        self.meeting.correct(self.agreed, 'Typo', for_recommendation='X1/R9')
        self.assertEqual(cells(self.review.update_from(self.meeting).rows, 'outcome'), [('to-decide',)])


class NewLeads(unittest.TestCase):
    def test_only_a_change_of_lead_partner_starts_the_update(self):
        record = AREA.create('partnership')
        record.add('opened', at='2026-04-01')
        for day, post, person, expected in (('04-01', 'police-lead', 'A', None),
                                            ('04-01', 'police-delegate', 'B', None),
                                            ('05-01', 'police-delegate', 'C', None),
                                            ('05-02', 'police-lead', 'A', None),
                                            ('06-01', 'police-lead', 'D', '06-01'),
                                            ('07-01', 'police-lead', 'E', '07-01')):
            record.add('appointed', at=f'2026-{day}', post=post, person=person)
            self.assertEqual([id for id in tasks(record) if id.startswith('update-arrangements')],
                             [f'update-arrangements/2026-{expected}'] if expected else [])
        record.add('step-done', step='update-arrangements/2026-07-01')
        self.assertNotIn('update-arrangements/2026-07-01', tasks(record))

    def test_an_areas_own_lead_post_counts(self):
        record = safeguard.Area.open('salford', now='2026-12-18').create('partnership')
        for day, person in ('2026-04-01', 'A'), ('2026-06-01', 'B'):
            record.add('appointed', at=day, post='chief-nurse', person=person)
        self.assertIn('update-arrangements/2026-06-01', tasks(record))


class Year(unittest.TestCase):
    def test_returns_are_counted_before_the_audit_ends(self):
        audit = AREA.create('audit')
        audit.add('opened', at='2026-10-01', under='section-11', standards=['Records'])
        audit.add('return-requested', at='2026-10-01', agencies=['police', 'Housing'], due='2027-01-15')
        audit.add('return-received', at='2026-11-20', by='police', records='met')
        for on, received in ('2026-11-19', 0), ('2026-11-20', 1):
            self.assertEqual(cells(AREA.year([audit]).table('audits', on=on), 'asked', 'received'), [(2, received)])

    def test_the_models_members_are_not_absent_from_our_own_subgroup(self):
        for governance, n_expected in (
                ('{}', 4), ('{bodies: {quality-assurance: {name: Our audit group, quorum: 2 members}}}', 2),
                ('{bodies: {quality-assurance: {name: Our audit group, quorum: all three partners}}}', 3)):
            area = adopt(governance)
            report = area.report([hold(TWO, 'quality-assurance', area=area)], year='2026-27')
            self.assertEqual(cells(report.table('attendance'), 'present', 'expected')[-1], (2, n_expected))


class Report(unittest.TestCase):
    def setUp(self):
        partnership, meeting = AREA.create('partnership', 'P'), hold(THREE)
        for priority in 'Neglect', 'Exploitation':
            partnership.add('priority-set', at='2026-04-01', priority=priority)
        meeting.add('action-agreed', action='A1', what='Share it', owner='health', due='2027-02-01', priority='Neglect')
        meeting.add('decision', what='Buy a kiosk')
        meeting.add('vote', decision='decision', item='Hire a bus', **AGREED)
        meeting.add('vote', decision='decision', item='Paint the hall', **SPLIT)
        with tempfile.TemporaryDirectory() as folder:
            for record in partnership, meeting:
                pathlib.Path(folder, f'{record.id}.json').write_text(record.to_json())
            pathlib.Path(folder, 'safeguard-year.txt').write_text('publish Hire a bus = yes\n')
            self.report = safeguard.Report(folder, year='2026-27')

    def test_it_lists_the_decisions_that_it_counts_and_publishes_only_approved_ones(self):
        self.assertEqual(cells(self.report.table('decisions'), 'decision'), [('Buy a kiosk',), ('Hire a bus',)])
        self.assertEqual(cells(self.report.table('oversight'), 'number'), [(2,)])
        page = self.report.to_html()
        self.assertEqual(('Hire a bus' in page, 'kiosk' in page), (True, False))

    def test_it_keeps_a_priority_with_no_actions(self):
        self.assertEqual(cells(self.report.table('actions_by_priority'), 'priority', 'raised')[:2],
                         [('Exploitation', 0), ('Neglect', 1)])

    def test_the_draft_asks_for_the_lead_partners_sign_off(self):
        with tempfile.TemporaryDirectory() as folder:
            self.report.to_docx(f'{folder}/draft.docx')
            with zipfile.ZipFile(f'{folder}/draft.docx') as archive:
                draft = archive.read('word/document.xml').decode()
        self.assertIn('Sign-off by the lead safeguarding partners', draft)


if __name__ == '__main__':
    unittest.main()

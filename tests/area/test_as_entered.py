# SPDX-License-Identifier: LGPL-2.1-or-later
"""Documents give entries as people made them, and never an event that the rules inferred."""
import unittest

from printed import list_history, list_rows, read
from safeguard import Area

CHRONOLOGY = 'Chronology of this review'
HARMED = {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'}


def create(kind, now='2026-11-24T15:42'):
    return Area.open('rutland', now=now).create(kind)


def list_stages(kind):
    return [choice['enum'][0] for choice in create(kind).describe('imported')['properties']['stage']['oneOf']]


def notified_incident():
    incident = create('incident')
    incident.add('authority-aware', at='2026-11-02')
    incident.add('facts', HARMED, at='2026-11-02')
    incident.add('notification-sent', at='2026-11-04')
    return incident


class FullRecordTest(unittest.TestCase):
    def test_later_details_of_an_incident_are_listed(self):
        incident = create('incident')
        incident.add('referral-received', at='2026-11-02', by='police', incident_date='2026-10-31', account='A burn')
        incident.add('incident-details', at='2026-11-03', incident_date='2026-10-28', account='Older injuries too')
        _, (date, title, details) = list_history(incident)
        self.assertEqual((date, title), ('3 Nov 2026', incident.describe('incident-details')['title']))
        self.assertIn('28 October 2026', details)
        self.assertIn('Older injuries too', details)

    def test_an_import_is_listed_with_its_stage(self):
        for kind in 'concern', 'incident', 'dispute':
            details = set()
            for stage in list_stages(kind):
                record = create(kind)
                record.add('imported', stage=stage, at='2026-11-02')
                [row] = list_history(record)
                self.assertEqual(row[1], record.describe('imported')['title'])
                details.add(row[2])
            self.assertEqual(len(details), len(list_stages(kind)))

    def test_a_decision_on_a_national_review_is_listed_as_itself(self):
        incident = notified_incident()
        incident.add('rapid-review-sent', at='2026-11-19')
        incident.add('national-review-decided', at='2026-11-20')
        self.assertEqual(list_history(incident)[-1],
                         ['20 Nov 2026', incident.describe('national-review-decided')['title'], ''])

    def test_a_recommendation_is_listed(self):
        incident = notified_incident()
        incident.add('recommendation-received', recommendation='R1', what='Update the guide', at='2026-11-20')
        self.assertIn('Update the guide', list_history(incident)[-1][2])

    def test_a_report_that_is_counted_early_keeps_its_date_and_answers(self):
        case = create('concern')
        case.add('facts', {'immediate-danger': 'yes', 'neglect': 'no'}, at='2026-11-25')
        self.assertTrue(case.evaluate().summary.danger)
        self.assertEqual(list_history(case), list_history(case, '2026-11-25'))
        self.assertEqual(list_history(case)[0][0], '25 Nov 2026')

    def test_a_retracted_entry_is_left_out(self):
        incident = notified_incident()
        incident.retract(incident.add('national-review-decided', at='2026-11-20'), 'Another case')
        self.assertEqual(len(list_history(incident)), 3)


class TimeTest(unittest.TestCase):
    def test_only_a_time_that_somebody_gave_is_shown(self):
        case = create('concern')
        case.add('referral-received', at='2026-11-20')
        case.add('strategy-discussion', at='2026-11-23T09:30')
        case.add('child-seen')
        self.assertEqual([row[0] for row in list_history(case)], ['20 Nov 2026', '23 Nov 2026, 09:30', '24 Nov 2026'])

    def test_a_correction_shows_a_time_only_if_it_gives_one(self):
        first = create('concern')
        visit = first.add('child-seen', alone='no')
        case = Area.open('rutland', now='2026-11-25T08:00').load(first.to_json())
        case.correct(visit, 'The wrong box', alone='yes')
        self.assertEqual([row[0] for row in list_history(case)], ['24 Nov 2026'])
        case.correct(visit, 'The time was left out', at='2026-11-24T11:15')
        self.assertEqual([row[0] for row in list_history(case)], ['24 Nov 2026, 11:15'])

    def test_a_note_keeps_the_time_when_it_was_written(self):
        case = create('concern')
        case.add('note', text='Arrived late.')
        self.assertIn('24 November 2026, 15:42 | Arrived late.', read(case, 'record'))


class EarlyReportTest(unittest.TestCase):
    """Danger that is dated in the future counts now, but a document gives the date that was entered."""

    def test_a_note_in_a_referral(self):
        case = create('concern')
        case.add('note', at='2026-12-04', text='She has taken an overdose.')
        self.assertIn('4 December 2026: She has taken an overdose.', read(case, 'referral'))

    def test_a_risk_in_a_challenge(self):
        dispute = create('dispute')
        dispute.add('raised', at='2026-11-20')
        dispute.add('immediate-risk', at='2026-12-04', reason='He is at the house')
        self.assertRegex(read(dispute, 'escalation'), '4 December 2026.*He is at the house')

    def test_a_risk_in_a_rapid_review(self):
        incident = notified_incident()
        incident.add('immediate-risk', at='2026-12-04')
        self.assertEqual(list_rows(read(incident, 'rapid-review'), CHRONOLOGY)[-1][0], '4 Dec 2026')


class RapidReviewTest(unittest.TestCase):
    def test_an_import_is_not_the_event_that_begins_its_stage(self):
        for stage in list_stages('incident'):
            incident = create('incident')
            incident.add('imported', stage=stage, at='2026-11-02')
            self.assertEqual([row[:2] for row in list_rows(read(incident, 'rapid-review'), CHRONOLOGY)],
                             [['2 Nov 2026', incident.describe('imported')['title']]], stage)

    def test_a_decision_on_a_national_review_is_not_a_letter(self):
        incident = notified_incident()
        incident.add('national-review-decided', at='2026-11-20')
        self.assertEqual(list_rows(read(incident, 'rapid-review'), CHRONOLOGY)[-1][:2],
                         ['20 Nov 2026', 'The national panel decides on a national review'])

    def test_an_outcome_that_depends_on_our_suggested_rule_is_marked(self):
        incident = notified_incident()
        self.assertNotIn('suggested rule', read(incident, 'rapid-review'))
        incident.add('vote', {'decision': 'commission-local-review', 'local-authority': 'yes', 'health': 'no',
                              'police': 'yes'}, at='2026-11-20')
        self.assertRegex(read(incident, 'rapid-review'), r'The partners voted .*\n.*suggested rule')


class InformationRequestTest(unittest.TestCase):
    def test_an_assumed_date_is_given_in_words(self):
        incident = Area.open('salford', now='2022-11-05').create('incident')
        incident.add('authority-aware', at='2022-11-02')
        incident.add('facts', HARMED, at='2022-11-02')
        incident.add('notification-sent', at='2022-11-03')
        incident.add('information-requested', at='2022-11-04', agencies=['police'])
        letter = read(incident, 'information-request', to='police')
        self.assertIn('24 November 2022 [assumed: record when the other partners were told]', letter)
        self.assertNotIn('assumed-', letter)


if __name__ == '__main__':
    unittest.main()

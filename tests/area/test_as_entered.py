# SPDX-License-Identifier: LGPL-2.1-or-later
"""Documents give entries as people made them, and never an event that the rules inferred."""
import unittest

from printed import list_rows, read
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


if __name__ == '__main__':
    unittest.main()

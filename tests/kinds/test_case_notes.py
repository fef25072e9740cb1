# SPDX-License-Identifier: LGPL-2.1-or-later
"""A note on an open case is read for what is new."""
import json
import unittest

import safeguard

AREA = safeguard.Area.open('rutland', now='2026-12-09T12:00')
KNOWN_HARM = 'Referral to the sexual abuse recovery service accepted. Wait is about eight weeks.'
BROKEN_PLAN = 'Dad is back living in the house.'
URGENT = ('now', 'today')


def open_case(text, **fields):
    record = AREA.create('concern')
    record.add('facts', age=8, reporter='social-worker', immediate_danger=False, health_or_development_impaired=True,
               at='2026-12-07')
    for event in 'referral-received', 'referral-decided', 'assessment-started':
        record.add(event, at='2026-12-07')
    for item in record.evaluate().checklist:
        if item.act == 'step-done' and item.state in ('due', 'overdue'):
            record.add('step-done', step=item.id)
    record.add('note', text=text, id='n', **fields)
    return record


def first_concern(text):
    record = AREA.create('concern')
    record.add('note', text=text)
    return record.evaluate().summary


def with_news(record, news):
    stored = json.loads(record.to_json())
    reading = stored['events'][-1]['reading']
    del reading['open-case']
    reading.update(news)
    return AREA.load(json.dumps(stored))


class CaseNotes(unittest.TestCase):
    def test_known_harm_is_quiet_only_on_an_open_case(self):
        self.assertIn(first_concern(KNOWN_HARM).action, ('refer-today', 'refer-now'))
        self.assertNotIn(open_case(KNOWN_HARM).evaluate().summary.urgency, URGENT)

    def test_a_person_can_overrule_the_reader(self):
        self.assertIn(open_case(KNOWN_HARM, new_concern=True).evaluate().summary.urgency, URGENT)
        record = open_case(KNOWN_HARM)
        record.add('note-reviewed', note='n', sexual_abuse='confirmed')
        self.assertIn(record.evaluate().summary.urgency, URGENT)

    def test_a_broken_plan_is_checked_today(self):
        record = open_case(BROKEN_PLAN)
        self.assertEqual(record.evaluate().summary.urgency, 'today')
        record.add('note-reviewed', note='n', signs_of_harm='rejected')
        self.assertNotIn(record.evaluate().summary.urgency, URGENT)

    def test_an_emergency_leads_until_it_is_rejected(self):
        record = with_news(open_case('Home visit completed.'), {'open-case': 'emergency'})
        self.assertEqual(record.evaluate().summary.action, 'emergency')
        record.add('note-reviewed', note='n', immediate_danger='rejected', signs_of_harm='rejected')
        self.assertNotIn(record.evaluate().summary.urgency, URGENT)

    def test_a_note_from_an_earlier_version_keeps_its_reading(self):
        self.assertIn(with_news(open_case(KNOWN_HARM), {}).evaluate().summary.urgency, URGENT)


if __name__ == '__main__':
    unittest.main()

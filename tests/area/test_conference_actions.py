# SPDX-License-Identifier: LGPL-2.1-or-later
"""A child protection conference is about one child, so its words stay in its own record."""
import json
import unittest

import safeguard

AREA = safeguard.Area.open('leeds', now='2026-03-16T12:00')
CONFERENCE, NAME = 'child-protection-conference', 'Ada Example'


def meet(body, id='M1', day='2026-03-02', agencies=('local-authority', 'health', 'police')):
    meeting = AREA.create('meeting', id)
    meeting.add('opened', at=day, body=body)
    for agency in agencies:
        meeting.add('attended', at=day, person=agency, agency=agency)
    return meeting


def agree(meeting):
    meeting.add('action-agreed', at='2026-03-02', action='A1', what=f'Arrange a health check for {NAME}',
                owner='health', due='2026-03-09')
    return meeting


def review(body, status):
    later = meet(body, 'M2', '2026-03-12')
    later.add('action-reviewed', at='2026-03-12', meeting='M1', action='A1', status=status)
    return later


def print_outputs(*records):
    inputs = [json.loads(record.to_json()) for record in records]
    return {'list': AREA.list_due(list(records)).to_csv(),
            'diary': json.dumps(safeguard.Door().ask('diary', at='2026-03-16', inputs=inputs)),
            'year': str([dict(row) for row in AREA.year(list(records)).table('actions')])}


class Actions(unittest.TestCase):
    def test_shared_outputs_have_the_action_without_its_words(self):
        for body in CONFERENCE, 'ICPC', 'Review child protection conference':
            for output, text in print_outputs(agree(meet(body))).items():
                with self.subTest(body=body, output=output):
                    self.assertIn('A1', text)
                    self.assertNotIn(NAME, text)

    def test_so_does_a_conference_that_is_only_planned(self):
        meeting = AREA.create('meeting', 'M1')
        meeting.add('planned', at='2026-03-01', body='ICPC', date='2026-03-20')
        text = AREA.list_due([agree(meeting)]).to_csv()
        self.assertIn('A1', text)
        self.assertNotIn(NAME, text)

    def test_a_decision_that_needs_confirming_names_nobody(self):
        meeting = meet(CONFERENCE, agencies=['police'])
        meeting.add('decision', at='2026-03-02', item=f'Plan for {NAME}', what=f'{NAME} needs a plan')
        text = AREA.list_due([meeting]).to_csv()
        self.assertIn('M1', text)
        self.assertNotIn(NAME, text)

    def test_other_meetings_still_show_them(self):
        for body in 'executive', 'Neglect subgroup':
            self.assertIn(NAME, print_outputs(agree(meet(body)))['list'])

    def test_its_own_checklist_and_minutes_keep_them(self):
        meeting = agree(meet(CONFERENCE))
        self.assertTrue(any(NAME in item.to_do_label for item in meeting.evaluate().checklist))
        self.assertIn(NAME.encode(), meeting.document('minutes', 'html'))


class LaterMeetings(unittest.TestCase):
    def test_their_minutes_do_not_get_the_words(self):
        for body, is_copied in (CONFERENCE, False), ('executive', True):
            later = review('executive', 'open')
            later.update_from(agree(meet(body)))
            self.assertEqual(NAME in later.to_json(), is_copied)

    def test_the_next_conference_completes_the_action(self):
        conference = agree(meet(CONFERENCE))
        rows = conference.update_from(review(CONFERENCE, 'completed')).rows
        self.assertEqual([row['outcome'] for row in rows], ['added'])


if __name__ == '__main__':
    unittest.main()

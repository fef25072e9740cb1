# SPDX-License-Identifier: LGPL-2.1-or-later
"""update_from() does not copy a confirmation that the source has since rejected."""
import unittest

import safeguard

AREA = safeguard.Area.open('kent', now='2026-03-09T12:00')
CONFIRMED_ON = '2026-03-03'


def confirm(**facts):
    school = AREA.create('concern', 'S1')
    school.add('facts', at='2026-03-02', record_keeper='safeguarding-lead')
    school.add('note', id='n', at='2026-03-02', text='She has an unexplained bruise and says her dad hit her.')
    school.add('note-reviewed', id='r', at=CONFIRMED_ON, note='n', abuse='confirmed', **facts)
    return school


def review(school, at='2026-03-04', **fields):
    school.add('note-reviewed', {'note': 'n', **fields}, at=at)
    return school


def start():
    ours = AREA.create('concern', 'C1')
    ours.add('facts', record_keeper='social-worker')
    return ours


def update(ours, school, relation='same-child'):
    return [(row['source_event'], row['outcome']) for row in ours.update_from(school, relation).rows]


def copied_facts(school):
    ours = start()
    update(ours, school)
    return {name for event in ours.current_events for name, value in dict(event).items() if value == 'yes'}


class BeforeTheUpdate(unittest.TestCase):
    def test_only_the_note_arrives(self):
        for day in CONFIRMED_ON, '2026-03-04':
            ours = start()
            rows = update(ours, review(confirm(), day, abuse='rejected'))
            self.assertEqual([event for event, outcome in rows if outcome == 'added'], ['n'])
            self.assertIn(ours.evaluate().summary.urgency, ('now', 'today'))

    def test_the_rest_of_the_review_arrives(self):
        facts = copied_facts(review(confirm(unexplained_injury='confirmed'), abuse='rejected'))
        self.assertEqual(facts & {'abuse', 'unexplained-injury'}, {'unexplained-injury'})

    def test_a_sibling_gets_no_report(self):
        self.assertIn(('r', 'added'), update(start(), confirm(), 'sibling'))
        self.assertNotIn(('r', 'added'), update(start(), review(confirm(), abuse='rejected'), 'sibling'))

    def test_a_confirmation_that_still_counts_arrives(self):
        retracted = review(confirm(), abuse='rejected', id='x')
        retracted.retract('x', 'Wrong note')
        other_note = confirm()
        other_note.add('note', id='m', at='2026-03-04', text='She says her dad hit her again.')
        for name, school in {'confirmed again': review(review(confirm(), abuse='rejected'), abuse='confirmed'),
                             'another fact': review(confirm(), unexplained_injury='rejected'),
                             'another note': review(other_note, note='m', abuse='rejected'),
                             'dated earlier': review(confirm(), '2026-03-02', abuse='rejected'),
                             'not sure': review(confirm(), abuse='unsure'),
                             'retracted': retracted}.items():
            with self.subTest(name):
                self.assertIn('abuse', copied_facts(school))


class AfterTheUpdate(unittest.TestCase):
    def test_only_a_person_withdraws_the_copy(self):
        for relation in 'same-child', 'sibling':
            with self.subTest(relation):
                ours, school = start(), confirm()
                update(ours, school, relation)
                stored = ours.to_json()
                rows = [row for row in ours.update_from(review(school, abuse='rejected'), relation).rows
                        if row['source_event'] == 'r']
                self.assertEqual([(row['outcome'], row['why']) for row in rows], [('to-decide', 'corrected')])
                self.assertEqual(ours.to_json(), stored)
                ours.retract(rows[0]['event'], 'The school rejected it')
                self.assertNotIn(('r', 'to-decide'), update(ours, school, relation))

    def test_correcting_the_copy_answers_the_row(self):
        ours, school = start(), confirm(unexplained_injury='confirmed')
        update(ours, school)
        rows = ours.update_from(review(school, abuse='rejected'), 'same-child').rows
        copy, = [row['event'] for row in rows if row['why'] == 'corrected']
        ours.correct(copy, 'The school rejected it', abuse='unknown')
        self.assertNotIn('r', dict(update(ours, school)))


if __name__ == '__main__':
    unittest.main()

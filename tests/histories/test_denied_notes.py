# SPDX-License-Identifier: LGPL-2.1-or-later
"""A writer says that a note is not a new concern. If the reader disagrees, someone is still asked to read it."""
import unittest

from case import URGENCIES, play

PLAN = ('facts record-keeper=social-worker age=9 neglect; referral-received; referral-decided; wait 2; '
        'child-seen alone; tick; wait 28; assessment-completed; child-in-need-plan-began; wait 19; child-seen; tick')
CLOSE = 'wait 30; child-seen; child-in-need-plan-ended; case-closed'
SERIOUS = 'No food in the house and the children were alone.'


def deny(words):
    return f'note id=n new-concern=no text={words.replace(" ", "_")}'


def added_tasks(*moves):
    return [task for task in play(PLAN, *moves).view.tasks if task.id not in play(PLAN).view.ids]


class DeniedNotes(unittest.TestCase):
    def test_possible_harm_joins_the_notes_to_read(self):
        self.assertEqual([(task.step, task.rank) for task in added_tasks(deny(SERIOUS))], [('note-reviewed', 1)])

    def test_reviewing_it_ends_that(self):
        self.assertEqual(added_tasks(deny(SERIOUS), 'note-reviewed note=n neglect=rejected'), [])

    def test_a_routine_note_starts_nothing(self):
        self.assertTrue(play(PLAN).view.tasks)
        self.assertEqual(added_tasks(deny('Visit booked for Monday.')), [])

    def test_danger_and_a_plain_incident_are_still_pressing(self):
        for words, urgency in (('The baby is not breathing.', 'now'),
                               ('She had fresh bruises today and said that her stepdad grabbed her.', 'today')):
            self.assertGreaterEqual(max(task.rank for task in added_tasks(deny(words))), URGENCIES[urgency])

    def test_a_closed_case_stays_closed(self):
        for moves in (deny(SERIOUS), CLOSE), (CLOSE, deny('Told gran that they were hungry and unsupervised.')):
            self.assertEqual(play(PLAN, *moves, 'wait 200').view.status, 'closed')

    def test_after_closure_the_list_has_a_row_until_someone_reads_the_note(self):
        def list_states(*moves):
            case = play(PLAN, *moves)
            self.assertEqual(case.view.status, 'closed')
            return [row['state'] for row in case.record.area.list_due([case.record])]

        self.assertEqual(list_states(CLOSE, deny(SERIOUS), 'wait 200'), ['check'])
        self.assertEqual(list_states(CLOSE, deny(SERIOUS), 'note-reviewed note=n neglect=rejected'), [])
        self.assertEqual(list_states(CLOSE, deny('Sent the closing letter.')), [])
        self.assertEqual(list_states(deny(SERIOUS), CLOSE), [])

    def test_after_closure_the_first_next_step_is_the_review_that_ends_the_row(self):
        for n_notes in 1, 12:
            record = play(PLAN, CLOSE).record
            for number in range(n_notes):
                record.add('note', text=f'{SERIOUS} Call {number}.', new_concern=False)
            for _ in range(n_notes):
                step = record.evaluate().next_steps[0]
                self.assertEqual(step.act, 'note-reviewed')
                record.add(step.act, note=step.schema['properties']['note']['default'], neglect='rejected')
            self.assertEqual(list(record.area.list_due([record])), [])
            self.assertEqual(record.evaluate().status, 'closed')


if __name__ == '__main__':
    unittest.main()

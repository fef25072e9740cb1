# SPDX-License-Identifier: LGPL-2.1-or-later
"""Social care's late work, in a record that another agency keeps."""
import os
import re
import subprocess
import tempfile
import unittest
from datetime import date, timedelta
from pathlib import Path

import safeguard


def keep(*entries, keeper='safeguarding-lead'):
    """Each entry is its date, its event and any fields. It is made on that date."""
    stored = None
    for at, act, *fields in (entries[0][0], 'facts', {'record-keeper': keeper, 'age': 9}), *entries:
        area = safeguard.Area.open('leeds', now=f'{at}T16:00')
        record = area.load(stored) if stored else area.create('concern', 'R1')
        record.add(act, {'at': str(at), **(fields[0] if fields else {})})
        stored = record.to_json()
    return record


def items(record, day):
    return {item.id: item for item in record.evaluate(day).checklist}


SENT = ('2026-09-07', 'facts', {'significant-welfare-concern': 'yes'}), ('2026-09-07', 'referral-sent')
PLAN = ('2026-03-10', 'initial-conference-held', {'plan': 'yes'}), ('2026-03-19', 'core-group-held')
REVIEW, CHASE = 'first-review-conference', 'chase/first-review-conference'  # It is due on 10 June.
CARE = ('2026-06-01', 'became-looked-after'), ('2026-06-20', 'initial-health-assessment-completed')


class ConferenceTest(unittest.TestCase):
    def test_the_chase_starts_after_a_week_and_presses_after_two(self):
        record = keep(*PLAN)
        for day, urgency in ('06-11', None), ('06-17', None), ('06-18', 'next'), ('06-24', 'next'), ('06-25', 'today'):
            with self.subTest(day):
                found = items(record, f'2026-{day}')
                self.assertEqual((found[REVIEW].state, found[REVIEW].due), ('later', date(2026, 6, 10)))
                self.assertEqual(found[CHASE].urgency if CHASE in found else None, urgency)
                self.assertIn('10 Jun 2026', str(record.evaluate(f'2026-{day}').summary))

    def test_a_next_step_lists_it_but_not_as_its_open_task(self):
        steps = keep(*PLAN).evaluate('2026-06-11').next_steps
        self.assertEqual([step.act for step in steps if REVIEW in step.checklist_ids], [f'{REVIEW}-held'])
        self.assertNotIn(REVIEW, [step.checklist_id for step in steps])

    def test_asking_calms_it_for_a_week(self):
        for act, fields in (('step-done', {'step': CHASE}), ('step-done', {'step': REVIEW}),
                            ('step-booked', {'step': CHASE, 'for': '2027-07-10'})):
            with self.subTest(act, **fields):
                record = keep(*PLAN, ('2026-07-01', act, fields))
                self.assertEqual([items(record, day)[CHASE].urgency for day in ('2026-07-07', '2026-07-08')],
                                 ['next', 'today'])

    def test_each_way_to_answer_is_an_outcome(self):
        self.assertEqual([outcome.act for outcome in items(keep(*PLAN), '2026-07-01')[CHASE].outcomes],
                         ['first-review-conference-held', 'step-booked', 'step-done'])

    def test_social_care_chases_nobody(self):
        found = items(keep(*PLAN, keeper='social-worker'), '2026-07-01')
        self.assertEqual(found[REVIEW].state, 'overdue')
        self.assertNotIn(CHASE, found)


class OtherWorkTest(unittest.TestCase):
    def test_a_late_return_interview_stays_in_the_summary(self):
        record = keep(('2026-10-05', 'went-missing'), ('2026-10-05', 'referral-sent'),
                      ('2026-10-06', 'child-found-or-returned'),
                      ('2026-10-06', 'referral-decided'))
        self.assertRegex(str(record.evaluate('2026-10-13').summary), 'return home interview.*9 Oct 2026')

    def test_a_tick_ends_one_wait_and_starts_the_next(self):
        entries = [*CARE]
        step = 'looked-after-first-review'
        for day, due in (('2026-07-15', date(2026, 10, 15)), ('2026-11-02', date(2027, 5, 2)),
                         ('2027-06-01', date(2027, 12, 1))):
            entries.append((day, 'step-done', {'step': step}))
            result = keep(*entries).evaluate(day)
            reviews = [item for item in result.checklist if 'review-held' in (item.act or '')]
            self.assertEqual([item.state for item in reviews], ['not-recorded'] * (len(entries) - 2) + ['later'])
            self.assertEqual(reviews[-1].due, due)
            self.assertNotIn('no effect', str(result.summary))
            step = reviews[-1].id

    def test_the_note_gives_a_number_that_ends_the_wait(self):
        def run(*words):
            done = subprocess.run([os.environ['SAFEGUARD'], *words], capture_output=True, text=True, check=True)
            return ' '.join(done.stdout.split())

        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, 'r.json')
            path.write_text(keep((date.today() - timedelta(30), 'initial-conference-held', {'plan': 'yes'})).to_json())
            text = run('show', path)
            self.assertRegex(text, r'\[\d+\] Waiting for')
            run('add', path, re.search(r'No news of \[(\d+)\] the first core group', text)[1], 'step-done')
            self.assertNotIn('No news', run('show', path))


class AssessmentTest(unittest.TestCase):
    def find_due(self, record, day):
        return [item.due for item in record.evaluate(day).checklist if item.act == 'assessment-completed'
                and item.state in ('later', 'due')]

    def test_the_45_days_count_from_the_referral(self):
        accepted = ('2026-09-14', 'referral-decided')
        for entries in ([accepted], [accepted, ('2026-09-14', 'assessment-started')],
                        [('2026-10-26', 'assessment-started')],
                        [('2026-09-10', 'referral-sent'), accepted],
                        [('2026-09-08', 'no-further-action'), ('2026-09-09', 'decision-challenged'), accepted]):
            with self.subTest(entries):
                self.assertEqual(self.find_due(keep(*SENT, *entries), '2026-10-27'), [date(2026, 11, 9)])

    def test_a_referral_from_an_earlier_episode_does_not_count(self):
        for ending in (('2026-09-08', 'no-further-action'), ('2026-09-08', 'case-closed'),
                       ('2026-12-14', 'child-in-need-plan-ended')):
            with self.subTest(ending):
                record = keep(*SENT, ending, ('2027-01-04', 'assessment-started'))
                self.assertEqual(self.find_due(record, '2027-01-05'), [date(2027, 3, 8)])

    def test_nothing_is_awaited_after_its_outcome(self):
        for act in ('assessment-completed', 'no-further-action', 'child-in-need-plan-began', 'case-closed',
                    'child-in-need-review-held', 'child-in-need-plan-ended', 'core-group-held',
                    'review-conference-held',
                    'child-protection-plan-ended', 'looked-after-review-held', 'ceased-to-be-looked-after',
                    'taken-over-elsewhere', 'transferred-out'):
            with self.subTest(act):
                record = keep(*SENT, ('2026-09-08', 'referral-decided'), ('2026-10-01', act))
                self.assertEqual(self.find_due(record, '2026-09-30'), [date(2026, 11, 9)])
                self.assertEqual(self.find_due(record, '2026-12-01'), [])

    def test_a_late_assessment_does_not_show_that_the_case_is_still_open(self):
        record = keep(*SENT, ('2026-09-08', 'referral-decided'))
        for day, is_said in ('2026-11-16', True), ('2027-06-01', False):
            summary = record.evaluate(day).summary
            self.assertEqual('has the case' in summary.headline, is_said)
            self.assertNotIn('Nothing is due', summary.headline)
            self.assertIn('9 Nov 2026', str(summary))


if __name__ == '__main__':
    unittest.main()

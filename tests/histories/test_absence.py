# SPDX-License-Identifier: LGPL-2.1-or-later
"""A child who is out of school. Each history starts on Monday 3 March 2025."""
import unittest

from case import play

SCHOOL = 'facts record-keeper=safeguarding-lead age=9'
ABSENT = f'{SCHOOL}; first-day-absent'
REPORT, CHECK = 'missing-from-school', 'report-past-absence'


def list_open(moves):
    return sorted(task.step for task in play(moves).view.tasks if task.step in (REPORT, CHECK))


class Returning(unittest.TestCase):
    def test_it_is_offered(self):
        self.assertIn('returned-to-school', play(ABSENT).offers)
        self.assertNotIn('returned-to-school', play(SCHOOL).offers)

    def test_a_short_absence_needs_no_report(self):
        for days in 0, 3, 13:
            self.assertEqual(list_open(f'{ABSENT}; wait {days}; returned-to-school; wait 90'), [])
        self.assertEqual(play(f'{ABSENT}; wait 3; returned-to-school').ended, [])

    def test_a_long_absence_asks_once(self):
        back = f'{ABSENT}; wait 14; returned-to-school'
        self.assertEqual(list_open(f'{back}; returned-to-school'), [CHECK])
        for answer in f'tick {CHECK}', 'absence-reported':
            self.assertEqual(list_open(f'{back}; {answer}; returned-to-school'), [])
        self.assertEqual(list_open(f'{ABSENT}; wait 14; absence-reported; returned-to-school'), [])

    def test_only_a_return_starts_the_count_again(self):
        self.assertEqual(list_open(f'{ABSENT}; wait 10; first-day-absent; wait 4; returned-to-school'), [CHECK])
        self.assertEqual(
            list_open(f'{ABSENT}; wait 2; returned-to-school; wait 8; first-day-absent; wait 4; returned-to-school'),
            [])

    def test_a_late_entry_counts_from_its_date(self):
        self.assertEqual(list_open(f'{ABSENT}; wait 30; returned-to-school at=2025-03-05'), [])

    def test_nothing_else_ends_the_report(self):
        for later in 'child-found-or-returned', 'returned-to-school id=r; retract r':
            self.assertEqual(list_open(f'{ABSENT}; wait 3; {later}'), [REPORT])


class TellingTheSocialWorker(unittest.TestCase):
    ACCEPTED = f'{SCHOOL} neglect; referral-sent; tick; referral-received; referral-decided'
    NEED = f'{ACCEPTED}; assessment-completed; child-in-need-plan-began; wait 7'
    PLAN = f'{ACCEPTED}; strategy-discussion; initial-conference-held plan=yes; tick; wait 7'

    def find(self, moves):
        return [item for item in play(moves).result.checklist
                if item.id.startswith('tell-of-absence') and item.state == 'due']

    def test_an_acceptance_is_enough_until_the_case_ends(self):
        accepted = f'{SCHOOL} neglect; referral-sent; tick; referral-decided; wait 7'
        self.assertEqual(len(self.find(f'{accepted}; first-day-absent')), 1)
        for end in 'no-further-action', 'assessment-completed; wait 32', 'case-closed':
            self.assertEqual(self.find(f'{accepted}; {end}; first-day-absent'), [], end)

    def test_it_is_for_today(self):
        for held in self.ACCEPTED, self.NEED, self.PLAN, f'{SCHOOL} looked-after; tick':
            for news in 'first-day-absent', 'facts home-educated':
                self.assertEqual([str(item.urgency) for item in self.find(f'{held}; {news}')], ['today'], held)
        for news in 'excluded-from-school', 'missing-from-education':
            self.assertEqual(len(self.find(f'{self.NEED}; facts {news}')), 1)
            self.assertIn('update-social-worker', play(f'{self.PLAN}; facts {news}').view.steps)

    def test_when_it_does_not_start(self):
        for before in (SCHOOL, f'{self.ACCEPTED}; assessment-completed; wait 32',
                       *(self.NEED.replace('safeguarding-lead', keeper) for keeper in ('parent', 'social-worker'))):
            self.assertEqual(self.find(f'{before}; first-day-absent'), [], before)

    def test_what_ends_it(self):
        for later in ('tick', 'referral-sent', 'child-in-need-review-held', 'strategy-discussion', 'child-death-known',
                      'child-in-need-plan-ended', 'case-closed'):
            self.assertEqual(self.find(f'{self.NEED}; first-day-absent; wait 1; {later}'), [], later)

    def test_a_return_only_stops_the_search(self):
        [absent] = self.find(f'{self.PLAN}; first-day-absent')
        [excluded] = self.find(f'{self.NEED}; facts excluded-from-school')
        self.assertNotEqual(absent.to_do_label, excluded.to_do_label)
        for later in 'returned-to-school', 'absence-reported':
            [item] = self.find(f'{self.PLAN}; first-day-absent; wait 1; {later}')
            self.assertEqual((item.id, item.to_do_label), (absent.id, excluded.to_do_label))

    def test_a_new_absence_starts_the_search_while_the_task_is_open(self):
        [absent] = self.find(f'{self.NEED}; first-day-absent')
        for earlier in 'first-day-absent; returned-to-school', 'facts excluded-from-school', 'facts home-educated':
            [item] = self.find(f'{self.NEED}; {earlier}; wait 7; first-day-absent')
            self.assertEqual(item.to_do_label, absent.to_do_label, earlier)

    def test_home_education_is_passed_on_once(self):
        told = f'{self.NEED}; facts home-educated; tick; wait 7'
        self.assertEqual(self.find(f'{told}; facts home-educated'), [])
        self.assertEqual(len(self.find(f'{told}; returned-to-school; wait 7; facts home-educated')), 1)


if __name__ == '__main__':
    unittest.main()

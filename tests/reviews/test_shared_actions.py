# SPDX-License-Identifier: LGPL-2.1-or-later
"""When two owners have an immediate action in the same words, finishing one leaves the other."""
import unittest

from safeguard import Area

AREA = Area.open('kent', now='2026-02-09T12:00')
WORDS = 'Check your records'


def agree(*owners):
    record = AREA.create('incident')
    record.add('authority-aware', at='2026-02-02')
    record.add('facts', at='2026-02-02', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True,
               in_area=True)
    record.add('notification-sent', at='2026-02-03')
    for id, owner in zip(('a1', 'a2', 'a3'), owners):
        record.add('immediate-action-determined', at='2026-02-04', id=id, action=WORDS, owner=owner)
    return record


def finish(record, action=WORDS, **fields):
    return record.add('immediate-action-done', at='2026-02-05', action=action, **fields)


def list_open(record):
    return sorted(item.subject for item in record.evaluate().checklist
                  if item.state in ('due', 'overdue') and item.subject in ('a1', 'a2', 'a3'))


def list_notices(record):
    return [notice for notice in record.evaluate().summary.notices if 'no effect' in notice]


class SharedActionsTest(unittest.TestCase):
    def test_an_owner_ends_only_their_own_action_even_if_they_repeat_it(self):
        for by, left in ('police', ['a2']), ('Kent Police', ['a2']), ('health', ['a1']):
            record = agree('police', 'health')
            for _ in range(2):
                finish(record, by=by)
                self.assertEqual((list_open(record), list_notices(record)), (left, []))

    def test_words_alone_end_neither_and_the_notice_lists_both(self):
        for fields in {}, {'by': 'the duty officer'}:
            record = agree('police', 'health')
            finish(record, **fields)
            self.assertEqual(list_open(AREA.load(record.to_json())), ['a1', 'a2'])
            self.assertEqual(['a1 (police), a2 (health)' in notice for notice in list_notices(record)], [True])

    def test_the_notice_does_not_name_a_person(self):
        record = agree('police', 'Zed Example')
        finish(record)
        self.assertEqual([('a2' in notice, 'Zed' in notice) for notice in list_notices(record)], [(True, False)])

    def test_a_correction_or_a_new_entry_ends_one_action_and_the_notice(self):
        for answer in (lambda record, entry: record.correct(entry, 'It was health', action='a2'),
                       lambda record, entry: finish(record, 'a2')):
            record = agree('police', 'health')
            answer(record, finish(record))
            self.assertEqual((list_open(record), list_notices(record)), (['a1'], []))

    def test_words_end_the_only_action_that_is_left(self):
        record = agree('police', 'health')
        first = finish(record, 'a1')
        finish(record)
        self.assertEqual(list_open(record), [])
        record.retract(first, 'It was not done')
        self.assertEqual(list_open(record), ['a1', 'a2'])

    def test_one_owner_under_two_names_is_not_two(self):
        record = agree('police', 'Kent Police')
        self.assertEqual(list_open(record), ['a1', 'a2'])
        finish(record)
        self.assertEqual((list_open(record), list_notices(record)), ([], []))

    def test_an_action_that_is_agreed_later_stays_open(self):
        record = agree('police')
        finish(record)
        record.add('immediate-action-determined', at='2026-02-05', id='a2', action=WORDS, owner='health')
        self.assertEqual(list_open(record), ['a2'])


if __name__ == '__main__':
    unittest.main()

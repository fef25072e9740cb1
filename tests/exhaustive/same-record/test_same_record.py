# SPDX-License-Identifier: LGPL-2.1-or-later
"""An incident or a fund that is entered another way keeps its open tasks, their dates and its status."""
import datetime
import itertools
import unittest

from routes import ABUSE, TODAY
from setting import OPEN, open_area, parse_entry

# The other places in the routes have no voting rule for one of these decisions.
SETTINGS = [TODAY, ('leeds', '2025-04-14'), ('stockport', '2025-12-15'), ('salford', '2025-08-18'),
            ('cheshire-west-and-chester', '2025-02-03')]
DAYS_LATER = 0, 9, 200
PARTNERS = 'local-authority', 'health', 'police'
HARMED = 'child-seriously-harmed in-area'
MET = f'{HARMED} child-died=no {ABUSE}'
FACTS = MET, HARMED, f'{HARMED} child-died=no {ABUSE}=no'
# A story gives each entry after its day.
AWARE = '0 authority-aware; 0 partners-aware'
TICKS = '0 immediate-action-done action=other-children; 0 immediate-action-done action=strategy-discussion'
SENT = '17 rapid-review-sent'


def vote(day, decision):
    return f'{day} vote decision={decision} {" ".join(PARTNERS)}'


def read_positions(kind, council, start, parts):
    """The status and the open tasks at the end of the story, and on later dates."""
    def get_date(day):
        return str(datetime.date.fromisoformat(start) + datetime.timedelta(int(day)))

    entries = [entry.split(' ', 1) for part in parts if part for entry in part.split('; ')]
    record = open_area(council, now=get_date(300)).create(kind)
    for day, entry in entries:
        record.add(*parse_entry(entry), at=get_date(day))
    last = max(int(day) for day, _ in entries)
    results = [record.evaluate(f'{get_date(last + days)}T17:00') for days in DAYS_LATER]
    return [(result.status, kind == 'fund' and result.table('contributions').rows,
             {(item.id.partition('@')[0], item.due, item.state == 'overdue' or item.urgency in ('now', 'today'))
              for item in result.checklist if item.state in OPEN}) for result in results]


class SameRecordTest(unittest.TestCase):
    def assert_same(self, before, one, others, after='', kind='incident'):
        for council, start in SETTINGS:
            expected = read_positions(kind, council, start, [*before, one, after])
            self.assertTrue(kind == 'fund' or expected[0][2], 'there is no open task to compare')
            for other in others:
                with self.subTest(council=council, start=start, before=before, other=other, after=after):
                    self.assertEqual(read_positions(kind, council, start, [*before, other, after]), expected)

    def test_a_vote_or_every_view_is_the_decision_to_notify(self):
        ways = [vote(2, 'notify-serious-incident'), '2 partners-for-notifying by=safeguarding-partners',
                '; '.join(f'2 partners-for-notifying by={partner}' for partner in PARTNERS)]
        for facts, refusal in itertools.product(FACTS, ('', '0 criteria-not-met')):
            self.assert_same([AWARE, f'0 facts {facts}', TICKS, refusal], '2 criteria-met', ways)

    def test_a_vote_is_the_decision_to_hold_a_local_review(self):
        met = [AWARE, f'0 facts {MET}', TICKS, '2 notification-sent; 14 rapid-review-convened']
        for before, day, after in (('', 15, SENT), ('', 17, SENT), (SENT, 21, ''),
                                   ('', 15, f'{SENT}; 43 local-review-commissioned'),
                                   (f'15 no-review-decided; {SENT}; 36 panel-answered', 43, '')):
            self.assert_same([*met, before], f'{day} local-review-decided', [vote(day, 'commission-local-review')],
                             after)

    def test_facts_can_be_spread_out_or_name_the_child(self):
        for facts in FACTS:
            spread = '; '.join(f'0 facts {fact}' for fact in facts.split())
            self.assert_same([AWARE], f'0 facts {facts}', [spread, f'0 facts child=A {facts}'], TICKS)

    def test_two_children_can_come_in_either_order(self):
        second = '0 facts child=B child-died looked-after in-area'
        for first in (f'0 facts child=A {facts}' for facts in FACTS):
            self.assert_same([AWARE], f'{first}; {second}', [f'{second}; {first}'])

    def test_a_payment_can_come_in_parts(self):
        paid = '9 received from=police pence='
        for total in 500_000, 900_000:
            self.assert_same(['0 pledged from=police pence=900000; 0 due from=police'], f'{paid}{total}',
                             [f'{paid}123400; {paid}{total - 123_400}'], kind='fund')


if __name__ == '__main__':
    unittest.main()
